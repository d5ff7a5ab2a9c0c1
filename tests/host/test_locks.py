import errno
import itertools
import subprocess
import sys
import time
from pathlib import Path

import pytest

from k8scourse.course.working_folder.progress import Progress
from k8scourse.host.locks import LockError, exclusive_lock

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


HOLD = """
import pathlib, sys
from k8scourse.host.locks import exclusive_lock
with exclusive_lock(pathlib.Path(sys.argv[1])):
    print(flush=True)
    input()
"""


def test_a_lock_excludes_another_process_until_its_holder_is_killed(tmp_path: Path) -> None:
    path = tmp_path / "new" / "lock"
    with subprocess.Popen([sys.executable, "-c", HOLD, path], stdin=subprocess.PIPE, stdout=subprocess.PIPE) as holder:
        holder.stdout.readline()
        with pytest.raises(LockError, match="new: another process"), exclusive_lock(path, timeout=0):
            pass
        holder.kill()
    with exclusive_lock(path, timeout=5):
        assert list(path.parent.iterdir()) == [path]
