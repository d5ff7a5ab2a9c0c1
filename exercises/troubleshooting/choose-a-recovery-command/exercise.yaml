title: Choose a recovery command
type: exercise
terminal: false
minutes: 10
objectives:
- Know what a rollback, a restart and the deletion of a Pod change, and what they do not change.
variables:
  app: [albums, frames, prints]
  faults:
    shuffle:
    - {command: scale deployment --all --replicas=0, fix: scale}
    - {command: "set image deployment --all main=nginx:1.72", fix: undo}
    - {command: "taint nodes n2 maintenance=disk:NoExecute", fix: untaint}
    - {command: drain n2, fix: uncordon}
task: |
  The Deployment `$(app)` is the only one in its namespace. It has two replicas, the strategy `Recreate`, and a node
  selector for the node `n2`. The image tag `nginx:1.72` does not exist.

  In each question, a colleague runs a command on a separate copy of this cluster, and no Pod is running afterward.
  Choose the command after which both replicas run again.
cluster: {nodes: 2, images: {"nginx:1.72": {pull: fails}}, start_delays: false}
given:
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: $(app)}
  spec:
    replicas: 2
    strategy: {type: Recreate}
    selector: {matchLabels: {app: $(app)}}
    template:
      metadata: {labels: {app: $(app)}}
      spec:
        nodeSelector: {kubernetes.io/hostname: n2}
        containers: [{name: main, image: "nginx:1.27"}]
parts:
- type: choice
wait: 0s
goals:
- id: first
  points: 3
  question: "The colleague ran `kubectl $(faults.0.command)`. Which command brings both replicas back?"
  explanation: This command restores the field that `kubectl $(faults.0.command)` changed.
  feedback: Determine which field of which object the colleague changed, and which command writes that field.
  options:
    undo:
      text: "`kubectl rollout undo deployment/$(app)`"
      misconception: A rollback restores everything, not only the Pod template.
      do: [{kubectl: $(faults.0.command)}, {kubectl: {command: "rollout undo deployment/$(app)", may_fail: true}}, {run: 1m}]
      expect: &running [{count: {kind: Pod, where: {status.phase: Running}, equals: 2}}]
    restart:
      text: "`kubectl rollout restart deployment/$(app)`"
      misconception: A restart returns to the last configuration that worked.
      do: [{kubectl: $(faults.0.command)}, {kubectl: {command: "rollout restart deployment/$(app)", may_fail: true}}, {run: 1m}]
      expect: *running
    scale:
      text: "`kubectl scale deployment $(app) --replicas=2`"
      misconception: Setting the number of replicas again makes failing Pods start.
      do: [{kubectl: $(faults.0.command)}, {kubectl: {command: "scale deployment $(app) --replicas=2", may_fail: true}}, {run: 1m}]
      expect: *running
    untaint:
      text: "`kubectl taint nodes n2 maintenance-`"
      misconception: Removing a taint fixes every problem that keeps Pods from running.
      do: [{kubectl: $(faults.0.command)}, {kubectl: {command: "taint nodes n2 maintenance-", may_fail: true}}, {run: 1m}]
      expect: *running
    uncordon:
      text: "`kubectl uncordon n2`"
      misconception: Uncordoning a node fixes every problem that keeps Pods from running.
      do: [{kubectl: $(faults.0.command)}, {kubectl: {command: "uncordon n2", may_fail: true}}, {run: 1m}]
      expect: *running
  hints: &hints
  - For each question, name the object and the field that changed.
  - >-
    `rollout undo` and `rollout restart` change only the Pod template. `spec.replicas` is not part of it, and a node is a different
    object.
  - "`kubectl drain` also cordons the node. `kubectl uncordon` does not remove taints that you added yourself."
