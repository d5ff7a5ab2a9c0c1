forgotten-maintenance:
  symptom: release
  lesson: taints/adding-taints
  story: Theo tainted the nodes for their updates last week, and never removed the taints.
  inject: kubectl taint nodes n1 n2 n3 maintenance=last-tuesday:NoSchedule
  place: Nodes `n1`, `n2` and `n3`
  why: They had a custom `NoSchedule` taint, which keeps new Pods away and leaves the running ones alone.
  question: Suppose that these taints had had the effect `NoExecute`. What would have been different?
  answer: The running Pods of `web` would have been evicted too.
  wrong:
  - New Pods would have been placed there, but not started.
  - Nothing, until one of the nodes was drained or restarted.
  reason: unschedulable
  evidence:
  - {run: kubectl events --types=Warning, shows: untolerated taint, means: The new Pod tolerates none of the nodes.}
  - {run: kubectl describe nodes | grep Taints, shows: maintenance, means: Three nodes still have last week's taint.}
  repair: kubectl taint nodes n1 n2 n3 maintenance-
  alternatives:
  - for node in n1 n2 n3; do kubectl patch node $node --type=json -p '[{"op":"remove","path":"/spec/taints"}]'; done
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
  place: Node `gpu-1`
  why: It had a second taint, with `NoExecute`, and a Pod must tolerate every taint of its node.
  question: "`worker` has a toleration for `gpu-1`. Why was its Pod evicted all the same?"
  answer: That toleration matches another taint, and each taint needs its own.
  wrong:
  - Tolerations count only when a Pod is scheduled.
  - No toleration can keep a Pod on a node with `NoExecute`.
  reason: unschedulable
  evidence:
  - {run: kubectl get pods, shows: Pending, means: "`worker` has no node."}
  - {run: kubectl describe node gpu-1, shows: driver-update, means: Its node has a taint that is left over from an update.}
  repair: kubectl taint node gpu-1 driver-update-
  alternatives:
  - kubectl patch node gpu-1 -p '{"spec":{"taints":[{"key":"dedicated","value":"gpu","effect":"NoSchedule"}]}}'
  gone:
  - field: {kind: Node, name: gpu-1, path: spec.taints, excludes: {key: driver-update}}
  masks:
  - kubectl patch deployment worker --type=json -p '[{"op":"remove","path":"/spec/template/spec/nodeSelector"}]'
  - kubectl patch deployment worker --type=json -p '[{"op":"add","path":"/spec/template/spec/tolerations/-","value":{"key":"driver-update","operator":"Exists"}}]'

taint-with-another-value:
  symptom: replacement
  lesson: taints/dedicated-nodes
  story: Theo gave the taint of `gpu-1` a value that he found clearer.
  inject: kubectl taint node gpu-1 dedicated=printing:NoSchedule --overwrite
  place: Node `gpu-1`
  why: Its taint had another value than the toleration names, so no new worker could be scheduled.
  question: The toleration no longer matched. Why did the running worker stay on `gpu-1`?
  answer: "`NoSchedule` is checked only when a Pod is placed."
  wrong:
  - A Pod's tolerations are updated together with the taint of its node.
  - A Pod is evicted only if another node has room for it.
  reason: unschedulable
  evidence:
  - {run: kubectl describe deployment worker, shows: dedicated=gpu, means: "`worker` tolerates `dedicated=gpu`."}
  - {run: kubectl describe node gpu-1, shows: dedicated=printing, means: Its node's taint has another value now.}
  repair: kubectl taint node gpu-1 dedicated=gpu:NoSchedule --overwrite
  alternatives:
  - kubectl patch deployment worker --type=json -p '[{"op":"replace","path":"/spec/template/spec/tolerations/0/value","value":"printing"}]'
  refusal: "`worker` tolerates more than the taint of its node"
  gone:
  - field: {kind: Deployment, namespace: shop, name: worker, path: spec.template.spec.tolerations, excludes: {operator: Exists}}
  masks:
  - kubectl taint node gpu-1 dedicated-
  - kubectl patch deployment worker -p '{"spec":{"template":{"spec":{"tolerations":[{"operator":"Exists"}]}}}}'
  - kubectl patch deployment worker -p '{"spec":{"template":{"spec":{"nodeName":"gpu-1"}}}}'

node-without-its-label:
  is_retired: true
  symptom: orders
  lesson: taints/dedicated-nodes
  story: "`gpu-1` was installed again, and joined the cluster without one of its labels."
  inject: |
    kubectl label node gpu-1 accelerator-
    kubectl delete pods -l app=worker
  place: Node `gpu-1`
  why: It lacked the label that `worker` selects, so no node matched the Pod.
  question: "`worker` still tolerated the taint of `gpu-1`. Why was that not enough?"
  answer: "A Pod needs both: a toleration, and a node that its selector matches."
  wrong:
  - A toleration is ignored if the Pod also has a node selector.
  - A toleration matches a label of the node, which had been removed.
  reason: unschedulable
  evidence:
  - {run: kubectl describe pods -l app=worker, shows: node affinity/selector, means: "`worker` finds no node that matches its selector."}
  - {run: kubectl get nodes --show-labels, lacks: accelerator=gpu, means: No node has the label that it asks for.}
  repair: kubectl label node gpu-1 accelerator=gpu
  alternatives:
  - kubectl patch node gpu-1 -p '{"metadata":{"labels":{"accelerator":"gpu"}}}'
  gone:
  - field: {kind: Node, name: gpu-1, path: metadata.labels.accelerator, equals: gpu}
  masks:
  - kubectl patch deployment worker --type=json -p '[{"op":"replace","path":"/spec/template/spec/nodeSelector","value":{"kubernetes.io/hostname":"gpu-1"}}]'

tidied-labels:
  symptom: orders
  lesson: taints/dedicated-nodes
  story: Theo tidied the labels of the nodes, and removed one too many.
  inject: |
    kubectl label node n1 pool-
    kubectl label node gpu-1 accelerator-
    kubectl delete pods -l app=worker
  place: Node `gpu-1`
  why: It lacked the label that `worker` selects, so no node matched the Pod.
  question: Suppose that you had removed the node selector instead. Where could the worker have run?
  answer: On any node with room, including those without a GPU.
  wrong:
  - Only on `gpu-1`, because of its toleration.
  - On any node except `gpu-1`, which needs both a selector and a toleration.
  reason: unschedulable
  evidence:
  - {run: kubectl describe pods -l app=worker, shows: node affinity/selector, means: "`worker` finds no node that matches its selector."}
  - {run: kubectl get nodes --show-labels, lacks: accelerator=gpu, means: No node has the label that it asks for.}
  repair: kubectl label node gpu-1 accelerator=gpu
  alternatives:
  - kubectl patch node gpu-1 -p '{"metadata":{"labels":{"accelerator":"gpu"}}}'
  - kubectl patch deployment worker --type=json -p '[{"op":"replace","path":"/spec/template/spec/nodeSelector","value":{"pool":"printing"}}]'
  refusal: "`worker` could now run on a node without the printer, or depends on the name of one machine"
  gone:
  - field: {kind: Deployment, namespace: shop, name: worker, path: "spec.template.spec.nodeSelector['kubernetes.io/hostname']", absent: true}
  - succeeds: |
      kubectl cordon gpu-1
      kubectl delete pods -n shop -l app=worker
      curl -sS -m 3 -d picture=alps http://shop.example/orders
      sleep 45
      test -z "$(kubectl get pods -n shop -l app=worker -o jsonpath='{.items[*].spec.nodeName}')"
  masks:
  - kubectl patch deployment worker --type=json -p '[{"op":"remove","path":"/spec/template/spec/nodeSelector"}]'
  - kubectl patch deployment worker --type=json -p '[{"op":"replace","path":"/spec/template/spec/nodeSelector","value":{"kubernetes.io/hostname":"gpu-1"}}]'

selector-without-toleration:
  symptom: release
  lesson: taints/dedicated-nodes
  story: Mira wanted to see whether `web` is faster on the big node, and added a node selector.
  inject: kubectl patch deployment web -p '{"spec":{"template":{"spec":{"nodeSelector":{"accelerator":"gpu"}}}}}'
  place: Deployment `web`
  why: Its node selector matched only a node whose taint it does not tolerate, so the new Pod stayed Pending.
  question: The selector matched only `gpu-1`. Why did the scheduler not choose another node for the waiting Pod?
  answer: A node selector is a requirement, however long the Pod waits.
  wrong:
  - It would have, once the progress deadline of the Deployment had passed.
  - The other nodes already had a Pod of `web`.
  reason: unschedulable
  evidence:
  - {run: kubectl events --types=Warning, shows: node affinity/selector, means: "The new Pod does not match the ordinary nodes, and does not tolerate the others."}
  - {run: kubectl describe deployment web, shows: accelerator=gpu, means: "`web` asks for the node that is reserved for printing."}
  repair: kubectl rollout undo deployment/web --to-revision=1
  alternatives:
  - kubectl patch deployment web --type=json -p '[{"op":"remove","path":"/spec/template/spec/nodeSelector"}]'
  gone: [{field: {kind: Deployment, namespace: shop, name: web, path: spec.template.spec.nodeSelector.accelerator, absent: true}}]
  masks: [kubectl label nodes n1 n2 n3 accelerator=gpu, "kubectl patch deployment web -p '{\"spec\":{\"template\":{\"spec\":{\"tolerations\":[{\"key\":\"dedicated\",\"operator\":\"Exists\"}]}}}}'"]

budget-without-room:
  symptom: drain
  lesson: taints/node-failures
  story: Mira gave `web` a disruption budget that allows no unavailable Pod, because that sounded safest.
  inject: |
    kubectl create pdb storefront --selector=app=web --max-unavailable=0
    kubectl annotate pdb storefront shop.example/note='The gallery must stay open while nodes are drained.'
  place: The disruption budget of `web`
  why: Its `maxUnavailable` was zero, so the API server refused every eviction.
  question: Suppose that somebody had run `kubectl delete pod` on a Pod of `web`. What would that budget have done?
  answer: Nothing, because it limits only evictions.
  wrong:
  - It would have made the API server refuse the deletion.
  - It would have delayed the deletion until a new Pod was ready.
  reason: eviction_refused
  evidence:
  - {run: kubectl drain n1 n2 n3 --pod-selector=app=web --dry-run=server --timeout=10s, shows: disruption budget, means: The API server refuses the eviction.}
  - {run: kubectl get pdb, shows: storefront, means: 'The budget allows no unavailable Pod, and so no disruption.'}
  repair: kubectl patch pdb storefront -p '{"spec":{"maxUnavailable":1}}'
  alternatives:
  - |
    kubectl delete pdb storefront
    kubectl create pdb web --selector=app=web --min-available=1
  refusal: nothing keeps a drain from evicting all Pods of `web` at once
  gone:
  - succeeds: |
      kubectl cordon n1 n2 n3
      if kubectl drain n1 n2 n3 --pod-selector=app=web --delete-emptydir-data --timeout=30s; then exit 1; fi
  masks:
  - kubectl delete pdb storefront
  - kubectl patch pdb storefront -p '{"spec":{"maxUnavailable":"100%"}}'
