"""An edit that is acknowledged is on disk, however messages are delayed, lost or repeated, and no text is lost."""

import errno
import shutil
import tempfile
from pathlib import Path
from typing import Any
from unittest import mock

import pytest
from hypothesis import settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, invariant, precondition, rule

from tests.support.editing import PATH, open_model
from tests.support.effort import examples


def edit(number: int, text: str, *bases: str) -> dict[str, Any]:
    return {"writer": "page", "number": number, "path": PATH, "text": text, "bases": list(bases)}


class Typing(RuleBasedStateMachine):
    """A page that appends to one file, a network that may do anything, and a disk that is sometimes full."""

    def __init__(self) -> None:
        super().__init__()
        self.log = Path(tempfile.mkdtemp(), "log.jsonl")
        self.model = open_model(self.log)
        self.texts = [""]
        self.in_transit: list[dict[str, Any]] = []
        self.acknowledged = ""
        self.other_texts: list[str] = []

    def teardown(self) -> None:
        shutil.rmtree(self.log.parent)

    @rule()
    def type(self) -> None:
        number = len(self.texts)
        text = f"{self.texts[-1]}{number} "
        self.in_transit.append(edit(number, text, *self.texts))
        self.texts.append(text)

    @precondition(lambda self: self.in_transit)
    @rule(position=st.integers(0, 9), is_disk_full=st.booleans())
    def deliver(self, position: int, is_disk_full: bool) -> None:
        """The message stays in transit, so that it can be repeated. One that is never chosen is lost."""
        message = self.in_transit[position % len(self.in_transit)]
        open_file = Path.open

        def open_unless_full(path: Path, mode: str = "r", **options: Any) -> Any:
            if is_disk_full and mode == "ab":
                raise OSError(errno.ENOSPC, "No space left on device")
            return open_file(path, mode, **options)

        with mock.patch.object(Path, "open", open_unless_full):
            error = self.model.edits.receive(message)
        assert is_disk_full or not error
        if not error:
            self.acknowledged = max(self.acknowledged, message["text"], key=len)

    @precondition(lambda self: not self.model.action_log.error)
    @rule()
    def append_in_another_window(self) -> None:
        other = open_model(self.log)
        present = other.session.files.texts()[PATH]
        if present not in self.other_texts:
            self.other_texts.append(f"{present}other {len(self.other_texts)}")
            other.write(PATH, self.other_texts[-1])

    @rule()
    def restart_the_kernel(self) -> None:
        self.model = open_model(self.log)
        self.in_transit = self.in_transit[-1:]  # The page sends its newest edit again.

    @invariant()
    def nothing_is_lost(self) -> None:
        on_disk = open_model(self.log).session.files.texts()
        assert on_disk[PATH].startswith(self.acknowledged)
        assert set(self.other_texts) <= set(on_disk.values())
        assert len(on_disk) <= 1 + len(self.other_texts), "a copy is made only for a conflict"


TestTyping = pytest.mark.slow(Typing.TestCase)
TestTyping.settings = settings(max_examples=examples(15), stateful_step_count=20, deadline=None)


def test_a_conflict_keeps_both_texts_and_is_announced(tmp_path: Path) -> None:
    model = open_model(tmp_path / "log.jsonl")
    model.run(f"echo theirs > {PATH}")
    assert model.edits.receive(edit(1, "mine", "")) == ""
    assert model.session.files.texts() == {PATH: "mine", f"{PATH}.bak": "theirs\n"}
    assert len(model.notices) == 1


def test_a_repeated_edit_does_not_take_back_a_later_command(tmp_path: Path) -> None:
    model = open_model(tmp_path / "log.jsonl")
    model.edits.receive(edit(1, "mine", ""))
    model.run(f"echo later > {PATH}")
    assert model.edits.receive(edit(1, "mine", "")) == ""
    assert model.session.files.texts() == {PATH: "later\n"}


def test_an_edit_that_is_refused_is_not_acknowledged(tmp_path: Path) -> None:
    model = open_model(tmp_path / "log.jsonl")
    model.run(f"mkdir {PATH}")
    assert model.edits.receive(edit(1, "mine", ""))
    model.undo()
    assert model.edits.receive(edit(1, "mine", "")) == ""
    assert model.session.files.texts() == {PATH: "mine"}


def test_each_writer_and_file_has_its_own_numbers_and_no_backup_is_overwritten(tmp_path: Path) -> None:
    model = open_model(tmp_path / "log.jsonl")
    for number, writer in ((4, "first"), (3, "second"), (2, "third")):
        model.edits.receive({**edit(number, writer), "writer": writer})
    model.edits.receive({**edit(1, "late"), "writer": "third", "path": "notes"})
    assert model.session.files.texts() == {
        PATH: "third",
        f"{PATH}.bak": "first",
        f"{PATH}.bak1": "second",
        "notes": "late",
    }
