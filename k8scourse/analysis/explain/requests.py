"""Traces requests to an object. Whatever `explain` says about traffic, including "healthy", comes from here."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from http import HTTPStatus
from typing import TYPE_CHECKING, NamedTuple
from urllib.parse import urlsplit

from k8scourse.analysis import traffic
from k8scourse.analysis.explain.network_checks import backend_service, pods_behind, proxy_namespaces
from k8scourse.analysis.pod_names import workload_name
from k8scourse.analysis.reasons.links import Finding, distinct, follow
from k8scourse.analysis.reasons.words import Severity, enumeration, statement
from k8scourse.analysis.system_objects import is_system_namespace
from k8scourse.kube.component_helpers.http_messages import HttpRequest
from k8scourse.kube.component_helpers.pod_status import is_pod_ready
from k8scourse.kube.component_helpers.services import HEADLESS
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import Code, subject_of
from k8scourse.kube.networking.addresses import address_of, balancer_addresses, key_of, source_ranges
from k8scourse.kube.networking.ingress_entry import ingresses_of
from k8scourse.kube.networking.ingress_nginx import pattern_matches
from k8scourse.kube.networking.policies.verdict import NO_RULE, Connection, DirectionVerdict
from k8scourse.kube.networking.request import EXTERNAL_CLIENTS, OUTSIDE, WORKSTATION
from k8scourse.kube.networking.request_trace import RequestTrace
from k8scourse.kube.networking.service_routing import targets_of, usable
from k8scourse.simulation.journal import Reason

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_MAX_ATTEMPTS = 12
_MAX_CLIENTS = 20
_REGEX_SYNTAX = re.compile(r"\.?[*+?]|[(\[{|$\\]")
_DEPEND_ON_CLIENT = (Code.POLICY_DROPS, Code.POLICY_DROPS_DNS, Code.NAME_NOT_RESOLVED, Code.REQUEST_STOPPED)


class Reached(NamedTuple):
    """A request that ended in a way that may be intended, or why none could be tried."""

    sentence: str
    is_success: bool = True
    has_response: bool = True
    """Whether a server has responded. Nothing has judged the response's content."""
    is_diverted: bool = False
    """Whether a setting has kept the request from the Pods. The sentence then says which."""


def service_findings(cluster: BaseCluster, service: Object) -> Iterator[Finding | Reached]:
    """Yield how requests to a Service end: those of the visitors, and one for each port and endpoint."""
    _, namespace, name = subject = subject_of(service)
    visits = [visit for visit in cluster.view.visits(cluster.now) if "/".join(subject) in visit.path]
    yield from _findings(cluster, (visit.why for visit in visits))
    if service["spec"]["type"] == "ExternalName":
        yield from _findings(cluster, [cluster.view.trace(f"dns://{name}.{namespace}.svc.cluster.local").why])
        return
    ports = service["spec"].get("ports") or ()
    for port in ports:
        if port["protocol"] == "TCP":
            yield from _port_findings(cluster, service, port)
    if ports and all(port["protocol"] != "TCP" for port in ports):
        protocol = ports[0]["protocol"]
        sentence = f"Port {ports[0]['port']} uses {protocol}, which was not tested. HTTP clients need a TCP port."
        yield Reached(sentence, is_success=False, has_response=False)


def _port_findings(cluster: BaseCluster, service: Object, port: Object) -> Iterator[Finding | Reached]:
    targets = usable(targets_of(cluster.view.informers, service, port))[:_MAX_ATTEMPTS]
    if service["spec"]["clusterIP"] == HEADLESS:
        addresses = [_join(target.address, target.port) for target in targets]
    else:
        # Clients use the name, so they also depend on DNS.
        host = f"{service['metadata']['name']}.{service['metadata']['namespace']}.svc.cluster.local"
        addresses = [_join(host, port["port"])] * max(len(targets), 1)
    backends = {"/".join(target.pod) for target in targets if target.pod}
    clients = _clients(cluster, service, backends)
    if _lacks_local_client(service, clients, has_endpoints=bool(targets)):
        sentence = f"Only Pods on a node with an endpoint can connect to {addresses[0]}, and no client Pod runs."
        yield Reached(sentence, is_success=False, has_response=False)
        return
    passing: dict[str, list[Reason | None]] = {}
    stopped: dict[str, Reason | None] = {}
    for client in clients:
        whys = [_connect(cluster, address, client, attempt) for attempt, address in enumerate(addresses)]
        if whys and all(map(_depends_on_client, whys)):
            stopped[client] = whys[0]
        else:
            passing[client] = whys
        if passing and not _in_application(client):
            break
    if passing:
        client, whys = next(iter(passing.items()))
        yield from _endpoint_findings(cluster, client, addresses, whys)
    entrance = _entrance(cluster, targets[0].address, targets[0].port) if targets else None
    if not passing and _lacks_only_a_client(stopped, entrance):
        sentence = f"A NetworkPolicy limits who can connect to {addresses[0]}, and no client Pod runs to test it."
        yield Reached(sentence, is_success=False, has_response=False)
    else:
        if targets:
            # A client that one end allows is probably meant to connect, so its obstacle is told first.
            order = sorted(stopped, key=lambda one: -_allowing_ends(cluster, one, targets[0].address, targets[0].port))
            stopped = {client: stopped[client] for client in order}
        yield from _stopped_clients(cluster, service, port, stopped, list(passing), entrance=entrance)
    if targets:
        yield from _external_findings(cluster, service, port, [target.node for target in targets])


