"""Runs the simulations that precede a handout: each distinct one once, on all cores, and only if its result is new.

A result is kept under a digest of the build, the task and the variant. Failures are never kept.
"""

# These import the simulator, which is not needed if all results are known.
__lazy_modules__ = [
    "k8scourse.authoring.validation",
    "k8scourse.checking.checker",
    "k8scourse.checking.fault_verifier",
    "k8scourse.checking.starting_state",
]

import hashlib
import json
from collections.abc import Mapping
from contextlib import closing
from functools import partial
from typing import NamedTuple

from k8scourse.authoring.validation import blocking_errors
from k8scourse.checking.checker import tolerated_keys
from k8scourse.checking.fault_verifier import fault_errors
from k8scourse.checking.starting_state import BrokenTaskError
from k8scourse.content.loader import load_solution
from k8scourse.grading.classroom.course import Assignment, Course
from k8scourse.grading.classroom.roster import Learner, variant_for
from k8scourse.grading.execution.cache import SqliteResultCache
from k8scourse.grading.execution.parallel import FAILURE, perform_all
from k8scourse.grading.execution.worker_requests import Reply, WorkerRequest
from k8scourse.host.cache_folder import CACHE_FOLDER, create_cache_folder
from k8scourse.tasks.assignment_file import ANYONE
from k8scourse.tasks.exams.model import Exam
from k8scourse.tasks.model import Task
from k8scourse.tasks.variants import Variant

_JOBS_PER_WORKER = 4
"""Starting a worker takes about as long as this many jobs."""


class _Job(NamedTuple):
    do: str
    task: str
    seed: str = ""


class Verifier:
    """Answers what `course assign` must know about one assignment. Its methods raise BrokenTaskError."""

    def __init__(self, course: Course, assignment: Assignment) -> None:
        self._course = course
        self._tasks = {task.id: task for task in assignment.exercises}
        self._file = course.folder / CACHE_FOLDER / "verified.db"
        self._saved = SqliteResultCache(self._file) if self._file.is_file() else None
        self._passed: dict[str, str] = {}

    def save(self) -> None:
        """Keep what has passed for the next run. Until now, nothing is written. Raises OSError."""
        create_cache_folder(self._course.folder)
        with closing(SqliteResultCache(self._file)) as results:
            for key, text in self._passed.items():
                results.put(key, text)

    def close(self) -> None:
        """Close the file of results."""
        if self._saved:
            self._saved.close()

    def exercise_errors(self) -> list[str]:
        """Return why the instructor's own exercises fail validation."""
        jobs = {}
        for task in self._tasks.values():
            if task.source_id in self._course.own_exercises and not isinstance(task, Exam):
                first_time = _key(task, "validate", load_solution(task))
                # An exercise that is already handed out is validated less strictly.
                is_lenient = task.assigned and self._known(first_time) is None
                jobs[_key(task, first_time) if is_lenient else first_time] = _Job("validate", task.id)
        replies = self._run(jobs, "Validating exercises")
        return [f"{job.task}: {error}" for key, job in jobs.items() for error in replies[key]["errors"]]

    def fault_errors(self) -> list[str]:
        """Return why a learner's exam or incident is not broken, diagnosable and solvable."""
        jobs: dict[str, _Job] = {}
        first_learners: dict[str, str] = {}
        for exam in self._tasks.values():
            if not isinstance(exam, Exam):
                continue
            for learner in self._course.learners or [Learner("anyone")]:
                variant = variant_for(exam, learner.id, self._course.secret)
                # The seed also chooses a fault's report and the order of its options, on which no check depends.
                options = {question: sorted(own) for question, own in exam.drawn_options(variant).items()}
                key = _key(exam, "faults", variant.values, options)
                jobs.setdefault(key, _Job("faults", exam.id, variant.seed))
                first_learners.setdefault(key, learner.id)
        replies = self._run(jobs, "Verifying faults")
        errors: dict[tuple[str, str], str] = {}
        for key, job in jobs.items():
            for error in replies[key]["errors"]:
                errors.setdefault((job.task, error), f"{job.task}, learner {first_learners[key]}: {error}")
        return list(errors.values())

    def run_solutions(self) -> None:
        """Find the `tolerated` keys of all learners at once."""
        jobs = {}
        for task in self._tasks.values():
            if task.policy.has_notebook and not task.has_hidden_goals:
                for learner in self._course.learners or [Learner(ANYONE)]:
                    variant = variant_for(task, learner.variant_owners(task)[0], self._course.secret)
                    jobs[_solution_key(task, variant)] = _Job("solution", task.id, variant.seed)
        self._run(jobs, "Running solutions")

    def tolerated(self, task: Task, variant: Variant) -> list[str] | None:
        """Return the result of `tolerated_keys`."""
        if task.has_hidden_goals:
            return None
        key = _solution_key(task, variant)
        return self._run({key: _Job("solution", task.id, variant.seed)}, "Running solutions")[key]["tolerated"]

    def _known(self, key: str) -> str | None:
        return self._passed.get(key) or (self._saved.get(key) if self._saved else None)

    def _run(self, jobs: Mapping[str, _Job], title: str) -> dict[str, Reply]:
        replies = {key: json.loads(text) for key in jobs if (text := self._known(key))}
        new = [key for key in jobs if key not in replies]
        if not new:
            return replies
        requests = [jobs[key]._asdict() for key in new]
        with closing(perform_all(partial(_perform, self._tasks), requests, _JOBS_PER_WORKER, title)) as performed:
            for key, reply in zip(new, performed, strict=True):
                if FAILURE in reply:
                    raise BrokenTaskError(reply[FAILURE])
                replies[key] = reply
                if not reply.get("errors"):
                    self._passed[key] = json.dumps(reply)
        return replies


def _key(task: Task, *inputs: object) -> str:
    return hashlib.sha256(ascii([task.id, task.grading_digest, inputs]).encode()).hexdigest()


def _solution_key(task: Task, variant: Variant) -> str:
    return _key(task, "solution", task.variant_digest(variant))


def _perform(tasks: Mapping[str, Task], request: WorkerRequest) -> Reply:
    job = _Job(**request)
    task = tasks[job.task]
    if job.do == "validate":
        return {"errors": blocking_errors(task, load_solution(task))}
    if job.do == "faults" and isinstance(task, Exam):
        return {"errors": list(fault_errors(task, task.variant(job.seed)))}
    return {"tolerated": tolerated_keys(task, task.variant(job.seed))}
