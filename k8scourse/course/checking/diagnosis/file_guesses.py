"""Guesses about files: kustomizations, values, Dockerfiles, scripts, and saved output."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from difflib import SequenceMatcher

from k8scourse.course.checking.diagnosis.changes import (
    MAX_ENTRIES,
    Change,
    Guess,
    Rank,
    Target,
    compare,
    pair,
)
from k8scourse.course.checking.diagnosis.field_guesses import Difference, Subject, field_guesses
from k8scourse.course.checking.diagnosis.meanings import command_meaning
from k8scourse.course.checking.diagnosis.snapshot import YAML_SUFFIXES, Case, Snapshot, at_command, code, documents_of
from k8scourse.course.checking.diagnosis.wording import judgment
from k8scourse.course.checking.objects import is_object, object_id
from k8scourse.course.checking.result import Diagnosis
from k8scourse.kube.machinery.fieldpath import MISSING, Path, format_path

_WORD = re.compile(r"""[^\s\[\],"'\\]+""")


def file_guesses(case: Case, reference: Snapshot) -> list[Guess]:
    """Return the guesses whose edits together turn the learner's files into those of a reference solution."""
    answer = case.answer
    guesses: list[Guess] = []
    differences: list[Difference] = []
    for path, text in answer.files.items():
        wanted = reference.files.get(path)
        # The reference solution may work with commands where the learner has used the manifest.
        is_unused = answer.is_manifest(path) and path not in reference.changed_files
        if wanted is None or wanted == text or is_unused or answer.given_files[path] is None:
            continue
        if path.endswith(YAML_SUFFIXES) and "{{" not in wanted:
            differences += _yaml_differences(answer, path, wanted)
        else:
            guesses += _line_guesses(case, path, wanted)
    return [*field_guesses(case, differences), *guesses]


def _yaml_differences(answer: Snapshot, file: str, wanted: str) -> list[Difference]:
    target = Target("documents", file)
    documents = documents_of(answer.files[file])
    values = [document.value for document in documents]
    given = [document.value for document in documents_of(answer.given_files[file])]
    label, command = answer.file_commands[file]

    def locate(cause: str, path: Path) -> Diagnosis:
        document = documents[int(path[0])]
        line = document.positions.nearest(path[1:]).line
        diagnosis = answer.at_line(cause, file, line, command if label == "Preview" else "")
        source = object_id(document.value) if is_object(document.value) else ""
        return replace(diagnosis, source=source, field=format_path(path[1:]))

    subject = Subject(f"The file {code(file)}", values, values, given, list(compare(target, values, given)), locate)
    changes = compare(target, values, [document.value for document in documents_of(wanted)])
    return [(subject, change) for change in changes if len(change.path) > 1]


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


def _line_guesses(case: Case, file: str, wanted_text: str) -> Iterator[Guess]:
    answer = case.answer
    target = Target("lines", file)
    spans = list(_statements(answer.files[file]))
    own = list(_statements(answer.files[file]).values())
    wanted = list(_statements(wanted_text).values())
    given = list(_statements(answer.given_files[file] or "").values())
    partners = _line_partners(wanted, own)

    def replacement(index: int, new: object) -> list[Change]:
        first, *rest = spans[index]
        return [Change(target, (first,), own[index], new), *(Change(target, (line,), "", MISSING) for line in rest)]

    def guess(rank: Rank, changes: Sequence[Change], predicate: str, line: int) -> Guess:
        return Guess(rank, tuple(changes), answer.at_line(f"The file {code(file)} {predicate}", file, line + 1))

    stages = [index for index, statement in enumerate(own) if statement.upper().startswith("FROM ")]
    if len(stages) == 1 and sum(statement.startswith("FROM ") for statement in wanted) > 1:
        rewrite = Change(target, (), MISSING, wanted_text.splitlines())
        predicate = f"has a single stage, so the image has everything from {code(own[stages[0]])} and from the build."
        yield guess(Rank.LEFT_OUT, [rewrite], predicate, spans[stages[0]].start)
        return

    previous = None
    for number, statement in enumerate(wanted):
        position = 0 if previous is None else spans[previous].stop
        index = partners.get(number)
        if index is None:
            instruction = statement.split()[0]
            what = f"a {code(instruction)} instruction" if instruction.isupper() else "a line"
            if "--from=" in statement:
                what += " for files from the earlier stage"
            where = "at its start" if previous is None else f"after {code(own[previous].strip())}"
            if instruction == "CMD" and previous is not None and own[previous].startswith("CMD"):
                what, where = "an `ENTRYPOINT` instruction", "beside its `CMD`"  # `_kinds` took that for one.
            insertion = Change(target, (position,), MISSING, statement)
            rank = Rank.LEFT_OUT if file in answer.changed_files else Rank.UNTOUCHED
            yield guess(rank, [insertion], f"lacks {what} {where}." if own else "is empty.", max(position - 1, 0))
        elif previous is not None and index < previous:
            changes = [*replacement(index, MISSING), Change(target, (position,), MISSING, statement)]
            predicate = f"has {code(own[index])} before {code(own[previous])}, and the order matters for this goal."
            yield guess(Rank.WRONG_VALUE, changes, predicate, spans[index].start)
        else:
            previous = index
            if own[index].split() != statement.split():
                rank = Rank.UNTOUCHED if own[index] in given else Rank.WRONG_VALUE
                predicate = _describe_line(case, own[index].strip(), statement.strip())
                yield guess(rank, replacement(index, statement), predicate, spans[index].start)
    for index, statement in enumerate(own):
        if index not in partners.values():
            rank = Rank.UNTOUCHED if statement in given else Rank.SURPLUS
            predicate = f"has {code(statement.strip())}, which keeps this goal from being met."
            yield guess(rank, replacement(index, MISSING), predicate, spans[index].start)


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


