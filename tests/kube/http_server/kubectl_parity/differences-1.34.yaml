# Commands for which kubectl 1.34 differs from 1.36, by script and reason. They run, but their results are not compared.
access:
  --as-user-extra does not exist:
  - auth whoami --as=ann --as-uid=7 --as-group=devs --as-group=ops --as-user-extra=scope=a --as-user-extra=scope=b
change:
  The error message is worded differently:
  - drain n1
  - scale deploy/nothere --replicas=1
  - scale pod/one --replicas=1
debug:
  The default debug profile is "legacy":
  - debug app --image=busybox:1.36 -c look -- echo hi
  - get pod app -o jsonpath='{.spec.ephemeralContainers}'
  - debug app --image=busybox:1.36 -c again -i --target=app -- echo hi
  - debug app --image=busybox:1.36 -c again -- echo hi
  - debug app --image=busybox:1.36 -c stay --profile=netadmin -- sleep 3600
  - debug app --image=busybox:1.36 -c plain --profile=legacy -q
  - get pod app -o yaml
  - debug app --copy-to=twin --image=busybox:1.36 -c look -- sleep 3600
  - get pod twin -o yaml
  - debug app --copy-to=third --set-image=*=nginx:1.28
  - debug app --copy-to=fourth --container=app --same-node --keep-labels --share-processes=false -- sleep 3600
  - get pod fourth -o yaml
  - debug app --copy-to=fifth --image=busybox:1.36 -c look --replace -- sleep 3600
  - debug nothere --image=busybox
  - debug deploy/web --image=busybox
describe:
  describe shows different fields:
  - describe cronjob often
  - describe sa default
  - describe nodes
  - describe node n1
  describe shows events for multiple objects:
  - describe pods
  - describe pod -l app=web
  - describe service
  - describe pv
  - describe endpointslice
  - describe controllerrevision
  - describe pod web
  - describe -f world.yaml
  - describe events
get:
  KYAML output is not enabled:
  - get pods -o nonsense
look:
  Only the built-in kubectl supports this, because the server has no tar streams:
  - cp web:/etc/hostname here
  The error message is worded differently:
  - logs talk -c nope
  - exec shell -c nope -- ls
rights:
  The error message is worded differently:
  - scale deploy web --replicas=2 --as=wes
  - exec x --as=ann -- ls
  - port-forward x 8080:80 --as=ann
rollout:
  The error message is worded differently:
  - wait pod/nothere
  rollout undo does not warn about kubectl apply:
  - rollout undo deploy/web
  - rollout undo deploy/web --to-revision=9
  - rollout undo deploy/web --dry-run=server
  - rollout undo deploy/web --to-revision=1
  wait prints different results after a timeout:
  - wait --for=condition=Ready pod -l app=web --timeout=1s
smoke:
  describe shows different fields:
  - describe node n1
  rollout undo does not warn about kubectl apply:
  - rollout undo deploy/web
