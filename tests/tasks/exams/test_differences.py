"""An exam's report names each wrong value under the fault that caused it."""

from k8scourse.tasks.exams.differences import describe_faults, restored


def settings(namespace, **data):
    return {"kind": "ConfigMap", "metadata": {"name": "web", "namespace": namespace}, "data": data}


def test_each_fault_lists_only_its_own_field_or_object():
    first, second = healthy = [settings("a", x="1", y="1"), settings("b", x="1")]
    singles = [[settings("a", x="", y="1"), second], [settings("a", x="1"), second], [first]]
    assert describe_faults(healthy, [settings("a", x="")], singles).splitlines() == [
        '1. In ConfigMap `web`, `data.x` was `""` (expected: `1`).',
        "2. In ConfigMap `web`, `data.y` was not set (expected: `1`).",
        "3. ConfigMap `web` was missing.",
    ]


def test_a_repair_restores_changed_fields_and_removes_added_ones():
    target = {"kind": "ConfigMap", "name": "web", "namespace": "a"}
    assert restored([settings("a", x="1")], [settings("a", x="2", y="2"), settings("b")]) == [
        {"field": {**target, "path": "data.x", "equals": "1"}},
        {"field": {**target, "path": "data.y", "absent": True}},
    ]
