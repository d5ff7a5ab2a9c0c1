"""Resolution of scaler credentials from TriggerAuthentications and the target container's environment.

Source: kedacore/keda pkg/scaling/resolver/scale_resolvers.go
"""

import base64
import binascii
import re

from k8scourse.kube.addons.keda.scalers import ScalerError
from k8scourse.kube.client.informers import Informers
from k8scourse.kube.machinery.objects import Object


def resolve_auth_ref(
    reference: Object | None, namespace: str, pod: Object | None, informers: Informers, operator_namespace: str
) -> dict[str, str]:
    """Resolve a trigger's authenticationRef to parameters, or {} if it is not found (KEDA only logs this).

    Raises ScalerError.
    """
    if not reference:
        return {}
    is_cluster_scoped = reference.get("kind") == "ClusterTriggerAuthentication"
    plural = "clustertriggerauthentications" if is_cluster_scoped else "triggerauthentications"
    found = informers.get(f"{plural}.keda.sh", reference["name"], "" if is_cluster_scoped else namespace)
    if found is None:
        return {}
    spec, place = found["spec"], operator_namespace if is_cluster_scoped else namespace
    values: dict[str, str] = {}
    for one in spec.get("env") or ():
        try:
            environment = container_environment(pod, one.get("containerName", ""), namespace, informers)
        except ScalerError:
            environment = {}
        values[one["parameter"]] = environment.get(one["name"], "")
    if spec.get("filePath") and not is_cluster_scoped:
        text = f"filePath is only supported for ClusterTriggerAuthentication, got kind: {reference.get('kind', '')}"
        raise ScalerError(text)
    for one in spec.get("configMapTargetRef") or ():
        values[one["parameter"]] = (_data(informers, "configmaps", one["name"], place) or {}).get(one["key"], "")
    for one in spec.get("secretTargetRef") or ():
        values[one["parameter"]] = (_data(informers, "secrets", one["name"], place) or {}).get(one["key"], "")
    return values


def container_environment(pod: Object | None, name: str, namespace: str, informers: Informers) -> dict[str, str]:
    """Resolve the environment of container *name* (default: the first), or {} if there is no pod spec.

    Raises ScalerError for a missing container or reference (ResolveContainerEnv).
    """
    if pod is None:
        return {}
    containers = pod.get("containers") or []
    if not containers:
        raise ScalerError("target object doesn't have containers")
    container = next((one for one in containers if name in ("", one["name"])), None)
    if container is None:
        raise ScalerError(f"couldn't find container with name {name} on Target object")
    found: dict[str, str] = {}
    for source in container.get("envFrom") or ():
        found |= _from_source(source, namespace, informers)
    for one in container.get("env") or ():
        value = _resolve_variable(one, found, namespace, informers)
        if value is not None:
            found[one["name"]] = value
    return found


_KINDS = {"configMap": ("configmaps", "ConfigMap", "config"), "secret": ("secrets", "Secret", "secret")}
"""Maps a field prefix to its resource, its Go type and its name in KEDA's messages."""


def _from_source(source: Object, namespace: str, informers: Informers) -> dict[str, str]:
    """Resolve an envFrom source to all keys of its ConfigMap or Secret."""
    for start, (plural, kind, word) in _KINDS.items():
        reference = source.get(f"{start}Ref")
        if reference is None:
            continue
        data = _data(informers, plural, reference["name"], namespace)
        if data is not None:
            return {f"{source.get('prefix', '')}{name}": value for name, value in data.items()}
        if not reference.get("optional"):
            place = f"{namespace}/" if word == "config" else namespace
            shown = _format_reference(f"{kind}EnvSource", reference)
            text = f'{kind} "{reference["name"]}" not found'
            raise ScalerError(f"error reading {word} ref {shown} on namespace {place}: {text}")
    return {}


def _resolve_variable(variable: Object, known: dict[str, str], namespace: str, informers: Informers) -> str | None:
    """Resolve one variable, or return None if KEDA skips it, as it does for fieldRef."""
    if variable.get("value"):
        return _REFERENCE.sub(
            lambda found: "$" if found[0] == "$$" else known.get(found[1], found[0]), variable["value"]
        )
    origin = variable.get("valueFrom") or {}
    for start, (plural, kind, word) in _KINDS.items():
        reference = origin.get(f"{start}KeyRef")
        if reference is None:
            continue
        data = _data(informers, plural, reference["name"], namespace)
        if data is not None:
            return data.get(reference["key"], "")
        if reference.get("optional"):
            return None
        what = "secret name" if word == "secret" else word
        shown = _format_reference(f"{kind}KeySelector", reference)
        raise ScalerError(f"error resolving {what} {shown} for env {variable['name']} in namespace {namespace}")
    return None if origin else ""


_REFERENCE = re.compile(r"\$\$|\$\(([^)]*)\)")


def _format_reference(kind: str, reference: Object) -> str:
    """Format a reference as Go prints it."""
    key = f"Key:{reference['key']}," if "key" in reference else ""
    optional = "nil" if reference.get("optional") is None else "*false"
    return (
        f"&{kind}{{LocalObjectReference:LocalObjectReference{{Name:{reference['name']},}},{key}Optional:{optional},}}"
    )


def _data(informers: Informers, plural: str, name: str, namespace: str) -> dict[str, str] | None:
    """Return the decoded data of a ConfigMap or Secret, or None if it does not exist."""
    found = informers.get(plural, name, namespace)
    if found is None:
        return None
    data = found.get("data") or {}
    return data if plural == "configmaps" else {key: _decode_base64(value) for key, value in data.items()}


def _decode_base64(text: str) -> str:
    try:
        return base64.b64decode(text).decode(errors="replace")
    except binascii.Error:
        return ""
