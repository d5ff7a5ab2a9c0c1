"""Well-known labels, annotations, finalizers and taints.

Only keys shared by several packages are defined here. Others are defined where they are used.

Source: https://kubernetes.io/docs/reference/labels-annotations-taints/
"""

# Node labels, some of which are copied to pods
HOSTNAME_LABEL = "kubernetes.io/hostname"
ZONE_LABEL = "topology.kubernetes.io/zone"
REGION_LABEL = "topology.kubernetes.io/region"
CONTROL_PLANE_LABEL = "node-role.kubernetes.io/control-plane"

# Node condition taints
NOT_READY_TAINT = "node.kubernetes.io/not-ready"
UNREACHABLE_TAINT = "node.kubernetes.io/unreachable"

# Workloads
REVISION_ANNOTATION = "deployment.kubernetes.io/revision"
REVISION_HISTORY_ANNOTATION = "deployment.kubernetes.io/revision-history"
DESIRED_REPLICAS_ANNOTATION = "deployment.kubernetes.io/desired-replicas"
MAX_REPLICAS_ANNOTATION = "deployment.kubernetes.io/max-replicas"
POD_DELETION_COST_ANNOTATION = "controller.kubernetes.io/pod-deletion-cost"
MIRROR_POD_ANNOTATION = "kubernetes.io/config.mirror"
JOB_TRACKING_FINALIZER = "batch.kubernetes.io/job-tracking"

# kubectl
RESTARTED_AT_ANNOTATION = "kubectl.kubernetes.io/restartedAt"
LAST_APPLIED_ANNOTATION = "kubectl.kubernetes.io/last-applied-configuration"

# Services and Ingresses
SERVICE_NAME_LABEL = "kubernetes.io/service-name"
ENDPOINTS_MANAGER_LABEL = "endpoints.kubernetes.io/managed-by"
SLICE_MANAGER_LABEL = "endpointslice.kubernetes.io/managed-by"
INGRESS_CLASS_ANNOTATION = "kubernetes.io/ingress.class"
DEFAULT_INGRESS_CLASS_ANNOTATION = "ingressclass.kubernetes.io/is-default-class"

# Storage
STORAGE_CLASS_ANNOTATION = "volume.beta.kubernetes.io/storage-class"
MOUNT_OPTIONS_ANNOTATION = "volume.beta.kubernetes.io/mount-options"
BIND_COMPLETED_ANNOTATION = "pv.kubernetes.io/bind-completed"
CRD_CLEANUP_FINALIZER = "customresourcecleanup.apiextensions.k8s.io"
PV_PROTECTION_FINALIZER = "kubernetes.io/pv-protection"
PVC_PROTECTION_FINALIZER = "kubernetes.io/pvc-protection"
VAC_PROTECTION_FINALIZER = "kubernetes.io/vac-protection"

# Secrets and service accounts
TOKEN_SECRET_TYPE = "kubernetes.io/service-account-token"
DOCKER_CONFIG_JSON_SECRET_TYPE = "kubernetes.io/dockerconfigjson"
TLS_SECRET_TYPE = "kubernetes.io/tls"
SERVICE_ACCOUNT_NAME_ANNOTATION = "kubernetes.io/service-account.name"
ENFORCE_MOUNTABLE_SECRETS_ANNOTATION = "kubernetes.io/enforce-mountable-secrets"
SECCOMP_POD_ANNOTATION = "seccomp.security.alpha.kubernetes.io/pod"
SECCOMP_CONTAINER_ANNOTATION = "container.seccomp.security.alpha.kubernetes.io/"
APPARMOR_CONTAINER_ANNOTATION = "container.apparmor.security.beta.kubernetes.io/"
NOT_EXPORTED_TAINT = "k8scourse/not-exported"
"""In the copy of a real cluster, marks the stand-in for a node that takes no new Pods, whatever they tolerate."""
