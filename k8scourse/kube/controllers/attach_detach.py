"""Attaches CSI volumes to the nodes whose pods use them, and detaches unused volumes.

This component simulates both the attach/detach controller, which creates VolumeAttachments, and each driver's
external-attacher sidecar.

Sources: pkg/controller/volume/attachdetach/reconciler/reconciler.go,
pkg/volume/util/operationexecutor/operation_generator.go; kubernetes-csi/external-attacher
"""

from typing import Self

from k8scourse.kube.client.component import ComponentContext
from k8scourse.kube.client.informers import Key, Object
from k8scourse.kube.client.workqueue import Controller
from k8scourse.kube.component_helpers.pod_status import is_terminal
from k8scourse.kube.component_helpers.taints import OUT_OF_SERVICE
from k8scourse.kube.machinery.objects import key_of
from k8scourse.kube.machinery.reasons import Code, reason_for, subject_of
from k8scourse.kube.machinery.timestamps import parse_time
from k8scourse.kube.storage.attachment import Attachment, attached_disk, attachments_of, needs_attaching
from k8scourse.kube.storage.migration import Disk
from k8scourse.kube.storage.well_known import ATTACHMENTS, CLAIMS, CSI_NODES, DRIVERS, VOLUMES

ATTACHED = 'AttachVolume.Attach succeeded for volume "{volume}" '
MULTI_ATTACH = 'Multi-Attach error for volume "{volume}" {reason}'
USED_BY = "Volume is already used by {pods}"
EXCLUSIVE = "Volume is already exclusively attached to one node and can't be attached to another"
FORCE_DETACH_TIMEOUT = 360_000_000_000
"""Nanoseconds before an unused volume is force-detached from an unreachable node (maxWaitForUnmountDuration)."""


