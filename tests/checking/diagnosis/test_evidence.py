"""A failed goal shows what its test saw, and the command beside it shows the same."""

import re

import pytest

from k8scourse.checking.checker import check_answer, explainer_of
from k8scourse.checking.diagnosis.command_lines import only_reads
from k8scourse.checking.diagnosis.evidence import shown_by
from k8scourse.content.folders import content_dir
from k8scourse.content.loader import exercise_ids, find_task, load_solution, task_ids
from k8scourse.course import Attempt
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.variants import SELF_STUDY
from tests.support.checking.following import advice_for, gives_advice, with_mistakes
from tests.support.effort import sampled
from tests.support.python_goals import python_task

pytestmark = pytest.mark.filterwarnings("error::RuntimeWarning")

REPLICA = re.compile(r"from web-\S+")
NAMES = [name for name in (*task_ids(), *exercise_ids(content_dir("exercises"))) if gives_advice(find_task(name))]


@pytest.mark.parametrize("name", sampled(NAMES, 6, first=2))
def test_the_command_of_each_stored_wrong_answer_shows_what_the_test_saw(name, tmp_path):
    for number, wrong in enumerate(load_solution(find_task(name)).wrong):
        attempt = Attempt.open(name, tmp_path / str(number))
        attempt.adopt(as_answers(attempt.task, wrong.answer, attempt.variant))
        explainer = explainer_of(attempt.session)
        for result in explainer.compared.goals:
            case = explainer.cases.get(result.id)
            if case is None or case.failure is None:
                continue
            assert "test finds" not in result.diagnosis.observed
            command, output = shown_by(case, case.failure)
            named = case.failure.command.strip()
            if named and "\n" not in named and not command:
                # A command is left out if it shows something else. Only a new Pod may fare otherwise than the visitors:
                # it may not be admitted, find no node, meet a policy, or reach the one replica that works.
                assert named.startswith("kubectl run visitor")
            if command and only_reads(command):
                again = case.end.fork().shell(command)
                assert case.failure.shows in again.stdout + again.stderr
                assert REPLICA.sub("", output).startswith(REPLICA.sub("", again.stdout.rstrip())), command


def reply(task, answer):
    result = check_answer(task, task.variant(SELF_STUDY), {"": answer}, diagnoses=True)
    return next(goal.diagnosis for goal in result.goals if goal.diagnosis)


@pytest.mark.slow
def test_a_pod_that_fits_no_node_gets_a_line_for_each_group_of_nodes(tmp_path):
    attempt = with_mistakes("taints/one-replica-per-node", tmp_path, {"maxUnavailable: 1": "maxUnavailable: 30%"})
    _, affinity, taint = advice_for(attempt).reasons
    assert "n1, n2 and n3" in affinity and "anti-affinity" in affinity
    assert "n4" in taint


def test_the_reason_is_that_of_the_request_which_the_test_made(tmp_path):
    request = {"shell": "kubectl exec deploy/web -- curl -sf -m 3 http://backend"}
    task = python_task(tmp_path, "", {"do": [request], "expect": [{"output": {"exit": 0}}]})
    answer = "kubectl create deployment backend --image=nginx\n" + "\n".join(
        f"kubectl expose deployment {name} --port=80 --target-port=8080" for name in ("web", "backend")
    )
    summary = reply(task, answer).summary
    assert "The Service backend forwards requests to its `targetPort`, 8080" in summary
    assert "Service web" not in summary


def test_an_output_that_does_not_match_is_quoted(tmp_path):
    count = {"shell": "a=$(kubectl get pods --no-headers | wc -l); echo lines: $a"}
    task = python_task(tmp_path, "", {"do": [count], "expect": [{"output": {"matches": "lines: 3"}}]})
    assert "`lines: 2`" in reply(task, "kubectl scale deployment web --replicas=2").observed


def test_a_python_goal_shows_its_message_and_the_command_that_it_asserts(tmp_path):
    checks = """
        def check(cluster):
            pods = cluster.kubectl("get pods -o name").stdout
            assert len(pods.split()) == 3, f"There are {len(pods.split())} Pods."
    """
    diagnosis = reply(python_task(tmp_path, checks), "kubectl scale deployment web --replicas=2")
    assert (diagnosis.observed, diagnosis.command) == ("There are 2 Pods.", "kubectl get pods -o name")
    assert diagnosis.output.count("pod/web-") == 2


@pytest.mark.slow
def test_a_permission_too_many_is_shown_with_another_object_and_the_whole_rule(tmp_path):
    attempt = with_mistakes("rbac/restrict-to-one-secret", tmp_path, {r" +resourceNames: .*\n": ""})
    diagnosis = advice_for(attempt)
    assert "secrets/passwords" in diagnosis.command
    assert attempt.run(diagnosis.command).stdout.strip() == diagnosis.output == "yes"
    assert diagnosis.last_line > diagnosis.line


@pytest.mark.slow
def test_a_report_names_the_binding_that_is_left():
    task = find_task("rbac/revoke-secret-access")
    answer = (
        "kubectl create role front-desk --verb=list --resource=pods --dry-run=client -o yaml | kubectl replace -f -"
    )
    result = check_answer(task, task.variant(SELF_STUDY), {"": answer}, explains=True)
    assert "`releases`" in next(goal.diagnosis for goal in result.goals if goal.diagnosis).summary


@pytest.mark.slow
def test_a_refused_command_of_the_test_is_the_reason_why_its_object_has_not_changed(tmp_path):
    attempt = with_mistakes("storage/fast-disk-quota", tmp_path, {r"storage: \d+Gi": "storage: 10Gi"})
    assert "exceeded quota" in advice_for(attempt).reasons[0]


@pytest.mark.slow
def test_a_refused_command_does_not_open_a_goal_about_another_object(tmp_path):
    attempt = with_mistakes("storage/expand-the-gallery", tmp_path, {r"kubectl delete .*\n": ""})
    assert "failed" not in advice_for(attempt).observed


def test_a_label_is_not_said_to_belong_where_a_selector_is_wrong(tmp_path):
    select = """kubectl patch deployment web -p '{"spec": {"template": {"spec": {"nodeSelector": {"%s": "ssd"}}}}}'"""
    path = "spec.template.spec.nodeSelector.disk"
    goal = {"expect": [{"field": {"kind": "Deployment", "name": "web", "path": path, "equals": "ssd"}}]}
    task = python_task(tmp_path, "", goal, solution=f"kubectl label node n1 disk=ssd\n{select % 'disk'}")
    diagnosis = reply(task, f"kubectl annotate node n1 disk=ssd\n{select % 'disktype'}")
    assert "wrong object" not in diagnosis.summary
    assert "patch" in diagnosis.quoted


@pytest.mark.slow
@pytest.mark.parametrize(("name", "output"), [("storage/empty-gallery", "6"), ("storage/keep-the-orders", "0")])
def test_the_commands_for_pictures_and_orders_print_their_number(name, output):
    task = find_task(name)
    answers = [as_answers(task, wrong.answer, task.variant(SELF_STUDY)) for wrong in load_solution(task).wrong]
    results = [check_answer(task, task.variant(SELF_STUDY), one, explains=True, reveals=True) for one in answers]
    assert output in [goal.diagnosis.output for result in results for goal in result.goals if goal.diagnosis]
