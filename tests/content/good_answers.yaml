# The case of each question, by its ID. It begins with the start of the question's lesson, unless its first step names
# another `lesson` or a `cluster`. A step's output must match `prints`, and must not match `lacks`. Without `prints`, it must succeed.

concepts/first-application:
- run: |
    kubectl create deployment web --image=photo-shop:1.0 --replicas=4
    kubectl scale deployment web --replicas=6; kubectl scale deployment web --replicas=6
    sleep 20; kubectl get pods -o name | wc -l
  prints: '\n6\n'
- {run: kubectl delete pods -l app=web > /dev/null; sleep 20; kubectl get deployment web, prints: 6/6}

concepts/pods-and-manifests:
- run: |
    kubectl create deployment both --image=photo-shop:1.0 --image=redis:8.0 --replicas=3
    sleep 30; kubectl get pods
  prints: (2/2 +Running.*){3}

concepts/inspecting-pods:
- {run: kubectl logs web, prints: waiting to start}
- {run: kubectl describe pod web, prints: Failed to pull image}
- {run: kubectl set image pod/web photo-shop=photo-shop:1.0; sleep 60; kubectl logs web, prints: PORT}

concepts/labels-and-selectors:
- {run: kubectl get pod test --show-labels, prints: 'app=web,env=test'}
- {run: &endpoints kubectl get endpointslices -l kubernetes.io/service-name=web -o yaml, prints: 'name: test\b'}
- run: kubectl label pods -l 'app=web,!env' env=prod; kubectl set selector service web app=web,env=prod; sleep 5
- {run: *endpoints, prints: 'name: web-', lacks: 'name: test\b'}
- run: kubectl set selector service web app=web; kubectl label pod test app-; sleep 5
- {run: *endpoints, prints: 'name: web-', lacks: 'name: test\b'}

concepts/namespaces:
- run: |
    kubectl create namespace billing
    kubectl create deployment api -n billing --image=photo-shop:1.0
    kubectl create service clusterip api --tcp=80:8080 --dry-run=client -o yaml > api.yaml
    kubectl apply -f api.yaml; sleep 20; kubectl get services -A
  prints: default +api
- {run: kubectl describe service api, lacks: '\d:8080'}
- {run: kubectl apply -n billing -f api.yaml; sleep 5; kubectl describe service api -n billing, prints: '\d:8080'}

concepts/cluster-architecture:
- lesson: etcd/what-etcd-stores
  run: |
    mv /etc/kubernetes/manifests/kube-controller-manager.yaml /root/; sleep 30
    kubectl create deployment many --image=photo-shop:1.0; kubectl run single --image=photo-shop:1.0; sleep 30
- {run: kubectl get pods, prints: single +1/1, lacks: many}
- {run: mv /root/kube-controller-manager.yaml /etc/kubernetes/manifests/; sleep 90; kubectl get deployment many, prints: 1/1}

concepts/deployments:
- {run: kubectl run bare --image=busybox:1.37 -- sleep 20; sleep 35; kubectl get pod bare, prints: 'Running +1 '}
- run: kubectl create deployment many --image=photo-shop:1.0; sleep 10; lost=$(kubectl get pods -l app=many -o name)
- run: kubectl delete $lost pod/bare; sleep 20
- {run: kubectl get pods, prints: 'many-\S+ +1/1 +Running +0', lacks: bare}
- {run: kubectl get $lost, prints: NotFound}

concepts/services:
- run: |
    kubectl expose deployment web --port=80 --target-port=8080
    kubectl set env deployment/web PORT=9000
    kubectl patch deployment web --type=json -p '[{"op": "add", "path": "/spec/template/spec/containers/0/ports", "value": [{"containerPort": 9000}]}]'
    sleep 60; kubectl describe service web
  prints: '\d:8080'
