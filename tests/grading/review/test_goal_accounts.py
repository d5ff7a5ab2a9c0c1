"""The class's page counts every learner once for each goal."""

import json
import random
import re
from collections import Counter
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest

from k8scourse.course.attempts.attempt import Attempt
from k8scourse.course.transfer.hand_in import hand_in
from k8scourse.course.transfer.open_assignment import open_assignment
from k8scourse.grading.lecture.mistakes import Mistake
from k8scourse.grading.review import class_study
from k8scourse.grading.review.goal_accounts import account_for_goals
from tests.support.grading.downloads import Course
from tests.support.grading.in_process import HereWorkers
from tests.support.grading.raw_scores import MISSING, TASK, UNREAD, scored, with_result
from tests.support.grading.reviewing import reviewing

LOGS = "rbac/read-the-logs"
RIGHT = ("[pods]", "[pods, pods/log]")
ADDS_LOGS = ("[pods]", "[pods, logs]")
EDITS = [
    RIGHT,
    ADDS_LOGS,
    ("[pods]", "[pods, pods/logs]"),
    ("[pods]", '["*"]'),
    ("[pods]", "[pods/log]"),
    ("[pods]", "[pods"),
    ("[deployments]", "[deployments, pods/log]"),
    ("watch]", "watch, logs]"),
    ("name: support", "name: other"),
    ("kind: Role", "kind: Rol"),
    ("", ""),
]


def place_at_both_goals(grade) -> list[tuple[str, str]]:
    outcomes = [goal.outcomes["ada"] for goal in account_for_goals([("ada", TASK, grade)])]
    return [tuple(outcome) for outcome in outcomes]


def test_each_failed_goal_is_in_a_row_even_without_evidence() -> None:
    mistakes = [Mistake("first", "goal", "a", "")]
    first, second = place_at_both_goals(with_result(scored(0, 0), mistakes=mistakes))
    assert first == ("group", "first") and second[0] == "group" and second[1] not in ("", "first")
    assert place_at_both_goals(with_result(scored(4, 0), mistakes=mistakes)) == [("met", ""), second]


@pytest.mark.parametrize(
    ("grade", "place"),
    [
        (scored(0, 0, reason_code="untouched"), "not begun"),
        (MISSING, "not begun"),
        (UNREAD, "not checked"),
    ],
)
def test_work_without_stored_mistakes_has_a_place(grade, place) -> None:
    assert place_at_both_goals(grade) == [(place, "")] * 2


def page_of(course: Course, monkeypatch, tries: dict[str, list[tuple[str, str]]]) -> str:
    """Let each learner apply and check some edits of the Role, one after the other, and return the class's page."""
    monkeypatch.setattr(class_study, "WorkerPool", HereWorkers)
    Path("roster.csv").write_text("\n".join(["learner", *tries, ""]))
    course.assignment = {"tasks": [LOGS]}
    course.hand_out()
    for learner, edits in tries.items():
        with TemporaryDirectory() as name:
            open_assignment(Path("handouts/homework/homework.assignment").read_bytes(), learner, Path(name))
            attempt = Attempt.open(LOGS, name)
            for edit in edits:
                attempt.write("support.yaml", attempt.session.files.original("support.yaml").replace(*edit))
                attempt.run("kubectl apply -f support.yaml")
                attempt.note_requested_check()
            attempt.check()
            submission = hand_in(Path(name), "homework")
        Path("submissions/homework", learner).mkdir(parents=True)
        Path("submissions/homework", learner, submission.file_name).write_bytes(submission.archive)
    course.grade()
    with reviewing(course) as client:
        return client.request(client.site.url("statistics")).text


def goal_rows(page: str) -> list[tuple[list[int], dict[str, int]]]:
    """Return the four counts of each goal, and the count of each group by its anchor."""
    rows = []
    for row in re.findall(r'<th scope="row">.*?</tr>', page.partition('class="goals"')[2].partition("<aside")[0]):
        groups = {anchor: int(count) for count, anchor in re.findall(r'<b>(\d+)</b> <a href="#([^"]+)"', row)}
        rows.append((list(map(int, re.findall(r"<td>(\d+)</td>", row))), groups))
    return rows


@pytest.mark.slow
def test_five_learners_who_add_the_same_wrong_item_are_one_row(course, monkeypatch) -> None:
    page = page_of(course, monkeypatch, {f"l{number}": [ADDS_LOGS if number else RIGHT] for number in range(6)})
    assert re.findall(r'class="tally"><p><b>(\d+)</b> of 6', page) == ["5"]
    assert [counts for counts, _ in goal_rows(page)] == [[1, 5, 0, 0], [1, 0, 0, 5]]


@pytest.mark.slow
@pytest.mark.parametrize("seed", [0, *(pytest.param(seed, marks=pytest.mark.long) for seed in range(1, 5))])
def test_everyone_who_failed_a_goal_is_in_exactly_one_place(course, monkeypatch, seed: int) -> None:
    chance = random.Random(seed)
    tries = {f"l{number}": chance.choices(EDITS, k=chance.randint(1, 2)) for number in range(10)}
    page = page_of(course, monkeypatch, tries)
    grades = [json.loads(line)["grades"][0] for line in Path("grades/homework/grades.jsonl").read_text().splitlines()]
    rows = goal_rows(page)
    assert len(rows) == 2
    for position, ((met, grouped, not_begun, waiting), groups) in enumerate(rows):
        verdicts = Counter(grade["result"]["goals"][position]["verdict"] for grade in grades)
        assert (met, grouped + not_begun, waiting) == tuple(map(verdicts.__getitem__, ("passed", "failed", "pending")))
        assert sum(groups.values()) == grouped
    # A rejected file is one row, whichever goal it fails.
    for anchor, count in sum((Counter(groups) for _, groups in rows), Counter()).items():
        assert f"Not corrected: {count}<" in page.partition(f'id="{anchor}"')[2].partition("</li>")[0]
