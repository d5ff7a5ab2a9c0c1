# yaml-language-server: $schema=schemas/course.schema.json
title: Introduction to Kubernetes
roster: roster.csv

time_zone: UTC
late:
  per_day: 10   # percent of an exercise's points for each started day
  at_most: 50
  grace: 15m

assignments:
  practice:
    chapters: [concepts]
    exercises: [concepts]   # all built-in exercises of a chapter; their solutions are public
  homework:
    exercises: [deployments/scale-out]   # your own exercise, in exercises/
    due: 2030-03-01 23:59
  midterm:
    incidents: {count: 3, chapters: 1-6}   # outages to diagnose; each learner gets other faults
    due: 2030-04-01 12:00
    late:
      per_day: 100
      grace: 5m
