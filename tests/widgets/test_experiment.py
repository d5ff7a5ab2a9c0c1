"""What the page gets from an experiment."""

import re
from contextlib import closing

import pytest

from k8scourse.content.loader import find_experiment
from k8scourse.course.experiments.experiment import Experiment
from k8scourse.widgets.experiment import ExperimentWidget
from tests.support.small_tasks import goal, manifest, small_task
from tests.support.views.playing import wires


def test_each_text_is_played_from_the_start_and_each_goal_has_its_own_outcome_and_picture():
    cause = {"when": goal("a")["expect"], "text": "It is still **a**."}
    task = small_task(
        goal("a", explanation="Found a.", test="Look", do=[{"show": "First."}, {"show": "Second."}]),
        goal("b", explanation="Found b.", causes=[cause], panel="Control plane"),
        type="experiment",
        panels=["Cluster"],
        files={"a.yaml": manifest("a")},
        controls=[{"label": "Name", "field": "metadata.name", "options": ["b", "a"]}],
    )
    widget = ExperimentWidget(Experiment(task))
    handlers = widget.message_handlers()
    assert widget.describe() == "Experiment: Small\n[x] `a` exists.\n[ ] `b` exists."
    first, second = widget.initial["result"]["outcomes"]
    assert (first["sentence"], second["sentence"]) == ("Found a.", "It is still <b>a</b>.")
    assert [step["caption"] for step in first["steps"]] == ["<b>Look</b>", "First.", "Second."]
    assert ["API server" in outcome["steps"][0]["text"] for outcome in (first, second)] == [False, True]

    first, second = handlers["play"]({"text": manifest("b")})["outcomes"]
    assert (first["is_met"], second["is_met"], second["sentence"]) == (False, True, "Found b.")
    own = handlers["play"]({"text": f"{manifest('b')}data: {{}}"})["outcomes"][1]
    assert own["sentence"] == "Found b."

    assert widget.initial["bound"]["bindings"][0]["selected"] == 1
    assert handlers["bind"]({"text": "kind: ["}) == {"text": "kind: [", "bindings": [None]}
    widget.close()


def last_frames(name: str, setting: list[int], old: str = "", new: str = "") -> list[dict]:
    """Return the last frame of each event, after one edit of a setting."""
    experiment = Experiment(find_experiment(name))
    text = experiment.text_with(setting)
    assert old in text
    with closing(ExperimentWidget(experiment, text=text.replace(old, new, 1))) as widget:
        return [dict(outcome["steps"][-1]) for outcome in widget.initial["result"]["outcomes"]]


@pytest.mark.slow
@pytest.mark.parametrize("edit", [("[Egress]", "[Ingress, Egress]"), ("{matchLabels: {app: albums}}", "{}")])
def test_visitors_who_cannot_reach_the_workload_are_drawn_at_its_wall(edit: tuple[str, str]) -> None:
    frame = last_frames("network-policies/stop-the-intruder", [2, 3], *edit)[2]
    assert "Visitors: timed out" in frame["text"]
    assert (len(wires(frame, "broken")), wires(frame, "allowed")) == (1, [])


@pytest.mark.slow
def test_pictures_in_a_folder_of_the_node_are_drawn_there() -> None:
    frames = last_frames("storage/three-accidents", [1, 0], "emptyDir: {}", "hostPath: {path: /srv}")
    assert all("hostPath: 6 pictures, /srv" in frame["text"] for frame in frames)


def test_machines_without_a_vote_say_so() -> None:
    frame = last_frames("etcd/how-many-may-fail", [4, 0], "raft change 1 v$node", "")[0]
    assert frame["scene"].count(">has no<") == 4


@pytest.mark.slow
def test_the_boxes_of_the_sale_agree_with_the_workers_and_the_clock() -> None:
    with closing(ExperimentWidget(Experiment(find_experiment("event-driven-scaling/the-sale")))) as widget:
        texts = [step["text"] for step in widget.initial["result"]["outcomes"][0]["steps"]]
    assert all(("waits for the first worker" in text) == ("worker: 0 Pods" in text) for text in texts)
    assert [re.findall(r"next poll in (\d+)s", text) for text in texts[1:4]] == [["30"], ["20"], ["10"]]
