# Answers with two mistakes, for test_texts.py. Each mistake is a regular expression for a part of the task's solution, and its replacement.
annotations/printed-address:
  A permanent redirect, for another host.: {temporal: permanent, "host: sale": "host: sales"}
concepts/fix-a-crash:
  A Secret that does not exist, and another variable.: {"value: test-only": "valueFrom: {secretKeyRef: {name: db, key: password}}", POSTGRES_PASSWORD: DB_PASSWORD}
concepts/from-pod-to-deployment:
  The label and the image of the lesson.: {storefront: web, "shop:2.0": "shop:1.0"}
concepts/no-room-to-release:
  A tag that does not exist, and no Pod may be unavailable.: {"shop:2.0": "shop:2", "maxUnavailable: 1": "maxUnavailable: 0"}
concepts/pod-from-nothing:
  No label, and a tag that does not exist.: {'  labels:\n.*\n': "", "shop:2.0": "shop:v2"}
  The old version, and another variable.: {"shop:2.0": "shop:1.0", SHOP_TITLE: TITLE}
concepts/port-on-every-node:
  The Service's own name as its selector, and no target port.: {"app: web": "app: preview", ' +targetPort.*\n': ""}
concepts/restarted-too-soon:
  A misspelled path, and a patient liveness probe.: {'healthz(\n.*\n +periodSeconds: 5)': 'health\1', 'Threshold: 2\n': 'Threshold: 10\n'}
  A startup probe with the wrong port, and too few tries.: {'8080(\s+periodSeconds: 5)': '80\1', "Threshold: 12": "Threshold: 1"}
concepts/second-shop:
  The wrong key, and a short name.: {"key: title": "key: heading", albums.default: albums}
concepts/test-with-a-job:
  The port of the Pods, and no completions.: {"//web": "//web:8080", '  completions.*\n': ""}
distroless-images/build-albums:
  No libraries, and the wrong program.: {'RUN pip.*\n': "", '"albums"': '"web"'}
  A folder that does not exist, and the wrong program.: {COPY photo_shop: COPY src, '"albums"': '"web"'}
distroless-images/manifest-without-a-shell:
  A command in one item, and the port of the Service.: {'(my-shop:1.0\n)': '\1          command: [python -m photo_shop]\n', "port: 8080": "port: 80"}
distroless-images/reopen-without-root:
  No user, and all capabilities.: {' +runAsUser.*\n': "", ' +capabilities:\n.*\n': ""}
event-driven-scaling/express-prints:
  The wrong list, and no idle worker.: {"listName: orders": "listName: prints", "Count: 1": "Count: 0"}
  A short address, and no password.: {redis.default: redis, ' +passwordFromEnv.*\n': ""}
  A host and a port in place of the address, with a short name.: {"address: .*": 'host: redis\n        port: "6379"'}
  A host and a port in place of the address, and no password.: {"address: .*": 'host: redis.default\n        port: "6379"', ' +passwordFromEnv.*\n': ""}
event-driven-scaling/limit-a-scaledjob:
  A mode that does not exist, and a low maximum.: {QueueLength: Messages, "Count: 4": "Count: 2"}
event-driven-scaling/stay-between-bursts:
  The wrong direction, and minutes in place of seconds.: {scaleDown: scaleUp, "Seconds: 900": "Seconds: 15"}
event-driven-scaling/survive-the-rush:
  No request, and a low maximum.: {' +cpu: 100m\n': "", "maxReplicas: 10": "maxReplicas: 3"}
network-policies/leaking-worker:
  No rule for DNS, and a hyphen before the ports.: {'(?s)    - to:\s+- namespaceSelector.*TCP\n': "", '(/32\n)      ports': '\1    - ports'}
  The wrong ports for the printer and for Redis.: {"port: 631": "port: 80", "6379": "6380"}
network-policies/narrow-an-ip-range:
  A hyphen before the first ports, and the wrong port.: {'(/32\n +)  ports': '\1- ports', "port: 443": "port: 80"}
network-policies/protect-the-orders:
  No peer for the worker, and the wrong port.: {' +- podSelector:\n.*\n +app: worker\n': "", "6379": "80"}
