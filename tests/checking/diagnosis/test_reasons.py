"""What a report may say about a failed goal."""

import pytest

from k8scourse.checking.checker import check_answer
from k8scourse.content.loader import find_task
from k8scourse.tasks.variants import SELF_STUDY


@pytest.mark.parametrize(("port", "is_told"), [(9000, True), (80, False)])
def test_the_cause_is_told_for_the_right_number_in_the_wrong_field_but_not_for_the_planted_fault(
    port: int, is_told: bool
) -> None:
    task = find_task("concepts/ready-but-refused")
    answer = f"kubectl patch service web --type=merge -p 'spec: {{ports: [{{port: {port}, targetPort: 8080}}]}}'"
    [goal] = check_answer(task, task.variant(SELF_STUDY), {"": answer}, explains=True).goals
    assert goal.verdict == "failed"
    assert ("9000" in str(goal.diagnosis)) == is_told
