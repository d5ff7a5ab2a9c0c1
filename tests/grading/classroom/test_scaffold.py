"""A new course folder."""

import os
import subprocess
from pathlib import Path

import pytest
import yaml

from k8scourse.grading.classroom import scaffold
from k8scourse.upgrades.course_folder import STAMP_FILE
from tests.support.folders import user_file


@pytest.mark.parametrize(("repository", "has_exercises"), [("clone", False), ("private", True)])
def test_git_sees_a_teachers_exercises_only_outside_the_clone(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, repository: str, has_exercises: bool
) -> None:
    monkeypatch.setattr(scaffold, "content_dir", (tmp_path / "clone").joinpath)
    scaffold.create_course(tmp_path / repository / "course")
    subprocess.run(["git", "init", "--quiet"], cwd=tmp_path / repository, check=True)
    added = subprocess.check_output(["git", "add", "--all", "--dry-run"], cwd=tmp_path / repository, text=True)
    assert ("exercise.yaml" in added) is has_exercises
    assert "secret.txt" not in added


def test_git_takes_the_sources_and_nothing_about_a_learner(tmp_path: Path) -> None:
    scaffold.create_course(tmp_path, "term")
    scaffold.add_chapter(tmp_path, "labs")
    user_file(tmp_path / "notebooks/labs/images/figure.png")
    sources = {path.relative_to(tmp_path).as_posix() for path in tmp_path.rglob("*") if path.is_file()}
    private = [
        *("overrides.yaml", "comments.yaml", "repairs.yaml", "grades.csv", "download.zip", "lab_ada.handin.zip"),
        *("lab_ada.handin/why.md", "Ada L_7_assignsubmission_file/web.yaml", "Ada L_7_assignsubmission_file_why.md"),
        *("lovelaceada_LATE_5_88_web.ipynb", "export/submission_12/web.yaml", "submitted/ada/lab/web.ipynb"),
        "ada+lab+2030-03-01/web.ipynb",
    ]
    for folder in ("", "moodle", "exercises", "exercises/labs", "exercises/labs/tasks", "notebooks", "notebooks/labs"):
        for name in private:
            user_file(tmp_path / folder / name)
    user_file(tmp_path / "week 1/ada/why.md")
    subprocess.run(["git", "init", "--quiet"], cwd=tmp_path, check=True)
    subprocess.run(["git", "add", "--all"], cwd=tmp_path, check=True)
    staged = subprocess.check_output(["git", "ls-files"], cwd=tmp_path, text=True).splitlines()
    assert set(staged) == sources - {"roster.csv", "secret.txt", STAMP_FILE}


@pytest.mark.skipif(os.name != "posix", reason="Windows has no such permissions")
def test_only_its_owner_can_open_a_new_course(tmp_path: Path) -> None:
    scaffold.create_course(tmp_path / "course")
    assert (tmp_path / "course").stat().st_mode & 0o777 == 0o700


@pytest.mark.parametrize("plan", [None, "week", "term"])
def test_deadlines_are_in_the_computers_time_zone(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, plan) -> None:
    monkeypatch.setattr(scaffold, "get_localzone_name", lambda: "America/Los_Angeles")
    scaffold.create_course(tmp_path / "course", plan)
    assert yaml.safe_load((tmp_path / "course/course.yaml").read_text())["time_zone"] == "America/Los_Angeles"
