"""Which differences between two versions of an object count as changes."""

import pytest
import yaml

from k8scourse.checking.rules.diff import diff


@pytest.mark.parametrize(
    ("old", "new", "fields"),
    [
        ("{}", "{status: {phase: Running}, metadata: {uid: a}, spec: {nodeName: n1}}", []),
        ("{}", "metadata: {labels: {a: b}, finalizers: [a]}", ["metadata.labels.a", "metadata.finalizers.*"]),
        ("{}", "metadata: {annotations: {kubectl.kubernetes.io/restartedAt: now, a: b}}", ["metadata.annotations.a"]),
        ("{}", "volumes: [{name: kube-api-access-x1}, {name: data}]", ["volumes.data"]),
        ("clusterIP: 10.0.0.1", "clusterIP: 10.0.0.2", []),
        ("clusterIP: 10.0.0.1", "clusterIP: None", ["clusterIP"]),
        ("clusterIP: None", "clusterIP: 10.0.0.1", ["clusterIP"]),
        ("ports: [{port: 80, nodePort: 30001}]", "ports: [{port: 81, nodePort: 30002}]", ["ports.*.port"]),
        ("selector: {matchLabels: {a: b}}", "selector: {matchExpressions: [{key: a, operator: In, values: [b]}]}", []),
        ("nodeSelector: {a: b}", "nodeSelector: {a: c}", ["nodeSelector.a"]),
        ("env: [A]", "env: [B]", ["env.*"]),
        (
            "containers: [{name: a}, {name: b}]",
            "containers: [{name: b, tty: 1}, {name: c}]",
            ["containers.b.tty", "containers.c.name"],
        ),
        ("args: [a, b]", "args: [b, a]", ["args"]),
        ("env: [{name: A}, {name: B}]", "env: [{name: B, value: x}, {name: A}]", ["env.B.value"]),
        ("env: [{name: A}]", "env: [{name: B}]", ["env.A", "env.B"]),
        ("containers: [{name: a}]", "containers: [{name: b}]", ["containers.b.name"]),
        ("containers: [{name: a}]", "containers: [{name: b}, {name: a, tty: 1}]", ["containers.b", "containers.a.tty"]),
        ("taints: [{key: a, effect: X}]", "taints: [{key: a, effect: Z}]", ["taints.a:X", "taints.a:Z"]),
    ],
)
def test_only_a_difference_in_meaning_is_a_change(old: str, new: str, fields: list[str]) -> None:
    changes = diff(yaml.safe_load(old), yaml.safe_load(new))
    assert sorted(".".join(change.field) for change in changes) == sorted(fields)


def test_an_empty_value_differs_from_a_missing_one():
    assert [change.path for change in diff({"name": "a", "emptyDir": {}}, {"name": "a"})] == [("emptyDir",)]
