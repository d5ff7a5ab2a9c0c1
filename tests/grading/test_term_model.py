"""Random terms, compared with a simple model of what each learner has earned, and with the laws of grading.

`K8SCOURSE_TERMS=2000 pytest tests/grading/test_term_model.py -k law` tests the laws on that many terms.
"""

import io
import os
import random
import re
import shutil
import tempfile
import zipfile
from contextlib import ExitStack, chdir
from dataclasses import dataclass, field, replace
from datetime import timedelta
from functools import cache, partial
from itertools import takewhile
from pathlib import Path

import pytest
import yaml
from hypothesis import HealthCheck, Phase, settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, initialize, precondition, rule, run_state_machine_as_test

from k8scourse.content.folders import content_dir
from k8scourse.content.loader import find_task
from k8scourse.course.attempts.attempt import Attempt
from k8scourse.course.transfer.download import pack_work
from k8scourse.course.transfer.hand_in import hand_in
from k8scourse.course.transfer.restore import restore_work
from k8scourse.grading.audit import GradeAudit
from k8scourse.grading.classroom.policy import GradingPolicy
from k8scourse.grading.classroom.roster import variant_for
from k8scourse.grading.classroom.scaffold import create_course
from k8scourse.grading.execution import request_handlers
from k8scourse.grading.execution.grade_log import GradeLog
from k8scourse.grading.execution.grader import Grader
from k8scourse.grading.scores.final_grades import compute_final_grades
from k8scourse.tasks import model
from tests.support.effort import examples, seeds
from tests.support.grading.downloads import CANVAS_HEADER, Course, open_attempt, opened
from tests.support.grading.in_process import HereWorkers
from tests.support.grading.terms import TURNING_POINT, Move, Secrets, playing, random_term

EXERCISE = "deployments/scale-out"
WRITTEN = "homework/why"
MILESTONES = list(yaml.safe_load((content_dir("exercises") / "project/project.yaml").read_text("utf-8"))["milestones"])
MILESTONE = f"project/{MILESTONES[0]}"
POINTS = {EXERCISE: 10, WRITTEN: 3, MILESTONE: find_task(MILESTONE).points}
EXTRA = "kubectl create service nodeport extra --tcp=80"
EDITS = {
    "allow the extra": ("alternatives:\n", f"alternatives:\n  - {{description: Allowed., append: {EXTRA}}}\n"),
    "change the values": ("[3, 5]", "[6, 8]"),
    "reword": ("Look at the READY column of", "Count the Pods with"),
}
NUMBERS = {"ada": "201", "bob": "202"}
LEARNERS = st.sampled_from(list(NUMBERS))
WORK = st.lists(st.sampled_from(["extra", "right", "wrong", "write", "milestone"]), min_size=1, max_size=3)

Answers = dict[str, tuple[str, ...]]
"""The steps that a learner has taken on each item. Equal steps are the same answer."""


class WrongGradeError(AssertionError):
    """The export differs from the model."""


@dataclass
class Learner:
    folder: Path
    work: Answers = field(default_factory=lambda: dict.fromkeys(POINTS, ()))
    submitted: Answers = field(default_factory=dict)
    days_late: int = 0
    graded: Answers = field(default_factory=dict)
    first_seen: dict[object, int] = field(default_factory=dict)
    """How late each answer was when a grading run first saw it."""
    upload: int = 0
    attempts: dict[str, dict[int, tuple[float, float, tuple[str, ...]]]] = field(default_factory=dict)
    """For each item and upload, the score when a run last graded it, before and after lateness, and the answer."""
    files: object = None
    """The content of the latest upload."""
    decided: Answers = field(default_factory=dict)
    """The answers for which the instructor has entered 2 points."""


@cache
def solved_milestone() -> bytes:
    with tempfile.TemporaryDirectory() as folder:
        attempt = Attempt.open(MILESTONE, folder)
        attempt.apply_solution()
        assert attempt.check().complete
        return pack_work(Path(folder))[0]


