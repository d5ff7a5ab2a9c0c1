# Solutions for test_goal_proposals.py. Each right or wrong answer replaces some texts of its solution.
service:
  script: |
    kubectl create deployment api --image=school/notes:1 --port=8081 --replicas=2
    kubectl create deployment front --image=school/front
    kubectl expose deployment front --port=81 --target-port=3000
    kubectl create service nodeport api --tcp=80:8081 --node-port=30080
  right:
  - {school/notes: docker.io/school/notes, school/front: "docker.io/school/front:latest"}
  - {" --port=8081": ""}
  wrong:
  - {"80:8081": "80:80"}
  - {"8081": "8082"}
  - {"30080": "30081"}
  - {"--port=81": "--port=81 --selector=app=api"}
  - {"notes:1": "notes:2"}
  - {school/notes: school/note}
move-a-password:
  start: |
    {apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {MODE: live, PASSWORD: tulip}}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: api}
    spec:
      selector: {matchLabels: {app: api}}
      template:
        metadata: {labels: {app: api}}
        spec: {containers: [{name: api, image: "school/notes:1", env: [{name: MODE, value: live}, {name: PASSWORD, value: tulip}]}]}
  manifest: |
    {apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {MODE: live}}
    ---
    {apiVersion: v1, kind: Secret, metadata: {name: db}, data: {PASSWORD: dHVsaXA=}}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: api}
    spec:
      selector: {matchLabels: {app: api}}
      template:
        metadata: {labels: {app: api}}
        spec: {containers: [{name: api, image: "school/notes:1", envFrom: [{configMapRef: {name: settings}}, {secretRef: {name: db}}]}]}
  right:
  - {"data: {PASSWORD: dHVsaXA=}": "immutable: true, stringData: {PASSWORD: tulip}"}
  - {", {secretRef: {name: db}}]": "], env: [{name: PASSWORD, valueFrom: {secretKeyRef: {name: db, key: PASSWORD}}}]"}
  - {"school/": "docker.io/school/"}
  wrong:
  - {dHVsaXA=: dHVsaXAK}
  - {"MODE: live": "MODE: live, OLD: tulip"}
  - {", {secretRef: {name: db}}]": "], env: [{name: PASSWORD, value: tulip}]"}
restart:
  start: |
    {apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {MODE: test}}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec: {containers: [{name: web, image: nginx, envFrom: [{configMapRef: {name: settings}}]}]}
  script: |
    kubectl patch configmap settings -p '{"data":{"MODE":"live"}}'
    kubectl rollout restart deployment web
  right: [{rollout restart deployment web: delete pod -l app=web}]
  wrong: [{rollout restart: get}]
probes-and-resources:
  manifest: |
    apiVersion: v1
    kind: Pod
    metadata: {name: api}
    spec:
      containers:
      - name: main
        image: school/notes:1
        ports: [{name: http, containerPort: 8080}]
        env: [{name: NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}]
        readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 10}
        livenessProbe: {exec: {command: [cat, /tmp/alive]}}
        resources: {limits: {cpu: 500m, memory: 1Gi}, requests: {cpu: 500m}}
        securityContext: {runAsNonRoot: true, capabilities: {add: [CHOWN, KILL], drop: [ALL]}}
  right:
  - {"port: 8080}, periodSeconds: 10": "port: http}, timeoutSeconds: 2", main: other}
  - {"{cpu: 500m}": "{memory: 1Mi}", 500m: "0.5", 1Gi: 1024Mi, "CHOWN, KILL": "KILL, CHOWN"}
  - {"[cat, /tmp/alive]": "[/bin/sh, -c, cat /tmp/alive]"}
  wrong: [{/ready: /}, {"Seconds: 10": "Seconds: 60"}, {1Gi: 1G}, {liveness: startup}, {ALL: MKNOD}, {spec.nodeName: status.podIP}]
volumes:
  addons: [minikube]
  manifest: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: pages}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
    ---
    {apiVersion: v1, kind: Secret, metadata: {name: keys}, stringData: {a: b}}
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: web}
    spec:
      containers:
      - {name: server, image: nginx, volumeMounts: [{name: disk, mountPath: /data}, {name: logs, mountPath: /logs}, {name: k, mountPath: /k}]}
      - {name: reader, image: busybox, args: [sleep, "3600"], volumeMounts: [{name: logs, mountPath: /in, readOnly: true}]}
      volumes: [{name: disk, persistentVolumeClaim: {claimName: pages}}, {name: logs, emptyDir: {}}, {name: k, secret: {secretName: keys}}]
  right:
  - {disk: store, /data: /data/, reader: helper, 1Gi: 1024Mi}
  - {'args: [sleep, "3600"]': "command: [sh, -c, sleep infinity]"}
  - {"secret: {secretName: keys}": "projected: {sources: [{secret: {name: keys}}]}", "/k}": "/k, readOnly: true}"}
  wrong:
  - {"persistentVolumeClaim: {claimName: pages}": "emptyDir: {}"}
  - {"logs, mountPath: /in": "own, mountPath: /in", "volumes: [": "volumes: [{name: own, emptyDir: {}}, "}
  - {", readOnly: true": ""}
  - {"/data}": "/data, readOnly: true}"}
  - {1Gi: 1Mi}
