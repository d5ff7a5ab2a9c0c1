"""The scheduler's precomputed view of a pod.

Pods from the same template share one `PodTraits` object with everything that plugins read, so traits can be compared by
identity. Parsing is the expensive part, and it happens once for all replicas.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import Any, NamedTuple

from k8scourse.kube.component_helpers import node_affinity, pod_affinity
from k8scourse.kube.component_helpers.pod_requests import pod_requests
from k8scourse.kube.component_helpers.pod_status import pod_priority
from k8scourse.kube.component_helpers.topology_spread import SpreadConstraint, read_constraints
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.quantity import Quantity, parse_quantity
from k8scourse.kube.scheduler.pod_volumes import NO_VOLUMES, PodVolumes, pod_volumes

Key = tuple[str, str]
"""(namespace, name)"""

DEFAULT_MILLI_CPU = parse_quantity("100m")
DEFAULT_MEMORY = parse_quantity("200Mi")
"""The scoring defaults for containers without requests (kubernetes: pkg/scheduler/util/pod_resources.go)."""

# Shared by all clusters of the process, forks included.
_TRAITS: dict[str, PodTraits] = {}
_TRAITS_LIMIT = 4_000


class Resources(NamedTuple):
    """Resource amounts: CPU in millicores, memory and storage in bytes, and scalar resources by name."""

    milli_cpu: int = 0
    memory: int = 0
    ephemeral_storage: int = 0
    # This shared default is never mutated.
    scalar: Mapping[str, int] = {}

    @property
    def is_zero(self) -> bool:
        """Whether all amounts are zero."""
        return not (self.milli_cpu or self.memory or self.ephemeral_storage or self.scalar)


class HostPort(NamedTuple):
    """A host port used by a container."""

    ip: str
    protocol: str
    port: int


def resources_of(amounts: Mapping[str, Quantity]) -> Resources:
    """Convert quantities to the scheduler's units, excluding the pod count."""
    # Integers keep additions and subtractions exact.
    scalar = {
        name: amount.value()
        for name, amount in amounts.items()
        if name not in ("cpu", "memory", "ephemeral-storage", "pods")
    }
    cpu, memory, storage = amounts.get("cpu"), amounts.get("memory"), amounts.get("ephemeral-storage")
    return Resources(
        cpu.milli_value() if cpu else 0, memory.value() if memory else 0, storage.value() if storage else 0, scalar
    )


def host_ports(pod: Mapping[str, Any]) -> tuple[HostPort, ...]:
    """Return the host ports of containers and sidecars (kubernetes: pkg/scheduler/util GetHostPorts)."""
    spec = pod["spec"]
    # Regular init containers exit before the pod runs, so their ports are ignored.
    sidecars = [c for c in spec.get("initContainers") or () if c.get("restartPolicy") == "Always"]
    return tuple(
        HostPort(port.get("hostIP") or "0.0.0.0", port.get("protocol") or "TCP", port["hostPort"])
        for container in (*sidecars, *(spec.get("containers") or ()))
        for port in container.get("ports") or ()
        if port.get("hostPort")
    )


