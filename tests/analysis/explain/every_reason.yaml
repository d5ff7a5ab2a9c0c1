# A case runs `script` in the Sandbox's cluster, or in `cluster`. With `then`, the kubelet of the first Pod's node stops
# before that second script. With `export`, the objects pass through that command into a copy of the cluster.
# `ask` gives the objects that a learner would ask about, with the codes that each must say.

functions: |
  add() { echo "$1" | kubectl apply -f -; }
  web() { kubectl create deployment web --image=nginx "$@"; kubectl expose deployment web --port=80; sleep 15; }
  idle() { kubectl create deployment web --image=busybox "$@" -- sleep 1d; sleep 15; }
  client() { kubectl run client --image=busybox -- sleep 1d; sleep 15; }
  spec() { kubectl patch $1 web -p "spec: {$2}"; }
  pods() { spec deployment "template: {spec: {$1}}"; }
  nginx() { pods "containers: [{name: nginx, $1}]"; }
  first() { kubectl get $1 -o name | head -n 1; }
  node() { kubectl get pods -o 'jsonpath={.items[0].spec.nodeName}'; }
  workload() {
    add "{apiVersion: apps/v1, kind: $1, metadata: {name: web}, spec: {$2 selector: {matchLabels: {app: web}},
      template: {metadata: {labels: {app: web}}, spec: {containers: [{name: nginx, image: nginx, $4}], $3}}}}"
    sleep 30
  }
  job() {
    add "{apiVersion: batch/v1, kind: Job, metadata: {name: web}, spec: {$2 template: {spec: {restartPolicy: Never,
      containers: [{name: main, image: busybox, command: [sh, -c, '$1']}, $3]}}}}"
  }
  cron() { kubectl create cronjob web --image=busybox --schedule='* * * * *' -- "$@"; }
  claim() {
    add "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data},
      spec: {accessModes: [${2:-ReadWriteOnce}], resources: {requests: {storage: 1Gi}}, $1}}"
  }
  mount() {
    workload Deployment "$1" "volumes: [{name: data, persistentVolumeClaim: {claimName: data}}], $2" "volumeMounts: [{name: data, mountPath: /a}]"
  }
  volume() {
    add "{apiVersion: v1, kind: PersistentVolume, metadata: {name: disk},
      spec: {accessModes: [ReadWriteOnce], hostPath: {path: /mnt/disk}, storageClassName: manual, capacity: {storage: $1}, $2}}"
  }
  class() { add "{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: manual}, provisioner: $1, $2}"; }
  owned() { add "{apiVersion: v1, kind: ConfigMap, metadata: {name: part, $2 ownerReferences: [$1]}}"; }
  owner() {
    kubectl create configmap $1 $2 > /dev/null
    echo "apiVersion: v1, kind: ConfigMap, name: $1, uid: $(kubectl get configmap $1 $2 -o 'jsonpath={.metadata.uid}')"
  }
  policy() { add "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, spec: {podSelector: {}, $1}}"; }
  role() { kubectl create role reader "$@"; kubectl create rolebinding reader --role=reader --serviceaccount=default:default; }
  ask() { kubectl "$@" --as=system:serviceaccount:default:default; }
  hpa() { kubectl set resources deployment web --requests=cpu=100m; kubectl autoscale deployment web --cpu=50% "$@"; }
  queue() {
    kubectl create deployment redis --image=redis:8.0; kubectl expose deployment redis --port=6379; sleep 20
    TRIGGER="{type: redis, metadata: {address: 'redis.default:6379', listName: jobs, listLength: '5', $1}}"
  }
  push() { kubectl exec deploy/redis -- redis-cli rpush jobs a; }
  drain() { kubectl exec deploy/redis -- redis-cli del jobs; }
  keda() {
    add "{apiVersion: keda.sh/v1alpha1, kind: ScaledObject, metadata: {name: web, annotations: {$2}},
      spec: {scaleTargetRef: {name: web}, triggers: [$TRIGGER], $1}}"
  }
  jobs() {
    add "{apiVersion: keda.sh/v1alpha1, kind: ScaledJob, metadata: {name: web}, spec: {triggers: [$TRIGGER],
      jobTargetRef: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: busybox, command: [sleep, 1d]}]}}}}}"
  }
  ingress() { kubectl create ingress web --class=nginx --rule="a.example.com/${2}*=${1:-web:80}"; sleep 70; }
  annotate() { kubectl annotate ingress web "nginx.ingress.kubernetes.io/$1"; }
  gateway() {
    add "{apiVersion: gateway.networking.k8s.io/v1, kind: Gateway, metadata: {name: main}, spec: {listeners:
      [{name: http, port: 80, protocol: HTTP, $2}], gatewayClassName: $(kubectl get gatewayclass -o 'jsonpath={.items[0].metadata.name}')}}"
    add "{apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: web},
      spec: {parentRefs: [{name: main}], hostnames: [a.example.com], rules: [{$1}]}}"
    sleep 30
  }

