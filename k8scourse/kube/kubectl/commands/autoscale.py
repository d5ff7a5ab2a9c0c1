"""`kubectl autoscale`: a HorizontalPodAutoscaler for a workload.

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/autoscale/autoscale.go.
"""

import re

from k8scourse.kube.apiserver.admission.simulator_limit import SIMULATOR_LIMIT
from k8scourse.kube.kinds.registry import ResourceInfo
from k8scourse.kube.kubectl import last_applied
from k8scourse.kube.kubectl.change_cause import with_change_cause
from k8scourse.kube.kubectl.errors import KubectlError
from k8scourse.kube.kubectl.printers.objects import result_printer
from k8scourse.kube.kubectl.resource_builder import Builder, Info
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery import quantity
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import ApiError

# The syntax of strconv.ParseFloat, excluding infinities and hexadecimal numbers.
_FLOAT = re.compile(r"[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([eE][+-]?[0-9]+)?")
_INCOMPATIBLE = "failed to create autoscaling/v2 HPA and the configuration is incompatible with autoscaling/v1:"
_UNITS = {"cpu": "m", "memory": "Mi"}


def run(session: Session) -> None:
    """Create the autoscaler. Raises KubectlError, ApiError or AggregateError."""
    # Cobra checks required flags before running the command.
    if not session.changed("max"):
        raise KubectlError('required flag(s) "max" not set')
    # Called only to validate the flag.
    session.dry_run()
    metrics = _validate(session)
    scaled: list[str] = []

    def scale(info: Info) -> None:
        _autoscale(session, info, metrics)
        scaled.append(info.name)

    Builder(
        session,
        words=session.words,
        files=session.inputs,
        recursive=session.flag("recursive"),
        flatten=True,
    ).do().visit(scale)
    if not scaled:
        raise KubectlError("no objects passed to autoscale")


def _validate(session: Session) -> list[Object]:
    """Validate the flags and return the requested metrics."""
    max_replicas, min_replicas, percent = session.flag("max"), session.flag("min"), session.flag("cpu-percent")
    if max_replicas < 1:
        raise KubectlError(f"--max=MAXPODS is required and must be at least 1, max: {max_replicas}")
    if max_replicas < min_replicas:
        raise KubectlError(
            f"--max=MAXPODS must be larger or equal to --min=MINPODS, max: {max_replicas}, min: {min_replicas}"
        )
    if percent > 0 and session.flag("cpu"):
        raise KubectlError("--cpu-percent and --cpu are mutually exclusive")
    metrics = [_metric("cpu", {"averageUtilization": percent, "type": "Utilization"})] if percent > 0 else []
    return [*metrics, *(_metric(name, _target(name, session.flag(name))) for name in _UNITS if session.flag(name))]


def _metric(name: str, target: Object) -> Object:
    return {"type": "Resource", "resource": {"name": name, "target": target}}


def _target(name: str, given: str) -> Object:
    """Parse a metric target: a utilization such as `70%` or an average value. Bare numbers are in m or Mi."""
    text = given.strip()
    if not text:
        raise KubectlError("empty input")
    if text.endswith("%"):
        number = text[:-1]
        if not re.fullmatch(r"[+]?[0-9]+", number) or int(number) >= 2**31:
            raise KubectlError(f"invalid percentage value: {number}")
        return {"averageUtilization": int(number), "type": "Utilization"}
    try:
        if _FLOAT.fullmatch(text):
            text = f"{float(text):g}{_UNITS[name]}"
        return {"averageValue": quantity.canonical(text), "type": "AverageValue"}
    except quantity.QuantityError as error:
        raise KubectlError(f"invalid resource {name} value: {given.strip()}") from error


def _autoscale(session: Session, info: Info, metrics: list[Object]) -> None:
    resource = info.resource
    # The HPA accesses its target only through the scale subresource.
    if not _has_scale(session, resource):
        known = f"{resource.group}/{resource.version}, Resource={resource.plural}"
        raise KubectlError(
            f"cannot autoscale a {resource.kind}: could not find scale subresource for {known} in discovery information"
        )
    spec: Object = {
        "scaleTargetRef": {"apiVersion": resource.group_version, "kind": resource.kind, "name": info.name},
        "maxReplicas": session.flag("max"),
    }
    if session.flag("min") > 0:
        spec["minReplicas"] = session.flag("min")
    if metrics:
        spec["metrics"] = metrics
    metadata: Object = {"name": session.flag("name") or info.name}
    # --dry-run output includes a namespace only if one was given.
    if session.namespace_given:
        metadata["namespace"] = session.namespace
    scaler: Object = {
        "apiVersion": "autoscaling/v2",
        "kind": "HorizontalPodAutoscaler",
        "metadata": metadata,
        "spec": spec,
        # Go's type prints these two even when they are empty.
        "status": {"currentMetrics": None, "desiredReplicas": 0},
    }
    scaler = with_change_cause(session, scaler)
    show = result_printer(session, generated=True)
    if session.dry_run() == "client":
        return show(scaler, "created")
    return show(_create(session, scaler), "autoscaled")


def _has_scale(session: Session, resource: ResourceInfo) -> bool:
    # Do not record this discovery request as the command's result.
    kept = session.api.object
    path = f"/apis/{resource.group}/{resource.version}" if resource.group else f"/api/{resource.version}"
    listed = session.api.call("GET", path)
    session.api.object = kept
    return any(each["name"] == f"{resource.plural}/scale" for each in listed["resources"])


def _create(session: Session, scaler: Object) -> Object:
    """Create the autoscaler.

    If autoscaling/v2 rejects it, kubectl falls back to v1, which either fails the same way or masks the first error.
    """
    query = {"dryRun": session.server_dry_run(), "fieldManager": session.flag("field-manager")}
    obj = last_applied.update_typed_annotation(scaler, session.schemas, create=session.flag("save-config"))
    obj = {**obj, "status": {}}
    try:
        return session.api.create(
            session.resource_of("autoscaling/v2", scaler["kind"]), session.namespace, obj, **query
        )
    except ApiError as error:
        is_simulators = error.reason == SIMULATOR_LIMIT
        if is_simulators or (session.flag("cpu").strip().endswith("%") and not session.flag("memory")):
            raise
        # Real kubectl wraps a nil error if --cpu is valid.
        reason = "%!w(<nil>)" if session.flag("cpu") else "empty input"
        raise KubectlError(f"{_INCOMPATIBLE} {reason}") from error
