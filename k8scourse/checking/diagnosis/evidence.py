"""Shows what the test of a failed goal saw: one sentence, a command with its output, and the recorded reasons."""

import re
from contextlib import suppress
from dataclasses import replace

from k8scourse.analysis.reasons.words import plain
from k8scourse.checking.answer_cluster import AnswerBackend
from k8scourse.checking.counterexamples import Counterexample
from k8scourse.checking.diagnosis.case import Case
from k8scourse.checking.diagnosis.command_lines import only_reads, overwritten_file
from k8scourse.checking.diagnosis.reasons import reason_lines, rule_of
from k8scourse.checking.diagnosis.wording import at_rule, code, sentence, shorten
from k8scourse.checking.goal_runner import TIMING_NOTE
from k8scourse.checking.objects import WORKLOADS, object_id
from k8scourse.checking.result import Diagnosis
from k8scourse.checking.wording.listings import command_listing
from k8scourse.errors import K8sCourseError
from k8scourse.scenario.backend import ConnectionResult
from k8scourse.scenario.findings import CommandOutput, FailedAssertion, FailedExpectation, ObjectMissing
from k8scourse.scenario.keywords import keyword
from k8scourse.scenario.model import show_path
from k8scourse.scenario.outcome import Failure
from k8scourse.scenario.response import ActionResponse
from k8scourse.scenario.wording import network
from k8scourse.scenario.wording.commands import get_command
from k8scourse.scenario.wording.expectations import describe_observation, describe_wanted
from k8scourse.scenario.wording.responses import describe_response, describe_run, name_of_command

_MAX_SENTENCE_LENGTH = 330
_MAX_OUTPUT_LENGTH = 3_000
_MAX_LINES = 24
_MAX_STEPS = 8


def evidence(case: Case, *, is_own_mistake: bool = False) -> Diagnosis:
    """Return all that is known about a failed goal without a search.

    Args:
        case: The goal.
        is_own_mistake: Whether a tested fix changes only what the learner has written. The test has then found no
            planted fault, so less is hidden.
    """
    seen = Diagnosis(observed=observation(case, is_own_mistake=is_own_mistake))
    if case.failure is None or case.shows_only_symptom:
        return seen
    stated = case.stated_cause.text if case.stated_cause else ""
    note = TIMING_NOTE if case.goal.id in case.runner.timing_dependent else ""
    cause = " ".join(filter(None, [stated, note]))
    if stated and case.answer.task.has_plain_view:
        # The simulator's words have terms that these lessons have not introduced.
        return Diagnosis(observed=cause)
    seen = replace(
        seen,
        reasons=reason_lines(case, is_own_mistake=is_own_mistake) or _asserted(case, is_own_mistake=is_own_mistake),
        cause=cause,
        steps=tuple(step for step in _steps(case) if not case.gives_away(step)),
    )
    if seen.reasons and case.shows_edits:
        seen = replace(seen, rule=rule_of(case))
    if _may_find_fault(case, case.failure) and not is_own_mistake:
        return seen
    return _with_rule_in_file(case, _with_listing(case, case.failure, seen))


def _asserted(case: Case, *, is_own_mistake: bool) -> tuple[str, ...]:
    """Return the simulator's explanation of the result that a Python check has tested."""
    found = case.failure and case.failure.found
    if not (isinstance(found, FailedAssertion) and found.because) or (case.hides_faults and not is_own_mistake):
        return ()
    return () if case.gives_away(found.because) else (found.because,)


# The first sentence


def observation(case: Case, *, is_own_mistake: bool = False) -> str:
    """Return what was found, or only its symptom if that would show what the learner is to find."""
    failure = case.failure
    if failure is None:  # An exam has further tests, which word what they have found.
        return " ".join(map(sentence, filter(None, [case.result.why.partition("\n")[0], case.result.found])))
    text = _with_saved_file(case, shorten(_found(case, failure), _MAX_SENTENCE_LENGTH))
    is_fault = _may_find_fault(case, failure) and not is_own_mistake
    # The tests of an incident are written to show only its symptom.
    if is_fault or (case.gives_away(text) and not case.shows_only_symptom):
        text = _symptom(failure)
    opening = "" if _names_test(failure) and case.goal.test else _where_observed(case)
    if opening and isinstance(failure.found, FailedAssertion):  # Its message is a sentence of its own.
        opening = f"{opening.removesuffix(', ')}: "
    return sentence(opening + text)


