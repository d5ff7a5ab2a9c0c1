"""Expectations about duration formatting and cron schedules (see tests/conformance/README.md)."""

from collections.abc import Mapping
from typing import Any

from k8scourse.kube.machinery.cron import CronError, parse_schedule
from k8scourse.kube.machinery.duration import human_duration
from k8scourse.kube.machinery.time_zones import TimeZoneError
from k8scourse.kube.machinery.timestamps import format_time, parse_time
from k8scourse.scenario.context import ScenarioContext
from k8scourse.scenario.failure_reasons import failure_reason
from k8scourse.scenario.findings import Observed
from k8scourse.scenario.keywords import UnmetExpectation, expectation
from k8scourse.scenario.schemas import (
    DURATION,
    TEXT_LIST,
    fields,
)
from k8scourse.scenario.values import nanoseconds


@expectation("duration_text", "", fields("duration equals", duration=DURATION))
def duration_text(_: ScenarioContext, argument: Mapping[str, Any]) -> UnmetExpectation | None:
    found = human_duration(nanoseconds(argument["duration"]))
    return None if found == argument["equals"] else UnmetExpectation(Observed(found))


@expectation(
    "cron_next",
    "",
    fields("schedule after next", "timeZone", next=TEXT_LIST),
    reasons={"cron_invalid": "the schedule is invalid: {error}"},
)
def cron_next(_: ScenarioContext, argument: Mapping[str, Any]) -> UnmetExpectation | None:
    """Check the next run times of a schedule. An empty list means that it never runs."""
    expected = [format_time(parse_time(text)) for text in argument["next"]]
    try:
        found = _cron_times(argument, max(len(expected), 1))
    except (CronError, TimeZoneError) as error:
        return UnmetExpectation(failure_reason("cron_invalid", error=str(error)))
    return None if found == expected else UnmetExpectation(Observed(found))


def _cron_times(argument: Mapping[str, Any], count: int) -> list[str]:
    schedule, zone = parse_schedule(argument["schedule"]), argument.get("timeZone")
    found: list[str] = []
    instant: int | None = parse_time(argument["after"])
    while len(found) < count and (instant := schedule.next(instant, zone)) is not None:
        found.append(format_time(instant))
    return found
