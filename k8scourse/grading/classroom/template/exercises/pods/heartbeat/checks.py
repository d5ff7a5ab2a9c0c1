"""The tests of the goals in exercise.yaml. Each gets a duplicate of the learner's cluster, which it may change."""

from k8scourse import expect


def the_pod_runs(cluster):
    expect.works(cluster, kind="Pod", name="heartbeat")


def the_file_grows(cluster, variant):
    seconds = 10 * variant["seconds"]
    before = count_lines(cluster)
    cluster.run(f"{seconds}s")
    added = count_lines(cluster) - before
    assert 9 <= added <= 11, f"In {seconds} seconds, the file grew by {added} lines, and not by 10."


def count_lines(cluster):
    output = cluster.kubectl("exec heartbeat -- cat /tmp/beats")
    assert output.ok, "The file `/tmp/beats` cannot be read in the Pod `heartbeat`."
    return len(output.stdout.splitlines())
