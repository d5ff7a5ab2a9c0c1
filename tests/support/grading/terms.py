"""Random terms as lists of moves, which can be played again in another order or with other secrets."""

import json
import random
import zipfile
from collections.abc import Iterator, Sequence
from contextlib import chdir, contextmanager
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Literal, NamedTuple

import pytest
import yaml

from k8scourse.content.loader import find_task
from k8scourse.course.attempts.recorded_cluster import RecordedCluster
from k8scourse.course.transfer.hand_in import hand_in
from k8scourse.grading.classroom.roster import variant_for
from k8scourse.grading.gradebook import history
from tests.support.grading.classes import PLACE, PLACE_ID, pod, write
from tests.support.grading.downloads import MOODLE_HEADER, NAMES, NUMBERS, SECRET, Course, open_attempt, opened
from tests.support.grading.in_process import HereWorkers

HIDDEN_ID = "demo/hidden"
TASKS = (PLACE_ID, HIDDEN_ID)
LEARNERS = ("ada", "bob", "cyd")
START = datetime(2030, 2, 27, 9, 59, tzinfo=UTC)  # No move is at midnight, which would stand for a whole day.
DUE = "2030-03-01 12:00"
LATE_RULES = ({"per_day": 10, "at_most": 50}, {"per_day": 10, "refused_after": "4d"}, {"per_day": 20, "grace": "1h"})
TURNING_POINT = 9
"""The position in each term of a run that may give out the answers."""
UNFORESEEN = ("kubectl delete node n1", "kubectl cordon n1")


class Move(NamedTuple):
    """Something that happens at a time. Each kind uses only some of the fields."""

    kind: Literal["hand in", "extend", "rule", "comment", "grade", "give out"]
    time: datetime = START
    learner: str = ""
    task: str = ""
    points: int = 0
    """What the answer earns without a ruling."""
    change: str = ""
    """A further command of the learner, on which the instructor has to rule."""
    is_cell: bool = False
    """Whether the work is done in Python, and not in the terminal."""
    is_accepted: bool = False


class Term(NamedTuple):
    """The rules and the moves of a term, which ends with a run of the grader."""

    late: dict[str, object]
    attempts: str
    tasks: Sequence[str]
    moves: Sequence[Move]
    uses_moodle: bool = False
    """Moodle keeps only a learner's latest upload. Otherwise, an nbgrader exchange keeps each one with its time."""


class Secrets(NamedTuple):
    """What only the instructor knows."""

    selector: str = "{disk: fast}"
    """How the solutions place their Pod."""
    hidden_node: str = "n2"
    comment: str = "Select the fast disk."


def random_term(seed: int) -> Term:
    """Draw a term. Learners tend to improve, because only a better answer can gain from what they have read."""
    draw = random.Random(seed)
    tasks = draw.choice([TASKS, TASKS, TASKS[:1]])
    kinds = [*["hand in"] * 3, "grade"]
    kinds += draw.choices(["hand in", "extend", "rule", "comment", "grade"], [3, 1, 2, 2, 2], k=TURNING_POINT - 4)
    kinds.append(draw.choice(["give out", "give out", "grade"]))
    kinds += draw.choices(["hand in", "rule", "extend"], [5, 1, 1], k=3)
    moves = []
    time = START
    for number, kind in enumerate([*kinds, "grade", "rule", "grade"]):
        time += timedelta(hours=draw.choice([1, 7, 19]))
        points = draw.choice([0, 1, 1, 3] if number < TURNING_POINT else [1, 3, 3])
        change = draw.choice(UNFORESEEN) if draw.random() < 0.2 else ""
        flags = draw.random() < 0.5, draw.random() < 0.5
        moves.append(Move(kind, time, draw.choice(LEARNERS), draw.choice(tasks), points, change, *flags))
    return Term(draw.choice(LATE_RULES), draw.choice(["best", "last"]), tasks, moves)


