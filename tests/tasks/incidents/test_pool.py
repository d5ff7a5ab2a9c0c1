"""Every fault of the pool is a fair problem, on the reference shop and on other designs."""

import json
from collections import Counter, defaultdict
from dataclasses import replace
from functools import partial

import pytest

from k8scourse.checking.checker import check_answer
from k8scourse.checking.fault_verifier import fault_errors
from k8scourse.checking.phases import PHASES
from k8scourse.checking.starting_state import prepare
from k8scourse.content.current_outline import course_outline
from k8scourse.content.loader import find_task, load_solution, reference_shop
from k8scourse.course.help.debrief import debriefs_of, recorded_chains
from k8scourse.course.help.walkthrough import Walkthrough
from k8scourse.tasks.incidents.incident import LASTING, Incident, create_incident
from k8scourse.tasks.incidents.pool import APPLY, ShopFault, all_faults, faults_for, shared, topics
from k8scourse.tasks.incidents.shop import Shop
from k8scourse.tasks.policy import INCIDENT
from k8scourse.tasks.solution import as_text
from k8scourse.tasks.variants import SELF_STUDY
from k8scourse.views.live.shop import count_orders
from tests.support.tasks.designs import DESIGNS, design, mounted_settings

FAULTS = all_faults()
each_fault = pytest.mark.parametrize("fault", FAULTS, ids=lambda fault: fault.id)


def each_fault_with_sample(*sample: str) -> pytest.MarkDecorator:
    """Repeat a test for each fault. Only those of the *sample* are tested on every change."""
    cases = [
        pytest.param(fault, marks=pytest.mark.slow if fault.id in sample else pytest.mark.long) for fault in FAULTS
    ]
    return pytest.mark.parametrize("fault", cases, ids=lambda fault: fault.id)


def incident_with(fault: str, shop: Shop, distraction: str = "") -> Incident:
    pool = faults_for(shop.names, range(1, shop.chapter + 1))
    return create_incident("on-call/test", INCIDENT, shop, pool, [fault], distraction)


def errors_of(incident: Incident) -> list[str]:
    return list(fault_errors(incident, incident.variant(SELF_STUDY), PHASES[:1]))


def objections(incident: Incident, script: str) -> list[str]:
    """Return the IDs of the goals that a repair does not meet, and then all that Check remarks on."""
    result = check_answer(incident, incident.variant(SELF_STUDY), {"repair": script}, phases=PHASES[:1])
    unmet = [goal.id for goal in result.goals[:2] if goal.verdict != "passed"]
    return [*unmet, *(note.text for note in result.notes if note.kind != "missing")]


@each_fault_with_sample(*{(fault.topic, fault.symptom): fault.id for fault in FAULTS}.values())
def test_a_fault_works_in_the_first_shop_that_can_have_it(fault: ShopFault) -> None:
    incident = incident_with(fault.id, reference_shop(max(fault.chapters)))
    variant = incident.variant(SELF_STUDY)
    assert errors_of(incident) == []
    [chain] = recorded_chains(incident, variant)
    assert [reason.code for reason in chain[:1]] == ([fault.reason] if fault.reason else [])


@each_fault_with_sample("renamed-key", "policies-in-another-namespace", "beside-the-mount", "one-worker-at-most")
def test_other_repairs_are_accepted_without_remarks_and_workarounds_are_refused(fault: ShopFault) -> None:
    incident = incident_with(fault.id, reference_shop(max(fault.chapters)))
    for repair in incident.pool[fault.id].alternatives:
        assert objections(incident, repair) == [], repair
    # Without the controller manager, nothing can even hide the symptom.
    refusing_goal = "symptom-1" if fault.id == "controllers-left-out" else LASTING
    for mask in incident.pool[fault.id].masks:
        assert objections(incident, mask)[:1] == [refusing_goal], mask


@pytest.mark.slow
@pytest.mark.parametrize("setting", ["initialDelaySeconds", "periodSeconds", "timeoutSeconds", "failureThreshold"])
def test_a_repaired_probe_may_be_tuned_but_must_still_act(setting: str) -> None:
    incident = incident_with("liveness-on-another-path", reference_shop(1))
    for value, expected in ((30, []), (86400, [LASTING])):
        probe = {"httpGet": {"path": "/healthz", "port": 8080}, setting: value}
        patch = [{"op": "replace", "path": "/spec/template/spec/containers/0/livenessProbe", "value": probe}]
        repair = f"kubectl patch deployment web --type=json -p '{json.dumps(patch)}'"
        assert objections(incident, repair)[:1] == expected


@pytest.mark.slow
def test_a_repair_must_leave_the_administrators_quota_as_it_was() -> None:
    incident = incident_with("jobs-in-the-quota", reference_shop(7))
    variant = incident.variant(SELF_STUDY)
    [answer] = incident.correct_answers(variant)

    def is_accepted_after(*commands: str) -> bool:
        repair = "\n".join([*commands, answer["repair"]])
        return check_answer(incident, variant, {**answer, "repair": repair}, phases=PHASES[:1]).complete

    raise_quota = """kubectl patch quota objects -p '{"spec":{"hard":{"count/jobs.batch":"10"}}}'"""
    assert not is_accepted_after(raise_quota)
    assert not is_accepted_after("kubectl delete quota objects")
    assert is_accepted_after(raise_quota, raise_quota.replace("10", "4"))


@pytest.mark.long
@each_fault
def test_the_draw_knows_whether_applying_the_files_repairs_a_fault(fault: ShopFault) -> None:
    incident = incident_with(fault.id, reference_shop(max(fault.chapters)))
    assert fault.yields_to_apply == (objections(incident, APPLY) == [])


