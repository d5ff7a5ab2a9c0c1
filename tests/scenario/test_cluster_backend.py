"""The scenario backend for a simulated Cluster."""

from itertools import pairwise

import pytest

from k8scourse.kube.machinery.timestamps import parse_time
from k8scourse.scenario.backend import KindNotServedError
from k8scourse.scenario.cluster_backend import ClusterBackend
from k8scourse.scenario.keywords import NotSimulatedError
from k8scourse.scenario.loader import load_text
from k8scourse.scenario.runner import run_scenario

CONFIG_MAP = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "c"}, "data": {"a": "1"}}


@pytest.fixture
def backend() -> ClusterBackend:
    return ClusterBackend.from_config({"nodes": 1})


def test_a_given_object_is_created_then_replaced(backend):
    assert backend.load_fixture(CONFIG_MAP).ok
    assert backend.load_fixture({**CONFIG_MAP, "data": {"b": "2"}}).ok
    answer = backend.request("GET", backend.url("ConfigMap", namespace="default", name="c"))
    assert answer.body["data"] == {"b": "2"}
    assert "annotations" not in answer.body["metadata"]


def test_a_rejected_given_object_keeps_its_status(backend):
    answer = backend.load_fixture({**CONFIG_MAP, "metadata": {"name": "Not_a_name"}})
    assert (answer.ok, answer.code, answer.fields) == (False, 422, ["metadata.name"])


def test_urls_follow_kind_and_scope(backend):
    assert backend.url("Pod", namespace="a", name="p", subresource="status") == "/api/v1/namespaces/a/pods/p/status"
    assert backend.url("Node", namespace="a", name="n1") == "/api/v1/nodes/n1"
    assert backend.url("Deployment", namespace="a") == "/apis/apps/v1/namespaces/a/deployments"
    assert backend.resource_word("Deployment") == "deployments.v1.apps"
    assert backend.resource_word("Pod") == "pods"
    with pytest.raises(KindNotServedError, match='no kind "Wombat" is served'):
        backend.url("Wombat")


def test_a_kind_that_is_only_stored_is_not_simulated(backend):
    with pytest.raises(NotSimulatedError, match="podtemplates"):
        backend.url("PodTemplate", namespace="default")
    body = {"apiVersion": "v1", "kind": "PodTemplate", "metadata": {"name": "t"}}
    backend.request("POST", "/api/v1/namespaces/default/podtemplates", body=body)
    with pytest.raises(NotSimulatedError, match="podtemplates"):
        backend.settle()


def test_what_the_cluster_cannot_do_yet_is_not_simulated(backend):
    with pytest.raises(NotSimulatedError, match=r"^not simulated yet: `kubectl plugin`$"):
        backend.kubectl("plugin")
    with pytest.raises(NotSimulatedError, match="pods/proxy"):
        backend.request("GET", "/api/v1/namespaces/default/pods/p/proxy")


def test_kubectl_answers_with_the_status_it_met(backend):
    text = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: Not_a_name}\n"
    answer = backend.kubectl("create -f -", stdin=text)
    assert (answer.ok, answer.exit_code, answer.code, answer.fields) == (False, 1, 422, ["metadata.name"])
    assert answer.message.startswith('ConfigMap "Not_a_name" is invalid: metadata.name: Invalid value: "Not_a_name": ')
    applied = backend.kubectl("apply -f -", stdin=text.replace("Not_a_name", "c"))
    assert (applied.ok, applied.status, applied.stdout) == (True, None, "configmap/c created\n")
    assert applied.body["metadata"]["name"] == "c"


def test_time_passes_in_run_and_watch(backend):
    start = parse_time("2026-01-01T00:00:00Z")
    assert backend.now == start
    backend.run(5_000_000_000)
    answer = backend.watch("/api/v1/namespaces/default/configmaps?watch=1&resourceVersion=1", 2_000_000_000)
    assert backend.now == start + 7_000_000_000
    assert answer.ok


def test_replicas_have_a_history_with_times(backend):
    pod = {"containers": [{"name": "c", "image": "nginx"}]}
    spec = {"replicas": 1, "selector": {"matchLabels": {"a": "b"}}}
    template = {"metadata": {"labels": {"a": "b"}}, "spec": pod}
    meta = {"apiVersion": "apps/v1", "kind": "ReplicaSet", "metadata": {"name": "r"}}
    backend.load_fixture({**meta, "spec": {**spec, "template": template}})
    backend.run(1_000_000_000)
    backend.load_fixture({**meta, "spec": {**spec, "replicas": 2, "template": template}})
    history = backend.replicas("ReplicaSet", "default", "r")
    steps = [history[0], *(later for before, later in pairwise(history) if later[1] != before[1])]
    assert [value for _, value in steps] == [1, 2]
    assert steps[1][0] - steps[0][0] == 1_000_000_000


SCENARIO = """
- id: evict-after-toleration-seconds
  area: taints
  source: "kubernetes:pkg/controller/tainteviction/taint_eviction_test.go"
  cluster: {nodes: 2}
  given:
  - apiVersion: v1
    kind: Pod
    metadata: {name: p}
    spec:
      containers: [{name: app, image: nginx}]
      nodeName: n1
      tolerations: [{key: gpu, operator: Exists, effect: NoExecute, tolerationSeconds: 60}]
  do:
  - kubectl: taint nodes n1 gpu=true:NoExecute
  - run: 59s
  - check: [{exists: {kind: Pod, name: p}}]
  - run: 2s
  expect:
  - absent: {kind: Pod, name: p}
"""


def test_the_example_of_the_language_runs():
    """The introductory example of the scenario format passes."""
    outcome = run_scenario(load_text(SCENARIO, "s.yaml").scenarios[0], ClusterBackend.from_config)
    assert [str(failure.found) for failure in outcome.failures] == []
