"""What a container sees in its PID, network and mount namespaces."""

from collections.abc import Iterable, Iterator

from k8scourse.kube.client.informers import Informers
from k8scourse.kube.component_helpers.pod_references import claim_name
from k8scourse.kube.images.application import Launch
from k8scourse.kube.images.behavior import Images, image_for, process_of
from k8scourse.kube.images.listening import listening_ports
from k8scourse.kube.kubelet.runtime import RUNNING, PodRuntime, all_containers
from k8scourse.kube.kubelet.users import owner_of_process
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.quantity import parse_quantity
from k8scourse.kube.shell.process import MountedDisk, VisibleProcess
from k8scourse.kube.storage.well_known import CLAIMS

_PAUSE = VisibleProcess(65535, "/pause", is_childless=True)
_BLOCK_DRIVERS = ("ebs.csi.aws.com", "pd.csi.storage.gke.io", "disk.csi.azure.com")


def _running(pod: Object, runtime: PodRuntime) -> Iterator[Object]:
    states = runtime.containers
    return (one for one in all_containers(pod) if one["name"] in states and states[one["name"]].state == RUNNING)


def visible_processes(pod: Object, container: Object, runtime: PodRuntime, images: Images) -> list[VisibleProcess]:
    """Return each container's main process in the PID namespace of *container*."""
    shared = pod["spec"].get("shareProcessNamespace")
    others = [
        one
        for one in _running(pod, runtime)
        if one["name"] != container["name"] and (shared or one["name"] == container.get("targetContainerName"))
    ]
    found = [_PAUSE] if shared else []
    if pod["spec"].get("hostPID"):
        found.append(VisibleProcess(0, "(the processes of the node are not simulated)"))
    for one in (*others, container):
        image = image_for(one, images)
        argv = process_of(one, image) or (
            image.server.command if image.server else (f"(the command of {one['image']} is not simulated)",)
        )
        # nginx changes its own title.
        title = "nginx: master process " if argv[0] == "nginx" else ""
        user: int | str = owner_of_process(pod, one, image).user
        if not (user or one.get("command")) and image.server and image.server.is_started_by(argv):
            user = image.server.user or user
        state = runtime.containers.get(one["name"])
        runs_application = state is not None and isinstance(state.launch, Launch)
        found.append(VisibleProcess(user, title + " ".join(argv), is_childless=runs_application))
    return found


def conflicting_ports(
    container: Object, neighbors: Iterable[tuple[Object, PodRuntime]], images: Images
) -> frozenset[int]:
    """Return the ports of *container* that are known to be open in the pods that share its network namespace."""

    def ports(one: Object) -> frozenset[int]:
        image = image_for(one, images)
        serves = image.server is not None and image.server.is_started_by(process_of(one, image))
        return (listening_ports(one, images) if serves or image.application else None) or frozenset()

    others = (one for pod, runtime in neighbors for one in _running(pod, runtime) if one is not container)
    return frozenset(port for one in others for port in ports(one) & ports(container))


def block_file_system(pod: Object, volume: Object, runtime: PodRuntime) -> str:
    """Return the file system type if *volume* is a formatted cloud disk, and otherwise ""."""
    spec = runtime.mounted.get(claim_name(pod, volume) or "", {}).get("spec", volume)
    source = spec.get("awsElasticBlockStore") or spec.get("gcePersistentDisk")
    if (spec.get("csi") or {}).get("driver") in _BLOCK_DRIVERS:
        source = spec["csi"]
    return source.get("fsType") or "ext4" if source else ""


def mounted_disks(pod: Object, container: Object, runtime: PodRuntime, informers: Informers) -> list[MountedDisk]:
    """Return the root file system and the volumes of a container."""
    node = (informers.get("nodes", runtime.node) or {}).get("status", {}).get("capacity", {})
    disk = node.get("ephemeral-storage", "0")
    found = [MountedDisk("overlay", "/", parse_quantity(disk).value())]
    volumes = {one["name"]: one for one in pod["spec"].get("volumes") or ()}
    for mount in container.get("volumeMounts") or ():
        volume = volumes.get(mount["name"], {})
        empty, name = volume.get("emptyDir") or {}, claim_name(pod, volume) or ""
        claim = informers.get(CLAIMS, name, pod["metadata"]["namespace"]) or {}
        device, size = "/dev/vda1", disk
        if empty.get("medium") == "Memory" or volume.keys() & {"secret", "projected", "downwardAPI"}:
            device, size = "tmpfs", empty.get("sizeLimit") or node.get("memory", "0")
        # A directory on the node is not limited to the size of its claim.
        elif name in runtime.mounted and "hostPath" not in runtime.mounted[name]["spec"]:
            device, size = f"/dev/nvme{len(found)}n1", claim.get("status", {}).get("capacity", {}).get("storage", disk)
        is_top = not (mount.get("subPath") or mount.get("subPathExpr"))
        found.append(
            MountedDisk(
                device,
                mount["mountPath"].rstrip("/"),
                parse_quantity(size).value(),
                is_top and block_file_system(pod, volume, runtime).startswith("ext"),
            )
        )
    return found if any(one.path == "/dev/shm" for one in found) else [*found, MountedDisk("shm", "/dev/shm", 64 << 20)]
