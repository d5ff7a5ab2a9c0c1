title: The shop that never opened
type: diagnosis
variables:
  fault:
  - name: version
    release: 1
    edit: "image: photo-shop:1.0\n          env: [{name: SHOP_VERSION, value: '0.1'}]"
    look: kubectl logs deployment/web
    shows: SHOP_VERSION
    why: The program ends, because it does not know the version in this variable. The image has the right one built in.
    fix: kubectl set env deployment/web SHOP_VERSION-
  - name: tag
    release: 2
    edit: "image: photo-shop:v2.0"
    look: kubectl events --types=Warning
    shows: not found
    why: The registry has no such tag.
    fix: kubectl set image deployment/web photo-shop=photo-shop:2.0
  - name: argument
    release: 1
    edit: "image: photo-shop:1.0\n          args: [gallery]"
    look: kubectl logs deployment/web
    shows: argument
    why: The program ends, because it does not know its argument. Without one, it shows the gallery.
    fix: kubectl patch deployment web --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/args"}]'
task: Someone has just set up version $(fault.release).0 of the shop, and no visitor has seen it yet. Find out why, and repair the Deployment `web`.
stage: front-page
cluster: {nodes: 2}
changes:
  web.yaml: {"image: photo-shop:1.0": $(fault.edit)}
prepare: [sleep 40]
opening: [kubectl get pods]
rules:
  allow: [{kind: Deployment, name: web, fields: [spec.template]}, {kind: Pod}]
  limits:
  - {says: "repair the Deployment `web`", rule: decoys}
panels: [Cluster+plain]
goals:
- goal: Visitors see the gallery of that version, also after the Pods are replaced.
  feedback: >-
    Every new Pod comes from the Deployment's template, and repeats any mistake in it. Choose a Pod, and ask `kubectl describe pod
    NAME` and `kubectl logs NAME`.
  causes:
  - when: [{gallery: 6}]
    text: The shop runs, but not in version $(fault.release).0. The last line of its page names the version.
  test: Replace the Pods
  do:
  - show: Visitors ask for the gallery.
  - shell: kubectl delete pods -l app=web; sleep 30
  - show: The Pods of **web** are replaced.
  expect: [{gallery: 6}, {page: {contains: v$(fault.release)}}]
  hints:
  - If the container has never started, read the events. If it has restarted, read the logs.
  - {when: version, hint: "Run `kubectl edit deployment web`, and delete `env` with the two lines below it."}
  - {when: tag, hint: "Run `kubectl edit deployment web`, and change the image to `photo-shop:2.0`."}
  - {when: argument, hint: "Run `kubectl edit deployment web`, and delete `args` with the line below it."}
takeaway: >-
  The shop is open. You changed the Deployment, so it replaced both Pods, and every later Pod will have the repair too.
solution: $(fault.fix)
walkthrough:
- symptom: No Pod is ready.
  run: kubectl get pods
  shows: 0/1
- diagnose: $(fault.why)
  run: $(fault.look)
  shows: $(fault.shows)
- when: version
  fix: Remove the variable.
  run: kubectl edit deployment web
  replace: {"- env:\n        - name: SHOP_VERSION\n          value: \"0.1\"\n        image:": "- image:"}
- when: tag
  fix: Correct the tag.
  run: kubectl set image deployment/web photo-shop=photo-shop:2.0
- when: argument
  fix: Remove the argument.
  run: kubectl edit deployment web
  replace: {"- args:\n        - gallery\n        image:": "- image:"}
- verify: The new Pods run.
  run: kubectl get pods
  shows: 1/1 Running
wrong_answers:
- answer: kubectl delete pods --all
  fails: [1]
  misconception: A Pod that fails only needs to be replaced.
  outcome: The Deployment creates the new Pods from the same template, so they fail in the same way.
