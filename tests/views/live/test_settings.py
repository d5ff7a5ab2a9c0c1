"""The settings on a card, and the output that reveals them in a diagnosis task."""

import pytest

from k8scourse import Cluster
from k8scourse.kube.machinery.fieldpath import all_fields
from k8scourse.session.actions import Action
from k8scourse.session.session import Session
from k8scourse.views.live.disclosure import SymptomsOnly
from k8scourse.views.live.scene import Card, Scene
from k8scourse.views.live.settings import labels, named_settings
from tests.support.views.building import (
    container,
    node,
    pod,
    stored,
)

SIDECAR = {"name": "proxy", "livenessProbe": {}, "resources": {"limits": {"memory": "64Mi"}}}
POD = {
    "kind": "Pod",
    "metadata": {"labels": {"app": "web", "pod-template-hash": "abc", "batch.kubernetes.io/job-name": "web"}},
    "spec": {"nodeSelector": {"disk": "ssd"}, "containers": [{"name": "web"}, SIDECAR]},
}


@pytest.mark.parametrize(
    ("field", "fact"), [("labels", "app=web"), ("node-labels", "disk=ssd"), ("probes", "liveness")]
)
def test_a_field_shows_only_its_own_settings_and_no_generated_label(field, fact):
    [text] = named_settings(POD, [field])
    assert fact in text


@pytest.mark.parametrize("state", ["state", "lastState"])
@pytest.mark.parametrize(("reason", "is_shown"), [("OOMKilled", True), ("Error", False)])
def test_a_memory_limit_is_shown_once_it_has_killed_its_container(state, reason, is_shown):
    statuses = [{"name": "web"}, {"name": "proxy", state: {"terminated": {"reason": reason}}}]
    settings = named_settings({**POD, "status": {"containerStatuses": statuses}}, ["capacity"])
    assert ("64Mi" in " ".join(settings)) == is_shown


BOTH = ["app=web", "tier=front"]


@pytest.mark.parametrize(
    ("command", "shown"),
    [
        ("kubectl describe service web; seq 9000", BOTH),
        ("k get services -o wide", BOTH),
        ("kubectl get all -o yaml | grep -A2 selector", BOTH),
        ("kubectl get service web -o jsonpath={.spec}", BOTH),
        ("kubectl get services -o jsonpath='{.items[*].spec.selector.tier}'", ["tier=front"]),
        ("kubectl get services -o custom-columns=APP:.spec.selector.app", ["app=web"]),
        ("kubectl get service web -o jsonpath={.metadata.labels.app}", []),
        ("kubectl get services,pods --show-labels", []),
        ("kubectl describe pod web", []),
        ("kubectl get service web -o name; echo app=web", []),
        ("kubectl get service web -o yaml > /dev/null", []),
    ],
)
def test_a_hidden_selector_appears_once_a_command_has_put_it_out(command, shown):
    cluster = Cluster(nodes=1)
    cluster.kubectl("run web --image=nginx --labels=app=web,tier=front --port=80 --expose")
    session = Session(cluster)
    session.apply(Action("line", command))
    sources = labels(cluster.get("service", "web"), "spec.selector")
    card = Card("Service/default/web", "1", "Service", "web", tags=list(sources), sources=sources)
    disclosure = SymptomsOnly()
    disclosure.shown = session.shown
    assert disclosure.scene(Scene(services=[card])).services[0].tags == shown


@pytest.mark.parametrize(
    ("obj", "field", "text"),
    [
        (
            pod(spec={"containers": [container(lifecycle={"preStop": {"sleep": {"seconds": 5}}})]}),
            "hooks",
            "preStop waits 5s",
        ),
        (
            pod(spec={"containers": [container(lifecycle={"preStop": {"exec": {}}})]}),
            "hooks",
            "preStop hook",
        ),
        (POD, "probes", "liveness probe"),
        (
            stored("Deployment", "a", {"strategy": {"type": "Recreate"}}),
            "strategy",
            "Recreate",
        ),
        (node(labels={"disk": "ssd", "kubernetes.io/os": "linux"}), "node-labels", "disk=ssd"),
        (
            stored("Ingress", "a", annotations={"a.io/target": "/$2", "kubectl.kubernetes.io/b": ""}),
            "annotations",
            "target: /$2",
        ),
    ],
)
def test_a_setting_names_a_field_that_its_object_has(obj, field, text):
    facts = named_settings(obj, [field])
    assert list(facts) == [text]
    paths = {".".join(part for part in path if isinstance(part, str)) for path, _ in all_fields(obj)}
    assert paths & set(facts[text])
