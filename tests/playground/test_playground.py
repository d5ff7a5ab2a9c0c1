"""Replaying the playground's action log recreates the same cluster."""

from __future__ import annotations

from pathlib import Path

import pytest

from k8scourse.analysis.manifests.dry_run import REJECTED, check_manifest
from k8scourse.cli.scenario import cluster_backend_factory
from k8scourse.playground import ActionLog, ActionLogError, Playground
from k8scourse.playground.examples import Example, examples
from k8scourse.playground.explainer import Explainer
from k8scourse.scenario.loader import load_file
from k8scourse.scenario.runner import run_scenario
from k8scourse.session.actions import Action

ROOT = Path(__file__).resolve().parents[2]
POD = "apiVersion: v1\nkind: Pod\nmetadata: {name: NAME}\nspec: {containers: [{name: main, image: nginx}]}\n"


@pytest.fixture
def playground() -> Playground:
    return Playground()


def act(playground: Playground, *action: str) -> None:
    playground.workbench._receive(None, {"kind": "act", "action": list(action)}, [])


@pytest.mark.parametrize("example", examples().values(), ids=lambda example: example.name)
def test_an_example_is_broken_and_its_reason_is_on_the_page(example: Example) -> None:
    session = example.action_log.open_session()
    cluster = session.cluster
    assert session.terminal.idle and "error" not in session.scrollback.lower()
    assert (ROOT / "notebooks" / example.chapter).is_file()
    if example.action_log.about:
        explained = cluster.explain(example.action_log.about)
        assert explained.tone != "good"
        assert explained.headline in Explainer(cluster, example.action_log.about).describe()
    else:
        judged = check_manifest(cluster, cluster.workspace.read_text("manifest.yaml"))
        assert judged["status"] == REJECTED and judged["diagnostics"]


def work(playground: Playground) -> None:
    act(playground, "write", "manifest.yaml", POD.replace("NAME", "second"))
    for line in ("kubectl apply -f manifest.yaml", "kubectl get pod missing", "sleep 300", "kubectl delete pod second"):
        act(playground, "line", line)
    playground.workbench.recording.undo()


def test_a_link_reproduces_the_cluster_files_and_terminal(playground: Playground) -> None:
    work(playground)
    link, other = playground.ask({"kind": "state"})["link"], Playground()
    assert other.ask({"kind": "open", "link": link})["link"] == link
    original, copy = playground.workbench, other.workbench
    assert copy.cluster.get("pod", "second")
    assert copy.cluster.list("pods") == original.cluster.list("pods")
    assert copy.initial["clock"] == "00:05:00"
    assert copy.initial["versions"] == original.describe_state({})["versions"]


def test_undo_keeps_the_opening_of_an_example(playground: Playground) -> None:
    act(playground, "line", "kubectl delete deployment train")
    assert playground.workbench.recording.undo()
    assert not playground.workbench.recording.undo()
    assert playground.workbench.cluster.get("deployment", "train")


def test_a_link_includes_the_effects_of_a_failed_command(playground: Playground) -> None:
    text = POD.replace("NAME", "good") + "---\n" + POD.replace("NAME", "Bad_name")
    act(playground, "write", "manifest.yaml", text)
    act(playground, "line", "kubectl apply -f manifest.yaml")
    playground.ask({"kind": "open", "link": playground.ask({"kind": "state"})["link"]})
    assert playground.workbench.cluster.get("pod", "good")


def test_the_explanation_points_to_the_line_to_change(playground: Playground) -> None:
    workbench = playground.workbench
    workbench.panels.select("Explain", workbench.cluster)
    assert "manifest.yaml:19:16: change spec.template" in workbench.panels.widget.describe()


def test_an_exported_scenario_passes(playground: Playground, tmp_path: Path) -> None:
    work(playground)
    file = tmp_path / "scenario.yaml"
    file.write_text(playground.ask({"kind": "scenario"})["text"], encoding="utf-8")
    (scenario,) = load_file(str(file)).scenarios
    assert run_scenario(scenario, cluster_backend_factory()).verdict == "ok"


@pytest.mark.parametrize(
    ("link", "words"),
    [("", "does not contain a cluster"), ("9.x", "newer playground"), ("1.AAAA", "corrupt"), ("1.%%%", "corrupt")],
)
def test_a_damaged_link_is_reported_in_one_sentence(link: str, words: str, playground: Playground) -> None:
    before = playground.workbench.action_log()
    answer = playground.ask({"kind": "open", "link": link})
    assert words in answer["error"] and "\n" not in answer["error"]
    assert playground.workbench.action_log() == before


def test_what_cannot_be_is_answered_not_raised(playground: Playground) -> None:
    assert "error" in playground.ask({"kind": "open", "example": "missing"})
    assert "error" in playground.ask(
        {"kind": "open", "link": ActionLog({}, actions=(Action("wait", seconds=-1),)).to_link()}
    )
    with pytest.raises(ActionLogError, match="cannot recreate"):
        ActionLog({"nodez": 1}).open_session()
