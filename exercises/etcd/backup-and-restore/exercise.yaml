title: Rehearse a recovery
type: exercise
minutes: 20
objectives:
- Save a snapshot of the etcd of a kubeadm cluster.
- Restore the snapshot and make etcd use it.
variables:
  name: [prices, menu, timetable]
  directory: [/var/lib/etcd-restored, /var/lib/etcd-new, /srv/etcd]
task: |
  The shop's insurer wants proof that you can recover its cluster. Your shell runs as root on the only control plane node, which kubeadm has
  set up, and you may move and edit its files. The rehearsal has two steps:

  1. **backup:** Save a snapshot of etcd to `/var/backups/etcd.db`. Find the certificates in etcd's static Pod manifest.
  2. **restore:** As soon as the snapshot exists, the insurer deletes the Deployment `web` in the namespace `shop`, and the ConfigMap
     `$(name)`. Restore the snapshot.

  Keep the control plane's security settings.
stage: front-page-on-kubeadm
panels: [Control plane, Cluster]
starter:
  backup: |
    # Save the snapshot.
  restore: |
    # Restore the snapshot, and make etcd use it.
opening:
- kubectl get pods -n kube-system
- ls /etc/kubernetes/manifests
cluster: {}
given:
- apiVersion: v1
  kind: ConfigMap
  metadata: {name: $(name)}
  data: {poster: '3'}
parts:
- name: backup
  type: shell
  until:
    do: [{shell: etcdutl snapshot status /var/backups/etcd.db 2>&1 || true}]
    expect: [{output: {matches: '[0-9a-f]+, \d+, .*'}}]
    announce: The backup exists. Just now, the insurer deleted the shop and the ConfigMap `$(name)`. Now restore the snapshot.
  then:
  - kubectl: delete deployment web -n shop
  - kubectl: delete configmap $(name)
  - kubectl: create configmap created-later
- name: restore
  type: shell
rules:
  apis: [etcd]
  limits:
  - {says: "Keep the control plane's security settings", rule: security}
goals:
- id: saved
  points: 2
  goal: "`/var/backups/etcd.db` is a snapshot of etcd."
  feedback: etcd accepts a client only with a certificate that its own CA has signed.
  do: [{shell: etcdutl snapshot status /var/backups/etcd.db 2>&1 || true}]
  expect: [{output: {matches: "[0-9a-f]+, \\d+, .*"}}]
  hints: ["Run `etcdctl snapshot save` with `--cacert`, `--cert` and `--key`. Their paths are in `/etc/kubernetes/manifests/etcd.yaml`."]
- id: restored
  points: 4
  goal: After the deletion and your restore, the whole control plane runs, and the cluster is in the state of the snapshot, with the Deployment `web`.
  explanation: The cluster is in the state of the snapshot.
  feedback: Check that the snapshot was saved, that etcd uses the restored directory, and that all manifests are in place.
  causes:
  - when: [{absent: {kind: Pod, namespace: kube-system, name: kube-scheduler-controlplane}}]
    text: The scheduler does not run. Check with `ls /etc/kubernetes/manifests` that all four manifests are back.
  - when: [{absent: {kind: Pod, namespace: kube-system, name: kube-controller-manager-controlplane}}]
    text: The controller manager does not run. Check with `ls /etc/kubernetes/manifests` that all four manifests are back.
  expect:
  - field: {kind: ConfigMap, name: $(name), path: data.poster, equals: '3'}
  - absent: {kind: ConfigMap, name: created-later}
  - exists: {kind: Deployment, namespace: shop, name: web}
  - condition: {kind: Pod, namespace: kube-system, name: kube-scheduler-controlplane, type: Ready}
  - condition: {kind: Pod, namespace: kube-system, name: kube-controller-manager-controlplane, type: Ready}
  hints:
  - etcdctl needs `--cacert`, `--cert` and `--key`. `grep -- -file /etc/kubernetes/manifests/etcd.yaml` shows suitable files.
  - &hint-1 "`etcdutl snapshot restore` only creates a directory. Add `--bump-revision=1000000000 --mark-compacted`."
  - Move the manifests away, change the `path` of the hostPath volume `etcd-data`, and move them back.
- id: old-watches-fail
  points: 4
  goal: Clients cannot continue their old watches, because the revision is at least 1000000 higher and the earlier ones count as compacted.
  after: [restored]
  explanation: Clients with old watches must list the objects again.
  feedback: After a plain restore, a client with an old watch gets no error, and misses changes. Which two flags prevent that?
  do:
  - watch: {url: '/api/v1/configmaps?watch=1&resourceVersion=999000', for: 2s, as: w}
  expect:
  - watched:
      of: w
      equals:
      - {type: ERROR, code: 410}
  hints:
  - *hint-1
