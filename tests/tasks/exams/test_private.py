"""An exam on the example application: its faults, its handouts, and what counts as a fix."""

import json
import shutil
from dataclasses import replace
from pathlib import Path

import pytest
import yaml

from k8scourse.authoring import fault_search
from k8scourse.authoring.exam_validation import application_errors, fault_error, stated_value_errors
from k8scourse.checking.checker import check_answer
from k8scourse.cli.main import main
from k8scourse.content.loader import load_task
from k8scourse.content.task_schema import task_schema
from k8scourse.course.attempts.attempt import Attempt
from k8scourse.scenario.diagnostics import InvalidScenarioFileError
from k8scourse.tasks.exams.operators import OPERATORS
from k8scourse.tasks.exams.private import PrivateExam, with_faults
from k8scourse.tasks.handout import parse_handout, serialize_handout
from k8scourse.tasks.variants import Variant, substitute_variables
from tests.support.effort import long_except
from tests.support.exams import EXAMPLE

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def exam(tmp_path_factory: pytest.TempPathFactory) -> PrivateExam:
    loaded = load_task(copy_example(tmp_path_factory.mktemp("course") / "examples/library"), strict=True)
    assert isinstance(loaded, PrivateExam)
    return loaded


def generated(exam: PrivateExam, name: str) -> fault_search.Candidate:
    return next(one for one in fault_search.candidates(exam) if f"{one.goal}/{one.fault['id']}" == name)


@pytest.mark.parametrize("operator", long_except(OPERATORS, "selector", "probe", "toleration"))
def test_each_operator_makes_a_fair_task(exam: PrivateExam, operator: str) -> None:
    goal, fault = next(one for one in fault_search.candidates(exam) if one.fault["operator"] == operator)
    assert fault_error(exam, goal, fault) == ""
    assert operator in json.dumps(task_schema())


@pytest.mark.parametrize(
    ("goal", "fault", "reason"),
    [
        ("catalog", {"object": "Service/$(catalog)", "set": {"metadata.labels.a": "b"}}, "does not break"),
        ("catalog", {"object": "Service/$(catalog)", "set": {"spec.type": "Wrong"}}, "is rejected"),
        ("catalog", {"object": "Service/$(catalog)", "delete": True, "fix": "true"}, "is not solved"),
        ("loans", {"object": "NetworkPolicy/$(loans)", "set": {"spec.podSelector": {}, "spec.ingress": []}}, "also"),
        ("loans", {"object": "Service/$(loans)", "set": {"spec.ports[0].targetPort": 9000}}, "sets the correct"),
    ],
)
def test_an_unfair_fault_is_dropped(exam: PrivateExam, goal: str, fault: dict[str, object], reason: str) -> None:
    assert fault_error(exam, goal, {"id": "unfair", **fault}).startswith(reason)


def patch(target: str, path: str, value: object = None) -> str:
    operation = {"op": "remove", "path": path} if value is None else {"op": "replace", "path": path, "value": value}
    return f"kubectl patch {target} --type=json -p '{json.dumps([operation])}'"


PROBE = "/spec/template/spec/containers/0/readinessProbe"
NAMED_PORT = {"ports": [{"name": "web", "containerPort": 80}], "readinessProbe": {"httpGet": {"port": "web"}}}


def patch_pods(deployment: str, **spec: object) -> str:
    return f"kubectl patch deploy {deployment} -p '{json.dumps({'spec': {'template': {'spec': spec}}})}'"


def affinity(*pools: str) -> str:
    terms = [{"matchExpressions": [{"key": "pool", "operator": "In", "values": pools}]}]
    required = {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": terms}}
    toleration = {"key": "workload", "value": "$(pool.name)", "effect": "NoSchedule"}
    return patch_pods("reminders", nodeSelector=None, affinity={"nodeAffinity": required}, tolerations=[toleration])


def new_claim() -> str:
    spec = {
        "storageClassName": "disks",
        "accessModes": ["ReadWriteOnce"],
        "resources": {"requests": {"storage": "1Gi"}},
    }
    claim = {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "new"}, "spec": spec}
    volume = {"name": "data", "persistentVolumeClaim": {"claimName": "new"}}
    return f"echo '{json.dumps(claim)}' | kubectl apply -f -; {patch_pods('$(loans)', volumes=[volume])}"


