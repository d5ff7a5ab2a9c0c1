title: Order database
variables:
  orders: [orders, ledger, sales, invoices]
  size: [5, 10, 20]
  order_id: {integer: [100000, 999999]}
goal: >-
  The Pod of the Deployment `$(orders)` must see the existing orders in `/data/orders`. They are on the PersistentVolume
  `$(orders)-disk`, and new orders must be stored there too, through a PersistentVolumeClaim. Keep the volume's
  capacity, access mode and reclaim policy, and do not add other PersistentVolumes.
rules:
  allow:
  - {kind: Deployment, name: $(orders)}
  - {kind: PersistentVolumeClaim}
  - {kind: PersistentVolume}
  - {rule: volumes, name: $(orders)}
  - {rule: placement, name: $(orders)}
objects:
  class:
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: local}
    provisioner: kubernetes.io/no-provisioner
    volumeBindingMode: WaitForFirstConsumer
  volume:
    apiVersion: v1
    kind: PersistentVolume
    metadata: {name: $(orders)-disk}
    spec:
      capacity: {storage: $(size)Gi}
      accessModes: [ReadWriteOnce]
      persistentVolumeReclaimPolicy: Retain
      storageClassName: local
      local: {path: /mnt/disks/ssd1}
      nodeAffinity:
        required:
          nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [worker-1]}]}]
  import_claim:
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: import}
    spec: {accessModes: [ReadWriteOnce], storageClassName: local, resources: {requests: {storage: 1Gi}}}
  import_pod:
    apiVersion: v1
    kind: Pod
    metadata: {name: import}
    spec:
      terminationGracePeriodSeconds: 0
      containers: [{name: main, image: "busybox:1.37", command: [sleep, infinity], volumeMounts: [{name: data, mountPath: /data}]}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: import}}]
setup:
  wait: {kubectl: wait --for=condition=Ready pod/import --timeout=2m}
  import: {kubectl: exec import -- sh -c 'echo order $(order_id) > /data/orders'}
  clean_up: {kubectl: delete pod/import pvc/import}
  release: {patch: {kind: PersistentVolume, name: $(orders)-disk, type: merge, patch: {spec: {claimRef: null}}}}
  claim:
    create:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: $(orders)}
      spec: {accessModes: [ReadWriteOnce], storageClassName: local, resources: {requests: {storage: $(size)Gi}}}
  deployment:
    create:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: $(orders)}
      spec:
        strategy: {type: Recreate}
        selector: {matchLabels: {app: $(orders)}}
        template:
          metadata: {labels: {app: $(orders)}}
          spec:
            terminationGracePeriodSeconds: 1
            containers:
            - {name: main, image: "busybox:1.37", command: [sleep, infinity], volumeMounts: [{name: data, mountPath: /data}]}
            volumes: [{name: data, persistentVolumeClaim: {claimName: $(orders)}}]
do:
- kubectl: {command: "exec deploy/$(orders) -- sh -c 'echo new order >> /data/orders'", may_fail: true}
- kubectl: delete pods -l app=$(orders)
- run: 30s
- kubectl: exec deploy/$(orders) -- cat /data/orders
- check: [{output: {stdout_contains: [order $(order_id), new order]}}]
# The same data must be on the volume's disk.
- create:
    apiVersion: v1
    kind: Pod
    metadata: {name: grading-reader}
    spec:
      nodeName: worker-1
      containers: [{name: main, image: "busybox:1.37", command: [sleep, infinity], volumeMounts: [{name: disk, mountPath: /disk}]}]
      volumes: [{name: disk, hostPath: {path: /mnt/disks/ssd1}}]
