"""The picture of Raft follows commands and clicks, in a cell and in a workbench."""

import html
import re
from pathlib import Path

import pytest

from k8scourse import Cluster
from k8scourse.course import Attempt
from k8scourse.session.actions import Action
from k8scourse.views.consensus import RaftLab
from k8scourse.widgets import RaftVisualizer, Workbench
from k8scourse.widgets.task_workbench import TaskWorkbench
from tests.support.views.playing import assert_in_order, play


def commands(picture) -> list[str]:
    return [html.unescape(line) for line in re.findall('data-command="(.*?)"', picture.present["scene"])]


def test_a_minority_cannot_commit_and_loses_its_entry() -> None:
    picture = RaftVisualizer(RaftLab(5))
    assert_in_order(play(picture, "raft campaign 1; raft settle"), "Node 1 started", "voted for node 1", "leader")
    story = play(picture, "raft partition 1,2 3,4,5; raft propose 1 b; raft settle")
    assert_in_order(story, "partitioned", "sent the write b", "Node 2 saved", "2 of 5")
    assert picture.story[1]["scene"].count('data-tone="lost"') == 3
    assert "Nodes 1 and 2 discarded the write b" in play(picture, "raft run 40; raft heal; raft run 10")


@pytest.mark.slow
@pytest.mark.parametrize("config", [{"raft": {"nodes": [1, 2, 3]}}, {"etcd": {"members": 3}}])
def test_every_click_works_and_looking_changes_nothing(config) -> None:
    watched, unwatched = Cluster.from_config(config), Cluster.from_config(config)
    picture = RaftVisualizer(watched)
    for turn in range(40):
        offered = commands(picture)
        line = offered[turn * 5 % len(offered)]
        picture._receive(picture, {"kind": "command", "line": line}, [])
        assert unwatched.shell(line).ok
    assert picture.describe() == RaftVisualizer(unwatched.fork()).describe()


def test_a_stopped_member_returns_with_undo() -> None:
    cluster = Cluster.from_config({"etcd": {"members": 3}})
    bench = Workbench(cluster, panels=["Raft"])
    bench.model.do(Action("line", "etcd stop 3"))
    bench.panels.update(cluster)
    assert "etcd start 3" in commands(bench.panels.widget)
    assert bench.model.undo()
    bench.panels.update(cluster)
    assert "etcd stop 3" in commands(bench.panels.widget)


def test_a_goal_is_met_with_a_click(tmp_path: Path) -> None:
    bench = TaskWorkbench(Attempt.open("etcd/repair-without-quorum", tmp_path))
    bench.panels.select("Raft", bench.attempt.cluster)
    bench.attempt.do(Action("line", next(line for line in commands(bench.panels.widget) if "start" in line)))
    assert Attempt.open("etcd/repair-without-quorum", tmp_path).check().goals[0].verdict == "passed"


def test_the_still_picture_has_no_controls_and_escapes_values() -> None:
    picture = RaftVisualizer(RaftLab(3).do("campaign 1", "settle"))
    play(picture, "raft propose 1 '<img>{}'; raft settle")
    assert "data-command=" not in picture.static_html()
    assert "<img" not in picture.static_html() + str(picture.story)
