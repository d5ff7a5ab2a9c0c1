"""Sentences about an edit: what its diff alone would not tell, and what is missing where no diff is shown."""

from __future__ import annotations

import re
from base64 import b64decode
from collections.abc import Sequence
from functools import partial
from typing import Any

from k8scourse.analysis.reasons.words import enumeration
from k8scourse.course.checking.diagnosis.changes import Change, Guess, field_names, is_misspelling, scalars
from k8scourse.course.checking.diagnosis.command_lines import command_name, flag_and_value, is_wait
from k8scourse.course.checking.diagnosis.object_commands import is_restart
from k8scourse.course.checking.diagnosis.object_differences import NAME, NAMESPACE
from k8scourse.course.checking.diagnosis.snapshot import Case, documents_of
from k8scourse.course.checking.diagnosis.wording import code, metadata_noun, place, section, sentence, setting, title
from k8scourse.course.checking.objects import object_id
from k8scourse.kube.machinery.fieldpath import MISSING, get_path

_MAX_OMISSIONS = 2


def remark_on(case: Case, guess: Guess) -> str:
    """Return the kind of mistake that an edit corrects, or "" if the edit says it all."""
    change = guess.changes[0]
    kind = change.target.kind
    if kind == "before":
        return _about_next_command(case, change.new)
    if kind == "file":
        return f"An earlier version of {code(change.target.key)} has caused this, and its effect remains."
    if kind == "command":
        return _about_command(case, guess)
    if kind == "lines" or not change.path:
        return state_of(case, change) if guess.restores_object else ""
    if len(guess.changes) > 1 and guess.changes[1].new is not MISSING and change.new in (MISSING, guess.changes[1].old):
        return _about_move(case, change, guess.changes[1])
    return _about_value(case, change)


def _about_next_command(case: Case, text: str) -> str:
    if is_wait(text):
        return "More time has to pass."
    name = command_name(text)
    commands = case.answer.commands
    if earlier := next((command for command in commands[:-1] if command.text == text), None):
        state = "failed" if earlier.has_failed else "ran too early, before your later changes"
        return f"Your {code(name)} command {state}."
    return "The running Pods were started before you changed their settings."


def _about_command(case: Case, guess: Guess) -> str:
    change = guess.changes[0]
    if not change.path:
        following = case.answer.command_at(guess.changes[-1].target.key) if len(guess.changes) > 1 else None
        name = code(command_name(change.old))
        return f"You ran {name} after {code(command_name(following.text))}, which was too late." if following else ""
    if change.old is MISSING:
        flag = flag_and_value(change.new)[0]
        return f"Your command has no {code(flag)}." if flag and case.answer.task.policy.shows_edits else ""
    if change.new is MISSING:
        return ""
    flag, old = flag_and_value(change.old)
    wanted, new = flag_and_value(change.new)
    if flag != wanted:
        return f"You wrote {code(flag)} instead of {code(wanted)}." if case.answer.task.policy.shows_edits else ""
    return _about_spelling(case, old.partition("=")[0], new.partition("=")[0]) or _about_spelling(case, old, new)


def _about_value(case: Case, change: Change) -> str:
    version = case.version(change.target)
    if change.path == NAMESPACE:
        return f"The {title(version.value)} is in the namespace {code(change.old)}."
    if change.path == NAME and change.target.kind == "object" and (clash := _name_clash(case, change.target.key)):
        return clash
    old = _readable(version.value, change, change.old)
    new = _readable(version.value, change, change.new)
    if change.target.kind == "object" and new == case.answer.built_image:
        return f"You have built {code(new)}, but the {title(version.value)} uses {code(old)}."
    if old == f"{new}\n":
        return f"The value of {code(change.path[-1])} ends with a newline."
    return _about_spelling(case, old, new)


def _readable(obj: Any, change: Change, value: Any) -> Any:
    is_encoded = get_path(obj, "kind") == "Secret" and change.path[0] == "data" and isinstance(value, str)
    return b64decode(value).decode(errors="replace") if is_encoded else value


def _about_spelling(case: Case, old: Any, new: Any) -> str:
    may_show = case.answer.task.policy.shows_edits or new in case.stated_words
    if not (may_show and is_misspelling(old, new)):
        return ""
    if old.lower() == new.lower():
        return f"Uppercase and lowercase differ: you wrote {code(old)}, and not {code(new)}."
    return f"You wrote {code(old)} instead of {code(new)}."


def _name_clash(case: Case, key: str) -> str:
    written = case.written(key)
    if not written.is_new:
        return f"Your object has the name of the existing {title(written.latest)}, and has replaced it."
    source = written.source
    if source is None:
        return ""
    for document in documents_of(case.answer.files[source.file])[: source.number]:
        if isinstance(document.value, dict) and object_id(document.value) == object_id(source.document.value):
            return f"The file has the {title(written.latest)} twice, and the last one wins."
    return ""