- {run: &client-calls kubectl exec client -- curl -sS http://web, prints: \(7\)}
- run: |
    kubectl patch service web -p '{"spec": {"ports": [{"port": 80, "targetPort": 9000}]}}'; sleep 5
- run: *client-calls

concepts/requests-and-limits:
- run: |
    kubectl set resources deployment web --requests=cpu=800m; sleep 60
    kubectl scale deployment web --replicas=5; sleep 20; kubectl events --types=Warning
  prints: Insufficient cpu
- {run: kubectl set resources deployment web --requests=cpu=100m; sleep 90; kubectl get deployment web, prints: 5/5 +5}

concepts/probes:
- run: |
    for probe in readiness liveness; do
      kubectl run $probe --image=busybox:1.37 --overrides='{"spec": {"terminationGracePeriodSeconds": 1, "containers": [{"name": "app", "image": "busybox:1.37",
        "command": ["sleep", "infinity"], "'$probe'Probe": {"exec": {"command": ["test", "!", "-f", "/tmp/stuck"]}}}]}}'
    done
    sleep 20; kubectl exec readiness -- touch /tmp/stuck; kubectl exec liveness -- touch /tmp/stuck
    sleep 120; kubectl get pods readiness liveness
  prints: 'readiness +0/1 +Running +0 .*liveness +1/1 +Running +1 '
- {run: kubectl exec readiness -- rm /tmp/stuck; sleep 20; kubectl get pod readiness, prints: '1/1 +Running +0 '}

concepts/rolling-updates:
- run: |
    kubectl patch deployment web -p '{"spec": {"replicas": 10, "strategy": {"type": "RollingUpdate", "rollingUpdate": {"maxSurge": 0, "maxUnavailable": 2}}}}'
    sleep 30; kubectl set image deployment/web photo-shop=photo-shop:2.1; sleep 700; kubectl get deployment web
  prints: '8/10 +2 '
- {run: kubectl rollout undo deployment/web; sleep 60; kubectl get deployment web, prints: 10/10}

concepts/graceful-shutdown:
- cluster: {nodes: 1, images: {slow: {ignores_sigterm: true}}}
  run: |
    for grace in 30 45; do
      kubectl run grace-$grace --image=slow --overrides='{"spec": {"terminationGracePeriodSeconds": '$grace',
        "containers": [{"name": "app", "image": "slow", "lifecycle": {"preStop": {"sleep": {"seconds": 15}}}}]}}'
    done
    sleep 10; kubectl delete pods grace-30 grace-45 --wait=false; sleep 28
- {run: kubectl get pods, prints: grace-30.*grace-45}
- {run: sleep 12; kubectl get pods, prints: grace-45, lacks: grace-30}

concepts/traffic-from-outside:
- run: |
    kubectl create service clusterip cart --tcp=80:8080
    kubectl create ingress shop --class=nginx --rule=shop.example/help=web:80 --rule=shop.example/cart=cart:80; sleep 60
