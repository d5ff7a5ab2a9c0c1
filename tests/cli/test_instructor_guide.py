"""The commands of the guide for instructors, run in the order in which it gives them."""

import os
import re
import shlex
import subprocess
import sys
from datetime import UTC, datetime
from pathlib import Path

import pytest
import yaml

from k8scourse.cli import grade, review
from k8scourse.cli.main import main
from k8scourse.course.transfer.hand_in import hand_in
from k8scourse.grading.gradebook import history
from tests.support.documents import ROOT, fences
from tests.support.grading.downloads import Course, open_attempt, opened
from tests.support.grading.in_process import HereWorkers

GUIDE = "".join((ROOT / f"docs/{name}.md").read_text("utf-8") for name in ("for-instructors", "grading-reference"))


def submit_homework() -> None:
    """Do what Ada does with the present file."""
    work = Path("../ada")
    folder = opened("ada", work)
    for answer in folder.glob("*.md"):
        answer.write_text("A node can fail.")
    open_attempt(work, "deployments/scale-out").run("kubectl get pods")
    submission = hand_in(work, "homework")
    Path("submissions/homework").mkdir(parents=True, exist_ok=True)
    Path("submissions/homework", submission.file_name).write_bytes(submission.archive)


def add_written_question(example: str) -> None:
    settings = yaml.safe_load(Path("course.yaml").read_text())
    settings["assignments"]["homework"] |= yaml.safe_load(example)["assignments"]["homework"]
    Path("course.yaml").write_text(yaml.safe_dump(settings))
    run("course assign homework")
    run("course grade homework")


def run(command: str) -> None:
    assert main(shlex.split(command)) == 0, command
    if command == "course assign homework":
        submit_homework()


@pytest.mark.parametrize(
    "check",
    [
        pytest.param("course check --variants 1", marks=pytest.mark.slow),
        pytest.param("course check", marks=pytest.mark.long),
    ],
)
def test_every_command_of_the_guide_succeeds(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, check: str) -> None:
    opened_on = []

    async def close_at_once(server, _args) -> None:
        opened_on.append(server.site.current)

    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(grade, "WorkerPool", HereWorkers)
    monkeypatch.setattr(review, "_wait_for_interrupt", close_at_once)
    for language, block in re.findall(r"^```(\w+)\n(.*?)^```$", GUIDE, re.MULTILINE | re.DOTALL):
        if language == "yaml" and "written:" in block:
            add_written_question(block)
        for line in block.splitlines() if language == "sh" else ():
            program, _, command = line.partition(" ")
            if program == "cd":
                monkeypatch.chdir(command)
            elif program == "k8scourse":
                run(check if command == "course check" else command)
                if command == "course assign homework":
                    run("course review")
    assert set(opened_on) == {"homework"}
    monkeypatch.setattr(history, "clock", lambda: datetime(2031, 1, 1, tzinfo=UTC))  # Comments wait for Ada's deadline.
    run("course grade homework")
    assert "−0.5: Confuses Pods with nodes." in Path("grades/homework/reports/ada.html").read_text("utf-8")


@pytest.mark.slow
def test_a_name_that_the_output_cannot_encode_does_not_end_a_command(tmp_path: Path, monkeypatch) -> None:
    monkeypatch.chdir(tmp_path)
    course = Course()
    Path("roster.csv").write_text("learner,name\n李四,Łucja\n", "utf-8")
    course.submit({})
    course.write_settings()
    command = [sys.executable, "-m", "k8scourse", "course", "grade", "homework", "--jobs", "1"]
    done = subprocess.run(command, env={**os.environ, "PYTHONIOENCODING": "ascii"}, capture_output=True, check=True)
    assert b"\\u674e" in done.stdout


@pytest.mark.slow
def test_the_homework_in_the_guide_has_its_real_output(tmp_path: Path, monkeypatch, capsys) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(grade, "WorkerPool", HereWorkers)
    command, *shown = fences(GUIDE, "console")[0].splitlines()
    run("course init demo --demo")
    run(command.removeprefix("$ k8scourse ") + " --jobs 1")
    assert set(shown) - set(capsys.readouterr().out.splitlines()) == {"..."}
