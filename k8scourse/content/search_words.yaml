# What someone types who needs a lesson and does not know its terms yet. Each key is a lesson's ID, as in its %lesson line.
# The search counts `words` as the lesson's own. It compares a question with each of the `problems` as a whole, so keep
# them short. js/src/search-synonyms.js has the words that mean the same everywhere.
concepts/first-application:
  words: get started, beginner, hello world, deploy or run an app, kubectl basics, Pod, container, node
  problems:
  - how to run or deploy my first app
  - I am new and do not know where to start
  - list what is running
  - get a container running for the first time
concepts/shell-primer:
  words: terminal, command line, bash, Linux, pipe, grep, redirect
  problems:
  - I have never used a terminal
  - filter the output of a command
  - I do not understand these commands
concepts/pods-and-manifests:
  words: write a YAML file, create a Pod, container, indentation, apply, environment variable
  problems:
  - my YAML is rejected or invalid
  - describe a container in a file
  - unknown field or error parsing the manifest
  - what the fields of a YAML file mean
  - set an environment variable
  - wrong indentation
concepts/inspecting-pods:
  words: debug a crashing or broken Pod, view logs, describe, events, ImagePullBackOff, ErrImagePull, CrashLoopBackOff
  problems:
  - my Pod or app keeps crashing
  - the container keeps restarting
  - the container exits immediately
  - my Pod does not start
  - the image cannot be pulled or is not found
  - read the logs of my app
  - find out why a Pod failed
  - get a shell inside a Pod
  - run a command in a container
  - see the error message of my app
  - the restart count keeps rising
  - my Pod shows Error
concepts/labels-and-selectors:
  words: tag, filter, group or select objects, matchLabels
  problems:
  - list only some of the Pods
  - requests go to the wrong Pod
  - the Service does not match my Pods
  - organize or group my Pods
concepts/namespaces:
  words: separate teams or environments, switch namespace, context, resource not found
  problems:
  - I cannot find my Pod
  - kubectl says no resources found
  - two apps need the same name
  - kubectl talks to the wrong cluster
  - keep teams, projects or environments apart
  - share one cluster
  - switch between clusters
concepts/cluster-architecture:
  words: architecture, components, control plane, master, worker node, API server, scheduler, kubelet, controller
  problems:
  - how a cluster works inside
  - who decides where a Pod runs
concepts/deployments:
  words: Deployment, ReplicaSet, replicas, scale manually, self-healing, deleted Pod comes back
  problems:
  - run several copies of my app
  - a deleted Pod is created again
  - I cannot get rid of a Pod
  - keep my app running
  - change the number of Pods
  - replace a lost Pod automatically
  - scale my app by hand
concepts/network-primer:
  words: networking basics, IP address, port, DNS, HTTP
  problems:
  - I do not understand ports and addresses
  - what connection refused means
concepts/services:
  words: Pods find, reach or talk to each other, communicate, service discovery, load balancing, ClusterIP, DNS name, targetPort, endpoints
  problems:
  - Pods talk to each other
  - one app cannot reach another app
  - the frontend cannot connect to the backend
  - connect my app to the database
  - the IP address of a Pod keeps changing
  - spread requests over Pods
  - the Service has no endpoints or does not work
  - give my app a stable address or name
  - which URL to use for another app
  - balance the load between replicas
concepts/requests-and-limits:
  words: CPU, memory, RAM, resources, out of memory, OOMKilled, throttling, Pod Pending, insufficient, QoS
  problems:
  - my Pod is stuck in Pending
  - no node has enough room for the Pod
  - the container runs out of memory and is killed
  - one app takes all the CPU
  - how much memory and CPU to give a container
  - my container is slow or throttled
  - exit code 137
  - limit what a container may use
  - my Pod is not scheduled
