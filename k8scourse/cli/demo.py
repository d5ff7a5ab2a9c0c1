"""A small class that has handed in its homework, for `k8scourse course init --demo`."""

from collections.abc import Mapping
from contextlib import closing
from datetime import date, timedelta
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any, NamedTuple

from k8scourse.content.questions import asked_beside
from k8scourse.course.attempts.attempt import Attempt
from k8scourse.course.transfer.hand_in import hand_in
from k8scourse.course.transfer.open_assignment import open_assignment
from k8scourse.course.working_folder.progress import Progress
from k8scourse.grading.classroom.course import COURSE_FILE, OVERRIDES_FILE, load_course
from k8scourse.grading.classroom.roster import variant_for
from k8scourse.grading.gradebook import history
from k8scourse.grading.gradebook.book import Gradebook
from k8scourse.grading.handouts import hand_out
from k8scourse.tasks.handout import parse_handout
from k8scourse.tasks.variants import substitute_variables

ASSIGNMENT = "homework"

_COURSE = """\
# yaml-language-server: $schema=schemas/course.schema.json
title: A demonstration class
late: {{per_day: 10, at_most: 50}}
assignments:
  homework:
    tasks: [concepts/pod-from-nothing, concepts/room-for-the-sale]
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
_REPLICA_SET = "kubectl scale replicaset --all --replicas=$(replicas)"
_POD = """\
apiVersion: v1
kind: Pod
metadata:
  name: $(name)
  labels:
    app: {label}
spec:
  containers:
    - name: photo-shop
      image: photo-shop:2.0
      env:
        - name: SHOP_TITLE
          value: $(title)
"""


class _Way(NamedTuple):
    """What a learner tried, with a Check after each try, and what they answered in the lessons.

    Attributes:
        labels: The values of the Pod's label `app`.
        requests: The CPU requests for the sale.
        detour: A command that they ran in the exercise, and then undid.
        votes: The index of the option that they chose in each prediction.
    """

    labels: tuple[str, ...] = ("web",)
    requests: tuple[str, ...] = ("$(sale.least)",)
    detour: str = ""
    votes: tuple[int, int] = (2, 2)
    explanation: str = ""
    takes_hint: bool = False


_WAYS = {
    "ada": _Way(
        requests=("800m", "$(sale.least)"),
        explanation="The scheduler adds up the requests, not the usage. I would look for requests that are too large.",
    ),
    "ben": _Way(("shop", "web"), ("800m", "$(sale.fits)"), _REPLICA_SET, (1, 1), takes_hint=True),
    "chloe": _Way(("night", "web"), votes=(2, 0), explanation="The free CPU is spread over several nodes."),
    "dev": _Way(requests=("0.8", "$(sale.least)"), detour=_REPLICA_SET, votes=(2, 1)),
    "emi": _Way(("shop", "web"), ("800m",), votes=(0, 1), explanation="The dashboard is out of date.", takes_hint=True),
    "femi": _Way(
        requests=("10m", "$(sale.least)"),
        votes=(2, 1),
        explanation="Requests reserve CPU even if nobody uses it. Check `kubectl describe node` before buying.",
    ),
    "gus": _Way(("photo-shop", "web"), ("800m", "$(sale.fits)"), _REPLICA_SET, (1, 1)),
    "hana": _Way(votes=(2, 2)),
}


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
            values = variant_for(assignment.exercises[-1], member.id, course.secret).values
            _submit(member, values, handout, assignment.submissions / member.id, due)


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


def _submit(member: _Member, values: Mapping[str, Any], handout: bytes, target: Path, due: date) -> None:
    """Do the homework as a learner would, and put the file from Hand in into *target*."""
    with TemporaryDirectory() as work:
        opened, _ = open_assignment(handout, member.id, Path(work), member.name)
        *_, exercise, question = opened.items
        way = _WAYS[member.id]
        _do_lessons(way, Path(work))
        task = parse_handout(exercise.content)
        attempt = Attempt(task, task.variant(exercise.variant), work)
        if way.detour:
            attempt.run(substitute_variables(way.detour, values))
            _check(attempt)
            attempt.undo()
        for command in ("kubectl get pods", member.command, "sleep 30", "kubectl get pods"):
            attempt.run(substitute_variables(command, values))
        Path(work, opened.path(question)).write_text(member.essay, "utf-8")
        submission = hand_in(Path(work), ASSIGNMENT)
    target.mkdir(parents=True)
    (target / submission.file_name).write_bytes(submission.archive)
    (target / "timestamp.txt").write_text(f"{due + timedelta(days=member.days_late)} 18:30\n", "utf-8")


def _do_lessons(way: _Way, work: Path) -> None:
    pod = Attempt.open("concepts/pod-from-nothing", work)
    for label in way.labels:
        _try_file(pod, "pod.yaml", _POD.format(label=label))
    sale = Attempt.open("concepts/room-for-the-sale", work)
    given = sale.session.files.texts()["web.yaml"]
    if way.takes_hint:
        sale.next_hint()
    for request in way.requests:
        _try_file(sale, "web.yaml", given.replace("cpu: 800", f"cpu: {request}"))
    predictions, questions = asked_beside([pod.task.id, sale.task.id])
    votes = zip(predictions, way.votes, strict=True)
    Progress(work).merge({prediction.id: {"choice": prediction.options[index].id} for prediction, index in votes})
    if way.explanation:
        answer = work / questions[-1].answer_file
        answer.parent.mkdir()
        answer.write_text(way.explanation, "utf-8")


def _try_file(attempt: Attempt, path: str, text: str) -> None:
    attempt.write(path, substitute_variables(text, attempt.variant.values))
    attempt.run(f"kubectl apply -f {path}")
    _check(attempt)


def _check(attempt: Attempt) -> None:
    """Select Check, without waiting for its search for a fix."""
    attempt.note_requested_check()
    attempt.check()
