# yaml-language-server: $schema=../../../schemas/task.schema.json
# These topics are public, so this exam is for practice. For credit, see docs/private-exams.md.
title: Midterm exam
type: exam
minutes: 45
topics:   # one generated goal for each; the value is its difficulty
  concepts: easy
  annotations: easy
  taints: hard
  storage: hard
  network-policies: easy
