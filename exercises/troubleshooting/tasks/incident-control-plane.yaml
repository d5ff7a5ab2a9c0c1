title: "Incident: no new Pod starts"
type: diagnosis
task: Since last night's maintenance, no new Pod starts anywhere in this kubeadm cluster. You are root on the control plane node. The colleague who did the maintenance worked in `/root`.
cluster: {}
addons: [kubeadm]
setup:
- shell: mv /etc/kubernetes/manifests/kube-scheduler.yaml /root/
- run: 1m
- kubectl: create deployment web --image=nginx:1.27 --replicas=2
- run: 2m
opening: [kubectl get pods]
goals:
- goal: Both Pods of `web` are ready.
  feedback: >-
    The kubelet runs the control plane from the files in one directory, while a Pod that is created with kubectl needs the scheduler. Which
    component should have written a Pod's first event?
  causes:
  - when: [{field: {kind: Pod, namespace: kube-system, name: kube-scheduler, path: status.phase, equals: Pending}}]
    text: A Pod that you apply needs a scheduler itself. The control plane runs as static Pods, which the kubelet reads from a folder.
  expect: [{field: {kind: Deployment, name: web, path: status.readyReplicas, equals: 2}}]
  hints: &hints
  - Count the control plane's components in `kubectl get pods -n kube-system`.
  - The kubelet runs a static Pod only while its manifest is in `/etc/kubernetes/manifests`. Look for it with `ls /root`.
- goal: Other new Pods start too.
  after: [1]
  do: [{kubectl: "run check --image=nginx:1.27"}, {run: 30s}]
  expect: [{condition: {kind: Pod, name: check, type: Ready}}]
  hints: *hints
solution: |
  mv /root/kube-scheduler.yaml /etc/kubernetes/manifests/
  sleep 30
walkthrough:
- symptom: The Pods have no node, and no warning says why, so no scheduler has looked at them.
  run: |
    kubectl get pods -o wide
    kubectl events --types=Warning
  shows: ["Pending", "No events"]
- diagnose: Three components of the control plane run. `kube-scheduler` is missing.
  run: kubectl get pods -n kube-system
  shows: ["etcd", "kube-apiserver", "kube-controller"]
- diagnose: A static Pod runs only while its manifest is in `/etc/kubernetes/manifests`.
  run: |
    ls /etc/kubernetes/manifests
    ls /root
  shows: kube-scheduler.yaml
- fix: Move the manifest back.
- verify: The waiting Pods have started.
  run: kubectl get pods
  shows: 1/1 Running
