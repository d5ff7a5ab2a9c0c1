title: Can a note keep strangers out?
type: experiment
task: >-
  An **annotation** is a note with a name and a value. You can attach any note to anything in Kubernetes. Requests for the shop's secret preview
  pass the **Ingress**, a front door that the program **nginx** guards, and then the **Service**, which picks a **Pod**, a running copy of the shop. Only the office, with the
  addresses `192.0.2.0/24`, should get in.
stage: preview
changes:
  web.yaml: |
    apiVersion: v1
    kind: Pod
    metadata: {name: web, labels: {app: web}}
    spec:
      containers: [{name: shop, image: "photo-shop:2.0"}]
prepare: [sleep 20]
cluster: {nodes: 1}
panels: [Cluster+annotations+strangers]
files:
  preview.yaml: |
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata:
      name: preview
      annotations:
        note: Office only!
    spec:
      ingressClassName: nginx
      rules:
        - host: preview.example
          http:
            paths:
              - path: /
                pathType: Prefix
                backend:
                  service:
                    name: web
                    port:
                      number: 80
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: web
    spec:
      selector:
        app: web
      ports:
        - port: 80
          targetPort: 8080
controls:
- label: Note on the Ingress
  of: Ingress
  field: metadata.annotations
  options:
    a remark: {note: Office only!}
    allow-list: &misspelled {nginx.ingress.kubernetes.io/allow-list-source-range: 192.0.2.0/24}
    allowlist: &allow {nginx.ingress.kubernetes.io/allowlist-source-range: 192.0.2.0/24}
    denylist: &deny {nginx.ingress.kubernetes.io/denylist-source-range: 192.0.2.0/24}
- label: Note on the Service
  of: Service
  field: metadata.annotations
  options: {none: null, allow-list: *misspelled, allowlist: *allow, denylist: *deny}
wait: 5s
goals:
- goal: Are strangers refused?
  do:
  - start_visitors: http://preview.example
  - show: Kubernetes has **stored your notes**, without checking what they say.
  - run: 30s
  - show: "**Strangers** ask for the preview."
  expect: [{page: {status: 403}}]
  explanation: nginx looks on the Ingress for a note with exactly this name, and admits only the addresses in it.
  causes:
  - when: [{field: {kind: Service, name: web, path: "metadata.annotations['nginx.ingress.kubernetes.io/allowlist-source-range']", equals: 192.0.2.0/24}}]
    text: The note on the Service has the right name, but nothing reads it there. nginx reads only the Ingress.
  - when: [{field: {kind: Ingress, name: preview, path: "metadata.annotations['nginx.ingress.kubernetes.io/allow-list-source-range']", equals: 192.0.2.0/24}}]
    text: nginx knows no note with this spelling. It ignores the note, and nothing reports an error.
  - when: &denied [{field: {kind: Ingress, name: preview, path: "metadata.annotations['nginx.ingress.kubernetes.io/denylist-source-range']", equals: 192.0.2.0/24}}]
    text: nginx reads this note. But a denylist admits everyone who is not on it.
  - when: [{field: {kind: Ingress, name: preview, path: metadata.annotations.note, equals: Office only!}}]
    text: People can read the remark on the Ingress, but no program looks for it. Kubernetes only stores it.
- goal: Does the office still see the preview?
  panel: Cluster+annotations
  do:
  - start_visitors: {url: "http://preview.example", from: 192.0.2.200}
  - show: Kubernetes has **stored your notes**, without checking what they say.
  - run: 30s
  - show: People in **the office** ask for the preview.
  expect: [{page: {status: 200}}]
  explanation: No note on the Ingress tells nginx to refuse the office.
  causes:
  - when: *denied
    text: nginx does exactly what the note on the Ingress says, and refuses the addresses of the office.
takeaway: An annotation does something only if a program looks for that exact name, in that place.
