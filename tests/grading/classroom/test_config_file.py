"""course.yaml as editors save it, and as people mistype it."""

import pytest

from k8scourse.grading.classroom.course import load_course
from k8scourse.scenario.diagnostics import InvalidScenarioFileError


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_a_title_stays_as_it_was_typed(tmp_path, encoding: str) -> None:
    (tmp_path / "course.yaml").write_text("title: Kubernetes\u00a0! 入門\nroster: false\n", encoding, newline="\r\n")
    assert load_course(tmp_path).title == "Kubernetes\u00a0! 入門"


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("title: A\nlate:\n\tper_day: 10\n", ":3: .*spaces"),
        ("title:\u00a0A\nroster: false\n", ":1: .*no-break space"),
        ('title: "A\\eB"\nroster: false\n', ":1: title: must be one"),
    ],
)
def test_a_mistake_is_reported_with_its_line_and_remedy(tmp_path, text: str, expected: str) -> None:
    (tmp_path / "course.yaml").write_text(text, "utf-8")
    with pytest.raises(InvalidScenarioFileError, match=expected):
        load_course(tmp_path)
