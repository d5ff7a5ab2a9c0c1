"""The goals that a frame may tick."""

import pytest

from k8scourse.widgets.frames import SOLVED, Marks, PlayedTest

MET = frozenset({"scaled", "online", SOLVED})


@pytest.mark.parametrize(
    ("need_page", "traffic", "ticked"),
    [
        ({"online"}, None, MET),
        ({"online"}, {"is_answered": True}, MET),
        ({"online"}, {"is_answered": False}, {"scaled"}),
        (set(), {"is_answered": False}, MET),
    ],
)
def test_an_outage_takes_back_only_what_depends_on_a_page(need_page, traffic, ticked):
    assert set(Marks(MET, frozenset(need_page)).beside(traffic)) == ticked


@pytest.mark.parametrize(
    ("failure", "is_premature", "verdict"),
    [("", False, "passed"), ("", True, ""), ("It is down.", False, "failed"), ("It is down.", True, "failed")],
)
def test_only_a_success_can_be_premature(failure, is_premature, verdict):
    assert PlayedTest(None, [], 0, failure, is_premature=is_premature).verdict == verdict
