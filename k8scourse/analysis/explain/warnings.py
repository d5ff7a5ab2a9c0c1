"""Finds likely mistakes in settings that no component objects to, such as references to things that do not exist."""

import re
from base64 import b64decode
from collections.abc import Iterator
from difflib import get_close_matches
from typing import TYPE_CHECKING

from k8scourse.analysis.access.unmatched_terms import UnmatchedTermFinder
from k8scourse.analysis.manifests.lineage import TEMPLATES, find_owner, lineage, reference
from k8scourse.analysis.reasons.words import Wording, statement, warning
from k8scourse.kube.controllers.garbage_collector import GarbageCollector
from k8scourse.kube.images.listening import listening_ports
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.objects import Object, controller_of
from k8scourse.kube.machinery.well_known import LAST_APPLIED_ANNOTATION

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_ADDRESS = re.compile(
    r"(?P<scheme>[a-z+]+://(?:[^@/]*@)?)?(?P<service>[a-z][a-z0-9-]*)"
    r"(?:\.(?P<namespace>[a-z0-9-]+)(?P<domain>\.svc(?:\.cluster\.local)?)?)?(?::(?P<port>\d{2,5}))?(?:/.*)?"
)
_ADDRESS_NAME = re.compile(r"(?i)(^|_)(addr|address|host|hostname|server|endpoint|url|uri)$")
_NETWORK_SCHEMES = ("", "http", "grpc", "tcp", "redis", "postgres", "mysql", "mongodb", "amqp", "nats")
_MAX_VALUE_LENGTH = 300


def object_warnings(cluster: BaseCluster, obj: Object) -> Iterator[Wording]:
    """Yield a warning for each likely mistake in *obj* that the API server accepts."""
    if obj["kind"] in ("Role", "ClusterRole"):
        yield from dict.fromkeys(_unmatched_terms(cluster, obj))
    if obj["kind"] == "Secret":
        yield from _values_with_newline(obj)
    if obj["kind"] in ("RoleBinding", "ClusterRoleBinding"):
        yield from _users_named_like_accounts(cluster, obj)
    yield from owner_warnings(cluster, obj)
    yield from _replicas_against_autoscaler(cluster, obj)
    template = obj if obj["kind"] == "Pod" else get_path(obj, TEMPLATES.get(obj["kind"], ("",)))
    if not isinstance(template, dict):
        return
    spec = template.get("spec") or {}
    kubelet = cluster.view.find_component(Kubelet) if cluster.view.config.copy else None
    for container in (*(spec.get("initContainers") or ()), *(spec.get("containers") or ())):
        if kubelet and kubelet.tools.observations.has_worked({**obj, "spec": spec}, container):
            continue
        yield from _undeclared_probe_ports(cluster, container, spec)
        for variable in container.get("env") or ():
            if problem := _address_problem(cluster, obj, spec, variable):
                yield Wording(cause=f"{variable['name']} in container {container['name']} {problem}")


def owner_warnings(cluster: BaseCluster, obj: Object) -> Iterator[Wording]:
    """Yield a warning for each owner that is gone, and for an owner reference that leads back to *obj*."""
    namespace = obj["metadata"].get("namespace", "")
    copy = cluster.view.config.copy
    # The garbage collector gives its own reason for a reference that it cannot look up.
    has_reason = bool(cluster.view.journal.open_reasons(reference(obj), cluster.now, component=GarbageCollector.name))
    for owner in () if has_reason else obj["metadata"].get("ownerReferences") or ():
        is_unknown = copy is not None and owner["uid"] in copy.absent_owners
        if not is_unknown and find_owner(cluster, owner, namespace) is None:
            yield warning("owner_missing", owner=owner)
    last_controller = controller_of(lineage(cluster, obj)[-1])
    if last_controller is not None and last_controller["uid"] == obj["metadata"]["uid"]:
        yield warning("owners_form_cycle")


def _unmatched_terms(cluster: BaseCluster, role: Object) -> Iterator[Wording]:
    finder = UnmatchedTermFinder(cluster.view.registry)
    for rule in role.get("rules") or ():
        yield from (Wording(cause=term.text) for term in finder.check_rule(rule))


