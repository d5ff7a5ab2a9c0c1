"""The control plane nodes of a kubeadm cluster: their static Pods, certificates and etcd tools.

Sources: cmd/kubeadm/app/phases/etcd/local.go, pkg/kubelet/config/file.go
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from functools import cache, partial
from hashlib import md5
from importlib.resources import files
from posixpath import dirname
from typing import Any, cast

from k8scourse.errors import K8sCourseError
from k8scourse.host.workspace import MemoryWorkspace, Workspace
from k8scourse.host.workspace.base import rooted
from k8scourse.kube.addons.kubeadm.node_disk import (
    DATABASE_FILES,
    SYSTEM_DIRECTORIES,
    DataDirs,
    NodeWorkspace,
    Snapshots,
    is_system_path,
    read_key,
)
from k8scourse.kube.addons.kubeadm.stacked_etcd import (
    ControlPlaneNode,
    EtcdConfig,
    StackedEtcd,
    StartError,
    Unsimulated,
)
from k8scourse.kube.client.component import Component, ComponentContext
from k8scourse.kube.control_plane_state import NodeInventory
from k8scourse.kube.etcd import certificates
from k8scourse.kube.etcd.leases import SECOND
from k8scourse.kube.etcd.members import LOOPBACK_HOSTS
from k8scourse.kube.etcd_backend import ClusterEtcd, ControlPlaneHosts
from k8scourse.kube.etcdctl import Etcdctl, Etcdutl
from k8scourse.kube.etcdctl.etcdctl import ClientHost
from k8scourse.kube.kubectl.output import Output
from k8scourse.kube.kubelet.etcd_access import ControlPlanePrograms
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.machinery.well_known import CONTROL_PLANE_LABEL, MIRROR_POD_ANNOTATION
from k8scourse.kube.machinery.yaml import read_documents

MANIFESTS = "/etc/kubernetes/manifests"
_API_CLIENTS = ("kube-scheduler", "kube-controller-manager")
_RESTART_DELAY = 5 * SECOND
_EDITABLE_FLAGS = ("name", "data-dir", "initial-cluster", "initial-cluster-state", "initial-cluster-token")


def control_plane_addresses(count: int) -> dict[str, str]:
    """Return the IP addresses of *count* control plane nodes, by node name."""
    return {f"controlplane{n if n > 1 else ''}": f"172.18.0.{10 + n}" for n in range(1, count + 1)}


class KubeadmNodes(Component, ControlPlaneHosts, ControlPlanePrograms):
    """Runs the static Pods of the control plane nodes, and the etcd tools on them."""

    name = "kubeadm-node"
    user = "system:node:controlplane"
    # A kubelet may write only its own mirror Pods, but this identity must work for any node name.
    groups = ("system:masters", "system:authenticated")

    def __init__(self, context: ComponentContext) -> None:
        super().__init__(context)
        self.engine.services.provide(ControlPlaneHosts, self)
        self.engine.services.provide(ControlPlanePrograms, self)
        self._backend = self.engine.services.require(ClusterEtcd)
        self._stacked = StackedEtcd(self._backend)
        self._errors: dict[str, str] = {}
        """Why a static Pod exits, by the hash in its mirror Pod's annotation."""
        self._is_due = False
        self._running: frozenset[str] = frozenset()
        """The static Pods of the first node that ran at the last sync."""

    def start(self) -> None:
        """Write the files that `kubeadm init` and `kubeadm join` create, and start the static Pods."""
        members = list(self._backend.etcd.members.values())
        addresses = control_plane_addresses(len(members))
        self._stacked.nodes = [ControlPlaneNode(name, address, _new_disk(name)) for name, address in addresses.items()]
        for node, member in zip(self._stacked.nodes, members, strict=True):
            self._stacked.adopt(node, _etcd_config(node, _manifests(node)), member)
        self.informers.subscribe("pods", self.name, "pod_changed")
        self.engine.call_soon(self.name, "sync")

    def copy_state(self, source: KubeadmNodes) -> None:
        self._stacked, self._errors, self._is_due = source._stacked.fork(self._backend), source._errors, source._is_due
        self._running = source._running

    def inventory(self) -> NodeInventory:
        """Return what the first node runs and stores."""
        node = self._stacked.nodes[0]
        directories = set()
        snapshots = {}
        for path in _files_below(node.disk, "", SYSTEM_DIRECTORIES[1:]):
            if path.endswith(DATABASE_FILES[0]):
                directories.add(path.removesuffix(f"/{DATABASE_FILES[0]}"))
            elif snapshot := self._backend.etcd.files.get(read_key(node.disk, path) or ""):
                snapshots[path] = snapshot.revision
        directory = node.config.directory if node.config and node.member else ""
        return NodeInventory(self._running, directory, frozenset(directories), snapshots)

    def intact_certificates(self) -> set[tuple[str, str]]:
        """Return the node's name and the path of each certificate and key that is as kubeadm wrote it."""
        return {
            (node.name, path)
            for node in self._stacked.nodes
            for path in certificates.FILES
            if read_key(node.disk, path) == certificates.content(path, node.name)
        }

    def unsimulated_errors(self) -> list[str]:
        """Return the errors of the static Pods that might run on a real node."""
        errors = [self._stacked.split_brain]
        for node in self._stacked.nodes:
            pods = _manifests(node)
            errors += [self._error(node, pods, name) for name in pods]
        return [error for error in errors if isinstance(error, Unsimulated)]

    # The shell

    def _find(self, host: str) -> ControlPlaneNode | None:
        return next((node for node in self._stacked.nodes if host in (node.name, node.address)), None)

    def log_in(self, workspace: Workspace, host: str) -> tuple[str, Workspace] | None:
        """Return the name and files of the control plane node *host*. The first node also has the user's workspace."""
        node = self._find(host)
        if node is None:
            return None
        base = workspace if node is self._stacked.nodes[0] else node.disk
        return node.name, NodeWorkspace(base, node.disk, self._file_changed)

    def file_versions(self) -> object:
        """Implement `ControlPlaneHosts`."""
        return [node.disk.version for node in self._stacked.nodes]

    def _file_changed(self, path: str) -> None:
        if path.startswith("/etc/kubernetes/") or path.endswith(DATABASE_FILES):
            self.schedule_sync()

    def run(self, words: Sequence[str], stdin: str, host: str, disk: Workspace, locate: Callable[[str], str]) -> Output:
        """Run an etcdctl or etcdutl command line on the node *host*. *locate* maps its paths to paths in *disk*."""
        backend, nodes, local = self._backend, self._stacked.nodes, self._find(host)
        snapshots = Snapshots(disk, backend.etcd.files, locate)
        if _tool(words) == "etcdutl":
            return Etcdutl(snapshots, DataDirs(disk, backend.data_dirs, locate)).run(words)
        addresses = {node.name: node.address for node in nodes}
        addresses |= dict.fromkeys(LOOPBACK_HOSTS, local.address if local else "")
        problems = {node.address: f"{node.name}: {node.problem}" for node in nodes if node.problem}
        client = ClientHost(lambda path: read_key(disk, locate(path)), addresses, problems)
        return Etcdctl(backend.etcd, snapshots, client).run(words, stdin)

    def run_in_pod(self, words: Sequence[str], node_name: str, host_path: Callable[[str], str]) -> Output:
        """Run a command line for a container. Only files in the system directories of a control plane node are kept."""
        disk: Workspace = MemoryWorkspace()
        node = next((one for one, api in self._api_nodes() if api["metadata"]["name"] == node_name), None)
        if node is not None:
            disk = NodeWorkspace(disk, node.disk, self._file_changed)

        def locate(path: str) -> str:
            place = host_path(rooted(path)) or f"/container{rooted(path)}"
            with suppress(OSError):
                disk.makedirs(dirname(place))
            return place

        run = partial(self.run, words, "", node.name if node else "", disk, locate)
        return self._backend.run_tool(_tool(words), words, run)

    # Static Pods

    def pod_changed(self, old: Object | None, new: Object | None) -> None:
        """Recreate a mirror Pod after its deletion."""
        if old is not None and new is None and _mirror_hash(old):
            self.engine.call_soon(self.name, "mirror")

    def exit_message(self, pod: Object) -> str:
        """Return the error with which a mirror Pod's container exits, or an empty string."""
        return self._errors.get(_mirror_hash(pod), "")

    def ignored_flags(self, pod: Object) -> list[str]:
        """Return the flags of a mirror Pod that were added, changed or removed without any effect."""
        component = pod["metadata"]["name"].removesuffix(f"-{pod['spec']['nodeName']}")
        node = next((one for one, api in self._api_nodes() if api["metadata"]["name"] == pod["spec"]["nodeName"]), None)
        if node is None or component not in ("kube-apiserver", *_API_CLIENTS) or self.exit_message(pod):
            return []
        flags, original = _flags(pod), _original_flags(node.name, component)
        return [name for name in {**original, **flags} if flags.get(name) != original.get(name)]

    def schedule_sync(self) -> None:
        """Let the kubelets restart the static Pods after a change."""
        if not self._is_due:
            self._is_due = True
            self.engine.call_after(_RESTART_DELAY, self.name, "sync")

    def sync(self) -> None:
        """Start and stop etcd and the API servers according to the manifests."""
        configs, errors = dict[str, EtcdConfig](), dict[str, str]()
        nodes = [(node, _manifests(node)) for node in self._stacked.nodes]
        for node, pods in nodes:
            try:
                configs[node.name] = _etcd_config(node, pods)
            except StartError as error:
                errors[node.name] = error.problem
        self._stacked.sync(configs)
        for node, _ in nodes:
            node.problem = errors.get(node.name, node.problem)
        self._is_due = False
        problems = [self._error(node, pods, "kube-apiserver") for node, pods in nodes]
        self._backend.set_api_problem(self._stacked.split_brain or (problems[0] if all(problems) else ""))
        first, pods = nodes[0]
        self._running = frozenset(name for name in pods if not self._error(first, pods, name))
        self._backend.record_state()
        self._stop_missing_components(nodes)
        self.mirror()

    def _stop_missing_components(self, nodes: list[tuple[ControlPlaneNode, dict[str, Object]]]) -> None:
        """Stop the scheduler and the controllers unless their static Pod runs on at least one node."""
        stopped = [
            component
            for program in _API_CLIENTS
            if all(program not in pods or self._error(node, pods, program) for node, pods in nodes)
            for component in self.context.programs[program]
        ]
        self.engine.set_stopped(frozenset(stopped))

    def _error(self, node: ControlPlaneNode, pods: dict[str, Object], name: str) -> str:
        """Return why the static Pod *name* cannot run. An API server uses only the etcd member on its own node."""
        if name in _API_CLIENTS:
            return _client_error(node, pods[name], name)
        if name == "kube-apiserver":
            try:
                _checked_flags(node, pods, name, lambda flag: flag.startswith("etcd-"))
            except StartError as error:
                return error.problem
        elif name != "etcd":
            return ""
        is_down = node.member is None or not self._backend.etcd.is_running(node.member.number)
        return (node.problem or "etcd was stopped") if is_down else ""

    def _api_nodes(self) -> list[tuple[ControlPlaneNode, Object]]:
        """Return the control plane nodes with their Node objects. A single one can have a different name."""
        objects, nodes = self.informers.list("nodes"), self._stacked.nodes
        if len(nodes) == 1 and objects:
            labeled = (one for one in objects if CONTROL_PLANE_LABEL in one["metadata"].get("labels", ()))
            return [(nodes[0], next(labeled, objects[0]))]
        return [(node, one) for node in nodes for one in objects if one["metadata"]["name"] == node.name]

    def mirror(self) -> None:
        """Make the mirror Pods match the manifests, if the API is available."""
        if self._backend.api_problem or not self._backend.etcd.is_available:
            return
        desired: dict[str, Object] = {}
        self._errors = {}
        for node, api_node in self._api_nodes():
            pods = _manifests(node)
            for name, pod in pods.items():
                error = self._error(node, pods, name)
                # The hash includes the error so that the container restarts when its result changes.
                digest = md5(repr((node.name, pod, error)).encode(), usedforsecurity=False).hexdigest()
                desired[digest], self._errors[digest] = _mirror_pod(pod, api_node, digest), error
        for pod in self.informers.list("pods"):
            digest, metadata = _mirror_hash(pod), pod["metadata"]
            if digest and digest not in desired:
                with suppress(ApiError):
                    self.client.delete("pods", metadata["name"], metadata["namespace"], gracePeriodSeconds=0)
        for pod in desired.values():
            # An existing Pod is left alone, and the kubelet only logs an invalid one. Sending JSON checks the types.
            with suppress(ApiError):
                self.client.request("POST", f"/api/v1/namespaces/{pod['metadata']['namespace']}/pods", pod)


