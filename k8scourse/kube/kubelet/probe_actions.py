"""Runs the HTTP, TCP, gRPC and exec actions of probes and lifecycle hooks.

Sources: pkg/probe/{http,tcp,grpc,exec}, pkg/kubelet/prober/prober.go, pkg/kubelet/lifecycle/handlers.go
"""

from collections.abc import Mapping
from typing import Any, NamedTuple

from k8scourse.kube.component_helpers.http_messages import HttpRequest
from k8scourse.kube.images.listening import has_page, loopback_cause
from k8scourse.kube.kubelet import messages
from k8scourse.kube.kubelet.dependencies import SECOND, Dependencies
from k8scourse.kube.kubelet.environment import expand
from k8scourse.kube.kubelet.runtime import RUNNING, ContainerRuntime, PodRuntime, all_containers, container_id
from k8scourse.kube.machinery.duration import format_duration
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.networking import request_trace as outcomes
from k8scourse.kube.shell.paths import is_within
from k8scourse.simulation.journal import Reason

# ERROR means that the probe could not run. Unlike FAILURE, it does not count toward a threshold.
SUCCESS, FAILURE, ERROR = "success", "failure", "error"


class ProbeResult(NamedTuple):
    """The result of one probe attempt."""

    verdict: str
    text: str = ""
    changes_at: int | None = None
    """The earliest time (ns since the Unix epoch) at which the result may change on its own, or None."""
    status: int | None = None
    """The first HTTP status that the server sent, before any redirect."""
    why: Reason | None = None
    """Why an application has responded with an error."""


class _UnreachableError(Exception):
    """Raised, with Go's error message, if the connection fails."""


