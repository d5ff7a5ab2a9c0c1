"""Finds work that never reached the cluster: a rejected file, a file that was not applied, or a failed command."""

from __future__ import annotations

import posixpath
import re
import shlex
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
from typing import NamedTuple

from k8scourse.analysis.manifests.errors import field_error, repeated_key, syntax_remedy, validation_errors
from k8scourse.course.checking.diagnosis.changes import MAX_ENTRIES, Target, compare, is_misspelling
from k8scourse.course.checking.diagnosis.command_lines import (
    FIELD_EDITORS,
    command_name,
    flag_and_value,
    only_reads,
    split_words,
)
from k8scourse.course.checking.diagnosis.meanings import command_meaning
from k8scourse.course.checking.diagnosis.snapshot import (
    YAML_SUFFIXES,
    Case,
    at_command,
    code,
    documents_of,
    find_source,
    inspect_command,
    shorten,
)
from k8scourse.course.checking.diagnosis.wording import section, sentence, title
from k8scourse.course.checking.objects import is_object, manifest_objects, object_id
from k8scourse.course.checking.result import Diagnosis
from k8scourse.course.checking.task_session import CommandRecord
from k8scourse.kube.kubectl.output import Output
from k8scourse.kube.machinery.error_locations import invalid_fields
from k8scourse.kube.machinery.fieldpath import MISSING, FieldPathError, Path, format_path, get_path, set_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.yaml import Document, ManifestError, dump_yaml, read_documents

_MAX_ERROR_LENGTH = 350
_NOISE = re.compile(r"^.*unable to start container process: |failed to compute cache key: .*? ref \w+: ")


class Obstacle(NamedTuple):
    """Something that did not reach the cluster. If `is_latest`, the learner has not tried another way since."""

    diagnosis: Diagnosis
    is_latest: bool
    command: CommandRecord | None = None


def obstacles(case: Case) -> Iterator[Obstacle]:
    """Yield the rejected files, the failed commands, and the files that were not applied, in this order."""
    answer = case.answer
    if answer.is_editing:
        cause = "An edit that you began in the terminal is still open. It counts after **Save and continue**."
        yield Obstacle(Diagnosis(cause), is_latest=True)
    if misnamed := _misnamed_file(case):
        yield Obstacle(misnamed, is_latest=False)
    unapplied = []
    for path in list(answer.files)[:MAX_ENTRIES]:
        use = answer.last_use(path)
        is_changed = path in answer.changed_files
        is_yaml = is_changed and path.endswith(YAML_SUFFIXES) and documents_of(answer.files[path])
        if is_yaml and (repeated := repeated_key(answer.files[path])):
            line, text = repeated
            yield Obstacle(answer.at_line(f"In {code(path)}, {text}.", path, line), is_latest=True)
        if answer.task.project:
            if is_changed and (diagnosis := _undeployable(case, path)):
                yield Obstacle(diagnosis, is_latest=True)
        elif use is not None and use.used_files[path] == answer.files[path]:
            if use.has_failed and _is_accepted_now(case, path, use):
                cause = f"The server rejected {code(path)} earlier, but would accept it now. Select **Apply**."
                yield Obstacle(Diagnosis(cause, file=path), is_latest=True)
            elif use.has_failed and (diagnosis := _rejection(case, path, use.result, needs_replace=use.needs_replace)):
                # If the task's own file is rejected, the cause may be in an object that the learner wrote.
                is_suspect = is_changed or not case.objects
                yield Obstacle(diagnosis, is_suspect and not _is_written_later(case, path, use.end))
        elif is_changed:
            unapplied.append(path)
    if not answer.task.project:
        yield from _failed_commands(case)
    for path in unapplied:
        if diagnosis := _unapplied(case, path):
            yield Obstacle(diagnosis, not _is_written_later(case, path, answer.saved_at.get(path, 0)))


