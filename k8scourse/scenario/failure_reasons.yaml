# The words for each failure reason. The fields and formats are those of analysis/reasons/words.yaml.
# In a list, a part is left out if one of its facts is empty or false.

# Expectations of any scenario. These are clauses, because they also follow "found:" in a report.
request_succeeded: the request succeeded
warnings_sent: "the server warned:{warnings:lines}"
no_warning_sent: the server sent no warning
other_events: "there are only other Events:{events:lines}"
no_event: there is no Event
scaling_gap: two changes of the replicas were {gap} apart
no_container_status: ["the container `{container}` has no status", "(its Pod is {phase})"]
connections_differ: "these connections have another result:{connections:lines}"
routed: a request for {url} is sent to {service}
not_routed: a request for {url} matches no rule, and gets 404
name_resolves: the name {host} resolves to {addresses:all}
name_is_alias: ["the name {host} is an alias of {alias}", "at {addresses:all}"]
name_unknown: the name {host} does not resolve
build_succeeded: the build succeeded
build_error: ["line {line}:", "{error}"]
lint_findings: "the linter reports, by line:{findings:lines}"
no_lint_findings: the linter reports nothing
image_lacks_file: the image has no `{path}`
images_pulled: the build pulls {images:values}
layer_size: the layers that the Dockerfile adds have {size:,} bytes
etcd_rejected: ["etcd rejected the request:", "{error}"]
no_leader: there is no leader
raft_leader: node {node} is the leader
raft_disagreement: the nodes do not agree on a leader
raft_node_stopped: node {node} is stopped
raft_role: node {node} is running as a {role}
raft_term: node {node} is in term {term}

# Their causes
raft_view: Node {node} follows {leader} in term {term}.
raft_view_missing: Node {node} is down.
raft_nodes_down: "{running} of {total} nodes are running, and an election needs {majority}."
raft_partitioned: A partition divides the {running} running nodes into {sides:groups}. An election needs {majority} of {total}.

# The finale
takes_no_orders: "The shop takes no orders even before this incident: {cause}."
takes_no_orders_without_pictures: "The shop takes no orders even before this incident: the gallery lacks the photographer's pictures."
takes_no_orders_and_logs: "The shop takes no orders even before this incident: the log says `{line}`."
sale_unprinted: After five minutes, {unprinted} of {orders} orders were not printed.
sale_slow: >-
  Orders waited {wait} seconds on average. Nothing was printed for {idle} seconds, and the shop grew to {workers:count worker}.
sale_costly: The shop used {hours} Pod hours, and had {pods} Pods while idle.
down_without_pods: A minute after {node} stopped, no Pod of {apps:alternatives} was ready.
down_with_pods: A minute after {node} stopped, requests for {url} failed.
single_replica: "`{app}` had only one ready Pod."
anti_affinity_misses: The anti-affinity of `{app}` selects `{selector}`, and so not its own Pods.
replicas_share_node: All Pods of `{app}` were on that node.
lost_with_node: Five minutes after {node} stopped, {orders:count order} and {pictures:count picture} were missing.
broken_release_served: "{failed:count request} failed in the minute after the broken release."
pipeline_refused: The pipeline, which acts as `deployer`, got `{error}`.
update_unfinished: The update of `{app}` did not finish. Try `kubectl rollout restart deploy/{app}`.
update_drops_requests:
- "{failed:count request} failed while the Pods of `{app}` were replaced."
- "{has_failed_hook:if}Their `preStop` hook failed. Does the image have what the hook needs?"
web_missing: No ready Pod has the label `app=web`.
reached_from_outside: From the namespace `default`, the intruder reached {targets:all}.
open_to_strangers: Your policies allow {connection}.
reached_from_web: From a Pod of `web`, the intruder reached {targets:all}.

# Shipping a program
not_online: This cannot be tested before the program is online.
source_edited: "`{path}` was edited. Undo that, because only the developer's source can run here."
dockerfile_missing: There is no `{path}`.
build_fails: "`{path}` does not build: {error}"
request_fails:
- Visitors get status {status}.
- "{is_unreachable:if}Visitors cannot connect."
- They request `{url}`.
- The program logged "{line}".
other_page: Visitors reach the container `{container}`, but do not get the program's front page.
other_namespace: The program runs in the namespace `{namespace}`, and the task asks for `{expected}`.
source_differs: In the container, `{path}` is missing or differs from the developer's file.
other_program: >-
  Visitors reach the container `{container}`, which runs `{command}`.
  The simulator runs the program only if the container starts Python itself, with `-m {module}`.
launch_drops_requests: "{failed:count request} failed in half a minute."
served_too_early: A new Pod got requests in the {seconds} seconds before it listened. It has no readiness probe.
not_saved: The {noun} of a visitor is not saved.
not_shared: Not every visitor sees the new {noun}.
lost_in_drain: After {node} was drained, the {noun} was gone.
written_to_claim: The container `{container}` wrote it to `{directory}`, which is in the claim `{claim}`.
written_to_volume: The container `{container}` wrote it to `{directory}`, which is in the volume `{volume}` of the type `{source}`.
written_to_container: The container `{container}` wrote it to `{directory}`, where no volume is mounted.
drain_blocked: "{node} could not be drained in ten minutes."
down_after_drain: Ten minutes after {node} was drained, the program was still down.
cron_job_missing: No CronJob has the program's image, so nothing writes the nightly report.
cron_job_suspended: The CronJob `{name}` is suspended.
cron_job_skips_nights: The CronJob `{name}` has the schedule `{schedule}`, which skips some nights.
report_missing:
- A minute after the CronJob `{name}` was started, not every visitor saw a report with the reading.
- Its log says `{log}`.
- "{is_running:if}It is still running."
password_in_file: ["Line {line} of `{path}` has the password.", "{is_encoded:if}Anyone can decode base64."]
login_fails: "The owner cannot log in at `/admin`: `{variable}` is not the password in the Secret `{secret}`."
login_fails_after_change: After the Secret was changed and the Pods were deleted, the login failed.
runs_as_root: The container `{container}` runs as root (UID 0).
has_shell: The image `{image}` has the shell `{shell}`.
pods_unmanaged: No Deployment or other controller manages the Pods, so nothing can roll out a release.
release_unfinished: The release had not finished after ten minutes.
release_drops_requests: "{failed:count request} failed during the release."
