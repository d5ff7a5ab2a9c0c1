"""Uploads are recognized by their content."""

import pytest

from k8scourse.grading.submissions.file_types import file_type
from tests.support.grading.classes import write
from tests.support.grading.downloads import zipped

NOTEBOOK = b'{"nbformat": 4, "cells": []}'
HAND_IN = zipped({"assignments/homework/assignment.json": b"{}"})


@pytest.mark.parametrize(
    ("name", "content", "expected"),
    [
        ("HOMEWORK.ZIP", b"truncated", "archive"),
        ("homework", HAND_IN, "archive"),
        ("homework.ipynb", HAND_IN, "archive"),
        ("a.ipynb.txt", b"\xef\xbb\xbf" + NOTEBOOK, "notebook"),
        ("a.zip", NOTEBOOK, "notebook"),
        ("a.IPYNB", b"{", "notebook"),
        ("essay.docx", zipped({"word/document.xml": b""}), "other"),
        ("homework.assignment", zipped({"assignment.json": b"{}"}), "other"),
        ("labels.json", b'{"cells": []}', "other"),
        ("homework", HAND_IN[:40], "other"),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_the_content_decides_before_the_name(tmp_path, name: str, content: bytes, expected: str) -> None:
    assert file_type(write(tmp_path / name, content)) == expected


def test_work_with_another_ending_earns_its_points(course) -> None:
    archive = zipped({"a.ipynb": course.notebook("bob")})
    course.submit({"ada.ipynb.json": course.notebook("ada"), "HOMEWORK_BOB.HANDIN": archive})
    assert course.grade() == {"ada": "3", "bob": "3", "cyd": "0", "eve": "0"}
