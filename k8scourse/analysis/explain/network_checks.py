"""Health checks for Services, EndpointSlices and Ingresses."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from difflib import SequenceMatcher
from http import HTTPStatus
from typing import TYPE_CHECKING, Any

from k8scourse.analysis.explain.problem import ObjectProblem, format_count
from k8scourse.analysis.explain.workload_checks import describe_unready_pod, workload_without_pods
from k8scourse.kube.component_helpers.pod_requests import is_sidecar
from k8scourse.kube.component_helpers.pod_status import is_pod_ready, is_terminal
from k8scourse.kube.component_helpers.services import HEADLESS
from k8scourse.kube.images.behavior import Images
from k8scourse.kube.images.listening import listening_ports, listens_on, loopback_cause
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.networking import dns
from k8scourse.kube.networking.addresses import address_of, is_address, key_of
from k8scourse.kube.networking.ingress_routing import class_of
from k8scourse.kube.networking.nginx_settings import PREFIX, SIMULATED
from k8scourse.kube.networking.objects import INGRESS_CLASSES, INGRESSES, condition, slices_of
from k8scourse.kube.networking.request_trace import POLICY, RequestTrace

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster


_MIN_SIMILARITY = 0.6
_ISSUER_KEYS = ("issuer", "cluster-issuer")


def check_service(cluster: BaseCluster, obj: Object) -> Iterator[ObjectProblem]:
    """Check that a Service has ready endpoints that listen on its target ports."""
    spec, namespace = obj["spec"], obj["metadata"]["namespace"]
    if spec.get("type") == "ExternalName":
        yield from _check_external_name(cluster, obj)
        return
    selector = spec.get("selector")
    if not selector:
        if not _has_endpoints(cluster, obj):
            yield ObjectProblem("it has no selector and no manually created EndpointSlice", "set spec.selector")
        return
    chosen = _selected_pods(cluster, obj)
    if not chosen:
        live = [pod for pod in cluster.view.informers.list("pods", namespace) if not is_terminal(pod)]
        yield workload_without_pods(cluster, obj, {"matchLabels": selector}) or _unmatched_selector_problem(
            selector, namespace, live
        )
        return
    ready = [pod for pod in chosen if is_pod_ready(pod)]
    if not ready and not spec.get("publishNotReadyAddresses"):
        count = format_count(len(chosen), "pod")
        yield ObjectProblem(f"0 of the {count} that it selects are ready; {describe_unready_pod(cluster, chosen[0])}")
        return
    kubelet = cluster.view.find_component(Kubelet)
    for pod in ready:
        if kubelet is not None and kubelet.queries.awaits_server(pod):
            text = f"pod {pod['metadata']['name']} is ready, but refuses connections until its script starts the server"
            yield ObjectProblem(text, "a readiness probe keeps requests away from it until then")
            break
    for port in spec.get("ports") or ():
        yield from _check_port(cluster, port, ready or chosen, headless=spec.get("clusterIP") == HEADLESS)
    if spec.get("type") == "LoadBalancer" and not ((obj.get("status") or {}).get("loadBalancer") or {}).get("ingress"):
        yield ObjectProblem(
            "no load balancer has been provisioned for it", "it is still reachable on its node ports", pending=True
        )


def _selected_pods(cluster: BaseCluster, service: Object) -> list[Object]:
    selector = (service["spec"].get("selector") or {}).items()
    pods = cluster.view.informers.list("pods", service["metadata"]["namespace"]) if selector else ()
    return [pod for pod in pods if not is_terminal(pod) and selector <= (pod["metadata"].get("labels") or {}).items()]


def _has_endpoints(cluster: BaseCluster, obj: Object) -> bool:
    metadata = obj["metadata"]
    found = slices_of(cluster.view.informers, metadata["namespace"], metadata["name"])
    return any(one.get("endpoints") for one in found)


def _unmatched_selector_problem(selector: Mapping[str, str], namespace: str, pods: list[Object]) -> ObjectProblem:
    """Report a selector that matches no pod, and suggest a similar label if one exists."""
    wanted = ",".join(f"{key}={value}" for key, value in selector.items())
    text = f"it selects no pod: none in {namespace} has the labels {wanted}"
    best, change = 0.0, ""
    for pod in pods:
        labels: Mapping[str, str] = pod["metadata"].get("labels") or {}
        for key, value in selector.items():
            for other, found in labels.items():
                likeness = SequenceMatcher(None, f"{key}={value}", f"{other}={found}").ratio()
                if labels.get(key) != value and likeness > best:
                    best, change = likeness, f"{other}={found}"
    return ObjectProblem(text, f"did you mean {change}? Some pods have that label" if best >= _MIN_SIMILARITY else "")


def _check_port(cluster: BaseCluster, port: Object, pods: list[Object], *, headless: bool) -> Iterator[ObjectProblem]:
    """Check that a named target port is defined and that a container listens on the target port."""
    target, protocol = port.get("targetPort", port["port"]), port.get("protocol", "TCP")
    if protocol != "TCP":
        return
    containers = [one for pod in pods for one in pod["spec"]["containers"]]
    if isinstance(target, str):
        named = {item.get("name"): item["containerPort"] for one in containers for item in one.get("ports") or ()}
        if target not in named:
            known = ", ".join(sorted(name for name in named if name)) or "none"
            yield ObjectProblem(
                f"port {port['port']} targets a port named {target}, which no container defines (named ports: {known})",
                "add that name to the container port, or use a number for targetPort",
            )
            return
        target = named[target]
    images = cluster.view.config.images
    ports = [listening_ports(one, images) for one in containers]
    if any(known is None or target in known for known in ports):
        for pod in pods if isinstance(port["targetPort"], int) or len(pods) == 1 else ():
            if problem := _endpoint_problem(pod, target, images):
                yield problem
                return
        return
    open_ports = sorted({number for known in ports for number in known or ()})
    listed = ", ".join(map(str, open_ports)) or "none"
    way = "clients connect directly" if headless else f"port {port['port']} forwards"
    yield ObjectProblem(
        f"{way} to container port {target}, where nothing listens (listening ports: {listed})",
        f"set targetPort to {open_ports[0]}" if len(open_ports) == 1 else "check targetPort",
    )


def _endpoint_problem(pod: Object, port: int, images: Images) -> ObjectProblem | None:
    """Return why one of a Service's pods refuses connections to *port*, or None."""
    name = pod["metadata"]["name"]
    sidecars = filter(is_sidecar, pod["spec"].get("initContainers") or ())
    listeners = [one for one in (*pod["spec"]["containers"], *sidecars) if listens_on(one, port, images)]
    if not listeners:
        text = f"it also selects pod {name}, where nothing listens on port {port}, so some connections are refused"
        return ObjectProblem(text, "select a label that only the intended pods have")
    causes = [loopback_cause(one, images, port) for one in listeners]
    if all(causes):
        return ObjectProblem(f"pod {name} listens only on localhost because {causes[0]}", "listen on 0.0.0.0")
    return None


