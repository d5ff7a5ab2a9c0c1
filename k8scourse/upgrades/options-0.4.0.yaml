# What release 0.4.0 drew the options of its questions from. Do not edit or reorder this file: it gives the letters
# in saved work their meaning. `names` are those that a design needed for the fault to apply.
selector-with-version:
  chapters: [1]
  symptom: gallery
  place: 'Service `web`: `spec.selector`'
  why: A Pod must have every label of the selector, and none had `version=v2`, so the Service had no endpoints.
  wrong:
  - Changing a selector gives the Service a new address, and the Ingress controller kept sending the visitors to the old one.
  - The selector makes the Service wait until a rollout of version 2 is complete.
  - A selector with two labels sends half of the requests to each, and one half had nowhere to go.
target-port:
  chapters: [1]
  symptom: gallery
  place: 'Service `albums`: `targetPort`'
  why: The Service forwarded connections to a port on which the container does not listen.
  wrong:
  - A port below 1024 needs root, so the kubelet refused to start the container of `albums` once the Service asked for it.
  - The readiness probe uses the Service's target port, so the Pod was never ready.
  - Two Services cannot use port 80 in the same namespace, and `web` had it first.
stray-pod:
  chapters: [1]
  symptom: gallery
  place: 'Pod `preview`: its labels'
  why: A Service sends requests to every ready Pod with its labels, whoever created that Pod.
  wrong:
  - A Service prefers the newest of its Pods, so the broken version replaced the working ones as soon as it was ready.
  - The Deployment counted the extra Pod as a replica, and stopped one of its own.
  - Two versions of an image cannot run in one namespace at the same time.
service-in-another-namespace:
  chapters: [1]
  symptom: orders
  place: 'Service `redis`: its namespace'
  why: A short name such as `redis` is looked up in the Pod's own namespace, where that Service no longer existed.
  wrong:
  - The name was still found, because DNS searches all namespaces, but the new Service had not been given the password of Redis.
  - The new Service has another IP address, and running Pods never learn of that.
  - Namespaces are separate networks, so the connection to the new Service was blocked.
redis-password-rotated:
  chapters: [1]
  names: [redis]
  symptom: orders
  place: 'Pods of `web` and `worker`: the value of `REDIS_PASSWORD`'
  why: A container gets its environment variables when it starts, so the clients still had the old password.
  wrong:
  - A changed Secret cannot be read until it has been encoded again, so the clients got an empty password.
  - The restart gave Redis a new IP address, and the clients still used the old one.
staff-password-rotated:
  chapters: [1]
  symptom: staff
  place: 'Pods of `web`: the value of `STAFF_PASSWORD`'
  why: A container gets its environment variables when it starts, so `web` still expected the old password.
  wrong:
  - The kubelet updates variables about once a minute, but only in Pods that have a liveness probe.
  - The Ingress controller had cached the old password, and refused the login itself.
renamed-key:
  chapters: [1]
  symptom: replacement
  place: 'ConfigMap `settings`: the key `title`'
  why: The kubelet does not start a container whose variable refers to a missing key. Running containers already have the value.
  wrong:
  - Renaming a key restarts every Pod that uses the ConfigMap, and the new Pods then waited for the old ones to release it first.
  - A missing key gives an empty variable, and the shop crashes without a title.
  - The scheduler finds no node for a Pod whose ConfigMap has changed.
leftover-address:
  chapters: [1]
  symptom: orders
  place: 'Deployment `worker`: the variable `REDIS_ADDRESS`'
  why: '`redis.test` means the Service `redis` in the namespace `test`. There is none, so DNS could not resolve the name.'
  wrong:
  - The variable overrode the Service `redis` for the whole namespace, so `web` could no longer add its orders to the queue either.
  - Pods cannot connect to a Service in another namespace.
  - An address with a dot is looked up on the internet, and never in the cluster.
leftover-port:
  chapters: [1]
  symptom: release
  place: 'Deployment `web`: the variable `PORT`'
  why: New containers listened on another port than the readiness probe asks, so they never became ready, and the rollout waited.
  wrong:
  - Kubernetes reserves the variable `PORT`, and does not start a container that sets it.
  - The Service removed the new Pods because their port differed from its own, and the Deployment then stopped.
