"""Traces a request through DNS, an optional Ingress or Gateway, a Service and an endpoint to a container.

Network policies apply to every connection, including DNS queries. Like most real ones, the simulated proxies
connect directly to endpoints and return 404 if no rule matches, 502 if nothing listens, and 503 if no endpoint is
ready.
"""

import re
from collections.abc import Sequence
from copy import copy
from dataclasses import replace
from http import HTTPStatus
from typing import NamedTuple

from k8scourse.kube.component_helpers.annotations import ReadListener, ignore_read
from k8scourse.kube.component_helpers.http_messages import HttpRequest, HttpResponse
from k8scourse.kube.component_helpers.project_images import GATEWAY_PROXY, NGINX_CONTROLLER, has_image
from k8scourse.kube.component_helpers.services import API_SERVER_ADDRESS, API_SERVER_PORT, HEADLESS, SERVICE_RANGE
from k8scourse.kube.component_helpers.turns import Turn
from k8scourse.kube.machinery.reasons import Code, reason_for, subject_of
from k8scourse.kube.machinery.status import bad_request, not_found
from k8scourse.kube.machinery.unknown import Unknown
from k8scourse.kube.networking import dns, ingress_entry, ingress_nginx, service_routing
from k8scourse.kube.networking import request_trace as outcomes
from k8scourse.kube.networking.addresses import (
    Servers,
    address_of,
    balancer_addresses,
    external_addresses,
    host_port,
    in_cidr_ranges,
    is_address,
    is_loopback,
    key_of,
    running_containers,
    source_ranges,
)
from k8scourse.kube.networking.gateway import routing as gateway_routing
from k8scourse.kube.networking.gateway.attachment import gateway_at, proxy_pod
from k8scourse.kube.networking.ingress_routing import Backend
from k8scourse.kube.networking.name_server import name_servers
from k8scourse.kube.networking.nginx_settings import CONTROLLER as NGINX
from k8scourse.kube.networking.nginx_settings import Settings
from k8scourse.kube.networking.objects import Object, Objects
from k8scourse.kube.networking.policies.endpoints import Endpoint, external_endpoint, has_ended
from k8scourse.kube.networking.policies.network import ClusterNetwork, network_of
from k8scourse.kube.networking.policy_denial import Denial
from k8scourse.kube.networking.policy_enforcer import PolicyEnforcer
from k8scourse.kube.networking.public_names import PUBLIC_ADDRESS, is_public
from k8scourse.kube.networking.request_trace import Hop, RequestTrace
from k8scourse.kube.networking.service_routing import Client
from k8scourse.kube.networking.url import parse_url
from k8scourse.simulation.journal import Reason

OUTSIDE = "outside"
WORKSTATION = "your computer"
EXTERNAL_CLIENTS = {OUTSIDE: "198.51.100.1", WORKSTATION: "192.0.2.200"}
"""A stranger and the learner's terminal have public addresses in different networks (RFC 5737)."""
_ADDRESS = re.compile(r"\d+\.\d+\.\d+\.\d+")
_SERVICE_NAME = re.compile(r"[\w-]+((\.[\w-]+)??\.(?P<namespace>[\w-]+)(\.svc(\.cluster\.local)?\.?)?)??")
"""The name of a Service or of one of its Pods, as a client in the cluster writes it."""
_CONTROL_PLANE_PORTS = (2379, 2380, 6443, 8443, 10250)
CONTROLLER = Client("ingress-controller", "")
"""The client identity for requests that the Ingress controller originates."""


class _TraceResult(NamedTuple):
    outcome: str
    reason: str
    code: int | None = None
    why: Reason | None = None
    is_assumed: bool = False


def _has_succeeded(end: _TraceResult) -> bool:
    return outcomes.is_success(end.outcome, end.code)


