"""Finds work that never reached the cluster: a rejected file, a failed command, or a file that was not applied."""

import posixpath
import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from http import HTTPStatus
from itertools import takewhile
from typing import NamedTuple

from k8scourse.analysis.manifests.dry_run import refusal_of
from k8scourse.analysis.manifests.errors import first_sentence, is_about_immutable_field, validation_errors
from k8scourse.analysis.manifests.schema_errors import field_error
from k8scourse.analysis.manifests.syntax_errors import hidden_mistake, syntax_remedy
from k8scourse.analysis.reasons.links import describe, open_findings
from k8scourse.checking.diagnosis.case import YAML_SUFFIXES, Case, SourceDocument, find_source
from k8scourse.checking.diagnosis.changes import MAX_ENTRIES, is_misspelling
from k8scourse.checking.diagnosis.command_lines import (
    FIELD_EDITORS,
    arguments,
    command_name,
    count_commands,
    flag_and_value,
    only_reads,
    split_words,
)
from k8scourse.checking.diagnosis.trials import Fix, Trial, Trials
from k8scourse.checking.diagnosis.wording import (
    at_command,
    at_field,
    at_line,
    code,
    section,
    sentence,
    shorten,
    title,
)
from k8scourse.checking.objects import documents_of, is_object, manifest_objects, object_id, stored_objects
from k8scourse.checking.result import Diagnosis
from k8scourse.checking.task_session import CommandRecord
from k8scourse.errors import K8sCourseError
from k8scourse.kube.kubectl.output import Output
from k8scourse.kube.machinery.error_locations import invalid_fields
from k8scourse.kube.machinery.fieldpath import MISSING, FieldPathError, get_path, set_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import subject_of
from k8scourse.kube.machinery.yaml import ManifestError, read_documents
from k8scourse.session.session import FileUse

_MAX_ERROR_LENGTH = 350
_NOISE = re.compile(
    "|".join(
        (
            r"^.*unable to start container process: ",
            r"failed to compute cache key: .*? ref \w+: ",
            r"\s+at \S+:\d+:\d+$",
            r" \((e\.g\. .*)?regex used.*",
            r", requested: .*, limited: .*",
            r"^unable to drain node .*? due to error: \[?|\]?, continuing command.*",
            r"(?<=\)): [\w.-]+/[\w.-]+(, [\w.-]+/[\w.-]+)*",  # The Pods that a drain refuses to delete.
        )
    )
)
"""What surrounds the clause that matters in the errors of Kubernetes and Docker. The terminal shows all of it."""
_ATTACHING_FLAG = re.compile(r"-[qt]*i[qt]*|--stdin|--attach")
"""With this, `kubectl run` fails if the program in its Pod does."""
_SCHEMA_ERRORS = (None, HTTPStatus.BAD_REQUEST, HTTPStatus.UNPROCESSABLE_ENTITY, HTTPStatus.INTERNAL_SERVER_ERROR)


class Obstacle(NamedTuple):
    """Something that did not reach the cluster.

    Attributes:
        diagnosis: What went wrong, and how to get past it.
        is_latest: Whether the learner has not tried another way since.
        command: The command that met it.
        refusal: The error without any advice, if the refused command may have been the wrong idea.
    """

    diagnosis: Diagnosis
    is_latest: bool
    command: CommandRecord | None = None
    refusal: str = ""

    @property
    def is_explained(self) -> bool:
        """Whether the schema of a manifest has told what is wrong with it, so that no search is needed."""
        return bool(self.diagnosis.steps)


