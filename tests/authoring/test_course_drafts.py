"""A draft from each built-in solution grades that task's other answers as the task does, or the reason is recorded."""

from pathlib import Path

import pytest
import yaml

from k8scourse.authoring.draft import DraftError
from k8scourse.content.loader import exercise_ids, find_task, task_ids
from tests.support.authoring.course_drafts import can_be_drafted, drafted, graded_answers

pytestmark = pytest.mark.long

RECORDED = yaml.safe_load(Path(__file__).with_name("draft_disagreements.yaml").read_text("utf-8"))


@pytest.mark.parametrize("name", [*task_ids(), *exercise_ids()])
def test_a_draft_disagrees_with_a_built_in_task_only_where_that_is_explained(name: str, tmp_path: Path) -> None:
    task = find_task(name)
    explained = {answer for tasks in RECORDED.values() for answer in tasks.get(name, ())}
    if not can_be_drafted(task):
        assert not explained
        pytest.skip("the answer is not one script or manifest")
    try:
        draft = drafted(task, tmp_path)
    except DraftError as error:
        if explained or "changes nothing" not in str(error):
            raise
        pytest.skip("the solution leaves no object changed")
    disagreements = {graded.name: graded for graded in graded_answers(task, draft) if not graded.agrees}
    details = [f"{one.name}: {one.description}\n{one.result}" for one in disagreements.values()]
    assert disagreements.keys() == explained, "\n".join(details)
