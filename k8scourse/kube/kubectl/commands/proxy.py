"""`kubectl proxy`: makes the API available as localhost to curl and wget in the simulated shell.

Source: staging/src/k8s.io/kubectl/pkg/cmd/proxy/proxy.go.
"""

from dataclasses import dataclass

from k8scourse.kube.apiserver.simulated_clients import http_reply
from k8scourse.kube.kubectl import streaming
from k8scourse.kube.kubectl.api import Api
from k8scourse.kube.kubectl.errors import KubectlError
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.shell.events import Events
from k8scourse.kube.shell.machine import NetworkReply

_FIRST_EPHEMERAL_PORT = 32768
_UNSUPPORTED_FLAGS = ("accept-hosts", "accept-paths", "api-prefix", "reject-methods", "reject-paths", "unix-socket")


@dataclass(frozen=True, slots=True)
class _Proxy:
    api: Api
    is_open: bool = True

    def ask(self, url: str, at: int = 0) -> NetworkReply:
        return http_reply(url, self.api.forward)


def run(session: Session) -> Events:
    """Serve requests with the user's credentials until the command is stopped. Raises KubectlError."""
    session.reject_flags(*_UNSUPPORTED_FLAGS, "www", "www-prefix")
    ports = session.console.ports
    port = session.flag("port") or max([_FIRST_EPHEMERAL_PORT - 1, *ports]) + 1
    address = f"{session.flag('address')}:{port}"
    if port in ports:
        raise KubectlError(f"listen tcp {address}: bind: address already in use")
    session.terminal.line(f"Starting to serve on {address}")
    if not session.console.can_be_stopped:
        session.console.notes.append("The proxy has ended. In a shell, add & to keep it running.")
        return
    ports[port] = _Proxy(session.api), port
    try:
        yield from streaming.watch(session, lambda: False)
    finally:
        ports.pop(port, None)
