"""`make check` finds the tests of a change, also where no test mirrors the changed file."""

from fnmatch import filter as matching
from pathlib import Path

import pytest

from tools import ROOT
from tools.checks.related_tests import TESTED_BY, Suite

FILES = {
    "k8scourse/grades/late.py": "RULES = read('penalties.yaml')",
    "k8scourse/grades/penalties.yaml": "daily: 10",
    "k8scourse/reports/total.py": "from k8scourse.grades import (\n    late,\n)",
    "k8scourse/reports/chart.py": "",
    "tests/classes.py": "import k8scourse.reports.total",
    "tests/test_term.py": "from tests.classes import small",
    "tests/reports/test_chart.py": "",
    "tests/conformance/taints.yaml": "tolerationSeconds: 30",
    "tests/browser/test_workbench.py": "def test_one():\n    click('Apply')\n\ndef test_two():\n    click('Undo')\n",
}


@pytest.fixture
def suite(tmp_path: Path) -> Suite:
    for name, text in FILES.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text, encoding="utf-8")
    return Suite(tmp_path)


@pytest.mark.parametrize(
    ("changed", "diff", "nearest"),
    [
        ("k8scourse/reports/chart.py", "", "tests/reports/test_chart.py"),
        ("k8scourse/grades/late.py", "", "tests/test_term.py"),
        ("k8scourse/grades/penalties.yaml", "", "tests/test_term.py"),
        ("k8scourse/kube/nodes/deleted.py", "-spec['tolerationSeconds']", "tests/conformance/taints.yaml"),
        ("tests/classes.py", "", "tests/test_term.py"),
        ("tests/reports/test_chart.py", "", "tests/reports/test_chart.py"),
        ("js/src/workbench/task.js", "+button('Undo')", "tests/browser/test_workbench.py::test_two"),
    ],
)
def test_the_test_of_a_change_has_the_highest_score(suite: Suite, changed: str, diff: str, nearest: str) -> None:
    assert [test for test, score in suite.near(changed, diff).items() if score == 1] == [nearest]


def test_each_changed_file_keeps_its_nearest_test(suite: Suite) -> None:
    scores = suite.near_any({"k8scourse/reports/chart.py": "", "k8scourse/grades/late.py": ""})
    assert scores["tests/reports/test_chart.py"] == scores["tests/test_term.py"] == 1


@pytest.mark.slow
def test_every_listed_pattern_matches_a_test_of_this_repository() -> None:
    tests = [test.removeprefix("tests/") for test in Suite(ROOT).tests]
    patterns = " ".join(TESTED_BY.values()).split()
    assert [pattern for pattern in patterns if not matching(tests, pattern)] == []