def obstacles(case: Case, trials: Trials) -> Iterator[Obstacle]:
    """Yield the rejected files, the failed commands, and the files that were not applied, in this order."""
    answer = case.answer
    # A failed command may belong to any problem of an exam, and is how a learner reproduces an incident's symptom.
    if answer.task.policy.has_independent_goals or answer.task.policy.is_from_pool:
        return
    if answer.is_editing:
        cause = "An edit that you began in the terminal is still open. It counts after **Save and continue**."
        yield Obstacle(Diagnosis(cause), is_latest=True)
    unapplied = []
    for path in list(answer.files)[:MAX_ENTRIES]:
        use = answer.last_use(path)
        is_changed = path in answer.changed_files
        is_yaml = is_changed and path.endswith(YAML_SUFFIXES) and documents_of(answer.files[path])
        if is_yaml and (mistake := hidden_mistake(answer.files[path])):
            yield Obstacle(at_line(answer, path, mistake[0], f"In {code(path)}, {mistake[1]}."), is_latest=True)
        if answer.task.project:
            if is_changed and (diagnosis := _undeployable(case, path)):
                yield Obstacle(diagnosis, is_latest=True)
        elif use is None or use.used_files[path] != answer.files[path]:
            unapplied += [path] if is_changed else []
        elif obstacle := _rejected(case, trials, path, use):
            yield obstacle
    if not answer.task.project:
        yield from _failed_commands(case, trials)
    for path in unapplied:
        if diagnosis := _misnamed(case, path) or _unapplied(case, trials, path):
            yield Obstacle(diagnosis, not _is_written_later(case, path, answer.saved_at.get(path, 0)))


def _is_written_later(case: Case, path: str, step: int) -> bool:
    """Return whether a later command has created or changed an object that a file describes."""
    later = [edit.written for edit in case.answer.edits if edit.written and edit.writes[-1].step >= step]
    return any(find_source({path: case.answer.files[path]}, obj) for obj in later)


# Files


def _rejected(case: Case, trials: Trials, path: str, use: CommandRecord) -> Obstacle | None:
    if not use.has_failed or _is_written_later(case, path, use.end) or command_name(use.text) == "kubectl patch":
        return None
    diagnosis = _rejection(case, path, use.result)
    if diagnosis is None:
        return None
    if case.answer.is_manifest(path):
        diagnosis = _with_way(case, trials, path, diagnosis, is_refused=trials.repeat(use).has_failed)
    # An error in one of the file's lines comes before anything else, whatever the idea behind the file.
    is_invalid = diagnosis.line is not None and not use.needs_replace
    error = _error_text(use.result, with_advice=False)
    refusal = "" if diagnosis.remedy or is_invalid else f"Applying {code(path)} failed: {error}"
    # If the task's own file is rejected, the cause may be in an object that the learner wrote.
    is_latest = path in case.answer.changed_files or not case.objects or bool(diagnosis.remedy)
    return Obstacle(diagnosis, is_latest, use, refusal)


def _with_way(case: Case, trials: Trials, path: str, diagnosis: Diagnosis, *, is_refused: bool = False) -> Diagnosis:
    """Add the way in which a file, as it is, meets the goal, or else the first that changes the goal's result.

    If the learner's own command still *is_refused*, even a mere Apply has to help, because it may do something else.
    """
    fallback = None
    present = Fix(case, (), Trial(case.answer.session))
    for trial in _ways(case, trials, path):
        with suppress(K8sCourseError):
            fix = Fix(case, (), trial)
            if fix.broken_rules - present.broken_rules or not fix.keeps_goals:
                continue
            advised = replace(diagnosis, remedy=tuple(trial.steps))
            # A mere Apply loses nothing, and the next check explains what remains.
            if not (is_refused or trial.undone or trial.has_deleted) or fix.result.verdict == "passed":
                return advised
            if fix.result.found != case.result.found or _ends_a_reason(case, fix):
                fallback = fallback or advised
    return fallback or diagnosis


def _ends_a_reason(case: Case, fix: Fix) -> bool:
    """Return whether a trial ends a reason for the failure. Undo also ends those of whatever else it takes back."""
    remaining = {finding.identity for finding in fix.run.findings}
    return fix.trial.undone is None and any(finding.identity not in remaining for finding in case.findings)


