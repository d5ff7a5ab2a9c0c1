"""The learner's own part of a debrief. The faults' part is tested with the pool."""

from k8scourse.course.help.debrief import own_commands
from tests.support.small_tasks import small_attempt


def test_the_debrief_lists_the_first_lines_of_the_last_twelve_different_commands(tmp_path):
    attempt = small_attempt(tmp_path)
    echoes = [f"echo {number}" for number in range(12)]
    attempt.run("\n".join([*echoes, echoes[-1], "course help", "cat <<EOF", "text", "EOF"]))
    assert own_commands(attempt.session) == [*echoes[1:], "cat <<EOF"]
