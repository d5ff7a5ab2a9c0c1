"""Installation of addons."""

import json
from typing import Any

import pytest

from k8scourse import Cluster
from k8scourse.kube.addons.addon import UnknownAddonError, find, names
from k8scourse.kube.machinery.status import ApiError


def test_an_unknown_addon_is_one_error_that_lists_the_known_ones() -> None:
    with pytest.raises(UnknownAddonError, match=r"unknown addon 'ingres'; available addons: .*ingress-nginx"):
        Cluster(addons=["ingres"])


@pytest.mark.parametrize("name", names())
def test_every_addon_installs_and_is_listed(name: str) -> None:
    addon = find(name)
    assert addon.name == name
    cluster = Cluster(nodes=1, addons=[name])
    assert addon in cluster.internals.addons
    for obj in addon.manifests():
        namespace = obj["metadata"].get("namespace", "default")
        assert cluster.get(obj["kind"], obj["metadata"]["name"], namespace=namespace)["kind"] == obj["kind"]
    assert cluster.fork().internals.addons == cluster.internals.addons


def test_installing_later_and_twice_comes_to_the_same() -> None:
    at_once, later = Cluster(nodes=1, addons=["ingress-nginx"]), Cluster(nodes=1)
    later.install("ingress-nginx")
    later.install("ingress-nginx")
    assert later.internals.addons == at_once.internals.addons
    assert later.revision == at_once.revision


def test_an_addon_in_a_fork_is_unknown_to_the_cluster() -> None:
    cluster = Cluster(nodes=1)
    twin = cluster.fork()
    twin.install("ingress-nginx")
    assert cluster.internals.addons == ()
    cluster.create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "after"}})
    assert cluster.fork().internals.addons == ()


def release(addon: str, account: str, *flags: str) -> list[dict[str, Any]]:
    """Return an addon's manifests for the namespace `tools`, with *account* renamed and *flags* for the controller."""
    text = json.dumps(find(addon).manifests()).replace(f'"namespace": "{addon}"', '"namespace": "tools"')
    objects = json.loads(text.replace('"name": "keda-admission-webhooks", "namespace"', '"name": "hooks", "namespace"'))
    for obj in objects:
        if obj["kind"] == "Namespace":
            obj["metadata"]["name"] = "tools"
        elif obj["kind"] == "ServiceAccount":
            obj["metadata"]["name"] = account
        elif obj["kind"] == "ClusterRoleBinding":
            obj["subjects"][0]["name"] = account
        elif obj["kind"] == "Deployment":
            pod = obj["spec"]["template"]["spec"]
            pod["serviceAccountName"] = account
            pod["containers"][0].setdefault("args", []).extend(flags)
    return objects


def installed(objects: list[dict[str, Any]]) -> Cluster:
    cluster = Cluster(nodes=1)
    cluster.apply(objects)
    cluster.kubectl("create deployment web --image=nginx")
    cluster.run("15s")
    return cluster


SCALED_OBJECT = """
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata: {name: web}
spec:
  scaleTargetRef: {name: web}
  triggers: [{type: cron, metadata: {timezone: UTC, start: 0 0 * * *, end: 0 9 * * *, desiredReplicas: "3"}}]
"""


def scaled_replicas(cluster: Cluster) -> int:
    cluster.apply(SCALED_OBJECT)
    cluster.run("2m")
    return cluster.get("deployment", "web")["spec"]["replicas"]


def test_keda_in_another_namespace_behaves_as_the_addon() -> None:
    cluster = installed(release("keda", "scaler", "--enable-cert-rotation=true"))
    cluster.kubectl("create rolebinding certs -n tools --clusterrole=edit --serviceaccount=tools:scaler")
    cluster.run("1m")
    assert "tls.crt" in cluster.get("secret", "kedaorg-certs", namespace="tools")["data"]
    assert scaled_replicas(cluster.fork()) == 3
    assert scaled_replicas(cluster) == 3
    with pytest.raises(ApiError, match="already managed by the ScaledObject"):
        cluster.apply(SCALED_OBJECT.replace("metadata: {name: web}", "metadata: {name: second}"))


