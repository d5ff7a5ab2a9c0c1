"""A Pod is traced to the workload that controls it."""

import pytest

from k8scourse.analysis.manifests.lineage import lineage, owned_pods, pod_templates
from k8scourse.analysis.pod_names import workload_name
from k8scourse.api import Cluster
from k8scourse.kube.machinery.fieldpath import set_path


@pytest.fixture(scope="module")
def cluster() -> Cluster:
    cluster = Cluster(nodes=1)
    cluster.kubectl("create deployment web --image=nginx --replicas=2")
    cluster.kubectl("create deployment web-next --image=nginx")
    cluster.kubectl("create cronjob report --image=busybox --schedule=@yearly")
    cluster.kubectl("run stray --image=nginx --labels=app=web")
    cluster.run("1s")
    return cluster


def test_a_workload_owns_its_replicas_and_no_pod_that_only_resembles_them(cluster: Cluster) -> None:
    pods = owned_pods(cluster, cluster.get("deployment", "web"))
    assert list(map(workload_name, pods)) == ["web", "web"]
    assert [obj["kind"] for obj in lineage(cluster, pods[0])] == ["Pod", "ReplicaSet", "Deployment"]


@pytest.mark.parametrize(
    ("field", "value"), [("uid", "earlier"), ("controller", False), ("name", "gone"), ("kind", "Unknown")]
)
def test_the_lineage_follows_only_a_controller_that_still_exists(cluster: Cluster, field: str, value: object) -> None:
    [pod] = owned_pods(cluster, cluster.get("deployment", "web-next"))
    pod = set_path(pod, f"metadata.ownerReferences[0].{field}", value)
    assert lineage(cluster, pod) == [pod]


def test_each_top_level_workload_has_a_template_even_without_pods(cluster: Cluster) -> None:
    templates = {obj["metadata"]["name"]: labels for obj, labels in pod_templates(cluster)}
    assert templates == {"web": {"app": "web"}, "web-next": {"app": "web-next"}, "report": {}}
