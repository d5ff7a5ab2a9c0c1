"""Says what the test of a goal observed."""

from collections.abc import Mapping
from dataclasses import replace
from itertools import pairwise
from typing import Any

from k8scourse.checking.diagnosis.changes import scalars
from k8scourse.checking.diagnosis.command_lines import only_reads, overwritten_file
from k8scourse.checking.diagnosis.snapshot import Case, expectation_of
from k8scourse.checking.diagnosis.wording import code, sentence, shorten
from k8scourse.checking.goal_runner import TIMING_NOTE
from k8scourse.checking.keywords.access_bounds import Counterexample
from k8scourse.checking.objects import WORKLOADS
from k8scourse.scenario.backend import ConnectionResult
from k8scourse.scenario.findings import CommandOutput, FailedAction, FailedExpectation
from k8scourse.scenario.keywords import keyword
from k8scourse.scenario.model import show_path
from k8scourse.scenario.outcome import Failure
from k8scourse.scenario.response import ActionResponse
from k8scourse.scenario.wording import network
from k8scourse.scenario.wording.expectations import describe_observation
from k8scourse.scenario.wording.responses import contrast, describe_response, describe_run

_MAX_LENGTH = 330


def observation(case: Case, *, is_own_mistake: bool = False) -> str:
    """Return what was observed, unless that would reveal a fault, or is about steps that the learner cannot see."""
    if case.goal.id in case.runner.timing_dependent:
        return TIMING_NOTE
    if saved := _saved_output(case):
        return saved
    if case.failure is None:
        return ""
    if _would_reveal_fault(case, case.failure) and not is_own_mistake:
        return _symptom(case.failure)
    kind = case.expectation.argument.get("kind")
    if kind in WORKLOADS and kind not in case.visible_text and case.result.source not in case.stored:
        return ""  # Choosing the kind may be the task.
    text = shorten(_found(case, case.failure), _MAX_LENGTH)
    if not text:
        return ""
    # The tests of an incident are written to show only its symptom.
    if not case.answer.task.policy.is_from_pool and _gives_away(case, text):
        return _symptom(case.failure)
    return sentence(where_observed(case) + text)


def observes_value(case: Case) -> bool:
    """Return whether the observation quotes the value of a field."""
    return case.expectation.word in ("field", "replicas")


def _is_symptom(failure: Failure) -> bool:
    """Return whether what has failed is an action, or an expectation that never finds a planted fault itself."""
    return not isinstance(failure.expected, FailedExpectation) or keyword(failure.expected.word).is_symptom


def _would_reveal_fault(case: Case, failure: Failure) -> bool:
    """Return whether what was found may be a planted fault itself, which the learner is to find."""
    argument = case.expectation.argument
    is_symptom = str(argument.get("path")).startswith("status.") or argument.get("equals") in case.stated_words
    is_given = not case.written(case.result.source).is_new
    return case.hides_faults and is_given and not (is_symptom or _is_symptom(failure))


def _gives_away(case: Case, text: str) -> bool:
    """Return whether an observation has a value that the learner is to find out."""
    if not keyword(case.expectation.word).visits_shop:
        return case.reveals(text)
    # What happens to visitors is a symptom, apart from the text that their page should have.
    wanted = [str(value) for _, value in scalars(case.expectation.argument.get("contains", ""))]
    return case.hides_faults and any(part in text and part not in case.visible_text for part in wanted)


def _symptom(failure: Failure) -> str:
    """Say how the test went, without the names and values that decide it. Some kinds of test get ""."""
    found = failure.found
    expectation = expectation_of(failure)
    argument = expectation.argument
    if isinstance(found, Counterexample):
        return sentence(found.symptom)
    if isinstance(found, ActionResponse | CommandOutput) and found.exit_code:
        return "The command of the test fails."
    if expectation.word == "absent":
        return f"There is still one {argument['kind']} too many."
    if expectation.word == "page" and "contains" in argument:
        return "Visitors do not get the page that the goal asks for."
    if expectation.word == "can_i":
        outcome = "denied" if argument["allowed"] else "allowed"
        return f"A request of {code(argument['user'])} is still {outcome}."
    if expectation.word != "connect" or not isinstance(found, ConnectionResult) or found.allowed is None:
        return ""
    outcome = network.connect({**argument, "allowed": found.allowed})
    return f"The client {outcome}." if outcome else ""


def discreet_caption(failure: Failure, caption: str) -> str:
    """Return the last caption of a failed test, for a learner who is to find the cause."""
    return _symptom(failure) or (caption if _is_symptom(failure) else "The test fails.")


def where_observed(case: Case) -> str:
    """Return the opening of a sentence about what the learner's own cluster may not show, and otherwise ""."""
    if case.goal.test:
        return "In the test, "
    commands = case.answer.commands if case.answer.task.project else ()
    bypasses_files = any(not (command.used_files or only_reads(command.text)) for command in commands)
    return "On a new cluster with your files, " if bypasses_files else ""


def captions_of_test(case: Case) -> list[str]:
    """Return the captions of what the goal's test has done before it failed."""
    failed_at = case.failure.place if case.failure else ""
    captions = []
    for step in case.goal.do:
        if failed_at == show_path(step.path) or failed_at.startswith(f"{show_path(step.path)}."):
            break
        if "show" in step.value:
            captions.append(step.value["show"])
    return captions


def _found(case: Case, failure: Failure) -> str:
    """Return a clause with what was found, without the commands, labels and objects of the test itself."""
    found = failure.found
    expectation = case.expectation
    if isinstance(found, Counterexample):
        return found.observed or found.found
    if isinstance(found, ActionResponse) and isinstance(failure.expected, FailedAction):
        if found.status:
            return "" if case.shows_test(found.message) else f"a request is {describe_response(found)}"
        step = {failure.expected.word: failure.expected.argument}
        return _run(case, step, CommandOutput(found.exit_code, found.stdout or "", found.stderr or ""))
    if isinstance(found, CommandOutput):
        return _run(case, _reading_step(case), found)
    if isinstance(found, ConnectionResult) and case.shows_test(source := str(expectation.argument.get("from"))):
        namespace = source.rpartition("/")[0] or "default"
        client = f"of the test in the namespace {namespace}"
        expectation = replace(expectation, argument={**expectation.argument, "from": client})
    return "" if case.shows_test(case.expected_names) else describe_observation(found, expectation)


def _run(case: Case, step: Mapping[str, Any], output: CommandOutput) -> str:
    if case.shows_test(f"{output.stdout} {output.stderr}"):
        return ""
    return describe_run(step, output, case.expectation.argument, case.visible_text)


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
