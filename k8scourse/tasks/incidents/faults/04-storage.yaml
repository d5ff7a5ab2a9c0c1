scratch-volume:
  symptom: gallery
  lesson: storage/volumes-and-claims
  story: Mira gave `albums` a scratch volume for a test, and did not switch back.
  inject: kubectl patch deployment albums --type=json -p '[{"op":"move","from":"/spec/template/spec/volumes/0/persistentVolumeClaim","path":"/spec/template/spec/volumes/0/emptyDir"},{"op":"replace","path":"/spec/template/spec/volumes/0/emptyDir","value":{}}]'
  place: Deployment `albums`
  why: Its volume was an `emptyDir` in place of the claim, so each Pod started without pictures.
  question: Where were the pictures while the gallery was empty?
  answer: On the volume of the claim, which exists without any Pod.
  wrong:
  - In the image, from which the rollback copied them.
  - In the old ReplicaSet, which keeps the files of its Pods for a rollback.
  evidence:
  - {run: kubectl describe pvc pictures, shows: "Used By:       <none>", means: "The claim is bound, but no Pod uses it."}
  - {run: kubectl describe deployment albums, shows: EmptyDir, means: "`albums` has a temporary directory in its place."}
  repair: kubectl rollout undo deployment/albums
  alternatives:
  - kubectl patch deployment albums --type=json -p '[{"op":"replace","path":"/spec/template/spec/volumes/0","value":{"name":"data","persistentVolumeClaim":{"claimName":"pictures"}}}]'
  - kubectl apply -f shop/
  gone:
  - succeeds: "kubectl get deployment albums -n shop -o yaml | grep -q 'claimName: pictures$'"
  masks: ["kubectl exec -n studio photographer -- curl -s -X POST http://albums.shop/samples"]

beside-the-mount:
  symptom: gallery
  lesson: storage/volumes-and-claims
  story: Theo told `albums` to use a directory with a better name.
  inject: kubectl set env deployment/albums PICTURES_DIR=/tmp
  place: Deployment `albums`
  why: A variable had been set to another directory, so the program did not look in the mounted volume.
  question: Suppose that a picture had been uploaded into that other directory. How long would it have lasted?
  answer: Until its container was replaced.
  wrong:
  - As long as the claim, because the Pod had mounted one.
  - As long as the Pod's node.
  evidence:
  - {run: kubectl get pvc, shows: Bound, means: The claim is still there.}
  - {run: kubectl describe deployment albums, shows: PICTURES_DIR, means: The variable and the mount name different directories.}
  repair: kubectl set env deployment/albums PICTURES_DIR-
  alternatives:
  - kubectl set env deployment/albums PICTURES_DIR=/data
  masks:
  - kubectl set env deployment/web ALBUMS_URL-
  - kubectl exec -n studio photographer -- curl -s -X POST http://albums.shop/samples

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
  place: The claim `pictures`, or its volume
  why: The volume still named a deleted claim in `claimRef`, so the new claim could not bind to it.
  question: Why does Kubernetes not give a released volume to the next claim by itself?
  answer: It still holds the data of the earlier claim.
  wrong:
  - It is being erased, which takes some time.
  - A volume can be bound only once in its life.
  reason: named_volume_unfit
  evidence:
  - {run: kubectl get pvc, shows: Pending, means: "`albums` waits for a claim that is not bound."}
  - {run: kubectl get pv, shows: Released, means: The volume that the claim names still belongs to a deleted claim.}
  repair: kubectl patch pv $(kubectl get pvc pictures -o jsonpath='{.spec.volumeName}') -p '{"spec":{"claimRef":null}}'
  alternatives:
  - kubectl patch pv $(kubectl get pvc pictures -o jsonpath='{.spec.volumeName}') --type=json -p '[{"op":"remove","path":"/spec/claimRef/uid"}]'
  - |
    volume=$(kubectl get pvc pictures -o jsonpath='{.spec.volumeName}')
    kubectl delete pvc pictures
    kubectl patch pv $volume --type=json -p '[{"op":"remove","path":"/spec/claimRef"}]'
    kubectl apply -f shop/
  refusal: the volume with the photographer's pictures is still not in use
  gone:
  - count: {kind: PersistentVolume, where: {status.phase: Released}, equals: 0}
  - count: {kind: PersistentVolume, where: {status.phase: Available}, equals: 0}
  masks:
  - |
    kubectl delete pvc pictures
    kubectl apply -f shop/
    sleep 60
    kubectl exec -n studio photographer -- curl -s -X POST http://albums.shop/samples

