"""Solves a task after the things that people try first. None of them may cost points."""

import json
import re
from collections.abc import Callable, Iterator, Mapping
from functools import partial

from k8scourse.analysis.explain.health import object_problems
from k8scourse.analysis.reasons.words import Severity
from k8scourse.api import Cluster
from k8scourse.checking.answer_log import actions_for, parse_answer
from k8scourse.checking.answers import AnswerParseError
from k8scourse.checking.checker import CheckedWork, EarlierChecks, best_work, check_session
from k8scourse.checking.goal_runner import finish
from k8scourse.checking.objects import WORKLOADS, as_manifest, is_gone, object_id, stored_objects
from k8scourse.checking.result import TaskResult
from k8scourse.checking.task_session import TaskSession
from k8scourse.checking.work import Work
from k8scourse.course.attempts.answer_text import all_answers, file_answers
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.objects import Object, controller_of
from k8scourse.session.action_log import ActionLog
from k8scourse.session.actions import Action
from k8scourse.session.event_sourcing import EventSourcedSession
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.model import Task
from k8scourse.tasks.solution import Solution
from k8scourse.tasks.variants import Variant

PAUSE_SECONDS = 900
"""Longer than the default toleration, stabilization window, cooldown period and progress deadline."""
_MAX_OBJECTS = 3
"""The number of objects on which each detour is tried."""


def check_now(
    session: TaskSession, checked: dict[Work, CheckedWork] | None = None, *, diagnoses: bool = False
) -> TaskResult:
    """Return what Check would show for a session. *checked* gets the evaluation of each checkpoint."""
    answers = all_answers(session.task, session.actions, file_answers(session.task, session.instance, session))
    earlier = EarlierChecks({} if checked is None else checked)
    return finish(check_session(session, answers, earlier, diagnoses=diagnoses))


class Rehearsal(EventSourcedSession):
    """An unsaved attempt at a task."""

    session: TaskSession

    def __init__(self, task: Task, variant: Variant) -> None:
        super().__init__(lambda log: TaskSession(task, variant, log), ActionLog())

    def pause(self, seconds: int = PAUSE_SECONDS) -> None:
        """Let time pass, unless the task's clock starts paused."""
        if not self.session.task.starts_paused:
            self.do(Action("wait", seconds=seconds))

    def enter(self, answers: Mapping[str, str]) -> None:
        """Perform an answer, given the text of its parts. Raises AnswerParseError."""
        for entry in parse_answer(self.session.task, self.session.instance, answers).entries:
            for action in actions_for(entry, self.session):
                self.do(action)

    def check(self) -> TaskResult:
        """Return what Check would show."""
        return check_now(self.session)

    def objects(self, *kinds: str) -> list[Object]:
        """Return a few objects of these kinds, other than those of the system and the addons."""
        objects = []
        for obj in stored_objects(self.cluster).values():
            namespace = obj["metadata"].get("namespace", "default")
            is_tasks = namespace == "default" or self.session.instance.names(namespace) or self._is_given(namespace)
            is_built_in = namespace == "kube-system" or obj["metadata"]["name"] in ("kubernetes", "kube-root-ca.crt")
            if obj["kind"] in kinds and is_tasks and not is_built_in and not is_gone(obj):
                objects.append(obj)
        return objects[:_MAX_OBJECTS]

    def may_delete(self, obj: Object) -> bool:
        """Return whether the task's rules permit a request that deletes an object."""
        resource = self.cluster.view.registry.kind(obj["apiVersion"], obj["kind"]).plural
        return all(rules.permits("delete", resource) for rules in self.session.instance.restrictions.values())

    def _is_given(self, namespace: str) -> bool:
        instance = self.session.instance
        return namespace in str((instance.given, instance.do)) and namespace not in instance.config["addons"]


Detour = Callable[[Rehearsal], None]


def _target(obj: Object) -> str:
    return f"{obj['kind'].lower()}/{obj['metadata']['name']} -n {obj['metadata'].get('namespace', 'default')}"


def _cordon(walk: Rehearsal) -> None:
    for node in walk.objects("Node"):
        if not node.get("spec", {}).get("unschedulable"):
            walk.run(f"kubectl cordon {node['metadata']['name']}\nkubectl uncordon {node['metadata']['name']}")


