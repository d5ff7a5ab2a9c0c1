"""The Velero server, which backs up and restores objects through the API, without access to etcd.

Sources: vmware-tanzu/velero: pkg/backup/{backup,item_collector}.go, pkg/restore/restore.go, pkg/controller
"""

from collections.abc import Iterator, Mapping
from datetime import UTC, datetime
from typing import Any, Self

from k8scourse.kube.client.component import ComponentContext
from k8scourse.kube.client.informers import Key
from k8scourse.kube.client.workqueue import Controller
from k8scourse.kube.machinery.cron import parse_schedule
from k8scourse.kube.machinery.duration import parse_duration
from k8scourse.kube.machinery.labels import parse_selector
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.machinery.timestamps import format_time, parse_time

GROUP, NAMESPACE = "velero.io", "velero"
BACKUPS, RESTORES, SCHEDULES = "backups", "restores", "schedules"
TIME_TO_LIVE = "720h0m0s"
_SECOND = 1_000_000_000
_NEVER_RESTORED = frozenset({"nodes", "events", "backups", "restores", "schedules", "csinodes", "volumeattachments"})
_RESTORE_ORDER = (
    "customresourcedefinitions",
    "namespaces",
    "storageclasses",
    "persistentvolumes",
    "persistentvolumeclaims",
    "secrets",
    "configmaps",
    "serviceaccounts",
    "limitranges",
    "pods",
    "replicasets",
)
"""Resources that others depend on, in restore order."""
_RESTORED_METADATA = ("name", "namespace", "labels", "annotations", "finalizers")
"""Metadata fields that a restore preserves. The uid, owner references and versions are dropped."""

BackupItem = tuple[str, str, Object]
"""The API path prefix, the plural resource name and the object."""