concepts/probes:
  words: health check, liveness, readiness, startup, not ready, hanging or slow application
  problems:
  - traffic arrives before my app is ready
  - my app hangs and is not restarted
  - the Pod is running but never ready
  - a slow app is killed while it starts
  - check that my app is healthy
  - how the cluster knows that my app is alive
  - restart a frozen app automatically
  - my app takes long to start
concepts/rolling-updates:
  words: deploy or release a new version, update the image, upgrade, zero downtime, roll back, rollback, undo, revert
  problems:
  - update my app to a new version
  - the site is down during a release
  - undo a broken release
  - return to the previous version
  - the rollout is stuck
  - take back a release that has a bug
  - release without an outage
  - change the image of a running app
concepts/graceful-shutdown:
  words: stop or terminate a Pod, SIGTERM, SIGKILL, preStop, dropped or failed requests during a release, zero downtime
  problems:
  - some requests fail when a Pod stops
  - a few errors during each release
  - finish work before the container is stopped
  - users are disconnected when Pods are removed or scaled down
  - my Pod takes 30 seconds to stop
concepts/traffic-from-outside:
  words: Ingress, expose or publish an app, internet, external or public access, domain, NodePort, LoadBalancer, port-forward
  problems:
  - make my app public
  - reach my app from outside the cluster
  - visit the site in a browser
  - use my own domain name or URL
  - the external IP stays pending
  - serve the site with HTTPS
  - the site works only inside the cluster
  - open a port
  - several sites behind one address
  - reach a Pod from localhost
concepts/configmaps-and-secrets:
  words: store configuration, settings, passwords, credentials, API keys, environment variables, base64
  problems:
  - pass settings to my app
  - store a password
  - keep a password or API key out of the image and out of Git
  - put a config file into a container
  - change a setting without building a new image
  - hide a password or token from the manifest
  - avoid hard-coded values
  - where secrets belong
concepts/jobs:
  words: Job, CronJob, batch, run a task once, cron, schedule, periodic, nightly, every hour, day or night
  problems:
  - run a script or a migration once
  - run a task on a schedule
  - my finished script is started again
  - do something every minute, hour, day, week or month
  - run something on Monday or Sunday morning
  - retry a task until it succeeds
concepts/daemonsets:
  words: DaemonSet, one Pod on every or each node, per-node agent, log collector, monitoring
  problems:
  - run an agent on all machines
  - collect the logs of every node
concepts/pod-lifecycle:
  words: lifecycle, phase, init container, sidecar, multiple containers, restart policy, exit code
  problems:
  - wait for the database before my app starts
  - prepare something before the container starts
  - run two containers together
  - run a helper beside my app
  - start containers in order
concepts/managing-manifests:
  words: apply, create, replace, patch, edit, diff, dry run, declarative, imperative
  problems:
  - apply overwrites my manual change
  - see what will change before I apply
  - the cluster differs from my file
concepts/finding-a-fault:
  words: troubleshoot, debug, outage, app does not work or respond, Pod Pending
  problems:
  - my app does not work and I do not know why
  - the site is down
  - I get 502 or 503 errors
  - where to start debugging
  - everything looks fine but nothing responds
  - something broke in production
annotations/writing-annotations:
  words: annotation, label, metadata, annotate
  problems:
  - add a note or an owner to an object
annotations/deployments:
  words: rollout history, change-cause, revision
  problems:
  - find out who changed what in a release
annotations/configuring-tools:
  words: Ingress annotations, nginx, basic auth, password protection, Prometheus
  problems:
  - put a login in front of a page
  - allow only some IP addresses to visit
annotations/well-known-annotations:
  words: built-in annotations, last-applied-configuration
  problems:
  - choose which Pod is removed when scaling down
annotations/config-checksums:
  words: reload or restart Pods when a ConfigMap or Secret changes, checksum, hash
  problems:
  - Pods do not notice a changed ConfigMap
  - a new setting has no effect
