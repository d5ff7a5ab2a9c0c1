stage: gallery-on-volume
about: >-
  `web` shows the gallery, and `albums` keeps its six pictures in the claim `pictures`. The node `n1` is in `zone-a`. `n2` and `n3`, which
  joined later, are in `zone-b`.
prepare:
- kubectl wait --for=condition=Ready pod -l 'app in (web,albums)' --timeout=2m
- kubectl exec photographer -- curl -sS -X POST http://albums/samples
- kubectl uncordon n2 n3
cluster:
  nodes:
  - {name: n1, labels: {topology.kubernetes.io/zone: zone-a}}
  - {name: n2, unschedulable: true, labels: {topology.kubernetes.io/zone: zone-b}}
  - {name: n3, unschedulable: true, labels: {topology.kubernetes.io/zone: zone-b}}
panels: [Storage, Cluster]
