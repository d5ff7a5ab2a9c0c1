"""The components of a cluster, in the order in which they receive watch events."""

from k8scourse.cluster.config import ClusterConfig
from k8scourse.kube.autoscaling.horizontal_controller import HorizontalController
from k8scourse.kube.autoscaling.load.generator import LoadGenerator
from k8scourse.kube.autoscaling.metrics_apis import MetricsAPIs
from k8scourse.kube.client.component import Component, ComponentContext
from k8scourse.kube.controllers.attach_detach import AttachDetachController
from k8scourse.kube.controllers.clusterrole_aggregation import ClusterRoleAggregationController
from k8scourse.kube.controllers.cronjob import CronJobController
from k8scourse.kube.controllers.csi_provisioner import CSIProvisioner
from k8scourse.kube.controllers.csi_resizer import CSIResizer
from k8scourse.kube.controllers.daemonset import DaemonSetController
from k8scourse.kube.controllers.deployment import DeploymentController
from k8scourse.kube.controllers.disruption import DisruptionController
from k8scourse.kube.controllers.endpoints import EndpointsController
from k8scourse.kube.controllers.endpointslice import EndpointSliceController
from k8scourse.kube.controllers.endpointslice_mirroring import EndpointSliceMirroringController
from k8scourse.kube.controllers.ephemeral_volume import EphemeralVolumeController
from k8scourse.kube.controllers.garbage_collector import GarbageCollector
from k8scourse.kube.controllers.job import JobController
from k8scourse.kube.controllers.load_balancer import LoadBalancerController
from k8scourse.kube.controllers.namespace import NamespaceController
from k8scourse.kube.controllers.node_lifecycle import NodeLifecycleController
from k8scourse.kube.controllers.node_ttl import NodeTTLController
from k8scourse.kube.controllers.persistent_volume_binder import PersistentVolumeBinder
from k8scourse.kube.controllers.pod_gc import PodGCController
from k8scourse.kube.controllers.pv_protection import PersistentVolumeProtectionController
from k8scourse.kube.controllers.pvc_protection import PersistentVolumeClaimProtectionController
from k8scourse.kube.controllers.replicaset import ReplicaSetController
from k8scourse.kube.controllers.replicationcontroller import ReplicationManager
from k8scourse.kube.controllers.resource_quota import ResourceQuotaController
from k8scourse.kube.controllers.service_account_tokens import ServiceAccountTokenController
from k8scourse.kube.controllers.serviceaccount import RootCACertPublisher, ServiceAccountController
from k8scourse.kube.controllers.statefulset import StatefulSetController
from k8scourse.kube.controllers.taint_eviction import TaintEvictionController
from k8scourse.kube.controllers.ttl_after_finished import TTLAfterFinishedController
from k8scourse.kube.controllers.vac_protection import VolumeAttributesClassProtectionController
from k8scourse.kube.controllers.volume_expand import VolumeExpandController
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.scheduler.scheduler import Scheduler

PROGRAMS: dict[str, tuple[type[Component], ...]] = {
    "kube-controller-manager": (
        ServiceAccountController,
        RootCACertPublisher,
        ServiceAccountTokenController,
        ClusterRoleAggregationController,
        ResourceQuotaController,
        NodeLifecycleController,
        TaintEvictionController,
        DeploymentController,
        ReplicaSetController,
        ReplicationManager,
        StatefulSetController,
        DaemonSetController,
        JobController,
        CronJobController,
        TTLAfterFinishedController,
        DisruptionController,
        EndpointSliceController,
        EndpointsController,
        EndpointSliceMirroringController,
        PersistentVolumeBinder,
        PersistentVolumeClaimProtectionController,
        PersistentVolumeProtectionController,
        VolumeAttributesClassProtectionController,
        EphemeralVolumeController,
        AttachDetachController,
        VolumeExpandController,
        GarbageCollector,
        NamespaceController,
        PodGCController,
        NodeTTLController,
        HorizontalController,
    ),
    "kube-scheduler": (Scheduler,),
    "kubelet": (Kubelet,),
}
"""The components of each binary."""
COMPONENT_NAMES = {program: [component.name for component in components] for program, components in PROGRAMS.items()}

OPTIONAL: dict[str, tuple[type[Component], ...]] = {
    "cloud-controller-manager": (LoadBalancerController,),
    "csi-provisioner": (CSIProvisioner,),
    "csi-resizer": (CSIResizer,),
}
"""Binaries that run only if the cluster configuration has flags for them."""


def create_components(context: ComponentContext, config: ClusterConfig) -> list[Component]:
    """Create the configured components in a fixed order."""
    switched_off = _disabled_controllers(str(config.flags.get("kube-controller-manager", {}).get("controllers", "")))
    found = [
        component for name, components in PROGRAMS.items() if name in config.components for component in components
    ]
    found += [component for name in OPTIONAL if name in config.flags for component in OPTIONAL[name]]
    return [
        MetricsAPIs(context),
        LoadGenerator(context),
        *(one(context) for one in found if one.name not in switched_off),
    ]


def _disabled_controllers(controllers: str) -> set[str]:
    """Return the controllers that --controllers=*,-NAME,-NAME disables."""
    return {name.strip().removeprefix("-") for name in controllers.split(",") if name.strip().startswith("-")}
