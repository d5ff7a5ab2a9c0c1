"""The actions of a user at a workbench, and their JSON and text forms."""

import re
from collections.abc import Iterable
from typing import Any, NamedTuple

from k8scourse.errors import K8sCourseError

MAX_ACTIONS = 5_000
MAX_LOG_LENGTH = 500_000
"""The maximum number of characters in the actions of one log."""
MAX_COUNT = 7 * 24 * 3600
"""The maximum number of seconds in one `wait` or `poll`."""

HEADER = "# Workbench log. The workbench keeps this cell up to date."
_NO_NEWLINE = "\\ no newline at the end"

_FIELDS = {
    "line": ("text",),
    "poll": ("seconds",),
    "interrupt": (),
    "eof": (),
    "edit": ("text",),
    "cancel": (),
    "write": ("target", "text"),
    "wait": ("seconds",),
    "choose": ("target", "text"),
    "note": ("text",),
    "carry": ("target", "text"),
}
"""The fields that each kind of action uses, in the order of its JSON form."""

_UNPRINTABLE = re.compile("[\x00-\x08\x0b-\x1f\x7f-\x9f\u2028\u2029\ud800-\udfff]")
"""Characters that would not survive a notebook cell or a UTF-8 file."""


class ActionError(K8sCourseError, ValueError):
    """An action is malformed, or a log exceeds a limit. `line` is the 1-based line in a text log, if known."""

    def __init__(self, message: str, line: int | None = None) -> None:
        super().__init__(message)
        self.line = line


class Action(NamedTuple):
    """One thing that the user did.

    | Kind | Meaning |
    |---|---|
    | `line` | Entered the line `text` in the terminal |
    | `poll` | Let a running command, such as `watch`, continue for `seconds` |
    | `interrupt`, `eof` | Pressed Ctrl-C or Ctrl-D |
    | `edit`, `cancel` | Saved `text` in, or closed, the editor that a command opened |
    | `write` | Saved `text` as the file `target` |
    | `wait` | Let `seconds` pass |
    | `choose` | Chose the option `text` for the question `target` |
    | `note` | Was shown `text` by the course, which changes nothing |
    | `carry` | In a submitted milestone: started with `text` in the file `target`, from earlier milestones |
    """

    kind: str
    text: str = ""
    target: str = ""
    seconds: int = 0

    def to_json(self) -> list[Any]:
        """Return the action as a list, such as `["wait", 5]`."""
        return [self.kind, *(getattr(self, name) for name in _FIELDS[self.kind])]

    @classmethod
    def from_json(cls, value: Any) -> Action:
        """Read an untrusted action, and remove control characters from its text. Raises ActionError."""
        kind = value[0] if isinstance(value, list) and value and isinstance(value[0], str) else ""
        if kind not in _FIELDS or len(value) != len(_FIELDS[kind]) + 1:
            raise ActionError("this is not an action")
        fields: dict[str, Any] = dict(zip(_FIELDS[kind], value[1:], strict=True))
        for name, field in fields.items():
            if name == "seconds":
                if type(field) is not int or not 0 < field <= MAX_COUNT:
                    raise ActionError(f"`{kind}` needs between 1 and {MAX_COUNT} seconds")
            elif not isinstance(field, str):
                raise ActionError(f"`{kind}` needs text")
            else:
                fields[name] = _UNPRINTABLE.sub("", field)
        action = cls(kind, **fields)
        if "\n" in action.target or (kind in ("line", "choose") and "\n" in action.text):
            raise ActionError(f"`{kind}` cannot contain a line break here")
        return action._replace(target=action.target.strip())