whole-cpus:
  chapters: [1]
  symptom: release
  place: 'Deployment `web`: the CPU request'
  why: The scheduler reserves what a Pod requests, and no node has 200 CPUs, so the new Pod stayed Pending.
  wrong:
  - A request above the limit of a node is lowered to fit, so the new Pod took a whole node and pushed the old Pods out.
  - The new container used more CPU than the node has, and the kernel killed it.
  - The kubelet throttled the new container so much that its probe timed out.
no-rule-for-the-staff:
  chapters: [1, 2]
  names: [staff_ingress]
  symptom: strangers
  place: 'Ingress `$(staff_ingress)`: it was missing'
  why: The prefix `/` of the remaining Ingress also matches `/staff`, and that Ingress has no allowlist.
  wrong:
  - An allowlist is stored in the Service that the Ingress names, and deleting the Ingress removed it from the Service `web`.
  - A path without an Ingress is sent straight to the Pods, past the controller.
  - The controller applies an allowlist only if a host has at least two Ingresses.
policies-in-another-namespace:
  chapters: [1, 5]
  symptom: intruder
  place: 'The NetworkPolicies: their namespace'
  why: A selector looks only in its object's own namespace, so no policy selected the shop's Pods, and they accepted everything.
  wrong:
  - A policy in `default` applies to the whole cluster, and allowed every Pod to reach `albums`.
  - A policy affects only Pods that start after it, and `albums` was older.
reserved-cpus:
  chapters: [1, 3, 8]
  symptom: sale
  place: 'Pod `training` in `default`: its CPU request'
  why: The scheduler counts what Pods request and not what they use, so only one worker fitted on the node.
  wrong:
  - The Pod had the same toleration as `worker`, and a node admits only one workload at a time for each of its taints.
  - The Pod used all the CPU, so the kubelet throttled the workers.
  - The HPA asks for no more replicas than the nodes have room for.
allowlist-on-the-gallery:
  chapters: [2]
  names: [shop_ingress]
  symptom: gallery
  place: 'Ingress `$(shop_ingress)`: the annotation `allowlist-source-range`'
  why: The Ingress controller reads the annotation, and refuses every other address on all paths of that Ingress.
  wrong:
  - Two Ingresses with the same host may not have the same annotation, so the controller rejected the second one as a conflict.
  - The API server turns the annotation into a firewall rule for the Pods of `web`.
  - The annotation changed the labels of the Ingress, so it no longer selected the Service.
leftover-redirect:
  chapters: [2]
  names: [shop_ingress]
  symptom: gallery
  place: 'Ingress `$(shop_ingress)`: the annotation `temporal-redirect`'
  why: The Ingress controller reads the annotation, and answers every request itself, without asking `web`.
  wrong:
  - The Pods of `web` read the annotations of their Ingress, and switched to maintenance mode.
  - The cluster's DNS reads the annotation, and gave out the address of the status page.
misspelled-allowlist:
  chapters: [2]
  names: [staff_ingress]
  symptom: strangers
  place: 'Ingress `$(staff_ingress)`: the key of an annotation'
  why: The API server stores any key, and the controller ignores a key that it does not know, without an error.
  wrong:
  - The controller read the annotation, but an allowlist that is set again applies only to connections from outside the cluster.
  - The plural form expects a list, so the controller rejected the value and logged an error.
  - An annotation that is added with kubectl takes effect only after the controller restarts.
wrong-office:
  chapters: [2]
  names: [staff_ingress]
  symptom: staff
  place: 'Ingress `$(staff_ingress)`: the value of `allowlist-source-range`'
  why: An annotation has one value. The new one replaced the office's range, so the controller refused the office.
  wrong:
  - The controller keeps the first allowlist that it has seen, and refuses everybody while the annotation differs from that one.
  - '`/32` is not a valid range, so the controller refused everybody to be safe.'
  - The new range was added to the old one, and a request must be in both.