def _is_accepted_now(case: Case, path: str, use: CommandRecord) -> bool:
    """Return whether a later write has removed the reason for which applying a file failed."""
    if case.answer.file_commands[path] != ("Apply", use.text) or _is_written_later(case, path, use.end):
        return False
    if all(edit.writes[-1].step < use.end for edit in case.answer.edits):
        return False
    return case.answer.cluster.fork().kubectl("apply -f -", case.answer.files[path]).ok


def _is_written_later(case: Case, path: str, step: int) -> bool:
    """Return whether a later command has created or changed an object that a file describes."""
    for edit in case.answer.edits:
        is_later = edit.writes[-1].step >= step
        if is_later and edit.written and find_source({path: case.answer.files[path]}, edit.written):
            return True
    return False


# Files


def _misnamed_file(case: Case) -> Diagnosis | None:
    """Describe a new file that has almost the name of one that the task provides or asks for."""
    answer = case.answer
    for path in answer.changed_files[:MAX_ENTRIES]:
        is_applied = answer.is_manifest(path) and answer.last_use(path)
        if answer.given_files[path] is not None or is_applied or path in case.stated_words:
            continue
        for name in (*case.output_files, *answer.files):
            is_same_stem = posixpath.basename(path).partition(".")[0] == name.partition(".")[0]
            is_similar = is_misspelling(path, name) or (is_same_stem and name in case.output_files)
            if is_similar and name not in answer.changed_files:
                return Diagnosis(
                    f"You saved a file as {code(path)}, but its name must be {code(name)}.", command="ls -A"
                )
    return None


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


def _rejection(case: Case, path: str, result: Output, *, needs_replace: bool = False) -> Diagnosis | None:
    """Describe the error of a command, if it is about the file *path*."""
    answer = case.answer
    if path.endswith("Dockerfile") and (place := re.search(r"Dockerfile:(\d+)", result.stderr)):
        return answer.at_line(f"The build failed: {_error_text(result)}", path, int(place[1]))
    if diagnosis := _unreadable(case, path):
        return diagnosis
    if not answer.is_manifest(path) and (place := re.search(rf"\s+at \S*{re.escape(path)}:(\d+)", result.stderr)):
        if path.endswith("kustomization.yaml") and re.search("kind not set|no matches for kind", result.stderr):
            return Diagnosis("`kubectl apply -f` reads a kustomization as a manifest. Apply its folder with `-k`.")
        reason = _error_text(replace(result, stderr=result.stderr[: place.start()]))
        if "cannot unmarshal number" in reason:
            reason += " YAML reads the value as a number: put it in quotation marks."
        return answer.at_line(f"{code(path)} was rejected: {reason}", path, int(place[1]))
    if not answer.is_manifest(path) or not (result.failures or result.status):
        return None
    accepted = [written.document.value for written in result.written]
    documents = [document for document in documents_of(answer.files[path]) if document.value not in accepted]
    if "timed out waiting" in result.stderr and (diagnosis := _unfinished_deletion(case, path)):
        return diagnosis
    use = answer.last_use(path)
    is_partial = documents and all(
        isinstance(one.value, dict) and one.value.keys() <= {"metadata", "spec", "data"} for one in documents
    )
    if is_partial and use and command_name(use.text) == "kubectl patch":
        return None
    if is_partial:
        cause = f"{code(path)} has no `apiVersion` and `kind` at the top level, so it cannot be applied."
        return Diagnosis(cause, "If it is meant as a patch, it needs `kubectl patch` with `--patch-file`.")
    if not any(is_object(document.value) or "apiVersion" in str(document.value) for document in documents):
        return None  # A patch, for example.
    for document in documents:
        if error := field_error(case.cluster, document.value):
            kind = str(get_path(document.value, "kind")).lower()
            command = f"kubectl explain {'.'.join((kind, *error.section))}" if error.section else ""
            return _at_field(
                case, f"The server rejected {code(path)}: {error.text}", path, document, error.path, command
            )
    if len(result.failures) > 1:
        # The status is that of the last error, which may be about the object of another goal.
        for document in documents:
            if is_object(document.value) and object_id(document.value) == case.result.source:
                own = case.cluster.fork().kubectl("apply --dry-run=server -f -", dump_yaml(document.value))
                result = result if own.ok else own
    details = (result.status or {}).get("details") or {}
    named = [document for document in documents if get_path(document.value, "metadata.name") == details.get("name")]
    document = min(named or documents, key=lambda document: get_path(document.value, "kind") != details.get("kind"))
    errors = validation_errors(result.status or {}, document.value)
    field = errors[0].path if errors else ()
    reason = errors[0].text if errors else _error_text(result)
    server_message = details["causes"][0]["message"] if errors else result.stderr
    # An invalid value would be rejected in a new object too.
    if needs_replace and re.search("immutable|Forbidden|can ?not|may not", server_message):
        field, reason = _immutable_field(case, path, document, field)
    elif "is already managed by the ScaledObject" in server_message:
        reason += " A new name in a file makes a second object, so delete the first one"
    elif (result.status or {}).get("reason") == "AlreadyExists":
        reason += " `kubectl create` does not change an existing object, but `kubectl apply` does"
    command = f"kubectl apply --dry-run=server -f {shlex.quote(path)}"
    return _at_field(case, f"The server rejected {code(path)}: {reason}", path, document, field, command)


