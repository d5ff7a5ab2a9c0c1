# yaml-language-server: $schema=schemas/course.schema.json
# A one-day workshop: from the first Pod to a configured application behind a Service.
# The lessons take about five hours, which leaves time for demonstrations, questions and breaks.
# Learners hand in at lunch and at the end, so that you see who needs help.
title: Kubernetes in one day
roster: false   # anyone can open the assignments, with their name as their ID

assignments:
  morning:   # chapter 1, lessons 1, 3 to 7, 9 and 10
    chapters: [concepts]
    tasks:
    - concepts/start-a-deployment
    - concepts/remove-an-application
    - concepts/fix-a-manifest
    - concepts/write-a-pod
    - concepts/read-a-container
    - concepts/fix-an-image
    - concepts/run-once
    - concepts/fix-a-crash
    - concepts/delete-by-selector
    - concepts/relabel-a-pod
    - concepts/find-a-lost-pod
    - concepts/start-without-a-scheduler
    - concepts/complete-a-deployment
    - concepts/isolate-a-pod
  afternoon:   # chapter 1, lessons 12 to 15 and 19 to 21
    chapters: [concepts]
    tasks:
    - concepts/create-a-service
    - concepts/repair-a-service
    - concepts/set-resources
    - concepts/fix-resources
    - concepts/add-a-readiness-probe
    - concepts/protect-a-slow-start
    - concepts/release-a-version
    - concepts/roll-back
    - concepts/open-a-node-port
    - concepts/write-an-ingress
    - concepts/use-a-secret
    - concepts/mount-a-configmap
    - concepts/lab-front-page