- {run: curl -si http://shop.example/help/returns, prints: 404 Not Found.*nginx}
- {run: curl -si http://shop.example/cart, prints: 503 Service.*nginx}
- run: |
    kubectl patch ingress shop --type=json -p '[{"op": "replace", "path": "/spec/rules/0/http/paths/0/pathType", "value": "Prefix"}]'
    sleep 10; curl -sS http://shop.example/help/returns
  lacks: nginx

concepts/configmaps-and-secrets:
- run: |
    kubectl create configmap settings --from-literal=ADDRESS=right
    kubectl set env deployment/web --from=configmap/settings; sleep 60
    kubectl patch configmap settings -p '{"data": {"ADDRESS": "wrong"}}'; sleep 120
    kubectl delete $(kubectl get pods -o name | head -n 1); sleep 20
- run: &addresses for pod in $(kubectl get pods -o name); do kubectl exec $pod -- printenv ADDRESS; done | sort
  prints: ^right\nwrong\n$
- run: kubectl rollout restart deployment/web; sleep 60
- {run: *addresses, prints: ^wrong\nwrong\n$}

concepts/finding-a-fault:
- run: |
    kubectl patch service web -p '{"spec": {"ports": [{"port": 80, "targetPort": 8080}]}}'
    kubectl patch ingress shop --type=json -p '[{"op": "replace", "path": "/spec/rules/0/host", "value": "shpo.example"}]'
    sleep 10; kubectl exec visitor -- curl -sS http://web
- {run: kubectl events --types=Warning, prints: No events}
- {run: kubectl rollout restart deployment/web; sleep 60; curl -sSi http://shop.example, prints: 404 Not Found|Could not resolve}

releasing/helm:
- run: |
    helm repo add course https://charts.k8scourse.example
    echo 'replicaCount: 3' > values.yaml
    helm install shop course/website --version 1.0.0 -f values.yaml --wait
    helm upgrade shop course/website --set message=Sale --wait
- {run: &release helm list; kubectl get deployment shop-website, prints: 1/1, lacks: website-1\.0\.0}
- run: helm rollback shop --wait
- {run: *release, prints: website-1\.0\.0.*3/3}

annotations/writing-annotations:
- {run: kubectl annotate deployment web team=a dashboard=https://example.com/web; kubectl get deployments -l team=a, prints: No resources}
- {run: kubectl label deployment web team=a; kubectl get deployments -l team=a -o name, prints: 'labeled\ndeployment.apps/web'}
- {run: kubectl label deployment web dashboard=https://example.com/web, prints: invalid}

annotations/deployments:
- run: cause() { kubectl annotate deployment web --overwrite kubernetes.io/change-cause="$1"; sleep 30; }
- run: kubectl set env deployment/web LOGO=new; cause "New logo"
- run: cause "Version 2"; kubectl set image deployment/web photo-shop=photo-shop:2.0; sleep 60; kubectl rollout restart deployment/web; sleep 60
- {run: kubectl rollout history deployment/web, prints: '4 +Version 2\s+5 +Version 2\s+6 +Version 2'}

annotations/configuring-tools:
- run: kubectl annotate ingress preview nginx.ingress.kubernetes.io/allowed-source-range=198.51.100.0/24; sleep 10
- {run: &outside-the-range curl -si http://preview.example, prints: 200 OK}
- run: kubectl annotate ingress preview nginx.ingress.kubernetes.io/allowlist-source-range=198.51.100.0/24; sleep 10
- {run: *outside-the-range, prints: 403 Forbidden}

taints/adding-taints:
- cluster: {nodes: [{name: large}, {name: small, allocatable: {cpu: 1}}]}
  run: |
    kubectl create deployment other --image=photo-shop:1.0; kubectl set resources deployment other --requests=cpu=2; sleep 30
    kubectl taint node large reserved=yes:NoSchedule; sleep 600; kubectl get pods -o wide
  prints: Running.*large
- {run: kubectl set image deployment/other photo-shop=photo-shop:2.0; sleep 30; kubectl get pods, prints: Pending}

taints/dedicated-nodes:
- run: |
    selector='"nodeSelector": {"kubernetes.io/hostname": "print-1"}'
    toleration='"tolerations": [{"key": "dedicated", "value": "printing", "effect": "NoSchedule"}]'
    kubectl run selects --image=redis:8.0 --overrides="{\"spec\": {$selector}}"
    kubectl run both --image=redis:8.0 --overrides="{\"spec\": {$selector, $toleration}}"
    kubectl scale deployment worker --replicas=6; sleep 20
- {run: kubectl get pod selects, prints: Pending}
- {run: kubectl get pods -l app=worker -o wide, prints: cpu-1}
- {run: kubectl get pod both -o wide, prints: Running.*print-1}

taints/node-failures:
- run: |
    kubectl patch deployment web -p '{"spec": {"template": {"spec": {"tolerations":
      [{"key": "node.kubernetes.io/unreachable", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 20}]}}}}'
    sleep 60; power-off $(kubectl get pods -o jsonpath='{.items[0].spec.nodeName}')
- {run: sleep 55; kubectl get pods -o name | wc -l, prints: ^1\n}
- {run: sleep 45; kubectl get pods, prints: Terminating}
- run: |
    kubectl scale deployment web --replicas=2; sleep 30
    power-off $(kubectl get pods -o wide | grep Running | head -n 1 | awk '{print $7}'); sleep 60; kubectl get deployment web
  prints: 1/2

storage/volumes-and-claims:
- run: |
    kubectl create deployment app --image=busybox:1.37 -- sleep 100
    kubectl patch deployment app -p '{"spec": {"template": {"spec": {"volumes": [{"name": "data", "emptyDir": {}}],
      "containers": [{"name": "busybox", "volumeMounts": [{"name": "data", "mountPath": "/data"}]}]}}}}'
    sleep 60; kubectl exec deployment/app -- touch /data/upload; sleep 70; kubectl get pods -l app=app
  prints: 'Running +1 '
