"""The file in which an instructor hands out an assignment. For the learner who opens it, it is hostile input.

It is a zip archive of data, with no notebook and no code. `assignment.json` has what the class shares, and
`entries/INDEX.json` has one set of tasks. A file for the class holds nothing about a person: any ID selects one of
its entries. A personal file has a single entry, and the ID of its owner.
"""

import io
import json
import operator
import re
import unicodedata
import zipfile
from collections.abc import Collection, Mapping, Sequence
from dataclasses import asdict, dataclass
from typing import Any

from k8scourse.errors import K8sCourseError
from k8scourse.host.filenames import is_portable
from k8scourse.host.zip_files import Member, open_zip
from k8scourse.tasks.markdown import inert_markdown
from k8scourse.tasks.selector import make_selector, select
from k8scourse.upgrades.assignments import entry_in_format_1

SUFFIX = ".assignment"
FORMAT = 2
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

_DAMAGED = (ValueError, ArithmeticError, LookupError, TypeError, AttributeError, RecursionError)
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
_KINDS = {"reading": "chapter|page", "items": "task|exercise|question"}
_ITEM_PATTERNS = {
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
    """A lesson's `task`, an `exercise`, a written `question`, or reading: a built-in `chapter` or a `page`."""
    id: str
    title: str
    points: int = 0
    hidden_points: int = 0
    """The part of the points that only the instructor can check."""
    due: str = ""
    variant: str = ""
    content: str = ""
    """The handout of an exercise, or the Markdown of a question or a page."""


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
    full_name: str | None = None
    """The name that the learner has typed, with which the grader checks their ID. None if they were never asked."""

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
        # JupyterLab shows this form of a question. It is never read back, so a restored manifest cannot supply it.
        pages = {item.id: inert_markdown(item.content) for item in self.items if item.kind == "question"}
        return json.dumps({**asdict(self), "pages": pages}, indent=1).encode()


def normalized_id(learner: str) -> str:
    """Return the form in which learner IDs are compared, because learners type them."""
    return unicodedata.normalize("NFC", learner.strip().casefold())


def write_assignment_file(
    assignments: Sequence[LearnerAssignment], secret: str = "", *, is_personal: bool = False
) -> bytes:
    """Return the file for one or more learners of the same assignment.

    Args:
        assignments: What each learner receives.
        secret: The class secret, which hides the IDs.
        is_personal: Whether the file is for its only learner, and refuses other IDs.
    """
    # The order of the roster would tell whose entry each one is.
    entries = sorted({one.items for one in assignments}, key=lambda items: [item.variant for item in items])
    positions = {items: index for index, items in enumerate(entries)}
    indexes = {normalized_id(one.learner): positions[one.items] for one in assignments}
    shared = asdict(assignments[0]) | {
        "format": FORMAT,
        "learner": assignments[0].learner if is_personal else ANYONE,
        "items": len(entries),
        "selector": make_selector(indexes, len(entries), secret) if len(entries) > 1 else [],
    }
    members: dict[str, object] = {MANIFEST: shared}
    for index, items in enumerate(entries):
        members[f"entries/{index}.json"] = {"items": list(map(asdict, items))}
    file = io.BytesIO()
    with zipfile.ZipFile(file, "w") as archive:
        for name, content in members.items():
            archive.writestr(zipfile.ZipInfo(name), json.dumps(content), zipfile.ZIP_DEFLATED)
    return file.getvalue()


def read_assignment_file(content: bytes, learner: str, full_name: str | None = None) -> LearnerAssignment:
    """Return a learner's part of an assignment file.

    Args:
        content: The file.
        learner: The ID that the learner typed.
        full_name: The name that they typed.

    Raises:
        AssignmentError: If the file is invalid, or is the personal file of somebody else.
    """
    learner = learner.strip()
    if not re.fullmatch(_LINE, learner):
        raise AssignmentError("enter the ID that your instructor gave you")
    if full_name and not re.fullmatch(_LINE, full_name):
        raise AssignmentError("enter your name as one short line")
    try:
        with open_zip(content) as entries:
            members = {member.name: member for member in entries}
            if any(name.startswith(f"{FOLDER}/") for name in members):
                raise AssignmentError("the file has saved work; use Restore my work")
            shared = _read_member(members[MANIFEST])
            owner = shared.get("learner", ANYONE)
            if normalized_id(owner) not in (ANYONE, normalized_id(learner)):
                raise _not_for(learner)
            entry = _read_member(members[_entry_name(shared, learner, members)])
            own = {"learner": owner or learner, "full_name": full_name, "items": entry["items"]}
            return parse_assignment({**shared, **own})
    except AssignmentError:
        raise
    except _DAMAGED:
        raise AssignmentError(
            f"the file is damaged or is not an assignment; download the {SUFFIX} file from your instructor again"
        ) from None


def _entry_name(shared: Mapping[str, Any], learner: str, names: Collection[str]) -> str:
    if shared["format"] == FORMAT:
        selector = list(map(operator.index, shared["selector"]))
        return f"entries/{select(selector, normalized_id(learner), operator.index(shared['items']))}.json"
    if shared["format"] != 1:
        raise AssignmentError("the file is for another version of k8scourse; update your installation")
    if name := entry_in_format_1(shared, (normalized_id(learner), ANYONE), names):
        return name
    raise _not_for(learner)


def _not_for(learner: str) -> AssignmentError:
    return AssignmentError(f'the file has no assignment for the ID "{learner}"; check the ID, or ask your instructor')


def _read_member(member: Member) -> Any:
    if member.size > MAX_BYTES:
        raise AssignmentError(f"the assignment is larger than {MAX_BYTES >> 20} MiB, or is damaged")
    return json.loads(member.read(MAX_BYTES))


def read_manifest(content: bytes | None) -> LearnerAssignment | None:
    """Return the assignment in a manifest, or None if that is missing or damaged."""
    try:
        return parse_assignment(json.loads(content or b""))
    except ValueError, RecursionError:
        return None


def parse_assignment(data: Any) -> LearnerAssignment:
    """Validate the JSON form of an assignment. Raises AssignmentError."""
    texts = _texts(data, _PATTERNS, "")
    if data.get("full_name") is not None:
        texts |= _texts(data, {"full_name": f"({_LINE})?"}, "")
    assignment = LearnerAssignment(**texts, reading=_items(data, "reading"), items=_items(data, "items"))
    items = (*assignment.reading, *assignment.items)
    if len(set(map(assignment.path, items))) < len(items) or len({item.id for item in items}) < len(items):
        raise _invalid("items")
    return assignment


def _items(data: Mapping[str, Any], key: str) -> tuple[Item, ...]:
    entries = data.get(key)
    if not isinstance(entries, list):
        raise _invalid(key)
    if len(entries) > MAX_ITEMS:
        raise AssignmentError(f"the assignment has {len(entries)} items, and the limit is {MAX_ITEMS}")
    items = []
    for index, entry in enumerate(entries):
        texts = _texts(entry, {"kind": _KINDS[key], **_ITEM_PATTERNS}, f"{key}[{index}].")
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
