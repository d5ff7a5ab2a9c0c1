"""Turns one learner's failure into a slide: their lines, the evidence, and the fix if one is known.

The work is replayed and checked again, so the slide has only what the checker has found. For a Service with the wrong
port, those are the `kubectl expose` line, the refused request with its reason, and the command that was tested instead.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import groupby, pairwise
from typing import Literal, TypedDict

from k8scourse.analysis.reasons.words import as_sentence
from k8scourse.checking.checker import explainer_of
from k8scourse.checking.diagnosis.command_lines import flag_and_value, is_wait, only_reads, split_words
from k8scourse.checking.diagnosis.explainer import Explainer
from k8scourse.checking.result import RemedyStep
from k8scourse.checking.task_session import TaskSession
from k8scourse.checking.wording.listings import Line, Listing, edit_listing, without_margin
from k8scourse.grading.lecture.mistakes import Mistake, as_refused, mistakes_of
from k8scourse.tasks.model import Goal

_MAX_COMMANDS = 8
_MAX_FILES = 2
_MAX_LINES = 22
"""The most lines of one listing that can be read from the back of a room."""
_MAX_OUTPUT_LINES = 7
_GAP = Line("gap", "...")
_QUOTED_OR_COMMENT = re.compile(r"""(?<!\w)("[^"\n]*"|'[^'\n]*')|^[ \t]*#.*\n?|[ \t]#.*""", re.MULTILINE)
_UID = re.compile(r"(?<=\b[0-9a-f]{8})(-[0-9a-f]{4}){3}-[0-9a-f]{12}\b")

Part = str | Listing
"""A paragraph of Markdown, or a listing."""


class Example(TypedDict):
    """One slide.

    Attributes:
        goal: What the learner was to achieve, or the question.
        done: Their files and commands.
        evidence: What the test has seen, beginning with one sentence.
        fix: The steps with which the goal is met. It is empty if no fix was found.
        belief: The author's words for the misconception behind this example, or "".
    """

    goal: str
    done: list[Part]
    evidence: list[Part]
    fix: list[Part]
    belief: str


def build_example(session: TaskSession, key: str) -> Example | None:
    """Return the slide for the mistake with a *key*, or None if the session does not have that mistake."""
    explainer = explainer_of(session)
    # This replay knows no rulings, and a change has a row only once it is refused.
    mistakes = [*mistakes_of(explainer.compared), *as_refused(explainer.compared.notes)]
    mistake = next((one for one in mistakes if one.key == key), None)
    if mistake is None:
        return None
    goal = next((goal for goal in session.instance.goals if goal.id == mistake.goal), None)
    if goal and mistake.kind == "choice":
        return _about_choice(explainer, goal)
    fix = explainer.fix(mistake.goal) if mistake.goal in explainer.cases else None
    steps = _without_repetition(session, fix.trial.steps) if fix else ()
    return {
        "goal": goal.text if goal else "",
        "done": _readable([*_files(session, steps), *_commands(session)]),
        "evidence": _readable(_evidence(explainer, mistake)),
        "fix": _readable(list(_fix(steps))),
        "belief": "",
    }


def _about_choice(explainer: Explainer, goal: Goal) -> Example:
    runner = explainer.runner
    result = next(result for result in explainer.evaluation.goals if result.id == goal.id)
    right = []
    for option in goal.options:
        work = runner.work._replace(choices=((goal.id, option.name),))
        if replace(runner, work=work).check(goal).verdict == "passed":
            right.append(Line("added", option.text))
    return {
        "goal": goal.question,
        "done": [result.expected],
        "evidence": [as_sentence(result.found or "this is not the right option")],
        "fix": [Listing("edit", "", [Line("removed", result.expected), *right])],
        "belief": result.misconception,
    }


def _evidence(explainer: Explainer, mistake: Mistake) -> list[Part]:
    if mistake.goal not in explainer.cases:
        return [mistake.text]
    diagnosis = explainer.diagnosis(mistake.goal)
    # The place is marked among the learner's lines, the fix has its own part, and the background is no evidence.
    return list(replace(diagnosis, remedy=(), is_correction=False, line=None, quoted="", background="").parts())


def _without_repetition(session: TaskSession, steps: Sequence[RemedyStep]) -> Sequence[RemedyStep]:
    """It goes without saying that an edited file is used again, with the command that has used it before."""
    used = {command.text for command in session.commands if command.used_files}
    is_plain_edit = [step.kind for step in steps] == ["edit", "run"] and steps[1].text in used
    return steps[:1] if is_plain_edit else steps


def _fix(steps: Sequence[RemedyStep]) -> Iterator[Part]:
    for kind, alike in groupby(steps, key=lambda step: step.kind):
        if kind == "run":
            yield _typed([step.text for step in alike], "added")
        elif kind == "edit":
            yield from (_diff(step.file, step.previous, step.text) for step in alike)
        else:
            yield from (f"Go back to before `{_without_comments(step.text).partition('\n')[0]}`." for step in alike)