class AttachDetachController(Controller):
    """Attaches disks to nodes. Queue keys are disks, because two PersistentVolumes can refer to the same disk."""

    name = "persistentvolume-attach-detach-controller"
    user = "system:serviceaccount:kube-system:attachdetach-controller"
    groups = ("system:masters", "system:authenticated")  # the simulated attachers need their drivers' permissions
    reporter = "attachdetach-controller"
    resource = VOLUMES

    def __init__(self, context: ComponentContext) -> None:
        super().__init__(context)
        self._users: dict[Disk, dict[Key, Attachment]] = {}
        """The pods that use each disk."""
        self._disks_of: dict[Key, tuple[Disk, ...]] = {}
        """The disks of each pod, kept because its claims may be deleted before the pod is."""
        self._attached: dict[Disk, dict[str, Object]] = {}
        """The VolumeAttachments of each disk, by node."""
        self._unused_since: dict[tuple[Disk, str], int] = {}
        """The time at which each disk on an unreachable node became unused."""
        self._multi_attach_reported: set[tuple[Disk, Key]] = set()
        """The pods that have already received a Multi-Attach event."""

    def start(self) -> None:
        """Watch pods, nodes, claims, CSI drivers and VolumeAttachments."""
        for resource, method in (
            ("pods", "pod_changed"),
            ("nodes", "node_changed"),
            (CLAIMS, "claim_changed"),
            (DRIVERS, "driver_changed"),
            (CSI_NODES, "driver_changed"),
            (ATTACHMENTS, "attachment_changed"),
        ):
            self.informers.subscribe(resource, self.name, method)

    def copy_state(self, source: Self) -> None:
        """Copy the usage and attachment state."""
        super().copy_state(source)
        self._users = {disk: users.copy() for disk, users in source._users.items()}
        self._attached = {disk: nodes.copy() for disk, nodes in source._attached.items()}
        self._disks_of, self._unused_since = source._disks_of.copy(), source._unused_since.copy()
        self._multi_attach_reported = source._multi_attach_reported.copy()

    def _attached_pods(self, disk: Disk) -> list[Key]:
        return [key for key, one in self._users[disk].items() if one.node in self._attached[disk]]

    # Informer handlers

    def pod_changed(self, old: Object | None, new: Object | None) -> None:
        """Informer handler: update the required disks when a pod is bound, finishes or is deleted."""
        pod = new or old
        if pod is None or not pod["spec"].get("nodeName"):
            return
        if new is None or old is None or not old["spec"].get("nodeName") or is_terminal(pod):
            self._update_pod_disks(pod, is_gone=new is None)

    def claim_changed(self, old: Object | None, new: Object | None) -> None:
        """Informer handler: update the pods that were assigned to a node before their claim was bound."""
        if new is not None and new["status"].get("phase") == "Bound":
            for pod in self.informers.pods_with_claim(*key_of(new)):
                self._update_pod_disks(pod)

    def driver_changed(self, old: Object | None, new: Object | None) -> None:
        """Informer handler: update pods when a driver registers on a node or changes attachRequired."""
        obj = new or old or {}
        of_node = obj["kind"] == "CSINode"
        for pod in self.informers.pods_on(obj["metadata"]["name"]) if of_node else self.informers.list("pods"):
            self._update_pod_disks(pod)

    def node_changed(self, old: Object | None, new: Object | None) -> None:
        """Informer handler: retry detaching, because the node may have recovered or been marked out of service."""
        if old is None and new is not None:  # pods can be assigned to a node before it exists
            for pod in self.informers.pods_on(new["metadata"]["name"]):
                self._update_pod_disks(pod)
        if new is not None:
            self.retry_detach(new["metadata"]["name"])

    def retry_detach(self, name: str) -> None:
        """Retry detaching the unused disks of a node."""
        for disk, node in self._unused_since:
            if node == name:
                self.enqueue(disk)

    def attachment_changed(self, old: Object | None, new: Object | None) -> None:
        """Informer handler: track the current attachments."""
        obj = new or old or {}
        node, disk = obj["spec"]["nodeName"], attached_disk(obj, self.informers)
        # Its PersistentVolume may have been deleted in the meantime.
        disk = disk or next((disk for disk, nodes in self._attached.items() if old and nodes.get(node) is old), None)
        if disk is None:
            return
        nodes = self._attached.setdefault(disk, {})
        nodes[node] = obj
        if new is None:
            del nodes[node]
            if not nodes:
                del self._attached[disk]
            self._unused_since.pop((disk, node), None)
            # The disk can now be attached to another node.
            self.enqueue(disk)

    def _update_pod_disks(self, pod: Object, *, is_gone: bool = False) -> None:
        """Update the set of disks that a pod needs."""
        key = key_of(pod)
        needs = not is_gone and pod["spec"].get("nodeName") and not is_terminal(pod)
        # Unlike the kubelet, the controller includes volumes that no container mounts.
        volumes = pod["spec"].get("volumes") or ()
        desired = {one.disk: one for one in attachments_of(pod, self.informers, volumes)} if needs else {}
        # A pod keeps its disks until it terminates, even if their claims or volumes are force-deleted.
        for disk in self._disks_of.get(key, ()) if needs else ():
            if needs_attaching(disk, self.informers):
                desired.setdefault(disk, self._users[disk][key])
        for disk in self._disks_of.pop(key, ()):
            if disk not in desired:
                del self._users[disk][key]
                if not self._users[disk]:
                    del self._users[disk]
                self._multi_attach_reported.discard((disk, key))
                self.enqueue(disk)
        for disk, attachment in desired.items():
            self._users.setdefault(disk, {})[key] = attachment
            self._unused_since.pop((disk, attachment.node), None)
            self.enqueue(disk)
        if desired:
            self._disks_of[key] = tuple(desired)

    # Reconciliation

    def sync(self, key: Key) -> None:
        """Attach one disk where it is needed, and detach it where it is not."""
        # One attachment per node, regardless of the number of pods.
        desired = {one.node: one for one in self._users.get(key, {}).values()}
        # Detach first, so that an exclusive disk can move to another node.
        for node in sorted(self._attached.get(key, {}).keys() - desired):
            self._detach(key, node)
        for node, attachment in desired.items():
            attached = self._attached.get(key, {})
            if node in attached or self.informers.get("nodes", node) is None:
                continue
            # ReadWriteOnce means one node, not one pod. Two pods on one node can share the volume.
            if attached and attachment.is_exclusive:
                self._report_multi_attach(attachment)
            else:
                self._attach(attachment)

    def _attach(self, attachment: Attachment) -> None:
        # In a real cluster, the external-attacher sets this status.
        made = self.client.create(ATTACHMENTS, attachment.as_object())
        self.client.update_status(ATTACHMENTS, {**made, "status": {"attached": True}}, fresh=True)
        text = ATTACHED.format(volume=attachment.volume["metadata"]["name"])
        for pod in self._waiting_for(attachment):
            self.set_open(subject_of(pod))
            self.recorder.event(pod, "Normal", "SuccessfulAttachVolume", text)

    def _detach(self, disk: Disk, node: str) -> None:
        """Detach a disk, waiting six minutes if the node is unreachable and cannot confirm the unmount."""
        metadata = self._attached[disk][node]["metadata"]
        silent_since = self.context.heartbeats.stopped_at(node)
        found = self.informers.get("nodes", node)
        # Even after the Node is deleted, the kubelet's last reported state applies.
        may_be_mounted = found is None or (
            silent_since is not None and parse_time(metadata["creationTimestamp"]) <= silent_since
        )
        # Detaching a disk that is still being written corrupts data. The out-of-service taint asserts that the node is
        # off.
        taints = (found or {}).get("spec", {}).get("taints") or ()
        if may_be_mounted and all(taint["key"] != OUT_OF_SERVICE for taint in taints):
            # The timeout starts when the last pod is removed, not when the node became unreachable.
            left = self._unused_since.setdefault((disk, node), self.engine.now) + FORCE_DETACH_TIMEOUT - self.engine.now
            if left > 0:
                self.enqueue_after(disk, left)
                return
        self.client.delete(ATTACHMENTS, metadata["name"])

    def _report_multi_attach(self, attachment: Attachment) -> None:
        """Record one Multi-Attach event for each pod waiting for the disk (reportMultiAttachError)."""
        disk = attachment.disk
        holders = self._attached_pods(disk)
        node = min(self._attached[disk])
        for pod in self._waiting_for(attachment):
            facts = {"node": node, "pods": [name for _, name in holders], "is_unused": not holders}
            awaits = [("Node", "", node), *(("Pod", *holder) for holder in holders)]
            self.set_open(subject_of(pod), reason_for(pod, Code.ATTACHED_ELSEWHERE, awaits=awaits, **facts))
            if (disk, key_of(pod)) in self._multi_attach_reported:
                continue
            self._multi_attach_reported.add((disk, key_of(pod)))
            # Do not reveal pod names from other namespaces.
            near = [name for namespace, name in holders if namespace == pod["metadata"]["namespace"]]
            parts = [f"pod(s) {', '.join(near)}"] if near else []
            if len(holders) > len(near):
                parts.append(f"{len(holders) - len(near)} pod(s) in different namespaces")
            reason = USED_BY.format(pods=" and ".join(parts)) if holders else EXCLUSIVE
            text = MULTI_ATTACH.format(volume=attachment.volume["metadata"]["name"], reason=reason)
            self.recorder.event(pod, "Warning", "FailedAttachVolume", text)

    def _waiting_for(self, attachment: Attachment) -> list[Object]:
        keys = [key for key, one in self._users[attachment.disk].items() if one.node == attachment.node]
        return [pod for namespace, name in keys if (pod := self.informers.get("pods", name, namespace)) is not None]
