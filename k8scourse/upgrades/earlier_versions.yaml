# How each built-in task was before its tests changed, by its version then. Work that was assigned with that version keeps its grade.
# An entry is written like `earlier_versions` in docs/tasks.md: each changed field has its old value, or null if it was added.
annotations/choose-the-pod-to-keep:
  "8e3912715730": # up to release 0.9.0
    rules.limits: null
annotations/configure-ingresses:
  "eebc5236b64a": &configure-ingresses # release 0.10.0
    goals[0].check: null
    goals[0].do: [{shell: 'curl -sSi -m 3 http://$(host)/ || true'}]
    goals[0].expect: [{output: {matches: '(?s)HTTP/1.1 308.*Location: http://shop.example/?(\s.*)?'}}]
    goals[1].check: null
    goals[1].do: [{start_visitors: 'http://preview.example'}, {run: 5s}, {show: '**Strangers** ask for the preview.'}, {shell: 'curl -sS -m 3 http://preview.example || true'}]
    goals[1].expect: [{page: {status: 403}}, {output: {contains: 'Pictures: alps'}}, {field: {kind: Ingress, name: preview, path: 'metadata.annotations[''nginx.ingress.kubernetes.io/allowlist-source-range'']', matches: '192.0.2.0/24, ?$(partner)|$(partner), ?192.0.2.0/24'}}]
    goals[2].check: null
    goals[2].expect: [{field: {kind: Ingress, name: preview, path: 'metadata.annotations[''shop.example/build'']', matches: ^$(build)$}}]
  "537b51a27c88": # up to release 0.9.0
    <<: *configure-ingresses
    rules.limits: null
annotations/restart-with-a-change-cause:
  "dacc2bbbf46e": # up to release 0.9.0
    goals[1].after: [restarted]
    goals[2].after: [restarted]
    rules.limits: null
annotations/misplaced-metadata:
  "74f4f42b8c71": # release 0.4.0
    goals[1].do: [{kubectl: describe deployment web}]
concepts/adapt-a-tutorial:
  "a4c7705e79da": # up to release 0.9.0
    goals[1].after: [available]
    rules.limits: null
concepts/reconnect-the-gallery:
  "9577e3486de7": # up to release 0.9.0
    goals[2]: null
    goals[0].points: 5
    goals[1].points: 5
    rules: null
concepts/second-shop:
  "90c361a7ac12": &second-shop # release 0.10.0
    goals[1].check: null
    goals[1].expect: [{field: {kind: Deployment, namespace: $(partner.namespace), name: web, path: status.readyReplicas, equals: $(replicas)}}]
    goals[2].check: null
    goals[2].do: [{"shell": "kubectl exec photographer -- curl -sS -m 3 http://web.$(partner.namespace) || true"}, {"check": [{"output": {"contains": "$(partner.title)"}}]}, {"shell": "kubectl patch configmap settings -n $(partner.namespace) -p '{\"data\":{\"title\":\"Winter sale\"}}' || true\nkubectl rollout restart deployment web -n $(partner.namespace) || true\nsleep 60\n"}, {"show": "The partner changes the **ConfigMap**, and restarts the Pods."}]
    goals[2].expect: [{page: {contains: Winter sale}}]
  "40c44662ac1c": # up to release 0.9.0
    <<: *second-shop
    goals[1].after: [gallery]
    goals[2].after: [gallery]
    rules.limits: null
concepts/rejected-manifest:
  "de7a4d8a0809": # releases 0.4.0 to 0.6.0
    goals[0].do: [{show: Visitors ask for the gallery.}]
    goals[0].expect: [{gallery: 6}]
concepts/tune-a-rollout:
  "b07eff493b14": # up to release 0.9.0
    goals[0]: null
    goals[0].points: 3
    goals[1].after: [updated]
    goals[2].after: [no-errors]
    goals[3].after: [no-errors]
    goals[4].after: [no-errors]
    rules.limits: null
