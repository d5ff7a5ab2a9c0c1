"""A course with one assignment, and downloads of its submissions in every supported layout."""

import csv
import io
import json
import re
import shutil
import tempfile
import zipfile
from collections.abc import Mapping
from contextlib import chdir, redirect_stderr, redirect_stdout
from pathlib import Path

import yaml

from k8scourse.cli.main import main
from k8scourse.course.assignments.received import find_assignment
from k8scourse.course.attempts.attempt import Attempt
from k8scourse.course.attempts.trust import with_trust
from k8scourse.course.transfer.open_assignment import open_assignment
from k8scourse.grading.classroom.course import load_course
from k8scourse.grading.classroom.roster import variant_for
from k8scourse.grading.handouts import hand_out
from k8scourse.tasks.handout import parse_handout
from tests.support.grading.classes import PLACE_ID, answer, archive, make_exercises, notebook, place, pod, write

SECRET = "a fixed secret for the tests"
NAMES = {"ada": "Ada Lovelace", "bob": "Bob Kahn", "cyd": "Cyd Harrell", "eve": "Eve Adams"}
NUMBERS = {"ada": 201, "bob": 202, "cyd": 203, "eve": 204}
LAYOUTS = ("folders", "canvas", "moodle", "moodle-flat", "gradescope", "nbgrader", "exchange")

Files = Mapping[str, bytes]

_PREFIXES = {
    "folders": "{learner}/",
    "canvas": "{compact}_{number}_77_",
    "moodle": "{name}_{number}_assignsubmission_file/",
    "moodle-flat": "{name}_{number}_assignsubmission_file_",
    "gradescope": "export/submission_{number}/",
    "nbgrader": "submitted/{learner}/homework/",
    "exchange": "inbound/{learner}+homework+2030-01-01 08:00:00.000000 UTC+x/",
}
CANVAS_HEADER = "Student,ID,SIS Login ID,Section,Homework (9)\nPoints Possible,,,,0\n"
"""With this maximum, the points are not scaled."""
MOODLE_HEADER = (
    "Identifier,Full name,Email address,Status,Grade,Maximum grade,Last modified (submission),Last modified (grade)\n"
)


def download(layout: str, files: Mapping[str, Files]) -> dict[str, bytes]:
    """Return the members of a download, given each learner's files."""
    members = {}
    for learner, own in files.items():
        name = NAMES[learner]
        compact = "".join(reversed(name.lower().split()))
        prefix = _PREFIXES[layout].format(learner=learner, name=name, compact=compact, number=NUMBERS[learner])
        members |= {prefix + file: content for file, content in own.items()}
    if layout == "gradescope":
        metadata = {
            f"submission_{NUMBERS[learner]}": {":submitters": [{":email": f"{learner}@example.org"}]}
            for learner in files
        }
        members["export/submission_metadata.yml"] = yaml.safe_dump(metadata).encode()
    return members


def zipped(files: Files) -> bytes:
    """Return a zip archive."""
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w", zipfile.ZIP_DEFLATED) as file:
        for name, content in files.items():
            file.writestr(name, content)
    return buffer.getvalue()


def nested_archives() -> bytes:
    """Return a small archive that expands to a path of 1,000 folders."""
    content = zipped({"a/" * 49 + "a.ipynb": b"{}"})
    for _ in range(19):
        content = zipped({"a/" * 49 + "a.zip": content})
    return content


def opened(learner: str, work: Path | str, name: str = "homework", course: Path = Path()) -> Path:
    """Open an assignment that was handed out, and return its folder in the working folder *work*."""
    own = course / f"handouts/{name}/{name}-{learner}.assignment"
    file = own if own.exists() else own.with_stem(name)
    return Path(work, open_assignment(file.read_bytes(), learner, Path(work), NAMES.get(learner, ""))[0].folder)


def handed_out(learner: str, target: Path | str, name: str = "homework", course: Path = Path()) -> Path:
    """Put only a learner's notebooks into *target*."""
    with tempfile.TemporaryDirectory() as work:
        others = shutil.ignore_patterns("*.json", "*.md")
        return Path(shutil.copytree(opened(learner, work, name, course), target, ignore=others))


