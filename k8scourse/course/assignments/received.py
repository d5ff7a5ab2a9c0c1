"""The assignments in a working folder: their files, and what the learner has answered.

An assignment's folder has its manifest, a notebook for each exercise or page, and a Markdown file for each question.
The notebooks are generated here, so that an assignment file cannot put Python into them.
"""

# These import the simulator, which writing an assignment's files does not need.
__lazy_modules__ = [
    "k8scourse.course.attempts.answer_text",
    "k8scourse.course.attempts.attempt",
    "k8scourse.course.help.unapplied",
]

import json
from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any, Literal, NamedTuple

from k8scourse.content.loader import find_task
from k8scourse.course.assignments.exercise_notebook import handout_notebook, page_notebook
from k8scourse.course.attempts.answer_text import answers_digest
from k8scourse.course.attempts.attempt import Attempt, attempt_path, check_of, work_digest
from k8scourse.course.attempts.trust import with_trust
from k8scourse.course.help.unapplied import files_to_try
from k8scourse.course.working_folder.course_files import cell_sources, plain_notebook, serialize_notebook
from k8scourse.course.working_folder.location import FOLDER as ATTEMPTS_FOLDER
from k8scourse.course.working_folder.progress import Entry, progress_key
from k8scourse.course.working_folder.restored_notebooks import with_inert_notes
from k8scourse.kube.machinery.text import pluralize
from k8scourse.session.action_log import ActionLog, has_work
from k8scourse.session.actions import is_log
from k8scourse.tasks.assignment_file import (
    FOLDER,
    MANIFEST,
    AssignmentError,
    Item,
    LearnerAssignment,
    read_manifest,
)
from k8scourse.tasks.handout import parse_handout
from k8scourse.tasks.receipt import Check, Claim, log_checksum
from k8scourse.tasks.variants import SELF_STUDY
from k8scourse.upgrades.replaced_tasks import replaced_tasks

Reader = Callable[[str], bytes | None]
"""Returns a file of the working folder, or None if it does not exist."""

MALFORMED = (ValueError, LookupError, TypeError, AttributeError, RecursionError, OverflowError)
"""What using a handout or a notebook with the wrong structure raises."""


class ItemStatus(NamedTuple):
    """What a submission holds for one task or question."""

    title: str
    state: Literal["done", "started", "empty"]
    detail: str


def find_assignment(folder: Path, name: str) -> LearnerAssignment:
    """Return an opened assignment by its name or by that of its folder. Raises AssignmentError or OSError."""
    opened = _opened_assignments(folder)
    matches = [assignment for key, assignment in opened.items() if name in (key, assignment.name)]
    if len(matches) != 1:
        remedy = f"name one of {', '.join(opened)}" if opened else "open its file first"
        raise AssignmentError(f'there is {"more than one" if matches else "no"} assignment "{name}"; {remedy}')
    return matches[0]


def _opened_assignments(folder: Path) -> dict[str, LearnerAssignment]:
    opened = {}
    for path in sorted(folder.glob(f"{FOLDER}/*/{MANIFEST}")):
        if assignment := read_manifest(path.read_bytes()):
            opened[path.parent.name] = assignment
    return opened


def assigned_exercise(folder: Path, name: str) -> Item | None:
    """Return the exercise with the ID *name* from the assignments that are opened in a working folder."""
    items = (item for assignment in _opened_assignments(folder).values() for item in assignment.items)
    return next((item for item in items if item.kind == "exercise" and item.id == name), None)


def attempt_key(item: Item) -> str:
    """Return the key under which the work on a task or an exercise is saved."""
    return progress_key(item.id, item.variant or SELF_STUDY)


def log_name(item: Item) -> str:
    """Return the path of an item's log in the working folder."""
    return f"{ATTEMPTS_FOLDER}/{attempt_path(attempt_key(item)).as_posix()}.jsonl"


def other_logs(folder: Path, item: Item) -> list[Path]:
    """Return the work on other variants of an exercise whose own has none, as after a mistyped ID or a new group."""
    own = folder / log_name(item)
    logs = sorted(own.parent.glob(f"{own.stem.partition('@')[0]}@{'?' * len(item.variant)}.jsonl"))
    action_logs = {log: ActionLog.from_bytes(log.read_bytes()) for log in logs}
    started = [log for log, action_log in action_logs.items() if has_work(action_log.actions) or action_log.earlier]
    return [] if own in started else started


