# yaml-language-server: $schema=schemas/course.schema.json
# A one-day workshop with the tasks of the route "One day", which learners choose on the start page.
# It takes about $duration. For a shorter day, remove tasks from the end.
# Learners hand in at lunch and at the end, so that you see who needs help.
title: Kubernetes in one day
roster: false   # anyone can open the assignments, with their name as their ID
time_zone: UTC

assignments:
  morning: $morning
  afternoon: $afternoon
