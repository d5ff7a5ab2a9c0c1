"""Assembles, forks and restores the components of one cluster."""

import re
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import replace
from http import HTTPStatus
from typing import TYPE_CHECKING, Any, Self
from urllib.parse import urljoin

from k8scourse.cluster.components import COMPONENT_NAMES, create_components
from k8scourse.cluster.config import ClusterConfig
from k8scourse.cluster.interfaces import ComponentT
from k8scourse.cluster.origins import Origins, Reference
from k8scourse.cluster.write_limit import WriteLimit
from k8scourse.host.workspace import MemoryWorkspace, Workspace
from k8scourse.kube.addons.addon import Addon, find, recognize
from k8scourse.kube.apiserver.authorization.authorizer import Authorizer
from k8scourse.kube.apiserver.authorization.policy import Policy
from k8scourse.kube.apiserver.bootstrap import bootstrap
from k8scourse.kube.apiserver.compaction import Compaction
from k8scourse.kube.apiserver.event_ttl import EventTTL
from k8scourse.kube.apiserver.options import read_options
from k8scourse.kube.apiserver.refusals import refusal
from k8scourse.kube.apiserver.request import JSON, SUPERUSER, SUPERUSER_GROUPS, Request, Response, resource_path
from k8scourse.kube.apiserver.revision_times import RevisionTimes
from k8scourse.kube.apiserver.server import APIServer
from k8scourse.kube.apiserver.storage import Listener, Storage
from k8scourse.kube.apiserver.writing import with_defaults
from k8scourse.kube.autoscaling.metrics_apis import APIS, MetricsAPIs
from k8scourse.kube.client.component import Component, ComponentContext
from k8scourse.kube.client.heartbeats import Heartbeats
from k8scourse.kube.client.informers import Informers
from k8scourse.kube.client.measurements import Measurements, MetricKey, read_metric
from k8scourse.kube.client.watches import Watches
from k8scourse.kube.component_helpers.pod_status import pod_condition
from k8scourse.kube.component_helpers.turns import Turn
from k8scourse.kube.control_plane_state import ControlPlaneState
from k8scourse.kube.controllers.job import JobController
from k8scourse.kube.etcd.service import Etcd
from k8scourse.kube.etcd.store import Store
from k8scourse.kube.etcd_backend import ClusterEtcd
from k8scourse.kube.images.listening import ContainerServers
from k8scourse.kube.kinds.registry import Registry, ResourceInfo, UnknownResourceError
from k8scourse.kube.kinds.schemas import Schemas
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.machinery import unstructured
from k8scourse.kube.machinery.duration import MINUTE
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import Code, reason_for, subject_of
from k8scourse.kube.machinery.status import ApiError, bad_request
from k8scourse.kube.machinery.unknown import UnknownResultError
from k8scourse.kube.machinery.yaml import Document
from k8scourse.kube.shell.machine import NetworkReply
from k8scourse.kube.storage.disks import Disks
from k8scourse.simulation.engine import Engine
from k8scourse.simulation.journal import DecisionJournal, Reason
from k8scourse.simulation.locking import YieldingLock, synchronized
from k8scourse.simulation.state_log import StateLog

if TYPE_CHECKING:
    from k8scourse.cluster.config import VisitorsConfig
    from k8scourse.cluster.export.caveats import Caveats
    from k8scourse.cluster.export.copy import Copy
    from k8scourse.cluster.export.coverage import Coverage
    from k8scourse.cluster.export.reading import Progress
    from k8scourse.cluster.visitors import Visit, Visitors
    from k8scourse.kube.apiserver.authorization.rbac import AccessCheck
    from k8scourse.kube.etcd.raft.group import Group
    from k8scourse.kube.images.builder.image_builder import ImageBuilder
    from k8scourse.kube.kubectl.kube_config import KubeConfig
    from k8scourse.kube.networking.policies.network import ClusterNetwork
    from k8scourse.kube.networking.request_trace import RequestTrace
    from k8scourse.kube.scheduler.replay import Scheduling
    from k8scourse.kube.terminal.workstation import Workstation

