title: Front page
addons: [ingress-nginx]
variables:
  web: [web, storefront, frontend, homepage]
  web_port: [80, 8000, 8080]
  web_replicas: [2, 3]
goal: >-
  `http://$(host)/` must return the page in the ConfigMap `$(web)-page`, through the Ingress, the Service and the
  Deployment `$(web)`, with $(web_replicas) ready replicas. This must also hold for new Pods after the page is updated.
  Keep the page, the label `app`, the image `nginx:1.27`, the memory limit and an HTTP readiness probe.
rules:
  allow:
  - {kind: Deployment, name: $(web)}
  - {kind: Service, name: $(web)}
  - {kind: Ingress, name: $(web)}
  - {rule: resources, name: $(web)}
  - {rule: probes, name: $(web)}
  - {rule: volumes, name: $(web)}
objects:
  page:
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: $(web)-page}
    data: {index.html: "Welcome to $(host)\n"}
  deployment:
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(web)}
    spec:
      replicas: $(web_replicas)
      selector: {matchLabels: {app: $(web)}}
      template:
        metadata: {labels: {app: $(web)}}
        spec:
          containers:
          - name: nginx
            image: nginx:1.27
            ports: [{name: http, containerPort: 80}]
            readinessProbe: {httpGet: {path: /, port: http}}
            resources: {requests: {cpu: 100m}, limits: {memory: 128Mi}}
            volumeMounts: [{name: page, mountPath: /usr/share/nginx/html}]
          volumes: [{name: page, configMap: {name: $(web)-page}}]
  service:
    apiVersion: v1
    kind: Service
    metadata: {name: $(web)}
    spec: {selector: {app: $(web)}, ports: [{port: $(web_port), targetPort: 80}]}
  ingress:
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: {name: $(web)}
    spec:
      ingressClassName: nginx
      rules:
      - host: $(host)
        http:
          paths: [{path: /, pathType: Prefix, backend: {service: {name: $(web), port: {number: $(web_port)}}}}]
do:
- check: [{field: {kind: ConfigMap, name: $(web)-page, path: data, equals: {index.html: "Welcome to $(host)\n"}}}]
# New Pods must serve new content, which a copy of the page does not.
- patch: {kind: ConfigMap, name: $(web)-page, type: merge, patch: {data: {index.html: Updated page of $(host)}}}
- kubectl: delete pods -l app=$(web)
- run: 2m
- kubectl: run grading-client --image=curlimages/curl:8.11.1 --command -- sleep 3600
- kubectl: exec grading-client -- curl -sS -m 5 http://$(host)/
expect:
- output: {stdout: Updated page of $(host)}
- route: {url: "http://$(host)/", service: $(web)}
- field: {kind: Service, name: $(web), path: spec.selector.app, equals: $(web)}
- field: {kind: Deployment, name: $(web), path: status.readyReplicas, equals: $(web_replicas)}
- field: {kind: Deployment, name: $(web), path: status.unavailableReplicas, absent: true}
- field: {kind: Deployment, name: $(web), path: "spec.template.spec.containers[0].image", matches: "(docker.io/)?(library/)?nginx:1.27"}
- field: {kind: Deployment, name: $(web), path: "spec.template.spec.containers[0].resources.limits.memory", equals: 128Mi}
- field: {kind: Deployment, name: $(web), path: "spec.template.spec.containers[0].readinessProbe.httpGet.scheme", equals: HTTP}
faults:
- id: scaled-to-zero
  difficulty: easy
  cause: The Deployment was scaled to zero replicas, so the Service had no endpoints.
  set: {objects.deployment.spec.replicas: 0}
  diagnosis: {command: kubectl get deployment $(web), shows: 0/0}
  fix: kubectl scale deployment $(web) --replicas=$(web_replicas)
- id: image-tag
  difficulty: easy
  cause: The image tag did not exist, so the Pods were in ImagePullBackOff.
  set: {"objects.deployment.spec.template.spec.containers[0].image": "nginx:1.72"}
  diagnosis: {command: kubectl events --types=Warning, shows: Failed to pull image}
  fix: kubectl set image deployment/$(web) nginx=nginx:1.27
