"""Descriptions of expectations keep the facts and drop the notation."""

import pytest

from k8scourse.checking import keywords  # noqa: F401 (Importing it declares the keywords.)
from k8scourse.kube.machinery.yaml import read_documents
from k8scourse.scenario.findings import (
    AccessReviewResult,
    CommandOutput,
    FailedAction,
    FailedExpectation,
    FieldValue,
    ObjectCount,
    Observed,
    PodUnbound,
)
from k8scourse.scenario.wording.expectations import describe_actual, describe_expected
from k8scourse.scenario.wording.responses import output


def wanted(notation: str) -> FailedExpectation:
    """An expectation as scenarios write it."""
    [(word, argument)] = read_documents(notation)[0].value.items()
    return FailedExpectation(word, argument)


def pod(name: str, phase: str) -> dict[str, object]:
    return {"metadata": {"name": name}, "status": {"phase": phase}}


@pytest.mark.parametrize(
    ("notation", "facts"),
    [
        ("scheduled: {pod: p, namespace: b, node: [n1, n2]}", ["`p`", "`b`", "`n1` or `n2`"]),
        ("absent: {kind: Ingress, name: p}", ["no Ingress `p`"]),
        ('count: {kind: Pod, selector: "a=b", where: {spec.nodeName: n1}, equals: 2}', ["2 Pods", "a=b", "n1"]),
        ("count: {kind: NetworkPolicy, equals: 0}", ["no NetworkPolicies"]),
        ('field: {kind: Pod, name: p, path: "spec.containers[0].image", equals: a}', ["image of the Pod `p`", "`a`"]),
        ('field: {kind: Pod, name: p, path: "spec.volumes[1].hostPath", absent: true}', ["second", "not set"]),
        ("""field: {kind: Pod, name: p, path: "metadata.labels['a.b/c']", equals: d}""", ["label `a.b/c`"]),
        ("field: {kind: Node, name: a, path: spec.taints, includes: {key: k, effect: X}}", ["key `k`", "effect `X`"]),
        ("condition: {kind: Pod, name: p, type: Ready}", ["Ready=True"]),
        ("ready_pods: {selector: a=b, at_least: 4}", ["at least 4", "a=b"]),
        ("dns: {host: db-0.db, resolves: {pod_ips_of: [db-0]}}", ["db-0.db resolves"]),
        (
            "can_i: {user: kim, groups: [search], verb: list, resource: secrets, namespace: gamma, allowed: false}",
            ["kim, a member of search, must not list secrets in gamma"],
        ),
        (
            'can_i: {user: "system:serviceaccount:a:b", verb: get, resource: x, name: any, namespace: c, allowed: no}',
            ["the service account b of a must not get x in c"],
        ),
        ("can_request: {user: kim, method: GET, url: /api/v1/pods?watch=1, allowed: true}", ["kim may watch pods"]),
        ("rules: {user: kim, includes: [{verbs: [get], resources: [pods]}]}", ["allow get on pods"]),
        ("load_report: {target: deployment/shop, mean_wait_at_most: 12, pod_minutes_at_most: 72}", ["12", "72"]),
        ("connect: {from: a/b, to: svc/a/c, port: 53, protocol: UDP, allowed: false}", ["cannot", "53/UDP"]),
        ("connect_matrix: {pods: [a/b, a/c], port: 80, denied: [[a/b, a/c]]}", ["denied: a/b to a/c"]),
        ("container: {pod: p, container: c, state: running, restarts: 0, argv: [/a, -v]}", ["never", "`/a -v`"]),
        ("image_file: {file: /a, exists: false}", ["no /a"]),
        ("layer_bytes: {at_most: 6000000}", ["at most 6,000,000"]),
        ("etcd.members: {of: l, count: 3, learners: 0}", ["3 members"]),
        ("raft.committed: {node: [3, 4, 5], values: [kept]}", ["3, 4 and 5", "kept"]),
        ("rejected: {field: spec.x, reason: Invalid}", ["spec.x", "Invalid"]),
    ],
)
def test_an_expectation_keeps_its_facts_without_notation(notation: str, facts: list[str]) -> None:
    sentence = describe_expected(wanted(notation))
    assert [fact for fact in facts if fact not in sentence] == []
    assert set(sentence).isdisjoint("[]{}")


