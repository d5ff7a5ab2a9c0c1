title: Repair misplaced annotations
diagnosis: true
minutes: 15
task: Deploy the staff page from the file. The Secret `staff-users` and the Pod `client` exist and are correct.
addons: [ingress-nginx]
setup:
- kubectl: run client --image=busybox:1.37 -- sleep infinity
- kubectl: create secret generic staff-users --from-literal=auth='ann:$apr1$Xq3vT9ak$hS9nrxfKDcypKzmCWuGjG1'
- run: 1m
files:
  staff.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: staff
      annotations:
        example.com/build: 1187
    spec:
      replicas: 1
      selector:
        matchLabels:
          app: staff
      template:
        metadata:
          labels:
            app: staff
          annotations:
            app.kubernetes.io/component: backoffice
        spec:
          containers:
            - name: nginx
              image: nginx:1.27
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: staff
      annotations:
        nginx.ingress.kubernetes.io/auth-type: basic
        nginx.ingress.kubernetes.io/auth-secret: staff-users
    spec:
      selector:
        app.kubernetes.io/component: backoffice
      ports:
        - port: 80
    ---
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata:
      name: staff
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
                    port:
                      number: 80
goals:
- goal: The Deployment `staff` exists, and records its build number.
  feedback: Apply the file, and read the error.
  expect:
  - field: {kind: Deployment, name: staff, path: "metadata.annotations['example.com/build']", equals: "1187"}
  hints:
  - Apply the file, and read the error.
  - An annotation must be a string, so put the number in quotes.
- goal: The Service `staff` leads to the Pod.
  after: [1]
  feedback: Compare its selector with `kubectl get pods --show-labels`.
  do:
  - kubectl: {command: "exec client -- wget -qO- -T 2 http://staff", may_fail: true}
  expect:
  - output: {contains: Welcome to nginx}
  hints:
  - Compare the selector of the Service with `kubectl get pods --show-labels`.
  - In the Pod template, turn the annotation into a label.
- goal: "`kubectl exec client -- wget -qO- http://staff.shop.example` reports `401 Unauthorized`."
  after: [2]
  feedback: On which kind of object does ingress-nginx look for its annotations?
  do:
  - kubectl: {command: "exec client -- wget -qO- http://staff.shop.example", may_fail: true}
  expect:
  - output: {contains: "401"}
  hints:
  - From which kind of object does the ingress controller read its annotations?
  - Move both `auth` annotations to the Ingress.
solution:
  files:
    staff.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: staff
        annotations:
          example.com/build: "1187"
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: staff
        template:
          metadata:
            labels:
              app: staff
              app.kubernetes.io/component: backoffice
          spec:
            containers:
              - name: nginx
                image: nginx:1.27
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: staff
      spec:
        selector:
          app.kubernetes.io/component: backoffice
        ports:
          - port: 80
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata:
        name: staff
        annotations:
          nginx.ingress.kubernetes.io/auth-type: basic
          nginx.ingress.kubernetes.io/auth-secret: staff-users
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
                      port:
                        number: 80
  run: kubectl apply -f staff.yaml
walkthrough:
- symptom: The Deployment is rejected, because an annotation is a number.
  run: kubectl apply -f staff.yaml
  shows: annotations
- fix: Quotes make it a string.
  edit: staff.yaml
  replace:
    "1187": '"1187"'
  run: kubectl apply -f staff.yaml
- diagnose: The Service has no endpoints. It selects a label that the Pod does not have.
  run: |
    kubectl describe service staff
    kubectl get pods --show-labels
  shows: ["Selector:", "Endpoints:", "app=staff"]
- fix: The template has this key as an annotation, which no selector can match. Make it a label.
  edit: staff.yaml
  replace:
    "      annotations:\n        app.kubernetes.io": "        app.kubernetes.io"
  run: kubectl apply -f staff.yaml
- diagnose: The page works, but without a password. The controller reads the annotations of the Ingress, and there are none.
  run: |
    kubectl exec client -- wget -qO- http://staff.shop.example
    kubectl describe ingress staff
  shows: ["<title>Welcome", "Annotations:"]
- fix: Move them from the Service to the Ingress.
- verify: The page asks for a password.
  run: kubectl exec client -- wget -qO- http://staff.shop.example
  shows: "401"
takeaway: >-
  **Solved.** The password protects only the way through the Ingress. Pods can still call the Service directly, unless a NetworkPolicy
  prevents it.
