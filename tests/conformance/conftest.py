"""Runs the scenarios of this folder; those under upcoming/ belong to areas that are not simulated yet."""

from pathlib import Path

import pytest

from tests.support.scenario_plugin import GrammarCollector, ScenarioCollector


class Judged(ScenarioCollector):
    """A file that tests/scenario/test_loader.py holds against the grammar: once, and not in each process."""

    judged = True


def pytest_collect_file(file_path: Path, parent: pytest.Collector) -> pytest.File | None:
    if file_path.suffix != ".yaml":
        return None
    if file_path.parent.name == "upcoming":
        return GrammarCollector.from_parent(parent, path=file_path)
    return Judged.from_parent(parent, path=file_path)