class Term(RuleBasedStateMachine):
    def __init__(self) -> None:
        super().__init__()
        self.stack = ExitStack()
        self.stack.enter_context(chdir(self.stack.enter_context(tempfile.TemporaryDirectory())))
        self.patch = self.stack.enter_context(pytest.MonkeyPatch.context())
        self.patch.setattr("k8scourse.cli.grade.WorkerPool", HereWorkers)
        self.learners = {name: Learner(Path(name)) for name in NUMBERS}
        self.edits: set[str] = set()
        self.is_updated = False
        self.days_late = 0
        self.uploads = 0
        self.course = Course()
        Path("roster.csv").write_text("learner\nada\nbob\n")
        create_course(Path("plan"), "term")
        shutil.rmtree("exercises")
        shutil.copytree("plan/exercises/deployments", "exercises/deployments")
        rubric = {"reason": {"points": 3, "description": "A reason."}}
        self.course.assignment = {
            "exercises": [EXERCISE],
            "tasks": yaml.safe_load(Path("plan/course.yaml").read_text())["assignments"]["project"]["tasks"],
            "written": {"why": {"title": "Why?", "question": "Why?", "rubric": rubric}},
            "due": "2030-03-01 23:59",
            "late": {"per_day": 10},
        }
        self.course.use_worksheet(f"{CANVAS_HEADER}A,201,ada,K,\nB,202,bob,K,\n")

    def teardown(self) -> None:
        self.stack.close()

    @initialize(steps=WORK)
    def begin(self, steps: list[str]) -> None:
        self.assign(set(NUMBERS))
        self.hand_in("ada", steps, is_next_day=False, is_graded=True)

    # Learners

    @rule(name=LEARNERS, steps=WORK)
    def work(self, name: str, steps: list[str]) -> None:
        learner = self.learners[name]
        for step in steps:
            if step == "milestone":
                restore_work(solved_milestone(), learner.folder)
                learner.work[MILESTONE] = (step,)
            elif step == "write":
                learner.work[WRITTEN] += (step,)
                with next(learner.folder.glob("assignments/*/why.md")).open("a") as file:
                    file.write("Nodes fail. ")
            else:
                attempt = open_attempt(learner.folder, EXERCISE)
                replicas = 2 if step == "wrong" else re.search(r"run (\d)", attempt.task.raw["task"])[1]
                attempt.run(f"kubectl scale deployment --all --replicas={replicas}")
                if step == "extra":
                    attempt.run(EXTRA)
                learner.work[EXERCISE] += (step,)

    @rule(name=LEARNERS, opens_first=st.booleans())
    def move_to_another_computer(self, name: str, opens_first: bool) -> None:
        learner = self.learners[name]
        download = pack_work(learner.folder)[0]
        shutil.rmtree(learner.folder)
        if opens_first:
            opened(name, learner.folder)
            open_attempt(learner.folder, EXERCISE)
        restore_work(download, learner.folder)

    @rule(name=LEARNERS, steps=WORK | st.just([]), is_next_day=st.booleans(), is_graded=st.booleans())
    def hand_in(self, name: str, steps: list[str], is_next_day: bool, is_graded: bool) -> None:
        self.work(name, steps)
        self.days_late = min(self.days_late + is_next_day, 5)
        learner = self.learners[name]
        upload = hand_in(learner.folder, "homework").archive
        with zipfile.ZipFile(io.BytesIO(upload)) as packed:
            files = set(map(packed.read, packed.namelist()))
        if files != learner.files:  # A new time for the same files would be a correction.
            self.uploads += 1
            learner.files = files
            learner.submitted = dict(learner.work)
            learner.days_late = self.days_late
            learner.upload = self.uploads
            folder = Path("submissions/homework", name)
            folder.mkdir(parents=True, exist_ok=True)
            (folder / "upload.zip").write_bytes(upload)
            (folder / "timestamp.txt").write_text(f"2030-03-0{1 + self.days_late} 10:{self.uploads:02}:00 UTC")
        if is_graded:
            self.grade()

    # The instructor

    @rule(readers=st.sets(LEARNERS))
    def assign(self, readers: set[str]) -> None:
        self.course.hand_out()
        for name in readers:
            opened(name, self.learners[name].folder)

    @rule(edit=st.sampled_from(list(EDITS)), lists_regrade=st.booleans())
    def edit_the_task(self, edit: str, lists_regrade: bool) -> None:
        path = Path("exercises", EXERCISE, "exercise.yaml")
        if edit not in self.edits:
            assert EDITS[edit][0] in path.read_text()
            path.write_text(path.read_text().replace(*EDITS[edit]))
        self.edits.add(edit)
        if lists_regrade:
            self.course.assignment["regrade"] = [EXERCISE]
        self.grade()

    @precondition(lambda self: not self.is_updated)
    @rule()
    def update_the_package(self) -> None:
        """Install a build whose checker deducts less for a broken rule."""
        check = request_handlers.check_answer
        self.patch.setattr(
            request_handlers, "check_answer", lambda *args, **more: replace(check(*args, **more), penalty_share=0.2)
        )
        for module in ("tasks.model", "grading.execution.grader"):
            self.patch.setattr(f"k8scourse.{module}.build_id", lambda: "updated")
        # A real update restarts the process, and so forgets the digest of a task that is already loaded.
        forget = partial(vars(find_task(MILESTONE)).pop, "grading_digest", None)
        forget()
        self.stack.callback(forget)
        self.is_updated = True

    @rule(name=LEARNERS, item=st.sampled_from([EXERCISE, WRITTEN]))
    def override(self, name: str, item: str) -> None:
        learner = self.learners[name]
        if learner.graded.get(item):
            self.course.run("gradebook", "points", name, item, "2", "--reason", "read it")
            learner.decided[item] = learner.graded[item]

    @rule()
    def kill_the_grader(self) -> None:
        """Stop a run between the grade log and the gradebook, and leave the grade log's last line half written."""

        def die(*_: object) -> None:
            raise KeyboardInterrupt

        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(GradeLog, "read", die)
            self.course.grade(code=130)
        grade_log = Path("grades/homework/journal.jsonl")
        grade_log.write_bytes(grade_log.read_bytes()[:-40])

    @rule()
    def grade(self) -> None:
        self.course.grade()
        exported = self.course.column("canvas-grades.csv", "ID", "Homework (9)")
        for name, learner in self.learners.items():
            learner.graded = learner.submitted
            expected = {item: self.earned(learner, item) for item in POINTS}
            answers = {steps for *_, steps in learner.attempts.get(EXERCISE, {}).values()}
            is_held = f"{name}, {EXERCISE}: an attempt was graded before" in self.course.attention
            if is_held and "regrade" in self.course.assignment and len(answers) > 1:
                expected[EXERCISE] = None  # The correction cannot reach an answer that was replaced.
            for item in (EXERCISE, WRITTEN):
                compare(self.course.column("final-grades.csv", "learner", item)[name], expected[item])
                assert expected[item] is not None or re.search(f"{name}, .*{item}", self.course.attention)
            compare(exported.get(NUMBERS[name], ""), None if None in expected.values() else sum(expected.values()))

    def earned(self, learner: Learner, item: str) -> float | None:
        """The model. None is a pending grade."""
        steps = learner.submitted.get(item)
        if not steps:
            return 0
        days_late = learner.first_seen.setdefault((item, steps), learner.days_late)
        late_cost = POINTS[item] * days_late / 10
        if item == WRITTEN:
            return max(0, 2 - late_cost) if learner.decided.get(item) == steps else None
        if steps[-1] == "wrong":
            score = 0
        elif "extra" in steps and "allow the extra" not in self.edits:
            score = 8 if self.is_updated else 5
        else:
            score = POINTS[item]
        attempts = learner.attempts.setdefault(item, {})
        for upload in [learner.upload, *(upload for upload, attempt in attempts.items() if attempt[2] == steps)]:
            attempts[upload] = score, max(0, score - late_cost), steps
        if item in learner.decided:
            return 2 if learner.decided[item] == steps else None
        # The exercise has a hidden goal, so the last upload counts. One that changes no score costs nothing.
        unchanged = takewhile(lambda attempt: attempt[0] == score, reversed(attempts.values()))
        return max(points for _, points, _ in unchanged)


