"""The texts that a file's controls can produce, and how any other text differs from them."""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from difflib import SequenceMatcher
from functools import cached_property
from itertools import product
from operator import contains
from typing import NamedTuple

from k8scourse.course.experiments.controls import Control, without_comment
from k8scourse.kube.machinery.yaml import ManifestError, read_documents

_MAX_TRIALS = 6
"""How many other texts are played to find the line that decides an answer. The reader waits for them."""

Setting = tuple[int, ...]
"""An option for each control, counted from 0."""


class ManualEdit(NamedTuple):
    """A change that no control offers: its `place`, such as "line 7", and the text in which it is `undone`."""

    place: str
    undone: str


class ControlledFile:
    """A file with controls. Raises ValueError wherever it needs a control that has no place in *text*."""

    def __init__(self, path: str, text: str, controls: Sequence[Control]) -> None:
        self.is_manifest = path.endswith((".yaml", ".yml"))
        self._is_script = path.endswith(".sh")
        self._text = text
        self._controls = controls

    @cached_property
    def texts(self) -> dict[Setting, str]:
        """The text of every setting."""
        settings = product(*(range(len(control.labels)) for control in self._controls))
        return {setting: self.text_with(setting) for setting in settings}

    def text_with(self, setting: Sequence[int]) -> str:
        """Return the text of one setting."""
        text = self._text
        for control, option in zip(self._controls, setting, strict=True):
            text = control.select(text, option)
        return text

    def parse_setting(self, text: str) -> Setting:
        """Return the setting that is written as "2,0", or () for "". Raises ValueError if there is no such setting."""
        words = text.replace(",", " ").split()
        known = [[str(option) for option in range(len(control.labels))] for control in self._controls]
        if words and (len(words) != len(known) or not all(map(contains, known, words, strict=False))):
            highest = ",".join(options[-1] for options in known)
            raise ValueError(f"the setting is invalid; expected an option for each control, from 0 up to {highest}")
        return tuple(map(int, words))

    def options_in(self, text: str) -> list[int | None]:
        """Return the option that *text* has for each control, or None where it has another value."""
        bindings = [control.bind(text) for control in self._controls]
        return [binding.selected if binding else None for binding in bindings]

    def has_options(self, setting: Sequence[int | None], entry: Mapping[str, Sequence[object]]) -> bool:
        """Return whether a setting has one of the options that *entry* lists by the label of their control.

        Raises:
            ValueError: If there is no such control or option.
        """
        labels = [control.label for control in self._controls]
        if unknown := sorted(entry.keys() - set(labels)):
            raise ValueError(f'there is no control "{unknown[0]}"; expected one of: {", ".join(labels)}')
        matches = []
        for control, option in zip(self._controls, setting, strict=True):
            listed = set(map(str, entry.get(control.label, control.labels)))
            if unknown := sorted(listed - set(control.labels)):
                raise ValueError(
                    f'"{control.label}" has no option "{unknown[0]}"; expected one of: {", ".join(control.labels)}. '
                    "Without quotes, YAML reads yes and no as true and false"
                )
            matches.append(option is not None and control.labels[option] in listed)
        return all(matches)

    def edits_in(self, text: str) -> list[ManualEdit]:
        """Return what tells *text* from the nearest setting, and last all of that together.

        Comments, and the layout of YAML, are not edits.
        """
        options = self.options_in(text)
        choices = []
        for control, option in zip(self._controls, options, strict=True):
            choices.append(range(len(control.labels)) if option is None else [option])
        others = [self.text_with(setting) for setting in product(*choices)]
        if text in others or self._meaning(text) in map(self._meaning, others):
            return []
        others.sort(key=lambda other: -_compare(text, other).ratio())
        edits = list(self._differences(text, others[0]))
        places = " and ".join(edit.place for edit in edits) if 0 < len(edits) < 3 else "with your edits"
        everything = ManualEdit(places, others[0])
        # A value that no option has may differ from one option in its effect, although it resembles another.
        for control, option in zip(self._controls, options, strict=True):
            if option is None and (binding := control.bind(text)) and binding.start < binding.end:
                place = edits[0].place if len(edits) == 1 else _lines(binding.start, binding.end)
                edits += [ManualEdit(place, control.select(text, other)) for other in range(len(control.labels))]
        first_for_meaning: dict[str, ManualEdit] = {}
        for edit in edits:
            first_for_meaning.setdefault(repr(self._meaning(edit.undone)), edit)
        return [*list(first_for_meaning.values())[: _MAX_TRIALS - 1], everything]

    def _differences(self, text: str, setting: str) -> Iterator[ManualEdit]:
        lines = text.splitlines()
        given = setting.splitlines()
        meaning = self._meaning(text)
        for change, start, end, given_start, given_end in _compare(text, setting).get_opcodes():
            undone = "\n".join([*lines[:start], *given[given_start:given_end], *lines[end:], ""])
            if change == "equal" or self._meaning(undone) == meaning:
                continue
            written = [number for number in range(start, end) if without_comment(lines[number])]
            removed = [line.strip() for line in map(without_comment, given[given_start:given_end]) if line.strip(" -")]
            if written:
                yield ManualEdit(_lines(written[0], written[-1] + 1), undone)
            elif removed:
                yield ManualEdit(
                    f"without `{removed[0]}`" if len(removed) == 1 else "without the removed lines", undone
                )

    def _meaning(self, text: str) -> object:
        if self.is_manifest:
            with suppress(ManifestError):
                return [document.value for document in read_documents(text)]
        # In a Dockerfile, only a whole line can be a comment.
        lines = [line.strip() for line in text.splitlines() if without_comment(line)]
        return list(map(without_comment, lines)) if self._is_script else lines


def _compare(text: str, other: str) -> SequenceMatcher[str]:
    ours, theirs = (list(map(without_comment, one.splitlines())) for one in (text, other))
    return SequenceMatcher(None, ours, theirs, autojunk=False)


def _lines(start: int, end: int) -> str:
    return f"line {end}" if end == start + 1 else f"lines {start + 1} to {end}"
