"""The picture of an image's way from the learner's computer to the Pods."""

from k8scourse.views.live.registry import RegistrySceneBuilder
from tests.support.views.building import (
    arrow_styles,
    box_named,
    cluster_after,
    lines_of,
    pod,
    scene_of,
    scene_with,
    unmarked,
)

IMAGE = "registry.internal/app:1"
BUILD = "echo 'FROM alpine:3.22' > Dockerfile; docker build -t app:1 ."


def test_an_image_reaches_the_registry_only_by_a_push_and_each_step_is_told_once():
    cluster = cluster_after(f"{BUILD}; sleep 1; docker tag app:1 {IMAGE}; kubectl run web --image={IMAGE}")
    builder = RegistrySceneBuilder()

    def captions():
        return [unmarked(caption.text) for _, caption in builder.recorded_captions(cluster)]

    scene = scene_of(builder, cluster)
    assert lines_of(scene)[:3] == [f"Your computer: app:1, {IMAGE}", "(push)", "registry.internal: app:1 not here"]
    assert arrow_styles(scene) == {"push": "plain", "pull": "broken"}
    assert captions() == ["Your computer has the image app:1.", f"Your computer has the image {IMAGE}."]

    cluster.shell(f"docker push {IMAGE}; docker tag app:1 app:2; docker tag app:1 app:3")
    scene = scene_of(builder, cluster)
    assert lines_of(scene)[:3] == [f"Your computer: {IMAGE}, app:2, app:3", "(push)", "registry.internal: app:1"]
    assert lines_of(scene)[-1].endswith("app:1 registry")
    assert arrow_styles(scene) == {"push": "decision", "pull": "decision"}
    assert captions() == [
        f"You pushed {IMAGE} to the registry.",
        "Your computer has the image app:2.",
        "Your computer has the image app:3.",
    ]

    builder.moment, _ = next(RegistrySceneBuilder().recorded_captions(cluster))
    assert lines_of(scene_of(builder, cluster))[0] == "Your computer: app:1"


def test_the_newest_running_pods_are_shown_and_a_public_image_is_not_missing():
    pods = [pod(f"p{day}", creationTimestamp=f"2024-01-0{day}T00:00:00Z") for day in (5, 4, 3, 2, 1)]
    scene = scene_with(RegistrySceneBuilder(), *pods, pod(status={"phase": "Succeeded"}), pod(namespace="keda"))
    assert [box.text for box in box_named(scene, "Cluster").members] == [f"Pod p{day}: Ready, nginx" for day in "2345"]
    assert box_named(scene, "registry.internal").text == "registry.internal: no images"
    assert arrow_styles(scene) == {"push": "plain", "pull": "plain"}
