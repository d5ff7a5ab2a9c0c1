title: Recover a deleted namespace
minutes: 20
task: The namespace `shop` was deleted. There are two snapshots in `/var/backups`, and nobody remembers which is more recent. Save the current state first, in case the restore makes things worse.
cluster: {}
addons: [kubeadm]
setup:
- shell: |
    save() {
      etcdctl snapshot save "$1" --cacert=/etc/kubernetes/pki/etcd/ca.crt \
        --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key
    }
    kubectl create namespace shop
    save /var/backups/blue.db
    kubectl create deployment web --image=nginx:1.27 -n shop
    sleep 10
    save /var/backups/amber.db
    kubectl delete namespace shop
    kubectl create configmap created-later
opening: [ls /var/backups]
goals:
- goal: "`/var/backups/before-restore.db` is a snapshot that you took before the restore."
  feedback: The paths of the certificates are in etcd's manifest.
  do:
  - shell: etcdutl snapshot status /var/backups/before-restore.db 2>&1 || true
  - check: [{output: {matches: '(?s)(.*\n)?[0-9a-f]+, \d+, .*'}}]
  - shell: |
      revision() { etcdutl snapshot status /var/backups/$1.db -w json | jq .revision; }
      newer_by=$(( $(revision before-restore) - $(revision amber) ))
      [ $newer_by -gt 0 ] && [ $newer_by -lt 1000000 ] && echo the state before the restore || echo the state at another time
  expect:
  - output: {stdout: the state before the restore}
  hints:
  - Save the snapshot before you change anything else.
  - "`etcdctl snapshot save FILE` needs `--cacert`, `--cert` and `--key`, as in the lesson."
- goal: The cluster is back at the more recent of the two snapshots, in which `shop` has the Deployment `web`.
  feedback: The more recent snapshot has the higher revision. Check etcd's hostPath volume, and that all manifests are in place.
  expect:
  - field: {kind: Deployment, namespace: shop, name: web, path: status.readyReplicas, equals: 1}
  - absent: {kind: ConfigMap, name: created-later}
  hints:
  - "`etcdutl snapshot status FILE -w table` shows the revision of a snapshot."
  - &hint-1 Restore into a new directory with `--bump-revision=1000000000 --mark-compacted`.
  - Move the manifests away, change the `path` of etcd's hostPath volume, and move them back.
- goal: Clients that watch from an old revision get an error, so that they list everything again.
  after: [2]
  feedback: Two flags of the restore command have this effect. Restore again, into another directory.
  do: [{watch: {url: "/api/v1/configmaps?watch=1&resourceVersion=5000", for: 2s, as: w}}]
  expect: [{watched: {of: w, equals: [{type: ERROR, code: 410}]}}]
  hints:
  - Two flags of `etcdutl snapshot restore` decide this.
  - *hint-1
solution: |
  etcdctl snapshot save /var/backups/before-restore.db \
    --cacert=/etc/kubernetes/pki/etcd/ca.crt \
    --cert=/etc/kubernetes/pki/etcd/server.crt \
    --key=/etc/kubernetes/pki/etcd/server.key
  etcdutl snapshot restore /var/backups/amber.db --data-dir=/var/lib/etcd-restored \
    --bump-revision=1000000000 --mark-compacted
  mkdir /root/manifests
  mv /etc/kubernetes/manifests/*.yaml /root/manifests/
  sleep 30
  sed -i 's|path: /var/lib/etcd$|path: /var/lib/etcd-restored|' /root/manifests/etcd.yaml
  mv /root/manifests/*.yaml /etc/kubernetes/manifests/
  sleep 60
walkthrough:
- fix: Save the present state first.
  run: |
    etcdctl snapshot save /var/backups/before-restore.db \
      --cacert=/etc/kubernetes/pki/etcd/ca.crt \
      --cert=/etc/kubernetes/pki/etcd/server.crt \
      --key=/etc/kubernetes/pki/etcd/server.key
- diagnose: The second value is the revision. The snapshot with the higher one is more recent.
  minutes: 0
  run: |
    etcdutl snapshot status /var/backups/amber.db
    etcdutl snapshot status /var/backups/blue.db
- fix: Restore it into a new directory. The two last flags make clients list everything again.
  run: etcdutl snapshot restore /var/backups/amber.db --data-dir=/var/lib/etcd-restored --bump-revision=1000000000 --mark-compacted
- fix: Stop the control plane by moving its manifests away.
  run: |
    mkdir /root/manifests
    mv /etc/kubernetes/manifests/*.yaml /root/manifests/
    sleep 30
- fix: Point etcd's volume to the restored directory. `vi` opens the file in the editor.
  run: vi /root/manifests/etcd.yaml
  replace:
    "path: /var/lib/etcd\n": "path: /var/lib/etcd-restored\n"
- fix: Start the control plane again.
  run: mv /root/manifests/*.yaml /etc/kubernetes/manifests/
- verify: The Deployment is back.
  run: kubectl get deployments -n shop
  shows: web
wrong_answers:
- answer: cp /var/backups/amber.db /var/backups/before-restore.db
  fails: [1, 2]
  misconception: The latest snapshot has the current state.
