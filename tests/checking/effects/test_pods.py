"""Where the next Pod of a workload can run, and what protects it."""

import pytest

from k8scourse import Cluster
from k8scourse.checking.effects.commands import Unrunnable
from k8scourse.checking.effects.design import Design
from k8scourse.checking.effects.model import Aspect, Subject
from k8scourse.checking.effects.pods import pod_effects
from tests.support.checking.answers import run
from tests.support.checking.manifests import manifest, workload


@pytest.fixture(scope="module")
def cluster() -> Cluster:
    cluster = Cluster(nodes=4)
    run(
        cluster, "kubectl taint node n3 gpu:NoSchedule; kubectl taint node n4 spot:NoExecute; kubectl label node n2 a=b"
    )
    return cluster


def effects(cluster: Cluster, aspect: Aspect, obj: dict, *others: dict) -> dict[str, object]:
    design = Design(cluster, [obj, *others])
    found = pod_effects(design, design.find(obj))
    return {subject.name: value for subject, value in found.items() if subject.aspect is aspect}


@pytest.mark.parametrize(
    ("fields", "nodes", "taints"),
    [
        ("", {"n1", "n2"}, 0),
        ("nodeName: n1", {"n1"}, 0),
        ("nodeSelector: {a: b}", {"n2"}, 0),
        ("tolerations: [key: gpu]", {"n1", "n2", "n3"}, 1),
        ("tolerations: [key: spot]", {"n1", "n2", "n4"}, 1),
        ("tolerations: [key: gpu, {key: spot, effect: NoExecute, tolerationSeconds: 9}]", {"n1", "n2", "n3"}, 2),
        ("tolerations: [{operator: Exists, effect: NoSchedule}]", {"n1", "n2", "n3"}, 2),
    ],
)
def test_a_pod_can_run_on_the_nodes_that_it_selects_and_may_stay_on(cluster, fields, nodes, taints):
    assert effects(cluster, Aspect.NODES, workload(fields)) == {"": nodes}
    assert len(effects(cluster, Aspect.TAINTS, workload(fields))[""]) == taints


@pytest.mark.parametrize(("value", "expected"), [("b", {"preferred nodes": {"n2"}}), ("c", {})])
def test_a_preference_has_an_effect_only_if_it_tells_nodes_apart(cluster, value, expected):
    term = f"{{weight: 1, preference: {{matchExpressions: [{{key: a, operator: In, values: [{value}]}}]}}}}"
    affinity = f"affinity: {{nodeAffinity: {{preferredDuringSchedulingIgnoredDuringExecution: [{term}]}}}}"
    assert effects(cluster, Aspect.SCHEDULING, workload(affinity)) == expected


def test_a_topology_spread_and_a_missing_priority_class_are_effects(cluster):
    obj = workload("priorityClassName: missing, topologySpreadConstraints: [{maxSkew: 1, topologyKey: zone}]")
    assert list(effects(cluster, Aspect.SCHEDULING, obj)) == ["topologySpreadConstraints"]
    assert effects(cluster, Aspect.PRIORITY, obj) == {"": 0}


NO_TOKEN = manifest("ServiceAccount", "automountServiceAccountToken: false", "default")


@pytest.mark.parametrize(
    ("fields", "other", "protections"),
    [
        ("", NO_TOKEN, ["having no API token"]),
        ("automountServiceAccountToken: true", NO_TOKEN, []),
        (
            "",
            manifest("NetworkPolicy", "spec: {podSelector: {matchLabels: {app: web}}}"),
            ["a NetworkPolicy for ingress"],
        ),
        ("", manifest("NetworkPolicy", "spec: {podSelector: {matchLabels: {app: db}}}"), []),
    ],
)
def test_other_objects_can_protect_a_pod(cluster, fields, other, protections):
    found = effects(cluster, Aspect.PROTECTION, workload(fields), other)
    assert found == dict.fromkeys(["being unprivileged", *protections], True)


@pytest.mark.parametrize(("program", "can_run"), [("/bin/sh", True), ("/bin/bash", False), ("/tools/bash", True)])
def test_a_program_must_be_in_the_image_unless_it_comes_from_a_volume(cluster, program, can_run):
    obj = workload(
        "volumes: [{name: v, emptyDir: {}}]", f"command: [{program}], volumeMounts: [{{name: v, mountPath: /tools}}]"
    )
    assert isinstance(effects(cluster, Aspect.COMMAND, obj)[""], Unrunnable) != can_run


@pytest.mark.parametrize(
    ("settings", "seconds"), [("", 30), ("initialDelaySeconds: 5", 35), ("timeoutSeconds: 20, failureThreshold: 2", 40)]
)
def test_a_probe_reacts_after_its_delay_and_all_its_attempts(cluster, settings, seconds):
    obj = workload(container=f"startupProbe: {{httpGet: {{port: 80, host: other}}, {settings}}}")
    assert effects(cluster, Aspect.PROBE_TIME, obj) == {"startupProbe": seconds}
    assert effects(cluster, Aspect.PROBE, obj) == {"startupProbe": "httpGet"}
    assert effects(cluster, Aspect.SETTING, obj)["startupProbe.host"] == "other"


def test_a_brief_toleration_of_a_taint_that_evicts_nobody_is_enough(cluster):
    obj = workload("tolerations: [{key: gpu, tolerationSeconds: 9}]")
    assert effects(cluster, Aspect.NODES, obj) == {"": {"n1", "n2", "n3"}}
    assert effects(cluster, Aspect.LABEL, obj) == {"app": "web"}


def test_a_running_pod_is_not_tied_to_the_node_that_the_scheduler_chose(cluster):
    fork = cluster.fork()
    run(fork, "kubectl run web --image=nginx")
    assert pod_effects(Design(fork), fork.get("pod", "web"))[Subject(Aspect.NODES)] == {"n1", "n2"}


def test_an_argument_in_a_volume_does_not_make_a_missing_program_run(cluster):
    container = "command: [bash, /data/start], volumeMounts: [{name: data, mountPath: /data}]"
    obj = workload("volumes: [{name: data, emptyDir: {}}]", container)
    assert isinstance(effects(cluster, Aspect.COMMAND, obj)[""], Unrunnable)


def test_a_variable_does_not_depend_on_the_address_that_a_service_happens_to_have(cluster):
    fork = cluster.fork()
    run(fork, "kubectl create service clusterip db --tcp=80")
    obj = workload(container="env: [{name: HOST, value: $(DB_SERVICE_HOST)}]")
    assert effects(fork, Aspect.VARIABLE, obj) == {"HOST": "$(DB_SERVICE_HOST)"}
