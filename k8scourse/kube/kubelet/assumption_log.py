"""Records, while a change is tried, each moment in which the kubelet assumes what a real one would find out."""

from functools import cache
from typing import TYPE_CHECKING, Literal, NamedTuple

from k8scourse.kube.client.informers import Informers
from k8scourse.kube.images.behavior import exported_tag
from k8scourse.kube.images.image import Image
from k8scourse.kube.kubelet.observations import data_read_by, settings_of, workload_of
from k8scourse.kube.kubelet.processes import runs_to_completion
from k8scourse.kube.kubelet.runtime import INIT_CONTAINERS, ContainerRuntime, all_containers
from k8scourse.kube.machinery.objects import Object

if TYPE_CHECKING:
    from k8scourse.kube.kubelet.dependencies import Dependencies

AssumptionKind = Literal["init", "new init", "new settings", "image exists", "image has ports", "image is missing"]


class Assumption(NamedTuple):
    """Something that was assumed about a container of a workload.

    Attributes:
        kind: "init" if an init container has succeeded although its program did not run, and "new init" if no Pod had
            its settings before. "new settings" is the same for any other container. The rest are a registry's replies.
        namespace: The namespace of the workload.
        workload: Its name.
        name: The name of the container, or that of the image.
        settings: A text that differs between the versions of the container.
    """

    kind: AssumptionKind
    namespace: str
    workload: str
    name: str
    settings: str = ""


class AssumptionLog:
    """The assumptions of one fork. The forks of that fork do not inherit it.

    Args:
        tools: The dependencies of the fork's kubelet.
        earlier: The objects before the change, which must stay as they are.
        is_copy: Whether the cluster is the copy of a real one, whose registry may have other images than we know.
    """

    def __init__(self, tools: Dependencies, earlier: Informers, *, is_copy: bool) -> None:
        self._tools = tools
        self._earlier = earlier
        self._is_copy = is_copy
        self._pods = cache(self._pods_by_workload)
        self.entries: dict[Assumption, None] = {}
        """The assumptions, in the order in which they were first made."""

    def _pods_by_workload(self, namespace: str) -> dict[str, list[Object]]:
        pods: dict[str, list[Object]] = {}
        for pod in self._earlier.list("pods", namespace):
            pods.setdefault(workload_of(pod), []).append(pod)
        return pods

    def _add(self, kind: AssumptionKind, pod: Object, name: str, settings: str = "") -> None:
        self.entries[Assumption(kind, pod["metadata"]["namespace"], workload_of(pod), name, settings)] = None

    def record_pull(self, pod: Object, container: Object, image: Image) -> None:
        """Record that the simulator has answered for the registry of an image that the export does not have."""
        if not self._is_copy or exported_tag(container["image"]) in self._tools.images:
            return
        kind = "image has ports" if self._tools.processes.servers.ports(container) else "image exists"
        self._add(kind if image.pulls else "image is missing", pod, container["image"])

    def record_start(self, pod: Object, container: Object, state: ContainerRuntime) -> None:
        """Record what a container that has just started is assumed to do."""
        if state.failure is not None:
            return
        processes, observations = self._tools.processes, self._tools.observations
        data = data_read_by(pod, container, self._tools.informers)
        has_new_data = data != data_read_by(pod, container, self._earlier)
        is_new = has_new_data or not (observations.covers(pod, container) or self._ran_before(pod, container))
        settings = settings_of(pod, container) + repr(data)
        if state.place == INIT_CONTAINERS and runs_to_completion(pod, container, state):
            if state.has_assumptions or processes.image(container).is_exported:
                self._add("new init" if is_new else "init", pod, container["name"], settings)
        elif has_new_data or (is_new and processes.servers.ports(container) is None):
            self._add("new settings", pod, container["name"], settings)

    def _ran_before(self, pod: Object, container: Object) -> bool:
        # A copy has not run anything, so only what the export shows counts.
        replicas = () if self._is_copy else self._pods(pod["metadata"]["namespace"]).get(workload_of(pod), ())
        settings = settings_of(pod, container)
        return any(settings_of(old, one) == settings for old in replicas for one in all_containers(old))
