# The words for each code in kube/machinery/reasons.py. Captions, `explain` and Check all use this table.
#
# symptom   What can be observed. The caption of a write does not use it, and says what the write did.
# cause     Why: one sentence or a list. A diagnosis task and an exam leave it out.
# plain_cause  What a picture for beginners says instead, if the cause has terms that they have not met.
# rule      The general statement behind a cause that does not make one itself. Only Check shows it.
# remedy    What to do about it. Only `explain` shows it. Keep it out of the cause, because a task may rule it out.
# severity  Of an open reason: error, warning, waiting, or normal, which is the default.
# lesson    Where the concept is taught: the notebook's path without its numbers.
# command   Where to look on any cluster. A heading in capitals gives both for the entries below it.
# shows     The text in the command's output that gives the cause. The default is the fact `error`, if there is one.
#           `explain` runs the command, and says that it shows the cause only if it finds this text.
# flags     quiet: it gets no caption of its own, because it is usual or another caption says the same.
#           routine: the caption of its write does not give the cause.
#           alone: its caption leaves out what led to it, which has had a caption of its own.
#           instant: it gets a caption even if it ends at the moment at which it began.
#           reveals: the symptom gives the cause away, so it is left out with it.
#           inconclusive: correct work passes through this state too, so Check gives it only as a link to a deeper reason.
#           deletes: the reason is why its subject was deleted.
#
# {subject} is the object, with {kind}, {name} and {namespace}, or for kubectl {scoped_name} and {reference}. Any other field is a fact.
# {The_kubelet} and {The_scheduler} name the component, except in the lessons that come before its introduction.
# A sentence is left out if one of its facts is empty or false.
# The formats, such as {pods:names}, are listed in words.py. Names are in **, and literal values in backticks.
# A component does not notice every change at once, so use the past tense for what it found at its last attempt.

THE API SERVER: {lesson: concepts/cluster-architecture, command: &describe "kubectl describe {reference}"}
sync_failed:
  symptom: A controller cannot do its work on {subject}.
  cause: "{error:message}"
  severity: error

FINALIZERS: {lesson: garbage-collection/finalizers, command: &yaml "kubectl get {reference} -o yaml"}
finalizers_remain:
  symptom: The **API server** keeps {subject} for now.
  cause: It is removed only when no finalizer is left, and it still has {finalizers:values}.
  remedy: >-
    If the controller for {finalizers[0]} no longer runs, remove only that finalizer, which skips its cleanup:
    `kubectl patch {reference} --type=json -p '[{{"op":"remove","path":"/metadata/finalizers/{position}"}}]'`
  severity: error
  shows: "{finalizers[0]}"

REQUESTS OF CLIENTS: {lesson: concepts/pods-and-manifests}
request_rejected: &rejected
  symptom: The **API server** rejected the request `{request}`.
  cause: "{rejection:rejection}"
request_forbidden: *rejected
escalation_refused:
  <<: *rejected
  cause: It would grant permissions that its sender does not have.
eviction_refused:
  symptom: The **API server** refused to evict {subject}.
  cause: ["{error:message}", "{budget:message}"]
  lesson: taints/node-maintenance
  command: kubectl get poddisruptionbudgets -n {namespace}
kind_unknown:
  symptom: "Your command could not send the **{name}**."
  cause: The API server has no kind `{name}` in `{version}`.
metric_set: {symptom: "**You** set the metric for **{name}** to {amount}."}
metric_unset: {symptom: "**You** made the metric for **{name}** unavailable."}
messages_delivered: {symptom: "**You** added {messages:count message} to the queue of **{name}**."}

ETCD: {lesson: etcd/backup-and-restore}
no_quorum:
  symptom: "**etcd** has no leader with a quorum, so the API server can neither read nor write."
  cause: ["It needs {quorum} of its {voters} members.", "Not running: {down:names}.", "Cut off from each other: {cut:names}."]
  severity: error
  lesson: etcd/quorum
etcd_full:
  symptom: "**etcd** accepts only reads and deletions."
  cause: Its `NOSPACE` alarm is set, and does not end by itself. The database now uses {percent}% of its space quota.
  remedy: If it is still full, compact and defragment it. Then run `etcdctl alarm disarm`.
  severity: warning
  lesson: etcd/maintenance
etcd_restored:
  symptom: "**etcd** started from other data, such as a restored snapshot."
  cause: "The cluster is what etcd stores: the objects in that data are back, and all later changes are lost."
  flags: [quiet] # The picture begins a new story with it.
member_change_refused:
  symptom: The **etcd operator** cannot change the members of {subject}.
  cause: "{error:message}"
  severity: waiting
member_changed: {symptom: "The **etcd operator** {action} the member `{member}` of {subject}."}

RBAC: {lesson: rbac/rules, command: "kubectl auth can-i --list --as={user} -n {scope}"}
subject_kind_differs:
  cause: "{subject} is for the {written} **{entry}**, but the request comes from the {actual} of that name."
  rule: A subject matches only if both its kind and its name do.
subject_elsewhere:
  cause: "{subject} is for the ServiceAccount **{entry}** in {written}, but the request comes from the one in {actual}."
  rule: A ServiceAccount is identified by its namespace and its name.
group_not_covered:
  cause: "The rule for `{resource}` lacks the API group `{group}`."
  rule: A rule must name the API group of its resource, which `kubectl api-resources` shows.
verb_not_covered:
  cause: "The rules allow {verbs:values}, but not `{verb}`."
  rule: Each request needs its own verb, and one command may send several requests.
subresource_not_covered: {cause: "A rule for `{resource}` does not include its subresources."}
namespace_not_covered:
  cause: "{subject} applies only inside the namespace {namespace}."
  rule: Only a ClusterRoleBinding reaches other namespaces, and resources that are in none.
  remedy: Another namespace needs its own RoleBinding. A request at the cluster scope needs a ClusterRole and a ClusterRoleBinding.
role_missing:
  cause: ["{subject} refers to the {role_kind} **{role}**, and finds none of that name.", "It looks only in its own namespace, {searched}.", "No other rule allows this."]
  rule: A binding finds its role by kind and name, and a Role is not a ClusterRole.
name_not_covered: {cause: "The rule covers only the name {names:alternatives}."}
request_has_no_name: {cause: "The rule has `resourceNames`, and this `{verb}` request has no name that could match."}
no_rule_matches:
  cause: "No role that is bound here has a rule for this request on `{resource}`."
  rule: Each request needs a rule with its API group, its verb, and its resource in the plural.
no_binding:
  cause: "No binding gives this subject a role for it, and what no rule allows is forbidden."
  rule: A role has an effect only on the subjects of a binding.

THE SCHEDULER: {lesson: taints/dedicated-nodes, command: *describe}
scheduled:
  cause:
    - The Pod tolerates {tolerated:values}, which keeps other Pods away from **{node}**.
    - "{passes_over_taint:if}A toleration permits a tainted node, but does not attract the Pod. Every node was suitable."
  flags: [inconclusive]
unschedulable:
  symptom: "{The_scheduler} found no suitable node for {subject}."
  cause: It preempts {victims:names} on **{nominated}**, and waits for the room.
  severity: error
  flags: [instant]
scheduler_summary: {cause: "{error:message}"}
node_cordoned: {cause: "No new Pod may go to {nodes:either} (cordoned).", lesson: taints/node-maintenance, shows: were unschedulable}
node_tainted:
  cause: ["No toleration matches the taint `{taint}` on {nodes:names}.", "The closest one has {closest:values}."]
  remedy: "A toleration matches only taints with its key, and this Pod's tolerations name {other_keys:values}."
  lesson: taints/adding-taints
  shows: untolerated taint
  rule: Such a taint keeps out every Pod without a toleration for its key, value and effect, even if no other node has room.
