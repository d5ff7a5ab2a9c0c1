"""The short form of an explanation."""

import pytest

from k8scourse.analysis.explain.explanation import Explanation, ExplanationStep


@pytest.mark.parametrize(("tone", "details"), [("bad", ["    b", "    c"]), ("good", [])])
def test_a_summary_has_the_latest_details_of_an_error_and_three_new_notes(tone, details) -> None:
    steps = tuple(ExplanationStep(0, "scheduler", "", tuple(lines)) for lines in ("x", "abcd", ""))
    summary = Explanation("pod", "a", tone, steps=steps, notes=tuple("a1234")).summary()
    assert summary.splitlines() == ["a", *details, "Note: 1", "Note: 2", "Note: 3"]
