"""A problem report as text: lines of `Name: value`, followed by a log in the form of an answer cell.

The page writes the first fields (js/src/labextension/problem-report/report-text.js), so that there is a report even
without a kernel.
"""

import base64
import json
import re
from dataclasses import dataclass, field
from typing import Any

from k8scourse.course.sandbox.private_work import has_added_files, without_added_files
from k8scourse.course.transfer.outgoing import outgoing_actions
from k8scourse.errors import K8sCourseError
from k8scourse.host.encoding import decode_text
from k8scourse.session.actions import HEADER, MAX_LOG_LENGTH, Action, ActionError, check_limits, format_log, parse_log

TITLE = "k8scourse problem report"
MAX_REPORT_BYTES = 8 * MAX_LOG_LENGTH
CELL = "cell"
"""The kind of action for a notebook cell that has run. Only a lesson's report has it."""

_LOG = "\nLog:\n"
_ENCODED = "\nEncoded, so that it gives nothing away (JSON in base64):\n"
_CELL_BLOCK = re.compile(rf"^({CELL}\n(?:\|.*\n)*)", re.MULTILINE)


class ReportError(K8sCourseError, ValueError):
    """A problem report cannot be read or replayed."""


@dataclass
class Report:
    """The content of a problem report.

    Attributes:
        fields: The version, the page, and what the log is about, by name.
        actions: The log.
        spoilers: What a replay needs and the learner should not read by accident, such as an incident's fault.
    """

    fields: dict[str, str] = field(default_factory=dict)
    actions: list[Action] = field(default_factory=list)
    spoilers: dict[str, Any] = field(default_factory=dict)


def format_report(report: Report) -> str:
    """Return the text that follows the page's fields. It omits the course's notes, which have hints and host paths."""
    text = "".join(f"{name}: {value}\n" for name, value in report.fields.items())
    actions = report.actions
    if "Sandbox" in report.fields and has_added_files(actions):
        text += "Added files: left out, with all later edits, so the commands that need them fail in a replay\n"
        actions = without_added_files(actions)
    if actions:
        actions = outgoing_actions(actions, is_task="Task" in report.fields)
        text += _LOG + format_log(actions).removeprefix(f"{HEADER}\n")
    if report.spoilers:
        text += _ENCODED + base64.encodebytes(json.dumps(report.spoilers).encode()).decode()
    return text


def parse_report(content: bytes) -> Report:
    """Read a report, which may be hostile. Raises ReportError."""
    if len(content) > MAX_REPORT_BYTES:
        raise ReportError(f"the file has more than {MAX_REPORT_BYTES} bytes; shorten its log")
    # The learner may have removed something in an editor that adds a byte order mark and carriage returns.
    text = decode_text(content, errors="replace").replace("\r\n", "\n") + "\n"
    readable, _, encoded = text.partition(_ENCODED)
    head, _, log = readable.partition(_LOG)
    title, *lines = head.split("\n")
    if title != TITLE:
        raise ReportError(f'line 1 must be "{TITLE}"; use the file from Report a problem, in the Course menu')
    fields = {}
    for number, line in enumerate(lines, 2):
        if not line.strip() or line.startswith("#"):
            continue
        name, separator, value = line.partition(": ")
        if not separator:
            raise ReportError(f"line {number}: expected `Name: value`; correct or remove the line")
        fields[name] = value.strip()
    return Report(fields, _parse_actions(f"{log}\n", (head + _LOG).count("\n")), _decode(encoded))


def _parse_actions(log: str, lines_before: int) -> list[Action]:
    actions: list[Action] = []
    try:
        for part in _CELL_BLOCK.split(log):
            if _CELL_BLOCK.fullmatch(part):
                rows = part.split("\n")[1:]
                actions.append(Action(CELL, "\n".join(row[2:] for row in rows)))
            else:
                actions += parse_log(part)
            lines_before += part.count("\n")
        check_limits(actions)
    except ActionError as error:
        if error.line is None:
            raise ReportError(f"{error}; shorten it") from None
        raise ReportError(f"line {lines_before + error.line}: {error}; correct or remove the line") from None
    return actions


def _decode(encoded: str) -> dict[str, Any]:
    try:
        spoilers = json.loads(base64.b64decode(encoded)) if encoded else {}
    except ValueError, RecursionError:
        spoilers = None
    if not isinstance(spoilers, dict):
        raise ReportError("the encoded part at the end is damaged; ask for the file as it was saved")
    return spoilers