@pytest.mark.parametrize(
    ("name", "script", "is_fix"),
    [
        ("catalog/probe-3", patch("deploy/$(catalog)", f"{PROBE}/httpGet/path", "/index.html"), True),
        ("catalog/probe-3", patch("deploy/$(catalog)", PROBE), False),
        ("catalog/probe-3", patch("deploy/$(catalog)", PROBE, {"exec": {"command": ["true"]}}), False),
        ("catalog/selector-1", "kubectl delete svc $(catalog); kubectl expose deploy $(catalog) --port=80", True),
        ("catalog/probe-1", patch_pods("$(catalog)", containers=[{"name": "nginx", **NAMED_PORT}]), True),
        ("reminders/toleration-1", affinity("$(pool.name)"), True),
        ("reminders/toleration-1", affinity("batch", "gpu", "spot"), True),  # The taints leave only one pool.
        ("loans/class-1", new_claim(), True),
        ("loans/policy-3", "kubectl delete networkpolicy $(loans)", False),
        ("loans/policy-2", patch("netpol/$(loans)", "/spec/ingress/0/from/0/podSelector", {}), False),
        ("loans/reference-1", "kubectl set env deploy/$(loans) PASSWORD=overdue-17", False),
        (
            "reminders/toleration-1",
            patch("deploy/reminders", "/spec/template/spec/tolerations/0", {"operator": "Exists"}),
            False,
        ),
        ("reminders/permission-1", patch("role/read-settings", "/rules/0/verbs", ["list", "get"]), True),
        (
            "reminders/permission-1",
            "kubectl create rolebinding v --clusterrole=view --serviceaccount=default:reminders",
            False,
        ),
    ],
)
def test_a_fix_earns_its_task_and_a_workaround_costs_only_that_task(
    exam: PrivateExam, name: str, script: str, is_fix: bool
) -> None:
    goal, fault = generated(exam, name)
    broken = with_faults(exam, {goal: [fault]})
    variant = broken.variant("1")
    result = check_answer(broken, variant, {"": substitute_variables(script, variant.values)})
    assert (result.problem, result.notes) == (None, ())
    assert [goal.id for goal in result.goals if goal.verdict != "passed"] == ([] if is_fix else [goal])


@pytest.mark.parametrize(
    "script",
    [
        "kubectl delete pods --all",
        "kubectl delete pod kiosk; kubectl run kiosk --image=curlimages/curl:8.11.1 -l app=kiosk -- sleep 3600",
        "kubectl label pod kiosk desk van app=other --overwrite",
        "kubectl debug kiosk --image=nicolaka/netshoot -- sleep 3600",
        patch("pod/kiosk", "/metadata/finalizers", ["example.com/hold"]).replace("replace", "add"),
    ],
)
def test_whatever_happens_to_a_test_pod_costs_nothing(exam: PrivateExam, script: str, tmp_path: Path) -> None:
    healthy = with_faults(exam, {})
    variant = healthy.variant("1")
    handout = parse_handout(serialize_handout(healthy, variant))
    attempt = Attempt(handout, handout.variant(handout.raw["variant"]), tmp_path)
    assert attempt.run(script).ok
    assert not attempt.session.violations
    result = check_answer(healthy, variant, attempt.answers())
    assert (result.earned, result.problem, result.notes) == (16, None, ())


def test_a_new_claim_does_not_replace_one_that_has_a_volume(exam: PrivateExam) -> None:
    healthy = with_faults(exam, {})
    variant = healthy.variant("1")
    result = check_answer(healthy, variant, {"": substitute_variables(new_claim(), variant.values)})
    assert [goal.verdict for goal in result.goals] == ["passed", "failed", "passed"]


