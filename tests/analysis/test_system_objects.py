"""Which objects belong to the learner's application."""

import pytest

from k8scourse.analysis.system_objects import HELM_RELEASE, is_system


@pytest.mark.parametrize(
    ("kind", "namespace", "name", "expected"),
    [
        ("Namespace", "", "kube-public", True),
        ("Namespace", "", "kubernetes", False),
        ("Pod", "keda", "web", True),
        ("Pod", "default", "keda", False),
        ("ServiceAccount", "shop", "default", True),
        ("ServiceAccount", "default", "web", False),
        ("NetworkPolicy", "shop", "default", False),
        ("ClusterRole", "", "system:node", True),
        ("ConfigMap", "shop", "kube-root-ca.crt", True),
    ],
)
def test_an_object_is_judged_by_its_kind_namespace_and_name(
    kind: str, namespace: str, name: str, expected: bool
) -> None:
    assert is_system({"kind": kind, "metadata": {"namespace": namespace, "name": name}}) == expected


def test_a_record_of_helm_is_not_part_of_the_application() -> None:
    assert is_system({"kind": "Secret", "type": HELM_RELEASE, "metadata": {"name": "shop"}})
