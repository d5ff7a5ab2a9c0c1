"""Checks of Services, EndpointSlices, Ingresses and the references to them, and what is assumed about them."""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping
from difflib import get_close_matches
from typing import TYPE_CHECKING, Any

from k8scourse.analysis.reasons.words import Wording, warning
from k8scourse.kube.component_helpers.pod_status import is_terminal
from k8scourse.kube.component_helpers.services import HEADLESS
from k8scourse.kube.images.listening import listening_ports
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import reason_for
from k8scourse.kube.networking import dns
from k8scourse.kube.networking.addresses import key_of
from k8scourse.kube.networking.ingress_routing import class_of
from k8scourse.kube.networking.nginx_settings import ONLY_WITH_RULES, PREFIX, SIMULATED
from k8scourse.kube.networking.objects import INGRESS_CLASSES, INGRESSES, condition
from k8scourse.kube.networking.service_routing import targets_of
from k8scourse.simulation.journal import Reason

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster


_ISSUER_KEYS = ("issuer", "cluster-issuer")


def check_service(cluster: BaseCluster, obj: Object) -> Iterator[Reason]:
    """Check that a Service of the type LoadBalancer has an address."""
    spec = obj["spec"]
    if spec.get("type") == "LoadBalancer" and not ((obj.get("status") or {}).get("loadBalancer") or {}).get("ingress"):
        yield reason_for(obj, "no_load_balancer")


def check_governing_service(cluster: BaseCluster, stateful_set: Object) -> Iterator[Reason]:
    """Check that the Service that a StatefulSet names exists."""
    name = stateful_set["spec"].get("serviceName")
    if name and cluster.view.informers.get("services", name, stateful_set["metadata"]["namespace"]) is None:
        yield reason_for(stateful_set, "governing_service_missing", service=name)


def selected_pods(cluster: BaseCluster, service: Object) -> list[Object]:
    """Return the Pods that a Service selects, except those that have ended."""
    selector = (service["spec"].get("selector") or {}).items()
    by_label = cluster.view.informers.derived(_pods_by_label, cluster)
    pods = min((by_label.get((service["metadata"]["namespace"], label), ()) for label in selector), key=len, default=())
    return [pod for pod in pods if not is_terminal(pod) and selector <= pod["metadata"]["labels"].items()]


def _pods_by_label(cluster: BaseCluster) -> dict[tuple[str, tuple[str, str]], list[Object]]:
    pods = {}
    for pod in cluster.view.informers.list("pods"):
        for label in (pod["metadata"].get("labels") or {}).items():
            pods.setdefault((pod["metadata"]["namespace"], label), []).append(pod)
    return pods


def pods_behind(cluster: BaseCluster, obj: Object) -> list[Object]:
    """Return the Pods to which a Service or an Ingress leads. Other kinds have none."""
    if obj["kind"] == "Service":
        return selected_pods(cluster, obj)
    services = _backend_services(cluster, obj) if obj["kind"] == "Ingress" else ()
    return [pod for service in services for pod in selected_pods(cluster, service)]


def proxy_namespaces(cluster: BaseCluster, service: Object) -> set[str]:
    """Return the namespaces of the addons that connect to a Service, because an Ingress or an HTTPRoute names it."""
    return cluster.view.informers.derived(_proxies_by_service, cluster).get(key_of(service), set())


def _proxies_by_service(cluster: BaseCluster) -> dict[str, set[str]]:
    informers = cluster.view.informers
    proxies = defaultdict(set)
    for ingress in informers.list(INGRESSES):
        for service in _backend_services(cluster, ingress):
            proxies[key_of(service)].add("ingress-nginx")
    for route in informers.list("httproutes.gateway.networking.k8s.io"):
        for rule in route["spec"].get("rules") or ():
            for backend in rule.get("backendRefs") or ():
                namespace = backend.get("namespace", route["metadata"]["namespace"])
                proxies[f"{namespace}/{backend['name']}"].add("gateway-system")
    return proxies


