"""The file in which an instructor hands out an assignment. For the learner who opens it, it is hostile input.

It is a zip archive. `assignment.json` has what the class shares, and `learners/DIGEST.json` has one learner's tasks
and deadlines. The digest is that of the learner's ID, so the file does not list the class.
"""

from __future__ import annotations

import hashlib
import io
import json
import re
import unicodedata
import zipfile
import zlib
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import asdict, dataclass
from typing import Any

from k8scourse.errors import K8sCourseError
from k8scourse.host.filenames import is_portable

SUFFIX = ".assignment"
FORMAT = 1
FOLDER = "assignments"
"""The folder, inside the working folder, that has one folder for each opened assignment."""
MANIFEST = "assignment.json"
ANYONE = ""
"""The learner ID of the entry that every ID opens, in a course without a roster."""

HAND_IN_NAME = re.compile(r"[^_]+_(?P<learner>.+)\.handin.*")
"""The name of the file from Hand in, with whatever a browser or a learner appends to it."""

MAX_BYTES = 8 * 1024**2
"""The limit for the shared part, and for one learner's part."""
MAX_ITEMS = 500

_NAME = r"[a-z0-9][a-z0-9-]{0,62}"
_TIME = r"\d{4}-\d\d-\d\dT[\d:.]{8,15}[+-]\d\d:\d\d"
_LINE = r"[^\x00-\x1f\x7f-\x9f\ud800-\udfff]{1,300}"
_TEXT = r"[^\ud800-\udfff]*"
_PATTERNS = {
    "course": _LINE,
    "course_id": "[0-9a-f]{16}",
    "name": _NAME,
    "issued": _TIME,
    "learner": _LINE,
    "previous_learner": f"({_LINE})?",
}
_ITEM_PATTERNS = {
    "kind": "task|exercise|question|chapter|notebook",
    "id": f"{_NAME}(/{_NAME})?",
    "title": _LINE,
    "due": f"({_TIME})?",
    "variant": "([0-9a-f]{12})?",
    "content": _TEXT,
}


class AssignmentError(K8sCourseError, ValueError):
    """An assignment cannot be opened or handed in. Nothing was changed."""


@dataclass(frozen=True, slots=True)
class Item:
    """One entry of an assignment."""

    kind: str
    """A lesson's `task`, an `exercise`, a written `question`, or reading: a built-in `chapter` or a `notebook`."""
    id: str
    title: str
    points: int = 0
    hidden_points: int = 0
    """The part of the points that only the instructor can check."""
    due: str = ""
    variant: str = ""
    content: str = ""
    """The handout of an exercise, the Markdown of a question, or the JSON of a notebook."""


@dataclass(frozen=True, slots=True)
class LearnerAssignment:
    """An assignment as one learner receives it."""

    course: str
    course_id: str
    name: str
    issued: str
    """When the file was written, in UTC. A corrected file has a later time."""
    learner: str
    reading: tuple[Item, ...]
    items: tuple[Item, ...]
    previous_learner: str = ""
    """Another ID with which it was opened in the same working folder, whose answers are still there."""

    @property
    def folder(self) -> str:
        """Its path in the working folder. Two courses may use the same name."""
        return f"{FOLDER}/{self.name}-{self.course_id[:6]}"

    @property
    def hand_in_name(self) -> str:
        """The name of the file that the learner submits."""
        learner = re.sub(r'[<>:"/\\|?*]', "-", self.learner)
        return f"{self.name}_{learner}.handin.zip"

    def path(self, item: Item) -> str:
        """Return where the working folder has the answer to a question, or else the notebook of an item."""
        if item.kind == "question":
            return f"{self.folder}/{item.id.rpartition('/')[2]}.md"
        return f"{self.folder}/{item.id}.ipynb"

    def to_json(self) -> bytes:
        """Return the content of its `MANIFEST` in the working folder."""
        return json.dumps(asdict(self), indent=1).encode()


def normalized_id(learner: str) -> str:
    """Return the form in which learner IDs are compared, because learners type them."""
    return unicodedata.normalize("NFC", learner.strip().casefold())


def write_assignment_file(assignments: Iterable[LearnerAssignment]) -> bytes:
    """Return the file for one or more learners of the same assignment."""
    members = {}
    for assignment in assignments:
        shared = asdict(assignment)
        learner = shared.pop("learner")
        # The hand-in is named after the ID, so it needs the roster's spelling.
        capitals = [index for index, letter in enumerate(learner) if letter.isupper()]
        members[_member(assignment.course_id, assignment.name, learner)] = {
            "capitals": capitals,
            "items": shared.pop("items"),
        }
        members[MANIFEST] = {**shared, "format": FORMAT}
    file = io.BytesIO()
    with zipfile.ZipFile(file, "w") as archive:
        for name in sorted(members):  # The order of the roster would tell whose entry each one is.
            archive.writestr(zipfile.ZipInfo(name), json.dumps(members[name]), zipfile.ZIP_DEFLATED)
    return file.getvalue()


