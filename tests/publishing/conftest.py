from pathlib import Path

import pytest

from tests.support.own_course import create_own_course


@pytest.fixture
def course(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """A teacher's course in the current folder."""
    folder = create_own_course(tmp_path / "course")
    monkeypatch.chdir(folder)
    return folder
