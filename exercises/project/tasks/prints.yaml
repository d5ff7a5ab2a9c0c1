title: Build the print service
minutes: 20
task: The last service is a Go program that listens on port 8080. Write its Dockerfile, type `docker build -t prints:1 prints`, and deploy that image as `prints`.
files:
  prints/Dockerfile: ""
  shop/prints.yaml: ""
  prints/main.go: |
    package main

    import (
        "fmt"
        "log"
        "net/http"
    )

    func main() {
        http.HandleFunc("/", func(w http.ResponseWriter, r *http.Request) {
            fmt.Fprintln(w, "Order your prints here")
        })
        log.Fatal(http.ListenAndServe(":8080", nil))
    }
goals:
- goal: The Deployment `prints` has a ready Pod with the image `prints:1`.
  feedback: If the container exits, read its logs. Is the program statically linked?
  expect:
  - field: {kind: Deployment, namespace: shop, name: prints, path: "spec.template.spec.containers[0].image", equals: "prints:1"}
  - field: {kind: Deployment, namespace: shop, name: prints, path: "status.readyReplicas", greater_than: 0}
  hints: &hints
  - Build in a `golang:1.26` stage with `CGO_ENABLED=0`, and copy the program into `gcr.io/distroless/static-debian13:nonroot`.
  - >-
    Besides the Deployment, you need a Service, a path in an Ingress and a NetworkPolicy. A policy names the port of the Pod, not that
    of the Service.
- goal: The image has no shell, and runs as a user other than root.
  after: [1]
  do:
  - kubectl: run strict -n default --image=prints:1 --overrides='{"spec":{"securityContext":{"runAsNonRoot":true}}}'
  - run: 20s
  - kubectl: {command: exec -n default strict -- sh -c true, may_fail: true}
  expect:
  - container: {pod: strict, container: strict, state: running}
  - output: {contains: executable file not found}
  hints: *hints
- goal: "`http://shop.example/prints` is answered by the Service `prints`."
  after: [1]
  feedback: A status of 504 means that the Ingress controller cannot connect. What does your default policy do with a new Pod?
  do: [{kubectl: {command: "exec -n default visitor -- curl -si -m 3 http://shop.example/prints", may_fail: true}}]
  expect:
  - route: {url: "http://shop.example/prints", service: prints}
  - output: {contains: 200 OK}
  hints: *hints
takeaway: The shop has all its features.
solution:
  files:
    prints/Dockerfile: |
      FROM golang:1.26 AS build
      WORKDIR /src
      COPY main.go ./
      RUN CGO_ENABLED=0 go build -o /prints main.go

      FROM gcr.io/distroless/static-debian13:nonroot
      COPY --from=build /prints /prints
      EXPOSE 8080
      ENTRYPOINT ["/prints"]
    shop/prints.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: prints
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: prints
        template:
          metadata:
            labels:
              app: prints
          spec:
            containers:
              - name: prints
                image: prints:1
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: prints
      spec:
        selector:
          app: prints
        ports:
          - port: 80
            targetPort: 8080
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata:
        name: prints
      spec:
        ingressClassName: nginx
        rules:
          - host: shop.example
            http:
              paths:
                - path: /prints
                  pathType: Prefix
                  backend:
                    service:
                      name: prints
                      port:
                        number: 80
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: prints
      spec:
        podSelector:
          matchLabels:
            app: prints
        ingress:
          - from:
              - namespaceSelector:
                  matchLabels:
                    kubernetes.io/metadata.name: ingress-nginx
            ports:
              - port: 8080
  run: |
    docker build -t prints:1 prints
    kubectl apply -f shop/
