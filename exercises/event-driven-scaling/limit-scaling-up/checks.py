"""The test of the second goal in exercise.yaml. It begins after the queue has been long for six minutes."""

from k8scourse import expect


def the_workers_stop_one_by_one(cluster, variant):
    most = variant["rate"]["most"]
    cluster.set_metric(kind="ScaledObject", name="worker", trigger=0, value=0)
    schedule = {30: most - 1, 110: most - 1, 170: most - 2, 1370: 1}
    elapsed = 0
    for seconds, workers in schedule.items():
        cluster.run(f"{seconds - elapsed}s")
        elapsed = seconds
        expect.replicas(cluster, kind="Deployment", name="worker", equals=workers)