def _unreadable(case: Case, path: str) -> Diagnosis | None:
    text = case.answer.files[path]
    if not path.endswith(YAML_SUFFIXES) or "{{" in text:
        return None
    try:
        read_documents(text)
    except ManifestError as error:
        line, remedy = syntax_remedy(text, error, case.cluster)
        return case.answer.at_line(sentence(f"{code(path)} is not valid YAML: {remedy or error.message}"), path, line)
    return None


def _unfinished_deletion(case: Case, path: str) -> Diagnosis | None:
    """Describe an object of a file that `kubectl replace --force` has deleted, but that a finalizer keeps."""
    for obj in case.stored.values():
        metadata = obj["metadata"]
        is_kept = metadata.get("deletionTimestamp") and metadata.get("finalizers")
        if is_kept and find_source({path: case.answer.files[path]}, obj):
            cause = f"The {title(obj)} was not replaced: the finalizer {code(metadata['finalizers'][0])} keeps it."
            return Diagnosis(f"{cause} Select **Undo**.", command=inspect_command(obj, "describe"))
    return None


def _immutable_field(case: Case, path: str, document: Document, within: Path) -> tuple[Path, str]:
    """Return the field to point at and the way out, if a manifest changes something immutable in a section."""
    existing = next((obj for obj in case.stored.values() if _describes(document, obj)), None)
    field = _changed_field(document, existing, within) if existing else within
    reason = f"{section(field)} cannot be changed in the existing {title(document.value)}."
    if existing is None or not _is_bound_claim(existing):
        remedy = f"`kubectl replace --force -f {path}` deletes the objects in the file and creates them again"
        return field, f"{reason} {remedy}"
    reason += " It is bound, so deleting it can delete its data."
    written = case.objects.get(object_id(existing))
    if written and not _is_bound_claim(written.given):
        return field, f"{reason} Select **Undo** until it is no longer bound, and then correct the file"
    if find_source(case.answer.given_files, existing):
        return field, reason
    return ("metadata", "name"), f"{reason} A second claim needs a name of its own"


def _describes(document: Document, obj: Object) -> bool:
    return all(get_path(document.value, field) == get_path(obj, field) for field in ("kind", "metadata.name"))


def _is_bound_claim(obj: Object | None) -> bool:
    return get_path(obj, "kind") == "PersistentVolumeClaim" and get_path(obj, "status.phase") == "Bound"


