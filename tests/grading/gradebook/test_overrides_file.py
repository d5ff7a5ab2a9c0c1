"""What an instructor decided by hand survives in the overrides file."""

from pathlib import Path

import pytest

from k8scourse.grading.gradebook.overrides_file import read_overrides, write_overrides
from k8scourse.grading.scores.final_grades import GradeOverride
from k8scourse.scenario.diagnostics import InvalidScenarioFileError


def test_every_field_is_read_as_it_was_written(tmp_path: Path) -> None:
    overrides = {
        ("007", "a"): GradeOverride(0, fingerprint="12e345", out_of=0),
        ("007", "b"): GradeOverride(10.25, extra_credit=True, deductions={"Why: # 1": 0.5, "no": 0}, out_of=10),
        ("n", "a"): GradeOverride(comment='Zoë said:\n- "yes"', withdrawn=("123", "abc")),
    }
    for content in (overrides, {}):
        write_overrides(tmp_path / "overrides.yaml", content)
        assert read_overrides(tmp_path / "overrides.yaml") == content


@pytest.mark.parametrize("fields", ["a", "b, points: -1", "b, point: 1", "b, deductions: {x: -1}"])
def test_a_repeated_negative_or_misspelled_entry_is_rejected_with_its_line(tmp_path: Path, fields: str) -> None:
    path = tmp_path / "overrides.yaml"
    entries = [f"- {{learner: ada, answer: x, exercise: {text}}}\n" for text in ("a", fields)]
    path.write_text("overrides:\n" + "".join(entries), "utf-8")
    with pytest.raises(InvalidScenarioFileError, match=r"overrides\.yaml:3"):
        read_overrides(path)


@pytest.mark.parametrize("text", ["🎉" * 102, "🎉" * 103, "🎉" * 200, "語" * 200, "a" * 1022, "a" * 1023], ids=len)
def test_a_long_reusable_comment_is_read_as_it_was_written(tmp_path: Path, text: str) -> None:
    overrides = {("ada", "a"): GradeOverride(1, comment=text, deductions={"Before": 1, text: 0.5, "After": 2})}
    write_overrides(tmp_path / "overrides.yaml", overrides)
    assert read_overrides(tmp_path / "overrides.yaml") == overrides
