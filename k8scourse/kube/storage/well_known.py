"""Well-known annotations, finalizers and resource names for storage.

Source: kubernetes staging/src/k8s.io/component-helpers/storage/volume/pv_helpers.go
"""

BOUND_BY_CONTROLLER = "pv.kubernetes.io/bound-by-controller"
"""Marks a volume or claim that was bound by the controller rather than by a user."""
PROVISIONED_BY = "pv.kubernetes.io/provisioned-by"
MIGRATED_TO = "pv.kubernetes.io/migrated-to"
"""The CSI driver that now manages a volume provisioned by an in-tree plugin."""
STORAGE_RESIZER = "volume.kubernetes.io/storage-resizer"
"""The CSI driver responsible for expanding the claim of an in-tree volume."""
STORAGE_PROVISIONERS = ("volume.beta.kubernetes.io/storage-provisioner", "volume.kubernetes.io/storage-provisioner")
"""Claim annotations that name the responsible provisioner."""
SELECTED_NODE = "volume.kubernetes.io/selected-node"
"""Claim annotation that names the node selected by the scheduler."""
PROVISIONER_FINALIZER = "external-provisioner.volume.kubernetes.io/finalizer"
"""Blocks deletion of a volume until the provisioner has deleted its backing storage."""
NO_PROVISIONER = "kubernetes.io/no-provisioner"
"""The provisioner name of classes with statically provisioned volumes."""

MIGRATED = {
    "kubernetes.io/aws-ebs": "ebs.csi.aws.com",
    "kubernetes.io/azure-disk": "disk.csi.azure.com",
    "kubernetes.io/azure-file": "file.csi.azure.com",
    "kubernetes.io/cinder": "cinder.csi.openstack.org",
    "kubernetes.io/gce-pd": "pd.csi.storage.gke.io",
    "kubernetes.io/portworx-volume": "pxd.portworx.com",
    "kubernetes.io/vsphere-volume": "csi.vsphere.vmware.com",
}
"""Maps in-tree plugins to their CSI drivers (csi-translation-lib)."""

CLAIMS = "persistentvolumeclaims"
VOLUMES = "persistentvolumes"
CLASSES = "storageclasses.storage.k8s.io"
ATTACHMENTS = "volumeattachments.storage.k8s.io"
DRIVERS = "csidrivers.storage.k8s.io"
CSI_NODES = "csinodes.storage.k8s.io"
