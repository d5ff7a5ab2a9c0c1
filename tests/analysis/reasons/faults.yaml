# Faults of a small application. Each names the object to explain, the code at the root, and a name that a caption gives.

start: |
  kubectl apply -f - <<'EOF'
  {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: disk}, provisioner: ebs.csi.aws.com,
   volumeBindingMode: WaitForFirstConsumer}
  ---
  apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: db}
  spec:
    replicas: 2
    selector: {matchLabels: {app: db}}
    template:
      metadata: {labels: {app: db}}
      spec: {containers: [{name: db, image: "redis:8.0", volumeMounts: [{name: data, mountPath: /data}]}]}
    volumeClaimTemplates:
    - metadata: {name: data}
      spec: {storageClassName: disk, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  EOF
  kubectl create configmap settings --from-literal=SHOP_TITLE=Prints
  kubectl create deployment albums --image=photo-shop:1.0 -- python -m photo_shop albums
  kubectl expose deployment albums --port=8080
  kubectl create deployment web --image=photo-shop:1.0 --replicas=2
  kubectl set env deployment/web ALBUMS_URL=http://albums:8080 --from=configmap/settings
  kubectl expose deployment web --port=80 --target-port=8080
  sleep 60

functions: |
  pods() { kubectl patch deployment $1 -p "{\"spec\": {\"template\": {\"spec\": $2}}}"; }
  shop() { pods $1 "{\"containers\": [{\"name\": \"photo-shop\", $2}]}"; }
  add() { echo "$1" | kubectl apply -f -; }
  claim() {
    add "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: $1},
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, $2}}"
    pods albums "{\"volumes\": [{\"name\": \"data\", \"persistentVolumeClaim\": {\"claimName\": \"$1\"}}]}"
  }
  volume() {
    add "{apiVersion: v1, kind: PersistentVolume, metadata: {name: $1},
      spec: {accessModes: [ReadWriteOnce], hostPath: {path: /mnt/$1}, storageClassName: manual, $2}}"
  }

commands:
- kubectl scale deployment web --replicas=4
- kubectl scale deployment web --replicas=1; sleep 5
- kubectl scale statefulset db --replicas=1; sleep 5
- kubectl rollout restart deployment web; sleep 10
- kubectl rollout restart statefulset db; sleep 10
- kubectl rollout undo deployment web; sleep 20
- kubectl delete pods -l app=web --wait=false
- kubectl delete replicasets -l app=albums --wait=false; sleep 2
- kubectl delete deployment albums --cascade=foreground --wait=false
- kubectl delete pvc data-db-1 --wait=false
- kubectl label pods -l app=web app=debug --overwrite
- kubectl drain n2 --ignore-daemonsets --force --timeout=20s
- kubectl taint node n1 repair:NoExecute; sleep 5
- kubectl delete node n3; sleep 70
- kubectl create cronjob report --image=busybox --schedule='* * * * *' -- false; sleep 130
- sleep 400

