"""A pytest plugin that runs each scenario in a file as a test.

A conftest.py decides which files are collected and returns one of the collectors from pytest_collect_file.
"""

from collections.abc import Iterator
from typing import Any

import pytest

from k8scourse.errors import K8sCourseError
from k8scourse.scenario import report
from k8scourse.scenario.cluster_backend import ClusterBackend
from k8scourse.scenario.diagnostics import InvalidScenarioFileError
from k8scourse.scenario.loader import load_file
from k8scourse.scenario.model import Scenario, ScenarioFile
from k8scourse.scenario.outcome import ScenarioResult
from k8scourse.scenario.runner import run_scenario
from tests.support import conformance_keywords  # noqa: F401 (Importing it declares them.)

create_backend = ClusterBackend.from_config


class ScenarioFailedError(K8sCourseError):
    """A scenario's expectations were not met. The message is the failure report."""

    def __init__(self, outcome: ScenarioResult) -> None:
        super().__init__(report.outcome_text(outcome))


class _Item(pytest.Item):
    """A test whose failure is shown as text, without a traceback."""

    def repr_failure(self, excinfo: pytest.ExceptionInfo[BaseException], *args: Any, **kwargs: Any) -> Any:
        if isinstance(excinfo.value, ScenarioFailedError | InvalidScenarioFileError):
            return str(excinfo.value)
        return super().repr_failure(excinfo, *args, **kwargs)


class ScenarioItem(_Item):
    """A test that runs one scenario."""

    def __init__(self, *, scenario: Scenario, **kwargs: Any) -> None:
        super().__init__(**kwargs)
        self.scenario = scenario

    def runtest(self) -> None:
        outcome = run_scenario(self.scenario, create_backend)
        if outcome.verdict == "skip":
            pytest.skip(outcome.reason)
        if outcome.failures:
            raise ScenarioFailedError(outcome)

    def reportinfo(self) -> tuple[Any, int, str]:
        line = self.scenario.file.line(self.scenario.path)
        return self.path, line - 1, f"{self.scenario.area}: {self.scenario.id}"


class GrammarItem(_Item):
    """A test that validates a file against the schema without running it."""

    def runtest(self) -> None:
        load_file(str(self.path))

    def reportinfo(self) -> tuple[Any, int, str]:
        return self.path, 0, "the file matches the schema"


class ScenarioCollector(pytest.File):
    """A collector that yields one test per scenario. An invalid file is a collection error."""

    judged = False
    """Whether another test validates the file. Schema validation dominates collection time."""

    def collect(self) -> Iterator[ScenarioItem]:
        for scenario in self._load().scenarios:
            yield ScenarioItem.from_parent(self, name=scenario.id, scenario=scenario)

    def _load(self) -> ScenarioFile:
        try:
            return load_file(str(self.path), validated=self.judged)
        except InvalidScenarioFileError as error:
            raise self.CollectError(str(error)) from error


class GrammarCollector(pytest.File):
    """A collector that only validates a scenario file against the schema."""

    def collect(self) -> Iterator[GrammarItem]:
        yield GrammarItem.from_parent(self, name="grammar")
