"""A grade is a function of the task, the answer and the rulings. Nothing else counts: no order, no run, no wording."""

import json
import random
import shutil
from itertools import product
from pathlib import Path
from typing import Any, NamedTuple

import pytest

from k8scourse.checking.checker import check_answer
from k8scourse.content.loader import load_task
from k8scourse.tasks.model import Task
from tests.support.grading.downloads import Course

NAME = "lab/place"
FAST = "disk: fast"
BY_HOST = "kubernetes.io/hostname: n1"
CHECKS = """\
from k8scourse import expect


def is_placed_and_scaled(cluster):
    expect.effects(cluster, kind="Deployment", name="web", has={"scheduling": {"required node labels": ["%s"]}})
    assert cluster.get("deployment", "web")["spec"]["replicas"] == 3
"""
WORDINGS = (
    "Move it, and leave the Service alone.",
    "Move `web`, which runs `nginx`, and leave the Service alone. Test it from `client` or `acme/tools`, with MODE.",
)
EXTRAS = {
    "none": "true",
    "cordon": "kubectl cordon n2",
    "cordon and more": "kubectl cordon n2; kubectl create priorityclass sale --value=1000000000",
    "test Pod": "kubectl run client --image=nginx -- sleep 3600",
    "variable": "kubectl set env deployment/other MODE=test",
    "image": "kubectl set image deployment/web nginx=acme/tools",
    "limit": "kubectl delete service web",
}


class Answer(NamedTuple):
    selector: str
    replicas: int
    extra: str

    def __str__(self) -> str:
        patch = f"spec: {{replicas: {self.replicas}, template: {{spec: {{nodeSelector: {{{self.selector}}}}}}}}}"
        return f"kubectl patch deployment web -p '{patch}'\n{EXTRAS[self.extra]}\n"


CLASS = {
    "ada": Answer(BY_HOST, 3, "cordon"),
    "bob": Answer(BY_HOST, 1, "none"),
    "eve": Answer(BY_HOST, 3, "test Pod"),
    "cyd": Answer(FAST, 3, "cordon and more"),
}


def write_task(
    folder: Path, *, selector: str = FAST, is_exact: bool = False, nodes: str = "", wording: int = 0
) -> Task:
    """Write the task. An exact one tests the selector's spelling, and *nodes* is `allow` or `limits`."""
    label = selector.replace(": ", "=")
    web = {"kind": "Deployment", "name": "web"}
    placed = [{"effects": {**web, "has": {"scheduling": {"required node labels": [label]}}}}]
    exact = [{"field": {**web, "path": "spec.template.spec.nodeSelector", "equals": {"disk": "fast"}}}]
    first = exact if is_exact else []
    scaled = {"field": {**web, "path": "spec.replicas", "equals": 3}}
    rules: dict[str, list[Any]] = {"allow": [web], "limits": [{"says": "leave the Service alone", "kind": "Service"}]}
    if nodes == "allow":
        rules["allow"] += [{"kind": "Node"}, {"rule": "placement"}]
    if nodes == "limits":
        rules["limits"].append({"says": "Move", "kind": "Node"})
    content = {
        "title": "Place",
        "type": "exercise",
        "task": WORDINGS[wording],
        "cluster": {"nodes": [{"name": "n1", "labels": {"disk": "fast"}}, "n2"], "start_delays": False},
        "setup": [{"kubectl": f"create deployment {name} --image=nginx"} for name in ("web", "other")]
        + [{"kubectl": "expose deployment web --port=80"}],
        "wait": "5s",
        "rules": rules,
        "goals": [
            {"id": "placed", "goal": WORDINGS[wording], "expect": [*first, *placed]},
            {"id": "ready", "goal": "It runs.", "points": 2, "after": ["placed"], "expect": [{"all_ready": web}]},
            {"id": "both", "goal": "It has three Pods.", "points": 4, "expect": [*first, *placed, scaled]},
            {"id": "code", "goal": "The same.", "points": 8, "check": "is_placed_and_scaled"}
            | ({"expect": first} if first else {}),
        ],
        "solution": str(Answer(selector, 3, "none")),
    }
    folder.mkdir(parents=True, exist_ok=True)
    (folder / "exercise.yaml").write_text(json.dumps(content))
    (folder / "checks.py").write_text(CHECKS % label)
    return load_task(folder)


