"""Watch handlers receive existing objects and every change in order, and may write to the cluster."""

import pytest

from k8scourse import ApiError, Cluster
from k8scourse.kube.client.watches import ReconcileLoopError


def config_map(name: str, **labels: str) -> dict[str, object]:
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name, "labels": labels}}


def heard(cluster: Cluster, kind: str = "configmaps", **options: str | None) -> list[str]:
    """A list that grows with what a watch is told."""
    told: list[str] = []
    cluster.watch(kind, lambda change, obj: told.append(f"{change} {obj['metadata']['name']}"), **options)
    return told


def test_a_watch_hears_first_of_what_is_there_and_then_of_each_change() -> None:
    cluster = Cluster(nodes=0)
    told = heard(cluster)
    assert told == ["ADDED kube-root-ca.crt"]
    cluster.create(config_map("a"))
    cluster.kubectl("annotate configmap a x=1")
    cluster.delete("configmap", "a")
    assert told[1:] == ["ADDED a", "MODIFIED a", "DELETED a"]


def test_a_watch_keeps_to_its_namespace_and_selector_and_calls_what_leaves_them_deleted() -> None:
    cluster = Cluster(nodes=0)
    told = heard(cluster, selector="app=web")
    cluster.create(config_map("a", app="web"))
    cluster.create(config_map("b", app="db"))
    cluster.kubectl("create namespace other")
    cluster.create({**config_map("c", app="web"), "metadata": {"name": "c", "namespace": "other"}})
    cluster.kubectl("label configmap a app=db --overwrite")
    assert told == ["ADDED a", "DELETED a"]


def test_several_changes_before_its_turn_are_one_call_with_the_newest_state() -> None:
    cluster = Cluster(nodes=0)
    sizes: list[int] = []
    cluster.watch("configmaps", lambda _, obj: sizes.append(len(obj.get("data") or {})), selector="app")
    with cluster.paused():
        cluster.create(config_map("a", app="web"))
        cluster.patch("configmap", "a", {"data": {"x": "1"}})
        cluster.patch("configmap", "a", {"data": {"y": "2"}})
    assert sizes == [2]


def test_an_object_that_was_replaced_by_another_of_its_name_is_deleted_and_added() -> None:
    cluster = Cluster(nodes=0)
    told = heard(cluster, selector="app")
    cluster.create(config_map("a", app="web"))
    with cluster.paused():
        cluster.delete("configmap", "a")
        cluster.create(config_map("a", app="web"))
    assert told == ["ADDED a", "DELETED a", "ADDED a"]


def test_a_controller_sees_what_its_own_writes_led_to_and_comes_to_rest() -> None:
    cluster = Cluster(nodes=1)
    cluster.kubectl("create deployment web --image=nginx:1.27")

    def grow(_change: str, deployment: dict[str, dict[str, object]]) -> None:
        if deployment["spec"]["replicas"] < 3:
            cluster.kubectl(f"scale deployment web --replicas={deployment['spec']['replicas'] + 1}")
            assert len(cluster.list("pods")) == cluster.get("deployment", "web")["spec"]["replicas"]

    cluster.watch("deployments", grow)
    assert len(cluster.list("pods")) == 3


