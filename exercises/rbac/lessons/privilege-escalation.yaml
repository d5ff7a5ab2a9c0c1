stage: front-page-in-namespace
about: Besides the shop, the namespace `shop` has the Secret `passwords`, the ServiceAccount `installer`, and Carol's Role `pod-runner`.
prepare:
- kubectl rollout status deployment/web -n shop
- kubectl create serviceaccount installer -n shop
- kubectl create clusterrolebinding installer --clusterrole=cluster-admin --serviceaccount=shop:installer
- kubectl create secret generic passwords -n shop --from-literal=staff=sesame
- kubectl create role pod-runner -n shop --verb=create,get --resource=pods,pods/log
- kubectl create rolebinding carol -n shop --role=pod-runner --user=carol
panels: [Roles, Permissions, Cluster]
cluster: {nodes: 1}
