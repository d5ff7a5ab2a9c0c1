# Command lines that the real kubectl says to a real control plane and to the simulated one: python -m tools.parity.responses
- name: a rollout that gets stuck and is taken back
  run:
  - kubectl create deployment web --image=nginx:1.27 --replicas=3
  - sleep 2
  - kubectl get replicasets
  - kubectl set image deployment/web nginx=nginx:1.28
  - sleep 2
  - kubectl get replicasets
  - kubectl rollout history deployment/web
  - kubectl rollout history deployment/web --revision=2
  - kubectl rollout status deployment/web --timeout=1s
  - kubectl rollout undo deployment/web
  - sleep 2
  - kubectl get replicasets
  - kubectl rollout pause deployment/web
  - kubectl rollout pause deployment/web
  - kubectl rollout resume deployment/web
  - kubectl rollout restart deployment/web
  - kubectl get deployment web -o jsonpath='{.metadata.annotations}'
  - kubectl describe replicasets
- name: where pods go
  files:
    nodes.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Node, metadata: {name: par-a, labels: {zone: a, disk: ssd}}}
      - {apiVersion: v1, kind: Node, metadata: {name: par-b, labels: {zone: b}}, spec: {taints: [{key: gpu, value: "true", effect: NoSchedule}]}}
    pods.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Pod, metadata: {name: plain}, spec: {containers: [{name: c, image: nginx}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: picky}, spec: {nodeSelector: {disk: tape}, containers: [{name: c, image: nginx}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: big}, spec: {containers: [{name: c, image: nginx, resources: {requests: {cpu: "9"}}}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: gpu}, spec: {nodeSelector: {zone: b}, tolerations: [{key: gpu, operator: Exists}], containers: [{name: c, image: nginx}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: far}, spec: {nodeSelector: {zone: b}, containers: [{name: c, image: nginx}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: claim}, spec: {volumes: [{name: v, persistentVolumeClaim: {claimName: nope}}], containers: [{name: c, image: nginx}]}}
  run:
  - kubectl create -f nodes.yaml
  - "kubectl patch node par-a --subresource=status -p '{\"status\":{\"allocatable\":{\"cpu\":\"4\",\"memory\":\"8Gi\",\"pods\":\"110\"},\"capacity\":{\"cpu\":\"4\",\"memory\":\"8Gi\",\"pods\":\"110\"},\"conditions\":[{\"type\":\"Ready\",\"status\":\"True\",\"reason\":\"KubeletReady\"}]}}'"
  - "kubectl patch node par-b --subresource=status -p '{\"status\":{\"allocatable\":{\"cpu\":\"8\",\"memory\":\"8Gi\",\"pods\":\"110\"},\"capacity\":{\"cpu\":\"8\",\"memory\":\"8Gi\",\"pods\":\"110\"},\"conditions\":[{\"type\":\"Ready\",\"status\":\"True\",\"reason\":\"KubeletReady\"}]}}'"
  - sleep 2
  - kubectl get nodes -o custom-columns=N:.metadata.name,T:.spec.taints
  - kubectl apply -f pods.yaml
  - sleep 2
  - kubectl get pods -o custom-columns=P:.metadata.name,N:.spec.nodeName,M:.status.conditions[0].message
  - kubectl get events --field-selector=reason=FailedScheduling -o custom-columns=O:.involvedObject.name,M:.message,A:.action --sort-by=.involvedObject.name
  - kubectl cordon par-a
  - kubectl get nodes -o custom-columns=N:.metadata.name,U:.spec.unschedulable
  - kubectl taint node par-b gpu=true:NoSchedule
  - kubectl taint node par-b gpu-
  - kubectl taint node par-b gpu-
  - kubectl taint node par-b gpu=true:Sometimes
  - kubectl delete nodes par-a par-b
- name: stateful sets and daemon sets
  files:
    sets.yaml: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec:
        serviceName: db
        replicas: 2
        selector: {matchLabels: {app: db}}
        template: {metadata: {labels: {app: db}}, spec: {containers: [{name: c, image: "postgres:17"}]}}
        volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
      ---
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: agent}
      spec:
        selector: {matchLabels: {app: agent}}
        template: {metadata: {labels: {app: agent}}, spec: {containers: [{name: c, image: "fluentd:1"}]}}
  run:
  - kubectl apply -f sets.yaml
  - sleep 2
  - kubectl get statefulsets,daemonsets,controllerrevisions,pods,pvc
  - kubectl describe statefulset db
  - kubectl describe daemonset agent
  - kubectl rollout history statefulset/db
  - kubectl rollout status daemonset/agent --timeout=1s
  - kubectl scale statefulset db --replicas=0
  - "kubectl patch statefulset db -p '{\"spec\":{\"serviceName\":\"other\"}}'"
  - kubectl delete statefulset db --cascade=orphan
- name: what is set on objects
  run:
  - kubectl create deployment web --image=nginx
  - kubectl set resources deployment web --limits=cpu=200m,memory=512Mi --requests=cpu=100m
  - kubectl set env deployment/web MODE=test
  - kubectl set env deployment/web --list
  - kubectl set env deployment/web MODE-
  - kubectl set serviceaccount deployment web robot
  - kubectl set selector service web app=x
  - kubectl expose deployment web --port=80 --target-port=8080
  - kubectl expose deployment web --port=80
  - kubectl get service web -o jsonpath='{.spec.selector}{.spec.ports}'
  - kubectl set image deployment/web wrong=nginx:2
  - kubectl get deployment web -o jsonpath='{.spec.template.spec}'
- name: secrets and settings
  run:
  - kubectl create secret generic keys --from-literal=user=ann --from-literal=password=secret
  - kubectl get secret keys -o yaml
  - kubectl describe secret keys
  - kubectl create secret docker-registry pull --docker-server=r.example.com --docker-username=ann --docker-password=x
  - kubectl get secret pull -o jsonpath='{.type}'
  - kubectl create configmap Settings --from-literal=a=1
  - kubectl create configmap settings --from-literal=a=1 --from-literal=a=2
  - kubectl create configmap settings --from-literal=a=1
  - kubectl describe configmap settings
  - kubectl create configmap settings --from-literal=a=1
  - kubectl delete configmap settings --dry-run=server
  - kubectl get configmaps
- name: what the server can do
  run:
  - kubectl explain pod.spec.tolerations
  - kubectl explain deployment.spec.strategy.rollingUpdate --recursive
  - kubectl explain pod.spec.nothing
  - kubectl get pods -A --field-selector=metadata.namespace=nowhere
  - kubectl get pod,service -l a=b
  - kubectl get pods --chunk-size=1 -o name
  - kubectl get all
  - kubectl api-resources --api-group=apps
  - kubectl create token default --duration=5s
  - kubectl get --raw /api/v1/namespaces/nowhere/pods/x
- name: finalizers, owners and propagation
  files:
    held.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: held, finalizers: [example.com/hold]}
  run:
  - kubectl apply -f held.yaml
  - kubectl delete configmap held --wait=false
  - kubectl get configmap held -o jsonpath='{.metadata.finalizers}{.metadata.deletionGracePeriodSeconds}'
  - "kubectl patch configmap held --type=merge -p '{\"metadata\":{\"finalizers\":[\"example.com/hold\",\"example.com/more\"]}}'"
  - "kubectl patch configmap held --type=json -p '[{\"op\":\"remove\",\"path\":\"/metadata/finalizers\"}]'"
  - kubectl get configmap held
  - kubectl create deployment web --image=nginx
  - sleep 1
  - kubectl delete deployment web --cascade=foreground --wait=false
  - sleep 2
  - kubectl get deployments,replicasets,pods
