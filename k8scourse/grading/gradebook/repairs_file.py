"""The text file with the instructor's decisions on unforeseen changes, and on doubtful repairs in exams."""

from pathlib import Path

from k8scourse.grading.classroom.config_file import read_config_file
from k8scourse.grading.gradebook.entry_file import write_entries
from k8scourse.grading.scores.repairs import RepairDecision, RepairDecisions
from k8scourse.kube.machinery.yaml_writer import dump_yaml

REPAIRS_FILE = "repairs.yaml"

_HEADER = """\
# Written by `k8scourse course review`. You can edit this file.
# A `case` stands for all answers that differ from what you expected in the same way.
"""
_TEXT = {"type": "string"}
_ENTRY = {
    "type": "object",
    "properties": {"exercise": _TEXT, "case": _TEXT, "accepted": {"type": "boolean"}, "about": _TEXT},
    "required": ["exercise", "case", "accepted"],
    "additionalProperties": False,
}
_SCHEMA = {
    "type": "object",
    "properties": {"repairs": {"type": ["array", "null"], "items": _ENTRY}},
    "required": ["repairs"],
    "additionalProperties": False,
}


def read_repairs(path: Path) -> RepairDecisions:
    """Read the file if it exists. Raises InvalidScenarioFileError, which names the line and the key, or OSError."""
    if not path.exists():
        return {}
    file = read_config_file(path, _SCHEMA)
    decisions = {}
    for index, entry in enumerate(file.value["repairs"] or ()):
        key = entry["exercise"], entry["case"]
        if key in decisions:
            raise file.error(("repairs", index), f"is the second entry for {', '.join(key)}; delete one of them")
        decisions[key] = RepairDecision(entry["accepted"], entry.get("about", ""))
    return decisions


def write_repairs(path: Path, decisions: RepairDecisions) -> None:
    """Replace the entries of the file. Raises OSError."""
    entries = {}
    for (exercise, case), decision in decisions.items():
        entry = {"exercise": exercise, "case": case, "accepted": decision.is_accepted, "about": decision.about}
        entries[exercise, case] = dump_yaml([entry])
    write_entries(path, _HEADER, "repairs", ("exercise", "case"), entries)
