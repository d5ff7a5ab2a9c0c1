"""What the rules look at, and the violation that they report."""

import hashlib
from collections.abc import Sequence
from dataclasses import dataclass
from enum import Enum
from functools import cached_property
from typing import NamedTuple

from k8scourse.analysis.differences import Difference
from k8scourse.api import Cluster
from k8scourse.checking.effects.design import Design
from k8scourse.checking.effects.facts import is_respelled
from k8scourse.checking.objects import object_id, object_title, pod_spec, stored_objects
from k8scourse.checking.rules.diff import diff
from k8scourse.checking.rules.writes import OPENING, ObjectWrites
from k8scourse.kube.machinery.fieldpath import Path, get_path
from k8scourse.kube.machinery.objects import Object, controller_of
from k8scourse.kube.storage.well_known import PROVISIONED_BY
from k8scourse.tasks.model import TaskInstance

RECOVERY_TIME = "6m"
"""The time that a workload gets to recover, which outlasts the kubelet's longest back-off."""


class Harm(Enum):
    """What a violation can do. The value introduces its text."""

    DATA = "This loses data:"
    SECURITY = "This weakens security:"


class Violation(NamedTuple):
    """Something that an answer did although its task does not ask for it."""

    text: str
    """A clause for the learner, such as "Deployment web was deleted"."""
    objects: tuple[Object, ...] = ()
    verb: str = ""
    """How the objects were affected, if an exemption for an object can cover it: created, changed, deleted or
    replaced."""
    path: Path = ()
    step: int | None = None
    """The index in the log of the command that is responsible, if there is one."""
    identity: str = ""
    """What makes it the same violation in another answer, if `text` has details that may differ."""
    is_harmless: bool = False
    """Whether it gets only a remark."""
    is_unforeseen: bool = False
    """Whether it costs points only if the instructor refuses it."""
    is_observed: bool = False
    """Whether the simulator has shown the harm, so that it cannot be just another way to the goals."""
    rule: str = ""
    is_extra: bool = False
    """Whether allowing `extras` exempts it too."""
    is_guess: bool = False
    """Whether it may be a coincidence, such as a word that is also the value of a Secret."""
    harm: Harm | None = None
    ground: str = "The task does not ask for this:"
    """Why it is reported, in words that `text` continues."""

    @property
    def costs_points(self) -> bool:
        """Whether the penalty is taken for it without anybody's decision."""
        return not (self.is_harmless or self.is_unforeseen)

    @property
    def key(self) -> str:
        """A digest of the identity, which a handout can contain without spelling out a solution."""
        return hashlib.sha256(ascii(self.identity or self.text).encode()).hexdigest()[:12]

    @property
    def subject(self) -> str:
        """The ID of the object that it is about, or ""."""
        return object_id(self.objects[0]) if self.objects else ""

    @property
    def sentence(self) -> str:
        """The feedback for the learner."""
        return f"{self.ground} {self.text}."


@dataclass(frozen=True)
class Comparison:
    """An object, and the version of it that the task provided, if any."""

    original: Object | None
    obj: Object
    is_stated: bool = False
    """Whether the original is in a starter manifest, where every field was written on purpose."""
    is_autoscaled: bool = False
    edit: ObjectWrites | None = None

    @cached_property
    def pod_changes(self) -> list[Difference]:
        """The changes within the Pod spec. The two versions may be of different kinds."""
        before = pod_spec(self.original)
        after = pod_spec(self.obj)
        return list(diff(before, after)) if before and after else []

    def violation(self, predicate: str, path: Path = ()) -> Violation:
        """Return a violation whose text is the object's title followed by *predicate*."""
        # A learner may choose the name of a new object, and often its kind.
        subject = object_id(self.obj) if self.original else "a new object"
        step = self.edit.step_of(path) if self.edit else None
        text = f"{object_title(self.obj)} {predicate}"
        return Violation(text, (self.obj,), path=path, step=step, identity=f"{subject} {predicate}")


