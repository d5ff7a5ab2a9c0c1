"""Rolling back by the annotation of former versions (kubernetes: pkg/controller/deployment/rollback.go)."""

import pytest

from k8scourse.api import Cluster

ANNOTATION = "deprecated.deployment.rollback.to"


@pytest.fixture
def cluster() -> Cluster:
    cluster = Cluster(nodes=1)
    cluster.kubectl("create deployment web --image=web:1")
    cluster.kubectl("annotate deploy web team=blue")
    cluster.kubectl("set image deploy/web web=web:2")
    cluster.kubectl("annotate deploy web team=red --overwrite")
    return cluster


def image(cluster: Cluster) -> str:
    return cluster.get("deploy", "web")["spec"]["template"]["spec"]["containers"][0]["image"]


@pytest.mark.parametrize("revision", ["0", "1"])
def test_the_template_and_the_annotations_of_the_revision_come_back(cluster: Cluster, revision: str):
    cluster.kubectl(f"annotate deploy web {ANNOTATION}={revision}")

    annotations = cluster.get("deploy", "web")["metadata"]["annotations"]
    assert image(cluster) == "web:1"
    assert annotations == {"deployment.kubernetes.io/revision": "3", "team": "blue"}
    assert 'Rolled back deployment "web" to revision 1' in [event["message"] for event in cluster.list("events")]


@pytest.mark.parametrize(
    ("revision", "text"),
    [
        ("2", 'The rollback revision contains the same template as current deployment "web"'),
        ("9", "Unable to find the revision to rollback to."),
    ],
)
def test_what_leads_nowhere_is_reported_and_forgotten(cluster: Cluster, revision: str, text: str):
    cluster.kubectl(f"annotate deploy web {ANNOTATION}={revision}")

    assert image(cluster) == "web:2"
    assert ANNOTATION not in cluster.get("deploy", "web")["metadata"]["annotations"]
    assert text in [event["message"] for event in cluster.list("events")]


def test_a_non_numeric_revision_is_ignored(cluster: Cluster):
    cluster.kubectl(f"annotate deploy web {ANNOTATION}=first")

    assert cluster.get("deploy", "web")["metadata"]["annotations"][ANNOTATION] == "first"
