"""Benchmark answers: correct and incorrect answers from the solution files, varied per learner."""

from __future__ import annotations

from typing import Any

from k8scourse.content.loader import load_solution
from k8scourse.kube.machinery.yaml import ManifestError, dump_yaml, read_documents
from k8scourse.tasks.model import AnswerPart, Task

SECRET = "the secret of a benchmark"


def learner_id(learner: int) -> str:
    """Return the ID for a learner index."""
    return f"learner-{learner:04}"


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
    if part.kind == "manifest":
        return _add_annotation(text, learner) or with_unique_comment(part, text, learner)
    if part.kind == "shell":
        return f"{text.rstrip()}\nkubectl get nodes -l learner={learner}\n"
    return with_unique_comment(part, text, learner)


def with_unique_comment(_: AnswerPart, text: str, learner: str) -> str:
    """Return *text* with a comment unique to *learner*, leaving its API requests unchanged."""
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
