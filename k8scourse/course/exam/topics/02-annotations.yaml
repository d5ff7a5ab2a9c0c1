title: Staff page
addons: [ingress-nginx]
variables:
  staff: [staff, admin, backoffice, intranet]
goal: >-
  `http://$(staff).$(host)/` must ask for a password (HTTP 401) and use the accounts in the Secret `$(staff)-users`.
  The Ingress `$(staff)` must still route to the Service and the Pod `$(staff)`. Keep the accounts. The Ingress
  controller is ingress-nginx.
rules:
  allow: [{kind: Ingress, name: $(staff)}]
objects:
  users:
    apiVersion: v1
    kind: Secret
    metadata: {name: $(staff)-users}
    stringData: {auth: "kim:$apr1$Zx3v$aR3Zl0fT1tVxj8sVQmZ9z/"}
  pod:
    apiVersion: v1
    kind: Pod
    metadata: {name: $(staff), labels: {app: $(staff)}}
    spec: {containers: [{name: nginx, image: "nginx:1.27"}]}
  service:
    apiVersion: v1
    kind: Service
    metadata: {name: $(staff)}
    spec: {selector: {app: $(staff)}, ports: [{port: 80}]}
  ingress:
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata:
      name: $(staff)
      annotations:
        nginx.ingress.kubernetes.io/auth-type: basic
        nginx.ingress.kubernetes.io/auth-secret: $(staff)-users
    spec:
      ingressClassName: nginx
      rules:
      - host: $(staff).$(host)
        http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: $(staff), port: {number: 80}}}}]}
do:
- kubectl: run grading-client --image=curlimages/curl:8.11.1 --command -- sleep 3600
- kubectl: exec grading-client -- curl -s -m 5 -o /dev/null -w %{http_code} http://$(staff).$(host)/
expect:
- output: {stdout: "401"}
- route: {url: "http://$(staff).$(host)/", service: $(staff)}
- field: {kind: Ingress, name: $(staff), path: "metadata.annotations['nginx.ingress.kubernetes.io/auth-type']", equals: basic}
- field: {kind: Ingress, name: $(staff), path: "metadata.annotations['nginx.ingress.kubernetes.io/auth-secret']", one_of: [$(staff)-users, default/$(staff)-users]}
- field: {kind: Secret, name: $(staff)-users, path: data.auth, equals: a2ltOiRhcHIxJFp4M3YkYVIzWmwwZlQxdFZ4ajhzVlFtWjl6Lw==}
- field: {kind: Service, name: $(staff), path: spec.selector, equals: {app: $(staff)}}
- condition: {kind: Pod, name: $(staff), type: Ready}
faults:
- id: missing-auth-type
  difficulty: easy
  cause: The `auth-type` annotation was missing, so the controller did not ask for a password.
  unset: ["objects.ingress.metadata.annotations['nginx.ingress.kubernetes.io/auth-type']"]
  diagnosis: {command: kubectl describe ingress $(staff), lacks: auth-type}
  fix: kubectl annotate ingress $(staff) nginx.ingress.kubernetes.io/auth-type=basic
- id: wrong-secret
  difficulty: easy
  cause: The `auth-secret` annotation named a Secret that does not exist, so the controller returned HTTP 503.
  set: {"objects.ingress.metadata.annotations['nginx.ingress.kubernetes.io/auth-secret']": htpasswd}
  diagnosis: {command: kubectl describe ingress $(staff), shows: htpasswd}
  fix: kubectl annotate ingress $(staff) nginx.ingress.kubernetes.io/auth-secret=$(staff)-users --overwrite
- id: leftover-redirect
  difficulty: easy
  cause: A leftover `temporal-redirect` annotation sent every request to a maintenance page.
  set: {"objects.ingress.metadata.annotations['nginx.ingress.kubernetes.io/temporal-redirect']": "https://status.example/maintenance"}
  diagnosis: {command: kubectl describe ingress $(staff), shows: temporal-redirect}
  fix: kubectl annotate ingress $(staff) nginx.ingress.kubernetes.io/temporal-redirect-
- id: value-case
  difficulty: hard
  cause: The value of `auth-type` was `Basic`. Values are case-sensitive, and the controller accepts only `basic` or `digest`.
  set: {"objects.ingress.metadata.annotations['nginx.ingress.kubernetes.io/auth-type']": Basic}
  diagnosis: {command: kubectl describe ingress $(staff), shows: "auth-type: Basic"}
  fix: kubectl annotate ingress $(staff) nginx.ingress.kubernetes.io/auth-type=basic --overwrite
- id: wrong-prefix
  difficulty: hard
  cause: The key of `auth-type` had the wrong prefix. The API server accepts any key, and the controller ignored it.
  unset: ["objects.ingress.metadata.annotations['nginx.ingress.kubernetes.io/auth-type']"]
  set: {"objects.ingress.metadata.annotations['ingress.nginx.kubernetes.io/auth-type']": basic}
  diagnosis: {command: kubectl describe ingress $(staff), shows: ingress.nginx.kubernetes.io}
  fix: kubectl annotate ingress $(staff) ingress.nginx.kubernetes.io/auth-type- nginx.ingress.kubernetes.io/auth-type=basic
- id: label-instead-of-annotation
  difficulty: hard
  cause: "`auth-type` was set as a label. The controller reads only annotations."
  unset: ["objects.ingress.metadata.annotations['nginx.ingress.kubernetes.io/auth-type']"]
  set: {"objects.ingress.metadata.labels['nginx.ingress.kubernetes.io/auth-type']": basic}
  diagnosis: {command: kubectl get ingress $(staff) --show-labels, shows: auth-type=basic}
  fix: kubectl annotate ingress $(staff) nginx.ingress.kubernetes.io/auth-type=basic
shortcuts:
- kubectl create secret generic $(staff)-users --from-literal=auth=me:x --dry-run=client -o yaml | kubectl replace -f -
- kubectl delete pod $(staff)