def _resolve_external_name(cluster: BaseCluster, service: Object) -> dns.DNSRecord:
    metadata = service["metadata"]
    return dns.resolve(cluster.view.informers, metadata["name"], dns.namespace_resolver(metadata["namespace"])).record


def _check_external_name(cluster: BaseCluster, obj: Object) -> Iterator[ObjectProblem]:
    """Check that the target of an ExternalName Service resolves."""
    record = _resolve_external_name(cluster, obj)
    if record.kind in (dns.UNKNOWN, dns.NO_DATA, dns.ALIAS):
        reason = "the aliases form a loop" if record.kind == dns.ALIAS else record.reason
        text = f"it is an alias for {obj['spec']['externalName']}, which does not resolve: {reason}"
        yield ObjectProblem(text, "check externalName")


def check_endpoint_slice(cluster: BaseCluster, obj: Object) -> Iterator[ObjectProblem]:
    """Check that an EndpointSlice has a ready endpoint."""
    found = obj.get("endpoints") or ()
    if not any(condition(one, "ready") for one in found):
        yield ObjectProblem("none of its endpoints is ready" if found else "it has no endpoints", pending=not found)


def check_ingress(cluster: BaseCluster, obj: Object) -> Iterator[ObjectProblem]:
    """Check an Ingress's references, and then send a request for each of its paths."""
    problems = list(_check_ingress_references(cluster, obj))
    yield from problems
    for trace in () if problems else _ingress_requests(cluster, obj):
        if (trace.code or 0) >= HTTPStatus.INTERNAL_SERVER_ERROR:
            yield ObjectProblem(f"a request for {trace.url} gets status {trace.code}: {trace.cause}")


def _ingress_requests(cluster: BaseCluster, obj: Object) -> Iterator[RequestTrace]:
    """Send a request for each path of an Ingress."""
    # Requests record annotation reads, so they go to a fork.
    fork = cluster.fork()
    secured = {host for one in obj["spec"].get("tls") or () for host in one.get("hosts") or ()}
    for rule in obj["spec"].get("rules") or ():
        host = rule.get("host") or "example.com"
        for path in (rule.get("http") or {}).get("paths") or ():
            url = f"{'https' if host in secured else 'http'}://{host.replace('*', 'www')}{path.get('path') or '/'}"
            yield fork.request("outside", url)


