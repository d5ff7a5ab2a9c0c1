"""Checking any answer returns a result, never an exception or an internal error."""

import json

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from k8scourse.checking.checker import check_answer
from k8scourse.checking.result import TaskResult
from k8scourse.content.loader import find_task, load_solution
from k8scourse.tasks.answer_cells import as_answers

pytestmark = pytest.mark.slow

NAMES = ("concepts/adapt-a-tutorial", "taints/drain-while-open", "taints/taint-effects")


def judge(name: str, text: str) -> TaskResult:
    task = find_task(name)
    return check_answer(task, task.variant("1"), {task.parts[0].name: text})


def solution(name: str) -> str:
    task = find_task(name)
    return as_answers(task, load_solution(task).solution, task.variant("1"))[task.parts[0].name]


@st.composite
def damaged(draw: st.DrawFn, text: str) -> str:
    """*text* with a few pieces cut out, doubled or replaced."""
    for _ in range(draw(st.integers(1, 3))):
        start = draw(st.integers(0, len(text)))
        end = min(len(text), start + draw(st.integers(0, 12)))
        piece = draw(
            st.sampled_from(
                ["", text[start:end] * 2, "\n", "  ", ": ", "- ", "[", "}", "'", "null", "9" * 30, "\t", "--"]
            )
        )
        text = text[:start] + piece + text[end:]
    return text


def fair(result: TaskResult) -> bool:
    json.dumps(result.to_dict())
    assert str(result) and result._repr_html_()
    return result.problem is None or result.problem.kind != "defect"


@settings(max_examples=60, deadline=None)
@given(st.sampled_from(NAMES), st.text(max_size=60))
def test_any_text_returns_a_result(name: str, text: str) -> None:
    assert fair(judge(name, text))


@settings(max_examples=120, deadline=None)
@given(st.data())
def test_any_damaged_solution_returns_a_result(data: st.DataObject) -> None:
    name = data.draw(st.sampled_from(NAMES))
    assert fair(judge(name, data.draw(damaged(solution(name)))))
