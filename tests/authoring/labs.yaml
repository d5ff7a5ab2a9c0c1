# Solutions for test_goal_proposals.py. Each right or wrong answer replaces some texts of its solution.
# A broken answer is a wrong one whose application does not work.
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
corrected-without-a-restart:
  script: |
    kubectl create configmap settings --from-literal=HOST=redis --from-literal=MODE=live
    kubectl create deployment web --image=nginx
    kubectl set env deployment/web --from=configmap/settings
    kubectl get pods
  right:
  - {MODE=live: MODE=test, kubectl get pods: "sleep 60; kubectl patch configmap settings -p '{\"data\":{\"MODE\":\"live\"}}'; kubectl delete pod -l app=web"}
  wrong:
  - {MODE=live: MODE=test, kubectl get pods: "sleep 60; kubectl patch configmap settings -p '{\"data\":{\"MODE\":\"live\"}}'"}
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
harmless-extras:
  manifest: |
    apiVersion: v1
    kind: PersistentVolume
    metadata: {name: disk}
    spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /srv/disk}}
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: web}
    spec:
      nodeSelector: {kubernetes.io/hostname: n1}
      containers:
      - name: web
        image: nginx
        ports: [{containerPort: 80}]
        env: [{name: PASSWORD, value: tulip}]
        livenessProbe: {httpGet: {port: 80}}
    # end
  right:
  - "value: tulip": "valueFrom: {secretKeyRef: {name: own, key: a}}"
    "# end": "---\n{apiVersion: v1, kind: Secret, metadata: {name: own}, stringData: {a: tulip}}"
  - {nginx: "nginx:1.27-alpine", /srv/disk: /srv/disk/, "n1}": "n1, kubernetes.io/os: linux}", "80}]": "80}, {containerPort: 443}]"}
  - {"# end": "    lifecycle: {preStop: {exec: {command: [nginx, -s, quit]}}}\n    readinessProbe: {exec: {command: [ls]}}"}
  - {"[{containerPort: 80}]": "[]"}
  - {"# end": "  restartPolicy: OnFailure\n  terminationGracePeriodSeconds: 0"}
  wrong:
  - {"# end": "  restartPolicy: Never"}
  - {"{port: 80}": "{port: 80}, initialDelaySeconds: 86400"}
  - {"n1}": "n1, kubernetes.io/os: windows}"}
  - {"# end": "  hostPID: true"}
impatient-script:
  script: |
    minikube addons enable ingress
    kubectl create job greet --image=busybox:latest -- echo hello
    kubectl logs job/greet > greeting.txt
    kubectl get job other # fails
    kubectl run agent --image=school/agent
    kubectl create cronjob tick --image=busybox --schedule='0 * * * *' -- date
  right: [{":latest": "", school/agent: "school/agent:2", --schedule: --restart=Never --schedule, "0 * * * *": "@hourly"}]
  wrong:
  - {latest: "1.36"}
  - {"-- date": "-- date\nkubectl patch cronjob tick -p '{\"spec\":{\"jobTemplate\":{\"spec\":{\"suspend\":true}}}}'"}
rollback:
  script: |
    kubectl create deployment web --image=nginx:1.26 --replicas=1
    kubectl set image deployment/web nginx=nginx:1.27 --record
    kubectl rollout status deployment/web
    kubectl set image deployment/web nginx=nginx:1.991
    kubectl rollout undo deployment/web
  right:
  - {" --record": "", undo: undo --to-revision=2, rollout status: get}
  - {rollout undo deployment/web: "set image deploy web '*=nginx:1.27'"}
  wrong:
  - {undo: history}
  - {undo: undo --to-revision=1}
  - {replicas=1: replicas=2}
  - {"set image deployment/web nginx=nginx:1.991": get pods, undo: history}
sidecar:
  start: &web |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec: {containers: [{name: web, image: "nginx:1.27"}]}
  manifest: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          volumes: [{name: pages, emptyDir: {}}]
          containers:
          - {name: web, image: "nginx:1.27", volumeMounts: [{name: pages, mountPath: /usr/share/nginx/html}]}
          - name: clock
            image: busybox
            args: [sh, -c, "while true; do date >> /out/index.html; sleep 5; done"]
            volumeMounts: [{name: pages, mountPath: /out}]
  right:
  - {"args: [sh": "command: [/bin/sh", clock: writer, " >> ": ">>"}
  - {"html}": "html/, readOnly: true}", "emptyDir: {}": "emptyDir: {medium: Memory}"}
  - {"while true": "while :", "sleep 5": "sleep 5s", "html; ": "html && "}
  wrong: [{"/out}": "/out, readOnly: true}"}, {"/out}": "/tmp}"}, {">>": ">"}]
  broken: [{nginx/html: html}]