- id: paths
  points: 2
  goal: The snapshot is `/var/backups/etcd.db`, and etcd uses the directory `$(directory)` of the node.
  after: [restored]
  explanation: The snapshot and the data directory are in the requested places.
  feedback: The snapshot must be `/var/backups/etcd.db`, and etcd must mount `$(directory)`.
  do:
  - shell: etcdutl snapshot status /var/backups/etcd.db >/dev/null && kubectl get pod etcd-controlplane -n kube-system -o jsonpath='{.spec.volumes[*].hostPath.path}'
      | grep -o $(directory) || echo missing
  expect:
  - output: {contains: $(directory)}
  hints:
  - Use `$(directory)` both for `--data-dir` of the restore and as the `path` of the hostPath volume.

takeaway: >-
  The shop is back as it was at the moment of the snapshot, and everything that was created afterward is gone. These steps are for a single
  etcd member. With several, each must be restored from the same snapshot.
solution:
  backup: |
    etcdctl snapshot save /var/backups/etcd.db \
      --cacert=/etc/kubernetes/pki/etcd/ca.crt \
      --cert=/etc/kubernetes/pki/etcd/server.crt \
      --key=/etc/kubernetes/pki/etcd/server.key
  restore: |
    etcdutl snapshot restore /var/backups/etcd.db --data-dir=$(directory) \
      --bump-revision=1000000000 --mark-compacted
    mv /etc/kubernetes/manifests/*.yaml /root/
    sleep 30
    sed -i 's|path: /var/lib/etcd$|path: $(directory)|' /root/etcd.yaml
    mv /root/*.yaml /etc/kubernetes/manifests/
walkthrough:
- diagnose: The manifest of etcd names certificates that a client can use too.
  run: grep -- -file /etc/kubernetes/manifests/etcd.yaml
  shows: ["--cert-file", "--key-file", "--trusted-ca-file"]
- fix: Save the snapshot. The deletion happens after this.
  run: |
    etcdctl snapshot save /var/backups/etcd.db \
      --cacert=/etc/kubernetes/pki/etcd/ca.crt \
      --cert=/etc/kubernetes/pki/etcd/server.crt \
      --key=/etc/kubernetes/pki/etcd/server.key
- fix: Restore it into a new directory. The two last flags make clients list everything again.
  run: etcdutl snapshot restore /var/backups/etcd.db --data-dir=$(directory) --bump-revision=1000000000 --mark-compacted
- fix: Stop the control plane by moving its manifests away.
  run: |
    mkdir /root/manifests
    mv /etc/kubernetes/manifests/*.yaml /root/manifests/
    sleep 30
- fix: Point etcd's volume to the restored directory. `vi` opens the file in the editor.
  run: vi /root/manifests/etcd.yaml
  replace:
    "path: /var/lib/etcd\n": "path: $(directory)\n"
- fix: Start the control plane again.
  run: mv /root/manifests/*.yaml /etc/kubernetes/manifests/
- verify: The API server answers again, with the restored data.
  run: kubectl get configmaps -A
  shows: $(name)
alternatives:
- description: Environment variables and another client certificate work too.
  answer:
    backup: |
      export ETCDCTL_CACERT=/etc/kubernetes/pki/etcd/ca.crt ETCDCTL_CERT=/etc/kubernetes/pki/etcd/healthcheck-client.crt ETCDCTL_KEY=/etc/kubernetes/pki/etcd/healthcheck-client.key
      etcdctl snapshot save /var/backups/etcd.db
    restore: |
      etcdutl snapshot restore /var/backups/etcd.db --data-dir=$(directory) \
        --bump-revision=1000000000 --mark-compacted
      mv /etc/kubernetes/manifests/*.yaml /root/
      sleep 30
      sed -i 's|path: /var/lib/etcd$|path: $(directory)|' /root/etcd.yaml
      mv /root/*.yaml /etc/kubernetes/manifests/
- description: The kubelet also restarts etcd when its manifest is edited in place, and all three paths can be changed.
  answer:
    backup: |
      etcdctl snapshot save /var/backups/etcd.db \
        --cacert=/etc/kubernetes/pki/etcd/ca.crt \
        --cert=/etc/kubernetes/pki/etcd/server.crt \
        --key=/etc/kubernetes/pki/etcd/server.key
    restore: |
      etcdutl snapshot restore /var/backups/etcd.db --data-dir=$(directory) \
        --bump-revision=1000000000 --mark-compacted
      sed -i 's|/var/lib/etcd|$(directory)|' /etc/kubernetes/manifests/etcd.yaml
wrong_answers:
- answer:
    backup: |
      etcdctl snapshot save /var/backups/etcd.db
    restore: |
      etcdutl snapshot restore /var/backups/etcd.db --data-dir=$(directory) \
        --bump-revision=1000000000 --mark-compacted
      mv /etc/kubernetes/manifests/*.yaml /root/
      sleep 30
      sed -i 's|path: /var/lib/etcd$|path: $(directory)|' /root/etcd.yaml
      mv /root/*.yaml /etc/kubernetes/manifests/
  fails: [saved, restored]
  misconception: etcdctl needs no certificates on the control plane node.
  lasting_harm: &harm The manifest of etcd names another data directory, which takes other steps to repair.
- answer:
    backup: |
      etcdctl snapshot save /var/backups/etcd.db \
        --cacert=/etc/kubernetes/pki/etcd/ca.crt \
        --cert=/etc/kubernetes/pki/etcd/server.crt \
        --key=/etc/kubernetes/pki/etcd/server.key
    restore: |
      etcdutl snapshot restore /var/backups/etcd.db --data-dir=$(directory) \
        --bump-revision=1000000000 --mark-compacted
  fails: restored
  misconception: etcd uses a restored directory automatically.
- answer:
    backup: |
      etcdctl snapshot save /var/backups/etcd.db \
        --cacert=/etc/kubernetes/pki/etcd/ca.crt \
        --cert=/etc/kubernetes/pki/etcd/server.crt \
        --key=/etc/kubernetes/pki/etcd/server.key
    restore: |
      etcdutl snapshot restore /var/backups/etcd.db --data-dir=$(directory) \
        --bump-revision=1000000000 --mark-compacted
      mv /etc/kubernetes/manifests/*.yaml /root/
      sleep 30
      sed -i 's|data-dir=/var/lib/etcd|data-dir=$(directory)|' /root/etcd.yaml
      mv /root/*.yaml /etc/kubernetes/manifests/
  fails: restored
  misconception: The --data-dir flag of etcd refers to a directory of the node.
  lasting_harm: *harm
- answer:
    backup: |
      etcdctl snapshot save /var/backups/etcd.db \
        --cacert=/etc/kubernetes/pki/etcd/ca.crt \
        --cert=/etc/kubernetes/pki/etcd/server.crt \
        --key=/etc/kubernetes/pki/etcd/server.key
    restore: |
      etcdutl snapshot restore /var/backups/etcd.db --data-dir=$(directory) \
        --bump-revision=1000000000 --mark-compacted
      mv /etc/kubernetes/manifests/*.yaml /root/
      sleep 30
      sed -i 's|path: /var/lib/etcd$|path: $(directory)|' /root/etcd.yaml
  fails: restored
  misconception: The kubelet finds static Pod manifests in any directory.
- answer:
    backup: |
      etcdctl snapshot save /var/backups/etcd.db \
        --cacert=/etc/kubernetes/pki/etcd/ca.crt \
        --cert=/etc/kubernetes/pki/etcd/server.crt \
        --key=/etc/kubernetes/pki/etcd/server.key
    restore: |
      etcdutl snapshot restore /var/backups/etcd.db --data-dir=$(directory)
      mv /etc/kubernetes/manifests/*.yaml /root/
      sleep 30
      sed -i 's|path: /var/lib/etcd$|path: $(directory)|' /root/etcd.yaml
      mv /root/*.yaml /etc/kubernetes/manifests/
  fails: old-watches-fail
  misconception: Clients notice when the revision goes back.
  lasting_harm: *harm
- answer:
    backup: |
      etcdctl snapshot save /var/backups/etcd.db \
        --cacert=/etc/kubernetes/pki/etcd/ca.crt \
        --cert=/etc/kubernetes/pki/etcd/server.crt \
        --key=/etc/kubernetes/pki/etcd/server.key
    restore: |
      etcdutl snapshot restore /var/backups/etcd.db --data-dir=/opt/data \
        --bump-revision=1000000000 --mark-compacted
      mv /etc/kubernetes/manifests/*.yaml /root/
      sleep 30
      sed -i 's|path: /var/lib/etcd$|path: /opt/data|' /root/etcd.yaml
      mv /root/*.yaml /etc/kubernetes/manifests/
  fails: paths
  misconception: The location of the data directory does not matter.
  lasting_harm: *harm
- replace: ["mv /root/*.yaml", "mv /root/etcd.yaml /root/kube-apiserver.yaml"]
  fails: restored
  misconception: The control plane is complete as soon as kubectl gets an answer.
  lasting_harm: *harm
equivalent_mutants:
- mutation: "swap `etcdutl *` and `mv *`"
  reason: These steps can be in any order before the manifests are moved back.
  part: restore
- mutation: "swap `mv *` and `sleep 30`"
  reason: These steps can be in any order before the manifests are moved back.
  part: restore
- mutation: "swap `sleep 30` and `sed *`"
  reason: These steps can be in any order before the manifests are moved back.
  part: restore
- mutation: "drop `sleep 30`"
  reason: Only the final state is checked, not how long the control plane was stopped.
  part: restore
- mutation: "`sleep 30`: *"
  reason: Only the final state is checked, not how long the control plane was stopped.
  part: restore
- mutation: "`sed *`: -i becomes -ix"
  reason: sed also keeps a backup file, which is not moved back.
  part: restore