distroless-images/harden-a-service:
  "8b566a9c6697": # up to release 0.9.0
    goals[2].after: [running]
    rules.limits: null
distroless-images/modernize-a-build:
  "15bfe97a01fd": # up to release 0.9.0
    goals[1].after: [running]
    goals[3].after: [running]
    rules: null
distroless-images/one-image-two-programs:
  "ad5b58b5d521": # up to release 0.9.0
    goals[1].after: [released]
    rules.limits: null
distroless-images/review-a-dockerfile:
  "5ba98e92f981": &review-a-dockerfile # release 0.10.0
    goals[0].check: null
    goals[0].do: [{shell: kubectl delete pods -l app=web; sleep 30; kubectl exec deployment/web -- sh -c 'echo sh works as $(id -u)' 2>&1 || true}]
    goals[0].expect: [{count: {kind: Pod, selector: app=web, where: {'spec.containers[0].image': 'my-shop:$(tag)'}, equals: 2}}, {gallery: 6}, {output: {matches: '(?s).*sh works as [1-9].*'}}]
    goals[1].check: null
    goals[1].do: [{shell: cat app/$(key) 2>&1 || true}]
    goals[1].expect: [{field: {kind: Deployment, name: web, path: 'spec.template.spec.containers[0].image', equals: 'my-shop:$(tag)'}}, {not_in_layers: tulip-42}, {output: {contains: tulip-42}}]
    goals[2].check: null
    goals[2].do: [{shell: 'echo ''/* new */'' >> app/photo_shop/styles/day.css; docker build --progress=plain -t my-shop:next app 2>&1 || true'}]
    goals[2].expect: [{output: {matches: '(?s).*pip install[^\n]*\n#\d+ CACHED.*'}}]
  "d6c809497a38": # up to release 0.9.0
    <<: *review-a-dockerfile
    goals[1].goal: No layer of the image has the content of `$(key)`, and the file is still in `app`.
    goals[1].expect[0]: null
    goals[1].after: [released]
    goals[2].after: [released]
    rules.limits: null
distroless-images/manifest-without-a-shell:
  "78a0f87723a3": # release 0.4.0
    rules.limits: null
etcd/backup-and-restore:
  "240232dbd590": # up to release 0.9.0
    goals[0]: null
    goals[0].points: 6
    rules.limits: null
etcd/recover-from-nospace:
  "5c846b9a6709": # up to release 0.9.0
    goals[0]: null
    goals[0].points: 6
    goals[2].after: [writes-succeed]
    rules.limits: null
etcd/replace-member:
  "31d3cfe360f6": &replace-member # release 0.10.0
    goals[0].check: null
    goals[0].do: [{shell: etcdctl member list}]
    goals[0].expect: [{output: {not_contains: $(dead.id)}}, {output: {contains: etcd-1}}]
    goals[1].check: null
    goals[1].do: [{etcd.member_list: {as: ml}}, {shell: etcdctl member list}]
    goals[1].expect: [{etcd.members: {of: ml, count: 3, learners: 0}}, {output: {not_contains: $(dead.id)}}, {output: {contains: ['https://172.18.0.20:2380', 'https://172.18.0.11:2380']}}]
    goals[2].check: null
    goals[2].do: [{etcd.stop: {member: 1}}, {etcd.put: {key: b, value: new, as: to write after that}}, {etcd.get: {key: a, as: to read after that}}, {shell: kubectl delete pods -l app=web --request-timeout=5s || true; sleep 30}]
    goals[2].expect: [{gallery: 6}, {etcd.ok: {of: to write after that}}, {etcd.response: {of: to read after that, count: 1}}]
  "06e46840d6d7": # up to release 0.9.0
    <<: *replace-member
    goals[0]: null
    goals[0].points: 5
    goals[1].after: [membership]
    rules.limits: null
etcd/uncommitted-entry:
  "4989f53b32f7": # up to release 0.9.0
    goals[0]: null
    goals[0].points: 5
