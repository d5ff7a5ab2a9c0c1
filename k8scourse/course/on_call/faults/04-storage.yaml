scratch-volume:
  symptom: gallery
  lesson: storage/volumes-and-claims
  story: Mira gave `albums` a scratch volume for a test, and did not switch back.
  inject: kubectl patch deployment albums --type=json -p '[{"op":"move","from":"/spec/template/spec/volumes/0/persistentVolumeClaim","path":"/spec/template/spec/volumes/0/emptyDir"},{"op":"replace","path":"/spec/template/spec/volumes/0/emptyDir","value":{}}]'
  place: "Deployment `albums`: the source of its volume"
  why: An `emptyDir` starts empty in every Pod. The pictures were still in the claim, which no Pod mounted.
  wrong:
  - The new Pod copied the pictures into its `emptyDir`, but that directory is emptied whenever its readiness probe runs.
  - Kubernetes erases a claim's volume when no Pod uses it.
  - An `emptyDir` is read-only, so `albums` could not list its pictures.
  evidence:
  - {run: kubectl describe pvc pictures, shows: "Used By:       <none>", means: "The claim is bound, but no Pod uses it."}
  - {run: kubectl describe deployment albums, shows: EmptyDir, means: "`albums` has a temporary directory in its place."}
  repair: kubectl rollout undo deployment/albums
  refusal: "`albums` does not keep the pictures in its claim"
  gone: [&uses-the-claim {field: {kind: Deployment, namespace: shop, name: albums, path: "spec.template.spec.volumes[0].persistentVolumeClaim.claimName", equals: pictures}}]
  masks: ["kubectl exec -n studio photographer -- curl -s -X POST http://albums.shop/samples"]

beside-the-mount:
  symptom: gallery
  lesson: storage/volumes-and-claims
  story: Theo told `albums` to use a directory with a better name.
  inject: kubectl set env deployment/albums PICTURES_DIR=/tmp
  place: "Deployment `albums`: the variable `PICTURES_DIR`"
  why: The program looked in a directory of its own container, and not in the one where the volume is mounted.
  wrong:
  - The variable moved the mount, and a volume is erased when it is mounted elsewhere.
  - The claim is bound to one path, and was released when the path changed.
  evidence:
  - {run: kubectl get pvc, shows: Bound, means: The claim is still there.}
  - {run: kubectl describe deployment albums, shows: PICTURES_DIR, means: The variable and the mount name different directories.}
  repair: kubectl set env deployment/albums PICTURES_DIR-

released-volume:
  symptom: gallery
  lesson: storage/reclaim-policy
  story: Theo deleted the claim `pictures` by mistake. Its volume was retained, so he created a new claim for that volume.
  inject: |
    volume=$(kubectl get pvc pictures -o jsonpath='{.spec.volumeName}')
    class=$(kubectl get pvc pictures -o jsonpath='{.spec.storageClassName}')
    size=$(kubectl get pvc pictures -o jsonpath='{.spec.resources.requests.storage}')
    kubectl patch pv $volume -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
    kubectl delete pvc pictures --wait=false
    kubectl delete pods -l app=albums
    sleep 10
    kubectl create -f - <<EOF
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: pictures}
    spec: {volumeName: $volume, storageClassName: $class, accessModes: [ReadWriteMany], resources: {requests: {storage: $size}}}
    EOF
  place: "The PersistentVolume with the pictures: `spec.claimRef`"
  why: A released volume remembers the UID of its old claim, so a new claim with the same name could not bind to it.
  wrong:
  - The old Pod still had the volume attached to its node, and a claim cannot bind to a volume before that has been detached.
  - A released volume has been erased, and the provisioner was still formatting it.
  - A claim can bind only to a volume that is newer than the claim.
  reason: named_volume_unfit
  evidence:
  - {run: kubectl get pvc, shows: Pending, means: "`albums` waits for a claim that is not bound."}
  - {run: kubectl get pv, shows: Released, means: The volume that the claim names still belongs to a deleted claim.}
  repair: kubectl patch pv $(kubectl get pvc pictures -o jsonpath='{.spec.volumeName}') -p '{"spec":{"claimRef":null}}'

read-only-mount:
  symptom: uploads
  lesson: storage/access-modes
  story: Theo read that containers should not write, and made the mount of `albums` read-only.
  inject: kubectl patch deployment albums --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/volumeMounts/0/readOnly","value":true}]'
  place: "Deployment `albums`: `readOnly` in its mount"
  why: A read-only mount refuses writes, whatever the access mode of the claim allows.
  wrong:
  - A read-only mount is a copy of the volume from the time when the Pod started, so uploads were stored and could not be seen.
  - The setting changed the claim's access mode to `ReadOnlyMany`.
  - A read-only container cannot accept connections that carry data.
  evidence:
  - {run: "kubectl exec -n studio photographer -- curl -s -X POST http://albums.shop/samples; kubectl logs -l app=albums", shows: Read-only, means: "`albums` gets the upload, and cannot save it."}
  - {run: kubectl describe deployment albums, shows: (ro), means: The volume is mounted read-only.}
  repair: kubectl rollout undo deployment/albums

missing-claim:
  symptom: orders
  lesson: storage/volumes-and-claims
  story: Theo prepared Redis for a larger claim, which he meant to create later.
  inject: |
    kubectl patch $(redis) --type=json -p '[{"op":"replace","path":"/spec/template/spec/volumes/0/persistentVolumeClaim/claimName","value":"orders-large"}]'
  place: "The Pod template of Redis: `claimName`"
  why: The scheduler does not place a Pod whose claim does not exist, and naming a claim does not create it.
  wrong:
  - A Pod may change its claim only for one of the same size, so the API server rejected the Pod that named the larger claim.
  - The new claim was created from the default class, and its empty volume made Redis crash.
  - The old disk was still attached to another node, so the new one could not be mounted.
  reason: claim_missing
  evidence:
  - {run: kubectl get pods, shows: Pending, means: Redis is not running.}
  - {run: kubectl describe pods -l app=redis, shows: not found, means: Its Pod names a claim that does not exist.}
  repair: |
    kubectl apply -f shop/
    # A StatefulSet does not replace a Pod that has never become ready.
    kubectl delete pods -l app=redis --field-selector=status.phase=Pending
