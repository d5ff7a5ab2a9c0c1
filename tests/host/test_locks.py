import errno
import itertools
import time
from pathlib import Path

import pytest

from k8scourse.course.working_folder.progress import Progress

SOLVED = {"solved": True}


def lock(patch: pytest.MonkeyPatch, method: str, tries: int) -> None:
    """Deny the first calls of a method of Path, as Windows does for a file that another program has open."""
    original = getattr(Path, method)
    calls = itertools.count()

    def denied_at_first(path: Path, *arguments: object) -> object:
        if next(calls) < tries:
            raise PermissionError(errno.EACCES, "Access is denied", str(path))
        return original(path, *arguments)

    patch.setattr(Path, method, denied_at_first)
    patch.setattr(time, "sleep", lambda _: None)


@pytest.fixture
def progress(tmp_path: Path) -> Progress:
    progress = Progress(tmp_path)
    progress.merge({"first": SOLVED})
    return progress


@pytest.mark.parametrize("method", ["read_bytes", "replace"])
def test_progress_is_recorded_after_a_brief_lock(
    progress: Progress, monkeypatch: pytest.MonkeyPatch, method: str
) -> None:
    lock(monkeypatch, method, tries=3)
    progress.merge({"second": SOLVED})
    assert progress.read() == {"first": SOLVED, "second": SOLVED}


@pytest.mark.parametrize("method", ["read_bytes", "replace"])
def test_a_file_that_stays_locked_is_named_and_kept(progress: Progress, method: str) -> None:
    with pytest.MonkeyPatch.context() as patch:
        lock(patch, method, tries=1000)
        with pytest.raises(PermissionError) as raised:
            progress.merge({"second": SOLVED})
    assert raised.value.filename == str(progress.path)
    assert progress.read() == {"first": SOLVED}
    assert list(progress.folder.iterdir()) == [progress.path]
