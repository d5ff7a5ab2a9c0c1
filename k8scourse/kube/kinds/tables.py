"""Server-side printing: objects as a meta.k8s.io/v1 Table, the columns of `kubectl get`.

Kubernetes: pkg/printers/internalversion/printers.go AddHandlers (columns), apiserver/pkg/endpoints/handlers/response.go
asTable (rows). The server always sends every column; kubectl leaves those of priority 1 to `-o wide`.
"""

from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple, Protocol

from k8scourse.kube.kinds.apiextensions.columns import CustomPrinter
from k8scourse.kube.kinds.catalog import KINDS
from k8scourse.kube.kinds.cells import name_and_age_row, name_and_creation_row
from k8scourse.kube.kinds.core.pod.columns import pod_row_conditions
from k8scourse.kube.kinds.kind import Row
from k8scourse.kube.kinds.stored_kinds import COLUMNS
from k8scourse.kube.machinery import status
from k8scourse.kube.machinery.objects import Object

# The integer columns. All others are strings.
_INTEGERS = frozenset(
    {"Desired", "Current", "Available", "Allowed Disruptions", "Value", "Active", "Drivers", "Webhooks"}
)
_WIDE_MARK = "*"


class KindOfResource(Protocol):
    """The resource attributes needed to select a printer."""

    @property
    def group(self) -> str: ...
    @property
    def kind(self) -> str: ...


class Printer(NamedTuple):
    """A kind's columns and row function. A trailing `*` marks a `-o wide` column."""

    columns: tuple[str, ...]
    row: Row

    def definitions(self) -> list[dict[str, Any]]:
        """Return the Table's columnDefinitions."""
        return [_definition(column) for column in self.columns]


def _definition(column: str) -> dict[str, Any]:
    name = column.removesuffix(_WIDE_MARK)
    # The type and format are hints for clients that draw tables of their own.
    kind = "date" if name == "Created At" else "integer" if name in _INTEGERS else "string"
    return {
        "name": name,
        "type": kind,
        "format": "name" if name == "Name" else "",
        "description": "",
        "priority": int(column.endswith(_WIDE_MARK)),
    }


def _printer(columns: str, row: Row) -> Printer:
    return Printer(tuple(columns.split("|")), row)


_PRINTERS: Mapping[tuple[str, str], Printer] = {
    **{key: _printer(columns, row) for key, (columns, row) in COLUMNS.items()},
    **{key: _printer(kind.columns, kind.row) for key, kind in KINDS.items()},
}
_BUILT_IN_DEFAULT = _printer("Name|Created At", name_and_creation_row)
_CUSTOM_DEFAULT = _printer("Name|Age", name_and_age_row)


def printer_for(resource: KindOfResource) -> Printer | CustomPrinter:
    """Return the printer for *resource*, defaulting to NAME and CREATED AT, or NAME and AGE for custom resources."""
    columns = getattr(resource, "columns", ())
    if columns:
        return CustomPrinter(columns)
    own = _PRINTERS.get((resource.group, resource.kind))
    if own is not None:
        return own
    # Groups under k8s.io are treated as built in.
    custom = "." in resource.group and not resource.group.endswith(".k8s.io")
    return _CUSTOM_DEFAULT if custom else _BUILT_IN_DEFAULT


def table(
    resource: KindOfResource,
    objects: Iterable[Object],
    now: int,
    *,
    list_metadata: Object | None = None,
    include_object: str = "Metadata",
    headers: bool = True,
) -> dict[str, Any]:
    """Convert *objects* to a meta.k8s.io/v1 Table.

    Ages are relative to *now* (ns since the Unix epoch). resourceVersion, continue and remainingItemCount are copied
    from *list_metadata*. *include_object* must be "None", "Metadata" or "Object". If *headers* is false, the column
    definitions are omitted, as in later watch events.

    Raises ApiError (BadRequest) for an invalid *include_object*.
    """
    if include_object not in ("", "None", "Metadata", "Object"):
        raise status.bad_request(f'unrecognized includeObject value: "{include_object}"')
    printer = printer_for(resource)
    return {
        "kind": "Table",
        "apiVersion": "meta.k8s.io/v1",
        "metadata": _list_metadata(list_metadata or {}),
        "columnDefinitions": printer.definitions() if headers else [],
        # Rows include object metadata so that kubectl can sort them and show labels.
        "rows": [_row(resource, printer, obj, now, include_object or "Metadata") for obj in objects],
    }


def _list_metadata(metadata: Object) -> dict[str, Any]:
    kept = ("resourceVersion", "continue", "remainingItemCount")
    return {name: metadata[name] for name in kept if metadata.get(name)}


def _row(
    resource: KindOfResource, printer: Printer | CustomPrinter, obj: Object, now: int, include_object: str
) -> dict[str, Any]:
    row: dict[str, Any] = {"cells": printer.row(obj, now)}
    # Clients can use this condition to hide completed pods.
    if (resource.group, resource.kind) == ("", "Pod") and (conditions := pod_row_conditions(obj)):
        row["conditions"] = conditions
    row["object"] = row_object(obj, include_object)
    return row


def row_object(obj: Object, include_object: str) -> Any:
    """Return the part of an object that a table row includes."""
    if include_object == "None":
        return None
    if include_object == "Object":
        return obj
    return {"kind": "PartialObjectMetadata", "apiVersion": "meta.k8s.io/v1", "metadata": obj["metadata"]}
