"""Worker request handlers, which read a notebook or check an answer. Inputs and outputs are plain data.

Errors caused by untrusted files or answers are returned as data. The parent process handles only out-of-memory kills
and crashes.
"""

import atexit
import json
import os
import traceback
from dataclasses import replace
from functools import cache, lru_cache
from pathlib import Path
from tempfile import TemporaryDirectory

from k8scourse.checking.checker import check_answer
from k8scourse.checking.rulings import Ruling
from k8scourse.checking.starting_state import BrokenTaskError
from k8scourse.content.loader import find_task, load_task, task_path
from k8scourse.errors import K8sCourseError
from k8scourse.grading.execution.cache import SqliteResultCache
from k8scourse.grading.execution.worker_requests import Reply, WorkerRequest
from k8scourse.grading.lecture.mistakes import mistakes_of
from k8scourse.grading.submissions.attempt_logs import read_attempt, with_saved_files
from k8scourse.grading.submissions.discovery import read_file
from k8scourse.grading.submissions.notebooks import UnreadableNotebookError, read_notebook
from k8scourse.host.sandbox import run_sandboxed
from k8scourse.tasks.assignment_file import read_manifest
from k8scourse.tasks.earlier_versions import at_version, with_python_checks
from k8scourse.tasks.model import Task
from k8scourse.tasks.variants import AssignedVariant, parse_options


class _OutdatedRequestError(K8sCourseError):
    """A worker has another task or package than the process that sent the request."""


def handle_request(request: WorkerRequest) -> Reply:
    """Run a request and return its reply. Errors are reported in the reply instead of being raised."""
    try:
        if "manifest" in request:
            return _read_manifest(request)
        if request["do"] == "read":
            return _read_log(request) if "exercise" in request else _read_notebook(request)
        return {"replay": _replay, "apply": _apply, "check": _check, "study": _study}[request["do"]](request)
    except UnreadableNotebookError as error:
        return {"error": str(error)}
    except _OutdatedRequestError:
        return {"error": "the worker has another build or another copy of the exercise; grade again", "retry": True}
    except MemoryError:
        return {"error": "exceeds the memory limit for one answer", "retry": True}
    except Exception as error:  # noqa: BLE001 - a bug affects only one grade, and its location is reported
        return {
            "error": f"internal error in k8scourse: {type(error).__name__} ({_error_location(error)})",
            "retry": True,
        }


def _content(request: WorkerRequest) -> bytes:
    return read_file(Path(os.fsdecode(bytes.fromhex(request["path"]))))


def _read_manifest(request: WorkerRequest) -> Reply:
    if (assignment := read_manifest(_content(request))) is None:
        return {"error": "is damaged"}
    ids = [name for name in (assignment.learner, assignment.previous_learner) if name]
    return {"ids": ids, "items": [item.id for item in assignment.items]}


def _read_log(request: WorkerRequest) -> Reply:
    content = _content(request)
    task = _requested_task(request)
    return run_sandboxed(lambda: read_attempt(content, task, task.variant(request["seed"])))


def _read_notebook(request: WorkerRequest) -> Reply:
    notebook = read_notebook(_content(request))
    origin = notebook.origin
    origin_data = (
        {"exercise": origin.exercise, "version": origin.version, "variant": origin.variant} if origin else None
    )
    return {
        "answers": notebook.answers,
        "copies": notebook.versions,
        "origin": origin_data,
        "warnings": notebook.warnings,
        "has_unread_answer": notebook.has_unread_answer,
        "has_work_cells": notebook.has_work_cells,
    }


def _replay(request: WorkerRequest) -> Reply:
    from k8scourse.grading.execution.replay import replay  # Grading does not need the views.

    task = _requested_task(request)
    return {"steps": run_sandboxed(lambda: replay(task, task.variant(request["seed"]), request["answers"]))}


