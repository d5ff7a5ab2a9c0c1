"""Records writes so that an object's field managers can be computed lazily.

Each write adds a record with the previous record, the writer, the time, and the old and new object (a skeleton on
creation; see skeletons.py). Objects share unchanged data, so a record costs about 100 bytes and well under a
microsecond. FieldsV1 is built only when read.

Records are stored with the value (`KeyValue.companion`), so forks and past revisions get the correct ones
automatically. A chain longer than MAX_CHAIN is resolved and released, which bounds the number of retained versions. An
apply always resolves the chain.
"""

from collections.abc import Callable, Mapping
from functools import lru_cache
from typing import Any

from k8scourse.kube.apiserver.managed_fields.field_sets import EMPTY, FieldSet
from k8scourse.kube.apiserver.managed_fields.managers import Managers, Writer, update_managers
from k8scourse.kube.apiserver.managed_fields.skeletons import Skeleton, as_value, skeleton_of
from k8scourse.kube.apiserver.managed_fields.walking import Comparison, compare
from k8scourse.kube.kinds.shapes import Shape
from k8scourse.kube.machinery.objects import Object

MAX_CHAIN = 64
"""The maximum number of unresolved records, each of which retains an old version of the object.

A rollout writes its Deployment about 20 times and should stay below this limit.
"""


class KindSchema:
    """The merge schema and zero value of a kind."""

    __slots__ = ("_zero", "shape")

    def __init__(self, shape: Shape, zero: Callable[[], Mapping[str, Any]]) -> None:
        self.shape = shape
        self._zero = zero

    def empty(self, api_version: str, kind: str) -> Object:
        """Return the empty object that an apply merges into when it creates an object."""
        return {**self._zero(), "apiVersion": api_version, "kind": kind}


class FieldOwnership:
    """The lazily computed field managers of one object version."""

    # Either _managers is set, or the other fields hold the inputs to compute it.
    __slots__ = ("_after", "_before", "_ignored", "_managers", "_previous", "_time", "_writer", "length")

    def __init__(
        self,
        writer: Writer | None,
        time: int,
        ignored: FieldSet,
        *,
        previous: FieldOwnership | None = None,
        before: Object | None = None,
        after: Any = None,
        managers: Managers | None = None,
    ) -> None:
        self._previous = previous
        self._writer = writer
        self._time = time
        self._ignored = ignored
        self._before = before
        self._after = after
        self._managers = managers
        # Counted from the last resolved record.
        self.length = 1 if previous is None or previous._managers is not None else previous.length + 1

    @classmethod
    def for_creation(cls, writer: Writer, time: int, obj: Object, ignored: FieldSet) -> FieldOwnership:
        """Record a creation. *obj* is the object before admission and may be mutated later."""
        # Store only the skeleton, because admission will mutate the object.
        return cls(writer, time, ignored, after=skeleton_of(obj))

    @classmethod
    def for_unmodified_creation(cls, writer: Writer, time: int, obj: Object, ignored: FieldSet) -> FieldOwnership:
        """Record a creation whose *obj* will receive only unmanaged metadata."""
        return cls(writer, time, ignored, after=obj)

    @classmethod
    def from_managers(cls, managers: Managers) -> FieldOwnership:
        """Record a write whose managers are already computed."""
        return cls(None, 0, EMPTY, managers=managers)

    def changed(
        self, writer: Writer, time: int, before: Object, after: Object, ignored: FieldSet, kind: KindSchema
    ) -> FieldOwnership:
        """Record an update. Neither object may be mutated afterward."""
        record = FieldOwnership(writer, time, ignored, previous=self, before=before, after=after)
        # Resolve the chain to release the older versions.
        if record.length > MAX_CHAIN:
            record.managers(kind)
        return record

    def managers(self, kind: KindSchema) -> Managers:
        """Compute and cache the field managers."""
        pending: list[FieldOwnership] = []
        record: FieldOwnership | None = self
        # Walk back to the last resolved record and replay forward, avoiding recursion on long chains.
        while record is not None and record._managers is None:
            pending.append(record)
            record = record._previous
        managers: Managers = {} if record is None or record._managers is None else record._managers
        for record in reversed(pending):
            managers = record._managers = record._compute_managers(managers, kind)
            # Release the inputs, which are no longer needed.
            record._previous = record._before = record._after = None
        return managers

    def _compute_managers(self, managers: Managers, kind: KindSchema) -> Managers:
        if self._writer is None:
            return managers
        if self._before is None:
            change = _compare_with_empty(
                kind, skeleton_of(self._after) if isinstance(self._after, dict) else self._after
            )
        elif not managers:
            # An update does not restart tracking if it was disabled or reset.
            return managers  # See skipnonapplied.go.
        else:
            change = compare(self._before, self._after, kind.shape)
        return update_managers(managers, self._writer, self._time, change, self._ignored)


# Pods from the same template share a skeleton and therefore their initial managers.
@lru_cache(maxsize=256)
def _compare_with_empty(kind: KindSchema, skeleton: Skeleton) -> Comparison:
    obj = as_value(skeleton)
    return compare(kind.empty(obj["apiVersion"], obj["kind"]), obj, kind.shape)
