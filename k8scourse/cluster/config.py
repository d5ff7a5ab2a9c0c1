"""Parses the cluster configuration: the `cluster` section described in docs/tasks.md."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any

from k8scourse.kube.addons.addon import Addon, find
from k8scourse.kube.controllers import node_ttl
from k8scourse.kube.images.application import Application
from k8scourse.kube.images.behavior import declared_image, reserve_repository
from k8scourse.kube.images.image import Image
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.quantity import parse_quantity
from k8scourse.kube.machinery.timestamps import format_time, parse_time
from k8scourse.kube.machinery.version import GIT_VERSION
from k8scourse.kube.machinery.well_known import HOSTNAME_LABEL
from k8scourse.kube.networking.policies.behavior import PluginBehavior, parse_behavior
from k8scourse.kube.networking.url import parse_url
from k8scourse.shop.images import shop_application, shop_images
from k8scourse.shop.packages import Package

if TYPE_CHECKING:
    from k8scourse.cluster.export.copy import Copy
    from k8scourse.kube.etcd.raft.invariants import CheckedGroup

COMPONENTS = ("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubelet")
DEFAULT_CLOCK = "2026-01-01T00:00:00Z"
DEFAULT_ALLOCATABLE: Mapping[str, Any] = {
    "cpu": "8",
    "ephemeral-storage": "100Gi",
    "hugepages-1Gi": "0",
    "hugepages-2Mi": "0",
    "memory": "32Gi",
    "pods": "110",
}

MAX_NODES = 5000
ATTACH_DETACH = "volumes.kubernetes.io/controller-managed-attach-detach"
"""The annotation with which a kubelet delegates volume attachment to the controller."""
_CONFIG_KEYS = (
    "addons",
    "builds",
    "clock",
    "components",
    "etcd",
    "export",
    "feature_gates",
    "flags",
    "images",
    "metrics",
    "network_policy",
    "nodes",
    "program",
    "provisioners",
    "files",
    "run_effects",
    "start_delays",
    "stop_delays",
    "unknown_programs_end",
    "visitors",
    "raft",
)
_NODE_KEYS = ("name", "labels", "taints", "unschedulable", "allocatable", "conditions", "address", "podCIDR")
_CONDITIONS: Mapping[str, tuple[str, str, str]] = {
    "MemoryPressure": ("False", "KubeletHasSufficientMemory", "kubelet has sufficient memory available"),
    "DiskPressure": ("False", "KubeletHasNoDiskPressure", "kubelet has no disk pressure"),
    "PIDPressure": ("False", "KubeletHasSufficientPID", "kubelet has sufficient PID available"),
    "Ready": ("True", "KubeletReady", "kubelet is posting ready status"),
}
"""The conditions of a healthy node: status, reason, message (pkg/kubelet/nodestatus/setters.go)."""
_PRESSURES = {
    ("MemoryPressure", "True"): ("KubeletHasInsufficientMemory", "kubelet has insufficient memory available"),
    ("DiskPressure", "True"): ("KubeletHasDiskPressure", "kubelet has disk pressure"),
    ("PIDPressure", "True"): ("KubeletHasInsufficientPID", "kubelet has insufficient PID available"),
}


@dataclass(frozen=True)
class VisitorsConfig:
    """Who requests which URL, and how often."""

    url: str
    source: str = ""
    """A Pod, "outside", or "" for a client in the cluster's network."""
    rate: int = 2
    """Requests per second."""
    is_watched: bool = True
    """Whether a picture may play their past requests. Counting alone needs fewer traces."""
    is_counted: bool = True
    """Whether they send requests while time passes. If not, only their next requests can be looked at."""
    needs_pictures: bool = False
    """Whether they have come for a gallery, so that a redirect or a page without pictures fails them."""


@dataclass(frozen=True)
class ClusterConfig:
    """The initial configuration of a cluster."""

    nodes: list[Object]
    """Node objects, ready to be registered."""
    clock: int
    """The start, in nanoseconds since the Unix epoch."""
    components: tuple[str, ...] = COMPONENTS
    flags: dict[str, dict[str, object]] = field(default_factory=dict)
    feature_gates: dict[str, bool] = field(default_factory=dict)
    addons: tuple[Addon, ...] = ()
    """The addons to install at startup."""
    metrics: tuple[Object, ...] = ()
    """Initial metric values; see `Cluster.set_metric`."""
    images: dict[str, Mapping[str, Any] | Image] = field(default_factory=dict)
    """Image descriptions by reference, in addition to the built-in catalog."""
    program: Package | None = None
    """A program besides the shop that really runs if a built image contains it."""
    files: dict[str, Any] = field(default_factory=dict)
    """The build context: file contents by path."""
    run_effects: list[Object] | None = None
    """The declared effects of build commands that are not simulated; None if the effects are unknown."""
    network_policy: PluginBehavior = field(default_factory=PluginBehavior)
    """How the network plugin enforces NetworkPolicies."""
    unknown_programs_end: bool = True
    """Whether an unknown program exits successfully where it is expected to terminate."""
    start_delays: bool = False
    """Whether creating a container and pulling its image take time."""
    stop_delays: bool = True
    """Whether a process reacts to SIGTERM as on a real node, and each exit is reported before the next start."""
    etcd_members: int = 1
    etcd_quota: int = 0
    """The backend quota in bytes, or 0 for the default."""
    visitors: VisitorsConfig | None = None
    raft: CheckedGroup | None = None
    """The initial state of a Raft group that is stepped by hand. Such a cluster has nothing else."""
    copy: Copy | None = None
    """What is known about the real cluster, if this one was loaded from its export."""

    @property
    def applications(self) -> tuple[Application, ...]:
        """The programs that really run if a built image contains them."""
        return (self.program.application, shop_application()) if self.program else (shop_application(),)


