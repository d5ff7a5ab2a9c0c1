"""Finds edits of the learner's commands and files that are worth a trial, by comparison with a reference solution."""

import re
from collections.abc import Iterator, Sequence

from k8scourse.analysis.differences import pair
from k8scourse.checking.diagnosis.case import YAML_SUFFIXES, AnswerState, Case
from k8scourse.checking.diagnosis.changes import (
    MAX_ENTRIES,
    CandidateEdit,
    Change,
    Rank,
    Target,
    compare,
    is_misspelling,
)
from k8scourse.checking.diagnosis.command_lines import (
    command_name,
    count_commands,
    flag_and_value,
    only_reads,
    split_words,
)
from k8scourse.checking.diagnosis.object_differences import field_candidates
from k8scourse.checking.objects import documents_of
from k8scourse.checking.task_session import CommandRecord
from k8scourse.kube.machinery.fieldpath import MISSING

# Commands


def command_candidates(case: Case, reference: AnswerState) -> list[CandidateEdit]:
    """Return the words that differ in corresponding commands, and the missing, misplaced and additional commands."""
    needed = [command for command in _comparable(reference) if not _edits_file(reference, command)]
    needed = [command for command in needed if not only_reads(command.text) or command.text.startswith("sleep")]
    typed = _comparable(case.answer)
    partners = _partners(needed, [command for command in typed if not case.answer.is_superseded(command)])
    position = len(case.answer.actions)
    candidates: list[CandidateEdit] = []
    for command in reversed(needed):
        partner = partners.get(command.start)
        if partner is None:
            # The command may use variables that the solution has set before.
            earlier = [
                one.text for one in reference.commands if one.end <= command.start and not command_name(one.text)
            ]
            insertion = Change(Target("before", position), (), MISSING, "; ".join([*earlier, command.text]))
            candidates.append(CandidateEdit(Rank.UNTOUCHED, (insertion,)))
            continue
        if command_name(command.text) != "echo":  # Its words are the answer itself.
            candidates += reversed(list(_word_candidates(partner, command)))
        if partner.start > position:
            candidates.append(moved_before(partner, position))
        position = min(position, partner.start)
    candidates.reverse()
    for command in typed:
        is_additional = command not in partners.values() and not _edits_file(case.answer, command)
        if is_additional and _has_effect(case.answer, command):
            candidates.append(CandidateEdit(Rank.SURPLUS, (_removal(command),)))
    return candidates


def moved_before(command: CommandRecord, position: int) -> CandidateEdit:
    """Return the candidate that a command belongs before the action with the index *position*."""
    insertion = Change(Target("before", position), (), MISSING, command.text)
    return CandidateEdit(Rank.WRONG_VALUE, (_removal(command), insertion))


def _has_effect(answer: AnswerState, command: CommandRecord) -> bool:
    return command.result.ok and command.start in answer.undo_positions and not only_reads(command.text)


def _comparable(answer: AnswerState) -> list[CommandRecord]:
    commands = [command for command in answer.commands if "\n" not in command.text and command_name(command.text)]
    return commands[-MAX_ENTRIES:]


def _edits_file(answer: AnswerState, command: CommandRecord) -> bool:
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
        namesakes = [command for command in reversed(typed) if command_name(command.text) == name]
        effective = [command for command in namesakes if command.result.ok and not only_reads(command.text)]
        if len(effective) >= len(wanted):
            namesakes = effective
        indexes = pair([command.text for command in wanted], [command.text for command in namesakes])
        for index, partner in indexes.items():
            own, other = (
                set(map(flag_and_value, split_words(one.text))) for one in (namesakes[partner], wanted[index])
            )
            # With more differences, it is another command, and not a mistake in this one.
            is_close = len(own ^ other) <= 2 or len(own & other) > 2
            if is_close and count_commands(namesakes[partner].text) == count_commands(wanted[index].text):
                partners[wanted[index].start] = namesakes[partner]
    return partners