event-driven-scaling/balance-cost-and-waiting:
  "f643e1992d11": # up to release 0.9.0
    goals[0]: null
    goals[0].points: 5
    goals[0].goal: In an hour with one class of $(plan.orders) orders, all workers together run for at most $(plan.minutes) minutes.
    goals[1].after: [cost]
    rules.limits: null
event-driven-scaling/fallback-replicas:
  "c5b6f4d817f8": # up to release 0.9.0
    rules.limits: null
event-driven-scaling/limit-scaling-up:
  "8ea5407e96a4": &limit-scaling-up # release 0.10.0
    goals[1].check: null
    goals[1].do: [{metric: {kind: ScaledObject, name: worker, trigger: 0, value: 500}}, {run: 6m}, {metric: {kind: ScaledObject, name: worker, trigger: 0, value: 0}}, {run: 30s}, {check: [{replicas: {kind: Deployment, name: worker, equals: $(rate.down.1)}}]}, {run: 80s}, {check: [{replicas: {kind: Deployment, name: worker, equals: $(rate.down.1)}}]}, {run: 60s}, {check: [{replicas: {kind: Deployment, name: worker, equals: $(rate.down.2)}}]}, {run: 20m}]
    goals[1].expect: [{replicas: {kind: Deployment, name: worker, equals: 1}}]
  "bc4fb5151eb7": # up to release 0.9.0
    <<: *limit-scaling-up
    goals[1].after: [scale-up]
    rules.limits: null
event-driven-scaling/print-in-batches:
  "4afdea1bec49": # up to release 0.9.0
    goals[2].after: [waits]
    rules.limits: null
event-driven-scaling/nothing-is-printed:
  "817f0293df22": # up to release 0.9.0
    setup[6].run: 1m
garbage-collection/keep-failed-jobs:
  "48d8051b78c5": # up to release 0.9.0
    goals[1].after: [successes]
    goals[2].after: [successes]
    rules: null
garbage-collection/rename-a-deployment:
  "450b304e5d49": # up to release 0.9.0
    rules: null
  "66f466478f58": # release 0.4.0
    rules: null
    goals[2].expect[0]: null
garbage-collection/self-cleaning-campaign:
  "403aaff14357": &self-cleaning-campaign # release 0.10.0
    goals[0].check: null
    goals[0].do: [{check: [{exists: {kind: Deployment, name: $(name)}}]}, {shell: kubectl delete job $(name)-timer --ignore-not-found; sleep 30}]
    goals[0].expect: [{absent: {kind: Deployment, name: $(name)}}]
    goals[1].check: null
    goals[1].expect: [{absent: {kind: Job, name: $(name)-timer}}, {absent: {kind: Deployment, name: $(name)}}, {absent: {kind: Service, name: $(name)}}, {absent: {kind: ConfigMap, name: offers}}]
    goals[2].check: null
    goals[2].do: [{kubectl: {command: 'exec deployment/web -- wget -qO- -T 2 http://$(name)', may_fail: true}}]
    goals[2].expect: [{output: {contains: Aurora Prints}}, {exists: {kind: ConfigMap, name: offers}}]
  "966157344295": # up to release 0.9.0
    <<: *self-cleaning-campaign
    goals[0]: null
    goals[0].points: 6
    goals[1].after: [removed]
    goals[2].after: [removed]
    rules.limits: null
garbage-collection/wait-for-dependents:
  "6f7db97e9cc4": # releases 0.4.0 to 0.6.0
    goals[0].do[3]: {shell: sh teardown.sh || true}
    goals[0].expect[2]: null
garbage-collection/terminating-namespace:
  "64dcfd00ed86": # up to release 0.9.0
    rules.limits: null
network-policies/admit-the-uploaders:
  "4eacbdda5ff3": # up to release 0.9.0
    goals[0]: null
    goals[0].points: 6
    goals[1].after: [others-blocked]
    rules: null
