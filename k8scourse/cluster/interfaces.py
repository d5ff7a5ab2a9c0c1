"""What the layers above `cluster` may use: `Cluster.view` to read, and `Cluster.control` to drive the simulation.

Objects that are read here are shared with the store and must not be modified. Times and durations are in nanoseconds.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import TYPE_CHECKING, Any, Protocol, TypeVar

if TYPE_CHECKING:
    from k8scourse.cluster.config import ClusterConfig, VisitorsConfig
    from k8scourse.cluster.export.caveats import Caveats
    from k8scourse.cluster.export.coverage import Coverage
    from k8scourse.cluster.origins import Origins, Reference
    from k8scourse.cluster.visitors import Visit, Visitors
    from k8scourse.kube.apiserver.authorization.authorizer import Authorizer
    from k8scourse.kube.apiserver.authorization.policy import Policy
    from k8scourse.kube.apiserver.authorization.rbac import AccessCheck
    from k8scourse.kube.apiserver.request import Request, Response
    from k8scourse.kube.apiserver.storage import Listener
    from k8scourse.kube.client.component import Component
    from k8scourse.kube.client.informers import Informers
    from k8scourse.kube.client.watches import Watch
    from k8scourse.kube.component_helpers.turns import Turn
    from k8scourse.kube.control_plane_state import ControlPlaneState
    from k8scourse.kube.etcd.raft.group import Group
    from k8scourse.kube.etcd.raft.invariants import CheckedGroup
    from k8scourse.kube.etcd.store import Store
    from k8scourse.kube.images.builder.image_builder import ImageBuilder
    from k8scourse.kube.images.listening import ContainerServers
    from k8scourse.kube.kinds.registry import Registry
    from k8scourse.kube.kinds.schemas import Schemas
    from k8scourse.kube.kubectl.kube_config import KubeConfig
    from k8scourse.kube.machinery.objects import Object
    from k8scourse.kube.machinery.yaml import Document
    from k8scourse.kube.networking.policies.network import ClusterNetwork
    from k8scourse.kube.networking.request_trace import RequestTrace
    from k8scourse.kube.scheduler.replay import Scheduling
    from k8scourse.simulation.journal import DecisionJournal, Reason
    from k8scourse.simulation.locking import YieldingLock
    from k8scourse.simulation.state_log import StateLog

ComponentT = TypeVar("ComponentT", bound="Component")


class ClusterView(Protocol):
    """Reads a cluster without API requests, so it also works while the API server is down."""

    @property
    def config(self) -> ClusterConfig:
        """The configuration with which the cluster was created."""
        ...

    @property
    def caveats(self) -> Caveats | None:
        """The notes about what a copy of a real cluster assumes. None for any other cluster."""
        ...

    @property
    def coverage(self) -> Coverage | None:
        """What the export of a copy shows, and what it leaves unknown. None for any other cluster."""
        ...

    @property
    def informers(self) -> Informers:
        """The current objects, with indexes."""
        ...

    @property
    def store(self) -> Store:
        """Every object at every kept revision."""
        ...

    @property
    def journal(self) -> DecisionJournal:
        """The decisions of all components, with their reasons."""
        ...

    @property
    def origins(self) -> Origins:
        """The manifest that each object came from."""
        ...

    @property
    def registry(self) -> Registry:
        """The resources that the cluster serves."""
        ...

    @property
    def schemas(self) -> Schemas:
        """The schema of every kind."""
        ...

    @property
    def policy(self) -> Policy:
        """An immutable index of the current roles and bindings."""
        ...

    @property
    def access_checks(self) -> tuple[AccessCheck, ...]:
        """The authorizer's latest decisions about clients other than administrators."""
        ...

    @property
    def authorizer(self) -> Authorizer:
        """The API server's authorizer."""
        ...

    @property
    def network(self) -> ClusterNetwork:
        """An immutable index of the current Pods and NetworkPolicies."""
        ...

    @property
    def servers(self) -> ContainerServers:
        """The ports that containers open, and what they serve."""
        ...

    @property
    def api_problem(self) -> str:
        """Why no API server is running, or an empty string."""
        ...

    @property
    def control_plane_state(self) -> ControlPlaneState:
        """Which parts of the control plane run."""
        ...

    @property
    def control_plane_states(self) -> StateLog[ControlPlaneState]:
        """Which parts of the control plane ran at earlier moments."""
        ...

    @property
    def etcd_obstacle(self) -> Reason | None:
        """Why etcd refuses the API server's writes, or None."""
        ...

    @property
    def watches(self) -> Iterable[Watch]:
        """The active watches from `Cluster.watch`."""
        ...

    @property
    def raft(self) -> CheckedGroup | None:
        """The Raft group that is stepped by hand, if the configuration has one."""
        ...

    @property
    def consensus(self) -> Group | None:
        """The configured Raft group, or else that of etcd if it has several members."""
        ...

    @property
    def side_state(self) -> object:
        """A value that differs after a change outside the store: to images, Raft, etcd, any disk, or the kubeconfig."""
        ...

    @property
    def has_built_images(self) -> bool:
        """Whether images were built for this cluster."""
        ...

    @property
    def images_revision(self) -> int:
        """A number that every image build increments."""
        ...

    @property
    def steps(self) -> int:
        """The number of simulation steps so far."""
        ...

    @property
    def work_factor(self) -> int:
        """The multiple of the usual limits on steps that the size of a copy calls for. It is 1 for other clusters."""
        ...

    @property
    def components(self) -> Sequence[Component]:
        """Everything that runs in the cluster, addons included."""
        ...

    @property
    def current_component(self) -> str:
        """The name of the component that is running, or an empty string during an external request."""
        ...

    @property
    def lock(self) -> YieldingLock:
        """Hold it to get consistent results while other threads use the cluster."""
        ...

    def component(self, kind: type[ComponentT]) -> ComponentT:
        """Return the component of the class *kind*. Raises KeyError if it does not run."""
        ...

    def find_component(self, kind: type[ComponentT]) -> ComponentT | None:
        """Return the component of the class *kind*, or None if it does not run."""
        ...

    def time_of(self, revision: int) -> int:
        """Return when *revision* was written."""
        ...

    def author_of(self, revision: int) -> str:
        """Return the component that wrote *revision*, or an empty string for a client."""
        ...

    def trace(self, url: str, source: str = "", attempt: int | Turn = 0) -> RequestTrace:
        """Trace a request without any effect, by default from a client in the cluster that is no Pod."""
        ...

    def reason_of(self, revision: int) -> Reason | None:
        """Return the reason that was passed with the write of *revision*, if any."""
        ...

    @property
    def initial_revision(self) -> int:
        """The revision at which the new cluster was ready, with its nodes and addons."""
        ...

    @property
    def visitors(self) -> Visitors | None:
        """The counts of the visitors' requests, if the configuration has visitors."""
        ...

    def visits(self, time: int) -> list[Visit]:
        """Return the results of a few of the visitors' requests at *time*."""
        ...

    def trace_visit(self, path: str, attempt: int) -> RequestTrace | None:
        """Trace a visitor's request for another path, or return None if there are no visitors."""
        ...

    def scheduling(self, pod: str, *, namespace: str = ...) -> Scheduling:
        """Replay a Pod's last scheduling cycle. Raises LookupError if there is none."""
        ...


