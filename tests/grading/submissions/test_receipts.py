"""The lists in hand-ins are kept for the review page."""

import pytest

from k8scourse.grading.submissions.receipts import load_hand_ins, save_hand_ins
from tests.support.grading.raw_scores import (
    A_DAY_LATE,
    ON_TIME,
    checked,
    handed_in,
)


def test_saved_hand_ins_are_loaded_unchanged(tmp_path) -> None:
    claim = checked(4, None, penalty=1, best=4, log="log", build="build")
    hand_ins = {"ada": [handed_in(claim, A_DAY_LATE, due=ON_TIME), handed_in(None)], "bob": []}
    save_hand_ins(tmp_path / "file", hand_ins)
    assert load_hand_ins(tmp_path / "file") == hand_ins


@pytest.mark.parametrize("text", ["", '{"ada": 1}', '{"ada": [[{}, []]]}'])
def test_a_damaged_file_has_no_hand_ins(tmp_path, text) -> None:
    (tmp_path / "file").write_text(text)
    assert load_hand_ins(tmp_path / "file") == {}
