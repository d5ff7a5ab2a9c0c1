"""The pictures that show how a part of Kubernetes works. Each takes the arguments of `LivePicture`."""

from k8scourse.messages.picture import Traffic
from k8scourse.views.live.control_plane import ControlPlaneSceneBuilder
from k8scourse.views.live.intruder import IntruderSceneBuilder
from k8scourse.views.live.notes import NoteSceneBuilder
from k8scourse.views.live.pod_inside import PodSceneBuilder
from k8scourse.views.live.registry import RegistrySceneBuilder
from k8scourse.views.live.scaling import ScalingSceneBuilder
from k8scourse.views.live.scene import Scene
from k8scourse.views.live.taints import TaintSceneBuilder
from k8scourse.widgets.live_picture import LivePicture


class ScalingPicture(LivePicture):
    """Shows a workload with its queue or load, KEDA's polls, and the arithmetic of its HPA."""

    _builder_type = ScalingSceneBuilder


class ControlPlanePicture(LivePicture):
    """Shows the programs of the control plane, the keys that etcd has just stored, and its snapshots."""

    _builder_type = ControlPlaneSceneBuilder


class PodPicture(LivePicture):
    """Shows the containers of one Pod."""

    _builder_type = PodSceneBuilder


class RegistryPicture(LivePicture):
    """Shows the images on the learner's computer and in the registry, and the Pods that ask for them."""

    _builder_type = RegistrySceneBuilder


class TaintPicture(LivePicture):
    """Shows the nodes with their taints as gates, and the Pods that pass them or are turned away."""

    _builder_type = TaintSceneBuilder


class IntruderPicture(LivePicture):
    """Shows what a container's image offers an intruder, and the result of their last command."""

    _builder_type = IntruderSceneBuilder


class NotePicture(LivePicture):
    """Shows the annotations on a visitor's way, and who reads them."""

    _builder_type = NoteSceneBuilder

    def _shown_traffic(self, scene: Scene, traffic: Traffic | None) -> Traffic | None:
        # The visitors' page would give the result away in the frame at rest.
        return None if "plain" in self._builder.fields else traffic
