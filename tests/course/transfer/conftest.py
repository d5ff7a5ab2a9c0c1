"""Two working folders, between which work is moved."""

import shutil
from pathlib import Path

import pytest

from k8scourse.course.launcher.lab import sync_work_folder


@pytest.fixture(scope="module")
def pristine(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("pristine")
    sync_work_folder(folder)
    return folder


@pytest.fixture
def home(pristine: Path, tmp_path: Path) -> Path:
    return shutil.copytree(pristine, tmp_path / "home")


@pytest.fixture
def binder(pristine: Path, tmp_path: Path) -> Path:
    return shutil.copytree(pristine, tmp_path / "binder")