class Play:
    """A course in the current folder, to which the moves of a term happen.

    Attributes:
        uploads: The file of each hand-in. Another play of the same term can use them, and spare the learners' work.
        rulings: The latest ruling on each task and case.
        moment: The time of the first run after which the answers were out.
    """

    def __init__(self, term: Term, secrets: Secrets, uploads: dict[Move, bytes]) -> None:
        self.now = START
        self.term = term
        self.secrets = secrets
        self.uploads = uploads
        self.rulings: dict[tuple[str, str], bool] = {}
        self.moment: datetime | None = None
        self._extended: set[str] = set()
        self._comments: dict[tuple[str, str], dict[str, object]] = {}
        self.course = Course()

    def assign(self) -> None:
        hidden = PLACE.replace("  points: 2\n", "  points: 2\n  hidden: true\n")
        hidden = hidden.replace("node: n2}", f"node: {self.secrets.hidden_node}}}")
        selectors = self.secrets.selector, f"{{kubernetes.io/hostname: {self.secrets.hidden_node}}}"
        for task, text, selector in zip(TASKS, (PLACE, hidden), selectors, strict=True):
            solution = json.dumps(pod("$(app)", selector=f"\n  nodeSelector: {selector}"))
            write(Path("exercises", task, "exercise.yaml"), f"{text}solution: {solution}\n".encode())
        self.course.settings = {"late": self.term.late, "attempts": self.term.attempts}
        self.course.assignment = {"exercises": list(self.term.tasks), "due": DUE}
        rows = [f"Participant {NUMBERS[name]},{NAMES[name]},{name}@example.org,-,,6,-,-,\n" for name in LEARNERS]
        if self.term.uses_moodle:
            self.course.use_worksheet(f"{MOODLE_HEADER.strip()},Feedback comments\n{''.join(rows)}")
        self._write_roster()
        self.course.hand_out()

    def do(self, move: Move) -> None:
        """Make a move. The time of an upload is its own, whenever it reaches the instructor."""
        self.now = max(self.now, move.time)
        match move.kind:
            case "hand in":
                if move not in self.uploads:
                    self.uploads[move] = self._work(move)
                self._deliver(move)
            case "extend":
                self._extended.add(move.learner)
                self._write_roster()
            case "rule":
                cases = self._cases()
                others = {case: True for _, case in cases if case not in self.rulings}
                self.rule(others | {case: move.is_accepted for learner, case in cases if learner == move.learner})
            case "comment":
                entry = {"exercise": move.task, "mistake": move.learner, "learners": [move.learner]}
                self._comments[move.task, move.learner] = entry | {"comment": self.secrets.comment}
                Path("comments.yaml").write_text(yaml.safe_dump({"comments": list(self._comments.values())}))
            case _:
                self._grade(gives_out=move.kind == "give out")

    def rule(self, rulings: dict[tuple[str, str], bool]) -> None:
        """Enter rulings, with the instructor's comment as their reason."""
        self.rulings |= rulings
        entries = []
        for (task, case), is_accepted in self.rulings.items():
            entries.append({"exercise": task, "case": case, "accepted": is_accepted, "reason": self.secrets.comment})
        Path("repairs.yaml").write_text(yaml.safe_dump({"repairs": entries}))

    def _work(self, move: Move) -> bytes:
        folder = Path("learners", move.learner).resolve()
        opened(move.learner, folder)
        attempt = open_attempt(folder, move.task)
        app = variant_for(find_task(move.task, Path("exercises")), move.learner, SECRET).values["app"]
        name = app if move.points else "other"
        manifest = pod(name) if move.points == 3 else pod(name, selector="")
        commands = ["kubectl delete pods --all --now", "kubectl apply -f pod.yaml", *filter(None, [move.change])]
        if move.is_cell:
            cluster = RecordedCluster(lambda: attempt)
            cluster.write("pod.yaml", manifest)
            cluster.shell("\n".join(commands))
        else:
            attempt.write("pod.yaml", manifest)
            for command in commands:
                attempt.run(command)
        return hand_in(folder, "homework").archive

    def _deliver(self, move: Move) -> None:
        if self.term.uses_moodle:
            folder = Path("submissions/homework", move.learner)
            write(folder / "timestamp.txt", f"{move.time:%Y-%m-%d %H:%M} UTC".encode())
        else:
            name = f"{move.learner}+homework+{move.time:%Y-%m-%d %H:%M:%S.%f} UTC+x"
            folder = Path("submissions/homework/inbound", name)
        write(folder / "work.zip", self.uploads[move])

    def _write_roster(self) -> None:
        rows = [f"{name},{name}@example.org,{'3d' if name in self._extended else ''}\n" for name in LEARNERS]
        Path("roster.csv").write_text(f"learner,email,extension homework\n{''.join(rows)}")

    def _cases(self) -> list[tuple[str, tuple[str, str]]]:
        """Return the learner, the task and the case of each unforeseen change in the latest run."""
        cases = []
        for record in map(json.loads, Path("grades/homework/grades.jsonl").read_text().splitlines()):
            for grade in (*record["earlier"], *record["grades"]):
                notes = grade["result"]["notes"] if grade["result"] else ()
                cases += [(record["learner"], (grade["exercise"], note["case"])) for note in notes if "case" in note]
        return cases

    def _grade(self, *, gives_out: bool) -> None:
        self.course.grade(*(["--give-out-answers"] if gives_out else []))
        assert "its time is unknown" not in self.course.printed
        if self.moment is None and "The answers are out" in self.course.printed:
            self.moment = self.now

    def grades(self) -> dict[tuple[str, str], float | None]:
        """Return the points of each learner in each task, or None if there is no number."""
        grades = {}
        for task in self.term.tasks:
            for learner, cell in self.course.column("final-grades.csv", "learner", task).items():
                grades[learner, task] = float(cell) if cell else None
        return grades

    def received(self) -> dict[str, str]:
        """Return every file that can reach a learner."""
        out = Path("grades/homework")
        files = {path.name: path.read_text("utf-8") for path in (*out.glob("reports/*"), out / "moodle-grades.csv")}
        with zipfile.ZipFile(out / "moodle-feedback.zip") as archive:
            return files | {name: archive.read(name).decode() for name in archive.namelist()}


@contextmanager
def playing(term: Term, folder: Path, secrets: Secrets | None = None, earlier: Play | None = None) -> Iterator[Play]:
    """Assign a term's homework in a new folder. The learners hand in the same files as in an *earlier* play."""
    folder.mkdir()
    with chdir(folder), pytest.MonkeyPatch.context() as patch:
        play = Play(term, secrets or Secrets(), earlier.uploads if earlier else {})
        patch.setattr("k8scourse.cli.grade.WorkerPool", HereWorkers)
        patch.setattr(history, "clock", lambda: play.now)
        play.assign()
        yield play
