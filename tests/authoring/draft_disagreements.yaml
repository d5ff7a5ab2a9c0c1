# The answers of built-in tasks that a draft from the same solution grades differently, by what a draft cannot know.
# "right 1" is the first alternative, and "wrong 2" the second wrong answer. See test_course_drafts.py.

The task accepts a range of values or names, and the draft states the one in the solution:
  annotations/restart-with-a-change-cause: [right 2]
  concepts/tune-a-rollout: [right 1, right 2, right 3]
  distroless-images/harden-a-service: [right 1, right 2]
  event-driven-scaling/balance-cost-and-waiting: [right 1, right 2]
  event-driven-scaling/fallback-replicas: [right 1]
  event-driven-scaling/print-in-batches: [right 2]
  event-driven-scaling/stay-between-bursts: [right 1]
  garbage-collection/keep-failed-jobs: [right 1]
  garbage-collection/self-cleaning-campaign: [right 1]
  storage/fast-disk-quota: [right 1]
  taints/drain-while-open: [right 1]
  taints/who-moves-who-waits: [right 1, right 2]

The task accepts more or less access than the solution grants, and the draft states the solution's:
  network-policies/block-metadata-service: [right 2, right 3]
  network-policies/quarantine-a-pod: [right 1, right 2]
  rbac/night-shift-permissions: [right 1, right 2]
  rbac/replace-cluster-admin: [right 1]
  rbac/restrict-to-one-secret: [right 1]
  rbac/revoke-secret-access: [right 1, right 2]
  rbac/wrong-namespace: [right 1]

Another design serves the purpose, which only the task's text gives:
  annotations/keep-the-old-paths: [right 1]
  concepts/pod-that-returns: [right 1]
  distroless-images/reopen-without-root: [right 1]
  event-driven-scaling/express-prints: [right 1]
  event-driven-scaling/limit-scaling-up: [right 1]
  garbage-collection/blocked-by-reports: [right 1]
  storage/choose-from-the-catalog: [right 1]
  storage/stuck-update: [right 1]
  taints/drain-while-open: [right 2]
  taints/node-for-redis: [right 1]

Only the program that reads a text knows that another text means the same:
  annotations/configure-ingresses: [right 1, right 2]
  concepts/second-shop: [right 1]

The task is about the learner's files or images, and a draft looks at the cluster's objects:
  concepts/first-release: [wrong 5]
  concepts/preserve-a-hotfix: [wrong 1]
  concepts/rejected-manifest: [wrong 1]
  distroless-images/build-albums: [wrong 2, wrong 3, wrong 4]
  distroless-images/one-image-two-programs: [wrong 3]
  distroless-images/review-a-dockerfile: [wrong 1, wrong 2, wrong 3]
  event-driven-scaling/survive-the-rush: [wrong 3]
  garbage-collection/wait-for-dependents: [right 1]
  releasing/override-a-setting: [wrong 1, wrong 3]
  releasing/repair-a-patch: [wrong 1]
  releasing/write-an-overlay: [wrong 1, wrong 2, wrong 3]

The task is about what happens on the way, and a draft describes the end:
  annotations/choose-the-pod-to-keep: [wrong 1, wrong 2, wrong 3, wrong 4]
  annotations/restart-with-a-change-cause: [wrong 1, wrong 2, wrong 3]
  taints/drain-while-open: [wrong 2]
  taints/finish-a-drain: [wrong 1]
  taints/node-for-redis: [wrong 7]

The task is about a later change of a mounted ConfigMap, and a draft compares the files as they are now:
  storage/mount-a-configmap: [wrong 2]

The task is about the values or the history of a Helm release, which the draft lists as not tested:
  releasing/install-a-chart: [wrong 1, wrong 2]
  releasing/roll-back-a-release: [wrong 2]
  releasing/upgrade-a-release: [wrong 2]

No fact describes owners, which the draft lists as not tested:
  garbage-collection/self-cleaning-campaign: [wrong 2]

The answer undoes an opening command, and the rules protect only the state before those. No real draft has such a command:
  etcd/release-after-a-conflict: [wrong 1]
