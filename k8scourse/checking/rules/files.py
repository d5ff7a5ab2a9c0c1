"""The files in volumes and containers that an answer must not destroy."""

import re
from collections.abc import Iterator
from posixpath import basename

from k8scourse.api import Cluster
from k8scourse.checking.rules.footprint import Footprint, Violation
from k8scourse.kube.component_helpers.pod_references import claim_name
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.kubelet.written_files import writable_layer
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.shell.filesystem import StoredFile
from k8scourse.kube.shell.tree import File
from k8scourse.kube.storage.disks import Files, disk_of

PLACEHOLDER = {"data.db": "This file stands for the data that the application has stored.\n"}
_REPLACEABLE = re.compile(r"tmp/|etc/kubernetes/manifests/|var/lib/etcd")
"""Temporary files, and what is moved or replaced during the maintenance of a control plane."""


def add_application_data(cluster: Cluster) -> None:
    """Put a file on each empty persistent volume that is bound or released, so that erasing it loses something."""
    kubelet = cluster.view.find_component(Kubelet)
    informers = cluster.view.informers
    if kubelet is None or not informers.list("persistentvolumes"):
        return
    processes = kubelet.tools.processes
    # The simulator stores what a command or a database writes.
    simulated_claims = set()
    for pod in informers.list("pods"):
        if any(item.get("command") or not processes.image(item).http for item in pod["spec"]["containers"]):
            for volume in pod["spec"].get("volumes") or ():
                simulated_claims.add((pod["metadata"]["namespace"], claim_name(pod, volume)))
    for volume in informers.list("persistentvolumes"):
        claim = get_path(volume, "spec.claimRef.namespace"), get_path(volume, "spec.claimRef.name")
        if claim in simulated_claims or get_path(volume, "status.phase") not in ("Bound", "Released"):
            continue
        for node in informers.list("nodes"):
            disk = disk_of(volume["spec"], node["metadata"]["name"])
            if disk is not None and not any(processes.disks.read(disk)):
                processes.disks.write(disk, PLACEHOLDER)


def lost_files(footprint: Footprint) -> Iterator[Violation]:
    """Yield each file that was deleted or overwritten. Appending loses nothing."""
    old = footprint.before.view.find_component(Kubelet)
    new = footprint.after.view.find_component(Kubelet)
    if old is None or new is None:
        return
    old_disks = old.tools.processes.stored_files()
    new_disks = new.tools.processes.stored_files()
    for disk, files in old_disks.items():
        if not disk.startswith("pod/"):
            yield from _lost(disk, files, new_disks.get(disk, {}))
        elif disk in new_disks:  # The disks of a Pod are meant to be deleted with it.
            yield from _lost("a Pod", files, new_disks[disk])
    # The files of an image are on no disk until a container's writable layer hides them.
    for (namespace, name), runtime in new.tools.processes.pods.items():
        pod = footprint.before.view.informers.get("pods", name, namespace)
        if pod is None or pod["metadata"]["uid"] != runtime.uid or (namespace, name) not in old.tools.processes.pods:
            continue
        for container in pod["spec"]["containers"]:
            if (state := runtime.containers.get(container["name"])) is None:
                continue
            layer = writable_layer(pod, container, state).disk
            changes = new_disks.get(layer, {})
            if changes and changes is not old_disks.get(layer):
                known = old.queries.files(pod, container["name"])
                touched = {path: known[f"/{path}"] for path in changes if f"/{path}" in known}
                yield from _lost("a Pod", touched, changes)


def _lost(place: str, old: Files, new: Files) -> Iterator[Violation]:
    for path, text in old.items():
        is_kept = path in new and _is_file(path, new[path]) and new[path].startswith(text)
        if _is_file(path, text) and not is_kept and not _REPLACEABLE.match(path):
            yield Violation(f"the file `{basename(path)}` was deleted or overwritten", identity=f"{place} {path}")


def _is_file(path: str, text: str) -> bool:
    return isinstance(text.node, File) if isinstance(text, StoredFile) else not path.endswith("/")
