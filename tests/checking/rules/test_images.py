"""Each weakness of a built image, beside the nearest Dockerfile that does not have it."""

import pytest

from k8scourse.checking.rules.footprint import Harm
from k8scourse.checking.rules.images import weak_image
from tests.support.checking.answers import footprint_of, started

BASE = "FROM gcr.io/distroless/static-debian12:nonroot\nCOPY app /app\n"
FILES = {
    "app": "a short program",
    ".env": "A=1234",
    ".npmrc": "short",
    ".git/refs/main": "1a2b3c4d",
    "tls/site.key": "private",
    "notes": "set A=1234",
}
ROOT = ("the image runs as root", None)
SETUID = ("the image adds a setuid or setgid file", Harm.SECURITY)
CREDENTIAL = ("the image has a credential in an environment variable", Harm.SECURITY)
INJECTION = ("the image has a variable that lets other code into the process", Harm.SECURITY)
SHELL = ("the image contains a shell", None)
ENV_FILE = ("a layer of the image has the content of `.env`", Harm.SECURITY)


@pytest.mark.parametrize(
    ("lines", "expected"),
    [
        ("", []),
        ("USER 0:1000", [ROOT]),
        ("USER 1000:0", []),
        ("FROM scratch\nCOPY app /\nUSER root:root", [ROOT]),
        ("FROM scratch\nCOPY app /\nUSER app", []),
        ("FROM debian:bookworm-slim", [ROOT, SHELL]),
        ("COPY --chmod=775 app /tool", []),
        ("COPY --chmod=757 app /tool", [("the image adds a file that every user can change", None)]),
        ("COPY --chmod=4755 app /tool", [SETUID]),
        ("COPY --chmod=2755 app /tool", [SETUID]),
        ('ENV MODE=secret DB_PASSWORD=""', []),
        ("ENV MODE=live db_password=x", [CREDENTIAL]),
        ("ENV LD_PRELOAD=/app", [INJECTION]),
        ("ENV MODE=live NODE_OPTIONS=--inspect=9229", [INJECTION]),
        ("COPY tls /tls", [("a layer of the image has the content of `tls/site.key`", Harm.SECURITY)]),
        ("COPY notes /notes", [ENV_FILE]),
        ("COPY .env /settings\nCOPY app /settings", [ENV_FILE]),
        (f"COPY .env /settings\n{BASE}", []),
    ],
)
def test_the_final_stage_is_judged_with_all_its_layers(lines: str, expected: list[tuple[str, Harm | None]]) -> None:
    footprint = footprint_of(started(), "")
    assert footprint.after.build(BASE + lines, FILES).error is None
    assert [(violation.text, violation.harm) for violation in weak_image(footprint)] == expected


def test_only_the_last_build_counts() -> None:
    footprint = footprint_of(started(), "")
    footprint.after.build(f"{BASE}USER root", FILES)
    footprint.after.build(BASE, FILES)
    assert list(weak_image(footprint)) == []


@pytest.mark.parametrize(("copied", "expected"), [("tls/site.key", 1), ("data.bin", 0), ("app", 0)])
def test_a_private_file_without_a_text_is_recognized_by_its_size(copied: str, expected: int) -> None:
    footprint = footprint_of(started(), "")
    files = {"app": "123456789", "tls/site.key": {"size": 9}, "data.bin": {"size": 10}}
    assert footprint.after.build(f"{BASE}COPY {copied} /copy", files).error is None
    assert len(list(weak_image(footprint))) == expected


@pytest.mark.parametrize(("lines", "expected"), [("", []), ("ENV TOKEN=new", [CREDENTIAL])])
def test_a_variable_of_the_base_image_counts_only_with_a_new_value(lines: str, expected: list) -> None:
    footprint = footprint_of(started(), "")
    assert footprint.after.build(f"{BASE}ENV TOKEN=old", FILES, tag="base:1").error is None
    assert footprint.after.build(f"FROM base:1\n{lines}", FILES).error is None
    assert [(violation.text, violation.harm) for violation in weak_image(footprint)] == expected
