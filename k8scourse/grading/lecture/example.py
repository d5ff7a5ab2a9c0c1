"""Turns a mistake into three steps for a class: what was done, what happened, and what fixed it."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from difflib import SequenceMatcher
from itertools import accumulate, groupby, pairwise
from typing import Literal, TypedDict

from k8scourse.analysis.reasons.words import as_sentence
from k8scourse.checking.checker import log_of
from k8scourse.checking.diagnosis.command_lines import (
    command_name,
    flag_and_value,
    is_wait,
    only_reads,
    split_words,
)
from k8scourse.checking.diagnosis.object_changes import changed_objects
from k8scourse.checking.net_change import yaml_lines
from k8scourse.checking.objects import object_id, object_title
from k8scourse.checking.task_session import CommandRecord, TaskSession
from k8scourse.checking.wording.listings import Line, Listing, edit_listing, without_margin
from k8scourse.grading.lecture.mistakes import Mistake, WorkState, replayed
from k8scourse.grading.lecture.pictures import pictures
from k8scourse.messages.picture import StoryStep
from k8scourse.session.actions import Action
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.model import Goal, Task
from k8scourse.tasks.variants import Variant, substitute_variables

_MAX_COMMANDS = 8
_MAX_SITUATION = 320
_MAX_FILES = 2
_MAX_LINES = 20
"""The most lines of one listing that can be read from the back of a room."""
_SHOWN_PARENTS = 2
_PATCHES = ("kubectl patch", "kubectl edit")
_MAX_PATCH = 120
"""The most characters of a patch that is shown as it was typed."""
_GAP = Line("gap", "...")
_QUOTED_OR_COMMENT = re.compile(r"""(?<!\w)("[^"\n]*"|'[^'\n]*')|^[ \t]*#.*\n?|[ \t]#.*""", re.MULTILINE)


class Example(TypedDict):
    """The three steps. The texts are Markdown.

    Attributes:
        situation: How the task begins.
        goal: What the learner was to achieve, or the question.
        done: Their files and commands.
        text: The sentence of the mistake, for the class's page.
        observed: What happened, for the slide: the author's words, or else what the test has measured.
        fix: How the corrected work differs. It is empty if nobody has corrected it and no edit was found.
        fix_source: Whether the fix is a `tested edit`, the learner's `own correction`, or the author's `solution`.
        has_one_fix: Whether the fix corrects nothing but this mistake.
        frames: What the live picture plays for the mistake.
        fixed_frames: The same after the fix.
    """

    situation: str
    goal: str
    done: list[Listing]
    text: str
    observed: str
    fix: list[Listing]
    fix_source: Literal["tested edit", "own correction", "solution", ""]
    has_one_fix: bool
    frames: list[StoryStep]
    fixed_frames: list[StoryStep]


def build_example(
    task: Task, variant: Variant, key: str, log: Sequence[Action], later: Sequence[Action], *, has_pictures: bool
) -> Example | None:
    """Return the steps for the mistake with a *key*, or None if the *log* does not have that mistake.

    *later* is the log of the learner's own correction, or is empty. Raises TooLongError.
    """
    wrong = WorkState(replayed(task, variant, log))
    mistake = next((one for one in wrong.confirmed() if one.key == key), None)
    if mistake is None:
        return None
    goal = _goal_of(wrong, mistake.goal)
    if fixed := _after_tested_edit(wrong, mistake, goal):
        example = _steps(wrong, fixed, goal, has_pictures=has_pictures)
        edit = wrong.tested_edit(goal.id)
        example["fix_source"] = "tested edit"
        example["has_one_fix"] = bool(edit and len(edit.whole.edits) == 1)
    else:
        fixed = WorkState(replayed(task, variant, later)) if later else None
        example = _steps(wrong, fixed, goal, has_pictures=has_pictures)
        example["fix_source"] = "own correction" if fixed else ""
    example["text"] = mistake.text
    is_measured = mistake.kind == "goal" and goal.id in wrong.cases
    example["observed"] = wrong.diagnosis(goal.id).observed if is_measured else mistake.text
    return _about_choice(example, wrong, goal) if mistake.kind == "choice" else example


