"""What the instructions make of an image's configuration.

Source: moby/buildkit frontend/dockerfile/dockerfile2llb/convert.go; Dockerfile reference
"""

import pytest

from tests.support.kube.building import build

BASE = {"b:1": {"entrypoint": ["x"], "cmd": ["c"], "files": {}, "user": "5", "workdir": "/w"}}


@pytest.mark.parametrize(
    ("instructions", "argv"),
    [
        ("", ["x", "c"]),
        ('CMD ["d"]', ["x", "d"]),
        ('ENTRYPOINT ["/e"]', ["/e"]),
        ('ENTRYPOINT ["/e"]\nCMD ["d"]', ["/e", "d"]),
        ('CMD ["d"]\nENTRYPOINT ["/e"]', ["/e", "d"]),
        ("ENTRYPOINT []", ["c"][:0]),
        ('ENTRYPOINT []\nCMD ["d"]', ["d"]),
        ("ENTRYPOINT run me", ["/bin/sh", "-c", "run me"]),
        ("CMD ['d']", ["x", "/bin/sh", "-c", "['d']"]),
        ('SHELL ["bash", "-c"]\nCMD echo $HOME', ["x", "bash", "-c", "echo $HOME"]),
        ('CMD ["a"]\nCMD ["b"]', ["x", "b"]),
        ('ENV A=1\nCMD ["$A"]', ["x", "$A"]),
    ],
)
def test_the_process_that_an_image_starts(instructions: str, argv: list[str]):
    assert list(build(f"FROM b:1\n{instructions}", images=BASE).config.argv) == argv


def test_what_is_inherited_and_what_is_added():
    found = build(
        """
        FROM b:1
        WORKDIR x
        ENV A=1 B="two words" C=a\\ b
        LABEL a=b "c d"="e f"
        EXPOSE 8080 9090/udp 7000-7002
        VOLUME /data /logs
        VOLUME ["/more"]
        STOPSIGNAL 9
        HEALTHCHECK --interval=5s --retries=3 CMD curl localhost
        """,
        images=BASE,
    ).config
    assert (found.user, found.workdir, found.stop_signal) == ("5", "/w/x", "9")
    assert (found.env["B"], found.env["C"]) == ("two words", "a b")
    assert found.labels == {"a": "b", "c d": "e f"}
    assert sorted(found.exposed) == ["7000/tcp", "7001/tcp", "7002/tcp", "8080/tcp", "9090/udp"]
    assert sorted(found.volumes) == ["/data", "/logs", "/more"]
    assert found.healthcheck is not None
    assert found.healthcheck.test == ("CMD-SHELL", "curl localhost")
    assert (found.healthcheck.interval, found.healthcheck.retries) == (5_000_000_000, 3)


def test_values_are_those_from_before_the_instruction():
    env = build("FROM scratch\nENV abc=hello\nENV abc=bye def=$abc\nENV ghi=$abc").config.env
    assert (env["def"], env["ghi"]) == ("hello", "bye")


def test_a_path_is_always_set():
    assert build("FROM scratch").config.env["PATH"].startswith("/usr/local/sbin:")


@pytest.mark.parametrize(
    ("port", "becomes"),
    [("80", ["80/tcp"]), ("80/TCP", ["80/tcp"]), ("127.0.0.1:80:8080", ["8080/tcp"]), ("[::1]:1:2/sctp", ["2/sctp"])],
)
def test_ports_are_read_as_docker_does(port: str, becomes: list[str]):
    assert sorted(build(f"FROM scratch\nEXPOSE {port}").config.exposed) == becomes
