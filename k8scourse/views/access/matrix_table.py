"""Renders the access matrix as a filterable table with one row group per subject."""

from typing import NamedTuple

from k8scourse.analysis.access.matrices import EMPTY, SOME_LEGEND, Matrix
from k8scourse.analysis.access.subjects import Subject
from k8scourse.kube.machinery.text import pluralize
from k8scourse.kube.machinery.unknown import UNKNOWN
from k8scourse.views.drawing.markup import Child, Html, breakable, element, groups_table, muted_paragraph, prose, view

MAX_ROWS = 150
"""The row limit. Use a filter to see the remaining rows."""
_LEGEND = f"{SOME_LEGEND}; {EMPTY}. Permissions that all users have are hidden unless you filter by resource."


class SubjectRows(NamedTuple):
    """The permissions of one subject."""

    subject: str
    rows: list[list[str]]
    """A resource and a cell for each verb."""


def select_rows(matrix: Matrix, baseline: Matrix, *, who: str = "", resources: str = "") -> list[SubjectRows]:
    """Select the rows for the subject *who*, or for all subjects if it is empty.

    *resources* contains substrings ("secret deploy") that select rows regardless of access. Without it, rows that also
    appear in *baseline*, the single-group matrix of permissions that all users have, are omitted.
    """
    words = resources.lower().split()
    (group,) = baseline.subjects
    common = baseline.of(group)

    def is_wanted(subject: Subject, row: list[str]) -> bool:
        if words:
            return any(word in row[0].lower() for word in words)
        return subject == group or row not in common

    return [
        SubjectRows(str(subject), [row for row in matrix.of(subject, whole=bool(words)) if is_wanted(subject, row)])
        for subject in matrix.subjects
        if who in ("", str(subject))
    ]


def summary(found: list[SubjectRows]) -> str:
    """Return a one-line count of subjects and rows."""
    number = sum(len(part.rows) for part in found)
    counts = f"{pluralize(len(found), 'subject')}, {pluralize(number, 'row')}"
    return f"{counts}." if number <= MAX_ROWS else f"{counts}, of which the first {MAX_ROWS} are shown."


def to_html(matrix: Matrix, found: list[SubjectRows]) -> str:
    """Render the table. Each row has a data-row attribute with its subject and resource, to identify selected cells."""
    head = [element("th", breakable(word), scope="col") for word in ("resource", *matrix.axes.verbs)]
    bodies: list[Child] = []
    left = MAX_ROWS
    for part in found:
        nothing = "" if part.rows else f": {UNKNOWN if matrix.unknown else 'no permissions'}"
        title = element("th", part.subject, nothing, class_="k8s-who", colspan=len(head), scope="rowgroup")
        bodies.append(element("tbody", element("tr", title), [_row(part.subject, row) for row in part.rows[:left]]))
        left -= len(part.rows)
        if left <= 0:
            break
    table = element("div", groups_table(head, bodies, caption=matrix.title), class_="k8s-scroll", tabindex=0)
    unknown = element("p", prose(matrix.unknown_note)) if matrix.unknown else None
    return view("matrix", matrix.title, unknown, table, muted_paragraph(_LEGEND), style="access")


def _row(subject: str, row: list[str]) -> Html:
    cells = [element("td", cell, class_=f"k8s-{cell}") if cell else element("td") for cell in row[1:]]
    return element("tr", element("th", breakable(row[0]), scope="row"), cells, data_row=f"{subject} {row[0]}")