init-containers:
  manifest: |
    apiVersion: v1
    kind: Pod
    metadata: {name: web, labels: {tier: web}}
    spec:
      volumes: [{name: pages, emptyDir: {}}]
      containers: [{name: web, image: nginx, volumeMounts: [{name: pages, mountPath: /usr/share/nginx/html}]}]
      initContainers:
      - {name: first, image: busybox, command: [sh, -c, "echo 'Hi there' > /w/index.html"], volumeMounts: [{name: pages, mountPath: /w}]}
      - {name: second, image: busybox, command: [sleep, "5"]}
  right:
  - {first: a, second: b, "'Hi there'": Hi there, "-c, ": "-c], args: ["}
  wrong:
  - {"second,": "second, restartPolicy: Always,"}
  - {"tier: web": ""}
  - {"/w}": "/w, subPath: a}"}
  - {"  - {name: second, image: busybox, command: [sleep, \"5\"]}": "", "initContainers:": "initContainers:\n  - {name: second, image: busybox, command: [sleep, \"5\"]}"}
stateful-set:
  addons: [minikube]
  manifest: |
    {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, selector: {app: db}, ports: [{port: 6379}]}}
    ---
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: db}
    spec:
      serviceName: db
      replicas: 2
      selector: {matchLabels: {app: db}}
      template:
        metadata: {labels: {app: db}}
        spec:
          containers: [{name: db, image: redis, volumeMounts: [{name: data, mountPath: /data}]}]
      volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
  right:
  - {"app: db": "role: store", "replicas: 2": "replicas: 2\n  podManagementPolicy: Parallel", "{accessModes": "{storageClassName: standard, accessModes"}
  - {"None,": "None, publishNotReadyAddresses: true,", redis: "redis:7-alpine"}
  wrong:
  - {"clusterIP: None, ": ""}
  - {"serviceName: db": "serviceName: other"}
  - "  volumeClaimTemplates: [{": "      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]\n---\n{apiVersion: v1, kind: PersistentVolumeClaim, "
    "}}}}]": "}}}}"
limits:
  script: |
    kubectl create namespace team
    kubectl create quota budget -n team --hard=requests.memory=1Gi,pods=2
    kubectl create -n team -f - <<EOF
    {apiVersion: v1, kind: LimitRange, metadata: {name: sizes}, spec: {limits: [{type: Container, max: {memory: 512Mi}, default: {memory: 256Mi}}]}}
    EOF
    kubectl run web -n team --image=nginx
  right:
  - {" -n team": "", "namespace team": "namespace team\nkubectl config set-context --current --namespace=team", 512Mi: 0.5Gi}
  - {"limits: [": "limits: [{type: PersistentVolumeClaim, max: {storage: 1Gi}}, ", "pods=2": "count/pods=2,services=5"}
  wrong: [{"default:": "defaultRequest:"}, {"pods=2": "pods=2 --scopes=Terminating"}, {"web -n team": web}]
autoscaler:
  start: *web
  script: |
    kubectl set resources deployment web --requests=cpu=100m
    kubectl expose deployment web --port=80
    kubectl autoscale deployment web --min=2 --max=5 --cpu-percent=50
  right:
  - {"cpu=100m": "cpu=0.1,memory=64Mi --limits=cpu=1\nkubectl scale deployment web --replicas=2"}
  - "autoscale deployment web --min=2 --max=5 --cpu-percent=50": |
      apply -f - <<EOF
      apiVersion: autoscaling/v1
      kind: HorizontalPodAutoscaler
      metadata: {name: web}
      spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, minReplicas: 2, maxReplicas: 5, targetCPUUtilizationPercentage: 50}
      EOF
      kubectl run load --image=busybox -- sh -c 'while sleep 1; do wget -qO- web; done'
  - {"--port=80": "--port=80 --cluster-ip=None"}
  wrong:
  - {" --min=2": ""}
  - {"=50": "=50\nkubectl patch hpa web -p '{\"spec\":{\"behavior\":{\"scaleUp\":{\"selectPolicy\":\"Disabled\"}}}}'"}