def assignment_files(assignment: LearnerAssignment, read: Reader) -> dict[str, bytes]:
    """Return the files to write for a new or corrected assignment. They keep what the learner has written.

    Args:
        assignment: The assignment.
        read: Reads the present files.

    Raises:
        AssignmentError: If an exercise in it is invalid.
    """
    manifest = f"{assignment.folder}/{MANIFEST}"
    previous = read_manifest(read(manifest))
    earlier = {item.id: item for item in (*previous.reading, *previous.items)} if previous else {}
    files = {}
    for item in (*assignment.reading, *assignment.items):
        path = assignment.path(item)
        present = read(path)
        if item.kind == "question":
            files[path] = present or b""
        elif item.kind in ("exercise", "page"):
            notebook = _notebook(item)
            before = earlier.get(item.id, item)
            own = _own_cells(present, before)
            if present is not None and (own is None or (own and before.variant != item.variant)):
                # The file is damaged, or the learner had entered somebody else's ID.
                files[f"{path}.{before.variant or 'old'}.bak"] = present
            elif own:
                _add_cells(notebook, own)
            files[path] = serialize_notebook(notebook).encode(errors="replace")
    # This comes last, so that the Course menu never lists an assignment without its files.
    return {**files, manifest: assignment.to_json()}


def describe_update(previous: LearnerAssignment, corrected: LearnerAssignment) -> str:
    """Tell the learner whether a corrected file moves a deadline, and which tasks are new or different."""
    earlier = {item.id: item for item in previous.items}
    sentences = [f"Updated {corrected.name}. Your work is kept."]
    if any(earlier.get(item.id, item).due != item.due for item in corrected.items):
        sentences.append("The deadline has changed; see the Course menu.")
    titles = []
    for item in corrected.items:
        before = earlier.get(item.id)
        if before is None or replace(before, due=item.due) != item:
            titles.append(f'"{item.title}"')
    if titles:
        sentences.append(f"New or changed: {', '.join(titles)}.")
    return " ".join(sentences)


def _notebook(item: Item) -> dict[str, Any]:
    try:
        if item.kind == "page":
            return page_notebook(item.content)
        handout = parse_handout(item.content)
        if (handout.id, handout.raw["variant"]) != (item.id, item.variant):
            raise ValueError(item.id)
        return handout_notebook(handout)
    except MALFORMED:
        raise AssignmentError(f"{item.id} in the assignment is invalid; ask your instructor for a new file") from None


def _own_cells(content: bytes | None, item: Item) -> list[dict[str, Any]] | None:
    """Return the cells of an item's notebook that were edited or added, or None if it cannot be read."""
    try:
        cells = plain_notebook(json.loads(content or b""))["cells"]
        generated = {"".join(cell["source"]).strip() for cell in _notebook(item)["cells"]}
    except MALFORMED:
        return None
    if item.kind == "exercise":
        # The introduction and the setup may be those of another version.
        setup = [index for index, cell in enumerate(cells) if "\n%handout " in cell["source"]]
        cells = [cell for index, cell in enumerate(cells) if index not in setup and index + 1 not in setup]
    return [cell for cell in cells if cell["source"].strip() not in (*generated, "")]


def _add_cells(notebook: dict[str, Any], cells: list[dict[str, Any]]) -> None:
    """Put answers into their cells, and the learner's other cells at the end."""
    empty = {}
    for cell in notebook["cells"]:
        header = "".join(cell["source"]).partition("\n")[0]
        if header.startswith("%%answer "):
            empty[header] = cell
    for number, cell in enumerate(cells, 1):
        if target := empty.pop(cell["source"].partition("\n")[0], None):
            target["source"] = cell["source"]
            target["metadata"] |= cell["metadata"]
        else:
            notebook["cells"].append({**cell, "id": f"own-{number}"})


def own_work(content: bytes, item: Item) -> tuple[bytes, bool]:
    """Return an item's notebook with the answers and notes of an untrusted one, and whether no code was left out.

    Raises:
        AssignmentError: If the item is invalid.
    """
    notebook = _notebook(item)
    generated = json.dumps(notebook).encode()
    count = len(notebook["cells"])
    _add_cells(notebook, _own_cells(content, item) or [])
    added = notebook["cells"][count:]
    notes = [cell for cell in added if cell["cell_type"] != "code"]
    notebook["cells"][count:] = notes
    return with_inert_notes(json.dumps(notebook).encode(), generated), notes == added


def typed_cells(content: bytes | None, item: Item) -> set[str]:
    """Return what an item's notebook holds that neither the assignment nor a log has."""
    sources = (cell["source"] for cell in _own_cells(content, item) or ())
    return {source for source in sources if not is_log(source.partition("\n")[2])}


def item_claim(assignment: LearnerAssignment, item: Item, read: Reader, progress: Entry, *, checks: bool) -> Claim:
    """Return what the files hold for a task or a question.

    Args:
        assignment: The assignment.
        item: One of its items.
        read: Reads the files that are handed in.
        progress: What the Course menu has for the item.
        checks: Whether to check a log that has changed since its last result. No file is changed.
    """
    content = read(assignment.path(item)) or b""
    if item.kind == "question":
        return Claim(bool(content.strip()))
    log = read(log_name(item)) or b""
    action_log = ActionLog.from_bytes(log)
    recorded = action_log.settings.get("best")
    # The summary shows work whose log is lost or was left out.
    best = max(recorded if isinstance(recorded, int) else 0, progress.get("best", 0))
    claim = Claim(True, best, log_checksum(log), build=str(action_log.settings.get("build", "")))
    if item.kind == "exercise" and _has_unchecked_answer(content, item, action_log):
        return claim
    if not (has_work(action_log.actions) or action_log.earlier):
        return claim._replace(is_started=bool(best or progress.get("answered")))
    if action_log.settings.get("checked work") == work_digest(action_log.actions):
        return claim._replace(check=Check.from_json(action_log.settings.get("check")))
    return claim._replace(check=_check_again(item, log) if checks else None)