def _study(request: WorkerRequest) -> Reply:
    from k8scourse.grading.lecture.studies import study  # Grading needs none of this.

    task = _requested_task(request)
    variant = task.variant(request["seed"])
    content = _content(request) if "path" in request else b""
    task.correct_answers(variant)  # An exam reads them from its catalog, which the sandbox cannot.
    return run_sandboxed(lambda: study(task, variant, request["question"], content))


def _apply(request: WorkerRequest) -> Reply:
    task = _requested_task(request)
    return {"trials": run_sandboxed(lambda: with_saved_files(task, task.variant(request["seed"]), request["answers"]))}


def _check(request: WorkerRequest) -> Reply:
    task = _requested_task(request)
    variant, max_steps = task.variant(request["seed"]), request["max_steps"]
    memory = _open_cache(request["memory"]) if request["memory"] else None
    task.correct_answers(variant)  # An exam reads them from its catalog, which the sandbox cannot.
    options = {"max_steps": max_steps, "compares": request["explains"], "cache": memory}
    options |= {"explains": request["reveals"], "reveals": request["reveals"]}
    options["rulings"] = {case: Ruling(*ruling) for case, ruling in request["rulings"].items()}
    try:
        result = run_sandboxed(lambda: check_answer(task, variant, request["answers"], **options))
    except BrokenTaskError as error:
        return {"error": f"the exercise itself does not run: {error}"}
    mistakes = {"mistakes": mistakes_of(result)} if request["explains"] else {}
    return {"result": {**result.to_dict(), **mistakes}}


@lru_cache(maxsize=1)
def _open_cache(path: str) -> SqliteResultCache:
    """Open the result cache, which stays open for the lifetime of the worker."""
    return SqliteResultCache(Path(path))


@cache
def _unpack(files: tuple[tuple[str, str], ...]) -> TemporaryDirectory[str]:
    """Write the files of an exercise that was sent to a remote worker. They are removed when the worker exits."""
    root = TemporaryDirectory(prefix="k8scourse-")
    atexit.register(root.cleanup)
    for file, text in files:
        Path(root.name, file).parent.mkdir(parents=True, exist_ok=True)
        Path(root.name, file).write_text(text, "utf-8")
    return root


def _requested_task(request: WorkerRequest) -> Task:
    root = _unpack(request["files"]).name if "files" in request else request["root"]
    task = _load_task(root, *(request[key] for key in ("exercise", "version", "checks", "digest", "penalty", "id")))
    return _as_received(task, request["seed"], request["received"], request["variant digest"])


@lru_cache(maxsize=256)
def _as_received(task: Task, seed: str, received_json: str, variant_digest: str) -> Task:
    """Return a task that has exactly the variant under whose digest the result will be stored."""
    values, options = json.loads(received_json)
    recorded = replace(task, assigned={seed: AssignedVariant(values, options=parse_options(options))})
    # The loaded task comes first, because its variants share their starting states.
    for candidate in (task, recorded):
        if candidate.variant_digest(candidate.variant(seed)) == variant_digest:
            return candidate
    raise _OutdatedRequestError


@lru_cache(maxsize=256)
def _load_task(
    root: str, name: str, version: str, checks: str, digest: str, penalty: float | None, graded_id: str
) -> Task:
    """Load and cache the task being graded, so that later file changes have no effect."""
    task = (load_task(task_path(name, Path(root))) if root else find_task(name)).with_penalty(penalty)
    if version != task.version:  # The earlier checks are in the course's records, which a worker does not have.
        task = with_python_checks(at_version(task, version), json.loads(checks))
    if task.grading_digest != digest:
        raise _OutdatedRequestError
    return task if task.id == graded_id else replace(task, id=graded_id)


def _error_location(error: Exception) -> str:
    """Return the innermost traceback location in this package. Learners see it, so other paths are omitted."""
    package = Path(__file__).parents[2]
    frame = [one for one in traceback.extract_tb(error.__traceback__) if Path(one.filename).is_relative_to(package)][-1]
    return f"{Path(frame.filename).relative_to(package).as_posix()}:{frame.lineno}"