def extend(actions: list[Action], action: Action) -> int:
    """Add an action to a log, and return its index.

    Time that passes and saves of the file that is being typed are merged, so that thinking does not lengthen a log.
    """
    last = len(actions) - 1
    if action.seconds and actions and actions[last].kind == action.kind:
        if (seconds := actions[last].seconds + action.seconds) <= MAX_COUNT:
            actions[last] = action._replace(seconds=seconds)
            return last
    elif action.kind == "write":
        previous = last - 1 if actions and actions[last].kind == "wait" else last
        if previous >= 0 and actions[previous].kind == "write" and actions[previous].target == action.target:
            actions[previous] = action
            return previous
    actions.append(action)
    return last + 1


def merged(actions: Iterable[Action]) -> list[Action]:
    """Return the log that results from adding each action with `extend`."""
    log: list[Action] = []
    for action in actions:
        extend(log, action)
    return log


def check_limits(actions: list[Action]) -> None:
    """Raise ActionError if a log is too long to be replayed."""
    if len(actions) > MAX_ACTIONS:
        raise ActionError(f"the log has more than {MAX_ACTIONS} actions")
    if sum(len(action.text) + len(action.target) for action in actions) > MAX_LOG_LENGTH:
        raise ActionError(f"the log has more than {MAX_LOG_LENGTH} characters")


# The text form, for answer cells


def is_log(text: str) -> bool:
    """Return whether an answer is a log in text form, and not a manifest or a script."""
    return text.lstrip().startswith(HEADER.partition(".")[0] + ".")


def format_log(actions: Iterable[Action]) -> str:
    """Return a readable form of the actions that can affect the cluster or the files.

    Example:
        >>> actions = [Action("write", "a: 1\\n", "a.yaml"), Action("wait", seconds=5), Action("line", "cat a.yaml")]
        >>> print(format_log(actions).removeprefix(HEADER).strip())
        write a.yaml
        | a: 1
        wait 5s
        $ cat a.yaml
    """
    lines = [HEADER]
    for action in actions:
        if action.kind == "line":
            lines.append(f"$ {action.text}")
        elif action.seconds:
            lines.append(f"{action.kind} {action.seconds}s")
        elif action.kind not in ("note", "choose"):
            lines.append(f"{action.kind} {action.target}".rstrip())
            if action.text:
                lines += [f"| {line}" for line in action.text.removesuffix("\n").split("\n")]
                lines += [] if action.text.endswith("\n") else [_NO_NEWLINE]
    return "\n".join(lines) + "\n"


def parse_log(text: str) -> list[Action]:
    """Read the text form of a log.

    Raises:
        ActionError: If a line is not part of an action, or the log exceeds a limit.
    """
    if len(text) > 4 * MAX_LOG_LENGTH:
        raise ActionError(f"the log has more than {MAX_LOG_LENGTH} characters")
    entries: list[tuple[int, str, list[str]]] = []
    for number, line in enumerate(text.replace("\r\n", "\n").split("\n"), 1):
        if entries and (line.startswith("|") or line == _NO_NEWLINE):
            entries[-1][2].append(line)
        elif line.strip() and not line.startswith("#"):
            entries.append((number, line, []))
    actions: list[Action] = []
    for number, line, block in entries:
        try:
            actions.append(_parse_action(line, block))
        except ActionError as error:
            raise ActionError(str(error), number) from None
    check_limits(actions)
    return actions


def _parse_action(line: str, block: list[str]) -> Action:
    kind, _, argument = line.partition(" ")
    text = "".join(f"{row[2:]}\n" for row in block if row != _NO_NEWLINE)
    if _NO_NEWLINE in block:
        text = text.removesuffix("\n")
    if kind in ("write", "carry"):
        return Action.from_json([kind, argument, text])
    if kind == "edit":
        return Action.from_json([kind, text])
    if block:
        raise ActionError("only `write` and `edit` are followed by lines that begin with `|`")
    if kind == "$":
        return Action.from_json(["line", argument])
    if seconds := re.fullmatch(r"([0-9]{1,9})s", argument.strip()):
        return Action.from_json([kind, int(seconds[1])])
    return Action.from_json([line.strip()])