def _changed_field(document: Document, obj: Object, within: Path) -> Path:
    """Return the field that a manifest tries to change, where the API server names only its section."""
    for change in compare(Target("object", ""), get_path(document.value, within), get_path(obj, within), within):
        if change.old is not MISSING and change.path[-1:] != ("image",):
            return change.path
    return within


def _at_field(case: Case, cause: str, file: str, document: Document, path: Path, command: str) -> Diagnosis:
    line = document.positions.nearest(path).line if path else None
    diagnosis = case.answer.at_line(sentence(cause), file, line, command)
    source = object_id(document.value) if is_object(document.value) else ""
    return replace(diagnosis, source=source, field=format_path(path))


def _unapplied(case: Case, path: str) -> Diagnosis | None:
    answer = case.answer
    label, command = answer.file_commands[path]
    reference = case.reference
    is_needed = reference is not None and reference.last_use(path) is not None
    is_read_by_goal = path in case.goal_words or not case.runner.work.checkpoint.stages
    writer = answer.command_at(answer.saved_at.get(path))
    is_export = writer is not None and command_name(writer.text) in ("kubectl get", *FIELD_EDITORS)
    if not answer.files[path].strip() or ((is_read_by_goal or is_export) and not is_needed):
        return None
    if label == "Run" and is_read_by_goal:
        return None
    if diagnosis := _unreadable(case, path):
        return diagnosis
    if label == "Build" or path.endswith(".dockerignore"):
        return Diagnosis(f"You changed {code(path)}, but have not built the image since. Select **Build**.", file=path)
    cause = f"Your changes to {code(path)} have not been applied, so they are not in the cluster yet."
    if label != "Apply":
        return Diagnosis(cause, file=path) if is_needed or answer.last_use(path) else None
    if not manifest_objects(answer.files[path]):
        return None
    result = case.runner.work.checkpoint.backend.cluster.fork().kubectl("diff -f -", answer.files[path])
    if result.ok:
        return None
    return Diagnosis(f"{cause} Select **Apply**.", file=path, command=command.replace("apply", "diff", 1))


# Commands


def _failed_commands(case: Case) -> Iterator[Obstacle]:
    """Yield the commands that were meant to change something and did not, unless a later try succeeded."""
    commands = [command for command in case.answer.commands[-MAX_ENTRIES:] if not only_reads(command.text)]
    for index, command in enumerate(commands):
        later = commands[index + 1 :]
        if any(_is_retry(other, command) for other in later):
            continue
        if any(case.answer.files.get(path) != text for path, text in command.used_files.items()):
            continue
        if any(case.answer.last_use(path) is not command for path in command.used_files):
            continue
        is_cleanup = command_name(command.text) == "kubectl delete" and any(other.used_files for other in later)
        if is_cleanup and not any(other.has_failed for other in later):
            continue  # It is usual to delete an object before applying it, whether it exists or not.
        if command.has_failed:
            is_latest = all(other.has_failed or other.used_files for other in later) and not command.used_files
            is_latest = is_latest and not (later and command.result.is_unknown_command)
            yield Obstacle(_command_error(case, command), is_latest or not case.objects, command)
        elif "--dry-run" in command.text and not later and not re.search("[>|]", command.text):
            cause = "Your command has `--dry-run`, so it changed nothing."
            yield Obstacle(at_command(cause, command), is_latest=False)
        elif cause := _without_effect(case, command):
            yield Obstacle(at_command(cause, command), is_latest=False, command=command)


