read-only-role:
  symptom: release
  lesson: rbac/roles-and-bindings
  story: After an audit, Theo removed the verbs that looked dangerous from the pipeline's Role.
  inject: kubectl patch role $(role) --type=json -p '[{"op":"replace","path":"/rules/0/verbs","value":["get","list","watch"]}]'
  place: "Role `$(role)`: its verbs"
  why: A release changes a Deployment, which needs the verb `patch`. What no rule allows is forbidden.
  wrong:
  - Changing a Role invalidates all bindings that refer to it, so the pipeline had no permissions until it was bound again.
  - A release creates Pods, and the pipeline was not allowed to create any.
  - The Role had a rule that denies writing, which wins over the rules that allow it.
  evidence:
  - &forbidden {run: kubectl rollout restart deployment/web $(pipeline), shows: forbidden, means: The API server refuses the pipeline.}
  - {run: kubectl describe role $(role), lacks: patch, means: Its Role allows only reading.}
  repair: kubectl apply -f shop/
  masks: ["kubectl create rolebinding quick --clusterrole=edit --serviceaccount=shop:deployer"]

subject-in-another-namespace:
  symptom: release
  lesson: rbac/service-accounts
  story: Mira copied the RoleBinding from her test cluster, where the ServiceAccount is in `default`.
  inject: kubectl patch rolebinding $(binding) --type=json -p '[{"op":"replace","path":"/subjects","value":[{"kind":"ServiceAccount","name":"deployer","namespace":"default"}]}]'
  place: "RoleBinding `$(binding)`: its subject"
  why: ServiceAccounts with the same name in two namespaces are two identities, and the binding named the other one.
  wrong:
  - The subject's namespace says where the permissions apply, so they applied only in `default`.
  - A RoleBinding cannot have a subject from another namespace, so the API server ignored it.
  evidence:
  - *forbidden
  - {run: kubectl describe rolebinding $(binding), shows: default, means: The binding is for a ServiceAccount in another namespace.}
  repair: kubectl apply -f shop/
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
  place: "RoleBinding `$(binding)`: the Role that it names"
  why: A binding refers to its Role by name. It stays when that Role is deleted, and then grants nothing.
  wrong:
  - The binding remembered the UID of its Role, so it would not have worked with any new Role, not even one with the old name.
  - The garbage collector deleted the binding together with its Role.
  - The pipeline's token lists its Roles, and had to be issued again.
  evidence:
  - {run: kubectl rollout restart deployment/web $(pipeline), shows: not found, means: "The API server refuses the pipeline, and names a Role that it cannot find."}
  - {run: "kubectl get roles,rolebindings", shows: releaser, means: "The binding still names the old Role, and nothing binds the new one."}
  repair: kubectl apply -f shop/

deleted-account:
  symptom: replacement
  lesson: rbac/service-accounts
  story: Mira gave `web` a ServiceAccount of its own. Theo saw that it had no permissions, and deleted it.
  inject: |
    kubectl create serviceaccount storefront
    kubectl patch deployment web -p '{"spec":{"template":{"spec":{"serviceAccountName":"storefront"}}}}'
    kubectl rollout status deployment/web
    kubectl delete serviceaccount storefront
  place: "ServiceAccount `storefront`: it was missing"
  why: The API server refuses to create a Pod whose ServiceAccount does not exist. The Pods that already ran kept running.
  wrong:
  - New Pods started without a token, and the shop crashes without one.
  - Without the ServiceAccount, the ReplicaSet lacked the permission to create Pods.
  reason: pod_refused
  evidence:
  - {run: "kubectl rollout restart deployment/web; kubectl events --types=Warning", shows: not found, means: The ReplicaSet cannot create a Pod.}
  - {run: kubectl get serviceaccounts, lacks: storefront, means: The ServiceAccount that the Pod template names is gone.}
  repair: kubectl create serviceaccount storefront
