"""Container behavior for configured, cataloged and unknown images."""

from dataclasses import replace
from typing import Any

import pytest

from k8scourse.kube.images.behavior import behavior_of, image_of, process_of
from k8scourse.kube.images.catalog import CATALOG
from k8scourse.kube.images.reference import parse_image
from k8scourse.kube.shell.commands import ProcessExit

SECOND = 1_000_000_000
IMAGES: dict[str, Any] = {
    "app:1": {"entrypoint": ["/app"], "cmd": ["--serve"]},
    "app": {"exits": {"code": 2, "after": "3s"}},
    "*": {"pull": "fails"},
}


def test_a_tag_is_found_before_its_repository_and_before_the_star():
    assert image_of("app:1", IMAGES).entrypoint == ("/app",)
    assert image_of("app:2", IMAGES).ending == ProcessExit(2, 3 * SECOND)
    assert not image_of("nginx", IMAGES).pulls


@pytest.mark.parametrize("name", sorted(CATALOG))
def test_the_catalog_knows_images_under_every_spelling(name: str):
    whole = str(parse_image(name))
    assert image_of(whole, {}) == image_of(name, {})
    # The missing programs and the server's requirements and volumes depend on the tag.
    image = replace(image_of(name, {}), lacks=frozenset(), programs=frozenset(), server=CATALOG[name].server)
    assert replace(image, volumes=CATALOG[name].volumes) == CATALOG[name]


@pytest.mark.parametrize(
    ("fields", "argv"),
    [
        ({}, ["/app", "--serve"]),
        ({"command": ["a"]}, ["a"]),
        ({"args": ["b"]}, ["/app", "b"]),
        ({"command": ["a"], "args": ["b"]}, ["a", "b"]),
        ({"command": [], "args": []}, ["/app", "--serve"]),
    ],
)
def test_command_and_args_replace_entrypoint_and_cmd(fields: dict[str, Any], argv: list[str]):
    """containerd internal/cri/server/container_create_test.go TestContainerSpecCommand"""
    assert process_of({"image": "app:1", **fields}, image_of("app:1", IMAGES)) == argv


@pytest.mark.parametrize(
    ("container", "ending"),
    [
        ({"image": "busybox"}, ProcessExit(0)),
        ({"image": "busybox", "stdin": True}, None),
        ({"image": "busybox", "args": ["sleep", "5"]}, ProcessExit(0, 5 * SECOND)),
        ({"image": "hello-world"}, ProcessExit(0)),
        ({"image": "nginx"}, None),
        ({"image": "unknown"}, None),
        ({"image": "app:2", "command": ["sleep", "9"]}, ProcessExit(2, 3 * SECOND)),
    ],
)
def test_how_containers_end(container: dict[str, Any], ending: ProcessExit | None):
    images = {"app": IMAGES["app"]}
    assert behavior_of(container, images).ending == ending


def test_what_an_image_may_say():
    with pytest.raises(ValueError, match="unknown key 'exitz'"):
        image_of("x", {"x": {"exitz": 1}})
