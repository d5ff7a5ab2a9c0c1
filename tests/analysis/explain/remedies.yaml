# A case provokes the entry of words.yaml with its name, and asks about `ask`, which is deploy/web unless it is given.
# `cure` does what the remedy says. Without one, the test runs the kubectl command that the remedy quotes.
# `script` can use the functions of every_reason.yaml, and `like` takes the script of one of its cases.

functions: |
  run() { workload Deployment '' "$2" "$1"; }
  box() { add "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {selector: {matchLabels: {app: web}},
    template: {metadata: {labels: {app: web}}, spec: {containers: [{name: box, image: busybox, $1}], $2}}}}"; sleep 30; }
  fix() { pods "containers: [{name: box, $1}]"; }
  route() { add "{apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: web}, spec: {rules: [{backendRefs: [{name: web, port: 80}]}], $1}}"; }
  disk() { class ebs.csi.aws.com; claim 'storageClassName: manual'; }

cases:
  annotation_needs_rules:
    ask: ingress/web
    script: |
      kubectl create deployment web --image=nginx; kubectl expose deployment web --port=80; sleep 30
      kubectl create ingress web --class=nginx --default-backend=web:80 --annotation=nginx.ingress.kubernetes.io/rewrite-target=/
    cure: kubectl delete ingress web; kubectl create ingress web --class=nginx --rule='/*=web:80' --annotation=nginx.ingress.kubernetes.io/rewrite-target=/
  finalizers_remain: {like: finalizer}
  namespace_not_covered:
    like: other-namespace
    ask: sa/default
    cure: kubectl create clusterrole reader --verb=list --resource=pods; kubectl create clusterrolebinding reader --clusterrole=reader --serviceaccount=default:default
  node_tainted:
    script: "kubectl taint nodes --all team=a:NoSchedule; run '' 'tolerations: [{key: other, operator: Exists}]'"
    cure: "pods 'tolerations: [{key: team, operator: Exists}]'"
  rejected_by_kubelet:
    like: rejected-pod
    ask: pod/web
    cure: "kubectl delete pod web; add '{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {nodeName: n1, containers: [{name: a, image: nginx}]}}'"
  rejection_postponed: {like: rejected-replica, cure: "pods 'nodeSelector: null'; sleep 30; kubectl delete pods --field-selector=status.phase=Failed"}
  init_is_server: {like: server-as-init, cure: "pods 'initContainers: [{name: a, restartPolicy: Always}]'"}
  search_domains_fail:
    like: short-lookup
    cure: "pods 'initContainers: [{name: a, command: [sh, -c, \"until nslookup web.default.svc.cluster.local; do sleep 4; done\"]}]'"
  container_outlives_task:
    like: sidecar-in-job
    ask: job/web
    cure: "kubectl delete job web; job date '' '], initContainers: [{name: proxy, image: nginx, restartPolicy: Always}'"
  container_finished: {like: no-command, cure: "pods 'containers: [{name: ubuntu, command: [sleep, 1d]}]'"}
  rollout_paused: {like: paused, cure: kubectl rollout resume deployment web}
  ordinal_blocks_update: {like: stuck-update, ask: sts/web}
  ordinal_lacks_claim:
    script: |
      workload StatefulSet; kubectl delete sts web --cascade=orphan
      workload StatefulSet 'updateStrategy: {type: OnDelete}, volumeClaimTemplates: [{metadata: {name: data},
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}],' '' 'volumeMounts: [{name: data, mountPath: /a}]'
    ask: sts/web
  job_suspended: {script: "job date 'suspend: true,'", ask: job/web, cure: "spec job 'suspend: false'"}
  job_failed:
    script: "job 'wget -qO- api' 'backoffLimit: 0,'; sleep 30; kubectl run api --image=nginx --port=80 --expose; sleep 30"
    ask: job/web
    cure: "kubectl delete job web; job 'wget -qO- api' 'backoffLimit: 0,'"
  schedule_suspended: {like: suspended-schedule, ask: cronjob/web, cure: "spec cronjob 'suspend: false'; sleep 100"}
  budget_exhausted:
    script: web; kubectl create pdb web --selector=app=web --min-available=1
    ask: pdb/web
    cure: kubectl scale deployment web --replicas=2
  budget_selects_no_pod:
    script: web; kubectl create pdb web --selector=app=wbe --max-unavailable=1
    ask: pdb/web
    cure: "spec pdb 'selector: {matchLabels: {app: web}}'"
  consumer_bypassed_scheduler: {like: bypassed-scheduler, cure: "pods 'nodeName: null, nodeSelector: {kubernetes.io/hostname: n1}'"}
  volume_lost: {like: lost-volume, ask: pvc/data, cure: volume 1Gi}
  volume_retained: {like: retained-volume, ask: pv/disk, cure: "kubectl patch pv disk -p 'spec: {claimRef: null}'"}
  port_name_unknown: {like: port-name, ask: svc/web, cure: "nginx 'ports: [{name: http, containerPort: 80}]'"}
  no_selector:
    script: "web; spec service 'selector: null'; kubectl delete endpoints web; kubectl delete endpointslices -l kubernetes.io/service-name=web"
    ask: svc/web
    cure: kubectl set selector service web app=web
  listens_on_localhost:
    script: kubectl create deployment web --image=python:3.13 -- python -m http.server 80 --bind 127.0.0.1; kubectl expose deployment web --port=80; sleep 40
    ask: svc/web
    cure: "pods 'containers: [{name: python, command: [python, -m, http.server, \"80\", --bind, 0.0.0.0]}]'"
  hpa_fails:
    script: web; kubectl autoscale deployment web --cpu=50% --max=3; sleep 90
    ask: hpa/web
    cure: kubectl set resources deployment web --requests=cpu=100m; sleep 90
  scaling_paused:
    script: "web; queue; push; keda '' \"autoscaling.keda.sh/paused: 'true'\"; sleep 60"
    ask: so/web
    cure: kubectl annotate so web autoscaling.keda.sh/paused-
  cordoned: {script: kubectl cordon n2, ask: node/n2}
  binding_lacks_role: {like: missing-role, ask: rolebinding/reader, cure: kubectl create role view --verb=list --resource=pods}
  binding_is_empty:
    script: kubectl create rolebinding reader --clusterrole=view
    ask: rolebinding/reader
    cure: "kubectl patch rolebinding reader -p 'subjects: [{kind: User, name: ann}]'"
  governing_service_missing:
    script: "workload StatefulSet 'serviceName: web,'"
    ask: sts/web
    cure: kubectl create service clusterip web --clusterip=None --tcp=80
  ingress_has_no_class:
    script: "web; kubectl annotate ingressclass nginx ingressclass.kubernetes.io/is-default-class-; kubectl create ingress web --rule='a.example.com/*=web:80'"
    ask: ingress/web
    cure: "spec ingress 'ingressClassName: nginx'"
  ingress_class_missing: {script: "web; ingress; spec ingress 'ingressClassName: other'", ask: ingress/web, cure: "spec ingress 'ingressClassName: nginx'"}
  backend_missing: {script: web; ingress api:80, ask: ingress/web, cure: kubectl expose deployment web --name=api --port=80}
  certificate_missing:
    script: "web; ingress; spec ingress 'tls: [{hosts: [a.example.com], secretName: tls}]'"
    ask: ingress/web
    cure: kubectl create secret generic tls --type=kubernetes.io/tls --from-literal=tls.crt=a --from-literal=tls.key=b
  gateway_class_unserved:
    script: "gateway; kubectl patch gateway main --type=merge -p 'spec: {gatewayClassName: other}'"
    ask: gateway/main
    cure: gateway
  gateway_controller_down:
    script: gateway; kubectl scale deployments --all -n gateway-system --replicas=0; sleep 60
    ask: gateway/main
    cure: kubectl scale deployments --all -n gateway-system --replicas=1
  route_has_no_parent: {script: web; gateway; route, ask: httproute/web, cure: &attached "route 'parentRefs: [{name: main}]'"}
  parent_not_simulated: {script: "web; gateway; route 'parentRefs: [{group: \"\", kind: Service, name: web}]'", ask: httproute/web, cure: *attached}
  parent_missing: {script: "web; gateway; route 'parentRefs: [{name: other}]'", ask: httproute/web, cure: *attached}
  source_has_other_keys:
    script: "kubectl create configmap a --from-literal=b=c; run 'env: [{name: A, valueFrom: {configMapKeyRef: {name: a, key: A}}}]'"
    cure: "nginx 'env: [{name: A, valueFrom: {configMapKeyRef: {key: b}}}]'"
  old_pods_in_the_way:
    script: "run 'ports: [{containerPort: 80, hostPort: 81}]' 'nodeSelector: {kubernetes.io/hostname: n2}'; kubectl rollout restart deployment web; sleep 30"
    cure: "spec deployment 'strategy: {rollingUpdate: {maxUnavailable: 1}}'"
  old_pod_keeps_disk:
    script: disk; mount; kubectl rollout restart deployment web; sleep 60
    cure: "spec deployment 'strategy: {$retainKeys: [type], type: Recreate}'"
  replicas_share_disk: {like: multi-attach, cure: kubectl scale deployment web --replicas=1}
  secret_ends_with_newline:
    script: 'add "{apiVersion: v1, kind: Secret, metadata: {name: web}, data: {a: $(echo hello | base64)}}"'
    ask: secret/web
    cure: 'kubectl patch secret web -p "data: {a: $(echo -n hello | base64)}"'
  replicas_reset: {script: "workload Deployment 'replicas: 1,'; hpa --max=3; sleep 120", cure: workload Deployment}
  chown_refused:
    script: "box 'command: [sh, -c, \"chown 5 /a && sleep 1d\"], volumeMounts: [{name: a, mountPath: /a}]' 'securityContext: {runAsUser: 7}, volumes: [{name: a, emptyDir: {}}]'"
    cure: "pods 'securityContext: {fsGroup: 5}, containers: [{name: box, command: [sh, -c, \"touch /a/b && sleep 1d\"]}]'"
  lost_and_found:
    script: |
      disk; workload Deployment 'strategy: {type: Recreate},' 'volumes: [{name: a, persistentVolumeClaim: {claimName: data}}]' 'volumeMounts: [{name: a, mountPath: /var/lib/mysql}]'
      kubectl set env deployment/web MYSQL_ROOT_PASSWORD=a; kubectl set image deployment/web '*=mysql:5.7'; sleep 120
    cure: >-
      kubectl patch deployment web --type=json -p '[{"op": "add", "path": "/spec/template/spec/containers/0/volumeMounts/0/subPath", "value": "db"}]'
  program_has_spaces: {script: "box 'command: [sleep 1d]'", cure: "fix 'command: [sleep, 1d]'"}
  argument_has_spaces: {script: "box 'command: [tail, -f, /etc/hostname /etc/hosts]'", cure: "fix 'command: [tail, -f, /etc/hostname, /etc/hosts]'"}
  nslookup_searches:
    script: "kubectl create service clusterip db --tcp=80; box 'command: [sleep, 1d], readinessProbe: {exec: {command: [nslookup, db]}}'"
    cure: "fix 'readinessProbe: {exec: {command: [nslookup, db.default.svc.cluster.local]}}'"
  directory_on_file:
    script: "kubectl create configmap a --from-literal=page=b; run 'volumeMounts: [{name: a, mountPath: /usr/share/nginx/html/index.html}]' 'volumes: [{name: a, configMap: {name: a}}]'"
    cure: "nginx 'volumeMounts: [{mountPath: /usr/share/nginx/html/index.html, subPath: page}]'"
  variable_unexpanded:
    script: "run 'env: [{name: A, value: /etc/hosts}], readinessProbe: {exec: {command: [cat, $A]}}'"
    cure: "nginx 'readinessProbe: {exec: {command: [sh, -c, cat $A]}}'"
  service_link:
    script: "kubectl create service clusterip db --tcp=80; box 'command: [sh, -c, \"test -z $DB_PORT && exec sleep 1d; echo invalid port $DB_PORT; exit 1\"]'"
    cure: "pods 'enableServiceLinks: false'"
  probe_has_host:
    script: "run 'readinessProbe: {httpGet: {host: 127.0.0.1, port: 80}}'"
    cure: "nginx 'readinessProbe: {httpGet: {host: null}}'"
  default_account_forbidden:
    script: kubectl create deployment web --image=bitnami/kubectl -- sh -c 'kubectl get pods && sleep 1d'; sleep 40
    cure: "kubectl create sa a; kubectl create rolebinding a --clusterrole=view --serviceaccount=default:a; pods 'serviceAccountName: a'"
  mounted_not_executable:
    script: "kubectl create configmap a --from-literal=b=$'#!/bin/sh\\nsleep 1d'; box 'command: [/a/b], volumeMounts: [{name: a, mountPath: /a}]' 'volumes: [{name: a, configMap: {name: a}}]'"
    cure: "pods 'volumes: [{name: a, configMap: {defaultMode: 493}}]'"
  not_accessible:
    script: |
      kubectl create secret generic a --from-literal=b=c
      box 'command: [sh, -c, "cat /a/b && sleep 1d"], securityContext: {runAsUser: 7}, volumeMounts: [{name: a, mountPath: /a}]' 'volumes: [{name: a, secret: {secretName: a, defaultMode: 256}}]'
    cure: "pods 'securityContext: {fsGroup: 7}'"
  volume_has_other_owner:
    script: "box 'command: [sh, -c, \"touch /a/b && sleep 1d\"], securityContext: {runAsUser: 7}, volumeMounts: [{name: a, mountPath: /a}]' 'volumes: [{name: a, hostPath: {path: /mnt/a, type: DirectoryOrCreate}}]'"
    cure: "pods 'initContainers: [{name: owner, image: busybox, command: [chown, \"7\", /a], volumeMounts: [{name: a, mountPath: /a}]}]'"

# The remedies without a case, by why they have none.
exempt:
  Only the real cluster can show the result: [observed_crash, repair_unknown]
  It states a consequence, and names no change: [quota_used_up, no_load_balancer]
  It is about a program that is not simulated: [target_port_not_exposed]
  It needs a newly built image, which would make this test slow: [install_refused, not_executable, not_executable_by_user]
  It needs a full etcd, or a driver with a size limit, which the Sandbox lacks: [etcd_full, expansion_infeasible]