def test_a_watch_is_called_at_the_instant_of_the_change_while_time_passes() -> None:
    cluster = Cluster(nodes=1)
    start, ends = cluster.now, []

    def note(_change: str, pod: dict[str, dict[str, object]]) -> None:
        if pod["status"].get("phase") == "Succeeded":
            ends.append((cluster.now - start) // 10**9)

    cluster.watch("pods", note)
    cluster.kubectl("run nap --image=busybox:1.37 --restart=Never -- sleep 90")
    cluster.run("1h")
    assert ends == [90]


def test_a_function_that_lets_time_pass_is_not_called_a_second_time_meanwhile() -> None:
    cluster = Cluster(nodes=1)
    depth, deepest = 0, 0

    def slow(change: str, pod: dict[str, dict[str, str]]) -> None:
        nonlocal depth, deepest
        depth += 1
        deepest = max(depth, deepest)
        if change == "ADDED":
            cluster.kubectl(f"wait pod {pod['metadata']['name']} --for=condition=Ready")
        depth -= 1

    cluster.watch("pods", slow)
    cluster.kubectl("create deployment web --image=nginx:1.27 --replicas=3")
    assert (depth, deepest) == (0, 1)


def test_a_fork_calls_no_handlers_but_the_original_does() -> None:
    cluster = Cluster(nodes=0)
    told = heard(cluster, selector="app")
    with cluster.paused():
        cluster.create(config_map("a", app="web"))
        twin = cluster.fork()
    twin.internals.settle()
    twin.create(config_map("b", app="web"))
    assert told == ["ADDED a"]


def test_after_going_back_a_watch_is_reported_of_what_differs() -> None:
    cluster = Cluster(nodes=0)
    told = heard(cluster, selector="app")
    cluster.create(config_map("a", app="web"))
    before = cluster.fork()
    cluster.create(config_map("b", app="web"))
    cluster.kubectl("annotate configmap a x=1")
    cluster.restore(before)
    assert sorted(told[3:]) == ["DELETED b", "MODIFIED a"]
    cluster.create(config_map("c", app="web"))
    assert told[5:] == ["ADDED c"]


def test_a_stopped_watch_hears_no_more() -> None:
    cluster = Cluster(nodes=0)
    watch = cluster.watch("configmaps", print, selector="app")
    assert repr(watch) == "<Watch configmaps, 0 calls>"
    watch.stop()
    cluster.create(config_map("a", app="web"))
    assert repr(watch) == "<Watch configmaps, 0 calls, stopped>"


def test_what_the_function_raises_reaches_the_caller_and_the_others_are_still_reported() -> None:
    cluster = Cluster(nodes=0)
    told: list[str] = []

    def pick(_change: str, obj: dict[str, dict[str, str]]) -> None:
        if obj["metadata"]["name"] == "a":
            raise LookupError("no a, please")
        told.append(obj["metadata"]["name"])

    cluster.watch("configmaps", pick, selector="app")
    with pytest.raises(LookupError, match="no a, please"), cluster.paused():
        cluster.create(config_map("a", app="web"))
        cluster.create(config_map("b", app="web"))
    assert cluster.internals.current_component == ""
    cluster.internals.settle()
    assert told == ["b"]


@pytest.mark.slow
def test_a_function_that_keeps_changing_its_object_is_stopped_with_advice() -> None:
    cluster = Cluster(nodes=0)
    cluster.create(config_map("a", app="web"))

    def count(_change: str, obj: dict[str, dict[str, dict[str, str]]]) -> None:
        number = int((obj["metadata"].get("annotations") or {}).get("n", "0")) + 1
        cluster.kubectl(f"annotate configmap a n={number} --overwrite")

    with pytest.raises(ReconcileLoopError, match="count was called 500 times at one instant for ConfigMap a"):
        cluster.watch("configmaps", count, selector="app")


def test_a_bad_selector_is_rejected() -> None:
    with pytest.raises(ApiError):
        Cluster(nodes=0).watch("pods", print, selector="a==b==c")


def test_the_journal_knows_which_annotations_the_function_looked_at() -> None:
    cluster = Cluster(nodes=0)
    cluster.create(
        {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a", "annotations": {"x": "1", "y": "2"}}}
    )

    def sleep(_change: str, obj: dict[str, dict[str, dict[str, str]]]) -> None:
        notes = obj["metadata"].get("annotations") or {}
        if notes.get("x") == "1" and "z" not in notes:
            cluster.replace({**obj, "data": {"seen": "yes"}})

    watch = cluster.watch("configmaps", sleep)
    assert list(watch.keys) == ["x", "z"]
    readings = cluster.internals.journal.field_reads(("ConfigMap", "default", "a"))
    assert [(one.field, one.reader) for one in readings] == [("metadata.annotations['x']", "sleep (your function)")]
    assert type(cluster.get("configmap", "a")["metadata"]["annotations"]) is dict
