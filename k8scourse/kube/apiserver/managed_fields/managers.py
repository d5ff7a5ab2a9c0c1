"""Computes how updates and applies change field ownership.

Sources: staging/src/k8s.io/apimachinery/pkg/util/managedfields/internal/{fieldmanager,structuredmerge,stripmeta,
buildmanagerinfo,capmanagers,managedfieldsupdater,skipnonapplied,conflict}.go, sigs.k8s.io/structured-merge-diff/v6
merge/{update,conflict}.go
"""

from collections.abc import Mapping
from typing import Any, NamedTuple

from k8scourse.errors import K8sCourseError
from k8scourse.kube.apiserver.managed_fields.field_sets import EMPTY, FieldSet, Path, path_text
from k8scourse.kube.apiserver.managed_fields.merging import merge
from k8scourse.kube.apiserver.managed_fields.walking import (
    MISSING,
    Comparison,
    compare,
    field_set,
    remove_items,
    with_named_fields,
)
from k8scourse.kube.kinds.shapes import Shape
from k8scourse.kube.machinery import status
from k8scourse.kube.machinery.go_format import go_json, go_quote

APPLY, UPDATE = "Apply", "Update"
BEFORE_FIRST_APPLY = "before-first-apply"
"""The manager of fields that were untracked before the first apply."""
ANCIENT_CHANGES = "ancient-changes"
"""The manager into which the oldest updates are merged once MAX_UPDATE_MANAGERS is exceeded."""
MAX_UPDATE_MANAGERS = 10
"""Limits the growth of managedFields (DefaultMaxUpdateManagers)."""
_SECOND = 1_000_000_000


class Writer(NamedTuple):
    """A field manager with its operation, API version, and subresource."""

    manager: str
    operation: str
    api_version: str
    subresource: str = ""

    @property
    def identity(self) -> Writer:
        """The key that identifies a manager. Applies ignore the API version (BuildManagerIdentifier)."""
        # An applier keeps its identity when it switches from v1beta1 to v1.
        return self._replace(api_version="") if self.operation == APPLY else self

    def __str__(self) -> str:
        """Format the manager for conflict messages, without the update time (conflict.go printManager)."""
        text = go_quote(self.manager)
        if self.subresource:
            text += f" with subresource {go_quote(self.subresource)}"
        return f"{text} using {self.api_version}" if self.operation == UPDATE else text

    @property
    def order(self) -> str:
        """A sort key that matches upstream's JSON identifiers."""
        # This order is visible in conflict messages.
        names = ("manager", "operation", "apiVersion", "subresource")
        return ",".join(f'"{name}":{go_json(value)}' for name, value in zip(names, self.identity, strict=True) if value)


class ManagerEntry(NamedTuple):
    """A manager's fields, API version, and last write time in nanoseconds since the Unix epoch."""

    fields: FieldSet
    api_version: str
    time: int


Managers = Mapping[Writer, ManagerEntry]
"""Keyed by `Writer.identity`."""

STRIPPED = FieldSet.of(
    [
        ("f:apiVersion",),
        ("f:kind",),
        ("f:metadata",),
        *(
            ("f:metadata", f"f:{name}")
            for name in (
                "name",
                "namespace",
                "creationTimestamp",
                "selfLink",
                "uid",
                "clusterName",
                "generation",
                "managedFields",
                "resourceVersion",
            )
        ),
    ]
)
"""Fields that never have a manager (stripmeta.go)."""


class Conflict(NamedTuple):
    """A field that another manager owns and an apply would change."""

    owner: Writer
    path: Path


class ApplyConflictError(K8sCourseError):
    """An apply would change fields that other managers own. `conflicts` lists them."""

    def __init__(self, found: list[Conflict]) -> None:
        super().__init__(format_conflicts(found))
        self.conflicts = found

    def as_status(self) -> status.ApiError:
        """Return a 409 Conflict with one cause per field."""
        causes = [
            {
                "reason": "FieldManagerConflict",
                "message": f"conflict with {conflict.owner}",
                "field": path_text(conflict.path),
            }
            for conflict in self.conflicts
        ]
        return status.apply_conflict(causes, str(self))


def format_conflicts(conflicts: list[Conflict]) -> str:
    """Format the error message for apply conflicts (conflict.go getConflictMessage)."""
    if len(conflicts) == 1:
        return f"Apply failed with 1 conflict: conflict with {conflicts[0].owner}: {path_text(conflicts[0].path)}"
    by_owner: dict[Writer, list[str]] = {}
    for conflict in conflicts:
        by_owner.setdefault(conflict.owner, []).append(f"- {path_text(conflict.path)}")
    lines = [
        line
        for owner in sorted(by_owner, key=lambda one: one.order)
        for line in (f"conflicts with {owner}:", *by_owner[owner])
    ]
    return f"Apply failed with {len(conflicts)} conflicts: " + "\n".join(lines)


