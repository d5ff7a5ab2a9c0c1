"""Why the owner of a submission is not certain."""

import re
from collections.abc import Sequence
from typing import NamedTuple

from k8scourse.grading.classroom.accounts import name_keys
from k8scourse.grading.classroom.roster import Learner
from k8scourse.grading.sanitize import label
from k8scourse.tasks.assignment_file import normalized_id

_MIN_TYPO_LENGTH = 3
"""A shorter text differs by one key from an ID by chance."""


class Cause(NamedTuple):
    """A reason to doubt whose work a submission is."""

    reason: str
    """Why a grade is pending. The learner reads it, so it names no classmate outside their group."""
    problem: str = ""
    """What ATTENTION says about the submission, with the remedy."""


class Doubt(NamedTuple):
    """A submission that may be a learner's, and does not count for them."""

    cause: Cause
    sender: str
    """The ID under which it was submitted."""
    files: tuple[str, ...] = ()
    """Its names in the download, which only the instructor sees."""


NOT_ON_ROSTER = Cause(
    "a submission under another name may be this learner's",
    "not on the roster, so not graded (rename or remove the submission, or correct the roster)",
)
CONTRADICTION = Cause(
    "the roster and the LMS disagree about whose account has sent a submission",
    "not graded, because the account fits the roster only partly, or another account fits too (correct the roster)",
)
ANONYMOUS = Cause(
    "an anonymous submission may be this learner's",
    "anonymous, so not graded (reveal the identities in the LMS, and download the submissions and grades again)",
)
OTHER_GROUP = Cause(
    "the roster and the LMS disagree about the members of a group",
    "not graded, because the name fits several groups, or the sender is in another one (correct the roster's groups)",
)
NOT_IN_WORKSHEET = Cause(
    "the download and the worksheet disagree about who has sent a submission",
    "not graded, because the worksheet has no such participant or group (download both again, from one assignment)",
)
OTHER_ID = Cause(
    "a hand-in is named after one learner, and has the ID of another inside",
    "not graded, because the file's name and the ID inside it disagree (move it into its learner's folder)",
)
OTHER_NAME = Cause(
    "a hand-in has the ID of one learner and the name of another",
    "not graded, because the ID and the name that were typed disagree (move the file into its learner's folder)",
)
UNCONFIRMED_ID = Cause(
    "no name confirms the ID in a hand-in, which may be mistyped",
    "not graded, because no name confirms the typed ID, and a classmate has no work (complete the roster's column "
    "`name`, or move the file into its learner's folder)",
)
FORMER_GROUP = Cause("the work that counted earlier belongs to a group of which this learner is no longer a member")
NOT_ASSIGNED = Cause("Canvas shows N/A, so the work may not be assigned to this learner, who can then be excused")
UNKNOWN_GROUP = Cause(
    "a group's submission may count for this learner, but the roster's column `group` lacks its name in Canvas"
)
SHARED_ID = Cause(
    "a file with a classmate's ID may be this learner's",
    "two people may have typed this ID (move each file into its learner's folder)",
)


def teammate_cause(teammate: str) -> Cause:
    """Return the cause for a submission under the name of a member of the learner's group."""
    return Cause(f"the submission of the teammate {teammate} may be meant for the whole group")


def similar_groups_cause(groups: Sequence[str]) -> Cause:
    """Return the cause for the work of Moodle groups whose names are the same in a download."""
    names = " and ".join(f'"{label(group)}"' for group in groups)
    return Cause(
        "the download does not tell this learner's group from another one with a similar name",
        f"not graded, because a download has one name for the groups {names} (rename one, and download both again)",
    )


def is_second_submission(name: str, learner: Learner) -> bool:
    """Return whether a name looks like that of another folder or file of the learner, such as "ada (1)"."""
    return name.casefold().startswith(learner.id.casefold()) and bool(re.match(r"[\W_]", name[len(learner.id) :]))


def suggested_id(typed: str, roster: Sequence[Learner]) -> str:
    """Return the only ID on the roster that somebody can have meant, or "" if there are several or none."""
    text = normalized_id(typed)
    candidates = learners_named(typed, roster)
    if not candidates and len(text) >= _MIN_TYPO_LENGTH:
        candidates = [learner for learner in roster if _differs_by_one_key(text, normalized_id(learner.id))]
    return candidates[0].id if len(candidates) == 1 else ""


def learners_named(typed: str, roster: Sequence[Learner]) -> list[Learner]:
    """Return the learners whose name or address a text is, or with whose ID it begins."""
    names, text = name_keys(typed), normalized_id(typed)
    by_name = [learner for learner in roster if not names.isdisjoint(name_keys(learner.name))]
    by_address = [learner for learner in roster if normalized_id(learner.email).partition("@")[0] == text]
    by_prefix = [learner for learner in roster if is_second_submission(typed, learner)]
    return by_name or by_address or by_prefix


def _differs_by_one_key(first: str, second: str) -> bool:
    """Return whether one character is added, missing or wrong, or two neighbors are swapped."""
    start = next((index for index, pair in enumerate(zip(first, second, strict=False)) if pair[0] != pair[1]), None)
    if start is None:
        return abs(len(first) - len(second)) <= 1
    first, second = first[start:], second[start:]
    is_swap = first[:2] == second[:2][::-1] and first[2:] == second[2:]
    return is_swap or first[1:] in (second, second[1:]) or first == second[1:]