def compare(cell: str, expected: float | None) -> None:
    if (float(cell) if cell else None) != pytest.approx(expected):
        raise WrongGradeError(f"exported {cell or 'nothing'}, but the learner has earned {expected}")


def run_terms(count: int, **options: object) -> None:
    common = {"stateful_step_count": 15, "deadline": None, "suppress_health_check": list(HealthCheck)}
    run_state_machine_as_test(Term, settings=settings(max_examples=count, **common, **options))


@pytest.mark.slow
def test_every_exported_number_is_what_the_learner_has_earned() -> None:
    run_terms(examples(6), phases=[Phase.reuse, Phase.generate])  # Shrinking would run hundreds of terms.


@pytest.mark.slow
def test_a_replaced_upload_without_an_answer_does_not_hold_back_a_correction() -> None:
    term = Term()
    with term.stack:
        term.begin(["right"])
        term.hand_in("bob", ["write"], is_next_day=False, is_graded=True)
        term.hand_in("bob", ["extra"], is_next_day=True, is_graded=False)
        term.edit_the_task("change the values", lists_regrade=True)
        assert term.course.column("final-grades.csv", "learner", EXERCISE)["bob"] == "4"


def without_unsaved_text(name: str, content: bytes) -> bytes:
    return b"" if name.endswith(".md") else content