def authors_example(task: Task, variant: Variant, position: int, *, has_pictures: bool) -> Example:
    """Return the steps for one of a task's wrong answers, which its solution fixes. Raises TooLongError."""
    known = (task.solution.wrong if task.solution else ())[position]
    answers = known.answer, task.correct_answers(variant)[0]
    logs = [log_of(task, variant, as_answers(task, answer, variant)) for answer in answers]
    wrong, fixed = (WorkState(replayed(task, variant, log)) for log in logs)
    goal = _goal_of(wrong, "")
    example = _steps(wrong, fixed, goal, has_pictures=has_pictures)
    example["fix_source"], example["has_one_fix"] = "solution", True
    if known.outcome:
        example["observed"] = substitute_variables(known.outcome, variant.values)
    elif goal.id not in wrong.cases:
        example["observed"] = " ".join(note.text for note in wrong.evaluation.notes if note.kind == "rule violation")
    else:
        example["observed"] = wrong.diagnosis(goal.id).observed
    return example


def _steps(wrong: WorkState, fixed: WorkState | None, goal: Goal, *, has_pictures: bool) -> Example:
    """Return the listings and the pictures of an example, without its sentences."""
    frames, fixed_frames = pictures(wrong, fixed, goal) if has_pictures else ([], [])
    return {
        "situation": _opening_sentences(wrong.session.instance.text),
        "goal": goal.question or goal.text,
        "done": [*_written_files(wrong.session, fixed and fixed.session), *_commands(wrong.session)],
        "text": "",
        "observed": "",
        "fix": list(_difference(wrong.session, fixed.session)) if fixed else [],
        "fix_source": "",
        "has_one_fix": False,
        "frames": frames,
        "fixed_frames": fixed_frames,
    }


def _opening_sentences(text: str) -> str:
    sentences = re.split(r"(?<=[.?]) ", " ".join(text.partition("\n\n")[0].split()))
    sentences = [one for one in sentences if not one.endswith(":")]  # What it announces is not shown.
    lengths = accumulate(map(len, sentences))
    return " ".join(one for one, length in zip(sentences, lengths, strict=True) if length <= _MAX_SITUATION)


def _goal_of(state: WorkState, goal_id: str) -> Goal:
    goals = state.runner.instance.goals
    name = goal_id or next(iter(state.cases), "")
    return next((goal for goal in goals if goal.id == name), goals[0])


def _after_tested_edit(wrong: WorkState, mistake: Mistake, goal: Goal) -> WorkState | None:
    """Return the work after the smallest edit with which the goal passes, and which does no harm."""
    edit = wrong.tested_edit(goal.id) if mistake.goal and goal.id in wrong.cases else None
    for fix in (edit.fix, edit.whole) if edit else ():
        if fix.result.verdict == "passed" and fix.keeps_goals and not fix.broken_rules:
            fixed = WorkState(fix.trial.session)
            # A policy that admits nobody keeps the intruder out, and only the next goal tells that it is no fix.
            revealed = [one for one in fixed.mistakes if one.goal and one.goal not in wrong.cases]
            if not any(map(fixed.confirm, revealed)):
                return fixed
    return None


def _about_choice(example: Example, wrong: WorkState, goal: Goal) -> Example:
    result = next(result for result in wrong.evaluation.goals if result.id == goal.id)
    chosen = Line("removed", result.expected)
    right = []
    for option in goal.options:
        work = wrong.runner.work._replace(choices=((goal.id, option.name),))
        if replace(wrong.runner, work=work).check(goal).verdict == "passed":
            right.append(option)
    return {
        **example,
        "done": [*example["done"], Listing("edit", "The answer", [chosen._replace(role="plain")])],
        "observed": as_sentence(result.found or "this is not the right option"),
        "fix": [Listing("edit", "The answer", [chosen, *(Line("added", option.text) for option in right)])],
        "fix_source": "tested edit",
        "has_one_fix": True,
    }


# What was done, and what fixed it


