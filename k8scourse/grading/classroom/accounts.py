"""Matching of LMS accounts to learners on the roster."""

import unicodedata
from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from functools import lru_cache
from typing import NamedTuple

from k8scourse.grading.classroom.roster import Learner

_CANVAS_TEST_STUDENT = "studenttest"
"""The name of the account behind Student View, as it appears in a download."""

_ID_IS_STABLE = frozenset({"canvas", "gradescope", "nbgrader"})
"""The systems whose ID can be in a column of the roster. Moodle's is a new number in every assignment."""

_ID_IS_LEARNER_ID = frozenset({"gradescope", "nbgrader"})
"""The systems whose ID is a student ID or a login, and not a number of their own."""


@dataclass(frozen=True, slots=True)
class Account:
    """A user or group in an LMS."""

    system: str
    """moodle, canvas, gradescope or nbgrader; "" for a plain folder."""
    id: str
    """Unique among the users, or among the groups, of one assignment."""
    name: str = ""
    email: str = ""
    login: str = ""
    student_id: str = ""
    """The ID that the institution has given the person."""


class AccountMatches(NamedTuple):
    """Who owns each account. An account that fits nobody is in neither mapping."""

    owners: Mapping[Account, Learner]
    disputed: Mapping[Account, tuple[Learner, ...]]
    """The learners whom an account partly fits, or for whom another account fits at least as well."""


def match_accounts(accounts: Iterable[Account], roster: Sequence[Learner]) -> AccountMatches:
    """Find the owner of each account. The order of the accounts does not matter.

    The identifiers, strongest first, are the roster's column that is named after the LMS, the email address, and the
    login or student ID. They must not name different learners. An unambiguous name counts only if none of them matches.
    """
    accounts = list(dict.fromkeys(accounts))
    index = _RosterIndex(roster, accounts)
    claims: defaultdict[Learner, list[tuple[int, Account]]] = defaultdict(list)
    disputed: dict[Account, tuple[Learner, ...]] = {}
    for account in accounts:
        evidence = index.evidence(account)
        learners = tuple(dict.fromkeys(learner for group in evidence for learner in group))
        if len(learners) > 1 or (learners and _contradicts(account, learners[0], evidence)):
            disputed[account] = learners
        elif learners:
            rank = next(rank for rank, group in enumerate(evidence) if group)
            claims[learners[0]].append((rank, account))
    owners: dict[Account, Learner] = {}
    for learner, ranked in claims.items():
        best_rank = min(rank for rank, _ in ranked)
        strongest = [account for rank, account in ranked if rank == best_rank]
        for rank, account in ranked:
            if strongest == [account]:
                owners[account] = learner
            elif rank == best_rank or rank < _Evidence._fields.index("name"):
                disputed[account] = (learner,)
    return AccountMatches(owners, disputed)


def may_belong_to(account: Account, learner: Learner, own: Account | None) -> bool:
    """Return whether an unmatched person's account could be that of a learner, whose row in the sheet is *own*."""
    names = name_keys(account.name)
    if not names.isdisjoint(name_keys(learner.name)):
        return True  # They may have a second account.
    if _CANVAS_TEST_STUDENT in names or (names and own is not None and own.system == account.system):
        return False
    return not _is_someone_else(account, learner)


def name_keys(name: str) -> frozenset[str]:
    """Return every rotation of the words in *name*, without spaces or punctuation.

    One system writes "Ada Lovelace", another "Lovelace, Ada", and Canvas names files by "lovelaceada".
    """
    words = name_words(name)
    return frozenset("".join(words[start:] + words[:start]) for start in range(len(words)))


def name_words(name: str) -> list[str]:
    """Return the words of a name in lowercase, without punctuation."""
    folded = unicodedata.normalize("NFKC", name).casefold()
    return "".join(sign if sign.isalnum() else " " for sign in folded).split()


def are_different_names(first: str, second: str) -> bool:
    """Return whether two names are both known, and have not even a word in common."""
    words, other_words = name_words(first), name_words(second)
    is_related = not (set(words).isdisjoint(other_words) and name_keys(first).isdisjoint(name_keys(second)))
    return bool(words and other_words) and not is_related


