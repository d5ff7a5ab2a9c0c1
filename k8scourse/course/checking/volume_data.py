"""The files in volumes and containers that an answer must not destroy."""

from __future__ import annotations

import re
from collections.abc import Iterator
from posixpath import basename

from k8scourse.api import Cluster
from k8scourse.kube.component_helpers.pod_references import claim_name
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.kubelet.written_files import writable_layer
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.shell.filesystem import StoredFile
from k8scourse.kube.shell.tree import File
from k8scourse.kube.storage.disks import Files, disk_of

_PLACEHOLDER = {"data.db": "This file stands for the data that the application has stored.\n"}
_REPLACEABLE = re.compile(r"tmp/|etc/kubernetes/manifests/|var/lib/etcd")
"""Temporary files, and what is moved or replaced during the maintenance of a control plane."""


def add_application_data(cluster: Cluster) -> None:
    """Put a file on each empty persistent volume that is bound or released, so that erasing it loses something."""
    kubelet, informers = cluster.view.find_component(Kubelet), cluster.view.informers
    volumes = informers.list("persistentvolumes")
    if kubelet is None or not volumes:
        return
    processes = kubelet.tools.processes
    # The simulator stores what a command or a database writes.
    simulated = {
        (pod["metadata"]["namespace"], claim_name(pod, volume))
        for pod in informers.list("pods")
        if any(one.get("command") or not processes.image(one).http for one in pod["spec"]["containers"])
        for volume in pod["spec"].get("volumes") or ()
    }
    for volume in volumes:
        claim = get_path(volume, "spec.claimRef.namespace"), get_path(volume, "spec.claimRef.name")
        is_used = claim not in simulated and get_path(volume, "status.phase") in ("Bound", "Released")
        for node in informers.list("nodes") if is_used else ():
            disk = disk_of(volume["spec"], node["metadata"]["name"])
            if disk is not None and not any(processes.disks.read(disk)):
                processes.disks.write(disk, _PLACEHOLDER)


def lost_files(before: Cluster, after: Cluster) -> Iterator[tuple[str, str]]:
    """Yield an identifier and a sentence for each file that was deleted or overwritten. Appending loses nothing."""
    old, new = before.view.find_component(Kubelet), after.view.find_component(Kubelet)
    if old is None or new is None:
        return
    old_disks, new_disks = old.tools.processes.stored_files(), new.tools.processes.stored_files()
    for disk, files in old_disks.items():
        # The disks of a Pod are meant to be deleted with it.
        if disk.startswith("pod/") and disk not in new_disks:
            continue
        for path in _lost_paths(files, new_disks.get(disk, {})):
            place = "a Pod" if disk.startswith("pod/") else disk
            yield f"{place} {path}", f"the file `{basename(path)}` was deleted or overwritten"
    for (namespace, name), runtime in new.tools.processes.pods.items():
        pod = before.view.informers.get("pods", name, namespace)
        for container in pod["spec"]["containers"] if pod and pod["metadata"]["uid"] == runtime.uid else ():
            if pod is None or (state := runtime.containers.get(container["name"])) is None:
                continue
            layer = writable_layer(pod, container, state).disk
            changes = new_disks.get(layer, {})
            if changes and changes is not old_disks.get(layer) and (namespace, name) in old.tools.processes.pods:
                known = old.queries.files(pod, container["name"])
                touched = {path: known[f"/{path}"] for path in changes if f"/{path}" in known}
                for path in _lost_paths(touched, changes):
                    yield f"a Pod {path}", f"the file `{basename(path)}` was deleted or overwritten"


def _lost_paths(old: Files, new: Files) -> Iterator[str]:
    for path, text in old.items() if old is not new else ():
        is_kept = path in new and _is_file(path, new[path]) and new[path].startswith(text)
        if _is_file(path, text) and not is_kept and not _REPLACEABLE.match(path):
            yield path


def _is_file(path: str, text: str) -> bool:
    return isinstance(text.node, File) if isinstance(text, StoredFile) else not path.endswith("/")
