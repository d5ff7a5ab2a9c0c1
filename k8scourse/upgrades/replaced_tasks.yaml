# The titles of the tasks that earlier releases had. The Course menu tells a learner which of theirs are gone.
annotations/annotate-the-pods: Get the metrics collected
annotations/change-cause-history: Record change causes
annotations/choose-the-default-container: Get the right log by default
annotations/find-by-annotation: Find the Pods of a bad build
annotations/find-the-public-page: Find the page that lost its password
annotations/fix-keys-and-values: Get a release note accepted
annotations/hand-over-a-service: Take over an incident
annotations/lab-staff-page: Repair misplaced annotations
annotations/label-or-annotation: Choose between labels and annotations
annotations/leaked-preview: The leaked preview
annotations/pod-deletion-cost: Keep a busy Pod when scaling down
annotations/quote-annotation-values: Make annotation values strings
annotations/restart-by-annotation: Restart Pods with an annotation
annotations/roll-back-by-cause: Use the history, and keep it useful
annotations/show-the-build: Tell the application its build number
annotations/sort-the-metadata: Record three facts in the right place
concepts/add-a-readiness-probe: Add a readiness probe
concepts/add-an-init-container: Prepare a file before the server starts
concepts/choose-a-workload: Run an agent on every node
concepts/complete-a-deployment: Complete a Deployment
concepts/create-a-service: Give the catalog an address
concepts/delete-by-selector: Delete the test servers
concepts/find-a-lost-pod: Find a misplaced Pod
concepts/find-the-control-plane: Find the control plane
concepts/fix-a-manifest: Correct a manifest
concepts/fix-an-image: Repair a Pod that does not start
concepts/fix-image-and-port: Fix an image and a target port
concepts/fix-resources: Diagnose two workloads
concepts/indexed-job: Run a parallel Job
concepts/isolate-a-pod: Keep a faulty Pod for examination
concepts/keep-a-hotfix: Apply a change without undoing a hotfix
concepts/lab-deployments: Make a Deployment ready for production
concepts/lab-front-page: Repair the front page
concepts/lab-pods: Clean up a test environment
concepts/limit-a-namespace: Limit a namespace
concepts/mount-a-configmap: Serve a page from a ConfigMap
concepts/open-a-node-port: Open a node port
concepts/protect-a-slow-start: Protect a slow start
concepts/pull-a-private-image: Pull a private image
concepts/reach-one-member: Reach one member by name
concepts/read-a-container: Look inside a container
concepts/relabel-a-pod: Promote a Pod
concepts/release-a-version: Release without losing capacity
concepts/remove-an-application: Remove an application
concepts/repair-a-service: Repair a Service
concepts/restarts-and-replacements: Predict restarts and replacements
concepts/roll-back: Roll back two bad releases
concepts/run-once: Run a program once
concepts/schedule-a-job: Schedule a weekly report
concepts/service-endpoints: Repair a Service that does not respond
concepts/set-resources: Reserve CPU and memory
concepts/stalled-rollout: Predict a stalled rollout
concepts/start-a-deployment: Start the gallery
concepts/start-without-a-scheduler: Work around a missing component
concepts/statefulset-dns: Give StatefulSet Pods stable DNS names
concepts/use-a-secret: Move a password into a Secret
concepts/write-a-job: Run a batch
concepts/write-a-pod: Write a Pod with two containers
concepts/write-an-ingress: Route two paths
concepts/zero-downtime-update: Update without downtime
distroless-images/add-a-final-stage: Complete a multi-stage build
distroless-images/build-cache: Predict the build cache
distroless-images/choose-a-base-image: Choose a base image
distroless-images/command-and-args: Predict the command of a container
distroless-images/dockerignore: Read a .dockerignore file
distroless-images/entrypoint-and-cmd: Split a command into ENTRYPOINT and CMD
distroless-images/ephemeral-container: Read a file with an ephemeral container
distroless-images/exclude-a-secret: Keep a password out of an image
distroless-images/image-layers: Remove duplicate files from layers
distroless-images/image-names: Read image names
distroless-images/image-volume: Mount a tool from another image
distroless-images/lab-migration: Migrate prints to distroless
distroless-images/meet-the-restricted-standard: Meet the restricted standard
distroless-images/multi-stage-build: Modernize a multi-stage build
distroless-images/order-for-the-cache: Stop repeating npm install
distroless-images/pin-a-tag: Pin an image
distroless-images/probe-without-shell: Fix a probe that needs a shell
distroless-images/read-only-root-filesystem: Provide a writable directory
distroless-images/read-without-a-shell: Read a file without a shell
distroless-images/replace-an-exec-probe: Make a distroless Pod ready
distroless-images/run-as-non-root: Run an image that names its user
distroless-images/use-the-exec-form: Repair a command after a migration
distroless-images/write-a-dockerfile: Build your first image
etcd/compaction: Predict the effects of compaction
etcd/connect-to-etcd: Connect to etcd
etcd/etcd-operator: Predict the actions of an etcd operator
etcd/find-a-key: Find a Secret in etcd
etcd/finish-a-restore: Finish a colleague's restore
etcd/finish-the-recovery: Make a full database accept writes
etcd/keys-and-versions: Find objects in etcd
etcd/lab-recovery: Recover a deleted namespace
etcd/leader-election: Predict a leader election
etcd/read-an-old-value: Read an overwritten value
etcd/regain-a-quorum: Regain the quorum
etcd/repair-a-backup-job: Repair a backup that saves nothing
etcd/resolve-a-conflict: Change a price without losing a change
etcd/restore-a-namespace: Bring back a deleted namespace
etcd/revisions-after-restore: Predict revisions after a restore
etcd/save-a-snapshot: Take a snapshot before an upgrade
etcd/schedule-backups: Back up the orders every hour
etcd/space-quota: Recover from a full database
etcd/update-conflict: Resolve an update conflict
event-driven-scaling/activation-and-cooldown: Predict activation and cooldown
event-driven-scaling/add-a-cron-trigger: Prepare for the lunchtime sale
event-driven-scaling/cost-and-latency: Balance cost and waiting time
event-driven-scaling/create-an-hpa: Autoscale the gallery
event-driven-scaling/diagnose-a-scaledobject: Diagnose a ScaledObject
event-driven-scaling/fix-activation: Wake up for a single photo
event-driven-scaling/hpa-calculation: Calculate the decisions of an HPA
event-driven-scaling/keep-pods-longer: Stop the flapping
event-driven-scaling/lab-short-sale: Tune the worker for a sale
event-driven-scaling/pause-autoscaling: Pause autoscaling
event-driven-scaling/prepare-for-autoscaling: Prepare a Deployment for its HPA
event-driven-scaling/scale-to-zero: Scale a worker to zero
event-driven-scaling/scaledjob-strategy: Process long tasks with a ScaledJob
event-driven-scaling/scaler-fallback: Configure a fallback
event-driven-scaling/scaling-modifiers: Combine two triggers with a formula
event-driven-scaling/scaling-policies: Limit the rate of scaling
event-driven-scaling/trigger-authentication: Move a password out of a manifest
event-driven-scaling/write-a-scaledobject: Scale a worker on its queue
garbage-collection/cleanup-limits: Predict automatic cleanup
garbage-collection/cronjob-history: Limit the history of a CronJob
garbage-collection/delete-evicted-pods: Remove the evicted Pods
garbage-collection/delete-the-owner: Find the owner
garbage-collection/job-time-to-live: Let a Job clean up after itself
garbage-collection/job-ttl: Clean up finished work with a TTL
garbage-collection/keep-the-pods: Delete a Deployment but keep its Pods
garbage-collection/lab-previews: Clean up the previews
garbage-collection/orphan-and-adopt: Rename a Deployment without restarting its Pods
garbage-collection/owner-references: Follow owner references
garbage-collection/revision-history-limit: Limit the revision history
garbage-collection/set-an-owner: Tie a Secret to a Job
garbage-collection/stuck-namespace: Release a namespace that is stuck in Terminating
garbage-collection/trim-the-history: Shorten a revision history
network-policies/activate-an-egress-rule: Make an egress rule count
network-policies/admit-by-environment: Keep test systems out of production
network-policies/admit-one-controller: Admit the ingress controller
network-policies/allow-both-sides: Find the side that blocks a connection
network-policies/and-vs-or-selectors: Combine a namespace selector and a Pod selector
network-policies/close-a-namespace: Close the door for future Pods
network-policies/egress-with-dns: Restrict egress without breaking DNS
network-policies/explicit-policy-types: Add and remove egress rules with kubectl apply
network-policies/find-the-open-door: Find the open door
network-policies/fix-validation-errors: Fix five invalid policies
network-policies/lab-segmentation: Segment the photo shop
network-policies/named-ports: Allow the target port of a Service
network-policies/not-the-policy: Is it the policy?
network-policies/policy-without-effect: Find out why a policy protects nothing
network-policies/predict-connections: Predict which connections are allowed
network-policies/protect-the-api: Protect the API
network-policies/quarantine-by-label: Quarantine a Pod with a label
network-policies/stop-exfiltration: Keep the data in the cluster
network-policies/test-the-plugin: Test a cluster that you have inherited
network-policies/three-tier-segmentation: Segment a three-tier application
network-policies/unblock-both-sides: Get the print orders through
project/backup: Back up and restore
project/face-search: Run the face search on the GPU node
project/orders: Keep the orders
project/prints: Build the print service
project/staff-login: Add a staff entrance
rbac/aggregate-cluster-roles: Add a custom resource to the default roles
rbac/audit-cluster-admins: Audit the administrators
rbac/debugging-permissions: Grant permissions for debugging
rbac/delegate-a-role: Let the help desk grant one role
rbac/delegate-with-bind: Let a user grant only the view role
rbac/extend-a-role: Let a colleague restart Pods
rbac/fix-a-rule: Repair a role that allows nothing
rbac/give-a-pod-an-identity: Give the monitoring its own identity
rbac/lab-support-team: Permissions for a support team
rbac/least-privilege-pipeline: Fix the permissions of a pipeline
rbac/narrow-a-secret-reader: Take back the keys to every Secret
rbac/onboard-a-team: Give a new team its namespace
rbac/repair-a-binding: Repair a binding that grants nothing
rbac/revoke-a-token: Respond to a leaked token
rbac/view-in-two-namespaces: Grant read access in two namespaces
rbac/withdraw-an-aggregated-rule: Find out why viewers can delete
releasing/lab-release: Rescue a release
storage/claim-a-volume: Claim a volume for the photos
storage/claim-both-classes: Put the archive on cheap disks
storage/design-storage-classes: Design two StorageClasses
storage/expand-a-volume: Expand a volume that is in use
storage/find-the-broken-link: Follow the chain from Pod to driver
storage/finish-a-stuck-update: Finish an update that waits forever
storage/fix-claim-matching: Fix four claims that do not get their volumes
storage/follow-the-disk: Bring a database back to its disk
storage/give-replicas-volumes: Give each replica its own disk
storage/lab-database-storage: Repair the storage of a database
storage/mount-a-claim: Stop losing the uploads
storage/move-a-volume: Move a volume to another namespace
storage/predict-volume-binding: Predict which volume a claim gets
storage/protect-before-deleting: Retire a namespace, but keep the invoices
storage/provide-a-volume: Provide the volume that a claim asks for
storage/recover-released-volume: Recover a Released volume
storage/statefulset-volumes: Give each replica its own volume
storage/storage-quota: Limit one StorageClass with a quota
storage/volume-binding-mode: Create volumes in the right zone
storage/write-a-default-class: Make encrypted disks the default
taints/clear-the-gpu-node: Clear the GPU node
taints/daemonset-tolerations: Run a DaemonSet on tainted nodes
taints/dedicated-pool: Dedicate a node pool
taints/diagnose-pending-pods: Diagnose Pending Pods
taints/drain-a-node: Empty a node for a kernel update
taints/drain-with-budget: Drain a node without downtime
taints/fail-over-faster: Bring the checkout back sooner
taints/find-the-unmatched-taint: Find the taint that does not match
taints/finish-before-eviction: Give an upload time to finish
taints/keep-pods-in-a-pool: Keep the payments on their own nodes
taints/lab-gpu-node: Reserve the GPU node
taints/make-room-for-payments: Make room for the payments
taints/match-tolerations: Match tolerations to taints
taints/node-failure-tolerations: Tune failover times
taints/pending-replica: Schedule a Pending replica
taints/repair-a-node-condition: Find out why a node gets no Pods
taints/spread-replicas: Survive the loss of a zone
taints/tolerate-a-taint: Get past a taint
taints/tolerate-any-value: One toleration for every team
taints/tolerate-multiple-taints: Tolerate several taints
taints/use-a-node-last: Use the expensive node last
taints/write-a-budget: Protect a quorum
troubleshooting/incident-bad-release: 'Incident: undo a bad release'
troubleshooting/incident-control-plane: 'Incident: no new Pod starts'
troubleshooting/incident-forbidden: 'Incident: the report is forbidden'
troubleshooting/incident-gallery: 'Incident: the gallery is unreachable'
troubleshooting/incident-invoices: 'Incident: the invoices do not start'
troubleshooting/incident-timeout: 'Incident: the checkout times out'
troubleshooting/incident-wrong-page: 'Incident: the wrong page'
troubleshooting/preview-a-repair: Save and preview, but do not change
