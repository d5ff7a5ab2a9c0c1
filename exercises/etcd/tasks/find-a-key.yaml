title: Find a Secret in etcd
variables:
  name: [payments, billing, cards]
  namespace: [shop, store, outlet]
  token: [orchid-77, maple-31, cedar-58]
task: An auditor wants proof that whoever can read etcd can read Secrets. Use the Secret `$(name)` in the namespace `$(namespace)`. The variables with the certificates are already set.
cluster: {}
addons: [kubeadm]
setup:
- kubectl: create namespace $(namespace)
- kubectl: create secret generic $(name) -n $(namespace) --from-literal=token=$(token)
opening:
- export ETCDCTL_CACERT=/etc/kubernetes/pki/etcd/ca.crt
- export ETCDCTL_CERT=/etc/kubernetes/pki/etcd/server.crt
- export ETCDCTL_KEY=/etc/kubernetes/pki/etcd/server.key
goals:
- goal: The file `proof.txt` contains the Secret's key in etcd, and its token in plain text.
  feedback: "`etcdctl get` prints nothing for a key that does not exist. List the keys with `--prefix --keys-only`."
  do: [{shell: cat proof.txt 2>&1 || true}]
  expect: [{output: {contains: /registry/secrets/$(namespace)/$(name)}}, {output: {contains: $(token)}}]
  hints:
  - Keys have the form `/registry/RESOURCE/NAMESPACE/NAME`.
  - "`etcdctl get KEY > proof.txt` saves both the key and its value."
solution: etcdctl get /registry/secrets/$(namespace)/$(name) > proof.txt
walkthrough:
- diagnose: The key of an object consists of its resource, its namespace and its name.
  run: etcdctl get /registry/secrets --prefix --keys-only
  shows: $(namespace)/$(name)
- fix: Save its value.
- verify: The token is there in plain text.
  minutes: 0
  run: grep -o $(token) proof.txt
  shows: $(token)
