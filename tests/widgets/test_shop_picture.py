"""How the drills of a finale are played and reported. The drills themselves are replaced by short ones."""

import re

import pytest

from k8scourse import Cluster
from k8scourse.checking.finale.drill import Drill
from k8scourse.course.project.finale_report import Figure
from k8scourse.scenario.failure_reasons import FailureReason
from k8scourse.views.live.shop import CLOSED_SHOP
from k8scourse.widgets import shop_picture
from k8scourse.widgets.shop_picture import Finale, OutsidePicture, ShopPicture
from tests.support.small_tasks import goal, small_task

TITLES = ("Sale", "Releases", "Intruder")


@pytest.fixture
def cluster():
    return Cluster(nodes=1)


@pytest.fixture
def open_finale(cluster, monkeypatch):
    """Return a function that opens a finale. Its files name the problem of each drill that is to fail."""

    def play(_finale, files, title):
        drill = Drill(cluster)
        drill.show(f"{title} begins")
        drill.run(1)
        drill.show(f"{title} ends")
        drill.problems = [FailureReason(files[title], None, {})] if title in files else []
        return drill

    def figures(drills):
        count = sum(len(drill.problems) for drill in drills.values())
        return {"Problems": Figure(str(count), is_missed=count > 0)}

    def open_finale(solution=""):
        task = small_task(*(goal(title.lower(), expect=[{"survives": title}]) for title in TITLES), solution=solution)
        finale = Finale(task, task.variant("1"))
        finale.play = finale.play._replace(figures=figures)
        return finale

    monkeypatch.setattr(Finale, "_play", play)
    monkeypatch.setattr(shop_picture, "reference_files", lambda *_: {})
    return open_finale


def buttons(frame, attribute):
    """Return the value of an attribute for each button above a frame that has it, by the button's label."""
    matches = re.findall(rf'{attribute}="([^"]*)"[^>]*>([^<]*)', frame["heading"])
    return {label: value for value, label in matches}


def report(picture):
    return re.findall(r">([^<]+)</t[hd]>", picture.present["scene"])


def test_a_drill_shows_its_result_only_after_it_has_been_played(cluster, open_finale):
    finale = open_finale()
    assert list(buttons(finale(cluster).present, "disabled")) == [*TITLES, "Report"]
    progress = [
        finale.progress for _ in finale.simulate({"Releases": "update_drops_requests", "Intruder": "not_online"})
    ]
    assert progress == ["Simulating 1 of 3…", "Simulating 2 of 3…", "Simulating 3 of 3…", "Playing…"]
    *steps, end = finale(cluster).story
    endings = steps[1::2]
    assert [step["awaited"] for step in endings] == [
        ["intruder", "releases", "sale"],
        ["intruder", "releases"],
        ["intruder"],
    ]
    assert [step["seconds"] - step["since"] for step in steps] == [0, 1] * 3
    results = {"Sale": "passed", "Releases": "failed"}
    assert [buttons(step, "data-result") for step in (*endings, end)] == [{}, {"Sale": "passed"}, results, results]
    assert buttons(endings[1], "aria-current") == {"Releases": "step"}
    assert buttons(end, "data-step") == {"Sale": "0", "Releases": "2", "Intruder": "4", "Report": "6"}
    assert (buttons(end, "data-stays"), buttons(end, "disabled")) == ({"Report": "true"}, {})


def test_each_play_starts_once_and_is_compared_with_the_reference_and_the_last_play(cluster, open_finale):
    finale = open_finale(solution="true")
    list(finale.simulate({"Sale": "sale_slow", "Releases": "not_online"}))
    first = finale(cluster)
    assert report(first) == ["Result", "Your shop", "Reference", "Problems", "2", "…"]
    assert 'data-missed="true"' in first.present["scene"]
    assert list(finale.simulate_reference())
    assert not list(finale.simulate_reference())
    reopened = finale(cluster)
    list(finale.simulate({"Sale": "sale_slow"}))
    second = finale(cluster)
    assert report(second) == ["Result", "Your shop", "Reference", "Last play", "Problems", "1", "0", "2"]
    assert [picture.present["starts_playing"] for picture in (first, reopened, second)] == [True, False, True]


@pytest.mark.parametrize(
    ("problems", "is_online", "last_report"),
    [
        ({}, True, []),
        ({}, False, ["Result", "Your shop", "Problems", "0"]),
        ({"Sale": "sale_slow"}, True, ["Result", "Your shop", "Problems", "1"]),
    ],
)
def test_only_a_running_program_without_problems_replaces_the_report(
    cluster, open_finale, monkeypatch, problems, is_online, last_report
):
    monkeypatch.setattr(shop_picture, "is_program_online", lambda _: is_online)
    finale = open_finale()
    list(finale.simulate(problems))
    assert not list(finale.simulate_reference())
    assert report(finale(cluster)) == last_report


def test_visitors_enter_through_the_service_that_they_reach_which_is_not_seen_from_outside():
    cluster = Cluster(nodes=1, visitors={"url": "http://web.shop"})
    cluster.kubectl("create namespace shop")
    for name in ("albums", "web"):
        cluster.kubectl(f"run {name} -n shop --image=nginx -l app={name} --port=80 --expose")
    cluster.run("5s")
    assert ShopPicture(cluster, has_history=False).present["traffic"]["entrances"] == ["Service/shop/web"]
    outside = OutsidePicture(cluster, has_history=False).present["traffic"]
    assert outside["entrances"] == outside["requests"][0]["path"] == [CLOSED_SHOP]