def _written_files(session: TaskSession, fixed: TaskSession | None) -> Iterator[Listing]:
    """Yield what the learner has written in each file. Files that the fix edits go alone."""
    texts = _files(session)
    originals = {path: _without_comments(session.files.original(path) or "") for path in texts}
    written = [path for path, text in texts.items() if text != originals[path]]
    corrected = _files(fixed) if fixed else {}
    edited = [path for path in written if corrected.get(path, texts[path]) != texts[path]]
    for path in (edited or written)[-_MAX_FILES:]:
        # If the fix leaves a file alone, what an earlier version has left behind may be the mistake.
        revisions = [] if edited else list(pairwise(_used_versions(session, path)))[-_MAX_FILES:]
        for old, new in revisions:
            yield _diff(f"{path}, edited after it was used", old, new)
        if revisions and fixed:
            continue
        lines = _as_written(edit_listing(path, originals[path], texts[path]).lines)
        if len(lines) > _MAX_LINES and path in edited:
            lines = _excerpt(texts[path], corrected[path])
        yield without_margin(Listing("edit", path, _shortened(lines)))


def _commands(session: TaskSession) -> Iterator[Listing]:
    """Yield the learner's commands, with the effect of each long patch in its place."""
    commands = _changing_commands(session)[-_MAX_COMMANDS:]
    patches = _long_patches(commands)
    effects = list(_object_listings(replayed(session.task, session.variant, ()), session, patches)) if patches else []
    for listing in effects:
        yield listing._replace(lines=_as_written(listing.lines))
    if typed := [command for command in commands if not effects or command not in patches]:
        yield Listing("command", "", _command_lines(typed, "plain"))


def _files(session: TaskSession) -> dict[str, str]:
    return {path: _without_comments(text) for path, text in session.files.texts().items()}


def _used_versions(session: TaskSession, path: str) -> list[str]:
    """Return the texts with which commands have used a file, the oldest first."""
    uses = [one for one in session.commands if path in one.used_files and not one.has_failed]
    texts = [_without_comments(one.used_files[path]) for one in uses if not only_reads(one.text)]
    return [text for text, _ in groupby(texts)]


def _undone_version(wrong: TaskSession, fixed: TaskSession, path: str) -> str:
    """Return the first version of a file that the learner has used and the fix has not, or ""."""
    kept = [_files(fixed)[path], *_used_versions(fixed, path)]
    return next((version for version in _used_versions(wrong, path) if version not in kept), "")


def _diff(title: str, old: str, new: str) -> Listing:
    listing = without_margin(edit_listing(title, old, new, context=2))
    return listing._replace(lines=_shortened(listing.lines))


def _without_comments(text: str) -> str:
    """Remove the comments of YAML, the shell or a Dockerfile. People sign them, in spellings that no filter knows."""
    return _QUOTED_OR_COMMENT.sub(lambda found: found[1] or "", text)


def _as_written(lines: Sequence[Line]) -> list[Line]:
    """Turn a diff into the resulting lines, of which the new ones are marked."""
    if not any(line.role == "added" for line in lines):
        return list(lines)
    role = "decisive" if any(line.role == "plain" and line.text.strip() for line in lines) else "plain"
    return [line._replace(role=role) if line.role == "added" else line for line in lines if line.role != "removed"]


