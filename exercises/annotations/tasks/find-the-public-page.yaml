title: Find the page that lost its password
diagnosis: true
variables:
  name: [refunds, returns, vouchers]
task: >-
  Three internal pages must ask for a password. Each Ingress has annotations for that, and each passed its review. Test the pages with
  `kubectl exec client -- wget -qO- http://HOST`, and repair what you find.
addons: [ingress-nginx]
given:
- apiVersion: networking.k8s.io/v1
  kind: Ingress
  metadata:
    name: staff
    annotations: {nginx.ingress.kubernetes.io/auth-type: basic, nginx.ingress.kubernetes.io/auth-secret: staff-users}
  spec:
    ingressClassName: nginx
    rules:
    - host: staff.shop.example
      http:
        paths:
        - path: /
          pathType: Prefix
          backend:
            service:
              name: staff
              port: {number: 80}
- apiVersion: networking.k8s.io/v1
  kind: Ingress
  metadata:
    name: $(name)
    annotations: {nginx.ingress.kubernetes.com/auth-type: basic, nginx.ingress.kubernetes.io/auth-secret: staff-users}
  spec:
    ingressClassName: nginx
    rules:
    - host: $(name).shop.example
      http:
        paths:
        - path: /
          pathType: Prefix
          backend:
            service:
              name: staff
              port: {number: 80}
- apiVersion: networking.k8s.io/v1
  kind: Ingress
  metadata:
    name: reports
    annotations: {nginx.ingress.kubernetes.io/auth-type: basic, nginx.ingress.kubernetes.io/auth-secret: staff-user}
  spec:
    ingressClassName: nginx
    rules:
    - host: reports.shop.example
      http:
        paths:
        - path: /
          pathType: Prefix
          backend:
            service:
              name: staff
              port: {number: 80}
setup:
- kubectl: create deployment staff --image=nginx:1.27
- kubectl: expose deployment staff --port=80
- kubectl: run client --image=busybox:1.37 -- sleep infinity
- kubectl: create secret generic staff-users --from-literal=auth='ann:$apr1$Xq3vT9ak$hS9nrxfKDcypKzmCWuGjG1'
- run: 1m
opening:
- kubectl get ingresses
rules:
  allow:
  - kind: Ingress
    name: $(name)
    fields: [metadata.annotations]
  - kind: Ingress
    name: reports
    fields: [metadata.annotations]
goals:
- goal: The page that is public answers `401 Unauthorized`.
  feedback: Compare its keys, letter by letter, with those of a page that works.
  do:
  - kubectl: {command: "exec client -- wget -qO- http://$(name).shop.example", may_fail: true}
  expect:
  - output: {contains: "401"}
  - field:
      kind: Ingress
      name: $(name)
      path: metadata.annotations['nginx.ingress.kubernetes.io/auth-type']
      equals: basic
  hints:
  - &hint-1 "`kubectl describe ingresses | grep -e ^Name: -e auth` prints the annotations of all three."
  - The controller ignores a key whose prefix is not exactly `nginx.ingress.kubernetes.io`.
- goal: The page that nobody can open answers `401 Unauthorized` too.
  feedback: Check what its values refer to.
  do:
  - kubectl: {command: "exec client -- wget -qO- http://reports.shop.example", may_fail: true}
  expect:
  - output: {contains: "401"}
  hints:
  - *hint-1
  - Compare each `auth-secret` with `kubectl get secrets`.
solution: |-
  kubectl annotate ingress $(name) nginx.ingress.kubernetes.com/auth-type- nginx.ingress.kubernetes.io/auth-type=basic
  kubectl annotate ingress reports nginx.ingress.kubernetes.io/auth-secret=staff-users --overwrite
walkthrough:
- symptom: Only `staff` asks for a password. `$(name)` is public, and `reports` fails for everybody.
  run: |
    kubectl exec client -- wget -qO- http://staff.shop.example
    kubectl exec client -- wget -qO- http://$(name).shop.example
    kubectl exec client -- wget -qO- http://reports.shop.example
  shows: ["<title>Welcome", "503"]
- diagnose: One prefix ends in `.com` instead of `.io`. The controller ignores a key that it does not know.
  run: kubectl describe ingress $(name)
  shows: kubernetes.com
- diagnose: The other Ingress names a Secret that does not exist. The final `s` is missing.
  run: |
    kubectl describe ingress reports
    kubectl get secrets
  shows: staff-user
- fix: Replace the wrong key, and overwrite the wrong value. A hyphen after a key removes it.
- verify: Both pages ask for a password.
  run: |
    kubectl exec client -- wget -qO- http://$(name).shop.example
    kubectl exec client -- wget -qO- http://reports.shop.example
  shows: "401"
