"""Mutants: every field is dropped and changed once, every line and word too."""

from pathlib import Path

import pytest

from k8scourse.authoring.harmful_mutants import harmful_mutants
from k8scourse.authoring.mutants import mutants_of
from k8scourse.checking.checker import check_answer
from k8scourse.kube.machinery.yaml import read_documents
from k8scourse.tasks.model import AnswerPart, Task
from tests.support.checking.exercises import make_exercise


def mutants(task: Task, part: AnswerPart, text: str) -> dict[str, str]:
    return {mutant.change: mutant.text for mutant in mutants_of(task, task.variant("1"), part, text)}


def test_every_field_of_a_manifest_is_dropped_and_every_scalar_changed(small: Task) -> None:
    text = "kind: Pod\napiVersion: v1\nspec:\n  tolerations:\n  - {key: a, tolerationSeconds: 5}\n  hostNetwork: true\n"
    found = mutants(small, AnswerPart("", "manifest"), text)
    assert {
        "drop kind",
        "drop spec",
        "drop spec.tolerations",
        "drop spec.tolerations[0]",
        "drop spec.tolerations[0].key",
        "set spec.tolerations[0].key to ax",
        "set spec.tolerations[0].tolerationSeconds to 6",
        "set spec.tolerations[0].tolerationSeconds to 0",
        "set spec.hostNetwork to False",
    } <= found.keys()
    [document] = read_documents(found["drop spec.tolerations[0].key"])
    assert document.value["spec"]["tolerations"] == [{"tolerationSeconds": 5}]


def test_where_the_schema_names_values_each_other_one_is_tried(small: Task) -> None:
    text = "kind: Pod\napiVersion: v1\nspec: {tolerations: [{operator: Exists, effect: NoSchedule}]}\n"
    found = mutants(small, AnswerPart("", "manifest"), text)
    changes = [change for change in found if change.startswith("set spec.tolerations[0].")]
    assert changes == [
        "set spec.tolerations[0].operator to Equal",
        "set spec.tolerations[0].operator to Lt",
        "set spec.tolerations[0].operator to Gt",
        "set spec.tolerations[0].effect to PreferNoSchedule",
        "set spec.tolerations[0].effect to NoExecute",
    ]


def test_of_several_objects_each_is_dropped_and_named(small: Task) -> None:
    found = mutants(small, AnswerPart("", "manifest"), "kind: A\nx: 1\n---\nkind: B\n")
    assert {"A: drop x", "B: drop kind", "drop A", "drop B"} <= found.keys()
    assert [document.value for document in read_documents(found["drop A"])] == [{"kind": "B"}]


def test_lines_are_dropped_and_swapped_and_their_words_changed(small: Task) -> None:
    found = mutants(
        small, AnswerPart("", "shell"), "# first\nkubectl taint nodes n1 a=b:NoSchedule\nkubectl label pods a-\n"
    )
    taint = "`kubectl taint nodes n1 a=b:NoSchedule`"
    label = "`kubectl label pods a-`"
    assert found[f"drop {taint}"] == "kubectl label pods a-\n"
    assert found[f"swap {taint} and {label}"].startswith("kubectl label")
    assert "kubectl taint nodes n1 a=b:NoExecute\n" in found[f"{taint}: a=b:NoSchedule becomes a=b:NoExecute"]
    assert "kubectl taint nodes a=b:NoSchedule\n" in found[f"{taint}: drop n1"]
    assert "kubectl label pods ax-" in found[f"{label}: a- becomes ax-"]


def test_a_repeated_command_has_a_name_of_its_own(small: Task) -> None:
    found = mutants(small, AnswerPart("", "shell"), "sleep 5\nkubectl cordon n1\nsleep 5\n")
    assert found["drop `sleep 5`"] == "kubectl cordon n1\nsleep 5\n"
    assert found["drop `sleep 5` (2)"] == "sleep 5\nkubectl cordon n1\n"


def test_the_shells_options_are_not_mutated(small: Task) -> None:
    part = AnswerPart("", "shell")
    command = "kubectl set env deployment/web A=b\n"
    changes = mutants(small, part, command).keys()
    assert changes
    assert mutants(small, part, f"set -euo pipefail\n{command}").keys() == changes


@pytest.mark.parametrize(
    "ending",
    [
        "exit 0",
        "kubectl get configmap a && exit 0\nexit 1",
        "if kubectl get configmap a; then\n  exit 0\nfi # done",
        "kubectl get configmap a || { echo failed; exit 1; }",
    ],
)
def test_a_harmful_command_runs_however_the_script_ends(tmp_path: Path, ending: str) -> None:
    task = make_exercise(tmp_path, "parts: [{type: shell}]", "exists: {kind: ConfigMap, name: a}")
    variant = task.variant("1")
    mutant, *_ = harmful_mutants(task, variant, task.parts[0], f"set -e\nkubectl create configmap a\n{ending}\n")
    result = check_answer(task, variant, {"": mutant.text})
    assert [goal.verdict for goal in result.goals] == ["passed"]
    assert result.has_violation
