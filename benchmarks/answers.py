"""A class for the benchmarks: its course, and answers from the solution files, varied per learner."""

import json
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from k8scourse.content.loader import load_solution
from k8scourse.kube.machinery.yaml import ManifestError, dump_yaml, read_documents
from k8scourse.tasks.model import AnswerPart, Task

SECRET = "the secret of a benchmark"
GRADE = "course grade lab --jobs 1"


def learner_id(learner: int) -> str:
    """Return the ID for a learner index."""
    return f"learner-{learner:04}"


def enroll(course: Path, learners: int) -> None:
    """Write the roster of a course."""
    (course / "roster.csv").write_text("\n".join(["learner", *map(learner_id, range(learners))]), "utf-8")


def write_lab(course: Path, exercises: Sequence[Task], learners: int, submissions: str = "s") -> None:
    """Write a course with the assignment `lab`."""
    enroll(course, learners)
    (course / "secret.txt").write_text(SECRET, "utf-8")
    assignment = {"exercises": [exercise.id for exercise in exercises], "submissions": submissions}
    (course / "course.yaml").write_text(json.dumps({"title": "Lab", "assignments": {"lab": assignment}}), "utf-8")


def answers_of(exercise: Task) -> list[Any]:
    """Return an exercise's sample answers, alternating between correct and incorrect."""
    solution = load_solution(exercise)
    right = [solution.solution, *(answer for _, answer in solution.alternatives)]
    wrong = [item.answer for item in solution.wrong]
    return [answer for pair in zip(right * len(wrong), wrong * len(right), strict=True) for answer in pair]


def with_unique_request(part: AnswerPart, text: str, learner: str) -> str:
    """Return *text* with an API request unique to *learner* that does not affect the score.

    Manifests get an annotation, and commands get an extra read. Other answers, such as multiple choice or invalid YAML,
    get only a comment.
    """
    if part.kind == "manifest" and (annotated := _add_annotation(text, learner)):
        return annotated
    if part.kind == "shell":
        return f"{text.rstrip()}\nkubectl get nodes -l learner={learner}\n"
    return f"{text.rstrip()}\n# {learner}\n"


def _add_annotation(text: str, learner: str) -> str:
    try:
        objects = [document.value for document in read_documents(text)]
    except ManifestError:
        return ""
    for obj in objects:
        metadata = obj.get("metadata") if isinstance(obj, dict) else None
        if not isinstance(metadata, dict) or not isinstance(metadata.setdefault("annotations", {}), dict):
            return ""
        metadata["annotations"]["example.com/learner"] = learner
    return "---\n".join(dump_yaml(obj) for obj in objects)
