"""The manifests that each chapter's overview and summary offer for copying do what those pages say."""

import pytest

from k8scourse import Cluster
from tests.support.recipes import CASES, blocks_of, manifests_of, server


@pytest.mark.slow
@pytest.mark.parametrize("chapter", CASES)
def test_the_manifests_work_as_they_are(chapter: int) -> None:
    config, before, proof = CASES[chapter]
    cluster = Cluster.from_config(config)
    manifests = [*manifests_of(chapter, "overview"), *manifests_of(chapter)]
    assert manifests
    applications = [f"kubectl apply -f - <<'EOF'\n{manifest}EOF" for manifest in manifests]
    output = cluster.shell("\n".join(["set -e", before, "sleep 30", *applications, "sleep 90"]))
    assert (output.exit_code, output.stderr) == (0, "")
    for deployment in cluster.list("deployments"):
        assert deployment["status"].get("readyReplicas", 0) == deployment["spec"]["replicas"]
    output = cluster.shell(f"set -e\n{proof}")
    assert output.ok, output.terminal


def test_a_hung_job_does_not_block_the_next_night() -> None:
    cluster = Cluster(nodes=1)
    cluster.apply(manifests_of(7)[0].replace("[echo, done]", "[sleep, infinity]"))
    cluster.run("27h")
    assert len(cluster.list("jobs")) == 2


@pytest.mark.slow
def test_an_operator_reaches_the_api_server_only_by_its_endpoint() -> None:
    default_deny, *_, policy = manifests_of(5)
    cluster = Cluster(nodes=1)
    cluster.shell(server("operator") + server("web") + "sleep 30")

    def connects(pod: str) -> bool:
        return cluster.shell(f"sleep 5; kubectl exec {pod} -- nc -z -w 2 kubernetes.default 443").ok

    assert connects("operator")
    cluster.apply(default_deny)
    assert not connects("operator")
    cluster.apply(policy.replace("172.18.0.254", "10.96.0.1").replace("6443", "443"))  # the Service's address
    assert not connects("operator")
    cluster.apply(policy)
    assert connects("operator") and not connects("web")


def test_the_nodejs_image_starts_without_root_or_a_shell() -> None:
    (dockerfile,) = blocks_of("10-*/*-overview", "dockerfile")
    cluster = Cluster(nodes=1)
    cluster.build(dockerfile, {"package.json": "{}", "package-lock.json": "{}", "server.js": "serve()"}, tag="app:1")
    cluster.shell("kubectl run app --image=app:1; sleep 30")
    (status,) = cluster.get("pod", "app")["status"]["containerStatuses"]
    assert status["ready"] and status["user"]["linux"]["uid"] == 10001
    assert not cluster.kubectl("exec app -- sh -c true").ok


def test_the_https_route_is_served_only_by_its_listener() -> None:
    cluster = Cluster.from_config({"addons": ["gateway-api"]})
    keys = "--from-literal=tls.crt=simulated --from-literal=tls.key=simulated"
    cluster.shell(server("web") + f"kubectl create secret generic shop-tls --type=kubernetes.io/tls {keys}")
    cluster.apply(manifests_of(11, "httproute")[0])
    address = "$(kubectl get gateway public -o jsonpath='{.status.addresses[0].value}')"
    request = "curl -sk -o /dev/null -w '%{http_code} ' -H 'Host: shop.example' $scheme://" + address
    assert cluster.shell(f"sleep 30; for scheme in https http; do {request}; done").stdout.split() == ["200", "404"]
