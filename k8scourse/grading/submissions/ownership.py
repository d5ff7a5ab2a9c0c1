"""Decides whose work each submission is, for every LMS and for plain folders.

A submission that has no certain owner counts for nobody, and leaves everyone pending who may have sent it.
For example, `grace.zip` has the ID `grace` inside, but Ada's name. It is `Unowned`, and both grades wait for the
instructor. Giving it to either of them could grade one learner on the work of another.

`Ownership` decides everything when it is created, in three passes:

1. `_place` follows the best evidence that a submission has: its LMS account, else the name of its folder or file, else
   the ID that was typed into it. The name of a group gives it to all members.
2. `_place_unidentified_members` rescues a Moodle group whose members' accounts the roster lacks.
3. `_check_typed_ids` takes back what was placed by a typed ID alone, if the typed name points to a classmate. This
   comes last, because it needs to know who is still without work.
"""

from collections import defaultdict
from collections.abc import Collection, Sequence
from dataclasses import replace
from typing import NamedTuple

from k8scourse.grading.classroom.accounts import Account, match_accounts, may_belong_to, name_keys, name_likeness
from k8scourse.grading.classroom.roster import Learner, group_key
from k8scourse.grading.lms import canvas, moodle
from k8scourse.grading.sanitize import label
from k8scourse.grading.submissions.discovery import Submission, combined
from k8scourse.grading.submissions.doubts import (
    ANONYMOUS,
    CONTRADICTION,
    NOT_ON_ROSTER,
    OTHER_GROUP,
    OTHER_ID,
    OTHER_NAME,
    UNCONFIRMED_ID,
    UNKNOWN_GROUP,
    Cause,
    Doubt,
    is_second_submission,
    learners_named,
    suggested_id,
    teammate_cause,
)
from k8scourse.tasks.assignment_file import normalized_id

_GROUP_KEYS = {"": group_key, moodle.SYSTEM: moodle.group_key, canvas.SYSTEM: canvas.name_key}
"""How to compare the names of groups, for each system whose downloads have them."""


class Unowned(NamedTuple):
    """A submission that counts for nobody."""

    submission: Submission
    cause: Cause
    candidates: Sequence[Learner] = ()
    """The learners whom it partly fits. They are in doubt even if they have another submission."""


