"""The line discipline of a container's terminal, for clients that send raw keystrokes."""

import codecs
import re
from collections import deque

from k8scourse.kube.shell.limits import MAX_TEXT

_ESCAPE_SEQUENCE = re.compile(r"\x1b[\[O][0-9;]*.")


class TerminalInput:
    """Collects input. With a TTY, it handles Backspace, Ctrl-C and Ctrl-D, and ignores other control keys."""

    def __init__(self, *, tty: bool) -> None:
        self.tty = tty
        self.lines: deque[str | None] = deque()
        """The complete lines. None marks the end of the input."""
        self.interrupted = False
        self._partial = ""
        self._size = 0
        self._decoder = codecs.getincrementaldecoder("utf-8")("replace")

    def receive(self, data: bytes) -> str:
        """Process input and return its echo. Raises OverflowError if the client sends too much."""
        self._size += len(data)
        if self._size > MAX_TEXT:
            raise OverflowError("input limit exceeded")
        text = self._decoder.decode(data)
        if self.tty:
            return "".join(map(self._key, _ESCAPE_SEQUENCE.sub("", text)))
        self._partial += text
        return ""

    def close(self) -> None:
        """End the input. Without a TTY, all of it becomes one entry of `lines`."""
        self.lines.append(None if self.tty else self._partial)

    def _key(self, key: str) -> str:
        line = self._partial
        if key in "\r\n\x03":
            self._partial = ""
            if key == "\x03":
                self.interrupted = True
                return "^C\n"
            self.lines.append(line)
            return "\n"
        if key in "\x7f\b":
            self._partial = line[:-1]
            return "\b \b" if line else ""
        if key == "\x04" and not line:
            self.close()
        echo = key if key.isprintable() else ""
        self._partial += echo
        return echo
