"""The network as seen by a container's process, with recorded responses so that the process can be replayed.

A process is not run incrementally: its behavior is computed from its command line and the responses that it receives.
Each response is stored with the time from which it applies. When the cluster changes, the kubelet repeats the requests
(`Kubelet.network_changed`) and recomputes the processes whose responses changed.
"""

import json
import math
import re
from collections import Counter
from urllib.parse import parse_qs, unquote

from k8scourse.kube.apiserver.bootstrap import SERVICE_ADDRESS
from k8scourse.kube.apiserver.simulated_clients import http_reply, read_only
from k8scourse.kube.client.component import ComponentContext
from k8scourse.kube.component_helpers.redis_servers import RedisServers
from k8scourse.kube.component_helpers.turns import Turn
from k8scourse.kube.images.behavior import process_of
from k8scourse.kube.images.image import Image
from k8scourse.kube.images.listening import ContainerServers
from k8scourse.kube.kubelet.etcd_access import call_etcd
from k8scourse.kube.kubelet.runtime import ContainerRuntime, ObservedResponse, PodRuntime
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.unknown import Unknown
from k8scourse.kube.networking import request_trace as outcomes
from k8scourse.kube.networking.dns import host_name
from k8scourse.kube.networking.request_trace import RequestTrace
from k8scourse.kube.shell.etcd_programs import SNAPSHOT
from k8scourse.kube.shell.filesystem import encode
from k8scourse.kube.shell.machine import DNS_TIMEOUT, OPEN, REFUSED, TIMED_OUT, UNKNOWN, NetworkReply
from k8scourse.kube.shell.network_programs import KUBECTL, REASONS, REDIS_LIST

_OUTCOMES = {
    outcomes.REACHED: OPEN,
    outcomes.LEFT: OPEN,
    outcomes.REFUSED: REFUSED,
    outcomes.NO_ENDPOINTS: REFUSED,
    outcomes.TIMED_OUT: TIMED_OUT,
    outcomes.NO_SUCH_NAME: UNKNOWN,
    outcomes.NO_DNS: DNS_TIMEOUT,
    outcomes.UNKNOWN: TIMED_OUT,
}
MAX_BACKENDS = 20
"""How many responses are recorded for one URL. Each is requested again whenever the network changes."""
_OK = 200
_NOT_TLS = "Client sent an HTTP request to an HTTPS server.\n"
_HAS_ERROR_PAGE = (301, 403, 404, 405, 502, 503, 504)
_ERROR_PAGE = (
    "<html>\r\n<head><title>{title}</title></head>\r\n<body>\r\n<center><h1>{title}</h1></center>\r\n"
    "<hr><center>{server}</center>\r\n</body>\r\n</html>\r\n"
)
_NGINX_VERSION = re.compile(r"(?:docker\.io/)?(?:library/)?nginx:(\d+\.\d+\.\d+)")