def _describe_line(case: Case, line: str, wanted: str) -> str:
    if line.startswith(("ENTRYPOINT", "CMD")) and '["' in wanted and not re.search(r'\[\s*"', line):
        reason = " Only a list with double quotes is the exec form." if "[" in line else ""
        return f"has {code(line)}. This is the shell form, which starts `/bin/sh -c`.{reason}"
    words = _WORD.findall(line)[:MAX_ENTRIES]
    wanted_words = _WORD.findall(wanted)
    edits = [edit for edit in SequenceMatcher(None, words, wanted_words).get_opcodes() if edit[0] != "equal"]
    if words[:1] != wanted_words[:1] and line.startswith(("ENTRYPOINT", "CMD")):
        difference = "a container's arguments replace `CMD`, but follow `ENTRYPOINT`"
        return f"has {code(line)}, but `{words[0]}` is the wrong instruction here: {difference}."
    if len(edits) != 1:
        return f"has {code(line)}, which is not what this goal needs."
    _, start, end, wanted_start, wanted_end = edits[0]
    written = " ".join(words[start:end])
    needed = " ".join(wanted_words[wanted_start:wanted_end])
    if not written:
        is_option = re.match(r"-|\w+=", needed) or needed in case.stated_words
        return f"has {code(line)}, which lacks {code(re.split('[= ]', needed)[0]) if is_option else 'an argument'}."
    where = f" in its {code(words[0])} instruction" if words[0].isupper() else ""
    ending = judgment(case, (), written, needed) if needed else ", which does not belong there."
    return f"has {code(written)}{where}{ending}"


def saved_output(case: Case) -> Diagnosis | None:
    """Describe a file that the goal reads, and in which the learner was to save something."""
    answer = case.answer
    for name in case.output_files:
        writes = [command for command in answer.commands if re.search(rf"[^>]> *{re.escape(name)}$", command.text)]
        if name not in answer.files:
            if writes and any(command.text.startswith("cd ") for command in answer.commands):
                folder = answer.cluster.workspace.absolute(name).removesuffix(name)
                return at_command(f"The file {code(name)} must be in {code(folder)}, but you ran `cd`.", writes[-1])
            return Diagnosis(f"The file {code(name)} does not exist yet.", case.goal.feedback)
        if case.reference and case.reference.files.get(name) == answer.files[name]:
            continue
        cause = f"The file {code(name)} {_describe_content(case, name)}"
        if len(writes) > 1:
            cause += " Each `>` replaces what the file had before."
        command = answer.command_at(answer.saved_at.get(name))
        diagnosis = at_command(cause, command) if command else answer.at_line(cause, name, 1)
        advice = "" if f"cat {name}" in case.goal.feedback else case.goal.feedback
        return replace(diagnosis, effect=command_meaning(diagnosis.quoted) or advice)
    return None


def _describe_content(case: Case, name: str) -> str:
    text = case.answer.files[name].strip()
    if not text:
        return "is empty."
    words = set(text.split())
    wanted = set(case.reference.files.get(name, "").split()) if case.reference else set()
    if words < wanted:
        return f"contains only {code(text)}, which is a part of what this goal asks for."
    if wanted and wanted < words:
        return f"contains more than this goal asks for: {code(text)}."
    for obj in case.stored.values():
        if obj["metadata"]["name"] == text and obj["kind"] not in ("Lease", "CSINode", "Endpoints"):
            is_right_kind = any(
                other["kind"] == obj["kind"] and other["metadata"]["name"] in wanted for other in case.stored.values()
            )
            what = f"the wrong {obj['kind']}" if is_right_kind else f"a {obj['kind']}, and not what this goal asks for"
            return f"contains {code(text)}, which is the name of {what}."
    return f"contains {code(text)}, which is not what this goal asks for."