def network_warnings(cluster: BaseCluster, obj: Object) -> Iterator[str]:
    """Yield the likely mistakes in a Service or Ingress that has no errors."""
    if obj["kind"] == "Service" and obj["spec"].get("clusterIP") == HEADLESS:
        for port in obj["spec"].get("ports") or ():
            if isinstance(target := port["targetPort"], int) and target != port["port"]:
                yield f"a headless Service does not map ports: clients must connect to {target}, not {port['port']}"
    if obj["kind"] == "Service":
        yield from _node_port_warnings(cluster, obj)
        yield from _blocked_ports(cluster, obj)
        yield from _undeclared_target_ports(cluster, obj)
        return
    paths = {path for path, _ in _backends(obj["spec"])}
    for other in cluster.view.informers.list(INGRESSES):
        is_canary = any(f"{PREFIX}canary" in one["metadata"].get("annotations", ()) for one in (obj, other))
        if other["metadata"]["uid"] != obj["metadata"]["uid"] and class_of(other) == class_of(obj) and not is_canary:
            for path in sorted(paths.intersection(path for path, _ in _backends(other["spec"]))):
                yield f"Ingress {key_of(other)} also defines {path}; ingress-nginx rejects the newer one or ignores it"
    for trace in _ingress_requests(cluster, obj):
        if trace.server is not None and trace.code != HTTPStatus.OK:
            yield f"a request for {trace.url} gets status {trace.code}: {trace.reason}"


def _blocked_ports(cluster: BaseCluster, service: Object) -> Iterator[str]:
    """Report the ports of a ClusterIP Service that network policies close to all other Pods."""
    spec = service["spec"]
    if spec["type"] != "ClusterIP" or spec["clusterIP"] == HEADLESS or not cluster.view.network.policies:
        return
    backends = {key_of(pod) for pod in _selected_pods(cluster, service)}
    clients: list[str] = []
    for pod in cluster.view.informers.list("pods"):
        has_own_address = pod["status"].get("podIP") and not pod["spec"].get("hostNetwork")
        if has_own_address and not is_terminal(pod) and key_of(pod) not in backends:
            clients.append(key_of(pod))
    host = f"[{spec['clusterIP']}]" if ":" in spec["clusterIP"] else spec["clusterIP"]
    for port in spec.get("ports") or ():
        if port["protocol"] != "TCP" or not clients:
            continue
        url = f"tcp://{host}:{port['port']}"
        if all(_is_dropped(cluster.request(client, url)) for client in clients):
            yield f"no other pod can connect to port {port['port']}: {cluster.request(clients[0], url).reason}"


def _is_dropped(trace: RequestTrace) -> bool:
    return any(hop.kind == POLICY and not hop.passed for hop in trace.hops)


def _node_port_warnings(cluster: BaseCluster, service: Object) -> Iterator[str]:
    """Report the node ports whose traffic from outside the cluster is dropped by a network policy."""
    nodes = {pod["spec"].get("nodeName") for pod in _selected_pods(cluster, service)}
    addresses = [address_of(one) for one in cluster.view.informers.list("nodes") if one["metadata"]["name"] in nodes]
    for port in service["spec"].get("ports") or () if addresses else ():
        if port.get("nodePort") and port["protocol"] == "TCP":
            trace = cluster.request("outside", f"tcp://{addresses[0]}:{port['nodePort']}")
            if _is_dropped(trace):
                yield f"requests from outside the cluster time out: {trace.cause}"