class PodTraits:
    """The pod properties that plugins read, shared between equivalent pods."""

    def __init__(self, pod: Object) -> None:
        self._pod = pod
        spec, metadata = pod["spec"], pod["metadata"]
        self.namespace: str = metadata["namespace"]
        self.labels: Mapping[str, str] = metadata.get("labels") or {}
        self.tolerations: list[Object] = spec.get("tolerations") or []
        self.required = node_affinity.required_node_affinity(pod)
        self.host_ports = host_ports(pod)
        self.terms = pod_affinity.pod_affinity_terms(pod)
        self.owner = _controller(metadata)
        self.has_own_spread = bool(spec.get("topologySpreadConstraints"))

    # These are computed lazily, because most pods do not need them.
    @cached_property
    def requests(self) -> Resources:
        """The pod's requests. During a resize, the larger value is used."""
        return resources_of(pod_requests(self._pod, use_status=True))

    @cached_property
    def scoring_requests(self) -> tuple[int, int]:
        """The (millicores, bytes) requests for scoring, with defaults for missing values."""
        missing = {"cpu": DEFAULT_MILLI_CPU, "memory": DEFAULT_MEMORY}
        # With pod-level requests, defaults apply only to resources that have no request.
        if (self._pod["spec"].get("resources") or {}).get("requests"):
            present = pod_requests(self._pod, use_status=True)
            missing = {name: amount for name, amount in missing.items() if name not in present}
        amounts = pod_requests(self._pod, use_status=True, missing=missing)
        return amounts["cpu"].milli_value(), amounts["memory"].value()

    @cached_property
    def preferred(self) -> Any:
        """The effective preferred node affinity terms."""
        return node_affinity.preferred_terms(self._pod)

    @cached_property
    def only_nodes(self) -> frozenset[str] | None:
        """The nodes allowed by matchFields on metadata.name, or None if unrestricted."""
        return node_affinity.node_names(self._pod)

    @cached_property
    def hard_spread(self) -> tuple[SpreadConstraint, ...]:
        """The pod's own constraints with DoNotSchedule."""
        return self._spread("DoNotSchedule")

    @cached_property
    def soft_spread(self) -> tuple[SpreadConstraint, ...]:
        """The pod's own constraints with ScheduleAnyway."""
        return self._spread("ScheduleAnyway")

    def _spread(self, action: str) -> tuple[SpreadConstraint, ...]:
        return read_constraints(self._pod["spec"].get("topologySpreadConstraints") or (), self.labels, action)

    @cached_property
    def images(self) -> tuple[str, ...]:
        """The images of init containers, containers and image volumes, with their tag."""
        spec = self._pod["spec"]
        containers = [*(spec.get("initContainers") or ()), *(spec.get("containers") or ())]
        volumes = [volume["image"].get("reference") for volume in spec.get("volumes") or () if volume.get("image")]
        names = [*(container.get("image") for container in containers), *volumes]
        return tuple(normalized_image(name) for name in names if name)

    @cached_property
    def container_count(self) -> int:
        """The number of containers and init containers."""
        spec = self._pod["spec"]
        return len(spec.get("initContainers") or ()) + len(spec.get("containers") or ())

    @cached_property
    def not_simulated(self) -> tuple[str, ...]:
        """The paths of the pod's fields that the simulated scheduler ignores."""
        return ("spec.resourceClaims",) if self._pod["spec"].get("resourceClaims") else ()


def _controller(metadata: Mapping[str, Any]) -> tuple[str, str, str] | None:
    for owner in metadata.get("ownerReferences") or ():
        if owner.get("controller"):
            return owner["apiVersion"], owner["kind"], owner["name"]
    return None


def normalized_image(name: str) -> str:
    """Add the tag latest if *name* has none (kubernetes: plugins/imagelocality normalizedImageName)."""
    # A colon before the last slash belongs to the port of the registry.
    return name if name.rfind(":") > name.rfind("/") else f"{name}:latest"


def signature(pod: Object) -> str:
    """Return a key that is equal for pods that are equivalent to all plugins, regardless of their node."""
    spec, metadata = pod["spec"], pod["metadata"]
    # repr of plain data: faster than a conversion to a hashable value, and equal for equal data.
    return repr(
        (
            metadata["namespace"],
            metadata.get("labels"),
            _controller(metadata),
            [spec.get(field) for field in _SPEC_FIELDS],
            [[c.get(f) for f in _CONTAINER_FIELDS] for c in spec.get("containers") or ()],
            [[c.get(f) for f in _CONTAINER_FIELDS] for c in spec.get("initContainers") or ()],
            # Claims and disks are not traits (see pod_volumes.py).
            [volume["image"] for volume in spec.get("volumes") or () if volume.get("image")],
            # During a resize, the status affects the requests.
            resize_signature(pod),
        )
    )


