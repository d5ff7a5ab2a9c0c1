"""Command-line parsing for simulated programs."""

from collections import deque
from collections.abc import Sequence

from k8scourse.kube.shell.words import UnsupportedScriptError


class Options:
    """A command line, parsed as by getopt_long. An undeclared option raises UnsupportedScriptError.

    *declared* lists the options, such as `"q,quiet n,lines="`. Synonyms are separated by commas, and `=` marks an
    option that takes a value. An option is looked up by its first name. With *stop*, an operand ends the options.
    """

    def __init__(self, argv: Sequence[str], declared: str = "", *, stop: bool = False) -> None:
        self.operands: list[str] = []
        self._values: dict[str, list[str]] = {}
        self._program = argv[0]
        self._declared = {name: entry for entry in declared.split() for name in entry.rstrip("=").split(",")}
        self._rest = deque(argv[1:])
        while self._rest and not (stop and self.operands):
            word = self._rest.popleft()
            if word == "--":
                break
            if word.startswith("--"):
                name, equals, value = word[2:].partition("=")
                self._add("--", name, value if equals else None)
            elif word.startswith("-") and word != "-":
                for index, letter in enumerate(word[1:64], start=2):
                    if self._add("-", letter, word[index:] or None):
                        break
            else:
                self.operands.append(word)
        self.operands += self._rest

    def _add(self, dashes: str, name: str, value: str | None) -> bool:
        """Record an option and return whether it took a value."""
        entry = self._declared.get(name)
        if entry is None:
            raise UnsupportedScriptError(f"{self._program} {dashes}{name}")
        takes_value = entry.endswith("=")
        if takes_value and value is None:
            if not self._rest:
                raise UnsupportedScriptError(f"{self._program} {dashes}{name} without a value")
            value = self._rest.popleft()
        self._values.setdefault(entry.rstrip("=").split(",")[0], []).append(value or "" if takes_value else "")
        return takes_value

    def __contains__(self, name: str) -> bool:
        return name in self._values

    def get(self, name: str, default: str = "") -> str:
        """Return the last value of an option."""
        return self._values.get(name, [default])[-1]

    def all(self, name: str) -> list[str]:
        """Return all values of a repeatable option."""
        return self._values.get(name, [])

    def number(self, name: str, default: int = 0) -> int:
        """Return the value of an option as a non-negative integer."""
        value = self.get(name, str(default))
        if not value.isdecimal() or len(value) > 18:
            raise UnsupportedScriptError(f"{self._program} -{name} {value}")
        return int(value)