def _files_below(disk: Workspace, folder: str, names: Iterable[str]) -> Iterator[str]:
    for path in (f"{folder}/{name}" for name in names):
        if disk.kind(path) == "directory":
            yield from _files_below(disk, path, disk.listdir(path))
        elif disk.kind(path) == "file":
            yield path


def _tool(words: Sequence[str]) -> str:
    """Return the program's name, which follows any environment assignments."""
    return next(word for word in words if "=" not in word)


def _original_manifest(node: str, component: str) -> str:
    """Return the manifest that kubeadm writes. A node that joins lists the etcd members that exist at that time."""
    addresses = control_plane_addresses(int(node.removeprefix("controlplane") or 1))
    peers = ",".join(f"{name}=https://{address}:2380" for name, address in addresses.items())
    if len(addresses) > 1:
        peers += "\n    - --initial-cluster-state=existing"
    text = (files("k8scourse.kube.addons.kubeadm") / "static_pods" / f"{component}.yaml").read_text(encoding="utf-8")
    return text.format(name=node, address=addresses[node], initial_cluster=peers)


def _new_disk(node: str) -> MemoryWorkspace:
    components = ("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler")
    manifests = {f"{MANIFESTS}/{name}.yaml": _original_manifest(node, name) for name in components}
    disk = MemoryWorkspace(manifests | {path: f"{certificates.content(path, node)}\n" for path in certificates.FILES})
    for directory in (*SYSTEM_DIRECTORIES, "var/backups"):
        disk.makedirs(directory)
    return disk


