"""A task's policy follows from its declared type, and from nothing else."""

import json
from dataclasses import replace

import pytest

from k8scourse.content.loader import find_task
from k8scourse.content.task_schema import task_schema
from k8scourse.tasks.handout import parse_handout, serialize_handout
from k8scourse.tasks.policy import POLICIES
from k8scourse.tasks.variants import SELF_STUDY
from tests.support.exams import example_exam


def handout_content(name: str) -> dict[str, object]:
    task = example_exam() if name == "exam" else find_task(name)
    return json.loads(serialize_handout(task, task.variant(SELF_STUDY)))


def test_the_schema_offers_every_type_that_has_a_file() -> None:
    types = [name for name, policy in POLICIES.items() if not policy.is_from_pool]
    assert task_schema()["properties"]["type"]["anyOf"][0]["enum"] == types


def test_the_finale_plays_its_drills_with_any_pictures() -> None:
    finale = find_task("project/finale")
    assert replace(finale, raw={**finale.raw, "panels": ["Cluster"]}).policy.plays_drills


@pytest.mark.parametrize(
    ("name", "old_keys"), [("rbac/restrict-to-one-secret", {}), ("capstone/ship-it", {}), ("exam", {"timed": True})]
)
def test_a_handout_from_before_types_keeps_its_policy(name: str, old_keys: dict[str, bool]) -> None:
    content = handout_content(name)
    declared = content.pop("type")
    assert parse_handout(json.dumps(content | old_keys)).type == declared


@pytest.mark.parametrize("claimed", ["milestone", "capstone", "incident", "unknown", ["exam"]])
def test_a_handout_cannot_claim_a_type_that_does_not_fit_it(claimed: object) -> None:
    content = handout_content("rbac/restrict-to-one-secret")
    with pytest.raises(ValueError, match="type"):
        parse_handout(json.dumps({**content, "type": claimed}))
