"""What a task is like before the learner has done anything."""

from dataclasses import replace

import pytest

from k8scourse.checking.starting_state import BrokenTaskError, correct_options, prepare
from k8scourse.content.loader import find_task
from k8scourse.tasks.incidents.incident import Incident, assigned_ids
from k8scourse.tasks.variants import SELF_STUDY
from tests.support.small_tasks import create, goal, question, small_task


def test_each_option_is_tried_on_its_own_fork_of_its_own_variant():
    options = {name: {"text": name, "expect": goal(name)["expect"]} for name in "abcde"}
    options["c"]["do"] = [{"shell": create("c", "d")}]
    options["e"] |= {"expect": [], "is_false": True}
    task = small_task(
        question("which", options=options), setup=[{"shell": create("$(name)")}], variables={"name": ["a", "b"]}
    )
    assert correct_options(task, task.variant(SELF_STUDY)) == {"which": ("a", "c")}
    assert correct_options(task, task.variant("other")) == {"which": ("b", "c")}


def test_a_failing_setup_is_the_fault_of_the_task():
    task = small_task(setup=[{"kubectl": "delete pod missing"}])
    with pytest.raises(BrokenTaskError, match="missing"):
        prepare(task, task.variant(SELF_STUDY))


def observed(backend):
    """Return the state of a cluster, and what happens on it next."""
    cluster = backend.cluster
    start = backend.start.view.revision, cluster.internals.engine.max_steps
    output = cluster.shell("find . -type f; docker images; kubectl delete pods -n shop -l app=web; sleep 60")
    view = cluster.view
    objects = [(key, record.value, record.mod_revision) for key, record in view.store.range("/registry/")]
    journal = [(entry.time, entry.revision, entry.reason.code, entry.reason.subject) for entry in view.journal]
    return start, str(output), objects, journal, view.now, view.steps


@pytest.mark.slow
@pytest.mark.parametrize("chapter", [1, 6, 10])
def test_incidents_that_share_their_shop_start_as_each_would_alone(chapter, monkeypatch):
    incidents = list(map(find_task, assigned_ids(2, chapter, chapter)))
    shared = [observed(prepare(incident, incident.variant("ada"))) for incident in incidents]
    monkeypatch.setattr(Incident, "common_setup_length", 0)
    alone = [observed(prepare(replace(incident), incident.variant("ada"))) for incident in incidents]
    assert shared == alone