def _about_move(case: Case, surplus: Change, needed: Change) -> str:
    """Describe a value that the learner wrote under another key, or in another place."""
    quoted = setting(surplus.path, get_path(case.version(surplus.target).stated, surplus.path))
    key, wanted = surplus.path[-1], needed.path[-1]
    if surplus.target != needed.target:
        return f"You set {quoted} on the wrong object."
    nouns = metadata_noun(surplus.path), metadata_noun(needed.path)
    if all(nouns) and nouns[0] != nouns[1]:
        return sentence(f"{quoted} has no effect as {'an' if nouns[0] == 'annotation' else 'a'} {nouns[0]}")
    if surplus.path[:-1] == needed.path[:-1] and isinstance(key, str):
        may_show = case.answer.task.policy.shows_edits or (is_misspelling(key, wanted) and wanted in case.stated_words)
        return f"You wrote {code(key)} instead of {code(wanted)}." if may_show else ""
    depth = next((depth for depth, part in enumerate(surplus.path) if (part,) != needed.path[depth : depth + 1]), 0)
    if isinstance(surplus.path[depth], int) or (isinstance(wanted, int) and needed.path[:-1] == surplus.path[:depth]):
        return f"In {section(surplus.path[:depth])}, each hyphen starts a separate entry."
    if key == wanted:
        return sentence(f"{quoted} is {place(surplus.path)}, but belongs {place(needed.path)}")
    return ""


# What is there, and what is not


def omissions(case: Case, guesses: Sequence[Guess]) -> str:
    """Name the objects and fields, or the commands, that the learner has not turned to yet. This gives no values."""
    changes = [guess.changes[0] for guess in guesses]
    edits = [change for change in changes if change.target.kind != "before"]
    if edits:
        # A field that only has to go is seldom what is missing.
        edits = sorted(filter(partial(is_news, case), edits), key=lambda change: change.new is MISSING)
        sentences = dict.fromkeys(filter(None, (state_of(case, change) for change in edits)))
        return " ".join(list(sentences)[:_MAX_OMISSIONS])
    # A command may follow the variables that it needs.
    names = [command_name(change.new.rpartition("; ")[2]) for change in changes if not is_wait(change.new)]
    names = [code(name) for name in dict.fromkeys(names) if name not in ("", "kubectl apply")]
    return f"What remains can be done with {enumeration(names)}." if names else ""


def is_news(case: Case, change: Change) -> bool:
    """Return whether the state at a change is not what the goal's test has observed already."""
    return bool(change.path) or case.expectation.word != "absent" or change.target.key != case.result.source


def state_of(case: Case, change: Change) -> str:
    """Say what an object or a file has at the place of a change, without the value that it needs."""
    kind, key = change.target
    if kind == "lines":
        return _state_of_line(key, change)
    if kind == "command":
        return _state_of_command(change)
    if kind not in ("object", "documents"):
        return ""
    if not change.path:
        return _state_of_object(case, change)
    holder = f"The {title(case.written(key).latest)}" if kind == "object" else code(key)
    if is_restart(change):
        return f"{holder} still runs its earlier Pods."
    version = case.version(change.target)
    stated = get_path(version.stated, change.path)
    if change.old is not MISSING and stated is not MISSING:
        return f"{holder} has {setting(change.path, _readable(version.value, change, stated))}."
    return f"{holder} has no {_missing_field(case, change)}."


def _missing_field(case: Case, change: Change) -> str:
    path = change.path
    if noun := metadata_noun(path):
        return f"{noun} {code(path[-1])}" + (" in its Pod template" if "template" in path else "")
    if isinstance(path[-1], int):
        names = [value for _, value in scalars(change.new) if value in case.stated_words]
        topic = names[0] if names else get_path(change.new, "name")
        return f"entry for {code(topic)} in {section(path)}" if topic else f"suitable entry in {section(path)}"
    is_plain = field_names(path[:-1]) in ((), ("spec",))
    return code(path[-1]) if is_plain else f"{code(path[-1])} {place(path)}"


def _state_of_object(case: Case, change: Change) -> str:
    if change.old is not MISSING:
        is_new = case.written(change.target.key).is_new
        return f"You have created the {title(change.old)}." if is_new else f"The {title(change.old)} still exists."
    if case.written(change.target.key).given:
        return f"You have deleted the {title(change.new)}."
    # The task may use the same name for another object, such as the workload that a policy protects.
    is_kind_required = title(change.new) in case.visible_text or change.new["kind"] in case.goal_words
    if change.new["metadata"]["name"] in case.stated_words and is_kind_required:
        return f"There is no {title(change.new)} yet."
    return f"You have not created the {change.new['kind']} for this yet."


def _state_of_command(change: Change) -> str:
    if not change.path:
        return f"Your {code(command_name(change.old))} command has caused this."
    if change.old is MISSING:
        return ""
    kept = flag_and_value(change.new)[1].split(",") if change.new else []
    parts = flag_and_value(change.old)[1].split(",")
    replaced = [part for part in parts if part.partition("=")[0] in (other.partition("=")[0] for other in kept)]
    return f"Your command has {code(replaced[0] if len(parts) > 1 and len(replaced) == 1 else change.old)}."


def _state_of_line(file: str, change: Change) -> str:
    if change.old is not MISSING:
        words = change.old.split()
        added = [word for word in str(change.new).split() if word not in words]
        is_extended = change.new is not MISSING and set(words) < set(change.new.split())
        option = added[0].partition("=")[0] if is_extended and re.match(r"-|\w+=", added[0]) else ""
        return f"{code(file)} has {code(change.old.strip())}" + (f", without {code(option)}." if option else ".")
    instruction = change.new.split()[0]
    return f"{code(file)} lacks {f'an instruction {code(instruction)}' if instruction.isupper() else 'a line'}."