def _names_test(failure: Failure) -> bool:
    """Return whether the sentence is about a command of the test, and so says where it was observed."""
    command = failure.found.command if isinstance(failure.found, ActionResponse) else failure.command
    return bool(command) and isinstance(failure.found, ActionResponse | CommandOutput)


def _found(case: Case, failure: Failure) -> str:
    known = None if case.is_open else case.visible_text
    argument = case.expectation.argument
    match failure.found:
        case Counterexample() as example:
            return example.observed or example.found
        case FailedAssertion() as assertion:
            return assertion.message
        case ActionResponse(exit_code=int(exit_code)) as response:
            output = CommandOutput(exit_code, response.stdout or "", response.stderr or "")
            return describe_run(response.command, output, {}, known) if response.command else output.stderr
        case CommandOutput() as output:
            return describe_run(failure.command, output, argument, known)
        case ObjectMissing(kind) if kind in WORKLOADS and known is not None and kind not in known:
            return f"there is no suitable workload named {code(failure.found.name)}"  # Choosing it may be the task.
        case ActionResponse() as response if not isinstance(failure.expected, FailedExpectation):
            return f"a request is {describe_response(response)}"
    observed = describe_observation(failure.found, case.expectation)
    if not observed and case.end.view.api_problem:
        return "the test cannot read the cluster"
    if not observed:
        return f"the test finds: {case.result.found}"
    return observed + describe_wanted(failure.found, case.expectation, known)


def _with_saved_file(case: Case, found: str) -> str:
    """Name a file that the goal reads, and that the learner has not saved where it looks, or has overwritten."""
    answer = case.answer
    for name in case.output_files:
        writes = sum(overwritten_file(command.text) == name for command in answer.commands)
        if name not in answer.files:
            folder = answer.cluster.workspace.absolute(name).removesuffix(name)
            return f"the file {code(name)} " + (f"must be in {code(folder)}" if writes else "does not exist yet")
        if writes > 1:
            return f"{found}. Each `>` has replaced what {code(name)} had before"
    return found


def _where_observed(case: Case) -> str:
    """Return the opening of a sentence about what the learner's own cluster may not show, and otherwise ""."""
    if case.goal.test:
        return "In the test, "
    commands = case.answer.commands if case.answer.task.project else ()
    bypasses_files = any(not (command.used_files or only_reads(command.text)) for command in commands)
    return "On a new cluster with your files, " if bypasses_files else ""


# What is hidden where the task is to find a fault


def _is_symptom(failure: Failure) -> bool:
    """Return whether what has failed is an action, or an expectation that never finds a planted fault itself."""
    if isinstance(failure.found, FailedAssertion) or not isinstance(failure.expected, FailedExpectation):
        return True
    return keyword(failure.expected.word).is_symptom


def _may_find_fault(case: Case, failure: Failure) -> bool:
    """Return whether what was found may be a planted fault itself, which the learner is to find."""
    argument = case.expectation.argument
    is_symptom = str(argument.get("path")).startswith("status.") or argument.get("equals") in case.stated_words
    is_given = not case.written(case.result.source).is_new
    return case.hides_faults and is_given and not (is_symptom or _is_symptom(failure))


def _symptom(failure: Failure) -> str:
    """Say how the test went, without the names and values that decide it."""
    argument = failure.expected.argument if isinstance(failure.expected, FailedExpectation) else None
    match failure.found:
        case Counterexample(symptom=symptom) if symptom:
            return symptom
        case ActionResponse() | CommandOutput() as output:
            return "the command of the test " + ("fails" if output.exit_code else "has another result")
        case ConnectionResult(allowed=bool(allowed)) if argument:
            return f"the client {network.connect({**argument, 'allowed': allowed}) or 'gets another result'}"
    if failure.about:
        return f"the {failure.about[0]} that the test looks at is not yet as the goal asks"
    return (
        "visitors do not get what the goal asks for"
        if _is_visit(failure)
        else "the result is not yet what the goal asks for"
    )


def _is_visit(failure: Failure) -> bool:
    return isinstance(failure.expected, FailedExpectation) and keyword(failure.expected.word).visits_shop


