"""An answer that depends on what the copy lacks says so, and no other answer does."""

import json
from collections.abc import Callable

import pytest

from k8scourse.cluster.export.stand_ins import pod_spec_of
from tests.support.exports import KINDS, Object, exported, load, pick

DRAIN = "kubectl drain n1 n2 --ignore-daemonsets --timeout=20s"
SCALE = "kubectl scale deployment web -n shop --replicas=4"
REQUEST = "kubectl exec db-0 -n shop -- wget -qO- -T 2 http://web"
POLICY = {
    "apiVersion": "networking.k8s.io/v1",
    "kind": "NetworkPolicy",
    "metadata": {"name": "agent", "namespace": "shop"},
    "spec": {"podSelector": {"matchLabels": {"app": "agent"}}},
}
Edit = Callable[[list[Object]], object]


def complete() -> list[Object]:
    return [*exported(kinds=f"{KINDS},secrets,configmaps"), POLICY]


def without(*kinds: str) -> Edit:
    def edit(items: list[Object]) -> None:
        items[:] = [item for item in items if item["kind"] not in kinds]

    return edit


def owned_by_an_operator(items: list[Object]) -> None:
    owner = {"apiVersion": "corp.example/v1", "kind": "Site", "name": "front", "uid": "1", "controller": True}
    pick(items, "Deployment", "web")["metadata"]["ownerReferences"] = [owner]


def with_webhook(items: list[Object]) -> None:
    rule = {"apiGroups": [""], "apiVersions": ["v1"], "resources": ["pods"], "operations": ["CREATE"]}
    webhook = {"name": "a.corp.example", "rules": [rule], "clientConfig": {"url": "https://a"}, "sideEffects": "None"}
    configuration = {"apiVersion": "admissionregistration.k8s.io/v1", "kind": "MutatingWebhookConfiguration"}
    items.append({**configuration, "metadata": {"name": "injector"}, "webhooks": [webhook]})


def with_sidecars(items: list[Object]) -> None:
    for item in items:
        if item["kind"] == "Pod" and item["metadata"]["name"].startswith("web"):
            item["spec"]["containers"].append({"name": "mesh-proxy", "image": "corp.example/proxy"})


def with_other_scheduler(items: list[Object]) -> None:
    for kind in ("Deployment", "ReplicaSet"):
        pick(items, kind, "web")["spec"]["template"]["spec"]["schedulerName"] = "volcano"


def labeled(kind: str, name: str, key: str) -> Edit:
    return lambda items: pick(items, kind, name)["metadata"].setdefault("labels", {}).update({key: "a"})


def with_cilium_policy(items: list[Object]) -> None:
    items.append({**POLICY, "apiVersion": "cilium.io/v2", "kind": "CiliumNetworkPolicy"})


def with_ipv6(items: list[Object]) -> None:
    pick(items, "Service", "web")["spec"] |= {"clusterIP": "fd00::1", "clusterIPs": ["fd00::1"], "ipFamilies": ["IPv6"]}


def with_windows(items: list[Object]) -> None:
    pick(items, "Node", "n3")["metadata"]["labels"]["kubernetes.io/os"] = "windows"


def only_the_shop(items: list[Object]) -> None:
    items[:] = [item for item in items if item["metadata"].get("namespace") == "shop" or item["kind"] == "Node"]


@pytest.mark.parametrize(
    ("edit", "script", "name"),
    [
        (owned_by_an_operator, SCALE, "Site front"),
        (owned_by_an_operator, DRAIN, "Site front"),
        (with_webhook, SCALE, "injector"),
        (with_sidecars, DRAIN, "mesh-proxy"),
        (with_other_scheduler, SCALE, "volcano"),
        (labeled("Deployment", "web", "argocd.argoproj.io/instance"), SCALE, "Argo CD"),
        (labeled("Node", "n1", "karpenter.sh/nodepool"), DRAIN, "Karpenter"),
        (with_cilium_policy, REQUEST, "Cilium"),
        (labeled("Node", "n1", "flannel.alpha.coreos.com/backend-type"), REQUEST, "Flannel"),
        (with_ipv6, REQUEST, "IPv6"),
        (with_windows, SCALE, "windows"),
        (without("PersistentVolume"), "kubectl delete pod db-0 -n shop", "data-db-0"),
        (without("StatefulSet"), "kubectl delete pod db-0 -n shop", "StatefulSet db"),
        (without("Node"), SCALE, "nodes"),
        (only_the_shop, DRAIN, "namespaces"),
    ],
)
def test_a_command_names_what_may_make_its_result_wrong(edit: Edit, script: str, name: str) -> None:
    items = complete()
    assert not [note for note in load(items).shell(script).notes if name in note]
    edit(items)
    assert [note for note in load(items).shell(script).notes if name in note]


