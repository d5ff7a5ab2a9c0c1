"""A saved choice keeps its meaning when the pool changes."""

import hashlib
import json
from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path

import pytest

from k8scourse.content.loader import find_task, reference_shop
from k8scourse.course import Attempt
from k8scourse.course.on_call import next_incident
from k8scourse.course.transfer.restore import restore_work
from k8scourse.grading.classroom.assigned import with_record, write_record
from k8scourse.grading.classroom.roster import Learner
from k8scourse.tasks.digests import requirements_digest
from k8scourse.tasks.incidents.incident import Incident, assigned_ids
from k8scourse.tasks.incidents.options import restored_options
from k8scourse.tasks.incidents.pool import ShopFault, faults_for
from k8scourse.tasks.variants import AssignedVariant, Variant, parse_options
from k8scourse.upgrades.data_files import read_data
from tests.support.earlier_work import download_of

OWN = "on-call/incident-1"


@pytest.fixture
def incident() -> Incident:
    task = find_task("on-call/chapters-1-6-incident-1-1")
    assert isinstance(task, Incident)
    return task


def extended(pool: Mapping[str, ShopFault]) -> dict[str, ShopFault]:
    """Return a pool with one more fault, and one more wrong reason for each."""
    faults = {"new": replace(pool["target-port"], id="new", place="Service `redis`: `port`"), **pool}
    return {name: replace(fault, wrong=["It was DNS.", *fault.wrong]) for name, fault in faults.items()}


def reworded(pool: Mapping[str, ShopFault]) -> dict[str, ShopFault]:
    return {name: replace(fault, answer=f"In short: {fault.answer}") for name, fault in extended(pool).items()}


def test_adding_a_fault_or_an_option_changes_no_answer_key(incident: Incident) -> None:
    later = replace(incident, pool=extended(incident.pool))
    for name in incident.pool:
        variant = Variant("ada", {"faults": name})
        assert later.drawn_options(variant) != incident.drawn_options(variant)
        assert later.correct_answers(variant) == incident.correct_answers(variant)


def test_an_assigned_incident_keeps_the_options_that_were_handed_out(incident: Incident, tmp_path: Path) -> None:
    write_record(incident, tmp_path, [Learner("ada")], "a secret")
    later = with_record(replace(incident, pool=reworded(incident.pool)), tmp_path)
    [variant] = map(later.variant, later.assigned)
    assert later.instance(variant).questions == incident.instance(variant).questions


def test_only_equal_tasks_have_the_same_digest(incident: Incident) -> None:
    variants = [incident.variant(str(seed)) for seed in range(len(incident.pool) + 1)]
    definitions = {repr(incident.definition(variant)) for variant in variants}
    assert len({repr(variant.values) for variant in variants}) < len(definitions)
    assert len(set(map(incident.variant_digest, variants))) == len(definitions)


def test_the_letters_of_0_4_0_stand_for_the_texts_that_it_showed() -> None:
    shown = []
    for last in range(1, 11):
        for name in read_data("options-0.4.0.yaml"):
            if options := restored_options([name], reference_shop(last).names, range(1, last + 1), "a seed"):
                shown.append(list(options.values()))
    # That release computed this digest from its own questions.
    assert hashlib.sha256(json.dumps(shown).encode()).hexdigest()[:16] == "a3568a96969af597"


@pytest.mark.slow
def test_an_incident_of_0_4_0_has_the_requirements_with_which_it_was_handed_out() -> None:
    digests = []
    for last in range(1, 11):
        task = replace(find_task(assigned_ids(1, 1, last)[0]), assigned={"a seed": AssignedVariant({})})
        for name, entry in read_data("options-0.4.0.yaml").items():
            if max(entry["chapters"]) <= last:
                digests.append(requirements_digest(task.definition(Variant("a seed", {"faults": name}))))
    # That release computed this digest. If an edit changes it, keep the earlier value in incident-0.4.0.yaml.
    assert hashlib.sha256(json.dumps(digests).encode()).hexdigest()[:16] == "cfb8f4ffc79e5fc7"


@pytest.mark.parametrize(("count", "has_retired"), [(3, False), (5, True)])
def test_a_retired_fault_is_assigned_only_if_the_chapters_have_too_few_others(count: int, has_retired: bool) -> None:
    faults = [find_task(name).variant("ada").values["faults"] for name in assigned_ids(count, 2, 2)]
    assert len(set(faults)) == count
    assert ("wrong-office" in faults) == has_retired


@pytest.mark.slow
@pytest.mark.parametrize("is_from_0_4_0", [True, False])
def test_a_solved_incident_stays_solved(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, is_from_0_4_0: bool) -> None:
    if is_from_0_4_0:
        restore_work(download_of("0.4.0"), tmp_path)
    else:
        Attempt.open(OWN, tmp_path).apply_solution()
    monkeypatch.setattr(next_incident, "faults_for", lambda *design: reworded(faults_for(*design)))
    assert Attempt.open(OWN, tmp_path).check().complete


@pytest.mark.parametrize(
    "saved", [[], {"why-1": 1}, {"why-1": []}, {"why-1": [["a", 1, True]]}, {"why-1": [["a\nb", "Text", True]]}]
)
def test_damaged_options_are_refused(saved: object) -> None:
    with pytest.raises(ValueError, match="expected"):
        parse_options(saved)