def discreet_caption(failure: Failure, caption: str, known: str) -> str:
    """Return the last caption of a failed test, for a learner who is to find the cause, and has read *known*."""
    is_telling = isinstance(failure.found, Counterexample | ActionResponse | CommandOutput) or failure.about
    is_telling = is_telling or any(value not in known for value in re.findall("`([^`]+)`", caption))
    return sentence(_symptom(failure)) if is_telling or not _is_symptom(failure) else caption


# The command that shows it


def _with_listing(case: Case, failure: Failure, seen: Diagnosis) -> Diagnosis:
    command, output = shown_by(case, failure)
    if (not command and output in seen.observed) or case.gives_away(f"{command} {output}"):
        return seen
    seen = replace(seen, command=command, output=_shortened(output, failure.shows))
    if not case.answer.task.policy.shows_edits:
        return seen
    # A beginner reads a lesson's reply without the command, unless nothing else says what was tested.
    is_printed = isinstance(failure.found, ActionResponse | CommandOutput | FailedAssertion)
    is_named = bool(name_of_command(command, case.visible_text))
    lacks_file = any(name not in case.answer.files for name in case.output_files)
    if is_printed and case.stated_cause and not (is_named or lacks_file):
        return replace(seen, observed=seen.cause, cause="", folds_listing=True)
    return replace(seen, folds_listing=not is_printed or lacks_file or (is_named and output in seen.observed))


def shown_by(case: Case, failure: Failure) -> tuple[str, str]:
    """Return the command that shows a failure, and its output. Both are empty if none is known to show it.

    A command of the test itself is not run again. If it is a script of several lines, only its output is returned.
    """
    found = failure.found
    command = found.command if isinstance(found, ActionResponse) else failure.command
    if isinstance(found, FailedAssertion):
        found = found.output
    if isinstance(found, ActionResponse | CommandOutput) and command:
        return "" if "\n" in command.strip() else command.strip(), _printed(found)
    if failure.about and not command:
        command = get_command(dict(zip(("kind", "namespace", "name"), failure.about, strict=True)))
    if command:
        with suppress(K8sCourseError):
            response = AnswerBackend(case.end.fork()).shell(command)
            output = (response.stdout or "").rstrip() or _printed(response)
            if re.search(rf"(?<!\w){re.escape(failure.shows)}(?!\w)" if failure.shows else "", output):
                return command, output
    return "", ""


def _shortened(output: str, shows: str) -> str:
    """Return the lines of a long output that matter."""
    if output.count("\n") >= _MAX_LINES:
        output = "\n".join(line.text for line in command_listing("", output, [shows] if shows else []).lines)
    return output[:_MAX_OUTPUT_LENGTH]


def _printed(output: ActionResponse | CommandOutput) -> str:
    return "\n".join(filter(None, [(output.stdout or "").rstrip(), (output.stderr or "").strip()]))


def _steps(case: Case) -> list[str]:
    """Return what the test has done before it failed: its captions, or else its commands and waits."""
    failure = case.failure
    captions = []
    actions = []
    for step in case.goal.do:
        if failure and f"{failure.place}.".startswith(f"{show_path(step.path)}."):
            break
        match step.value:
            case {"show": caption}:
                captions.append(plain(caption))
            case {"run": duration}:
                actions.append(f"The test waited for {duration}.")
            case {"kubectl": {"command": command}} | {"kubectl": command}:
                actions.append(f"The test ran {code(f'kubectl {command}')}.")
            case {"shell": script} if "\n" not in script.strip():
                actions.append(f"The test ran {code(script)}.")
    last = f"The test ran {code(failure.command)}." if failure else ""
    return captions or [action for action in actions if action != last][-_MAX_STEPS:]


def _with_rule_in_file(case: Case, seen: Diagnosis) -> Diagnosis:
    """Point to the whole rule that allows what the goal forbids, if it is in a file of the learner."""
    found = case.failure and case.failure.found
    if not (isinstance(found, Counterexample) and found.source and found.rule):
        return seen
    written = case.objects.get(object_id(found.source))
    if not (written and written.source and case.version(written.target).is_own(found.rule)):
        return seen
    return seen.at(at_rule(case.answer, written.source, found.rule))