def update_managers(
    managers: Managers, writer: Writer, time: int, change: Comparison, ignored: FieldSet = EMPTY
) -> Managers:
    """Return the managers after an update, in which *writer* takes ownership of the fields it changed."""
    # Ignore fields that this subresource cannot write.
    change = Comparison(*(fields.recursive_difference(ignored) for fields in change))
    changed = change.modified | change.added
    # An update always takes ownership. Only an apply can conflict.
    after = _remove_fields(managers, changed | change.removed)
    own = (changed - STRIPPED) if changed else EMPTY
    # A manager without fields gets no entry.
    if own:
        before = after.get(writer.identity)
        after[writer.identity] = ManagerEntry(own if before is None else own | before.fields, writer.api_version, time)
    return _cap_update_managers(after)


def apply_configuration(
    managers: Managers,
    live: Any,
    config: Any,
    shape: Shape,
    writer: Writer,
    time: int,
    *,
    ignored: FieldSet = EMPTY,
    force: bool = False,
) -> tuple[Any, Managers]:
    """Return the object and its managers after *writer* applies *config*. Raises ApplyConflictError unless *force*.

    Fields that this manager previously applied and now omits are removed, unless another manager owns them.
    """
    identity = writer.identity
    last = managers.get(identity)
    # The applier owns every field in its configuration, even if the value is unchanged.
    own = field_set(config, shape).recursive_difference(ignored)
    # Pruning depends on the new entry, so add it first.
    after: dict[Writer, ManagerEntry] = {**managers, identity: ManagerEntry(own, writer.api_version, time)}
    merged = merge(live, config, shape)
    # Remove fields that were in the previous configuration but are not in this one.
    if last is not None and last.fields:
        merged = _prune(merged, shape, after, last.fields)
    change = Comparison(*(fields.recursive_difference(ignored) for fields in compare(live, merged, shape)))
    others = {one: share for one, share in after.items() if one != identity}
    # Removals cannot conflict, because pruning keeps fields that others own.
    changed = change.modified | change.added
    if not force:
        # Sort for a deterministic message.
        found = [
            Conflict(one, path)
            for one in sorted(others, key=lambda other: other.order)
            for path in (others[one].fields & changed)
        ]
        if found:
            raise ApplyConflictError(found)
    # Force transfers ownership. Managers that apply the same value share it.
    left: dict[Writer, ManagerEntry] = _remove_fields(others, changed | change.removed)
    stripped = own - STRIPPED
    if stripped:
        left[identity] = ManagerEntry(stripped, writer.api_version, time)
    return merged, left


def _remove_fields(managers: Managers, gone: FieldSet) -> dict[Writer, ManagerEntry]:
    if not gone:
        return dict(managers)
    shares = {one: share._replace(fields=share.fields - gone) for one, share in managers.items()}
    return {one: share for one, share in shares.items() if share.fields}


def _prune(merged: Any, shape: Shape, managers: Managers, last: FieldSet) -> Any:
    """Remove previously applied fields that no manager still owns (update.go prune, addBack...)."""
    # Include named fields, because a retained item needs its keys even if they have no owner.
    last = with_named_fields(last, shape)
    pruned = _or_empty(remove_items(merged, last, shape))
    owned = EMPTY
    for share in managers.values():
        owned = owned | share.fields
    whole = with_named_fields(field_set(merged, shape), shape)
    # Restore owned items together with their parent fields.
    kept = with_named_fields(field_set(pruned, shape), shape) | with_named_fields(owned, shape)
    pruned = _or_empty(remove_items(merged, whole - kept, shape))
    gone = whole - with_named_fields(field_set(pruned, shape), shape)
    # Remove only fields that this manager previously applied.
    return _or_empty(remove_items(merged, gone & last, shape))


def _or_empty(value: Any) -> Any:
    return {} if value is MISSING else value


def _cap_update_managers(managers: dict[Writer, ManagerEntry]) -> Managers:
    """Merge the oldest update managers so that at most ten remain (capmanagers.go)."""
    updaters = [one for one in managers if one.operation == UPDATE]
    excess = len(updaters) - MAX_UPDATE_MANAGERS
    if excess <= 0:
        return managers
    # managedFields timestamps have one-second resolution.
    updaters.sort(key=lambda one: (managers[one].time // _SECOND, one.order))
    first: dict[str, Writer] = {}
    for one in updaters:
        if excess <= 0:
            break
        share = managers[one]
        bucket = Writer(ANCIENT_CHANGES, UPDATE, share.api_version)
        # Create a bucket only when there are two entries to merge.
        if share.api_version not in first:
            first[share.api_version] = one
            continue
        if bucket not in managers:
            managers[bucket] = managers.pop(first[share.api_version])
        # The bucket uses the timestamp of its newest entry.
        managers[bucket] = ManagerEntry(share.fields | managers[bucket].fields, share.api_version, share.time)
        del managers[one]
        excess -= 1
    return managers
