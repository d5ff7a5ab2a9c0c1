"""Parses a learner's answer (a manifest, a script, or choices) as data without executing it."""

import re
from collections.abc import Iterator, Mapping
from posixpath import basename
from typing import NamedTuple

from k8scourse.analysis.manifests.syntax_errors import syntax_remedy
from k8scourse.checking.result import AnswerProblem, ProblemKind
from k8scourse.cluster.manifests import items_of
from k8scourse.errors import K8sCourseError
from k8scourse.kube.machinery.yaml import Document, ManifestError, read_documents
from k8scourse.kube.shell.syntax import parse_lines
from k8scourse.kube.shell.words import IncompleteScriptError, ShellSyntaxError, UnsupportedScriptError
from k8scourse.scenario.diagnostics import suggest
from k8scourse.tasks.answer_cells import UNANSWERED_PLACEHOLDER
from k8scourse.tasks.model import AnswerPart, Goal

MAX_ANSWER_LENGTH = 64 * 1024
"""The maximum answer length in characters. Typical manifests have a few hundred."""

_PROMPT = re.compile(r"^[ \t]*\$ ", re.MULTILINE)
_SEPARATOR = re.compile(r":(?!\d)")
_COMMENTS = re.compile(r"(?:\s*#[^\n]*\n)*\s*")
_MANIFEST_START = re.compile(r"""---|\{\s*"|["']?[\w./-]+["']?:(\s|$)""")
_CLUSTER_COMMAND = re.compile(r"^[^#\n]*\b(kubectl|k|helm) ", re.MULTILINE)
_OBJECT_KIND = re.compile(r"""(^|")kind"?:""", re.MULTILINE)
_COMMON_PROGRAM = re.compile(
    r"yq|python[\d.]*|perl|ruby|node|go|make|git|kustomize|kubens|kubectx|kubeadm|k9s|oc|podman|crictl|ctr|openssl"
    r"|ed|emacs|patch|sponge|sudo|systemctl"
)
_SENDS_OBJECTS = re.compile(r"\b(kubectl|k|helm) .*\b(apply|create|replace|patch|install|upgrade)\b")
_FENCE = re.compile(r"^ {0,3}(```|~~~)", re.MULTILINE)
_OPENS_TEXT = re.compile(r"<<|: [|>][+-]?$", re.MULTILINE)
"""The start of a here-document or a YAML block scalar, in which a fence is only text."""
_MAX_CHOICE_LENGTH = 100
_MAX_LOCATED_LINES = 200
"""The longest script in which a syntax error is located, because each attempt parses it again."""


class AnswerParseError(K8sCourseError):
    """The answer cannot be parsed. ``problem`` contains the message, location, and suggested fix."""

    def __init__(
        self, part: str, text: str, line: int | None = None, remedy: str = "", kind: ProblemKind = "unreadable"
    ) -> None:
        super().__init__(text)
        self.problem = AnswerProblem(kind, text, part, line, remedy)


class Command(NamedTuple):
    """One command of an answer, and the line on which it begins."""

    line: int
    text: str


def is_empty(text: str) -> bool:
    """Return whether an answer contains only blank lines and comments."""
    return all(not line.strip() or line.lstrip().startswith("#") for line in text.splitlines())


def _starts_like_manifest(text: str) -> bool:
    return _MANIFEST_START.match(_COMMENTS.sub("", text, count=1)) is not None


def is_script(text: str) -> bool:
    """Return whether a text that should be a manifest has commands instead, which the workbench also accepts."""
    return not _starts_like_manifest(text) and _CLUSTER_COMMAND.search(text) is not None


def has_markdown_fence(text: str) -> bool:
    """Return whether an answer has a Markdown fence, other than in a string or a here-document."""
    fence = _FENCE.search(text)
    return fence is not None and not _OPENS_TEXT.search(text, 0, fence.start())


# manifests


def parse_documents(part: AnswerPart, text: str) -> list[Document]:
    """Parse a manifest. Raises AnswerParseError."""
    try:
        documents = read_documents(text, "answer")
    except ManifestError as error:
        line, remedy = syntax_remedy(text, error)
        where = f"column {error.column}: " if error.column > 1 and remedy == error.remedy else ""
        raise AnswerParseError(part.name, f"{where}{error.message}", line, remedy) from error
    if not documents:
        raise AnswerParseError(part.name, "the answer contains no objects", 1, "write a manifest")
    for document in documents:
        if not all(isinstance(obj, Mapping) for obj in items_of(document.value)):
            remedy = "write fields as `name: value`"
            raise AnswerParseError(part.name, "this is not a Kubernetes object", document.line, remedy)
    return documents