network-policies/block-metadata-service:
  "916c94954e38": &block-metadata-service # release 0.10.0
    goals[0].check: null
    goals[0].expect: [{connect: {from: $(ns)/job, to: 169.254.169.254, port: 80, allowed: false}}]
    goals[1].check: null
    goals[1].expect: [{connect: {from: $(ns)/job, to: svc/default/albums, port: 80, allowed: false}}, {connections: {permitted: [{namespace: $(ns), podSelector: {}, egress: [{to: [{ipBlock: {cidr: 0.0.0.0/0, except: [169.254.169.254/32, 10.244.0.0/16, 172.18.0.0/16]}}, {podSelector: {matchLabels: {app: $(own)}}}]}, {to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}, podSelector: {matchLabels: {k8s-app: kube-dns}}}], ports: [{port: 53, protocol: UDP}, {port: 53}]}]}]}}]
    goals[2].check: null
    goals[2].expect: [{connect: {from: default/photographer, to: $(ns)/job, port: 80, allowed: true}}, {connect: {from: vault/keys, to: $(ns)/job, port: 80, allowed: true}}]
    goals[3].check: null
    goals[3].expect: [{connections: {required: [{namespace: $(ns), podSelector: {}, egress: [{to: [{ipBlock: {cidr: 0.0.0.0/0, except: [169.254.0.0/16, 10.244.0.0/16, 172.18.0.0/16, 10.96.0.0/12]}}, {podSelector: {matchLabels: {app: $(own)}}}]}, {to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}, podSelector: {matchLabels: {k8s-app: kube-dns}}}], ports: [{port: 53, protocol: UDP}, {port: 53}]}]}]}}]
  "432ca0202d07": # up to release 0.9.0
    <<: *block-metadata-service
    goals[0]: null
    goals[0].points: 7
    goals[1].after: [others-blocked]
    goals[2].after: [ingress-open]
    rules: null
network-policies/default-deny-egress:
  "23985eb0a95e": # up to release 0.9.0
    goals[0]: null
    goals[0].points: 6
    goals[1].after: [others-blocked]
    goals[2].after: [others-blocked]
    rules: null
network-policies/quarantine-a-pod:
  "2c93c62e9af9": # up to release 0.9.0
    goals[0]: null
    goals[0].points: 6
    goals[1].after: [pod-isolated]
    rules: null
project/archive:
  "7b803e3768d8": # releases 0.4.0 and 0.5.0
    goals[12].do[0]: null # inherited from settings.yaml
project/autoscaling:
  "e12d03ad4451": # releases 0.4.0 and 0.5.0
    goals[15].do[0]: null # inherited from settings.yaml
project/canary:
  "8cab2589cc9c": # releases 0.4.0 and 0.5.0
    goals[11].do[0]: null # inherited from settings.yaml
project/cleanup:
  "ef92eeaa2f6d": # releases 0.4.0 and 0.5.0
    goals[13].do[0]: null # inherited from settings.yaml
project/deployer:
  "de9991ad4969": # releases 0.4.0 and 0.5.0
    goals[13].do[0]: null # inherited from settings.yaml
project/gateway:
  "37e2f52338bb": # releases 0.4.0 and 0.5.0
    goals[12].do[0]: null # inherited from settings.yaml
project/gpu-node:
  "da7f0cafda74": # releases 0.4.0 and 0.5.0
    goals[12].do[0]: null # inherited from settings.yaml
project/https:
  "e76ef96f7d7c": # releases 0.4.0 and 0.5.0
    goals[11].do[0]: null # inherited from settings.yaml
project/own-image:
  "b11f731b91aa": # releases 0.4.0 and 0.5.0
    goals[14].do[0]: null # inherited from settings.yaml
project/policies:
  "94b4028e385a": # releases 0.4.0 and 0.5.0
    goals[13].do[0]: null # inherited from settings.yaml
