"""Import from nbgrader folders, and export of feedback to its exchange."""

import csv
import hashlib
import os
from pathlib import Path

import pytest

from k8scourse.grading.lms.nbgrader import check_release, release
from k8scourse.grading.submissions.collection import collect
from k8scourse.host.output import OutputConflictError
from tests.support.grading.classes import notebook, place, solved, write
from tests.support.grading.downloads import download
from tests.support.grading.workshop import OUT

MONDAY, TUESDAY = "2026-11-02 08:30:00.123456 UTC", "2026-11-03 08:30:00.000000 UTC"


@pytest.fixture
def exchange(tmp_path, root):
    """A course in nbgrader's exchange: Ada handed in twice, the second time something worse."""
    exercise, course = place(root), tmp_path / "exchange" / "course101"
    for time, good in ((MONDAY, True), (TUESDAY, False)):
        folder = course / "inbound" / f"ada+ps1+{time}+Zm9v"
        write(folder / "place.ipynb", solved(exercise, place=good))
        write(folder / "timestamp.txt", time.encode())
        write(folder / "submission_secret.txt", f"secret of {time}".encode())
    return course


@pytest.mark.parametrize(("attempts", "earned"), [("last", 1.0), ("best", 3.0)])
def test_the_policy_selects_which_attempt_counts(tmp_path, exchange, grade, attempts: str, earned: float) -> None:
    for _ in range(2):
        grade(exchange, "--exchange", exchange, exercises=["demo/place"], attempts=attempts)
    (row,) = csv.DictReader((tmp_path / OUT / "final-grades.csv").read_text("utf-8-sig").splitlines())
    assert float(row["earned"]) == earned
    for time in (MONDAY, TUESDAY):
        name = hashlib.md5(f"secret of {time}place".encode()).hexdigest()
        assert "Put the pod on its node" in (exchange / "feedback" / f"{name}.html").read_text("utf-8")


def test_what_a_course_has_collected_comes_with_its_times(tmp_path) -> None:
    write(tmp_path / "course/submitted/ada/ps1/place.ipynb", notebook())
    write(tmp_path / "course/submitted/ada/ps1/timestamp.txt", MONDAY.encode())
    (found,) = collect(tmp_path / "course", tmp_path / "out")
    assert (found.learner, [arrival.at for arrival in found.arrivals.values()]) == ("ada", ["2026-11-02T08:30:00Z"])


@pytest.mark.parametrize("ours", ["homework", "k8s-week1"])
@pytest.mark.parametrize("layout", ["exchange", "nbgrader"])
def test_the_other_assignments_of_the_course_are_neither_graded_nor_given_feedback(course, layout, ours) -> None:
    work = download(layout, {"ada": {"a.ipynb": course.notebook("ada", 1), "submission_secret.txt": b"ours"}})
    python = download(layout, {name: {"a.ipynb": b"{}", "submission_secret.txt": b"other"} for name in ("ada", "bob")})
    members = {name.replace("homework", ours): content for name, content in work.items()}
    course.submit(members | {name.replace("homework", "python-ps1"): content for name, content in python.items()})
    assert course.grade("--exchange", "lms") == {"ada": "1", "bob": "0", "cyd": "0", "eve": "0"}
    assert [page.stem for page in Path("lms/feedback").iterdir()] == [hashlib.md5(b"oursa").hexdigest()]


def test_an_exchange_without_the_assignment_is_refused(course) -> None:
    course.submit({f"inbound/ada+python-ps1+{MONDAY}+x/a.ipynb": b"{}"})
    assert "no submission of homework, only of python-ps1" in course.run("course", "grade", "homework", code=2)


def test_a_learner_without_a_notebook_is_named_because_nbgrader_fetches_nothing_for_them(course) -> None:
    course.submit(download("exchange", {"ada": {"place.yaml": b"", "submission_secret.txt": b"secret"}}))
    course.grade("--exchange", "lms")
    assert "no notebook came from `nbgrader submit` (send it from reports/): ada" in course.attention


@pytest.mark.skipif(os.name == "nt", reason="nbgrader's exchange needs POSIX permissions")
@pytest.mark.parametrize(("before", "after"), [(None, 0o711), (0o755, 0o711), (0o2771, 0o2771)])
def test_learners_can_open_their_page_but_not_list_the_others(tmp_path, before, after) -> None:
    folder = tmp_path / "feedback"
    if before:
        folder.mkdir()
        folder.chmod(before)
    write(tmp_path / "bob/submission_secret.txt", b"secret")
    release(tmp_path, [(tmp_path / "bob/place.ipynb", "For Bob")])
    assert [path.stat().st_mode & 0o7777 for path in (folder, *folder.iterdir())] == [after, 0o644]


def test_feedback_needs_a_secret_and_does_not_replace_that_of_another_program(tmp_path) -> None:
    notebooks = [tmp_path / "ada/place.ipynb", tmp_path / "bob/place.ipynb"]
    write(tmp_path / "bob/submission_secret.txt", b"secret")
    check_release(tmp_path, notebooks)
    release(tmp_path, [(path, f"For {path.parent.name}") for path in notebooks])
    assert [path.read_text() for path in (tmp_path / "feedback").iterdir()] == ["For bob"]
    with pytest.raises(OutputConflictError):
        check_release(tmp_path, notebooks)
