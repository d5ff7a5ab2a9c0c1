"""The solution that a learner sees is a replay of their variant."""

import re
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

import nbformat
import pytest

from k8scourse.authoring.validation import variants_of
from k8scourse.checking.wording.listings import command_listing
from k8scourse.content.current_outline import course_outline
from k8scourse.content.folders import content_dir
from k8scourse.content.loader import find_task, load_solution, task_ids
from k8scourse.course import Attempt
from k8scourse.course.help.walkthrough import PHASES, Walkthrough, WalkthroughStep
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.faults import for_variant
from k8scourse.tasks.solution import has_files
from k8scourse.tasks.variants import SELF_STUDY, substitute_variables
from tests.support.exams import seed_of_second_fault

TASK = "concepts/ready-but-refused"
CHAPTERS = course_outline().chapters
TERM = re.compile(r"\b(?:kubectl (?:set |rollout |auth )?|helm |docker |etcdctl )[a-z][a-z-]+|(?<= )--[a-z][a-z-]+")
"""A subcommand or a long flag."""


def lines(step: WalkthroughStep, role: str) -> list[str]:
    return [" ".join(line.text.split()) for line in step.listings[-1].lines if line.role == role]


def test_the_solution_shows_the_learners_own_fault_and_leaves_their_work_alone(tmp_path: Path) -> None:
    attempt = Attempt.open(TASK, tmp_path, seed=seed_of_second_fault(TASK))
    assert attempt.reveal_solution() == []
    attempt.run("course hint\ncourse hint")
    _, diagnosis, fix, _ = attempt.reveal_solution()
    assert lines(diagnosis, "decisive") == ["Selector: app=web,tier=front"]
    assert (lines(fix, "removed"), lines(fix, "added")) == (["tier: front"], [])
    assert attempt.check().earned == 0


def test_the_terminal_shows_one_step_at_a_time(tmp_path: Path) -> None:
    attempt = Attempt.open(TASK, tmp_path)
    assert "kubectl edit" not in attempt.run("course solution 3").stdout
    attempt.run("course hint\ncourse hint")
    assert "kubectl edit" not in attempt.run("course solution").stdout
    assert re.search(r"\+ +targetPort: 9000", attempt.run("course solution 3").stdout)
    for step in ("0", "5", "x", "1 2"):
        assert "from 1 to 4" in attempt.run(f"course solution {step}").stdout


def test_a_task_without_a_walkthrough_shows_its_solution_as_a_diff_and_the_result() -> None:
    task = find_task("concepts/room-for-the-sale")
    solution = replace(load_solution(task), walkthrough=())
    change, verification = Walkthrough(task, task.variant(SELF_STUDY), solution).steps
    assert re.search(r"- +cpu: 800\n +\+ +cpu: 400m", str(change))
    assert "2/2" in str(verification)


def test_a_long_output_keeps_the_decisive_line_with_its_sections_and_neighbors() -> None:
    output = (
        "Name: a\n" * 9
        + "Containers:\n  web:\n    ID: 1\n    Image: nginx\n    Port:   80/TCP\nVolumes: <none>\nQoS: a"
    )
    texts = [line.text.strip() for line in command_listing("describe", output, ["Port: *TCP"]).lines]
    assert texts == ["...", "Containers:", "web:", "...", "Image: nginx", "Port:   80/TCP", "Volumes: <none>", "..."]


# The built-in tasks. Their validation replays each walkthrough.


def test_every_diagnosis_goes_from_a_symptom_over_a_decisive_line_to_a_verification() -> None:
    for task in map(find_task, task_ids()):
        if task.raw["type"] != "diagnosis":  # A file that says `discovery` has a value to find, and no symptom.
            continue
        for variant in variants_of(task, 1):
            first, *middle, last = for_variant(load_solution(task).walkthrough, variant.values)
            assert {"symptom", "shows"} <= first.keys(), task.id
            assert any({"diagnose", "shows"} <= step.keys() for step in middle), task.id
            assert {"verify", "shows"} <= last.keys(), task.id


def tasks_with_earlier_lessons() -> Iterator[tuple[str, str]]:
    """Yield the ID of each task, and the text of the lessons up to its own."""
    text = ""
    for chapter in CHAPTERS:
        for page in chapter.pages:
            notebook = nbformat.read(content_dir("notebooks") / page.file, as_version=4)
            text += "\n".join(cell.source for cell in notebook.cells)
            for name in page.tasks:
                yield name, text
        for name in chapter.exercise_ids:
            yield name, text


@pytest.mark.slow
def test_solutions_use_no_sed_and_only_commands_that_a_lesson_or_the_task_has_introduced() -> None:
    unknown = set()
    for name, lessons in tasks_with_earlier_lessons():
        task = find_task(name)
        for variant in variants_of(task, 1):
            known = f"{lessons} {task.raw['task']}"
            for goal in task.instance(variant).goals:
                known += " ".join([goal.text, *goal.hints])
            solution = load_solution(task)
            answer = solution.as_written.get("run", "") if has_files(solution.as_written) else solution.as_written
            answers = as_answers(task, answer, variant)
            script = "\n".join(answers[part.name] for part in task.parts if part.kind == "shell")
            for step in for_variant(solution.walkthrough, variant.values) or [{"fix": ""}]:
                known += " ".join(step.get(phase, "") for phase in PHASES)
                commands = substitute_variables(step.get("run", "" if "edit" in step else script), variant.values)
                assert not re.search(r"\bsed\b", commands), name
                unknown |= {f"{name}: {term}" for term in TERM.findall(commands) if term not in known}
    assert not unknown, "\n".join(sorted(unknown))
