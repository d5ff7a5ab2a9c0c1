"""Stores each revision of a release in a Secret, in Helm's format, so that real Helm can read it too.

Source: helm/helm, pkg/storage and pkg/storage/driver/secrets.go.
"""

import json
import re
import zlib
from base64 import b64decode, b64encode
from dataclasses import dataclass, field
from gzip import GzipFile
from io import BytesIO
from typing import Any

from k8scourse.kube.helm.errors import HelmError, wrapped
from k8scourse.kube.helm.values import Values, as_floats, as_written
from k8scourse.kube.kubectl.session import SECOND, Session
from k8scourse.kube.machinery.copying import json_size
from k8scourse.kube.machinery.go_format import go_json
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.timestamps import format_time, parse_time

MAX_RECORD_BYTES = 10_000_000
_GZIP = 16 + zlib.MAX_WBITS
_BYTES_PER_STEP = 20_000


@dataclass(slots=True)
class Release:
    """One revision of a release. Times are in nanoseconds."""

    name: str
    namespace: str
    revision: int
    chart: dict[str, Any]
    """The chart as it is stored: `metadata`, `values`, `templates` and `files`."""
    config: Values
    """The values that the user supplied."""
    manifest: str
    first_deployed: int
    last_deployed: int
    status: str
    description: str = ""
    notes: str = ""
    hooks: list[dict[str, Any]] = field(default_factory=list)
    is_server_side: bool = True

    @property
    def secret_name(self) -> str:
        return f"sh.helm.release.v1.{self.name}.v{self.revision}"

    def to_json(self) -> dict[str, Any]:
        """Return the record that is stored, and that `-o json` prints."""
        info = {
            "first_deployed": format_time(self.first_deployed),
            "last_deployed": format_time(self.last_deployed),
            "description": self.description,
            "status": self.status,
            "notes": self.notes,
        }
        record = {
            "name": self.name,
            "info": {key: value for key, value in info.items() if value},
            "chart": self.chart,
            "config": self.config,
            "manifest": self.manifest,
            "hooks": self.hooks,
            "version": self.revision,
            "namespace": self.namespace,
            "apply_method": "ssa" if self.is_server_side else "csa",
        }
        return {key: as_written(value) for key, value in record.items() if value}


def find_all(session: Session, namespace: str, name: str | None = None) -> list[Release]:
    """Return the revisions of one or all releases, oldest first. Like Helm, skip Secrets that cannot be decoded."""
    if name is not None and not re.fullmatch("[-a-z0-9.]+", name):
        raise HelmError(f"release name is invalid: {name}")
    selector = f"owner=helm,name={name}" if name else "owner=helm"
    with wrapped("query: failed to query with labels" if name else "list: failed to list"):
        secrets = session.api.list(session.resource_of("v1", "Secret"), namespace, labelSelector=selector)["items"]
    releases = filter(None, (_decode(session, secret) for secret in secrets))
    return sorted(releases, key=lambda release: (release.name, release.namespace, release.revision))


def history(session: Session, name: str) -> list[Release]:
    """Return the revisions of a release, oldest first. Raises HelmError if there are none."""
    if not (releases := find_all(session, session.namespace, name)):
        raise HelmError("release: not found")
    return releases


def create(session: Session, release: Release) -> None:
    """Store a new revision. Raises HelmError."""
    secret = _encode(release, "createdAt", session.clock.now)
    with wrapped("create: failed to create"):
        session.api.create(session.resource_of("v1", "Secret"), release.namespace, secret)


def update(session: Session, release: Release, status: str, description: str = "") -> None:
    """Change the status of a stored revision. Raises HelmError."""
    release.status = status
    release.description = description or release.description
    secret = _encode(release, "modifiedAt", session.clock.now)
    with wrapped("update: failed to update"):
        session.api.replace(session.resource_of("v1", "Secret"), release.namespace, release.secret_name, secret)


def delete(session: Session, release: Release) -> None:
    """Remove a revision. Raises ApiError."""
    session.api.delete(session.resource_of("v1", "Secret"), release.namespace, release.secret_name, {})


def _encode(release: Release, time_label: str, now: int) -> Object:
    compressed = BytesIO()
    with GzipFile(fileobj=compressed, mode="wb", mtime=0) as file:
        file.write(go_json(release.to_json()).encode(errors="replace"))
    labels = {"name": release.name, "owner": "helm", "status": release.status, "version": str(release.revision)}
    return {
        "apiVersion": "v1",
        "kind": "Secret",
        "metadata": {"name": release.secret_name, "labels": {**labels, time_label: str(now // SECOND)}},
        "type": "helm.sh/release.v1",
        # Helm encodes the record itself, and a Secret's data is encoded once more.
        "data": {"release": b64encode(b64encode(compressed.getvalue())).decode()},
    }


def _decode(session: Session, secret: Object) -> Release | None:
    """Anyone who can write Secrets can forge a record, so every field is converted to its type."""
    try:
        text = zlib.decompressobj(_GZIP).decompress(b64decode(b64decode(secret["data"]["release"])), MAX_RECORD_BYTES)
        session.console.steps += len(text) / _BYTES_PER_STEP
        if session.console.steps * _BYTES_PER_STEP > 10 * MAX_RECORD_BYTES:
            raise HelmError("the release records are too large for the simulator")
        record = json.loads(text, parse_constant=str)
        info, chart = record["info"], record["chart"]
        if json_size(record, MAX_RECORD_BYTES) > MAX_RECORD_BYTES:
            return None
        return Release(
            name=str(record["name"]),
            namespace=secret["metadata"]["namespace"],
            revision=int(record["version"]),
            chart={**chart, "metadata": {**chart["metadata"]}, "values": as_floats({**(chart.get("values") or {})})},
            config=as_floats({**(record.get("config") or {})}),
            manifest=str(record.get("manifest", "")),
            first_deployed=parse_time(info["first_deployed"]),
            last_deployed=parse_time(info["last_deployed"]),
            status=str(info["status"]),
            description=str(info.get("description", "")),
            notes=str(info.get("notes", "")),
            hooks=[{**hook, "events": list(map(str, hook["events"]))} for hook in record.get("hooks") or []],
            is_server_side=record.get("apply_method") == "ssa",
        )
    except KeyError, TypeError, ValueError, AttributeError, OverflowError, RecursionError, zlib.error:
        return None
