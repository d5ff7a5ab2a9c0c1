title: Stop the flapping
type: practice
task: >-
  The radio program now mentions the shop with pauses of up to ten minutes. In each pause, the HPA removes the Pods of `web`, and the next listeners
  must wait for new ones. Change `web-hpa.yaml`.
stage: measured-front-page
cluster: {nodes: 1}
panels: [Scaling, Chart]
changes:
  web.yaml: {"replicas: 2": "replicas: 1"}
files:
  web-hpa.yaml: |
    apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata:
      name: web
    spec:
      scaleTargetRef:
        apiVersion: apps/v1
        kind: Deployment
        name: web
      minReplicas: 1
      maxReplicas: 4
      metrics:
        - type: Resource
          resource:
            name: cpu
            target:
              type: Utilization
              averageUtilization: 50
opening: [kubectl apply -f web-hpa.yaml]
goals:
- goal: All four Pods stay during a pause of up to ten minutes after a burst.
  feedback: >-
    Before it removes Pods, the HPA uses its highest recommendation within a window, which is given in seconds. Scaling up and scaling down have
    separate settings.
  do:
  - metric: {kind: Deployment, name: web, resource: cpu, value: 400m}
  - run: 2m
  - metric: {kind: Deployment, name: web, resource: cpu, value: 1m}
  - run: 9m40s  # The window begins at the HPA's last high recommendation, up to 15 seconds before the pause.
  expect: [{replicas: {kind: Deployment, name: web, equals: 4}}]
  hints:
  - Add `behavior` to `spec`, with a block for scaling down.
  - &hint-1 Set `behavior.scaleDown.stabilizationWindowSeconds` to a value between the two times, such as 900.
- goal: Twenty minutes after it, only one Pod is left.
  after: [1]
  feedback: The HPA removes Pods only when its whole window has had a low load, and never goes below its minimum.
  do:
  - metric: {kind: Deployment, name: web, resource: cpu, value: 400m}
  - run: 2m
  - metric: {kind: Deployment, name: web, resource: cpu, value: 1m}
  - run: 20m
  expect: [{replicas: {kind: Deployment, name: web, equals: 1}}]
  hints:
  - The stabilization window must end before the twenty minutes do.
  - *hint-1
takeaway: >-
  The Pods now outlast a pause, and still leave when the program is over. You pay for them for a few more minutes after every rush.
solution:
  files:
    web-hpa.yaml: |
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata:
        name: web
      spec:
        scaleTargetRef:
          apiVersion: apps/v1
          kind: Deployment
          name: web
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
  run: kubectl apply -f web-hpa.yaml
alternatives:
- description: The window can be exactly as long as the longest pause.
  replace: ["Seconds: 900", "Seconds: 600"]
walkthrough:
- fix: The HPA uses its highest recommendation within the window. Fifteen minutes are longer than a pause.
- verify: The window applies to scaling down.
  run: kubectl describe hpa
  shows: 900 seconds
