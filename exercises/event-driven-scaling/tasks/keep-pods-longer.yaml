title: Stop the flapping
type: practice
variables:
  name: [thumbs, resizer, scaler]
task: Uploads arrive in bursts with pauses of up to ten minutes. In each pause, the HPA removes the Pods of `$(name)`, and the next burst must wait for new ones.
addons: [minikube]
setup:
- kubectl: create deployment $(name) --image=nginx:1.27
- kubectl: set resources deployment $(name) --requests=cpu=200m
- run: 1m
files:
  $(name)-hpa.yaml: |
    apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata:
      name: $(name)
    spec:
      scaleTargetRef:
        apiVersion: apps/v1
        kind: Deployment
        name: $(name)
      minReplicas: 1
      maxReplicas: 4
      metrics:
        - type: Resource
          resource:
            name: cpu
            target:
              type: Utilization
              averageUtilization: 50
opening: [kubectl apply -f $(name)-hpa.yaml]
goals:
- goal: Ten minutes after a burst, all four Pods are still there.
  feedback: >-
    Before it removes Pods, the HPA uses its highest recommendation within a window, which is given in seconds. Scaling up and scaling down have
    separate settings.
  do:
  - metric: {kind: Deployment, name: $(name), resource: cpu, value: 400m}
  - run: 2m
  - metric: {kind: Deployment, name: $(name), resource: cpu, value: 1m}
  - run: 10m
  expect: [{replicas: {kind: Deployment, name: $(name), equals: 4}}]
  hints:
  - Add `behavior` to `spec`, with a block for scaling down.
  - &hint-1 Set `behavior.scaleDown.stabilizationWindowSeconds` to a value between the two times, such as 900.
- goal: Twenty minutes after it, only one Pod is left.
  after: [1]
  feedback: The HPA removes Pods only when its whole window has had a low load, and never goes below its minimum.
  do:
  - metric: {kind: Deployment, name: $(name), resource: cpu, value: 400m}
  - run: 2m
  - metric: {kind: Deployment, name: $(name), resource: cpu, value: 1m}
  - run: 20m
  expect: [{replicas: {kind: Deployment, name: $(name), equals: 1}}]
  hints:
  - The stabilization window must end before the twenty minutes do.
  - *hint-1
solution:
  files:
    $(name)-hpa.yaml: |
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata:
        name: $(name)
      spec:
        scaleTargetRef:
          apiVersion: apps/v1
          kind: Deployment
          name: $(name)
        minReplicas: 1
        maxReplicas: 4
        metrics:
          - type: Resource
            resource:
              name: cpu
              target:
                type: Utilization
                averageUtilization: 50
        behavior:
          scaleDown:
            stabilizationWindowSeconds: 900
  run: kubectl apply -f $(name)-hpa.yaml
walkthrough:
- fix: The HPA uses its highest recommendation within the window. Fifteen minutes are longer than a pause.
- verify: The window applies to scaling down.
  run: kubectl describe hpa
  shows: 900 seconds
