# yaml-language-server: $schema=schemas/course.schema.json
# A term of 14 weeks, with about three hours of lessons a week. Change the dates.
# Homework and exams differ between learners, but the solutions of everything here are public. Supervise the exams,
# and adapt exercises/exams/final to an application of your own if learners could look it up.
title: Introduction to Kubernetes

time_zone: UTC
late:
  per_day: 10   # percent of an exercise's points for each started day
  at_most: 50
  grace: 15m

assignments:
  # Weeks 1 and 2. `chapter/*` includes the optional lessons, and `chapter` only the core lessons.
  concepts: {chapters: [concepts], tasks: [concepts/*, project/safe-updates], weight: 3, due: 2030-02-17 23:59}
  # Weeks 3 to 7
  annotations: {chapters: [annotations], tasks: [annotations/*], weight: 2, due: 2030-02-24 23:59}
  taints: {chapters: [taints], tasks: [taints/*], weight: 2, due: 2030-03-03 23:59}
  storage: {chapters: [storage], tasks: [storage/*], weight: 2, due: 2030-03-10 23:59}
  network-policies: {chapters: [network-policies], tasks: [network-policies/*], weight: 2, due: 2030-03-17 23:59}
  rbac: {chapters: [rbac], tasks: [rbac/*], weight: 2, due: 2030-03-24 23:59}
  homework-1:
    exercises: [concepts/tune-a-rollout, taints/who-moves-who-waits, storage/classes-for-two-zones, network-policies/default-deny-egress, rbac/close-escalation-path]
    written:
      why-replicas:
        title: Why several replicas?
        question: Explain in two sentences what a second replica protects against, and what it does not.
        rubric:
          failure: {points: 2, description: Names the failure of a Pod or a node.}
          limit: {points: 1, description: Names a failure that affects every replica.}
    weight: 10
    due: 2030-03-24 23:59
  midterm: {incidents: {count: 5, chapters: 1-6}, weight: 15, due: 2030-03-25 12:00, late: {per_day: 100, grace: 5m}}
  # Weeks 8 to 13
  garbage-collection: {chapters: [garbage-collection], tasks: [garbage-collection/*], weight: 2, due: 2030-03-31 23:59}
  scaling: {chapters: [event-driven-scaling], tasks: [event-driven-scaling/*], weight: 2, due: 2030-04-07 23:59}
  etcd: {chapters: [etcd], tasks: [etcd/*], weight: 2, due: 2030-04-14 23:59}
  images: {chapters: [distroless-images], tasks: [distroless-images/*], weight: 2, due: 2030-04-21 23:59}
  releasing: {chapters: [releasing], tasks: [releasing/*], weight: 2, due: 2030-04-28 23:59}
  troubleshooting: {chapters: [troubleshooting], incidents: {count: 2, chapters: 7-10}, weight: 2, due: 2030-05-05 23:59}
  homework-2:
    exercises: [garbage-collection/terminating-namespace, event-driven-scaling/print-in-batches, etcd/backup-and-restore, distroless-images/modernize-a-build, troubleshooting/fix-three-faults]
    weight: 10
    due: 2030-05-05 23:59
  # Week 14. Each milestone earns its own points.
  project: {tasks: [project], weight: 15, due: 2030-05-12 23:59}
  final: {exercises: [exams/final], weight: 15, due: 2030-05-13 12:00, late: {per_day: 100, grace: 5m}}
  # Each learner gets a program with other settings, and writes its Dockerfile and manifests.
  ship-it: {exercises: [capstone/ship-it], weight: 10, due: 2030-05-19 23:59}
