"""Explanations state the cause, and cite the manifest."""

import json
import textwrap
from pathlib import Path
from typing import Any

import pytest

from k8scourse import ApiError, Cluster
from k8scourse.kube.machinery.yaml import read_documents
from tests.support.analysis.manifests import codes

GPU_NODES = [
    {"name": "n1", "taints": ["gpu=true:NoSchedule"]},
    {"name": "n2", "taints": ["gpu=true:NoSchedule", "team=x:NoExecute"]},
    {"name": "n3", "taints": ["gpu=true:NoSchedule"]},
]
GPU_POD = """\
apiVersion: v1
kind: Pod
metadata:
  name: gpu-pod
spec:
  containers:
  - name: main
    image: nginx
  tolerations:
  - key: gpu
    value: "True"
    effect: NoSchedule
"""


def pod(name: str = "web", **spec: Any) -> dict[str, Any]:
    """A pod with one container."""
    container = {"name": "main", "image": "nginx"}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name}, "spec": {"containers": [container], **spec}}


@pytest.fixture
def waiting(tmp_path: Path) -> tuple[Cluster, Path]:
    """A pod whose toleration has the wrong case, applied from a file."""
    path = tmp_path / "gpu-pod.yaml"
    path.write_text(GPU_POD, encoding="utf-8")
    cluster = Cluster(nodes=GPU_NODES)
    cluster.apply(path)
    return cluster, path


def test_a_pending_pod_the_whole_answer(waiting: tuple[Cluster, Path]) -> None:
    cluster, path = waiting
    message = (
        "0/3 nodes are available: 3 node(s) had untolerated taint(s). no new claims to deallocate, "
        "preemption: 0/3 nodes are available: 3 Preemption is not helpful for scheduling."
    )
    found = cluster.explain("pod/gpu-pod")
    assert codes(found) == ["unschedulable", "node_tainted"]
    assert found.details() == textwrap.dedent(f"""\
        {found.headline}
          defined in {path}, line 1
        00:00:00  kube-scheduler: {message}
        Note: `kubectl describe pod gpu-pod` shows this on any cluster.""")


def test_an_explanation_leaves_the_cluster_as_it_is(waiting: tuple[Cluster, Path]) -> None:
    cluster, _ = waiting
    before = (cluster.revision, cluster.now, len(cluster.internals.journal))
    cluster.explain("pod/gpu-pod")
    assert (cluster.revision, cluster.now, len(cluster.internals.journal)) == before


def test_the_forms_of_an_explanation_say_the_same_and_are_stable(waiting: tuple[Cluster, Path]) -> None:
    cluster, _ = waiting
    found = cluster.explain("pod/gpu-pod")
    assert repr(found) == str(found) == str(cluster.explain("gpu-pod")) == str(cluster.fork().explain("pods/gpu-pod"))
    data = json.loads(json.dumps(found.to_dict()))
    assert data["origin"]["line"] == 1
    html = found._repr_html_()
    assert "aria-label" in html
    assert "&quot;True&quot;" in html
    assert html.count("<ol>") == html.count("</ol>") == 1


def test_a_pod_of_a_deployment_leads_to_the_template_of_its_manifest() -> None:
    template = {"metadata": {"labels": {"app": "web"}}, "spec": pod(nodeSelector={"disk": "sdd"})["spec"]}
    deployment = {
        "apiVersion": "apps/v1",
        "kind": "Deployment",
        "metadata": {"name": "web"},
        "spec": {"selector": {"matchLabels": {"app": "web"}}, "template": template},
    }
    text = json.dumps(deployment, indent=1)
    cluster = Cluster(nodes=[{"name": "n1", "labels": {"disk": "ssd"}}])
    cluster.apply(text)
    name = cluster.list("pods")[0]["metadata"]["name"]
    found = cluster.explain(f"pod/{name}")
    assert "disk=sdd" in found.headline
    assert any("Deployment web" in step.text for step in found.steps)
    assert name in cluster.explain("deploy/web").headline


def test_a_running_pod_says_why_it_is_there() -> None:
    cluster = Cluster(nodes=2)
    cluster.apply(pod())
    text = cluster.explain("pod/web").details()
    assert text.startswith("pod default/web runs on n1: the highest score among 2 feasible nodes.")
    assert "n1: 398 points (TaintToleration 300, NodeResourcesFit 98)" in text


def test_a_pod_put_on_a_node_by_hand_was_never_scheduled() -> None:
    cluster = Cluster(nodes=2)
    cluster.apply(pod(nodeName="n2"))
    found = cluster.explain("pod/web")
    assert "n2" in found.headline
    assert "scheduled" not in [step.rule for step in found.steps]


def test_an_eviction_reports_the_whole_story_of_the_node() -> None:
    cluster = Cluster(nodes=3)
    cluster.apply(pod())
    cluster.stop_kubelet("n1")
    cluster.run("2m")
    rules = [step.rule for step in cluster.explain("pod/web").steps]
    places = [
        rules.index(code)
        for code in ("scheduled", "heartbeat_missed", "taints_follow_conditions", "eviction_scheduled")
    ]
    assert places == sorted(places)


def test_an_evicted_pod_is_explained_after_it_is_gone() -> None:
    cluster = Cluster(nodes=1)
    cluster.apply(pod())
    cluster.kubectl("taint nodes n1 repair=disk:NoExecute")
    cluster.run("1m")
    found = cluster.explain("pod/web")
    assert "repair=disk:NoExecute" in found.headline
    assert "taint_not_tolerated" in [step.rule for step in found.steps]


