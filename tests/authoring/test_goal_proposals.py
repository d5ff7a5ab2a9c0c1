"""Drafted exercises on many topics, graded with answers that differ from the solution in notation or in effect."""

from pathlib import Path
from typing import Any

import pytest
import yaml

from k8scourse.authoring.draft import draft_task
from k8scourse.authoring.validation import blocking_errors
from k8scourse.checking.objects import manifest_objects
from k8scourse.content.loader import load_solution, load_task
from tests.support.checking.exercises import grade

pytestmark = pytest.mark.slow

LABS = yaml.safe_load(Path(__file__).with_name("labs.yaml").read_text("utf-8"))


@pytest.mark.parametrize("lab", LABS.values(), ids=list(LABS))
def test_a_draft_can_be_assigned_and_tells_right_answers_from_wrong_ones(lab: dict[str, Any], tmp_path: Path) -> None:
    solution = lab.get("script") or lab["manifest"]
    start = manifest_objects(lab.get("start", ""))
    draft = draft_task("lab", start, solution, is_script="script" in lab, addons=lab.get("addons", ()))
    folder = tmp_path / "own" / "lab"
    folder.mkdir(parents=True)
    (folder / "exercise.yaml").write_text(draft.text.replace("TODO", "Do it"), "utf-8")
    (folder / "checks.py").write_text(draft.checks, "utf-8")
    task = load_task(folder, strict=True)
    errors = blocking_errors(task, load_solution(task))
    for edits in (*lab["right"], *lab["wrong"], *lab.get("broken", ())):
        answer = solution
        for old, new in edits.items():
            assert old in answer
            answer = answer.replace(old, new)
        result = grade(task, answer)
        is_overpaid = edits in lab.get("broken", ()) and 2 * result.earned > task.points
        # A wrong answer may wait for the instructor, but must not get its points without them.
        is_misjudged = not result.complete if edits in lab["right"] else result.is_accepted
        if result.problem or is_misjudged or is_overpaid:
            errors.append(f"{edits}\n{result}")
    assert not errors, "\n".join(errors)