def _backend_services(cluster: BaseCluster, ingress: Object) -> Iterator[Object]:
    for _, backend in _backends(ingress["spec"]):
        if service := backend_service(cluster, ingress, backend):
            yield service


def backend_service(cluster: BaseCluster, ingress: Object, backend: Mapping[str, Any]) -> Object | None:
    """Return the Service that one of an Ingress's backends names, if it exists."""
    name = (backend.get("service") or {}).get("name", "")
    return cluster.view.informers.get("services", name, ingress["metadata"]["namespace"])


def similar_labels(cluster: BaseCluster, service: Object) -> Iterator[str]:
    """Yield a note if a Service selects no pod, and a pod has a label that is close to one in its selector."""
    if selected_pods(cluster, service):
        return
    pods = cluster.view.informers.list("pods", service["metadata"]["namespace"])
    labels = {"=".join(label) for pod in pods for label in (pod["metadata"].get("labels") or {}).items()}
    for label in map("=".join, (service["spec"].get("selector") or {}).items()):
        for similar in () if label in labels else get_close_matches(label, sorted(labels), 1):
            yield f"did you mean {similar}? Some pods have that label"


def check_endpoint_slice(cluster: BaseCluster, obj: Object) -> Iterator[Reason]:
    """Check that an EndpointSlice has a ready endpoint."""
    found = obj.get("endpoints") or ()
    if not any(condition(one, "ready") for one in found):
        yield reason_for(obj, "slice_not_ready" if found else "slice_is_empty")


def network_warnings(cluster: BaseCluster, obj: Object) -> Iterator[Wording]:
    """Yield the likely mistakes in a Service or Ingress that has no errors."""
    return _service_warnings(cluster, obj) if obj["kind"] == "Service" else _ingress_warnings(cluster, obj)


def _service_warnings(cluster: BaseCluster, service: Object) -> Iterator[Wording]:
    if service["spec"].get("clusterIP") == HEADLESS:
        for port in service["spec"].get("ports") or ():
            targets = {target.port for target in targets_of(cluster.view.informers, service, port)}
            if isinstance(port["targetPort"], int) and not targets:
                targets = {port["targetPort"]}
            for target in sorted(targets - {port["port"]}):
                yield warning("headless_maps_no_port", target=target, port=port["port"])
    for pod, target, declared in _assumed_ports(cluster, service):
        # The images of a copy are unknown, so a port that any container of the Pod declares is plausible.
        if not isinstance(target, int) or (target in declared and cluster.view.config.copy):
            continue
        mismatches = [cluster.view.servers.exposure_mismatch(one, target) for one in pod["spec"]["containers"]]
        if any(mismatches):
            yield warning("target_port_not_exposed", mismatch=max(mismatches))
        elif declared and target not in declared:
            yield warning("target_port_undeclared", target=target, pod=pod["metadata"]["name"])


def _ingress_warnings(cluster: BaseCluster, ingress: Object) -> Iterator[Wording]:
    for name in sorted(ONLY_WITH_RULES):
        if PREFIX + name in ingress["metadata"].get("annotations", ()) and not ingress["spec"].get("rules"):
            yield warning("annotation_needs_rules", annotation=PREFIX + name)
    by_path = cluster.view.informers.derived(_ingresses_by_path, cluster)
    for path in sorted({path for path, _ in _backends(ingress["spec"])}):
        for other in by_path.get((class_of(ingress), path), ()):
            is_canary = any(f"{PREFIX}canary" in one["metadata"].get("annotations", ()) for one in (ingress, other))
            if key_of(other) != key_of(ingress) and not is_canary:
                yield warning("path_defined_twice", other=key_of(other), path=path)


def _ingresses_by_path(cluster: BaseCluster) -> dict[tuple[str, str], list[Object]]:
    ingresses = defaultdict(list)
    for ingress in cluster.view.informers.list(INGRESSES):
        for path in dict(_backends(ingress["spec"])):
            ingresses[class_of(ingress), path].append(ingress)
    return ingresses


