"""The kernel side of the widgets: rendering, messages and cleanup. The frontend is tested in tests/browser."""

from collections.abc import Iterator
from typing import Any

import pytest

from k8scourse import Cluster, MemoryWorkspace
from k8scourse.widgets import (
    LivePicture,
    ManifestEditor,
    StorageMap,
)
from k8scourse.widgets.base import open_widgets, update_all

POD = """apiVersion: v1
kind: Pod
metadata:
  name: gpu-pod
spec:
  containers:
  - name: app
    image: nginx
"""


@pytest.fixture
def cluster() -> Cluster:
    return Cluster(nodes=2, workspace=MemoryWorkspace({"gpu-pod.yaml": POD}))


@pytest.fixture
def editor(cluster: Cluster) -> Iterator[ManifestEditor]:
    editor = ManifestEditor(cluster, "gpu-pod.yaml")
    yield editor
    editor.close()


def send(widget: Any, **message: Any) -> list[dict[str, Any]]:
    """Deliver a message of the page; gives what was sent back."""
    sent: list[dict[str, Any]] = []
    widget.send = lambda content, buffers=None: sent.append(content)
    widget._handle_custom_msg(message, [])
    return sent


def test_the_text_form_is_stable(cluster: Cluster, editor: ManifestEditor) -> None:
    assert repr(editor) == "<ManifestEditor gpu-pod.yaml, 8 lines>"
    assert repr(LivePicture(cluster)) == "<LivePicture 2 nodes, 0 pods>"
    cluster.apply(POD)
    assert repr(LivePicture(cluster)) == "<LivePicture 2 nodes, 1 pod>"


def test_a_page_without_kernel_gets_text_and_html(editor: ManifestEditor) -> None:
    form = editor._repr_mimebundle_()
    assert form is not None
    assert form[0]["text/plain"] == repr(editor)
    assert "kind: Pod" in form[0]["text/html"]


def test_completion_and_help_are_answered_under_the_number_of_the_question(editor: ManifestEditor) -> None:
    (options,) = send(editor, kind="complete", id="v1:3", text=POD + "  restartPolicy: ", line=9, column=18)
    assert options["id"] == "v1:3"
    assert {option["label"] for option in options["options"]} == {"Always", "OnFailure", "Never"}
    (answer,) = send(editor, kind="help", id="v1:4", text=POD, line=2, column=2)
    assert "<code>kind</code>" in answer["html"]


def test_a_message_of_an_unknown_kind_is_ignored(editor: ManifestEditor) -> None:
    assert send(editor, kind="surprise") == []


def test_widgets_follow_the_cluster_and_each_other(cluster: Cluster, editor: ManifestEditor) -> None:
    picture = LivePicture(cluster)
    send(editor, kind="act", action=["line", "kubectl apply -f gpu-pod.yaml"])
    assert "gpu-pod" in picture.html
    cluster.delete("pod", "gpu-pod", gracePeriodSeconds=0)
    update_all()
    assert "gpu-pod" not in picture.html


def test_a_closed_widget_is_forgotten(cluster: Cluster) -> None:
    picture = LivePicture(cluster)
    assert picture in open_widgets()
    picture.close()
    assert picture not in open_widgets()


def test_without_the_bundle_widgets_say_so_to_the_page(cluster: Cluster, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("K8SCOURSE_NO_JS", "1")
    assert LivePicture(cluster)._bundle == ""


def test_the_script_that_draws_graphs_is_sent_on_demand(cluster: Cluster) -> None:
    graph = StorageMap(cluster)
    sent: list[tuple[Any, Any]] = []
    graph.send = lambda content, buffers=None: sent.append((content, buffers))
    graph._handle_custom_msg({"kind": "chunk", "name": "graphs", "id": "v1:1"}, [])
    graph._handle_custom_msg({"kind": "chunk", "name": "../secret", "id": "v1:2"}, [])
    assert sent[0][0] == {"id": "v1:1"} and sent[1] == ({"id": "v1:2"}, [])
    assert len(sent[0][1][0]) > 100_000
    graph.close()


def test_a_repeated_request_is_performed_only_if_the_first_one_was_lost(editor: ManifestEditor) -> None:
    for number, is_repeated in ((1, False), (2, True), (1, True), (2, True)):
        send(editor, kind="act", id=number, is_repeated=is_repeated, action=["line", f"echo {number}"])
    assert editor.model.action_log.history == ["echo 1", "echo 2"]


def test_a_widget_follows_the_time_until_its_updates_are_stopped(cluster: Cluster) -> None:
    following = LivePicture(cluster)
    stopped = LivePicture(cluster)
    stopped.stop_updates()
    cluster.run("1s")
    update_all()
    assert following.present["seconds"] == stopped.present["seconds"] + 1