def hand_in(course: Course, answers: dict[str, Answer]) -> None:
    write_task(Path("exercises", NAME))
    course.assignment = {"exercises": [NAME]}
    course.hand_out()
    for learner, answer in answers.items():
        Path("submissions/homework", learner).mkdir(parents=True)
        Path("submissions/homework", learner, "place.sh").write_text(str(answer))


def cases() -> dict[str, dict[str, str]]:
    """Return each learner's cases in the latest run, with their kind."""
    by_learner = {}
    for record in map(json.loads, Path("grades/homework/grades.jsonl").read_text().splitlines()):
        result = record["grades"][0]["result"] or {"goals": [], "notes": []}
        own = {item["case"]: kind for kind in ("goals", "notes") for item in result[kind] if item.get("case")}
        by_learner[record["learner"]] = own
    return by_learner


def rule(rulings: dict[str, bool]) -> None:
    entries = [{"exercise": NAME, "case": case, "accepted": accepted} for case, accepted in rulings.items()]
    Path("repairs.yaml").write_text(json.dumps({"repairs": entries}))


def drawn_class(seed: int) -> dict[str, Answer]:
    answers = [Answer(*one) for one in product((FAST, BY_HOST), (1, 3), ("none", "cordon", "test Pod", "limit"))]
    return dict(zip(CLASS, random.Random(seed).sample(answers, len(CLASS)), strict=True))


each_class = pytest.mark.parametrize(
    "answers", [CLASS, *(pytest.param(drawn_class(seed), marks=pytest.mark.long) for seed in range(3))]
)


@pytest.mark.slow
@each_class
def test_accepting_equals_a_task_that_allows_it_and_refusing_one_that_forbids_it(
    course: Course, answers: dict[str, Answer]
) -> None:
    hand_in(course, answers)
    course.grade()
    known = {case: kind for own in cases().values() for case, kind in own.items()}
    for accepts_goals, accepts_changes in product((True, False), repeat=2):
        rule({case: accepts_goals if kind == "goals" else accepts_changes for case, kind in known.items()})
        grades = course.grade()
        for learner, answer in answers.items():
            task = write_task(
                Path("stated", f"{learner}-{accepts_goals}-{accepts_changes}".lower()),
                selector=answer.selector if accepts_goals else FAST,
                is_exact=not accepts_goals,
                nodes="allow" if accepts_changes else "limits",
            )
            result = check_answer(task, task.variant("1"), {"": str(answer)})
            assert not (result.is_unforeseen or any(goal.case for goal in result.goals))
            assert grades[learner] == f"{result.earned:g}", (answer, accepts_goals, accepts_changes)


@pytest.mark.slow
@each_class
def test_any_order_and_any_number_of_runs_give_the_same_grades(course: Course, answers: dict[str, Answer]) -> None:
    """The instructor reads each answer and rules on it. Whom they read first must not matter."""
    hand_in(course, answers)
    accepts = {learner: "more" not in answer.extra for learner, answer in answers.items()}
    chance = random.Random(0)
    results = []
    for order in (list(answers), list(reversed(answers))):
        shutil.rmtree("grades", ignore_errors=True)
        rulings: dict[str, bool] = {}
        rule(rulings)
        course.grade()
        for learner in order:
            own = cases()[learner]
            if chance.random() < 0.5:  # They press the wrong key, and correct that after a run.
                rule(rulings | dict.fromkeys(own, not accepts[learner]))
                course.grade()
            rulings |= dict.fromkeys(own, accepts[learner])
            rule(rulings)
        results += [course.grade(), course.grade()]
    shutil.rmtree("grades")
    results.append(course.grade())
    assert all(results[0][learner] for learner in answers)
    assert results == [results[0]] * len(results)


@pytest.mark.parametrize("extra", EXTRAS)
def test_rewording_changes_no_grade(tmp_path: Path, extra: str) -> None:
    results = []
    for wording in range(len(WORDINGS)):
        task = write_task(tmp_path / str(wording) / NAME, wording=wording)
        result = check_answer(task, task.variant("1"), {"": str(Answer(FAST, 3, extra))})
        results.append((result.earned, bool(result.problem), [(note.kind, note.case) for note in result.notes]))
    assert results[0] == results[1]
