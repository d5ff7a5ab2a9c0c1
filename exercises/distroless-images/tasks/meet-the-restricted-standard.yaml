title: Meet the restricted standard
variables:
  namespace: [shop, store, outlet]
task: The namespace `$(namespace)` enforces the `restricted` standard, and rejects this Pod. Its image does not select a user, but the program works with any UID. Apply the file, read the error, and complete the manifest.
cluster:
  nodes: 1
  images: {"registry.example/prints:1": {entrypoint: [/prints], files: {/prints: ELF}}}
given:
- {apiVersion: v1, kind: Namespace, metadata: {name: $(namespace), labels: {pod-security.kubernetes.io/enforce: restricted}}}
files:
  prints.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: prints
      namespace: $(namespace)
    spec:
      containers:
        - name: prints
          image: registry.example/prints:1
goals:
- goal: The Pod `prints` exists in `$(namespace)`, and meets the `restricted` standard.
  feedback: The error names each missing setting.
  do:
  - check: [{exists: {kind: Pod, namespace: $(namespace), name: prints}}]
  - kubectl: label namespace $(namespace) pod-security.kubernetes.io/enforce=restricted --overwrite
  - shell: |
      kubectl get pod prints -n $(namespace) -o json | jq 'del(.spec.ephemeralContainers)' | kubectl replace --force -f - 2>&1 || true
  expect:
  - output: {contains: replaced}
  hints:
  - Apply the file. The error lists every setting that is missing.
  - Give the container a `securityContext` with `runAsNonRoot`, `allowPrivilegeEscalation`, `capabilities` and `seccompProfile`, as the error says.
- goal: Its container runs.
  after: [1]
  feedback: Read `kubectl events -n $(namespace)`. To change the security context, recreate the Pod with `kubectl replace --force -f prints.yaml`.
  expect: [{condition: {kind: Pod, namespace: $(namespace), name: prints, type: Ready}}]
  hints:
  - Read the events in `kubectl describe pod prints -n $(namespace)`.
  - "`runAsNonRoot` only checks the user. Select one with `runAsUser: 65532`."
solution:
  files:
    prints.yaml: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: prints
        namespace: $(namespace)
      spec:
        containers:
          - name: prints
            image: registry.example/prints:1
            securityContext:
              runAsNonRoot: true
              runAsUser: 65532
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                  - ALL
              seccompProfile:
                type: RuntimeDefault
  run: kubectl apply -f prints.yaml
walkthrough:
- symptom: The error lists each missing setting.
  run: kubectl apply -f prints.yaml
  shows: violates
- fix: Add them. `runAsNonRoot` only checks the user, so also select one.
- verify: The Pod is admitted, and runs.
  run: kubectl get pods -n $(namespace)
  shows: 1/1 Running
wrong_answers:
- answer: |
    kubectl label namespace $(namespace) pod-security.kubernetes.io/enforce-
    kubectl apply -f prints.yaml
    kubectl label namespace $(namespace) pod-security.kubernetes.io/enforce=restricted
  fails: [1]
  misconception: Every Pod in a namespace meets its current standard.
