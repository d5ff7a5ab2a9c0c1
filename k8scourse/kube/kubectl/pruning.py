"""`kubectl apply --prune`: deletes what was applied before and is not in the files any more.

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/apply/prune.go, pkg/util/prune/prune.go.
"""

from collections.abc import Iterable
from typing import Any

from k8scourse.kube.kinds.registry import ResourceInfo
from k8scourse.kube.kubectl import last_applied
from k8scourse.kube.kubectl.commands.delete import parse_cascade
from k8scourse.kube.kubectl.errors import KubectlError
from k8scourse.kube.kubectl.printers.objects import result_printer
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery.status import ApiError

_DEFAULT_KINDS = (
    *("core/v1/ConfigMap", "core/v1/Endpoints", "core/v1/PersistentVolumeClaim", "core/v1/Pod"),
    *("core/v1/ReplicationController", "core/v1/Secret", "core/v1/Service", "batch/v1/Job", "batch/v1/CronJob"),
    *("networking.k8s.io/v1/Ingress", "apps/v1/DaemonSet", "apps/v1/Deployment", "apps/v1/ReplicaSet"),
    *("apps/v1/StatefulSet", "core/v1/Namespace", "core/v1/PersistentVolume"),
)
_WITHOUT_SELECTION = (
    "all resources selected for prune without explicitly passing --all. To prune all resources, pass the --all flag. "
    "If you did not mean to prune all resources, specify a label selector"
)
_ON_SERVER = "--prune is in alpha and doesn't currently work on objects created by server-side apply"
_NOT_NAMESPACED = (
    "Deprecated: kubectl apply will no longer prune non-namespaced resources by default when used with the --namespace "
    "flag in a future release. To preserve the current behaviour, list the resources you want to target explicitly in "
    "the --prune-allowlist flag."
)


def validate(session: Session) -> None:
    """Raise KubectlError for flags that do not go with --prune."""
    if session.flag("force"):
        raise KubectlError("--force cannot be used with --prune")
    # Otherwise every previously applied object could be pruned by accident.
    if not session.flag("all") and not session.flag("selector"):
        raise KubectlError(_WITHOUT_SELECTION)
    if session.flag("server-side"):
        raise KubectlError(_ON_SERVER)


def kinds_to_prune(session: Session) -> list[ResourceInfo]:
    """The resources of --prune-allowlist, or those that are pruned without it. Raises KubectlError."""
    return [_resource(session, text) for text in session.flag("prune-allowlist") or _DEFAULT_KINDS]


def _resource(session: Session, text: str) -> ResourceInfo:
    parts = text.split("/")
    if len(parts) != 3:
        raise KubectlError(f"invalid GroupVersionKind format: {text}, please follow <group/version/kind>")
    group, version, kind = "" if parts[0] == "core" else parts[0], parts[1], parts[2]
    for resource in session.mapper.resources:
        if (resource.group, resource.version, resource.kind) == (group, version, kind):
            return resource
    where = f"{group}/{version}" if group else version
    raise KubectlError(f'no matches for kind "{kind}" in version "{where}"')


def prune(session: Session, applied: Iterable[dict[str, Any]], kinds: Iterable[ResourceInfo]) -> None:
    """Delete previously applied objects of *kinds* that are not in *applied*."""
    # Compare by uid, because names can be reused.
    kept = {obj["metadata"].get("uid") for obj in applied}
    # Prune only in the namespaces of the applied objects.
    namespaces = sorted({obj["metadata"]["namespace"] for obj in applied if obj["metadata"].get("namespace")})
    if not session.flag("prune-allowlist"):
        session.log_warning("prune.go", 71, _NOT_NAMESPACED)
    kinds = list(kinds)
    # What is inside namespaces goes first, the namespaces themselves last.
    for namespace in namespaces:
        for resource in kinds:
            if resource.namespaced:
                _prune(session, resource, namespace, kept)
    for resource in kinds:
        if not resource.namespaced:
            _prune(session, resource, "", kept)


def _prune(session: Session, resource: ResourceInfo, namespace: str, kept: set[Any]) -> None:
    options: dict[str, Any] = {"propagationPolicy": parse_cascade(session).capitalize()}
    if session.flag("grace-period") >= 0:
        options["gracePeriodSeconds"] = session.flag("grace-period")
    if session.server_dry_run():
        options["dryRun"] = ["All"]
    show = result_printer(session)
    try:
        for obj in session.api.list(resource, namespace, labelSelector=session.flag("selector") or "")["items"]:
            # Only objects created by apply have the annotation.
            if obj["metadata"]["uid"] in kept or not last_applied.original(obj):
                continue
            if session.dry_run() != "client":
                session.api.delete(resource, namespace, obj["metadata"]["name"], options)
            show({"apiVersion": resource.group_version, "kind": resource.kind, **obj}, "pruned")
    except ApiError as error:
        where = "namespaced" if namespace else "nonNamespaced"
        version = f"{resource.group}/{resource.version}"
        text = f"error pruning {where} object {version}, Kind={resource.kind}: {error.message}"
        raise KubectlError(text) from error
