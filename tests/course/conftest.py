from __future__ import annotations

from pathlib import Path

import pytest

from k8scourse.course.loader import load_task
from k8scourse.course.tasks.model import Task
from tests.support.course.exercises import write_exercise


@pytest.fixture
def small(tmp_path: Path) -> Task:
    return load_task(write_exercise(tmp_path), strict=True)
