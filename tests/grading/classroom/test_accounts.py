"""Whose grade the work of an LMS account becomes."""

from itertools import permutations

import pytest

from k8scourse.grading.classroom.accounts import Account, match_accounts, may_belong_to
from k8scourse.grading.classroom.roster import Learner

ADA = Learner("ada", "Ada Lovelace", "Ada@example.org")
ROSTER = [
    ADA,
    Learner("bob", "Bob Kahn", more={"canvas": "7"}),
    Learner("li1", "Li Wei", more={"moodle": "4"}),
    Learner("li2", "Wei Li", more={"moodle": "wl@example.org"}),
    Learner("1001", "Cyd Harrell", "cyd@example.org"),
]


@pytest.mark.parametrize(
    ("account", "owner"),
    [
        (Account("canvas", "7"), "bob"),
        (Account("canvas", "1", email="ADA@example.org"), "ada"),
        (Account("canvas", "1", login="LI1"), "li1"),
        (Account("canvas", "1", student_id="1001"), "1001"),
        (Account("moodle", "1", "Li Wei", "wl@example.org"), "li2"),
        (Account("moodle", "1", "Ada King", "private@example.org", "ada"), "ada"),
        (Account("gradescope", "1001"), "1001"),
        (Account("nbgrader", "Ada"), "ada"),
        (Account("canvas", "1", "Lovelace, Ada"), "ada"),
        (Account("canvas", "1", "lovelaceada"), "ada"),
        (Account("canvas", "1001"), None),
        (Account("moodle", "1001"), None),
        (Account("moodle", "4", login="4", student_id="4"), None),
        (Account("canvas", "1", "Li Wei"), None),
        (Account("canvas", "8", "Bob Kahn"), None),
        (Account("canvas", "1", ADA.name, "other@example.org"), None),
    ],
)
def test_only_a_stable_identifier_or_an_unambiguous_name_matches(account: Account, owner: str | None) -> None:
    owners, disputed = match_accounts([account], ROSTER)
    assert (owners[account].id if owners else None, disputed) == (owner, {})


@pytest.mark.parametrize(
    ("account", "candidates"),
    [
        (Account("canvas", "7", email=ADA.email), ["bob", "ada"]),
        (Account("canvas", "1", email=ADA.email, login="li1"), ["ada", "li1"]),
        (Account("moodle", "1", "Cyd Harrell", ADA.email), ["ada", "1001"]),
        (Account("moodle", "1", "Eve Adams", "eve@example.org", student_id="1001"), ["1001"]),
    ],
)
def test_an_account_whose_identifiers_contradict_each_other_has_no_owner(account, candidates: list[str]) -> None:
    owners, disputed = match_accounts([account], ROSTER)
    assert (owners, [learner.id for learner in disputed[account]]) == ({}, candidates)


def test_a_learner_goes_to_the_stronger_account_and_to_neither_in_a_tie() -> None:
    namesakes = [Account("moodle", number, ADA.name) for number in "12"]
    by_email = Account("moodle", "3", email=ADA.email)
    assert match_accounts(namesakes, ROSTER) == ({}, dict.fromkeys(namesakes, (ADA,)))
    for accounts in permutations([*namesakes, by_email, by_email]):
        assert match_accounts(accounts, ROSTER) == ({by_email: ADA}, {})


@pytest.mark.parametrize(
    ("account", "own", "is_possible"),
    [
        (Account("canvas", "2", ADA.name, "other@example.org"), Account("canvas", "1"), True),
        (Account("canvas", "2", "A. King"), Account("canvas", "1"), False),
        (Account("", "2", "A. King"), Account("canvas", "1"), True),
        (Account("canvas", "2", "A. King", "other@example.org"), None, False),
        (Account("canvas", "2", "Test Student"), None, False),
    ],
)
def test_unmatched_work_may_be_a_learners_unless_it_is_known_not_to_be(account, own, is_possible: bool) -> None:
    assert may_belong_to(account, ADA, own) == is_possible
