"""Guesses from the differences between the learner's commands and those of a reference solution."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import combinations

from k8scourse.course.checking.diagnosis.changes import (
    MAX_ENTRIES,
    Change,
    Guess,
    Rank,
    Target,
    is_misspelling,
    pair,
    scalars,
)
from k8scourse.course.checking.diagnosis.command_lines import (
    FIELD_EDITORS,
    command_name,
    flag_and_value,
    only_reads,
    split_words,
)
from k8scourse.course.checking.diagnosis.futile_work import correct_work
from k8scourse.course.checking.diagnosis.meanings import command_meaning
from k8scourse.course.checking.diagnosis.snapshot import Case, Snapshot, at_command, code
from k8scourse.course.checking.diagnosis.wording import NOT_NEEDED, judgment, section, title
from k8scourse.course.checking.objects import is_gone, object_id
from k8scourse.course.checking.result import Diagnosis
from k8scourse.course.checking.task_session import CommandRecord
from k8scourse.kube.machinery.fieldpath import MISSING

_REVEALING = {
    "helm": "helm list -A",
    "docker": "docker images",
    "raft": "raft status",
}

_WAITS = ("sleep", "raft run")
_TAKE_BACK = "Select Undo until that is taken back, or Start over."


def command_guesses(case: Case, reference: Snapshot) -> Iterator[Guess]:
    """Yield the words that differ in corresponding commands, and the missing, misplaced and additional commands."""
    needed = [command for command in _comparable(reference) if not _edits_file(reference, command)]
    needed = [command for command in needed if not only_reads(command.text) or command.text.startswith("sleep")]
    typed = _comparable(case.answer)
    partners = _partners(needed, typed)
    position = len(case.answer.actions)
    following = None
    guesses: list[Guess] = []
    final_wait = partners.get(needed[-1].start) if needed and command_name(needed[-1].text) in _WAITS else None
    if final_wait and any(partner.start > final_wait.start for partner in partners.values()):
        # If waiting once more is enough, the order of the earlier commands was no mistake.
        yield _missing(case, reference, needed[-1], position, None)._replace(rank=Rank.NEAR_MISS)
    for command in reversed(needed):
        partner = partners.get(command.start)
        if partner is None:
            guesses.append(_missing(case, reference, command, position, following))
            continue
        if command_name(command.text) != "echo":  # Its words are the answer itself.
            guesses += reversed(list(_word_guesses(case, partner, command)))
        if following is not None and partner.start > position:
            guesses.append(_too_late(partner, following))
        else:
            position = partner.start
            following = partner
    yield from reversed(guesses)
    for command in typed:
        is_additional = command not in partners.values() and not _edits_file(case.answer, command)
        if is_additional and command.result.ok and not only_reads(command.text):
            is_repeated = any(other.text == command.text and other.start > command.start for other in typed)
            subject = "An earlier run of" if is_repeated else "Your command"
            cause = f"{subject} {code(command.text)} keeps this goal from being met. {_TAKE_BACK}"
            yield Guess(Rank.SURPLUS, (_removal(command),), Diagnosis(cause))


def restart_guesses(case: Case) -> Iterator[Guess]:
    """Yield a restart for each of the learner's Deployments that was written before an object that it uses."""
    edits = [] if case.answer.task.project else case.answer.edits[:MAX_ENTRIES]
    ordered = sorted(edits, key=lambda edit: edit.writes[-1].step)
    own = [edit.written for edit in ordered if edit.written and object_id(edit.written) in case.objects]
    for deployment, used in combinations(own, 2):
        if deployment["kind"] != "Deployment" or used["kind"] not in ("ConfigMap", "Secret", "ServiceAccount"):
            continue
        if any(value == used["metadata"]["name"] for _, value in scalars(deployment["spec"]["template"]["spec"])):
            metadata = deployment["metadata"]
            restart = f"kubectl rollout restart deployment/{metadata['name']} -n {metadata['namespace']}"
            cause = f"The {title(deployment)} has started no Pod since you wrote the {title(used)}."
            change = Change(Target("before", len(case.answer.actions)), (), MISSING, restart)
            yield Guess(Rank.NEAR_MISS, (change,), Diagnosis(f"{cause} {code(restart)} starts new ones."))


