"""Which images have a shell."""

import pytest

from k8scourse import Cluster
from k8scourse.kube.images.builder.image_builder import as_image
from k8scourse.kube.images.starting import find_shell

DISTROLESS = "FROM gcr.io/distroless/python3-debian13"


@pytest.mark.parametrize(
    ("dockerfile", "has_shell"),
    [
        (DISTROLESS, False),
        (f"FROM python:3.13-slim\nRUN pip install --target /l flask\n{DISTROLESS}\nCOPY --from=0 /l /l", False),
        (f"{DISTROLESS}:debug", True),
        (f"{DISTROLESS}\nCOPY --from=busybox:1.37 /bin/busybox /tools/busybox", True),
        ("FROM python:3.13-slim\nRUN rm /bin/sh", True),
        ("FROM nginx:1.27", True),
    ],
)
def test_a_shell_is_found_under_any_of_its_names_and_at_any_path(dockerfile: str, has_shell: bool) -> None:
    assert (find_shell(as_image(Cluster().build(dockerfile))) is not None) == has_shell
