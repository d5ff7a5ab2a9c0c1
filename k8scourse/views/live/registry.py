"""How an image travels: from the learner's computer to the registry, and from there to the Pods."""

from collections.abc import Iterator
from typing import TYPE_CHECKING

from k8scourse.analysis.system_objects import is_system
from k8scourse.kube.component_helpers.pod_status import is_terminal
from k8scourse.kube.images.behavior import REGISTRY, is_in_registry
from k8scourse.kube.machinery.objects import Object
from k8scourse.simulation.state_log import Moment, StateLog
from k8scourse.views.live.cards import pod_state, pod_status_text
from k8scourse.views.live.diagram import Arrow, Box, Row, diagram_scene
from k8scourse.views.live.object_keys import Objects, key_of, label_of
from k8scourse.views.live.scene import Caption, Note, Scene
from k8scourse.views.live.scene_builder import SceneBuilder

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_COMPUTER = "Images//computer"
_REGISTRY = "Images//registry"
_COMPUTER_NOTE = Note("Your computer", ["`docker build` and `docker tag` change only this list."], "docker images")
_REGISTRY_NOTE = Note("Registry", ["It has what was pushed, and the nodes pull from it."], "kubectl describe pods")
_MAX_IMAGES = 3
_MAX_PODS = 4


class RegistrySceneBuilder(SceneBuilder):
    """Shows the images that the learner has built and pushed, and the Pods that ask for them."""

    kinds = ("Pod",)
    has_preview = False
    invitation = "An image goes from your computer to the registry, and from there to the nodes."
    _next_name = 0

    def recorded_captions(self, cluster: BaseCluster) -> Iterator[tuple[Moment, Caption]]:
        history = _name_history(cluster)
        for moment, before, after in history.changes(self._next_name):
            for name, is_published in after.items():
                if name not in before:
                    yield moment, Caption(f"**Your computer** has the image `{name}`.", [_COMPUTER], is_command=True)
                if is_in_registry(name) and is_published and not before.get(name):
                    yield moment, Caption(f"**You** pushed `{name}` to the registry.", [_REGISTRY], is_command=True)
        self._next_name = history.end

    def scene_at(self, cluster: BaseCluster, objects: Objects, time: int) -> Scene:
        names = _name_history(cluster).at(self.moment)
        pushed = [name for name, is_published in names.items() if is_published and is_in_registry(name)]
        pods = [obj for obj in objects.values() if obj["kind"] == "Pod" and not is_system(obj) and not is_terminal(obj)]
        pods = sorted(pods, key=lambda pod: pod["metadata"]["creationTimestamp"])[-_MAX_PODS:]
        wanted = [image for image in map(_image_of, pods) if is_in_registry(image)]
        missing = [image for image in dict.fromkeys(wanted) if image not in pushed]
        stored = [Row(_path_of(name), style="fixed") for name in pushed[-_MAX_IMAGES:]]
        stored += [Row(_path_of(name), "not here", "refused") for name in missing[:1]]
        built = [Row(name, style="fixed") for name in list(names)[-_MAX_IMAGES:]]
        parts = [
            Box(_COMPUTER, "Your computer", "computer", rows=built or [Row("no images")], note=_COMPUTER_NOTE),
            Arrow("push", "right", "push", "decision" if pushed else "plain"),
            Box(_REGISTRY, REGISTRY, "registry", rows=stored or [Row("no images")], note=_REGISTRY_NOTE),
            Arrow("pull", "down", "pull", "broken" if missing else "decision" if wanted else "plain"),
            Box("//cluster", "Cluster", "cluster", shape="workers", members=list(map(_pod_box, pods))),
        ]
        return diagram_scene("registry", parts)


def _name_history(cluster: BaseCluster) -> StateLog[dict[str, bool]]:
    # Asking for the builder would create it.
    return cluster.control.image_builder.name_history if cluster.view.images_revision else StateLog({})


def _pod_box(pod: Object) -> Box:
    image = _image_of(pod)
    origin = "registry" if is_in_registry(image) else ""
    rows = [Row(pod_status_text(pod), style="status"), Row(_path_of(image), origin, "code")]
    return Box(key_of(pod), label_of(pod), kind="Pod", rows=rows, state=pod_state(pod), shape="object")


def _image_of(pod: Object) -> str:
    return pod["spec"]["containers"][0]["image"]


def _path_of(image: str) -> str:
    return image.removeprefix(f"{REGISTRY}/")
