"""The annotation inspector previews on forks, writes on request, and has a text form."""

from __future__ import annotations

from collections.abc import Iterator

import pytest

from k8scourse import ApiError, Cluster
from k8scourse.analysis.annotations.readers import UNKNOWN_READERS
from k8scourse.views.annotations.inspector import IN_TEMPLATE
from k8scourse.widgets import AnnotationInspector

COST = "controller.kubernetes.io/pod-deletion-cost"


@pytest.fixture
def cluster() -> Cluster:
    made = Cluster(nodes=2)
    made.kubectl("create deployment web --image=nginx:1.27 --replicas=3")
    return made


@pytest.fixture
def inspector(cluster: Cluster) -> Iterator[AnnotationInspector]:
    made = AnnotationInspector(cluster, "deployment/web")
    yield made
    made.close()


def test_a_trial_writes_nothing_and_reports_the_consequences(cluster: Cluster, inspector: AnnotationInspector) -> None:
    before = cluster.revision
    said = inspector.preview("kubectl.kubernetes.io/restartedAt", "now", IN_TEMPLATE)
    assert "created: 1 replicaset, 3 pods" in said and "removed: 3 pods" in said
    assert "nothing else changes" in inspector.preview("kubectl.kubernetes.io/restartedAt", "now")
    assert cluster.revision == before


def test_what_the_api_server_rejects_is_said_in_its_words(inspector: AnnotationInspector) -> None:
    assert "The API server rejects it" in inspector.preview("two words", "x")
    assert "Too long: may not be more than 262144 bytes" in inspector.preview("a", "x" * 262_144)


def test_a_pod_that_would_go_first_is_found_by_trying(cluster: Cluster) -> None:
    names = [pod["metadata"]["name"] for pod in cluster.list("pods")]
    said = {}
    for name in names:
        inspector = AnnotationInspector(cluster, f"pod/{name}")
        said[name] = inspector.preview(COST, "-5")
        inspector.close()
    assert sum("this pod: is deleted (now: is kept)" in text for text in said.values()) == len(names) - 1


def test_the_page_asks_writes_and_removes(cluster: Cluster, inspector: AnnotationInspector) -> None:
    asked = {"place": "metadata", "key": "example.com/owner", "value": "<ann>"}
    answer = inspector.message_handlers()["look"](asked)
    assert answer is not None and UNKNOWN_READERS in answer["html"] and "<ann>" not in answer["html"]
    assert inspector.message_handlers()["write"](asked) == {"message": "example.com/owner is set."}
    assert cluster.get("deployment", "web")["metadata"]["annotations"]["example.com/owner"] == "<ann>"
    inspector.refresh()
    assert repr(inspector) == "<AnnotationInspector deployment/web, 2 annotations>"
    inspector.message_handlers()["write"]({**asked, "value": None})
    assert "example.com/owner" not in cluster.get("deployment", "web")["metadata"]["annotations"]
    refused = inspector.message_handlers()["write"]({**asked, "key": "a b"})
    assert refused is not None and refused["message"].startswith("Not written: ")


def test_a_function_of_the_learner_is_said_to_be_left_out(cluster: Cluster, inspector: AnnotationInspector) -> None:
    def sleep(_change: str, deployment: dict[str, dict[str, dict[str, str]]]) -> None:
        deployment["metadata"]["annotations"].get("example.com/sleep")

    cluster.watch("deployments", sleep)
    assert "your own function is not run in this preview" in inspector.preview("example.com/sleep", "true")


def test_only_places_that_exist_are_offered(cluster: Cluster, inspector: AnnotationInspector) -> None:
    assert inspector.places == ["metadata", IN_TEMPLATE]
    assert COST in inspector.suggestions[IN_TEMPLATE] and COST not in inspector.suggestions["metadata"]
    with pytest.raises(ApiError):
        AnnotationInspector(cluster, "deployment/none")
