# What all topics share. Each file in topics/ adds one part of the photo shop; see catalog.py for the format.
variables:
  host: [photos.example, pictures.example, snapshots.example, portraits.example]
cluster:
  nodes: [worker-1, worker-2]
  images:
    nginx:1.72: {pull: fails}
    registry.example/albums:3: {listens: [8080, 8443, 9000]}
    registry.example/prints:5:
      entrypoint: [/nodejs/bin/node]
      cmd: [server.js]
      user: nonroot
      workdir: /app
      files: {/nodejs/bin/node: ELF, /app/server.js: x}
      listens: [8080]
client:
  apiVersion: v1
  kind: Pod
  metadata: {name: client}
  spec: {containers: [{name: main, image: "curlimages/curl:8.11.1", command: [sleep, infinity]}]}
task: >-
  You are on call for a photo shop. Each part below has one fault. Find the faults and fix them. Unless a goal says
  otherwise, its objects are in the namespace `default`. To send test requests, use `kubectl exec client -- curl URL`.
  The parts are independent, so you can work on them in any order.
