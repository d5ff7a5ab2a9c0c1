"""A repair is judged by what it does: it passes, it fails, or the instructor decides."""

from functools import cache
from pathlib import Path

import pytest
import yaml

from k8scourse.checking.checker import check_answer
from k8scourse.content.loader import load_task
from k8scourse.tasks.exams.private import create_private_exam, with_faults
from k8scourse.tasks.variants import substitute_variables
from tests.support.exams import example_exam

pytestmark = pytest.mark.slow

HERE = Path(__file__).parent
FAULTS = yaml.safe_load((HERE / "repairs.yaml").read_text())
FUNCTIONS = """\
pods() { kubectl patch $1 -p "spec: {template: {spec: {$2}}}"; }
nginx() { pods deploy/portal "containers: [{name: nginx, $1}]"; }
postgres() { pods sts/records "containers: [{name: postgres, $1}]"; kubectl delete pod records-0; }
admit() { kubectl patch networkpolicy records -p "spec: {ingress: [{$1}]}"; }
"""
TCP_PROBE = FAULTS[0]["pending"]["TCP probe"]


def answers():
    for number, entry in enumerate(FAULTS):
        for verdict in ("passed", "pending", "failed"):
            for name, script in entry.get(verdict, {}).items():
                yield pytest.param(number, script, verdict, id=name)


@cache
def clinic(number, offset=0):
    """Return the exam with one fault. With an offset of 1, the stated memory limit is wrong too."""
    entry = FAULTS[number]
    exam = with_faults(load_task(HERE / "clinic"), {entry["goal"]: [{"id": "a", **entry["fault"]}]}, stated=["memory"])
    exam.raw["variables"]["offset_portal"] = [offset]
    return exam


def with_goal(exam, name, **changes):
    goals = exam.settings["goals"]
    return create_private_exam(exam.id, {**exam.settings, "goals": {name: {**goals[name], "stated": [], **changes}}})


def check(exam, script, seed="1"):
    return check_answer(exam, exam.variant(seed), {"": FUNCTIONS + script})


@pytest.mark.parametrize(("number", "script", "verdict"), list(answers()))
def test_a_repair_gets_its_verdict_and_affects_no_other_goal(number, script, verdict):
    result = check(clinic(number), script)
    assert (result.problem, [note for note in result.notes if note.kind != "remark"]) == (None, [])
    for goal in result.goals:
        assert goal.verdict == (verdict if goal.id == FAULTS[number]["goal"] else "passed"), goal.found
        assert bool(goal.case) == (goal.verdict == "pending")


@pytest.mark.fast
def test_a_doubtful_repair_beside_an_overlooked_value_can_earn_only_its_share():
    portal = check(clinic(0, offset=1), TCP_PROBE).goals[0]
    assert (portal.verdict, portal.earned, portal.points_if_accepted) == ("failed", 0, 2)
    assert portal.case == check(clinic(0), TCP_PROBE).goals[0].case


def test_an_overlooked_value_is_no_doubt():
    portal = check(clinic(0, offset=1), FAULTS[0]["passed"]["named port"]).goals[0]
    assert (portal.verdict, portal.earned, portal.case) == ("failed", 2, "")


@pytest.mark.fast
def test_the_net_change_leaves_out_detours_and_other_goals():
    detours = "nginx 'workingDir: /tmp'; nginx 'workingDir: null'; kubectl label service records a=b"
    changes = check(clinic(0), f"{detours}; {TCP_PROBE}").goals[0].changes
    assert [line.strip("+ ") for line in changes.splitlines() if line.startswith("+")] == ["tcpSocket:", "port: 80"]


def test_equal_changes_are_one_case_under_any_names_and_others_are_not():
    exam = with_faults(example_exam(), {})

    def case(seed, tag):
        script = substitute_variables(
            f"kubectl set image deploy/$(catalog) nginx=nginx:{tag}", exam.variant(seed).values
        )
        return check(exam, script, seed).goals[0].case

    first, second, *_ = {exam.variant(seed).values["catalog"]: seed for seed in "123456"}.values()
    assert case(first, "1.28") == case(second, "1.28") != case(second, "1.26")


@pytest.mark.parametrize(("name", "verdict"), [("portal", "passed"), ("records", "failed")])
def test_a_rule_is_lifted_only_for_the_named_object(name, verdict):
    exam = with_goal(clinic(0), "portal", rules={"allow": [{"rule": "probes", "name": name}]})
    assert check(exam, "nginx 'livenessProbe: null'").goals[0].verdict == verdict


@pytest.mark.parametrize(("limit", "verdict"), [("$(memory)", "passed"), ("200Mi", "pending")])
def test_a_limit_that_no_test_shows_to_be_as_good_waits_for_a_ruling(limit, verdict):
    fault = {"id": "a", "object": "Deployment/portal"}
    fault["set"] = {"spec.template.spec.containers[0].resources.limits.memory": "900Gi"}
    exam = with_goal(clinic(0), "portal", faults=[fault])
    script = substitute_variables(
        f"kubectl set resources deploy portal --limits=memory={limit}", exam.variant("1").values
    )
    assert check(exam, script).goals[0].verdict == verdict


def test_a_repair_need_not_last_longer_than_the_healthy_application():
    objects = yaml.safe_load_all("""
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: starts-once}
spec:
  volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
  containers:
  - name: main
    image: busybox
    command: [sh, -c, mkdir /data/lock && sleep infinity]
    volumeMounts: [{name: data, mountPath: /data}]
""")
    exam = with_goal(clinic(0), "portal", objects=list(objects), faults=[], do=[], expect=[])
    [goal] = check(exam, "kubectl get pods").goals
    assert goal.verdict == "passed", goal.found


@pytest.mark.parametrize("text", ["The Deployment `export` runs.", "`export` runs as the ServiceAccount `export`."])
def test_the_wording_of_a_goal_changes_no_verdict(text, tmp_path):
    pod = {"serviceAccountName": "export", "containers": [{"name": "main", "image": "nginx:1.27"}]}
    template = {"metadata": {"labels": {"app": "export"}}, "spec": pod}
    spec = {"selector": {"matchLabels": {"app": "export"}}, "template": template}
    objects = [
        {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "export"}},
        {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "export"}, "spec": spec},
    ]
    goal = {"id": "export", "title": "Export", "manifest": "export.yaml", "goal": text}
    content = {"title": "Exam", "type": "exam", "minutes": 10, "task": "Repair it.", "goals": [goal]}
    (tmp_path / "export.yaml").write_text(yaml.safe_dump_all(objects))
    (tmp_path / "exercise.yaml").write_text(yaml.safe_dump(content))
    fault = {"id": "a", "operator": "reference", "object": "Deployment/export"}
    fault["set"] = {"spec.template.spec.serviceAccountName": "other"}
    exam = with_faults(load_task(tmp_path), {"export": [fault]})
    [result] = check(exam, "kubectl create serviceaccount other; kubectl rollout restart deployment export").goals
    assert result.verdict == "pending"
