"""Says what the test of a goal observed."""

from __future__ import annotations

from collections.abc import Mapping
from itertools import pairwise
from typing import Any

from k8scourse.analysis.reasons.words import enumeration
from k8scourse.course.checking.diagnosis.command_lines import overwritten_file
from k8scourse.course.checking.diagnosis.snapshot import Case
from k8scourse.course.checking.diagnosis.wording import code, sentence, shorten
from k8scourse.course.checking.goal_runner import TIMING_NOTE
from k8scourse.course.checking.objects import WORKLOADS
from k8scourse.course.wording import network
from k8scourse.course.wording.expectations import describe_observation
from k8scourse.course.wording.responses import contrast
from k8scourse.kube.machinery.reasons import subject_of
from k8scourse.scenario.backend import ConnectionResult

_MAX_LENGTH = 330
_REVEALING = ("field", "connect", "connections", "permissions", "provisioned", "same_application")
"""The expectations whose result may be a planted fault itself, and not only its symptom."""


def observation(case: Case, *, is_own_mistake: bool = False) -> str:
    """Return what was observed, unless that would reveal a fault, or is about steps that the learner cannot see."""
    if case.goal.id in case.runner.timing_dependent:
        return TIMING_NOTE
    if saved := _saved_output(case):
        return saved
    word, argument = case.expectation.word, case.expectation.argument
    if case.failure is None:
        return ""
    is_symptom = str(argument.get("path")).startswith("status.") or argument.get("equals") in case.stated_words
    is_own_mistake = is_own_mistake or case.written(case.result.source).is_new
    if case.hides_faults and word in _REVEALING and not (is_own_mistake or is_symptom):
        found = case.failure.found
        allowed = found.allowed if word == "connect" and isinstance(found, ConnectionResult) else None
        outcome = allowed is not None and network.connect({**argument, "allowed": allowed})
        return f"The client {outcome}." if outcome else ""
    kind = argument.get("kind")
    if kind in WORKLOADS and kind not in case.visible_text and case.result.source not in case.stored:
        return ""  # Choosing the kind may be the task.
    text = describe_observation(case.failure, case.result.expected, _reading_step(case), case.visible_text)
    if not (text := shorten(text, _MAX_LENGTH)):
        return ""
    namesakes = [obj for obj in case.stored.values() if subject_of(obj)[::2] == (kind, argument.get("name"))]
    if namesakes and case.result.source not in case.stored:
        text += f", but there is one in {enumeration([code(subject_of(obj)[1]) for obj in namesakes])}"
    # The expectation of an output quotes the last command.
    steps = case.goal.do[:-1] if word == "output" else case.goal.do
    if event := case.goal.tested_event:
        return f"Test on a copy of your cluster: {event} {sentence(text)}"
    if any("run" not in step.value and "show" not in step.value for step in steps):
        return sentence(f"In a test on a copy of your cluster, {text}")
    return sentence(text)


def _reading_step(case: Case) -> Mapping[str, Any]:
    """Return the step whose output the goal has read."""
    steps = [step.value for step in case.goal.do] + [{"check": [step.value for step in case.goal.expect]}]
    steps = [step for step in steps if "show" not in step and "run" not in step]
    failed = {"output": case.expectation.argument}
    return next((before for before, after in pairwise(steps) if failed in after.get("check", ())), {})


def _saved_output(case: Case) -> str:
    """Describe a file that the goal reads, and in which the learner was to save something."""
    answer = case.answer
    for name in case.output_files:
        writes = [command for command in answer.commands if overwritten_file(command.text) == name]
        if name not in answer.files:
            folder = answer.cluster.workspace.absolute(name).removesuffix(name)
            return f"The file {code(name)} " + (f"must be in {code(folder)}." if writes else "does not exist yet.")
        if not case.reference or case.reference.files.get(name) != answer.files[name]:
            text = answer.files[name].strip()
            overwritten = " Each `>` replaces what the file had before." if len(writes) > 1 else ""
            content = f"contains {code(text)}{contrast(text, case.expectation.argument)}" if text else "is empty"
            return f"The file {code(name)} {content}.{overwritten}"
    return ""