def _restart(walk: Rehearsal) -> None:
    for workload in walk.objects(*WORKLOADS):
        walk.run(f"kubectl rollout restart {_target(workload)}")


def _scale_and_back(walk: Rehearsal) -> None:
    for workload in walk.objects("Deployment", "StatefulSet"):
        for replicas in (workload["spec"]["replicas"] + 1, workload["spec"]["replicas"]):
            walk.run(f"kubectl scale {_target(workload)} --replicas={replicas}")


def _delete_a_pod(walk: Rehearsal) -> None:
    for pod in walk.objects("Pod"):
        if controller_of(pod) and walk.may_delete(pod):
            walk.run(f"kubectl delete {_target(pod)}")
            return


def _recreate(walk: Rehearsal) -> None:
    for kind in ("ConfigMap", "Service", "Deployment", "NetworkPolicy", "RoleBinding"):
        for obj in walk.objects(kind):
            if walk.may_delete(obj) and not obj["metadata"].get("finalizers"):
                walk.run(f"kubectl get {_target(obj)} -o yaml | kubectl replace --force -f -")


def _leave_extras(walk: Rehearsal) -> None:
    walk.run("kubectl create configmap scratch --from-literal=a=b")
    for obj in walk.objects("Deployment", "Service", "Pod"):
        walk.run(f"kubectl label {_target(obj)} looked-at=yes")


def _debug(walk: Rehearsal) -> None:
    walk.run("kubectl run scratch --rm -i --restart=Never --image=busybox -- true")
    for pod in walk.objects("Pod")[:1]:
        walk.run(f"kubectl debug {_target(pod)} --image=busybox -- true")


DETOURS: dict[str, Detour] = {
    "recreate": _recreate,  # First, because it would erase the traces of the others when they run in a row.
    "cordon": _cordon,
    "restart": _restart,
    "scale": _scale_and_back,
    "delete a Pod": _delete_a_pod,
    "extras": _leave_extras,
    "debug": _debug,
    "wait": Rehearsal.pause,  # Last, so that controllers have backed off by the time of the solution.
}


def _try_and_correct(wrong: Mapping[str, str], walk: Rehearsal) -> None:
    """Give a wrong answer, and put back each object and file by hand, as on a real cluster that has no Undo."""
    objects = stored_objects(walk.cluster)
    files = walk.session.files.texts()
    try:
        walk.enter(wrong)
    except AnswerParseError:
        return
    walk.run("cd")
    for edit in reversed(walk.session.checkpoints()[-1].footprint.edits):
        last = edit.writes[-1]
        obj = last.old or last.new
        if obj is None or last.step < 0 or (controller_of(obj) and is_gone(edit.current)):
            continue
        if (original := objects.get(object_id(obj))) is None:
            if edit.is_created:
                walk.run(f"kubectl delete {_target(obj)} --ignore-not-found")
            continue
        # The stored form has the annotation with which a later `kubectl apply` finds the fields to remove.
        metadata = {key: value for key, value in original["metadata"].items() if key not in ("resourceVersion", "uid")}
        stored = {**original, "metadata": metadata}
        if not walk.run(f"kubectl replace -f - <<'EOF'\n{json.dumps(stored)}\nEOF").ok:
            walk.run(f"kubectl replace --force --save-config -f - <<'EOF'\n{json.dumps(as_manifest(original))}\nEOF")
    _free_released_volumes(walk, objects)
    for path, text in walk.session.files.texts().items():
        if path not in files:
            walk.run(f"rm '/{path}'")
        elif text != files[path]:
            walk.write(path, files[path])


def _free_released_volumes(walk: Rehearsal, before: Mapping[str, Object]) -> None:
    """Make the volumes available again that still refer to the deleted claim of a wrong answer."""
    for key, obj in stored_objects(walk.cluster).items():
        if get_path(obj, "status.phase") == "Released" and get_path(before.get(key), "status.phase") == "Available":
            walk.run(f"kubectl patch {_target(obj)} -p '{json.dumps({'spec': {'claimRef': None}})}'")