def _check_again(item: Item, log: bytes) -> Check | None:
    return _replayed(item, log, lambda attempt: check_of(attempt.check()))


def _replayed[T](item: Item, log: bytes, look: Callable[[Attempt], T]) -> T | None:
    """Return what *look* finds in a temporary replay of a log, or None if that fails."""
    with TemporaryDirectory() as folder:
        path = Path(folder, log_name(item))
        path.parent.mkdir(parents=True)
        path.write_bytes(log)
        try:
            task = with_trust(parse_handout(item.content)) if item.kind == "exercise" else find_task(item.id)
            return look(Attempt(task, task.variant(item.variant or SELF_STUDY), folder))
        except Exception:  # noqa: BLE001 - whatever the cause, the learner must be able to hand in their work
            return None


def item_status(assignment: LearnerAssignment, item: Item, claim: Claim, read: Reader) -> ItemStatus:
    """Return what to tell the learner about a task or a question. The points are those of their own checks."""
    if item.kind == "task" and item.id in replaced_tasks():
        return _replaced_status(item, claim)
    if not claim.is_started:
        return ItemStatus(item.title, "empty", "No answer")
    if item.kind == "question":
        return ItemStatus(item.title, "done", pluralize(len((read(assignment.path(item)) or b"").split()), "word"))
    if item.kind == "exercise":
        with suppress(*MALFORMED):
            untrusted = with_trust(parse_handout(item.content)).untrusted_goals
            item = replace(item, hidden_points=item.hidden_points + sum(untrusted.values()))
    is_unfinished = item.kind == "exercise" and (claim.check is None or claim.check.earned < item.points)
    log = read(log_name(item)) if is_unfinished else None
    if log and (omission := _replayed(item, log, lambda attempt: _omission(attempt, item, claim))):
        return ItemStatus(item.title, "started", omission)
    visible_points = item.points - item.hidden_points
    if not visible_points:
        return ItemStatus(item.title, "done", "Your instructor checks this")
    if claim.check is None:
        return ItemStatus(item.title, "started", "Not checked; open it and select Check")
    earned = max(claim.check.earned, claim.best if item.kind == "task" else 0)
    detail = f"{earned} of {pluralize(visible_points, 'point')}"
    if item.hidden_points:
        detail += f"; your instructor checks {item.hidden_points} more"
    if claim.best > earned:
        detail += f"; you had {claim.best} before, and Undo leads back"
    return ItemStatus(item.title, "done" if earned >= visible_points else "started", detail)


def _omission(attempt: Attempt, item: Item, claim: Claim) -> str:
    """Return what is left to do in an exercise although its points do not say so, or ""."""
    session = attempt.session
    if paths := files_to_try(session):
        return f"Not applied yet: {', '.join(paths)}. Open the task to do so"
    if claim.check is None or claim.check.earned < item.points - item.hidden_points:
        return ""
    if attempt.action_log.earlier and not (session.changes or session.choices or session.files.edited()):
        return "You started over, so your earlier work does not count. Undo leads back to it"
    if unanswered := [goal for goal in attempt.instance.questions if goal.id not in session.choices]:
        return f"Not answered yet: {pluralize(len(unanswered), 'question')}. Open the task to do so"
    return ""


def _replaced_status(item: Item, claim: Claim) -> ItemStatus:
    advice = "An update has replaced this task, so tell your instructor"
    if not claim.is_started:
        return ItemStatus(item.title, "empty", f"No answer. {advice}")
    detail = f"{claim.best} of {pluralize(item.points, 'point')}. {advice}"
    return ItemStatus(item.title, "done" if claim.best >= item.points else "started", detail)


def _has_unchecked_answer(notebook: bytes, item: Item, action_log: ActionLog) -> bool:
    answers = {}
    for _, source in cell_sources(notebook) or ():
        header, _, text = source.partition("\n")
        if header.startswith("%%answer "):
            answers["".join(header.split()[2:])] = text
    is_edited = any(cell["source"].startswith("%%answer ") for cell in _own_cells(notebook, item) or ())
    adopted = action_log.settings.get("cells")
    is_in_log = any(map(is_log, answers.values())) or (isinstance(adopted, list) and answers_digest(answers) in adopted)
    return is_edited and not is_in_log
