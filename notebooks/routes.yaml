# The routes through the course, from the shortest to the longest. k8scourse/content/routes.py describes the keys.
evening:
  title: One evening
  about: Run a shop, release a new version, and repair an outage.
  lessons:
  - concepts/first-application
  - concepts/pods-and-manifests
  - concepts/inspecting-pods
  - concepts/labels-and-selectors
  - concepts/deployments
  - concepts/services
  ending: [first-release, one-evening]
  built: concepts/first-release

day:
  title: One day
  about: Add what your first day at work needs, from probes to Helm.
  includes: evening
  lessons:
  - concepts/namespaces
  - concepts/cluster-architecture
  - concepts/requests-and-limits
  - concepts/probes
  - concepts/rolling-updates
  - concepts/graceful-shutdown
  - concepts/project-albums
  - concepts/traffic-from-outside
  - concepts/configmaps-and-secrets
  - concepts/project
  - concepts/finding-a-fault
  - releasing/helm
  ending: [one-day]
  built: project/print-orders

core:
  title: Core path
  about: Learn all ten topics, and ship a program that you have never seen.
  includes: day
  lessons:
  - annotations/writing-annotations
  - annotations/configuring-tools
  - annotations/project
  - taints/adding-taints
  - taints/dedicated-nodes
  - taints/node-failures
  - taints/project
  - storage/volumes-and-claims
  - storage/dynamic-provisioning
  - storage/reclaim-policy
  - storage/access-modes
  - storage/statefulsets
  - storage/project
  - network-policies/restricting-ingress
  - network-policies/default-deny
  - network-policies/restricting-egress
  - network-policies/project
  - rbac/roles-and-bindings
  - rbac/cluster-roles
  - rbac/service-accounts
  - rbac/project
  - garbage-collection/owners-and-dependents
  - garbage-collection/finished-jobs
  - garbage-collection/project
  - event-driven-scaling/horizontal-pod-autoscaler
  - event-driven-scaling/keda
  - event-driven-scaling/project
  - etcd/what-etcd-stores
  - etcd/quorum
  - etcd/raft-election
  - etcd/raft-replication
  - etcd/backup-and-restore
  - etcd/project
  - distroless-images/dockerfiles-and-layers
  - distroless-images/multi-stage-builds
  - distroless-images/non-root
  - distroless-images/debugging-without-a-shell
  - distroless-images/project
  - troubleshooting/project
  - troubleshooting/ship-it
  - troubleshooting/your-own-cluster
  ending: [ten-topics]
  built: project/finale

complete:
  title: Complete course
  about: Take every optional lesson too. The exercises are extra.
  lessons: ["*"]
  ending: [ten-topics]
  built: project/finale
