"""The ephemeral volume controller creates a PersistentVolumeClaim for each generic ephemeral volume.

The scheduler waits for these claims. They are owned by the pod and deleted with it.

Source: pkg/controller/volume/ephemeral/controller.go
"""

from k8scourse.kube.client.informers import Key, Object
from k8scourse.kube.client.workqueue import Controller
from k8scourse.kube.machinery.objects import controller_of, is_controlled_by, key_of
from k8scourse.kube.machinery.status import ApiError, bad_request
from k8scourse.kube.storage.well_known import CLAIMS

NOT_OWNER = "PVC {namespace}/{claim} was not created for pod {namespace}/{pod} (pod is not owner)"


class EphemeralVolumeController(Controller):
    """Creates claims for pods with ephemeral volumes."""

    name = "ephemeral-volume-controller"
    user = "system:serviceaccount:kube-system:ephemeral-volume-controller"
    reporter = "ephemeral_volume"
    resource = "pods"

    def start(self) -> None:
        """Watch pods, and claims that are deleted too early."""
        self.informers.subscribe("pods", self.name, "pod_changed")
        self.informers.subscribe(CLAIMS, self.name, "claim_changed")

    def pod_changed(self, old: Object | None, new: Object | None) -> None:
        """Informer handler: a new pod may need claims."""
        # The volumes of a pod never change.
        if old is None and new is not None and any(one.get("ephemeral") for one in new["spec"].get("volumes") or ()):
            self.enqueue(key_of(new))

    def claim_changed(self, old: Object | None, new: Object | None) -> None:
        """Enqueue the pod that owned a deleted claim, to recreate the claim."""
        owner = controller_of(old) if old is not None and new is None else None
        if old is not None and owner is not None and owner["kind"] == "Pod":
            self.enqueue((old["metadata"]["namespace"], owner["name"]))

    def sync(self, key: Key) -> None:
        """Create a pod's missing claims. Raises ApiError if a claim exists but is not owned by the pod."""
        pod = self.informers.get("pods", key[1], key[0])
        # Terminating pods get no new claims.
        if pod is None or "deletionTimestamp" in pod["metadata"]:
            return
        for volume in pod["spec"].get("volumes") or ():
            if volume.get("ephemeral") is None:
                continue
            try:
                self._make_claim(pod, volume)
            except ApiError as error:
                text = f"ephemeral volume {volume['name']}: {error.message}"
                self.recorder.event(pod, "Warning", "FailedBinding", text)
                raise

    def _make_claim(self, pod: Object, volume: Object) -> None:
        metadata = pod["metadata"]
        namespace, name = metadata["namespace"], f"{metadata['name']}-{volume['name']}"
        claim = self.informers.get(CLAIMS, name, namespace)
        if claim is not None:
            if not is_controlled_by(claim, metadata["uid"]):
                # Mounting an unrelated claim would expose another workload's data.
                raise bad_request(NOT_OWNER.format(namespace=namespace, claim=name, pod=metadata["name"]))
            return
        template = volume["ephemeral"]["volumeClaimTemplate"]
        owner = {"apiVersion": "v1", "kind": "Pod", "name": metadata["name"], "uid": metadata["uid"]}
        # The owner reference makes the garbage collector delete the claim with the pod.
        made: Object = {"name": name, "ownerReferences": [{**owner, "controller": True, "blockOwnerDeletion": True}]}
        for field in ("annotations", "labels"):
            if (template.get("metadata") or {}).get(field):
                made[field] = dict(template["metadata"][field])
        try:
            self.client.create(CLAIMS, {"metadata": made, "spec": template["spec"]}, namespace)
        except ApiError as error:
            raise ApiError({**error.status, "message": f"create PVC {name}: {error.message}"}) from error
