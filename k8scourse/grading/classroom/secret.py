"""The class secret, from which each learner's variant is derived."""

import json
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

from k8scourse.grading.classroom.assigned import RECORDS_FOLDER
from k8scourse.grading.classroom.roster import InvalidRosterError
from k8scourse.host.encoding import EncodingError, read_text
from k8scourse.host.zip_files import open_zip
from k8scourse.tasks.assignment_file import MANIFEST, MAX_BYTES, SUFFIX
from k8scourse.tasks.variants import SELF_STUDY, derive_seed
from k8scourse.upgrades.course_folder import earlier_secret

MIN_SECRET_LENGTH = 16
"""In characters. Shorter secrets can be brute-forced."""


def read_secret(path: Path, folder: Path) -> str:
    """Read the secret of the course in *folder*. How an editor has saved the file makes no difference.

    Raises:
        InvalidRosterError: If the secret is too short, or is not the one with which tasks were handed out.
        OSError: If a file cannot be read.
    """
    try:
        text = read_text(path)
    except EncodingError as error:
        raise InvalidRosterError(str(error)) from error
    plain = text.strip()
    if len(plain) < MIN_SECRET_LENGTH:
        advice = "python3 -c 'import secrets; print(secrets.token_hex(16))' prints a good one"
        raise InvalidRosterError(f"{path}: the secret has fewer than {MIN_SECRET_LENGTH} characters; {advice}")
    # What was handed out shows which reading of the file this course uses.
    for secret in (plain, earlier_secret(text)):
        if _was_used(secret, folder):
            return secret
    if any(_recorded_seeds(folder)):
        raise InvalidRosterError(
            f"{path}: is not the secret with which this course's tasks were handed out; restore it from a backup, "
            f"or move {folder / RECORDS_FOLDER} away to begin with a new class"
        )
    return plain


def _was_used(secret: str, folder: Path) -> bool:
    """Return whether anything that the course has handed out was derived from *secret*."""
    if any(seed == derive_seed(secret, learner, task) for seed, learner, task in _recorded_seeds(folder)):
        return True
    return derive_seed(secret, "", "course") in _course_ids(folder)


def _recorded_seeds(folder: Path) -> Iterator[tuple[str, str, str]]:
    """Yield the seed, the learner and the task of each personal variant that was handed out."""
    for path in folder.glob(f"{RECORDS_FOLDER}/*/[!.]*.json"):
        with suppress(ValueError, LookupError, TypeError, AttributeError):  # Loading its task reports the damage.
            for seed, entry in json.loads(path.read_bytes()).items():
                if seed != SELF_STUDY:
                    yield seed, entry["learner"], f"{path.parent.name}/{path.stem}"


def _course_ids(folder: Path) -> Iterator[str]:
    """Yield the course's ID in each handout. It is the only trace of the secret if no task has variants."""
    for path in folder.glob(f"handouts/*/*{SUFFIX}"):
        with suppress(ValueError, LookupError), open_zip(path) as members:
            manifest = {member.name: member for member in members}[MANIFEST]
            yield json.loads(manifest.read(MAX_BYTES))["course_id"]
