"""The request logs of applications and of nginx, whose format is that of the official image's nginx.conf.

A request from a terminal or an exec command is stored when it is sent. Those from probes and from the main processes
of containers are computed when the log is read.
"""

from bisect import bisect_right
from collections.abc import Iterator
from http import HTTPStatus
from operator import itemgetter
from typing import TYPE_CHECKING
from urllib.parse import parse_qsl, urlsplit

from k8scourse.kube.client.component import ComponentContext
from k8scourse.kube.kubelet.addresses import host_ip
from k8scourse.kube.kubelet.mounted_programs import comes_from_volume
from k8scourse.kube.kubelet.pod_network import reply_of
from k8scourse.kube.kubelet.runtime import RUNNING, ContainerRuntime, PodRuntime, Target, all_containers
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.timestamps import format_time
from k8scourse.kube.machinery.version import GIT_VERSION
from k8scourse.kube.networking.request_trace import REACHED, RequestTrace
from k8scourse.kube.shell.filesystem import encode
from k8scourse.kube.shell.machine import SECOND, NetworkReply

if TYPE_CHECKING:
    from k8scourse.kube.kubelet.processes import Processes

_LOG_FILE = "/var/log/nginx/access.log"
_ERROR_FILE = "/var/log/nginx/error.log"
"""A link to the container's output, unless a volume hides it."""
_MONTHS = ("Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec")
_MAX_STORED = 1000
_MAX_PROBES = 10_000
_PROBE_AGENT = f"kube-probe/{GIT_VERSION[1:].rpartition('.')[0]}"


class AccessLogs:
    """The access logs of all containers."""

    def __init__(self, processes: Processes, context: ComponentContext) -> None:
        self._processes = processes
        self._context = context

    def add(self, url: str, reply: NetworkReply, client: str) -> None:
        """Log a request from the address *client*, if the server that sent *reply* keeps a log."""
        now = self._context.engine.now
        for pod, container, runtime, state in self._servers({reply.served_by[:2]} if reply.served_by else set()):
            lines = _format(url, reply, client, self._processes.image(container).root, now)
            if comes_from_volume(container, [_LOG_FILE]):
                self._processes.append(pod, container, runtime, _LOG_FILE, lines[-1])
                if lines[:-1]:
                    self._processes.append(pod, container, runtime, _ERROR_FILE, lines[0])
            else:
                state.add_log_lines(now, lines)

    def open_files(self, pod: Object, container: Object, runtime: PodRuntime) -> None:
        """Create the log files of a starting server, if a volume hides the image's links to stdout and stderr."""
        is_server = self._processes.image(container).has_access_log and not container.get("command")
        for path in (_LOG_FILE, _ERROR_FILE):
            if is_server and comes_from_volume(container, [path]):
                self._processes.append(pod, container, runtime, path, "")

    def client_exits(self, pod: Object, container: Object, runtime: PodRuntime, state: ContainerRuntime) -> None:
        """Keep what is needed to compute a process's requests after it has exited."""
        for *_, server in self._servers(_logging_servers(state)):
            client = (pod, container, runtime.copy(), self._context.engine.now)
            server.past_clients = (*server.past_clients, client)[-_MAX_STORED:]

    def lines(
        self, pod: Object, container: Object, runtime: PodRuntime, state: ContainerRuntime, end: int
    ) -> Iterator[tuple[int, str]]:
        """Yield the time and text of each line that a server has logged up to *end*, in no particular order."""
        image = self._processes.image(container)
        if not (image.has_access_log or state.launch) or comes_from_volume(container, [_LOG_FILE]):
            return
        name = (pod["metadata"]["uid"], container["name"])
        running = [(*target[:3], end) for target in self._running()]
        for client_pod, client, client_runtime, until in (*state.past_clients, *running):
            client_state = client_runtime.containers[client["name"]]
            if name not in _logging_servers(client_state):
                continue
            for url, time, reply, _ in self._processes.requests(
                client_pod, client, client_runtime, client_state, until
            ):
                if reply.served_by and reply.served_by[:2] == name:
                    yield from ((time, line) for line in _format(url, reply, client_runtime.ip, image.root, time))
                for effect in reply.effects:
                    if (effect.uid, effect.container) == name:
                        yield time, effect.text
        if image.has_access_log:
            yield from self._probe_lines(pod, container, runtime, state, end)

    def _probe_lines(
        self, pod: Object, container: Object, runtime: PodRuntime, state: ContainerRuntime, end: int
    ) -> Iterator[tuple[int, str]]:
        """Yield the lines for the container's HTTP probes, except for successes that are only assumed."""
        servers, root = self._processes.servers, self._processes.image(container).root
        client = host_ip(self._context.informers.get("nodes", runtime.node))
        named_ports = {port.get("name"): port["containerPort"] for port in container.get("ports") or ()}
        for kind, run in (state.probes or {}).items() if state.state == RUNNING else state.stopped_probes:
            probe = container[f"{kind.lower()}Probe"]
            action = probe.get("httpGet") or {}
            port = named_ports.get(action.get("port"), action.get("port"))
            if not run.statuses or port not in (servers.ports(container) or (port,)):
                continue
            path = action.get("path") or "/"
            replies = {
                code: reply_of(RequestTrace("", "", REACHED, "", (), code, (pod, container), path), servers)
                for code in dict.fromkeys(code for _, code in run.statuses)
            }
            is_known = servers.is_simulated(pod, container, path) and not servers.is_configuration_assumed(container)
            url = f"http://{runtime.ip}:{port}{path}#agent={_PROBE_AGENT}"
            # A startup probe ends with its first success.
            last = run.first if kind == "Startup" and state.started else end
            for time in range(run.first, last + 1, probe.get("periodSeconds", 10) * SECOND)[:_MAX_PROBES]:
                _, code = run.statuses[max(bisect_right(run.statuses, time, key=itemgetter(0)) - 1, 0)]
                if is_known or code != HTTPStatus.OK:
                    yield from ((time, line) for line in _format(url, replies[code], client, root, time))

    def _running(self) -> Iterator[Target]:
        for (namespace, name), runtime in self._processes.pods.items():
            pod = self._context.informers.get("pods", name, namespace)
            for container in all_containers(pod) if pod is not None else ():
                state = runtime.containers.get(container["name"])
                if pod is not None and state is not None and state.state == RUNNING:
                    yield pod, container, runtime, state

    def _servers(self, names: set[tuple[str, str]]) -> list[Target]:
        """Return the running containers with these Pod UIDs and names."""
        if not names:
            return []
        return [target for target in self._running() if (target[2].uid, target[1]["name"]) in names]