def _manifests(node: ControlPlaneNode) -> dict[str, Object]:
    """Return the static Pods by name. Like the kubelet, skip hidden and invalid files."""
    pods: dict[str, Object] = {}
    for name in node.disk.listdir(MANIFESTS) if node.disk.kind(MANIFESTS) == "directory" else ():
        with suppress(K8sCourseError, OSError, LookupError, TypeError, ValueError):
            pod: Any = read_documents(node.disk.read_text(f"{MANIFESTS}/{name}"))[0].value
            if not name.startswith(".") and pod["kind"] == "Pod" and pod["spec"]["containers"]:
                pods[pod["metadata"]["name"]] = pod
    return pods


def _mirror_hash(pod: Object) -> str:
    return (pod["metadata"].get("annotations") or {}).get(MIRROR_POD_ANNOTATION, "")


def _mirror_pod(pod: Object, node: Object, digest: str) -> Object:
    node_name, uid = node["metadata"]["name"], node["metadata"]["uid"]
    metadata = {
        "name": f"{pod['metadata']['name']}-{node_name}",
        "namespace": pod["metadata"].get("namespace", "default"),
        "labels": pod["metadata"].get("labels"),
        "annotations": {MIRROR_POD_ANNOTATION: digest, "kubernetes.io/config.source": "file"},
        "ownerReferences": [{"apiVersion": "v1", "kind": "Node", "name": node_name, "uid": uid, "controller": True}],
    }
    tolerations = [{"operator": "Exists", "effect": "NoExecute"}]
    return {"metadata": metadata, "spec": {**pod["spec"], "nodeName": node_name, "tolerations": tolerations}}