class Prober:
    """Runs probe and hook actions against containers."""

    def __init__(self, tools: Dependencies) -> None:
        self._tools = tools

    def run(
        self, pod: Object, container: Object, runtime: PodRuntime, state: ContainerRuntime, probe: Object
    ) -> ProbeResult:
        """Run *probe* (a Probe or lifecycle handler) against a running container."""
        if self._tools.processes.image(container).is_exported:
            return ProbeResult(SUCCESS)
        if probe.get("exec"):
            return self._exec(pod, container, runtime, state, probe)
        # A lifecycle hook has the same fields as a probe.
        action = probe.get("httpGet") or probe.get("tcpSocket") or probe.get("grpc") or {}
        port = resolve_port(action.get("port"), container)
        if port is None:
            return ProbeResult(ERROR, messages.BAD_PORT.format(port=action.get("port")))
        host = action.get("host") or runtime.ip
        # Changes on other hosts are not tracked, so the probe must run every period.
        volatile = self._tools.now if host != runtime.ip else None
        address = f"[{host}]:{port}" if ":" in host else f"{host}:{port}"
        try:
            listener = self._listener(pod, container, runtime, host, port)
        except _UnreachableError as failure:
            return ProbeResult(FAILURE, self._unreachable(probe, address, str(failure)), volatile)
        if probe.get("httpGet"):
            return self._http(pod if host == runtime.ip else None, action, address, listener, volatile)
        # No server in the catalog speaks gRPC. For other images, trust the manifest.
        image = self._tools.processes.image(listener)
        if (
            probe.get("grpc")
            and not image.listed
            and (image.listens or image.application or not _declares_listener(listener))
        ):
            return ProbeResult(FAILURE, self._unreachable(probe, address, ""), volatile)
        return ProbeResult(SUCCESS, "", volatile)

    def run_hook(
        self, pod: Object, container: Object, runtime: PodRuntime, state: ContainerRuntime, hook: Object
    ) -> tuple[int, bool]:
        """Run a lifecycle hook and keep the files that it writes. Return its duration (ns) and whether it succeeds."""
        if hook.get("sleep"):
            return hook["sleep"].get("seconds", 0) * SECOND, True
        processes = self._tools.processes
        command = (hook.get("exec") or {}).get("command")
        if processes.image(container).is_exported:
            return 0, True
        if command and processes.missing_program(pod, container, runtime, state, command) is None:
            result = processes.execute_and_persist(pod, container, runtime, state, command)
            if result is not None:
                return result.duration, result.code == 0
        return 0, self.run(pod, container, runtime, state, hook).verdict == SUCCESS

    def _http(
        self, pod: Object | None, action: Object, address: str, listener: Object, volatile: int | None
    ) -> ProbeResult:
        scheme = (action.get("scheme") or "HTTP").lower()
        path = action.get("path") or "/"
        url = f"{scheme}://{address}{path if path.startswith('/') else f'/{path}'}"
        image = self._tools.processes.image(listener)
        # The port is open but does not serve HTTP.
        if not image.http:
            return ProbeResult(FAILURE, messages.GET.format(url=url, error=messages.NO_HTTP), volatile)
        if scheme == "https" and (image.pages is not None or image.application is not None):
            return ProbeResult(FAILURE, messages.GET.format(url=url, error=messages.NO_HTTPS), volatile)
        if pod is not None and (result := self._ask_application(pod, listener, action)) is not None:
            return result
        # 404 is a failure: everything from 200 to 399 is a success.
        # A file in a volume can appear or disappear at any time.
        is_mounted = any(is_within(mount["mountPath"], image.root) for mount in listener.get("volumeMounts") or ())
        code = first = self._tools.processes.servers.status(listener, path, pod)
        # The kubelet follows a redirect to the same host.
        if code == 301:
            code = self._tools.processes.servers.status(listener, f"{path}/", pod)
        if is_mounted and (code != 200 or not has_page(listener, path, self._tools.images)):
            volatile = self._tools.now
        if code != 200:
            return ProbeResult(FAILURE, messages.HTTP_CODE.format(code=code), volatile, first)
        return ProbeResult(SUCCESS, "", volatile, first)

    def _ask_application(self, pod: Object, listener: Object, action: Object) -> ProbeResult | None:
        """Return the result of an HTTP probe of an application, or None if the container runs none."""
        processes = self._tools.processes
        path = "/" + (action.get("path") or "").partition("?")[0].removeprefix("/")
        headers = tuple((header["name"].lower(), header.get("value", "")) for header in action.get("httpHeaders") or ())
        response = processes.respond(pod, listener, HttpRequest("GET", path, headers))
        if response is None:
            return None
        processes.applications.apply(response.effects)
        changes_at = None if response.is_constant else self._tools.now
        if response.status >= 400:
            return ProbeResult(FAILURE, messages.HTTP_CODE.format(code=response.status), changes_at, why=response.why)
        return ProbeResult(SUCCESS, "", changes_at)

    def _unreachable(self, probe: Object, address: str, error: str) -> str:
        if probe.get("grpc"):
            timeout = format_duration(probe.get("timeoutSeconds", 1) * SECOND)
            return messages.GRPC_TIMEOUT.format(address=address, timeout=timeout)
        # TCP probes report the raw error, and HTTP probes add the URL.
        if not probe.get("httpGet"):
            return error
        action = probe["httpGet"]
        path = action.get("path") or "/"
        scheme = (action.get("scheme") or "HTTP").lower()
        url = f"{scheme}://{address}{path if path.startswith('/') else f'/{path}'}"
        # The HTTP client times out before the connection does, with its own message.
        return messages.GET.format(url=url, error=messages.HTTP_TIMEOUT if error.endswith("timeout") else error)

    def _listener(self, pod: Object, container: Object, runtime: PodRuntime, host: str, port: int) -> Object:
        """Return the container listening on *host* and *port*. Raises _UnreachableError."""
        address = f"{host}:{port}"
        if host in (runtime.ip, "localhost", "127.0.0.1"):
            # Probes come from the node: localhost is the node's, unless the pod shares its network.
            local = host == runtime.ip or pod["spec"].get("hostNetwork")
            others = [other for other in all_containers(pod) if other is not container]
            # Containers in a pod share their ports. Try the probed container first.
            for candidate in (container, *others) if local else ():
                state = runtime.containers.get(candidate["name"])
                running = state is not None and state.state == RUNNING
                is_exposed = host != runtime.ip or not loopback_cause(candidate, self._tools.images, port)
                ports = self._tools.processes.servers.ports(candidate, pod)
                if running and is_exposed and (ports is None or port in ports):
                    return candidate
            raise _UnreachableError(messages.REFUSED.format(address=address))
        from k8scourse.kube.networking.policies.network import network_of
        from k8scourse.kube.networking.request import Tracer

        tools = self._tools
        network = network_of(tools.informers, tools.network_policy)
        url = f"tcp://[{host}]:{port}" if ":" in host else f"tcp://{address}"
        try:
            found = Tracer(
                tools.informers, tools.processes.servers, f"node/{runtime.node}", url, network=network
            ).trace()
        # The host is malformed, or the Node has been deleted.
        except ValueError, ApiError:
            raise _UnreachableError(messages.DIAL_TIMEOUT.format(address=address)) from None
        if found.server is not None:
            return found.server[1]
        refused = found.outcome in (outcomes.REFUSED, outcomes.NO_ENDPOINTS)
        raise _UnreachableError((messages.REFUSED if refused else messages.DIAL_TIMEOUT).format(address=address))

    def _exec(
        self, pod: Object, container: Object, runtime: PodRuntime, state: ContainerRuntime, probe: Object
    ) -> ProbeResult:
        processes = self._tools.processes
        # Expand only literal values, to avoid resolving the whole environment.
        static = {item["name"]: item["value"] for item in container.get("env") or () if item.get("value")}
        command = [expand(word, static) for word in probe["exec"].get("command") or ()]
        if not command:
            return ProbeResult(SUCCESS)
        missing = processes.missing_program(pod, container, runtime, state, command)
        if missing is not None:
            uid = container_id(pod["metadata"]["uid"], f"{container['name']}/exec", state.serial)
            text = messages.EXEC_ERROR.format(id=uid.rpartition("/")[2], error=missing)
            return ProbeResult(ERROR, f"rpc error: code = Unknown desc = {text}: unknown")
        changes_at = processes.files_change_at(pod, container, runtime, state)
        # An unknown command succeeds; see docs/fidelity.md.
        result = processes.execute(pod, container, runtime, state, command)
        if result is None:
            return ProbeResult(SUCCESS, "", changes_at)
        if result.changes_files:
            processes.execute_and_persist(pod, container, runtime, state, command)
        changes_at = self._tools.now if result.uses_network or result.reads_clock else changes_at
        limit = probe.get("timeoutSeconds", 0) * SECOND
        # Since 1.20 a command that takes too long fails (ExecProbeTimeout).
        if limit and result.duration > limit:
            text = messages.COMMAND_TIMEOUT.format(command=" ".join(command), timeout=format_duration(limit))
            return ProbeResult(FAILURE, text, changes_at)
        return ProbeResult(SUCCESS if result.code == 0 else FAILURE, result.text, changes_at)


def _declares_listener(container: Object) -> bool:
    """Return whether the container spec implies a listener by declaring ports or probes."""
    return bool(container.get("ports") or container.get("livenessProbe") or container.get("readinessProbe"))


def resolve_port(port: int | str | None, container: Mapping[str, Any]) -> int | None:
    """Resolve a numeric or named port of *container*, or return None."""
    # Named ports are looked up in the container that has the probe.
    if port is None or isinstance(port, int):
        return port
    for declared in container.get("ports") or ():
        if declared.get("name") == port:
            return declared["containerPort"]
    return int(port) if port.isdigit() else None
