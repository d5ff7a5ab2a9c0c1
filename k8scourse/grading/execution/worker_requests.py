"""Worker requests as plain data, so that dispatching them does not require importing the simulator."""

import json
import os
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from k8scourse.checking.rulings import Rulings
from k8scourse.content.loader import is_built_in
from k8scourse.tasks.earlier_versions import python_checks
from k8scourse.tasks.model import Task

WorkerRequest = Mapping[str, Any]
Reply = dict[str, Any]


def make_read_request(path: Path) -> WorkerRequest:
    """Return a request that reads a notebook. The reply has the fields of a Notebook, or is {error}."""
    return {"do": "read", "path": os.fsencode(path).hex()}


def make_read_log_request(path: Path, task: Task, seed: str) -> WorkerRequest:
    """Return a request that reads the log of an attempt. The reply is the result of `read_attempt`, or {error}."""
    return {**make_read_request(path), **_name(task, seed)}


def make_check_request(
    task: Task,
    seed: str,
    answers: Mapping[str, str],
    max_steps: int,
    memory: Path | None = None,
    *,
    explains: bool = False,
    reveals: bool = False,
    rulings: Rulings | None = None,
) -> WorkerRequest:
    """Return a request that checks *answers*. The reply is {result} or {error}.

    *memory* is the cache file in which the workers on one machine share simulation results. Only a request that
    *explains* gets the evidence and the `mistakes`. If it also *reveals*, nothing is withheld, and a fix is sought.
    """
    options = {"max_steps": max_steps, "memory": str(memory or ""), "explains": explains, "reveals": reveals}
    ruled = {case: [ruling.is_accepted, ruling.reason] for case, ruling in (rulings or {}).items()}
    return {"do": "check", **_name(task, seed), "answers": dict(answers), "rulings": ruled, **options}


def make_replay_request(task: Task, seed: str, answers: Mapping[str, str]) -> WorkerRequest:
    """Return a request that replays *answers* for an instructor. The reply is {steps} or {error}."""
    return {"do": "replay", **_name(task, seed), "answers": dict(answers)}


def make_apply_request(task: Task, seed: str, answers: Mapping[str, str]) -> WorkerRequest:
    """Return a request that continues a log by applying its saved files. The reply is {trials} or {error}."""
    return {**make_replay_request(task, seed, answers), "do": "apply"}


def make_study_request(task: Task, seed: str, question: Mapping[str, Any], log: Path | None = None) -> WorkerRequest:
    """Return a request for `lecture.studies.study`, which may be about a *log* file. The reply may be {error}."""
    file = {"path": make_read_request(log)["path"]} if log else {}
    return {"do": "study", **_name(task, seed), "question": dict(question), **file}


def _name(task: Task, seed: str) -> dict[str, Any]:
    """Identify a variant. Built-in lesson tasks and incidents have no root, because every installation has them."""
    is_installed = task.policy.is_from_pool or (not task.policy.has_notebook and is_built_in(task))
    root = "" if is_installed else str(task.folder.parent.parent)
    variant = task.variant(seed)
    return {
        "exercise": task.source_id,
        "id": task.id,
        "root": root,
        "version": task.version,
        "checks": json.dumps(python_checks(task)),
        "digest": task.grading_digest,
        "received": json.dumps([variant.values, task.drawn_options(variant)]),
        "variant digest": task.variant_digest(variant),
        "seed": seed,
        "penalty": task.assigned_penalty,
    }