def _ways(case: Case, trials: Trials, path: str) -> Iterator[Trial]:
    """Yield the trials in which the server accepts a file: at once, without its earlier objects, and after Undo."""
    answer = case.answer
    text = answer.files[path]
    commands = []
    leftovers = []
    for edit in answer.edits:
        writers = list(filter(None, (answer.command_at(write.step) for write in edit.writes)))
        if edit.current and find_source({path: text}, edit.current):
            commands += writers
        elif edit.remaining and edit.is_created and writers and path in writers[0].used_files:
            leftovers.append(edit.remaining)  # The file described it under an earlier name.
    ways: list[tuple[CommandRecord | None, list[Object]]] = [(None, [])]
    ways += [(None, leftovers)] if leftovers else []
    ways += [(min(commands, key=lambda command: command.start), [])] if commands else []
    for undone, deleted in ways:
        with suppress(K8sCourseError):
            trial = trials.replay(undone) if undone else trials.fork()
            trial.write(path, text)
            for obj in deleted:
                trial.put(object_id(obj), MISSING)
            trial.use(path, answer.file_commands[path][1])
            yield trial


def _undeployable(case: Case, path: str) -> Diagnosis | None:
    """Describe why a file of a project cannot be applied to a new cluster, or cannot be built."""
    answer = case.answer
    if path.endswith("Dockerfile"):
        result = case.cluster.fork().shell(answer.file_commands[path][1])
    elif answer.is_manifest(path) and answer.files[path].strip():
        deployed = [written for written in case.objects.values() if written.source and written.source.file == path]
        if deployed and len(deployed) == len(documents_of(answer.files[path])):
            return None
        result = case.cluster.fork().kubectl("apply --dry-run=server -f -", answer.files[path])
    else:
        return None
    return None if result.ok else _rejection(case, path, result)


def _rejection(case: Case, path: str, result: Output) -> Diagnosis | None:
    """Describe the error of a command, if it is about the file *path*."""
    answer = case.answer
    if diagnosis := _unreadable(case, path):
        return diagnosis
    return _rejected_manifest(case, path, result) if answer.is_manifest(path) else _rejected_line(case, path, result)


def _rejected_line(case: Case, path: str, result: Output) -> Diagnosis | None:
    """Describe the error of a build, a chart or an overlay, if it names a line of the file."""
    if path.endswith("Dockerfile") and (place := re.search(r"Dockerfile:(\d+)", result.stderr)):
        return at_line(case.answer, path, int(place[1]), f"The build failed: {_error_text(result)}")
    if place := re.search(rf"\s+at \S*{re.escape(path)}:(\d+)", result.stderr):
        reason = _error_text(replace(result, stderr=result.stderr[: place.start()]))
        return at_line(case.answer, path, int(place[1]), f"{code(path)} was rejected: {reason}")
    return None


def _rejected_manifest(case: Case, path: str, result: Output) -> Diagnosis | None:
    """Describe why a document of a file was not accepted, if there is such a document."""
    answer = case.answer
    accepted = [written.document.value for written in result.written]
    sources = [SourceDocument(path, *entry) for entry in enumerate(documents_of(answer.files[path]))]
    sources = [source for source in sources if source.document.value not in accepted]
    if not sources:
        return None
    status = result.status or {}
    lead = f"The server rejected {code(path)}:" if status or result.failures else f"Applying {code(path)} failed:"
    if not any(isinstance(source.document.value, dict) for source in sources):
        return at_line(answer, path, 1, f"{code(path)} is not a manifest, because it has no fields such as `kind`.")
    for source in sources if status.get("code") in _SCHEMA_ERRORS else ():
        if error := field_error(case.cluster, source.document.value):
            kind = str(get_path(source.document.value, "kind")).lower()
            block = ".".join((kind, *error.section))
            steps = (f"`kubectl explain {block}` lists the fields that exist there.",) if error.section else ()
            return replace(at_field(answer, source, error.path, sentence(f"{lead} {error.text}")), steps=steps)
    details = status.get("details") or {}
    source = max(sources, key=lambda source: _resemblance(source.document.value, details))
    errors = validation_errors(status, source.document.value)
    if is_about_immutable_field(status):
        errors = [refusal_of(case.cluster.fork(), source.document, status)]
    texts = list(dict.fromkeys(error.text for error in errors))[:2] or [_error_text(result)]
    return at_field(answer, source, errors[0].path if errors else (), sentence(f"{lead} {'. Also, '.join(texts)}"))


