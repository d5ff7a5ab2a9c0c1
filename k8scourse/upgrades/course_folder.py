"""Upgrades a teacher's course folder. The gradebook has its own migrations, which Alembic runs."""

import json
from collections import defaultdict
from collections.abc import Collection, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from k8scourse.host.atomic import atomic_write
from k8scourse.upgrades.stamp import FORMAT, STAMP, format_of, parse_stamped, refuse_newer

STAMP_FILE = ".k8scourse-format"

_CODES_BY_REASON = {
    "the exercise was handed in without an answer": "untouched",
    "the written answer is empty": "empty text",
}
"""Grade logs of 0.7.0 and earlier have only these sentences."""
_FIELDS_OF_MISTAKE = 4

_Learners = Mapping[tuple[str, str], Collection[str]]
"""Some learners, by the ID of a task and the key of a row on the class's page."""


def check_course_format(folder: Path) -> int:
    """Return the format version of a course folder that this release can open.

    Raises:
        NewerDataError: If the folder is from a newer release.
        OSError: If its stamp cannot be read.
    """
    path = folder / STAMP_FILE
    stamp = parse_stamped(path.read_bytes()) if path.exists() else {}
    refuse_newer(stamp, f"the course in {folder.absolute()}")
    return format_of(stamp)


def upgrade_course_folder(folder: Path) -> None:
    """Give a course folder the present stamp, if it can be written. Its other files are translated on reading."""
    if check_course_format(folder) < FORMAT:
        with suppress(OSError), atomic_write(folder / STAMP_FILE) as file:
            file.write(json.dumps(STAMP) + "\n")


def upgraded_grade(grade: Mapping[str, Any]) -> dict[str, Any]:
    """Return the present form of one exercise's grade in `grades.jsonl` or `journal.jsonl`."""
    present = {"reason_code": _CODES_BY_REASON.get(grade.get("reason", ""), ""), **grade}
    present.pop("misconceptions", None)  # Releases up to 0.9.0 guessed at them.
    present.pop("has_unrelated_logs", None)  # Releases up to 0.8.0 wrote it.
    if result := grade.get("result"):
        present["result"] = upgraded_result(result)
    return present


def upgraded_result(result: Mapping[str, Any]) -> dict[str, Any]:
    """Return the present form of a stored result."""
    if "goals" not in result:
        return dict(result)
    present = {**result, "goals": list(map(_upgraded_goal, result["goals"]))}
    if any(len(entry) > _FIELDS_OF_MISTAKE for entry in result.get("mistakes", ())):
        del present["mistakes"]  # Their keys came from a search for a fix, and would match no other work.
    return present


def _upgraded_goal(goal: Mapping[str, Any]) -> dict[str, Any]:
    """A goal has had its `text` since 0.7.0. In 0.8.0, one sentence stood in the place of its diagnosis.

    In 0.9.0, a diagnosis could begin with its cause in place of the observation.
    """
    present = {"text": "", "diagnosis": None, **goal}
    if sentence := present.pop("explanation", ""):
        place = {"line": goal["line"], "quoted": goal["quoted"]} if goal.get("line") else {}
        present["diagnosis"] = {"observed": sentence, **place}
    if "is_cause_enough" in (present["diagnosis"] or ()):
        diagnosis = present["diagnosis"] = dict(present["diagnosis"])
        if diagnosis.pop("is_cause_enough"):
            diagnosis.update(observed=diagnosis["cause"], cause="")
    return present


def stored_comment_keys(comments: _Learners, rows: _Learners) -> dict[tuple[str, str], tuple[str, str]]:
    """Return the earlier keys under which `comments.yaml` has the entries of some rows, by their present keys.

    The keys of releases up to 0.9.0 cannot be computed any more. An entry also lists its learners, so it reaches them
    under any key. It belongs to a row if no other entry and no other row has exactly those learners.
    """

    def by_learners(keyed: _Learners, others: _Learners) -> dict[object, list[tuple[str, str]]]:
        keys = defaultdict(list)
        for key in keyed.keys() - others.keys():
            keys[key[0], frozenset(keyed[key])].append(key)
        return keys

    stray = by_learners(comments, rows)
    vacant = by_learners(rows, comments)
    return {vacant[who][0]: stray[who][0] for who in stray if len(vacant[who]) == len(stray[who]) == 1}


def earlier_secret(text: str) -> str:
    """Return the secret that releases up to 0.8.0 read from a file with this *text* and a byte order mark."""
    return f"\ufeff{text}".strip()


def with_present_header(text: str) -> str:
    """Return a file such as `overrides.yaml` with the present wording of the header that releases up to 0.8.0 wrote."""
    return text.replace(" You can edit entries, but YAML comments are not kept.", " You can edit this file.")


def is_assigned(course: Path | None, task_id: str, version: str) -> bool:
    """Return whether a course has handed out a version of a task, which an earlier release may have accepted."""
    records = course.glob(f"records/{task_id}*.json") if course else ()
    return any(f'"version": "{version}"'.encode() in record.read_bytes() for record in records)