def _flags(pod: Object) -> dict[str, str]:
    with suppress(LookupError, TypeError, AttributeError):
        container = pod["spec"]["containers"][0]
        words = (*container["command"][1:], *container.get("args", ()))
        return dict(word.removeprefix("--").partition("=")[::2] for word in words)
    return {}


@cache
def _original_flags(node: str, component: str) -> dict[str, str]:
    return _flags(cast(Object, read_documents(_original_manifest(node, component))[0].value))


def _checked_flags(
    node: ControlPlaneNode, pods: dict[str, Object], component: str, is_fixed: Callable[[str], bool]
) -> dict[str, str]:
    """Return a static Pod's flags. Raises StartError if it is missing or a flag that *is_fixed* was changed."""
    if component not in pods:
        raise StartError(f"{MANIFESTS} has no valid manifest for {component}")
    flags, original = _flags(pods[component]), _original_flags(node.name, component)
    for name in filter(is_fixed, {**original, **flags}):
        if flags.get(name) != original.get(name):
            remedy = f"Use --{name}={original[name]}" if name in original else "Remove it"
            raise StartError(Unsimulated(f"changing the flag --{name} of {component} is not simulated. {remedy}"))
    return flags


def _client_error(node: ControlPlaneNode, pod: Object, component: str) -> str:
    """Return why the scheduler or the controller manager cannot start with this manifest, or an empty string."""
    with suppress(LookupError, TypeError, AttributeError):
        container = pod["spec"]["containers"][0]
        if not container["image"].startswith(f"registry.k8s.io/{component}:"):
            return Unsimulated(f"running {component} from the image {container['image']} is not simulated")
        if (program := container["command"][0]).rpartition("/")[2] != component:
            return f'exec: "{program}": executable file not found in $PATH'
    flags, original = _flags(pod), _original_flags(node.name, component)
    if "kubeconfig" not in flags:
        return "invalid configuration: no configuration has been provided"
    if flags["kubeconfig"] != original["kubeconfig"]:
        return f"stat {flags['kubeconfig']}: no such file or directory"
    return ""