class PodNetwork:
    """Implements images.machine.Network for one run of a process. Only a main process records its responses."""

    def __init__(
        self,
        pod: Object,
        runtime: PodRuntime,
        state: ContainerRuntime,
        context: ComponentContext,
        servers: ContainerServers,
        *,
        is_recorded: bool = True,
    ) -> None:
        self._is_recorded = is_recorded
        self._sent: Counter[tuple[str, int]] = Counter()
        """The number of requests, by URL and by the time from which their responses apply."""
        self.exec_requests: Counter[str] = Counter()
        """The number of requests by URL, if responses are not recorded."""
        self._cycle_lengths: dict[str, int] = {}
        self._pod = pod
        self._runtime = runtime
        self._state = state
        self._context = context
        self._informers = context.informers
        self._servers = servers
        self.was_asked = False
        self.unknown: Unknown | None = None
        """Why the result of a request so far was unknown."""
        self.logged_requests: list[ObservedResponse] = []
        """The requests so far that went to a server with an access log."""
        self.latest: ObservedResponse | None = None
        """The latest request, if responses are not recorded."""

    def ask(self, url: str, at: int) -> NetworkReply:
        """Return the response that applied at time *at*, sending and recording the request if it is new."""
        self.was_asked = True
        if self._is_recorded:
            response = self._recorded(url, at)
            self._cycle_lengths[url] = len(response.replies)
            reply = response.replies[self._count(url, response.since) % len(response.replies)]
            if any(effect.path for effect in reply.effects):
                # A main process is replayed, so it has no single moment at which its request could take effect.
                return NetworkReply(OPEN, missing="a request that changes data, outside of a terminal or kubectl exec")
        else:
            reply = self.reply(url, self.exec_requests[url])
            self.exec_requests[url] += 1
            self.latest = ObservedResponse(url, at, reply)
        self.unknown = self.unknown or reply.unknown
        if reply.served_by is not None or reply.effects:
            self.logged_requests.append(ObservedResponse(url, at, reply))
        return reply

    def _count(self, url: str, since: int) -> int:
        """Count a request, and return how many came before it."""
        self._sent[url, since] += 1
        return self._sent[url, since] - 1

    def _recorded(self, url: str, at: int) -> ObservedResponse:
        responses = [response for response in self._state.responses if response.url == url]
        if not responses:
            # Backdate to the container's start, so that the replay does not depend on when it is computed.
            responses = [self._observe(url, self._state.started_at)]
            self._state.responses = (*self._state.responses, *responses)
        # Use the latest response at that time, or the first one for earlier times.
        return next((response for response in reversed(responses) if response.since <= at), responses[0])

    def _observe(self, url: str, since: int) -> ObservedResponse:
        """Request *url* once from each of its backends."""
        if not url.startswith(("http", "tcp:", "udp:")):
            return ObservedResponse(url, since, self.reply(url))
        try:
            traces = self._trace_backends(url)
        except ValueError:
            return ObservedResponse(url, since, NetworkReply(UNKNOWN))
        first, *others = (self._reply_to(url, trace) for trace in traces)
        if all(reply == first for reply in others):
            return ObservedResponse(url, since, first)
        return ObservedResponse(url, since, first, tuple(others))

    def _trace_backends(self, url: str) -> list[RequestTrace]:
        traces = [self.trace(url)]
        # A route with weights can return to a backend before it has used all the others.
        has_weights = any(hop.kind == outcomes.ROUTE for hop in traces[0].hops)
        for attempt in range(1, MAX_BACKENDS):
            trace = self.trace(url, Turn(attempt))
            if trace.hops == traces[0].hops and not has_weights:
                break
            traces.append(trace)
        return traces

    def cycle_length(self) -> int:
        """Return after how many repetitions the requests so far get the same responses again."""
        return math.lcm(*self._cycle_lengths.values())

    def changes_after(self, instant: int) -> int | None:
        """Return the time of the first recorded response change after *instant*, or None."""
        return min((one.since for one in self._state.responses if one.since > instant), default=None)

    def refresh_network(self, now: int) -> bool:
        """Repeat all recorded requests and return whether any response changed."""
        latest = self._state.latest_replies
        # A process that was already running has had its turn at this instant, and its log may have been read.
        since = now + 1 if now > self._state.started_at else now
        # Snapshot requests have side effects and are never repeated.
        current = [self._observe(url, since) for url in latest if not url.startswith(SNAPSHOT)]
        # Record only changes, to bound memory use.
        changed = [response for response in current if response.replies != latest[response.url]]
        self._state.responses = (*self._state.responses, *changed)
        return bool(changed)

    def reply(self, url: str, attempt: int = 0) -> NetworkReply:
        """Return the current response for *url*. *attempt* selects among the backends of a Service or a route."""
        if url.startswith(KUBECTL):
            return self._run_kubectl(url)
        if url.startswith(REDIS_LIST):
            return self._run_redis_command(url)
        if url.startswith(SNAPSHOT):
            return call_etcd(self._context, self._pod, self._runtime, url)
        try:
            found = self.trace(url, Turn(attempt))
        # An invalid URL, such as one without a host.
        except ValueError:
            return NetworkReply(UNKNOWN)
        return self._reply_to(url, found)

    def _reply_to(self, url: str, found: RequestTrace) -> NetworkReply:
        if found.unknown is not None:
            return reply_of(found, self._servers)
        if found.reaches_api_server and url.startswith("http:"):
            return NetworkReply(OPEN, found.name, found.addresses, 400, _NOT_TLS)
        if found.reaches_api_server and url.startswith("https:"):
            reply = http_reply(url, read_only(self._context.handler))
            return reply._replace(name=found.name, addresses=found.addresses, has_cluster_certificate=True)
        return reply_of(found, self._servers)

    def _run_redis_command(self, url: str) -> NetworkReply:
        address, _, fragment = url.removeprefix(REDIS_LIST).partition("#")
        query = parse_qs(fragment)
        servers = self._context.engine.services.require(RedisServers)
        try:
            output, effects = servers.run_command(self._pod, address, "".join(query.get("password", ())), query["word"])
        except PermissionError as error:
            return NetworkReply(OPEN, code=401, page=str(error))
        except OSError as error:
            return NetworkReply(REFUSED, page=str(error))
        return NetworkReply(OPEN, page=output, effects=effects)

    def _run_kubectl(self, url: str) -> NetworkReply:
        context = self._context
        if context.run_kubectl is None or not self.trace(url).reaches_api_server:
            return NetworkReply(TIMED_OUT)
        command = json.loads(unquote(url.partition("#")[2]))
        return context.run_kubectl(command, read_only(context.handler), context.engine.now)

    def trace(self, url: str, turn: Turn | None = None) -> RequestTrace:
        """Send a request along the same path as `Cluster.request`. Raises ValueError for an invalid URL."""
        from k8scourse.kube.networking.request import Tracer

        if url.startswith(KUBECTL):
            url = f"tcp://{SERVICE_ADDRESS}:443"
        metadata = self._pod["metadata"]
        # The address may not be in the pod's status yet.
        sender = {**self._pod, "status": {**(self._pod.get("status") or {}), "podIP": self._runtime.ip}}
        return Tracer(
            self._informers,
            self._servers,
            f"{metadata['namespace']}/{metadata['name']}",
            url,
            network=self._context.network() if self._context.network else None,
            turn=turn,
            sender=sender,
        ).trace()


