# Shell cells whose output may differ in `make transfer`: a command in the cell, and the reason.

# Only the order of the lines may differ.
order:
  kubectl logs -l: A real kubectl prints the logs of several Pods in no fixed order.
  kubectl events: A real kubectl sorts events with the same timestamp in no fixed order.
  kubectl drain: A real kubectl evicts the Pods concurrently.

# The text may differ, in these chapters.
text:
  01-core-concepts:
    kubectl rollout undo: kubectl 1.34 does not print the warning about kubectl apply.
    kubectl describe pod web: kubectl 1.34 does not name the container in events.
    kubectl config get-contexts: The kubeconfig of a served cluster names its context k8scourse.
  02-annotations:
    kubectl rollout undo: kubectl 1.34 does not print the warning about kubectl apply.
  03-taints-and-tolerations:
    kubectl drain n1: A real kubectl polls once a second, which is ten seconds in a served cluster, so the new Pods are already ready.
    kubectl drain n2: A real kubectl evicts concurrently, so either Pod can go first, and it retries by the wall clock.
    kubectl rollout restart: A real kubectl writes the wall clock into the Pod template, so the new Pods get other names.
  06-rbac:
    kubectl exec deploy/web --as=ann: kubectl 1.34 starts the error with "Error from server (Forbidden)".
  07-garbage-collection:
    kubectl rollout undo: kubectl 1.34 does not print the warning about kubectl apply.
  10-distroless-images:
    kubectl rollout undo: kubectl 1.34 does not print the warning about kubectl apply.
    kubectl debug $pod -it: Without a terminal, a real kubectl warns, and it cannot attach to a command that has already ended.
  12-troubleshooting:
    kubectl get networkpolicies: A real kubectl starts the error with "Error from server (UnknownInCopy)".