def _excerpt(text: str, corrected: str) -> list[Line]:
    """Return the object that a fix edits. Of a long one, return the kind and the lines around the edit."""
    texts = text.splitlines()
    edits = [one for one in SequenceMatcher(None, texts, corrected.splitlines()).get_opcodes() if one[0] != "equal"]
    first = max(min(edits[0][1], len(texts) - 1), 0) if edits else 0
    first -= first > 0 and texts[first] == "---"  # Lines are added to the end of an object.
    start = max((number for number in range(first + 1) if texts[number].startswith("kind:")), default=0)
    end = next((number for number in range(first + 1, len(texts)) if texts[number] == "---"), len(texts))
    lines = [Line("plain", line) for line in texts[start:end]]
    skipped = min(len(lines) - _MAX_LINES + 2, first - start - _MAX_LINES // 4)
    return [lines[0], _GAP, *lines[skipped:]] if len(lines) > _MAX_LINES and skipped > 2 else lines


def _shortened(lines: Sequence[Line]) -> list[Line]:
    return [*lines[: _MAX_LINES - 1], _GAP] if len(lines) > _MAX_LINES else list(lines)


def _changing_commands(session: TaskSession) -> list[CommandRecord]:
    """Return the commands that have changed something, and the last one that was meant to. Each appears once."""
    files = session.files.texts()
    meant = [one for one in session.commands if not only_reads(one.text) and not is_wait(one.text)]
    meant = [one for one in meant if not one.text.startswith("set ")]  # The replay of a script adds this.
    # A file that was typed or generated in the terminal is shown as a file.
    meant = [one for one in meant if files.keys().isdisjoint(_redirection_targets(one.text))]
    effective = [command for command in meant if not command.has_failed or command is meant[-1]]
    return sorted({command.text: command for command in effective}.values(), key=lambda command: command.start)


def _redirection_targets(text: str) -> list[str]:
    pairs = map(flag_and_value, split_words(text.partition("\n")[0]))
    return [value for flag, value in pairs if flag in (">", ">>")]


def _long_patches(commands: Sequence[CommandRecord]) -> list[CommandRecord]:
    """Return the commands whose effect is easier to read than their text."""
    edits = [one for one in commands if command_name(one.text) in _PATCHES and not one.has_failed]
    return [one for one in edits if len(one.text) > _MAX_PATCH or command_name(one.text) == "kubectl edit"]


def _command_lines(commands: Sequence[CommandRecord], role: Literal["plain", "added", "removed"]) -> list[Line]:
    typed = filter(None, (_without_comments(command.text) for command in commands))
    return _shortened([Line(role, line) for text in typed for line in f"$ {text}".splitlines()])


def _difference(wrong: TaskSession, fixed: TaskSession) -> Iterator[Listing]:
    """Yield the edit of each file, and then the commands that were taken back and those that were added."""
    earlier = _files(wrong)
    edited = {path: text for path, text in _files(fixed).items() if text != earlier.get(path)}
    for path, text in _files(fixed).items():
        if path in edited:
            yield _diff(path, earlier.get(path, ""), text)
        elif undone := _undone_version(wrong, fixed, path):
            yield _diff(f"{path}, before its first use", undone, text)
    yield from _command_difference(wrong, fixed, set(edited))


def _command_difference(wrong: TaskSession, fixed: TaskSession, edited: set[str]) -> Iterator[Listing]:
    before, after = _changing_commands(wrong), _changing_commands(fixed)
    kept = {command.text for command in before} & {command.text for command in after}
    removed = [command for command in before if command.text not in kept]
    # It goes without saying that an edited file is applied, unless that takes the place of other commands.
    added = [one for one in after if one.text not in kept and (removed or edited.isdisjoint(one.used_files))]
    # Nobody can read a patch in JSON from the back of a room. One with a variable belongs to the line that sets it.
    patches = [one for one in added if "\n" in one.text or (command_name(one.text) in _PATCHES and "$" not in one.text)]
    yield from _object_listings(wrong, fixed, patches)
    added = [command for command in added if command not in patches]
    lines = _command_lines([] if patches else removed, "removed") + _command_lines(added[-_MAX_COMMANDS:], "added")
    if lines:
        yield Listing("command", "", lines)


def _object_listings(wrong: TaskSession, fixed: TaskSession, commands: Sequence[CommandRecord]) -> Iterator[Listing]:
    """Yield the diff of each object that some commands of a fix have changed."""
    steps = {command.start for command in commands}
    writes = [write for edit in fixed.edits() for write in edit.writes if write.step in steps]
    written = {object_id(write.new) for write in writes if write.new}
    for key, change in changed_objects(wrong, fixed).items():
        if key in written and change.new:
            old, new = ("\n".join(yaml_lines(obj)) for obj in (change.old, change.new))
            lines = _with_parents(edit_listing("", old, new, context=len(old)).lines)
            yield without_margin(Listing("edit", object_title(change.new), _shortened(lines)))


def _with_parents(lines: Sequence[Line]) -> list[Line]:
    """Return the changed lines of a diff below the two keys that hold them. The other lines are mostly defaults."""
    kept = {number for number, line in enumerate(lines) if line.role != "plain"}
    for number in sorted(kept):
        depth, parents = _depth(lines[number]), 0
        for above in reversed(range(number)):
            if _depth(lines[above]) < depth and parents < _SHOWN_PARENTS:
                kept.add(above)
                depth, parents = _depth(lines[above]), parents + 1
    return [lines[number] for number in sorted(kept)]


def _depth(line: Line) -> int:
    """Return a line's indentation. The first line of an item is between its list and its other lines."""
    text = line.text.lstrip()
    return len(line.text) - len(text) + text.startswith("- ")
