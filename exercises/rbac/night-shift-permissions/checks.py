"""The tests of the goals in exercise.yaml."""

from k8scourse import expect


def can_read_pods_and_logs(cluster, variant):
    run_as_kim(cluster, variant, "get pods")
    run_as_kim(cluster, variant, "logs web")
    require(cluster, variant, {"pods": ["get", "list"], "pods/log": ["get"]})


def can_exec(cluster, variant):
    run_as_kim(cluster, variant, "exec web -- ls /")
    require(cluster, variant, {"pods/exec": ["create"]})


def can_forward_and_debug(cluster, variant):
    require(cluster, variant, {"pods/portforward": ["create"]})
    require(cluster, variant, {"pods/ephemeralcontainers": ["patch"], "pods": ["get", "watch"]})
    require(cluster, variant, {"pods/attach": ["create"]})


def has_nothing_more(cluster, variant):
    rules = [
        rule(["pods/exec", "pods/attach", "pods/portforward"], ["get", "create"]),
        rule(["pods/ephemeralcontainers"], ["get", "patch", "update"]),
    ]
    grant = {"subject": f"group {variant['group']}", "namespaces": ["default"], "cluster_role": "view", "rules": rules}
    expect.permissions(cluster, permitted=[grant])


def run_as_kim(cluster, variant, command):
    result = cluster.kubectl(f"--as=kim --as-group={variant['group']} {command}")
    assert result.ok, f"Kim cannot run `kubectl {command}`."


def require(cluster, variant, verbs_by_resource):
    """Assert that the whole group has these permissions in `default`, and for every Pod."""
    rules = [rule([resource], verbs) for resource, verbs in verbs_by_resource.items()]
    grant = {"subject": f"group {variant['group']}", "namespaces": ["default"], "rules": rules}
    expect.permissions(cluster, required=[grant])


def rule(resources, verbs):
    return {"apiGroups": [""], "resources": resources, "verbs": verbs}
