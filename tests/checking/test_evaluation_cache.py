"""Cached results equal simulated ones and are reused only for equivalent answers to the same variant."""

import pytest

from k8scourse.checking.checker import check_answer
from k8scourse.content.loader import find_task, load_solution
from k8scourse.grading.execution.cache import LruResultCache
from k8scourse.tasks.answer_cells import as_answers


@pytest.mark.slow
@pytest.mark.parametrize(
    "name", ["annotations/configure-ingresses", "annotations/annotation-effects", "rbac/close-escalation-path"]
)
def test_a_remembered_judgement_returns_the_same_result_without_simulating(name: str, monkeypatch) -> None:
    task, memory = find_task(name), LruResultCache()
    solution = load_solution(task)
    variants = [task.variant(seed) for seed in "ab"]
    known = [solution.solution, *(wrong.answer for wrong in solution.wrong)]
    answers = [as_answers(task, answer, variants[0]) for answer in known] + [{"": "kubectl create rolebinding"}]
    cases = [(variant, answer) for variant in variants for answer in answers]
    for case in cases:
        check_answer(task, *case, cache=memory)
    for variant, answer in cases:
        moved = {part: f"# a line more\n{text}" for part, text in answer.items()}
        expected = check_answer(task, variant, moved)
        with monkeypatch.context() as patch:
            patch.delattr("k8scourse.checking.checker._replay_and_evaluate")
            assert check_answer(task, variant, moved, cache=memory) == expected


@pytest.mark.parametrize("spoilt", ['"goals": []}', "{}", "[1]"])
def test_a_corrupt_memory_costs_no_grade(spoilt: str, monkeypatch) -> None:
    task, memory = find_task("rbac/close-escalation-path"), LruResultCache()
    monkeypatch.setattr(memory, "get", lambda _: spoilt)
    case = task, task.variant("a"), {"": "kubectl create rolebinding"}
    assert check_answer(*case, cache=memory) == check_answer(*case)


def test_of_a_failed_command_only_the_end_is_kept() -> None:
    task = find_task("annotations/restart-with-a-change-cause")
    text = f"kubectl create configmap a --from-literal=k={'x' * 9000}\nkubectl get cm a missing -o json"
    (note,) = check_answer(task, task.variant("a"), {"": text}).notes
    assert len(note.text) < 9000
    assert note.text.endswith('"missing" not found')
