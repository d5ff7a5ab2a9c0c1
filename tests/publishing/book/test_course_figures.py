"""Reads every moving figure of the course for the faults that mislead a reader of its captions."""

import re
from collections.abc import Iterator
from itertools import pairwise

import pytest

from k8scourse.content.current_outline import course_outline
from k8scourse.messages.picture import Frame, StoryStep
from k8scourse.publishing.book.listings import parse
from k8scourse.publishing.book.stills import Still, record_stills

pytestmark = [pytest.mark.slow, pytest.mark.xdist_group("figures")]  # in one process, so that they are recorded once
type Figures = dict[tuple[str, int], Still]

RECOVERY = "The visitors now get the page."
INVITATION = re.compile(r"(^|[.!?] )(Select|Click|Choose|Drag|Hover|Press|Tap) ")


@pytest.fixture(scope="module")
def figures() -> Figures:
    """The moving figures, by their lesson's file and their cell."""
    found = {}
    for file, stills in record_stills(course_outline().pages).items():
        found |= {(file, cell): still for cell, still in stills.items() if still.steps}
    assert len(found) > 50
    return found


def caption(step: StoryStep) -> str:
    return parse(step["caption"]).get_text()


def frames(still: Still) -> Iterator[Frame]:
    yield from (still.before, *still.steps, still.after)


def test_time_never_runs_backward(figures: Figures) -> None:
    for place, still in figures.items():
        times = [frame.get("seconds", 0) for frame in frames(still)]
        assert times == sorted(times), place


def test_a_change_of_the_network_is_told_with_its_command_and_before_the_visitors_notice_it(figures: Figures) -> None:
    changes = 0
    for place, still in figures.items():
        for earlier, step in pairwise(still.steps):
            if caption(step).startswith("The network plugin now"):
                changes += 1
                assert earlier["action"] or caption(earlier).startswith("The network plugin now"), place
                assert step.get("seconds") == earlier.get("seconds"), place
    assert changes > 5


def test_a_recovery_is_told_when_the_failures_end(figures: Figures) -> None:
    recoveries = 0
    for place, still in figures.items():
        for earlier, step in pairwise([still.before, *still.steps]):
            if "caption" in step and caption(step) == RECOVERY and earlier["traffic"] and step["traffic"]:
                recoveries += 1
                # No long run of answered requests lies between the previous step and this one.
                assert any(step["traffic"]["bars"][-2:]) or step.get("seconds") == earlier.get("seconds"), place
    assert recoveries > 10


def test_a_figure_begins_with_failures_only_if_they_last_until_its_commands_end_them(figures: Figures) -> None:
    for place, still in figures.items():
        traffic = still.before["traffic"]
        if traffic and not traffic["error"] and not traffic.get("is_unwanted"):
            assert (traffic["failed"], any(traffic["bars"])) == (0, False), place
        # These failures end by themselves after a moment, so they are left over from the commands before.
        assert not any("endpoint_stale" in key for key in (traffic["trouble"] if traffic else ())), place


def test_no_figure_offers_a_click(figures: Figures) -> None:
    for place, still in figures.items():
        for frame in frames(still):
            drawn = parse(frame.get("heading", "") + frame["scene"])
            assert not drawn.select("select, input, summary"), place
            assert not any(INVITATION.search(text) for text in drawn.stripped_strings), place
        assert not any(INVITATION.search(text) for text in (still.caption, *map(caption, still.steps))), place


def test_the_figures_of_default_deny_center_on_the_shop_and_name_its_visitors(figures: Figures) -> None:
    denied, allowed = (still for (file, _), still in figures.items() if file.endswith("default-deny.ipynb"))
    assert all('data-key="Workload/default/web"' in frame["scene"] for frame in (*frames(denied), *frames(allowed)))
    assert any("no ingress rule allows the visitors on port 8080" in caption(step) for step in denied.steps)


def test_a_figure_opens_on_the_workload_that_its_first_step_shows(figures: Figures) -> None:
    center = re.compile(r'data-key="Workload/[^"]+"')
    for place, still in figures.items():
        assert center.findall(still.before["scene"]) == center.findall(still.steps[0]["scene"]), place


def test_the_pods_of_a_wave_start_only_after_the_autoscaler_has_asked_for_them(figures: Figures) -> None:
    [waves] = (still for (file, _), still in figures.items() if file.endswith("scaling-behavior.ipynb"))
    rounds = " ".join(map(caption, waves.steps)).split("You created the Pod crowd.")[1:]
    assert rounds
    for told in rounds:
        assert re.search("from 2 to 6.*started web-.*from 6 to 2", told)
