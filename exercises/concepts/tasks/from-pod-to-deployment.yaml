title: From a bare Pod to a Deployment
type: discovery
minutes: 15
variables:
  title: [Harbor Prints, City Lights, Desert Views]
task: >-
  Mira has started the shop as one bare Pod, `shop`, and has kept no manifest. Replace it with a Deployment, which you write in `web.yaml`.
  Visitors must get the same page as now, so first find out how that Pod was set up.
stage: address
cluster: {nodes: 2}
panels: [Cluster+labels+basics, Owners+basics]
changes:
  services.yaml: {"    app: web\n": "    app: storefront\n"}
prepare:
- kubectl run shop --image=photo-shop:2.0 --labels=app=storefront --env='SHOP_TITLE=$(title)'
- sleep 20
files:
  web.yaml: ""
opening: [kubectl get pods]
rules:
  allow: [{kind: Pod}]
goals:
- goal: After all Pods are deleted, visitors get the same page again, with its design and its heading.
  feedback: >-
    New Pods have only what the template gives them, and the Service finds them by their labels. `kubectl describe pod shop` shows the labels,
    the image and the variables that your template needs.
  causes:
  - when:
    - field: {kind: Deployment, name: web, path: spec.template.metadata.labels.app, equals: storefront}
    - field: {kind: Deployment, name: web, path: "spec.template.spec.containers[0].env", absent: true}
    - field: {kind: Deployment, name: web, path: "spec.template.spec.containers[0].envFrom", absent: true}
    text: The new Pods have the default heading. They get only what the template gives them, so compare it with `kubectl describe pod shop`.
  test: Delete all Pods
  do:
  - show: Visitors ask for the gallery.
  - shell: kubectl delete pods --all; sleep 30
  - show: "**All Pods** are deleted."
  expect: [{page: {contains: $(title)}}, {page: {contains: v2}}]
  hints:
  - Look for `Labels`, `Image` and `Environment` in `kubectl describe pod shop`.
  - "The selector and the template both need `app: storefront`. The container needs the image `photo-shop:2.0` and the variable `SHOP_TITLE`."
- goal: At least two replicas of a Deployment serve the shop, and the bare Pod is gone.
  after: [1]
  feedback: A Deployment does not take over a Pod that you created yourself. Delete it when the new ones are ready.
  feedback_fields: []
  do:
  - shell: |
      selector=$(kubectl get service web -o wide --no-headers | awk '{print $NF}')
      kubectl get pods -l "$selector,pod-template-hash" --field-selector=status.phase=Running -o name | wc -l
  expect: [{absent: {kind: Pod, name: shop}}, {output: {matches: '[2-9]|\d\d+'}}]
  hints: ["Set `replicas`, apply the file, and run `kubectl delete pod shop`."]
takeaway: >-
  The shop now survives the loss of all its Pods. Everything that made the old Pod special is in the template, so every replacement gets it too.
solution:
  files:
    web.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
      spec:
        replicas: 2
        selector:
          matchLabels:
            app: storefront
        template:
          metadata:
            labels:
              app: storefront
          spec:
            containers:
              - name: photo-shop
                image: photo-shop:2.0
                env:
                  - name: SHOP_TITLE
                    value: $(title)
  run: |
    kubectl apply -f web.yaml
    sleep 20
    kubectl delete pod shop
walkthrough:
- diagnose: The Pod's description has its label, its image and its variable.
  run: kubectl describe pod shop
  shows: [app=storefront, "Image:", SHOP_TITLE]
- fix: All three go into the template. Delete the old Pod only when the new ones can answer.
- verify: Two replicas are ready.
  run: kubectl get deployments
  shows: 2/2
wrong_answers:
- replace: ["app: storefront", "app: web"]
  fails: [1]
  misconception: A Service finds a Deployment's Pods even if they lack the label that it selects.
  outcome: The Service and the Deployment are both named `web`, but the Service looks only at labels. It selects `app=storefront`, which the new Pods lack.
- replace: ["          env:\n            - name: SHOP_TITLE\n              value: $(title)\n", ""]
  fails: [1]
  misconception: The image has all the settings with which a Pod ran.
  outcome: The heading came from a variable of the old Pod, and not from its image. The template lacks that variable, so the new Pods show the default heading.