def check_config_keys(config: Mapping[str, Any]) -> None:
    """Raise ValueError for an unknown key."""
    for key in config:
        if key not in _CONFIG_KEYS:
            raise ValueError(
                f"unknown key {key!r} in the cluster configuration; valid keys are {', '.join(_CONFIG_KEYS)}"
            )


def parse_cluster_config(config: Mapping[str, Any]) -> ClusterConfig:
    """Parse a cluster configuration; raise ValueError if it is invalid and ApiError if a part is not simulated."""
    check_config_keys(config)
    clock = parse_time(config.get("clock", DEFAULT_CLOCK))
    if config.get("raft"):
        return ClusterConfig(nodes=[], clock=clock, components=(), raft=_raft(config["raft"]))
    components = tuple(config.get("components", COMPONENTS))
    for name in components:
        if name not in COMPONENTS:
            raise ValueError(f"unknown component {name!r}; valid components are {', '.join(COMPONENTS)}")
    names = config.get("addons") or ()
    addons = tuple(map(find, [names] if isinstance(names, str) else names))
    etcd: Mapping[str, Any] = config.get("etcd") or {}
    if not isinstance(members := etcd.get("members", 1), int) or members < 1:
        raise ValueError(f"the number of etcd members must be a positive integer, got {members!r}")
    defaults: list[Any] = [node for addon in addons for node in addon.nodes(members)]
    entries = _node_list(config.get("nodes", defaults or 3))
    nodes = [node_object(entry, number, clock) for number, entry in enumerate(entries, 1)]
    annotations = {ATTACH_DETACH: "true", node_ttl.ANNOTATION: node_ttl.seconds_for(len(nodes))}
    for node in nodes:
        node["metadata"]["annotations"] = dict(annotations)
    flags = {name: dict(flags) for name, flags in (config.get("flags") or {}).items()}
    if config.get("provisioners"):
        flags["csi-provisioner"] = {**flags.get("csi-provisioner", {}), "drivers": tuple(config["provisioners"])}
    return ClusterConfig(
        nodes=nodes,
        clock=clock,
        components=components,
        flags=flags,
        addons=addons,
        metrics=tuple(dict(entry) for entry in config.get("metrics") or ()),
        feature_gates=dict(config.get("feature_gates") or {}),
        images=_images(config.get("images") or {}, config.get("builds") or ()),
        program=Package(config["program"]) if "program" in config else None,
        files=dict(config.get("files") or {}),
        run_effects=list(config["run_effects"]) if "run_effects" in config else None,
        network_policy=parse_behavior(config.get("network_policy", True)),
        unknown_programs_end=_boolean(config, "unknown_programs_end", default=True),
        start_delays=_boolean(config, "start_delays", default=False),
        stop_delays=_boolean(config, "stop_delays", default=True),
        etcd_members=members,
        etcd_quota=etcd.get("quota_bytes", 0),
        visitors=_visitors(config["visitors"]) if "visitors" in config else None,
    )


def _raft(entry: Any) -> CheckedGroup:
    from k8scourse.kube.etcd.raft.invariants import CheckedGroup, build_group  # Most clusters never need Raft.

    if isinstance(entry, CheckedGroup):
        return entry.fork()
    if not isinstance(entry, Mapping) or not isinstance(entry.get("nodes"), list):
        raise ValueError(f"raft must list its nodes, as in {{nodes: [1, 2, 3]}}, got {entry!r}")
    return build_group(entry)


def _images(declared: Mapping[str, Mapping[str, Any]], builds: Any) -> dict[str, Mapping[str, Any] | Image]:
    """Return the configured images, those of the photo shop that they do not replace, and those to be built."""
    if not isinstance(builds, list | tuple) or not all(isinstance(name, str) for name in builds):
        raise ValueError(f"builds must be a list of image names, got {builds!r}")
    images: dict[str, Mapping[str, Any] | Image] = {name: dict(image) for name, image in declared.items()}
    for name, image in shop_images().items():
        if declared_image(name, declared) is None:
            images[name] = image
    for name in builds:
        reserve_repository(name, images)
    return images


