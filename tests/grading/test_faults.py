"""Grading resumes after machine failures and produces the same grades."""

import os
import resource
import signal
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path

import pytest

from k8scourse.grading.execution.grade_log import FILE
from tests.support.grading.classes import PLACE_ID, answer, notebook, place, pod, write
from tests.support.grading.workshop import OUT, write_workshop


@pytest.fixture
def submissions(tmp_path, root) -> Path:
    """Twelve learners, half of them with a right answer."""
    app = place(root).variant("self-study").values["app"]
    for number in range(12):
        text = pod(app) if number % 2 else pod(app, selector="")
        write(tmp_path / "s" / f"l{number:02}.ipynb", notebook(answer(PLACE_ID, f"{text}# {number}\n")))
    return tmp_path / "s"


def digest(printed: str) -> str:
    return next(line for line in printed.splitlines() if "digest" in line)


@contextmanager
def small_disk(size: int) -> Iterator[None]:
    """Files cannot grow beyond *size*, as on a disk that is full."""
    before = resource.getrlimit(resource.RLIMIT_FSIZE)
    resource.setrlimit(resource.RLIMIT_FSIZE, (size, before[1]))
    try:
        yield
    finally:
        resource.setrlimit(resource.RLIMIT_FSIZE, before)


@pytest.mark.slow
def test_a_full_disk_stops_the_run_and_costs_nothing_that_was_done(tmp_path, submissions, grade) -> None:
    grade = partial(grade, submissions, exercises=[PLACE_ID], gradebook="sqlite://")
    expected = digest(grade(folder=tmp_path / "clean"))
    sizes = []
    for size in (3_000, 9_000):
        with small_disk(size), pytest.raises(OSError, match="File too large"):
            grade()
        sizes.append((tmp_path / OUT / FILE).stat().st_size)
    assert sizes[0] <= 3_000 < sizes[1], "the second run goes on where the first one ended"
    assert digest(grade()) == expected
    assert not list((tmp_path / OUT).rglob("*.part"))


@pytest.mark.slow
def test_a_run_that_is_killed_goes_on_with_the_same_digest(tmp_path, submissions, root, grade) -> None:
    write_workshop(tmp_path, root, submissions)
    out = tmp_path / OUT
    run = [sys.executable, "-m", "k8scourse", "course", "grade", "lab", "-C", str(tmp_path), "--jobs", "1"]
    root_of_tests = Path(__file__).parents[2]
    process = subprocess.Popen(run, stdout=subprocess.DEVNULL, start_new_session=True, cwd=root_of_tests)
    end = time.monotonic() + 100
    while time.monotonic() < end and process.poll() is None:
        if (out / FILE).is_file() and (out / FILE).stat().st_size:
            break
        time.sleep(0.01)
    os.killpg(process.pid, signal.SIGKILL)
    process.wait()
    assert (out / FILE).stat().st_size
    assert digest(grade(submissions)) == digest(grade(submissions, folder=tmp_path / "clean"))


def test_nothing_is_written_beside_the_submissions(tmp_path, submissions, grade) -> None:
    before = {path: path.stat().st_mtime_ns for path in [submissions, *submissions.rglob("*")]}
    grade(submissions)
    assert {path: path.stat().st_mtime_ns for path in [submissions, *submissions.rglob("*")]} == before


def test_a_read_only_folder_is_reported(tmp_path, submissions, grade) -> None:
    (tmp_path / "grades").symlink_to("/proc")
    with pytest.raises(OSError) as caught:
        grade(submissions)
    assert caught.value.filename == str(tmp_path / OUT)
