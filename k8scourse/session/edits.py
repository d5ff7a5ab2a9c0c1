"""Saves the numbered edits that a page sends until they are acknowledged. js/src/edits.js is the other side."""

from itertools import count
from typing import TYPE_CHECKING

from k8scourse.host.encoding import decode_text
from k8scourse.messages.editor import FileEdit
from k8scourse.session.actions import Action

if TYPE_CHECKING:
    from k8scourse.session.event_sourcing import EventSourcedSession


class EditReceiver:
    """Writes each edit once, although it may arrive late or several times, and never overwrites an unseen text."""

    def __init__(self, model: EventSourcedSession) -> None:
        self._model = model
        self._last_numbers: dict[tuple[str, str], int] = {}

    def receive(self, edit: FileEdit) -> str:
        """Save an edit.

        Args:
            edit: The new text of a file, as the page sends it.

        Returns:
            Why the edit is not on disk, or "" if it is.

        Raises:
            ActionError: If the edit is malformed.
        """
        model = self._model
        key = str(edit["writer"]), str(edit["path"])
        number = int(edit["number"])
        if number > self._last_numbers.get(key, 0):
            try:
                self._write(edit)
            except OSError as error:
                return str(error)
            self._last_numbers[key] = number
        model.action_log.retry()
        return model.action_log.error

    def _write(self, edit: FileEdit) -> None:
        model = self._model
        write = Action.from_json(["write", edit["path"], edit["text"]])
        present = self._read(write.target)
        if present == write.text:
            return
        if present and present not in map(_as_saved, edit["bases"]):
            backup = self.back_up(write.target, present)
            model.notices.append(
                f"{write.target} was changed before your typing was saved. The other version is now {backup}."
            )
        model.write(write.target, write.text)

    def back_up(self, path: str, text: str) -> str:
        """Save another version of a file beside it, and return its path. Raises OSError."""
        # `kubectl apply -f FOLDER` ignores this extension.
        names = (f"{path}.bak{number or ''}" for number in count())
        kind = self._model.session.workspace.kind
        backup = next(name for name in names if self._read(name) in (None, text) and kind(name) != "directory")
        self._model.write(backup, text)
        return backup

    def _read(self, path: str) -> str | None:
        self._model.sync()
        workspace = self._model.session.workspace
        if workspace.kind(path) != "file":
            return None
        return _as_saved(decode_text(workspace.read_bytes(path), errors="replace"))


def _as_saved(text: str) -> str:
    """Return a text without the control characters that a write removes."""
    return Action.from_json(["edit", text]).text
