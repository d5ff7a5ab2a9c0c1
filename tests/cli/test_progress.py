"""`k8scourse progress`."""

import json
from pathlib import Path

import pytest

from k8scourse.cli.main import main
from k8scourse.content.current_outline import course_outline
from k8scourse.content.loader import find_task
from k8scourse.course.working_folder.progress import Progress


def test_each_chapter_has_its_solved_tasks_and_what_comes_next(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    *solved, last = course_outline().chapters[0].task_ids
    solved.append("on-call/chapter-1")
    entries = {name: {"best": 1, "solved": True} for name in solved} | {last: {"best": 1, "solved": False}}
    path = Progress(tmp_path).path
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(json.dumps(entries), encoding="utf-8")
    assert main(["progress", str(tmp_path)]) == 0
    first, second, *_ = capsys.readouterr().out.splitlines()
    assert f"{len(solved)} of {len(solved) + 1}" in first
    assert first.endswith(find_task(last).title)
    assert " 0 of " in second