class Velero(Controller):
    """Performs backups and restores. Keys are (plural, name) because all Velero objects share one namespace."""

    name = "velero"
    user = "system:serviceaccount:velero:velero"
    resource = "backups.velero.io"

    def __init__(self, context: ComponentContext) -> None:
        super().__init__(context)
        self.bucket: dict[str, tuple[BackupItem, ...]] = {}
        """The external object store, keyed by backup name."""

    def start(self) -> None:
        """Watch Velero's own kinds."""
        self.informers.subscribe(f"{BACKUPS}.{GROUP}", self.name, "backup_changed")
        self.informers.subscribe(f"{RESTORES}.{GROUP}", self.name, "restore_changed")
        self.informers.subscribe(f"{SCHEDULES}.{GROUP}", self.name, "schedule_changed")

    def copy_state(self, source: Self) -> None:
        """Copy the work queue and the object store."""
        super().copy_state(source)
        self.bucket = source.bucket.copy()

    def backup_changed(self, _old: Object | None, new: Object | None) -> None:
        """Enqueue a new Backup."""
        self._enqueue_if_new(BACKUPS, new)

    def restore_changed(self, _old: Object | None, new: Object | None) -> None:
        """Enqueue a new Restore."""
        self._enqueue_if_new(RESTORES, new)

    def schedule_changed(self, old: Object | None, new: Object | None) -> None:
        """Enqueue a Schedule that is new or has a new spec."""
        is_edited = old is not None and new is not None and old.get("spec") != new.get("spec")
        self._enqueue_if_new(SCHEDULES, {**new, "status": None} if new and is_edited else new)

    def _enqueue_if_new(self, plural: str, new: Object | None) -> None:
        if new is not None and new["metadata"]["namespace"] == NAMESPACE and not new.get("status"):
            self.enqueue((plural, new["metadata"]["name"]))

    def sync(self, key: Key) -> None:
        """Reconcile a Backup, Restore or Schedule."""
        plural, name = key
        obj = self.informers.get(f"{plural}.{GROUP}", name, NAMESPACE)
        if obj is None:
            return
        work = {BACKUPS: self._back_up, RESTORES: self._restore, SCHEDULES: self._sync_schedule}[plural]
        work(obj)

    def _set_status(self, plural: str, name: str, status: Mapping[str, Any]) -> None:
        path = f"/apis/{GROUP}/v1/namespaces/{NAMESPACE}/{plural}/{name}"
        obj = self.client.request("GET", path)
        self.client.request("PUT", path, {**obj, "status": {**(obj.get("status") or {}), **status}})

    # Backups

    def _back_up(self, backup: Object) -> None:
        name, spec = backup["metadata"]["name"], backup.get("spec") or {}
        expiration = (backup.get("status") or {}).get("expiration")
        if expiration:  # already completed
            if parse_time(expiration) <= self.engine.now:
                self.bucket.pop(name, None)
                self.client.request("DELETE", f"/apis/{GROUP}/v1/namespaces/{NAMESPACE}/{BACKUPS}/{name}")
            return
        try:
            lives = parse_duration(spec.get("ttl") or TIME_TO_LIVE)
        except ValueError as error:
            # Velero cannot decode such a Backup, and says so only in its log, which is not simulated.
            self._set_status(BACKUPS, name, {"phase": "FailedValidation", "validationErrors": [str(error)]})
            return
        items = tuple(self._collect(spec))
        self.bucket[name] = items
        now = format_time(self.engine.now)
        done = {"totalItems": len(items), "itemsBackedUp": len(items)}
        times = {"startTimestamp": now, "completionTimestamp": now, "expiration": format_time(self.engine.now + lives)}
        self._set_status(BACKUPS, name, {"phase": "Completed", "version": 1, "progress": done, **times})
        self.enqueue_after((BACKUPS, name), lives + _SECOND)

    def _collect(self, spec: Mapping[str, Any]) -> Iterator[BackupItem]:
        """Yield the objects that a backup selects, reading them through the API."""
        namespaces, kinds = spec.get("includedNamespaces") or ["*"], spec.get("includedResources") or ["*"]
        without = set(spec.get("excludedNamespaces") or ())
        selects = parse_selector(_selector_string(spec.get("labelSelector") or {}))
        everywhere = "*" in namespaces
        for root, resource in self._resources():
            plural = resource["name"]
            if "*" not in kinds and plural not in kinds:
                continue
            for item in self.client.request("GET", f"{root}/{plural}")["items"]:
                metadata = item["metadata"]
                # A namespace-filtered backup includes no cluster-scoped objects except the Namespaces themselves.
                place = metadata.get("namespace") or (metadata["name"] if plural == "namespaces" else "")
                if place in without or not (everywhere or place in namespaces):
                    continue
                if selects.matches(metadata.get("labels") or {}):
                    kind = {"apiVersion": root.removeprefix("/apis/").removeprefix("/api/"), "kind": resource["kind"]}
                    yield root, plural, {**kind, **item}

    def _resources(self) -> Iterator[tuple[str, Mapping[str, Any]]]:
        """Yield the preferred version of every resource that supports list and create."""
        groups = self.client.request("GET", "/apis")["groups"]
        roots = ["/api/v1", *(f"/apis/{group['preferredVersion']['groupVersion']}" for group in groups)]
        for root in roots:
            for resource in self.client.request("GET", root)["resources"]:
                if {"list", "create"} <= set(resource["verbs"]) and "/" not in resource["name"]:
                    yield root, resource

    # Restores

    def _latest_backup(self, schedule: str) -> str:
        """Return the name of a Schedule's newest backup, or "". Such names end with the time."""
        return max((name for name in self.bucket if schedule and name.rpartition("-")[0] == schedule), default="")

    def _restore(self, restore: Object) -> None:
        name, spec = restore["metadata"]["name"], restore.get("spec") or {}
        backup = spec.get("backupName") or self._latest_backup(spec.get("scheduleName", ""))
        if restore.get("status"):
            return
        if backup not in self.bucket:
            failure = f'Error retrieving backup: backups.velero.io "{backup}" not found'
            self._set_status(RESTORES, name, {"phase": "FailedValidation", "validationErrors": [failure]})
            return
        desired, warnings, restored = spec.get("includedNamespaces") or ["*"], 0, 0
        for root, plural, obj in sorted(self.bucket[backup], key=_rank):
            place = obj["metadata"].get("namespace", "")
            if plural in _NEVER_RESTORED or ("*" not in desired and place and place not in desired):
                continue
            labels = {"velero.io/backup-name": backup, "velero.io/restore-name": name}
            try:
                path = f"{root}/namespaces/{place}/{plural}" if place else f"{root}/{plural}"
                self.client.request("POST", path, _prepare_for_restore(obj, plural, labels))
                restored += 1
            except ApiError as error:
                # A restore never overwrites existing objects.
                warnings += error.reason != "AlreadyExists"
        progress = {"totalItems": len(self.bucket[backup]), "itemsRestored": restored}
        status = {"phase": "Completed", "progress": progress, "completionTimestamp": format_time(self.engine.now)}
        self._set_status(RESTORES, name, {**status, **({"warnings": warnings} if warnings else {})})

    # Schedules

    def _sync_schedule(self, schedule: Object) -> None:
        metadata, spec, status = schedule["metadata"], schedule.get("spec") or {}, schedule.get("status") or {}
        if problem := _schedule_problem(spec.get("schedule")):
            self._set_status(SCHEDULES, metadata["name"], {"phase": "FailedValidation", "validationErrors": [problem]})
            return
        last = parse_time(status.get("lastBackup") or metadata["creationTimestamp"])
        due = parse_schedule(spec["schedule"]).next(last, None)
        if due is not None and due <= self.engine.now:
            moment = datetime.fromtimestamp(due // _SECOND, UTC).strftime("%Y%m%d%H%M%S")
            labels = {"velero.io/schedule-name": metadata["name"]}
            made = {"name": f"{metadata['name']}-{moment}", "namespace": NAMESPACE, "labels": labels}
            body = {"apiVersion": f"{GROUP}/v1", "kind": "Backup", "metadata": made, "spec": spec.get("template") or {}}
            self.client.request("POST", f"/apis/{GROUP}/v1/namespaces/{NAMESPACE}/{BACKUPS}", body)
            self._set_status(SCHEDULES, metadata["name"], {"phase": "Enabled", "lastBackup": format_time(due)})
            due = parse_schedule(spec["schedule"]).next(due, None)
        elif status.get("phase") != "Enabled":
            self._set_status(SCHEDULES, metadata["name"], {"phase": "Enabled", "validationErrors": None})
        if due is not None:
            self.enqueue_after((SCHEDULES, metadata["name"]), due - self.engine.now)


def _schedule_problem(expression: object) -> str:
    """Return Velero's validation error for a cron expression, or "" if it is valid."""
    if not (expression and isinstance(expression, str)):
        return "Schedule must be a non-empty valid Cron expression"
    try:
        parse_schedule(expression)
    except ValueError as error:
        return f"invalid schedule: {error}"
    return ""


def _selector_string(selector: Mapping[str, Any]) -> str:
    return ",".join(f"{key}={value}" for key, value in (selector.get("matchLabels") or {}).items())


def _rank(stored: BackupItem) -> tuple[int, str]:
    plural = stored[1]
    return (_RESTORE_ORDER.index(plural) if plural in _RESTORE_ORDER else len(_RESTORE_ORDER), plural)


def _prepare_for_restore(obj: Object, plural: str, labels: Mapping[str, str]) -> Object:
    """Return a copy for restoring, without status, uid, owners and cluster-assigned fields."""
    metadata = {key: value for key, value in obj["metadata"].items() if key in _RESTORED_METADATA}
    metadata["labels"] = {**(metadata.get("labels") or {}), **labels}
    new = {key: value for key, value in obj.items() if key != "status"} | {"metadata": metadata}
    spec: Object = new.get("spec") or {}
    if plural == "services" and spec.get("clusterIP") != "None":
        new["spec"] = {key: value for key, value in spec.items() if key not in ("clusterIP", "clusterIPs")}
    elif plural == "pods":
        new["spec"] = {key: value for key, value in spec.items() if key != "nodeName"}
    return new