denylist-too-wide:
  chapters: [2]
  names: [staff_ingress]
  symptom: staff
  place: 'Ingress `$(staff_ingress)`: the annotation `denylist-source-range`'
  why: '`/2` fixes only two bits, so the controller refused a quarter of all addresses, and the office is among them.'
  wrong:
  - An Ingress may have an allowlist or a denylist but not both, so the controller refused everybody to be safe.
  - The denylist replaced the allowlist, so the controller no longer knew the addresses of the office.
  - '`/2` stands for two addresses, and the second one belongs to the office.'
forgotten-maintenance:
  chapters: [3]
  symptom: release
  place: 'Nodes `n1`, `n2` and `n3`: `spec.taints`'
  why: '`NoSchedule` keeps new Pods off a node and leaves the running ones alone, so only the next Pod found no place.'
  wrong:
  - A taint marks its node as NotReady, so the Service removed the Pods there, and the rollout waited for them to be available again.
  - The taints evicted each new Pod a few seconds after it had started.
  - The Deployment controller pauses every rollout while a node is in maintenance.
evicted-from-the-printer:
  chapters: [3]
  symptom: orders
  place: 'Node `gpu-1`: a second taint'
  why: A Pod must tolerate every taint of a node. `worker` tolerates only one, and may not run anywhere else.
  wrong:
  - '`worker` tolerated the new taint for five minutes by default, and a Pod that has been evicted may never return to the same node.'
  - The second taint replaced the first, so the toleration of `worker` no longer applied.
  - '`NoExecute` lets Pods onto the node, but does not let their containers start.'
taint-with-another-value:
  chapters: [3]
  symptom: replacement
  place: 'Node `gpu-1`: the value of its taint'
  why: The toleration names the old value, so it no longer matched. That matters only when a Pod is scheduled.
  wrong:
  - A taint and a label of the same node must have the same value, and the scheduler skips a node on which they are different.
  - The node selector of `worker` looks for the taint's value, and found no node.
  - A changed taint evicts all Pods of the node after five minutes.
node-without-its-label:
  chapters: [3]
  symptom: orders
  place: 'Node `gpu-1`: its labels'
  why: A toleration only permits a node. The Pod also selects its node by a label, which no node had.
  wrong:
  - The toleration of `worker` is matched against the labels of the node, so without the label, it no longer tolerated anything.
  - A taint works only together with a label, so the node refused every Pod.
  - Without the label, the Service could not find the Pod on that node.
selector-without-toleration:
  chapters: [3]
  symptom: release
  place: 'Deployment `web`: `nodeSelector`'
  why: The selector ruled out all nodes but one, and the taint of that node kept the new Pod away.
  wrong:
  - A node selector overrides taints, so the Pod started there and was evicted.
  - Only one Deployment can select a node, and `worker` already did.
scratch-volume:
  chapters: [4]
  symptom: gallery
  place: 'Deployment `albums`: the source of its volume'
  why: An `emptyDir` starts empty in every Pod. The pictures were still in the claim, which no Pod mounted.
  wrong:
  - The new Pod copied the pictures into its `emptyDir`, but that directory is emptied whenever its readiness probe runs.
  - Kubernetes erases a claim's volume when no Pod uses it.
  - An `emptyDir` is read-only, so `albums` could not list its pictures.
beside-the-mount:
  chapters: [4]
  symptom: gallery
  place: 'Deployment `albums`: the variable `PICTURES_DIR`'
  why: The program looked in a directory of its own container, and not in the one where the volume is mounted.
  wrong:
  - The variable moved the mount, and a volume is erased when it is mounted elsewhere.
  - The claim is bound to one path, and was released when the path changed.
released-volume:
  chapters: [4]
  symptom: gallery
  place: 'The PersistentVolume with the pictures: `spec.claimRef`'
  why: A released volume remembers the UID of its old claim, so a new claim with the same name could not bind to it.
  wrong:
  - The old Pod still had the volume attached to its node, and a claim cannot bind to a volume before that has been detached.
  - A released volume has been erased, and the provisioner was still formatting it.
  - A claim can bind only to a volume that is newer than the claim.
