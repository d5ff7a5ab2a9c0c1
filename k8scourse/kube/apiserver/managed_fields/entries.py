"""Encoding and decoding of metadata.managedFields.

Source: staging/src/k8s.io/apimachinery/pkg/util/managedfields/internal/managedfields.go
"""

from typing import Any

from k8scourse.kube.apiserver.managed_fields.field_sets import from_fields_v1
from k8scourse.kube.apiserver.managed_fields.managers import APPLY, UPDATE, ManagerEntry, Managers, Writer
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.timestamps import format_time, parse_time

_SECOND = 1_000_000_000
"""managedFields keeps whole seconds, and entries of the same second are ordered by manager."""


def encode(managers: Managers) -> list[Object]:
    """Return the managedFields entries, sorted by operation (Apply first) and then by time."""
    order = sorted(
        managers.items(),
        key=lambda item: (
            item[0].operation,
            # Sort by whole seconds, the precision that the entries display.
            item[1].time // _SECOND,
            item[0].manager,
            item[1].api_version,
            item[0].subresource,
        ),
    )
    return [_entry(writer, share) for writer, share in order]


def _entry(writer: Writer, share: ManagerEntry) -> Object:
    entry: Object = {
        "manager": writer.manager,
        "operation": writer.operation,
        "apiVersion": share.api_version,
        "time": format_time(share.time),
        "fieldsType": "FieldsV1",
        "fieldsV1": share.fields.to_fields_v1(),
    }
    # The time belongs to the last change that the manager made.
    if not share.time:  # a no-op apply by a new manager
        del entry["time"]
    if writer.subresource:
        entry["subresource"] = writer.subresource
    return entry


def decode(entries: Any) -> Managers:
    """Parse managedFields entries. Raises ValueError with the upstream message."""
    managers: dict[Writer, ManagerEntry] = {}
    for index, entry in enumerate(entries):
        if entry.get("operation") not in (APPLY, UPDATE):
            raise ValueError("operation must be `Apply` or `Update`")
        version = entry.get("apiVersion") or ""
        if not version:
            raise ValueError("apiVersion must not be empty")
        kind = entry.get("fieldsType") or ""
        if kind != "FieldsV1":
            problem = f"invalid fieldsType {kind!r}" if kind else "missing fieldsType"
            raise ValueError(f"{problem} in managed fields entry {index}")
        writer = Writer(entry.get("manager") or "", entry["operation"], version, entry.get("subresource") or "")
        time = parse_time(entry["time"]) if entry.get("time") else 0
        managers[writer.identity] = ManagerEntry(from_fields_v1(entry.get("fieldsV1") or {}), version, time)
    return managers


def is_reset(entries: Any) -> bool:
    """Return whether the entries reset ownership: an empty list or one empty entry (isResetManagedFields)."""
    # Some clients cannot send an empty list, hence the second form.
    return entries == [] or entries == [{}]