- {run: kubectl exec deployment/app -- ls /data, prints: upload}
- {run: kubectl rollout restart deployment/app; sleep 60; kubectl exec deployment/app -- ls /data, lacks: upload}
- {run: kubectl exec deployment/albums -- ls /data, prints: alps}

storage/dynamic-provisioning:
- {run: kubectl get pods -l app=redis; kubectl events --for pvc/orders, prints: 'Pending.*"fast-storage" not found'}
- run: |
    echo '{"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": "fast-storage"}, "provisioner": "ebs.csi.aws.com"}' | kubectl apply -f -
    sleep 60; kubectl get pods -l app=redis
  prints: 1/1

storage/reclaim-policy:
- run: |
    echo 'reclaimPolicy: Retain' >> standard.yaml; kubectl replace --force -f standard.yaml; sleep 10; kubectl get storageclass,pv
  prints: Retain.*Delete +Bound
- run: |
    kubectl patch $(kubectl get pv -o name) -p '{"spec": {"persistentVolumeReclaimPolicy": "Retain"}}'
    kubectl delete -f albums.yaml -f pictures.yaml; sleep 10; kubectl get pv
  prints: Released

storage/access-modes:
- {run: kubectl scale deployment albums --replicas=3; sleep 60; kubectl get deployment albums; kubectl events, prints: 2/3.*Multi-Attach}
- {run: sed -i s/ReadWriteOnce/ReadWriteMany/ pictures.yaml; kubectl apply -f pictures.yaml, prints: immutable}
- {run: kubectl replace --force -f albums.yaml -f pictures.yaml; sleep 30; kubectl get pvc, prints: Pending}
- run: |
    sed -i 's/^spec:/spec:\n  storageClassName: shared/' pictures.yaml; kubectl replace --force -f albums.yaml -f pictures.yaml
    kubectl scale deployment albums --replicas=3; sleep 60; kubectl get deployment albums
  prints: 3/3

storage/statefulsets:
- run: |
    kubectl apply -f - <<EOF
    {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {selector: {matchLabels: {app: db}},
     volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}],
     template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "nginx:1.27", volumeMounts: [{name: data, mountPath: /data}]}]}}}}
    EOF
    kubectl create service clusterip db --tcp=80; sleep 30; kubectl exec db-0 -- touch /data/first
    kubectl scale statefulset db --replicas=3; sleep 60; kubectl exec db-1 -- touch /data/second
- {run: kubectl describe service db, prints: '(\d:80\b.*){3}'}
- {run: kubectl exec db-1 -- ls /data, prints: second, lacks: first}
- {run: kubectl scale statefulset db --replicas=1; sleep 60; kubectl exec db-0 -- ls /data, prints: first, lacks: second}
- {run: kubectl scale statefulset db --replicas=2; sleep 60; kubectl exec db-1 -- ls /data, prints: second}

network-policies/restricting-ingress:
- run: &allow-to-albums |
    allow() {
      kubectl apply -f - <<EOF
    {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: $1}, spec: {podSelector: {matchLabels: {app: albums}}, ingress: [$2]}}
    EOF
    }
- run: &web-calls kubectl exec deployment/web -- nc -zv -w 2 albums 80
- run: "allow blog '{from: [{podSelector: {matchLabels: {app: blog}}}]}'"
- {run: *web-calls, prints: timed out}
- run: &allow-web "allow web '{from: [{podSelector: {matchLabels: {app: web}}}], ports: [{port: 8080}]}'"
- run: *web-calls

network-policies/default-deny:
- run: *allow-to-albums
- run: *allow-web
- run: |
    kubectl apply -f - <<EOF
    {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, spec: {podSelector: {}, policyTypes: [Ingress]}}
    EOF
