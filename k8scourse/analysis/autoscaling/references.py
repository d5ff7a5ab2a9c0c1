"""Follows a trigger's references to TriggerAuthentications, Secrets and ConfigMaps.

KEDA only logs a broken reference and then reports the parameter as missing, so the status does not show the cause.
"""

import re
from collections.abc import Iterator
from contextlib import suppress
from difflib import get_close_matches
from typing import TYPE_CHECKING

from k8scourse.kube.addons.keda.authentication import container_environment, resolve_auth_ref
from k8scourse.kube.addons.keda.scalers import ScalerError
from k8scourse.kube.addons.keda.scaling_controller import operator_namespace, running_pod
from k8scourse.kube.component_helpers.keda.scaler_types import scaler_types
from k8scourse.kube.component_helpers.project_images import KEDA_OPERATOR
from k8scourse.kube.component_helpers.secret_stores import EXTERNAL_STORES
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.networking.addresses import key_of
from k8scourse.kube.networking.request_trace import LEFT, NO_SUCH_NAME, REACHED, UNKNOWN

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_ADDRESS_PARAMETER = re.compile(r"(?i)(hosts?|address(es)?|servers|url|endpoint)$")
_HOST = re.compile(r"(?:(\w+)://(?:[^/@]*@)?)?([a-z][a-z0-9.-]*|127\.0\.0\.1)(?::(\d+))?(?:[/,?]|$)")
_DEFAULT_PORTS = {"http": "80", "https": "443", "amqp": "5672"}


def _authentications(cluster: BaseCluster, obj: Object) -> Iterator[tuple[str, str, str, Object | None]]:
    """Yield the kind, name, namespace and object of each authenticationRef."""
    for trigger in (obj.get("spec") or {}).get("triggers") or ():
        if reference := trigger.get("authenticationRef"):
            kind = reference.get("kind") or "TriggerAuthentication"
            namespace = "" if kind.startswith("Cluster") else obj["metadata"]["namespace"]
            found = cluster.view.informers.get(f"{kind.lower()}s.keda.sh", reference["name"], namespace)
            yield kind, reference["name"], namespace, found


def broken_references(cluster: BaseCluster, obj: Object) -> Iterator[str]:
    """Yield a clause for each reference of a ScaledObject or ScaledJob whose target does not exist."""
    yield from _missing_variables(cluster, obj)
    for kind, name, namespace, found in _authentications(cluster, obj):
        if found is None:
            text = f"its authenticationRef names {_missing(cluster, kind, f'{kind.lower()}s.keda.sh', name, namespace)}"
            is_shared = cluster.view.informers.get("clustertriggerauthentications.keda.sh", name) is not None
            yield f"{text}; set its kind to ClusterTriggerAuthentication" if is_shared else text
            continue
        for source, field in (("Secret", "secretTargetRef"), ("ConfigMap", "configMapTargetRef")):
            for one in found["spec"].get(field) or ():
                resource, place = f"{source.lower()}s", namespace or operator_namespace(cluster.view.informers)
                target = cluster.view.informers.get(resource, one["name"], place)
                start = f"{kind} {name} reads {one['parameter']} from"
                if target is None:
                    yield f"{start} {_missing(cluster, source, resource, one['name'], place)}"
                elif one["key"] not in (keys := target.get("data") or {}):
                    known = ", ".join(keys) or "none"
                    yield f"{start} the key {one['key']}, which {source} {one['name']} does not have (keys: {known})"


def _missing_variables(cluster: BaseCluster, obj: Object) -> Iterator[str]:
    """Yield a clause for each environment variable that a trigger reads and that the target does not set."""
    spec, namespace, informers = obj["spec"], obj["metadata"]["namespace"], cluster.view.informers
    ref = spec.get("scaleTargetRef") or {}
    target = informers.get(f"{ref.get('kind', 'Deployment').lower()}s.apps", ref.get("name", ""), namespace) or {}
    pod = ((spec.get("jobTargetRef") or target.get("spec") or {}).get("template") or {}).get("spec")
    default = (ref or spec).get("envSourceContainerName", "")
    required = [
        (name, default) for one in spec["triggers"] for key, name in one["metadata"].items() if key.endswith("FromEnv")
    ]
    for *_, found in _authentications(cluster, obj):
        variables = found["spec"].get("env", ()) if found else ()
        required += [(one["name"], one.get("containerName", "")) for one in variables]
    for name, container in required if pod else ():
        with suppress(ScalerError):  # KEDA reports these errors itself.
            if name and not container_environment(pod, container, namespace, informers).get(name):
                where = f"container {container}" if container else "first container"
                yield f"a trigger reads the variable {name}, which has no value in the target's {where}"


