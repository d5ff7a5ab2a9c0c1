scheduler-left-out:
  symptom: release
  lesson: etcd/backup-and-restore
  story: Theo rehearsed a restore, and moved only three of the four manifests back.
  inject: |
    mkdir -p /root/manifests
    mv /etc/kubernetes/manifests/kube-scheduler.yaml /root/manifests/
  place: "The control plane's node: `kube-scheduler.yaml` was not in `/etc/kubernetes/manifests`"
  why: A static Pod runs only while its file is in that directory. Without the scheduler, new Pods get no node and no event.
  wrong:
  - The kubelets fetch their Pods from the scheduler, so the new Pod had been given a node, but its kubelet never heard of that decision.
  - The restore removed the scheduler's Deployment from etcd.
  - Without the file, the scheduler used its defaults, which refuse every node.
  evidence:
  - {run: kubectl get pods, shows: Pending, means: "A new Pod is created and stays Pending, without any event."}
  - {run: kubectl get pods -n kube-system, lacks: kube-scheduler, means: The scheduler is not running.}
  - {run: ls /etc/kubernetes/manifests /root/manifests, shows: kube-scheduler.yaml, means: Its manifest is still where the restore parked it.}
  repair: mv /root/manifests/kube-scheduler.yaml /etc/kubernetes/manifests/

controllers-left-out:
  symptom: release
  lesson: etcd/backup-and-restore
  story: Theo's restore script was interrupted while it moved the manifests back.
  inject: |
    mkdir -p /root/manifests
    mv /etc/kubernetes/manifests/kube-controller-manager.yaml /root/manifests/
  place: "The control plane's node: `kube-controller-manager.yaml` was not in `/etc/kubernetes/manifests`"
  why: The API server only stores a changed Deployment. Without the controller manager, nothing creates a ReplicaSet for it.
  wrong:
  - Without the controller manager, the API server is read-only.
  - The new Pods were created, but only the controller manager can give them a node.
  evidence:
  - {run: kubectl get pods -n kube-system, lacks: kube-controller-manager, means: The controller manager is not running.}
  - {run: ls /etc/kubernetes/manifests /root/manifests, shows: kube-controller-manager.yaml, means: Its manifest is still where the restore parked it.}
  repair: mv /root/manifests/kube-controller-manager.yaml /etc/kubernetes/manifests/

rehearsal-data:
  is_alone: true
  symptom: gallery
  lesson: etcd/backup-and-restore
  story: Theo rehearsed a restore with a snapshot from a maintenance break, and left etcd on the restored directory.
  inject: |
    PKI=/etc/kubernetes/pki/etcd
    replicas=$(kubectl get deployment web -o jsonpath='{.spec.replicas}')
    kubectl scale deployment web --replicas=0
    sleep 40
    etcdctl snapshot save /var/backups/maintenance.db --cacert=$PKI/ca.crt --cert=$PKI/server.crt --key=$PKI/server.key
    kubectl scale deployment web --replicas=$replicas
    kubectl create configmap price-list --from-literal=print=12
    etcdutl snapshot restore /var/backups/maintenance.db --data-dir=/var/lib/etcd-rehearsal --bump-revision=1000000000 --mark-compacted
    mv /etc/kubernetes/manifests/*.yaml /tmp/
    sleep 30
    sed -i 's|path: /var/lib/etcd$|path: /var/lib/etcd-rehearsal|' /tmp/etcd.yaml
    mv /tmp/*.yaml /etc/kubernetes/manifests/
    sleep 60
    kubectl create configmap restore-rehearsal --from-literal=note='This state is from a snapshot. Switch back to the real data directory afterward.'
  place: "The control plane's node: the `hostPath` in `etcd.yaml`"
  why: etcd ran on a copy of an earlier state, so the controllers brought the whole cluster back to that state.
  wrong:
  - Two data directories on one node count as two members, and without a quorum between them, etcd refused to store the Pods of `web`.
  - A restored directory is read-only, so the Deployment could not create its Pods.
  - A snapshot has no Pods, so they must be created again by hand after a restore.
  reason: scaled_to_zero
  evidence:
  - {run: "kubectl get deployments,configmaps", shows: restore-rehearsal, means: "`web` has no replicas, and a note tells of a restore."}
  - {run: grep path /etc/kubernetes/manifests/etcd.yaml, shows: etcd-rehearsal, means: etcd does not use its usual directory.}
  repair: |
    mv /etc/kubernetes/manifests/*.yaml /tmp/
    sleep 30
    sed -i 's|path: /var/lib/etcd-rehearsal|path: /var/lib/etcd|' /tmp/etcd.yaml
    mv /tmp/*.yaml /etc/kubernetes/manifests/
    sleep 60
  refusal: the shop runs, but everything that was stored after the snapshot is still missing
  gone: [{exists: {kind: ConfigMap, namespace: shop, name: price-list}}]
  masks: [kubectl apply -f shop/]
