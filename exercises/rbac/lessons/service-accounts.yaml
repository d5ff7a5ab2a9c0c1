stage: safe-front-page
about: The Deployment `web` runs two Pods of the shop. The Pod of `pipeline` has kubectl, and stands for the program that makes releases.
changes:
  pipeline.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: pipeline
    spec:
      selector:
        matchLabels:
          app: pipeline
      template:
        metadata:
          labels:
            app: pipeline
        spec:
          containers:
            - name: kubectl
              image: alpine/kubectl:1.35.4
              command: [sleep, infinity]
prepare: [kubectl rollout status deployment/web, kubectl rollout status deployment/pipeline]
cluster: {nodes: 1}
panels: [Roles, Permissions, Cluster]
