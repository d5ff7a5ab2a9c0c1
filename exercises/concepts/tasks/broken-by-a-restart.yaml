title: Broken by a restart
type: diagnosis
variables:
  fault:
  - name: key
    title: Harbor Prints
    plant: kubectl create configmap settings --from-literal=heading='Harbor Prints' --dry-run=client -o yaml | kubectl replace -f -
    fix: kubectl patch configmap settings -p '{"data":{"title":"Harbor Prints"}}'
    why: The ConfigMap no longer has the key that the variable names.
  - name: secret
    title: Alpine Prints
    plant: kubectl delete secret passwords; kubectl create secret generic password --from-literal=staff=sesame
    fix: kubectl create secret generic passwords --from-literal=staff=sesame
    why: The Secret that the variable names no longer exists under that name.
task: >-
  The shop ran well until its Pods were replaced a moment ago, and the new ones do not start. Nobody has touched the Deployment. The
  heading should be `$(fault.title)`, and the staff's password is `sesame`.
stage: front-page
cluster: {nodes: 2}
changes:
  web.yaml:
    "photo-shop:1.0\n": |
      photo-shop:1.0
                env:
                  - {name: SHOP_TITLE, valueFrom: {configMapKeyRef: {name: settings, key: title}}}
                  - {name: STAFF_PASSWORD, valueFrom: {secretKeyRef: {name: passwords, key: staff}}}
prepare:
- kubectl create configmap settings --from-literal=title='$(fault.title)'
- kubectl create secret generic passwords --from-literal=staff=sesame
- kubectl rollout status deployment/web
setup: [{shell: $(fault.plant)}, {shell: "kubectl delete pods -l app=web; sleep 20"}]
opening: [kubectl get pods]
rules:
  allow: [{rule: data}, {kind: ConfigMap}, {kind: Secret}, {kind: Deployment, name: web, fields: [spec.template]}, {kind: Pod}]
goals:
- goal: Visitors see the gallery under the right heading.
  feedback: >-
    A container gets its variables when it starts, and each reference needs an object and a key of exactly that name. Read `kubectl events
    --types=Warning`.
  feedback_fields: [data, env, name, from-literal]
  do: [{show: Visitors ask for the gallery.}]
  expect: [{page: {contains: $(fault.title)}}]
  hints:
  - The events name an object and a key. Compare them with `kubectl describe configmaps,secrets`.
  - Change either side so that the names agree, for example with `kubectl edit`.
- goal: The staff's password is right, and is not written in the Deployment.
  after: [1]
  feedback: Keep the password in a Secret, and refer to it with `secretKeyRef`.
  do:
  - kubectl: get deployment web -o yaml
  - check: [{output: {not_contains: sesame}}]
  - kubectl: {command: "exec deployment/web -- sh -c 'echo \"<$STAFF_PASSWORD>\"'", may_fail: true}
  expect: [{output: {stdout: <sesame>}}]
  hints: ["`kubectl create secret generic NAME --from-literal=KEY=VALUE` creates a Secret."]
takeaway: >-
  The shop is open. The old Pods kept working, because they had read their variables before the mistake was made. After you change a ConfigMap or a
  Secret, restart the Pods while you are still watching.
solution: $(fault.fix)
walkthrough:
- symptom: The containers cannot be set up.
  run: kubectl get pods
  shows: CreateContainerConfigError
- diagnose: $(fault.why)
  run: kubectl events --types=Warning
  shows: "Error:"
- when: key
  fix: Give the key its old name. The kubelet tries again by itself.
  run: kubectl edit configmap settings
  replace: {"heading:": "title:"}
- when: secret
  fix: Create the Secret that the Deployment refers to. The kubelet tries again by itself.
- verify: The Pods run.
  run: kubectl get pods
  shows: 1/1 Running
wrong_answers:
- answer: kubectl delete pods -l app=web
  fails: [1]
  misconception: Pods that do not start need another restart.
  outcome: A container reads its variables when it starts. One of them still refers to something that does not exist, so the new Pods do not start either.
