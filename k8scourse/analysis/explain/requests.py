"""Traces requests to an object. Whatever `explain` says about traffic, including "healthy", comes from here."""

from collections.abc import Iterable, Iterator
from http import HTTPStatus
from itertools import chain
from typing import TYPE_CHECKING, NamedTuple
from urllib.parse import urlsplit

from k8scourse.analysis import traffic
from k8scourse.analysis.explain.network_checks import backend_service, pods_behind, proxy_namespaces
from k8scourse.analysis.explain.samples import client_groups, distinct_endpoints, distinct_pods, in_application
from k8scourse.analysis.reasons.links import Finding, distinct, follow
from k8scourse.analysis.reasons.words import Severity, enumeration, statement
from k8scourse.kube.component_helpers.http_messages import HttpRequest
from k8scourse.kube.component_helpers.pod_status import is_pod_ready
from k8scourse.kube.component_helpers.services import HEADLESS
from k8scourse.kube.component_helpers.turns import Turn
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import Code, subject_of
from k8scourse.kube.networking.addresses import address_of, balancer_addresses, source_ranges
from k8scourse.kube.networking.ingress_entry import ingresses_of
from k8scourse.kube.networking.policies.verdict import NO_RULE, Connection, DirectionVerdict
from k8scourse.kube.networking.request import EXTERNAL_CLIENTS, OUTSIDE, WORKSTATION
from k8scourse.kube.networking.request_trace import RequestTrace
from k8scourse.kube.networking.service_routing import ServiceEndpoint, targets_of, usable
from k8scourse.simulation.journal import Reason

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_MIN_REQUESTS = 12
"""How many requests are sent to tell which share of them fails."""
_DEPEND_ON_CLIENT = (Code.POLICY_DROPS, Code.POLICY_DROPS_DNS, Code.NAME_NOT_RESOLVED, Code.REQUEST_STOPPED)


class Reached(NamedTuple):
    """A request that ended in a way that may be intended, or why none could be tried."""

    sentence: str
    is_success: bool = True
    has_response: bool = True
    """Whether a server has responded. Nothing has judged the response's content."""
    is_diverted: bool = False
    """Whether a setting has kept the request from the Pods. The sentence then says which."""


class _Attempt(NamedTuple):
    """The host and port that a client asks for, and the address of the endpoint that it is to get."""

    address: str
    toward: str = ""

    def trace(self, cluster: BaseCluster, scheme: str, client: str) -> RequestTrace:
        return cluster.view.trace(f"{scheme}://{self.address}", client, Turn(toward=self.toward))


def service_findings(cluster: BaseCluster, service: Object) -> Iterator[Finding | Reached]:
    """Yield how requests to a Service end: those of the visitors, and one for each port, client and endpoint."""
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
    endpoints = usable(targets_of(cluster.view.informers, service, port))
    targets = distinct_endpoints(cluster, endpoints)
    # Clients use the name, so they also depend on DNS.
    name = _join(f"{service['metadata']['name']}.{service['metadata']['namespace']}.svc.cluster.local", port["port"])
    attempts = _attempts(service, name, targets)
    groups = client_groups(cluster, service, endpoints)
    if targets and not groups and service["spec"].get("internalTrafficPolicy") == "Local":
        sentence = f"Only Pods on a node with an endpoint can connect to {name}, and no client Pod runs."
        yield Reached(sentence, is_success=False, has_response=False)
        return
    passing: list[str] = []
    stopped: dict[str, Reason | None] = {}
    # The last client is no Pod.
    for group in (*groups, [""]):
        whys = [_connect(cluster, attempt, group[0]) for attempt in attempts]
        if whys and all(map(_depends_on_client, whys)):
            stopped.update(dict.fromkeys(group, whys[0]))
            continue
        if not passing:
            yield from _endpoint_findings(cluster, group[0], attempts, whys)
        passing += group
        if not in_application(group[0]):
            break
    entrance = _entrance(cluster, targets[0].address, targets[0].port) if targets else None
    if not passing and _lacks_only_a_client(stopped, entrance):
        address = attempts[0].address
        sentence = f"A NetworkPolicy limits who can connect to {address}, and no client Pod runs to test it."
        yield Reached(sentence, is_success=False, has_response=False)
    else:
        refused = [group for group in groups if group[0] in stopped]
        if targets:
            # A client that one end allows is probably meant to connect, so its obstacle is told first.
            refused.sort(key=lambda group: -_allowing_ends(cluster, group[0], targets[0].address, targets[0].port))
        clients = [*chain(*refused), *([""] if "" in stopped else [])]
        yield from _stopped_clients(cluster, service, port, attempts, clients, passing, entrance=entrance)
    if targets:
        yield from _external_findings(cluster, service, port, [target.node for target in endpoints])


