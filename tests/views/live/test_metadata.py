"""The picture of labels, annotations and revisions."""

import pytest

from k8scourse.kube.machinery.well_known import LAST_APPLIED_ANNOTATION, REVISION_ANNOTATION
from k8scourse.views.live.diagram import Entry, Row
from k8scourse.views.live.metadata import MetadataSceneBuilder
from tests.support.views.building import (
    box_named,
    by_key,
    lines_of,
    owned_by,
    pod,
    stored,
)


def annotation_rows(builder: MetadataSceneBuilder, annotations: dict[str, str]) -> list:
    builder.begin_story()
    return box_named(builder.scene(by_key(stored("Service", "web", annotations=annotations)), {}), "web").rows


def test_only_replicas_with_the_same_metadata_share_a_box():
    replica = owned_by("ReplicaSet", "web")
    objects = by_key(
        pod("a", **replica),
        pod("b", **replica),
        pod("c", labels={"x": "1"}, **replica),
        pod("d", annotations={"y": "2"}, **replica),
        pod("e"),
        pod("f"),
        pod(namespace="keda"),
        stored("ReplicaSet", "web", **owned_by("Deployment", "web")),
        stored("Deployment", "web", annotations={REVISION_ANNOTATION: "1", LAST_APPLIED_ANNOTATION: "{}"}),
        stored("Service", "web", {"selector": {"app": "web"}}, labels={"team": "shop"}),
    )
    assert lines_of(MetadataSceneBuilder().scene(objects, {})) == [
        "Service web: labels team=shop, selects app=web",
        "Deployment web",
        "Pod a: and 1 like it · nginx",
        "Pod c: nginx, labels x=1",
        "Pod d: nginx, y=2",
        "Pod e: nginx",
        "Pod f: nginx",
    ]


def test_an_annotation_is_marked_only_after_the_command_that_changed_it():
    builder = MetadataSceneBuilder()
    assert annotation_rows(builder, dict.fromkeys("cba", "1")) == [Entry(key, "1") for key in "abc"]
    edited = {"a": "1", "b": "2", "d": "1"}
    assert annotation_rows(builder, edited) == [
        Entry("a", "1"),
        Entry("b", "2", "new"),
        Entry("c", "1", "gone"),
        Entry("d", "1", "new"),
    ]
    assert annotation_rows(builder, edited) == [Entry("a", "1"), Entry("b", "2"), Entry("d", "1")]


@pytest.mark.parametrize(("keys", "last"), [("abcdef", Entry("f", "1")), ("abcdefg", Row("2 more annotations"))])
def test_annotations_that_do_not_fit_are_counted(keys, last):
    assert annotation_rows(MetadataSceneBuilder(), dict.fromkeys(keys, "1"))[5:] == [last]


def test_the_latest_revisions_of_a_deployment_are_listed_in_numerical_order():
    objects = [stored("Deployment", "web")]
    for number in (11, 7, 8, 9, 10, 12):
        annotations = {REVISION_ANNOTATION: str(number)}
        if number == 9:
            annotations["kubernetes.io/change-cause"] = "sale"
        owner = owned_by("Deployment", "blog" if number == 12 else "web")
        spec = {"replicas": 2 if number == 11 else 0}
        objects.append(stored("ReplicaSet", f"r{number}", spec, annotations=annotations, **owner))
    scene = MetadataSceneBuilder(["revisions"]).scene(by_key(*objects), {})
    assert box_named(scene, "Revisions and their change causes").rows == [
        Row("8  <none>", "", "code"),
        Row("9  sale", "", "code"),
        Row("10  <none>", "", "code"),
        Row("11  <none>", "2 Pods", "new"),
    ]


def test_a_long_value_without_spaces_keeps_its_beginning():
    url = "https://wiki.example.com/" + "runbooks/" * 10
    assert annotation_rows(MetadataSceneBuilder(), {"runbook": url}) == [Entry("runbook", f"{url[:78]} …")]
