"""Which edits of a task affect earlier work."""

import pytest

from k8scourse.kube.machinery.fieldpath import set_path
from k8scourse.tasks.digests import requirements_digest, start_digest
from tests.support.small_tasks import goal, question, small_task


@pytest.mark.parametrize(
    ("paths", "value", "keeps_version", "keeps_start"),
    [
        ("title minutes task takeaway clock panels test_pods earlier_versions", "new", True, True),
        ("goals[0].goal goals[0].hints goals[0].causes goals[1].options.wrong.misconception", "new", True, True),
        ("type", "discovery", True, True),
        ("type", "exercise", False, True),
        (
            "rules wait goals[0].points goals[0].expect goals[1].question goals[1].options.wrong.text",
            "new",
            False,
            True,
        ),
        ("cluster addons given setup files opening starter", "new", False, False),
    ],
)
def test_rewording_keeps_both_digests_and_a_new_goal_keeps_the_start(paths, value, keeps_version, keeps_start):
    content = small_task(goal("a"), question("b")).raw
    for path in paths.split():
        edited = set_path(content, path, value)
        assert (requirements_digest(edited) == requirements_digest(content)) == keeps_version, path
        assert (start_digest(edited) == start_digest(content)) == keeps_start, path