@pytest.mark.parametrize(
    ("edit", "target", "name"),
    [
        (owned_by_an_operator, "deployment/web", "Site front"),
        (labeled("Node", "n1", "karpenter.sh/nodepool"), "deployment/trainer", "Karpenter"),
        (with_cilium_policy, "service/web", "Cilium"),
        (without("Secret"), "secret/login", "login"),
    ],
)
def test_the_short_explanation_has_the_caveat(edit: Edit, target: str, name: str) -> None:
    items = complete()
    before = load(items).explain(target, namespace="shop")
    assert not before.caveats
    edit(items)
    explanation = load(items).explain(target, namespace="shop")
    (caveat,) = explanation.caveats
    assert name in caveat
    assert caveat in explanation.summary()
    assert explanation.result != "passed"
    assert explanation.warnings == before.warnings


def test_a_service_without_a_selector_may_have_endpoints_that_were_not_exported() -> None:
    items = complete()
    del pick(items, "Service", "web")["spec"]["selector"]
    (caveat,) = load(items).explain("service/web", namespace="shop").caveats
    assert "EndpointSlices" in caveat


def test_settings_that_are_observed_to_work_raise_no_suspicion_until_they_change() -> None:
    items = complete()
    for item in items:
        if item["metadata"]["name"].startswith("web") and (spec := pod_spec_of(item)):
            item["metadata"].setdefault("annotations", {})["prometheus.io/port"] = "9090"
            spec["containers"][0]["readinessProbe"]["httpGet"]["port"] = 8181
            spec["containers"].insert(0, {"name": "proxy", "image": "envoy:1", "ports": [{"containerPort": 9090}]})
            if item["kind"] == "Pod":
                statuses = item["status"]["containerStatuses"]
                statuses.insert(0, {**statuses[0], "name": "proxy", "image": "envoy:1"})
    cluster = load(items)
    for target in ("deployment/web", "service/web", f"pod/{pick(items, 'Pod', 'web')['metadata']['name']}"):
        explanation = cluster.explain(target, namespace="shop")
        assert not [word for word in ("8181", "9090", "prometheus") if word in explanation.details()]
    assert "9090" not in " ".join(cluster.shell(REQUEST).notes)

    cluster.kubectl("set image deployment/web web=corp.example/web:3 -n shop", check=True)
    assert "8181" in " ".join(cluster.explain("deployment/web", namespace="shop").warnings)


def test_a_local_service_is_not_blamed_because_no_application_runs() -> None:
    items = [item for item in complete() if item["metadata"]["name"].startswith(("web", "n"))]
    pick(items, "Service", "web")["spec"]["internalTrafficPolicy"] = "Local"
    for item in items:
        if "namespace" in item["metadata"]:
            item["metadata"]["namespace"] = "kube-system"
    assert load(items).explain("service/web", namespace="kube-system").result != "error"


def test_a_policy_without_a_namespace_is_told_where_it_would_select_pods() -> None:
    cluster = load(exported(kinds="nodes,all"))
    misplaced = json.dumps({**POLICY, "metadata": {"name": "lost"}})
    assert "Add `namespace: shop`" in cluster.kubectl("apply -f -", misplaced).notes[0]
    assert "Add `namespace" not in " ".join(cluster.kubectl("apply -n shop -f -", misplaced).notes)


def test_each_change_to_a_container_says_once_that_it_is_assumed_to_work() -> None:
    cluster = load(complete())
    for value in "ab":
        notes = cluster.shell(f"kubectl set env deployment/web -c web MODE={value} -n shop; sleep 120").notes
        assert len([note for note in notes if "assumed" in note]) == 1


def test_an_empty_namespace_that_is_being_deleted_does_not_make_the_export_partial() -> None:
    metadata = {"name": "old", "deletionTimestamp": "2020-01-01T00:00:00Z"}
    copy = load([*complete(), {"apiVersion": "v1", "kind": "Namespace", "metadata": metadata}]).view.config.copy
    assert copy is not None
    assert copy.coverage.has_all_namespaces
