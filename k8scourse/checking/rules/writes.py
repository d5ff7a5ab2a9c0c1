"""Records the learner's own writes, so that nobody is blamed for what a controller did in response."""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from functools import cached_property
from itertools import islice
from typing import Any

from k8scourse.analysis.differences import Difference
from k8scourse.api import Cluster
from k8scourse.checking.objects import is_gone, is_object
from k8scourse.checking.rules.diff import diff, overlaps
from k8scourse.kube.apiserver.storage import object_key
from k8scourse.kube.machinery.fieldpath import Path, get_path
from k8scourse.kube.machinery.objects import Object

OPENING = -1
"""The step of the commands that open a task."""
_CONTROLLER = -2
"""The step of a write that is not the learner's."""


@dataclass(frozen=True)
class Write:
    """What one request did to one object. `step` is the index of its command in the log."""

    step: int
    old: Object | None
    new: Object | None

    @cached_property
    def changes(self) -> list[Difference]:
        """The fields that the request changed. Creating or deleting an object changes all of it."""
        if self.old is None or self.new is None:
            return [Difference((), (), self.old, self.new)]
        return list(diff(self.old, self.new))


@dataclass(frozen=True)
class ObjectWrites:
    """The learner's writes to one object, with the object as it was at the start and as it is now."""

    key: str
    original: Object | None
    current: Object | None
    history: tuple[Write, ...]
    """Everyone's writes from the learner's first one onward, except those that only change the status."""

    @cached_property
    def writes(self) -> list[Write]:
        """The writes of the learner and of the opening commands."""
        return [write for write in self.history if write.step != _CONTROLLER]

    @property
    def written(self) -> Object | None:
        """The object as the learner last wrote it, or None if they deleted it."""
        obj = self.writes[-1].new
        return None if is_gone(obj) else obj

    @property
    def remaining(self) -> Object | None:
        """`written`, unless a controller has deleted the object since."""
        return None if is_gone(self.current) else self.written

    @property
    def is_created(self) -> bool:
        """Whether the object comes from the learner, and not from the task's setup or a controller."""
        return self.original is None and self.writes[0].old is None

    def own_changes(self) -> Iterator[tuple[Difference, int]]:
        """Yield each remaining difference from the start that is the learner's, with the step that made it."""
        if self.original is None or self.current is None:
            return
        for change in diff(self.original, self.current):
            writes = self._writes_to(change)
            if not writes:
                continue
            # An autoscaler may have changed the same field before a change that the learner took back.
            is_reverted = get_path(writes[0].old, change.path) == get_path(writes[-1].new, change.path)
            is_in_list = change.path != change.field
            if is_in_list or not is_reverted:
                yield change, writes[-1].step

    def step_of(self, path: Path) -> int:
        """Return the last step that changed *path*, or else the last one that changed the object."""
        for write in reversed(self.writes):
            if any(overlaps(change.path, path) for change in write.changes):
                return write.step
        return self.writes[-1].step

    def is_overwritten(self, write: Write) -> bool:
        """Return whether the learner's later writes have replaced each field that one of them changed."""
        later = [change.field for other in self.writes if other.step > write.step for change in other.changes]
        # A change that is not compared, such as the start of a deletion, ends only with the object.
        fields = [change.field for change in write.changes] or [()]
        return all(any(field[: len(outer)] == outer for outer in later) for field in fields)

    def _writes_to(self, change: Difference) -> list[Write]:
        """Return the learner's writes to a field since anyone else last changed it."""
        writes = []
        for write in self.history:
            if any(overlaps(made.field, change.field) for made in write.changes):
                writes = [] if write.step in (OPENING, _CONTROLLER) else [*writes, write]
        return writes


class WriteTracker:
    """A storage listener that keeps the writes of the learner's requests. Set `step` before each command."""

    def __init__(self, cluster: Cluster) -> None:
        self.step = OPENING
        self._cluster = cluster
        self._start = cluster.view.store.fork()
        self._is_recording = False
        self._writes: dict[str, list[Write]] = {}
        self._etcd_steps: dict[str, int] = {}
        cluster.control.add_listener(self)

    def fork(self, cluster: Cluster) -> WriteTracker:
        """Return an independent record for a fork of the cluster."""
        clone = WriteTracker(cluster)
        clone._start = self._start
        clone._writes = {key: list(writes) for key, writes in self._writes.items()}
        clone._etcd_steps = dict(self._etcd_steps)
        return clone

    @contextmanager
    def recording(self) -> Iterator[None]:
        """Attribute the requests in this block to the learner."""
        self._is_recording = True
        try:
            yield
        finally:
            self._is_recording = False

    def changed(self, group_resource: str, old: Object | None, new: Object | None) -> None:
        """Record a write of the learner, or one that may overwrite theirs."""
        is_learners = self._is_recording and not self._cluster.view.current_component
        if group_resource.startswith("events") or not (is_learners or self._writes):
            return
        metadata = (new or old or {})["metadata"]
        key = object_key(group_resource, metadata.get("namespace", ""), metadata["name"])
        if is_learners:
            self._writes.setdefault(key, []).append(Write(self.step, old, new))
        elif key in self._writes and (old is None or new is None or old.get("status") == new.get("status")):
            self._writes[key].append(Write(_CONTROLLER, old, new))

    def record_etcd_write(self, since: int) -> None:
        """Record the keys of the etcd request that followed the revision *since*, which is a single revision."""
        for transaction in islice(self._cluster.view.store.changes(since), 1):
            for change in (transaction, *transaction.others):
                self._etcd_steps[change.key] = self.step

    def edits(self) -> list[ObjectWrites]:
        """Return the objects that the learner has written or deleted through the Kubernetes API."""
        edits = []
        for key, writes in self._writes.items():
            # etcdctl can store any text under an object's key.
            original, current = (value if is_object(value) else None for value in self._values(key))
            edits.append(ObjectWrites(key, original, current, tuple(writes)))
        return edits

    def changed_etcd_keys(self) -> Iterator[tuple[str, str, int]]:
        """Yield each key that has lost its first value to etcdctl, with "changed" or "deleted" and the step."""
        for key, step in self._etcd_steps.items():
            original, current = self._values(key)
            if original is not None and original != current:
                yield key, "deleted" if current is None else "changed", step

    def _values(self, key: str) -> list[Any]:
        records = self._start.get(key), self._cluster.view.store.get(key)
        return [None if record is None else record.value for record in records]
