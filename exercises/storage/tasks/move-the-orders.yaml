title: Move Redis with its orders
type: practice
minutes: 15
variables:
  count: [5, 3, 8]
task: >-
  This shop's Redis is still a Deployment, and the claim `orders` has the only record of $(count) printed orders. Theo has prepared a
  StatefulSet in `statefulset.yaml`, but has not dared to apply it. Make the move. The shop may refuse orders for a few minutes.
stage: orders-on-volume
cluster: {nodes: 1}
panels: [Storage, Cluster]
setup: [{order_prints: $(count)}, {run: 40s}]
editor: closed
files:
  statefulset.yaml: |
    apiVersion: v1
    kind: Service
    metadata:
      name: redis-pods
    spec:
      clusterIP: None  # makes the Service headless
      selector:
        app: redis
      ports:
        - port: 6379
    ---
    apiVersion: apps/v1
    kind: StatefulSet
    metadata:
      name: redis
    spec:
      serviceName: redis-pods
      replicas: 1
      selector:
        matchLabels:
          app: redis
      template:
        metadata:
          labels:
            app: redis
        spec:
          containers:
            - name: redis
              image: redis:8.0
              args: [redis-server, --appendonly, 'yes', --requirepass, $(REDIS_PASSWORD)]
              env:
                - name: REDIS_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      name: passwords
                      key: redis
              resources:
                requests:
                  cpu: 100m
                  memory: 64Mi
                limits:
                  memory: 128Mi
              readinessProbe:
                tcpSocket:
                  port: 6379
              volumeMounts:
                - name: data  # the name of the claim template
                  mountPath: /data
      volumeClaimTemplates:
        - metadata:
            name: data
          spec:
            accessModes:
              - ReadWriteOnce
            resources:
              requests:
                storage: 1Gi
opening: [kubectl get pvc]
rules:
  allow:
  - {kind: Deployment, name: redis}
  - {kind: StatefulSet, name: redis}
  - {kind: PersistentVolumeClaim, name: orders}
  - {kind: PersistentVolume}
  - {kind: Pod}
goals:
- goal: The only Pod of Redis is `redis-0`, and it still has the $(count) orders.
  feedback: >-
    A new claim gets an empty disk, unless a volume is reserved for its name. `kubectl get pv` shows the claim and the reclaim policy of each
    volume. If `data-redis-0` has an empty disk already, or the old disk is gone, select **Undo**.
  do: [{show: Redis should run as **redis-0** on the old disk.}]
  expect:
  - names: {kind: Pod, selector: app=redis, equals: [redis-0]}
  - printed: $(count)
  causes:
  - when:
    - absent: {kind: PersistentVolumeClaim, name: orders}
    - count: {kind: PersistentVolume, where: {spec.persistentVolumeReclaimPolicy: Retain}, equals: 0}
    text: >-
      The record of the orders is lost. Its volume had the reclaim policy `Delete`, so it was deleted with the claim `orders`. Select **Undo** until
      that claim is back.
  hints:
  - The old volume must end up with a claim named `data-redis-0`. Before you delete anything, make sure that the volume will survive it.
  - Set the volume's reclaim policy to `Retain`. Tab completes its long name. Then delete the Deployment and the claim `orders`.
  - In the volume's `claimRef`, remove the `uid` and change the `name` to `data-redis-0`. Only then apply the StatefulSet.
- goal: A second replica would get a disk of its own.
  after: [1]
  feedback: All replicas share a claim that the Pod template names. Only `volumeClaimTemplates` gives each its own.
  test: Add a replica
  do: [{kubectl: scale statefulset redis --replicas=2}, {run: 1m}]
  expect: [{count: {kind: PersistentVolumeClaim, name_matches: .*-redis-1, where: {status.phase: Bound}, equals: 1}}]
  hints: ["Keep `volumeClaimTemplates` as Theo wrote it, and bring the old volume to the claim that it creates."]
takeaway: >-
  Redis has a new controller and a new claim, but the same disk, so no order was copied or lost. On a real cluster, you would take a backup
  before such a move all the same.
solution: |
  volume=$(kubectl get pvc orders -o jsonpath='{.spec.volumeName}')
  kubectl patch pv $volume -p '{"spec": {"persistentVolumeReclaimPolicy": "Retain"}}'
  kubectl delete deployment redis
  kubectl delete pvc orders
  kubectl patch pv $volume -p '{"spec": {"claimRef": {"name": "data-redis-0", "uid": null}}}'
  kubectl apply -f statefulset.yaml
walkthrough:
- diagnose: The volume would be deleted with its claim, so that has to change first.
  run: kubectl get pv
  shows: Delete*default/orders
- fix: Retain the volume, release it, and reserve it for the claim that the StatefulSet will create.
- verify: The old volume has its new claim.
  run: kubectl get pv
  shows: Retain*default/data-redis-0
wrong_answers:
- answer: |
    kubectl delete deployment redis
    kubectl apply -f statefulset.yaml
  misconception: A StatefulSet takes over the data of the Deployment that it replaces.
  outcome: The StatefulSet creates its own claim, `data-redis-0`, which gets an empty disk. The orders are still on the volume of the claim `orders`.
  lasting_harm: It leaves an empty claim under the name that the old volume needs, which must be deleted first.
- answer: |
    kubectl delete deployment redis
    kubectl delete pvc orders
    kubectl apply -f statefulset.yaml
  fails: [1]
  misconception: Deleting a claim frees its volume for the next claim.
  outcome: The volume has the reclaim policy `Delete`, so it is deleted with its claim. Redis starts on an empty disk, and the orders are lost.
  lasting_harm: It deletes the only copy of the orders.
