"""Validation finds a walkthrough that has gone stale, and faults that need no diagnosis."""

from pathlib import Path

import pytest

from k8scourse.authoring.validation import validate_task
from k8scourse.content.loader import load_solution, load_task
from k8scourse.scenario.diagnostics import InvalidScenarioFileError

TASK = """\
title: Open the node
type: diagnosis
variables:
  node: [n1, n2]
  fault:
  - {name: cordon, plant: cordon $(node), fix: uncordon $(node)}
  - {name: taint, plant: "taint node $(node) a:NoSchedule", fix: taint node $(node) a-}
task: A node accepts no Pods.
setup: [{kubectl: $(fault.plant)}]
rules: {allow: [{kind: Node}]}
goals:
- goal: It does again.
  expect: [{field: {kind: Node, name: $(node), path: spec.taints, absent: true}}]
  hints: [Describe it., {when: taint, hint: Remove the taint.}]
solution: kubectl $(fault.fix)
walkthrough:
- {diagnose: It is cordoned., when: cordon, run: kubectl get nodes, shows: SchedulingDisabled}
- {diagnose: It is tainted., when: taint, run: kubectl describe nodes, shows: "Taints: a"}
- {fix: Take that back.}
"""


def errors_after(folder: Path, old: str, new: str) -> str:
    assert old in TASK
    path = folder / "tasks" / "open.yaml"
    path.parent.mkdir(exist_ok=True)
    path.write_text(TASK.replace(old, new), encoding="utf-8")
    task = load_task(path, strict=True)
    return "\n".join(validate_task(task, load_solution(task), variants=1, mutated=0, is_own=True).errors)


@pytest.mark.slow
def test_a_true_walkthrough_passes(tmp_path: Path) -> None:
    assert errors_after(tmp_path, "", "") == ""


@pytest.mark.parametrize(
    ("old", "new", "error"),
    [
        ("SchedulingDisabled", "Closed", 'no line of the output has "Closed"'),
        ("Taints: a", "Taints: b", 'no line of the output has "Taints: b"'),
        ("back.", "back., run: kubectl get pods", "does not earn full points"),
        (
            "  hints: [Describe",
            "  causes: [{when: [{field: {kind: Node, name: n1, path: 'spec[', absent: true}}], text: Why.}]\n"
            "  hints: [Describe",
            "a cause of goal-1 can never apply",
        ),
        ("back.", "back., edit: a.yaml", "has no file a.yaml"),
        ("back.", "back., run: kubectl edit node n1", "waits for input"),
        ("back.", "back., run: kubectl edit node n1, replace: {nowhere: b}", 'does not contain "nowhere"'),
        ("back.", "back., run: kubectl get pods, replace: {a: b}", "`replace` has no effect"),
        ("fix: taint", "fix: uncordon $(node); kubectl taint", '"taint" solves every fault'),
    ],
)
def test_even_the_quick_validation_tests_every_fault(tmp_path: Path, old: str, new: str, error: str) -> None:
    assert error in errors_after(tmp_path, old, new)


@pytest.mark.parametrize(
    ("old", "new", "place"),
    [
        ("when: cordon", "when: cordn", r":17: .*walkthrough\[0\].when"),
        ("{when: taint", "{when: tant", r":14: .*hints\[1\].when"),
        ("name: taint", "name: cordon", r":7: .*fault\[1\].name"),
        ("fix: taint", "fxi: taint", r":7: .*fault\[1\]"),
        ("plant: cordon $(node)", "plant: cordon $(nod)", r":6: .*fault\[0\].plant"),
        ("$(node) a-", "$(nod) a-", r":7: .*fault\[1\].fix"),
        ("run: kubectl get nodes, ", "", r":17: .*run"),
        ("  hints:", "hints:", r":14: .*belongs to a goal"),
    ],
)
def test_a_mistake_in_the_file_is_reported_with_its_line(tmp_path: Path, old: str, new: str, place: str) -> None:
    with pytest.raises(InvalidScenarioFileError, match=place):
        errors_after(tmp_path, old, new)