def test_keda_has_only_the_permissions_of_its_service_account() -> None:
    cluster = installed(release("keda", "scaler"))
    cluster.kubectl("create serviceaccount other -n tools")
    cluster.kubectl("set serviceaccount deploy/keda-operator other -n tools")
    cluster.run("1m")
    assert scaled_replicas(cluster) == 1
    cluster.kubectl("set serviceaccount deploy/keda-operator scaler -n tools")
    assert scaled_replicas(cluster) == 3


def test_a_cluster_trigger_authentication_reads_secrets_in_the_namespace_of_the_operator() -> None:
    cluster = installed(release("keda", "scaler"))
    cluster.kubectl("create secret generic queue -n tools --from-literal=host=amqp://queue")
    cluster.apply("""
apiVersion: keda.sh/v1alpha1
kind: ClusterTriggerAuthentication
metadata: {name: queue}
spec: {secretTargetRef: [{parameter: host, name: queue, key: host}]}
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata: {name: web}
spec:
  scaleTargetRef: {name: web}
  triggers:
  - type: rabbitmq
    metadata: {queueName: jobs, mode: QueueLength, value: "5"}
    authenticationRef: {kind: ClusterTriggerAuthentication, name: queue}
""")
    assert [one["metadata"]["name"] for one in cluster.list("hpa")] == ["keda-hpa-web"]


def test_keda_can_be_uninstalled_and_installed_again() -> None:
    objects = release("keda", "scaler")
    cluster = installed(objects)
    for obj in reversed(objects):
        cluster.delete(obj["kind"], obj["metadata"]["name"], namespace="tools")
    cluster.run("1m")
    assert not any(group in cluster.kubectl("api-versions").stdout for group in ("keda.sh", "external.metrics"))
    # Helm creates objects with server-side apply.
    cluster.kubectl(
        "apply --server-side -f -",
        stdin=json.dumps({"apiVersion": "v1", "kind": "List", "items": release("keda", "renamed")}),
    )
    assert scaled_replicas(cluster) == 3


def test_ingress_nginx_in_another_namespace_publishes_its_service_and_connects_from_there() -> None:
    cluster = installed(release("ingress-nginx", "edge", "--publish-service=$(POD_NAMESPACE)/ingress-nginx-controller"))
    cluster.kubectl("expose deployment web --port=80")
    cluster.kubectl("create ingress web --rule=shop.example.com/*=web:80")
    cluster.apply("""
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: from-tools}
spec:
  podSelector: {}
  ingress: [{from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: tools}}}]}]
""")
    cluster.run("1m")
    address = cluster.get("service", "ingress-nginx-controller", namespace="tools")["spec"]["clusterIP"]
    assert cluster.get("ingress", "web")["status"]["loadBalancer"] == {"ingress": [{"ip": address}]}
    assert cluster.request("outside", "http://shop.example.com/").code == 200
    cluster.kubectl("delete deployment ingress-nginx-controller -n tools")
    cluster.run("1m")
    assert cluster.get("ingress", "web")["status"]["loadBalancer"] == {}


def test_a_webhook_of_keda_fails_for_another_kind() -> None:
    cluster = Cluster(nodes=1, addons=["keda"])
    (configuration,) = cluster.list("validatingwebhookconfigurations")
    rule = {"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["configmaps"]}
    webhook = {**configuration["webhooks"][0], "rules": [rule], "failurePolicy": "Fail"}
    cluster.patch("validatingwebhookconfiguration", configuration["metadata"]["name"], {"webhooks": [webhook]})
    assert "failed calling webhook" in cluster.kubectl("create configmap a").stderr


def test_a_pod_can_be_named_like_the_resource_that_registers_apis() -> None:
    assert Cluster(nodes=1).shell("kubectl run apiservices --image=nginx && kubectl exec apiservices -- true").ok
