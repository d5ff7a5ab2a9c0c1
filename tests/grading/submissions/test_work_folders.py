"""The working folders among a learner's files."""

import json
import shutil

import pytest

from k8scourse.upgrades.stamp import FORMAT
from k8scourse.upgrades.work import PROGRESS_PATH
from tests.support.course.transfer import zipped


@pytest.mark.slow
def test_a_hand_in_from_a_newer_release_is_pending_with_the_reason(course) -> None:
    def grade(version: int) -> str:
        stamp = PROGRESS_PATH, json.dumps({"format": version}).encode()
        course.submit({"ada/work.zip": zipped(("answers.ipynb", course.notebook("ada")), stamp)})
        shutil.rmtree("grades", ignore_errors=True)
        return course.grade()["ada"]

    course.hand_out()
    assert (grade(FORMAT), grade(FORMAT + 1)) == ("3", "")
    assert "was written by a newer release of k8scourse; update your installation" in course.attention