project/print-orders:
  "f84438477f13": # releases 0.4.0 and 0.5.0
    goals[12].do[0]: null # inherited from settings.yaml
project/promote:
  "3d95f87a8323": # release 0.4.0
    parts[0].then[0].shell: |-
      cd /
      : > /.deploy-errors
      errors=$(docker build -q -t my-shop:2.0 app 2>&1 > /dev/null) || echo "$errors" >> /.deploy-errors
      errors=$(kubectl apply -f shop/ 2>&1 > /dev/null) || echo "$errors" >> /.deploy-errors
      sleep 40 || true
      kubectl exec -n studio photographer -- curl -sS -m 3 -X POST http://albums.shop/samples || true
    goals[11].do[0]: null # inherited from settings.yaml
  "dea10799048c": # release 0.5.0
    goals[11].do[0]: null # inherited from settings.yaml
project/recovery:
  "018164e798d5": # releases 0.4.0 and 0.5.0
    goals[13].do[0]: null # inherited from settings.yaml
project/settings:
  "ba3c93962ada": # releases 0.4.0 and 0.5.0
    goals[0].do[0]: null
project/staff-page:
  "c3971b8f2793": # releases 0.4.0 and 0.5.0
    goals[13].do[0]: null # inherited from settings.yaml
project/volumes:
  "9bb54576bf1d": # releases 0.4.0 and 0.5.0
    goals[15].do[0]: null # inherited from settings.yaml
rbac/close-escalation-path:
  "5b3108fa9d2b": # up to release 0.9.0
    goals[0]: null
    goals[0].points: 6
    goals[1].after: [least-privilege]
    goals[2].after: [least-privilege]
    rules.limits: null
rbac/night-shift-permissions:
  "265ebbb5da60": &night-shift-permissions # release 0.10.0
    goals[0].check: null
    goals[0].do: [{kubectl: --as=kim --as-group=$(group) get pods}, {kubectl: --as=kim --as-group=$(group) logs web}]
    goals[0].expect: [{output: {exit: 0}}, {permissions: {required: [{subject: group $(group), namespaces: [default], rules: [{apiGroups: [''], resources: [pods], verbs: [get, list]}, {apiGroups: [''], resources: [pods/log], verbs: [get]}]}]}}]
    goals[1].check: null
    goals[1].do: [{kubectl: --as=kim --as-group=$(group) exec web -- ls /}]
    goals[1].expect: [{output: {exit: 0}}, {permissions: {required: [{subject: group $(group), namespaces: [default], rules: [{apiGroups: [''], resources: [pods/exec], verbs: [create]}]}]}}]
    goals[2].check: null
    goals[2].expect: [{can_i: {user: kim, groups: [$(group)], verb: create, resource: pods, subresource: portforward, name: web, namespace: default, allowed: true}}, {can_i: {user: kim, groups: [$(group)], verb: patch, resource: pods, subresource: ephemeralcontainers, name: web, namespace: default, allowed: true}}, {can_i: {user: kim, groups: [$(group)], verb: watch, resource: pods, namespace: default, allowed: true}}, {can_i: {user: kim, groups: [$(group)], verb: create, resource: pods, subresource: attach, name: web, namespace: default, allowed: true}}, {permissions: {required: [{subject: group $(group), namespaces: [default], rules: [{apiGroups: [''], resources: [pods], verbs: [get, watch]}, {apiGroups: [''], resources: [pods/attach, pods/portforward], verbs: [create]}, {apiGroups: [''], resources: [pods/ephemeralcontainers], verbs: [patch]}]}]}}]
    goals[3].check: null
    goals[3].expect: [{permissions: {permitted: [{subject: group $(group), namespaces: [default], cluster_role: view, rules: [{apiGroups: [''], resources: [pods/exec, pods/attach, pods/portforward], verbs: [get, create]}, {apiGroups: [''], resources: [pods/ephemeralcontainers], verbs: [get, patch, update]}]}]}}]
  "d3656476b8a7": # up to release 0.9.0
    <<: *night-shift-permissions
    goals[0].expect[1]: null
    goals[1].expect[1]: null
    goals[1].after: [pods-and-logs]
    goals[2].expect[4].permissions.required[0].rules: [{apiGroups: [''], resources: [pods], verbs: [get, list, watch]}, {apiGroups: [''], resources: [pods/log], verbs: [get]}, {apiGroups: [''], resources: [pods/exec, pods/attach, pods/portforward], verbs: [create]}, {apiGroups: [''], resources: [pods/ephemeralcontainers], verbs: [patch]}]
    goals[2].after: [pods-and-logs]
    rules: null