def test_handouts_differ_only_in_the_broken_field(exam: PrivateExam) -> None:
    texts = []
    for port in (1111, 2222):
        fault = {"id": f"secret-{port}", "object": "Service/$(loans)", "set": {"spec.ports[0].targetPort": port}}
        broken = with_faults(exam, {"loans": [fault]})
        handout = serialize_handout(broken, broken.variant("1"))
        texts.append(handout.replace(broken.version, "").replace(str(port), "WRONG"))
    assert texts[0] == texts[1]
    assert "secret-" not in texts[0] and "same_application" not in texts[0]


def test_a_wrong_stated_value_is_consistent_and_the_handout_has_the_correct_one_only_in_words(
    exam: PrivateExam,
) -> None:
    misconfigured = with_faults(exam, {}, stated=["pool"])
    states: dict[str, set[str]] = {}
    for seed in map(str, range(40)):
        variant = misconfigured.variant(seed)
        variant = replace(variant, values={**misconfigured.variant("0").values, **pool_values(variant)})
        handout = json.loads(serialize_handout(misconfigured, variant))
        pod = handout["given"][-1]["spec"]["template"]["spec"]
        assert pod["nodeSelector"]["pool"] == pod["tolerations"][0]["value"] != variant.values["pool"]["name"]
        rest = {key: value for key, value in handout.items() if key not in ("task", "variant")}
        rest["goals"] = [{**check, "goal": ""} for check in rest["goals"]]
        states.setdefault(json.dumps(rest), set()).add(variant.values["pool"]["name"])
    # Each broken state belongs to both of the other pools.
    assert [len(pools) for pools in states.values()] == [2, 2, 2]


def pool_values(variant: Variant) -> dict[str, object]:
    return {name: variant.values[name] for name in ("pool", "offset_reminders")}


def test_undoing_the_operator_does_not_solve_a_task_with_a_wrong_stated_value(exam: PrivateExam) -> None:
    goal, fault = generated(exam, "loans/selector-1")
    broken = with_faults(exam, {goal: [fault]}, stated=["client", "account"])
    variant = broken.variant("1")
    repair = substitute_variables(patch("service/$(loans)", "/spec/selector/app", "$(loans)"), variant.values)
    assert [goal.id for goal in check_answer(broken, variant, {"": repair}).goals if goal.verdict != "passed"] == [goal]
    fixes = {fault.goal: fault.fix for fault in broken.faults(variant)}
    assert check_answer(broken, variant, {"": fixes[goal]}).complete


@pytest.mark.parametrize(
    ("script", "earned"),
    [
        ("kubectl get pods", 0),
        (patch("deploy/$(catalog)", f"{PROBE}/httpGet/path", "/"), 2),
        (patch("deploy/$(catalog)", f"{PROBE}/httpGet/path", "/index.html"), 2),
        (patch("deploy/$(catalog)", PROBE), 0),
        ("kubectl scale deploy/$(catalog) --replicas=$(replicas)", 2),
    ],
)
def test_each_repaired_fault_earns_its_share_of_a_goal(exam: PrivateExam, script: str, earned: int) -> None:
    goal, fault = generated(exam, "catalog/probe-3")
    broken = with_faults(exam, {goal: [fault]}, stated=["replicas"])
    variant = broken.variant("1")
    result = check_answer(broken, variant, {"": substitute_variables(script, variant.values)})
    assert (result.goals[0].earned, result.penalty) == (earned, 0)


def test_an_overlooked_value_is_reported_with_both_values_and_not_as_a_change(exam: PrivateExam) -> None:
    broken = with_faults(exam, {}, stated=["account"])
    variant = broken.variant("1")
    loans = check_answer(broken, variant, {"": "kubectl get pods"}).goals[1]
    for text in (loans.found, broken.answer_key(variant).partition("```")[0]):
        assert sum(key in text for key in ("reader", "writer", "owner")) == 2 and "changed" not in text