faults:
  unknown-tag:
    {script: "kubectl set image deployment/web photo-shop=photo-shop:9; sleep 20", explain: deploy/web,
     root: image_tag_unknown, caption: "photo-shop:9"}
  missing-program:
    {script: "shop web '\"command\": [\"/app/serve\"]'; sleep 30", explain: deploy/web, root: start_failed, caption: serve}
  crash:
    {script: "shop albums '\"command\": [\"sh\", \"-c\", \"echo no licence; exit 3\"]'; kubectl rollout restart deploy web; sleep 30",
     explain: deploy/albums, root: container_failed, caption: no licence}
  memory-limit:
    {script: "kubectl set resources deployment web --limits=memory=1Mi; sleep 30", explain: deploy/web,
     root: out_of_memory, caption: 1Mi}
  missing-key:
    {script: "kubectl delete configmap settings; kubectl delete pods -l app=web --wait=false; sleep 20", explain: svc/web,
     root: container_not_created, caption: settings}
  changed-setting:
    {script: "kubectl patch configmap settings -p '{\"data\": {\"SHOP_TITLE\": \"Posters\"}}'", explain: deploy/web,
     root: settings_outdated, caption: old values}
  liveness-port:
    {script: "shop web '\"livenessProbe\": {\"tcpSocket\": {\"port\": 81}}'; sleep 100", explain: deploy/web,
     root: probe_failed, caption: livenessProbe}
  readiness-path:
    {script: "shop web '\"readinessProbe\": {\"httpGet\": {\"port\": 8080, \"path\": \"/up\"}}'; sleep 30",
     explain: deploy/web, root: probe_failed, caption: "404"}
  large-request:
    {script: "kubectl set resources deployment web --requests=cpu=50; sleep 5", explain: deploy/web,
     root: node_too_full, caption: 50 requested}
  node-selector:
    {script: "pods web '{\"nodeSelector\": {\"disk\": \"ssd\"}}'", explain: deploy/web, root: node_lacks_label, caption: disk=ssd}
  tainted-nodes:
    {script: "kubectl taint nodes --all team=a:NoSchedule; kubectl scale deployment web --replicas=5", explain: deploy/web,
     root: node_tainted, caption: team=a}
  quota:
    {script: "kubectl create quota small --hard=pods=5; kubectl scale deployment web --replicas=6", explain: deploy/web,
     root: pod_refused, caption: small}
  paused:
    {script: "kubectl rollout pause deployment web; kubectl set env deployment/web A=b", explain: deploy/web,
     root: rollout_paused, caption: paused}
  selector:
    {script: "kubectl set selector service albums app=album", explain: svc/web, root: selects_no_pod, caption: app=album}
  target-port:
    {script: "kubectl patch service web -p '{\"spec\": {\"ports\": [{\"port\": 80, \"targetPort\": 80}]}}'", explain: svc/web,
     root: port_closed}
  port-name:
    {script: "kubectl patch service web -p '{\"spec\": {\"ports\": [{\"port\": 80, \"targetPort\": \"http\"}]}}'",
     explain: svc/web, root: port_name_unknown, caption: targetPort}
  scaled-to-zero: {script: "kubectl scale deployment albums --replicas=0; sleep 40", explain: svc/web, root: scaled_to_zero}
  ingress-policy:
    {script: "add '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, spec: {podSelector: {}}}'",
     explain: svc/web, root: policy_drops}
  egress-policy:
    {script: "add '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: stay},
       spec: {podSelector: {}, policyTypes: [Egress]}}'", explain: deploy/web, root: policy_drops_dns}
  dead-node: {loses_node: app=albums, script: sleep 70, explain: svc/web, root: node_powered_off, caption: heartbeat}
  dead-node-of-statefulset:
    {loses_node: app=db, script: sleep 400, explain: statefulset/db, root: node_powered_off, caption: Terminating}
  missing-class: {script: "claim photos 'storageClassName: fast'", explain: deploy/albums, root: class_missing, caption: fast}
  small-volume:
    {script: "volume tiny 'capacity: {storage: 1Mi}'; claim prints 'storageClassName: manual'", explain: deploy/albums,
     root: volume_mismatch, caption: tiny}
  released-volume:
    {script: "volume used 'capacity: {storage: 1Gi}, claimRef: {namespace: default, name: old, uid: a}';
       claim old 'storageClassName: manual'", explain: deploy/albums, root: volume_mismatch, caption: earlier claim}
  volume-on-absent-node:
    {script: "add '{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: manual},
       provisioner: kubernetes.io/no-provisioner, volumeBindingMode: WaitForFirstConsumer}';
       volume home 'capacity: {storage: 1Gi}, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions:
       [{key: kubernetes.io/hostname, operator: In, values: [laptop]}]}]}}'; claim local 'storageClassName: manual'",
     explain: deploy/albums, root: volume_elsewhere, caption: kubernetes.io/hostname=laptop}
  finalizer:
    {script: "kubectl create namespace old; add '{apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: old,
       finalizers: [example.com/backup]}}'; kubectl delete namespace old --wait=false; sleep 20", explain: namespace/old,
     root: finalizers_remain, caption: example.com/backup}
  failed-job:
    {script: "add '{apiVersion: batch/v1, kind: Job, metadata: {name: sync}, spec: {backoffLimit: 1, template: {spec:
       {restartPolicy: OnFailure, containers: [{name: c, image: busybox, command: [wget, \"http://orders\"]}]}}}}'; sleep 60",
     explain: job/sync, root: name_not_resolved, caption: orders}
  no-requests:
    {script: "kubectl autoscale deployment web --max=4 --cpu=50%; sleep 30", explain: hpa/web, root: hpa_fails, caption: cpu}

# What the output of the command that `explain` promises must contain. For the other faults, no output has the cause.
shown:
  unknown-tag: "photo-shop:9"
  missing-program: "/app/serve"
  crash: "no licence"
  memory-limit: "OOMKilled"
  missing-key: "configmap \"settings\" not found"
  liveness-port: ":81"
  readiness-path: "404"
  large-request: "Insufficient cpu"
  node-selector: "disk=ssd"
  tainted-nodes: "untolerated taint"
  quota: "exceeded quota: small"
  paused: "DeploymentPaused"
  selector: "app=album"
  port-name: "http/TCP"
  scaled-to-zero: "0 desired"
  dead-node: "Kubelet stopped"
  dead-node-of-statefulset: "Kubelet stopped"
  missing-class: "\"fast\" not found"
  finalizer: "example.com/backup"

# Two faults at once, with the facts that the headline and the captions must both give.
pairs:
  policy-hides-port:
    script: |
      add '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, spec: {podSelector: {}}}'
      kubectl patch service web -p '{"spec": {"ports": [{"port": 80, "targetPort": 81}]}}'
    explain: svc/web
    roots: [policy_drops, port_closed]
    facts: [isolated by the NetworkPolicy deny, port 81]
  port-hides-selector:
    script: |
      kubectl patch service web -p '{"spec": {"ports": [{"port": 80, "targetPort": 81}]}}'
      kubectl set selector service albums app=album
    explain: svc/web
    roots: [port_closed, selects_no_pod]
    facts: [port 81, app=album]
  same-symptom-again:
    script: |
      kubectl patch service albums -p '{"spec": {"ports": [{"port": 8080, "targetPort": 81}]}}'; sleep 5
      add '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny},
        spec: {podSelector: {matchLabels: {app: albums}}}}'
    explain: svc/web
    roots: [policy_drops, port_closed]
    facts: [isolated by the NetworkPolicy deny, port 81]
  image-hides-setting:
    script: shop web '"image":"photo-shop:9", "envFrom":[{"secretRef":{"name":"keys"}}]'; sleep 20
    explain: deploy/web
    roots: [image_tag_unknown, settings_missing]
    facts: ["photo-shop:9", 'secret "keys"']
  claim-hides-request:
    script: |
      kubectl set resources deployment albums --requests=cpu=50
      pods albums '{"volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "photos"}}]}'
    explain: deploy/albums
    roots: [claim_missing, node_too_full]
    facts: [PersistentVolumeClaim photos, 50 requested]
  class-hides-label:
    script: |
      claim photos 'storageClassName: fast'
      pods albums '{"nodeSelector": {"disk": "ssd"}}'
    explain: deploy/albums
    roots: [class_missing, node_lacks_label]
    facts: [StorageClass fast, disk=ssd]
  two-containers:
    script: |
      pods web '{"containers": [{"name": "a", "image": "busybox:9"}, {"name": "b", "image": "redis:99"}]}'; sleep 20
    explain: deploy/web
    roots: [image_tag_unknown]
    facts: ["busybox:9", "redis:99"]
  old-pods-fail-too:
    script: |
      kubectl set image deployment/web photo-shop=photo-shop:9; sleep 200
      kubectl set selector service albums app=album; kubectl rollout restart statefulset db; sleep 100
    explain: deploy/web
    roots: [image_tag_unknown, selects_no_pod]
    facts: ["photo-shop:9", app=album]
