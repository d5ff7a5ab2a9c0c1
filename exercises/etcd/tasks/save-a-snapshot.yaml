title: Take a snapshot before an upgrade
variables:
  file: [before-upgrade, tonight, pre-upgrade]
task: The cluster will be upgraded tonight. You are root on its control plane node.
cluster: {}
addons: [kubeadm]
goals:
- goal: "`/var/backups/$(file).db` is a valid snapshot."
  feedback: Saving needs the three certificate flags, and the file gets exactly the path that you give. Check it with `etcdutl snapshot status`.
  do: [{shell: etcdutl snapshot status /var/backups/$(file).db 2>&1 || true}]
  expect: [{output: {matches: '(?s)(.*\n)?[0-9a-f]+, \d+, .*'}}]
  hints:
  - etcdctl saves a snapshot, and etcdutl checks it.
  - Use `etcdctl snapshot save FILE` with `--cacert`, `--cert` and `--key`. The files are in `/etc/kubernetes/pki/etcd`.
solution: |
  etcdctl snapshot save /var/backups/$(file).db \
    --cacert=/etc/kubernetes/pki/etcd/ca.crt \
    --cert=/etc/kubernetes/pki/etcd/server.crt \
    --key=/etc/kubernetes/pki/etcd/server.key
walkthrough:
- fix: etcdctl needs the certificate of the authority, and a client certificate with its key.
- verify: The file is a readable snapshot.
  minutes: 0
  run: etcdutl snapshot status /var/backups/$(file).db -w table