def _resemblance(obj: object, details: dict[str, str]) -> tuple[bool, bool]:
    return get_path(obj, "metadata.name") == details.get("name"), get_path(obj, "kind") == details.get("kind")


def _unreadable(case: Case, path: str) -> Diagnosis | None:
    text = case.answer.files[path]
    if not path.endswith(YAML_SUFFIXES) or "{{" in text:
        return None
    try:
        read_documents(text)
    except ManifestError as error:
        line, remedy = syntax_remedy(text, error, case.cluster)
        return at_line(case.answer, path, line, sentence(f"{code(path)} is not valid YAML: {remedy or error.message}"))
    return None


def _misnamed(case: Case, path: str) -> Diagnosis | None:
    """Describe a new file that has almost the name of one that the task provides or asks for."""
    answer = case.answer
    if answer.given_files[path] is not None or path in case.stated_words:
        return None
    for name in (*case.output_files, *answer.files):
        is_same_stem = posixpath.basename(path).partition(".")[0] == name.partition(".")[0]
        is_similar = is_misspelling(path, name) or (is_same_stem and name in case.output_files)
        if is_similar and name not in answer.changed_files:
            return Diagnosis(f"You saved a file as {code(path)}, but its name must be {code(name)}.")
    return None


def _unapplied(case: Case, trials: Trials, path: str) -> Diagnosis | None:
    answer = case.answer
    use = answer.file_commands[path][0]
    is_needed = any(reference.last_use(path) for reference in case.references())
    is_read_by_goal = path in case.goal_words or not case.runner.work.checkpoint.part_groups
    writer = answer.command_at(answer.saved_at.get(path))
    is_export = writer is not None and command_name(writer.text) in ("kubectl get", *FIELD_EDITORS)
    is_left_alone = (is_read_by_goal or is_export) and not (is_needed and use is not FileUse.RUN)
    if is_left_alone or not answer.files[path].strip():
        return None
    if diagnosis := _unreadable(case, path):
        return diagnosis
    if use is FileUse.BUILD or path.endswith(".dockerignore"):
        return Diagnosis(f"You changed {code(path)}, but have not built the image since.", file=path)
    diagnosis = Diagnosis(f"Your changes to {code(path)} have not been applied, so they are not in the cluster yet.")
    if use is not FileUse.APPLY:
        return replace(diagnosis, file=path) if is_needed or answer.last_use(path) else None
    if not manifest_objects(answer.files[path]) or answer.cluster.fork().kubectl("diff -f -", answer.files[path]).ok:
        return None
    return _with_way(case, trials, path, replace(diagnosis, file=path))


# Commands


def _failed_commands(case: Case, trials: Trials) -> Iterator[Obstacle]:
    """Yield the commands that were meant to meet this goal and changed nothing, unless they would succeed by now."""
    commands = [command for command in case.answer.commands[-MAX_ENTRIES:] if not only_reads(command.text)]
    for index, command in enumerate(commands):
        later = commands[index + 1 :]
        if _is_given_up(case, command, later) or not _is_about_the_task(case, command):
            continue
        if not command.has_failed:
            if cause := _ignored_part(case, command, is_last=not later):
                yield Obstacle(at_command(command, cause), is_latest=False, command=command, refusal=cause)
        elif cause := _waiting_deletion(case, command):
            yield Obstacle(at_command(command, cause), is_latest=not later, command=command)
        elif (repeated := trials.repeat(command) if later else command).has_failed:
            is_last_try = all(other.has_failed or other.used_files for other in later) and not command.used_files
            is_latest = (is_last_try or not case.objects) and not _is_experiment(case, command)
            diagnosis = at_command(command, _command_error(case, repeated, _error_text(repeated.result)))
            refusal = _command_error(case, repeated, _error_text(repeated.result, with_advice=False))
            yield Obstacle(diagnosis, is_latest, command, refusal)


