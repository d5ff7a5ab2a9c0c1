title: Make a setting configurable
type: practice
task: The chart in `./gallery` always runs one Pod. Turn that number into the value `replicaCount`. **Preview** runs `helm template`.
files:
  gallery/templates/deployment.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: {{ .Release.Name }}
    spec:
      replicas: 1
      selector:
        matchLabels:
          app: {{ .Release.Name }}
      template:
        metadata:
          labels:
            app: {{ .Release.Name }}
        spec:
          containers:
            - name: server
              image: nginx:{{ .Values.image.tag }}
  gallery/values.yaml: |
    image:
      tag: "1.27"
  gallery/Chart.yaml: |
    apiVersion: v2
    name: gallery
    version: 0.1.0
goals:
- goal: "`helm template demo ./gallery --set replicaCount=5` prints a Deployment with five replicas."
  feedback: A value has an effect only where a template reads it, by its exact name. Run that command, and look at `replicas` in its output.
  do: [{shell: "helm template demo ./gallery --set replicaCount=5 2>&1 | grep -E -o 'replicas:.*|Error.*' | tr -s ' ' 2>&1; true"}]
  expect: [{output: {stdout: "replicas: 5"}}]
  hints:
  - The line with the image shows how a template reads a value.
  - "Write `replicas: {{ .Values.replicaCount }}`."
- goal: Without that option, it has two.
  after: [1]
  feedback: A template reads each default from `gallery/values.yaml` by its whole path, so the indentation matters.
  do: [{shell: "helm template demo ./gallery 2>&1 | grep -E -o 'replicas:.*|Error.*' | tr -s ' ' 2>&1; true"}]
  expect: [{output: {stdout: "replicas: 2"}}]
  hints:
  - Choose `gallery/values.yaml` from the list above the editor to add the default.
- goal: The chart is installed as the release `photos`, with three ready Pods.
  after: [2]
  feedback: The release itself must have the value, or the next upgrade would take the Pods away again. See `helm get values photos --all`.
  do: [{shell: "helm get values photos --all -o json | jq .replicaCount; true"}]
  expect:
  - field: {kind: Deployment, name: photos, path: status.readyReplicas, equals: 3}
  - output: {stdout: "3"}
  hints:
  - "`helm install` takes a name, the folder of the chart, and `--set`."
solution: |
  sed -i 's/replicas: 1/replicas: {{ .Values.replicaCount }}/' gallery/templates/deployment.yaml
  echo 'replicaCount: 2' >> gallery/values.yaml
  helm install photos ./gallery --set replicaCount=3
walkthrough:
- fix: Let the template read the value.
  edit: gallery/templates/deployment.yaml
  replace:
    "replicas: 1": "replicas: {{ .Values.replicaCount }}"
- fix: Give it a default, and override that for this release.
  edit: gallery/values.yaml
  replace:
    "image:": "replicaCount: 2\nimage:"
  run: helm install photos ./gallery --set replicaCount=3
- verify: The release has three Pods.
  run: kubectl get deployments
  shows: 3/3
takeaway: A value is only a name that a template reads.