def ineffective_command(case: Case) -> Diagnosis | None:
    """Describe the learner's last command that is unlike those of the reference solution."""
    guesses = command_guesses(case, case.reference) if case.reference else ()
    steps = []
    for guess in guesses:
        change = guess.changes[0]
        if guess.rank is Rank.SURPLUS and (
            command_meaning(guess.diagnosis.quoted) or not (change.path or case.has_met_goal or correct_work(case))
        ):
            steps.append(change.target.key)
    command = case.answer.command_at(max(steps, default=None))
    if command and any(later.used_files for later in case.answer.commands if later.start > command.start):
        return None  # It only prepared for a file, as deleting an immutable object does.
    if command is None or command.used_files or command_name(command.text) in FIELD_EDITORS:
        return None
    meaning = command_meaning(command.text)
    if command_name(command.text) == "sed":
        meaning = "Look at the file again: `sed` reports no error if its pattern matches nothing."
    return Diagnosis(f"You ran {code(command.text)}, but that is not enough for this goal. {meaning}".strip())


def changing_commands(answer: Snapshot) -> list[str]:
    """Return the successful commands that do more than look at something or edit a file."""
    texts = []
    for command in answer.commands:
        if not (command.has_failed or only_reads(command.text) or _edits_file(answer, command)):
            texts.append(command.text)
    return texts


def _comparable(answer: Snapshot) -> list[CommandRecord]:
    return [command for command in answer.commands if "\n" not in command.text and command_name(command.text)][
        -MAX_ENTRIES:
    ]


def _edits_file(answer: Snapshot, command: CommandRecord) -> bool:
    """Return whether a command does what a learner would do in the editor."""
    is_editor = command_name(command.text) in ("sed", "echo", "cat")
    return is_editor and any(
        answer.given_files[path] is not None and path.rpartition("/")[2] in command.text for path in answer.files
    )


def _partners(needed: Sequence[CommandRecord], typed: Sequence[CommandRecord]) -> dict[int, CommandRecord]:
    """Return the learner's version of each needed command, by the step of the latter."""
    partners = {}
    for name in dict.fromkeys(command_name(command.text) for command in needed):
        wanted = [command for command in needed if command_name(command.text) == name]
        candidates = [command for command in reversed(typed) if command_name(command.text) == name]
        effective = [command for command in candidates if command.result.ok and not only_reads(command.text)]
        if len(effective) >= len(wanted):
            candidates = effective
        indexes = pair([command.text for command in wanted], [command.text for command in candidates])
        for index, partner in indexes.items():
            partners[wanted[index].start] = candidates[partner]
    return partners


def _missing(
    case: Case, reference: Snapshot, command: CommandRecord, position: int, following: CommandRecord | None
) -> Guess:
    when = f"before {code(following.text)}" if following else "after your last command"
    cause = f"A step is missing {when}: {_purpose(case, reference, command)}."
    assignments = [
        other.text for other in reference.commands if other.end <= command.start and not command_name(other.text)
    ]
    change = Change(Target("before", position), (), MISSING, "; ".join([*assignments, command.text]))
    return Guess(Rank.UNTOUCHED, (change,), Diagnosis(cause))


def _purpose(case: Case, reference: Snapshot, command: CommandRecord) -> str:
    """Return a clause about what has not happened without a command of the reference solution."""
    for edit in reference.edits:
        for write in edit.writes:
            if write.step != command.start:
                continue
            if write.old is None and write.new:
                return f"you have not created a {write.new['kind']} by then"
            if write.old and is_gone(write.new) and not is_gone(write.old):
                return f"the {title(write.old)} still exists"
            if write.old and write.changes and write.new:
                return f"the {title(write.old)} still has its old {section(write.changes[0].path)}"
    for path, step in reference.saved_at.items():
        if step in range(command.start, command.end) and path in case.stated_words:
            return f"you have not saved {code(path)}"
    name = command_name(command.text)
    return "the cluster needs more time" if name in _WAITS else f"you have not run {code(name)}"