project/albums:
  No Service, and a misspelled URL.: {'(?s)---\napiVersion: v1\nkind: Service.*?8080\n': "", '//albums\n': '//album\n'}
  Two replicas, and the port of the Pods in the URL.: {"replicas: 1": "replicas: 2", '//albums\n': '//albums:8080\n'}
  No argument, and the wrong target port.: {' +args.*\n': "", '8080\nEOF': '80\nEOF'}
  A copied selector, and another variable.: {'(selector:\n    app:) albums': '\1 web', ALBUMS_URL: ALBUMS_HOST}
project/autoscaling:
  A short address, and no policy for KEDA.: {redis.shop: redis, ' +- namespaceSelector:\n.*\n.*keda\n': ""}
project/deployer:
  The core group, and a user in place of the account.: {'\[apps\]': '[""]', '- kind: ServiceAccount(\n.*\n).*\n': '- kind: User\1'}
project/gpu-node:
  The wrong label, and the wrong effect.: {"accelerator: gpu": "gpu: nvidia", NoSchedule: NoExecute}
  A label that another node has too, and the wrong effect.: {"accelerator: gpu": "pool: printing", NoSchedule: NoExecute}
project/policies:
  One peer in place of two, and the port of the Service.: {"- namespaceSelector": "  namespaceSelector", '(studio\n.*\n.*)8080': '\g<1>80'}
project/print-orders:
  The wrong port for Redis, and no argument for the worker.: {"port: 6379": "port: 80", ' +args: .worker.\n': ""}
project/routing:
  An exact path, and the port of the Pods.: {Prefix: Exact, "number: 80": "number: 8080"}
project/safe-updates:
  The wrong path, and no hook.: {readyz: healthz, ' +lifecycle:\n.*\n.*\n.*\n': ""}
project/settings:
  Two keys that do not exist.: {"key: title": "key: heading", "key: staff": "key: password"}
project/volumes:
  A disk for many nodes, and no group.: {"ClassName: shared": "ClassName: fast-storage", ' +securityContext:\n.*\n': ""}
rbac/on-call-role:
  The core group, and another role in the binding.: {'\[apps\]': '[""]', '(kind: Role\n  name:) on-call': '\1 support'}
rbac/wrong-namespace:
  A resource in the singular, and a user in place of the group.: {'\[nodes\]': "[node]", "view --group": "view --user"}
releasing/admit-a-namespace:
  The label on the wrong namespace, and another value in the selector.: {namespace shop: namespace infra, "gateway: public": "gateway: shared"}
releasing/diagnose-a-route:
  The grant in the route's namespace, and for the wrong kind.: {'(for-shop\n  namespace:) billing': '\1 shop', '(io\n +kind:) HTTPRoute': '\1 Gateway'}
releasing/install-a-chart:
  Two values that the chart does not have.: {replicaCount: replicas, service.port: port}
releasing/redirect-and-rewrite:
  No status, and the whole path replaced.: {' +statusCode.*\n': "", "ReplacePrefixMatch, replacePrefixMatch: /}": "ReplaceFullPath, replaceFullPath: /}"}
releasing/start-a-canary:
  The port of the Pods, and the wrong weight.: {'(web-v2\s+port:) 80': '\1 8080', "weight: 75": "weight: 100"}
storage/cheap-disks:
  The wrong driver, and the wrong type.: {ebs.csi.aws.com: aws-ebs, st1: hdd}
storage/keep-the-orders:
  The wrong claim, and the wrong path.: {"claimName: orders": "claimName: data", "mountPath: /data": "mountPath: /var/lib/redis"}
taints/drain-while-open:
  The wrong selector, and a missing flag.: {app=web: app=shop, " --ignore-daemonsets": ""}
taints/node-for-redis:
  No label on the node, and the wrong value in the toleration.: {'kubectl label.*\n': "", "value: database": "value: redis"}
taints/prints-have-stopped:
  The wrong value, and the wrong effect.: {"value: hourly, effect: NoSchedule": "value: daily, effect: NoExecute"}
taints/yield-to-everything:
  A positive priority, and another name in the Pod.: {"value: -10": "value: 10", "ClassName: spare-capacity": "ClassName: low"}