def _etcd_config(node: ControlPlaneNode, pods: dict[str, Object]) -> EtcdConfig:
    """Read etcd's manifest. Raises StartError if it cannot run."""
    flags = _checked_flags(node, pods, "etcd", lambda flag: flag not in _EDITABLE_FLAGS)
    pod = pods["etcd"]
    for path in (value for name, value in flags.items() if name.endswith("-file")):
        found = read_key(node.disk, _host_path(pod, path))
        if found is None:
            raise StartError(f"open {path}: no such file or directory")
        if found != certificates.content(path, node.name):
            raise StartError(
                Unsimulated(f"{path} is not the file that kubeadm created for this node. Other files are not simulated")
            )
    directory = _host_path(pod, flags.get("data-dir", "default.etcd"))
    if not directory:
        raise StartError(
            "etcd's --data-dir is not on a hostPath volume. A real etcd would start with an empty database"
        )
    if not is_system_path(directory):
        raise StartError(Unsimulated(f"a data directory outside /{', /'.join(SYSTEM_DIRECTORIES)} is not simulated"))
    return EtcdConfig(pod, {**flags, "name": flags.get("name") or "default"}, directory)


def _host_path(pod: Object, path: str) -> str:
    """Return the path on the node for a *path* in the Pod's container, or an empty string."""
    with suppress(LookupError, TypeError, AttributeError):
        inside = f"{rooted(path)}/"
        volumes = {volume["name"]: volume for volume in pod["spec"]["volumes"]}
        for mount in sorted(pod["spec"]["containers"][0]["volumeMounts"], key=lambda mount: -len(mount["mountPath"])):
            if inside.startswith(prefix := f"{rooted(mount['mountPath'])}/"):
                return rooted(f"{volumes[mount['name']]['hostPath']['path']}/{inside.removeprefix(prefix)}")
    return ""