def _without_effect(case: Case, command: CommandRecord) -> str:
    """Describe a command that succeeded although the API server ignored a field, or nothing matched."""
    name = command_name(command.text)
    obj = command.result.object
    flags = [flag_and_value(word)[0] for word in split_words(re.split(r"[;|&]| -- ", command.text)[0])]
    for flag in ("--namespace", "--selector", "--role", "--clusterrole"):
        if flags.count(flag) > 1:
            return f"Your {code(name)} command has `{flag}` twice, and only the last one counts."
    for warning in command.result.warnings:
        for field in invalid_fields(obj, warning) if is_object(obj) else ():
            with suppress(FieldPathError):
                if error := field_error(case.cluster, set_path(obj, field.path, {})):
                    return sentence(f"The server ignored a part of your {code(name)} command: {error.text}")
    if name not in (*FIELD_EDITORS, "kubectl delete") or "--dry-run" in command.text or name == "kubectl edit":
        return ""
    for edit in case.answer.edits:
        # The command may also repeat an earlier one.
        if any(write.step == command.start or (write.step >= 0 and write.new == obj) for write in edit.writes):
            return ""
    return f"Your {code(name)} command changed nothing. {command_meaning(command.text)}".strip()


def _is_retry(later: CommandRecord, command: CommandRecord) -> bool:
    words = set(split_words(command.text))
    later_words = set(split_words(later.text))
    name = command_name(command.text)
    if command_name(later.text) != name:
        return is_misspelling(name, command_name(later.text))
    return len(words - later_words) <= 1 or len(words & later_words) >= 0.7 * len(words)


def _command_error(case: Case, command: CommandRecord) -> Diagnosis:
    cause = f"Your {code(command_name(command.text) or command.text)} command failed: {_error_text(command.result)}"
    if any(word == "&&" or word.endswith(";") for word in split_words(command.text)):
        cause = f"One of the commands in your line failed: {_error_text(command.result)}"
    if command.text.startswith("$ "):
        cause = "Your command begins with `$`, which is the shell's prompt. Type it without the `$`."
    elif command.result.is_unknown_command and is_misspelling(command.result.missing, "kubectl"):
        cause = f"There is no command {code(command.result.missing)}. Did you mean `kubectl`?"
    elif command.needs_replace and "PersistentVolume" not in command.result.stderr:  # That would delete data.
        cause += " To change such a field, delete the object and create it again."
    status = command.result.status or {}
    details = status.get("details") or {}
    is_own = any(one.is_new and one.latest["metadata"]["name"] == details.get("name") for one in case.objects.values())
    if status.get("reason") == "AlreadyExists" and is_own:
        cause += " To create it differently, select Undo until the first one is gone."
    if status.get("reason") != "NotFound":
        return at_command(cause, command)
    resource = details.get("kind", "")
    for obj in case.stored.values():
        name = obj["metadata"]["name"]
        if resource not in (f"{obj['kind'].lower()}s", f"{obj['kind'].lower()}es", f"{obj['kind'].lower()[:-1]}ies"):
            continue
        namespace = obj["metadata"].get("namespace")
        if name == details.get("name") and namespace and object_id(obj) not in case.objects:
            is_known = namespace in case.stated_words or not case.hides_faults
            where = f"the namespace {code(namespace)}" if is_known else "another namespace"
            return at_command(f"{cause} It is in {where}, which `-n` must name.", command, f"kubectl get {resource} -A")
        if is_misspelling(details.get("name"), name):
            return at_command(f"{cause} Did you mean {code(name)}?", command, f"kubectl get {resource} -A")
    return at_command(cause, command)


def _error_text(result: Output) -> str:
    """Return the decisive part of a command's error as a sentence."""
    status = result.status or {}
    if errors := validation_errors(status):
        text = errors[0].text
    elif status.get("message") and status["message"] in result.stderr:
        text = status["message"]
    else:
        lines = [line for line in result.stderr.splitlines() if not line.startswith(("Warning", "{", "See '"))]
        start = next((index for index, line in enumerate(lines) if re.match("(?i)error", line)), 0)
        text = re.sub(r"(?i)^error: ", "", " ".join(lines[start : start + 3]))
    text = _NOISE.sub("", text)
    return shorten(text, _MAX_ERROR_LENGTH).rstrip(".") + "."