def connection_outcome(trace: RequestTrace) -> str:
    """Return the outcome of the `NetworkReply` to a traced request."""
    # A proxy responds with an error status if its backend fails.
    return OPEN if trace.code is not None else _OUTCOMES[trace.outcome]


def reply_of(found: RequestTrace, servers: ContainerServers) -> NetworkReply:
    """Return what the client of a traced request receives."""
    if found.unknown is not None:
        return NetworkReply(TIMED_OUT, found.name, found.addresses, unknown=found.unknown)
    if (response := found.response) is not None:
        headers = "".join(f"{name}: {value}\r\n" for name, value in response.headers)
        reply = NetworkReply(OPEN, found.name, found.addresses, response.status, response.body, headers)
        return reply._replace(alias=found.alias, is_from_application=True, effects=response.effects)
    outcome = connection_outcome(found)
    code, page, is_placeholder = found.code, "", False
    if found.is_assumed and found.server is not None and servers.is_exported(found.server[1]):
        # In the copy of a real cluster, people only ask whether a request arrives.
        code, page = _OK, f"(the request reached pod {found.server[0]['metadata']['name']}; {found.reason})\n"
    elif found.is_assumed:
        # A main process cannot stop for this, so it goes on as if the request had succeeded.
        code, page, is_placeholder = _OK, f"({found.reason})\n", True
    elif found.server is not None and code == _OK:
        page = servers.page(*found.server, found.path, host_name(found.server[0]))
        if not page and servers.is_declared(found.server[1]):
            page = f"{found.reason}\n"
    elif code in _HAS_ERROR_PAGE and code and (name := _nginx_name(found, servers)):
        page = _ERROR_PAGE.format(title=f"{code} {REASONS[code]}", server=name)
    elif outcome == OPEN and code is None and found.server is None:
        code, page, is_placeholder = _OK, f"(the response from {found.name} is not simulated)\n", True
    headers = f"Location: {found.location}\r\n" if found.location else _server_header(found, servers)
    if page and not is_placeholder and _nginx_name(found, servers):
        is_html = code != _OK or found.path.partition("?")[0].endswith(("/", ".html"))
        headers += "Content-Type: text/html\r\n" * is_html + f"Content-Length: {len(encode(page))}\r\n"
    reply = NetworkReply(outcome, found.name, found.addresses, code, page, headers, is_placeholder, alias=found.alias)
    if found.server is not None and not servers.is_declared(found.server[1]):
        reply = reply._replace(
            is_port_assumed=servers.ports(found.server[1], found.server[0]) is None, doubt=found.doubt
        )
    if found.server is not None and code is not None and not servers.speaks_http(found.server[1]):
        return reply._replace(missing=f"an HTTP request to {found.server[1]['image']}, which uses another protocol")
    if found.server is not None and "--requirepass" in " ".join(process_of(found.server[1], Image())):
        return reply._replace(needs_password=True)
    if found.server is not None and found.code is not None and servers.has_access_log(found.server[1]):
        return reply._replace(served_by=(found.server[0]["metadata"]["uid"], found.server[1]["name"], found.path))
    return reply


def _nginx_name(found: RequestTrace, servers: ContainerServers) -> str:
    """Return the name at the end of nginx's error pages, or "" if another program has responded."""
    if found.server is None:
        return "nginx" if any(hop.kind == outcomes.INGRESS for hop in found.hops) else ""
    if not servers.has_access_log(found.server[1]):
        return ""
    version = _NGINX_VERSION.match(found.server[1]["image"])
    return f"nginx/{version[1]}" if version else "nginx"


def _server_header(found: RequestTrace, servers: ContainerServers) -> str:
    """Return the Server header of nginx, if the image's tag gives the version and no proxy replaces the header."""
    is_proxied = any(hop.kind in (outcomes.INGRESS, outcomes.GATEWAY) for hop in found.hops)
    name = _nginx_name(found, servers)
    return f"Server: {name}\r\n" if "/" in name and not is_proxied else ""
