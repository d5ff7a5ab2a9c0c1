title: Finish a colleague's restore
diagnosis: true
task: A colleague restored a snapshot to get the namespace `shop` back, and restarted the control plane. The namespace is still missing. The restored data is in `/var/lib/etcd-restored`.
cluster: {}
addons: [kubeadm]
setup:
- kubectl: create namespace shop
- shell: |
    etcdctl snapshot save /var/backups/etcd.db --cacert=/etc/kubernetes/pki/etcd/ca.crt \
      --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key
    kubectl delete namespace shop
    etcdutl snapshot restore /var/backups/etcd.db --data-dir=/var/lib/etcd-restored --bump-revision=1000000000 --mark-compacted
opening: [kubectl get namespaces]
goals:
- goal: The cluster runs on the restored data, and `shop` exists again.
  feedback: Which directory of the node does etcd's static Pod mount? Are all four manifests in place?
  do: [{shell: "kubectl get namespace shop -o name; kubectl get pods -n kube-system -o jsonpath='{..hostPath.path} {..name}' || true"}]
  expect:
  - output: {contains: [namespace/shop, /var/lib/etcd-restored, kube-scheduler, kube-controller-manager]}
  hints:
  - "`grep -n /var/lib/etcd /etc/kubernetes/manifests/etcd.yaml` shows that a step was left out."
  - "Follow steps 2 to 4: move the manifests away, change the `path` of the hostPath volume, and move them back."
solution: |
  mkdir /root/manifests
  mv /etc/kubernetes/manifests/*.yaml /root/manifests/
  sleep 30
  sed -i 's|path: /var/lib/etcd$|path: /var/lib/etcd-restored|' /root/manifests/etcd.yaml
  mv /root/manifests/*.yaml /etc/kubernetes/manifests/
  sleep 60
walkthrough:
- symptom: The namespace is still missing.
  run: kubectl get namespace shop
  shows: NotFound
- diagnose: A restore only creates a directory. The `path` of etcd's volume is still the old one.
  run: grep -n /var/lib/etcd /etc/kubernetes/manifests/etcd.yaml
  shows: "path: /var/lib/etcd"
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
- verify: The namespace is back.
  run: kubectl get namespace shop
  shows: Active
wrong_answers:
- {answer: kubectl create namespace shop, fails: [1], misconception: A new namespace with the same name is a restore.}