def _waiting_deletion(case: Case, command: CommandRecord) -> str:
    """Say what keeps an object that a command has deleted. kubectl gave up waiting, but the request has succeeded."""
    cluster = case.answer.cluster
    for edit in case.answer.edits:
        obj = edit.current
        is_written = any(write.step == command.start for write in edit.writes)
        if obj and is_written and "deletionTimestamp" in obj["metadata"]:
            reasons = describe(open_findings(cluster, subject_of(obj))[:1])
            return f"The deletion was accepted, but is not finished. {reasons or f'The {title(obj)} still exists.'}"
    return ""


def _is_given_up(case: Case, command: CommandRecord, later: Sequence[CommandRecord]) -> bool:
    """Return whether the learner has tried again since a command, or has gone another way."""
    answer = case.answer
    for path, text in command.used_files.items():
        is_outdated = answer.files.get(path) != text or answer.last_use(path) is not command
        if is_outdated or _is_written_later(case, path, command.end):
            return True
    # It is usual to delete an object before applying it, whether it exists or not.
    is_cleanup = command_name(command.text) == "kubectl delete" and any(other.used_files for other in later)
    is_retried = answer.is_superseded(command) or any(_is_retry(other, command) for other in later)
    return is_cleanup or is_retried or _has_made_room(case, command)


def _is_experiment(case: Case, command: CommandRecord) -> bool:
    """Return whether a command tries the learner's work, as another user, from a Pod, or in the words of the task."""
    own_words = takewhile(lambda word: word != "--", split_words(command.text))  # The rest is for the Pod's program.
    flags = {flag_and_value(word)[0] for word in own_words}
    is_attached = command_name(command.text) == "kubectl run" and any(map(_ATTACHING_FLAG.fullmatch, flags))
    return "--as" in flags or is_attached or command.text in (*case.stated_words, *case.runner.instance.opening)


def _is_about_the_task(case: Case, command: CommandRecord) -> bool:
    """Return whether a command names what the goal or the solution does. Without a solution, any command may."""
    if _is_experiment(case, command):
        return set(arguments(command.text)[1:]) <= set(case.goal_words)
    if case.reference is None or command.used_files or command.result.is_unknown_command:
        return True
    names = [key.rpartition("/")[2] for key in case.reference.objects]
    names += [command_name(other.text) for other in case.reference.commands]
    kinds = [written.latest["kind"].lower() for written in case.reference.objects.values()]
    return mentions(command, [*names, *kinds, *case.stated_words, *case.output_files])


def mentions(command: CommandRecord, names: Sequence[str]) -> bool:
    """Return whether the name of a command, or one of its words, is among *names*, even if it is misspelled."""
    words = [command_name(command.text), *re.findall(r"[\w.-]+", command.text)[1:MAX_ENTRIES]]
    return any(word == name or is_misspelling(word, name) for word in words for name in names)


def _ignored_part(case: Case, command: CommandRecord, *, is_last: bool) -> str:
    """Describe a command that succeeded although kubectl or the API server ignored a part, or nothing matched."""
    name = command_name(command.text)
    if "--dry-run" in command.text:
        is_meant = is_last and not re.search("[>|]", command.text)
        return "Your command has `--dry-run`, so it changed nothing." if is_meant else ""
    obj = command.result.object
    for warning in command.result.warnings:
        for field in invalid_fields(obj, warning) if is_object(obj) else ():
            with suppress(FieldPathError):
                if error := field_error(case.cluster, set_path(obj, field.path, {})):
                    return sentence(f"The server ignored a part of your {code(name)} command: {error.text}")
    writes = [write for edit in case.answer.edits for write in edit.writes]
    # The command may also repeat an earlier one.
    has_written = any(write.step == command.start or (write.step >= 0 and write.new == obj) for write in writes)
    is_editor = name in (*FIELD_EDITORS, "kubectl delete") and name != "kubectl edit"
    return f"Your {code(name)} command changed nothing." if is_editor and not has_written else ""


