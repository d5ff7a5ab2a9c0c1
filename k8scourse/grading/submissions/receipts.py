"""Finds the lists in the learners' hand-ins. They are read anew in each run, apart from the grader and its caches."""

import json
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import asdict
from pathlib import Path

from k8scourse.grading.audit import HandedIn
from k8scourse.grading.lms.layout import SubmissionTime, read_metadata
from k8scourse.grading.submissions.discovery import Submission
from k8scourse.grading.submissions.work_folders import is_from_newer_release
from k8scourse.host.atomic import atomic_write
from k8scourse.tasks.assignment_file import MANIFEST, MAX_BYTES, Item
from k8scourse.tasks.receipt import Check, Claim, Receipt, read_receipt

MAX_MANIFESTS = 100
"""The limit for one learner."""


def find_hand_ins(submission: Submission, assignment: str) -> list[HandedIn]:
    """Return the lists for an assignment in a learner's files, oldest first."""
    paths = [path for path in submission.other_files if path.name == MANIFEST]
    hand_ins = []
    for path in paths[:MAX_MANIFESTS]:
        if is_from_newer_release(path.parent.parent.parent):
            continue
        receipt = read_receipt(read_metadata(path, MAX_BYTES) or b"")
        if receipt is not None and receipt.assignment == assignment:
            hand_ins.append(HandedIn(receipt, submission.arrival(path)))
    return sorted(hand_ins, key=lambda one: (one.arrival.at, bool(one.arrival.late), repr(one.receipt)))


def save_hand_ins(path: Path, hand_ins: Mapping[str, Sequence[HandedIn]]) -> None:
    """Save the lists by learner for the review page, which does not unpack the submissions. Raises OSError."""
    with atomic_write(path, durable=False) as file:
        file.write(json.dumps(hand_ins, default=asdict))


def load_hand_ins(path: Path) -> dict[str, list[HandedIn]]:
    """Return what `save_hand_ins` wrote, or nothing if the file is missing or damaged."""
    try:
        return {learner: list(_parse(entries)) for learner, entries in json.loads(path.read_bytes()).items()}
    except OSError, ValueError, LookupError, TypeError:
        return {}


def _parse(entries: Iterable[list]) -> Iterable[HandedIn]:
    for receipt, arrival in entries:
        items = {name: Item(**item) for name, item in receipt["items"].items()}
        claims = {}
        for name, (is_started, best, log, check, build) in receipt["claims"].items():
            claims[name] = Claim(is_started, best, log, Check.from_json(check), build)
        yield HandedIn(Receipt(receipt["assignment"], items, claims), SubmissionTime(*arrival))