_SPEC_FIELDS = (
    "nodeSelector",
    "affinity",
    "tolerations",
    "topologySpreadConstraints",
    "overhead",
    "resources",
    "resourceClaims",
)
_READ_FIELDS = (*_SPEC_FIELDS, "containers", "initContainers", "volumes")
_CONTAINER_FIELDS = ("image", "ports", "resources", "restartPolicy")


def resize_signature(pod: Object) -> object:
    """Return the status fields that affect requests, or None if there are none."""
    status = pod.get("status") or {}
    found = [
        (entry["name"], entry.get("resources"), entry.get("allocatedResources"))
        for field in ("containerStatuses", "initContainerStatuses")
        for entry in status.get(field) or ()
        if entry.get("resources") is not None
    ]
    if not found and status.get("resources") is None:
        return None
    # Without this condition, the resize is under way and the larger amount counts (see component_helpers).
    pending = [c.get("reason") for c in status.get("conditions") or () if c.get("type") == "PodResizePending"]
    return found, status.get("resources"), status.get("allocatedResources"), pending


def traits_of(pod: Object) -> PodTraits:
    """Return the shared traits of *pod*."""
    key = signature(pod)
    traits = _TRAITS.get(key)
    if traits is None:
        if len(_TRAITS) >= _TRAITS_LIMIT:
            # Clearing is simpler than LRU eviction and is rarely needed.
            _TRAITS.clear()
        traits = _TRAITS[key] = PodTraits(pod)
    return traits


@dataclass(frozen=True, slots=True)
class PodInfo:
    """A pod with its traits."""

    pod: Object
    key: Key
    uid: str
    priority: int
    terminating: bool
    traits: PodTraits
    volumes: PodVolumes = NO_VOLUMES

    @property
    def node_name(self) -> str:
        """The node that the pod is bound to, or ""."""
        return self.pod["spec"].get("nodeName") or ""

    @property
    def claims(self) -> tuple[str, ...]:
        """The claims that the pod uses, those of its ephemeral volumes included."""
        return self.volumes.claims

    @property
    def nominated_node(self) -> str:
        """The node nominated by preemption, or ""."""
        return (self.pod.get("status") or {}).get("nominatedNodeName") or ""


def pod_info(pod: Object, old: PodInfo | None = None) -> PodInfo:
    """Build the PodInfo for *pod*, reusing the traits of its previous version *old* if they are unchanged."""
    metadata = pod["metadata"]
    traits: PodTraits | None = None
    volumes: PodVolumes | None = None
    if old is not None:
        before = old.pod
        # The fast way for status updates: three comparisons instead of a signature.
        if (
            _same_spec(before["spec"], pod["spec"])
            and before["metadata"].get("labels") == metadata.get("labels")
            and resize_signature(before) == resize_signature(pod)
        ):
            traits, volumes = old.traits, old.volumes
    return PodInfo(
        pod,
        (metadata["namespace"], metadata["name"]),
        # Objects in tests may lack a uid.
        metadata.get("uid") or f"{metadata['namespace']}/{metadata['name']}",
        pod_priority(pod),
        metadata.get("deletionTimestamp") is not None,
        traits or traits_of(pod),
        volumes or pod_volumes(pod),
    )


def _same_spec(before: Object, after: Object) -> bool:
    """Return whether the spec fields that traits depend on are unchanged."""
    # By identity: an update shares what it does not change.
    return before is after or all(before.get(field) is after.get(field) for field in _READ_FIELDS)


def bound_to(info: PodInfo, node: str) -> PodInfo:
    """Return a copy of *info* bound to *node*, with the same traits."""
    pod = {**info.pod, "spec": {**info.pod["spec"], "nodeName": node}}
    return PodInfo(pod, info.key, info.uid, info.priority, info.terminating, info.traits, info.volumes)