reasons:
  finalizer:
    script: "web; kubectl patch deployment web -p 'metadata: {finalizers: [example.com/a]}'; kubectl delete deployment web --wait=false"
    ask: {deploy/web: [finalizers_remain]}
  refused-drain:
    script: web; kubectl create pdb web --selector=app=web --min-available=1; kubectl drain $(node) --ignore-daemonsets --force --delete-emptydir-data --timeout=10s
    ask: {deploy/web: [eviction_refused, budget_exhausted], node/$(node): [eviction_refused]}
  uncountable-budget: {script: workload DaemonSet; kubectl create pdb web --selector=app=web --max-unavailable=1, ask: {pdb/web: [sync_failed]}}
  idle-budget: {script: kubectl create pdb web --selector=app=web --min-available=1, ask: {pdb/web: [budget_selects_no_pod]}}

  # RBAC
  unbound-account:
    script: kubectl run web --image=bitnami/kubectl --command -- sleep 1d; sleep 20; kubectl exec web -- kubectl get pods
    ask: {pod/web: [no_binding], sa/default: [no_binding]}
  unbound-account-of-a-script:
    script: kubectl create deployment web --image=bitnami/kubectl -- sh -c 'while true; do kubectl get pods; sleep 5; done'; sleep 30
    ask: {deploy/web: [no_binding]}
  user-for-account:
    script: kubectl create rolebinding reader --clusterrole=view --user=default; ask get pods
    ask: {rolebinding/reader: [subject_kind_differs]}
  account-elsewhere:
    script: kubectl create rolebinding reader --clusterrole=view --serviceaccount=keda:default; ask get pods
    ask: {rolebinding/reader: [subject_elsewhere]}
  other-group:
    script: "role --verb=list --resource=deployments; kubectl patch role reader -p 'rules: [{apiGroups: [\"\"], resources: [deployments], verbs: [list]}]'; ask get deploy"
    ask: {role/reader: [group_not_covered]}
  other-verb: {script: role --verb=get --resource=pods; ask get pods, ask: {role/reader: [verb_not_covered]}}
  subresource: {script: web; role --verb=get --resource=pods; ask logs $(first pods), ask: {role/reader: [subresource_not_covered]}}
  other-namespace: {script: role --verb=list --resource=pods; ask get pods -A, ask: {rolebinding/reader: [namespace_not_covered]}}
  missing-role:
    script: kubectl create rolebinding reader --role=view --serviceaccount=default:default; ask get pods
    ask: {sa/default: [role_missing]}
  other-name: {script: role --verb=get --resource=pods --resource-name=a; ask get pod b, ask: {role/reader: [name_not_covered]}}
  no-name: {script: role --verb=list --resource=pods --resource-name=a; ask get pods, ask: {role/reader: [request_has_no_name]}}
  other-resource: {script: role --verb=list --resource=pods; ask get secrets, ask: {role/reader: [no_rule_matches]}}

  # The scheduler
  tolerated-taint:
    script: "kubectl taint nodes --all team=a:NoSchedule; workload Deployment '' 'tolerations: [{operator: Exists}]'"
    ask: {$(first pods): [scheduled, too_few_pods]}
  cordoned: {script: kubectl cordon n1 n2 n3; web, ask: {deploy/web: [pods_not_ready, unschedulable, node_cordoned], svc/web: [no_endpoints, node_cordoned]}}
  tainted: {script: "kubectl taint nodes --all team=a:NoSchedule; web", ask: {deploy/web: [node_tainted]}}
  too-large: {script: web; kubectl set resources deployment web --requests=cpu=50, ask: {deploy/web: [rollout_waits, node_too_full]}}
  node-selector: {script: "web; pods 'nodeSelector: {disk: ssd}'; sleep 700", ask: {deploy/web: [node_lacks_label, rollout_overdue]}}
  node-affinity:
    script: "web; pods 'affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: a, operator: Exists}]}]}}}'"
    ask: {deploy/web: [node_fails_affinity]}
  anti-affinity:
    script: "workload Deployment 'replicas: 4,' 'affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {}}]}}'"
    ask: {deploy/web: [node_filtered]}
  host-port: {script: "web --replicas=4; nginx 'ports: [{containerPort: 80, hostPort: 81}]'; sleep 90", ask: {deploy/web: [host_port_taken]}}
  no-nodes: {cluster: {nodes: 0}, script: web, ask: {deploy/web: [scheduler_summary]}}
  resource-claim:
    script: "web; pods 'resourceClaims: [{name: a, resourceClaimName: a}]'; sleep 30"
    ask: {$(first pods): [scheduler_ignores]}
  other-scheduler: {script: "web; pods 'schedulerName: mine'", ask: {deploy/web: [other_scheduler]}}
  gated: {script: "web; pods 'schedulingGates: [{name: a}]'", ask: {deploy/web: [scheduling_gated]}}
  preempted:
    script: |
      kubectl create priorityclass high --value=10
      workload Deployment; nginx 'ports: [{containerPort: 80, hostPort: 81}]'; sleep 30
      kubectl run urgent --image=nginx --overrides="{\"spec\": {\"priorityClassName\": \"high\", \"nodeSelector\": {\"kubernetes.io/hostname\": \"$(node)\"},
        \"containers\": [{\"name\": \"urgent\", \"image\": \"nginx\", \"ports\": [{\"containerPort\": 80, \"hostPort\": 81}]}]}}"
      sleep 60
    ask: {deploy/web: [preempted]}

  # Before a container starts
  rejected-pod:
    script: "add '{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {nodeName: n1, nodeSelector: {a: b}, containers: [{name: a, image: nginx}]}}'; sleep 5"
    ask: {pod/web: [rejected_by_kubelet]}
  rejected-replica: {script: "workload Deployment '' 'nodeName: n1, nodeSelector: {a: b}'", ask: {deploy/web: [rejection_postponed]}}
  missing-volume: {script: "workload Deployment '' 'volumes: [{name: a, secret: {secretName: a}}]'; nginx 'volumeMounts: [{name: a, mountPath: /a}]'; sleep 20", ask: {deploy/web: [mount_failed]}}
  long-hostname:
    script: "web; pods 'setHostnameAsFQDN: true, subdomain: a-subdomain-whose-name-is-much-too-long'; sleep 20"
    ask: {deploy/web: [sandbox_failed]}
  pulling: {script: kubectl create deployment web --image=nginx; sleep 2, ask: {deploy/web: [image_pulling]}}
  creating: {script: "web --replicas=3; nginx 'imagePullPolicy: IfNotPresent'", ask: {deploy/web: [container_creating]}}
  unknown-image: {script: kubectl create deployment web --image=ngnix; sleep 20, ask: {deploy/web: [image_unknown]}}
  unknown-tag:
    script: "web; nginx 'image: \"nginx:99\", envFrom: [{secretRef: {name: a}}]'; sleep 20"
    ask: {deploy/web: [image_tag_unknown, settings_missing]}
  private-image:
    cluster: {nodes: 1, images: {"registry.example/web:1": {pull: private}}}
    script: kubectl create deployment web --image=registry.example/web:1; sleep 20
    ask: {deploy/web: [image_private]}
  invalid-image: {script: "web; nginx 'image: NGINX'; sleep 20", ask: {deploy/web: [image_name_invalid]}}
  never-pulled: {script: "web; nginx 'image: httpd, imagePullPolicy: Never'; sleep 20", ask: {deploy/web: [image_never_pulled]}}
  root-image: {script: "web; pods 'securityContext: {runAsNonRoot: true}'; sleep 20", ask: {deploy/web: [container_not_created]}}
  missing-program: {script: kubectl create deployment web --image=busybox -- slep 1; sleep 20, ask: {deploy/web: [start_failed]}}
  slow-init: {script: "web; pods 'initContainers: [{name: a, image: busybox, command: [sleep, 1d]}]'; sleep 20", ask: {deploy/web: [init_running]}}
  server-as-init: {script: "web; pods 'initContainers: [{name: a, image: redis}]'; sleep 20", ask: {deploy/web: [init_is_server]}}
  slow-hook: {script: "web; nginx 'lifecycle: {postStart: {sleep: {seconds: 29}}}'; sleep 20", ask: {deploy/web: [post_start_running]}}
  failing-hook: {script: "web; nginx 'lifecycle: {postStart: {exec: {command: [\"false\"]}}}'; sleep 20", ask: {deploy/web: [post_start_failed]}}

  # Running containers
  late-probe: {script: "web; nginx 'readinessProbe: {initialDelaySeconds: 99, tcpSocket: {port: 80}}'; sleep 20", ask: {deploy/web: [probe_pending]}}
  failing-probe:
    script: "workload Deployment; kubectl expose deployment web --port=80; spec deployment 'strategy: {$retainKeys: [type], type: Recreate}'; nginx 'readinessProbe: {tcpSocket: {port: 81}}'; sleep 40"
    ask: {deploy/web: [probe_failed], svc/web: [no_pod_ready, probe_failed]}
  early-probe:
    script: "web; nginx 'command: [sh, -c, \"sleep 99; nginx\"], readinessProbe: {tcpSocket: {port: 80}}'; sleep 30"
    ask: {deploy/web: [probe_too_early]}
  earlier-restart:
    script: |
      web; nginx 'livenessProbe: {httpGet: {port: 80}}'; sleep 900
      kubectl exec deploy/web -- rm /usr/share/nginx/html/index.html; sleep 900
    ask: {deploy/web: [restarted, killed_by_probe], $(first pods): [restarted, killed_by_probe]}
  failing-request:
    script: kubectl create deployment web --image=busybox -- sh -c 'while true; do wget -qO- api; sleep 5; done'; sleep 30
    ask: {deploy/web: [request_fails, name_not_resolved]}
  short-lookup:
    script: "web; pods 'initContainers: [{name: a, image: busybox, command: [sh, -c, \"until nslookup web; do sleep 4; done\"]}]'; sleep 20"
    ask: {deploy/web: [init_running, search_domains_fail]}
  changed-setting:
    script: "web; kubectl create configmap a --from-literal=A=b; kubectl set env deployment/web --from=configmap/a; sleep 30; kubectl patch configmap a -p 'data: {A: c}'"
    ask: {deploy/web: [settings_outdated]}
  sidecar-in-job: {script: "job date '' '{name: proxy, image: nginx}'; sleep 30", ask: {job/web: [container_outlives_task]}}
  crash: {script: kubectl create deployment web --image=mysql:8.0; sleep 90, ask: {deploy/web: [container_failed]}}
  crash-between-restarts:
    script: kubectl create deployment web --image=busybox -- sh -c 'sleep 100; exit 1'; sleep 270
    ask: {deploy/web: [restart_loop, container_failed]}
  no-command: {script: kubectl create deployment web --image=ubuntu; sleep 90, ask: {deploy/web: [container_finished]}}
  memory-limit: {script: kubectl create deployment web --image=photo-shop:1.0; kubectl set resources deployment web --limits=memory=8Mi; sleep 30, ask: {deploy/web: [out_of_memory]}}
  changing-image: {script: client; kubectl set image pod/client client=busybox:1.36; sleep 5, ask: {pod/client: [image_changed]}}
  changed-image: {script: client; kubectl set image pod/client client=busybox:1.36; sleep 90, ask: {pod/client: [restarted_with_image]}}
  full-volume:
    script: |
      web; pods 'volumes: [{name: a, emptyDir: {sizeLimit: 1Mi}}], containers: [{name: nginx, volumeMounts: [{name: a, mountPath: /a}]}]'; sleep 30
      kubectl exec deploy/web -- dd if=/dev/zero of=/a/b bs=1M count=9; sleep 120
    ask: {deploy/web: [evicted_by_kubelet]}
  pod-deadline: {script: "client; kubectl patch pod client -p 'spec: {activeDeadlineSeconds: 20}'; sleep 90", ask: {pod/client: [pod_deadline_exceeded]}}
  stopping: {script: idle; kubectl delete pods --all --wait=false; sleep 15, ask: {deploy/web: [pod_stopping, pod_lost]}}
  stopped:
    script: |
      idle; pods 'containers: [{name: busybox, lifecycle: {preStop: {exec: {command: ["false"]}}}}]'; sleep 60
      POD=$(first pods); kubectl exec $POD -- sh -c 'echo a > /notes'; kubectl scale deployment web --replicas=0; sleep 60
    ask: {$POD: [too_many_pods, pre_stop_failed, grace_period_over, pod_stopped], deploy/web: [scaled_to_zero]}

  # Nodes
  power-failure: {script: web, powers_off: true, then: sleep 1, ask: {svc/web: [server_powered_off]}}
  dead-node:
    script: web
    powers_off: true
    then: sleep 70
    ask: {deploy/web: [node_powered_off, pod_unattended, eviction_scheduled]}
  uncordoned: {script: kubectl cordon n1; kubectl uncordon n1, ask: {node/n1: [taints_follow_conditions]}}
  lost-node: {script: workload StatefulSet, then: sleep 400, ask: {sts/web: [kubelet_disconnected, deletion_unconfirmed, ordinal_terminating], pod/web-0: [toleration_expired]}}
  node-out-of-service:
    script: web; POD=$(first pods)
    then: "sleep 400; kubectl taint node $NODE node.kubernetes.io/out-of-service:NoExecute; sleep 60"
    ask: {$POD: [node_out_of_service], deploy/web: [pod_lost]}
  deleted-node: {script: web, then: kubectl delete node $NODE; sleep 120, ask: {deploy/web: [node_deleted]}}
  missing-node: {script: "web; pods 'nodeName: n9'; sleep 5", ask: {deploy/web: [node_missing]}}
  evicted: {script: "web; kubectl taint node $(node) a:NoExecute; sleep 30", ask: {deploy/web: [taint_not_tolerated]}}
  eviction-loop: {script: "kubectl taint node n3 a:NoExecute; workload Deployment '' 'nodeName: n3'", ask: {deploy/web: [eviction_loop]}}
  tolerated-eviction:
    script: "workload Deployment '' 'tolerations: [{operator: Exists}]'; kubectl taint node $(node) a:NoExecute; sleep 5"
    ask: {deploy/web: [taint_tolerated]}
  full-disk:
    cluster: {nodes: [{name: n1, allocatable: {ephemeral-storage: 590M}}]}
    script: kubectl run a --image=mongo:1; sleep 600; kubectl delete pod a; kubectl run b --image=mysql:1; sleep 300
    ask: {node/n1: [image_removed]}
  finished-pods:
    cluster: {nodes: 1, flags: {kube-controller-manager: {terminated-pod-gc-threshold: 1}}}
    script: for name in a b; do kubectl run $name --image=busybox --restart=Never -- date; sleep 30; done
    ask: {pod/a: [too_many_finished]}

  # Workloads
  came-back: {script: web; kubectl delete pods --all; sleep 15, ask: {$(first pods): [pod_lost], deploy/web: [pod_lost]}}
  quota: {script: kubectl create quota none --hard=pods=0; web, ask: {deploy/web: [pod_refused]}}
  deletion-cost:
    script: web --replicas=2; POD=$(first pods); kubectl annotate $POD controller.kubernetes.io/pod-deletion-cost=-1; kubectl scale deployment web --replicas=1; sleep 9
    ask: {$POD: [cheapest_pods], $(first rs): [first_replica_set, deployment_resized]}
  relabeled: {script: web; POD=$(first pods); kubectl label $POD app-; sleep 9, ask: {$POD: [released_by_owner]}}
  adopted: {script: kubectl run a --image=nginx --labels=app=web; workload ReplicaSet, ask: {pod/a: [adopted]}}
  rollout:
    script: web --replicas=2; OLD=$(first rs); kubectl rollout restart deployment web; sleep 60; NEW=$(kubectl get rs -o name | grep -v $OLD)
    ask: {$OLD: [enough_available], $NEW: [template_changed, surge_allows]}
  repaired-rollout:
    script: kubectl create deployment web --image=nginx:99; OLD=$(first rs); kubectl set image deployment/web nginx=nginx; sleep 60
    ask: {$OLD: [old_pods_unavailable]}
  lost-replica-set: {script: web; kubectl delete rs --all; sleep 15, ask: {$(first rs): [replica_set_lost]}}
  recreating:
    script: "idle; OLD=$(first rs); spec deployment 'strategy: {$retainKeys: [type], type: Recreate}'; kubectl rollout restart deployment web; sleep 5"
    ask: {deploy/web: [recreate_waits], $OLD: [recreate_stops]}
  rolled-back:
    script: "workload Deployment 'strategy: {type: Recreate},'; OLD=$(first rs); kubectl rollout restart deployment web; sleep 30; kubectl rollout undo deployment web; sleep 30"
    ask: {$OLD: [recreate_starts]}
  no-history:
    script: "workload Deployment 'revisionHistoryLimit: 0,'; OLD=$(first rs); kubectl rollout restart deployment web; sleep 30"
    ask: {$OLD: [history_limit]}
  paused: {script: web; kubectl rollout pause deployment web; kubectl set env deployment/web A=b, ask: {deploy/web: [rollout_paused]}}
  stateful-set:
    script: "workload StatefulSet 'replicas: 2,'; kubectl scale sts web --replicas=1; kubectl delete pod web-0; sleep 30"
    ask: {pod/web-0: [ordinal_missing], pod/web-1: [ordinal_surplus]}
  stateful-update: {script: "workload StatefulSet; kubectl rollout restart sts web; sleep 30", ask: {pod/web-0: [ordinal_outdated]}}
  failed-ordinal:
    script: "workload StatefulSet; kubectl patch pod web-0 -p 'spec: {activeDeadlineSeconds: 1}'; sleep 90"
    ask: {pod/web-0: [ordinal_finished]}
  added-claim:
    script: |
      workload StatefulSet; kubectl delete sts web --cascade=orphan
      workload StatefulSet 'updateStrategy: {type: OnDelete}, volumeClaimTemplates: [{metadata: {name: data},
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}],'
    ask: {sts/web: [ordinal_lacks_claim]}
  stuck-ordinal: {script: "workload StatefulSet 'replicas: 2,' 'nodeSelector: {a: b}'", ask: {sts/web: [ordinal_not_ready]}}
  stuck-update:
    script: "workload StatefulSet '' 'nodeSelector: {a: b}'; spec sts 'template: {spec: {nodeSelector: null}}'; sleep 30"
    ask: {sts/web: [ordinal_blocks_update]}
  daemon-set:
    script: "workload DaemonSet; POD=$(first pods); kubectl rollout restart ds web; sleep 60"
    ask: {$POD: [daemon_outdated], $(first pods): [node_needs_daemon]}
  surging-daemon-set:
    script: "workload DaemonSet 'updateStrategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}},'; kubectl rollout restart ds web; sleep 60"
    ask: {$(first pods): [daemon_surges]}
  daemon-on-no-node:
    script: "workload DaemonSet; POD=$(first pods); spec ds 'template: {spec: {nodeSelector: {a: b}}}'; sleep 30"
    ask: {ds/web: [daemon_selects_no_node], $POD: [daemon_unwanted]}
  daemon-and-taint: {script: "kubectl taint node n2 a:NoSchedule; workload DaemonSet", ask: {ds/web: [daemon_not_tolerated]}}
  running-job: {script: job 'sleep 1d'; sleep 20, ask: {job/web: [job_running]}}
  suspended-job:
    script: "job 'sleep 1d'; sleep 20; POD=$(first pods); spec job 'suspend: true'; sleep 60"
    ask: {job/web: [job_suspended], $POD: [job_stops_pods]}
  failing-job: {script: job 'exit 1'; sleep 60, ask: {job/web: [job_backs_off]}}
  late-job:
    script: "job 'sleep 1d' 'activeDeadlineSeconds: 20,'; POD=$(first pods); sleep 90"
    ask: {job/web: [job_failed], $POD: [job_over]}
  expired-job: {script: "job date 'ttlSecondsAfterFinished: 5,'; sleep 60", ask: {job/web: [ttl_expired]}}
  new-schedule: {script: cron date, ask: {cronjob/web: [first_run_not_due]}}
  schedule:
    script: cron date; sleep 90; OLD=$(first jobs); sleep 300
    ask: {cronjob/web: [schedule_followed], $(first jobs): [run_due], $OLD: [job_history_limit]}
  replaced-run: {script: "cron sleep 1d; spec cronjob 'concurrencyPolicy: Replace'; sleep 70; OLD=$(first jobs); sleep 70", ask: {$OLD: [run_replaced]}}
  forbidden-run: {script: "cron sleep 1d; spec cronjob 'concurrencyPolicy: Forbid'; sleep 150", ask: {cronjob/web: [run_postponed]}}
  suspended-schedule: {script: "cron date; spec cronjob 'suspend: true'", ask: {cronjob/web: [schedule_suspended]}}
  impossible-schedule: {script: "cron date; spec cronjob 'schedule: \"0 0 31 2 *\"'; sleep 90", ask: {cronjob/web: [schedule_invalid]}}

  # Garbage collection
  deleted-owner: {script: 'owned "{$(owner a)}"; kubectl delete configmap a', ask: {cm/part: [owner_gone]}}
  foreground:
    script: idle; POD=$(first pods); kubectl delete deployment web --cascade=foreground --wait=false; sleep 5
    ask: {deploy/web: [dependents_remain], $POD: [owner_waits]}
  owner-elsewhere: {script: 'owned "{$(owner a --namespace=keda)}"; sleep 5', ask: {cm/part: [owner_elsewhere]}}
  owner-of-other-name: {script: 'owned "{$(owner a | sed "s/name: a/name: b/")}"; sleep 5', ask: {cm/part: [owner_mismatch]}}
  owner-of-other-uid: {script: 'owned "{$(owner a)0}"; sleep 5', ask: {cm/part: [owner_uid_differs]}}
  second-owner: {script: 'owned "{$(owner a)}, {$(owner b)}"; kubectl delete configmap a', ask: {cm/part: [another_owner_remains]}}
  orphan: {script: 'owned "{$(owner a)}"; kubectl delete configmap a --cascade=orphan', ask: {cm/part: [orphaned]}}
  unknown-owner: {script: "owned '{apiVersion: v9, kind: A, name: a, uid: a}'; sleep 5", ask: {cm/part: [owner_kind_unknown]}}
  namespaced-owner:
    script: 'add "{apiVersion: v1, kind: Namespace, metadata: {name: a, ownerReferences: [{$(owner a)}]}}"; sleep 5'
    ask: {ns/a: [owner_is_namespaced]}
  terminating-namespace:
    script: "kubectl create namespace a; owned '' 'namespace: a, finalizers: [example.com/a],'; kubectl delete namespace a --wait=false; sleep 20"
    ask: {ns/a: [content_remains]}
  deleted-namespace:
    script: kubectl create namespace a; kubectl create configmap part -n a; kubectl delete namespace a
    ask: {cm/part a: [namespace_deleted]}

  # Volumes
  missing-claim: {script: mount, ask: {deploy/web: [claim_missing]}}
  claim-for-one-pod: {script: "class ebs.csi.aws.com; claim 'storageClassName: manual' ReadWriteOncePod; mount 'replicas: 2,'", ask: {deploy/web: [claim_taken]}}
  best-match: {script: "volume 1Gi; claim 'storageClassName: manual'", ask: {pvc/data: [bound_as_best_match]}}
  named-volume: {script: "volume 1Gi; claim 'storageClassName: manual, volumeName: disk'", ask: {pvc/data: [bound_by_name]}}
  reserved-volume: {script: "volume 1Gi 'claimRef: {namespace: default, name: data}'; claim 'storageClassName: manual'", ask: {pvc/data: [bound_as_reserved]}}
  provisioned: {script: claim; sleep 20, ask: {pvc/data: [bound_as_prepared], $(first pv): [provisioned]}}
  late-volume: {script: "claim 'storageClassName: manual'; sleep 1; volume 1Gi", ask: {pvc/data: [awaits_resync]}}
  small-volume: {script: "volume 1Mi; claim 'storageClassName: manual'; mount", ask: {deploy/web: [static_volumes_unfit, volume_mismatch]}}
  missing-class: {script: "claim 'storageClassName: fast'; mount", ask: {deploy/web: [class_missing]}}
  unused-claim: {script: "class ebs.csi.aws.com 'volumeBindingMode: WaitForFirstConsumer'; claim 'storageClassName: manual'", ask: {pvc/data: [awaits_consumer]}}
  bypassed-scheduler:
    script: "class ebs.csi.aws.com 'volumeBindingMode: WaitForFirstConsumer'; claim 'storageClassName: manual'; mount '' 'nodeName: n1'"
    ask: {deploy/web: [consumer_bypassed_scheduler]}
  no-class: {script: "claim 'storageClassName: \"\"'; mount", ask: {deploy/web: [claim_has_no_class]}}
  static-class: {script: "class kubernetes.io/no-provisioner; claim 'storageClassName: manual'; mount", ask: {deploy/web: [class_is_static]}}
  no-local-volume:
    script: "class kubernetes.io/no-provisioner 'volumeBindingMode: WaitForFirstConsumer'; volume 1Mi; claim 'storageClassName: manual'; mount"
    ask: {deploy/web: [class_is_static, volume_mismatch]}
  distant-volume:
    script: "volume 1Gi 'nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: zone, operator: In, values: [a]}]}]}}'; claim 'storageClassName: manual'; mount"
    ask: {deploy/web: [volume_elsewhere]}
  missing-driver:
    script: "class example.com/disk 'volumeBindingMode: WaitForFirstConsumer'; claim 'storageClassName: manual'; mount"
    ask: {deploy/web: [awaits_volumes, awaits_provisioner]}
  driver-never-answers:
    script: "class example.com/disk 'volumeBindingMode: WaitForFirstConsumer'; claim 'storageClassName: manual'; mount; sleep 570"
    ask: {deploy/web: [binding_failed]}
  refusing-driver: {script: "class ebs.csi.aws.com; claim 'storageClassName: manual' ReadWriteMany; mount", ask: {deploy/web: [provisioning_failed]}}
  missing-named-volume: {script: "claim 'volumeName: disk'; mount", ask: {deploy/web: [named_volume_missing]}}
  unfit-named-volume: {script: "volume 1Mi; claim 'storageClassName: manual, volumeName: disk'; mount", ask: {deploy/web: [named_volume_unfit]}}
  lost-volume:
    script: "volume 1Gi; claim 'storageClassName: manual'; kubectl delete pv disk --wait=false; kubectl patch pv disk -p 'metadata: {finalizers: null}'; sleep 20"
    ask: {pvc/data: [volume_lost]}
  multi-attach:
    script: "class ebs.csi.aws.com; claim 'storageClassName: manual'; mount 'replicas: 2,'"
    ask: {deploy/web: [attached_elsewhere]}
  used-storage:
    script: "volume 1Gi; claim 'storageClassName: manual'; mount; kubectl delete pvc/data pv/disk --wait=false"
    ask: {pvc/data: [claim_in_use], pv/disk: [volume_in_use]}
  used-attributes-class:
    script: |
      add '{apiVersion: storage.k8s.io/v1, kind: VolumeAttributesClass, metadata: {name: fast}, driverName: a, parameters: {a: b}}'
      claim 'volumeAttributesClassName: fast'; kubectl delete volumeattributesclass fast --wait=false
    ask: {volumeattributesclass/fast: [attributes_class_in_use]}
  deleted-claim: {script: claim; sleep 20; VOLUME=$(first pv); kubectl delete pvc data; sleep 30, ask: {$VOLUME: [volume_reclaimed]}}
  retained-volume: {script: "volume 1Gi; claim 'storageClassName: manual'; kubectl delete pvc data", ask: {pv/disk: [claim_gone, volume_retained]}}
  undeletable-volume:
    script: "volume 1Gi 'persistentVolumeReclaimPolicy: Delete'; claim 'storageClassName: manual'; kubectl delete pvc data; sleep 20"
    ask: {pv/disk: [reclaim_failed]}
  volume-without-driver:
    script: |
      volume 1Gi 'persistentVolumeReclaimPolicy: Delete'; kubectl annotate pv disk pv.kubernetes.io/provisioned-by=example.com/disk
      claim 'storageClassName: manual'; kubectl delete pvc data; sleep 20
    ask: {pv/disk: [awaits_deleter]}

  # Services and requests
  selector: {script: web; kubectl set selector service web app=wbe, ask: {svc/web: [selects_no_pod], deploy/web: [selects_no_pod]}}
  port-name: {script: "web; spec service 'ports: [{port: 80, targetPort: http}]'", ask: {svc/web: [port_name_unknown], deploy/web: [port_name_unknown]}}
  target-port:
    script: "web; spec service 'ports: [{port: 80, targetPort: 81}]'; ingress"
    ask: {svc/web: [port_closed], deploy/web: [port_closed], ingress/web: [port_closed]}
  no-selector: {script: "add '{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {ports: [{port: 80}]}}'", ask: {svc/web: [no_selector]}}
  service-port: {script: "web; client; kubectl exec client -- wget -T 2 web:81", ask: {svc/web: [service_lacks_port], pod/client: [service_lacks_port]}}
  short-name:
    script: "web; kubectl run client -n keda --image=busybox -- sleep 1d; sleep 15; kubectl exec -n keda client -- wget web"
    ask: {svc/web: [name_not_resolved]}
  lookup: {script: client; kubectl exec client -- nslookup web, ask: {pod/client: [name_not_resolved]}}
  headless:
    script: "web; kubectl expose deployment web --name=all --cluster-ip=None --port=81 --target-port=80; client; kubectl exec client -- wget all:81"
    ask: {svc/all: [headless_port]}
  stale-endpoint:
    cluster: {nodes: 1, start_delays: true, visitors: {url: "http://web"}}
    script: web --replicas=2; kubectl delete $(first pods) --now --wait=false
    ask: {svc/web: [endpoint_stale]}
  unready-endpoint:
    script: "kubectl create deployment web --image=nginx -- false; kubectl expose deployment web --port=80; spec service 'publishNotReadyAddresses: true'; sleep 30"
    ask: {svc/web: [no_container_runs]}
  ingress-policy:
    script: "web; client; policy; spec service 'ports: [{port: 80, targetPort: 81}]'"
    ask: {svc/web: [policy_drops, fails_behind_policy]}
  egress-policy: {script: "web; client; policy 'policyTypes: [Egress]'; kubectl exec client -- wget web", ask: {svc/web: [policy_drops_dns], pod/client: [policy_drops_dns]}}
  slow-server: {script: "web; nginx 'command: [sh, -c, \"sleep 99; nginx\"]'; sleep 30", ask: {svc/web: [server_starting]}}
  localhost:
    script: kubectl create deployment web --image=python:3.13 -- python -m http.server 80 --bind 127.0.0.1; kubectl expose deployment web --port=80; sleep 60
    ask: {svc/web: [listens_on_localhost], deploy/web: [listens_on_localhost]}
  failing-application:
    script: kubectl create deployment web --image=photo-shop:1.0; kubectl set env deployment/web ALBUMS_URL=http://albums; kubectl expose deployment web --port=8080; sleep 60
    ask: {svc/web: [server_error], deploy/web: [server_error]}
  sub-path: {script: "web; ingress web:80 shop", ask: {ingress/web: [page_error]}}
  hidden-index-page:
    script: |
      kubectl create configmap pages --from-literal=home.html=Hello
      workload Deployment '' 'volumes: [{name: a, configMap: {name: pages}}]' 'volumeMounts: [{name: a, mountPath: /usr/share/nginx/html}]'
      kubectl expose deployment web --port=80
    ask: {deploy/web: [page_error], svc/web: [page_error]}
  backend-port: {script: "web; ingress web:81", ask: {ingress/web: [error_response]}}
  no-dns: {script: web; kubectl scale deployment coredns -n kube-system --replicas=0; sleep 40, ask: {svc/web: [dns_unavailable]}}
  unused-address: {script: "client; kubectl exec client -- wget -T 2 10.96.9.9", ask: {pod/client: [request_stopped]}}
  other-hostname: {script: "web; gateway 'backendRefs: [{name: web, port: 80}]' 'hostname: b.example.com'", ask: {httproute/web: [gateway_rejects]}}
  missing-backend: {script: "gateway 'backendRefs: [{name: web, port: 80}]'", ask: {httproute/web: [gateway_cannot_resolve]}}

  # Autoscalers
  below-minimum: {script: web; hpa --min=2 --max=4; sleep 400, ask: {deploy/web: [hpa_scales, hpa_satisfied]}}
  stabilizing: {script: web --replicas=3; hpa --max=4; sleep 120, ask: {deploy/web: [hpa_holds]}}
  no-metrics-yet: {script: web; hpa --max=4; sleep 16, ask: {deploy/web: [hpa_awaits_metrics]}}
  no-requests: {script: web; kubectl autoscale deployment web --cpu=50% --max=4; sleep 90, ask: {deploy/web: [hpa_fails]}}
  zero-replicas: {script: web --replicas=0; hpa --max=4; sleep 30, ask: {deploy/web: [hpa_disabled]}}
  missing-target: {script: queue; keda; sleep 30, ask: {so/web: [scaler_rejected]}}
  missing-queue: {script: web; queue; keda; kubectl delete service redis; sleep 60, ask: {deploy/web: [trigger_fails]}}
  never-active: {script: web; queue; keda; sleep 60, ask: {deploy/web: [never_active, idle_at_zero], so/web: [never_active]}}
  activated: {script: web --replicas=0; queue; keda; push; sleep 60, ask: {deploy/web: [activated]}}
  cooling-down: {script: web; queue; push; keda; sleep 60; drain; sleep 60, ask: {deploy/web: [cooling_down]}}
  cooled-down: {script: web --replicas=4; queue; push; keda; sleep 60; drain; sleep 900, ask: {deploy/web: [deactivated], so/web: [deactivated]}}
  keda-minimum: {script: "web --replicas=0; queue; keda 'minReplicaCount: 2'; sleep 60", ask: {deploy/web: [below_minimum]}}
  activation-threshold: {script: "web --replicas=0; queue \"activationListLength: '3'\"; push; keda; sleep 60", ask: {deploy/web: [below_activation]}}
  keda-paused: {script: "web; queue; keda '' \"autoscaling.keda.sh/paused: 'true'\"; sleep 60", ask: {deploy/web: [scaling_paused]}}
  scale-in-paused: {script: "web; queue; keda '' \"autoscaling.keda.sh/paused-scale-in: 'true'\"; sleep 60", ask: {deploy/web: [direction_paused]}}
  no-work: {script: queue; jobs; sleep 60, ask: {scaledjob/web: [no_work]}}
  job-for-message: {script: queue; push; jobs; sleep 90, ask: {scaledjob/web: [enough_jobs], $(first jobs): [jobs_for_queue]}}
  last-jobs: {script: queue; push; jobs; sleep 60; drain; sleep 60, ask: {scaledjob/web: [jobs_finishing]}}

  # A copy of a real cluster
  exported-crash: {script: kubectl create deployment web --image=mysql:8.0; sleep 90, export: cat, ask: {deploy/web: [observed_crash]}}
  exported-repair: {script: kubectl create deployment web --image=mysql:8.0; sleep 90, export: cat, on_copy: kubectl set env deploy/web A=b, ask: {deploy/web: [repair_unknown]}}
  exported-pull: {script: kubectl create deployment web --image=nginx:99; sleep 90, export: cat, ask: {deploy/web: [observed_waiting]}}
  exported-probe: {script: "workload Deployment '' '' 'readinessProbe: {tcpSocket: {port: 81}}'; sleep 600", export: cat, ask: {deploy/web: [observed_unready]}}
  exported-failure: {script: kubectl run web --image=busybox --restart=Never -- false; sleep 30, export: cat, ask: {pod/web: [observed_failure]}}
  exported-deletion: {script: client, then: kubectl delete pod client --wait=false; sleep 200; kubectl run later --image=nginx; sleep 20, export: "sed s/Unknown/True/", ask: {pod/client: [observed_terminating]}}
  exported-wait: {script: "workload Deployment '' 'nodeSelector: {a: b}'", export: "sed 's/^\\( *\\)a: b$/\\1kubernetes.io\\/os: linux/'", ask: {deploy/web: [observed_unschedulable]}}
  exported-autoscaler: {script: web; hpa --max=4; sleep 90, export: cat, ask: {deploy/web: [metrics_not_exported]}}

