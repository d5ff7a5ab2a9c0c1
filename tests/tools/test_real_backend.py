"""Scenarios against a real cluster, tested with a served cluster that has the same API."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from k8scourse import Cluster
from tools.parity import real_backend

SCENARIOS = """\
scenarios:
- id: a-typo-is-refused
  area: core
  source: none
  do:
  - create: {apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, dat: {a: "1"}}
  expect:
  - rejected: {code: 400, message_contains: unknown field}
- id: a-deployment-has-pods
  area: core
  source: none
  do:
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, namespace: default}
      spec:
        replicas: 2
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: nginx}]}}
  - kubectl: label deployment web tier=front
  expect:
  - count: {kind: Pod, equals: 2}
  - field: {kind: Deployment, name: web, path: metadata.labels.tier, equals: front}
- id: this-differs
  area: core
  source: none
  do:
  - create: {apiVersion: v1, kind: ConfigMap, metadata: {name: settings}}
  expect:
  - absent: {kind: ConfigMap, name: settings}
- id: nodes-of-its-own
  area: core
  source: none
  cluster: {nodes: [a, b]}
  expect: [{exists: {kind: Node, name: a}}]
- id: as-somebody-else
  area: core
  source: none
  do: [{kubectl: get pods --as=ann}]
  expect: [{rejected: {code: 403}}]
- id: outside-of-its-namespace
  area: core
  source: none
  do:
  - create: {apiVersion: v1, kind: Namespace, metadata: {name: other}}
  expect: [{accepted: true}]
"""


@pytest.fixture
def cluster(monkeypatch: pytest.MonkeyPatch) -> Iterator[tuple[Cluster, str]]:
    """A cluster that others use, and its kubeconfig."""
    monkeypatch.setattr(real_backend, "_PAUSE", 0.1)  # its controllers are quick
    cluster = Cluster(nodes=1)
    cluster.kubectl("create configmap precious")
    with cluster.serve(speed=1) as served:
        yield cluster, str(served.kubeconfig)


def test_each_runs_in_a_namespace_of_its_own_or_says_why_not(
    cluster: tuple[Cluster, str], tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    (tmp_path / "some.yaml").write_text(SCENARIOS)
    code = real_backend.main([cluster[1], str(tmp_path / "some.yaml"), "--yes"])
    said = capsys.readouterr().out
    verdicts = {
        line.split()[-1].rstrip(":"): line.split()[0]
        for line in said.splitlines()
        if line[:4].strip() in ("ok", "FAIL")
    }
    assert verdicts == {"a-typo-is-refused": "ok", "a-deployment-has-pods": "ok", "this-differs": "FAIL"}, said
    assert "nodes-of-its-own: not supported on a real cluster: a cluster configuration with nodes" in said
    assert "requests outside the scenario's namespace (POST /api/v1/namespaces)" in said
    assert "impersonating another user" in said
    assert code == 1
    cluster[0].run("1m")
    names = [one["metadata"]["name"] for one in cluster[0].list("namespaces")]
    assert not [name for name in names if name.startswith("k8scourse") or name == "other"]
    assert cluster[0].get("configmap", "precious")


def test_nothing_happens_without_a_plain_yes(
    cluster: tuple[Cluster, str], tmp_path: Path, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "some.yaml").write_text(SCENARIOS)
    monkeypatch.setattr("sys.stdin", type("Typed", (), {"readline": staticmethod(lambda: "y\n")}))
    before = cluster[0].revision
    assert real_backend.main([cluster[1], str(tmp_path / "some.yaml")]) == 2
    assert "Run 6 scenarios on https://127.0.0.1" in capsys.readouterr().err
    assert cluster[0].revision == before
