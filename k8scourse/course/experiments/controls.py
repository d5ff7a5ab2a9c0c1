"""Controls for a manifest. A control has no state: the text decides its position, and each option is an edit."""

import re
from collections.abc import Collection, Mapping, Sequence
from typing import Any, NamedTuple

from k8scourse.analysis.manifests.yaml_text import TRAILING_COMMENT, entry_lines
from k8scourse.kube.machinery.fieldpath import MISSING, FieldPathError, get_path, parse_path, remove_path, set_path
from k8scourse.kube.machinery.yaml import Document, ManifestError, read_documents


class Binding(NamedTuple):
    """The lines of one text that a control replaces.

    Attributes:
        start: The first line, counted from 0.
        end: The line after the last. It equals `start` if the field is not set.
        options: The lines that each option puts there.
        selected: The option that the text has, or None if it has a custom value.
    """

    start: int
    end: int
    options: Sequence[Sequence[str]]
    selected: int | None


class Control:
    """A slider or a row of buttons that edits one field of a manifest, or some lines of any other file.

    It is only a description. A `ManifestEditor` creates the ipywidget, and offers it in its `controls`.

    Args:
        label: What the control decides, in the words of the story.
        field: A path such as `spec.replicas`. Its value may be a whole block.
        options: The values, or the values by their labels. None removes the field. Three or more labels that all
            begin with a digit get a slider.
        of: The kind or the name of the object, if it is not the first in the file.
        lines: In place of *field*, a regular expression. An option is then the text for the lines of its last match.

    Raises:
        TypeError: If an argument has the wrong type.
        ValueError: If there are fewer than two options, or not exactly one of a valid *field* and *lines*.

    Example:
        >>> Control("Replicas", "spec.replicas", [1, 2, 3]).select("spec:\\n  replicas: 1\\n", 2)
        'spec:\\n  replicas: 3\\n'
    """

    def __init__(
        self,
        label: str,
        field: str = "",
        options: Sequence[Any] | Mapping[str, Any] = (),
        *,
        of: str = "",
        lines: str = "",
    ) -> None:
        for name, text in (("label", label), ("field", field), ("of", of), ("lines", lines)):
            if not isinstance(text, str):
                raise TypeError(f"`{name}` of a control must be a string, got {text!r}")
        if not isinstance(options, Collection):
            raise TypeError(f'`options` of the control "{label}" must be a list or a mapping, got {options!r}')
        if bool(field) == bool(lines):
            raise ValueError(f'the control "{label}" needs either `field` or `lines`')
        if isinstance(options, str) or len(options) < 2:
            raise ValueError(f'the control "{label}" needs a list or a mapping of at least two options')
        self.label = label
        self.labels = [str(option) for option in options]
        self._values = list(options.values() if isinstance(options, Mapping) else options)
        self._path = parse_path(field) if field else ()
        self._of = of
        try:
            self._pattern = re.compile(lines, re.MULTILINE) if lines else None
        except re.error as error:
            raise ValueError(f'`lines` of the control "{label}" must be a regular expression: {error}') from None

    @property
    def is_slider(self) -> bool:
        """Whether the options are the points of a scale."""
        return len(self.labels) > 2 and all(label[:1].isdigit() for label in self.labels)

    @property
    def values(self) -> list[Any]:
        """The value of each option."""
        return list(self._values)

    def value_in(self, text: str) -> Any:
        """Return the field's value in *text*, or None. Raises ValueError if the control has no place there."""
        self.require_binding(text)
        value = get_path(next(filter(self._is_subject, read_documents(text))).value, self._path)
        return None if value is MISSING else value

    def bind(self, text: str) -> Binding | None:
        """Return the control's lines in *text*, or None if the text is not valid YAML or lacks their place."""
        if self._pattern:
            return self._bind_lines(self._pattern, text)
        try:
            for index, document in enumerate(read_documents(text)):
                if self._is_subject(document):
                    return self._bind_field(text, index, document.value)
        except ManifestError, FieldPathError:
            return None
        return None

    def require_binding(self, text: str) -> Binding:
        """Return the control's lines in *text*. Raises ValueError if it has no place there."""
        binding = self.bind(text)
        if binding is None:
            remedy = "`lines` must match" if self._pattern else "check `of` and `field`, and write YAML in block style"
            raise ValueError(f'the control "{self.label}" finds nothing to edit in the file; {remedy}')
        return binding

    def select(self, text: str, option: int) -> str:
        """Return *text* with an option, counted from 0. Raises ValueError if the control has no place there."""
        binding = self.require_binding(text)
        lines = text.split("\n")
        lines[binding.start : binding.end] = binding.options[option]
        return "\n".join(lines)

    def _is_subject(self, document: Document) -> bool:
        return self._of in ("", get_path(document.value, "kind"), get_path(document.value, "metadata.name"))

    def _bind_lines(self, pattern: re.Pattern[str], text: str) -> Binding | None:
        matches = list(pattern.finditer(text))
        if not matches:
            return None
        start = text.count("\n", 0, matches[-1].start())
        end = start + len(matches[-1][0].splitlines())
        present = text.split("\n")[start:end]
        options = [str(value or "").splitlines() for value in self._values]
        matching = [index for index, option in enumerate(options) if _code_of(option) == _code_of(present)]
        return Binding(start, end, options, matching[0] if matching else None)

    def _bind_field(self, text: str, document: int, obj: Any) -> Binding | None:
        entry = entry_lines(text, document, self._path)
        if entry is None:
            return None
        options = []
        for value in self._values:
            edited = remove_path(obj, self._path) if value is None else set_path(obj, self._path, value)
            options.append(entry.with_value(get_path(edited, entry.path)))
        present = get_path(obj, self._path)
        present = None if present is MISSING else present
        selected = self._values.index(present) if present in self._values else None
        if selected is not None:
            options[selected] = text.split("\n")[entry.start : entry.end]
        return Binding(entry.start, entry.end, options, selected)


def without_comment(line: str) -> str:
    """Return a line of YAML or of a script without its comment and its trailing spaces."""
    return "" if line.lstrip().startswith("#") else TRAILING_COMMENT.sub("", line).rstrip()


def _code_of(lines: Sequence[str]) -> list[str]:
    return list(filter(None, map(without_comment, lines)))