annotations/rewriting-paths:
  words: URL rewrite, rewrite-target, strip a prefix, regex
  problems:
  - my app returns 404 under a path of the Ingress
taints/adding-taints:
  words: taint, toleration, GPU, NoSchedule, keep Pods off a node, untolerated
  problems:
  - reserve a machine for one app
  - keep other Pods away from an expensive node
taints/dedicated-nodes:
  words: nodeSelector, node affinity, pin or assign a Pod to a specific node, placement, node isolation
  problems:
  - make a Pod run on a specific machine
  - my Pod lands on the wrong node
  - spread Pods over different machines
taints/node-failures:
  words: node dies, crashes or goes offline, NotReady, unreachable, eviction, NoExecute, failover
  problems:
  - a node crashes or loses power
  - Pods take minutes to move from a dead node
taints/matching-tolerations:
  words: toleration, operator Equal, Exists, effect
  problems:
  - my toleration does not work
taints/node-maintenance:
  words: drain, cordon, reboot, upgrade or remove a node, PodDisruptionBudget, PDB
  problems:
  - take a node out of service safely
  - move all Pods off a node
  - patch or restart a node while the app stays available
  - the drain is stuck
taints/priority-and-preemption:
  words: PriorityClass, critical or important Pods, full cluster
  problems:
  - an important app gets no room
  - batch work crowds out the site
storage/volumes-and-claims:
  words: keep, save or persist data, files lost after a restart, persistent storage, mount, PersistentVolume, PV, PersistentVolumeClaim, PVC, emptyDir
  problems:
  - data is lost when a Pod restarts or is deleted
  - files are missing after a release
  - the database is empty after a restart
  - give my app a disk
  - keep files permanently
  - my app forgets everything
  - where to store what users upload
storage/dynamic-provisioning:
  words: StorageClass, dynamic provisioning, provisioner, CSI, SSD, default class
  problems:
  - choose a faster or cheaper kind of disk
  - create disks automatically
storage/reclaim-policy:
  words: reclaim policy, Retain, Released, delete a PVC, data loss, recover a volume
  problems:
  - I deleted a claim and the data is gone
  - keep the disk after deleting its claim
storage/access-modes:
  words: share a volume between Pods, ReadWriteOnce, ReadWriteMany, NFS, Multi-Attach error, Waiting for detach
  problems:
  - several Pods need the same files
  - share a folder
  - the second replica cannot mount the volume
storage/statefulsets:
  words: StatefulSet, Deployment, run a database, stateful, stable identity, headless Service
  problems:
  - run a database in the cluster
  - each replica needs its own disk or a fixed name
storage/zones-and-expansion:
  words: resize, expand or increase a volume, PVC size, disk full, availability zone
  problems:
  - the volume is too small
  - make a disk bigger
  - the Pod cannot move to another zone
  - the volume is full
  - no space is left on the disk
storage/quotas:
  words: ResourceQuota, LimitRange, limit what a team or namespace uses
  problems:
  - one team uses up the whole cluster
  - exceeded quota
  - set a budget
storage/pending-claims:
  words: PVC stuck, unbound, does not bind
  problems:
  - my claim or volume stays Pending
network-policies/restricting-ingress:
  words: NetworkPolicy, firewall, allow or block incoming traffic between Pods, isolate
  problems:
  - write a network policy
  - only one app may connect to another
  - protect a private service or a database from other Pods
  - stop other Pods from connecting to my app
  - a hacked Pod can attack other Pods
  - set up a firewall
network-policies/default-deny:
  words: deny or block all traffic, lock down a namespace, zero trust, multiple policies
  problems:
  - block all connections by default
  - every Pod can reach everything
network-policies/restricting-egress:
  words: block outgoing or outbound traffic, internet access, allow DNS, ipBlock
  problems:
  - stop a Pod from calling the internet
  - my app cannot reach the internet
  - DNS is broken after adding a policy
