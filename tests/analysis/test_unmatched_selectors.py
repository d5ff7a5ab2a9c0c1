"""Selectors that match nothing."""

import pytest

from k8scourse import Cluster
from k8scourse.analysis.unmatched_selectors import unmatched_selectors


@pytest.mark.parametrize(
    ("kind", "namespace", "selector", "sentences"),
    [
        ("Service", "default", "run: web", []),
        ("Service", "default", "app: idle", []),
        ("Service", "kube-public", "run: web", ["No Pod in the namespace `kube-public` matches `run=web`."]),
        ("Service", "kube-public", "app: idle", ["No Pod in the namespace `kube-public` matches `app=idle`."]),
        ("PodDisruptionBudget", "default", "run: web", []),
        ("PodDisruptionBudget", "default", "run: db", ["No Pod in the namespace `default` matches `run=db`."]),
        ("Pod", "default", "kubernetes.io/hostname: n2", []),
        ("Pod", "default", "disk: ssd", ["No node matches `disk=ssd`."]),
    ],
)
def test_a_selector_needs_one_node_or_one_pod_or_template_in_its_namespace(
    kind, namespace, selector, sentences
) -> None:
    contents = {
        "Service": "apiVersion: v1\nspec: {ports: [{port: 80}], selector: {%s}}",
        "PodDisruptionBudget": "apiVersion: policy/v1\nspec: {selector: {matchLabels: {%s}}}",
        "Pod": "apiVersion: v1\nspec: {containers: [{name: c, image: nginx}], nodeSelector: {%s}}",
    }
    cluster = Cluster(nodes=2)
    cluster.kubectl("run web --image=nginx")
    cluster.kubectl("create deployment idle --image=nginx --replicas=0")
    cluster.apply(f"kind: {kind}\nmetadata: {{name: x, namespace: {namespace}}}\n{contents[kind] % selector}")
    assert [text for _, text in unmatched_selectors(cluster, [(kind, namespace, "x")])] == sentences