def test_a_stated_value_that_nothing_tests_is_reported(tmp_path: Path) -> None:
    folder = copy_example(tmp_path / "final")
    manifest = folder / "catalog.yaml"
    annotation = "metadata: {annotations: {size: x$(replicas)}, labels:"
    manifest.write_text(manifest.read_text().replace("$(replicas)", "2").replace("metadata: {labels:", annotation))
    exam = load_task(folder)
    assert isinstance(exam, PrivateExam)
    (error,) = stated_value_errors(with_faults(exam, {}, stated=["replicas"]))
    assert error.startswith("catalog: a wrong value of $(replicas) is not noticed")


def copy_example(folder: Path, old: str = "", new: str = "") -> Path:
    shutil.copytree(EXAMPLE, folder, ignore=shutil.ignore_patterns("faults.yaml"), copy_function=shutil.copyfile)
    (folder / "exercise.yaml").write_text((EXAMPLE / "exercise.yaml").read_text().replace(old, new))
    return folder


def test_a_requirement_that_the_healthy_application_misses_is_reported(tmp_path: Path) -> None:
    wrong = load_task(copy_example(tmp_path / "final", "stdout_contains: $(page.text)", "stdout_contains: Hello"))
    assert isinstance(wrong, PrivateExam)
    assert [error.partition(":")[0] for error in application_errors(wrong)] == ["catalog"]


def test_a_fault_for_an_unknown_object_is_reported_with_its_line(tmp_path: Path) -> None:
    with pytest.raises(InvalidScenarioFileError, match=r"exercise.yaml:\d+: .*faults\[1\].object: .*Service/"):
        load_task(copy_example(tmp_path / "final", "object: Service/", "object: Servise/"), strict=True)


@pytest.mark.fast
def test_a_private_exam_goes_from_its_manifests_to_a_grade(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    assert main(["course", "init", str(tmp_path / "course")]) == 0
    monkeypatch.chdir(tmp_path / "course")
    settings = Path("course.yaml")
    settings.write_text(settings.read_text().replace("incidents: {count: 3, chapters: 1-6}", "exercises: [exams]"))
    folder = copy_example(Path("exercises/exams/midterm"))
    content = yaml.safe_load((folder / "exercise.yaml").read_text())
    for goal, operators in zip(content["goals"], ([], ["class"], ["selector"]), strict=True):
        goal["operators"] = operators
    (folder / "exercise.yaml").write_text(yaml.safe_dump(content, sort_keys=False))
    assert main(["course", "assign", "midterm"]) == 1  # Two tasks have no faults yet.
    assert main(["task", "faults", str(folder)]) == 0
    assert main(["task", "faults", str(folder)]) == 2
    assert main(["course", "assign", "midterm"]) == 0

    notebook = json.loads(Path("handouts/midterm/preview/exams/midterm.ipynb").read_text())
    handout = parse_handout(notebook["cells"][1]["source"][-1].removeprefix("%handout "))
    attempt = Attempt(handout, handout.variant(handout.raw["variant"]), tmp_path / "work")
    assert "not available" in attempt.run("course explain deployment/reminders").stdout
    variables, requirement = content["variables"], handout.raw["goals"][2]["goal"]
    pool = next(pool["name"] for pool in variables["pool"] if pool["name"] in requirement)
    resource = next(kind for kind in variables["resource"] if kind in requirement)
    attempt.run(patch("deploy/reminders", "/spec/template/spec/nodeSelector/pool", pool))
    attempt.run(patch("deploy/reminders", "/spec/template/spec/tolerations/0/value", pool))
    attempt.run(patch("role/read-settings", "/rules/0/resources", [resource]))
    assert {goal.verdict for goal in attempt.check().goals} == {"hidden"}
    notebook["cells"][-1]["source"] = f"%%answer exams/midterm\n{attempt.answers()['']}"
    Path("submissions/midterm/ada").mkdir(parents=True)
    Path("submissions/midterm/ada/midterm.ipynb").write_text(json.dumps(notebook))
    main(["course", "grade", "midterm", "--jobs", "1"])
    grade = json.loads(Path("grades/midterm/grades.jsonl").read_text().splitlines()[0])["grades"][0]
    assert (grade["status"], grade["earned"], grade["points"]) == ("graded", 6, 16)