- {run: &unmentioned kubectl exec blog -- curl -sS -m 2 http://web/readyz, prints: Timeout}
- run: kubectl delete networkpolicy deny
- {run: kubectl exec blog -- curl -sS -m 2 http://albums/readyz, prints: Timeout}
- run: *unmentioned

network-policies/restricting-egress:
- run: *allow-to-albums
- run: |
    let_out() {
      kubectl apply -f - <<EOF
    {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: $1},
     spec: {podSelector: {matchLabels: {app: web}}, policyTypes: [Egress], egress: [$2]}}
    EOF
    }
    let_out albums '{to: [{podSelector: {matchLabels: {app: albums}}}]}'
    kubectl exec deployment/web -- nc -zv -w 2 $(kubectl get pods -l app=albums -o jsonpath='{.items[0].status.podIP}') 8080
- {run: *web-calls, prints: bad address}
- run: "let_out dns '{ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]}'"
- run: *web-calls
- run: allow nobody ''
- {run: *web-calls, prints: timed out}

rbac/roles-and-bindings:
- run: |
    kubectl create role reader --verb=get,list --resource=pods; kubectl create rolebinding reader --role=reader --user=ann
    kubectl auth can-i delete pods --as=ann
  prints: \nyes
- {run: kubectl delete rolebinding ann-can-edit; kubectl auth can-i delete pods --as=ann; kubectl auth can-i list pods --as=ann, prints: \nno\nyes}

rbac/cluster-roles:
- run: |
    kubectl create clusterrolebinding everywhere --clusterrole=view --user=pat
    kubectl create rolebinding here --clusterrole=view --user=sam; kubectl create namespace future
- {run: kubectl auth can-i list configmaps -n future --as=pat, prints: ^yes}
- {run: kubectl auth can-i list pods --as=sam; kubectl auth can-i list pods -n future --as=sam, prints: ^yes\nno}

rbac/service-accounts:
- run: kubectl create serviceaccount backup; kubectl create rolebinding backup --clusterrole=view --serviceaccount=default:backup
- {run: &pipeline-reads kubectl exec deployment/pipeline -- kubectl get pods, prints: 'Forbidden.*system:serviceaccount:default:default'}
- run: kubectl set serviceaccount deployment pipeline backup; sleep 60
- run: *pipeline-reads
- run: |
    kubectl create rolebinding shortcut --clusterrole=view --serviceaccount=default:default
    kubectl run other --image=alpine/kubectl:1.35.4 --command -- sleep infinity; sleep 20; kubectl exec other -- kubectl get pods

garbage-collection/owners-and-dependents:
- run: |
    replace_owner() {
      kubectl create configmap prices
      uid=$(kubectl get deployment web -o jsonpath='{.metadata.uid}')
      kubectl patch configmap prices -p '{"metadata": {"ownerReferences": [{"apiVersion": "apps/v1", "kind": "Deployment", "name": "web", "uid": "'$uid'"}]}}'
      kubectl delete deployment web --cascade=$1; kubectl apply -f web.yaml; kubectl set env deployment/web --from=configmap/prices
      sleep 30; kubectl get configmaps
    }
- {run: replace_owner background | tail -n 2, prints: kube-root-ca, lacks: 'prices +0'}
- {run: replace_owner orphan, prints: 'prices +0'}

garbage-collection/finished-jobs:
- run: |
    kubectl create cronjob nightly --image=busybox:1.37 --schedule='5 0 * * *' --restart=Never -- false
    kubectl patch cronjob nightly -p '{"spec": {"failedJobsHistoryLimit": 5, "jobTemplate": {"spec": {"backoffLimit": 0, "ttlSecondsAfterFinished": 600}}}}'
    sleep 400; kubectl get jobs
  prints: nightly-\d+ +Failed
- {run: 'sleep 600; kubectl get jobs,pods', prints: web-, lacks: nightly}

garbage-collection/finalizers:
- run: |
    kubectl create namespace old; kubectl create configmap database -n old
    kubectl patch configmap database -n old -p '{"metadata": {"finalizers": ["example.com/delete-database"]}}'
    kubectl delete namespace old --wait=false; sleep 300; kubectl describe namespace old
  prints: Terminating.*example.com/delete-database
- run: |
    kubectl patch configmap database -n old --type=merge -p '{"metadata": {"finalizers": null}}'; sleep 300; kubectl get namespace old
  prints: NotFound

event-driven-scaling/horizontal-pod-autoscaler:
- run: |
    kubectl run crowd --image=busybox:1.37 -- sh -c 'while sleep 0.008; do wget -qO- http://web; done'
    kubectl autoscale deployment web --min=2 --max=20 --cpu=50%; sleep 240; kubectl get deployment web
  prints: 4/4
- {run: kubectl set resources deployment web --requests=cpu=50m; sleep 600; kubectl get deployment web, prints: 8/8}

event-driven-scaling/keda:
- run: |
    kubectl delete hpa worker
    kubectl apply -f - <<EOF
    {apiVersion: keda.sh/v1alpha1, kind: ScaledObject, metadata: {name: worker}, spec: {scaleTargetRef: {name: worker}, cooldownPeriod: 30,
     triggers: [{type: redis, metadata: {address: "redis.default:6379", passwordFromEnv: REDIS_PASSWORD, listName: orders}}]}}
    EOF
    sleep 90; kubectl get deployment worker
  prints: 0/0
- {run: kubectl exec client -- curl -sSf -d picture=alps http://web/orders > /dev/null && sleep 40 && kubectl logs deployment/worker, prints: alps}
- run: kubectl autoscale deployment web --max=5 --cpu=50%; kubectl scale deployment web --replicas=0; sleep 60
- {run: *client-calls, prints: \(7\)}
- {run: sleep 120; kubectl get deployment web, prints: 0/0}

etcd/what-etcd-stores:
- run: &etcd-certificates |
    export ETCDCTL_CACERT=/etc/kubernetes/pki/etcd/ca.crt ETCDCTL_CERT=/etc/kubernetes/pki/etcd/server.crt ETCDCTL_KEY=/etc/kubernetes/pki/etcd/server.key
- {run: kubectl get secret passwords --as=developer, prints: Forbidden}
- {run: etcdctl get /registry/secrets/default/passwords | grep -a staff, prints: sesame}

etcd/quorum:
- cluster: {nodes: 1, etcd: 5}
  run: etcd stop 1; etcd stop 2; sleep 30; kubectl create configmap three-of-five
- {run: etcd stop 3; sleep 30; kubectl create configmap two-of-five, prints: timed out}
- run: etcd start 1; etcd start 2; etcd start 3; sleep 30; etcdctl member remove $(etcdctl member list | tail -n 1 | cut -d, -f1); sleep 30
- {run: etcd stop 1; etcd stop 2; sleep 30; kubectl create configmap two-of-four, prints: timed out}

etcd/raft-election:
- cluster: &five-members {raft: {nodes: [1, 2, 3, 4, 5]}}
  run: raft campaign 1; raft settle; raft partition 1,2 3,4,5; raft run 600
- {run: raft status, prints: '[345] ★ leader +term 2', lacks: '[12] ★'}
- {run: raft heal > /dev/null; raft run 40, prints: '1 ● follower +term 2.*[345] ★'}

etcd/raft-replication:
- cluster: *five-members
  run: raft campaign 1; raft settle; raft crash 4 5; raft propose 1 a; raft settle; raft crash 1 2; raft restart 4 5; raft campaign 4; raft run 100
- {run: raft status, prints: '3 ★ leader.*4 ● follower[^\n]*1:a.*5 ● follower[^\n]*1:a'}

etcd/backup-and-restore:
- run: *etcd-certificates
- run: |
    kubectl exec -n shop deployment/web -- sh -c 'echo only-in-a-file > /tmp/data'
    etcdctl snapshot save /var/backups/etcd.db; kubectl create configmap another-team; kubectl delete namespace shop
    etcdutl snapshot restore /var/backups/etcd.db --data-dir=/var/lib/etcd-restored --bump-revision=1000000000 --mark-compacted
    mkdir /root/manifests; mv /etc/kubernetes/manifests/*.yaml /root/manifests/; sleep 30
    sed -i 's|path: /var/lib/etcd$|path: /var/lib/etcd-restored|' /root/manifests/etcd.yaml
    mv /root/manifests/*.yaml /etc/kubernetes/manifests/; sleep 60
- {run: kubectl get deployment web -n shop; kubectl get configmap another-team, prints: 2/2.*NotFound}
- {run: kubectl exec -n shop deployment/web -- cat /tmp/data, prints: No such file}

distroless-images/dockerfiles-and-layers:
- run: |
    echo 1 > app/build-number
    printf 'FROM python:3.13-slim\nCOPY build-number .\nCOPY requirements.txt .\nRUN pip install -r requirements.txt\n' > app/Dockerfile
    docker build -q -t my-shop:2 app
- run: &rebuild echo 1 >> app/build-number; docker build -t my-shop:2 app
  prints: pip install
  lacks: &cached-pip 'CACHED[^\n]*pip install|pip install[^\n]*\n[^\n]*CACHED'
- run: |
    printf 'FROM python:3.13-slim\nCOPY requirements.txt .\nRUN pip install -r requirements.txt\nCOPY build-number .\n' > app/Dockerfile
    docker build -q -t my-shop:2 app
- {run: *rebuild, prints: *cached-pip}

distroless-images/multi-stage-builds:
- run: |
    build() {
      printf 'FROM python:3.13-slim AS build\nENV PYTHONPATH=/libraries\nCOPY requirements.txt .\nRUN pip install --target /libraries -r requirements.txt\n' > app/Dockerfile
      printf "FROM gcr.io/distroless/python3-debian13\nWORKDIR /app\nCOPY photo_shop photo_shop\n$2\n" >> app/Dockerfile
      docker build -q -t my-shop:$1 app && kubectl run $1 --image=my-shop:$1 --command -- python3 -m photo_shop web && sleep 20 && kubectl logs $1
    }
- {run: "build nothing ''", prints: No module named}
- {run: build install 'RUN pip install -r requirements.txt', prints: '/bin/sh.*no such file'}
- {run: build files 'COPY --from=build /libraries /libraries', prints: No module named}
- {run: build both 'COPY --from=build /libraries /libraries\nENV PYTHONPATH=/libraries'; kubectl get pod both, prints: 1/1 +Running +0}

distroless-images/non-root:
- run: |
    start() {
      printf "FROM my-shop:1.0\nUSER $2\n" > app/Dockerfile; docker build -q -t my-shop:$1 app
      kubectl run $1 --image=my-shop:$1 --overrides='{"spec": {"securityContext": {"runAsNonRoot": true'"$3"'}}}'; sleep 20; kubectl get pod $1
    }
- {run: start root 0, prints: CreateContainerConfigError}
- {run: start named nobody, prints: CreateContainerConfigError}
- {run: start numeric 10001, prints: 1/1 +Running}
- {run: "start chosen 0 ', \"runAsUser\": 10001'", prints: 1/1 +Running}

distroless-images/debugging-without-a-shell:
- run: | # This stage keeps new pictures among the container's temporary files.
    kubectl exec photographer -- curl -sS -X POST http://albums/samples
    pod=$(kubectl get pods -l app=albums -o name)
    kubectl debug $pod -it -q --image=busybox:1.37 --profile=general --target=photo-shop -- ls /proc/1/root/app; kubectl get $pod
  prints: photo_shop.*Running +0
- {run: &gallery kubectl exec photographer -- curl -sS http://web, prints: alps}
- run: kubectl rollout restart deployment/albums; sleep 60
- {run: *gallery, lacks: alps}

troubleshooting/your-own-cluster:
- {run: kubectl get pods -n printing -l app=mailer, prints: CrashLoopBackOff}
- run: kubectl set image deployment/mailer mailer=registry.example/print-lab/mailer:9.9 -n printing; sleep 60
- {run: kubectl get pods -n printing -l app=mailer, prints: OutcomeUnknown, lacks: 1/1 +Running}