def _logging_servers(client: ContainerRuntime) -> set[tuple[str, str]]:
    """Return the Pod UID and container name of each server that may have logged a client's requests."""
    names: set[tuple[str, str]] = set()
    for response in client.responses:
        for reply in response.replies:
            names.update((effect.uid, effect.container) for effect in reply.effects)
            if reply.served_by:
                names.add(reply.served_by[:2])
    return names


def _format(url: str, reply: NetworkReply, client: str, root: str, now: int) -> list[str]:
    """Return the error line, if a file below the document *root* cannot be served, and the access line."""
    parts = urlsplit(url)
    path = reply.served_by[2] if reply.served_by else parts.path
    details = dict(parse_qsl(parts.fragment))
    method = details.get("method", "GET")
    request = f"{method} {path}{parts.query and f'?{parts.query}'} HTTP/1.1"
    date, _, time = format_time(now).removesuffix("Z").partition("T")
    year, month, day = date.split("-")
    size = 0 if method == "HEAD" else len(encode(reply.page))
    client = "127.0.0.1" if parts.hostname in ("localhost", "127.0.0.1") else client
    stamp = f"{day}/{_MONTHS[int(month) - 1]}/{year}:{time} +0000"
    access = f'{client} - - [{stamp}] "{request}" {reply.code} {size} "-" "{details.get("agent", "-")}" "-"\n'
    if reply.code == 404:
        cause = f'open() "{root}{path}" failed (2: No such file or directory)'
    elif reply.code == 403 and path.endswith("/"):
        cause = f'directory index of "{root}{path}" is forbidden'
    elif reply.code == 403:
        cause = f'open() "{root}{path}" failed (13: Permission denied)'
    else:
        return [access]
    error = (
        f"{year}/{month}/{day} {time} [error] 7#7: *1 {cause}, client: {client}, server: localhost, "
        f'request: "{request}", host: "{parts.netloc}"\n'
    )
    return [error, access]
