"""Built-in types embedded in a custom resource are validated and defaulted by their schema."""

import pytest

from k8scourse import Cluster
from k8scourse.kube.addons.crd import AGE, definition, embedded, struct
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import ApiError


def create_task(container: Object) -> Object:
    cluster = Cluster(nodes=1)
    schema = struct(spec=embedded("core/v1.Container"))
    cluster.create(definition("tasks.example.com", "v1", "Task", schema, short_names=["tk"], columns=[AGE]))
    cluster.internals.settle()
    cluster.create({"apiVersion": "example.com/v1", "kind": "Task", "metadata": {"name": "a"}, "spec": container})
    return cluster.get("Task", "a")["spec"]


def test_only_schema_defaults_apply() -> None:
    stored = create_task({"name": "app", "ports": [{"containerPort": 80}]})
    assert stored == {"name": "app", "ports": [{"containerPort": 80, "protocol": "TCP"}]}


@pytest.mark.parametrize(
    ("container", "error"),
    [
        ({"image": "nginx"}, "spec.name: Required value"),
        ({"name": "app", "tty": "yes"}, "must be of type boolean"),
        ({"name": "app", "resources": {"limits": {"memory": "1GB"}}}, "memory in body should match"),
        ({"name": "app", "env": [{"name": "A"}, {"name": "A"}]}, "Duplicate value"),
    ],
)
def test_invalid_values_are_rejected(container: Object, error: str) -> None:
    with pytest.raises(ApiError, match=error):
        create_task(container)
