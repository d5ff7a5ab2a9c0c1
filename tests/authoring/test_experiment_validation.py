"""What `task check` finds in an experiment."""

from pathlib import Path

import pytest

from k8scourse.authoring.experiment_validation import validate_experiment
from k8scourse.content.loader import experiment_ids, find_experiment, load_task
from k8scourse.course.experiments.experiment import Experiment
from k8scourse.kube.machinery.fieldpath import all_fields

FILE = """
title: Can Ann read, and nothing else?
type: experiment
task: Ann is new.
cluster: {nodes: 1}
setup: [{kubectl: create rolebinding ann --role=reader --user=ann}]
wait: 0s
files:
  role.yaml: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata: {name: reader}
    rules:
      - {apiGroups: [""], resources: [pods], verbs: [delete]}
controls: [{label: Verb, field: "rules[0].verbs[0]", options: [delete, get]}]
goals:
- goal: Can she only read?
  expect: [{can_i: {user: ann, verb: delete, resource: pods, namespace: default, allowed: false}}]
  yes_with: [{Verb: [get]}]
wrong_answers:
- {replace: ["[get]", "['*']"], fails: [1], misconception: A star means reading.}
"""


def errors_of(folder: Path, text: str, *, is_quick: bool = True) -> list[str]:
    path = folder / "labs/experiments/reading.yaml"
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text, "utf-8")
    return validate_experiment(load_task(path, strict=True), is_quick=is_quick).errors


@pytest.mark.parametrize(
    ("old", "new", "named"),
    [
        ("{Verb: [get]}", "{Verb: [get, delete]}", "yes_with"),
        ("{Verb: [get]}", "{Verbs: [get]}", "Verbs"),
        ("{Verb: [get]}", "{Verb: [read]}", '"read"'),
        ("['*']", "[patch]", "wrong_answers[0]"),
        ("fails: [1]", "not_tested: [1]", "wrong_answers[0]"),
        ('["[get]",', '["[list]",', "wrong_answers[0].replace"),
        ("  yes_with:", "  reasons_by_setting: [{with: {}, text: Always.}]\n  yes_with:", "different answers"),
        ("  yes_with:", "  reasons_by_setting: [{with: {Verb: []}, text: Never.}]\n  yes_with:", "no setting gets"),
        ("label: Verb,", "label: Verb, of: Service,", "Verb"),
    ],
)
def test_what_the_file_states_is_compared_with_the_simulator(tmp_path: Path, old: str, new: str, named: str) -> None:
    [error] = errors_of(tmp_path, FILE.replace(old, new))
    assert named in error


def test_a_question_that_tests_only_an_example_is_found_by_a_mutant(tmp_path: Path) -> None:
    assert errors_of(tmp_path, FILE) == []
    [error] = errors_of(tmp_path, FILE, is_quick=False)
    assert "add a rule that deletes data" in error


@pytest.mark.slow
@pytest.mark.parametrize("name", experiment_ids())
def test_a_built_in_experiment_answers_as_its_file_says_in_the_authors_words(name: str, monkeypatch) -> None:
    task = load_task(Path(find_experiment(name).file.name), strict=True)
    judge = Experiment.judge
    settings = {}

    def keeping(experiment: Experiment, text: str, *, is_edited: bool = True):
        result = judge(experiment, text, is_edited=is_edited)
        if not is_edited:
            settings[text] = result
        return result

    monkeypatch.setattr(Experiment, "judge", keeping)  # Playing every setting again would take as long.
    assert all("yes_with" in goal for goal in task.raw["goals"])
    assert validate_experiment(task, is_quick=True).errors == []
    assert not settings[Experiment(task).text].is_won
    written = [value for _, value in all_fields(task.raw["goals"])]
    for result in settings.values():
        for outcome in result.outcomes:
            assert outcome.sentence in written
            assert all(moment.caption for moment in outcome.moments)
