"""A pytest plugin that runs the tests nearest to a change first, and skips the rest when the time is up.

`--selection` names a JSON file from run.py, with the `scores` of related_tests.py, the changed `tasks` and the
`seconds` that are available. A test that has a changed task as its parameter comes first. The tests for which no time
was left are listed in a file beside it.
"""

from __future__ import annotations

import json
import os
from collections import Counter
from pathlib import Path

import pytest

from tools.checks.related_tests import BROWSER

CASES_AT_ONCE = 5


class Selection:
    """Orders the tests by their score in relation to their cost."""

    def __init__(self, file: Path) -> None:
        settings = json.loads(file.read_bytes())
        self._scores: dict[str, float] = settings["scores"]
        self._tasks: list[str] = settings["tasks"]
        self._seconds: float = settings["seconds"]
        self._left_out = file.with_suffix(".left-out")
        self._waited = 0.0

    @pytest.hookimpl(trylast=True)
    def pytest_collection_modifyitems(self, items: list[pytest.Item]) -> None:
        priorities = {}
        earlier_cases: Counter[str] = Counter()
        for item in items:
            function = item.nodeid.partition("[")[0]
            score = self._scores.get(function) or self._scores.get(function.partition("::")[0], 0)
            if "site" in getattr(item, "fixturenames", ()):
                score /= 1.5  # It has to build the static site.
            elif item.get_closest_marker("long") and not function.startswith(BROWSER):
                score = 0
            elif item.get_closest_marker("slow"):
                # One slow test with a case for every task must not take all the time.
                score /= 1.25 + earlier_cases[function] // CASES_AT_ONCE / 4
                earlier_cases[function] += 1
            if score or self._has_changed_task(item):
                priorities[item] = (self._has_changed_task(item), score)
        items[:] = sorted(priorities, key=priorities.__getitem__, reverse=True)

    @pytest.hookimpl(tryfirst=True)
    def pytest_runtest_protocol(self, item: pytest.Item) -> bool | None:
        """Pass over the test if the time is up. Reporting thousands of skipped tests would take many seconds."""
        # With CPU time, a busy machine runs as many tests as an idle one.
        if max(sum(os.times()[:4]), self._waited) < self._seconds:
            return None
        with self._left_out.open("a", encoding="utf-8") as file:
            file.write(f"{item.nodeid}\n")
        return True

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        if report.nodeid.startswith((BROWSER, "notebooks/")):  # Other processes do their work.
            self._waited += report.duration

    def pytest_sessionfinish(self, session: pytest.Session) -> None:
        if session.exitstatus == pytest.ExitCode.NO_TESTS_COLLECTED:
            session.exitstatus = pytest.ExitCode.OK

    def _has_changed_task(self, item: pytest.Item) -> bool:
        return item.name.partition("[")[2].removesuffix("]") in self._tasks


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--selection", help="the file with the scores of the tests")


def pytest_configure(config: pytest.Config) -> None:
    config.pluginmanager.register(Selection(Path(config.getoption("selection"))))
