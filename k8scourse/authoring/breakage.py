"""Finds out whether an answer breaks something that works with the solution, whatever the goals say."""

from collections.abc import Iterator, Mapping

from k8scourse.api import Cluster
from k8scourse.checking.answer_log import parse_answer
from k8scourse.checking.effects.comparison import differences
from k8scourse.checking.effects.design import Design
from k8scourse.checking.effects.model import Aspect, Difference
from k8scourse.checking.goal_runner import GoalRunner
from k8scourse.checking.objects import WORKLOADS, is_ready, object_title, stored_objects
from k8scourse.checking.replay import Replay
from k8scourse.checking.work import Effort, works_of
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.objects import Object, controller_of
from k8scourse.tasks.model import Task
from k8scourse.tasks.variants import Variant


def final_cluster(task: Task, variant: Variant, answers: Mapping[str, str]) -> Cluster:
    """Return the cluster on which the goals of an answer start."""
    entries = parse_answer(task, task.instance(variant), answers).entries
    work = works_of(Replay(task, variant, entries, Effort()).session)[-1]
    return GoalRunner(task, work, Effort(), ()).final_state.cluster


def breakages(solved: Cluster, other: Cluster) -> Iterator[str]:
    """Yield a sentence for each workload, Service or Ingress that both clusters have, and that works only in one."""
    objects = stored_objects(other)
    shared = {key: obj for key, obj in stored_objects(solved).items() if key in objects and not controller_of(obj)}
    for key, obj in shared.items():
        if _works(obj) and not _works(objects[key]):
            yield f"{object_title(obj)} has no working Pods, or too few"
    routers = [obj for obj in shared.values() if obj["kind"] in ("Service", "Ingress")]
    if routers:
        yield from map(str, filter(_loses_requests, differences(Design(solved), Design(other), routers)))


def _works(obj: Object) -> bool:
    if obj["kind"] in WORKLOADS:
        return is_ready(obj) and obj["spec"].get("replicas") != 0
    if obj["kind"] not in ("Pod", "Job"):
        return False
    conditions = {entry["type"] for entry in get_path(obj, "status.conditions") or () if entry["status"] == "True"}
    return bool(conditions & {"Ready", "Complete"}) or get_path(obj, "status.phase") == "Succeeded"


def _loses_requests(difference: Difference) -> bool:
    if difference.subject.aspect is Aspect.BACKENDS:
        return not difference.found
    # Another port or path may be the learner's choice, but the same one must not lead elsewhere.
    is_redirected = bool(difference.expected) and difference.found is not None
    return difference.subject.aspect in (Aspect.PORT, Aspect.ROUTE) and is_redirected