def _attempts(service: Object, name: str, targets: Iterable[ServiceEndpoint]) -> list[_Attempt]:
    """Return a connection to each target, which goes through *name* unless the Service is headless."""
    if service["spec"]["clusterIP"] == HEADLESS:
        return [_Attempt(_join(target.address, target.port)) for target in targets]
    return [_Attempt(name, target.address) for target in targets] or [_Attempt(name)]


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
    cluster: BaseCluster, client: str, attempts: list[_Attempt], whys: list[Reason | None]
) -> Iterator[Finding | Reached]:
    """Yield how a client's connections end, given an attempt and a reason for each kind of endpoint."""
    if whys and not any(whys):
        source = f" from {client}" if client else ""
        yield Reached(f"A connection{source} to {attempts[0].address} succeeded.")
    for finding in _findings(cluster, whys):
        lead = finding.lead
        # If another Pod has the port open, the mistake may be in the selector instead of the port.
        if finding.has(Code.PORT_CLOSED) and None in whys:
            answered = attempts[whys.index(None)]
            if server := answered.trace(cluster, "tcp", client).server:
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
    attempts: list[_Attempt],
    stopped: list[str],
    passing: list[str],
    *,
    entrance: DirectionVerdict | None,
) -> Iterator[Finding]:
    """Yield why some clients do not get as far as a port of a Service, given those that do."""
    answered = [client for client in passing if in_application(client)]
    refused = [client for client in stopped if in_application(client)]
    lead = "No client can connect."
    if passing:
        lead = f"{enumeration(refused)} cannot connect to the Service {service['metadata']['name']}." if refused else ""
        lead += f" {enumeration(answered)} can." if answered else ""
    # Keeping some clients out is what a policy is for, so that is only a remark.
    has_client = answered or (refused and passing and _is_entry_point(cluster, service, entrance))
    severity = Severity.NORMAL if has_client else Severity.WARNING
    for client in refused[:2] or ([] if passing else stopped[:1]):
        whys = [_connect(cluster, attempts[0], client)]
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


def _join(address: str, port: int) -> str:
    return f"[{address}]:{port}" if ":" in address else f"{address}:{port}"


def _connect(cluster: BaseCluster, attempt: _Attempt, client: str) -> Reason | None:
    """Return why a connection fails, or why the application behind it responds with a server error."""
    if why := attempt.trace(cluster, "tcp", client).why:
        return why
    response = attempt.trace(cluster, "http", client).response
    return response.why if response else None


def _depends_on_client(why: Reason | None) -> bool:
    return why is not None and why.code in _DEPEND_ON_CLIENT


def ingress_findings(cluster: BaseCluster, ingress: Object) -> Iterator[Finding | Reached]:
    """Yield how requests for the paths of an Ingress end."""
    for url, backend in traffic.ingress_requests(ingress):
        if url:
            yield from _from_outside(cluster, url, _traces_through(cluster, ingress, url))
        elif service := backend_service(cluster, ingress, backend):
            yield from (one for one in service_findings(cluster, service) if isinstance(one, Finding))


def _traces_through(cluster: BaseCluster, ingress: Object, url: str) -> list[RequestTrace]:
    """Trace a request to each kind of Pod behind an Ingress, and a whole round if any fails."""
    # A second Ingress for the same host, such as a canary, may take some of the requests.
    sharing = ingresses_of(cluster.view.informers, urlsplit(url).hostname or "")
    pods = pods_behind(cluster, ingress)
    turns = [Turn(toward=pod["status"].get("podIP", "")) for pod in distinct_pods(cluster, pods)]
    aimed = [cluster.view.trace(url, OUTSIDE, turn) for turn in turns]
    if len(sharing) == 1 and aimed and not any(trace.why for trace in aimed):
        return aimed
    in_turn = [cluster.view.trace(url, OUTSIDE, turn) for turn in range(max(len(pods), _MIN_REQUESTS))]
    # With session affinity, one client's requests all go to the same Pod.
    return in_turn if any(trace.why for trace in in_turn) else [*in_turn, *aimed]


def route_findings(cluster: BaseCluster, route: Object) -> Iterator[Finding | Reached]:
    """Yield how requests for the matches of an HTTPRoute end."""
    for probe in traffic.probes_of(cluster, route):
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