rbac/replace-cluster-admin:
  "7543cd1931ef": # up to release 0.9.0
    goals[3].after: [checks-work]
    rules.limits: null
rbac/restrict-to-one-secret:
  "4817e4cf8c9f": # up to release 0.9.0
    goals[1].expect[1].permissions.required[0].rules[0].verbs: [get, watch]
    goals[1].after: [can-get]
    rules: null
rbac/revoke-secret-access:
  "c629deac846c": # up to release 0.9.0
    goals[0]: null
    goals[0].points: 5
    goals[1].after: [no-secrets]
    goals[2].after: [no-secrets]
    rules.limits: null
releasing/extend-a-schema:
  "bd8686324c6c": # releases 0.4.0 to 0.6.0
    goals[2].do[0].shell: |
      result=rejected
      for value in secret hidden not-public Private; do
        echo "{apiVersion: shop.example/v1, kind: Album, metadata: {name: try}, spec: {owner: bo, visibility: $value}}" |
          kubectl create --dry-run=server -f - > /dev/null 2>&1 && result="accepted $value"
      done
      echo $result
releasing/install-a-chart:
  "535e921c0334": # release 0.4.0
    goals[2].do: null
    goals[2].expect[1]: null
storage/choose-from-the-catalog:
  "755341f7b736": &choose-from-the-catalog # release 0.10.0
    goals[0].check: null
    goals[0].expect: [{all_ready: {kind: Deployment, name: albums}}, {gallery: 6}, {field: {kind: PersistentVolumeClaim, name: pictures, path: status.capacity.storage, equals: $(size)}}, {field: {kind: PersistentVolumeClaim, name: pictures, path: spec.accessModes, includes: ReadWriteMany}}]
    goals[1].check: null
    goals[1].expect: [{all_ready: {kind: Deployment, name: redis}}, {provisioned: {claim: orders, parameter: type, one_of: [gp3]}}, {field: {kind: PersistentVolumeClaim, name: orders, path: status.capacity.storage, equals: 2Gi}}]
    goals[2].check: null
    goals[2].expect: [{count: {kind: PersistentVolume, where: {spec.claimRef.name: orders}, equals: 1}}, {count: {kind: PersistentVolume, where: {spec.claimRef.name: pictures}, equals: $(need.left)}}]
  "6d8b97297378": # up to release 0.9.0
    <<: *choose-from-the-catalog
    rules: null
storage/classes-for-two-zones:
  "0f9a81a88714": # up to release 0.9.0
    goals[1].after: [shop-runs]
    goals[2].after: [shop-runs]
    goals[3].after: [shop-runs]
    rules: null
storage/expand-the-gallery:
  "d4af088a38fd": # up to release 0.9.0
    goals[1]: null
    goals[0]: null
    goals[0].points: 6
    goals[1].after: [expanded]
    rules.limits: null
storage/fast-disk-quota:
  "634e381ee7d4": # up to release 0.9.0
    rules: null
storage/rebind-volumes:
  "1c66ed934eae": # up to release 0.9.0
    goals[0]: null
    goals[0].points: 5
    goals[1].points: 5
    rules.limits: null