# shell scripts


def parse_commands(part: AnswerPart, text: str) -> list[Command]:
    """Split a script into command lines, without comments above them and `$ ` prompts. Raises AnswerParseError.

    A manifest in place of the script becomes the command that applies it.
    """
    text = text.replace("\r\n", "\n")
    if _starts_like_manifest(text) and _OBJECT_KIND.search(text):
        return [Command(1, f"kubectl apply -f - <<'END_OF_MANIFEST'\n{text.rstrip()}\nEND_OF_MANIFEST\n")]
    script = _PROMPT.sub("", text)
    try:
        sources = [source for source, _ in parse_lines(script)]
    except ShellSyntaxError as error:
        raise AnswerParseError(part.name, str(error), _syntax_error_line(script)) from error
    except UnsupportedScriptError as error:
        message = f"the simulated shell does not support {error}"
        raise AnswerParseError(part.name, message, _syntax_error_line(script), kind="not simulated") from error
    commands: list[Command] = []
    end = 0
    for source in sources:
        command = _COMMENTS.sub("", source, count=1)
        end = script.index(source, end) + len(source)
        commands.append(Command(script.count("\n", 0, end - len(command)) + 1, command))
    return commands


def is_meant_to_fail(line: str) -> bool:
    """Return whether a solution's command has a comment which says that it fails."""
    return re.search(r"#.*\bfails\b", line) is not None


def may_work_elsewhere(missing: str, is_unknown_command: bool, command_line: str) -> bool:
    """Return whether a command line that lacked the feature *missing* may be correct on a real computer.

    An unknown command is taken for a typing error, unless it is a common program or helps to send objects.
    """
    if not is_unknown_command:
        return bool(missing)
    return bool(_COMMON_PROGRAM.fullmatch(basename(missing)) or _SENDS_OBJECTS.search(command_line))


def _syntax_error_line(script: str) -> int | None:
    """Return the line that cannot be parsed, or on which an unfinished command begins."""
    lines = script.split("\n")
    start = 0
    if len(lines) > _MAX_LOCATED_LINES:
        return None
    for end in range(1, len(lines) + 1):
        try:
            parse_lines("\n".join(lines[start:end]))
            start = end
        except IncompleteScriptError:
            continue
        except UnsupportedScriptError:
            return end
    return min(start + 1, len(lines))


# choices


class Choices(NamedTuple):
    """The text given for each question, its line, and the lines that answer no question."""

    chosen: dict[str, str]
    lines: dict[str, int]
    ignored: list[AnswerProblem]


def parse_choices(part: AnswerPart, text: str, questions: tuple[Goal, ...]) -> Choices:
    """Parse lines of the form `question: option`, or just the option if there is only one question.

    A mistake affects only its own line. A choice that is not one of the options is returned as it was written.
    """
    choices = Choices({}, {}, [])
    known = [question.id for question in questions]
    for line, name, option in _entries(text):
        if name is None and len(known) == 1:
            name = known[0]
        if name is None:
            message = "expected a question and an option"
            remedy = f"write a line such as `{known[0]}: {questions[0].options[0].name}`"
            choices.ignored.append(AnswerProblem("unreadable", message, part.name, line, remedy))
        elif name not in known:
            message = f'there is no question "{name[:_MAX_CHOICE_LENGTH]}"; {suggest(name[:_MAX_CHOICE_LENGTH], known)}'
            choices.ignored.append(AnswerProblem("unreadable", message, part.name, line))
        elif option not in ("", UNANSWERED_PLACEHOLDER):
            choices.chosen[name] = option[:_MAX_CHOICE_LENGTH]
            choices.lines[name] = line
    return choices


def _entries(text: str) -> Iterator[tuple[int, str | None, str]]:
    """Yield each line number, question (if it is named) and option. Invalid YAML is read line by line.

    Scalars are read literally, so `no`, `on`, and `1.0` are not converted to booleans or numbers.
    """
    try:
        documents = read_documents(text, "answer", as_written=True)
    except ManifestError:
        documents = []
    value = documents[0].value if len(documents) == 1 else None
    if isinstance(value, Mapping) and all(isinstance(option, str) for option in value.values()):
        for name, option in value.items():
            yield documents[0].positions.nearest((name,)).line, str(name), option
        return
    for number, line in enumerate(text.splitlines(), start=1):
        words = [word.strip().strip("\"'") for word in _SEPARATOR.split(line.partition("#")[0], maxsplit=1)]
        if words not in ([""], ["---"]):
            yield number, words[0] if len(words) == 2 else None, words[-1]
