"""How the mistakes of a class are counted."""

from contextlib import closing
from pathlib import Path
from types import SimpleNamespace

import pytest

from k8scourse.content.loader import load_task
from k8scourse.grading.execution.cache import SqliteResultCache
from k8scourse.grading.execution.grader import Grader
from k8scourse.grading.lecture.mistakes import Mistake
from k8scourse.grading.review.survey import GradedWork, Group, Occurrence, Shown, State, Story, Survey
from tests.support.grading.classes import answer
from tests.support.grading.in_process import HereWorkers, InProcess, submit

TASK = SimpleNamespace(id="apps/lab", solution=None)


def story(learner: str, *keys_by_state: str) -> Story:
    """Return a story that meets no goal. Each letter of a state is the key of a mistake, and the ID of its goal."""
    states = [State([], [Mistake(key, "goal", key, "") for key in keys], []) for keys in keys_by_state]
    return Story(SimpleNamespace(learner=learner), states)


def group(key: str, stories: list[Story]) -> Group:
    mistake = Mistake(key, "goal", key, "")
    occurrences = []
    for one in stories:
        positions = [position for position, state in enumerate(one.states) if mistake in state.mistakes]
        occurrences += [Occurrence(one, position) for position in positions]
    return Group(TASK, mistake, occurrences)


def test_someone_who_has_replaced_a_mistake_with_another_is_not_said_to_have_it() -> None:
    row = group("a", [story("ada", "a", "b"), story("bob", "b", "a")])
    assert row.unsolved == {"ada", "bob"}
    assert row.uncorrected == {"bob"}


def test_another_example_passes_over_work_that_looks_the_same(monkeypatch: pytest.MonkeyPatch) -> None:
    work = {"ada": "kubectl delete pod", "bob": "kubectl delete pod", "cyd": "kubectl delete pods"}
    row = group("a", [story(learner, "a") for learner in work])
    monkeypatch.setattr(Survey, "_example_from", lambda _, __, one: Shown(one, {"done": work[one], "fix": []}))
    survey = Survey(None, 1, None, ())
    assert [survey.next_example(row, learner) for learner in work] == ["cyd", "cyd", "ada"]


EXERCISE = """\
title: Read the Pods
type: exercise
minutes: 5
task: Let `ann` list the Pods in `shop`.
given: [{apiVersion: v1, kind: Namespace, metadata: {name: shop}}]
parts: [{type: shell}]
rules: {allow: [{kind: Role}, {kind: RoleBinding}]}
goals:
- id: outcome
  goal: "`ann` can list the Pods in `shop`, and nothing else."
  expect:
  - permissions:
      required: &pods
      - {subject: user ann, namespaces: [shop], rules: [{verbs: [list], apiGroups: [""], resources: [pods]}]}
      permitted: *pods
solution: |
  kubectl create role reader -n shop --verb=list --resource=pods
  kubectl create rolebinding reader -n shop --role=reader --user=ann
"""
APPLY_IN = """\
cat > rbac.yaml <<EOF
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: reader, namespace: PLACE}
rules: [{verbs: [list], apiGroups: [""], resources: [pods]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: reader, namespace: PLACE}
subjects: [{kind: User, name: ann}]
roleRef: {kind: Role, name: reader}
EOF
kubectl apply -f rbac.yaml
"""


@pytest.mark.slow
def test_the_same_evidence_is_one_row_and_each_example_shows_its_own_cause(tmp_path: Path) -> None:
    folder = tmp_path / "rbac/read-pods"
    folder.mkdir(parents=True)
    (folder / "exercise.yaml").write_text(EXERCISE)
    wrong, right = (APPLY_IN.replace("PLACE", namespace) for namespace in ("default", "shop"))
    scripts = {"ada": wrong, "bob": wrong, "cyd": wrong + right, "dan": wrong + right}
    task = load_task(folder)
    works = []
    for learner, script in scripts.items():
        entry = submit(tmp_path / "class", answer(task.id, script), learner=learner)
        [grade] = Grader([task], [task.id]).grade(entry, InProcess()).grades
        works.append(GradedWork(learner, task, grade, {"": script}, None))
    with closing(SqliteResultCache(tmp_path / "cache.db")) as cache:
        survey = Survey(HereWorkers(1), 1, cache, ())
        [row] = survey.run(works, {}).ranked
        examples = [survey.example(row, learner) for learner in ("ada", "cyd")]
    assert row.learners == list(scripts)
    assert all("namespace: default" in str(shown.example["done"]) for shown in examples)