class ClusterControl(Protocol):
    """Changes a cluster at a lower level than the methods of `Cluster`. It also serves as kubectl's clock."""

    @property
    def work_factor(self) -> int:
        """The multiple of the usual limits on steps that the cluster's size calls for."""
        ...

    @property
    def now(self) -> int:
        """The virtual time since the Unix epoch."""
        ...

    @property
    def revision(self) -> int:
        """A number that changes with every write to the cluster."""
        ...

    @property
    def steps(self) -> int:
        """The number of simulation steps so far."""
        ...

    @property
    def image_builder(self) -> ImageBuilder:
        """The image builder, created on first use."""
        ...

    @property
    def impersonations(self) -> dict[str, int]:
        """The impersonation mode that each user last used, which the API server tries first."""
        ...

    def handle(self, request: Request) -> Response:
        """Handle an API request and settle."""
        ...

    def settle(self) -> None:
        """Run all pending tasks without advancing virtual time."""
        ...

    def run(self, duration: int) -> None:
        """Advance virtual time."""
        ...

    def run_until(self, predicate: Callable[[], bool], timeout: int) -> bool:
        """Advance virtual time until *predicate* is true or *timeout* has passed, and return its value."""
        ...

    def make_export_authoritative(self) -> None:
        """Make a copy the cluster of a task: what the export lacks does not exist, and a changed container runs."""
        ...

    def forget_clients(self) -> None:
        """Start with a new shell and new kubeconfigs, as on another computer."""
        ...

    def set_visitors(self, config: VisitorsConfig | None) -> None:
        """Replace the visitors with new ones, whose counts start at zero, or with none."""
        ...

    def replace_decision(self, name: str, decide: Callable[..., Any]) -> None:
        """Let the component that makes the decision *name* call *decide* instead."""
        ...

    def mark_start(self) -> None:
        """Make the present revision the `initial_revision`, so that pictures and notes leave out the set-up."""
        ...

    def power_off(self, node: str) -> None:
        """Stop the containers of a node permanently. Together with `Cluster.stop_kubelet`, this is a power failure."""
        ...

    def deliver(self, trace: RequestTrace) -> None:
        """Let a traced request take effect: its application writes its files and its log. This does not settle."""
        ...

    def with_defaults(self, manifest: Mapping[str, Any]) -> Object:
        """Return an object with the API server's defaults, without admitting or storing it. Raises ApiError."""
        ...

    def load_fixture(self, obj: Mapping[str, Any]) -> Object:
        """Create or replace an object, preserving its status. Raises ApiError."""
        ...

    def record_origin(self, reference: Reference, document: Document) -> None:
        """Record that an object was just written from *document*."""
        ...

    def kube_config(self, user: str = ...) -> KubeConfig:
        """Return the kubeconfig of *user*, which `kubectl config` modifies."""
        ...

    def discard(self) -> None:
        """Free the memory of a fork that nothing will use again, and that has no forks of its own."""
        ...

    def add_listener(self, listener: Listener) -> None:
        """Call `listener.changed(resource, old, new)` on every write. Forks do not inherit listeners."""
        ...

    def remove_listener(self, listener: Listener) -> None:
        """Remove a listener."""
        ...
