"""`k8scourse task check` scores the answers in a notebook as data."""

import json
from pathlib import Path

import pytest

from k8scourse.authoring.notebook_runner import with_answers
from k8scourse.cli.main import main
from k8scourse.content.loader import find_task, load_solution
from k8scourse.course.assignments.exercise_notebook import notebook_name
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.model import Task

NAME = "annotations/configure-ingresses"


def solved(task: Task) -> dict:
    variant = task.variant("another-variant")
    return with_answers(task, variant, as_answers(task, load_solution(task).solution, variant))


def test_learners_check_their_own_copy(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.chdir(tmp_path)
    task = find_task(NAME)
    copy = tmp_path / "my.ipynb"
    copy.write_text(json.dumps(solved(task)))
    assert main(["task", "check", "my.ipynb"]) == 0
    assert capsys.readouterr().out.startswith(f"ok   my.ipynb\n    {task.id}: {task.points} of {task.points} points\n")
    copy.write_text((task.folder / notebook_name(task)).read_text())
    assert main(["task", "check", "my.ipynb"]) == 1
    assert capsys.readouterr().out.startswith("FAIL my.ipynb\n")
    assert sorted(path.name for path in tmp_path.iterdir()) == ["my.ipynb"], "a check is no attempt"


def test_no_cell_is_run(tmp_path: Path) -> None:
    notebook = solved(find_task(NAME))
    touch = f"open({str(tmp_path / 'ran')!r}, 'w')"
    sources = [touch, f"!touch {tmp_path}/ran", f"%exercise {{{touch}}}", "1 / 0"]
    notebook["cells"] += [{"cell_type": "code", "source": source} for source in sources]
    (tmp_path / "my.ipynb").write_text(json.dumps(notebook))
    assert main(["task", "check", str(tmp_path / "my.ipynb")]) == 0
    assert not (tmp_path / "ran").exists()


@pytest.mark.parametrize(
    ("sources", "expected"),
    [
        (["print(1)"], "has no %%answer cell"),
        (["%%answer a/b\nx"], 'there is no task "a/b"'),
        ([f"%%answer {NAME} other\nx"], 'answers the part "other"'),
        ([f"x = 1\n%%answer {NAME}\nx"], "must be the first line"),
        (["%handout {", f"%%answer {NAME}\nx"], "has a damaged %handout cell"),
        (None, "is not a notebook"),
    ],
)
def test_a_notebook_that_cannot_be_scored_exits_with_code_2(tmp_path: Path, sources, expected: str, capsys) -> None:
    cells = sources and [{"cell_type": "code", "source": source} for source in sources]
    (tmp_path / "x.ipynb").write_text(json.dumps({"cells": cells, "metadata": {}}))
    assert main(["task", "check", str(tmp_path / "x.ipynb")]) == 2
    assert expected in capsys.readouterr().err