# The codes without a case, by why they have none.
exempt:
  A client's own request, whose response says it. `explain` takes that response, which test_dispatch.py tests:
    [request_rejected, request_forbidden, escalation_refused, kind_unknown]
  What a learner has done to the simulator, and no decision of the cluster:
    [metric_set, metric_unset, messages_delivered, etcd_restored]
  About etcd, and not an object of an application. ../reasons/test_links.py has the first two:
    [no_quorum, etcd_full, member_change_refused, member_changed]
  A consequence of another reason, which `explain` gives instead:
    [volume_not_attached, restart_delayed, heartbeat_missed, node_not_ready, hpa_in_control, nothing_to_scale]
  The last step of a deletion that has another cause:
    [never_scheduled, dependents_orphaned, dependents_gone, namespace_empty]
  Only a race leads to it, which a script cannot arrange:
    [new_pods_complete, run_missed]

# The ends of a request that have no code of their own. The default is a request from outside, through the Ingress `web`.
requests:
  allow-list: {script: web; ingress; annotate allowlist-source-range=10.0.0.0/8, end: 403}
  allow-list-before-an-unknown-program:
    script: kubectl create deployment web --image=example.com/web:1; kubectl expose deployment web --port=80; ingress; annotate denylist-source-range=0.0.0.0/0
    end: 403
  allow-list-beside-a-warning:
    script: web; ingress; annotate allowlist-source-range=10.0.0.0/8; kubectl create ingress twin --class=nginx --rule='a.example.com/*=web:80'
    end: 403
  invalid-allow-list: {script: web; ingress; annotate allowlist-source-range=office, end: 503}
  basic-auth: {script: "web; ingress; kubectl create secret generic a --from-literal=auth=a:b; annotate auth-type=basic; annotate auth-secret=a", end: 401}
  missing-auth-secret: {script: web; ingress; annotate auth-type=basic; annotate auth-secret=a, end: 503}
  external-auth: {script: "web; ingress; annotate auth-url=https://login.example.com/", end: 401}
  short-auth-name: {script: "web; ingress; annotate auth-url=http://web/", end: 500}
  failing-auth: {script: "web; ingress; annotate auth-url=http://web.default.svc.cluster.local:81/", end: 500}
  unknown-auth-program:
    script: |
      web; ingress; kubectl create deployment login --image=example.com/login:1; kubectl expose deployment login --port=80; sleep 30
      annotate auth-url=http://login.default.svc.cluster.local/
    end: reached
  https-redirect: {script: web; ingress; annotate force-ssl-redirect=true, end: 308}
  permanent-redirect: {script: "web; ingress; annotate permanent-redirect=https://example.org", end: 301}
  app-root: {script: web; ingress; annotate app-root=/shop, end: 302}
  udp-backend: {script: "web; kubectl expose deployment web --name=udp --port=80 --protocol=UDP; ingress udp:80", end: 503}
  dangling-alias: {script: kubectl create service externalname web --external-name=a.default.svc.cluster.local; ingress, end: 503}
  own-controller:
    script: kubectl create service externalname web --external-name=ingress-nginx-controller.ingress-nginx.svc.cluster.local; ingress
    end: 502
  gateway-redirect:
    script: "gateway 'filters: [{type: RequestRedirect, requestRedirect: {scheme: https}}]'"
    ask: httproute/web
    end: 302
  gateway-without-backend: {script: gateway, ask: httproute/web, end: 500}
  node-without-endpoint:
    script: "workload Deployment '' 'nodeName: n2'; kubectl expose deployment web --port=80 --type=NodePort; spec service 'externalTrafficPolicy: Local'"
    url: "http://$(kubectl get node n1 -o 'jsonpath={.status.addresses[0].address}'):$(kubectl get svc web -o 'jsonpath={.spec.ports[0].nodePort}')"
    ask: svc/web
    end: timed out
  client-without-local-endpoint:
    script: |
      workload Deployment '' 'nodeName: n2'; kubectl expose deployment web --port=80; spec service 'internalTrafficPolicy: Local'
      kubectl cordon n2; client
    from: client
    url: http://web
    ask: svc/web
    end: timed out
  balancer-source-range:
    script: |
      web; spec service 'type: LoadBalancer, loadBalancerSourceRanges: [10.0.0.0/8]'
      kubectl patch service web --subresource=status -p 'status: {loadBalancer: {ingress: [{ip: 203.0.113.7}]}}'
    url: http://203.0.113.7
    ask: svc/web
    end: timed out
