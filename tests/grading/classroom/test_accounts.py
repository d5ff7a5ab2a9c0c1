"""Whose grade the work of an LMS account becomes."""

from itertools import permutations

import pytest

from k8scourse.grading.classroom.accounts import Account, match_accounts, may_belong_to
from k8scourse.grading.classroom.roster import Learner

ADA = Learner("ada", "Ada Lovelace", "Ada@example.org")
ROSTER = [
    ADA,
    Learner("bob", "Bob Kahn", more={"canvas": "7"}),
    Learner("li1", "Li Wei", more={"group": "Blue"}),
    Learner("li2", "Wei Li", more={"group": "Blue"}),
]


@pytest.mark.parametrize(
    ("account", "owners"),
    [
        (Account("canvas", "7", "Blue", ADA.email), ["bob"]),
        (Account("moodle", "7"), []),
        (Account("canvas", "1", "Blue", ADA.email), ["li1", "li2"]),
        (Account("canvas", "1", email="ADA@example.org", login="li1"), ["ada"]),
        (Account("canvas", "ada", login="LI1"), ["li1"]),
        (Account("canvas", "li1", ADA.name), ["li1"]),
        (Account("canvas", "1", "Lovelace, Ada"), ["ada"]),
        (Account("canvas", "1", "lovelaceada"), ["ada"]),
        (Account("canvas", "1", "Li Wei"), []),
        (Account("canvas", "8", "Bob Kahn"), []),
        (Account("canvas", "ada", ADA.name, "other@example.org"), []),
    ],
)
def test_the_strongest_evidence_decides_and_a_doubtful_name_matches_nobody(account: Account, owners: list[str]) -> None:
    assert [learner.id for learner in match_accounts([account], ROSTER).get(account, ())] == owners


def test_a_learner_goes_to_the_stronger_account_and_to_neither_in_a_tie() -> None:
    namesakes = [Account("moodle", number, ADA.name) for number in "12"]
    by_email = Account("moodle", "3", email=ADA.email)
    assert match_accounts(namesakes, ROSTER) == {}
    for accounts in permutations([*namesakes, by_email, by_email]):
        assert match_accounts(accounts, ROSTER) == {by_email: (ADA,)}


@pytest.mark.parametrize(
    ("account", "own", "is_possible"),
    [
        (Account("canvas", "2", ADA.name, "other@example.org"), Account("canvas", "1"), True),
        (Account("canvas", "2", "A. King"), Account("canvas", "1"), False),
        (Account("canvas", "2", "Red", is_group=True), Account("canvas", "1"), True),
        (Account("", "2", "A. King"), Account("canvas", "1"), True),
        (Account("canvas", "2", "A. King", "other@example.org"), None, False),
        (Account("canvas", "2", "Test Student"), None, False),
    ],
)
def test_unmatched_work_may_be_a_learners_unless_it_is_known_not_to_be(account, own, is_possible: bool) -> None:
    assert may_belong_to(account, ADA, own) == is_possible
