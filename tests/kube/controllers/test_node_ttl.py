"""How long kubelets may cache (kubernetes: pkg/controller/ttl/ttl_controller_test.go)."""

import pytest

from k8scourse.api import Cluster
from k8scourse.kube.controllers.node_ttl import ANNOTATION, seconds_for


def test_a_node_gets_the_annotation_and_gets_it_back():
    cluster = Cluster.from_config({"nodes": 0})
    cluster.create({"apiVersion": "v1", "kind": "Node", "metadata": {"name": "a"}})
    assert cluster.get("node", "a")["metadata"]["annotations"] == {ANNOTATION: "0"}

    cluster.patch("node", "a", {"metadata": {"annotations": {ANNOTATION: "7"}}}, type="merge")
    assert cluster.get("node", "a")["metadata"]["annotations"] == {ANNOTATION: "0"}


def test_large_clusters_ask_less_often():
    cluster = Cluster.from_config({"nodes": 100})
    cluster.create({"apiVersion": "v1", "kind": "Node", "metadata": {"name": "a"}})
    assert cluster.get("node", "a")["metadata"]["annotations"] == {ANNOTATION: "15"}

    cluster.delete("node", "a")
    cluster.create({"apiVersion": "v1", "kind": "Node", "metadata": {"name": "b"}})
    cluster.delete("node", "n1")
    cluster.create({"apiVersion": "v1", "kind": "Node", "metadata": {"name": "c"}})
    assert cluster.get("node", "c")["metadata"]["annotations"] == {ANNOTATION: "15"}


@pytest.mark.parametrize(("nodes", "seconds"), [(0, "0"), (100, "0"), (101, "15"), (1000, "30"), (2001, "300")])
def test_a_new_cluster_starts_with_what_its_size_asks_for(nodes, seconds):
    assert seconds_for(nodes) == seconds