def _lacks_local_client(service: Object, clients: list[str], *, has_endpoints: bool) -> bool:
    """Return whether the only client is no Pod. It has no node either, so it would never find a local endpoint."""
    return has_endpoints and clients == [""] and service["spec"].get("internalTrafficPolicy") == "Local"


def _external_findings(
    cluster: BaseCluster, service: Object, port: Object, nodes: list[str]
) -> Iterator[Finding | Reached]:
    """Yield where a policy or a setting of a Service drops external requests. *nodes* are those of its endpoints."""
    if port.get("nodePort"):
        yield from _node_port_findings(cluster, nodes[0], port["nodePort"])
    addresses = []
    if service["spec"].get("externalTrafficPolicy") == "Local" and port.get("nodePort"):
        others = [node for node in cluster.view.informers.list("nodes") if node["metadata"]["name"] not in nodes]
        addresses += [_join(address_of(node), port["nodePort"]) for node in others[:1]]
    if source_ranges(service, from_outside=True):
        addresses += [_join(address, port["port"]) for address in balancer_addresses(service)[:1]]
    for address in addresses:
        trace = cluster.view.trace(f"tcp://{address}", OUTSIDE)
        if trace.why and trace.why.code == Code.REQUEST_STOPPED:
            yield _diverted(f"An external connection to {address} times out: {trace.reason}.")


def _diverted(sentence: str) -> Reached:
    return Reached(sentence, is_success=False, has_response=False, is_diverted=True)


def _endpoint_findings(
    cluster: BaseCluster, client: str, addresses: list[str], whys: list[Reason | None]
) -> Iterator[Finding | Reached]:
    """Yield how a client's connections end, given an address and a reason for each endpoint of a Service."""
    if whys and not any(whys):
        source = f" from {client}" if client else ""
        yield Reached(f"A connection{source} to {addresses[0]} succeeded.")
    for finding in _findings(cluster, whys):
        lead = finding.lead
        # If another Pod has the port open, the mistake may be in the selector instead of the port.
        if finding.has(Code.PORT_CLOSED) and None in whys:
            attempt = whys.index(None)
            if server := cluster.view.trace(f"tcp://{addresses[attempt]}", client, attempt).server:
                name = server[0]["metadata"]["name"]
                lead = f"The Pod {name} answers, but the Service also selects a Pod that does not."
        yield finding._replace(lead=lead)


def _entrance(cluster: BaseCluster, address: str, port: int) -> DirectionVerdict:
    """Return what the ingress rules of an endpoint decide about a client that they do not name."""
    network = cluster.view.network
    stranger = network.at(EXTERNAL_CLIENTS[WORKSTATION])
    return network.evaluate(Connection(stranger, network.at(address), port)).ingress


def _lacks_only_a_client(stopped: dict[str, Reason | None], entrance: DirectionVerdict | None) -> bool:
    """Return whether a rule opens the port to some clients, and no Pod was there to try it."""
    why = stopped[""]
    if any(stopped) or why is None or why.code != Code.POLICY_DROPS or entrance is None:
        return False
    return entrance.reason == NO_RULE and any(rule.ports_fit for rule in entrance.findings)


def _is_entry_point(cluster: BaseCluster, service: Object, entrance: DirectionVerdict | None) -> bool:
    """Return whether a Service is meant for external clients: a route names it, or a rule opens it to everyone."""
    return bool(proxy_namespaces(cluster, service) or (entrance and entrance.policies and entrance.allowed))


def _allowing_ends(cluster: BaseCluster, client: str, address: str, port: int) -> int:
    """Return at how many ends of a connection a policy applies and allows it."""
    network = cluster.view.network
    source = network.find(client)
    if source is None:
        return 0
    verdict = network.evaluate(Connection(source, network.at(address), port))
    return sum(side.allowed for side in verdict.sides if side.policies)


