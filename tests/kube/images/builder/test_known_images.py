"""The catalog of base images.

Source: GoogleContainerTools/distroless (config.bzl, testdata)
"""

import pytest

from k8scourse.kube.images.builder.known_images import known_image
from k8scourse.kube.shell.tree import find
from tests.support.kube.building import failure

DISTROLESS = "gcr.io/distroless/"


@pytest.mark.parametrize(
    ("name", "there", "missing"),
    [
        (
            "static-debian13",
            "/etc/mime.types /tmp /home/nonroot /etc/os-release",
            "/bin/sh /busybox /usr/lib/x86_64-linux-gnu /opt /mnt /srv",
        ),
        ("base-debian13:debug", "/busybox/sh /busybox/wget /lib64/ld-linux-x86-64.so.2", "/bin/sh"),
        ("nodejs24-debian13", "/nodejs/bin/node", "/nodejs/bin/npm /nodejs/lib /nodejs/include"),
        ("java21-debian13", "/usr/bin/java", "/usr/lib/jvm/temurin-21-jre-amd64/bin/javac"),
        ("java21-debian13:debug", "/usr/lib/jvm/temurin-21-jdk-amd64/bin/javac /busybox/sh", "/bin/sh"),
        ("java-base-debian13", "/etc/ssl/certs/java/cacerts", "/usr/lib/jvm"),
        ("python3-debian13", "/usr/bin/python /usr/bin/python3", "/usr/bin/pip"),
    ],
)
def test_what_lies_in_distroless_images(name: str, there: str, missing: str):
    image = known_image(DISTROLESS + (name if ":" in name else f"{name}:latest"))
    assert image is not None
    assert all(find(image.root, path) for path in there.split())
    assert not any(find(image.root, path) for path in missing.split())


@pytest.mark.parametrize(
    ("tag", "user", "workdir"),
    [("latest", "0", "/"), ("nonroot", "65532", "/home/nonroot"), ("debug-nonroot", "65532", "/home/nonroot")],
)
def test_tags_say_who_runs(tag: str, user: str, workdir: str):
    image = known_image(f"{DISTROLESS}static-debian13:{tag}")
    assert image is not None
    assert (image.config.user, image.config.workdir) == (user, workdir)


def test_the_debug_image_starts_its_shell_but_languages_keep_their_entrypoint():
    plain, node = (known_image(f"{DISTROLESS}{name}-debian13:debug") for name in ("cc", "nodejs24"))
    assert plain is not None and node is not None
    assert (plain.config.entrypoint, node.config.entrypoint) == (("/busybox/sh",), ("/nodejs/bin/node",))
    assert plain.config.env["PATH"].endswith(":/busybox")


@pytest.mark.parametrize(
    ("name", "count"), [("static", 6), ("base-nossl", 7), ("base", 10), ("cc", 14), ("python3", 38)]
)
def test_what_a_scanner_counts(name: str, count: int):
    image = known_image(f"{DISTROLESS}{name}-debian13:latest")
    assert image is not None
    assert len(image.packages) == count


def test_a_name_that_distroless_never_had_cannot_be_pulled():
    from tests.support.kube.building import build

    assert "not found" in failure(build(f"FROM {DISTROLESS}ruby"))[1]
    assert build(f"FROM {DISTROLESS}nodejs:14").base.note


def test_official_images_know_what_they_lack():
    slim, alpine = known_image("docker.io/library/node:24-slim"), known_image("docker.io/library/node:24-alpine")
    assert slim is not None and alpine is not None
    assert "curl" in slim.lacks and "bash" not in slim.lacks
    assert "bash" in alpine.lacks and "npm" not in alpine.lacks and "wget" not in alpine.lacks