network-policies/selecting-namespaces:
  words: allow traffic from another namespace, cross-namespace, namespaceSelector, podSelector
  problems:
  - allow monitoring from another namespace to connect
network-policies/blocked-connections:
  words: debug a NetworkPolicy, timeout, connection refused, cannot connect
  problems:
  - connections time out since I added a policy
network-policies/limits:
  words: NetworkPolicy is ignored, not enforced, CNI plugin, service mesh
  problems:
  - my policy does not block anything
rbac/roles-and-bindings:
  words: RBAC, give or grant a user permissions, access control, authorization, read-only, Role, RoleBinding
  problems:
  - give a colleague access to the cluster
  - let someone look but not change anything
  - add a user
  - give read-only access
  - limit what a person may do
  - stop developers from deleting Pods
rbac/cluster-roles:
  words: Role, ClusterRole, ClusterRoleBinding, cluster-wide access, all namespaces, admin
  problems:
  - give someone access in every namespace
  - let a user list nodes
rbac/service-accounts:
  words: ServiceAccount, token, give a Pod, app or CI pipeline access to the API, authentication
  problems:
  - my app or script needs to call the API
  - let a pipeline deploy
rbac/rules:
  words: apiGroups, resourceNames, subresource, wildcard
  problems:
  - my Role does not work
  - allow reading logs or exec
rbac/forbidden-errors:
  words: 403, permission or access denied, not allowed, unauthorized
  problems:
  - kubectl says forbidden
  - I have no permission
  - find out what I am allowed to do
  - I am not allowed to list, get or create something
  - access is denied
rbac/privilege-escalation:
  words: security, dangerous permissions, least privilege, audit, cluster-admin
  problems:
  - find out who has too many permissions
garbage-collection/owners-and-dependents:
  words: garbage collection, ownerReferences, parent, child
  problems:
  - what else is deleted with an object
  - old ReplicaSets pile up
garbage-collection/finished-jobs:
  words: clean up completed or old Jobs automatically, TTL, history limit
  problems:
  - old Jobs or completed Pods pile up
garbage-collection/cascading-deletion:
  words: orphan, foreground, background, delete the owner and keep its Pods
  problems:
  - delete a Deployment without stopping its Pods
garbage-collection/finalizers:
  words: stuck in Terminating, cannot delete a namespace, PVC or Pod, force
  problems:
  - a deletion hangs forever
  - a deleted namespace or claim is still there
garbage-collection/pods-containers-and-images:
  words: disk pressure, node disk full, unused images, evicted Pods
  problems:
  - old images fill the node
  - my Pods are evicted
event-driven-scaling/horizontal-pod-autoscaler:
  words: HPA, HorizontalPodAutoscaler, autoscaling, autoscale, scale automatically with CPU, load or traffic
  problems:
  - add more Pods when my app is busy
  - handle more traffic or more users
  - my app is slow under load
  - more replicas at peak times
  - many users make the site slow
  - survive a traffic spike
  - grow and shrink with demand
event-driven-scaling/keda:
  words: ScaledObject, event-driven autoscaling, autoscale on queue length, scale to zero, serverless
  problems:
  - the queue grows and the workers cannot keep up
  - stop paying for idle Pods
  - start workers when messages arrive
  - save money when nothing happens
event-driven-scaling/scaling-behavior:
  words: HPA scales down slowly, stabilization window, flapping, cooldown
  problems:
  - the number of Pods keeps going up and down
event-driven-scaling/credentials-and-failures:
  words: KEDA does not scale, TriggerAuthentication, fallback
event-driven-scaling/scaledjobs:
  words: long-running work, Job for each message, RabbitMQ
  problems:
  - scaling down kills unfinished work
event-driven-scaling/multiple-triggers:
  words: multiple metrics, scale on a schedule, cron, office hours
  problems:
  - have more Pods ready at a certain time of day
etcd/what-etcd-stores:
  words: etcd, where the cluster's state is kept, key-value store, etcdctl
