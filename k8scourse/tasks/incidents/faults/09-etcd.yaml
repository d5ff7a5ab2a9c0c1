scheduler-left-out:
  symptom: release
  lesson: etcd/backup-and-restore
  story: Theo rehearsed a restore, and moved only three of the four manifests back.
  inject: |
    mkdir -p /root/manifests
    mv /etc/kubernetes/manifests/kube-scheduler.yaml /root/manifests/
  place: The static Pod manifests of the control plane
  why: The scheduler's manifest was not in its directory, so the new Pod got no node.
  question: The shop kept serving visitors without a scheduler. Why?
  answer: A Pod needs the scheduler only once, to get its node.
  wrong:
  - The controller manager places Pods while the scheduler is down.
  - Each kubelet runs a copy of the scheduler for emergencies.
  evidence:
  - {run: kubectl get pods, shows: Pending, means: "A new Pod is created and stays Pending, without any event."}
  - {run: kubectl get pods -n kube-system, lacks: kube-scheduler, means: The scheduler is not running.}
  - {run: ls /etc/kubernetes/manifests /root/manifests, shows: kube-scheduler.yaml, means: Its manifest is still where the restore parked it.}
  repair: mv /root/manifests/kube-scheduler.yaml /etc/kubernetes/manifests/
  alternatives:
  - cp /root/manifests/*.yaml /etc/kubernetes/manifests/
  masks:
  - kubectl patch deployment web -p '{"spec":{"template":{"spec":{"nodeName":"n1"}}}}'

controllers-left-out:
  symptom: release
  lesson: etcd/backup-and-restore
  story: Theo's restore script was interrupted while it moved the manifests back.
  inject: |
    mkdir -p /root/manifests
    mv /etc/kubernetes/manifests/kube-controller-manager.yaml /root/manifests/
  place: The static Pod manifests of the control plane
  why: The controller manager's manifest was not in its directory, so the release got no ReplicaSet.
  question: The controller manager was not running. Why did kubectl report that the Deployment was updated?
  answer: The API server only stores the change. Controllers act on it later.
  wrong:
  - kubectl reports success before it has sent its request to the cluster.
  - The scheduler had accepted the change in its place.
  evidence:
  - {run: kubectl get pods -n kube-system, lacks: kube-controller-manager, means: The controller manager is not running.}
  - {run: ls /etc/kubernetes/manifests /root/manifests, shows: kube-controller-manager.yaml, means: Its manifest is still where the restore parked it.}
  repair: mv /root/manifests/kube-controller-manager.yaml /etc/kubernetes/manifests/
  alternatives:
  - cp /root/manifests/*.yaml /etc/kubernetes/manifests/
  masks:
  - kubectl delete pods -l app=web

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
  place: The static Pod manifests of the control plane
  why: etcd used a directory with an earlier state, in which `web` was scaled to zero.
  question: etcd held an earlier state, but the nodes had never been restored. Why did the Pods of `web` stop?
  answer: Each kubelet runs only the Pods that the API server lists for its node.
  wrong:
  - Restoring a snapshot also restores the containers of all nodes.
  - Every container stops when etcd restarts.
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
  alternatives:
  - |
    sed -i 's|etcd-rehearsal|etcd|' /etc/kubernetes/manifests/etcd.yaml
    sleep 90
  refusal: the shop runs, but the ConfigMap `price-list`, which Mira created recently, is missing too
  gone: [{exists: {kind: ConfigMap, namespace: shop, name: price-list}}]
  masks: [kubectl apply -f shop/]
