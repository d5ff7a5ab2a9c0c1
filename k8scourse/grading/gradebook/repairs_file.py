"""The text file with the instructor's rulings on unforeseen changes, and on doubtful repairs in exams."""

from pathlib import Path

from k8scourse.checking.rulings import Ruling
from k8scourse.grading.classroom.config_file import read_config_file
from k8scourse.grading.gradebook.entry_file import write_entries
from k8scourse.grading.scores.rulings import CourseRulings
from k8scourse.kube.machinery.yaml_writer import dump_yaml

REPAIRS_FILE = "repairs.yaml"

_HEADER = """\
# Written by `k8scourse course review`. You can edit this file.
# A `case` stands for all answers that differ from what you expected in the same way.
"""
_TEXT = {"type": "string"}
_ENTRY = {
    "type": "object",
    "properties": {"exercise": _TEXT, "case": _TEXT, "accepted": {"type": "boolean"}, "about": _TEXT, "reason": _TEXT},
    "required": ["exercise", "case", "accepted"],
    "additionalProperties": False,
}
_SCHEMA = {
    "type": "object",
    "properties": {"repairs": {"type": ["array", "null"], "items": _ENTRY}},
    "required": ["repairs"],
    "additionalProperties": False,
}


def read_repairs(path: Path) -> CourseRulings:
    """Read the file if it exists. Raises InvalidScenarioFileError, which names the line and the key, or OSError."""
    if not path.exists():
        return {}
    file = read_config_file(path, _SCHEMA)
    rulings = {}
    for index, entry in enumerate(file.value["repairs"] or ()):
        key = entry["exercise"], entry["case"]
        if key in rulings:
            raise file.error(("repairs", index), f"is the second entry for {', '.join(key)}; delete one of them")
        rulings[key] = Ruling(entry["accepted"], entry.get("reason", ""), entry.get("about", ""))
    return rulings


def write_repairs(path: Path, rulings: CourseRulings) -> None:
    """Replace the entries of the file. Raises OSError."""
    entries = {}
    for (exercise, case), ruling in rulings.items():
        entry = {"exercise": exercise, "case": case, "accepted": ruling.is_accepted, "about": ruling.about}
        entries[exercise, case] = dump_yaml([entry | ({"reason": ruling.reason} if ruling.reason else {})])
    write_entries(path, _HEADER, "repairs", ("exercise", "case"), entries)
