"""The settings on a card, and the output that reveals them in a diagnosis task."""

import re

import pytest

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


@pytest.mark.parametrize(
    ("printed", "shown"),
    [
        (["shop  app=web", "later output"], ["app=web"]),
        (["name: shop\ntier: front"], ["tier=front"]),
        (["shop  app=webcam"], []),
        (["shop  app=web-v2,k8s-app=web"], []),
        (["shop", "other  app=web"], []),
    ],
)
def test_a_hidden_label_appears_once_it_has_been_printed_with_its_object(printed, shown):
    patterns = labels({"app": "web", "tier": "front"})
    card = Card("Service/default/shop", "1", "Service", "shop", tags=list(patterns), patterns=patterns)
    disclosure = SymptomsOnly()
    disclosure.printed = printed
    assert disclosure.scene(Scene(services=[card])).services[0].tags == shown


@pytest.mark.parametrize(
    ("obj", "field", "text", "output"),
    [
        (
            pod(spec={"containers": [container(lifecycle={"preStop": {"sleep": {"seconds": 5}}})]}),
            "hooks",
            "preStop waits 5s",
            "preStop:",
        ),
        (
            pod(spec={"containers": [container(lifecycle={"preStop": {"exec": {}}})]}),
            "hooks",
            "preStop hook",
            "preStop:",
        ),
        (POD, "probes", "liveness probe", "Liveness:  http-get"),
        (
            stored("Deployment", "a", {"strategy": {"type": "Recreate"}}),
            "strategy",
            "Recreate",
            "StrategyType:  Recreate",
        ),
        (node(labels={"disk": "ssd", "kubernetes.io/os": "linux"}), "node-labels", "disk=ssd", "disk=ssd,zone=a"),
        (
            stored("Ingress", "a", annotations={"a.io/target": "/$2", "kubectl.kubernetes.io/b": ""}),
            "annotations",
            "target: /$2",
            "a.io/target:  /$2",
        ),
    ],
)
def test_a_setting_has_a_pattern_that_finds_it_in_the_output_of_kubectl(obj, field, text, output):
    facts = named_settings(obj, [field])
    assert list(facts) == [text]
    assert re.search(facts[text], output)