def _visitors(entry: Any) -> VisitorsConfig:
    if not isinstance(entry, Mapping) or not {"url"} <= entry.keys() <= {"url", "from", "rate"}:
        raise ValueError(f"visitors must have the key url, and may have from and rate, got {entry!r}")
    visitors = VisitorsConfig(str(entry["url"]), str(entry.get("from", "")), entry.get("rate", VisitorsConfig.rate))
    if not parse_url(visitors.url).is_http:
        raise ValueError(f"visitors.url must be an HTTP URL, got {visitors.url!r}")
    if type(visitors.rate) is not int or not 1 <= visitors.rate <= 100:
        raise ValueError(f"visitors.rate must be an integer from 1 to 100, got {visitors.rate!r}")
    return visitors


def _boolean(config: Mapping[str, Any], key: str, *, default: bool) -> bool:
    value = config.get(key, default)
    if not isinstance(value, bool):
        raise ValueError(f"{key} must be true or false, got {value!r}")
    return value


def _node_list(nodes: int | list[Any]) -> list[Object]:
    count = nodes if isinstance(nodes, int) else len(nodes)
    if count > MAX_NODES:
        raise ValueError(f"the simulator runs at most {MAX_NODES} nodes, got {count}")
    entries = [f"n{number}" for number in range(1, nodes + 1)] if isinstance(nodes, int) else nodes
    found: list[Object] = []
    for entry in entries:
        node = {"name": entry} if isinstance(entry, str) else dict(entry)
        unknown = [key for key in node if key not in _NODE_KEYS]
        if unknown or not node.get("name"):
            problem = f"has an unknown key {unknown[0]!r}" if unknown else "needs a name"
            raise ValueError(f"a node in the cluster configuration {problem}; valid keys are {', '.join(_NODE_KEYS)}")
        found.append(node)
    return found


def node_object(entry: Mapping[str, Any], number: int, clock: int) -> Object:
    """Build the Node for a configuration entry. Its default addresses are derived from *number*."""
    name = entry["name"]
    labels = {
        "beta.kubernetes.io/arch": "amd64",
        "beta.kubernetes.io/os": "linux",
        "kubernetes.io/arch": "amd64",
        HOSTNAME_LABEL: name,
        "kubernetes.io/os": "linux",
        **(entry.get("labels") or {}),
    }
    resources = {
        key: str(parse_quantity(value))
        for key, value in {**DEFAULT_ALLOCATABLE, **(entry.get("allocatable") or {})}.items()
    }
    pod_cidr = entry.get("podCIDR") or _pod_cidr(number)
    spec: Object = {"podCIDR": pod_cidr, "podCIDRs": [pod_cidr]}
    if entry.get("taints"):
        spec["taints"] = [parse_taint(text) for text in entry["taints"]]
    if entry.get("unschedulable"):
        spec["unschedulable"] = True
    address = entry.get("address") or f"172.18.{number // 250}.{number % 250 + 1}"
    return {
        "apiVersion": "v1",
        "kind": "Node",
        "metadata": {"name": name, "labels": labels},
        "spec": spec,
        "status": {
            "addresses": [{"type": "InternalIP", "address": address}, {"type": "Hostname", "address": name}],
            "allocatable": dict(resources),
            "capacity": dict(resources),
            "conditions": _conditions(entry.get("conditions") or {}, clock),
            "nodeInfo": _node_info(name),
        },
    }


def _pod_cidr(number: int) -> str:
    """Return a node's range of Pod addresses. The ranges go from 10.244 up to 10.255, and then down from 10.243."""
    block = number // 256
    second = 244 + block if 244 + block <= 255 else 255 - block
    return f"10.{second}.{number % 256}.0/24"


def _conditions(given: Mapping[str, str], clock: int) -> list[Object]:
    now = format_time(clock)
    found: list[Object] = []
    for kind in [*_CONDITIONS, *(kind for kind in given if kind not in _CONDITIONS)]:
        status, reason, message = _CONDITIONS.get(kind, ("", "", ""))
        if kind in given and given[kind] != status:
            status = given[kind]
            reason, message = _PRESSURES.get((kind, status), (f"{kind}Is{status}", f"{kind} is {status}"))
        found.append(
            {
                "type": kind,
                "status": status,
                "lastHeartbeatTime": now,
                "lastTransitionTime": now,
                "reason": reason,
                "message": message,
            }
        )
    return found


def _node_info(name: str) -> Object:
    return {
        "architecture": "amd64",
        "bootID": "",
        "containerRuntimeVersion": "containerd://2.2.0",
        "kernelVersion": "6.12.0",
        "kubeProxyVersion": "",
        "kubeletVersion": GIT_VERSION,
        "machineID": name,
        "operatingSystem": "linux",
        "osImage": "Debian GNU/Linux 13 (trixie)",
        "systemUUID": "",
    }


def parse_taint(text: str) -> Object:
    """Parse a taint in kubectl's notation: key=value:Effect or key:Effect."""
    pair, _, effect = text.rpartition(":")
    key, _, value = pair.partition("=")
    if not key or not effect:
        raise ValueError(f"{text!r} is not a taint; write key=value:Effect or key:Effect")
    return {"key": key, "value": value, "effect": effect} if value else {"key": key, "effect": effect}
