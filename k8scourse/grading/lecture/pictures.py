"""Records what the live picture plays for a mistake, and after its fix."""

import re
from dataclasses import replace
from typing import cast

from k8scourse.api import Cluster
from k8scourse.checking.counterexamples import Counterexample
from k8scourse.checking.diagnosis.case import Case
from k8scourse.checking.diagnosis.symptoms import without_variant
from k8scourse.checking.recording import record_test
from k8scourse.cluster.config import VisitorsConfig
from k8scourse.grading.lecture.mistakes import WorkState, counterexample_of
from k8scourse.messages.picture import StoryStep
from k8scourse.tasks.model import Goal

_URL = re.compile(r"http://(?!localhost|127\.)[\w.:/-]+")
"""An address that is not inside the client's own Pod."""
_MAX_FRAMES = 12
_STEP_MS = 2200
_DETAILED_CLUSTER = "Cluster+labels+ports"

_Moments = list[tuple[str, Cluster]]


def pictures(wrong: WorkState, fixed: WorkState | None, goal: Goal) -> tuple[list[StoryStep], list[StoryStep]]:
    """Return the frames of a goal's test in the task's picture, before and after the fix. Both are empty if alike."""
    case = wrong.cases.get(goal.id)
    failing = _moments(wrong, goal)
    passing = _moments_after_fix(fixed, goal, case) if fixed else []
    url = case and (case.expectation.argument.get("url") or _url_of_command(goal, failing, passing))
    counterexample = counterexample_of(case) if case else None
    before, after = (_frames(wrong, moments, url, counterexample) for moments in (failing, passing))
    if before and after and _content(before[-1], wrong) == _content(after[-1], wrong):
        return [], []
    return before, after


def _content(frame: StoryStep, state: WorkState) -> list[str]:
    """Return what a frame shows, with the visitor's page, apart from generated names and their order."""
    page = frame["traffic"]["page"].partition("<footer")[0] if frame["traffic"] else ""
    return sorted(without_variant(f"{frame.get('text', '')}\n{page}", state.session.variant).splitlines())


def _moments_after_fix(fixed: WorkState, goal: Goal, case: Case | None) -> _Moments:
    """Play the test only as far as the mistake got. It may go on to break the cluster, which no fix can prevent."""
    steps = goal.do[: len(case.reached_steps)] if case else ()
    moments = _moments(fixed, replace(goal, do=steps, expect=()))
    # A Pod may be meant to wait at the end of a test, but that looks like a fix that has failed.
    if moments and not all(pod["spec"].get("nodeName") for pod in moments[-1][1].view.informers.list("pods")):
        return [("", fixed.runner.final_state.cluster)]
    return moments


def _url_of_command(goal: Goal, failing: _Moments, passing: _Moments) -> str | None:
    """Return an address in the test's commands, if a visitor to it fares as the test does before and after the fix."""
    for url in _URL.findall(str([step.value for step in goal.do])) if failing and passing else ():
        if _is_answered(passing[-1][1], url) and not _is_answered(failing[-1][1], url):
            return url
    return None


def _is_answered(cluster: Cluster, url: str) -> bool:
    cluster = cluster.fork()
    cluster.control.set_visitors(VisitorsConfig(url))
    return all(visit.is_answered for visit in cluster.view.visits(cluster.now))


def _moments(state: WorkState, goal: Goal) -> _Moments:
    recorded = None if goal.question else record_test(state.runner, goal)
    if recorded:
        return [(moment.caption, moment.cluster) for moment in recorded.moments]
    return [("", state.session.cluster)] if state.session.task.has_terminal else []


def _frames(
    state: WorkState, moments: _Moments, url: str | None, counterexample: Counterexample | None
) -> list[StoryStep]:
    """Draw the moments, with a visit to the *url* that the test has requested, and the request that it has found."""
    # The list of mistakes needs no widget.
    from k8scourse.widgets.live_picture import LivePicture
    from k8scourse.widgets.panels import LivePanel, find_panels, panel_names

    names = [_DETAILED_CLUSTER if name == "Cluster" else name for name in panel_names(state.session)]
    request = counterexample.command if counterexample else ""
    if request and counterexample and counterexample.source:  # An object is to blame for allowing it.
        names = [f"{name}+unwanted" for name in names]
    panel = next((one for one in find_panels(names, has_history=False).values() if isinstance(one, LivePanel)), None)
    if panel is None or not moments:
        return []
    moments = [(caption, cluster.fork()) for caption, cluster in moments[-_MAX_FRAMES:]]
    for _, cluster in moments:
        if url and cluster.view.visitors is None:
            cluster.control.set_visitors(VisitorsConfig(url))
    picture = cast(LivePicture, panel(moments[0][1].fork()))
    if request:
        moments[-1][1].shell(request)
    try:
        return [{**frame, "duration": _STEP_MS} for frame in picture.frames_of(moments)]
    finally:
        picture.close()
