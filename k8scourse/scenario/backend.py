"""The interface between the scenario runner and a cluster."""

from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, Any, NamedTuple, Protocol

from k8scourse.errors import K8sCourseError
from k8scourse.scenario.response import ActionResponse
from k8scourse.simulation.journal import Reason

if TYPE_CHECKING:
    from k8scourse.kube.etcd.raft.invariants import CheckedGroup
    from k8scourse.kube.etcd.service import Etcd
    from k8scourse.kube.images.builder.image_builder import ImageBuilder
    from k8scourse.kube.images.image import Image


class KindNotServedError(K8sCourseError, ValueError):
    """The cluster does not serve the requested kind."""


class DnsResult(NamedTuple):
    """A DNS result: the addresses, the CNAME target and the namespace of the matching Service."""

    addresses: tuple[str, ...]
    alias: str
    service_namespace: str


class ConnectionResult(NamedTuple):
    """Whether a new connection is allowed. None means that it depends on the Service endpoint."""

    allowed: bool | None
    why: str
    policy: Mapping[str, Any] | None = None
    """The NetworkPolicy that decides, if a single one does."""
    reason: Reason | None = None
    """Why the policies deny it."""

    def __str__(self) -> str:
        return self.why


class Backend(Protocol):
    """The cluster operations that scenarios use. Times are in nanoseconds; every call settles before returning."""

    @property
    def now(self) -> int:
        """The virtual time, since the Unix epoch."""
        ...

    @property
    def etcd(self) -> Etcd:
        """The client interface of the cluster's etcd."""
        ...

    @property
    def image_builder(self) -> ImageBuilder:
        """The image builder."""
        ...

    def trial(self, images: Mapping[str, Image]) -> Backend:
        """Return a new single-node backend whose pods can run *images*."""
        ...

    @property
    def raft(self) -> CheckedGroup | None:
        """The scenario's Raft group, if it defines one."""
        ...

    def load_fixture(self, obj: Mapping[str, Any]) -> ActionResponse:
        """Create or replace a ``given`` object as the superuser, preserving its status."""
        ...

    def shell(self, script: str) -> ActionResponse:
        """Run a script in the simulated shell."""
        ...

    def kubectl(
        self, command: str, *, stdin: str | None = None, user: str | None = None, groups: Sequence[str] = ()
    ) -> ActionResponse:
        """Run a kubectl command line as *user* (default: the superuser)."""
        ...

    def request(
        self,
        method: str,
        url: str,
        *,
        body: Any = None,
        content_type: str | None = None,
        user: str | None = None,
        groups: Sequence[str] = (),
        headers: Mapping[str, str] | None = None,
    ) -> ActionResponse:
        """Send a request to the API server. *url* is the path and query.

        Header names are lowercase, and multiple values are separated by newlines.
        """
        ...

    def try_request(
        self,
        method: str,
        url: str,
        *,
        user: str | None = None,
        groups: Sequence[str] = (),
        headers: Mapping[str, str] | None = None,
    ) -> ActionResponse:
        """Send a request like `request`, without persisting any changes."""
        ...

    def watch(self, url: str, duration: int, *, user: str | None = None, groups: Sequence[str] = ()) -> ActionResponse:
        """Collect watch events while advancing time by *duration*."""
        ...

    def run(self, duration: int) -> None:
        """Advance time by *duration*."""
        ...

    def settle(self) -> None:
        """Run all pending work without advancing time."""
        ...

    def url(
        self,
        kind: str,
        api_version: str | None = None,
        *,
        namespace: str | None = None,
        name: str | None = None,
        subresource: str | None = None,
    ) -> str:
        """Return the path of a collection, object or subresource. Cluster-scoped kinds ignore *namespace*.

        Raises:
            KindNotServedError: If the kind is not served.
        """
        ...

    def resource_word(self, kind: str, api_version: str | None = None) -> str:
        """Return the fully qualified resource name for kubectl. Raises KindNotServedError."""
        ...

    def argv(self, pod: Mapping[str, Any], container: str) -> list[str]:
        """Return a container's command line, or an empty list if it runs the image's default command."""
        ...

    def replicas(self, kind: str, namespace: str, name: str, api_version: str | None = None) -> list[tuple[int, int]]:
        """Return the history of an object's spec.replicas as (time, value) pairs."""
        ...

    def measure(self, entry: Mapping[str, Any]) -> None:
        """Set a metric. *entry* has the format of `metrics` in the cluster configuration."""
        ...

    def score(self, pod: str, namespace: str, node: str, plugin: str) -> int | None:
        """Return the normalized, weighted score that a plugin assigned to a node when the pod was scheduled."""
        ...

    def route(self, url: str) -> str | None:
        """Return the Service to which Ingresses route a URL, or None. Raises ValueError for an invalid URL."""
        ...

    def resolve(self, namespace: str, host: str) -> DnsResult:
        """Resolve *host* as a pod in *namespace* would."""
        ...

    def connect(self, source: str, target: str, port: int, protocol: str) -> ConnectionResult:
        """Check whether network policies allow a new connection, whether or not anything listens."""
        ...

    def why(self, kind: str, namespace: str, name: str) -> str:
        """Describe the recorded decisions about an object, or return "" if there are none."""
        ...
