"""What the good answer to each of the lessons' questions claims also happens in the simulator."""

import re
from pathlib import Path

import pytest

from k8scourse.content.current_outline import course_outline
from k8scourse.content.questions import course_questions
from k8scourse.course.lessons.lesson_start import lesson_cluster, lesson_start
from k8scourse.kube.machinery.yaml import read_documents

FILE = Path(__file__).with_name("good_answers.yaml")
CASES = read_documents(FILE.read_text(encoding="utf-8"), FILE.name)[0].value


def test_every_question_has_a_case() -> None:
    assert CASES.keys() == course_questions().keys(), f"Keep one case for each question in {FILE.name}."


def test_every_core_lesson_outside_the_project_has_one_question() -> None:
    asking = [question.page.name for question in course_questions().values()]
    lessons = [page for chapter in course_outline().chapters for page in chapter.lessons if page.core]
    assert [page.name for page in lessons if page.part != "Project" and asking.count(page.name) != 1] == []


@pytest.mark.slow
@pytest.mark.parametrize("name", CASES)
def test_a_good_answer_is_true(name: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    steps = CASES[name]
    lesson = steps[0].get("lesson", course_questions()[name].page.name)
    terminal = lesson_cluster(lesson, lesson_start(lesson, steps[0].get("cluster", {}))).terminal()
    for step in steps:
        output = terminal.run(step["run"])
        text = output.stdout + output.stderr
        transcript = f"{step['run']}\n\n{text}"
        if "prints" in step:
            assert re.search(step["prints"], text, re.S), transcript
        else:
            assert output.ok, transcript
        assert "lacks" not in step or not re.search(step["lacks"], text, re.S), transcript
