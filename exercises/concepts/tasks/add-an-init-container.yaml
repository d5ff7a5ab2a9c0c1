title: Prepare a file before the server starts
type: practice
variables:
  name: [gallery, showroom, portfolio]
task: The gallery serves an empty directory. Let an init container with the image `busybox:1.37` write the text `Gallery` to `index.html` in the volume `pages`.
files:
  $(name).yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: $(name)
    spec:
      selector:
        matchLabels:
          app: $(name)
      template:
        metadata:
          labels:
            app: $(name)
        spec:
          containers:
            - name: nginx
              image: nginx:1.27
              volumeMounts:
                - name: pages
                  mountPath: /usr/share/nginx/html
          volumes:
            - name: pages
              emptyDir: {}
opening: [kubectl apply -f $(name).yaml]
goals:
- goal: The Pod has an init container.
  feedback: An init container is listed under `initContainers`, and runs to its end before the others start.
  expect: [{field: {kind: Deployment, name: $(name), path: "spec.template.spec.initContainers[0].image", contains: busybox}}]
  hints:
  - Add `initContainers` next to `containers`, and adapt the container `write-page` from the lesson.
- goal: Every new Pod serves a page that contains `Gallery`.
  after: [1]
  feedback: Containers share only the volumes that both mount. A redirection such as `>` works only in a command that a shell runs.
  do:
  - kubectl: delete pods -l app=$(name)
  - run: 30s
  - kubectl: {command: exec deploy/$(name) -c nginx -- curl -s localhost, may_fail: true}
  expect: [{output: {contains: Gallery}}]
  hints:
  - The two containers share only the files of a volume that both mount.
  - Let the init container write `Gallery` to `index.html` in that volume.
solution:
  files:
    $(name).yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: $(name)
      spec:
        selector:
          matchLabels:
            app: $(name)
        template:
          metadata:
            labels:
              app: $(name)
          spec:
            initContainers:
              - name: write-page
                image: busybox:1.37
                command: [sh, -c, echo Gallery > /pages/index.html]
                volumeMounts:
                  - name: pages
                    mountPath: /pages
            containers:
              - name: nginx
                image: nginx:1.27
                volumeMounts:
                  - name: pages
                    mountPath: /usr/share/nginx/html
            volumes:
              - name: pages
                emptyDir: {}
  run: kubectl apply -f $(name).yaml
walkthrough:
- fix: The init container runs first, and leaves the page in the volume that nginx also mounts.
- verify: nginx serves the page.
  run: kubectl exec deploy/$(name) -- curl -s localhost
  shows: Gallery
