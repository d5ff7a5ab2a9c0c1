"""The exercise magics in an IPython shell, including their usage errors."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from IPython.core.interactiveshell import InteractiveShell

from k8scourse import load_ipython_extension
from k8scourse.checking.result import TaskResult
from k8scourse.course import Attempt
from k8scourse.course.working_folder.progress import Progress

NAME = "taints/taint-effects"
TWO = "garbage-collection/rename-a-deployment"


@pytest.fixture
def shell(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[InteractiveShell]:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("IPYTHONDIR", str(tmp_path / "ipython"))
    made = InteractiveShell()
    load_ipython_extension(made)
    yield made
    if made.history_manager is not None:
        made.history_manager.end_session()


def run(shell: InteractiveShell, cell: str) -> Any:
    outcome = shell.run_cell(cell)
    outcome.raise_error()
    return outcome.result


def open_in_extension(shell: Any) -> None:
    shell.magics_manager.registry["WorkbenchMagics"].service.perform("open", {"client": "lab", "notebook": "a.ipynb"})


def test_an_answer_shows_its_feedback_and_counts(shell: InteractiveShell, tmp_path: Path) -> None:
    answer = "pod-a: stays\npod-b: stays\npod-c: later\npod-d: immediately\npod-e: stays\n"
    result = run(shell, f"%%answer {NAME}\n{answer}")
    assert isinstance(result, TaskResult) and result.complete
    assert Progress(tmp_path).read()[NAME]["best"] == result.points
    assert Attempt.open(NAME, tmp_path).check().complete


def test_bad_yaml_is_feedback_and_no_traceback(shell: InteractiveShell) -> None:
    result = run(shell, f"%%answer {NAME}\na: b: c\n")
    assert [note.kind for note in result.notes] == ["unreadable"]
    assert "Traceback" not in str(result)


def test_the_cells_of_several_parts_are_checked_together(shell: InteractiveShell) -> None:
    first = run(shell, f"%%answer {TWO} remove\nkubectl get nodes\n")
    assert [note.part for note in first.notes] == ["app"]
    second = run(shell, f"%%answer {TWO} app\nkind: Deployment\napiVersion: apps/v1\nmetadata: {{name: x}}\n")
    assert second.problem.kind == "rejected"


@pytest.mark.parametrize(
    ("cell", "sentence"),
    [
        ("%%answer taints/taint-efects\nx", 'there is no task "taints/taint-efects"; did you mean'),
        ("%%answer\nx", "usage: %%answer chapter/slug"),
        (f"%%answer {TWO} remov\nx", f"write %%answer {TWO} remove or %%answer {TWO} app"),
        ("%exercise", "name a task as chapter/slug"),
        ("%task nonsense", 'there is no task "nonsense"'),
        ("%workbench", "no cluster yet"),
    ],
)
def test_a_mistyped_magic_gets_a_one_line_error(
    shell: InteractiveShell, capsys: pytest.CaptureFixture[str], cell: str, sentence: str
) -> None:
    shell.run_cell(cell)
    printed = capsys.readouterr().err
    assert sentence in printed
    assert "Traceback" not in printed and printed.count("\n") == 1


def test_a_docked_task_shows_a_card_and_opens_no_attempt(
    shell: InteractiveShell, capsys: pytest.CaptureFixture[str], tmp_path: Path
) -> None:
    open_in_extension(shell)
    run(shell, "%task concepts/first-pod")
    assert "- [ ] A Pod named `hello` exists." in capsys.readouterr().out
    assert not Progress(tmp_path).read()


def test_each_card_of_a_task_opens_its_own_variant(shell: InteractiveShell, monkeypatch: pytest.MonkeyPatch) -> None:
    cards: list[Any] = []
    monkeypatch.setattr("k8scourse.widgets.magics.display", cards.append)
    open_in_extension(shell)
    run(shell, "%task capstone/ship-it b")
    run(shell, "%task capstone/ship-it")
    assert [card.variant.seed for card in cards] == ["b", "self-study"]


def test_another_application_on_the_same_kernel_gets_the_workbench_itself(
    shell: InteractiveShell, monkeypatch: pytest.MonkeyPatch
) -> None:
    shown: list[object] = []
    monkeypatch.setattr("k8scourse.widgets.magics.display", lambda content, **_: shown.append(content))
    open_in_extension(shell)
    for client in ("lab", "notebook"):
        monkeypatch.setattr(shell, "parent_header", {"header": {"session": client}}, raising=False)
        run(shell, "%task concepts/first-pod")
    card, bundle = shown
    assert card._repr_html_() == bundle["text/html"], "nbval compares this with what the extension has stored"
    assert "application/vnd.jupyter.widget-view+json" in bundle


def test_the_selected_variant_survives_reloading_the_extension(shell: InteractiveShell) -> None:
    run(shell, f"%exercise {NAME} seed")
    load_ipython_extension(shell)
    assert run(shell, f"%%answer {NAME}\n# nothing\n").variant == "seed"
