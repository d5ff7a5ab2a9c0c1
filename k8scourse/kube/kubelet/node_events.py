"""Records kubelet events as the user of the node on which they occur."""

from k8scourse.kube.client.client import Client
from k8scourse.kube.client.events import EventRecorder
from k8scourse.simulation.engine import Engine


class NodeEventRecorder(EventRecorder):
    """The event recorder of all kubelets. Its base client's user is the prefix system:node:."""

    __slots__ = ("_clients",)

    def __init__(self, client: Client, engine: Engine, component: str, host: str = "") -> None:
        super().__init__(client, engine, component, host)
        # One client per node, created on first use.
        self._clients: dict[str, Client] = {}

    def client_of(self, host: str) -> Client:
        """Return the API client of the kubelet on *host*."""
        # The base class uses a single client for all hosts.
        client = self._clients.get(host)
        if client is None:
            client = self._clients[host] = self._client.acting_as(f"{self._client.user}{host}")
        return client