- id: second
  points: 3
  question: "The colleague ran `kubectl $(faults.1.command)`. Which command brings both replicas back?"
  explanation: This command restores the field that `kubectl $(faults.1.command)` changed.
  feedback: Determine which field of which object the colleague changed, and which command writes that field.
  options:
    undo:
      text: "`kubectl rollout undo deployment/$(app)`"
      misconception: A rollback restores everything, not only the Pod template.
      do: [{kubectl: $(faults.1.command)}, {kubectl: {command: "rollout undo deployment/$(app)", may_fail: true}}, {run: 1m}]
      expect: *running
    restart:
      text: "`kubectl rollout restart deployment/$(app)`"
      misconception: A restart returns to the last configuration that worked.
      do: [{kubectl: $(faults.1.command)}, {kubectl: {command: "rollout restart deployment/$(app)", may_fail: true}}, {run: 1m}]
      expect: *running
    scale:
      text: "`kubectl scale deployment $(app) --replicas=2`"
      misconception: Setting the number of replicas again makes failing Pods start.
      do: [{kubectl: $(faults.1.command)}, {kubectl: {command: "scale deployment $(app) --replicas=2", may_fail: true}}, {run: 1m}]
      expect: *running
    untaint:
      text: "`kubectl taint nodes n2 maintenance-`"
      misconception: Removing a taint fixes every problem that keeps Pods from running.
      do: [{kubectl: $(faults.1.command)}, {kubectl: {command: "taint nodes n2 maintenance-", may_fail: true}}, {run: 1m}]
      expect: *running
    uncordon:
      text: "`kubectl uncordon n2`"
      misconception: Uncordoning a node fixes every problem that keeps Pods from running.
      do: [{kubectl: $(faults.1.command)}, {kubectl: {command: "uncordon n2", may_fail: true}}, {run: 1m}]
      expect: *running
  hints: *hints
- id: third
  points: 3
  question: "The colleague ran `kubectl $(faults.2.command)`. Which command brings both replicas back?"
  explanation: This command restores the field that `kubectl $(faults.2.command)` changed.
  feedback: Determine which field of which object the colleague changed, and which command writes that field.
  options:
    undo:
      text: "`kubectl rollout undo deployment/$(app)`"
      misconception: A rollback restores everything, not only the Pod template.
      do: [{kubectl: $(faults.2.command)}, {kubectl: {command: "rollout undo deployment/$(app)", may_fail: true}}, {run: 1m}]
      expect: *running
    restart:
      text: "`kubectl rollout restart deployment/$(app)`"
      misconception: A restart returns to the last configuration that worked.
      do: [{kubectl: $(faults.2.command)}, {kubectl: {command: "rollout restart deployment/$(app)", may_fail: true}}, {run: 1m}]
      expect: *running
    scale:
      text: "`kubectl scale deployment $(app) --replicas=2`"
      misconception: Setting the number of replicas again makes failing Pods start.
      do: [{kubectl: $(faults.2.command)}, {kubectl: {command: "scale deployment $(app) --replicas=2", may_fail: true}}, {run: 1m}]
      expect: *running
    untaint:
      text: "`kubectl taint nodes n2 maintenance-`"
      misconception: Removing a taint fixes every problem that keeps Pods from running.
      do: [{kubectl: $(faults.2.command)}, {kubectl: {command: "taint nodes n2 maintenance-", may_fail: true}}, {run: 1m}]
      expect: *running
    uncordon:
      text: "`kubectl uncordon n2`"
      misconception: Uncordoning a node fixes every problem that keeps Pods from running.
      do: [{kubectl: $(faults.2.command)}, {kubectl: {command: "uncordon n2", may_fail: true}}, {run: 1m}]
      expect: *running
  hints: *hints

solution: |
  first: $(faults.0.fix)
  second: $(faults.1.fix)
  third: $(faults.2.fix)
no_alternatives_reason: Each question has one correct option.
wrong_answers:
- answer: |
    first: restart
    second: $(faults.1.fix)
    third: $(faults.2.fix)
  fails: first
  misconception: A restart returns to the last configuration that worked.
- answer: |
    first: $(faults.0.fix)
    second: restart
    third: $(faults.2.fix)
  fails: second
  misconception: A restart returns to the last configuration that worked.
- answer: |
    first: $(faults.0.fix)
    second: $(faults.1.fix)
    third: restart
  fails: third
  misconception: A restart returns to the last configuration that worked.
