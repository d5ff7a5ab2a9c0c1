"""Answers in plain files, through the command line."""

from types import SimpleNamespace

import pytest

from k8scourse.grading.submissions.plain_files import answered_part
from k8scourse.tasks.model import AnswerPart
from tests.support.grading.downloads import LAYOUTS, download, zipped

EXERCISES = [
    SimpleNamespace(id="a/web", parts=[AnswerPart("", "manifest")]),
    SimpleNamespace(id="a/web-app", parts=[AnswerPart("image", "dockerfile"), AnswerPart("run", "shell")]),
    SimpleNamespace(id="a/pair", parts=[AnswerPart("left", "manifest"), AnswerPart("right", "manifest")]),
]


@pytest.mark.parametrize(
    ("file", "expected"),
    [
        ("ada/Web.YML", ("a/web", "")),
        ("lovelaceada_1_2_web-1.yaml", ("a/web", "")),
        ("lovelaceada_1_2_web (1)-2.yaml", ("a/web", "")),
        ("lovelaceada_1_2_web-0b9c4a1e-77d2-4c0f-9e55-123456789012.yaml", ("a/web", "")),
        ("ada/repo/web/service.yaml", None),
        ("ada/old_web.yaml", None),
        ("ada/Dockerfile", None),
        ("ada/web-app.Dockerfile", ("a/web-app", "image")),
        ("ada/web-app.sh", ("a/web-app", "run")),
        ("ada/pair-left.yaml", ("a/pair", "left")),
        ("ada/pair.yaml", None),
        ("ada/web.sh", None),
        ("ada/my-web.yaml", None),
    ],
)
def test_name_and_type_select_one_part(file, expected) -> None:
    match = answered_part(file.rpartition("/")[2], EXERCISES)
    assert (match and (match[0].id, match[1])) == expected


@pytest.mark.slow
@pytest.mark.parametrize("layout", LAYOUTS)
def test_a_manifest_earns_the_points_of_a_notebook_in_every_layout(course, layout) -> None:
    files = {
        "ada": {"place.yaml": course.manifest("ada").replace("\n", "\r\n").encode("utf-16")},
        "bob": {"place.yml": course.manifest("bob", 1).encode("utf-8-sig")},
        "cyd": {"repo.zip": zipped({"repo/k8s/place.yaml": course.manifest("cyd").encode(), "repo/.git/HEAD": b""})},
        "eve": {"pod.yaml": course.manifest("eve").encode()},
    }
    course.submit(download(layout, files), as_zip=True)
    assert course.grade() == {"ada": "3", "bob": "1", "cyd": "3", "eve": ""}


def test_an_answer_that_loses_points_beside_an_unread_file_is_pending(course) -> None:
    text = f"# Apply labels.json first.\n{course.manifest('ada', 1)}"
    course.submit({"ada/place.yaml": text.encode(), "ada/labels.json": b"{}"})
    assert course.grade()["ada"] == ""
