"""A small class that has handed in its homework, for `k8scourse course init --demo`."""

from __future__ import annotations

from contextlib import closing
from datetime import date, timedelta
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

from k8scourse.course.learner.archive import hand_in, open_assignment
from k8scourse.course.learner.attempt import Attempt
from k8scourse.course.tasks.handout import parse_handout
from k8scourse.course.tasks.variants import substitute_variables
from k8scourse.grading.classroom.course import COURSE_FILE, OVERRIDES_FILE, load_course
from k8scourse.grading.classroom.handouts import hand_out
from k8scourse.grading.classroom.roster import variant_for
from k8scourse.grading.gradebook import history
from k8scourse.grading.gradebook.book import Gradebook

ASSIGNMENT = "homework"

_COURSE = """\
# yaml-language-server: $schema=schemas/course.schema.json
title: A demonstration class
late: {{per_day: 10, at_most: 50}}
assignments:
  homework:
    exercises: [deployments/scale-out]
    due: {due} 23:59
    written:
      why-replicas:
        title: Why several replicas?
        question: What does a second replica protect against, and what does it not?
        rubric:
          failure: {{points: 2, description: Names the failure of a Pod or a node.}}
          limit: {{points: 1, description: Names a failure that affects every replica.}}
"""
_SCALE = "kubectl scale deployment $(app)-$(release) --replicas=$(replicas)"
_PATCH = "kubectl patch deployment $(app)-$(release) -p 'spec: {replicas: $(replicas)}'"
_NOT_APPLIED = f"echo '{_SCALE}' > scale.sh"
_BARE_PODS = "for n in $(seq 2 $(replicas)); do kubectl run extra-$n --image=nginx:1.27; done"


class _Member(NamedTuple):
    id: str
    name: str
    command: str = ""
    essay: str = ""
    scores: tuple[int, int] | None = None
    """The instructor's points for each criterion of the essay, unless it is still to be graded."""
    days_late: int = 0
    extension: str = ""


_CLASS = (
    _Member(
        "ada",
        "Ada Okafor",
        _SCALE,
        "One replica serves while the other's node is down. A bad image breaks both.",
        (2, 1),
    ),
    _Member("ben", "Ben Lindqvist", _BARE_PODS, "If a Pod crashes, another one is still there.", (2, 0)),
    _Member(
        "chloe", "Chloe Marchetti", _SCALE, "It covers a crashed Pod, but not a bug in the code.", (2, 1), days_late=2
    ),
    _Member("dev", "Dev Raman", _PATCH, "A node can be drained. A wrong ConfigMap still reaches every Pod.", (2, 1)),
    _Member("emi", "Emi Takeda", _SCALE, "It makes the application faster, unless the database is down.", (0, 1)),
    _Member("femi", "Femi Brandt", _PATCH, "One Pod may fail. If both are on one node, they fail together.", (2, 1)),
    _Member("gus", "Gus Navarro", _SCALE, "Visitors do not notice a restart. They do notice a broken release."),
    _Member("hana", "Hana Petrova", _NOT_APPLIED, "The Service sends requests to the Pod that is left.", (2, 0)),
    _Member("ivo", "Ivo Mensah", extension="4w"),
    _Member("jo", "Jo Castellano", extension="excused"),
)


def add_class(folder: Path) -> None:
    """Give a new course a roster, a homework that was due last week, and its submissions. Raises OSError."""
    due = history.clock().date() - timedelta(weeks=1)
    (folder / COURSE_FILE).write_text(_COURSE.format(due=due), "utf-8")
    rows = [f"{member.id},{member.name},{member.extension}\n" for member in _CLASS]
    (folder / "roster.csv").write_text("".join([f"learner,name,extension {ASSIGNMENT}\n", *rows]), "utf-8")
    course = load_course(folder, ASSIGNMENT)
    assignment = course.assignments[ASSIGNMENT]
    handout = hand_out(course, assignment)[0].read_bytes()
    for member in _CLASS:
        if member.command:
            values = variant_for(assignment.exercises[0], member.id, course.secret).values
            typed = member._replace(command=substitute_variables(member.command, values))
            _submit(typed, handout, assignment.submissions / member.id, due)


def grade_essays(folder: Path) -> None:
    """Enter the points of the written answers that the instructor has already read. Grade the class first."""
    course = load_course(folder, ASSIGNMENT)
    [question] = course.assignments[ASSIGNMENT].questions
    author = history.Author("demonstration", "read the answer")
    with closing(Gradebook(course.gradebook, folder / OVERRIDES_FILE)) as gradebook:
        for member in _CLASS:
            if member.scores is not None:
                scores = zip(question.rubric, member.scores, strict=True)
                earned, comment = question.score([f"{criterion.name}={points}" for criterion, points in scores])
                gradebook.override(member.id, question.id, author, earned=earned, comment=comment)


def _submit(member: _Member, handout: bytes, target: Path, due: date) -> None:
    """Do the homework as a learner would, and put the file from Hand in into *target*."""
    with TemporaryDirectory() as work:
        opened, _ = open_assignment(handout, member.id, Path(work))
        exercise, question = opened.items
        task = parse_handout(exercise.content)
        attempt = Attempt(task, task.variant(exercise.variant), work)
        for command in ("kubectl get pods", member.command, "sleep 30", "kubectl get pods"):
            attempt.run(command)
        Path(work, opened.path(question)).write_text(member.essay, "utf-8")
        submission = hand_in(Path(work), ASSIGNMENT)
    target.mkdir(parents=True)
    (target / submission.file_name).write_bytes(submission.archive)
    (target / "timestamp.txt").write_text(f"{due + timedelta(days=member.days_late)} 18:30\n", "utf-8")