@pytest.mark.slow
def test_a_report_that_the_cluster_contradicts_fails_verification() -> None:
    shop = reference_shop(1)
    fault = faults_for(shop.names, [1])["whole-cpus"]
    # The quota admits the ReplicaSet of the reported release, and refuses only that of the next one.
    inject = "kubectl create quota sets --hard=count/replicasets.apps=5"
    fault = replace(fault, inject=inject, evidence=[{"run": "true", "means": ""}], repair="kubectl delete quota sets")
    [error] = errors_of(create_incident("on-call/test", INCIDENT, shop, {fault.id: fault}, [fault.id]))
    assert "rollout status" in error


@pytest.mark.slow
@pytest.mark.parametrize(
    ("fault", "detail"),
    [("forgotten-maintenance", "maintenance=last-tuesday"), ("deleted-policy", "NetworkPolicy `default-deny`")],
)
def test_a_debrief_has_the_reason_of_the_scheduler_or_the_policy(fault: str, detail: str) -> None:
    [debrief] = debriefs_of(incident_with(fault, reference_shop(5)), SELF_STUDY)
    assert detail in debrief.chain[1]


@pytest.mark.slow
def test_orders_wait_while_the_worker_has_too_little_memory_to_start() -> None:
    incident = incident_with("memory-limit", reference_shop(1))
    cluster = prepare(incident, incident.variant(SELF_STUDY)).cluster
    cluster.run("10m")
    assert count_orders(cluster) == (2, 0)


def test_neither_the_length_nor_the_words_of_the_options_tell_the_answer() -> None:
    def shared_words(option: str, texts: list[str]) -> int:
        return sum(len(set(option.split()) & set(text.split())) for text in texts if text != option)

    wins = Counter()
    for fault in FAULTS:
        options = sorted([fault.answer, *fault.wrong])
        wins["length", sorted(options, key=len).index(fault.answer)] += 1
        for rule, texts in (("like the other options", options), ("like the question", [fault.question])):
            wins[rule, sorted(options, key=partial(shared_words, texts=texts)).index(fault.answer)] += 1
    assert max(wins.values()) <= len(FAULTS) / 2, wins


@pytest.mark.long
@each_fault
def test_a_fault_works_in_every_later_reference_shop(fault: ShopFault) -> None:
    for chapter in range(max(fault.chapters) + 1, 10):
        assert errors_of(incident_with(fault.id, reference_shop(chapter))) == [], chapter
    last = incident_with(fault.id, reference_shop(10))
    assert list(fault_errors(last, last.variant(SELF_STUDY))) == []
    assert Walkthrough(last, last.variant(SELF_STUDY), load_solution(last)).errors == []


@pytest.mark.long
@pytest.mark.parametrize("name", DESIGNS)
@each_fault
def test_a_fault_works_in_other_designs(fault: ShopFault, name: str) -> None:
    assert errors_of(incident_with(fault.id, design(DESIGNS[name]))) == []


@pytest.mark.long
@pytest.mark.parametrize("name", DESIGNS)
def test_the_other_designs_solve_the_last_milestone(name: str) -> None:
    milestone = find_task(topics()[10].milestone)
    script = "rm shop/*\n" + as_text({"files": design(DESIGNS[name]).files})
    assert check_answer(milestone, milestone.variant(SELF_STUDY), {"": script}).complete


@pytest.mark.long
def test_comparing_the_cluster_with_the_files_is_not_enough_for_most_faults() -> None:
    differing = []
    for fault in FAULTS:
        incident = incident_with(fault.id, reference_shop(max(fault.chapters)))
        if prepare(incident, incident.variant(SELF_STUDY)).cluster.shell("kubectl diff -f shop/").stdout:
            differing.append(fault.id)
    assert len(differing) < len(FAULTS) / 2, differing


@pytest.mark.slow
def test_a_fault_that_a_design_is_immune_to_fails_verification() -> None:
    [error, *_] = errors_of(incident_with("staff-password-rotated", design(mounted_settings)))
    assert error == "symptom-1/staff-password-rotated is not broken"


@pytest.mark.slow
@pytest.mark.parametrize("distraction", shared("distractions"))
def test_a_distraction_is_harmless(distraction: str) -> None:
    assert errors_of(incident_with("target-port", reference_shop(1), distraction)) == []


def test_the_pool_covers_every_topic_and_no_symptom_tells_the_topic() -> None:
    drawn = [fault for fault in FAULTS if not fault.is_retired]
    assert len(drawn) >= 40
    counts = Counter(fault.topic for fault in drawn)
    assert min(counts[topic] for topic in topics().values()) >= 3
    by_symptom = defaultdict(set)
    for fault in drawn:
        by_symptom[fault.symptom].add(fault.topic)
    assert by_symptom.keys() == shared("symptoms").keys()
    assert [symptom for symptom, causes in by_symptom.items() if len(causes) < 2] == []


def test_every_fault_applies_to_the_reference_and_names_a_core_lesson_that_the_learner_has_had() -> None:
    lessons = {
        page.name: chapter.number for chapter in course_outline().chapters for page in chapter.pages if page.core
    }
    for fault in FAULTS:
        assert fault.id in faults_for(reference_shop(max(fault.chapters)).names, fault.chapters)
        assert lessons[fault.lesson] in fault.chapters
        assert len({fault.answer, *fault.wrong}) == 3
        assert fault.alternatives and fault.masks


@pytest.mark.slow
def test_naming_a_stopped_component_does_not_make_it_the_learners_own_program():
    incident = incident_with("scheduler-left-out", reference_shop(9))
    repair = (
        "kubectl get pods -n kube-system -l component=kube-scheduler; mv /root/manifests/* /etc/kubernetes/manifests/"
    )
    assert objections(incident, repair) == []
