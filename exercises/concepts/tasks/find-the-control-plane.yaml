title: Find the control plane
variables:
  node: [oak, birch, pine]
task: You have just been given access to this cluster. Find out where its control plane runs, and save your answer with `echo NAME > node.txt`.
cluster: {nodes: [$(node), elm, ash]}
addons: [minikube]
panels: []
goals:
- goal: The file `node.txt` contains only the name of the node on which the scheduler runs.
  feedback: The wide output has a column `NODE`.
  do:
  - shell: |
      answer=$(cat node.txt 2>/dev/null)
      [ "$answer" = $(node) ] && echo the right node || echo "${answer:-no node}"
  expect: [{output: {stdout: the right node}}]
  hints:
  - The components of the control plane run as Pods in the namespace `kube-system`.
  - Run `kubectl get pods -n kube-system -o wide`, and read the column `NODE`.
solution: echo $(node) > node.txt
walkthrough:
- diagnose: The control plane runs as Pods in `kube-system`. The wide output has the column `NODE`.
  run: kubectl get pods -n kube-system -o wide
  shows: kube-scheduler
- fix: Save the name of that node.
- verify: The file has only the name.
  minutes: 0
  run: cat node.txt
  shows: $(node)
wrong_answers:
- answer: kubectl get nodes -o name | cut -d / -f 2 > node.txt
  fails: [1]
  misconception: The scheduler runs on every node.
