"""The IDs, faults and goals of incidents. Nothing is simulated."""

import pytest

from k8scourse.content.loader import find_task
from k8scourse.tasks.incidents.incident import LASTING, assigned_ids, is_incident_id


@pytest.mark.parametrize(
    ("valid", "invalid"), [("chapter-10", "chapter-11"), ("incident-1", "incident-0"), ("exam-1", "exam-1a")]
)
def test_an_id_needs_a_possible_number(valid, invalid):
    assert is_incident_id(f"on-call/{valid}")
    assert not is_incident_id(f"on-call/{invalid}")


def test_the_incidents_of_an_assignment_share_out_the_faults_of_its_chapters():
    first, second = map(find_task, assigned_ids(2, 2, 3))
    faults = [fault.id for fault in first.pool.values() if fault.topic.chapter in (2, 3) and not fault.is_retired]
    assert sorted(first.raw["variables"]["faults"] + second.raw["variables"]["faults"]) == sorted(faults)
    assert (first.title, second.title) == ("Incident 1 of 2", "Incident 2 of 2")


def test_a_graded_incident_asks_its_question_last_and_does_not_reveal_the_answer():
    incident = find_task(assigned_ids(2, 2, 3)[0])
    instance = incident.instance(incident.variant("1"))
    symptom, lasting, question = instance.goals
    assert (lasting.after, question.after) == ((symptom.id,), (LASTING,))
    assert instance.hidden_goals == {question.id}
    assert incident.points == 10
    assert len(symptom.hints) == 1