def network_assumptions(cluster: BaseCluster, obj: Object) -> Iterator[str]:
    """Yield what is assumed about the annotations of an Ingress, and about the servers behind it or a Service."""
    if obj["kind"] == "Ingress":
        if _is_issued(obj):
            yield "cert-manager is not simulated; it is assumed to create the TLS Secret"
        for key in obj["metadata"].get("annotations") or ():
            if key.startswith(PREFIX) and key.removeprefix(PREFIX) not in SIMULATED:
                yield f"the annotation {key} is not simulated; requests are assumed to be unaffected"
        for service in _backend_services(cluster, obj):
            yield from network_assumptions(cluster, service)
    elif obj["kind"] == "Service" and obj["spec"].get("type") == "ExternalName":
        resolver = dns.namespace_resolver(obj["metadata"]["namespace"])
        record = dns.resolve(cluster.view.informers, obj["metadata"]["name"], resolver).record
        if record.kind == dns.OUTSIDE:
            yield f"{record.name} is outside the cluster; it is assumed to exist"
    elif obj["kind"] == "Service":
        for pod, target, _ in _assumed_ports(cluster, obj):
            yield f"pod {pod['metadata']['name']} is assumed to listen on 0.0.0.0:{target}"
        kubelet = cluster.view.find_component(Kubelet)
        if kubelet and (pod := next(filter(kubelet.queries.has_assumed_probe, selected_pods(cluster, obj)), None)):
            yield f"pod {pod['metadata']['name']} is assumed to pass its probes"


def _assumed_ports(cluster: BaseCluster, service: Object) -> Iterator[tuple[Object, int | str, Collection[int]]]:
    """Yield the target ports of which it is unknown whether a Pod opens them, with the Pod and its declared ports."""
    for pod in selected_pods(cluster, service)[:1]:
        containers = pod["spec"]["containers"]
        listening = [listening_ports(container, cluster.view.config.images) for container in containers]
        if None not in listening:
            return
        declared = [port for container in containers for port in container.get("ports") or ()]
        by_name = {port.get("name"): port["containerPort"] for port in declared}
        for port in service["spec"].get("ports") or ():
            target = by_name.get(port["targetPort"], port["targetPort"])
            if not any(target in known for known in listening if known):
                yield pod, target, [one["containerPort"] for one in declared]


def check_ingress(cluster: BaseCluster, obj: Object) -> Iterator[Reason]:
    """Check that the class, the Services and the certificates that an Ingress refers to exist."""
    spec, namespace = obj["spec"], obj["metadata"]["namespace"]
    name = spec.get("ingressClassName") or (obj["metadata"].get("annotations") or {}).get("kubernetes.io/ingress.class")
    classes = [one["metadata"]["name"] for one in cluster.view.informers.list(INGRESS_CLASSES)]
    if not name:
        yield reason_for(obj, "ingress_has_no_class", available="".join(classes[:1]), is_alone=not classes)
    elif name not in classes and spec.get("ingressClassName"):
        yield reason_for(obj, "ingress_class_missing", wanted=name, classes=", ".join(classes) or "none")
    for path, backend in _backends(spec):
        wanted = backend.get("service")
        if wanted is None:
            continue
        found = cluster.view.informers.get("services", wanted["name"], namespace)
        if found is None:
            yield reason_for(obj, "backend_missing", path=path, service=wanted["name"])
    for secret in (one.get("secretName") for one in spec.get("tls") or ()):
        if secret and not _is_issued(obj) and cluster.view.informers.get("secrets", secret, namespace) is None:
            yield reason_for(obj, "certificate_missing", secret=secret)


def _is_issued(ingress: Object) -> bool:
    """Return whether cert-manager would create the TLS Secrets of an Ingress."""
    return any(f"cert-manager.io/{key}" in ingress["metadata"].get("annotations", ()) for key in _ISSUER_KEYS)


def _backends(spec: Object) -> Iterator[tuple[str, Mapping[str, Any]]]:
    if spec.get("defaultBackend"):
        yield "the default backend", spec["defaultBackend"]
    for rule in spec.get("rules") or ():
        for path in (rule.get("http") or {}).get("paths") or ():
            yield f"{rule.get('host') or ''}{path.get('path') or '/'}", path["backend"]