read-only-mount:
  symptom: uploads
  lesson: storage/access-modes
  story: Theo read that containers should not write, and made the mount of `albums` read-only.
  inject: kubectl patch deployment albums --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/volumeMounts/0/readOnly","value":true}]'
  place: Deployment `albums`
  why: Its entry under `volumeMounts` had `readOnly`, so the program could not save a file.
  question: Suppose that Theo had made the container's root file system read-only instead. Could `albums` have saved pictures?
  answer: Yes, because a mounted volume stays writable.
  wrong:
  - No, because that setting covers every path in the container.
  - Only if the container ran as root.
  evidence:
  - {run: "kubectl exec -n studio photographer -- curl -s -X POST http://albums.shop/samples; kubectl logs -l app=albums", shows: Read-only, means: "`albums` gets the upload, and cannot save it."}
  - {run: kubectl describe deployment albums, shows: (ro), means: The volume is mounted read-only.}
  repair: kubectl rollout undo deployment/albums
  alternatives:
  - kubectl patch deployment albums --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/volumeMounts/0/readOnly","value":false}]'
  masks:
  - kubectl set env deployment/albums PICTURES_DIR=/tmp

missing-claim:
  symptom: orders
  lesson: storage/volumes-and-claims
  story: Theo prepared Redis for a larger claim, which he meant to create later.
  inject: |
    kubectl patch $(redis) --type=json -p '[{"op":"replace","path":"/spec/template/spec/volumes/0/persistentVolumeClaim/claimName","value":"orders-large"}]'
  place: The Pod template of Redis
  why: It named a claim that does not exist, so the scheduler did not place the Pod.
  question: Suppose that Theo had created the missing claim. Which orders would Redis have found?
  answer: None of the earlier ones, because a new claim gets a new volume.
  wrong:
  - All of them, because a volume follows the Pod's name.
  - All of them, because a larger claim expands the volume that is already there.
  reason: claim_missing
  evidence:
  - {run: kubectl get pods, shows: Pending, means: Redis is not running.}
  - {run: kubectl describe pods -l app=redis, shows: not found, means: Its Pod names a claim that does not exist.}
  repair: |
    kubectl apply -f shop/
    # A StatefulSet does not replace a Pod that has never become ready.
    kubectl delete pods -l app=redis --field-selector=status.phase=Pending
  alternatives:
  - kubectl apply -f shop/
  - kubectl rollout undo $(redis)
  refusal: Redis has left behind the claim in which it kept its data
  gone:
  - succeeds: "kubectl get $(redis) -n shop -o yaml | grep -q 'claimName: orders$'"
  masks:
  - kubectl patch $(redis) --type=json -p '[{"op":"replace","path":"/spec/template/spec/volumes/0","value":{"name":"data","emptyDir":{}}}]'

one-disk-for-all:
  symptom: release
  lesson: storage/access-modes
  story: Mira gave `web` a disk for temporary files, of the same kind as that of Redis.
  inject: |
    kubectl create -f - <<EOF
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: cache, annotations: {shop.example/note: Only for temporary files.}}
    spec:
      storageClassName: $(kubectl get pvc orders -o jsonpath='{.spec.storageClassName}')
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: 1Gi}}
    EOF
    kubectl patch deployment web -p "
    spec:
      template:
        spec:
          volumes: [{name: cache, persistentVolumeClaim: {claimName: cache}}]
          containers:
          - name: $(kubectl get deployment web -o jsonpath='{.spec.template.spec.containers[0].name}')
            volumeMounts: [{name: cache, mountPath: /cache}]"
  place: Deployment `web`
  why: It mounted a `ReadWriteOnce` disk that was attached to another node, so a new Pod could not start.
  question: Which Pods can use a `ReadWriteOnce` volume at the same time?
  answer: Any number of Pods on one node.
  wrong:
  - Only one Pod in the whole cluster.
  - One Pod that writes, and any number that only read.
  reason: attached_elsewhere
  evidence:
  - {run: kubectl events --types=Warning, shows: Multi-Attach, means: A new Pod waits for a disk that is in use on another node.}
  - {run: kubectl get pvc cache, shows: RWO, means: 'All Pods of `web` name this claim, which only one node can mount.'}
  repair: kubectl patch deployment web -p '{"spec":{"template":{"spec":{"volumes":[{"name":"cache","persistentVolumeClaim":null,"emptyDir":{}}]}}}}'
  alternatives:
  - |
    kubectl rollout undo deployment/web --to-revision=1
    kubectl rollout status deployment/web
    kubectl delete pvc cache
  gone:
  - succeeds: |
      if kubectl get deployment web -n shop -o yaml | grep -q 'claimName: cache$'; then
        kubectl get pvc cache -n shop | grep -q RWX
      fi
  masks:
  - kubectl patch deployment web -p '{"spec":{"template":{"spec":{"nodeSelector":{"kubernetes.io/hostname":"n2"}}}}}'
