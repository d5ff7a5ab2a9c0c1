"""The base class for control plane and node components."""

from collections.abc import Callable, Mapping, Sequence
from contextlib import AbstractContextManager
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any, ClassVar, Self

from k8scourse.kube.apiserver.users import AUTHENTICATED_GROUP, SERVICE_ACCOUNT_USER, service_account_groups
from k8scourse.kube.client.client import Client, Handler
from k8scourse.kube.client.events import EventRecorder
from k8scourse.kube.client.heartbeats import Heartbeats
from k8scourse.kube.client.informers import Informers
from k8scourse.kube.client.measurements import Measurements
from k8scourse.kube.component_helpers.annotations import read_annotation
from k8scourse.kube.images.behavior import MutableImages
from k8scourse.kube.kinds.registry import ResourceInfo
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.networking.policies.behavior import PluginBehavior
from k8scourse.kube.shell.machine import NetworkReply
from k8scourse.kube.storage.disks import Disks
from k8scourse.simulation.engine import Engine
from k8scourse.simulation.journal import Reason, Subject

if TYPE_CHECKING:
    from k8scourse.kube.networking.policies.network import ClusterNetwork


@dataclass(frozen=True, slots=True)
class ComponentContext:
    """The cluster services and configuration available to a component. Each fork has its own."""

    engine: Engine
    informers: Informers
    handler: Handler
    flags: Mapping[str, Mapping[str, object]]
    """Command line flags by component, e.g. {"kube-controller-manager": {"terminated-pod-gc-threshold": 2}}."""
    heartbeats: Heartbeats
    """The heartbeat state of each node."""
    images: MutableImages
    """Image definitions that override the catalog, keyed by image reference."""
    disks: Disks = field(default_factory=Disks)
    """The contents of the disks that back volumes."""
    network_policy: PluginBehavior = field(default_factory=PluginBehavior)
    """How the network plugin enforces network policies."""
    unknown_programs_end: bool = True
    """Whether an unsimulated program exits successfully when run in an init container or Job."""
    measurements: Measurements = field(default_factory=Measurements)
    """The simulated metric values."""
    feature_gates: Mapping[str, bool] = field(default_factory=dict[str, bool])
    """The feature gates that differ from the defaults."""
    stop_delays: bool = True
    """Whether containers stop as on a real node. Otherwise, SIGTERM ends a process at once."""
    run_kubectl: Callable[[Mapping[str, Any], Handler, int], NetworkReply] | None = None
    """Runs a kubectl command for a container, with a handler and the current time."""
    programs: Mapping[str, Sequence[str]] = field(default_factory=dict[str, Sequence[str]])
    """The names of the components in each binary of the control plane."""
    network: Callable[[], ClusterNetwork] | None = None
    """Returns the shared index of the current Pods and NetworkPolicies."""


class Component:
    """A cluster component that watches through informers and writes through a client with its own identity.

    Its state is plain data that `copy_state` copies for a fork. API objects are shared because they are never mutated.
    """

    name: ClassVar[str]
    """The component's name in the engine, the journal and events, e.g. kube-scheduler."""
    user: ClassVar[str]
    """The user it acts as, e.g. system:kube-scheduler."""
    # Nodes and service accounts override this with additional groups that RBAC binds to.
    groups: ClassVar[tuple[str, ...]] = ("system:authenticated",)
    reporter: ClassVar[str] = ""
    """The name in its events where it differs from *name*, e.g. default-scheduler."""

    apis: ClassVar[tuple[ResourceInfo, ...]] = ()
    """The resources that this component serves through `serve(info)`, as an APIService."""
    webhooks: ClassVar[str] = ""
    """The prefix of the admission webhook paths that this component serves through `review(service, review)`."""

    computed_resources: ClassVar[tuple[str, ...]] = ()
    """The resources for which `as_read(obj)` computes fields at read time."""

    def __init__(self, context: ComponentContext) -> None:
        self.context = context
        self.engine = context.engine
        self.informers = context.informers
        # The recorder uses the same client, so events are subject to the component's permissions.
        self.client = Client(context.handler, self.user, self.groups)
        self.recorder = EventRecorder(self.client, self.engine, self.reporter or self.name)

    def start(self) -> None:
        """Subscribe to informers and queue the first work; called once, when the cluster starts."""
        raise NotImplementedError

    def copy_state(self, source: Any) -> None:
        """Copy the state from *source*, the corresponding component in the original cluster."""
        raise NotImplementedError

    def fork(self, context: ComponentContext) -> Self:
        """Return a copy of this component for another context."""
        # `__init__` also runs for forks, so it must not modify the cluster. Use `start` for that.
        clone = type(self)(context)
        clone.client.user, clone.client.groups = self.client.user, self.client.groups
        if self.recorder.has_recorded:  # An unused recorder has no state to copy.
            clone.recorder = self.recorder.fork(clone.client, clone.engine)
        clone.copy_state(self)
        return clone

    def use_service_account(self, pod: Object) -> None:
        """Send all further requests as the ServiceAccount of *pod*, in which this component runs."""
        namespace = pod["metadata"]["namespace"]
        self.client.user = f"{SERVICE_ACCOUNT_USER}{namespace}:{pod['spec'].get('serviceAccountName', 'default')}"
        self.client.groups = (*service_account_groups(namespace), AUTHENTICATED_GROUP)

    def as_read(self, obj: Object) -> Object:
        """Return *obj* with its read-time fields filled in, copying it if anything changes."""
        return obj

    def annotation(self, kind: str, obj: Mapping[str, Any], key: str) -> str | None:
        """Return the value of an annotation, or None, and record the read in the journal."""
        return read_annotation(obj, kind, key, self.name, self.engine.record_read)

    def because(self, reason: Reason | None) -> AbstractContextManager[None]:
        """Pass *reason* with the writes in a `with` block."""
        return self.engine.because(reason)

    def note(self, reason: Reason) -> None:
        """Record the reason for something that changes no object and does not last."""
        self.engine.note(self.name, reason)

    def set_open(self, subject: Subject, *reasons: Reason) -> None:
        """State why *subject* is as it is, in place of what this component stated before."""
        self.engine.set_open(self.name, subject, reasons)

    def open_reasons(self, subject: Subject) -> list[Reason]:
        """Return the open reasons that any component has for *subject*, for use as the causes of another."""
        return self.engine.journal.open_reasons(subject, self.engine.now)