def read_assignment_file(content: bytes, learner: str) -> LearnerAssignment:
    """Return a learner's part of an assignment file.

    Args:
        content: The file.
        learner: The ID that the learner typed.

    Raises:
        AssignmentError: If the file is invalid, or has nothing for that ID.
    """
    learner = learner.strip()
    if not re.fullmatch(_LINE, learner):
        raise AssignmentError("enter the ID that your instructor gave you")
    try:
        with zipfile.ZipFile(io.BytesIO(content)) as archive:
            if any(name.startswith(f"{FOLDER}/") for name in archive.namelist()):
                raise AssignmentError("the file has saved work; use Restore my work")
            shared = _read_member(archive, MANIFEST)
            if shared["format"] != FORMAT:
                raise AssignmentError("the file is for another version of k8scourse; update your installation")
            for owner in (learner, ANYONE):
                name = _member(shared["course_id"], shared["name"], owner)
                if name in archive.namelist():
                    own = _read_member(archive, name)
                    spelled = learner if owner == ANYONE else _spelled(learner, own["capitals"])
                    return parse_assignment({**shared, "learner": spelled, "items": own["items"]})
    except AssignmentError:
        raise
    except (zipfile.BadZipFile, zlib.error, EOFError, RuntimeError, ValueError, OverflowError, LookupError, TypeError):
        raise AssignmentError(
            f"the file is damaged or is not an assignment; download the {SUFFIX} file from your instructor again"
        ) from None
    raise AssignmentError(f'the file has no assignment for the ID "{learner}"; check the ID, or ask your instructor')


def _spelled(learner: str, capitals: Sequence[int]) -> str:
    letters = enumerate(unicodedata.normalize("NFC", learner))
    return "".join(letter.upper() if index in capitals else letter.lower() for index, letter in letters)


def _member(course_id: str, assignment: str, learner: str) -> str:
    digest = hashlib.sha256(f"{course_id}\n{assignment}\n{normalized_id(learner)}".encode()).hexdigest()
    return f"learners/{digest}.json"


def _read_member(archive: zipfile.ZipFile, name: str) -> Any:
    member = archive.getinfo(name)
    # The other methods decompress without a limit.
    if member.compress_type not in (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED) or member.file_size > MAX_BYTES:
        raise AssignmentError(f"the assignment is larger than {MAX_BYTES >> 20} MiB, or is damaged")
    with archive.open(member) as file:
        return json.loads(file.read(MAX_BYTES))


def read_manifest(content: bytes | None) -> LearnerAssignment | None:
    """Return the assignment in a manifest, or None if that is missing or damaged."""
    try:
        return parse_assignment(json.loads(content or b""))
    except (ValueError, RecursionError):
        return None


def parse_assignment(data: Any) -> LearnerAssignment:
    """Validate the JSON form of an assignment. Raises AssignmentError."""
    texts = _texts(data, _PATTERNS, "")
    return LearnerAssignment(**texts, reading=_items(data, "reading"), items=_items(data, "items"))


def _items(data: Mapping[str, Any], key: str) -> tuple[Item, ...]:
    entries = data.get(key)
    if not isinstance(entries, list) or len(entries) > MAX_ITEMS:
        raise _invalid(key)
    items = []
    for index, entry in enumerate(entries):
        texts = _texts(entry, _ITEM_PATTERNS, f"{key}[{index}].")
        if not all(map(is_portable, texts["id"].split("/"))):
            raise _invalid(f"{key}[{index}].id")
        for name in ("points", "hidden_points"):
            if type(entry.get(name)) is not int:
                raise _invalid(f"{key}[{index}].{name}")
        items.append(Item(**texts, points=entry["points"], hidden_points=entry["hidden_points"]))
    return tuple(items)


def _texts(data: Any, patterns: Mapping[str, str], place: str) -> dict[str, str]:
    for key, pattern in patterns.items():
        if not (isinstance(data, dict) and isinstance(data.get(key), str) and re.fullmatch(pattern, data[key])):
            raise _invalid(place + key)
    return {key: data[key] for key in patterns}


def _invalid(field: str) -> AssignmentError:
    return AssignmentError(f"the field {field} of the assignment is invalid; ask your instructor for a new file")
