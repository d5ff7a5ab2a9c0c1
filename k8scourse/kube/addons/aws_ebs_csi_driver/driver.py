"""The EBS driver's provisioner and resizer sidecars and its node plugin.

Source: kubernetes-sigs/aws-ebs-csi-driver, charts and pkg/driver/node.go (NodeGetInfo)
"""

from hashlib import sha256

from k8scourse.kube.addons.aws_ebs_csi_driver.validation import gibibytes, validate_create_volume
from k8scourse.kube.client.informers import Key, Object
from k8scourse.kube.client.workqueue import Controller
from k8scourse.kube.controllers.csi_provisioner import CSIProvisioner
from k8scourse.kube.controllers.csi_resizer import CSIResizer
from k8scourse.kube.controllers.vac_protection import ATTRIBUTES_CLASSES
from k8scourse.kube.machinery.quantity import canonical
from k8scourse.kube.machinery.well_known import ZONE_LABEL
from k8scourse.kube.storage.provisioning import ProvisioningFailure, check_attributes_class
from k8scourse.kube.storage.well_known import CSI_NODES

DRIVER = "ebs.csi.aws.com"
MAX_VOLUMES = 25
"""The attachment limit per node: 28 slots on most instance types, minus those already in use."""
_CONTROLLER = "system:serviceaccount:kube-system:ebs-csi-controller-sa"


class EBSProvisioner(CSIProvisioner):
    """Provisions and deletes EBS volumes."""

    name = "ebs-csi-provisioner"
    user = _CONTROLLER
    groups = ("system:authenticated",)
    drivers = (DRIVER,)

    def provisioning_error(self, claim: Object, storage_class: Object) -> ProvisioningFailure | None:
        """Return the reason why a volume cannot be provisioned for a claim, or None."""
        attributes = self.informers.get(ATTRIBUTES_CLASSES, claim["spec"].get("volumeAttributesClassName") or "")
        return (
            super().provisioning_error(claim, storage_class)
            or check_attributes_class(claim, attributes, DRIVER)
            or validate_create_volume(claim, storage_class)
        )

    def make_volume(self, claim: Object, storage_class: Object, node: str | None) -> Object:
        """Build a volume rounded up to whole GiB."""
        volume = super().make_volume(claim, storage_class, node)
        volume["spec"]["capacity"] = {"storage": canonical(f"{gibibytes(claim)}Gi")}
        return volume


class EBSResizer(CSIResizer):
    """Expands EBS volumes and modifies their performance attributes."""

    name = "ebs-csi-resizer"
    user = _CONTROLLER
    groups = ("system:authenticated",)
    drivers = (DRIVER,)


class EBSNodePlugin(Controller):
    """Publishes each node's topology key and attachment limit in a CSINode."""

    name = "ebs-csi-node"
    user = "system:serviceaccount:kube-system:ebs-csi-node-sa"
    resource = "nodes"

    def start(self) -> None:
        """Watch nodes and enqueue the existing ones."""
        self.informers.subscribe("nodes", self.name, "node_changed")
        for node in self.informers.list("nodes"):
            self.node_changed(None, node)

    def node_changed(self, old: Object | None, new: Object | None) -> None:
        """Enqueue a newly added node."""
        if old is None and new is not None:
            self.enqueue(("", new["metadata"]["name"]))

    def sync(self, key: Key) -> None:
        """Register the driver on a node."""
        node = self.informers.get("nodes", key[1])
        if node is None or self.informers.get(CSI_NODES, key[1]) is not None:
            return
        metadata = node["metadata"]
        driver = {
            "name": DRIVER,
            "nodeID": f"i-{sha256(metadata['uid'].encode()).hexdigest()[:17]}",
            "topologyKeys": [ZONE_LABEL],
            "allocatable": {"count": MAX_VOLUMES},
        }
        owner = {"apiVersion": "v1", "kind": "Node", "name": metadata["name"], "uid": metadata["uid"]}
        made = {"name": metadata["name"], "ownerReferences": [owner]}
        self.client.create(CSI_NODES, {"metadata": made, "spec": {"drivers": [driver]}})
