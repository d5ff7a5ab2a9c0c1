"""The text file with what an instructor has added to the class's mistakes: comments, headlines and examples."""

from collections.abc import Collection, Mapping
from dataclasses import replace
from pathlib import Path
from typing import NamedTuple

from k8scourse.grading.classroom.config_file import read_config_file
from k8scourse.grading.gradebook.entry_file import write_entries
from k8scourse.grading.scores.final_grades import FinalGrades
from k8scourse.kube.machinery.yaml_writer import dump_yaml

COMMENTS_FILE = "comments.yaml"

_HEADER = """\
# Written by `k8scourse course review`. You can edit this file.
# Each of the `learners` finds the `comment` in their report and in the LMS. It changes no points.
"""
_TEXT = {"type": "string"}
_ENTRY = {
    "type": "object",
    "properties": {
        **dict.fromkeys(("exercise", "mistake", "about", "comment", "headline", "example"), _TEXT),
        "learners": {"type": "array", "items": _TEXT},
    },
    "required": ["exercise", "mistake", "comment", "learners"],
    "additionalProperties": False,
}
_SCHEMA = {
    "type": "object",
    "properties": {"comments": {"type": ["array", "null"], "items": _ENTRY}},
    "required": ["comments"],
    "additionalProperties": False,
}


class GroupComment(NamedTuple):
    """What an instructor has added to one mistake.

    Attributes:
        text: The comment that the `learners` read.
        about: Says which mistake it is.
        headline: Their own words for it, on the page and on its slide.
        example: The ID of the learner whose work they have chosen to show, or a name such as "wrong answer 2".
    """

    text: str = ""
    learners: tuple[str, ...] = ()
    about: str = ""
    headline: str = ""
    example: str = ""


GroupComments = Mapping[tuple[str, str], GroupComment]
"""By the ID of the exercise and the key of the mistake."""


def read_comments(path: Path, tasks: Collection[str] | None = None) -> GroupComments:
    """Read the comments on one assignment's *tasks*, or on all. A graded ID belongs to only one assignment.

    Raises:
        InvalidScenarioFileError: If the file is invalid. The message names the line and the key.
        OSError: If the file exists and cannot be read.
    """
    if not path.exists():
        return {}
    file = read_config_file(path, _SCHEMA)
    comments = {}
    for index, entry in enumerate(file.value["comments"] or ()):
        key = entry["exercise"], entry["mistake"]
        if key in comments:
            raise file.error(("comments", index), f"is the second entry for {', '.join(key)}; delete one of them")
        optional = [entry.get(name, "") for name in ("about", "headline", "example")]
        comments[key] = GroupComment(entry["comment"], tuple(entry["learners"]), *optional)
    return {key: comment for key, comment in comments.items() if tasks is None or key[0] in tasks}


def write_comments(path: Path, comments: GroupComments) -> None:
    """Replace the entries of the file. Raises OSError."""
    entries = {}
    for (exercise, mistake), (text, learners, about, headline, example) in comments.items():
        entry = {"exercise": exercise, "mistake": mistake, "about": about, "comment": text, "learners": list(learners)}
        entry |= {name: own for name, own in (("headline", headline), ("example", example)) if own}
        entries[exercise, mistake] = dump_yaml([entry])
    write_entries(path, _HEADER, "comments", ("exercise", "mistake"), entries)


def with_group_comments(final: FinalGrades, comments: GroupComments) -> FinalGrades:
    """Return a learner's grades with the comments for their groups, after any comment for them alone."""
    own = [
        (task, _with_subject(comment)) for (task, _), comment in comments.items() if final.learner in comment.learners
    ]
    marks = []
    for mark in final.marks:
        texts = [mark.comment, *(text for task, text in own if task == mark.exercise)]
        marks.append(replace(mark, comment="\n".join(filter(None, texts))))
    return replace(final, marks=tuple(marks))


def _with_subject(comment: GroupComment) -> str:
    """Name the mistake, because a learner who has corrected it finds it nowhere else in their report."""
    subject = comment.headline or comment.about
    return f'About a mistake in one of your tries, such as "{subject}":\n{comment.text}' if subject else comment.text