def _missing(cluster: BaseCluster, kind: str, resource: str, name: str, namespace: str) -> str:
    others = [one["metadata"] for one in cluster.view.informers.list(resource)]
    elsewhere = [one.get("namespace", "") for one in others if one["name"] == name]
    text = f"{kind} {name}, which does not exist{namespace and f' in namespace {namespace}'}"
    return f"{text} (there is one in {elsewhere[0]})" if elsewhere else text


def external_stores(cluster: BaseCluster, obj: Object) -> list[str]:
    """Return a clause for each credential store that the triggers use and that is not simulated."""
    return [
        f"{kind} {name} uses {store}, which is not simulated"
        for kind, name, _, found in _authentications(cluster, obj)
        for store in EXTERNAL_STORES
        if found is not None and found["spec"].get(store)
    ]


def misspelled_parameters(obj: Object) -> Iterator[str]:
    """Yield a clause for each trigger parameter that KEDA ignores and that resembles one that it reads."""
    for trigger in (obj.get("spec") or {}).get("triggers") or ():
        scaler = scaler_types().get(trigger["type"])
        known = {one.name.lower(): one.name for one in scaler.parameters} if scaler else {}
        for key in trigger["metadata"]:
            if key not in known.values() and not key.endswith("FromEnv"):
                for name in get_close_matches(key.lower(), known, n=1, cutoff=0.88):
                    yield f"the {trigger['type']} scaler ignores the parameter {key}; use {known[name]}"


def _addresses(cluster: BaseCluster, obj: Object, own: str) -> Iterator[tuple[str, str, str]]:
    """Yield the parameter, host and port (or "") of each address in the triggers and their authentications."""
    informers, namespace = cluster.view.informers, obj["metadata"]["namespace"]
    for trigger in (obj.get("spec") or {}).get("triggers") or ():
        values = dict(trigger["metadata"])
        with suppress(ScalerError):
            values |= resolve_auth_ref(trigger.get("authenticationRef"), namespace, None, informers, own)
        for key, value in values.items():
            # Artemis calls the name of a destination its address.
            if _ADDRESS_PARAMETER.search(key) and key != "brokerAddress" and (match := _HOST.match(value)):
                yield key, match[2], match[3] or _DEFAULT_PORTS.get(match[1]) or values.get("port", "")


def unreachable_hosts(cluster: BaseCluster, obj: Object) -> Iterator[str]:
    """Yield a clause for each trigger address that the KEDA operator cannot reach."""
    namespace, own = obj["metadata"]["namespace"], operator_namespace(cluster.view.informers)
    operator = running_pod(cluster.view.informers, KEDA_OPERATOR)
    for key, host, port in _addresses(cluster, obj, own):
        if host in ("localhost", "127.0.0.1"):
            yield f"the {key} of a trigger is {host}, which is the KEDA operator's own pod; use a Service name"
        elif "." not in host and namespace != own:
            yield (
                f"KEDA looks up {host} ({key}) in its own namespace, {own}; for a Service in "
                f"{namespace}, use {host}.{namespace}.svc.cluster.local"
            )
        elif operator is not None:
            with suppress(ValueError):  # The port is missing or invalid.
                trace = cluster.request(key_of(operator), f"tcp://{host}:{port}")
                # An unknown name may belong to a Service that is installed separately.
                if trace.outcome not in (REACHED, LEFT, NO_SUCH_NAME, UNKNOWN):
                    yield f"the KEDA operator cannot reach {host}:{port} ({key}): {trace.cause}"
