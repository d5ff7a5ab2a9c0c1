title: Choose a base image
type: practice
variables:
  name: [scanner, indexer, decoder]
task: The program `$(name)` must stay dynamically linked, and its container crashes. The file `ldd.txt` has the output of `ldd` from the build stage. Change only the final base image, and build with `docker build -t $(name):2 .`
cluster: {nodes: 1}
image_tag: $(name):2
files:
  Dockerfile: |
    FROM golang:1.26 AS build
    WORKDIR /src
    COPY main.go ./
    RUN CGO_ENABLED=1 go build -o /$(name) main.go

    FROM gcr.io/distroless/static-debian13:nonroot
    COPY --from=build /$(name) /$(name)
    ENTRYPOINT ["/$(name)"]
  ldd.txt: |
    linux-vdso.so.1
    libc.so.6 => /lib/x86_64-linux-gnu/libc.so.6
    /lib64/ld-linux-x86-64.so.2
  main.go: |
    package main

    import "net/http"

    func main() {
    	http.ListenAndServe(":8080", http.FileServer(http.Dir("/tmp")))
    }
goals:
- goal: A Pod with the image `$(name):2` keeps running.
  feedback: A dynamically linked program starts only if the image has every library that `ldd` lists.
  do:
  - shell: docker images $(name):2
  - check: [{output: {contains: $(name)}}]
  - shell: kubectl run check --image=$(name):2; sleep 30
  expect: [{container: {pod: check, container: check, state: running, restarts: 0}}]
  hints: &hints
  - The program needs glibc, but no C++ library.
  - Replace `static` with `base-nossl` in the last `FROM`.
- goal: Its base is a distroless image with the tag `nonroot`. It has the listed libraries, but no C++ libraries or language runtime.
  after: [1]
  feedback: Each distroless image adds libraries to a smaller one, and the tag decides the user. Compare `ldd.txt` with the table in the lesson.
  do: [{shell: "docker history $(name):2"}]
  expect: [{output: {matches: "(?s).*distroless/base(-nossl)?(-debian13)?:n.*"}}]
  hints: *hints
solution:
  files:
    Dockerfile: |
      FROM golang:1.26 AS build
      WORKDIR /src
      COPY main.go ./
      RUN CGO_ENABLED=1 go build -o /$(name) main.go

      FROM gcr.io/distroless/base-nossl-debian13:nonroot
      COPY --from=build /$(name) /$(name)
      ENTRYPOINT ["/$(name)"]
  run: docker build -t $(name):2 .
walkthrough:
- diagnose: The program needs the C library, which `static` lacks. It needs neither SSL nor C++.
  run: cat ldd.txt
  shows: libc.so
- fix: "`base-nossl` is the smallest image with that library."
- verify: A Pod with the image keeps running.
  minutes: 0
  run: |
    kubectl run trial --image=$(name):2
    sleep 30
    kubectl get pod trial
  shows: Running 0
wrong_answers:
- answer: |
    sed -i s/static/cc/ Dockerfile
    docker build -t $(name):2 .
  fails: [2]
  misconception: Every dynamically linked program needs the C++ libraries.
