"""A catalog of well-known annotations: their consumers, effects, kinds and valid values.

Sources: kubernetes staging/src/k8s.io/api/core/v1/annotation_key_constants.go and the readers named in each entry;
https://kubernetes.io/docs/reference/labels-annotations-taints/; for programs outside Kubernetes their documentation.
"""

from k8scourse.kube.component_helpers.annotation_consumer import (
    TEMPLATE,
    Consumer,
    is_boolean,
    is_cidr_list,
    is_go_boolean,
    is_int32,
    is_true,
)
from k8scourse.kube.component_helpers.third_party_annotations import THIRD_PARTY_CONSUMERS
from k8scourse.kube.machinery.well_known import RESTARTED_AT_ANNOTATION

_WORKLOADS = ("Deployment", "StatefulSet", "DaemonSet", "ReplicaSet")
_PODS = ("Pod",)
_INT32 = "a 32-bit integer, such as -5 or 100"
_KUBECTL = (
    Consumer(
        "kubectl.kubernetes.io/last-applied-configuration",
        "kubectl apply",
        "stores the last applied manifest, so that fields removed from the file are deleted",
        values="JSON",
    ),
    Consumer(
        "kubernetes.io/change-cause",
        "kubectl rollout history",
        "is the text in the column CHANGE-CAUSE",
        (*_WORKLOADS, "ControllerRevision"),
    ),
    Consumer(
        RESTARTED_AT_ANNOTATION,
        "the controller of the workload",
        "changes the pod template, which replaces the pods; the value itself is not used",
        (TEMPLATE,),
    ),
    Consumer(
        "kubectl.kubernetes.io/default-container",
        "kubectl logs, exec, attach",
        "names the container to use if none is specified",
        _PODS,
        "the name of a container",
    ),
)
_CONTROLLERS = (
    Consumer(
        "autoscaling.alpha.kubernetes.io/*",
        "the API server",
        "holds the fields of autoscaling/v2 that autoscaling/v1 lacks",
        ("HorizontalPodAutoscaler",),
        simulated=False,
    ),
    Consumer(
        "controller.kubernetes.io/pod-deletion-cost",
        "replicaset-controller",
        "when scaling down, pods with a lower cost are deleted first, after unassigned, pending and unready ones",
        _PODS,
        _INT32,
        is_int32,
    ),
    Consumer(
        "deployment.kubernetes.io/revision",
        "deployment-controller",
        "is the revision number used by rollout history and undo",
        ("Deployment", "ReplicaSet"),
        "a number",
        role="writes",
    ),
    Consumer(
        "deployment.kubernetes.io/revision-history",
        "deployment-controller",
        "lists the earlier revision numbers of a reused template",
        ("ReplicaSet",),
        role="writes",
    ),
    Consumer(
        "deployment.kubernetes.io/desired-replicas",
        "deployment-controller",
        "records the desired replicas, for proportional scaling",
        ("ReplicaSet",),
        role="writes",
    ),
    Consumer(
        "deployment.kubernetes.io/max-replicas",
        "deployment-controller",
        "records the maximum replicas, for proportional scaling",
        ("ReplicaSet",),
        role="writes",
    ),
    Consumer(
        "deprecated.daemonset.template.generation",
        "daemonset-controller",
        "is the template generation, which predates ControllerRevisions",
        ("DaemonSet", "ControllerRevision"),
        role="writes",
    ),
    Consumer(
        "batch.kubernetes.io/job-completion-index",
        "job-controller",
        "is the index of the pod in an Indexed Job",
        _PODS,
        role="writes",
    ),
    Consumer(
        "batch.kubernetes.io/cronjob-scheduled-timestamp",
        "cronjob-controller",
        "is the time that the Job was due",
        ("Job",),
        role="writes",
    ),
    Consumer(
        "endpoints.kubernetes.io/last-change-trigger-time",
        "endpointslice-controller",
        "is the time of the change that triggered the last endpoint update",
        ("Endpoints", "EndpointSlice"),
        role="writes",
    ),
    Consumer(
        "kubernetes.io/limit-ranger",
        "LimitRanger (admission)",
        "lists the requests and limits that a LimitRange set",
        _PODS,
        role="writes",
    ),
    Consumer(
        "node.alpha.kubernetes.io/ttl",
        "ttl-controller, kubelet",
        "sets how long a kubelet may cache Secrets and ConfigMaps",
        ("Node",),
        role="writes",
        simulated=False,
    ),
    Consumer(
        "volumes.kubernetes.io/controller-managed-attach-detach",
        "kubelet, attach-detach-controller",
        "indicates which component attaches volumes to this node",
        ("Node",),
        role="writes",
        simulated=False,
    ),
)
_API_SERVER = (
    Consumer(
        "ingressclass.kubernetes.io/is-default-class",
        "DefaultIngressClass (admission)",
        "makes this the default class for Ingresses; the newest default wins",
        ("IngressClass",),
        'exactly "true"',
        # Common variants such as True and yes are not recognized.
        is_true,
    ),
    Consumer(
        "kubernetes.io/ingress.class",
        "ingress controller, API server",
        "names the class; deprecated, use spec.ingressClassName",
        ("Ingress",),
        "the same as spec.ingressClassName, if that is set on creation",
    ),
    Consumer(
        "kubernetes.io/enforce-mountable-secrets",
        "ServiceAccount (admission)",
        "restricts pods to the Secrets that the ServiceAccount lists; deprecated since 1.32",
        ("ServiceAccount",),
        'a boolean, such as "true", "false", "1" or "0"',
        is_go_boolean,
    ),
    Consumer(
        "service.kubernetes.io/topology-aware-hints",
        "API server",
        "is deprecated, use spec.trafficDistribution",
        ("Service",),
        "the same as service.kubernetes.io/topology-mode, if both are set",
        simulated=False,
    ),
    Consumer(
        "service.kubernetes.io/topology-mode",
        "endpointslice-controller",
        "enables hints that keep traffic in its zone",
        ("Service",),
        "Auto",
        # Upstream compares these two values case-insensitively.
        lambda value: value.lower() in ("auto", "disabled"),
        simulated=False,
    ),
    Consumer(
        "kubernetes.io/service-account.name",
        "API server, token controller",
        "names the ServiceAccount whose token is stored in the Secret",
        ("Secret",),
        "the name of a ServiceAccount",
        bool,
    ),
    Consumer(
        "rbac.authorization.kubernetes.io/autoupdate",
        "API server, at startup",
        # The API server restores the default roles every time it starts.
        '"false" prevents a default role from being reconciled',
        ("ClusterRole", "ClusterRoleBinding", "Role", "RoleBinding"),
        '"true" or "false"',
        is_boolean,
        simulated=False,
    ),
    Consumer(
        "volume.beta.kubernetes.io/storage-class",
        "DefaultStorageClass (admission), persistentvolume-binder",
        "names the class; deprecated, use spec.storageClassName",
        ("PersistentVolumeClaim", "PersistentVolume"),
    ),
    Consumer(
        "service.beta.kubernetes.io/load-balancer-source-ranges",
        "API server, the cloud's load balancers",
        "restricts a cloud load balancer to these source ranges; spec.loadBalancerSourceRanges takes precedence",
        ("Service",),
        "comma-separated CIDR ranges",
        is_cidr_list,
    ),
)
# Most of these are copied from old tutorials; the API server stores them, but they have no effect.
_LEGACY_POD_ANNOTATIONS = (
    Consumer("kubernetes.io/config.mirror", "kubelet, kubectl drain", "marks the mirror pod of a static pod", _PODS),
    Consumer(
        "kubernetes.io/config.source",
        "kubelet",
        "records the source from which the kubelet loaded the pod",
        _PODS,
        role="writes",
        simulated=False,
    ),
    Consumer(
        "container.apparmor.security.beta.kubernetes.io/*",
        "API server, kubelet",
        "sets a container's AppArmor profile; deprecated since 1.30, use appArmorProfile",
        _PODS,
    ),
    Consumer(
        "scheduler.alpha.kubernetes.io/critical-pod",
        "kubelet",
        "is not read since 1.16, use priorityClassName",
        _PODS,
        role="ignores",
    ),
    Consumer(
        "security.alpha.kubernetes.io/sysctls",
        "kubelet",
        "is not read since 1.11, use securityContext.sysctls",
        _PODS,
        role="ignores",
    ),
    Consumer(
        "security.alpha.kubernetes.io/unsafe-sysctls",
        "kubelet",
        "is not read since 1.11, use securityContext.sysctls",
        _PODS,
        role="ignores",
    ),
    Consumer(
        "seccomp.security.alpha.kubernetes.io/pod",
        "kubelet",
        "is not read since 1.27, use seccompProfile",
        _PODS,
        role="ignores",
    ),
    Consumer(
        "container.seccomp.security.alpha.kubernetes.io/*",
        "kubelet",
        "is not read since 1.27, use seccompProfile",
        _PODS,
        role="ignores",
    ),
    Consumer(
        "scheduler.alpha.kubernetes.io/tolerations",
        "kube-scheduler",
        "is not read, use spec.tolerations",
        _PODS,
        role="ignores",
    ),
    Consumer(
        "scheduler.alpha.kubernetes.io/affinity",
        "kube-scheduler",
        "is not read, use spec.affinity",
        _PODS,
        role="ignores",
    ),
    Consumer(
        "pod.beta.kubernetes.io/init-containers",
        "kubelet",
        "is not read, use spec.initContainers",
        _PODS,
        role="ignores",
    ),
    Consumer(
        "pod.alpha.kubernetes.io/init-containers",
        "kubelet",
        "is not read, use spec.initContainers",
        _PODS,
        role="ignores",
    ),
    Consumer(
        "kubectl.kubernetes.io/default-logs-container",
        "kubectl logs",
        "is not read, use kubectl.kubernetes.io/default-container",
        _PODS,
        role="ignores",
    ),
)
_STORAGE = tuple(
    Consumer(
        key,
        "DefaultStorageClass (admission)",
        "makes this the default class for PersistentVolumeClaims; the newest default wins",
        ("StorageClass",),
        'exactly "true"',
        is_true,
    )
    # The beta key is still honored.
    for key in ("storageclass.kubernetes.io/is-default-class", "storageclass.beta.kubernetes.io/is-default-class")
) + tuple(
    Consumer(key, reader, effect, ("PersistentVolumeClaim", "PersistentVolume"), role="writes", simulated=False)
    for key, reader, effect in (
        ("pv.kubernetes.io/bind-completed", "persistentvolume-binder", "indicates that binding is complete"),
        (
            "pv.kubernetes.io/bound-by-controller",
            "persistentvolume-binder",
            "indicates that the controller chose the volume",
        ),
        ("pv.kubernetes.io/provisioned-by", "the provisioner", "names the provisioner that created the volume"),
        ("volume.kubernetes.io/selected-node", "kube-scheduler, the provisioner", "is the node to provision for"),
        (
            "volume.kubernetes.io/storage-provisioner",
            "persistentvolume-binder",
            "names the provisioner that should create the volume",
        ),
    )
)
CONSUMERS: tuple[Consumer, ...] = (
    *_KUBECTL,
    *_CONTROLLERS,
    *_API_SERVER,
    *_LEGACY_POD_ANNOTATIONS,
    *_STORAGE,
    *THIRD_PARTY_CONSUMERS,
)
"""All known consumers, built-in ones first."""

LABELS = {
    "app.kubernetes.io/": "a recommended label; selectors and Services ignore annotations",
    "pod-security.kubernetes.io/": "a namespace label; as an annotation it has no effect",
    "topology.kubernetes.io/": "a node label; as an annotation it has no effect",
    "node.kubernetes.io/instance-type": "a node label; as an annotation it has no effect",
}
"""Keys and key prefixes that are meaningful only as labels."""
