"""The tests of the goals in exercise.yaml."""

from k8scourse import expect


def the_replicas_are_ready(cluster, variant):
    namespace = variant["partner"]["namespace"]
    expect.exists(cluster, kind="Deployment", name="web", namespace=namespace)
    ready = cluster.get("deployment", "web", namespace=namespace)["status"].get("readyReplicas", 0)
    if not ready:  # This says why no Pod is ready.
        expect.all_ready(cluster, kind="Deployment", name="web", namespace=namespace)
    assert ready == variant["replicas"], f"The number of ready replicas is {ready}."


def the_heading_follows_the_configmap(cluster, variant):
    namespace = variant["partner"]["namespace"]
    title = variant["partner"]["title"]
    page = cluster.kubectl(f"exec photographer -- curl -sS -m 3 http://web.{namespace}")
    assert title in page.stdout, f"The partner's page does not show `{title}`."

    expect.exists(cluster, kind="ConfigMap", name="settings", namespace=namespace)
    expect.exists(cluster, kind="Deployment", name="web", namespace=namespace)
    cluster.kubectl(["patch", "configmap", "settings", "-n", namespace, "-p", '{"data": {"title": "Winter sale"}}'])
    cluster.kubectl(f"rollout restart deployment web -n {namespace}")
    cluster.run("1m")
    expect.page(cluster, contains="Winter sale")
