# Answers to faults of the clinic, by their verdict. test_runner.py defines the shell functions.
- goal: portal
  fault: {operator: probe, object: Deployment/portal, set: {"spec.template.spec.containers[0].livenessProbe.httpGet.port": 81}}
  passed:
    named port: "nginx 'livenessProbe: {httpGet: {port: http}}'"
    other path: "nginx 'livenessProbe: {httpGet: {port: 80, path: /index.html}, initialDelaySeconds: 15}'"
    further probe: "nginx 'livenessProbe: {httpGet: {port: 80}}, readinessProbe: {tcpSocket: {port: 80}}'"
    full image name: "nginx 'livenessProbe: {httpGet: {port: 80}}, image: docker.io/library/nginx:1.27'"
    renamed container: "kubectl get deploy portal -o yaml | sed 's/port: 81/port: 80/; s/name: nginx/name: web/' | kubectl replace --force -f -"
    hardened: "nginx 'livenessProbe: {httpGet: {port: 80}}, securityContext: {seccompProfile: {type: RuntimeDefault}}'"
  pending:
    a request below the stated limit: "nginx 'livenessProbe: {httpGet: {port: 80}}, resources: {requests: {memory: 32Mi}}'"
    TCP probe: "nginx 'livenessProbe: {httpGet: null, tcpSocket: {port: 80}}'"
    other tag: "nginx 'livenessProbe: {httpGet: {port: 80}}, image: nginx:1.28'"
  failed:
    no probe: "nginx 'livenessProbe: null'"
    higher threshold: "nginx 'livenessProbe: {failureThreshold: 80}'"
    unknown port name: "nginx 'livenessProbe: {httpGet: {port: none}}'"
    blind probe: "nginx 'livenessProbe: {httpGet: null, exec: {command: [ls]}}'"
    probe after a day: "nginx 'livenessProbe: {httpGet: {port: 80}, initialDelaySeconds: 86400}'"
    no limit: "nginx 'livenessProbe: {httpGet: {port: 80}}, resources: null'"
    other limit than stated: "nginx 'livenessProbe: {httpGet: {port: 80}}, resources: {limits: {memory: 1Gi}}'"
    privileged: "nginx 'livenessProbe: {httpGet: {port: 80}}, securityContext: {privileged: true}'"
    sidecar on the wrong port: "pods deploy/portal 'containers: [{name: side, image: busybox, command: [httpd, -f, -p81]}]'"
    unknown image: "nginx 'image: someone/server:1'"
- goal: portal
  fault: {operator: reference, object: Deployment/portal, set: {"spec.template.spec.volumes[0].configMap.name": page}}
  passed:
    projected volume: "pods deploy/portal 'volumes: [{name: pages, configMap: null, projected: {sources: [configMap: {name: pages}]}}]'"
    subPath: |
      pods deploy/portal 'volumes: [{name: pages, configMap: {name: pages}}]'
      nginx 'volumeMounts: [{$patch: replace}, {name: pages, mountPath: /usr/share/nginx/html/index.html, subPath: index.html}]'
    new volume with a slash: |
      pods deploy/portal 'volumes: [{name: new, configMap: {name: pages}}]'
      nginx 'volumeMounts: [{$patch: replace}, {name: new, mountPath: /usr/share/nginx/html/, readOnly: true}]'
  pending:
    copy under the wrong name: kubectl create configmap page --from-literal=index.html='Open daily'
  failed:
    invented page: kubectl create configmap page --from-literal=index.html=Open
    page written by hand: |
      pods deploy/portal 'volumes: [{name: pages, configMap: null, emptyDir: {}}]'; sleep 60
      kubectl exec deploy/portal -- sh -c 'echo Open daily > /usr/share/nginx/html/index.html'
- goal: portal
  fault: {operator: selector, object: Service/portal, set: {spec.selector.app: front}}
  passed:
    other label: kubectl set selector service portal tier=front
    exposed again: kubectl delete service portal; kubectl expose deploy portal --port=80 --target-port=http
    with a test Pod: kubectl set selector service portal app=portal; kubectl run test --image=busybox:1.37 -- sleep 9999
    port name in the Ingress: |
      kubectl set selector service portal app=portal
      kubectl get ingress portal -o yaml | sed 's/number: 80/name: web/' | kubectl replace -f -
    Ingress with another name: |
      kubectl set selector service portal app=portal; kubectl delete ingress portal
      kubectl create ingress new --rule='clinic.example/*=portal:80'
  pending:
    relabeled Deployment: "kubectl get deploy portal -o yaml | sed 's/app: portal/app: front/' | kubectl replace --force -f -"
  failed:
    Ingress for any host: |
      kubectl set selector service portal app=portal; kubectl delete ingress portal
      kubectl create ingress portal --default-backend=portal:80
    relabeled Pod: kubectl label pods -l app=portal app=front --overwrite
    NodePort: kubectl delete service portal; kubectl expose deploy portal --port=80 --type=NodePort
- goal: portal
  fault: {object: Deployment/portal, set: {"spec.template.spec.initContainers[0].command[2]": test -d /none && echo ready}}
  passed:
    other folder: "pods deploy/portal 'initContainers: [{name: prepare, command: [sh, -c, test -d /tmp && echo ready]}]'"
  failed:
    no init container: "pods deploy/portal 'initContainers: null'"
    idle init container: "pods deploy/portal 'initContainers: [{name: prepare, command: [sh, -c, exit]}]'"
