title: Put a Go program on the static image
type: practice
variables:
  name: [resizer, cropper, encoder]
task: The image of `$(name)` contains the whole Go compiler, and runs as root. Rewrite the Dockerfile, and build it with `docker build -t $(name):2 .`
cluster: {nodes: 1}
image_tag: $(name):2
files:
  Dockerfile: |
    FROM golang:1.26
    WORKDIR /src
    COPY main.go ./
    RUN go build -o /$(name) main.go
    ENTRYPOINT ["/$(name)"]
  main.go: |
    package main

    import "net/http"

    func main() {
    	http.ListenAndServe(":8080", http.FileServer(http.Dir("/tmp")))
    }
goals:
- goal: The image `$(name):2` is based on the smallest distroless image, with the tag for an unprivileged user.
  feedback: The last `FROM` decides the base, and its tag decides the user. The last line of `docker history $(name):2` names it.
  do: [{shell: "docker history $(name):2 2>&1 || true"}]
  expect: [{output: {matches: "(?s).*distroless/static(-debian1[23])?:nonro.*"}}]
  hints:
  - Name the first stage, and add a final stage that copies only the binary.
  - Use `gcr.io/distroless/static-debian13:nonroot`, and put `CGO_ENABLED=0` before `go build`.
- goal: A Pod with that image keeps running.
  after: [1]
  feedback: >-
    This base image has no C library and no shell, which a dynamically linked program and a command in shell form need. Try `kubectl run test
    --image=$(name):2`, and read its log.
  do: [{shell: "kubectl run check --image=$(name):2; sleep 30"}]
  expect: [{container: {pod: check, container: check, state: running, restarts: 0}}]
  hints:
  - The `static` image has no C library, so the binary must not need one.
  - Put `CGO_ENABLED=0` before `go build`, and start the binary in the exec form.
solution:
  files:
    Dockerfile: |
      FROM golang:1.26 AS build
      WORKDIR /src
      COPY main.go ./
      RUN CGO_ENABLED=0 go build -o /$(name) main.go

      FROM gcr.io/distroless/static-debian13:nonroot
      COPY --from=build /$(name) /$(name)
      ENTRYPOINT ["/$(name)"]
  run: docker build -t $(name):2 .
walkthrough:
- fix: With `CGO_ENABLED=0`, the binary needs no C library. So the final stage needs only the `static` image and this file.
- verify: A Pod with the image keeps running.
  minutes: 0
  run: |
    kubectl run trial --image=$(name):2
    sleep 30
    kubectl get pod trial
  shows: Running 0