etcd/quorum:
  words: how many etcd members, odd number, majority, high availability
  problems:
  - how many control plane nodes I need
  - kubectl stops working when a master is down
etcd/raft-election:
  words: Raft, consensus, leader election, vote
etcd/raft-replication:
  words: Raft, log replication, commit, write
etcd/backup-and-restore:
  words: back up etcd or the cluster, snapshot, disaster recovery
  problems:
  - I deleted everything by accident
  - get the cluster back after a disaster
etcd/revisions-and-watches:
  words: resourceVersion, optimistic concurrency, the object has been modified
  problems:
  - two people edit the same object and get a conflict
etcd/raft-partitions:
  words: split brain, stale read, consistency
etcd/automated-snapshots:
  words: scheduled etcd backup, snapshot CronJob
etcd/maintenance:
  words: etcd is full or slow, database space exceeded, defragment, compact, replace a member
distroless-images/dockerfiles-and-layers:
  words: write a Dockerfile, Docker, build a container image, layers, cache, faster builds
  problems:
  - put my code into a container
  - my build is slow
  - a password ended up in the image
  - turn my app into an image
  - package or containerize a Python, Java or JavaScript app
distroless-images/multi-stage-builds:
  words: distroless, multi-stage build, smaller or minimal image, reduce size, attack surface
  problems:
  - my image is too big
  - the scanner finds vulnerabilities in my image
distroless-images/non-root:
  words: non-root user, securityContext, runAsNonRoot, secure or harden a container, read-only file system
  problems:
  - my container runs as root
  - permission denied when my app writes a file
  - make my container more secure
distroless-images/debugging-without-a-shell:
  words: kubectl debug, ephemeral container, exec fails in a distroless image
  problems:
  - there is no shell in the container
  - get inside a container that has no tools
distroless-images/tags-and-digests:
  words: latest tag, pin an image version, sha256, imagePullPolicy, new image is not pulled
  problems:
  - the Pod does not use my new image
  - I pushed an image but the old code still runs
distroless-images/compiled-programs:
  words: Go, static binary, scratch, Alpine, glibc, musl
  problems:
  - no such file or directory although the binary exists
distroless-images/container-command:
  words: ENTRYPOINT, CMD, command, args, exec form
  problems:
  - executable file not found
  - change the command with which a container starts
releasing/kustomize:
  words: Kustomize, overlay, dev, staging and production environments
  problems:
  - use one set of manifests for several environments
  - stop copying YAML files
  - different values for development and production
releasing/helm:
  words: Helm, package manager, install a chart, values
  problems:
  - install software that someone else has packaged
releasing/inside-a-chart:
  words: write or create a Helm chart, template
  problems:
  - use variables in my YAML
releasing/httproute:
  words: Gateway API, migrate from Ingress, replace ingress-nginx
releasing/sharing-a-gateway:
  words: Gateway for multiple teams or namespaces, ReferenceGrant
releasing/canary-and-blue-green:
  words: split traffic, percentage, weights, gradual rollout, deployment strategies
  problems:
  - try a new version on a few users first
  - send a part of the traffic to another version
releasing/crds-and-operators:
  words: CRD, CustomResourceDefinition, operator, extend the API
  problems:
  - add my own kind of object
releasing/api-versions:
  words: apiVersion removed, no matches for kind, cluster upgrade
  problems:
  - an old manifest no longer works after an upgrade
certification:
  words: CKA, CKAD, KCNA, exam
primer:
  words: introduction, basics, beginner, orchestration, overview, Pod, cluster
real-cluster:
  words: install or set up a local cluster, laptop, kind, minikube
  problems:
  - install Kubernetes
  - install or download kubectl
  - set up, create or get a real cluster
  - run Kubernetes locally on my laptop, on Windows, Mac or Linux
  - try the lessons on my own computer
  - practice outside the simulator