read-only-mount:
  chapters: [4]
  symptom: uploads
  place: 'Deployment `albums`: `readOnly` in its mount'
  why: A read-only mount refuses writes, whatever the access mode of the claim allows.
  wrong:
  - A read-only mount is a copy of the volume from the time when the Pod started, so uploads were stored and could not be seen.
  - The setting changed the claim's access mode to `ReadOnlyMany`.
  - A read-only container cannot accept connections that carry data.
missing-claim:
  chapters: [4]
  names: [redis]
  symptom: orders
  place: 'The Pod template of Redis: `claimName`'
  why: The scheduler does not place a Pod whose claim does not exist, and naming a claim does not create it.
  wrong:
  - A Pod may change its claim only for one of the same size, so the API server rejected the Pod that named the larger claim.
  - The new claim was created from the default class, and its empty volume made Redis crash.
  - The old disk was still attached to another node, so the new one could not be mounted.
debugging-policy:
  chapters: [5]
  symptom: intruder
  place: 'NetworkPolicy `metrics`: a rule without `from`'
  why: Policies add up. A rule without peers admits everybody, and no stricter policy can take that back.
  wrong:
  - When policies disagree about a Pod, the one whose selector is the least specific wins, and the others are then ignored.
  - The newest policy replaces the older ones for the Pods that it selects.
  - An empty `podSelector` switches off isolation in the whole namespace.
two-peers:
  chapters: [5]
  symptom: intruder
  place: 'NetworkPolicy `backup`: its list of peers'
  why: Each entry of `from` admits by itself, and an empty `namespaceSelector` matches every Pod in the cluster.
  wrong:
  - The two entries of `from` must both match. No Pod did, and a rule that matches no Pod at all is skipped together with its policy.
  - A rule whose `podSelector` matches no Pod admits everybody.
  - Two policies that select the same Pod cancel each other out.
egress-without-dns:
  chapters: [5]
  symptom: gallery
  place: 'NetworkPolicy `web-egress`: its `egress` rules'
  why: The cluster's DNS server is in another namespace, so `web` could no longer look up the name `albums`.
  wrong:
  - A Pod that is isolated for egress is also isolated for ingress, so the Ingress controller could no longer connect to `web`.
  - The policy dropped the responses from `web` to the visitors, because they leave the namespace.
  - A `podSelector` allows the addresses of Pods, and never a connection through a Service.
port-of-the-service:
  chapters: [5]
  symptom: uploads
  place: 'NetworkPolicy `only-uploads` in `studio`: a port'
  why: A policy sees a connection after the Service has translated it, so it must allow the Pod's port, 8080.
  wrong:
  - An egress policy cannot allow connections to another namespace.
  - The policy allows the request but not the response, which needs an ingress rule.
deleted-policy:
  chapters: [5]
  names: [redis_policy]
  symptom: orders
  place: 'NetworkPolicy `$(redis_policy)`: it was missing'
  why: The default-deny policy still isolated Redis, and the only policy that allowed anything was gone.
  wrong:
  - The network plugin blocks a Pod from the moment that its policy is deleted until the Pod restarts and is given the new rules.
  - A Pod that no policy selects accepts no connections.
  - Deleting a policy also deletes the endpoints of the Pods that it selected.
read-only-role:
  chapters: [6]
  names: [pipeline, role]
  symptom: release
  place: 'Role `$(role)`: its verbs'
  why: A release changes a Deployment, which needs the verb `patch`. What no rule allows is forbidden.
  wrong:
  - Changing a Role invalidates all bindings that refer to it, so the pipeline had no permissions until it was bound again.
  - A release creates Pods, and the pipeline was not allowed to create any.
  - The Role had a rule that denies writing, which wins over the rules that allow it.
subject-in-another-namespace:
  chapters: [6]
  names: [binding, pipeline, role]
  symptom: release
  place: 'RoleBinding `$(binding)`: its subject'
  why: ServiceAccounts with the same name in two namespaces are two identities, and the binding named the other one.
  wrong:
  - The subject's namespace says where the permissions apply, so they applied only in `default`.
  - A RoleBinding cannot have a subject from another namespace, so the API server ignored it.
