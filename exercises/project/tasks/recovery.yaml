title: Back up and restore
type: milestone
minutes: 30
task: |
  Write `recovery/backup.sh`, which will run every night, and `recovery/restore.sh`. Your terminal is on the control plane node, and `/var/backups` is a place for backups. Check runs both scripts in a new shell, around this accident:

  `kubectl delete deployments,services,secrets --all -n shop`
addons: [kubeadm, aws-ebs-csi-driver, ingress-nginx, keda]
files:
  recovery/backup.sh: ""
  recovery/restore.sh: ""
panels: [Control plane, Shop, Cluster]
goals:
- goal: After a backup and the accident, `restore.sh` brings back the gallery, and the whole control plane runs.
  feedback: >-
    A restore needs a backup that has succeeded, a restored directory counts only if etcd uses it, and all four manifests must be back.
    Rehearse with `sh recovery/backup.sh`, the accident and `sh recovery/restore.sh`.
  feedback_fields: [etcdctl, etcdutl, sed, mv]
  test: Cause the accident
  do:
  - start_visitors: http://web.shop
  - shell: &backup cd /; sh recovery/backup.sh || true
  - show: "`backup.sh` has run."
  - shell: &accident kubectl delete deployments,services,secrets --all -n shop; sleep 40
  - show: The **accident** deletes the Deployments, Services and Secrets.
  - shell: &restore cd /; sh recovery/restore.sh || true; sleep 120
  - show: "`restore.sh` has run."
  expect:
  - condition: {kind: Pod, namespace: kube-system, name: kube-scheduler-control-plane, type: Ready}
  - condition: {kind: Pod, namespace: kube-system, name: kube-controller-manager-control-plane, type: Ready}
  - gallery: 6
  hints:
  - For a snapshot, `backup.sh` needs `etcdctl snapshot save` with the three certificate flags, and `restore.sh` the lesson's four steps.
  - The control plane needs time to stop, so keep the `sleep 30` after you have moved its manifests.
- goal: The staff can log in afterward with their latest password, which they changed between two nightly backups.
  after: [1]
  feedback: The password is in the Secret `passwords`, and in none of your files. Each backup must replace the previous one.
  test: Change the password before the accident
  do:
  - shell: *backup
  - shell: kubectl patch secret passwords -n shop -p '{"stringData":{"staff":"changed-on-monday"}}'
  - shell: *backup
  - shell: *accident
  - shell: *restore
  - kubectl: {command: "exec -n default visitor -- curl -sS -m 3 -u staff:changed-on-monday http://web.shop/staff", may_fail: true}
  expect: [{output: {contains: "Orders:"}}]
  hints: ["`restore.sh` cannot know the password. It must come from what `backup.sh` has saved."]
- goal: The same scripts also recover from a second accident.
  after: [1]
  feedback: Rehearse twice. A restore needs a data directory that is new or empty.
  test: Cause two accidents
  do:
  - shell: *backup
  - shell: *accident
  - shell: *restore
  - shell: *backup
  - shell: *accident
  - shell: *restore
  - start_visitors: http://web.shop
  expect: [{gallery: 6}]
  hints:
  - After the first restore, the directory that you restored into is the one that etcd uses.
  - Restore into a new directory, and begin the script with `set -e`, so that it ends if that fails. Then stop the control plane, rename `/var/lib/etcd` to keep it, and move the new directory into its place. The manifest needs no change. Give the old directory a new name each time, for example with `$(date +%s)`, or a second attempt deletes the original data.
takeaway: >-
  The shop returns with its Secrets, and you know it because you have tried. The pictures came back only because their claim was not deleted:
  a volume needs a backup of its own. Keep real backups on another machine, and guard them like the passwords that they contain.
solution:
  files:
    recovery/backup.sh: |
      etcdctl snapshot save /var/backups/etcd.db \
        --cacert=/etc/kubernetes/pki/etcd/ca.crt \
        --cert=/etc/kubernetes/pki/etcd/server.crt \
        --key=/etc/kubernetes/pki/etcd/server.key
    recovery/restore.sh: |
      set -e  # Stop at the first error, before any data is replaced.
      etcdutl snapshot restore /var/backups/etcd.db --data-dir=/var/lib/etcd-restored \
        --bump-revision=1000000000 --mark-compacted

      mkdir -p /root/manifests
      mv /etc/kubernetes/manifests/*.yaml /root/manifests/
      sleep 30

      mv /var/lib/etcd /var/lib/etcd-$(date +%s)
      mv /var/lib/etcd-restored /var/lib/etcd
      mv /root/manifests/*.yaml /etc/kubernetes/manifests/
  run: sh recovery/backup.sh
walkthrough:
- fix: A snapshot has every object, including the Secrets.
  edit: recovery/backup.sh
- fix: The restored directory takes the place of the old one, so etcd's manifest needs no change, and the script can run again.
- verify: The snapshot exists, so the shop can be restored after the accident.
  run: ls /var/backups
  shows: etcd.db
alternatives:
- description: Save only the Secrets, and recreate the rest from the files.
  answer:
    files:
      recovery/backup.sh: kubectl get secrets -n shop -o yaml > /var/backups/secrets.yaml
      recovery/restore.sh: kubectl apply -f /var/backups/secrets.yaml -f shop/
    run: sh recovery/backup.sh
wrong_answers:
- answer:
    files:
      recovery/restore.sh: kubectl apply -f shop/
    run: kubectl get pods
  fails: [1]
  misconception: The manifests are a complete backup.
  outcome: The Secret `passwords` is in none of the files. The Deployments are back, but the containers that need it cannot start.
- replace: ["mv /var/lib/etcd /var/lib/etcd-$(date +%s)\nmv /var/lib/etcd-restored /var/lib/etcd\n", ""]
  fails: [1]
  misconception: etcd uses a restored directory by itself.
  outcome: The snapshot is in `/var/lib/etcd-restored`, but etcd starts from `/var/lib/etcd` again. In that directory, the shop is still deleted.
- replace: ["mv /root/manifests/*.yaml /etc", "mv /root/manifests/etcd.yaml /root/manifests/kube-apiserver.yaml /etc"]
  fails: [1]
  misconception: The cluster is back as soon as kubectl works.
  outcome: kubectl works, but the scheduler and the controller manager are still stopped. Nothing would replace a Pod that fails.
- replace: ["mv /root/manifests/*.yaml /etc", "mv /root/manifests/etcd.yaml /etc"]
  fails: [1]
  misconception: Only etcd has to start again after a restore.
  outcome: The manifests of the other three programs are still in `/root/manifests`. Without the API server, nothing can use the restored data.
equivalent_mutants:
- {mutation: "append mv /etc/kubernetes/manifests/*", reason: "Check runs the scripts in a new cluster. A script that leaves a manifest out is among the wrong answers."}
