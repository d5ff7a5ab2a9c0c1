"""The --flags of an instruction.

Source: moby/buildkit frontend/dockerfile/instructions/bflag.go
"""

from collections.abc import Mapping, Sequence

from k8scourse.kube.images.builder.errors import BuildError
from k8scourse.kube.images.builder.suggestions import suggest

STRING_FLAG, BOOL_FLAG, STRINGS_FLAG = "text", "switch", "texts"


class Flags:
    """An instruction's flags, validated against a mapping of allowed names to their types."""

    def __init__(self, written: Sequence[str], known: Mapping[str, str]) -> None:
        self._values: dict[str, list[str]] = {}
        for flag in written:
            name, mark, value = flag.partition("=")
            self._add(name, name[2:], value if mark else None, known)

    def _add(self, written: str, name: str, value: str | None, known: Mapping[str, str]) -> None:
        if name not in known:
            raise BuildError(suggest(f"unknown flag: {written}", name, sorted(known)))
        if name in self._values and known[name] != STRINGS_FLAG:
            raise BuildError(f"duplicate flag specified: {written}")
        if known[name] == BOOL_FLAG:
            if value is not None and not value:
                raise BuildError(f"missing a value on flag: {written}")
            if value is not None and value.lower() not in ("true", "false"):
                raise BuildError(f"expecting boolean value for flag {written}, not: {value}")
            value = (value or "true").lower()
        elif value is None:
            raise BuildError(f"missing a value on flag: {written}")
        self._values.setdefault(name, []).append(value)

    def text(self, name: str) -> str:
        """Return a flag's value, or "" if it is not set."""
        return self._values.get(name, [""])[0]

    def texts(self, name: str) -> tuple[str, ...]:
        """Return the values of a repeatable flag."""
        return tuple(self._values.get(name, ()))

    def on(self, name: str) -> bool:
        """Return whether a boolean flag is true."""
        return self.text(name) == "true"

    def switch(self, name: str) -> bool | None:
        """Return a boolean flag's value, or None if it is not set."""
        return self.on(name) if name in self._values else None