renamed-role:
  chapters: [6]
  names: [binding, pipeline, role]
  symptom: release
  place: 'RoleBinding `$(binding)`: the Role that it names'
  why: A binding refers to its Role by name. It stays when that Role is deleted, and then grants nothing.
  wrong:
  - The binding remembered the UID of its Role, so it would not have worked with any new Role, not even one with the old name.
  - The garbage collector deleted the binding together with its Role.
  - The pipeline's token lists its Roles, and had to be issued again.
deleted-account:
  chapters: [6]
  symptom: replacement
  place: 'ServiceAccount `storefront`: it was missing'
  why: The API server refuses to create a Pod whose ServiceAccount does not exist. The Pods that already ran kept running.
  wrong:
  - New Pods started without a token, and the shop crashes without one.
  - Without the ServiceAccount, the ReplicaSet lacked the permission to create Pods.
finished-pods-in-the-quota:
  chapters: [7]
  symptom: release
  place: 'The Jobs `export-week-…`: no `ttlSecondsAfterFinished`'
  why: Finished Jobs keep their Pods, and the quota counts those too, so there was no room for the rollout's extra Pod.
  wrong:
  - A Job that has finished keeps its place in the queue of the scheduler, so the new Pod had to wait until all six Jobs had expired.
  - The finished Pods still held their CPU requests, so no node had room.
  - The garbage collector was busy with the Jobs, and had not yet removed the old ReplicaSet.
jobs-in-the-quota:
  chapters: [7]
  symptom: smoke-test
  place: 'The Jobs `check-…`: no `ttlSecondsAfterFinished`'
  why: Nothing deletes a finished Job that has no time to live and no CronJob, so the quota for Jobs stayed full.
  wrong:
  - A quota counts all objects that were created since it was applied, also the deleted ones, so every run of the test used it up further.
  - A CronJob waits until all other Jobs in its namespace have been deleted.
  - The history limit of the CronJob was reached, and it creates no Job beyond that limit.
orphaned-replicaset:
  chapters: [7]
  symptom: gallery
  place: 'ReplicaSet `trial-…`: it had no owner'
  why: The garbage collector deletes only objects whose owner is gone. This one named no owner, so it stayed and kept a broken Pod behind the Service.
  wrong:
  - The Deployment `web` adopted the ReplicaSet, and rolled back to its version.
  - A finalizer kept the deleted Deployment, which went on creating Pods.
paused-at-zero:
  chapters: [8]
  symptom: orders
  place: 'ScaledObject `worker`: the annotation `paused-replicas`'
  why: While the annotation exists, KEDA holds the Deployment at that number and does not look at the queue.
  wrong:
  - The annotation lowered `maxReplicaCount` to zero, so KEDA saw the orders, and its HPA was not allowed to start a worker for them.
  - The annotation is the number of orders that KEDA waits for before it starts a worker.
  - The annotation paused the rollout of the Deployment, so it created no Pods.
another-list:
  chapters: [8]
  symptom: orders
  place: 'ScaledObject `worker`: `listName`'
  why: To Redis, a list that does not exist is empty. KEDA read a length of zero without an error, and started no worker.
  wrong:
  - KEDA creates the list that its trigger names, and Redis then delivered the orders to that new list, where no worker was looking.
  - KEDA failed to read the list, and scales to zero after every error.
  - KEDA passes the name to the workers, which then waited at the wrong list.
operator-stopped:
  chapters: [8]
  symptom: orders
  place: 'Deployment `keda-operator`: `spec.replicas`'
  why: An HPA does not scale up from zero. Only KEDA's operator starts the first worker, and it was not running.
  wrong:
  - The HPA saw the waiting orders and asked for a worker, but only the operator may create the Pods of a Deployment that KEDA scales.
  - The operator passes the orders from Redis to the workers.
  - Without its operator, a ScaledObject is deleted by the garbage collector.
one-worker-at-most:
  chapters: [8]
  symptom: sale
  place: 'ScaledObject `worker`: `maxReplicaCount`'
  why: KEDA gives the limit to its HPA, which never asks for more replicas, however long the queue is.
  wrong:
  - The limit is the number of workers that may start in one polling interval.
  - With a limit of one, KEDA takes only one order at a time from the queue.