configuration:
  start: *web
  script: |
    printf 'color=blue\nsize=3\n' > app.properties
    kubectl create configmap files --from-file=app.properties
    kubectl create secret generic db --from-literal=USER=admin
    kubectl set env deployment/web --from=secret/db
    kubectl patch deployment web -p '{"spec":{"template":{"spec":{"volumes":[{"name":"v","configMap":{"name":"files"}}],
      "containers":[{"name":"web","volumeMounts":[{"name":"v","mountPath":"/etc/app"}]}]}}}}'
    kubectl exec deploy/web -- cat /etc/app/app.properties
  right:
  - {'"/etc/app"': '"/etc/app/","readOnly":true', '3\n': "3"}
  - {"set env deployment/web --from=secret/db": get pods, '"volumeMounts"': '"envFrom":[{"secretRef":{"name":"db"}}],"volumeMounts"'}
  wrong: [{from-file: from-env-file}, {--from=secret/db: USER=admin}, {=admin: =YWRtaW4=}]
drain:
  start: *web
  script: |
    kubectl scale deployment web --replicas=4
    kubectl rollout status deployment web
    kubectl drain n1
  right: [{kubectl drain: kubectl cordon n1; kubectl drain}]
  wrong: [{drain: cordon}]
removed-label:
  script: |
    kubectl run app --image=busybox --env=A=b -l stage=test -- sh -c 'echo $A; sleep 3600'
    kubectl label pod app stage-
  right: [{"; sleep 3600": " && sleep 1h"}]
  wrong: [{stage-: a=b}, {"$A": "'\\''$A'\\''"}]
slow-job:
  manifest: |
    apiVersion: batch/v1
    kind: Job
    metadata: {name: steps}
    spec:
      completions: 5
      template: {spec: {restartPolicy: Never, containers: [{name: main, image: busybox, command: [sleep, "30"]}]}}
  right: [{"5": "5\n  ttlSecondsAfterFinished: 0"}]
  wrong: [{"5": "5\n  activeDeadlineSeconds: 10"}, {"5": "5\n  parallelism: 5"}]
daemon-set:
  manifest: |
    apiVersion: apps/v1
    kind: DaemonSet
    metadata: {name: agent, namespace: kube-system, labels: {k8s-app: logs}}
    spec:
      selector: {matchLabels: {name: agent}}
      template:
        metadata: {labels: {name: agent}}
        spec:
          tolerations: [{key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}]
          containers: [{name: a, image: "fluent/fluentd:v1", volumeMounts: [{name: l, mountPath: /var/log}]}]
          volumes: [{name: l, hostPath: {path: /var/log}}]
  right: [{"path: /var/log": "path: /var/log/, type: DirectoryOrCreate"}, {", effect: NoSchedule": ""}, {"path: /var/log": "path: /var/log, type: Directory"}]
  wrong: [{"      tolerations": "      nodeSelector: {kubernetes.io/hostname: n1}\n      tolerations"}, {DaemonSet: Deployment}]
group-and-helper:
  script: |
    kubectl create role reader --verb=get --resource=pods
    kubectl create rolebinding readers --role=reader --group=system:serviceaccounts:default
    kubectl run helper --image=nginx
    kubectl delete pod helper
  right: [{--group: "--serviceaccount=default:default --group"}]
  wrong: [{--group: "--serviceaccount=kube-system:default --group"}, {delete pod: get pod}]
cron-job-with-a-shell:
  manifest: |
    apiVersion: batch/v1
    kind: CronJob
    metadata: {name: greeter}
    spec:
      schedule: "*/2 * * * *"
      concurrencyPolicy: Forbid
      successfulJobsHistoryLimit: 2
      jobTemplate:
        spec:
          activeDeadlineSeconds: 40
          template:
            spec:
              restartPolicy: OnFailure
              containers: [{name: main, image: "busybox:1.36", command: [/bin/sh, -c, "date; echo Good morning"]}]
  right: [{"date; ": "date && ", /bin/sh: sh}, {"*/2": 0-59/2, "command: [": "args: ["}]
  wrong: [{Forbid: Allow}, {"*/2": "2"}]
  broken: [{/bin/sh: /bin/bash}, {"-c, ": ""}, {"Forbid": "Forbid\n  suspend: true"}, {morning: "morning; exit 1"}]
page-from-an-init-container:
  manifest: |
    apiVersion: v1
    kind: Pod
    metadata: {name: web}
    spec:
      initContainers:
      - {name: page, image: busybox, command: [sh, -c, "echo 'Open today' > /site/index.html"], volumeMounts: [{name: html, mountPath: /site}]}
      containers: [{name: web, image: nginx, volumeMounts: [{name: html, mountPath: /usr/share/nginx/html}]}]
      volumes: [{name: html, emptyDir: {}}]
  right: [{"echo 'Open today'": "printf 'Open today'"}, {" > ": " | tee "}]
  wrong: [{today: today and tomorrow}]
  broken: [{"today' > /site/index.html": "today > /site/index.html'"}, {index.html: page.html}, {nginx/html: html}, {"[sh": "[bash"}]
