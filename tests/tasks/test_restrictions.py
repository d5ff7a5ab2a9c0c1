"""What a task's rules permit, and how it states them."""

import pytest

from k8scourse.tasks.restrictions import Restrictions, combined, describe_restrictions

KEEP_PODS = {"verbs": ["delete"], "resources": ["pods"]}
NO_UPDATES = {"verbs": ["update"]}


def strict(**rules):
    return Restrictions.from_rules(rules, strict=True)


@pytest.mark.parametrize(
    ("verb", "resource", "is_permitted"),
    [("delete", "pods", False), ("delete", "nodes", True), ("create", "pods", True), ("update", "nodes", False)],
)
def test_a_request_is_forbidden_by_its_verb_and_resource(verb, resource, is_permitted):
    assert strict(forbid=[KEEP_PODS, NO_UPDATES]).permits(verb, resource) == is_permitted


def test_only_a_strict_task_closes_the_other_apis():
    rules = strict(apis=["etcd"])
    assert (rules.permits_api("etcd"), rules.permits_api("raft"), rules.permits("create", "pods")) == (
        True,
        False,
        False,
    )
    assert Restrictions().permits_api("raft")


def test_parts_together_allow_what_any_allows_and_forbid_what_all_forbid():
    allow = [{"kind": "Pod"}, {"rule": "health"}]
    parts = [
        strict(forbid=[KEEP_PODS, NO_UPDATES], allow=allow[:1]),
        strict(apis=["etcd"], forbid=[KEEP_PODS], allow=allow[1:]),
    ]
    assert combined(parts) == strict(apis=["kubernetes", "etcd"], forbid=[KEEP_PODS], allow=allow)


def test_steps_are_named_only_if_their_rules_differ():
    rules = strict(forbid=[KEEP_PODS, NO_UPDATES])
    same = describe_restrictions({"a": rules, "b": rules}, 0.5)
    assert same.count("Do not delete pods. Do not modify any object.") == 1
    assert "Step" not in same
    assert "costs half of" in same
    different = describe_restrictions({"a": rules, "b": strict(apis=["etcd"])}, 0.25)
    assert "Step `b`: Make changes only through etcd." in different
    assert "costs 25% of" in different
