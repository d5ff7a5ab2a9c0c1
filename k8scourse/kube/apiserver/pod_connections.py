"""The pod subresources that the API server proxies to the kubelet: log, exec, attach and portforward.

Source: pkg/registry/core/pod/strategy.go LogLocation, ExecLocation, validateContainer; pkg/registry/core/pod/rest
"""

from collections.abc import Mapping, Sequence
from typing import Any, Protocol

from k8scourse.kube.apiserver.request_context import RequestContext
from k8scourse.kube.machinery import field, status
from k8scourse.kube.machinery.field import FieldError
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.unknown import Unknown
from k8scourse.kube.shell.events import Process
from k8scourse.kube.shell.machine import NetworkReply

HandlerResult = tuple[int, Any]

_CONTAINER_FIELDS = ("initContainers", "containers", "ephemeralContainers")


# The newline ensures that no HTTP client can send this value in a header.
STREAM = "application/x-k8scourse-stream\n"
"""Clients in this process accept this media type to receive a Connection, in place of a protocol upgrade."""


class Log(str):
    """A container's log. Only a client in this process sees its `notes`, which say what it lacks."""

    notes: Sequence[str] = ()
    has_requests: bool = False
    """Whether the container has sent requests."""
    unknown: Unknown | None = None
    """Why the copy of a real cluster cannot know the result of one of them."""


class PortTarget(Protocol):
    """What answers the requests to a local port of the simulated shell."""

    @property
    def is_open(self) -> bool: ...

    def ask(self, url: str, at: int = 0) -> NetworkReply: ...


class Connection(PortTarget, Protocol):
    """A connection to a container; see kubelet/streaming.py."""

    def take_notes(self) -> Sequence[str]: ...

    @property
    def missing(self) -> str: ...

    @property
    def unknown(self) -> Unknown | None: ...

    def execute(self, command: Sequence[str], stdin: str = "", *, terminal: bool = False) -> Process: ...

    def attach(self, stdin: str | None = None, *, terminal: bool = False) -> Process: ...

    def follow(self, options: Mapping[str, str]) -> Process: ...


class NodeAgent(Protocol):
    """The kubelet interface that the API server uses.

    The component is looked up by name because apiserver must not import kubelet.
    """

    def log(self, pod: Object, container: str, query: Mapping[str, str]) -> str:
        """Return a container's log."""
        ...

    def connect(self, pod: Object, container: str, command: Sequence[str] = ()) -> Connection:
        """Open a connection to a running container that can start *command*. Raises ApiError."""
        ...

    def execute(self, pod: Object, container: str, command: Sequence[str]) -> Object:
        """Run a command in a container and return stdout, stderr, and exitCode."""
        ...


def log(call: RequestContext) -> HandlerResult:
    """Handle GET pods/log. Raises ApiError."""
    if call.info.verb != "get":
        raise status.method_not_supported("pods/log", call.info.verb)
    _validate_log_options(call.info.name, call.request.query)
    # Invalid options are reported even if the pod does not exist.
    pod = call.server.read(call.resource, call.namespace, call.info.name)
    container = _container(pod, call.request.query.get("container", ""))
    # `kubectl logs` on an unscheduled pod succeeds and prints nothing.
    if not pod["spec"].get("nodeName"):
        return 200, ""
    if call.request.accept == STREAM:
        return 200, _agent(call).connect(pod, container)
    return 200, _agent(call).log(pod, container, call.request.query)


def exec_(call: RequestContext) -> HandlerResult:
    """Handle POST pods/exec. Raises ApiError.

    The body is a PodExecOptions object. A real server reads the options from the query and opens streams.
    """
    # GET comes from WebSockets, POST from everything else.
    if call.info.verb not in ("create", "get"):
        raise status.method_not_supported("pods/exec", call.info.verb)
    options = call.request.body if isinstance(call.request.body, dict) else dict(call.request.query)
    # A single-word command in the query arrives as a string.
    command = options.get("command") or []
    command = [command] if isinstance(command, str) else list(command)
    if not command:
        raise status.bad_request("you must specify at least 1 command for the container")
    pod = call.server.read(call.resource, call.namespace, call.info.name)
    container = _container(pod, options.get("container") or "")
    if not pod["spec"].get("nodeName"):
        raise status.bad_request(f"pod {pod['metadata']['name']} does not have a host assigned")
    if call.request.accept == STREAM:
        return 200, _agent(call).connect(pod, container, command)
    return 200, _agent(call).execute(pod, container, command)


def connect(call: RequestContext) -> HandlerResult:
    """Handle pods/attach and pods/portforward. Raises ApiError."""
    if call.info.verb not in ("create", "get"):
        raise status.method_not_supported(f"pods/{call.info.subresource}", call.info.verb)
    if call.request.accept != STREAM:
        raise status.not_simulated(f"pods/{call.info.subresource} over SPDY")
    pod = call.server.read(call.resource, call.namespace, call.info.name)
    default = pod["spec"]["containers"][0]["name"] if call.info.subresource == "portforward" else ""
    return 200, _agent(call).connect(pod, _container(pod, call.request.query.get("container") or default))


def _validate_log_options(name: str, query: Mapping[str, str]) -> None:
    """Check the options of a log request; raises ApiError 422 (validation.go ValidatePodLogOptions)."""
    errors: list[FieldError] = []
    tail, limit, since = (_number(query, key) for key in ("tailLines", "limitBytes", "sinceSeconds"))
    if tail is not None and tail < 0:
        errors.append(field.invalid("tailLines", tail, "must be greater than or equal to 0"))
    if limit is not None and limit < 1:
        errors.append(field.invalid("limitBytes", limit, "must be greater than 0"))
    if since is not None and query.get("sinceTime"):
        errors.append(field.forbidden("", "at most one of `sinceTime` or `sinceSeconds` may be specified"))
    elif since is not None and since < 1:
        errors.append(field.invalid("sinceSeconds", since, "must be greater than 0"))
    if errors:
        raise status.invalid("PodLogOptions", name, errors)


def _number(query: Mapping[str, str], key: str) -> int | None:
    """Parse an integer query parameter. Raises ApiError 400 with Go's message if it is invalid."""
    text = query.get(key)
    if not text:
        return None
    try:
        return int(text)
    except ValueError:
        raise status.bad_request(f'strconv.ParseInt: parsing "{text}": invalid syntax') from None


def _agent(call: RequestContext) -> NodeAgent:
    agent = call.server.engine.services.find(NodeAgent)
    if agent is None:
        raise status.not_simulated("logs and exec in a cluster without kubelets")
    return agent


def _container(pod: Object, name: str) -> str:
    """Resolve the container name. Raises ApiError 400 if it is unknown, or omitted for a multi-container pod."""
    spec, pod_name = pod["spec"], pod["metadata"]["name"]
    # All kinds of containers, in the order in which the message names them.
    names = [container["name"] for field in _CONTAINER_FIELDS for container in spec.get(field) or ()]
    if name:
        if name not in names:
            raise status.bad_request(f"container {name} is not valid for pod {pod_name}")
        return name
    # Default to the only regular container, ignoring sidecars and init containers.
    if len(spec["containers"]) == 1:
        return spec["containers"][0]["name"]
    text = f"a container name must be specified for pod {pod_name}, choose one of: [{' '.join(names)}]"
    raise status.bad_request(text)