def _stopped_clients(
    cluster: BaseCluster,
    service: Object,
    port: Object,
    stopped: dict[str, Reason | None],
    passing: list[str],
    *,
    entrance: DirectionVerdict | None,
) -> Iterator[Finding]:
    """Yield why some clients do not get as far as a port of a Service, given those that do."""
    answered = [client for client in passing if _in_application(client)]
    refused = [client for client in stopped if _in_application(client)]
    lead = "No client can connect."
    if passing:
        lead = f"{enumeration(refused)} cannot connect to the Service {service['metadata']['name']}." if refused else ""
        lead += f" {enumeration(answered)} can." if answered else ""
    # Keeping some clients out is what a policy is for, so that is only a remark.
    has_client = answered or (refused and passing and _is_entry_point(cluster, service, entrance))
    severity = Severity.NORMAL if has_client else Severity.WARNING
    for client in refused[:2] or ([] if passing else list(stopped)[:1]):
        whys = [stopped[client]]
        if whys[0] and whys[0].code == Code.POLICY_DROPS_DNS:
            # A request to the address needs no DNS, and shows what else stops this client.
            whys.append(cluster.view.trace(f"tcp://{_join(service['spec']['clusterIP'], port['port'])}", client).why)
        for why in whys:
            if why and _depends_on_client(why):
                yield follow(cluster, why)._replace(severity=severity, lead=lead)


def _node_port_findings(cluster: BaseCluster, node_name: str, node_port: int) -> Iterator[Finding]:
    node = cluster.view.informers.get("nodes", node_name)
    why = cluster.view.trace(f"tcp://{address_of(node)}:{node_port}", OUTSIDE).why if node else None
    if why and why.code == Code.POLICY_DROPS:
        yield follow(cluster, why)._replace(severity=Severity.WARNING, lead="External clients cannot connect.")


def _in_application(client: str) -> bool:
    """Return whether a client is one of the application's Pods."""
    return bool(client) and not is_system_namespace(client.partition("/")[0])


def _clients(cluster: BaseCluster, service: Object, backends: set[str]) -> list[str]:
    """Return a Pod of each workload if it matters who connects, and then "" for a client that is no Pod."""
    is_local = service["spec"].get("internalTrafficPolicy") == "Local"
    if not (cluster.view.network.policies or is_local):
        return [""]
    proxies = proxy_namespaces(cluster, service)
    clients = {}
    for pod in cluster.view.informers.list("pods"):
        if not (_in_application(key_of(pod)) or pod["metadata"]["namespace"] in proxies):
            continue
        is_running = any("running" in status["state"] for status in pod["status"].get("containerStatuses", ()))
        is_other = is_local or (key_of(pod) not in backends and pod["spec"].get("dnsPolicy") != "Default")
        if is_running and is_other and pod["status"].get("podIP") and not pod["spec"].get("hostNetwork"):
            clients.setdefault((pod["metadata"]["namespace"], workload_name(pod) or key_of(pod)), key_of(pod))
    return [*sorted(clients.values(), key=_in_application, reverse=True)[:_MAX_CLIENTS], ""]


def _join(address: str, port: int) -> str:
    return f"[{address}]:{port}" if ":" in address else f"{address}:{port}"


def _connect(cluster: BaseCluster, address: str, client: str, attempt: int) -> Reason | None:
    """Return why a connection fails, or why the application behind it responds with a server error."""
    if why := cluster.view.trace(f"tcp://{address}", client, attempt).why:
        return why
    response = cluster.view.trace(f"http://{address}", client, attempt).response
    return response.why if response else None


def _depends_on_client(why: Reason | None) -> bool:
    return why is not None and why.code in _DEPEND_ON_CLIENT


def ingress_findings(cluster: BaseCluster, ingress: Object) -> Iterator[Finding | Reached]:
    """Yield how requests for the paths of an Ingress end."""
    spec = ingress["spec"]
    secured = {host for entry in spec.get("tls") or () for host in entry.get("hosts") or ()}
    urls = ["http://example.com/"] if spec.get("defaultBackend") else []
    for rule in spec.get("rules") or ():
        host = rule.get("host") or "example.com"
        origin = f"{'https' if host in secured else 'http'}://{host.replace('*', 'www')}"
        for entry in (rule.get("http") or {}).get("paths") or ():
            if path := _path_to_request(entry.get("path") or "/"):
                urls.append(f"{origin}{path}")
            elif service := backend_service(cluster, ingress, entry["backend"]):
                yield from (one for one in service_findings(cluster, service) if isinstance(one, Finding))
    for url in urls:
        yield from _from_outside(cluster, url, _traces_through(cluster, ingress, url))


