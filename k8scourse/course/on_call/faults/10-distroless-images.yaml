shell-wrapper:
  symptom: orders
  lesson: distroless-images/debugging-without-a-shell
  story: Mira wanted each worker to log a line when it starts, and wrapped its command in a shell.
  inject: kubectl patch deployment worker --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/command","value":["sh","-c","echo starting; exec python3 -m photo_shop worker"]}]'
  place: "Deployment `worker`: `command`"
  why: The command runs a program from the image, and a distroless image has no `sh`.
  wrong:
  - "`command` is appended to the entrypoint of the image, so Python was asked to run a script named `sh`, which it could not find."
  - A container that does not run as root may not start a shell.
  - "`echo` could not write, because the root filesystem is read-only."
  reason: start_failed
  evidence:
  - {run: kubectl describe pods -l app=worker, shows: executable file not found, means: The container cannot start its program.}
  - {run: kubectl describe deployment worker, shows: echo starting, means: The Pod template replaces the image's entrypoint with a shell.}
  repair: kubectl rollout undo deployment/worker

probe-with-curl:
  symptom: release
  lesson: distroless-images/multi-stage-builds
  story: Theo added a startup probe that he had copied from an older project.
  inject: kubectl patch deployment web --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/startupProbe","value":{"exec":{"command":["curl","-f","http://localhost:8080/healthz"]}}}]'
  place: "Deployment `web`: `startupProbe`"
  why: An `exec` probe runs inside the container, and the image has no `curl`, so the new Pod never counted as started.
  wrong:
  - A startup probe runs before the container is started, so nothing was listening on the port yet, and the probe could never succeed.
  - The kubelet runs the probe on the node, where `localhost` is not the Pod.
  - The default-deny policy dropped the probe's connection.
  evidence:
  - {run: kubectl events --types=Warning, shows: executable file not found, means: The probe of the new Pod cannot find its program.}
  - {run: kubectl describe deployment web, shows: curl, means: "It needs `curl`, which the image does not have."}
  repair: kubectl rollout undo deployment/web --to-revision=1

root-again:
  symptom: release
  lesson: distroless-images/non-root
  story: Mira suspected a problem with permissions, and ran `web` as root to find out.
  inject: kubectl patch deployment web --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/securityContext/runAsUser","value":0}]'
  place: "Deployment `web`: the container's `runAsUser`"
  why: With `runAsNonRoot`, the kubelet refuses to start a container whose UID is 0.
  wrong:
  - A distroless image has no user `root`, so the runtime could not find it.
  - The Pod's `runAsUser` and the container's differed, which the API server rejects.
  reason: container_not_created
  evidence:
  - {run: kubectl get pods, shows: CreateContainerConfigError, means: The kubelet does not start the new container.}
  - {run: kubectl events --types=Warning, shows: non-root, means: Its user contradicts `runAsNonRoot`.}
  repair: kubectl rollout undo deployment/web --to-revision=1
  masks: ["kubectl patch deployment web --type=json -p '[{\"op\":\"add\",\"path\":\"/spec/template/spec/containers/0/securityContext/runAsNonRoot\",\"value\":false}]'"]

libraries-out-of-reach:
  symptom: orders
  lesson: distroless-images/multi-stage-builds
  story: Mira built a smaller image for the workers, and its last stage lacks the libraries.
  inject: |
    docker build -q -t my-shop:1.1 -f - app <<'EOF'
    FROM gcr.io/distroless/python3-debian13:nonroot
    WORKDIR /app
    COPY photo_shop photo_shop
    USER 10001:10001
    ENTRYPOINT ["python3", "-m", "photo_shop"]
    EOF
    kubectl set image deployment/worker '*=my-shop:1.1'
  place: "Deployment `worker`: its image"
  why: An image has only what its last stage copies, and this one lacked a library that the program imports.
  wrong:
  - The node had no copy of the new tag, and could not pull it.
  - The image installs its libraries at the start, which the read-only filesystem prevented.
  reason: container_failed
  evidence:
  - {run: kubectl logs -l app=worker, shows: ModuleNotFoundError, means: The program starts and misses a library.}
  - {run: kubectl get deployments -o wide, shows: "my-shop:1.1", means: Only `worker` runs a new image.}
  repair: kubectl apply -f shop/

restricted-namespace:
  symptom: smoke-test
  needs: [garbage-collection]
  lesson: distroless-images/non-root
  story: Theo enforced the restricted standard in the namespace, after he had checked the Pods that were running.
  inject: |
    kubectl label namespace shop pod-security.kubernetes.io/enforce=restricted
    sleep 480
  place: "CronJob `smoke-test`: its `securityContext`"
  why: The API server checks each new Pod against the namespace's standard, so the Job was created and its Pod was refused.
  wrong:
  - The label makes the kubelet stop every container that runs as root, so the test was killed before it could send its request to the shop.
  - The restricted standard forbids Jobs, so the CronJob could not create one.
  - The Pod started, but the standard blocks its connections to other Pods.
  evidence:
  - {run: kubectl events --types=Warning, shows: violates PodSecurity, means: "The Job cannot create its Pod, and the message lists what the Pod lacks."}
  repair: |
    kubectl patch cronjob smoke-test --type=json -p '[{"op":"add","path":"/spec/jobTemplate/spec/template/spec/containers/0/securityContext","value":{"runAsNonRoot":true,"runAsUser":100,"allowPrivilegeEscalation":false,"capabilities":{"drop":["ALL"]},"seccompProfile":{"type":"RuntimeDefault"}}}]'
  refusal: the namespace no longer enforces the restricted standard
  gone: [{field: {kind: Namespace, name: shop, path: "metadata.labels['pod-security.kubernetes.io/enforce']", equals: restricted}}]
  masks: [kubectl label namespace shop pod-security.kubernetes.io/enforce-]
