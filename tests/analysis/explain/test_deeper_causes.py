"""An explanation adds what other objects say about a failure, and only where that is true."""

import pytest

from k8scourse import Cluster
from k8scourse.analysis.reasons.words import statement


@pytest.mark.parametrize(("kind", "field"), [("configmap", "configMapKeyRef"), ("secret generic", "secretKeyRef")])
def test_a_missing_key_is_compared_with_the_existing_keys_and_no_value_is_shown(kind: str, field: str) -> None:
    cluster = Cluster(nodes=1)
    cluster.kubectl(f"create {kind} safe --from-literal=combination=swordfish")
    variable = {"name": "PIN", "valueFrom": {field: {"name": "safe", "key": "PIN"}}}
    spec = {"containers": [{"name": "till", "image": "nginx", "env": [variable]}]}
    cluster.apply({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "till"}, "spec": spec})
    cluster.run("20s")
    headline = cluster.explain("pod/till").headline
    assert "combination" in headline
    assert "swordfish" not in headline


@pytest.mark.parametrize("wait", ["1m", "15m"])
@pytest.mark.parametrize(("cpu", "is_deadlock"), [("6", True), ("500", False)])
def test_a_rollout_blames_its_old_pods_only_if_the_new_one_would_fit_without_them(
    cpu: str, is_deadlock: bool, wait: str
) -> None:
    cluster = Cluster(nodes=1)
    cluster.shell(
        f"""kubectl create deployment till --image=nginx
        kubectl set resources deployment till --requests=cpu=5; sleep 60
        kubectl set resources deployment till --requests=cpu={cpu}; sleep {wait}""",
        check=True,
    )
    deadlock = statement("old_pods_in_the_way", limit=0)
    assert (deadlock in cluster.explain("deployment/till").headline) == is_deadlock
    if is_deadlock:
        cluster.kubectl("patch deployment till -p 'spec: {strategy: {rollingUpdate: {maxUnavailable: 1}}}'")
        assert cluster.kubectl("rollout status deployment till").ok
