"""The arguments of `course explain`."""

import pytest

from k8scourse import Cluster
from k8scourse.course.sandbox.sandbox_cluster import explain_command


@pytest.mark.parametrize(
    "line", ["pod/web -n kube-public", "--namespace kube-public pod web", "pod --namespace=kube-public web"]
)
def test_explain_takes_an_object_and_its_namespace_as_kubectl_does(line):
    cluster = Cluster(nodes=1)
    cluster.kubectl("run web --image=nginx -n kube-public")
    assert explain_command(cluster, line.split()).startswith("pod kube-public/web runs")


@pytest.mark.parametrize("line", ["pod", "pod/a/b", "pod/web -n"])
def test_explain_needs_exactly_one_object(line):
    assert explain_command(Cluster(nodes=1), line.split()) == ""


def test_explain_names_the_namespace_that_has_the_object() -> None:
    cluster = Cluster(nodes=1)
    cluster.shell("kubectl create namespace shop; kubectl create configmap prices -n shop", check=True)
    assert "-n shop" in explain_command(cluster, ["configmap/prices"])
    assert "-n " not in explain_command(cluster, ["configmap/taxes"])
