"""The text report of a build."""

import pytest

from k8scourse.kube.images.builder.report import size_text
from tests.support.kube.building import build


@pytest.mark.parametrize(("size", "text"), [(0, "0B"), (999, "999B"), (5410, "5.41kB"), (126_595_440, "127MB")])
def test_sizes_have_three_digits(size: int, text: str):
    assert size_text(size) == text


def test_a_failure_points_at_its_lines():
    assert str(build("FROM scratch\nCOPY a \\\n  /x\nENV A=1", {})).splitlines()[1:] == [
        "Dockerfile:2",
        "--------------------",
        "   1 |     FROM scratch",
        "   2 | >>> COPY a \\",
        "   3 | >>>   /x",
        "   4 |     ENV A=1",
        "--------------------",
        str(build("FROM scratch\nCOPY a /x", {}).error).join(["ERROR: failed to solve: ", ""]),
    ]


def test_what_was_built_is_reported_in_a_line():
    assert repr(build("FROM scratch\nCOPY a /", {"a": "123"})) == "<Build without a name: 3B on scratch>"
    assert repr(build("FROM scratch\nUSER", {})).startswith("<Build failed: line 2: dockerfile parse error on line 2")


def test_warnings_and_what_is_not_simulated_stand_in_it():
    text = str(build("FROM toolbox:1\nRUN ./configure\nCMD run"))
    assert "(what it does is not simulated)" in text
    assert " - JSONArgsRecommended: " in text
