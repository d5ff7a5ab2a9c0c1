title: Update two manifests
type: practice
task: The file in the editor was written for Kubernetes 1.20. Both kinds still exist, with the same fields.
setup: [{kubectl: create deployment web --image=nginx:1.27 --replicas=3}, {run: 1m}]
files:
  old.yaml: |
    apiVersion: policy/v1beta1
    kind: PodDisruptionBudget
    metadata:
      name: web
    spec:
      minAvailable: 2
      selector:
        matchLabels:
          app: web
    ---
    apiVersion: autoscaling/v2beta2
    kind: HorizontalPodAutoscaler
    metadata:
      name: web
    spec:
      scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
      minReplicas: 3
      maxReplicas: 6
      metrics:
        - type: Resource
          resource:
            name: memory
            target: {type: AverageValue, averageValue: 200Mi}
opening: [kubectl apply -f old.yaml]
goals:
- goal: The PodDisruptionBudget `web` exists, as the file describes it.
  feedback: The server accepts a kind only in the versions that it serves, which `kubectl api-resources` shows.
  expect: [{field: {kind: PodDisruptionBudget, name: web, path: spec.minAvailable, equals: 2}}]
  hints:
  - &hint-1 "`kubectl api-resources | grep -E 'PodDisruptionBudget|HorizontalPodAutoscaler'` shows both versions."
  - "Use `apiVersion: policy/v1`."
- goal: So does the HorizontalPodAutoscaler `web`.
  feedback: The group has two versions, and only one has the field `metrics`.
  expect: [{field: {apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, name: web, path: "spec.metrics[0].resource.target.averageValue", equals: 200Mi}}]
  hints:
  - *hint-1
  - "Use `apiVersion: autoscaling/v2`."
- goal: "`kubectl apply -f old.yaml` succeeds."
  after: [1, 2]
  feedback: A command changes only the cluster, and the file stays as it was.
  do: [{shell: "kubectl apply --dry-run=server -f old.yaml > /dev/null 2>&1 && echo success || echo an error for the file"}]
  expect: [{output: {stdout: success}}]
  hints:
  - Correct both versions in `old.yaml` itself.
solution: |
  sed -i 's/v1beta1/v1/; s/v2beta2/v2/' old.yaml
  kubectl apply -f old.yaml
walkthrough:
- symptom: The API server no longer serves these versions.
  run: kubectl apply -f old.yaml
  shows: no matches for kind
- diagnose: Look up the present ones.
  run: kubectl api-resources
  shows: ["PodDisruptionBudget", "HorizontalPodAutoscaler"]
- fix: The fields are the same, so only the versions change.
  edit: old.yaml
  replace:
    policy/v1beta1: policy/v1
    autoscaling/v2beta2: autoscaling/v2
  run: kubectl apply -f old.yaml
- verify: Both exist.
  run: kubectl get pdb,hpa
  shows: /web
takeaway: The cluster can always tell you which version it serves.