node_too_full:
  cause: "Too little `{shortage[0]}` is free on {nodes:names} ({shortage:amounts})."
  lesson: concepts/requests-and-limits
  shows: "Insufficient {shortage[0]}"
  rule: A Pod is scheduled only if its requests fit beside those of the other Pods on a node.
node_lacks_label:
  cause: "The node selector requires the label `{label}`, which is missing on {nodes:names}."
  shows: node affinity/selector
  rule: A node selector matches the labels of a node, and not its name or its taints.
node_fails_affinity: {cause: "The node affinity rules out {nodes:names}, with {expression:expression}.", shows: node affinity/selector}
host_port_taken: {cause: "On {nodes:names}, another Pod has the host port {port}.", shows: free ports}
volume_elsewhere:
  cause: "The node affinity of the volume **{volume}** requires {places:alternatives}, which rules out {nodes:names}."
  lesson: storage/zones-and-expansion
  shows: PersistentVolume's node affinity
  rule: A Pod can run only on a node that can reach its volume.
node_filtered: {cause: "A filter rules out {nodes:names}: {error}."}
claim_missing:
  cause: "There is no PersistentVolumeClaim **{claim}** in its namespace."
  lesson: storage/volumes-and-claims
  shows: 'persistentvolumeclaim "{claim}" not found'
  rule: A Pod only names a claim, which is an object of its own.
claim_taken: {cause: "Its claim is `ReadWriteOncePod`, and is in use by {pods:names}.", shows: ReadWriteOncePod}
awaits_volumes:
  symptom: "{The_scheduler} picked **{node}** for {subject}, and waits for a volume there."
  severity: waiting
  flags: [quiet]
binding_failed:
  symptom: "{The_scheduler} could not bind {subject} to a node, and will try again."
  cause: "{error:message}"
  severity: error
other_scheduler:
  symptom: The default **scheduler** ignores {subject}.
  cause: Its `schedulerName` leaves it to a scheduler named `{scheduler}`.
  severity: error
scheduling_gated:
  symptom: "{The_scheduler} ignores {subject}."
  cause: A Pod waits until its `schedulingGates` are removed, and it has {gates:values}.
  severity: error
scheduler_ignores: {cause: "{detail:sentence}", flags: [quiet]}
preempted: {symptom: "{subject} was preempted.", cause: "**{by[1]}** has a higher priority, and needs the room on **{node}**.", flags: [deletes]}

BEFORE A CONTAINER STARTS: {lesson: concepts/inspecting-pods, command: *describe}
rejected_by_kubelet: &not_admitted
  symptom: The **kubelet** on **{node}** rejects {subject}.
  cause: "{error:message}"
  remedy: "`spec.nodeName` bypasses the scheduler, but the kubelet still checks requests, selectors and host ports."
  severity: error
rejection_postponed:
  <<: *not_admitted
  cause: ["{error:message}", A real cluster would keep creating Failed Pods.]
sandbox_failed:
  symptom: "{The_kubelet} cannot create the sandbox of {subject}."
  cause: "{error:message}"
  severity: error
mount_failed:
  symptom: "{The_kubelet} could not mount a volume of {subject}."
  cause: "{error:message}"
  severity: error
volume_not_attached:
  symptom: "{The_kubelet} waits until a volume of {subject} is attached to **{node}**."
  severity: waiting
  flags: [quiet]
container_creating:
  symptom: "{The_kubelet} is creating the container `{container}` of {subject}."
  severity: waiting
  flags: [quiet]
image_pulling:
  symptom: "{The_kubelet} is pulling the image `{image}` for {subject}."
  severity: waiting
  flags: [quiet]
image_unknown: &not_pulled
  symptom: "{The_kubelet} cannot pull the image of {subject}."
  cause:
    - The registry has no repository for `{image}`, or requires a login.
    - &similar_images Did you mean {similar:alternatives}?
  severity: error
  shows: pull access denied
image_tag_unknown:
  <<: *not_pulled
  cause:
    - The image `{image}` was not found in the registry, which has no such tag.
    - *similar_images
  shows: not found
image_private:
  <<: *not_pulled
  cause:
    - The image `{image}` is private, and none of the Pod's `imagePullSecrets` had credentials for its registry.
    - Its namespace had no Secret {missing:names}.
  shows: "401"
image_name_invalid:
  <<: *not_pulled
  cause: "`{image}` is not a valid image name: {error}."
image_never_pulled:
  <<: *not_pulled
  cause: The `imagePullPolicy` is `Never`, and **{node}** does not have the image `{image}`.
  shows: ErrImageNeverPull
container_not_created:
  symptom: "{The_kubelet} could not create the container `{container}` of {subject}."
  cause: "{error:message}"
  severity: error
  lesson: concepts/configmaps-and-secrets
settings_missing:
  symptom: The container `{container}` of {subject} lacks a setting that it needs to start.
  cause: "When the kubelet last looked, its environment was incomplete: {error:clause}."
  severity: error
  lesson: concepts/configmaps-and-secrets
  rule: A reference needs an object of exactly that kind and name, with that key, in the Pod's namespace.
start_failed:
  symptom: The container `{container}` of {subject} cannot be started.
  cause: ["{error:message}", &hints "{hints:hints}"]
  severity: error
  flags: [instant]
image_removed:
  symptom: "{The_kubelet} removed the image `{image}` from {subject}."
  cause: Disk usage exceeded the threshold, and no container was using that image.

INIT CONTAINERS AND HOOKS: {lesson: concepts/pod-lifecycle, command: &logs "kubectl logs {scoped_name} -c {container}"}
init_running: &initializing
  symptom: The init container `{container}` of {subject} is still running.
  cause: Later containers wait for it to complete.
  severity: error
init_is_server:
  <<: *initializing
  cause: Its program is a server, which never exits, and later containers wait for it to complete.
  remedy: "If it is a sidecar, give it `restartPolicy: Always`."
  rule: An init container keeps running beside the others only if its own restart policy makes it a sidecar.
post_start_running:
  symptom: The container `{container}` of {subject} has started, but its `postStart` hook is still running.
  severity: error
post_start_failed:
  symptom: "{The_kubelet} stopped the container `{container}` of {subject}."
  cause: Its `postStart` hook failed.
  severity: error
  flags: [instant]

PROBES: {lesson: concepts/probes, command: *describe}
probe_pending:
  symptom: "{The_kubelet} waits for the `{probe}` of {subject} to succeed."
  severity: waiting
  flags: [quiet]
probe_failed: &probed
  symptom: "{The_kubelet} probed {subject}, without success."
  cause: ["The `{probe}` failed: {error:clause}.", *hints]
  severity: error
probe_too_early:
  <<: *probed
  cause: The `{probe}` failed, because the program had not opened its port yet.
  severity: waiting
  flags: [inconclusive]
killed_by_probe:
  symptom: "{The_kubelet} stopped the container `{container}` of {subject}."
  cause: Its `{probe}` reached the `failureThreshold` of {failures}.
  severity: error
  flags: [instant]
  shows: will be restarted
  rule: A probe gives up after `periodSeconds` times `failureThreshold`, even if the program is still starting.

RUNNING CONTAINERS: {lesson: concepts/pod-lifecycle, command: *logs}
request_fails:
  symptom: A request from {subject} to `{url}` fails.
  severity: warning
search_domains_fail:
  cause: >-
    The `nslookup` of BusyBox finds `{full_name}`. But it also tries the short name in every other search domain,
    and exits with code 1 because those queries fail.
  remedy: Look up the full name, `{full_name}`.
  lesson: concepts/services
settings_outdated:
  symptom: The container `{container}` of {subject} still has the old values from the {source_kind} **{source}**.
  cause:
    - It got a copy of them when it started, and only a new container gets the new ones.
    - The file `{path}` is mounted with `subPath`, so it is never updated.
  severity: warning
  flags: [reveals]
  lesson: concepts/configmaps-and-secrets
  command: *describe