def network_assumptions(cluster: BaseCluster, obj: Object) -> Iterator[str]:
    """Yield what is assumed about the annotations of an Ingress, and about the servers behind it or a Service."""
    if obj["kind"] == "Ingress":
        if _is_issued(obj):
            yield "cert-manager is not simulated; it is assumed to create the TLS Secret"
        for key in obj["metadata"].get("annotations") or ():
            if key.startswith(PREFIX) and key.removeprefix(PREFIX) not in SIMULATED:
                yield f"the annotation {key} is not simulated; requests are assumed to be unaffected"
        for _, backend in _backends(obj["spec"]):
            name = (backend.get("service") or {}).get("name", "")
            if service := cluster.view.informers.get("services", name, obj["metadata"]["namespace"]):
                yield from network_assumptions(cluster, service)
    elif obj["kind"] == "Service" and obj["spec"].get("type") == "ExternalName":
        if (record := _resolve_external_name(cluster, obj)).kind == dns.OUTSIDE:
            yield f"{record.name} is outside the cluster; it is assumed to exist"
    elif obj["kind"] == "Service":
        for pod in _selected_pods(cluster, obj)[:1]:
            ports = [listening_ports(one, cluster.view.config.images) for one in pod["spec"]["containers"]]
            declared = {
                one.get("name"): one["containerPort"]
                for each in pod["spec"]["containers"]
                for one in each.get("ports") or ()
            }
            for port in obj["spec"].get("ports") or () if None in ports else ():
                target = declared.get(port["targetPort"], port["targetPort"])
                if not any(target in known for known in ports if known):
                    yield f"pod {pod['metadata']['name']} is assumed to listen on 0.0.0.0:{target}"


def _undeclared_target_ports(cluster: BaseCluster, service: Object) -> Iterator[str]:
    """Yield the target ports that a selected pod does not declare, if it declares others and its image is unknown."""
    for pod in _selected_pods(cluster, service)[:1]:
        containers = pod["spec"]["containers"]
        known = [listening_ports(one, cluster.view.config.images) for one in containers]
        declared = {port["containerPort"] for one in containers for port in one.get("ports") or ()}
        for port in service["spec"].get("ports") or () if declared and None in known else ():
            target = port["targetPort"]
            if isinstance(target, int) and target not in declared.union(*filter(None, known)):
                yield f"targetPort is {target}, but pod {pod['metadata']['name']} declares only other ports"


def _check_ingress_references(cluster: BaseCluster, obj: Object) -> Iterator[ObjectProblem]:
    spec, namespace = obj["spec"], obj["metadata"]["namespace"]
    name = spec.get("ingressClassName") or (obj["metadata"].get("annotations") or {}).get("kubernetes.io/ingress.class")
    classes = [one["metadata"]["name"] for one in cluster.view.informers.list(INGRESS_CLASSES)]
    if not name:
        known = f"spec.ingressClassName: {classes[0]}" if classes else "install an Ingress controller first"
        yield ObjectProblem(
            "no Ingress controller handles it: it specifies no IngressClass, and there is no default", known
        )
    elif name not in classes and spec.get("ingressClassName"):
        yield ObjectProblem(f"there is no IngressClass {name}", f"available classes: {', '.join(classes) or 'none'}")
    for path, backend in _backends(spec):
        wanted = backend.get("service")
        if wanted is None:
            continue
        found = cluster.view.informers.get("services", wanted["name"], namespace)
        if found is None:
            text = f"{path} routes to Service {wanted['name']}, which does not exist in namespace {namespace}"
            yield ObjectProblem(text, "an Ingress can only route to Services in its own namespace")
            continue
        asked = wanted.get("port") or {}
        ports = found["spec"].get("ports") or ()
        number = asked.get("number") or asked.get("name")
        if ports and not any(number in (one["port"], one.get("name")) for one in ports):
            listed = ", ".join(str(one["port"]) for one in ports)
            yield ObjectProblem(
                f"{path} routes to port {number} of Service {wanted['name']}, which only exposes {listed}"
            )
            continue
        # The controller connects to an IP address in externalName without DNS.
        for error in () if is_address(found["spec"].get("externalName", "")) else check_service(cluster, found):
            if not error.pending or not _has_endpoints(cluster, found):
                yield ObjectProblem(f"{path} routes to Service {wanted['name']}: {error.text}", error.suggestion)
    for secret in (one.get("secretName") for one in spec.get("tls") or ()):
        if secret and not _is_issued(obj) and cluster.view.informers.get("secrets", secret, namespace) is None:
            yield ObjectProblem(
                f"its certificate is missing: there is no Secret {secret}",
                "clients get the controller's self-signed default certificate",
            )


def _is_issued(ingress: Object) -> bool:
    """Return whether cert-manager would create the TLS Secrets of an Ingress."""
    return any(f"cert-manager.io/{key}" in ingress["metadata"].get("annotations", ()) for key in _ISSUER_KEYS)


def _backends(spec: Object) -> Iterator[tuple[str, Mapping[str, Any]]]:
    if spec.get("defaultBackend"):
        yield "the default backend", spec["defaultBackend"]
    for rule in spec.get("rules") or ():
        for path in (rule.get("http") or {}).get("paths") or ():
            yield f"{rule.get('host') or ''}{path.get('path') or '/'}", path["backend"]