storage/remove-unused-disks:
  "c68c8d39b712": # up to release 0.9.0
    goals[2].expect[0].count.where: {status.phase: Bound, spec.persistentVolumeReclaimPolicy: Retain}
    goals[2].expect[0].count.equals: $(index.left)
    goals[2].after: [claims]
    rules.limits: null
storage/move-the-orders:
  "5e804de42716": # up to release 0.9.0
    files:
      statefulset.yaml: |
        apiVersion: v1
        kind: Service
        metadata:
          name: redis-pods
        spec:
          clusterIP: None  # makes the Service headless
          selector:
            app: redis
          ports:
            - port: 6379
        ---
        apiVersion: apps/v1
        kind: StatefulSet
        metadata:
          name: redis
        spec:
          serviceName: redis-pods
          replicas: 1
          selector:
            matchLabels:
              app: redis
          template:
            metadata:
              labels:
                app: redis
            spec:
              containers:
                - name: redis
                  image: redis:8.0
                  args: [redis-server, --appendonly, 'yes', --requirepass, $$(REDIS_PASSWORD)]
                  env:
                    - name: REDIS_PASSWORD
                      valueFrom:
                        secretKeyRef:
                          name: passwords
                          key: redis
                  resources:
                    requests:
                      cpu: 100m
                      memory: 64Mi
                    limits:
                      memory: 128Mi
                  readinessProbe:
                    tcpSocket:
                      port: 6379
                  volumeMounts:
                    - name: data  # the name of the claim template
                      mountPath: /data
          volumeClaimTemplates:
            - metadata:
                name: data
              spec:
                accessModes:
                  - ReadWriteOnce
                resources:
                  requests:
                    storage: 1Gi
taints/drain-while-open:
  "47cd9a6e8a4e": &drain-while-open # release 0.10.0
    goals[0].check: null
    goals[0].expect: [{count: {kind: Pod, selector: app=web, where: {spec.nodeName: n1}, equals: 0}}, {count: {kind: Pod, selector: app=web, where: {status.phase: Running}, equals: $(size.replicas)}}]
    goals[1].check: null
    goals[1].expect: [{ready_pods: {selector: app=web, at_least: $(size.least)}}, {failed_requests: {at_most: 0}}]
    goals[2].check: null
    goals[2].expect: [{count: {kind: Pod, selector: app=agent, where: {spec.nodeName: n1, status.phase: Running}, equals: 1}}]
    goals[3].check: null
    goals[3].do: [{create: {apiVersion: v1, kind: Pod, metadata: {name: newcomer}, spec: {nodeSelector: {kubernetes.io/hostname: n1}, containers: [{name: main, image: 'nginx:1.27'}]}}}]
    goals[3].expect: [{unschedulable: {pod: newcomer}}]
  "be585a7147fe": # up to release 0.9.0
    <<: *drain-while-open
    goals[3]: null
    goals[0].points: 4
    goals[0].goal: All $(size.replicas) replicas of `web` run on other nodes, and `n1` accepts no new Pods.
    goals[0].expect: [{count: {kind: Pod, selector: app=web, where: {spec.nodeName: n1}, equals: 0}}, {count: {kind: Pod, selector: app=web, where: {status.phase: Running}, equals: $(size.replicas)}}, {unschedulable: {pod: newcomer}}]
    goals[0].do: [{create: {apiVersion: v1, kind: Pod, metadata: {name: newcomer}, spec: {nodeSelector: {kubernetes.io/hostname: n1}, containers: [{name: main, image: 'nginx:1.27'}]}}}]
    rules.limits: null
taints/one-replica-per-node:
  "e42dab63404c": # up to release 0.9.0
    rules: null
taints/finish-a-drain:
  "08d2dff739e2": # release 0.4.0
    goals[1].expect: [{failed_requests: {at_most: 0}}]
taints/who-moves-who-waits:
  "a20cb18c7d47": # up to release 0.9.0
    rules.limits: null
troubleshooting/fix-three-faults:
  "07d44bc24b3e": # up to release 0.9.0
    rules.limits: null
