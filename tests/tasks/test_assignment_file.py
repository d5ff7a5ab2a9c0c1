"""Each learner reads their own part of an assignment file, and an invalid one is refused."""

from dataclasses import replace

import pytest

from k8scourse.tasks.assignment_file import (
    MAX_ITEMS,
    AssignmentError,
    Item,
    read_assignment_file,
    read_manifest,
    write_assignment_file,
)
from tests.support.course.assignments import ASSIGNMENT, ITEM


def test_each_id_opens_its_own_variant():
    assignments = [
        replace(ASSIGNMENT, learner=name.upper(), items=(replace(ITEM, variant=name * 12),)) for name in "cadb"
    ]
    content = write_assignment_file(assignments, "secret")
    assert [read_assignment_file(content, name) for name in "CADB"] == assignments


def test_a_personal_file_opens_for_any_spelling_of_its_owner_and_for_nobody_else():
    content = write_assignment_file([ASSIGNMENT], is_personal=True)
    assert read_assignment_file(content, " ZOE\N{COMBINING ACUTE ACCENT} ") == ASSIGNMENT
    with pytest.raises(AssignmentError, match="no assignment for the ID"):
        read_assignment_file(content, "Zoe")


@pytest.mark.parametrize(
    "change",
    [
        {"id": "../a"},
        {"id": "pods/con"},
        {"kind": "page"},
        {"points": True},
        {"hidden_points": "1"},
        {"title": "a\nb"},
        {"due": "2026-01-01"},
    ],
)
def test_an_invalid_field_of_an_item_is_named(change):
    [field] = change
    content = write_assignment_file([replace(ASSIGNMENT, items=(replace(ITEM, **change),))])
    with pytest.raises(AssignmentError, match=rf"items\[0\]\.{field} "):
        read_assignment_file(content, "ann")


@pytest.mark.parametrize(
    ("items", "is_valid"),
    [
        ([("task", "a/x"), ("task", "b/x")], True),
        ([("question", "a/x"), ("question", "b/x")], False),
        ([("task", "a/x"), ("question", "a/x")], False),
        ([("task", str(number)) for number in range(MAX_ITEMS)], True),
        ([("task", str(number)) for number in range(MAX_ITEMS + 1)], False),
    ],
)
def test_items_are_limited_and_share_neither_a_file_nor_an_id(items, is_valid):
    assignment = replace(ASSIGNMENT, items=tuple(Item(kind, name, "Title") for kind, name in items))
    assert read_manifest(assignment.to_json()) == (assignment if is_valid else None)


def test_too_many_items_are_refused_with_the_limit():
    items = tuple(Item("task", str(number), "Title") for number in range(MAX_ITEMS + 1))
    content = write_assignment_file([replace(ASSIGNMENT, items=items)])
    with pytest.raises(AssignmentError, match="has 501 items, and the limit is 500"):
        read_assignment_file(content, ASSIGNMENT.learner)