def _has_made_room(case: Case, command: CommandRecord) -> bool:
    """Return whether a command failed because an object existed, which the learner has changed or deleted since."""
    status = command.result.status or {}
    name = get_path(status, "details.name") if status.get("reason") == "AlreadyExists" else None
    writes = [write for edit in case.answer.edits for write in edit.writes if write.step >= command.end]
    return any(get_path(write.old, "metadata.name") == name for write in writes)


def _is_retry(later: CommandRecord, command: CommandRecord) -> bool:
    words = set(split_words(command.text))
    later_words = set(split_words(later.text))
    name = command_name(command.text)
    if command_name(later.text) != name:
        return is_misspelling(name, command_name(later.text)) or command.result.is_unknown_command
    is_similar = len(words - later_words) <= 1 or len(words & later_words) >= 0.7 * len(words)
    return is_similar or words.issuperset(arguments(later.text))


def _command_error(case: Case, command: CommandRecord, error: str) -> str:
    subject = f"Your {code(command_name(command.text) or command.text)} command"
    if count_commands(command.text) > 1:
        subject = "One of the commands in your line"
    cause = f"{subject} failed: {error}"
    status = command.result.status or {}
    details = status.get("details") or {}
    for obj in case.stored.values() if status.get("reason") == "NotFound" else ():
        name, namespace = obj["metadata"]["name"], obj["metadata"].get("namespace")
        resource = case.cluster.view.registry.kind(obj["apiVersion"], obj["kind"]).group_resource
        if resource.partition(".")[0] != details.get("kind"):
            continue
        if name == details.get("name") and namespace and object_id(obj) not in case.objects:
            is_known = namespace in case.stated_words or not case.hides_faults
            return f"{cause} There is one in {f'the namespace {code(namespace)}' if is_known else 'another namespace'}."
        if is_misspelling(details.get("name"), name):
            return f"{cause} Did you mean {code(name)}?"
    return f"{cause} {_entry_added_by_patch(case, command)}".rstrip()


def _entry_added_by_patch(case: Case, command: CommandRecord) -> str:
    """Say that a patch would lengthen the list in which the server found an error, which may only follow from that."""
    errors = validation_errors(command.result.status or {})
    if not errors or command_name(command.text) != "kubectl patch":
        return ""
    printed = manifest_objects(case.answer.cluster.fork().shell(f"{command.text} --dry-run=client -o yaml").stdout)
    if not printed:
        return ""
    patched = printed[0]
    present = stored_objects(case.answer.cluster).get(object_id(patched))
    for length in range(len(errors[0].path)):
        path = errors[0].path[:length]
        before = get_path(present, path)
        after = get_path(patched, path)
        if isinstance(before, list) and isinstance(after, list) and len(after) > len(before):
            return f"Your patch would add an entry to {section(path)}, instead of changing one that is there."
    return ""


def _error_text(result: Output, *, with_advice: bool = True) -> str:
    """Return the decisive part of a command's error as a sentence."""
    status = result.status or {}
    if errors := validation_errors(status):
        text = errors[0].text if with_advice else errors[0].bare or errors[0].text
    elif status.get("message") and status["message"] in result.stderr:
        text = status["message"]
    else:
        lines = [line for line in result.stderr.splitlines() if not line.startswith(("Warning", "{", "See '"))]
        start = next((index for index, line in enumerate(lines) if re.match("(?i)error", line)), 0)
        text = re.sub(r"(?i)^error: ", "", " ".join(lines[start : start + 3]))
    text = shorten(_NOISE.sub("", text), _MAX_ERROR_LENGTH).rstrip(".") + "."
    return text if with_advice or errors else first_sentence(text)