def _values_with_newline(secret: Object) -> Iterator[Wording]:
    """Yield a warning for each value of one line that ends with a line break, as `echo | base64` leaves it."""
    for key, encoded in (secret.get("data") or {}).items():
        if re.fullmatch(rb"[!-~]+\n", b64decode(encoded)):
            yield warning("secret_ends_with_newline", key=key)


def _users_named_like_accounts(cluster: BaseCluster, binding: Object) -> Iterator[Wording]:
    accounts = cluster.view.informers.list("serviceaccounts", binding["metadata"].get("namespace"))
    names = {account["metadata"]["name"] for account in accounts}
    for subject in binding.get("subjects") or ():
        if subject["kind"] != "ServiceAccount" and subject["name"] in names:
            yield warning("user_named_like_account", account=subject["name"], kind=subject["kind"])


def _replicas_against_autoscaler(cluster: BaseCluster, obj: Object) -> Iterator[Wording]:
    metadata = obj["metadata"]
    if '"replicas":' not in (metadata.get("annotations") or {}).get(LAST_APPLIED_ANNOTATION, ""):
        return
    for scaler in cluster.view.informers.list("horizontalpodautoscalers.autoscaling", metadata.get("namespace")):
        target = scaler["spec"]["scaleTargetRef"]
        if (target["kind"], target["name"]) == (obj["kind"], metadata["name"]):
            # KEDA's HPA only acts for its ScaledObject.
            kind, _, name = reference(lineage(cluster, scaler)[-1])
            yield warning("replicas_reset", kind=kind, scaler=name)


def _undeclared_probe_ports(cluster: BaseCluster, container: Object, spec: Object) -> Iterator[Wording]:
    declared = [port["containerPort"] for one in spec.get("containers") or () for port in one.get("ports") or ()]
    # If the ports of the image are known, the probe's real result is simulated.
    if not container.get("ports") or listening_ports(container, cluster.view.config.images) is not None:
        return
    for kind in ("startupProbe", "readinessProbe", "livenessProbe"):
        probe = container.get(kind) or {}
        port = (probe.get("httpGet") or probe.get("tcpSocket") or probe.get("grpc") or {}).get("port")
        if isinstance(port, int) and port not in declared:
            yield warning("probe_port_undeclared", probe=kind, container=container["name"], port=port)


def _address_problem(cluster: BaseCluster, obj: Object, spec: Object, variable: Object) -> str:
    """Return a clause if a variable holds the address of a Service or port that does not exist, or ""."""
    value = variable.get("value") or ""
    address = _ADDRESS.fullmatch(value) if len(value) < _MAX_VALUE_LENGTH else None
    if address is None or not _ADDRESS_NAME.search(variable["name"]) or spec.get("hostAliases"):
        return ""
    scheme = (address["scheme"] or "").partition(":")[0].removesuffix("s").removesuffix("ql")
    if address["service"] == "localhost" or not any(known.startswith(scheme) for known in _NETWORK_SCHEMES):
        return ""
    informers = cluster.view.informers
    namespace = address["namespace"] or obj["metadata"]["namespace"]
    services = {one["metadata"]["name"]: one for one in informers.list("services", namespace)}
    # Any other name with a dot is outside the cluster, or a pod behind a headless Service.
    if not address["domain"] and informers.get("namespaces", namespace) is None:
        return ""
    service = services.get(address["service"])
    if service is None:
        similar = _similar_service(address["service"], list(services))
        return statement("address_unknown", service=address["service"], home=namespace, similar=similar)
    ports = [str(port["port"]) for port in service["spec"].get("ports") or ()]
    if address["port"] and address["port"] not in ports and service["spec"].get("clusterIP") not in (None, "None"):
        return statement(
            "address_port_unknown", port=address["port"], service=address["service"], ports=", ".join(ports)
        )
    return ""


def _similar_service(name: str, services: list[str]) -> str:
    """Return the Service that *name* may misspell, or "". A shared word such as `service` alone is no similarity."""
    for service in get_close_matches(name, services):
        shared = set(name.split("-")) & set(service.split("-"))
        ours, theirs = ("".join(word for word in one.split("-") if word not in shared) for one in (name, service))
        if not (ours and theirs) or get_close_matches(ours, [theirs]):
            return service
    return ""