jobs:
  script: |
    kubectl create cronjob report --image=school/report:2 --schedule='*/20 3 * * *'
    kubectl create job greet --image=busybox -- /bin/sh -c 'date; echo "good day"'
  right: [{"*/20": "0,20,40"}, {/bin/sh: sh, '"good day"': "good day;"}]
  wrong: [{"20 3": "20 4"}, {"* * *": "* * 1-5"}, {good: bad}, {date: dote}]
job-that-deletes-itself:
  manifest: |
    apiVersion: batch/v1
    kind: Job
    metadata: {name: once}
    spec:
      completions: 3
      ttlSecondsAfterFinished: 30
      template: {spec: {restartPolicy: Never, containers: [{name: main, image: "school/report:2"}]}}
  right: [{main: other}]
  wrong: [{completions: parallelism}, {"30": "300"}]
rbac:
  script: |
    kubectl create serviceaccount bot
    kubectl create role reader --verb=get,list --resource=pods
    kubectl create rolebinding reader --role=reader --serviceaccount=default:bot
    kubectl create clusterrole spare --verb=get,watch --resource=nodes
  right: [{reader: viewer, "get,watch": "watch,get"}, {create role r: create clusterrole r, --role: --clusterrole}]
  wrong: [{"get,list": get}, {=pods: "=pods,secrets"}, {":bot": ":default"}, {watch: delete}]
policy:
  start: |
    {apiVersion: v1, kind: Pod, metadata: {name: db, labels: {app: db}}, spec: {containers: [{name: db, image: redis}]}}
  manifest: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: guard}
    spec:
      podSelector: {matchLabels: {app: db}}
      ingress: [{from: [{podSelector: {matchLabels: {app: api}}}], ports: [{port: 6379}]}]
  right: [{guard: other, "matchLabels: {app: api}": "matchExpressions: [{key: app, operator: In, values: [api]}]"}]
  wrong: [{"], ports": "]}, {ports"}, {"app: db": "app: api"}]
scheduling:
  script: |
    kubectl label node n1 disk=fast
    kubectl taint node n1 team=a:NoSchedule
    kubectl apply -f - <<EOF
    apiVersion: v1
    kind: Pod
    metadata: {name: web}
    spec:
      containers: [{name: web, image: nginx}]
      nodeSelector: {disk: fast}
      tolerations: [{key: team, value: a, effect: NoSchedule}, {key: spot, value: cheap, effect: NoExecute}]
    EOF
  right:
  - "nodeSelector: {disk: fast}": >-
      affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution:
      {nodeSelectorTerms: [{matchExpressions: [{key: disk, operator: In, values: [fast]}]}]}}}
  - {"value: a": "operator: Exists"}
  wrong:
  - {"nodeSelector: {disk: fast}": "nodeName: n1"}
  - {"a:NoSchedule": "a:PreferNoSchedule"}
  - {cheap: dear}
  - {"key: team, value: a": "operator: Exists"}
ingress:
  addons: [ingress-nginx]
  script: |
    kubectl create deployment web --image=nginx
    kubectl expose deployment web --port=80
    kubectl create ingress web --class=nginx --rule='notes.example/app*=web:80'
  right: [{"app*": "app/*"}]
  wrong: [{"app*": app}, {"web:80": "web:81"}, {notes.example: ""}, {class=nginx: class=other}]
quota-and-autoscaler:
  script: |
    kubectl create namespace team
    kubectl create quota budget -n team --hard=cpu=1,pods=4
    kubectl create deployment web --image=nginx
    kubectl autoscale deployment web --min=2 --max=5 --cpu=60%
  right: [{"=cpu=1": "=requests.cpu=1000m"}]
  wrong: [{"=cpu=1": "=limits.cpu=1"}, {"60%": "80%"}, {" -n team": ""}]
pod-that-restarts:
  script: |
    kubectl run brief --image=busybox -- sleep 50
    kubectl create configmap settings --from-literal=app.json='{"a": 1}'
  right: [{": 1": ":1"}]
  wrong: [{"50": "5"}, {": 1": ": 2"}]