def open_attempt(work: Path, task: str, name: str = "homework") -> Attempt:
    """Open an exercise of an assignment as its notebook does, in whose folder the kernel runs."""
    assignment = find_assignment(work, name)
    item = next(item for item in assignment.items if item.id == task)
    handout = with_trust(parse_handout(item.content))
    (work / "notebooks").mkdir(exist_ok=True)
    (work / "course.json").touch()
    with chdir((work / assignment.path(item)).parent):
        return Attempt(handout, handout.variant(item.variant))


class Course:
    """A course in the current folder, operated through the command line. Its exercise is worth 3 points."""

    def __init__(self) -> None:
        self.exercise = place(make_exercises(Path("exercises")))
        self.settings: dict[str, object] = {}
        self.assignment: dict[str, object] = {"exercises": [PLACE_ID]}
        self.other_assignments: dict[str, dict[str, object]] = {}
        self.printed = ""
        Path("secret.txt").write_text(SECRET)
        rows = "".join(f"{learner},{name},{learner}@example.org\n" for learner, name in NAMES.items())
        Path("roster.csv").write_text(f"learner,name,email\n{rows}")

    def manifest(self, learner: str, points: int = 3) -> str:
        """Return an answer that earns 3, 1 or 0 points."""
        app = variant_for(self.exercise, learner, SECRET).values["app"]
        return {3: pod(app), 1: pod(app, selector=""), 0: pod("other")}[points]

    def notebook(self, learner: str, points: int = 3) -> bytes:
        """Return a notebook that earns 3, 1 or 0 points."""
        return json.dumps(notebook(answer(PLACE_ID, self.manifest(learner, points)))).encode()

    def submit(self, members: Files, *, as_zip: bool = False) -> None:
        """Replace the download."""
        shutil.rmtree("lms/download", ignore_errors=True)
        Path("lms/download").mkdir(parents=True)
        self.assignment["submissions"] = "lms/download.zip" if as_zip else "lms/download"
        if as_zip:
            archive(Path("lms/download.zip"), members)
        else:
            for name, content in members.items():
                write(Path("lms/download", name), content)

    def use_worksheet(self, text: str) -> None:
        """Name a Moodle worksheet or a Canvas gradebook in the assignment."""
        Path("sheet.csv").write_text(text)
        self.assignment["worksheet"] = "sheet.csv"

    def write_settings(self) -> None:
        """Write course.yaml."""
        settings = {
            "title": "Test",
            **self.settings,
            "assignments": {"homework": self.assignment, **self.other_assignments},
        }
        Path("course.yaml").write_text(yaml.safe_dump(settings))

    def hand_out(self) -> None:
        """Write the handouts without validating the exercises, which takes seconds and needs their solutions."""
        self.write_settings()
        course = load_course(Path(), "homework")
        hand_out(course, course.assignments["homework"])

    def run(self, *words: str, code: int = 0) -> str:
        """Run a command and return what it prints."""
        self.write_settings()
        with redirect_stdout(io.StringIO()) as out, redirect_stderr(out):
            actual = main(list(words))
        self.printed = out.getvalue()
        assert actual == code, self.printed
        return self.printed

    def grade(self, *options: str, code: int = 0) -> dict[str, str]:
        """Grade the assignment and return each learner's total, which is empty while it is pending."""
        self.run("course", "grade", "homework", "--jobs", "1", *options, code=code)
        return self.column("final-grades.csv", "learner", "earned")

    def column(self, file: str, key: str, value: str) -> dict[str, str]:
        """Return a column of an output file."""
        with Path("grades/homework", file).open(encoding="utf-8-sig", newline="") as table:
            return {row[key]: row[value] for row in csv.DictReader(table)}

    @property
    def attention(self) -> str:
        """The ATTENTION lines of the last command, except those about learners who have submitted nothing."""
        lines = []
        for heading, rows in re.findall(r"^(ATTENTION.*)\n((?:  .*\n)*)", self.printed, re.MULTILINE):
            lines += [f"{heading} {row.strip()}" for row in rows.splitlines()] or [heading]
        return "\n".join(line for line in lines if "zero points, because nothing was submitted" not in line)