container_outlives_task:
  symptom: The container `{done}` of {subject} has completed, but `{container}` is still running.
  cause: A Pod finishes only when all its containers have exited.
  remedy: "If `{container}` is a sidecar, move it to `initContainers`, with `restartPolicy: Always`."
  severity: error

container_failed:
  symptom: The container `{container}` of {subject} exited with code {exit_code}.
  cause: [&log 'It logged "{log:clause}".', &obstacle "That is because {obstacle}.", *hints]
  severity: error
  flags: [instant]
  shows: "{log}"
container_finished:
  symptom: The container `{container}` of {subject} exited with code 0.
  cause: [*obstacle, "Its program has finished, but the restart policy starts it again even after a success."]
  remedy: Give the container a long-running command, or run it in a Job.
  severity: error
  flags: [instant]

RESTARTS: {lesson: concepts/pod-lifecycle, command: *describe}
out_of_memory:
  symptom: The container `{container}` of {subject} ran out of memory, and was `OOMKilled`.
  cause:
    - It needs more than its memory limit of `{limit}`.
    - "{is_default:if}That limit is the default of a LimitRange."
    - "{fraction:if}The suffix `m` means millibytes, and `Mi` means mebibytes."
  severity: error
  flags: [instant]
  lesson: concepts/requests-and-limits
  shows: OOMKilled
image_changed:
  symptom: "{The_kubelet} stops the container `{container}` of {subject}."
  cause: Its image was changed to `{image}`.
  severity: waiting
restart_delayed: {cause: "The wait doubles after each failure, up to five minutes."}
restarted:
  cause:
    - The restart policy is `{policy}`.
    - &lost The new container starts from its image, without {lost:values}, which the old one had outside its volumes.
  flags: [quiet, alone]
restart_loop:
  symptom: The container `{container}` of {subject} is running at the moment, but has had {restarts:count restart}.
  cause: *lost
  severity: error
  flags: [quiet, alone]
restarted_with_image: {cause: ["Its image was changed to `{image}`.", *lost], flags: [quiet]}
evicted_by_kubelet:
  symptom: "{The_kubelet} evicted {subject}."
  cause: "{error:message}"
  severity: error
pod_deadline_exceeded:
  symptom: "{The_kubelet} ends {subject}."
  cause: "It has run for longer than `activeDeadlineSeconds: {seconds}`."
  severity: error
  shows: DeadlineExceeded

STOPPING: {lesson: concepts/graceful-shutdown, command: &events "kubectl get events -A --field-selector involvedObject.name={name}"}
pod_stopping:
  symptom: "{The_kubelet} is stopping the containers of {subject}, which have {seconds} s to exit."
  severity: waiting
  flags: [quiet]
pre_stop_failed:
  symptom: The `preStop` hook of the container `{container}` in {subject} failed.
  cause: ["It runs `{command}`.", "That command cannot be started: {start_error:clause}.", "It requests the path `{path}`."]
grace_period_over: {cause: "The container `{container}` was still running at the end of its grace period, and was killed."}
pod_stopped:
  cause:
    - Files that a container writes outside its volumes are lost with it, such as {lost:values}.
    - An `emptyDir` volume ends with its Pod, so the files in {emptied:values} are lost.

NODES: {lesson: taints/node-failures, command: *describe}
node_powered_off:
  symptom: The node **{name}** is powered off, so neither its kubelet nor its containers are running.
  severity: error
  flags: [reveals]
  shows: Kubelet stopped posting node status
kubelet_disconnected:
  symptom: The kubelet of the node **{name}** has stopped reporting to the API server.
  severity: error
  flags: [reveals]
  shows: Kubelet stopped posting node status
pod_unattended:
  symptom: No kubelet on **{node}** starts {subject} or updates its status.
  severity: error
  flags: [quiet]
node_missing:
  symptom: No kubelet looks after {subject}.
  cause: It is assigned to the node **{node}**, which does not exist.
  severity: error
deletion_unconfirmed:
  symptom: "{subject} stays `Terminating`."
  cause: Only the kubelet on **{node}** can confirm that its containers have stopped, and that kubelet is unreachable.
  severity: error
