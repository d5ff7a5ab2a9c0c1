title: The auditor's question
type: discovery
variables:
  secret: [staff-login, back-office, office-access]
  password: [orchid-77, maple-31, cedar-58]
task: >-
  An auditor claims that anyone with etcd's certificates can open the staff page, without any permission in Kubernetes. Find out whether
  that is true. In this terminal, kubectl acts as the auditor, and the variables for etcdctl are set. Save what you find with `echo PASSWORD > password.txt`.
stage: prints
cluster: {}
addons: [kubeadm]
changes:
  login.yaml: |
    apiVersion: v1
    kind: Secret
    metadata:
      name: $(secret)
    stringData:
      staff: $(password)
  web.yaml: {"name: passwords\n                  key: staff": "name: $(secret)\n                  key: staff"}
opening:
- export ETCDCTL_CACERT=/etc/kubernetes/pki/etcd/ca.crt
- export ETCDCTL_CERT=/etc/kubernetes/pki/etcd/server.crt
- export ETCDCTL_KEY=/etc/kubernetes/pki/etcd/server.key
- alias kubectl='kubectl --as=auditor'
- kubectl get secrets
rules:
  apis: [kubernetes, etcd]
panels: [Control plane, Cluster]
goals:
- goal: The password in `password.txt` lets the auditor into the staff page.
  feedback: >-
    The staff page needs the exact password. etcd stores a Secret without separators, so its type, `Opaque`, directly follows the value. There
    are also several Secrets, and the key of the Deployment `web` says which one the shop uses.
  do:
  - shell: |
      password=$(cat password.txt 2> /dev/null | head -1)
      kubectl exec client -- curl -s -m 3 -u "staff:$password" http://web/staff || true
  expect: [{output: {contains: "Orders:"}}]
  hints:
  - "`etcdctl get /registry/secrets --prefix --keys-only` lists all Secrets."
  - Get the key that ends in `$(secret)`. The password is between `staff` and `Opaque`.
takeaway: >-
  The auditor is in. Permissions are checked by the API server, and etcd knows nothing of them. Guard its certificates and its backups as you
  would guard all Secrets together.
solution: |
  etcdctl get /registry/secrets/default/$(secret) | grep -a staff
  echo $(password) > password.txt
walkthrough:
- diagnose: There are two Secrets.
  run: etcdctl get /registry/secrets/default --prefix --keys-only
  shows: $(secret)
- diagnose: The newer one has the password in plain text.
  run: etcdctl get /registry/secrets/default/$(secret) | grep -a staff
  shows: $(password)
- fix: Save it.
  run: echo $(password) > password.txt
- verify: The file has only the password.
  minutes: 0
  run: cat password.txt
  shows: $(password)
wrong_answers:
- answer: echo sesame > password.txt
  fails: [1]
  misconception: The first Secret that has a key `staff` is the one in use.