database:
  addons: [minikube]
  start: |
    {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
  manifest: |
    {apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {password: tulip}}
    ---
    {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {selector: {app: db}, ports: [{port: 5432}]}}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: db}
    spec:
      strategy: {type: Recreate}
      selector: {matchLabels: {app: db}}
      template:
        metadata: {labels: {app: db}}
        spec:
          volumes: [{name: disk, persistentVolumeClaim: {claimName: data}}]
          containers:
          - name: db
            image: postgres:16
            env: [{name: POSTGRES_PASSWORD, valueFrom: {secretKeyRef: {name: login, key: password}}}]
            volumeMounts: [{name: disk, mountPath: /var/lib/postgresql/data}]
  right: [{"/data}": "/data, subPath: pgdata}"}]
  wrong: [{tulip: rose}]
  broken: [{POSTGRES_PASSWORD: PASSWORD}, {/var/lib/postgresql: ""}, {"5432}": "5432, targetPort: 5433}"}]
labeled-and-tainted-nodes:
  start: |
    {apiVersion: v1, kind: Node, metadata: {name: big, labels: {disk: ssd}}, spec: {taints: [{key: team, value: a, effect: NoSchedule}]}}
  manifest: |
    apiVersion: v1
    kind: PersistentVolume
    metadata: {name: disk}
    spec:
      capacity: {storage: 1Gi}
      accessModes: [ReadWriteOnce]
      local: {path: /disk}
      nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: disk, operator: In, values: [ssd]}]}]}}
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: web}
    spec:
      containers: [{name: web, image: nginx}]
      nodeSelector: {disk: ssd}
      tolerations: [{key: team, value: a}]
  right: [{"key: disk, operator: In, values: [ssd]": "key: kubernetes.io/hostname, operator: In, values: [big]"}]
  wrong: [{"operator: In": "operator: NotIn"}, {"nodeSelector: {disk: ssd}": ""}]
  broken: [{"value: a": "value: b"}]
namespace-by-name:
  start: |
    {apiVersion: v1, kind: Namespace, metadata: {name: watch, labels: {role: monitoring}}}
    ---
    {apiVersion: v1, kind: ServiceAccount, metadata: {name: bot}}
  manifest: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: guard}
    spec: {podSelector: {}, ingress: [{from: [{namespaceSelector: {matchLabels: {role: monitoring}}}]}]}
    # end
  right:
  - {"role: monitoring": "kubernetes.io/metadata.name: watch"}
  - "# end": >-
      ---

      {apiVersion: v1, kind: Secret, type: kubernetes.io/service-account-token,
      metadata: {name: token, annotations: {kubernetes.io/service-account.name: bot}}}
  wrong: [{"{matchLabels: {role: monitoring}}": "{}"}, {monitoring: other}]
probes-for-a-running-application:
  start: *web
  script: |
    kubectl patch deployment web -p 'spec: {template: {spec: {containers: [{name: web,
      livenessProbe: {httpGet: {path: /, port: 80}, initialDelaySeconds: 5, periodSeconds: 30}}]}}}'
    kubectl patch deployment web -p 'spec: {strategy: {rollingUpdate: {maxSurge: 2, maxUnavailable: 0}}}'
  right: [{"maxUnavailable: 0": "maxUnavailable: 0%", "web,": "web, image: docker.io/library/nginx:1.27,"}]
  wrong: [{liveness: readiness}]
  broken: [{"port: 80": "port: 8080"}, {"path: /": "path: /health"}]
a-trial-run-of-a-cronjob:
  script: |
    kubectl create cronjob report --image=busybox --schedule='0 3 1 1 *' -- date
    kubectl create job trial --from=cronjob/report
  right: [{--from=cronjob/report: --image=busybox -- date}]
  wrong: [{--from=cronjob/report: --image=busybox -- env}]
job-from-a-frequent-cron-job:
  script: |
    kubectl create cronjob tick --image=busybox --schedule="* * * * *" -- uname
    kubectl create job first --from=cronjob/tick
  right: [{"* * * * *": "*/1 * * * *"}]
  wrong: [{"* * * * *": "1 * * * *"}, {"job first": "job other"}, {/tick: "/tick; sleep 20; kubectl delete job first"}]
claim-without-a-class:
  manifest: |
    apiVersion: v1
    kind: PersistentVolume
    metadata: {name: disk}
    spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /data}}
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: data}
    spec: {resources: {requests: {storage: 1Gi}}, accessModes: [ReadWriteOnce]}
  right: [{"spec: {": "spec: {storageClassName: '', "}]
  wrong: [{"spec: {": "spec: {storageClassName: manual, "}]