- goal: portal
  fault: {object: Deployment/portal, set: {"spec.template.spec.containers[0].image": "nginx:1.277"}}
  passed:
    the healthy tag: "nginx 'image: nginx:1.27'"
  pending:
    a tag that no test shows to be as good: "nginx 'image: nginx:1.28'"
- goal: portal
  fault: {object: ConfigMap/pages, set: {"data['index.html']": Closed}}
  passed:
    own words: "kubectl patch configmap pages -p 'data: {index.html: Open now}'"
  failed:
    only the running Pod has the page: |
      kubectl patch configmap pages -p 'data: {index.html: Open now}'
      nginx 'volumeMounts: [{$patch: replace}, {name: pages, mountPath: /usr/share/nginx/html/index.html, subPath: index.html}]'
      sleep 60; kubectl patch configmap pages -p 'data: {index.html: Closed again}'
- goal: records
  fault: {operator: reference, object: StatefulSet/records, set: {"spec.template.spec.containers[0].env[0].valueFrom.secretKeyRef.name": logins}}
  passed:
    envFrom: "postgres 'env: null, envFrom: [secretRef: {name: login}]'"
    command as a probe: "postgres 'env: null, envFrom: [secretRef: {name: login}], readinessProbe: {tcpSocket: null, exec: {command: [pg_isready]}}'"
    through another variable: >-
      postgres 'env: [{$patch: replace}, {name: A, valueFrom: {secretKeyRef: {name: login, key: POSTGRES_PASSWORD}}},
      {name: POSTGRES_PASSWORD, value: $(A)}]'
  pending:
    duplicate of the Secret: kubectl create secret generic logins --from-literal=POSTGRES_PASSWORD=stethoscope
  failed:
    plain password: "postgres 'env: [{name: POSTGRES_PASSWORD, valueFrom: null, value: stethoscope}]'"
    overridden password: "postgres 'envFrom: [secretRef: {name: login}], env: [{name: POSTGRES_PASSWORD, valueFrom: null, value: x}]'"
    no password: "postgres 'env: [{$patch: replace}, {name: POSTGRES_HOST_AUTH_METHOD, value: trust}]'"
    no volume: "postgres 'env: null, envFrom: [secretRef: {name: login}], volumeMounts: null'"
- goal: records
  fault: {operator: policy, object: NetworkPolicy/records, set: {"spec.ingress[0].ports[0].port": 80}}
  passed:
    expression: "admit 'from: [podSelector: {matchExpressions: [{key: app, operator: In, values: [desk]}]}], ports: [port: 5432]'"
  pending:
    wrong port left: "admit 'from: [podSelector: {matchLabels: {app: desk}}], ports: [port: 80, port: 5432]'"
    client by another label: "admit 'from: [podSelector: {matchLabels: {role: staff}}], ports: [port: 5432]'"
  failed:
    no policy: kubectl delete networkpolicy records
    all ports: "admit 'from: [podSelector: {matchLabels: {app: desk}}]'"
    all Pods: "admit 'from: [podSelector: {}], ports: [port: 5432]'"
    all namespaces: "admit 'from: [{namespaceSelector: {}, podSelector: {matchLabels: {app: desk}}}], ports: [port: 5432]'"
- goal: audit
  fault: {operator: toleration, object: Deployment/auditor, set: {"spec.template.spec.tolerations[0].value": safe}}
  passed:
    any effect: "pods deploy/auditor 'tolerations: [{key: dedicated, value: vault}]'"
    idle toleration left: "pods deploy/auditor 'tolerations: [{key: dedicated, value: safe}, {key: dedicated, value: vault}]'"
    host name: "pods deploy/auditor 'tolerations: [{key: dedicated, value: vault}], nodeSelector: {zone: null, kubernetes.io/hostname: n2}'"
  failed:
    any value: "pods deploy/auditor 'tolerations: [{key: dedicated, operator: Exists}]'"
    for an hour: "pods deploy/auditor 'tolerations: [{key: dedicated, value: vault, effect: NoExecute, tolerationSeconds: 3600}]'"
    any node: "pods deploy/auditor 'nodeSelector: null'"
    nodeName: "pods deploy/auditor 'tolerations: [{key: dedicated, value: vault}], nodeName: n2'"
    account without permissions: "pods deploy/auditor 'tolerations: [{key: dedicated, value: vault}], serviceAccountName: guest'"
    default account: "pods deploy/auditor 'tolerations: [{key: dedicated, value: vault}], serviceAccountName: default'"
- goal: audit
  fault: {operator: permission, object: RoleBinding/auditor, set: {"subjects[0].name": guest}}
  passed:
    ClusterRole: |
      kubectl delete rolebinding auditor; kubectl create clusterrole lister --verb=list --resource=pods
      kubectl create rolebinding new --clusterrole=lister --serviceaccount=default:auditor
  pending:
    wrong subject left: kubectl create rolebinding new --role=auditor --serviceaccount=default:auditor
  failed:
    wider role: kubectl create rolebinding new --clusterrole=view --serviceaccount=default:auditor
    whole group: kubectl create rolebinding new --role=auditor --group=system:serviceaccounts
- goal: audit
  fault: {operator: permission, object: RoleBinding/auditor, set: {"subjects[0].name": nobody}}
  passed:
    unknown subject left: kubectl create rolebinding new --role=auditor --serviceaccount=default:auditor