def _removal(command: CommandRecord) -> Change:
    return Change(Target("command", command.start), (), command.text, MISSING)


def _word_candidates(typed: CommandRecord, needed: CommandRecord) -> Iterator[CandidateEdit]:
    """Yield a candidate for each flag and each argument in which two commands differ."""
    target = Target("command", typed.start)
    words = split_words(typed.text)
    wanted = split_words(needed.text)
    meanings = [flag_and_value(word) for word in words]
    surplus = {index: word for index, word in enumerate(words) if meanings[index] not in map(flag_and_value, wanted)}
    surplus.pop(0, None)
    lacking = [word for word in wanted[1:] if flag_and_value(word) not in meanings]
    for index in list(surplus):
        if (word := _same_value_of_another_flag(words[index], lacking)) is not None:
            yield CandidateEdit(Rank.NEAR_MISS, (Change(target, (index,), surplus.pop(index), word),))
            lacking.remove(word)
    for flag in dict.fromkeys(flag_and_value(word)[0] for word in (*surplus.values(), *lacking)):
        indexes = [index for index in surplus if meanings[index][0] == flag]
        others = [word for word in lacking if flag_and_value(word)[0] == flag]
        partners = pair([words[index] for index in indexes], others)
        for number, index in enumerate(indexes):
            replacement = others[partners[number]] if number in partners else MISSING
            yield from _replacements(Change(target, (index,), words[index], replacement))
        for number, word in enumerate(others):
            if number not in partners.values():
                yield CandidateEdit(Rank.LEFT_OUT, (Change(target, (_place_for(word, words, wanted),), MISSING, word),))


def _replacements(change: Change) -> Iterator[CandidateEdit]:
    """Yield the candidates for one word of a command: that only its key is wrong, and that all of it is."""
    if with_key := _with_key_of(change.old, change.new):
        yield CandidateEdit(Rank.NEAR_MISS, (change._replace(new=with_key),))
    rank = Rank.NEAR_MISS if is_misspelling(change.old, change.new) else Rank.WRONG_VALUE
    yield CandidateEdit(rank if change.new else Rank.SURPLUS, (change,))


def _place_for(word: str, typed: Sequence[str], wanted: Sequence[str]) -> int:
    """Return where a missing word goes: a flag before `--` or a pipe, and a redirection at the end."""
    flag = flag_and_value(word)[0]
    if flag.startswith("-"):
        return next((index for index, other in enumerate(typed) if other in ("--", "|")), len(typed))
    return len(typed) if flag else wanted.index(word)


def _same_value_of_another_flag(word: str, others: Sequence[str]) -> str | None:
    """Return the flag that *word* stands in for, such as `--user=mia` for `--serviceaccount=default:mia`."""
    flag, value = flag_and_value(word)
    flags = [other for other in others if other.startswith("-")] if flag.startswith("-") and value else []
    for other in flags:
        other_flag, other_value = flag_and_value(other)
        is_qualified = value.endswith(f":{other_value}") or other_value.endswith(f":{value}")
        if other_value == value or (is_qualified and other_flag != flag):
            return other
    return None


def _with_key_of(word: str, other: object) -> str:
    """Return an argument KEY=VALUE with the key of another, if its own is misspelled and its value differs."""
    key, _, value = word.partition("=")
    other_key, _, other_value = str(other).partition("=")
    return f"{other_key}={value}" if value != other_value and is_misspelling(key, other_key) else ""


# Files


def file_candidates(case: Case, reference: AnswerState) -> list[CandidateEdit]:
    """Return the edits that together turn the learner's files into those of a reference solution."""
    answer = case.answer
    candidates: list[CandidateEdit] = []
    changes: list[Change] = []
    for path, text in answer.files.items():
        wanted = reference.files.get(path)
        # The reference solution may work with commands where the learner has used the manifest.
        is_unused = answer.is_manifest(path) and path not in reference.changed_files
        if wanted is None or wanted == text or is_unused or answer.given_files[path] is None:
            continue
        if path.endswith(YAML_SUFFIXES) and "{{" not in wanted:
            own, other = ([document.value for document in documents_of(version)] for version in (text, wanted))
            changes += [change for change in compare(Target("documents", path), own, other) if len(change.path) > 1]
        else:
            candidates += _line_candidates(answer, path, wanted)
    return [*field_candidates(case, changes), *candidates]