DEFAULT_NAMESPACE = "default"
_UNKNOWN_KIND = re.compile(r'no matches for kind "(\w+)" in version "([^"]+)"')
_ANONYMOUS_CLIENT = {
    "metadata": {"name": "visitor", "namespace": "default"},
    "spec": {},
    "status": {"podIP": "10.244.0.250"},
}
"""The default source of a traced request: an address in the cluster's network that uses the cluster's DNS."""
_REJECTIONS = ("AlreadyExists", "BadRequest", "Conflict", "Forbidden", "Invalid")
_LOOK_AHEAD = 10 * MINUTE
"""How long a new copy of a real cluster is watched for changes, on a fork."""
PODS_PER_WORK_FACTOR = 200
"""The steps of one command suffice to replace this many Pods."""
CHARACTERS_PER_POD = 20_000
"""About twice the size of a large Pod in the JSON that kubectl prints."""


@synchronized
class ControlPlane:
    """The components of a cluster. Other packages use it only as a `ClusterView` or a `ClusterControl`.

    Objects read here are shared with the store and must not be modified. Durations are in nanoseconds.
    """

    workspace: Workspace
    """The files and URLs that this cluster's commands can reach."""

    def __init__(self, config: ClusterConfig, seed: int, max_steps: int | None, workspace: Workspace) -> None:
        self.workspace = workspace
        self.system_files: MemoryWorkspace | None = None
        """The shell's directories around the user's own files, such as `/tmp`. They are created on first use."""
        self.config = config
        self._image_builder: ImageBuilder | None = None
        self.workstation: Workstation | None = None
        """The user's shell, created on first use."""
        self.origins = Origins()
        self.lock = YieldingLock()
        self._listeners: list[Listener] = []
        self.visitors: Visitors | None = None
        self.raft = config.raft and config.raft.fork()
        self._settling = True
        self._heartbeats = Heartbeats()
        self._disks = Disks()
        self._network: tuple[int, ClusterNetwork] | None = None
        self._measurements = Measurements()
        engine = Engine(start=config.clock, seed=seed, max_steps=max_steps)
        options = read_options(config.flags.get("kube-apiserver", {}), config.feature_gates)
        server = APIServer(engine, Storage(Store()), Registry(), Schemas(), options=options)
        self._use_etcd(Etcd(engine, server.storage.store, members=config.etcd_members, quota=config.etcd_quota), server)
        self._wire(engine, server, Informers())
        self._event_ttl = engine.components[EventTTL.name] = EventTTL(engine, server.storage)
        self._use_times(RevisionTimes(engine, server.storage.store))
        self.write_limit = WriteLimit(server.storage)
        components = create_components(self._context, config)
        for component in components:
            engine.components[component.name] = component
            component.start()
        self.informers.connect(engine.components)
        if "kube-apiserver" in config.components:
            bootstrap(server, aggregated="kube-controller-manager" in config.components)
        if "kubelet" in config.components:
            for node in config.nodes:
                engine.call_soon("kubelet", "register", node)
        for entry in config.metrics:
            self.set_metric(**entry)
        self.settle()
        self._kube_configs: dict[str, KubeConfig] = {}
        self.addons: tuple[Addon, ...] = ()
        for addon in config.addons:
            self.install(addon)
        # The addons are already running when a new cluster is handed over.
        if (kubelet := self.find_component(Kubelet)) is not None:
            kubelet.tools.start_delays = config.start_delays
            kubelet.notes.clear()
        self.initial_revision = self.store.revision
        self.set_visitors(config.visitors)

    def load(self, copy: Copy, progress: Progress) -> None:
        """Become the copy of a real cluster. This cluster must be new, have no nodes, and have the time of *copy*."""
        from k8scourse.cluster.export.restoring import changed_pods, limited_start, restore

        with limited_start(self.engine, copy):
            restore(copy, self.engine, self.server.storage, progress)
            self.config.images.update(copy.images())
            progress("Starting the controllers", 0)
            self.settle()
            self._restore_job_failures()
            self.mark_start()
            later = self.fork()
            later.run(_LOOK_AHEAD)
        progress("Starting the controllers", 1)
        pods = len(self.informers.list("pods"))
        changes = tuple(changed_pods(copy, self.informers, later.informers))
        self.config = replace(self.config, copy=replace(copy, changes=changes, pods_at_start=pods))
        self._network = None

    def _restore_job_failures(self) -> None:
        """Give each Job that failed in the export the reason that its controller gave at the time."""
        for job in self.informers.list("jobs.batch"):
            if (condition := pod_condition(job, "Failed")) and condition["status"] == "True":
                pods = self.informers.controlled_by("pods", job["metadata"]["uid"])
                failed = [subject_of(pod) for pod in pods if pod["status"].get("phase") == "Failed"]
                reason = reason_for(job, Code.JOB_FAILED, awaits=failed[-1:], error=condition.get("message", ""))
                self.engine.set_open(JobController.name, subject_of(job), [reason])

    def make_export_authoritative(self) -> None:
        """Make a copy the cluster of a task: what the export lacks does not exist, and a changed container runs."""
        if (copy := self.config.copy) is None:
            return
        coverage = copy.coverage._replace(is_whole_cluster=True)
        self.config = replace(self.config, copy=replace(copy, coverage=coverage))
        self._network = None
        if (kubelet := self.find_component(Kubelet)) is not None:
            kubelet.tools.observations = kubelet.tools.observations.with_assumed_repairs()

    @property
    def coverage(self) -> Coverage | None:
        """What the export of a copy shows, and what it leaves unknown. None for any other cluster."""
        return None if self.config.copy is None else self.config.copy.coverage

    @property
    def caveats(self) -> Caveats | None:
        """The notes about what a copy of a real cluster assumes. None for any other cluster."""
        if self.config.copy is None:
            return None
        from k8scourse.cluster.export.caveats import Caveats

        return Caveats(self.config.copy, self.informers, self.registry)

    def set_visitors(self, config: VisitorsConfig | None) -> None:
        """Replace the visitors with new ones, whose counts start at zero, or with none."""
        self.visitors = None
        if config is not None:
            from k8scourse.cluster.visitors import Visitors  # Imported on first use, to keep startup fast.

            self.visitors = Visitors(config)

    def mark_start(self) -> None:
        """Count everything so far as a part of the new cluster, and not as the work of a client."""
        self.initial_revision = self.store.revision
        if (kubelet := self.find_component(Kubelet)) is not None:
            kubelet.notes.omit_waiting(self.informers.list("pods"))

    def power_off(self, node: str) -> None:
        """Stop the containers of a node permanently, without telling Kubernetes."""
        self._heartbeats.powered_off |= {node}
        self.component(Kubelet).lose_power(node)
        if self.visitors is not None:
            self.visitors.note_change()

    def deliver(self, trace: RequestTrace) -> None:
        """Let a traced request take effect: its application writes its files and its log. This does not settle."""
        if trace.response is not None:
            self.component(Kubelet).tools.processes.applications.apply(trace.response.effects)

    def install(self, addon: Addon) -> None:
        """Install an addon's dependencies, apply its manifests and start its controllers."""
        if addon in self.addons:
            return
        addon.check_nodes([node["metadata"]["name"] for node in self.config.nodes], len(self.etcd.members))
        for name in addon.requires:
            self.install(find(name))
        for obj in addon.manifests():
            resource = self.registry.kind(obj["apiVersion"], obj["kind"])
            namespace = obj["metadata"].get("namespace", "") if resource.namespaced else ""
            path = resource_path(resource.group, resource.version, resource.plural, namespace)
            response = self.server.handle(Request("POST", path, body=obj, user=SUPERUSER, groups=SUPERUSER_GROUPS))
            if not response.ok:
                raise ApiError(response.body)
            self.settle()
        self._start_controllers(addon)
        self.settle()

    def _start_controllers(self, addon: Addon) -> None:
        for made in addon.components:
            component = self.engine.components[made.name] = made(self._context)
            component.start()
            for resource in made.apis:
                self.server.aggregate(resource, made.name)
            if made.webhooks:
                self.server.webhooks[made.webhooks] = made.name
            for shown in made.computed_resources:
                self.server.read_hooks[shown] = component.as_read
        self.informers.catch_up(self.engine.components)
        self.addons = (*self.addons, addon)

    def _wire(self, engine: Engine, server: APIServer, informers: Informers) -> None:
        self.engine = engine
        self.server = server
        self.informers = informers
        server.storage.listeners.append(informers)
        heartbeats = self._heartbeats
        server.read_hooks["nodes"] = self._node_as_read
        server.read_hooks["leases.coordination.k8s.io"] = lambda lease: heartbeats.lease_as_read(lease, engine.now)
        self._context = ComponentContext(
            engine,
            informers,
            server.handle,
            self.config.flags,
            heartbeats,
            self.config.images,
            self._disks,
            self.config.network_policy,
            self.config.unknown_programs_end,
            self._measurements,
            self.config.feature_gates,
            self.config.stop_delays,
            _run_kubectl,
            COMPONENT_NAMES,
            lambda: self.network,
        )
        self.watches = engine.components[Watches.name] = Watches(engine, informers)

    def _use_etcd(self, etcd: Etcd, server: APIServer) -> None:
        self.etcd_backend = ClusterEtcd(etcd.engine, server.storage, server.registry, etcd)

    def _node_as_read(self, node: Object) -> Object:
        """A Node with the images and the heartbeat that its kubelet reports."""
        node = self._heartbeats.node_as_read(node, self.engine.now)
        kubelet = self.find_component(Kubelet)
        return node if kubelet is None else kubelet.images.with_image_status(node)

    def _use_times(self, times: RevisionTimes) -> None:
        self._times = times
        storage = self.server.storage
        # It comes first, so that what the other listeners record is dated by the new revision.
        storage.listeners.insert(0, times)
        # A direct write to etcd also makes a revision, which compaction finds by its time.
        self.etcd.listeners.append(times.etcd_changed)
        if "kube-apiserver" in self.config.components:
            flags = self.config.flags.get("kube-apiserver", {})
            compaction = Compaction(self.engine, self.etcd.discard_history, times, flags, self.config.clock)
            storage.catch_up = self.etcd.before_history = compaction.catch_up

    @property
    def _lock(self) -> YieldingLock:
        return self.lock

    # State

    @property
    def now(self) -> int:
        """The virtual time in nanoseconds since the Unix epoch."""
        return self.engine.now

    @property
    def steps(self) -> int:
        """The number of simulation steps so far."""
        return self.engine.steps

    @property
    def work_factor(self) -> int:
        """The multiple of the usual limits on steps that the size of a copy calls for. It is 1 for other clusters."""
        return 1 + self.config.copy.pods_at_start // PODS_PER_WORK_FACTOR if self.config.copy else 1

    def listing_size(self) -> int:
        """Return how many characters a listing of the cluster's objects may have."""
        exported = self.config.copy.listing_size if self.config.copy else 0
        return max(exported, len(self.informers.list("pods")) * CHARACTERS_PER_POD)

    @property
    def next_due(self) -> int | None:
        """The time of the next timer, in nanoseconds since the Unix epoch, or None if no timer is set."""
        return self.engine.next_due

    @property
    def revision(self) -> int:
        """The latest revision of the store."""
        return self.server.storage.revision

    def time_of(self, revision: int) -> int:
        """When *revision* was written, in nanoseconds since the Unix epoch; for very old ones the oldest known time."""
        return self._times[revision]

    def author_of(self, revision: int) -> str:
        """The component that wrote *revision*, or "" for a client."""
        return self._times.author(revision)

    def reason_of(self, revision: int) -> Reason | None:
        """The reason that was passed with the write of *revision*, if any."""
        return self._times.reason(revision)

    def trace(self, url: str, source: str = "", attempt: int | Turn = 0) -> RequestTrace:
        """Trace a request without any effect. Raises ApiError if *source* is not running."""
        from k8scourse.kube.networking.request import Tracer

        sender = None if source else _ANONYMOUS_CLIENT
        objects = self.informers, self.servers
        turn = attempt if isinstance(attempt, Turn) else Turn(attempt)
        return Tracer(*objects, source or "visitor", url, network=self.network, turn=turn, sender=sender).trace()

    def visits(self, time: int) -> list[Visit]:
        """The results of a few of the visitors' requests at *time*."""
        return self.visitors.visits(self, time) if self.visitors else []

    def trace_visit(self, path: str, attempt: int) -> RequestTrace | None:
        """Trace a visitor's request for another path, or return None if there are no visitors."""
        return self.visitors and self.visitors.trace(self, urljoin(self.visitors.config.url, path), Turn(attempt))

    @property
    def servers(self) -> ContainerServers:
        """What the containers serve. Only the kubelet knows the files in volumes."""
        kubelet = self.find_component(Kubelet)
        return ContainerServers(self.config.images) if kubelet is None else kubelet.tools.processes.servers

    @property
    def journal(self) -> DecisionJournal:
        """The decisions of all components, with their reasons."""
        return self.engine.journal

    @property
    def schemas(self) -> Schemas:
        """The schema of every kind."""
        return self.server.schemas

    @property
    def registry(self) -> Registry:
        """The resources that this cluster serves."""
        return self.server.registry

    @property
    def policy(self) -> Policy:
        """An immutable index of the current roles and bindings."""
        return self.server.rbac.policy

    @property
    def access_checks(self) -> tuple[AccessCheck, ...]:
        """The authorizer's latest decisions about clients other than administrators."""
        return self.server.access_checks

    @property
    def authorizer(self) -> Authorizer:
        """The API server's authorizer."""
        return self.server.authorizer

    @property
    def network(self) -> ClusterNetwork:
        """An immutable index of the current Pods and NetworkPolicies."""
        known = self._network
        if known is None or known[0] != self.revision:
            from k8scourse.kube.networking.policies.network import network_of

            found = network_of(self.informers, self.config.network_policy, known[1] if known else None, self.coverage)
            known = self._network = (self.revision, found)
        return known[1]

    @property
    def store(self) -> Store:
        """The key-value store under the API server: every object at every kept revision."""
        return self.server.storage.store

    @property
    def etcd(self) -> Etcd:
        """The etcd cluster that stores the API server's data."""
        return self.etcd_backend.etcd

    @property
    def impersonations(self) -> dict[str, int]:
        """The impersonation mode that each user last used, which the API server tries first."""
        return self.server.impersonation.last_modes

    @property
    def components(self) -> list[Component]:
        """Everything that runs in the cluster, addons included."""
        return [one for one in self.engine.components.values() if isinstance(one, Component)]

    def component(self, kind: type[ComponentT]) -> ComponentT:
        """Return the component of the class *kind*. Raises KeyError if it does not run."""
        return self.engine.components[kind.name]

    def find_component(self, kind: type[ComponentT]) -> ComponentT | None:
        """Return the component of the class *kind*, or None if it does not run."""
        return self.engine.components.get(kind.name)

    @property
    def api_problem(self) -> str:
        """Why no API server is running, or an empty string."""
        return self.etcd_backend.api_problem

    @property
    def control_plane_state(self) -> ControlPlaneState:
        """Which parts of the control plane run."""
        return self.etcd_backend.state

    @property
    def control_plane_states(self) -> StateLog[ControlPlaneState]:
        """Which parts of the control plane ran at earlier moments."""
        return self.etcd_backend.states

    @property
    def etcd_obstacle(self) -> Reason | None:
        """Why etcd refuses the API server's writes, or None."""
        return self.etcd_backend.obstacle

    @property
    def current_component(self) -> str:
        """The name of the component that is running, or an empty string during an external request."""
        return self.engine.running

    @property
    def image_builder(self) -> ImageBuilder:
        """The image builder, created on first use."""
        if self._image_builder is None:
            from k8scourse.kube.images.builder.image_builder import ImageBuilder

            config = self.config
            self._image_builder = ImageBuilder(config.images, config.files, config.run_effects, config.applications)
        self._image_builder.clock = lambda: self.engine.moment
        self._image_builder.merge_layers = self.engine.decisions.get("image_files")
        return self._image_builder

    @property
    def consensus(self) -> Group | None:
        """The configured Raft group, or else that of etcd if it has several members."""
        return self.raft or (self.etcd.group if self.etcd.is_replicated else None)

    @property
    def side_state(self) -> object:
        """A value that differs after a change outside the store: to images, Raft, etcd, any disk, or the kubeconfig."""
        group = self.consensus
        counters = self.images_revision, group and group.revision, self.etcd_backend.side_state
        return counters, self._disks.contents(), self.kube_config().copy()

    @property
    def has_built_images(self) -> bool:
        """Whether images were built for this cluster."""
        return self._image_builder is not None

    @property
    def images_revision(self) -> int:
        """A number that every image build increments."""
        return 0 if self._image_builder is None else self._image_builder.revision

    # Time

    def settle(self) -> None:
        """Run all pending tasks without advancing virtual time. Does nothing while paused."""
        if self._settling:
            self.engine.settle()

    def run(self, duration: int) -> None:
        """Advance virtual time by *duration* nanoseconds."""
        self._advance_to(self.now + duration)

    def _advance_to(self, end: int) -> None:
        """Advance virtual time to *end*, yielding the lock to other threads between timers."""
        while (due := self.engine.next_due) is not None and due <= end:
            self._jump_to(due)
            self.lock.yield_to_waiters()
        self._jump_to(end)

    def _jump_to(self, time: int) -> None:
        """Advance to a time before which no timer is due, and run what is due then."""
        if self.visitors is not None:
            self.visitors.send_until(self, time)
        self.engine.run_until(time)

    def run_until(self, predicate: Callable[[], bool], timeout: int) -> bool:
        """Advance virtual time until *predicate* is true or *timeout* nanoseconds have passed; return its value."""
        deadline = self.now + timeout
        while True:
            self.engine.settle()
            if predicate():
                return True
            due = self.engine.next_due
            if due is None or due > deadline:
                self._jump_to(deadline)
                return predicate()
            self._jump_to(due)
            self.lock.yield_to_waiters()

    @contextmanager
    def paused(self) -> Iterator[Self]:
        """Suspend automatic settling for the duration of a `with` block."""
        before, self._settling = self._settling, False
        try:
            yield self
        finally:
            self._settling = before
            self.settle()

    def fork(self) -> Self:
        """Return an independent copy with the same state, history and timers.

        The fork can read what this cluster can read, but the files that it writes stay in memory.
        """
        clone = type(self).__new__(type(self))
        # Either side may build its first image later.
        clone.config = replace(self.config, images={**self.config.images})
        clone._image_builder = self._image_builder and self._image_builder.fork(clone.config.images)
        clone.workspace = self.workspace.fork()
        clone.system_files = self.system_files and self.system_files.fork()
        clone.workstation = self.workstation and self.workstation.fork()
        clone.origins = self.origins.fork()
        clone.lock = YieldingLock()
        clone._listeners = []
        clone.visitors = self.visitors and self.visitors.fork()
        clone.raft = self.raft and self.raft.fork()
        clone.initial_revision = self.initial_revision
        clone._settling = self._settling
        clone._heartbeats = self._heartbeats.fork()
        clone._measurements = self._measurements.fork()
        clone.addons = self.addons
        clone._kube_configs = {user: config.copy() for user, config in self._kube_configs.items()}
        clone._disks = self._disks.fork()
        clone._network = self._network
        engine = self.engine.fork()
        storage = Storage(self.store.fork())
        storage.cached_from = self.server.storage.cached_from
        storage.encryption = self.server.storage.encryption
        server = self.server.fork(engine, storage)
        clone._use_etcd(self.etcd.fork(engine, server.storage.store), server)
        clone.etcd_backend.copy_state(self.etcd_backend)
        clone._wire(engine, server, self.informers.fork())
        clone._event_ttl = engine.components[EventTTL.name] = self._event_ttl.fork(engine, server.storage)
        clone._use_times(self._times.fork(engine, server.storage.store))
        for name, component in self.engine.components.items():
            if isinstance(component, Component):
                engine.components[name] = found = component.fork(clone._context)
                for shown in found.computed_resources:
                    server.read_hooks[shown] = found.as_read
        clone.write_limit = self.write_limit.fork(server.storage)
        clone.informers.connect(engine.components)
        return clone

    def restore(self, before: Self) -> None:
        """Reset the state in place to that of the fork *before*.

        Watches are kept and notified of the differences. Listeners are kept but not notified.
        """
        lock, watches, listeners = self.lock, self.watches, self._listeners
        self.__dict__ = {**before.fork().__dict__, "lock": lock, "workspace": self.workspace}
        for listener in listeners:
            self.add_listener(listener)
        if watches.has_watches:
            self.server.storage.listeners.append(self.watches)
            self.watches.adopt(watches)
            self.settle()

    def replace_decision(self, name: str, decide: Callable[..., Any]) -> None:
        """Let the component that makes the decision *name* call *decide* instead."""
        decisions = self.engine.decisions = {**self.engine.decisions, name: decide}
        plugin = replace(self.config.network_policy, accepts=decisions.get("accepts"))
        self.config = replace(self.config, network_policy=plugin)
        self._network = None
        # New components have cached no result of the former decision.
        self.restore(self)

    def discard(self) -> None:
        """Free the memory of a fork that nothing will use again, and that has no forks of its own.

        Its parts refer to each other, and the garbage collector rarely looks at old objects in a large process.
        """
        parts: list[object] = [*self.components, self._event_ttl, self.server, self.etcd, self.etcd_backend, self]
        if (kubelet := self.find_component(Kubelet)) is not None:
            parts += [kubelet.tools, kubelet.tools.processes, kubelet.tools.processes.applications]
        self.engine.components.clear()
        self.server.storage.listeners.clear()
        for part in parts:
            vars(part).clear()

    # Requests

    def handle(self, request: Request) -> Response:
        """Handle an API request and settle. All clients use this entry point."""
        if self.engine.is_holding and not self.engine.running:
            self.etcd_backend.wait(self._advance_to)
        if self.visitors is not None and request.path.endswith("/exec"):
            self.visitors.note_change()
        response = self.server.handle(request) if self.engine.running else self._serve_client(request)
        if not (response.ok or self.engine.running or response.unknown):
            self._record_rejection(request, response)
        if (
            response.code == HTTPStatus.CREATED
            and "dryRun" not in request.query
            and response.body.get("kind") in ("Deployment", "DaemonSet")
        ):
            self._adopt(response.body)
        if request.method != "GET" and request.path.startswith("/apis/apiregistration.k8s.io/") and response.ok:
            self._sync_aggregated_api(response.body.get("metadata", {}).get("name") or request.path.rpartition("/")[2])
        if request.method in ("POST", "PUT", "PATCH") and response.ok:
            self.etcd_backend.check_quota()
        if request.method != "GET" or "authorization" in request.headers:  # using a legacy token updates its Secret
            self.settle()
        return response

    def _serve_client(self, request: Request) -> Response:
        caveats, coverage = self.caveats, self.coverage
        if caveats is None or coverage is None:
            return self.server.handle(request)
        from k8scourse.cluster.export.decisions import Decisions

        return caveats.serve(request, Decisions(coverage, self.server).handle)

    def _record_rejection(self, request: Request, response: Response) -> None:
        # Clients provoke other errors on purpose, for example to learn whether an object exists.
        is_write = request.method != "GET" and "dryRun" not in request.query
        is_refused_eviction = request.path.endswith("/eviction") and response.code != HTTPStatus.NOT_FOUND
        has_failed = response.code >= HTTPStatus.INTERNAL_SERVER_ERROR  # For example, etcd is full or has no quorum.
        if is_write and (is_refused_eviction or has_failed or get_path(response.body, "reason") in _REJECTIONS):
            obstacle = self.etcd_obstacle if has_failed else None
            self.engine.note("", refusal(request.info, response.body)._replace(causes=(obstacle,) if obstacle else ()))

    def record_client_action(self, code: Code, name: str, **facts: object) -> None:
        """Add to the journal what a client did, or tried to do, without changing an object."""
        self.engine.note("", Reason(code, ("", "", name), facts))

    def record_client_failure(self, message: str) -> None:
        """Record that kubectl had nowhere to send an object. Its other errors say nothing about the cluster."""
        if match := _UNKNOWN_KIND.search(message):
            self.record_client_action(Code.KIND_UNKNOWN, match[1], version=match[2])

    def _adopt(self, workload: Object) -> None:
        """Start an addon's controllers if *workload* is the real project's. Its permissions come from the user."""
        addon = recognize(workload) if workload.get("apiVersion") == "apps/v1" else None
        if addon is not None and addon not in self.addons:
            self._start_controllers(addon)

    def _sync_aggregated_api(self, name: str) -> None:
        """Start or stop serving an addon's API after the APIService *name* was created or deleted."""
        for component in (one for addon in self.addons for one in addon.components):
            for resource in (one for one in component.apis if f"{one.version}.{one.group}" == name):
                if self.informers.get("apiservices.apiregistration.k8s.io", name):
                    self.server.aggregate(resource, component.name)
                else:
                    self.server.aggregated.pop(resource.group_version, None)
                    self.server.registry.unregister(resource.group, resource.plural)

    def add_listener(self, listener: Listener) -> None:
        """Call `listener.changed(resource, old, new)` on every write. Forks do not inherit listeners."""
        self._listeners.append(listener)
        self.server.storage.listeners.append(listener)

    def remove_listener(self, listener: Listener) -> None:
        """Remove a listener."""
        self._listeners.remove(listener)
        self.server.storage.listeners.remove(listener)

    # Metrics

    def set_metric(self, **entry: Any) -> None:
        """Set a metric and notify the autoscalers; see `Cluster.set_metric`."""
        what, reading = read_metric(entry)
        self.enable_metrics_api(what)
        self._measurements.set(what, reading)
        code = Code.METRIC_UNSET if reading.amount is None else Code.METRIC_SET
        self.record_client_action(code, entry.get("external") or entry.get("name", ""), amount=str(reading.amount))
        for follower in self._measurements.followers:
            self.engine.call_soon(follower, "metrics_changed")
        self.settle()

    def enable_metrics_api(self, what: MetricKey) -> None:
        """Register the aggregated API that serves a metric."""
        for resource in APIS.get(what[0], ()):
            if resource.group_version not in self.server.aggregated:
                self.server.aggregate(resource, MetricsAPIs.name)

    # Objects

    def request(
        self,
        method: str,
        resource: ResourceInfo,
        namespace: str = "",
        name: str = "",
        subresource: str = "",
        *,
        body: Any = None,
        content_type: str = JSON,
        query: Mapping[str, str] | None = None,
        user: str = SUPERUSER,
        groups: tuple[str, ...] | None = None,
        allow_unknown: bool = True,
    ) -> Any:
        path = resource_path(
            resource.group,
            resource.version,
            resource.plural,
            namespace if resource.namespaced else "",
            name,
            subresource,
        )
        request = Request(method, path, query or {}, body, content_type, user=user, groups=groups)
        response = self.handle(request)
        if not allow_unknown and response.unknown is not None and response.unknown.is_about_objects:
            raise UnknownResultError(response.unknown)
        if not response.ok:
            raise ApiError(response.body)
        return response.body

    def resource_of(self, obj: Mapping[str, Any]) -> ResourceInfo:
        for field in ("kind", "apiVersion"):
            if not isinstance(obj.get(field), str) or not obj[field]:
                raise bad_request(f"Object '{field.capitalize()}' is missing in the manifest")
        try:
            return self.registry.kind(obj["apiVersion"], obj["kind"])
        except UnknownResourceError as error:
            raise bad_request(str(error)) from None

    def with_defaults(self, manifest: Mapping[str, Any]) -> Object:
        """Return an object with the API server's defaults, without admitting or storing it. Raises ApiError."""
        return with_defaults(self.server, self.resource_of(manifest), manifest)

    def load_fixture(self, obj: Mapping[str, Any]) -> Object:
        """Create or replace an object from a scenario's `given` section, preserving its status.

        The kubelet does not update a Pod that has a status. A Node runs Pods only if it is Ready.
        """
        resource = self.resource_of(obj)
        namespace, name = (
            unstructured.string_field(obj, "namespace") or DEFAULT_NAMESPACE,
            unstructured.string_field(obj, "name"),
        )
        body, status = dict(obj), obj.get("status")
        with self.paused():
            if status and resource.kind == "Pod":
                self.component(Kubelet).hold(namespace, name)
            query = {"fieldValidation": "Strict"}
            try:
                stored = self.request("POST", resource, namespace, body=body, query=query)
            except ApiError as error:
                if error.reason != "AlreadyExists":
                    raise
                stored = self.request("PUT", resource, namespace, name, body=body, query=query)
            if status and "status" in resource.subresources:
                change = {**stored, "status": {**(stored.get("status") or {}), **status}}
                stored = self.request("PUT", resource, namespace, stored["metadata"]["name"], "status", body=change)
        return stored

    def record_origin(self, reference: Reference, document: Document) -> None:
        """Record that an object was just written from *document*."""
        self.origins.add(reference, self.revision, document)

    def kube_config(self, user: str = SUPERUSER) -> KubeConfig:
        """Return the kubeconfig of *user*, which `kubectl config` modifies."""
        from k8scourse.kube.kubectl.kube_config import new_config

        if user not in self._kube_configs:
            installer = next((addon.installer for addon in self.addons if addon.installer), "")
            self._kube_configs[user] = new_config(user, installer)
        return self._kube_configs[user]

    def forget_clients(self) -> None:
        """Start with a new shell and new kubeconfigs, as on another computer."""
        self.workstation = None
        self._kube_configs = {}

    def scheduling(self, pod: str, *, namespace: str = DEFAULT_NAMESPACE) -> Scheduling:
        """Replay a Pod's last scheduling cycle, with the result of every plugin on every node.

        Raises:
            LookupError: If the scheduler has not processed the Pod, or the revision was compacted.
        """
        from k8scourse.kube.scheduler.replay import SCHEDULER_RESOURCES, replay

        cycles = [
            decision
            for decision in self.journal.about(("Pod", namespace, pod), component="kube-scheduler")
            if decision.reason.code in (Code.SCHEDULED, Code.UNSCHEDULABLE)
        ]
        decision = cycles[-1] if cycles else None
        if decision is None:
            raise LookupError(f"the scheduler has not processed pod {namespace}/{pod}")
        # A Pod that waits for its volumes is bound some revisions after its cycle.
        revision = decision.reason.facts.get("revision", decision.revision)
        past = Storage(self.store.at(revision))
        found = past.get("pods", namespace, pod)
        if found is None:
            raise LookupError(f"pod {namespace}/{pod} did not exist at revision {revision}")
        return replay(found, [obj for resource in SCHEDULER_RESOURCES for obj in past.list(resource)], revision)


def _run_kubectl(command: Mapping[str, Any], handler: Callable[[Request], Response], now: int) -> NetworkReply:
    # Importing kubectl takes time, and few containers use it.
    from k8scourse.kube.kubectl.in_container import run_in_container

    return run_in_container(command, handler, now)