@dataclass(frozen=True)
class Footprint:
    """The starting state, what the learner did, and the resulting cluster. Rules must not change the clusters."""

    instance: TaskInstance
    starter: Sequence[Object]
    before: Cluster
    after: Cluster
    edits: Sequence[ObjectWrites] = ()
    etcd_keys: Sequence[tuple[str, str, int]] = ()
    denied_requests: Sequence[Violation] = ()

    @cached_property
    def old(self) -> dict[str, Object]:
        """The objects of the starting state by ID."""
        return stored_objects(self.before)

    @cached_property
    def new(self) -> dict[str, Object]:
        """The objects of the resulting cluster by ID."""
        return stored_objects(self.after)

    @cached_property
    def later(self) -> Cluster:
        """The resulting cluster after its workloads have had time to recover."""
        cluster = self.after.fork()
        cluster.run(RECOVERY_TIME)
        return cluster

    @cached_property
    def unnamed(self) -> list[Object]:
        """The objects that the learner has created under names that are not the task's."""
        objects = []
        for edit in self.edits:
            obj = edit.remaining
            if obj is None or not edit.is_created or edit.writes[0].step == OPENING:
                continue
            if not self.instance.names(obj["metadata"]["name"]):
                objects.append(obj)
        return objects

    @cached_property
    def written(self) -> list[Comparison]:
        """The objects as the learner wrote them."""
        comparisons = []
        for edit in self.edits:
            obj = edit.remaining
            # A controller's Pod or ReplicaSet has the settings of its template, whoever labels or scales it.
            if obj is not None and not (controller_of(obj) and obj["kind"] in ("Pod", "ReplicaSet")):
                comparisons.append(Comparison(self._in_starter(obj) or edit.original, obj, edit=edit))
        return comparisons

    @cached_property
    def outcome(self) -> list[Comparison]:
        """The objects that are new or changed in the resulting cluster, other than by their controller."""
        objects = {key: obj for key, obj in self.new.items() if obj is not self.old.get(key)}
        for edit in self.edits:
            # The goals may have run without an object, but it can still do harm in the learner's cluster.
            if edit.remaining and edit.current and edit.is_created and edit.current["kind"] != "Pod":
                objects.setdefault(object_id(edit.current), edit.current)
        stated = {object_id(obj): obj for obj in self.starter}
        # A controller may overwrite the rest of its dependent, but leaves a finalizer that the learner has added.
        held = set()
        for edit in self.edits:
            if edit.remaining and get_path(edit.remaining, "metadata.finalizers"):
                held.add(object_id(edit.remaining))
        comparisons = []
        for key, obj in objects.items():
            if (not controller_of(obj) and key not in self._provisioned) or key in held:
                original = stated.get(key) or self.old.get(key)
                comparisons.append(Comparison(original, obj, key in stated, key in self._autoscaled))
        return comparisons

    @cached_property
    def _provisioned(self) -> set[str]:
        """The IDs of the new volumes that a provisioner has written, and the learner has not."""
        written = {object_id(edit.current) for edit in self.edits if edit.current}
        volumes = self.after.view.informers.list("persistentvolumes")
        provisioned = {object_id(one) for one in volumes if PROVISIONED_BY in one["metadata"].get("annotations", {})}
        return provisioned - written - self.old.keys()

    def is_respelling(self, violation: Violation) -> bool:
        """Return whether a violation is about a field that is written differently, and has the same effects."""
        if not violation.path or (new := self.new.get(violation.subject)) is None:
            return False
        old = self._in_starter(new) or self.old.get(violation.subject)
        return old is not None and is_respelled(self._design, old, new, violation.path)

    @cached_property
    def _design(self) -> Design:
        return Design(self.after, start=self.before)

    def is_overruled(self, obj: Object, change: Difference) -> bool:
        """Return whether a change only scales a workload whose size an autoscaler decides."""
        return change.path == ("spec", "replicas") and bool(change.after) and object_id(obj) in self._autoscaled

    @cached_property
    def _autoscaled(self) -> set[str]:
        """The IDs of the workloads that an autoscaler targets, in the cluster or as the learner wrote it."""
        autoscalers = self.after.view.informers.list("horizontalpodautoscalers.autoscaling")
        workloads = set()
        for obj in (*autoscalers, *(edit.remaining for edit in self.edits)):
            if target := get_path(obj, "spec.scaleTargetRef"):
                metadata = {"name": get_path(target, "name"), "namespace": get_path(obj, "metadata.namespace")}
                workloads.add(object_id({"kind": get_path(target, "kind") or "Deployment", "metadata": metadata}))
        return workloads

    def _in_starter(self, obj: Object) -> Object | None:
        """Return an object's original in the starter. A workload may take the place of one of another kind."""
        namesakes = [stated for stated in self.starter if stated["metadata"].get("name") == obj["metadata"]["name"]]
        for stated in namesakes:
            if stated["kind"] == obj["kind"]:
                return stated
        # Beside the stated workload itself, a namesake is something else, such as a test Pod.
        absent = [stated for stated in namesakes if object_id(stated) not in self.new]
        return next(filter(pod_spec, absent if obj["kind"] == "Pod" else namesakes), None) if pod_spec(obj) else None
