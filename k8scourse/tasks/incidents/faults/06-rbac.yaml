read-only-role:
  symptom: release
  lesson: rbac/roles-and-bindings
  story: After an audit, Theo removed the verbs that looked dangerous from the pipeline's Role.
  inject: kubectl patch role $(role) --type=json -p '[{"op":"replace","path":"/rules/0/verbs","value":["get","list","watch"]}]'
  place: The pipeline's Role or RoleBinding
  why: The Role allowed only reading Deployments, and a release needs the verb `patch`.
  question: Suppose that another Role of the pipeline had allowed `patch`. Would releases have worked?
  answer: Yes, because permissions add up.
  wrong:
  - No, because the stricter Role wins.
  - Only if that Role had been bound later than this one.
  reason: request_forbidden
  evidence:
  - &forbidden {run: kubectl rollout restart deployment/web $(pipeline), shows: forbidden, means: The API server refuses the pipeline.}
  - {run: kubectl describe role $(role), lacks: patch, means: Its Role allows only reading.}
  repair: kubectl apply -f shop/
  alternatives:
  - kubectl patch role $(role) --type=json -p '[{"op":"add","path":"/rules/0/verbs/-","value":"patch"}]'
  masks: ["kubectl create rolebinding quick --clusterrole=edit --serviceaccount=shop:deployer"]

subject-in-another-namespace:
  symptom: release
  lesson: rbac/service-accounts
  story: Mira copied the RoleBinding from her test cluster, where the ServiceAccount is in `default`.
  inject: kubectl patch rolebinding $(binding) --type=json -p '[{"op":"replace","path":"/subjects","value":[{"kind":"ServiceAccount","name":"deployer","namespace":"default"}]}]'
  place: The pipeline's Role or RoleBinding
  why: The binding named a ServiceAccount in another namespace, which is another identity.
  question: The binding was in the right namespace, and its subject had the right name. Why did it not apply to the pipeline?
  answer: A ServiceAccount's identity includes its namespace.
  wrong:
  - A binding cannot name a ServiceAccount of another namespace, so it was invalid.
  - The pipeline's token had been issued before the binding existed.
  evidence:
  - *forbidden
  - {run: kubectl describe rolebinding $(binding), shows: default, means: The binding is for a ServiceAccount in another namespace.}
  repair: kubectl apply -f shop/
  alternatives:
  - kubectl patch rolebinding $(binding) --type=json -p '[{"op":"replace","path":"/subjects/0/namespace","value":"shop"}]'
  refusal: whoever creates a ServiceAccount of the same name in another namespace can still change the shop
  gone: [{can_i: {user: "system:serviceaccount:default:deployer", verb: patch, api_group: apps, resource: deployments, namespace: shop, allowed: false}}]
  masks: ["kubectl create rolebinding second --role=$(role) --serviceaccount=shop:deployer"]

renamed-role:
  symptom: release
  lesson: rbac/roles-and-bindings
  story: Theo created the pipeline's Role again under a better name, and deleted the old one.
  inject: |
    kubectl create role releaser --verb=get,list,watch,patch --resource=deployments.apps
    kubectl delete role $(role)
  place: The pipeline's Role or RoleBinding
  why: The binding named a Role that no longer existed, so it granted nothing.
  question: Suppose that you had edited `roleRef` in the binding, to name the new Role. What would have happened?
  answer: The API server would have refused, because `roleRef` is immutable.
  wrong:
  - The pipeline would have got its permissions at once.
  - The pipeline would have got its permissions with its next token.
  evidence:
  - {run: kubectl rollout restart deployment/web $(pipeline), shows: not found, means: "The API server refuses the pipeline, and names a Role that it cannot find."}
  - {run: "kubectl get roles,rolebindings", shows: releaser, means: "The binding still names the old Role, and nothing binds the new one."}
  repair: kubectl apply -f shop/
  alternatives:
  - |
    kubectl delete rolebinding $(binding)
    kubectl create rolebinding $(binding) --role=releaser --serviceaccount=shop:deployer
  masks:
  - kubectl create rolebinding quick --clusterrole=edit --serviceaccount=shop:deployer

deleted-account:
  symptom: replacement
  lesson: rbac/service-accounts
  story: Mira gave `web` a ServiceAccount of its own. Theo saw that it had no permissions, and deleted it.
  inject: |
    kubectl create serviceaccount storefront
    kubectl patch deployment web -p '{"spec":{"template":{"spec":{"serviceAccountName":"storefront"}}}}'
    kubectl rollout status deployment/web
    kubectl delete serviceaccount storefront
  place: The ServiceAccount that `web` names
  why: It had been deleted, so the API server refused new Pods, while the old ones kept running.
  question: No Pod of `web` was Pending or failing. Where was the error reported?
  answer: In the events of the ReplicaSet, because no Pod was created.
  wrong:
  - In the events of the node that refused the Pod.
  - In the log of the newest Pod.
  reason: pod_refused
  evidence:
  - {run: "kubectl rollout restart deployment/web; kubectl events --types=Warning", shows: not found, means: The ReplicaSet cannot create a Pod.}
  - {run: kubectl get serviceaccounts, lacks: storefront, means: The ServiceAccount that the Pod template names is gone.}
  repair: kubectl create serviceaccount storefront
  alternatives:
  - kubectl rollout undo deployment/web
  refusal: "`web` runs with the pipeline's permissions"
  gone:
  - count: {kind: Pod, namespace: shop, selector: app=web, where: {spec.serviceAccountName: deployer}, equals: 0}
  masks:
  - kubectl set serviceaccount deployment web deployer
