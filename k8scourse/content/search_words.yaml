# What someone types who needs a lesson and does not know its terms yet. The search counts these words as the
# lesson's own. Each key is a lesson's ID, as in its %lesson line.
concepts/first-application: get started, beginner, hello world, deploy or run an app, kubectl basics, Pod, container, node
concepts/shell-primer: terminal, command line, bash, Linux, pipe, grep, redirect
concepts/pods-and-manifests: write a YAML file, create a Pod, container, indentation, apply, environment variable
concepts/inspecting-pods: debug a crashing or broken Pod, view logs, describe, events, ImagePullBackOff, ErrImagePull, CrashLoopBackOff
concepts/labels-and-selectors: tag, filter, group or select objects, matchLabels
concepts/namespaces: separate teams or environments, switch namespace, context, resource not found
concepts/cluster-architecture: architecture, components, control plane, master, worker node, API server, scheduler, kubelet, controller
concepts/deployments: Deployment, ReplicaSet, replicas, scale manually, self-healing, deleted Pod comes back
concepts/network-primer: networking basics, IP address, port, DNS, HTTP
concepts/services: Pods find, reach or talk to each other, communicate, service discovery, load balancing, ClusterIP, DNS name, targetPort, endpoints
concepts/requests-and-limits: CPU, memory, RAM, resources, out of memory, OOMKilled, throttling, Pod Pending, insufficient, QoS
concepts/probes: health check, liveness, readiness, startup, not ready, hanging or slow application
concepts/rolling-updates: deploy or release a new version, update the image, upgrade, zero downtime, roll back, rollback, undo, revert
concepts/graceful-shutdown: stop or terminate a Pod, SIGTERM, SIGKILL, preStop, dropped or failed requests during a release, zero downtime
concepts/traffic-from-outside: Ingress, expose or publish an app, internet, external or public access, domain, NodePort, LoadBalancer, port-forward
concepts/configmaps-and-secrets: store configuration, settings, passwords, credentials, API keys, environment variables, base64
concepts/jobs: Job, CronJob, batch, run a task once, cron, schedule, periodic, nightly, every hour, day or night
concepts/daemonsets: DaemonSet, one Pod on every or each node, per-node agent, log collector, monitoring
concepts/pod-lifecycle: lifecycle, phase, init container, sidecar, multiple containers, restart policy, exit code
concepts/managing-manifests: apply, create, replace, patch, edit, diff, dry run, declarative, imperative
concepts/finding-a-fault: troubleshoot, debug, outage, app does not work or respond, Pod Pending
annotations/writing-annotations: annotation, label, metadata, annotate
annotations/deployments: rollout history, change-cause, revision
annotations/configuring-tools: Ingress annotations, nginx, basic auth, password protection, Prometheus
annotations/well-known-annotations: built-in annotations, last-applied-configuration
annotations/config-checksums: reload or restart Pods when a ConfigMap or Secret changes, checksum, hash
annotations/rewriting-paths: URL rewrite, rewrite-target, strip a prefix, regex
taints/adding-taints: taint, toleration, GPU, NoSchedule, keep Pods off a node, untolerated
taints/dedicated-nodes: nodeSelector, node affinity, pin or assign a Pod to a specific node, placement, node isolation
taints/node-failures: node dies, crashes or goes offline, NotReady, unreachable, eviction, NoExecute, failover
taints/matching-tolerations: toleration, operator Equal, Exists, effect
taints/node-maintenance: drain, cordon, reboot, upgrade or remove a node, PodDisruptionBudget, PDB
taints/priority-and-preemption: PriorityClass, critical or important Pods, full cluster
storage/volumes-and-claims: keep, save or persist data, files lost after a restart, persistent storage, mount, PersistentVolume, PV, PersistentVolumeClaim, PVC, emptyDir
storage/dynamic-provisioning: StorageClass, dynamic provisioning, provisioner, CSI, SSD, default class
storage/reclaim-policy: reclaim policy, Retain, Released, delete a PVC, data loss, recover a volume
storage/access-modes: share a volume between Pods, ReadWriteOnce, ReadWriteMany, NFS, Multi-Attach error, Waiting for detach
storage/statefulsets: StatefulSet, Deployment, run a database, stateful, stable identity, headless Service
storage/zones-and-expansion: resize, expand or increase a volume, PVC size, disk full, availability zone
storage/quotas: ResourceQuota, LimitRange, limit what a team or namespace uses
storage/pending-claims: PVC stuck, unbound, does not bind
network-policies/restricting-ingress: NetworkPolicy, firewall, allow or block incoming traffic between Pods, isolate
network-policies/default-deny: deny or block all traffic, lock down a namespace, zero trust, multiple policies
network-policies/restricting-egress: block outgoing or outbound traffic, internet access, allow DNS, ipBlock
network-policies/selecting-namespaces: allow traffic from another namespace, cross-namespace, namespaceSelector, podSelector
network-policies/blocked-connections: debug a NetworkPolicy, timeout, connection refused, cannot connect
network-policies/limits: NetworkPolicy is ignored, not enforced, CNI plugin, service mesh
rbac/roles-and-bindings: RBAC, give or grant a user permissions, access control, authorization, read-only, Role, RoleBinding
rbac/cluster-roles: Role, ClusterRole, ClusterRoleBinding, cluster-wide access, all namespaces, admin
rbac/service-accounts: ServiceAccount, token, give a Pod, app or CI pipeline access to the API, authentication
rbac/rules: apiGroups, resourceNames, subresource, wildcard
rbac/forbidden-errors: 403, permission or access denied, not allowed, unauthorized
rbac/privilege-escalation: security, dangerous permissions, least privilege, audit, cluster-admin
garbage-collection/owners-and-dependents: garbage collection, ownerReferences, parent, child
garbage-collection/finished-jobs: clean up completed or old Jobs automatically, TTL, history limit
garbage-collection/cascading-deletion: orphan, foreground, background, delete the owner and keep its Pods
garbage-collection/finalizers: stuck in Terminating, cannot delete a namespace, PVC or Pod, force
garbage-collection/pods-containers-and-images: disk pressure, node disk full, unused images, evicted Pods
event-driven-scaling/horizontal-pod-autoscaler: HPA, HorizontalPodAutoscaler, autoscaling, autoscale, scale automatically with CPU, load or traffic
event-driven-scaling/keda: ScaledObject, event-driven autoscaling, autoscale on queue length, scale to zero, serverless
event-driven-scaling/scaling-behavior: HPA scales down slowly, stabilization window, flapping, cooldown
event-driven-scaling/credentials-and-failures: KEDA does not scale, TriggerAuthentication, fallback
event-driven-scaling/scaledjobs: long-running work, Job for each message, RabbitMQ
event-driven-scaling/multiple-triggers: multiple metrics, scale on a schedule, cron, office hours
etcd/what-etcd-stores: etcd, where the cluster's state is kept, key-value store, etcdctl
etcd/quorum: how many etcd members, odd number, majority, high availability
etcd/raft-election: Raft, consensus, leader election, vote
etcd/raft-replication: Raft, log replication, commit, write
etcd/backup-and-restore: back up etcd or the cluster, snapshot, disaster recovery
etcd/revisions-and-watches: resourceVersion, optimistic concurrency, the object has been modified
etcd/raft-partitions: split brain, stale read, consistency
etcd/automated-snapshots: scheduled etcd backup, snapshot CronJob
etcd/maintenance: etcd is full or slow, database space exceeded, defragment, compact, replace a member
distroless-images/dockerfiles-and-layers: write a Dockerfile, Docker, build a container image, layers, cache, faster builds
distroless-images/multi-stage-builds: distroless, multi-stage build, smaller or minimal image, reduce size, attack surface
distroless-images/non-root: non-root user, securityContext, runAsNonRoot, secure or harden a container, read-only file system
distroless-images/debugging-without-a-shell: kubectl debug, ephemeral container, exec fails in a distroless image
distroless-images/tags-and-digests: latest tag, pin an image version, sha256, imagePullPolicy, new image is not pulled
distroless-images/compiled-programs: Go, static binary, scratch, Alpine, glibc, musl
distroless-images/container-command: ENTRYPOINT, CMD, command, args, exec form
releasing/kustomize: Kustomize, overlay, dev, staging and production environments
releasing/helm: Helm, package manager, install a chart, values
releasing/inside-a-chart: write or create a Helm chart, template
releasing/httproute: Gateway API, migrate from Ingress, replace ingress-nginx
releasing/sharing-a-gateway: Gateway for multiple teams or namespaces, ReferenceGrant
releasing/canary-and-blue-green: split traffic, percentage, weights, gradual rollout, deployment strategies
releasing/crds-and-operators: CRD, CustomResourceDefinition, operator, extend the API
releasing/api-versions: apiVersion removed, no matches for kind, cluster upgrade
certification: CKA, CKAD, KCNA, exam
primer: introduction, basics, beginner, orchestration, overview, Pod, cluster
real-cluster: install or set up a local cluster, laptop, kind, minikube
