"""A replay reports the typed commands that failed with an error."""

from k8scourse.checking.answer_log import parse_answer
from k8scourse.checking.replay import Replay
from k8scourse.checking.work import Effort
from tests.support.small_tasks import create, small_task


def test_a_failure_needs_both_an_exit_code_and_an_error_message():
    task = small_task()
    variant = task.variant("1")
    commands = [create("a"), "kubectl edit configmap a", create("a"), "false", "kubectl get pods", "kubectl get pod a"]
    parsed = parse_answer(task, task.instance(variant), {"": "\n".join(commands)})
    replay = Replay(task, variant, parsed.entries, Effort())
    failures = {failure.step: failure.kind == "not simulated" for failure in replay.failures}
    assert failures == {1: True, 2: False, 5: False}
    assert not replay.is_too_long