class Tracer:
    """Traces a single request. Instances are not reusable."""

    def __init__(
        self,
        objects: Objects,
        servers: Servers,
        source: str,
        url: str,
        *,
        network: ClusterNetwork | None = None,
        turn: Turn | None = None,
        on_read: ReadListener = ignore_read,
        sender: Object | None = None,
        assumed_class: str | None = None,
    ) -> None:
        """Prepare a request from *source* to *url*.

        *network* holds the policies, by default those in *objects*. *on_read* is notified of annotation reads. *sender*
        overrides the source pod if its stored status is out of date. *assumed_class* is as in `route_ingress`.
        """
        self._assumed_class = assumed_class
        self._backend: Backend | None = None
        self._objects = objects
        self._on_read = on_read
        self._servers = servers
        self._url = parse_url(url)
        # An Ingress may rewrite the path, but the URL stays as the client sent it.
        self._path = self._url.path
        self._hops: list[Hop] = []
        self._name = self._url.host
        self._addresses: tuple[str, ...] = ()
        self._pod: Object | None = sender
        self._server: tuple[Object, Object] | None = None
        self._is_proxied = False
        self._location = ""
        self._alias = ""
        self._doubt = ""
        self._response: HttpResponse | None = None
        self.source = source or OUTSIDE
        self._turn = turn or Turn()
        self._client = self._find_client()._replace(turn=self._turn)
        network = network or network_of(objects)
        # Policies match an unknown source by IP address only.
        self._gate = PolicyEnforcer(network, network.find(self.source) or external_endpoint(self._client.address))

    def trace(self) -> RequestTrace:
        """Send the request and return its trace."""
        end = self._send()
        unknown = self._unknown_about(end)
        if unknown is not None:
            end = _TraceResult(outcomes.UNKNOWN, str(unknown))
        return RequestTrace(
            self.source,
            self._url.text,
            end.outcome,
            end.reason,
            tuple(self._hops),
            end.code,
            self._server,
            self._path,
            self._name,
            self._addresses,
            self._location,
            self._alias,
            self._response,
            end.why or self._general_reason(end),
            end.is_assumed,
            self._doubt,
            unknown,
            backend=self._backend,
        )

    def _unknown_about(self, end: _TraceResult) -> Unknown | None:
        """Return why a request may end otherwise on the real cluster of which this is a copy."""
        coverage = self._gate.network.coverage
        if coverage is None:
            return None
        if end.outcome == outcomes.NO_SUCH_NAME and self._pod is not None:
            service = _SERVICE_NAME.fullmatch(self._url.host)
            return service and coverage.unknown_in(
                service["namespace"] or self._pod["metadata"]["namespace"], "services"
            )
        # A request that fails for another reason fails with any policies.
        is_dropped = end.why is not None and end.why.code in (Code.POLICY_DROPS, Code.POLICY_DROPS_DNS)
        return self._gate.unknown if is_dropped or _has_succeeded(end) else None

    def _general_reason(self, end: _TraceResult) -> Reason | None:
        """Return the reason for a failure that has no code of its own. It quotes the hop at which the request ended."""
        if _has_succeeded(end) or end.outcome == outcomes.UNKNOWN:
            return None
        if self._server is not None:
            return reason_for(self._server[0], Code.PAGE_ERROR, path=self._path, status=end.code, hints=())
        facts = {"outcome": end.outcome, "status": end.code, "detail": end.reason}
        code = Code.NAME_NOT_RESOLVED if end.outcome == outcomes.NO_SUCH_NAME else Code.REQUEST_STOPPED
        return Reason(Code.ERROR_RESPONSE if end.code else code, ("", "", self._url.host), facts)

    def _dropped(self, hops: Sequence[Hop], outcome: str, denial: Denial) -> _TraceResult:
        """End a request at the network policies in the last of *hops*."""
        self._hops.extend(hops)
        services = [hop.name for hop in self._hops if hop.kind == outcomes.SERVICE]
        name, _, service_port = services[-1].rpartition("/")[2].partition(":") if services else (self._url.host, "", "")
        facts = {**denial.facts, "is_service_port": denial.facts["open_ports"] == (service_port,)}
        if outcome == outcomes.NO_DNS:
            why = Reason(Code.POLICY_DROPS_DNS, ("", "", name), facts)
            return _TraceResult(outcome, f"cannot resolve {self._url.host}: {denial.text}", why=why)
        return _TraceResult(outcome, denial.text, why=Reason(Code.POLICY_DROPS, ("", "", name), facts))

    def _hop(self, kind: str, name: str, detail: str, *, passed: bool = True) -> None:
        self._hops.append(Hop(kind, name, detail, passed))

    def _stop(
        self, kind: str, name: str, outcome: str, reason: str, code: int | None = None, *, why: Reason | None = None
    ) -> _TraceResult:
        self._hop(kind, name, reason, passed=False)
        return _TraceResult(outcome, reason, code, why)

    # Source

    def _find_client(self) -> Client:
        if self._pod is not None:
            return Client(self._pod["status"]["podIP"], self._pod["spec"].get("nodeName") or "")
        if self.source in EXTERNAL_CLIENTS:
            return Client(EXTERNAL_CLIENTS[self.source], "", in_cluster=False)
        kind, _, name = self.source.partition("/")
        if kind == OUTSIDE and _ADDRESS.fullmatch(name):
            self.source = OUTSIDE
            return Client(name, "", in_cluster=False)
        if kind == "node" and name:
            node = self._objects.get("nodes", name)
            if node is None:
                raise not_found("nodes", name)
            return Client(address_of(node), name)
        # As in kubectl, an unqualified name is in the default namespace.
        namespace, name = (kind, name) if name else ("default", kind)
        self._pod = self._objects.get("pods", name, namespace)
        if self._pod is None:
            raise not_found("pods", name)
        address = (self._pod.get("status") or {}).get("podIP")
        if not address or not any(running_containers(self._pod)):
            raise bad_request(f"pod {namespace}/{name} is not running, so it cannot send requests")
        self.source = f"{namespace}/{name}"
        return Client(address, self._pod["spec"].get("nodeName") or "")

    # Name resolution

    def _send(self) -> _TraceResult:
        url = self._url
        self._hop(outcomes.CLIENT, self.source, f"connects to {url.host}, port {url.port}/{url.protocol}")
        if is_address(url.host):
            return self._to_addresses(url.host)
        # Nodes and external clients do not use cluster DNS.
        if self._pod is None:
            return self._resolve_externally(url.host)
        if url.scheme != "dns" and (listed := dns.hosts_entry(self._pod, url.host)) is not None:
            return self._to_addresses(listed)
        server = url.host_header if url.scheme == "dns" else ""
        resolver = dns.Resolver((), 1, uses_cluster_dns=False) if server else dns.resolver_of(self._pod)
        dns_failure = self._check_dns_reachable(self._pod, resolver, server)
        if dns_failure is not None:
            return dns_failure
        found = dns.resolve(self._objects, url.host, resolver)
        for record in found.tried:
            self._record_dns_hop(record)
        record = found.record
        self._name = record.name
        self._alias = next((tried.name for tried in found.tried if tried.kind == dns.ALIAS), "")
        if record.kind == dns.ADDRESSES:
            return self._note_headless(record, self._to_addresses(*record.addresses))
        name = record.name if found.alias else url.host.rstrip(".")
        # Outside the cluster, the hosts of Ingresses and Gateways are assumed to resolve to them.
        exists = (bool(found.alias) and record.kind == dns.OUTSIDE) or self._is_public(name)
        if (
            exists
            or ingress_entry.is_ingress_host(self._objects, name)
            or gateway_routing.address_for_host(self._objects, name)
        ):
            return self._resolve_externally(name, known=exists)
        self._name = found.tried[0].name if "." not in url.host else url.host.rstrip(".")
        reason = _resolution_failure_reason(found)
        if server:
            reason = f"{url.host} does not resolve: {server} is not the cluster DNS"
        elif not resolver.uses_cluster_dns:
            setting = (
                "hostNetwork without dnsPolicy ClusterFirstWithHostNet"
                if self._pod["spec"].get("hostNetwork")
                else "its dnsPolicy"
            )
            reason = f"{url.host} does not resolve: the pod does not use the cluster DNS because of {setting}"
        return _TraceResult(outcomes.NO_SUCH_NAME, reason)

    def _note_headless(self, record: dns.DNSRecord, end: _TraceResult) -> _TraceResult:
        """Explain a refused connection to the port of a headless Service whose targetPort differs."""
        if end.outcome != outcomes.REFUSED or record.service is None:
            return end
        service = self._objects.get("services", record.service[1], record.service[0]) or {"spec": {}}
        port = service_routing.find_port(service, self._url.port, self._url.protocol)
        if service["spec"].get("clusterIP") != HEADLESS or port is None or port["targetPort"] == port["port"]:
            return end
        why = reason_for(service, Code.HEADLESS_PORT, port=port["port"], target=port["targetPort"])
        return end._replace(reason=f"{end.reason}; a headless Service does not map port to targetPort", why=why)

    def _is_public(self, host: str) -> bool:
        # `web.dev` means a Service if there is a namespace dev, although .dev is a top-level domain.
        return is_public(host) and self._objects.get("namespaces", host.partition(".")[2]) is None

    def _to_addresses(self, *addresses: str) -> _TraceResult:
        """Continue with the result of name resolution."""
        self._addresses = addresses
        if self._url.scheme == "dns":
            return _TraceResult(outcomes.REACHED, f"{self._name} resolves to {', '.join(addresses)}")
        # Successive attempts rotate through the addresses.
        address = self._turn.choose(addresses)
        if self._pod is not None and is_loopback(address):
            return self._deliver(self._pod, address, self._url.port)
        return self._connect(address, self._url.port)

    def _check_dns_reachable(self, pod: Object, resolver: dns.Resolver, chosen: str) -> _TraceResult | None:
        """Return the failure if no DNS server is reachable, otherwise None."""
        stopped: list[tuple[list[Hop], Denial]] = []
        network = self._gate.network
        if resolver.uses_cluster_dns:
            servers = name_servers(self._objects, network)
        else:
            upstream = (pod["spec"].get("dnsConfig") or {}).get("nameservers") or [PUBLIC_ADDRESS]
            servers = [(network.at(address), 53) for address in ([chosen] if chosen else upstream)]
        for server, port in servers:
            # The resolver tries each server, so one reachable server is enough.
            hops, denial = self._gate.evaluate(server, port, "UDP", is_lookup=True)
            if denial is None:
                return None
            stopped.append((hops, denial))
        if not stopped:
            reason = "no DNS server is ready in namespace kube-system"
            service = ("Service", "kube-system", "kube-dns")
            why = Reason(Code.DNS_UNAVAILABLE, ("", "", self._url.host), {}, awaits=(service,))
            return self._stop(outcomes.DNS, self._url.host, outcomes.NO_DNS, reason, why=why)
        # All servers are blocked, so report the first.
        hops, denial = stopped[0]
        return self._dropped(hops, outcomes.NO_DNS, denial)

    def _check_policies(self, address: str, port: int) -> _TraceResult | None:
        """Evaluate network policies. Return None if they allow the connection, or a timeout if they drop it."""
        # Loopback traffic never leaves the pod's network namespace, where policies are enforced.
        if is_loopback(address):
            return None
        hops, denial = self._gate.evaluate(self._gate.network.at(address), port, self._url.protocol)
        if denial:
            return self._dropped(hops, outcomes.TIMED_OUT, denial)
        self._hops.extend(hops)
        return None

    def _record_dns_hop(self, record: dns.DNSRecord) -> None:
        if record.kind == dns.ADDRESSES:
            self._hop(outcomes.DNS, record.name, ", ".join(record.addresses))
        elif record.kind == dns.ALIAS:
            self._hop(outcomes.DNS, record.name, f"an alias of {record.target} (ExternalName)")
        else:
            self._hop(outcomes.DNS, record.name, f"{record.kind}: {record.reason}", passed=False)

    def _resolve_externally(self, host: str, *, known: bool = False) -> _TraceResult:
        """Handle a name outside cluster DNS, assuming that the hosts of Ingresses and Gateways resolve to them.

        An Ingress keeps a host that both have, as during a migration. An external client can direct any other name to
        the Ingress controller.
        """
        is_ingress_host = ingress_entry.is_ingress_host(self._objects, host)
        if not is_ingress_host and (address := gateway_routing.address_for_host(self._objects, host)):
            self._name = host
            self._hop(outcomes.DNS, host, f"assumed to point to the Gateway at {address}")
            return self._to_addresses(address)
        # External clients control their own DNS, except for names in the cluster domain.
        aimed = (
            self.source in EXTERNAL_CLIENTS
            and not f".{host}".endswith(f".{dns.ZONE}")
            and ingress_entry.ingresses_of(self._objects, host)
        )
        if self._url.is_http and (aimed or is_ingress_host):
            return self._through_ingress(host)
        if known:
            self._name = host
            self._hop(outcomes.DNS, host, f"assumed to exist outside the cluster, at {PUBLIC_ADDRESS}")
            return self._to_addresses(PUBLIC_ADDRESS)
        reason = f"{host} does not resolve outside the cluster, and no routing rule lists it as a host"
        return self._stop(outcomes.DNS, host, outcomes.NO_SUCH_NAME, reason)

    # through an Ingress

    def _through_ingress(self, host: str) -> _TraceResult:
        """Reach the controller under an Ingress's public name."""
        controller = ingress_entry.controller_endpoint(self._objects)
        hops, stopped = self._gate.evaluate(controller, self._url.port, self._url.protocol)
        if stopped:
            return self._dropped(hops, outcomes.TIMED_OUT, stopped)
        return self._proxy(host, controller, hops)

    def _proxy(self, host: str, controller: Endpoint, hops: Sequence[Hop] = (), only: str = "") -> _TraceResult:
        """Apply the Ingress rules to a request that *controller* has accepted. *only* restricts them to one class."""
        host = self._url.host_header or host
        if self._is_proxied:
            return self._stop(outcomes.INGRESS, host, outcomes.REACHED, "the Ingress routes to its own controller", 502)
        self._is_proxied = True
        url = replace(self._url, host=host)
        entry = ingress_entry.route_ingress(self._objects, url, host, self._on_read, only, self._assumed_class)
        self._backend = entry.backend
        self._hops.extend(entry.hops)
        if entry.backend is None:
            self._location = entry.location
            return _TraceResult(entry.outcome, entry.reason, entry.code)
        self._hops.extend(hops)
        if not entry.settings.allows(self._client.address):
            reason = f"the source range annotations of the Ingress do not allow {self._client.address}"
            return self._stop(outcomes.INGRESS, "/".join(entry.backend.ingress), outcomes.REACHED, reason, 403)
        # The backend's policies see the controller as the source, not the client.
        self._gate = PolicyEnforcer(self._gate.network, controller)
        self._path = entry.path
        refused = self._check_external_auth(entry.backend, entry.settings) if entry.settings.auth_url else None
        return refused or self._to_backend(entry.backend)

    def _check_external_auth(self, backend: Backend, settings: Settings) -> _TraceResult | None:
        """Send the unauthenticated request to the auth-url service. Return None if it is allowed.

        An in-cluster service allows it by returning 200. An external service is assumed to deny it.
        """
        name, url = "/".join(backend.ingress), parse_url(settings.auth_url)
        record = dns.lookup(self._objects, url.host)
        # nginx doesn't use the search list of resolv.conf, though ping in its pod would.
        short = dns.resolve(self._objects, url.host, dns.namespace_resolver(backend.ingress[0]))
        if record.kind == dns.OUTSIDE and short.addresses:
            reason = (
                f"nginx resolves only fully qualified names: {short.record.name} resolves, but {url.host} does not "
                "(auth-url)"
            )
            return self._stop(outcomes.INGRESS, name, outcomes.REACHED, reason, 500)
        if record.kind == dns.OUTSIDE and not is_address(url.host):
            reply = ingress_nginx.auth_denied_response(settings)
            return self._stop(outcomes.INGRESS, name, outcomes.REACHED, reply.reason, reply.code)
        # Only the result of this subrequest is reported, not its hops.
        asked = Tracer(self._objects, self._servers, OUTSIDE, settings.auth_url, network=self._gate.network)
        asked._client, asked._gate = CONTROLLER, self._gate
        # Send it from the controller, so that network policies apply to it too.
        end = asked._connect(record.addresses[0], url.port) if record.addresses else _TraceResult("", record.reason)
        if end.code == 200:
            self._hop(outcomes.INGRESS, name, f"{settings.auth_url} allows the request")
            return None
        if end.is_assumed:
            return end._replace(reason=f"the auth-url request to {settings.auth_url} decides: {end.reason}")
        reason = f"the auth-url request to {settings.auth_url} failed: {end.reason}"
        return self._stop(outcomes.INGRESS, name, outcomes.REACHED, reason, 500)

    def _to_backend(self, backend: Backend) -> _TraceResult:
        """Forward a request to an Ingress backend, returning the controller's error code if that fails."""
        namespace = backend.ingress[0]
        name = f"{namespace}/{backend.service}:{backend.port}"
        service = self._objects.get("services", backend.service, namespace)
        if service is None or backend.port is None:
            reason = f"there is no Service {backend.service} in namespace {namespace}"
            return self._stop(outcomes.SERVICE, name, outcomes.NO_ENDPOINTS, reason, 503)
        if service["spec"].get("type") == "ExternalName":
            return self._to_external_name(name, service, backend)
        # Unlike other controllers, ingress-nginx also accepts a target port (serviceEndpoints in its controller.go).
        ports = service["spec"].get("ports") or ()
        matching = (port for port in ports if backend.port in (port["port"], port.get("name"), port.get("targetPort")))
        wanted = next((port["port"] for port in matching), backend.port)
        return self._to_endpoint(service, wanted, self._turn)

    def _to_endpoint(self, service: Object, wanted: int | str, turn: Turn) -> _TraceResult:
        """Forward a request from a proxy to an endpoint for the Service's port *wanted*, a number or a name."""
        name, service_name = f"{key_of(service)}:{wanted}", service["metadata"]["name"]
        ports = service["spec"].get("ports") or ()
        port = next((port for port in ports if wanted in (port["port"], port.get("name"))), None)
        if port is None:
            reason = f"Service {service_name} has no port {wanted}"
            return self._stop(outcomes.SERVICE, name, outcomes.NO_ENDPOINTS, reason, 503)
        if (protocol := port.get("protocol", "TCP")) != "TCP":
            reason = f"port {wanted} of Service {service_name} is {protocol}, but HTTP uses only TCP"
            return self._stop(outcomes.SERVICE, name, outcomes.NO_ENDPOINTS, reason, 503)
        controller = CONTROLLER._replace(turn=turn)
        # The controller reads the endpoints and doesn't go through the cluster IP.
        found = self._route(service, port, controller, external=True)
        end = self._follow(service, port, found)
        # nginx's status codes for no endpoints, a refused connection and a timeout.
        codes = {outcomes.NO_ENDPOINTS: 503, outcomes.REFUSED: 502, outcomes.TIMED_OUT: 504}
        return end._replace(code=codes.get(end.outcome, end.code))

    def _to_external_name(self, name: str, service: Object, backend: Backend) -> _TraceResult:
        """Forward to an ExternalName Service as ingress-nginx does, using cluster DNS and the Ingress's port.

        Source: kubernetes/ingress-nginx internal/ingress/controller/controller.go (serviceEndpoints)
        """
        target = service["spec"]["externalName"].rstrip(".").lower()
        self._hop(outcomes.SERVICE, name, f"an alias of {target} (ExternalName)")
        # The trailing dot disables the search list.
        found = dns.resolve(self._objects, f"{target}.", dns.namespace_resolver(backend.ingress[0]))
        if found.record.kind == dns.OUTSIDE:
            reason = f"{target} is outside the cluster; its response is not simulated"
            return self._stop(outcomes.DNS, target, outcomes.LEFT, reason)
        if not found.addresses:
            return self._stop(outcomes.DNS, target, outcomes.NO_ENDPOINTS, found.record.reason, 503)
        ports = service["spec"].get("ports") or ()
        named = next((port["port"] for port in ports if port.get("name") == backend.port), None)
        number = named if named is not None else backend.port
        if not isinstance(number, int):
            reason = f"Service {backend.service} has no port {backend.port}"
            return self._stop(outcomes.SERVICE, name, outcomes.NO_ENDPOINTS, reason, 503)
        self._client = Client(CONTROLLER.address, "", turn=self._turn)
        end = self._connect(found.addresses[0], number)
        codes = {outcomes.NO_ENDPOINTS: 502, outcomes.REFUSED: 502, outcomes.TIMED_OUT: 504}
        return end._replace(code=codes.get(end.outcome, end.code))

    # through a Gateway

    def _to_gateway(self, gateway: Object, port: int) -> _TraceResult:
        """Connect to a Gateway's address, behind which the implementation's Pod proxies the request."""
        name, pod = key_of(gateway), proxy_pod(self._objects)
        closed = gateway_routing.closed_port_reason(self._objects, gateway, port)
        if pod is None or closed:
            reason = f"Gateway {name} refuses the connection: {closed or 'no Pod of its controller is running'}"
            return self._stop(outcomes.GATEWAY, name, outcomes.REFUSED, reason)
        if (stopped := self._check_policies(pod["status"]["podIP"], port)) is not None:
            return stopped
        if not self._url.is_http:
            return _TraceResult(outcomes.REACHED, f"Gateway {name} accepts the connection")
        if self._is_proxied:
            return self._stop(outcomes.GATEWAY, name, outcomes.REACHED, "a proxy routes to the Gateway again", 502)
        self._is_proxied = True
        decision = gateway_routing.route_request(self._objects, gateway, self._url, self._turn)
        self._hops.extend(decision.hops)
        if isinstance(decision, gateway_routing.Response):
            self._location = decision.location
            return _TraceResult(outcomes.REACHED, decision.hops[-1].message, decision.code)
        # The backend's policies see the proxy as the source, not the client.
        self._gate = PolicyEnforcer(self._gate.network, self._gate.network.at(pod["status"]["podIP"]))
        self._path = decision.path
        return self._to_endpoint(decision.service, decision.port, Turn(decision.attempt))

    # addresses

    def _connect(self, address: str, port: int) -> _TraceResult:
        if (address, port) == (API_SERVER_ADDRESS, API_SERVER_PORT):
            return self._connect_manual_endpoint(address, port)
        if (gateway := gateway_at(self._objects, address)) is not None:
            return self._to_gateway(gateway, port)
        # Check Services first, because their addresses are translated before routing.
        for service in self._objects.derived(_services_by_address, self._objects).get(address, ()):
            if address in (service["spec"].get("clusterIPs") or ()):
                return self._to_cluster_ip(service, address, port)
            # The load balancer applies its source ranges first.
            if address in balancer_addresses(service):
                ranges = source_ranges(service, from_outside=not self._client.in_cluster)
                if ranges and not in_cidr_ranges(self._client.address, ranges):
                    reason = (
                        f"{address} accepts requests only from {ranges}, but this one is from {self._client.address}"
                    )
                    return self._stop(outcomes.SERVICE, f"{key_of(service)}:{port}", outcomes.TIMED_OUT, reason)
            if address in external_addresses(service):
                nodes = [node["metadata"]["name"] for node in self._objects.list("nodes")]
                if nodes and not self._client.in_cluster:
                    self._pass_through(service, self._turn.choose(nodes))
                return self._to_service(service, port, external=True)
        for node in self._objects.list("nodes"):
            if address_of(node) == address:
                return self._to_node(node, port)
        # A finished pod's address may belong to another pod by now.
        for pod in self._objects.list("pods"):
            if (pod.get("status") or {}).get("podIP") == address and not has_ended(pod):
                return self._to_pod(pod, address, port)
        stopped = self._check_policies(address, port)
        if stopped is not None:
            return stopped
        # An unassigned cluster address times out. Any other address is assumed to exist externally.
        if self._client.in_cluster and not self._is_cluster_address(address):
            reason = f"{self._name} is outside the cluster; its response is not simulated"
            return self._stop(outcomes.ENDPOINT, f"{address}:{port}", outcomes.LEFT, reason)
        reason = f"no pod, node or Service has the address {address}"
        return self._stop(outcomes.ENDPOINT, f"{address}:{port}", outcomes.TIMED_OUT, reason)

    def _is_cluster_address(self, address: str) -> bool:
        """Return whether *address* is in a pod, node or Service range."""
        nodes = self._objects.list("nodes")
        ranges = [cidr for node in nodes for cidr in (node.get("spec") or {}).get("podCIDRs") or ()]
        # Treat the /24 around each node as the node network.
        return in_cidr_ranges(
            address, ",".join([*ranges, SERVICE_RANGE, *(f"{address_of(node)}/24" for node in nodes)])
        )

    def _pass_through(self, service: Object, node: str) -> None:
        """Record that an external request enters through *node*, which may forward it to other nodes."""
        # With Local, the node forwards only to its own pods and preserves the client's address.
        if service["spec"].get("externalTrafficPolicy") != "Local":
            self._gate.forward_via(node)

    def _to_cluster_ip(self, service: Object, address: str, port: int) -> _TraceResult:
        if self._client.in_cluster:
            self._gate.service_address = address
            return self._to_service(service, port)
        # Cluster IPs exist only in each node's forwarding rules, not on any interface.
        reason = f"{address} is a cluster IP, which is reachable only from inside the cluster"
        return self._stop(outcomes.SERVICE, f"{key_of(service)}:{port}", outcomes.TIMED_OUT, reason)

    def _to_service(self, service: Object, number: int, *, external: bool = False) -> _TraceResult:
        protocol = self._url.protocol
        port = service_routing.find_port(service, number, protocol)
        if port is None:
            has = ", ".join(f"{p['port']}/{p.get('protocol', 'TCP')}" for p in service["spec"].get("ports") or ())
            # Nothing in the kernel's tables matches, so the packet gets lost instead of being refused.
            reason = f"the Service has no port {number}/{protocol}; it has {has or 'none'}"
            why = reason_for(service, Code.SERVICE_LACKS_PORT, port=number, protocol=protocol, ports=has)
            return self._stop(outcomes.SERVICE, f"{key_of(service)}:{number}", outcomes.TIMED_OUT, reason, why=why)
        found = self._route(service, port, self._load_balanced_client(service, port), external=external)
        return self._follow(service, port, found)

    def _load_balanced_client(self, service: Object, port: Object) -> Client:
        """Return the client as seen after the load balancer has picked a node with an endpoint."""
        client = self._client
        # Its health checks find out which nodes have an endpoint.
        if client.in_cluster or service["spec"].get("externalTrafficPolicy") != "Local":
            return client
        targets = service_routing.usable(service_routing.targets_of(self._objects, service, port))
        nodes = [target.node for target in targets] or [""]
        return Client(client.address, self._turn.choose(nodes), in_cluster=False, turn=client.turn)

    def _route(self, service: Object, port: Object, client: Client, *, external: bool) -> service_routing.Route:
        stale = self._servers.stale_slices(service)
        return service_routing.route(self._objects, service, port, client, external=external, stale=stale)

    def _follow(self, service: Object, port: Object, found: service_routing.Route) -> _TraceResult:
        name = f"{key_of(service)}:{port['port']}"
        if found.verdict == service_routing.REJECTED:
            code = Code.NO_ENDPOINTS if service["spec"].get("selector") else Code.NO_SELECTOR
            why = reason_for(service, code, awaits=[subject_of(service)], port=port["port"])
            return self._stop(outcomes.SERVICE, name, outcomes.NO_ENDPOINTS, found.reason, why=why)
        if found.target is None:
            return self._stop(outcomes.SERVICE, name, outcomes.TIMED_OUT, found.reason)
        target = found.target
        self._hop(outcomes.SERVICE, name, f"to {target.address}:{target.port}, {found.reason}")
        pod = self._objects.get("pods", target.pod[1], target.pod[0]) if target.pod else None
        # A StatefulSet's new pod has the same name, but another address.
        if target.is_stale and (pod is None or (pod.get("status") or {}).get("podIP") != target.address):
            reason = f"pod {'/'.join(target.pod or ())} has stopped, but its removal has not reached the proxy yet"
            why = reason_for(service, Code.ENDPOINT_STALE, address=target.address)
            return self._stop(outcomes.ENDPOINT, f"{target.address}:{target.port}", outcomes.REFUSED, reason, why=why)
        # Manually created EndpointSlices may have no targetRef.
        if pod is None:
            return self._connect_manual_endpoint(target.address, target.port)
        return self._deliver(pod, target.address, target.port, service["metadata"]["name"])

    def _connect_manual_endpoint(self, address: str, port: int) -> _TraceResult:
        """Connect to a manually defined endpoint, which may be a pod or an external address."""
        for pod in self._objects.list("pods"):
            if (pod.get("status") or {}).get("podIP") == address and not has_ended(pod):
                return self._deliver(pod, address, port)
        stopped = self._check_policies(address, port)
        if stopped is not None:
            return stopped
        if (address, port) == (API_SERVER_ADDRESS, API_SERVER_PORT):
            self._hop(outcomes.ENDPOINT, f"{address}:{port}", outcomes.API_SERVER)
            return _TraceResult(outcomes.REACHED, "the API server accepts the connection")
        reason = f"{address} is not a pod IP; its response is not simulated"
        return self._stop(outcomes.ENDPOINT, f"{address}:{port}", outcomes.LEFT, reason)

    def _to_node(self, node: Object, number: int) -> _TraceResult:
        name = node["metadata"]["name"]
        for service in self._objects.list("services"):
            if service["spec"].get("healthCheckNodePort") == number:
                reason = f"kube-proxy answers the health checks for Service {key_of(service)}, which are not simulated"
                return self._check_policies(address_of(node), number) or _TraceResult(outcomes.REACHED, reason)
            port = service_routing.find_port(service, number, self._url.protocol, node_port=True)
            if port is not None:
                address = f"{address_of(node)}:{number}"
                self._hop(outcomes.ENDPOINT, address, f"node {name}, a node port of Service {key_of(service)}")
                client = self._client
                # The client's egress policies apply only to the connection to the node.
                if client.node != name and client.in_cluster:
                    stopped = self._check_policies(address_of(node), number)
                    if stopped is not None:
                        return stopped
                    self._gate.mark_egress_checked()
                if not client.in_cluster:
                    client = Client(client.address, name, in_cluster=False, turn=client.turn)
                    self._pass_through(service, name)
                return self._follow(service, port, self._route(service, port, client, external=True))
        for pod in self._objects.list("pods"):
            # A host port is open only while its pod is running.
            inner = host_port(pod, number, self._url.protocol) if pod["spec"].get("nodeName") == name else None
            if inner is not None and any(self._opens_on_node(pod, one, inner) for one in running_containers(pod)):
                return self._deliver(pod, address_of(node), inner)
        if (stopped := self._check_policies(address_of(node), number)) is not None:
            return stopped
        if self._url.scheme == "icmp":
            return _TraceResult(outcomes.REACHED, f"node {name} responds to pings")
        reason = f"nothing on node {name} listens on port {number}"
        return self._stop(outcomes.ENDPOINT, f"{address_of(node)}:{number}", outcomes.REFUSED, reason)

    def _opens_on_node(self, pod: Object, container: Object, port: int) -> bool:
        """Return whether a container opens *port* on its node. An unknown program must declare the port."""
        if not pod["spec"].get("hostNetwork"):
            return True
        if (known := self._servers.ports(container, pod)) is not None:
            return port in known
        if pod["metadata"]["namespace"] == "kube-system" and port in _CONTROL_PLANE_PORTS:
            return True
        return any(declared["containerPort"] == port for declared in container.get("ports") or ())

    def _to_pod(self, pod: Object, address: str, port: int) -> _TraceResult:
        if self._client.in_cluster:
            return self._deliver(pod, address, port)
        reason = f"{address} is a pod IP, which is not routable from outside the cluster"
        return self._stop(outcomes.ENDPOINT, f"{address}:{port}", outcomes.TIMED_OUT, reason)

    # Delivery

    def _deliver(self, pod: Object, address: str, port: int, service: str = "") -> _TraceResult:
        """Deliver the request through the policies. *service* names the Service that has chosen the port, if any."""
        stopped = self._check_policies(address, port)
        if stopped is None:
            return self._accept(pod, address, port, service)
        # A policy can hide a second fault. A copy goes on, but only connects, so that no application is involved.
        onward = copy(self)
        onward._hops = []
        onward._url = replace(self._url, scheme="tcp")
        behind = onward._accept(pod, address, port, service).why
        if stopped.why is None or behind is None or behind.code not in (Code.PORT_CLOSED, Code.LISTENS_ON_LOCALHOST):
            return stopped
        return stopped._replace(why=stopped.why._replace(causes=(reason_for(pod, Code.FAILS_BEHIND_POLICY, behind),)))

    def _accept(self, pod: Object, address: str, port: int, service: str) -> _TraceResult:
        """Pass the request to the container listening on *port*, or refuse the connection."""
        if self._servers.is_powered_off(pod):
            reason = f"the node of pod {key_of(pod)} is powered off"
            why = reason_for(pod, Code.SERVER_POWERED_OFF, node=pod["spec"]["nodeName"])
            return self._stop(outcomes.ENDPOINT, f"{address}:{port}", outcomes.TIMED_OUT, reason, why=why)
        if self._url.scheme == "icmp":
            return _TraceResult(outcomes.REACHED, f"pod {key_of(pod)} responds to pings")
        place = f"{address}:{port}"
        running = list(running_containers(pod))
        if not running:
            phase = (pod.get("status") or {}).get("phase", "Pending")
            reason = f"no container of pod {key_of(pod)} is running (the pod is {phase})"
            why = reason_for(pod, Code.NO_CONTAINER_RUNS, awaits=[subject_of(pod)])
            return self._stop(outcomes.ENDPOINT, place, outcomes.REFUSED, reason, why=why)
        self._hop(outcomes.ENDPOINT, place, f"pod {key_of(pod)}")
        listening = [(container, self._servers.ports(container, pod)) for container in running]
        # Unknown images are assumed to listen on every port, but known listeners take precedence.
        candidates = [container for container, known in listening if known is not None and port in known]
        unknown = [container for container, known in listening if known is None]
        # Of several programs that might listen, the one whose spec or image names the port is the most likely.
        candidates += sorted(unknown, key=lambda one: bool(self._servers.exposure_mismatch(one, port)))
        causes = ["" if is_loopback(address) else self._servers.loopback_cause(one, port) for one in candidates]
        if "" in causes:
            return self._respond(pod, candidates[causes.index("")], port)
        if candidates:
            name = candidates[0]["name"]
            reason = f"container {name} of pod {key_of(pod)} listens only on localhost because {causes[0]}"
            why = reason_for(pod, Code.LISTENS_ON_LOCALHOST, port=port, detail=causes[0])
            return self._stop(outcomes.CONTAINER, name, outcomes.REFUSED, reason, why=why)
        ports = [number for _, known in listening for number in sorted(known or ())]
        others = (
            f"its containers listen on {', '.join(map(str, ports))}" if ports else "its containers have no open ports"
        )
        reason = f"nothing in pod {key_of(pod)} listens on port {port}; {others}"
        name = ", ".join(container["name"] for container in running)
        why = reason_for(pod, Code.PORT_CLOSED, port=port, ports=ports, service=service)
        if not ports and any(port in (self._servers.ports(container) or ()) for container in running):
            is_probed = any("readinessProbe" in container for container in running)
            why = reason_for(pod, Code.SERVER_STARTING, port=port, is_unprobed=not is_probed)
        return self._stop(outcomes.CONTAINER, name, outcomes.REFUSED, reason, why=why)

    def _respond(self, pod: Object, container: Object, port: int) -> _TraceResult:
        listens = "is assumed to listen" if self._servers.is_assumed(container) else "listens"
        self._hop(outcomes.CONTAINER, container["name"], f"{listens} on {port} (image {container['image']})")
        if self._url.is_http and port in (80, 443) and has_image(container, NGINX_CONTROLLER):
            controller = self._gate.network.find(key_of(pod)) or ingress_entry.controller_endpoint(self._objects)
            return self._proxy(self._url.host, controller, only=NGINX)
        if has_image(container, GATEWAY_PROXY):
            self._url = replace(self._url, port=port)
            if (gateway := gateway_routing.gateway_for_proxy(self._objects, self._url)) is not None:
                return self._to_gateway(gateway, port)
            reason = f"no Gateway has a valid listener for port {port}"
            return self._stop(outcomes.CONTAINER, container["name"], outcomes.REFUSED, reason)
        self._server = (pod, container)
        self._doubt = self._servers.exposure_mismatch(container, port)
        reason = f"container {container['name']} of pod {key_of(pod)} responds on port {port}"
        if not self._url.is_http:
            return _TraceResult(outcomes.REACHED, reason)
        request = HttpRequest(self._url.method, self._path, self._url.headers, self._url.body, self._turn)
        self._response = self._servers.respond(pod, container, request)
        if self._response is not None:
            code = self._response.status
            reason = reason if code == 200 else f"{reason} with status {code}"
            return _TraceResult(outcomes.REACHED, reason, code, self._response.why)
        code = self._servers.status(container, self._path, pod, self._url.method)
        if code == HTTPStatus.OK and not self._servers.is_simulated(pod, container, self._path):
            reason = f"the response of container {container['name']} is not simulated"
            if self._doubt:
                reason += f"; {self._doubt}"
            return _TraceResult(outcomes.REACHED, reason, is_assumed=True)
        if code == HTTPStatus.MOVED_PERMANENTLY:
            # The server knows only its own port.
            host = self._url.host_header or self._url.host
            self._location = f"http://{host}{f':{port}' if port != 80 else ''}{self._path}/"
            return _TraceResult(outcomes.REACHED, f"{reason} with a redirect to the directory {self._path}/", code)
        return _TraceResult(
            outcomes.REACHED, reason if code == 200 else f"{reason} but does not serve {self._path}", code
        )


def _services_by_address(objects: Objects) -> dict[str, list[Object]]:
    services = {}
    for service in objects.list("services"):
        for address in (*(service["spec"].get("clusterIPs") or ()), *external_addresses(service)):
            services.setdefault(address, []).append(service)
    return services


def _resolution_failure_reason(found: dns.Resolution) -> str:
    """Return why a name did not resolve, preferring the attempt of the form SERVICE.NAMESPACE.svc."""
    unknown = [record for record in found.tried if record.kind in (dns.UNKNOWN, dns.NO_DATA)]
    # The other search domains are unlikely to be what the user meant.
    meant = [record for record in unknown if record.name.removesuffix(f".svc.{dns.ZONE}").count(".") == 1]
    # A name below an existing Service, such as web-0.web, means one of its pods.
    reasons = [record.reason for record in (*(one for one in unknown if one.service), *meant, *unknown)]
    return reasons[0] if reasons else f"{found.host} does not resolve inside or outside the cluster"
