"""The tests of the goals in exercise.yaml."""

from k8scourse import expect


def the_job_owns_the_deployment(cluster, variant):
    name = variant["name"]
    expect.exists(cluster, kind="Deployment", name=name)
    cluster.kubectl(f"delete job {name}-timer --ignore-not-found")
    cluster.run("30s")
    remaining = [deployment["metadata"]["name"] for deployment in cluster.list("deployments")]
    assert name not in remaining, f"After the Job was deleted, the Deployment `{name}` still exists."


def the_campaign_is_gone(cluster, variant):
    name = variant["name"]
    expect.absent(cluster, kind="Job", name=f"{name}-timer")
    expect.absent(cluster, kind="Deployment", name=name)
    expect.absent(cluster, kind="Service", name=name)
    expect.absent(cluster, kind="ConfigMap", name="offers")


def the_campaign_is_open(cluster, variant):
    page = cluster.kubectl(f"exec deployment/web -- wget -qO- -T 2 http://{variant['name']}")
    assert "Aurora Prints" in page.stdout, "The campaign shop does not show its page."
    expect.exists(cluster, kind="ConfigMap", name="offers")