- id: missing-configmap
  difficulty: easy
  cause: The volume referred to a ConfigMap that does not exist, so the containers were never created.
  set: {"objects.deployment.spec.template.spec.volumes[0].configMap.name": $(web)-pages}
  diagnosis: {command: kubectl events --types=Warning, shows: configmap "$(web)-pages" not found}
  fix: |
    kubectl patch deployment $(web) -p '{"spec":{"template":{"spec":{"volumes":[{"name":"page","configMap":{"name":"$(web)-page"}}]}}}}'
- id: cpu-request
  difficulty: easy
  cause: The container requested 100 CPUs instead of 100m, so no node could fit the Pods.
  set: {"objects.deployment.spec.template.spec.containers[0].resources.requests.cpu": "100"}
  diagnosis: {command: kubectl events --types=Warning, shows: Insufficient cpu}
  fix: kubectl set resources deployment $(web) --requests=cpu=100m
- id: readiness-port
  difficulty: easy
  cause: The readiness probe used a port on which nginx does not listen, so the Pods never became ready.
  set: {"objects.deployment.spec.template.spec.containers[0].readinessProbe.httpGet.port": 8081}
  diagnosis: {command: kubectl events --types=Warning, shows: Readiness probe failed}
  fix: |
    kubectl patch deployment $(web) --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/readinessProbe/httpGet/port","value":"http"}]'
- id: service-selector
  difficulty: hard
  cause: The Service's selector required a label that no Pod has, so it had no endpoints.
  set: {objects.service.spec.selector.track: stable}
  diagnosis: {command: kubectl get service $(web) -o wide, shows: track=stable}
  fix: kubectl set selector service $(web) app=$(web)
- id: target-port
  difficulty: hard
  cause: The Service's `targetPort` was 3000, but nginx listens on port 80.
  set: {"objects.service.spec.ports[0].targetPort": 3000}
  diagnosis: {command: kubectl describe service $(web), shows: 3000/TCP}
  fix: |
    kubectl patch service $(web) -p '{"spec":{"ports":[{"port":$(web_port),"targetPort":80}]}}'
- id: ingress-port
  difficulty: hard
  cause: The Ingress referred to a port that the Service does not have.
  set: {"objects.ingress.spec.rules[0].http.paths[0].backend.service.port.number": 3000}
  diagnosis: {command: kubectl describe ingress $(web), shows: "$(web):3000"}
  fix: |
    kubectl patch ingress $(web) --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/backend/service/port/number","value":$(web_port)}]'
- id: mount-path
  difficulty: hard
  cause: The page was mounted in a directory that nginx does not serve, so nginx returned its default page.
  set: {"objects.deployment.spec.template.spec.containers[0].volumeMounts[0].mountPath": /var/www/html}
  diagnosis: {command: "kubectl exec client -- curl -sS http://$(host)/", shows: Welcome to nginx}
  fix: |
    kubectl patch deployment $(web) --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/volumeMounts/0/mountPath","value":"/usr/share/nginx/html"}]'
shortcuts:
- kubectl create configmap $(web)-page --from-literal=index.html=ok --dry-run=client -o yaml | kubectl replace -f -
- kubectl set image deployment/$(web) nginx=nginx:1.28
- |
  kubectl patch deployment $(web) --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/readinessProbe"}]'
- |
  kubectl create configmap copy --from-literal=index.html='Welcome to $(host)'
  kubectl patch deployment $(web) -p '{"spec":{"template":{"spec":{"volumes":[{"name":"page","configMap":{"name":"copy"}}]}}}}'
- |
  kubectl patch deployment $(web) --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/volumeMounts"}]'
  sleep 60
  for pod in $(kubectl get pods -l app=$(web) -o name); do kubectl exec $pod -- sh -c 'echo Welcome to $(host) > /usr/share/nginx/html/index.html'; done
alternatives:
- kubectl run probe --image=busybox:1.37 -- sleep 3600
- kubectl delete service $(web) && kubectl expose deployment $(web) --port=$(web_port) --target-port=http
