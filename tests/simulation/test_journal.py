"""The journal keeps decisions in order and forks with the cluster."""

from k8scourse.simulation.journal import Decision, DecisionJournal, FieldRead, Occasion, Reason

POD, NODE = ("Pod", "default", "p"), ("Node", "", "n1")


def decision(subject: tuple[str, str, str], code: str, component: str = "kube-scheduler") -> Decision:
    return Decision(0, 1, component, Reason(code, subject, {}), Occasion.NOTE)


def test_about_returns_the_decisions_on_one_object_in_order():
    journal = DecisionJournal()
    for subject, code in ((POD, "A"), (NODE, "B"), (POD, "C")):
        journal.record(decision(subject, code))
    assert [entry.reason.code for entry in journal.about(POD)] == ["A", "C"]
    assert journal.about(POD, component="kubelet") == []


def test_a_fork_and_its_origin_go_their_own_ways():
    journal = DecisionJournal()
    journal.record(decision(POD, "A"))
    twin = journal.fork()
    twin.record(decision(POD, "B"))
    journal.record(decision(POD, "C"))
    assert [entry.reason.code for entry in journal] == ["A", "C"]
    assert [entry.reason.code for entry in twin] == ["A", "B"]


def test_readings_are_kept_once_for_each_reader_and_fork_along():
    journal = DecisionJournal()
    for time in (1, 2):
        journal.record_read(POD, "metadata.x", "kubelet", time)
    twin = journal.fork()
    twin.record_read(POD, "metadata.x", "kube-scheduler", 3)
    assert journal.field_reads(POD) == [FieldRead("metadata.x", "kubelet", 2)]
    assert len(twin.field_reads(POD)) == 2
    assert journal.field_reads(NODE) == []


def test_a_component_replaces_only_its_own_open_reasons():
    journal = DecisionJournal()
    first, changed, other = Reason("A", POD, {"n": 1}), Reason("A", POD, {"n": 2}), Reason("B", POD, {})
    journal.set_open(POD, "kube-scheduler", [other], 0, 1)
    for reasons in ([first], [first], [changed]):
        journal.set_open(POD, "kubelet", reasons, 0, 1)
    twin = journal.fork()
    journal.set_open(POD, "kubelet", [], 0, 1)
    assert journal.open_reasons(POD, 0) == [other]
    assert twin.open_reasons(POD, 0) == [other, changed]
    assert [entry.occasion.name for entry in journal] == ["OPENED", "OPENED", "CHANGED", "CLOSED"]


def test_the_open_reasons_of_a_stopped_component_return_with_it():
    journal = DecisionJournal()
    reason = Reason("A", POD, {})
    journal.set_open(POD, "kube-scheduler", [reason], 0, 1)
    journal.stopped = frozenset({"kube-scheduler"})
    twin = journal.fork()
    journal.stopped = frozenset()
    assert twin.all_open(0) == []
    assert journal.all_open(0) == [reason]


def test_an_open_reason_can_end_by_itself():
    journal = DecisionJournal()
    journal.set_open(POD, "kubelet", [Reason("A", POD, {}, until=5)], 0, 1)
    assert [len(journal.open_reasons(POD, time)) for time in (5, 6)] == [1, 0]