no-room-for-workers:
  chapters: [8, 7]
  symptom: sale
  place: 'Deployment `load-test`: its replicas, which fill the quota'
  why: An autoscaler only changes the number of replicas. The quota refused the Pods for them, so one worker did all the work.
  wrong:
  - KEDA shares the replicas of a namespace among its Deployments, and the load test had been given most of them before the sale began.
  - The HPA reads the quota, and lowered its own limit to match.
  - The load test kept the CPU busy, so the HPA saw no reason to add workers.
scheduler-left-out:
  chapters: [9]
  symptom: release
  place: 'The control plane''s node: `kube-scheduler.yaml` was not in `/etc/kubernetes/manifests`'
  why: A static Pod runs only while its file is in that directory. Without the scheduler, new Pods get no node and no event.
  wrong:
  - The kubelets fetch their Pods from the scheduler, so the new Pod had been given a node, but its kubelet never heard of that decision.
  - The restore removed the scheduler's Deployment from etcd.
  - Without the file, the scheduler used its defaults, which refuse every node.
controllers-left-out:
  chapters: [9]
  symptom: release
  place: 'The control plane''s node: `kube-controller-manager.yaml` was not in `/etc/kubernetes/manifests`'
  why: The API server only stores a changed Deployment. Without the controller manager, nothing creates a ReplicaSet for it.
  wrong:
  - Without the controller manager, the API server is read-only.
  - The new Pods were created, but only the controller manager can give them a node.
rehearsal-data:
  chapters: [9]
  symptom: gallery
  place: 'The control plane''s node: the `hostPath` in `etcd.yaml`'
  why: etcd ran on a copy of an earlier state, so the controllers brought the whole cluster back to that state.
  wrong:
  - Two data directories on one node count as two members, and without a quorum between them, etcd refused to store the Pods of `web`.
  - A restored directory is read-only, so the Deployment could not create its Pods.
  - A snapshot has no Pods, so they must be created again by hand after a restore.
shell-wrapper:
  chapters: [10]
  symptom: orders
  place: 'Deployment `worker`: `command`'
  why: The command runs a program from the image, and a distroless image has no `sh`.
  wrong:
  - '`command` is appended to the entrypoint of the image, so Python was asked to run a script named `sh`, which it could not find.'
  - A container that does not run as root may not start a shell.
  - '`echo` could not write, because the root filesystem is read-only.'
probe-with-curl:
  chapters: [10]
  symptom: release
  place: 'Deployment `web`: `startupProbe`'
  why: An `exec` probe runs inside the container, and the image has no `curl`, so the new Pod never counted as started.
  wrong:
  - A startup probe runs before the container is started, so nothing was listening on the port yet, and the probe could never succeed.
  - The kubelet runs the probe on the node, where `localhost` is not the Pod.
  - The default-deny policy dropped the probe's connection.
root-again:
  chapters: [10]
  symptom: release
  place: 'Deployment `web`: the container''s `runAsUser`'
  why: With `runAsNonRoot`, the kubelet refuses to start a container whose UID is 0.
  wrong:
  - A distroless image has no user `root`, so the runtime could not find it.
  - The Pod's `runAsUser` and the container's differed, which the API server rejects.
libraries-out-of-reach:
  chapters: [10]
  symptom: orders
  place: 'Deployment `worker`: its image'
  why: An image has only what its last stage copies, and this one lacked a library that the program imports.
  wrong:
  - The node had no copy of the new tag, and could not pull it.
  - The image installs its libraries at the start, which the read-only filesystem prevented.
restricted-namespace:
  chapters: [10, 7]
  symptom: smoke-test
  place: 'CronJob `smoke-test`: its `securityContext`'
  why: The API server checks each new Pod against the namespace's standard, so the Job was created and its Pod was refused.
  wrong:
  - The label makes the kubelet stop every container that runs as root, so the test was killed before it could send its request to the shop.
  - The restricted standard forbids Jobs, so the CronJob could not create one.
  - The Pod started, but the standard blocks its connections to other Pods.
