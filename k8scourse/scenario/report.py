"""Scenario reports as text, JSON and JUnit XML."""

import json
from collections import Counter
from collections.abc import Iterable, Sequence
from xml.etree import ElementTree

from k8scourse.kube.machinery.duration import format_duration
from k8scourse.kube.machinery.timestamps import format_time
from k8scourse.scenario.outcome import Failure, ScenarioResult


def scenario_line(outcome: ScenarioResult) -> str:
    """Format a scenario's status, area and ID, plus the reason if it was skipped."""
    scenario = outcome.scenario
    line = f"{outcome.verdict:<4} {scenario.area:<12} {scenario.id}"
    return f"{line}: {outcome.reason}" if outcome.reason else line


def failure_text(outcome: ScenarioResult, failure: Failure) -> str:
    """Format a failure's location, expected and actual values, time and explanation."""
    scenario = outcome.scenario
    lines = [f"{scenario.file.name}:{failure.line}: {scenario.id}: {failure.place}"]
    lines += _labeled_lines("expected", str(failure.expected))
    lines += _labeled_lines("found", str(failure.found))
    if failure.time is not None and failure.elapsed is not None:
        lines += _labeled_lines(
            "time", f"{format_time(failure.time)}, {format_duration(failure.elapsed)} after the start"
        )
    if failure.why:
        lines += _labeled_lines("why", failure.why)
    return "\n".join(lines)


def _labeled_lines(label: str, text: str) -> list[str]:
    first, *rest = text.rstrip().split("\n")
    return [f"  {label + ':':<9} {first}".rstrip(), *(f"            {line}".rstrip() for line in rest)]


def outcome_text(outcome: ScenarioResult) -> str:
    """Format all failures of one scenario."""
    return "\n\n".join(failure_text(outcome, failure) for failure in outcome.failures)


def totals(outcomes: Iterable[ScenarioResult], invalid_files: int) -> str:
    """Format the summary line, such as ``105 scenarios: 104 ok, 1 failed, 0 skipped``."""
    counts = Counter(outcome.verdict for outcome in outcomes)
    total = sum(counts.values())
    noun = "scenario" if total == 1 else "scenarios"
    line = f"{total} {noun}: {counts['ok']} ok, {counts['FAIL']} failed, {counts['skip']} skipped"
    if invalid_files:
        line += f"; {invalid_files} {'file is' if invalid_files == 1 else 'files are'} invalid"
    return line


def exit_code(outcomes: Iterable[ScenarioResult], invalid_files: int) -> int:
    """Return 2 if a file is invalid, 1 if a scenario failed, and otherwise 0."""
    if invalid_files:
        return 2
    return 1 if any(outcome.verdict == "FAIL" for outcome in outcomes) else 0


def as_json(outcomes: Sequence[ScenarioResult], errors: Sequence[str]) -> str:
    """Return the report as JSON, with RFC 3339 timestamps."""
    return json.dumps(
        {"faults": list(errors), "scenarios": [_json_outcome(outcome) for outcome in outcomes]},
        ensure_ascii=False,
        indent=2,
    )


def _json_outcome(outcome: ScenarioResult) -> dict[str, object]:
    scenario = outcome.scenario
    return {
        "id": scenario.id,
        "area": scenario.area,
        "file": scenario.file.name,
        "line": scenario.file.line(scenario.path),
        "verdict": outcome.verdict,
        "reason": outcome.reason,
        "failures": [
            {
                "place": failure.place,
                "line": failure.line,
                "expected": str(failure.expected),
                "found": str(failure.found),
                "time": None if failure.time is None else format_time(failure.time),
                "why": failure.why,
            }
            for failure in outcome.failures
        ],
    }


def as_junit(outcomes: Sequence[ScenarioResult]) -> str:
    """Return the report as JUnit XML. Durations are omitted so that the output is reproducible."""
    counts = Counter(outcome.verdict for outcome in outcomes)
    suite = ElementTree.Element(
        "testsuite",
        name="scenarios",
        tests=str(len(outcomes)),
        failures=str(counts["FAIL"]),
        skipped=str(counts["skip"]),
    )
    for outcome in outcomes:
        case = ElementTree.SubElement(suite, "testcase", classname=outcome.scenario.area, name=outcome.scenario.id)
        if outcome.verdict == "skip":
            ElementTree.SubElement(case, "skipped", message=outcome.reason)
        elif outcome.verdict == "FAIL":
            failure = ElementTree.SubElement(case, "failure", message=_xml_text(str(outcome.failures[0].found)))
            failure.text = _xml_text(outcome_text(outcome))
    ElementTree.indent(suite)
    return ElementTree.tostring(suite, encoding="unicode") + "\n"


def is_junit(content: bytes) -> bool:
    """Return whether a file is a report that `as_junit` wrote."""
    return content.startswith(b'<testsuite name="scenarios" ')


def _xml_text(text: str) -> str:
    """Replace characters that XML 1.0 does not allow with "?"."""
    return "".join(char if char in "\t\n\r" or " " <= char <= "\ud7ff" or char >= "\ue000" else "?" for char in text)