def test_the_expected_output_of_a_kubectl_command_keeps_its_facts() -> None:
    sentence = output({"exit": 1, "not_contains": ["a", "b"]}, "logs web") or ""
    facts = ["kubectl logs web", "exit code 1", "not print `a` and `b`"]
    assert [fact for fact in facts if fact not in sentence] == []


@pytest.mark.parametrize("argument", ["--as=kim get pods", {"command": "--as=kim get pods", "stdin": {"a": "b" * 400}}])
def test_a_command_that_should_succeed_is_reported_as_it_is_typed(argument: object) -> None:
    assert describe_expected(FailedAction("kubectl", argument, answered=True)) == "`kubectl --as=kim get pods` succeeds"


@pytest.mark.parametrize(
    "notation",
    [
        "table: {kind: Pod, rows: []}",
        "field: {kind: Pod, name: p, path: a, matches: .*x}",
        "output: {matches: .*x}",
        "output: {exit: 1, not_contains: [a, b]}",
        "count: {kind: EndpointSlice, equals: 1}",
        "can_i: {user: kim, verb: get, resource: pods, reason: x, allowed: true}",
        f"exists: {{kind: Pod, name: {'a' * 1000}}}",
    ],
)
def test_an_expectation_without_plain_words_is_left_out(notation: str) -> None:
    assert describe_expected(wanted(notation)) == ""


def test_an_observation_without_its_expectation_names_the_object() -> None:
    expected = wanted("field: {kind: Pod, name: web, path: status.phase, matches: R.*}")
    assert "`web`" in describe_actual(FieldValue("status.phase", "Pending"), expected, is_alone=True)
    running = wanted("count: {kind: Pod, where: {status.phase: Running}, equals: 2}")
    assert "no Pods" in describe_actual(ObjectCount(()), running, is_alone=True)


def test_a_count_that_is_too_low_says_why_an_object_was_not_counted() -> None:
    running = wanted("count: {kind: Pod, where: {status.phase: Running}, equals: 2}")
    sentence = describe_actual(ObjectCount((pod("a", "Running"),), (pod("b", "Pending"),)), running)
    assert "1 matching Pod: `a`" in sentence and "`b`, the phase is `Pending`" in sentence


@pytest.mark.parametrize(
    ("found", "fact"),
    [
        (Observed({"count": 2, "members": [{"name": "a", "id": 1}]}), "count `2`, members `a`"),
        (PodUnbound({"message": "0/1 nodes: full. preemption: none"}), "0/1 nodes: full"),
        (CommandOutput(1, "out", "timed out"), "timed out"),
    ],
)
def test_an_observation_keeps_its_facts_without_notation(found: object, fact: str) -> None:
    sentence = describe_actual(found)
    assert fact in sentence and set(sentence).isdisjoint("[]{}")


@pytest.mark.parametrize(
    ("asked", "rule"),
    [
        ("verb: create, resource: pods, subresource: exec, name: any", "create on pods/exec"),
        ("verb: get, resource: secrets, name: db, namespace: lab", "get on secrets named db in lab"),
        ("verb: watch, api_group: apps, resource: deployments", "watch on deployments in the API group apps"),
        ("verb: get, url: /metrics", "get on /metrics"),
    ],
)
def test_a_rejection_names_the_rule_that_is_missing(asked: str, rule: str) -> None:
    expected = wanted(f"can_i: {{user: kim, {asked}, allowed: true}}")
    assert describe_actual(AccessReviewResult(allowed=False, reason=""), expected) == f"denied: no rule allows {rule}"
    assert describe_actual(AccessReviewResult(allowed=False, reason="not today"), expected) == "denied: not today"