def _traces_through(cluster: BaseCluster, ingress: Object, url: str) -> list[RequestTrace]:
    """Trace one request for each Pod behind an Ingress, and more if any fails."""
    # A second Ingress for the same host, such as a canary, may take some of the requests.
    is_alone = len(ingresses_of(cluster.view.informers, urlsplit(url).hostname or "")) == 1
    one_round = min(len(pods_behind(cluster, ingress)) or _MAX_ATTEMPTS, _MAX_ATTEMPTS) if is_alone else _MAX_ATTEMPTS
    traces = [cluster.view.trace(url, OUTSIDE, turn) for turn in range(one_round)]
    if any(trace.why for trace in traces):
        traces += [cluster.view.trace(url, OUTSIDE, turn) for turn in range(one_round, _MAX_ATTEMPTS)]
    return traces


def _path_to_request(rule_path: str) -> str:
    """Return a path that a rule is meant for, or "" if none is known. Nobody requests a regular expression itself."""
    syntax = _REGEX_SYNTAX.search(rule_path)
    if syntax is None:
        return rule_path
    start = rule_path[: syntax.start()]
    return start if pattern_matches(rule_path, start) else ""


def route_findings(cluster: BaseCluster, route: Object) -> Iterator[Finding | Reached]:
    """Yield how requests for the matches of an HTTPRoute end."""
    for probe in traffic.probes_of(cluster, route)[: traffic.MAX_PROBES]:
        yield from _from_outside(cluster, probe.url, traffic.send(cluster, probe))


def _from_outside(cluster: BaseCluster, url: str, traces: list[RequestTrace]) -> Iterator[Finding | Reached]:
    failed = [trace for trace in traces if trace.why and (trace.server or (trace.code or 500) >= 500)]
    if not failed:
        if traces:
            worst = max(traces, key=lambda trace: trace.code or 0)
            yield from _outcome(cluster, url, worst)
        return
    status = failed[0].code
    share = "Requests" if len(failed) == len(traces) else f"{len(failed)} of {len(traces)} requests"
    result = f"get status {status}" if status and all(trace.code == status for trace in failed) else "fail"
    is_client_error = (status or 500) < HTTPStatus.INTERNAL_SERVER_ERROR
    severity = Severity.WARNING if is_client_error else Severity.ERROR
    for finding in _findings(cluster, (trace.why for trace in failed)):
        remedy = finding.remedy or _rewrite_advice(cluster, failed[0])
        yield finding._replace(severity=severity, lead=f"{share} for {url} {result}.", remedy=remedy)


def _outcome(cluster: BaseCluster, url: str, trace: RequestTrace) -> Iterator[Reached]:
    """Yield how a request ended that did not fail. If the proxy has responded by itself, say why."""
    lead = f"A request for {url} got status {trace.code}"
    if trace.code is None:
        if trace.is_assumed and trace.server is None:
            yield _diverted(f"The result of a request for {url} is not known: {trace.reason}.")
    elif trace.server is not None:
        is_success = trace.code < HTTPStatus.MULTIPLE_CHOICES
        yield Reached(f"{lead}." if is_success else f"{lead}: {trace.reason}.", is_success)
    elif trace.code == HTTPStatus.FORBIDDEN:
        # An allow list treats the learner's terminal differently from the stranger who sent this request.
        own = cluster.view.trace(trace.url, WORKSTATION)
        result = "is refused too" if own.code == trace.code else "is not refused"
        terminal = f"Your terminal has the address {EXTERNAL_CLIENTS[WORKSTATION]}, and {result}."
        yield _diverted(f"{lead}: {trace.reason}. {terminal}")
    else:
        yield _diverted(f"{lead}: {trace.reason}.")


def _rewrite_advice(cluster: BaseCluster, trace: RequestTrace) -> str:
    """Return advice if a Pod lacks the path of a routing rule, and has a page at its root."""
    if trace.server is None or trace.code != HTTPStatus.NOT_FOUND or urlsplit(trace.url).path != trace.path:
        return ""
    pod, container = trace.server
    has_root = cluster.view.servers.status(container, "/", pod) == HTTPStatus.OK
    return statement("path_not_rewritten", path=trace.path) if has_root and trace.path != "/" else ""


def application_findings(cluster: BaseCluster, pods: Iterable[Object]) -> Iterator[Finding]:
    """Yield why the first application that fails although its Pod is ready does so. No status shows this."""
    kubelet = cluster.view.find_component(Kubelet)
    if kubelet is None:
        return
    for pod in filter(is_pod_ready, pods):
        for container in pod["spec"]["containers"]:
            response = kubelet.tools.processes.respond(pod, container, HttpRequest("GET", "/"))
            if response is not None and response.why is not None:
                yield follow(cluster, response.why)._replace(severity=Severity.WARNING)
                return


def _findings(cluster: BaseCluster, reasons: Iterable[Reason | None]) -> list[Finding]:
    """Return a finding for each different way in which requests fail."""
    return distinct(follow(cluster, reason) for reason in reasons if reason)
