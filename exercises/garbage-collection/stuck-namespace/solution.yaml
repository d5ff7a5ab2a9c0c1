solution: |
  kubectl create configmap $(key) -n archive --from-literal=total=$(total)
  kubectl patch configmap $(key) -n $(team) --type=json -p '[{"op":"remove","path":"/metadata/finalizers/0"}]'
alternatives:
- description: A merge patch can remove the whole list of finalizers.
  answer: |
    kubectl create configmap $(key) -n archive --from-literal=total=$(total)
    kubectl patch configmap $(key) -n $(team) --type=merge -p '{"metadata":{"finalizers":null}}'
- description: A merge patch can also set an empty list.
  answer: |
    kubectl create cm $(key) -n archive --from-literal total=$(total)
    kubectl patch cm $(key) -n $(team) --type merge -p '{"metadata":{"finalizers":[]}}'
- description: The value can be read from the original.
  answer: |
    total=$(kubectl get configmap $(key) -n $(team) -o jsonpath='{.data.total}')
    kubectl create configmap $(key) -n archive --from-literal=total="$total"
    kubectl patch configmap $(key) -n $(team) --type=merge -p '{"metadata":{"finalizers":null}}'
wrong_answers:
- append: |
    kubectl patch configmap $(key) -n archive -p '{"metadata":{"finalizers":["example.com/backup"]}}'
  fails: archived
  misconception: An exported copy can keep the finalizer, although no controller will remove it.
- answer: |
    kubectl create configmap $(key) -n archive --from-literal=total=$(total)
    kubectl delete configmap $(key) -n $(team) --force --grace-period=0 --wait=false
  fails: deleted
  misconception: --force removes finalizers.
- answer: |
    kubectl create configmap $(key) -n archive --from-literal=total=$(total)
    kubectl delete namespace $(team) --force --grace-period=0 --wait=false
  fails: deleted
  misconception: Deleting a stuck namespace again with --force releases it.
- answer: |
    kubectl create configmap $(key) -n archive --from-literal=total=$(total)
    kubectl patch namespace $(team) --type=merge -p '{"spec":{"finalizers":null}}'
  fails: deleted
  misconception: The namespace's own finalizer is the cause.
- answer: |
    kubectl patch configmap $(key) -n $(team) --type=merge -p '{"metadata":{"finalizers":null}}'
  fails: archived
  misconception: A finalizer can be removed without doing its cleanup.
- answer: |
    kubectl create configmap $(key) -n archive --from-literal=total=$(total)
    kubectl patch configmap $(key) -n $(team) --type=merge -p '{"metadata":{"finalizers":null}}'
    kubectl patch configmap $(key) -n bystander --type=merge -p '{"metadata":{"finalizers":null}}'
  fails: others-unchanged
  misconception: The finalizer must be removed from every object that has it.
- answer: |
    kubectl create configmap $(key) -n archive --from-literal=total=0
    kubectl patch configmap $(key) -n $(team) --type=json -p '[{"op":"remove","path":"/metadata/finalizers/0"}]'
  fails: archived
  misconception: A ConfigMap with the same name is a copy, whatever its data.
equivalent_mutants:
- {mutation: swap lines 1 and 2, reason: "The copy is made from a literal value, so the order does not matter."}
- {mutation: append kubectl delete namespace/$(team) *, reason: The namespace is already being deleted.}