def _files(session: TaskSession, fix: Sequence[RemedyStep]) -> Iterator[Listing]:
    """Yield what the learner has written in each file. If the fix edits some of those, only they are shown."""
    edits = {step.file: step for step in fix if step.kind == "edit"}
    texts = session.files.texts()
    written = [path for path, text in texts.items() if text != session.files.original(path)]
    for path in ([path for path in written if path in edits] or written)[-_MAX_FILES:]:
        original = _without_comments(session.files.original(path) or "")
        text = _without_comments(texts[path])
        lines = _as_written(edit_listing(path, original, text).lines)
        if path in edits:
            corrected = _without_comments(edits[path].text)
            lines = _with_mistake_marked(_around_edit(text, corrected) or lines, text, corrected)
        yield without_margin(Listing("edit", path, lines))
        # What an earlier version has left behind in the cluster may be the mistake.
        for old, new in list(pairwise(_used_versions(session, path)))[-1:]:
            yield _diff(f"{path}, edited after it was used", old, new)


def _as_written(lines: Sequence[Line]) -> list[Line]:
    """Turn a diff into the resulting lines."""
    if not any(line.role == "added" for line in lines):
        return list(lines)
    return [line._replace(role="plain") if line.role == "added" else line for line in lines if line.role != "removed"]


def _with_mistake_marked(lines: Sequence[Line], text: str, corrected: str) -> list[Line]:
    """Mark the lines of a file that its fix replaces. If it keeps an equal line elsewhere, mark neither."""
    wrong = set(text.splitlines()) - set(corrected.splitlines())
    return [line._replace(role="decisive") if line.role == "plain" and line.text in wrong else line for line in lines]


def _around_edit(text: str, corrected: str) -> list[Line]:
    """Return the lines of a long file that surround the first one that its fix changes, or none for a short file."""
    lines = text.splitlines()
    if len(lines) <= _MAX_LINES:
        return []
    edited = RemedyStep("edit", corrected, previous=text).line
    start = max(0, min(edited - _MAX_LINES // 2, len(lines) - _MAX_LINES + 1))
    return [*([_GAP] if start else []), *(Line("plain", line) for line in lines[start:])]


def _used_versions(session: TaskSession, path: str) -> list[str]:
    """Return the texts with which commands have used a file, the oldest first."""
    uses = [one for one in session.commands if path in one.used_files and not one.has_failed]
    texts = [_without_comments(one.used_files[path]) for one in uses if not only_reads(one.text)]
    return [text for text, _ in groupby(texts)]


def _commands(session: TaskSession) -> Iterator[Listing]:
    """Yield the latest commands that were meant to change something, even if they failed."""
    files = session.files.texts()
    texts = []
    for command in session.commands:
        text = command.text
        is_idle = only_reads(text) or is_wait(text) or text.startswith("set ")  # The replay of a script adds `set`.
        is_shown_as_file = not files.keys().isdisjoint(_redirection_targets(text))
        if not (is_idle or is_shown_as_file) and texts[-1:] != [text]:
            texts.append(text)
    if texts:
        yield _typed(texts[-_MAX_COMMANDS:], "plain")


def _redirection_targets(text: str) -> list[str]:
    pairs = map(flag_and_value, split_words(text.partition("\n")[0]))
    return [value for flag, value in pairs if flag in (">", ">>")]


def _typed(commands: Sequence[str], role: Literal["plain", "added"]) -> Listing:
    lines = []
    for command in filter(None, map(_without_comments, commands)):
        lines += [Line(role, text) for text in f"$ {command}".splitlines()]
    return Listing("edit", "", lines)


def _diff(title: str, old: str, new: str) -> Listing:
    return without_margin(edit_listing(title, _without_comments(old), _without_comments(new), context=2))


def _without_comments(text: str) -> str:
    """Remove the comments of YAML, the shell or a Dockerfile. People sign them, in spellings that no filter knows."""
    return _QUOTED_OR_COMMENT.sub(lambda found: found[1] or "", text)


def _readable(parts: Sequence[Part]) -> list[Part]:
    """Shorten long listings, and UIDs, whose beginning is enough to tell them apart."""
    shortened: list[Part] = []
    for part in parts:
        if isinstance(part, str):
            shortened.append(_UID.sub("…", part))
            continue
        lines = [line._replace(text=_UID.sub("…", line.text)) for line in part.lines]
        limit = _MAX_LINES if part.kind == "edit" else _MAX_OUTPUT_LINES
        lines = [*lines[: limit - 1], _GAP] if len(lines) > limit else lines
        shortened.append(Listing(part.kind, _UID.sub("…", part.title), lines))
    return shortened