heartbeat_missed: {cause: Its kubelet sent no heartbeat within the grace period.}
node_not_ready: {cause: "The node **{node}** is not ready."}
taints_follow_conditions: {cause: The node controller keeps a node's taints in line with its status., flags: [routine]}

EVICTIONS: {lesson: taints/node-failures, command: *events}
taint_not_tolerated: {symptom: "{subject} was evicted.", cause: "No toleration matches the taint {taints:values} of **{node}**.", flags: [deletes]}
toleration_expired:
  symptom: "{subject} was evicted."
  cause: "The Pod tolerated {taints:values} on **{node}** only for `tolerationSeconds: {seconds}`."
  flags: [deletes]
eviction_loop:
  symptom: "{subject} does not start on **{node}**."
  cause:
  - "The taint {taints:values} evicts each Pod as soon as it arrives, and its replacement goes to the same node."
  - A real cluster repeats this forever; the simulator has stopped.
  severity: error
eviction_scheduled:
  symptom: The **taint eviction controller** lets {subject} stay for now.
  cause: The Pod tolerates {taints:values} for {seconds} s, and will then be evicted.
  severity: warning
  flags: [reveals]
taint_tolerated:
  symptom: The **taint eviction controller** lets {subject} stay.
  cause: The Pod tolerates {taints:values} without a time limit.
  flags: [reveals]

THE POD GARBAGE COLLECTOR: {lesson: garbage-collection/pods-containers-and-images, command: *events}
never_scheduled: {cause: "It was terminating, and had never been scheduled.", flags: [deletes]}
too_many_finished:
  cause: There were more than {limit} finished Pods, which is the `terminated-pod-gc-threshold`.
  flags: [deletes]
node_out_of_service: {cause: "It was terminating on **{node}**, which is marked as out of service.", flags: [deletes]}
node_deleted: {cause: "Its node **{node}** does not exist.", flags: [deletes]}

REPLICAS: {lesson: concepts/deployments, command: *describe}
pods_not_ready:
  symptom: "{subject} has {ready} of {desired:count Pod} ready."
  severity: waiting
  flags: [quiet]
pod_refused:
  symptom: The **{kind} controller** could not create a Pod for **{name}**.
  cause: "{error:message}"
  severity: error
scaled_to_zero:
  symptom: "{subject} is scaled to 0 replicas."
  severity: waiting
  flags: [quiet]
  shows: 0 desired
too_few_pods: &counted {cause: "It counted {active:count active Pod}, and wants {desired}.", flags: [routine]}
too_many_pods: *counted
pod_lost: {cause: "The desired number is still {desired}, so every lost Pod is replaced."}
cheapest_pods: {cause: "Of the ready Pods, those with the lowest `pod-deletion-cost` go first."}
adopted: {cause: "The {owner[0]} **{owner[2]}** takes over what matches its selector and has no controller."}
released_by_owner: {cause: "Its labels no longer match the selector of the {owner[0]} **{owner[2]}**."}

ROLLOUTS: {lesson: concepts/rolling-updates, command: *describe}
first_replica_set: {cause: The Deployment needed a first ReplicaSet for its Pod template., flags: [routine]}
template_changed: {cause: "The Pod template differs from that of each existing ReplicaSet, so it needs new Pods."}
replica_set_lost: {cause: "The Deployment no longer has its current ReplicaSet, and needs one for its Pod template."}
deployment_resized: {cause: The Deployment's number of replicas has changed., flags: [routine]}
new_pods_complete: {cause: The new ReplicaSet has all its Pods., flags: [routine]}
surge_allows: {cause: "It adds as many new Pods as `maxSurge: {maxSurge}` allows.", flags: [routine]}
enough_available: {cause: "An old Pod goes as soon as `maxUnavailable: {maxUnavailable}` allows it."}
old_pods_unavailable: {cause: Old Pods that are not available go first.}
recreate_stops: {cause: The strategy `Recreate` stops all old Pods before it starts new ones.}
recreate_starts: {cause: No old Pod is left., flags: [routine]}
history_limit: {cause: "`revisionHistoryLimit` keeps only {limit:count old ReplicaSet}."}
rollout_waits:
  symptom: The rollout of {subject} waits, with {available} of {size:count new Pod} available.
  severity: waiting
  flags: [quiet]
recreate_waits:
  symptom: The rollout of {subject} waits until all old Pods are gone, because its strategy is `Recreate`.
  severity: waiting
  flags: [quiet]
rollout_paused:
  symptom: The **Deployment controller** does not roll out {subject}.
  cause: While a Deployment is paused, a changed Pod template starts no rollout.
  remedy: Continue it with `kubectl rollout resume`.
  severity: error
  shows: DeploymentPaused
rollout_overdue:
  symptom: The **Deployment controller** reports that the rollout of {subject} is stuck.
  cause: "It made no progress within `progressDeadlineSeconds: {seconds}`. Kubernetes does not roll back by itself."
  severity: error
  shows: ProgressDeadlineExceeded

STATEFULSETS: {lesson: storage/statefulsets, command: *describe}
ordinal_missing: {cause: "It had no Pod named **{pod}**, and creates each one that is missing.", flags: [routine]}
ordinal_finished: {cause: "**{pod}** has ended, and its replacement needs the same name."}
ordinal_surplus: {cause: "Its ordinal is outside the desired range, and the highest goes first."}
ordinal_outdated: {cause: "It has an old revision, and a rolling update begins with the highest ordinal."}
ordinal_not_ready: &ordered
  symptom: The **StatefulSet controller** waits for **{pod}**.
  cause: It works on one Pod at a time, and does nothing else until that Pod is ready.
  severity: waiting
  flags: [reveals]
ordinal_terminating:
  <<: *ordered
  cause: A name can be used again only when the old Pod is gone, so it creates no replacement before then.
ordinal_blocks_update:
  <<: *ordered
  cause: That Pod has an old revision, and the controller replaces it only once it is ready.
  remedy: "If it cannot become ready, delete it manually: `kubectl delete pod {pod}`."
ordinal_lacks_claim:
  symptom: The **StatefulSet controller** cannot update **{pod}**.
  cause: The Pod lacks a volume from `volumeClaimTemplates`, and a Pod's volumes cannot be changed.
  remedy: "Delete it manually: `kubectl delete pod {pod}`."
  severity: error

DAEMONSETS: {lesson: concepts/daemonsets, command: *describe}
node_needs_daemon: {cause: A DaemonSet has one Pod on each node that accepts it.}
daemon_unwanted: {cause: "The Pod has ended, is a duplicate, or is on a node that no longer accepts it.", flags: [routine]}
daemon_surges: {cause: "With `maxSurge`, a node gets its new Pod before the old one goes."}
daemon_outdated: {cause: A rolling update replaces the Pods that have an old template.}
daemon_not_tolerated:
  symptom: "{subject} has no Pod on {nodes:either}."
  cause: Its Pod template does not tolerate the taint `{taint}`.
  severity: warning
daemon_selects_no_node:
  symptom: No node is eligible for the Pods of {subject}.
  cause: [No node matches the node selector and the node affinity., "The selector requires {labels:values}."]
  severity: error

JOBS AND CRONJOBS: {lesson: concepts/jobs, command: *describe}
job_running:
  symptom: "{subject} is running, with {done} of {desired:count completion} so far."
  severity: waiting
  flags: [quiet]
job_suspended:
  symptom: "{subject} is suspended."
  remedy: Set `spec.suspend` to false to let it run.
  severity: waiting
  flags: [reveals]
job_backs_off:
  symptom: The **Job controller** waits before it creates another Pod for {subject}.
  cause: The wait doubles after each failed Pod. The `backoffLimit` is {limit}.
  severity: error
job_failed:
  symptom: The **Job controller** gave up on {subject}.
  cause: "{error:message}"
  remedy: A failed Job is not retried. Delete it, and create it again.
  severity: error
job_over: {cause: "The Job has ended, so its remaining Pods are deleted, with their logs."}
job_stops_pods: {cause: A suspended Job has no running Pods.}
ttl_expired: {cause: "The Job has finished, and `ttlSecondsAfterFinished: {seconds}` is over.", flags: [deletes]}

run_due: {cause: Its schedule was due.}
run_replaced: {cause: "The next run is due, and the `concurrencyPolicy` is `Replace`."}
job_history_limit: {cause: "`{field}` allows {limit:count finished Job}."}
run_postponed:
  symptom: The **CronJob controller** postponed a run of {subject}.
  cause: The Job **{job}** is still running, and the `concurrencyPolicy` is `Forbid`.
  severity: error
run_missed:
  symptom: The **CronJob controller** skipped a run of {subject}.
  cause: "It could not start within `startingDeadlineSeconds: {seconds}`."
  severity: error
schedule_suspended:
  symptom: "{subject} is suspended, so it creates no Jobs."
  remedy: Set `spec.suspend` to false to let it run.
  severity: waiting
  flags: [reveals]
schedule_invalid:
  symptom: The **CronJob controller** creates no Jobs for {subject}.
  cause: "The schedule `{schedule}` is invalid: {error:clause}."
  severity: error
first_run_not_due:
  symptom: The first run of {subject} is not due yet (`{schedule}`, {zone}).
  severity: waiting
  flags: [quiet]
schedule_followed: {symptom: "{subject} has the schedule `{schedule}`.", flags: [quiet]}

DISRUPTION BUDGETS: {lesson: taints/node-maintenance, command: *describe}
budget_exhausted:
  symptom: "{subject} allows no eviction now."
  cause: It requires {desired:count healthy Pod}, and has {healthy}.
  remedy: "`kubectl drain` waits until there are more ready Pods, or the budget requires fewer."
  severity: error
  flags: [quiet]
  rule: A budget allows as many disruptions as there are ready Pods beyond its minimum.
budget_selects_no_pod:
  symptom: "{subject} covers no Pod."
  remedy: Compare `spec.selector` with the labels of the Pods.
  severity: error
  flags: [reveals]

GARBAGE COLLECTION: {lesson: garbage-collection/owners-and-dependents, command: *yaml}
owner_gone: {cause: "Its owner, the {owner_kind} **{owner}**, no longer exists.", flags: [deletes]}
owner_waits:
  cause: Its owner, the {owner_kind} **{owner}**, is deleted in the foreground, and waits for its dependents.
  flags: [deletes]
owner_elsewhere:
  cause: Its owner, the {owner_kind} **{owner}**, is in another namespace, which an owner reference cannot refer to.
  flags: [deletes]
owner_mismatch: {cause: Its owner reference has the UID of an object with another name or kind., flags: [deletes]}
owner_uid_differs:
  cause: A {owner_kind} **{owner}** exists, but does not have the UID in the owner reference.
  flags: [deletes]
another_owner_remains: {cause: "One owner is gone, but another still exists."}
orphaned: {cause: "The {owner_kind} **{owner}** is deleted with the policy `Orphan`, so its dependents stay."}
dependents_orphaned: {cause: No dependent refers to it any more.}
dependents_gone: {cause: No dependent blocks the deletion any more.}
dependents_remain:
  symptom: "{subject} waits for its dependents."
  cause: In a foreground deletion, the owner stays until its dependents are gone.
  severity: waiting
  flags: [instant]
owner_kind_unknown: &uncollected
  symptom: The **garbage collector** cannot look up an owner of {subject}, and so never deletes it.
  cause: "The `apiVersion` or the kind in the owner reference is unknown: {error:clause}."
  severity: warning
owner_is_namespaced:
  <<: *uncollected
  cause: A cluster-scoped object cannot have a namespaced owner.
namespace_deleted: {cause: Deleting a namespace deletes everything in it.}
namespace_empty: {cause: All its objects are now deleted.}
content_remains:
  symptom: "{subject} stays `Terminating` until its {resource} are gone."
  severity: waiting

BINDING VOLUMES: {lesson: storage/dynamic-provisioning, command: *describe}
bound_as_best_match: {cause: "Of the matching volumes, **{volume}** has the fewest access modes, and then the least capacity."}
bound_by_name: {cause: "The claim requests **{volume}** by name."}
bound_as_reserved: {cause: "The `claimRef` of the volume reserves it for a claim with this name."}
bound_as_prepared: {cause: "The volume was created or chosen for this claim.", flags: [routine]}
provisioned:
  cause:
    - The claim **{name}** asks for the StorageClass **{storage_class}**, whose provisioner creates a volume for each claim.
    - It is created where **{node}** can reach it.
volume_mismatch:
  cause: "{subject} {mismatch:mismatch}."
  rule: A volume must be free, match the claim in class and access mode, and be large enough.
awaits_consumer:
  symptom: The **volume controller** leaves {subject} pending until a Pod that uses it is scheduled.
  cause: The StorageClass **{storage_class}** has the mode `WaitForFirstConsumer`.
  severity: waiting
  flags: [instant]
consumer_bypassed_scheduler: &unbound
  symptom: The **volume controller** cannot bind {subject} to a volume.
  cause: With `WaitForFirstConsumer`, the scheduler starts the binding, but **{pod}** sets `nodeName`, which bypasses it.
  remedy: Use a `nodeSelector` instead.
  severity: error
claim_has_no_class:
  symptom: &no_volume The **volume controller** found no volume for {subject}.
  cause:
    - '{is_refused:if}Its `storageClassName` is `""`, so none will be provisioned.'
    - "{lacks_default:if}It names no StorageClass, and there was no default, so none will be provisioned."
  severity: error
  shows: no storage class is set
class_missing:
  symptom: *no_volume
  cause: No volume matched, and there was no StorageClass **{storage_class}** to provision one.
  severity: error
  shows: '"{storage_class}" not found'
  rule: A claim finds its StorageClass by the exact name.
class_is_static:
  symptom: *no_volume
  cause: The StorageClass **{storage_class}** has no provisioner that creates volumes, and no existing volume matches.
  severity: error
static_volumes_unfit:
  symptom: *no_volume
  cause: No volume of the class **{storage_class}** matches, and nothing provisions new ones.
  severity: error
awaits_provisioner:
  symptom: "{subject} waits for a volume."
  cause: The StorageClass **{storage_class}** names the provisioner `{driver}`, which has not created a volume.
  severity: error
  shows: "{driver}"
  rule: A class must name a driver that the cluster has, and `kubectl get csidrivers` lists them.
provisioning_failed:
  rule: A class must provide the kind of storage that its claims ask for, with parameters that its driver accepts.
  symptom: The **storage driver** could not create a volume for {subject}.
  cause: "At its last attempt, `{driver}` refused: {error:clause}."
  severity: error
awaits_resync:
  symptom: The volume **{volume}** matches {subject}.
  cause: The volume controller looks at pending claims every 15 seconds, and will bind them then.
  severity: waiting
  flags: [quiet]
named_volume_missing:
  symptom: *no_volume
  cause: It requests the volume **{volume}** by name, which did not exist.
  severity: error
named_volume_unfit:
  symptom: *no_volume
  cause: It requests **{volume}** by name.
  severity: error
volume_lost:
  symptom: "{subject} has lost its volume."
  cause: The PersistentVolume **{volume}** was deleted.
  remedy: Create the volume again if the disk still exists, or restore a backup.
  severity: error
attached_elsewhere:
  symptom: The **volume controller** cannot attach a volume for {subject}.
  cause:
    - The volume can be attached to only one node at a time (Multi-Attach), and is attached to **{node}**.
    - It was in use there by {pods:names}.
    - "{is_unused:if}An unreachable node loses a volume six minutes after its last Pod there is deleted."
  severity: error
  lesson: storage/access-modes
  shows: Multi-Attach
  rule: A disk moves to another node only after its old Pod has stopped, and a rolling update keeps that Pod until the new one is ready.

RECLAIMING VOLUMES: {lesson: storage/reclaim-policy, command: *describe}
claim_in_use:
  symptom: "{subject} stays `Terminating`."
  cause: The finalizer `kubernetes.io/pvc-protection` keeps a claim for as long as a Pod uses it, here {pods:names}.
  severity: waiting
volume_in_use:
  symptom: "{subject} stays `Terminating`."
  cause: The finalizer `kubernetes.io/pv-protection` keeps a volume for as long as it is bound, here to **{claim}**.
  severity: waiting
attributes_class_in_use:
  symptom: "{subject} stays `Terminating`."
  cause: The finalizer `kubernetes.io/vac-protection` keeps a class for as long as a claim or a volume names it, here {users:names}.
  severity: waiting
claim_gone: {cause: "Its claim **{claim}** is gone."}
volume_reclaimed: {cause: "Its reclaim policy is `Delete`, so the data is lost.", flags: [deletes]}
volume_retained:
  symptom: "{subject} stays `Released`."
  cause: Its reclaim policy is `Retain`, so the data remains. No new claim can bind to it while its `claimRef` is set.
  remedy: Remove `spec.claimRef` to make it available, or only its `uid` to reserve it for a new claim named **{claim}**.
  severity: waiting
awaits_deleter:
  symptom: "{subject} is `Released`, and keeps its data until its driver deletes it."
  severity: waiting
  flags: [quiet]
reclaim_failed:
  symptom: The **volume controller** cannot apply the reclaim policy `{policy}` to {subject}, which keeps its data.
  cause: "{error:message}"
  severity: error

SERVICES: {lesson: concepts/services, command: *describe}
selects_no_pod:
  symptom: "{subject} selects no Pod."
  cause:
    - No Pod in its namespace is labeled `{selector}`.
    - Such Pods exist in {elsewhere:values}, but a Service selects only in its own namespace.
  plain_cause: It looks for Pods with `{selector}`, and finds none.
  severity: error
  flags: [reveals]
  shows: "{selector}"
  rule: A Service selects the Pods in its namespace that have every label of its selector.
no_pod_ready:
  symptom: "{subject} selects {count:count Pod}, and none is ready."
  severity: waiting
  flags: [quiet]
port_name_unknown:
  symptom: Pods match {subject}, but are not its endpoints for every port.
  cause: ["They have no container port named `{target}`, which is the `targetPort`.", "Their names are {names:values}."]
  remedy: Give that name to the container port, or use a number as the `targetPort`.
  severity: error
  shows: "{target}"

GATEWAYS: {lesson: releasing/httproute, command: *describe}
gateway_rejects:
  symptom: The **Gateway controller** rejected {subject}, or a part of it.
  cause: &gateway "`{reason}`: {error:clause}."
  severity: error
gateway_cannot_resolve:
  symptom: The **Gateway controller** cannot resolve a reference in {subject}.
  cause: *gateway
  severity: error

TRACED REQUESTS: {lesson: concepts/services, command: *describe}
no_endpoints:
  symptom: Requests to {subject} fail, because it has no ready endpoint for port {port}.
  severity: waiting # The Service's own reasons say whether this will pass.
no_selector:
  symptom: Requests to {subject} fail.
  cause: It has no selector, and no manually created EndpointSlice has a ready endpoint for port {port}.
  remedy: Set `spec.selector`.
  severity: error
service_lacks_port:
  symptom: Requests to port {port} of {subject} time out.
  cause: ["The Service has no port {port}/{protocol}.", "It has {ports}."]
  severity: error
  rule: Clients connect to the `port` of a Service, which forwards to the `targetPort` of a Pod.
headless_port:
  symptom: Connections to port {port} of {subject} are refused.
  cause: A headless Service does not map ports, so clients must connect to {target}.
  severity: error
endpoint_stale:
  symptom: Some requests to {subject} go to an address at which no server is running.
  cause: The Pod has stopped, and the nodes need a moment to learn that.
  rule: A stopping Pod still gets requests for a moment, so its program must not exit at once.
  severity: waiting
policy_drops:
  symptom: The **network** drops requests to `{name}`, so they time out.
  cause: &policy
  - "{isolated:endpoint} is isolated by {policies:policies}, and no {direction} rule allows {peer:endpoint} on port {port}."
  - "{cluster_rule:sentence}"
  - The rule for {peer:endpoint} opens only port {open_ports:either}.
  - "{is_service_port:if}That is the port of the Service, but a policy applies to the port of the Pod."
  - A `podSelector` without a `namespaceSelector` matches only in the namespace {own_namespace:values}.
  - A rule for that port selects namespaces with {namespace_labels:alternatives}, which does not match.
  - A rule for that port selects Pods with {pod_labels:alternatives}, which does not match.
  - A rule for that port excludes {excluded:values}.
  - The range {pod_ranges:values} has its address, but this network plugin does not match Pods by their address.
  severity: error
  lesson: network-policies/restricting-ingress
  command: &policies kubectl describe networkpolicies -A
  rule: Once a policy selects a Pod, a connection needs a rule that matches both its peer and its port.
policy_drops_dns:
  symptom: The **network** drops DNS queries, so the client cannot resolve `{name}`.
  cause: *policy
  severity: error
  lesson: network-policies/restricting-egress
  command: *policies
  rule: A Pod that is isolated for egress also needs a rule for DNS.
fails_behind_policy: {cause: The request would also fail if the policies allowed it.}
server_powered_off:
  symptom: Requests to {subject} time out.
  cause: Its node **{node}** is powered off.
  severity: error
no_container_runs:
  symptom: "{subject} refuses connections."
  cause: None of its containers is running.
  severity: error
port_closed:
  symptom: "{subject} refuses connections."
  cause:
    - The Service **{service}** forwards requests to its `targetPort`, {port}.
    - In the Pod, nothing listens on port {port}.
    - Its containers listen on {ports:values}.
  severity: error
  rule: A request must arrive at the port on which the program listens.
server_starting:
  symptom: "{subject} gets requests, but refuses them."
  cause: ["Its program is not listening yet.", "{is_unprobed:if}It has no readiness probe that would notice."]
  plain_cause: Its program is not listening yet.
  severity: error
listens_on_localhost:
  symptom: "{subject} refuses connections to port {port}."
  cause: Its program listens only on localhost, because {detail}.
  remedy: Let it listen on 0.0.0.0.
  severity: error
server_error:
  symptom: "{subject} responds with status {status:status}."
  cause: *log
  severity: error
  command: kubectl logs {scoped_name}
  shows: "{log}"
page_error:
  symptom: "{subject} responds to `{path}` with status {status:status}."
  cause: ["The request reaches its program, which sends this status itself.", *hints]
  severity: error
dns_unavailable:
  symptom: The name `{name}` does not resolve.
  cause: No DNS server is ready in the namespace `kube-system`.
  severity: error
name_not_resolved:
  symptom: The name `{name}` does not resolve.
  cause: "{detail:sentence}"
  severity: error
  command: kubectl get services -A
error_response:
  symptom: A request to `{name}` gets status {status:status}.
  cause: "{detail:sentence}"
  severity: error
request_stopped:
  symptom: A request to `{name}` gets no response.
  cause: "{detail:sentence}"
  severity: error

THE HPA: {lesson: event-driven-scaling/horizontal-pod-autoscaler, command: *describe}
hpa_scales:
  cause: &calculation
    - "{is_out_of_bounds:if}The number of Pods was outside the autoscaler's range of {minimum} to {maximum}."
    - "{falls_back:if}A trigger keeps failing. With its `fallback`, the result is {proposed:count Pod}."
    - "Of {metrics} metrics, `{largest}` asks for the most: {proposed:count Pod}."
    - Usage is {percent}% of the requests, and the target is {target_percent}%.
    - &reading ["The queue length is {messages}.", "{is_empty:if}The queue is empty.", "The metric is {value:g}."]
    - At {per_pod:g} for each Pod, that calls for {proposed:count Pod}.
    - "{follows_usage:if}That calls for {proposed:count Pod}."
    - "{is_other_metric:if}The metric calls for {proposed:count Pod}."
    - The autoscaler uses its {extreme} result of the last {window} s.
    - The autoscaler's {bound} is {decided}.
    - The autoscaler's {rate_limit} allows {decided} for now.
hpa_holds:
  symptom: The **HorizontalPodAutoscaler** keeps **{target}** at {decided:count Pod}.
  cause: *calculation
  flags: [reveals]
hpa_satisfied: {symptom: "{subject} wants {decided:count Pod}.", cause: *calculation, flags: [inconclusive, quiet]}
hpa_disabled:
  symptom: "{subject} is inactive."
  cause: Scaling is disabled while the target has 0 replicas.
  severity: waiting
  flags: [quiet, inconclusive]
hpa_awaits_metrics:
  symptom: The **HorizontalPodAutoscaler** waits for the first metrics of **{target}**.
  cause: A Pod's usage counts only after the Pod has been ready for a short time.
  flags: [inconclusive]
  severity: waiting
hpa_fails:
  symptom: The **HorizontalPodAutoscaler** cannot calculate a size for **{target}**.
  cause: ["{error:message}", "It gets no value for the external metric `{external_metric}`."]
  remedy: "{lacks_request:if}Utilization is a percentage of the request, so each measured container needs one, even a sidecar."
  severity: error

KEDA: {lesson: event-driven-scaling/keda, command: *describe}
scaler_rejected:
  symptom: "**KEDA** cannot use {subject}."
  cause: "{error:message}"
  severity: error
trigger_fails:
  symptom: "**KEDA** cannot read a trigger of {subject}."
  cause: "{error:message}"
  severity: error
activated:
  cause: [*reading, "A trigger is active: KEDA starts the first replicas, and then the HPA takes over."]
  flags: [inconclusive, quiet]
idle_at_zero: &idle
  symptom: "**KEDA** considers **{target}** idle."
  cause:
    - &idle_reading
      - *reading
      - "{window:if}The time is outside the cron trigger's window, from `{window[start]}` to `{window[end]}` ({window[timezone]})."
      - A {resource_triggers:alternatives} trigger does not count as active, so it cannot keep a workload above zero, whatever the load.
    - No trigger is active, so `{floor}` applies.
  severity: waiting
  flags: [inconclusive, quiet, reveals]
deactivated: {<<: *idle, cause: [*idle_reading, "No trigger was active for the `cooldownPeriod` of {cooldown} s."]}
never_active: {<<: *idle, cause: [*idle_reading, "No trigger has been active so far, so `{floor}` applies."]}
below_minimum: {cause: There were fewer Pods than `minReplicaCount`., flags: [quiet]}
hpa_in_control: {cause: "A trigger is active and the target has replicas: the HPA controls the replica count.", flags: [inconclusive, quiet]}
nothing_to_scale: {cause: "No trigger is active, and KEDA has nothing to scale down.", flags: [inconclusive, quiet]}
below_activation:
  symptom: "**KEDA** keeps **{target}** at zero."
  cause: [*idle_reading, No trigger is above its activation threshold.]
  severity: waiting
  flags: [reveals]
cooling_down:
  symptom: "**KEDA** waits before it scales **{target}** down."
  cause: [*idle_reading, "The `{period}` of {cooldown} s has not elapsed."]
  severity: waiting
  flags: [reveals]
scaling_paused:
  symptom: "{subject} is paused, so its triggers do not count."
  cause: ["The ScaledObject has the annotation `{annotation}`.", "KEDA holds the replica count at {replicas}."]
  remedy: Remove the annotation to continue scaling.
  severity: warning
  flags: [reveals]
direction_paused:
  symptom: "**KEDA** does not scale **{target}** {direction}."
  cause: An annotation pauses scaling {direction}.
  severity: waiting
  flags: [reveals]
jobs_for_queue: {cause: &job_count [*reading, "The strategy `{strategy}` counts Jobs: {formula}.", "KEDA counts Jobs: {plain_formula}."]}
enough_jobs:
  symptom: "**KEDA** created no Job for {subject}."
  cause: *job_count
  flags: [reveals]
jobs_finishing:
  symptom: "**KEDA** sees no more messages for {subject}, and lets the Jobs finish."
  flags: [reveals]
no_work: {cause: No trigger is active., flags: [inconclusive, quiet]}

# The entries below have no code, because no component decides them.

A COPY OF A REAL CLUSTER: {lesson: concepts/inspecting-pods, command: *describe}
observed_crash:
  symptom: The container `{container}` of {subject} keeps crashing.
  cause:
    - &inherited "{is_inherited:if}It repeats the failure of the exported Pod **{original}**, which has the same settings."
    - That failure is observed, and not simulated. The container exited with code {exit_code}.
    - The status gives the reason `{ending}`.
    - In the export, **{original}** has {restarts:count restart}.
    - It reported "{error:clause}".
  remedy: "Its log on the real cluster may say why: `kubectl logs {original} -n {namespace} -c {container} --previous`."
  severity: error
observed_waiting:
  symptom: The container `{container}` of {subject} does not start.
  cause:
    - *inherited
    - That failure is observed in the export, where the container waits with the reason `{status}`.
    - The kubelet reported "{error:clause}".
  severity: error
observed_unready:
  symptom: "{subject} is not ready."
  cause:
    - *inherited
    - That failure is observed in the export.
    - Its container `{container}` runs.
    - The latest report about it is "{error:clause}".
  severity: error
observed_failure:
  symptom: "{subject} has failed."
  cause:
    - That is observed in the export.
    - Its status gives the reason `{status}`.
    - The kubelet reported "{error:clause}".
    - A container exited with code {exit_code}.
  severity: error
observed_terminating:
  symptom: "{subject} does not finish terminating."
  cause:
    - That is observed in the export.
    - Its grace period had ended at {deadline}.
    - The real controller reported "{error:clause}".
  severity: error
observed_unschedulable:
  symptom: "{subject} waits for a node."
  cause:
    - That is observed in the export. The copy would find a node, so the cause is something that the export lacks.
    - The real scheduler reported "{error:clause}".
  severity: error
repair_unknown:
  symptom: It is unknown whether the container `{container}` of {subject} works.
  cause:
    - It failed in the exported Pod **{original}**, and its settings have changed since.
    - The copy cannot run its program, so it neither starts the container nor lets it fail.
  remedy: Only a real cluster can show whether the change repairs it.
  severity: error
metrics_not_exported:
  symptom: The **HorizontalPodAutoscaler** only keeps **{target}** between its minimum and its maximum.
  cause: An export has no metrics, so the copy does not know what the real one will decide.
  lesson: event-driven-scaling/horizontal-pod-autoscaler
  severity: waiting

WHAT THE PICTURE SAYS ABOUT A CHANGE: {}
template_unchanged: {cause: "The Pods are not affected, because the Pod template is unchanged."}
kind_defined: {cause: "Objects of the kind `{kind}` can now be stored. Nothing happens to them without a controller."}
init_comes_first: {cause: Init containers come before the others.}
cordon_effect: {cause: "That keeps new Pods away, unless they tolerate it."}
no_schedule_effect: {cause: "`NoSchedule` keeps only new Pods away, so running Pods stay."}
api_down: {cause: "Nothing can be recorded, so each object keeps its last known status."}
throttled: {cause: "It has more work than its CPU limit of `{limit}m` allows."}
above_request: {cause: "It gets the rest only while its node has CPU to spare."}
policies_ignored: {cause: It ignores NetworkPolicies.}
no_policy_left: {cause: No policy applies any more.}
rule_allows: {cause: "**{policy}** allows {direction} {rule}."}
only_rule_differs: {cause: "With {policies:names}, {direction} is allowed only {rule}."}
rules_differ: {cause: "{traffic} is restricted by {policies:names}, and none of the rules matches."}
policy_has_no_rule: {cause: "{traffic} is restricted by {policies:names}, and there is no {direction} rule to allow anything."}
layer_cached: {cause: Its inputs are the same as in an earlier build.}
cache_missed: {cause: "The cache has no layer for these inputs, so the rest of the stage runs too."}

WHAT EXPLAIN FINDS IN THE SETTINGS AND THE STATUS OF AN OBJECT: {}
cordoned: {cause: "it is cordoned", remedy: "`kubectl uncordon {name}` makes it schedulable again", severity: error}
quota_used_up: {cause: "{resource} is used up ({used} of {most})", remedy: "requests that need more are rejected (403)", severity: error}
binding_lacks_role:
  cause: "{role[kind]} {role[name]} does not exist, so the binding grants no permissions"
  remedy: "create the role"
  severity: error
account_missing: {cause: "there is no ServiceAccount {account} in namespace {home}", severity: error}
binding_is_empty: {cause: "it has no subjects, so it grants no permissions", remedy: "add a subject", severity: error}
role_unused: {cause: "no binding references it", severity: waiting}
governing_service_missing:
  cause: "its Service {service} does not exist, so its pods have no DNS names"
  remedy: "only the Service in `serviceName` gives each pod a DNS name: create a headless Service named {service}"
  severity: waiting
bad_condition: {cause: "{condition} is {value} ({message})", severity: error}
no_load_balancer:
  cause: "no load balancer has been provisioned for it"
  remedy: "it is still reachable on its node ports"
  severity: waiting
slice_not_ready: {cause: "none of its endpoints is ready", severity: error}
slice_is_empty: {cause: "it has no endpoints", severity: waiting}
ingress_has_no_class:
  cause: "no Ingress controller handles it: it specifies no IngressClass, and there is no default"
  remedy: ["spec.ingressClassName: {available}", "{is_alone:if}install an Ingress controller first"]
  severity: error
ingress_class_missing: {cause: "there is no IngressClass {wanted}", remedy: "available classes: {classes}", severity: error}
backend_missing:
  cause: "{path} routes to Service {service}, which does not exist in namespace {namespace}"
  remedy: "an Ingress can only route to Services in its own namespace"
  severity: error
certificate_missing:
  cause: "its certificate is missing: there is no Secret {secret} in namespace {namespace}"
  remedy: "an Ingress can only use Secrets in its own namespace; without one, clients get the controller's self-signed default certificate"
  severity: error
gateway_class_unserved: {cause: "no controller serves the GatewayClass {wanted}", remedy: "available classes: {classes}", severity: error}
gateway_controller_down: {cause: "no Pod of its controller is running", remedy: "check the namespace gateway-system", severity: error}
route_has_no_parent: {cause: "it has no spec.parentRefs, so no Gateway uses it", remedy: "available Gateways: {gateways}", severity: error}
parent_not_simulated:
  cause: "its parent is a {parent}, and only Gateways are simulated as parents"
  remedy: "available Gateways: {gateways}"
  severity: error
parent_missing:
  cause: "its parent does not exist: there is no Gateway {parent} in namespace {home}"
  remedy: "available Gateways: {gateways}"
  severity: error
user_named_like_account: {cause: "its subject {account} has the kind {kind}, which does not match the ServiceAccount of that name"}
claim_not_mounted: {cause: "The claim {claim} holds none of the program's data, because no container mounts its volume, {volume}."}
claim_beside_data:
  cause: "The claim {claim} holds none of the program's data: it is mounted at {path}, but container {container} writes to {directory}, which is lost with the Pod."
claim_on_each_node:
  cause:
  - "The claim {claim} has a hostPath volume without node affinity, so each node has its own files, which do not follow a Pod."
  - "The Pod on {user} does not see the files on {holder}."
taint_bypassed:
  cause: "The Pod {pod} does not tolerate {taints}, but runs on {node} because its nodeName was set directly. That bypasses the scheduler, and only the scheduler enforces NoSchedule."
taint_came_later:
  cause: "The Pod {pod} does not tolerate {taints}, but stays on {node} because it was there before the taint. NoSchedule keeps only new Pods away."
headless_maps_no_port: {cause: "a headless Service does not map ports: clients must connect to {target}, not {port}"}
path_not_rewritten:
  cause: The Pod serves `/`, but gets the path `{path}` unchanged. Rewrite the path, or let the program serve it.
binding_misses_cluster_scope: {cause: "But a RoleBinding has no effect on cluster-scoped resources: only a ClusterRoleBinding can grant access to {resources}."}
source_has_other_keys:
  cause: The {source_kind} {source} has only {keys:values}.
  remedy: The `key` of a reference must be a key in the data, and need not be the name of the variable.
old_pods_in_the_way:
  cause: >-
    The new Pod would fit without the old Pods. But `maxUnavailable` amounts to {limit:count Pod},
    so the rollout may not remove an old Pod until a new one is available.
  remedy: Raise `maxUnavailable` (a percentage is rounded down), or make room for one more Pod.
old_pod_keeps_disk:
  cause: With the strategy `RollingUpdate`, the old Pod stays until the new one is available, so each waits for the other.
  remedy: Use the strategy `Recreate`. The application is then down for a moment during each update.
replicas_share_disk:
  cause: "With `replicas: {replicas}`, several Pods need the same disk."
  remedy: Run one replica, use a StatefulSet with a claim for each Pod, or use storage that supports `ReadWriteMany`.
action_runs: {cause: "The `{field}` runs `{command}`."}
action_requests: {cause: "The `{field}` requests the path `{path}` on port {port}."}
service_ignores_ping: {cause: "The Service {service} does not answer `ping`. Its address is virtual, and forwards only its ports."}
only_inside: {cause: "A ClusterIP Service is reachable only inside the cluster. From outside, use `kubectl port-forward`, a NodePort or an Ingress."}
outside_by_node_port: {cause: "From outside the cluster, connect to the address of a node on port {node_port}, and not on {port}."}
annotation_needs_rules:
  cause: "ingress-nginx ignores {annotation} on an Ingress that has only a defaultBackend"
  remedy: Add a rule with the path / and the same backend.
path_defined_twice: {cause: "Ingress {other} also defines {path}; ingress-nginx rejects the newer one or ignores it"}
target_port_undeclared: {cause: "targetPort is {target}, but pod {pod} declares only other ports"}
target_port_not_exposed: {cause: "{mismatch}", remedy: Check that the program listens on the targetPort.}
probe_port_undeclared: {cause: "the {probe} of container {container} uses port {port}, which the pod does not declare"}
owner_missing: {cause: "its owner {owner[kind]} {owner[name]} does not exist, so it is waiting for the garbage collector"}
owners_form_cycle: {cause: "its owner references form a cycle"}
secret_ends_with_newline: {cause: "the value of {key} ends with a newline", remedy: "If the newline is not intended, encode the value with `echo -n`."}
replicas_reset:
  cause: "each `kubectl apply` resets the replicas that {kind} {scaler} has chosen"
  remedy: Remove spec.replicas from the manifest.
address_unknown: {cause: ["refers to {service}, but namespace {home} has no such Service", "(did you mean {similar}?)"]}
address_port_unknown: {cause: "refers to port {port}, but Service {service} has only {ports}"}
metadata_missing: {cause: "`{variable}` is empty, because the Pod has no {noun} `{key}`; a workload passes on only those in its Pod template"}
repeated_evictions: {cause: "{count} of its Pods were evicted or preempted in the last {minutes} minutes."}
expansion_awaits_mount: {cause: "The disk is expanded, and its file system follows when a pod mounts it.", severity: waiting}
expansion_infeasible: {cause: "The driver cannot expand it to that size.", remedy: "Request less, but not less than it has.", severity: error}
expansion_not_started: {cause: The requested expansion has not started., severity: error}
attributes_class_missing: {cause: 'It waits for the VolumeAttributesClass "{awaited}".'}
provisioner_would_refuse: {cause: "Its provisioner would then refuse it: {error}."}
data_source_dropped:
  cause: >-
    the API server dropped spec.dataSource, so the volume starts empty: it must name a PersistentVolumeClaim,
    or a VolumeSnapshot with apiGroup: snapshot.storage.k8s.io
data_source_ref_dropped: {cause: "the API server dropped spec.dataSourceRef, so the volume starts empty: it cannot name a namespace"}

THE SETTING BEHIND AN ERROR, AFTER THE WORDS "THE CONTAINER": {}
no_index_page: {cause: "has no index.html in the requested directory of {root}; a volume there hides the image's files"}
lost_and_found:
  cause: "finds the directory `lost+found` in {path}, because a newly formatted disk has one"
  remedy: Mount a `subPath` of the volume.
chown_refused:
  cause: "cannot change owners: that requires root with the CHOWN capability"
  remedy: Use fsGroup instead of chown.
chmod_refused: {cause: "cannot change the mode of a file that it does not own, even with fsGroup"}
program_has_spaces:
  cause: "has a program name that contains spaces"
  rule: The first item of a command is the program, and each further item is one argument. No shell splits them at spaces.
  remedy: Put each argument in a separate list item.
argument_has_spaces:
  cause: "passes `{argument}` as a single argument, because no shell splits it at the spaces"
  remedy: Put each argument in a separate list item.
nslookup_searches:
  cause: "finds {full_name}, but the nslookup of BusyBox fails unless a short name exists in every search domain"
  remedy: Look up the full name, `{full_name}`.
directory_on_file:
  cause: "mounts a directory onto a file"
  remedy: To mount one file, set subPath to a key that the volume has.
sysctl_refused: {cause: "cannot set a sysctl: /proc/sys is read-only unless the container is privileged and runs as root"}
install_refused:
  cause: "cannot install packages: that requires root and a writable root filesystem"
  remedy: Add the packages to the image.
variable_unexpanded:
  cause: "gets {variable} unexpanded in a probe, which runs without a shell"
  remedy: Use sh -c and $NAME.
service_link:
  cause: "gets {variable}={value} from the Service with that name"
  remedy: Set enableServiceLinks to false.
only_localhost: {cause: "listens only on localhost because {cause}"}
other_port: {cause: "listens on port {ports}, and not on {port}"}
probe_has_host:
  cause: "is probed from the node, so 127.0.0.1 is the node"
  remedy: Remove the probe's host field.
account_forbidden:
  cause: "uses the ServiceAccount {account}, which lacks this permission"
  lesson: rbac/service-accounts
default_account_forbidden:
  cause: "uses the ServiceAccount default, which lacks this permission"
  remedy: Set serviceAccountName to a ServiceAccount that has the permission.
  lesson: rbac/service-accounts
not_executable:
  cause: "cannot execute {path}: its mode does not allow it"
  remedy: Use chmod +x.
not_executable_by_user:
  cause: "cannot execute {path}: it runs as UID {user} ({source}), and {place} has owner {owner} and mode {mode:04o}"
  remedy: Run it as the owner, or give other users the permission to execute.
mounted_not_executable:
  cause: "cannot execute {path}: its mode does not allow it"
  remedy: Set the volume's defaultMode to 0755.
not_accessible:
  cause: "cannot access {path}: its mode does not allow it"
  remedy: Set fsGroup or the volume's defaultMode.
not_writable: {cause: "cannot write to {path}: {cause}"}
volume_has_other_owner:
  cause:
    - "cannot write to {path}: it runs as UID {user}, and {place} in volume {volume} has owner {owner} and mode {mode:04o}"
    - "{lacks_fs_group:if}(the pod sets no fsGroup)"
  remedy: "{needs_chown:if}Change the volume's owner in an init container."
