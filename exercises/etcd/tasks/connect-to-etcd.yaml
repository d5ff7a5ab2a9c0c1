title: Connect to etcd
type: practice
variables:
  file: [members.txt, etcd-members.txt, list.txt]
task: You are root on a control plane node, in a new shell without any etcdctl variables. The monitoring team asks for the list of etcd's members.
cluster: {}
addons: [kubeadm]
goals:
- goal: The file `$(file)` contains the member list.
  feedback: etcd accepts only TLS connections with a client certificate. `>` saves the output of a command, but not its errors.
  do: [{shell: cat $(file) 2>&1 || true}]
  expect: [{output: {contains: started}}, {output: {contains: ":2380"}}]
  hints:
  - "`grep file /etc/kubernetes/manifests/etcd.yaml` shows the paths of the certificates."
  - Give `etcdctl member list` the flags `--cacert`, `--cert` and `--key`, and save its output with `>`.
solution: |
  etcdctl member list \
    --cacert=/etc/kubernetes/pki/etcd/ca.crt \
    --cert=/etc/kubernetes/pki/etcd/server.crt \
    --key=/etc/kubernetes/pki/etcd/server.key > $(file)
walkthrough:
- diagnose: etcd accepts only clients with a certificate. Its manifest names suitable files.
  run: grep -- -file /etc/kubernetes/manifests/etcd.yaml
  shows: ["--cert-file", "--key-file", "--trusted-ca-file"]
- fix: Pass all three to etcdctl.
- verify: The file lists the member.
  minutes: 0
  run: cat $(file)
  shows: started