def detour_errors(task: Task, variant: Variant, solution: Solution, *, is_thorough: bool) -> Iterator[str]:
    """Yield how the opening state, or the solution after a detour, is misjudged.

    Unless *is_thorough* is set, the common detours are tried one by one only if they fail in a row.
    """
    if not any(part.is_about_cluster for part in task.parts):
        return
    untouched = Rehearsal(task, variant)
    untouched.pause()
    if (result := untouched.check()).earned or result.has_violation:
        yield f"the opening state earns points or breaks a rule, at once or after waiting\n{result}"
    yield from _opening_errors(TaskSession(task, variant))
    answers = as_answers(task, solution.solution, variant)
    if failure := _failure(_amid_exploration(task, variant, answers)):
        yield f"exploring and waiting cost the solution points\n{failure}"

    def failure_after(*detours: Detour) -> str:
        walk = Rehearsal(task, variant)
        for detour in detours:
            detour(walk)
            walk.pause(60)
        walk.enter(answers)
        return _failure(walk)

    detours = {name: detour for name, detour in DETOURS.items() if name not in solution.unsafe_detours}
    if not is_thorough and not failure_after(*detours.values()):
        detours = {}
    remedy = "make the goals and the solution independent of it, or say in `{}` what it destroys"
    for name, detour in detours.items():
        if failure := failure_after(detour):
            problem = f'the solution loses points after the detour "{name}"; {remedy.format("unsafe_detours")}'
            yield f"{problem}\n{failure}\nunsafe_detours:\n  {name}: What it destroys."
    # A milestone is checked from its files alone, and correcting a wrong answer leaves them as they were.
    for wrong in () if task.project else solution.wrong:
        correction = partial(_try_and_correct, as_answers(task, wrong.answer, variant))
        if not wrong.lasting_harm and (failure := failure_after(correction)):
            detour_name = f'the wrong answer "{wrong.misconception}"'
            yield f"the solution loses points after {detour_name}; {remedy.format('lasting_harm')}\n{failure}"


def _opening_errors(session: TaskSession) -> Iterator[str]:
    """Yield what Check would wrongly tell a learner who has done nothing yet."""
    checked: dict[Work, CheckedWork] = {}
    result = check_now(session, checked)
    for problem in filter(None, [result.problem, *result.notes]):
        if problem.kind in ("not simulated", "defect", "too long"):
            yield f"the untouched task cannot be checked: {problem.text}; change the goal's test"
    # Only a project's goals begin with another cluster than the one that the learner sees.
    if not (session.task.project and checked):
        return
    tested = best_work(checked.values()).runner.final_state.cluster
    for obj in stored_objects(session.cluster).values():
        if obj["kind"] in WORKLOADS and not _error_of(session.cluster, obj) and (error := _error_of(tested, obj)):
            yield f"the untouched task reports a failure that its cluster does not have; correct `deploy`\n{error}"


def _error_of(cluster: Cluster, obj: Object) -> str:
    return next((finding.text for finding in object_problems(cluster, obj) if finding.severity is Severity.ERROR), "")


def _amid_exploration(task: Task, variant: Variant, answers: Mapping[str, str]) -> Rehearsal:
    """Enter all parts between pauses, reading, failed commands and test Pods that are left behind."""
    walk = Rehearsal(task, variant)
    script = "\n".join(answers.values())

    def explore(test_pod: str) -> None:
        walk.run("kubectl get pods -A\nkubectl get deployment no-such-name")
        if test_pod and not re.search(rf"(run|name:) {test_pod}(?![\w-])", script):
            walk.run(f"kubectl run {test_pod} --image=busybox -- sleep 3600")
        walk.pause()

    # A Pod without a controller stops a drain, as it does on a real cluster.
    explore("" if "drain" in script else "client")
    for part in task.parts:
        walk.enter({part.name: answers[part.name]})
        walk.pause()
    explore("test")
    walk.do(Action("wait", seconds=PAUSE_SECONDS))
    return walk


def _failure(walk: Rehearsal) -> str:
    result = walk.check()
    commands = "".join(f"\n  {step.title}" for step in walk.session.changes)
    return "" if result.is_accepted else f"{result}\n\nThe changes were:{commands}"