FAULTS = {
    "a handout's log stays beside its notebook": ("course.working_folder.progress.working_folder", Path.cwd),
    "grading draws the variants again": ("grading.classroom.course.with_record", lambda task, _: task),
    "a written answer is packed unsaved": ("course.transfer.collection.validated", without_unsaved_text),
    "only the last milestone counts": (
        "grading.classroom.course.select_tasks",
        lambda *_, **_options: [f"project/{MILESTONES[-1]}"],
    ),
    "the cache ignores the solutions": (
        "tasks.model.Task.grading_digest",
        property(lambda task: f"{model.build_id()} {task.version}"),
    ),
}


@pytest.mark.long
@pytest.mark.parametrize("fault", FAULTS)
def test_the_model_notices_a_fault_in_grading(fault: str, monkeypatch: pytest.MonkeyPatch) -> None:
    target, replacement = FAULTS[fault]
    monkeypatch.setattr(f"k8scourse.{target}", replacement)
    with pytest.raises(WrongGradeError):
        run_terms(100, derandomize=True, phases=[Phase.generate], report_multiple_bugs=False)


# Laws, which need no model: each compares two plays of the same term.


def terms(telling: int) -> list[object]:
    """For parametrize: the seed of a term in which 0.10.0 broke the law, and further seeds that are marked `long`."""
    if count := int(os.environ.get("K8SCOURSE_TERMS", "0")):
        return list(range(count))
    return [telling, *(pytest.param(seed, marks=pytest.mark.long) for seed in seeds(8) if seed != telling)]


@pytest.mark.slow
@pytest.mark.parametrize("seed", terms(7))
def test_law_the_same_inputs_give_the_same_grades_in_any_order_and_after_any_number_of_runs(seed, tmp_path) -> None:
    term = random_term(seed)
    with playing(term, tmp_path / "as it happened") as first:
        for move in term.moves:
            first.do(move)
        expected = first.grades()
    inputs = [move for move in term.moves if move.kind in ("hand in", "extend", "comment")]
    random.Random(seed).shuffle(inputs)
    with playing(term, tmp_path / "shuffled", earlier=first) as second:
        second.rule(first.rulings)
        if first.moment:  # It is an input too. Some of the work from before it has not been downloaded yet.
            for move in (term.moves[0], *inputs[::2]):
                if move.time < first.moment:
                    second.do(move)
            second.do(Move("give out", first.moment))
        for move in inputs:
            second.do(move)
        for _ in range(2):
            second.do(term.moves[-1])
            assert second.grades() == expected


@pytest.mark.slow
@pytest.mark.parametrize("seed", terms(1))
def test_law_nothing_that_a_learner_receives_before_the_moment_depends_on_a_secret(seed, tmp_path) -> None:
    term = random_term(seed)._replace(uses_moodle=True)
    other = Secrets("{kubernetes.io/hostname: n2}", hidden_node="n1", comment="Name the node.")
    histories = []
    play = None
    for number, secrets in enumerate((Secrets(), other)):
        received = []
        with playing(term, tmp_path / str(number), secrets, earlier=play) as play:
            for move in takewhile(lambda move: move.kind != "give out", term.moves):
                play.do(move)
                if move.kind == "grade" and not play.moment:
                    received.append(play.received())
        histories.append(received)
    assert histories[0] == histories[1] != []


