# yaml-language-server: $schema=schemas/course.schema.json
# A course of five days, each with four to six hours of lessons and project work. `chapter/*` includes the optional
# lessons. To shorten a day, remove `/*`, which leaves the chapter's core lessons.
title: Kubernetes in one week
time_zone: UTC

assignments:
  monday:   # Pods, Deployments and Services
    chapters: [concepts]
    tasks: [concepts, concepts/test-with-a-job, concepts/agent-per-printer, project/front-page, project/safe-updates]
  tuesday:   # scheduling and storage
    chapters: [annotations, taints, storage]
    tasks: [annotations, taints/*, storage, storage/return-to-the-disk, project/routing, project/gpu-node, project/volumes]
  wednesday:   # security
    chapters: [network-policies, rbac]
    tasks: [network-policies/*, rbac/*, project/policies, project/deployer]
  thursday:   # building, releasing and scaling
    chapters: [event-driven-scaling, distroless-images, releasing]
    tasks: [event-driven-scaling, event-driven-scaling/give-keda-a-password, distroless-images, releasing/*, project/autoscaling, project/own-image]
  friday:   # operations
    chapters: [garbage-collection, etcd, troubleshooting]
    tasks: [garbage-collection, etcd]
    incidents: {count: 4, chapters: 1-10}
    written:
      incident-report:
        title: An incident report
        question: Choose one of today's incidents. Describe its symptom, how you found its cause, and how you verified your fix.
        rubric:
          cause: {points: 2, description: Distinguishes the cause from the symptom.}
          evidence: {points: 2, description: Names the command and the output that revealed the cause.}
          verification: {points: 1, description: Repeats the request that failed.}
