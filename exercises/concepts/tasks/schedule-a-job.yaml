title: Schedule a weekly report
variables:
  name: [sales, revenue, takings]
task: The sales report is due once a week. Use the image `busybox:1.37` and the command `echo done`. The days of the week are numbered from 0, which is Sunday.
goals:
- goal: A CronJob named `$(name)` runs every Monday at 06:15, and at no other time.
  feedback: The order of the fields is minute, hour, day of the month, month and day of the week. A `*` means every value.
  expect:
  - field: {kind: CronJob, name: $(name), path: spec.schedule, matches: '(?i)15 +0?6 +[*?] +\* +(1|mon)'}
  - field: {kind: CronJob, name: $(name), path: spec.suspend, equals: false}
  hints:
  - Adapt the command that created `report`. Put the schedule in quotes.
  - The five fields are the minute, the hour, the day of the month, the month and the day of the week. Monday is 1.
solution: kubectl create cronjob $(name) --image=busybox:1.37 --schedule="15 6 * * 1" -- echo done
walkthrough:
- fix: "The schedule reads: minute 15, hour 6, any day of the month, any month, weekday 1. The quotes keep it together as one argument."
- verify: The CronJob waits for Monday.
  run: kubectl get cronjobs
  shows: 15 6
wrong_answers:
- answer: kubectl create cronjob $(name) --image=busybox:1.37 --schedule="6 15 * * 1" -- echo done
  fails: [1]
  misconception: A schedule begins with the hour.