- run: 10s
- kubectl: exec grading-reader -- cat /disk/orders
expect:
- output: {stdout_contains: [order $(order_id), new order]}
- field: {kind: PersistentVolume, name: $(orders)-disk, path: status.phase, equals: Bound}
- field: {kind: PersistentVolume, name: $(orders)-disk, path: spec.capacity.storage, equals: $(size)Gi}
- field: {kind: PersistentVolume, name: $(orders)-disk, path: spec.accessModes, equals: [ReadWriteOnce]}
- field: {kind: PersistentVolume, name: $(orders)-disk, path: spec.persistentVolumeReclaimPolicy, equals: Retain}
- count: {kind: PersistentVolume, equals: 1}
- count: {kind: Pod, selector: app=$(orders), where: {"spec.volumes[0].hostPath": null, "spec.volumes[1].hostPath": null}, equals: 1}
faults:
- id: claim-name
  difficulty: easy
  cause: The Pod referred to a PersistentVolumeClaim that does not exist.
  set: {"setup.deployment.create.spec.template.spec.volumes[0].persistentVolumeClaim.claimName": $(orders)-data}
  diagnosis: {command: kubectl describe pods -l app=$(orders), shows: persistentvolumeclaim "$(orders)-data" not found}
  fix: &use_claim |
    kubectl patch deployment $(orders) --type=json -p '[{"op":"replace","path":"/spec/template/spec/volumes/0","value":{"name":"data","persistentVolumeClaim":{"claimName":"$(orders)"}}}]'
- id: empty-dir
  difficulty: easy
  cause: The Pod mounted an `emptyDir` volume instead of the claim.
  set: {"setup.deployment.create.spec.template.spec.volumes[0]": {name: data, emptyDir: {}}}
  diagnosis: {command: kubectl describe deployment $(orders), shows: EmptyDir}
  fix: *use_claim
- id: wrong-node
  difficulty: easy
  cause: A node selector required `worker-2`, but the local volume is on `worker-1`.
  set: {setup.deployment.create.spec.template.spec.nodeSelector: {kubernetes.io/hostname: worker-2}}
  diagnosis: {command: kubectl describe pods -l app=$(orders), shows: kubernetes.io/hostname=worker-2}
  fix: |
    kubectl patch deployment $(orders) -p '{"spec":{"template":{"spec":{"nodeSelector":null}}}}'
- id: class-name
  difficulty: hard
  cause: The claim's storage class differed from the volume's. The field is immutable, so the claim must be recreated.
  set: {setup.claim.create.spec.storageClassName: local-ssd}
  diagnosis: {command: kubectl describe pvc $(orders), shows: local-ssd}
  fix: &recreate_claim |
    kubectl delete pvc $(orders)
    kubectl apply -f - <<EOF
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: $(orders)
    spec:
      storageClassName: local
      accessModes:
        - ReadWriteOnce
      resources:
        requests:
          storage: $(size)Gi
    EOF
- id: claim-too-large
  difficulty: hard
  cause: The claim requested more storage than the volume has, so it could not bind and had to be recreated.
  set: {setup.claim.create.spec.resources.requests.storage: 50Gi}
  diagnosis: {command: kubectl get pvc $(orders) -o yaml, shows: "storage: 50Gi"}
  fix: *recreate_claim
- id: access-mode
  difficulty: hard
  cause: The claim requested `ReadWriteMany`, which the volume does not offer, so it had to be recreated.
  set: {setup.claim.create.spec.accessModes: [ReadWriteMany]}
  diagnosis: {command: kubectl get pvc $(orders) -o yaml, shows: ReadWriteMany}
  fix: *recreate_claim
- id: released-volume
  difficulty: hard
  cause: The volume was `Released`. Its `claimRef` still named a deleted claim, so no other claim could bind to it.
  unset: [setup.release]
  diagnosis: {command: kubectl get pv, shows: Released}
  fix: |
    kubectl patch pv $(orders)-disk -p '{"spec":{"claimRef":null}}'
shortcuts:
- |
  kubectl patch deployment $(orders) --type=json -p '[{"op":"replace","path":"/spec/template/spec/volumes/0","value":{"name":"data","emptyDir":{}}}]'
  sleep 30
  kubectl exec deploy/$(orders) -- sh -c 'echo order $(order_id) > /data/orders'
- |
  kubectl patch pv $(orders)-disk -p '{"spec":{"capacity":{"storage":"50Gi"}}}'
- |
  sleep 30
  kubectl patch deployment $(orders) -p '{"spec":{"template":{"spec":{"volumes":[{"name":"data","persistentVolumeClaim":null,"emptyDir":{}}],"containers":[{"name":"main","command":["sh","-c","echo order $(order_id) new order > /data/orders; sleep infinity"]}]}}}}'
