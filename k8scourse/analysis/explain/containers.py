"""Notes about a pod's containers: their restarts, likely mistakes, and what is assumed about them."""

import re
from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING

from k8scourse.analysis.reasons.words import statement
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.kubelet.notes import is_component
from k8scourse.kube.kubelet.runtime import all_containers
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.text import pluralize

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_METADATA_ENTRY = re.compile(r"metadata\.(?P<noun>label|annotation)s\['(?P<key>.+)'\]")


def restart_notes(pod: Object) -> Iterator[str]:
    """Yield a note for each container that has restarted, with how it last ended."""
    status = pod.get("status") or {}
    for container in (*(status.get("initContainerStatuses") or ()), *(status.get("containerStatuses") or ())):
        last = get_path(container, "state.terminated") or get_path(container, "lastState.terminated")
        if last and container["restartCount"]:
            yield (
                f"container {container['name']} has had {pluralize(container['restartCount'], 'restart')}; it last "
                f"exited with code {last['exitCode']} ({last.get('reason')}) at {last['finishedAt']}"
            )


def pod_warnings(cluster: BaseCluster, pods: Sequence[Object]) -> list[str]:
    """Return the likely mistakes in the first replica that has any. Replicas on one node have the same ones."""
    kubelet = cluster.view.find_component(Kubelet)
    if kubelet is None:
        return []
    for pod in {pod["spec"].get("nodeName"): pod for pod in pods}.values():
        notes = [note for one in all_containers(pod) for note in kubelet.queries.warnings(pod, one["name"])]
        notes += _missing_metadata(pod)
        if notes:
            return notes
    return []


def _missing_metadata(pod: Object) -> Iterator[str]:
    """Yield a note for each variable that the downward API leaves empty, which is no error."""
    for container in all_containers(pod):
        for variable in container.get("env") or ():
            source = _METADATA_ENTRY.fullmatch(get_path(variable, "valueFrom.fieldRef.fieldPath") or "")
            if source and source["key"] not in (pod["metadata"].get(f"{source['noun']}s") or ()):
                yield statement("metadata_missing", variable=variable["name"], **source.groupdict())


def assumed_images(cluster: BaseCluster, pods: Sequence[Object]) -> list[str]:
    """Return the images whose containers in *pods* are only assumed to run."""
    containers = [one for pod in pods for one in all_containers(pod) if not is_component(pod, one)]
    return list(dict.fromkeys(one["image"] for one in containers if cluster.view.servers.is_assumed(one)))


def assumptions(cluster: BaseCluster, pod: Object) -> tuple[str, ...]:
    """Return a note for each program or setting in the pod whose effect is assumed rather than simulated."""
    kubelet = cluster.view.find_component(Kubelet)
    if kubelet is None:
        return ()
    containers = (*(pod["spec"].get("initContainers") or ()), *pod["spec"]["containers"])
    sentences = []
    for container in containers:
        if not is_component(pod, container):
            sentences += [
                *kubelet.queries.assumptions(pod, container["name"]),
                *kubelet.queries.assumed_push(container),
            ]
    return tuple(dict.fromkeys(sentences))