def _too_late(command: CommandRecord, following: CommandRecord) -> Guess:
    cause = f"The order matters: you ran {code(following.text)} before {code(command.text)}. {_TAKE_BACK}"
    insertion = Change(Target("before", following.start), (), MISSING, command.text)
    return Guess(Rank.WRONG_VALUE, (_removal(command), insertion), Diagnosis(cause))


def _removal(command: CommandRecord) -> Change:
    return Change(Target("command", command.start), (), command.text, MISSING)


def _word_guesses(case: Case, typed: CommandRecord, needed: CommandRecord) -> Iterator[Guess]:
    """Yield a guess for each flag in which two commands differ, and one for their arguments."""
    target = Target("command", typed.start)
    words = split_words(typed.text)
    wanted = split_words(needed.text)
    meanings = [flag_and_value(word) for word in words]
    surplus = {index: word for index, word in enumerate(words) if meanings[index] not in map(flag_and_value, wanted)}
    surplus.pop(0, None)
    lacking = [word for word in wanted[1:] if flag_and_value(word) not in meanings]
    end = next((index for index, word in enumerate(words) if word in ("--", "|")), len(words))
    for flag in dict.fromkeys(flag_and_value(word)[0] for word in (*surplus.values(), *lacking)):
        indexes = [index for index in surplus if meanings[index][0] == flag]
        others = [word for word in lacking if flag_and_value(word)[0] == flag]
        partners = pair([words[index] for index in indexes], others)
        changes = []
        for number, index in enumerate(indexes):
            replacement = others[partners[number]] if number in partners else MISSING
            changes.append(Change(target, (index,), words[index], replacement))
        for number, word in enumerate(others):
            if number not in partners.values():
                place = end if flag.startswith("-") else len(words) if flag else wanted.index(word)
                changes.append(Change(target, (place,), MISSING, word))
        for change in changes:
            rank, predicate = _describe(case, change)
            cause = f"Your command {predicate}"
            if flag == "--cascade" and typed.result.ok:
                cause += f" {_TAKE_BACK}"  # The object is gone, so the command cannot be repeated.
            yield Guess(rank, (change,), at_command(cause, typed, _REVEALING.get(words[0], "")))


def _describe(case: Case, change: Change) -> tuple[Rank, str]:
    if change.new is MISSING:
        return Rank.SURPLUS, f"has {code(change.old)}, which keeps this goal from being met."
    flag, wanted = flag_and_value(change.new)
    if change.old is not MISSING:
        written = flag_and_value(change.old)[1]
        if flag == "--data-dir" and wanted not in case.stated_words:
            # The directory is the learner's choice, so the manifest may be what remains to be changed.
            return Rank.WRONG_VALUE, f"restored into {code(written)}. The manifest of etcd must mount that directory."
        if not flag and "=" in wanted and wanted in written.split(","):
            return Rank.NEAR_MISS, f"has {code(change.old)}. Here, spaces separate the pairs, and not commas."
        if "=" in written and "=" in wanted and "!=" not in written + wanted:
            differing = zip(written.split("=", 1), wanted.split("=", 1), strict=True)
            key = written.partition("=")[0]
            if not wanted.startswith(f"{key}=") and judgment(case, (), key, wanted.partition("=")[0]) == NOT_NEEDED:
                return Rank.WRONG_VALUE, f"has {code(change.old)}, but {code(key)} is the wrong key for this goal."
            written, wanted = next(parts for parts in differing if parts[0] != parts[1])
        rank = Rank.NEAR_MISS if is_misspelling(written, wanted) else Rank.WRONG_VALUE
        return rank, f"has {code(change.old)}{judgment(case, (), written, wanted)}"
    if flag.startswith(">"):
        return Rank.LEFT_OUT, "only prints its output. Nothing redirects it to a file with `>`."
    if flag:
        shown = change.new if flag == "--output" and "=" not in wanted else change.new.replace("=", " ").split()[0]
        if flag == "--set":
            shown += f" {wanted.partition('=')[0]}=…"
        return Rank.LEFT_OUT, f"has no {code(shown)}, which this goal needs."
    if change.new == "|":
        return Rank.LEFT_OUT, "does not filter its output."
    return (
        Rank.LEFT_OUT,
        f"lacks {code(wanted)}." if wanted in case.stated_words else "lacks an argument.",
    )
