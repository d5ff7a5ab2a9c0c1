"""Everything that conformance scenarios leave behind can be explained, and asking changes nothing."""

from pathlib import Path
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from k8scourse.api import Cluster
from k8scourse.scenario.cluster_backend import ClusterBackend
from k8scourse.scenario.loader import load_file
from k8scourse.scenario.runner import run_scenarios
from k8scourse.views.live.scene_builder import SceneBuilder
from k8scourse.views.live.story import MAX_STEPS, steps_since
from tests.support import conformance_keywords  # noqa: F401 (Importing it declares them.)
from tests.support.effort import examples

CONFORMANCE = Path(__file__).parent.parent / "conformance"
KINDS = ("pods", "nodes", "daemonsets.apps", "replicasets.apps", "poddisruptionbudgets.policy")


@pytest.fixture(scope="module")
def clusters() -> list[Cluster]:
    """The clusters at the end of some scenarios of each area."""
    found: list[Cluster] = []

    def build(*arguments: Any, **options: Any) -> ClusterBackend:
        world = ClusterBackend.from_config(*arguments, **options)
        found.append(world.cluster)
        return world

    files = [load_file(str(path), validated=True) for path in sorted(CONFORMANCE.glob("*.yaml"))]
    # Every fifteenth is enough to meet each kind in many states; all of them would take minutes.
    every = [scenario for file in files for scenario in file.scenarios]
    rare = [
        one for one in every if any(kind in f"{one.given}{one.do}" for kind in ("DaemonSet", "PodDisruptionBudget"))
    ]
    scenarios = [*every[::15], *rare[:30]]
    assert len(list(run_scenarios(scenarios, build))) == len(scenarios)
    return found


@pytest.mark.slow
@pytest.mark.parametrize("kind", KINDS)
def test_every_object_of_every_scenario_has_an_explanation(clusters: list[Cluster], kind: str) -> None:
    explained = 0
    for cluster in clusters:
        # The list comes first: where etcd is without a leader, a request has to wait for one, and that takes time.
        objects = cluster.list(kind, namespace=None)
        before = (cluster.revision, cluster.now, len(cluster.internals.journal))
        for obj in objects:
            name, namespace = obj["metadata"]["name"], obj["metadata"].get("namespace", "default")
            found = cluster.explain(f"{kind}/{name}", namespace=namespace)
            assert name in found.headline
            assert found._repr_html_().count("<li>") >= len(found.without_repetition().steps)
            explained += 1
        assert (cluster.revision, cluster.now, len(cluster.internals.journal)) == before
    assert explained


def test_the_history_of_every_scenario_can_be_told_without_changing_it(clusters: list[Cluster]) -> None:
    causes = set()
    for cluster in clusters:
        before = (cluster.revision, cluster.now, len(cluster.internals.journal))
        steps = steps_since(cluster, cluster.view.initial_revision, SceneBuilder())
        assert len(steps) <= MAX_STEPS
        assert (cluster.revision, cluster.now, len(cluster.internals.journal)) == before
        causes |= {step.cause for step in steps}
    assert any(causes)


@pytest.mark.slow
def test_what_a_fork_explains_is_what_the_cluster_explains(clusters: list[Cluster]) -> None:
    for cluster in clusters:
        for pod in cluster.list("pods"):
            target = f"pod/{pod['metadata']['name']}"
            assert str(cluster.fork().explain(target)) == str(cluster.explain(target))


_KEYS, _VALUES, _EFFECTS = ("gpu", "GPU", "team"), ("", "true", "True"), ("NoSchedule", "NoExecute", "PreferNoSchedule")
_tolerations = st.lists(
    st.builds(
        lambda key, value, effect, exists: {
            "key": key,
            **({"operator": "Exists"} if exists else {"value": value} if value else {}),
            **({"effect": effect} if effect else {}),
        },
        st.sampled_from(_KEYS),
        st.sampled_from(_VALUES),
        st.sampled_from(("", *_EFFECTS)),
        st.booleans(),
    ),
    max_size=2,
)
_taints = st.lists(
    st.builds(
        lambda key, value, effect: f"{key}={value}:{effect}" if value else f"{key}:{effect}",
        st.sampled_from(_KEYS),
        st.sampled_from(_VALUES),
        st.sampled_from(_EFFECTS),
    ),
    max_size=2,
    unique_by=lambda taint: (taint.split("=")[0].split(":")[0], taint.rpartition(":")[2]),
)
_nodes = st.lists(st.tuples(_taints, st.sampled_from(("ssd", "hdd"))), min_size=1, max_size=3)


@pytest.mark.slow
@given(nodes=_nodes, tolerations=_tolerations, disk=st.sampled_from(("", "ssd", "sdd")))
@settings(max_examples=examples(25), deadline=None)
def test_a_pod_has_a_finding_exactly_if_it_is_not_scheduled(
    nodes: list[tuple[list[str], str]], tolerations: list[dict[str, str]], disk: str
) -> None:
    world = [{"name": f"n{number}", "taints": taints, "labels": {"disk": kind}}
             for number, (taints, kind) in enumerate(nodes)]  # fmt: skip
    spec: dict[str, Any] = {"containers": [{"name": "main", "image": "nginx"}], "tolerations": tolerations}
    if disk:
        spec["nodeSelector"] = {"disk": disk}
    pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web"}, "spec": spec}
    cluster = Cluster(nodes=world)
    cluster.create(pod)
    found = cluster.explain("pod/web")
    runs = "nodeName" in cluster.get("pod", "web")["spec"]
    assert runs == (not found.findings)
