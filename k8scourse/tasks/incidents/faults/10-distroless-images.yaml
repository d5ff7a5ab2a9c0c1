shell-wrapper:
  symptom: orders
  lesson: distroless-images/debugging-without-a-shell
  story: Mira wanted each worker to log a line when it starts, and wrapped its command in a shell.
  inject: kubectl patch deployment worker --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/command","value":["sh","-c","echo starting; exec python3 -m photo_shop worker"]}]'
  place: Deployment `worker`
  why: Its `command` started a shell, which a distroless image does not have.
  question: The node has a shell. Why could the container not start `sh`?
  answer: A container looks for programs in its own file system.
  wrong:
  - Only a container that runs as root may use the shell of its node.
  - Kubernetes refuses shells in images that are marked as distroless.
  reason: start_failed
  evidence:
  - {run: kubectl describe pods -l app=worker, shows: executable file not found, means: The container cannot start its program.}
  - {run: kubectl describe deployment worker, shows: echo starting, means: The Pod template replaces the image's entrypoint with a shell.}
  repair: kubectl rollout undo deployment/worker
  alternatives:
  - kubectl patch deployment worker --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/command","value":["python3","-m","photo_shop"]}]'
  masks:
  - |
    kubectl patch deployment worker --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/command"}]'
    kubectl set image deployment/worker '*=photo-shop:1.0'

probe-with-curl:
  symptom: release
  lesson: distroless-images/multi-stage-builds
  story: Theo added a startup probe that he had copied from an older project.
  inject: kubectl patch deployment web --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/startupProbe","value":{"exec":{"command":["curl","-f","http://localhost:8080/healthz"]}}}]'
  place: Deployment `web`
  why: Its startup probe ran `curl`, which the image lacks, so new containers never counted as started.
  question: An `httpGet` probe works with the same image. Why?
  answer: The kubelet sends that request, from outside the container.
  wrong:
  - The kubelet copies a small HTTP client into the container.
  - That probe only tests whether the container declares the port.
  reason: probe_failed
  evidence:
  - {run: kubectl events --types=Warning, shows: executable file not found, means: The probe of the new Pod cannot find its program.}
  - {run: kubectl describe deployment web, shows: curl, means: "It needs `curl`, which the image does not have."}
  repair: kubectl rollout undo deployment/web --to-revision=1
  alternatives:
  - kubectl patch deployment web --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/startupProbe","value":{"httpGet":{"path":"/healthz","port":8080}}}]'
  refusal: a probe of `web` still runs a command that does not ask the shop
  gone:
  - succeeds: |
      command=$(kubectl get deployment web -n shop -o jsonpath='{.spec.template.spec.containers[0].startupProbe.exec}')
      test -z "$command" || echo "$command" | grep -q -e localhost -e 127.0.0.1
  masks:
  - kubectl patch deployment web --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/startupProbe/exec/command","value":["python3","--version"]}]'

root-again:
  symptom: release
  lesson: distroless-images/non-root
  story: Mira suspected a problem with permissions, and ran `web` as root to find out.
  inject: kubectl patch deployment web --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/securityContext/runAsUser","value":0}]'
  place: Deployment `web`
  why: "It set `runAsUser: 0` together with `runAsNonRoot`, so the kubelet refused the container."
  question: Suppose that the Pod had set no user, and its image had `USER nonroot`, as a name. Would `runAsNonRoot` have let it start?
  answer: No, because the kubelet can verify only a numeric user.
  wrong:
  - Yes, because the kubelet looks the name up.
  - Yes, because it refuses only the name `root`.
  reason: container_not_created
  evidence:
  - {run: kubectl get pods, shows: CreateContainerConfigError, means: The kubelet does not start the new container.}
  - {run: kubectl events --types=Warning, shows: non-root, means: Its user contradicts `runAsNonRoot`.}
  repair: kubectl rollout undo deployment/web --to-revision=1
  alternatives:
  - kubectl patch deployment web --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/securityContext/runAsUser","value":10001}]'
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
  place: Deployment `worker`
  why: Its image did not include the libraries, so the program failed at an import.
  question: The build had installed the libraries, without an error. Why were they not in the image?
  answer: An image has only its last stage, and what is copied into that.
  wrong:
  - A build removes the files that no `CMD` or `ENTRYPOINT` names.
  - They were, but a Pod starts with only the top layer.
  reason: container_failed
  evidence:
  - {run: kubectl logs -l app=worker, shows: ModuleNotFoundError, means: The program starts and misses a library.}
  - {run: kubectl get deployments -o wide, shows: "my-shop:1.1", means: Only `worker` runs a new image.}
  repair: kubectl apply -f shop/
  alternatives:
  - |
    docker build -q -t my-shop:1.2 app
    kubectl set image deployment/worker '*=my-shop:1.2'
  masks:
  - kubectl set image deployment/worker '*=photo-shop:1.0'

restricted-namespace:
  symptom: smoke-test
  needs: [garbage-collection]
  lesson: distroless-images/non-root
  story: Theo enforced the restricted standard in the namespace, after he had checked the Pods that were running.
  inject: |
    kubectl label namespace shop pod-security.kubernetes.io/enforce=restricted
    sleep 480
  place: CronJob `smoke-test`
  why: Its Pod did not meet the namespace's security standard, so the API server refused it.
  question: Theo had checked all running Pods. Why did he see no problem?
  answer: The standard is enforced when a Pod is created, and no Pod of the CronJob was running.
  wrong:
  - The standard applies to Pods only after they have run for some time.
  - The standard has stricter rules for the Pods of Jobs than for those of Deployments and StatefulSets.
  reason: pod_refused
  evidence:
  - {run: kubectl events --types=Warning, shows: violates PodSecurity, means: "The Job cannot create its Pod, and the message lists what the Pod lacks."}
  repair: |
    kubectl patch cronjob smoke-test --type=json -p '[{"op":"add","path":"/spec/jobTemplate/spec/template/spec/containers/0/securityContext","value":{"runAsNonRoot":true,"runAsUser":100,"allowPrivilegeEscalation":false,"capabilities":{"drop":["ALL"]},"seccompProfile":{"type":"RuntimeDefault"}}}]'
  alternatives:
  - kubectl patch cronjob smoke-test -p '{"spec":{"jobTemplate":{"spec":{"template":{"spec":{"securityContext":{"runAsNonRoot":true,"runAsUser":10001,"seccompProfile":{"type":"RuntimeDefault"}},"containers":[{"name":"curl","securityContext":{"allowPrivilegeEscalation":false,"capabilities":{"drop":["ALL"]}}}]}}}}}}'
  refusal: the namespace no longer enforces the restricted standard
  gone: [{field: {kind: Namespace, name: shop, path: "metadata.labels['pod-security.kubernetes.io/enforce']", equals: restricted}}]
  masks: [kubectl label namespace shop pod-security.kubernetes.io/enforce-]