class Ownership:
    """The owners of the submissions of one assignment.

    Args:
        submissions: The submissions, which a grade sheet may have completed.
        roster: The learners.
        enrolled: The accounts that the grade sheet lists, so that who owns one does not depend on who has submitted.
        accept_variant: The learners who, as the instructor knows, have opened the assignment with another ID.

    Attributes:
        unowned: The submissions that count for nobody.
    """

    def __init__(
        self,
        submissions: Sequence[Submission],
        roster: Sequence[Learner],
        enrolled: Sequence[Account] = (),
        accept_variant: Collection[str] = (),
    ) -> None:
        self._accept_variant = accept_variant
        self._roster = roster
        self._enrolled = set(enrolled)
        self._by_label = {label(learner.id): learner for learner in roster}
        self._by_typed_id = {normalized_id(name): learner for name, learner in self._by_label.items()}
        self._teams: defaultdict[tuple[str, str], dict[tuple[str, ...], list[Learner]]] = defaultdict(dict)
        for learner in filter(lambda learner: learner.team, roster):
            for system, key in _GROUP_KEYS.items():
                self._teams[system, key(label(learner.more["group"]))].setdefault(learner.team, []).append(learner)
        senders = [submission.account for submission in submissions if submission.account and not submission.doubt]
        self._matches = match_accounts([*enrolled, *senders], roster)
        self._rows = {self._matches.owners[one].id: one for one in enrolled if one in self._matches.owners}
        self._owned: defaultdict[str, list[Submission]] = defaultdict(list)
        self._members: defaultdict[Account, list[Learner]] = defaultdict(list)
        self._of_unknown_groups: list[Submission] = []
        self._by_id_alone: list[tuple[Submission, Sequence[Learner]]] = []
        self.unowned: list[Unowned] = []
        for submission in submissions:
            self._place(submission)
        self._place_unidentified_members()
        self._check_typed_ids()

    def row_of(self, learner: Learner) -> Account | None:
        """Return the learner's account in the grade sheet."""
        return self._rows.get(learner.id)

    def submission_of(self, learner: Learner) -> Submission | None:
        """Return everything that counts for a learner, under their LMS account if they have used it."""
        own = self._owned.get(learner.id)
        return combined(sorted(own, key=lambda one: (one.account is None, one.group is None))) if own else None

    def with_team(self, learner: Learner) -> Learner:
        """Return a learner whose team includes their group in the LMS, so that they may use any member's variant."""
        groups = [submission.group for submission in self._owned.get(learner.id, ()) if submission.group]
        members = [member for group in groups for member in self._members[group]]
        team = {name for member in members for name in (member.id, *member.team)}
        return replace(learner, team=tuple(sorted(team))) if len(members) > 1 else learner

    def doubts_of(self, learner: Learner) -> tuple[Doubt, ...]:
        """Return the submissions that do not count for a learner, although they may be theirs."""
        has_work = learner.id in self._owned
        possible = [(one.cause, one.submission) for one in self.unowned if self._may_own(learner, one, has_work)]
        if not has_work:
            for member in learner.team:
                shared = [one for one in self._owned.get(member, ()) if self._may_be_shared(one, learner)]
                possible += [(teammate_cause(member), submission) for submission in shared]
            possible += [(UNKNOWN_GROUP, submission) for submission in self._of_unknown_groups]
        return tuple(Doubt(cause, submission.learner, submission.names) for cause, submission in possible)

    def suggestion(self, unowned: Unowned) -> str:
        """Return the IDs of the learners who may have sent a submission, or "" if that would be a guess."""
        if unowned.cause == UNCONFIRMED_ID:
            return ""
        if unowned.candidates or unowned.submission.account:
            return " or ".join(learner.id for learner in unowned.candidates)
        submission = unowned.submission
        return suggested_id(submission.inner_id, self._roster) or suggested_id(submission.learner, self._roster)

    def _may_own(self, learner: Learner, unowned: Unowned, has_work: bool) -> bool:
        submission = unowned.submission
        if learner in unowned.candidates:
            return True
        if unowned.cause in (OTHER_ID, OTHER_NAME, UNCONFIRMED_ID):
            return False
        if submission.account is None:
            return not has_work or is_second_submission(submission.learner, learner)
        if has_work:
            return False
        # Only Moodle's worksheet lists the members of a group, so anyone may be in another group.
        if submission.group:
            is_person = submission.group.system == moodle.SYSTEM
        else:
            is_person = submission.doubt is None
        return not is_person or may_belong_to(submission.account, learner, self.row_of(learner))

    def _may_be_shared(self, submission: Submission, learner: Learner) -> bool:
        """Return whether a teammate's submission may be for a learner too. A grade sheet that lists both tells."""
        is_canvas_group = submission.group is not None and submission.group.system == canvas.SYSTEM
        return is_canvas_group or submission.account not in self._enrolled or learner.id not in self._rows

    def _place(self, submission: Submission) -> None:
        if submission.doubt:
            member = self._matches.owners.get(submission.account) if submission.group and submission.account else None
            self.unowned.append(Unowned(submission, submission.doubt, [member] if member else []))
        elif submission.account is None:
            self._place_folder(submission)
        elif candidates := self._matches.disputed.get(submission.account):
            self.unowned.append(Unowned(submission, CONTRADICTION, candidates))
        else:
            self._place_account(submission, submission.account)

    def _place_folder(self, submission: Submission) -> None:
        name = submission.learner
        # Hand in names a file after the ID as the learner typed it.
        learner = self._by_label.get(name) or self._by_typed_id.get(normalized_id(name))
        teams = self._teams.get(("", group_key(name)), {}).values()
        named = [learner] if learner else [member for team in teams for member in team]
        author = self._by_typed_id.get(submission.inner_id)
        if author and (rivals := self._rivals(author, named or learners_named(name, self._roster), bool(named))):
            self.unowned.append(Unowned(submission, OTHER_ID, [*rivals, author]))
        elif learner:
            self._give(submission, [learner])
        elif author and not named:
            self._give(replace(submission, typed_names=submission.names), [author])
        else:
            self._place_group(submission, Account("", name, name), None)

    def _rivals(self, author: Learner, named: Sequence[Learner], is_exact: bool) -> Sequence[Learner]:
        """Return the learners whom a file's name suggests, unless the ID of *author* inside it is to be expected."""
        for learner in named:
            may_borrow = author.id in learner.team or learner.id in self._accept_variant
            if learner == author or (is_exact and may_borrow):
                return []
        return named

    def _place_account(self, submission: Submission, account: Account) -> None:
        owner = self._matches.owners.get(account)
        group = submission.group if account.system == canvas.SYSTEM else None
        if group and owner and canvas.name_key(group.name) in name_keys(owner.name):
            self._give(replace(submission, group=None), [owner])  # The gradebook spells their name differently.
        elif group:
            self._place_group(submission, group, owner)
        elif account not in self._enrolled and account.name:
            # Only a grade sheet tells a person's name from a group's.
            self._place_group(submission, account, owner)
        elif owner:
            self._give(submission, [owner])
        else:
            is_anonymous = account.system in _GROUP_KEYS and not (account.name or account.email or account.login)
            self.unowned.append(Unowned(submission, ANONYMOUS if is_anonymous else NOT_ON_ROSTER))

    def _place_group(self, submission: Submission, group: Account, sender: Learner | None) -> None:
        """Give a submission to the roster's group of that name, or else to its sender."""
        key = _GROUP_KEYS.get(group.system)
        teams = list(self._teams.get((group.system, key(group.name)), {}).values()) if key else []
        fitting = [team for team in teams if sender is None or sender in team]
        if len(fitting) == 1:
            self._give(replace(submission, group=group), fitting[0])
        elif teams:
            members = [member for team in teams for member in team]
            self.unowned.append(Unowned(submission, OTHER_GROUP, [*filter(None, [sender]), *members]))
        elif sender:
            self._give(submission, [sender])
            if submission.group and not sender.team:
                self._of_unknown_groups.append(submission)
        else:
            self.unowned.append(Unowned(submission, NOT_ON_ROSTER))

    def _place_unidentified_members(self) -> None:
        """Place the work of a Moodle group by its name, if the roster lacks only the accounts of its members."""
        by_group: defaultdict[Account, list[Unowned]] = defaultdict(list)
        for unowned in self.unowned:
            group = unowned.submission.group
            if group and group.system == moodle.SYSTEM and unowned.cause == NOT_ON_ROSTER:
                by_group[group].append(unowned)
        for group, uploads in by_group.items():
            teams = self._teams.get((group.system, moodle.group_key(group.name)), {}).values()
            members = [member for team in teams for member in team if member.id not in self._rows]
            if len(teams) == 1 and len(members) == len(uploads):
                self._give(uploads[0].submission, members)
                self.unowned = [unowned for unowned in self.unowned if unowned not in uploads]

    def _check_typed_ids(self) -> None:
        """Take back each hand-in whose typed name fits a classmate better, or as well if that one has no work."""
        without_work = {learner for learner in self._roster if learner.id not in self._owned}
        for submission, owners in self._by_id_alone:
            better, equal = self._namesakes(submission, owners)
            if better:
                self.unowned.append(Unowned(submission, OTHER_NAME, [*better, *owners]))
            elif absent := [learner for learner in equal if learner in without_work]:
                self.unowned.append(Unowned(submission, UNCONFIRMED_ID, [*absent, *owners]))
            else:
                continue
            for owner in owners:
                self._owned[owner.id] = [one for one in self._owned[owner.id] if one is not submission]
                if not self._owned[owner.id]:
                    del self._owned[owner.id]

    def _namesakes(self, submission: Submission, owners: Sequence[Learner]) -> tuple[list[Learner], list[Learner]]:
        """Return the classmates whom a typed name fits best, if that is better than the *owners*, or else as well."""
        better: list[Learner] = []
        equal: list[Learner] = []
        for name in sorted(submission.full_names - {""} or submission.full_names):
            likeness = {learner: name_likeness(name, learner.name) for learner in self._roster}
            most = max(likeness.values())
            best = [learner for learner in self._roster if likeness[learner] == most and learner not in owners]
            (equal if any(likeness[owner] == most for owner in owners) else better).extend(best)
        return list(dict.fromkeys(better)), list(dict.fromkeys(equal))

    def _give(self, submission: Submission, learners: Sequence[Learner]) -> None:
        if submission.typed_names:
            self._by_id_alone.append((submission, learners))
        for learner in learners:
            self._owned[learner.id].append(submission)
        if submission.group:
            self._members[submission.group] += learners
