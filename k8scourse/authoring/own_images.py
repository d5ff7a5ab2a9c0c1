"""Declares the images of a solution that the simulator does not know."""

from typing import Any

from k8scourse.api import Cluster
from k8scourse.checking.effects.pods import next_pod
from k8scourse.checking.objects import PROBES, WORKLOADS, containers_of, pod_spec, stored_objects
from k8scourse.kube.component_helpers.endpoints import find_port
from k8scourse.kube.images.behavior import repository
from k8scourse.kube.images.reference import short_name
from k8scourse.kube.kubelet.runtime import all_containers
from k8scourse.kube.kubelet.users import security_context
from k8scourse.kube.machinery.fieldpath import all_fields
from k8scourse.kube.machinery.objects import Object, controller_of


def declare_images(solved: Cluster, own_text: str) -> tuple[dict[str, Any], list[str]]:
    """Describe the unknown images in the cluster that a solution has left.

    Args:
        solved: The cluster.
        own_text: The start and the solution. An image that they do not name belongs to an addon.

    Returns:
        The entries of `cluster.images` for servers, and a sentence for each unknown image.
    """
    ports: dict[str, set[int]] = {}
    users: dict[str, dict[str, str]] = {}
    has_exported = False
    for obj in filter(pod_spec, stored_objects(solved).values()):
        pod = next_pod(obj)
        for container in filter(solved.view.servers.is_assumed, all_containers(pod)):
            name = repository(short_name(container["image"]))
            if solved.view.servers.is_exported(container):
                has_exported = True
                continue
            if name not in own_text and obj["metadata"]["namespace"] == "kube-system":
                continue
            ports.setdefault(name, set())
            # Old ReplicaSets keep the mistakes of the starting state, and a declared server would never complete.
            if obj["kind"] in (*WORKLOADS, "Pod") and not controller_of(obj) and container in containers_of(pod):
                ports[name] |= _ports(solved, pod, container)
            security = security_context(pod, container)
            if security.get("runAsNonRoot") and "runAsUser" not in security:
                users[name] = {"user": "1000"}
    images = {}
    sentences = []
    if has_exported:
        sentences.append("The programs in the exported images. Your solution is trusted to repair one that fails.")
    for name, numbers in sorted(ports.items()):
        if numbers:
            images[name] = {"listens": sorted(numbers), **users.get(name, {})}
            listed = " and ".join(map(str, sorted(numbers)))
            sentences.append(f"The program in `{name}`. `cluster.images` declares that it answers on port {listed}.")
        else:
            sentences.append(f"The program in `{name}`. It has no port, and is assumed to work.")
    return images, sentences


def _ports(cluster: Cluster, pod: Object, container: Object) -> set[int]:
    """Return the ports that a container lists, and those on which the solution relies."""
    ports = {port["containerPort"] for port in container.get("ports", ())}
    if not ports:
        for service in cluster.view.informers.list("services", pod["metadata"]["namespace"]):
            selector = service["spec"].get("selector")
            if selector and selector.items() <= pod["metadata"]["labels"].items():
                ports.update(filter(None, (find_port(pod, port) for port in service["spec"].get("ports", ()))))
    for path, value in all_fields([container.get(probe) for probe in PROBES]):
        if path[-1] == "port" and isinstance(value, int):
            ports.add(value)
    return ports
