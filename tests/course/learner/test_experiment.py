"""Every combination of every experiment's controls, against the rule that the experiment teaches."""

from __future__ import annotations

import re
from collections.abc import Callable
from itertools import product
from pathlib import Path

import pytest

from k8scourse.course.learner.experiment import Experiment
from k8scourse.course.loader import experiment_ids, find_experiment, load_task, task_ids
from k8scourse.course.outline import course_outline

RULES: dict[str, Callable[..., list[bool]]] = {
    "concepts/stay-open": lambda copies, served: [copies != "1", served != "at once"],
    "annotations/who-reads-it": lambda ingress, _service: [ingress == "allowlist", ingress != "denylist"],
    "taints/keep-the-gpu": lambda taint, tolerates, insists: [
        taint == "also evicts",
        insists == "yes" and (taint == "none" or tolerates == "yes"),
    ],
    "storage/three-accidents": lambda place, disk: [
        place != "the container",
        place == "a claimed disk",
        place == "a claimed disk" and disk == "kept",
    ],
    "network-policies/stop-the-intruder": lambda callers, called: [
        callers != "anyone",
        called != "anyone",
        callers != "nobody" and called in ("anyone", "albums and DNS"),
    ],
    "rbac/release-without-passwords": lambda deployments, secrets, scope: [
        deployments != "read" and scope != "in billing",
        secrets == "nothing" or scope == "in billing",
        deployments == "read" or scope == "in shop",
    ],
    "garbage-collection/what-is-left": lambda ttl, kept: [ttl in ("1 h", "2 h"), kept in ("1", "2")],
    "event-driven-scaling/the-sale": lambda orders, minimum, polling: [
        int(orders) <= 10 and (minimum != "0" or polling in ("5 s", "10 s")),
        minimum == "0",
    ],
    "etcd/how-many-may-fail": lambda size, _leader: [int(size) - failed > int(size) / 2 for failed in (1, 2)],
    "distroless-images/what-an-intruder-finds": lambda base, libraries, user: [
        builds := (base, libraries) != ("distroless", "installed in the image"),
        builds and base == "distroless",
        builds and user == "ordinary user",
    ],
}
"""Which goals are met, given the label of each control's option."""


def test_each_of_the_ten_topics_opens_with_an_experiment_that_is_not_counted() -> None:
    opening = [chapter.pages[0].experiment for chapter in course_outline().chapters[:10]]
    assert sorted(opening) == experiment_ids()
    assert set(opening).isdisjoint(task_ids())


@pytest.mark.slow
@pytest.mark.parametrize("name", experiment_ids())
def test_every_combination_follows_the_rule_and_says_why(name: str) -> None:
    experiment = Experiment(load_task(Path(find_experiment(name).file.name), strict=True))
    goals = experiment.instance.goals
    unused = {cause.text for goal in goals for cause in goal.causes}
    solutions = []
    for options in product(*(range(len(control.labels)) for control in experiment.controls)):
        labels = [control.labels[option] for control, option in zip(experiment.controls, options, strict=True)]
        text = experiment.text_with(options)
        outcomes = experiment.play(text).outcomes
        assert [outcome.is_met for outcome in outcomes] == RULES[name](*labels), labels
        for goal, outcome in zip(goals, outcomes, strict=True):
            assert outcome.is_met or outcome.sentence in [cause.text for cause in goal.causes], labels
            assert all(moment.caption for moment in outcome.moments), labels
            unused.discard(outcome.sentence)
        if all(outcome.is_met for outcome in outcomes):
            solutions.append(text)
    assert not unused
    assert solutions
    assert experiment.text not in solutions


@pytest.fixture
def shop() -> Experiment:
    return Experiment(find_experiment("concepts/stay-open"))


def test_a_text_of_ones_own_gets_the_recorded_reason_in_place_of_the_authors(shop: Experiment) -> None:
    outcome = shop.play(shop.text.replace("app: web", "app: other")).outcomes[0]
    assert not outcome.is_met
    assert "app=web" in outcome.sentence


@pytest.mark.parametrize("name", ["concepts/stay-open", "distroless-images/what-an-intruder-finds"])
def test_an_image_that_is_only_assumed_to_work_gets_no_verdict(name: str) -> None:
    experiment = Experiment(find_experiment(name))
    result = experiment.play(re.sub(r"(FROM|image:) \S+", r"\1 example.com/mine:1", experiment.text))
    assert not result.outcomes
    assert "`example.com/mine:1` is only assumed" in result.problem


def test_a_rejected_text_is_not_played_and_leaves_nothing_behind(shop: Experiment) -> None:
    revision = shop.start.revision
    result = shop.play(shop.text.replace("replicas:", "replica:"))
    assert not result.outcomes
    assert "spec.replica" in result.problem
    assert shop.start.revision == revision


@pytest.mark.slow
def test_a_queue_that_misses_the_goal_is_measured_to_its_end() -> None:
    experiment = Experiment(find_experiment("event-driven-scaling/the-sale"))
    text, curve = experiment.play(experiment.text_with([1, 0, 2])).outcomes[0].measurement or ("", None)
    assert curve is not None
    assert curve.values[:31] == [60] * 31, "nothing is printed before the next poll"
    assert curve.values[curve.ends] > curve.values[-1] == 0
    assert text == f"{len(curve.values) - 1} s"
