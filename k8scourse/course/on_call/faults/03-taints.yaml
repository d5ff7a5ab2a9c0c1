forgotten-maintenance:
  symptom: release
  lesson: taints/adding-taints
  story: Theo tainted the nodes for their updates last week, and never removed the taints.
  inject: kubectl taint nodes n1 n2 n3 maintenance=last-tuesday:NoSchedule
  place: "Nodes `n1`, `n2` and `n3`: `spec.taints`"
  why: "`NoSchedule` keeps new Pods off a node and leaves the running ones alone, so only the next Pod found no place."
  wrong:
  - A taint marks its node as NotReady, so the Service removed the Pods there, and the rollout waited for them to be available again.
  - The taints evicted each new Pod a few seconds after it had started.
  - The Deployment controller pauses every rollout while a node is in maintenance.
  reason: unschedulable
  evidence:
  - {run: kubectl events --types=Warning, shows: untolerated taint, means: The new Pod tolerates none of the nodes.}
  - {run: kubectl describe nodes | grep Taints, shows: maintenance, means: Three nodes still have last week's taint.}
  repair: kubectl taint nodes n1 n2 n3 maintenance-
  refusal: a node still has the taint, so every other new Pod will have the same problem
  gone:
  - field: {kind: Node, name: n1, path: spec.taints, absent: true}
  - field: {kind: Node, name: n2, path: spec.taints, absent: true}
  - field: {kind: Node, name: n3, path: spec.taints, absent: true}
  masks: ["kubectl patch deployment web -p '{\"spec\":{\"template\":{\"spec\":{\"tolerations\":[{\"key\":\"maintenance\",\"operator\":\"Exists\"}]}}}}'"]

evicted-from-the-printer:
  symptom: orders
  lesson: taints/node-failures
  story: A script emptied `gpu-1` to update a driver, and stopped before its last step.
  inject: kubectl taint node gpu-1 driver-update=finished:NoExecute
  place: "Node `gpu-1`: a second taint"
  why: A Pod must tolerate every taint of a node. `worker` tolerates only one, and may not run anywhere else.
  wrong:
  - "`worker` tolerated the new taint for five minutes by default, and a Pod that has been evicted may never return to the same node."
  - The second taint replaced the first, so the toleration of `worker` no longer applied.
  - "`NoExecute` lets Pods onto the node, but does not let their containers start."
  reason: unschedulable
  evidence:
  - {run: kubectl get pods, shows: Pending, means: "`worker` has no node."}
  - {run: kubectl describe node gpu-1, shows: driver-update, means: Its node has a taint that is left over from an update.}
  repair: kubectl taint node gpu-1 driver-update-
  masks: ["kubectl patch deployment worker --type=json -p '[{\"op\":\"remove\",\"path\":\"/spec/template/spec/nodeSelector\"}]'"]

taint-with-another-value:
  symptom: replacement
  lesson: taints/dedicated-nodes
  story: Theo gave the taint of `gpu-1` a value that he found clearer.
  inject: kubectl taint node gpu-1 dedicated=printing:NoSchedule --overwrite
  place: "Node `gpu-1`: the value of its taint"
  why: The toleration names the old value, so it no longer matched. That matters only when a Pod is scheduled.
  wrong:
  - A taint and a label of the same node must have the same value, and the scheduler skips a node on which they are different.
  - The node selector of `worker` looks for the taint's value, and found no node.
  - A changed taint evicts all Pods of the node after five minutes.
  reason: unschedulable
  evidence:
  - {run: kubectl describe deployment worker, shows: dedicated=gpu, means: "`worker` tolerates `dedicated=gpu`."}
  - {run: kubectl describe node gpu-1, shows: dedicated=printing, means: Its node's taint has another value now.}
  repair: kubectl taint node gpu-1 dedicated=gpu:NoSchedule --overwrite
  masks: [kubectl taint node gpu-1 dedicated-]

node-without-its-label:
  symptom: orders
  lesson: taints/dedicated-nodes
  story: "`gpu-1` was installed again, and joined the cluster without one of its labels."
  inject: |
    kubectl label node gpu-1 accelerator-
    kubectl delete pods -l app=worker
  place: "Node `gpu-1`: its labels"
  why: A toleration only permits a node. The Pod also selects its node by a label, which no node had.
  wrong:
  - The toleration of `worker` is matched against the labels of the node, so without the label, it no longer tolerated anything.
  - A taint works only together with a label, so the node refused every Pod.
  - Without the label, the Service could not find the Pod on that node.
  reason: unschedulable
  evidence:
  - {run: kubectl describe pods -l app=worker, shows: node affinity/selector, means: "`worker` finds no node that matches its selector."}
  - {run: kubectl get nodes --show-labels, lacks: accelerator=gpu, means: No node has the label that it asks for.}
  repair: kubectl label node gpu-1 accelerator=gpu

selector-without-toleration:
  symptom: release
  lesson: taints/dedicated-nodes
  story: Mira wanted to see whether `web` is faster on the big node, and added a node selector.
  inject: kubectl patch deployment web -p '{"spec":{"template":{"spec":{"nodeSelector":{"accelerator":"gpu"}}}}}'
  place: "Deployment `web`: `nodeSelector`"
  why: The selector ruled out all nodes but one, and the taint of that node kept the new Pod away.
  wrong:
  - A node selector overrides taints, so the Pod started there and was evicted.
  - Only one Deployment can select a node, and `worker` already did.
  reason: unschedulable
  evidence:
  - {run: kubectl events --types=Warning, shows: node affinity/selector, means: "The new Pod does not match the ordinary nodes, and does not tolerate the others."}
  - {run: kubectl describe deployment web, shows: accelerator=gpu, means: "`web` asks for the node that is reserved for printing."}
  repair: kubectl rollout undo deployment/web --to-revision=1
  refusal: "`web` is still tied to nodes that it has no need for"
  gone: [{field: {kind: Deployment, namespace: shop, name: web, path: spec.template.spec.nodeSelector.accelerator, absent: true}}]
  masks: [kubectl label nodes n1 n2 n3 accelerator=gpu, "kubectl patch deployment web -p '{\"spec\":{\"template\":{\"spec\":{\"tolerations\":[{\"key\":\"dedicated\",\"operator\":\"Exists\"}]}}}}'"]
