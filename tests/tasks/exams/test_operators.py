"""A generated fault has a wrong value that looks like the rest of the application."""

import pytest

from k8scourse.kube.machinery.fieldpath import set_path
from k8scourse.tasks.exams.operators import candidate_faults


def named(kind, name):
    return {"kind": kind, "metadata": {"name": name}}


def wrong_values(obj, path, *others):
    return sorted(fault["set"][path] for fault in candidate_faults([obj], [obj, *others]))


@pytest.mark.parametrize(
    ("kind", "path", "value", "other"),
    [
        ("Service", "spec.selector.app", "web", "db"),
        ("Service", "spec.ports[0].targetPort", 80, 6379),
        ("Pod", "spec.nodeSelector['example.com/disk']", "ssd", "hdd"),
        ("Pod", "spec.containers[0].readinessProbe.httpGet.port", 80, 81),
        ("RoleBinding", "roleRef.name", "readers", "writers"),
        ("NetworkPolicy", "spec.podSelector.matchLabels.app", "web", "db"),
        ("PersistentVolumeClaim", "spec.storageClassName", "fast", "slow"),
    ],
)
def test_a_wrong_value_is_borrowed_if_possible_and_otherwise_invented(kind, path, value, other):
    obj = set_path(named(kind, "a"), path, value)
    assert wrong_values(obj, path, set_path(named(kind, "b"), path, other)) == [other]
    invented = wrong_values(obj, path)
    assert [type(wrong) for wrong in set(invented)] == [type(value)] * 2
    assert value not in invented


def test_a_reference_is_confused_only_with_an_object_of_the_same_kind():
    path = "spec.volumes[0].configMap.name"
    pod = set_path(named("Pod", "web"), path, "a")
    assert wrong_values(pod, path, named("ConfigMap", "a"), named("ConfigMap", "b"), named("Secret", "c")) == ["b"]


def test_a_role_loses_one_verb_at_a_time():
    role = {**named("Role", "a"), "rules": [{"verbs": ["get", "list"]}]}
    removed = [fault["unset"] for fault in candidate_faults([role], [role])]
    assert removed == [["rules[0].verbs[0]"], ["rules[0].verbs[1]"]]
