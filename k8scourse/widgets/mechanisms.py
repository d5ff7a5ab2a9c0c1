"""The pictures that show how a part of Kubernetes works. Each takes the arguments of `LivePicture`."""

from __future__ import annotations

from k8scourse.views.live.control_plane import ControlPlaneStage
from k8scourse.views.live.pod_inside import PodStage
from k8scourse.views.live.registry import RegistryStage
from k8scourse.views.live.scaling import ScalingStage
from k8scourse.widgets.live_picture import LivePicture


class ScalingPicture(LivePicture):
    """Shows a workload with its queue or load, KEDA's polls, and the arithmetic of its HPA."""

    _stage_type = ScalingStage


class ControlPlanePicture(LivePicture):
    """Shows the programs of the control plane, the keys that etcd has just stored, and its snapshots."""

    _stage_type = ControlPlaneStage


class PodPicture(LivePicture):
    """Shows the containers of one Pod."""

    _stage_type = PodStage


class RegistryPicture(LivePicture):
    """Shows the images on the learner's computer and in the registry, and the Pods that ask for them."""

    _stage_type = RegistryStage