def test_an_object_that_never_was_is_not_found() -> None:
    with pytest.raises(ApiError) as refused:
        Cluster(nodes=1).explain("pod/nothing")
    assert str(refused.value) == 'pods "nothing" not found'


def test_an_unknown_kind_says_how_to_ask() -> None:
    with pytest.raises(ApiError, match="use kind/name, such as pod/web"):
        Cluster(nodes=1).explain("gizmo/x")


def test_a_kind_that_is_only_stored_says_so() -> None:
    cluster = Cluster(nodes=1)
    cluster.create({"apiVersion": "v1", "kind": "PodTemplate", "metadata": {"name": "once"}})
    assert (
        "PodTemplate default/once is stored but has no effect: the PodTemplate controller is not simulated."
        in cluster.explain("podtemplate/once").headline
    )


def test_a_rejected_manifest_is_explained_before_it_is_applied(tmp_path: Path) -> None:
    path = tmp_path / "pod.yaml"
    path.write_text(GPU_POD.replace("NoSchedule", "noschedule"), encoding="utf-8")
    found = Cluster(nodes=1).explain(path)
    assert found.headline == "The API server rejects Pod gpu-pod (422 Invalid)."
    assert found.steps[0].place is not None
    assert (found.steps[0].place.line, found.steps[0].place.column) == (12, 13)
    assert "NoSchedule" in found.steps[0].text


def test_an_accepted_manifest_says_what_would_then_happen() -> None:
    cluster = Cluster(nodes=GPU_NODES)
    found = cluster.explain(GPU_POD)
    assert found.headline.startswith("The API server would accept it. Then: pod default/gpu-pod is Pending.")
    assert cluster.list("pods") == []


def test_an_invalid_manifest_reports_its_location() -> None:
    found = Cluster(nodes=1).explain("a: [\n")
    assert found.headline.startswith("Not a manifest: <text>:")
    assert Cluster(nodes=1).explain("---\n").headline == "The manifest contains no objects."


def test_the_map_shows_why_each_node_rejects() -> None:
    cluster = Cluster(nodes=GPU_NODES)
    cluster.apply(GPU_POD)
    picture = cluster.show("gpu-pod")
    assert "rejects it: node(s) had untolerated taint(s)" in str(picture)
    assert repr(cluster.show()) == str(cluster.show())
    assert "<section" in picture._repr_html_()
    with pytest.raises(ApiError):
        cluster.show("nothing")


def test_what_kubectl_applied_has_its_lines_too(tmp_path: Path) -> None:
    path = tmp_path / "gpu-pod.yaml"
    path.write_text(GPU_POD, encoding="utf-8")
    for command in ("apply", "create"):
        cluster = Cluster(nodes=GPU_NODES)
        cluster.kubectl(f"{command} --dry-run=server -f {path}")
        assert cluster.internals.origins.document(("Pod", "default", "gpu-pod")) is None
        cluster.kubectl(f"{command} -f {path}")
        assert f"{path}, line 1" in str(cluster.explain("pod/gpu-pod"))


def test_an_item_of_a_list_has_its_own_lines() -> None:
    indented = textwrap.indent(GPU_POD, "  ").replace("  apiVersion", "- apiVersion", 1)
    for write in ("apply", "create"):
        cluster = Cluster(nodes=GPU_NODES)
        getattr(cluster, write)(f"apiVersion: v1\nkind: List\nitems:\n{indented}")
        found = cluster.explain("pod/gpu-pod")
        assert found.origin is not None
        assert found.origin.line == 4


def test_data_has_no_lines() -> None:
    cluster = Cluster(nodes=GPU_NODES)
    cluster.apply(read_documents(GPU_POD)[0].value)
    found = cluster.explain("pod/gpu-pod")
    assert found.origin is None
    assert "STDIN" not in str(found)


def test_preemption_is_explained() -> None:
    cluster = Cluster(nodes=[{"name": "n1", "allocatable": {"cpu": "2"}}])
    high = {"apiVersion": "scheduling.k8s.io/v1", "kind": "PriorityClass", "metadata": {"name": "high"}, "value": 9}
    cluster.apply(high)
    for name in ("low", "web"):
        resources = {"requests": {"cpu": "2"}}
        cluster.apply(pod(name, containers=[{"name": "main", "image": "nginx", "resources": resources}]))
    cluster.delete("pod", "web")
    vip = pod("vip", priorityClassName="high", containers=[{"name": "main", "image": "nginx", "resources": resources}])
    cluster.apply(vip)
    assert "preempts low on n1" in cluster.explain("pod/vip").details()
    assert "vip" in cluster.explain("pod/low").headline


def test_a_pod_that_cannot_start_shows_the_kubelets_warning() -> None:
    cluster = Cluster(nodes=1)
    containers = [{"name": "c", "image": "nginx", "volumeMounts": [{"name": "settings", "mountPath": "/v"}]}]
    cluster.apply(pod(containers=containers, volumes=[{"name": "settings", "configMap": {"name": "nothing"}}]))
    assert 'MountVolume.SetUp failed for volume "settings" : configmap "nothing" not found' in str(
        cluster.explain("pod/web")
    )