def _line_candidates(answer: AnswerState, file: str, wanted_text: str) -> Iterator[CandidateEdit]:
    target = Target("lines", file)
    spans = list(_statements(answer.files[file]))
    own = list(_statements(answer.files[file]).values())
    wanted = list(_statements(wanted_text).values())
    given = list(_statements(answer.given_files[file] or "").values())
    partners = _line_partners(wanted, own)

    def replacement(index: int, new: object) -> tuple[Change, ...]:
        first, *rest = spans[index]
        return Change(target, (first,), own[index], new), *(Change(target, (line,), "", MISSING) for line in rest)

    previous = None
    for number, statement in enumerate(wanted):
        insertion = Change(target, (0 if previous is None else spans[previous].stop,), MISSING, statement)
        index = partners.get(number)
        if index is None:
            yield CandidateEdit(Rank.LEFT_OUT if file in answer.changed_files else Rank.UNTOUCHED, (insertion,))
        elif previous is not None and index < previous:
            yield CandidateEdit(Rank.WRONG_VALUE, (*replacement(index, MISSING), insertion))
        else:
            previous = index
            if own[index].split() != statement.split():
                yield CandidateEdit(
                    Rank.UNTOUCHED if own[index] in given else Rank.WRONG_VALUE, replacement(index, statement)
                )
    for index, statement in enumerate(own):
        if index not in partners.values():
            yield CandidateEdit(Rank.UNTOUCHED if statement in given else Rank.SURPLUS, replacement(index, MISSING))


def _statements(text: str) -> dict[range, str]:
    """Return the lines that are not comments by their indexes, with continued lines joined."""
    statements = {}
    start = 0
    lines = text.splitlines()
    for index, line in enumerate(lines):
        if line.endswith("\\"):
            continue
        if line.strip() and not line.lstrip().startswith("#") and len(statements) < MAX_ENTRIES:
            statements[range(start, index + 1)] = "".join(part.removesuffix("\\") for part in lines[start : index + 1])
        start = index + 1
    return statements


def _kinds(statements: Sequence[str]) -> list[tuple[bool, str]]:
    """Return for each statement whether it is in the last stage of a Dockerfile, and its instruction."""
    instructions = [statement.split()[0] if " " in statement.strip() else "" for statement in statements]
    kinds = []
    for index, instruction in enumerate(instructions):
        if instruction == "CMD" and "ENTRYPOINT" not in instructions:
            instruction = "ENTRYPOINT"
        kinds.append(("FROM" not in instructions[index + 1 :], instruction))
    return kinds


def _line_partners(wanted: list[str], own: Sequence[str]) -> dict[int, int]:
    """Pair the statements of two files. The stages in *wanted* get the learner's names, which are as good."""
    stage_names = [re.findall(r"(?im)^FROM .* AS ([\w.-]+)", "\n".join(lines)) for lines in (wanted, own)]
    for name, own_name in zip(*stage_names, strict=False):
        wanted[:] = [re.sub(rf"( AS |--from=){re.escape(name)}\b", rf"\g<1>{own_name}", line) for line in wanted]
    wanted_kinds = _kinds(wanted)
    own_kinds = _kinds(own)
    partners = {}
    for kind in dict.fromkeys(wanted_kinds):
        numbers = [number for number, other in enumerate(wanted_kinds) if other == kind]
        indexes = [index for index, other in enumerate(own_kinds) if other == kind]
        for left, right in pair([wanted[number] for number in numbers], [own[index] for index in indexes]).items():
            partners[numbers[left]] = indexes[right]
    return partners