@pytest.mark.slow
@pytest.mark.parametrize("seed", terms(2))
def test_law_work_after_the_moment_raises_no_grade(seed, tmp_path) -> None:
    term = random_term(seed)
    moment = term.moves[TURNING_POINT]
    moves = [move._replace(kind="give out") if move == moment else move for move in term.moves]
    with playing(term, tmp_path / "with later work") as first:
        for move in moves:
            first.do(move)
        first.do(Move("grade", moment.time + timedelta(weeks=2)))
        grades = first.grades()
    with playing(term, tmp_path / "without", earlier=first) as second:
        second.rule(first.rulings)
        for move in moves:
            if move.kind == "extend" or (move.kind == "hand in" and move.time < moment.time):
                second.do(move)
        second.do(Move("grade", first.now))
        # A grade that waits for a ruling may become any number.
        earned = {place: points for place, points in second.grades().items() if points is not None}
    assert {place: grades[place] for place in earned if (grades[place] or 0) > earned[place]} == {}


# The audit must catch what scoring gets wrong, without knowing how.

EVALUATE = Grader.evaluate
DEADLINE = GradingPolicy.deadline


def with_another_task(grader, task, variant, answers, call, **options):
    other = grader.exercises[0] if task.id == EXERCISE else task
    reply = EVALUATE(grader, other, other.variant(variant.seed), answers, call, **options)
    return {**reply, "result": {**reply["result"], "version": task.version}}


def with_another_variant(grader, task, variant, answers, call, **options):
    others = (variant_for(task, name, grader.secret) for name in "abcdefgh")
    other = next((one for one in others if one.values.get("replicas") != variant.values.get("replicas")), variant)
    return EVALUATE(grader, task, other, answers, call, **options)


def with_another_answer(grader, task, variant, _, call, **options):
    return EVALUATE(grader, task, variant, {"": "kubectl get pods"}, call, **options)


def with_earlier_deadline(*arguments):
    deadline = DEADLINE(*arguments)
    return replace(deadline, due=deadline.due - timedelta(days=1))


def with_swapped_scores(*arguments):
    final = compute_final_grades(*arguments)
    first, *others, last = final.marks
    return replace(final, marks=(replace(first, earned=last.earned), *others, replace(last, earned=first.earned)))


SCORING_FAULTS = {
    "a task is dropped": ("cli.grade.Grader", lambda tasks, *rest, **more: Grader(tasks[:-1], *rest, **more)),
    "an answer is checked as another task": ("grading.execution.grader.Grader.evaluate", with_another_task),
    "two scores are swapped": ("grading.gradebook.book.compute_final_grades", with_swapped_scores),
    "the deadline is shifted": ("grading.classroom.policy.GradingPolicy.deadline", with_earlier_deadline),
    "the grade log is stale": ("grading.execution.grade_log.GradeLog.has", lambda *_: True),
    "the cache is stale": ("grading.execution.grader.Grader.evaluate", with_another_answer),
    "a classmate's variant is used": ("grading.execution.grader.Grader.evaluate", with_another_variant),
    "a log is overlooked": ("grading.execution.reader.saved_attempt", lambda _: None),
}


@pytest.mark.slow
@pytest.mark.parametrize("fault", SCORING_FAULTS)
def test_the_audit_holds_back_a_grade_that_a_fault_in_scoring_has_lowered(fault: str) -> None:
    term = Term()
    try:
        term.course.assignment["tasks"] = [MILESTONE]
        term.assign(set(NUMBERS))
        term.hand_in("bob", [], is_next_day=False, is_graded=False)
        term.hand_in("ada", ["wrong"], is_next_day=False, is_graded=fault == "the grade log is stale")
        term.hand_in("ada", ["right"], is_next_day=False, is_graded=False)
        # The test of the answer key would catch some of these faults before the audit sees them.
        term.patch.setattr("k8scourse.grading.execution.grader._Grading._doubt_about_key", lambda *_: "")
        target, replacement = SCORING_FAULTS[fault]
        term.patch.setattr(f"k8scourse.{target}", replacement)
        assert term.course.grade()["ada"] == ""
        assert "201" not in term.course.column("canvas-grades.csv", "ID", "Homework (9)")
        assert "ada, " in term.course.attention
        # Nothing else would have noticed.
        term.patch.setattr(GradeAudit, "review", lambda _self, _learner, _record, final, _decisions: final)
        unaudited = term.course.grade()["ada"]
        assert unaudited != "10" or fault == "two scores are swapped"
        assert unaudited != "" or fault == "a log is overlooked"
    finally:
        term.teardown()