def name_likeness(first: str, second: str) -> int:
    """Return how many words two names share, ignoring accents. The same name in any order counts one more."""
    (words, keys), (other_words, other_keys) = _unaccented_forms(first), _unaccented_forms(second)
    if words and (words == other_words or not keys.isdisjoint(other_keys)):
        return max(len(words), len(other_words)) + 1
    return len(words & other_words)


@lru_cache(maxsize=4096)  # Each typed name is compared with the whole roster.
def _unaccented_forms(name: str) -> tuple[frozenset[str], frozenset[str]]:
    plain = "".join(sign for sign in unicodedata.normalize("NFD", name) if not unicodedata.combining(sign))
    return frozenset(name_words(plain)), name_keys(plain)


class _Evidence(NamedTuple):
    """The learners who fit an account, by each kind of identifier, strongest first."""

    column: Sequence[Learner]
    email: Sequence[Learner]
    login: Sequence[Learner]
    name: Sequence[Learner] = ()


def _contradicts(account: Account, learner: Learner, evidence: _Evidence) -> bool:
    """Return whether only a login fits, which may be a number of another kind, and everything else differs."""
    if evidence.column or evidence.email:
        return False
    return _has_other_email(account, learner) and are_different_names(account.name, learner.name)


def _has_other_email(account: Account, learner: Learner) -> bool:
    return bool(account.email and learner.email) and _key(account.email) != _key(learner.email)


def _is_someone_else(account: Account, learner: Learner) -> bool:
    listed = _key(learner.more.get(account.system, ""))
    is_comparable = account.system in _ID_IS_STABLE and listed.isdigit()
    return (is_comparable and listed != account.id) or _has_other_email(account, learner)


def _column_values(account: Account) -> list[str]:
    """Return what the roster's column for the account's system may have."""
    values = [account.id] if account.system in _ID_IS_STABLE else []
    # A number in that column is the system's own, so it is never compared with a login.
    return values + [value for value in (account.email, account.login) if not value.isdigit()]


class _RosterIndex:
    """An index of learners by their identifiers and names."""

    def __init__(self, roster: Sequence[Learner], accounts: Sequence[Account]) -> None:
        systems = {account.system for account in accounts}
        self._by_column = {
            system: _index((learner.more.get(system, ""), learner) for learner in roster) for system in systems
        }
        self._by_id = _index((learner.id, learner) for learner in roster)
        self._by_email = _index((learner.email, learner) for learner in roster)
        self._by_name = _index((key, learner) for learner in roster for key in name_keys(learner.name))
        self._account_names = Counter(key for account in accounts for key in name_keys(account.name))

    def evidence(self, account: Account) -> _Evidence:
        """Return the learners who fit an account."""
        logins = [account.login, account.student_id, account.id if account.system in _ID_IS_LEARNER_ID else ""]
        column = _find(self._by_column[account.system], _column_values(account))
        evidence = _Evidence(column, self._identified_by([account.email]), self._identified_by(logins))
        names = name_keys(account.name)
        namesakes = _find(self._by_name, sorted(names))
        identified = [learner for group in evidence for learner in group]
        if len(namesakes) != 1:
            return evidence
        if not identified:
            return evidence if _is_someone_else(account, namesakes[0]) else evidence._replace(name=namesakes)
        # The only account with a learner's name cannot have the address of somebody with quite another name.
        is_only_account = all(self._account_names[name] == 1 for name in names)
        is_other_person = are_different_names(account.name, identified[0].name)
        return evidence._replace(name=namesakes) if is_only_account and is_other_person else evidence

    def _identified_by(self, values: Sequence[str]) -> list[Learner]:
        # An address that several learners share, such as a placeholder, identifies none of them.
        by_email = _find(self._by_email, values)
        return (by_email if len(by_email) == 1 else []) + _find(self._by_id, values)


def _key(text: str) -> str:
    return unicodedata.normalize("NFC", text.strip().casefold())


def _index(pairs: Iterable[tuple[str, Learner]]) -> Mapping[str, list[Learner]]:
    index: defaultdict[str, list[Learner]] = defaultdict(list)
    for text, learner in pairs:
        if text:
            index[_key(text)].append(learner)
    return index


def _find(index: Mapping[str, list[Learner]], values: Iterable[str]) -> list[Learner]:
    return list(dict.fromkeys(learner for value in values for learner in index.get(_key(value), ())))
