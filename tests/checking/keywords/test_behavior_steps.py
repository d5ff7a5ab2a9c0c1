"""Probes, readiness and schedules are judged by what they do."""

import pytest

from k8scourse import Cluster
from k8scourse.checking.answer_cluster import AnswerBackend
from k8scourse.checking.keywords.behavior_steps import (
    all_ready,
    commits_despite,
    kept,
    probe,
    schedule,
    was_cut_off,
)
from k8scourse.scenario.context import ScenarioContext
from k8scourse.scenario.findings import ObjectMissing
from tests.support.checking.answers import create, patch_container, patch_pod, run
from tests.support.checking.contexts import WEB, code_of, context_after

TARGET = {"kind": "Deployment", "name": "web"}
PROBED = f"{WEB}\n" + patch_container("readinessProbe: {httpGet: {port: 80}}")


@pytest.mark.parametrize(
    ("settings", "asked", "code"),
    [
        ("{}", {"succeeds": True, "no_slower": True}, None),
        ("{}", {"type": "liveness"}, "probe_missing"),
        ("{httpGet: null, exec: {command: ['true']}}", {}, "probe_blind"),
        ("{httpGet: {port: 81}}", {"succeeds": True}, "probe_fails"),
        ("{initialDelaySeconds: 9}", {"begins_within": 9}, None),
        ("{initialDelaySeconds: 9}", {"begins_within": 8}, "probe_late"),
        ("{periodSeconds: 15, failureThreshold: 2}", {"no_slower": True}, None),
        ("{timeoutSeconds: 11}", {"no_slower": True}, "probe_slower"),
    ],
)
def test_a_probe_must_notice_a_failure_in_time(settings, asked, code):
    context = context_after(PROBED, patch_container(f"readinessProbe: {settings}"))
    assert code_of(probe(context, {**TARGET, "type": "readiness", **asked})) == code


@pytest.mark.parametrize(
    ("command", "is_ready", "is_kept"),
    [
        ("scale deployment web --replicas=2", True, True),
        ("scale deployment web --replicas=0", False, False),
        ("set image deployment/web nginx=nginx:1.277", False, True),
        ("delete pods --all", True, False),
    ],
)
def test_a_stuck_rollout_is_not_ready_and_a_replacement_is_not_the_original(command, is_ready, is_kept):
    context = context_after(WEB, f"kubectl {command}")
    assert (all_ready(context, TARGET) is None) == is_ready
    assert (kept(context, {"kind": "Pod", "selector": "app=web"}) is None) == is_kept


@pytest.mark.parametrize(
    ("suspend", "longest", "shortest", "code"),
    [
        ("false", "144h", "24h", None),
        ("false", "143h", "24h", "schedule_too_rare"),
        ("false", "144h", "25h", "schedule_too_frequent"),
        ("true", "144h", "24h", "schedule_inactive"),
    ],
)
def test_a_schedule_is_bounded_by_its_longest_and_shortest_pause(suspend, longest, shortest, code):
    setup = "kubectl create cronjob backup --image=busybox --schedule='0 3 * * 1,2'"
    context = context_after(setup, f"kubectl patch cronjob backup -p 'spec: {{suspend: {suspend}}}'")
    argument = {"kind": "CronJob", "name": "backup", "at_least_every": longest, "at_most_every": shortest}
    assert code_of(schedule(context, argument)) == code


@pytest.mark.parametrize(
    ("kind", "settings", "code"),
    [
        ("liveness", "httpGet: {port: 80}", None),
        ("liveness", "httpGet: {port: 81}, failureThreshold: 1", "probe_fails"),
        ("startup", "httpGet: {port: 80}", None),
        ("startup", "httpGet: {port: 81}", "probe_fails"),
    ],
)
def test_a_liveness_or_startup_probe_succeeds_only_if_its_own_container_does(kind, settings, code):
    helper = "{name: a-helper, image: redis}"
    answer = patch_pod(f"containers: [{{name: nginx, {kind}Probe: {{{settings}, periodSeconds: 1}}}}, {helper}]")
    assert code_of(probe(context_after(WEB, answer), {**TARGET, "type": kind, "succeeds": True})) == code


def test_a_probe_without_a_delay_begins_at_once_and_needs_to_succeed_in_only_one_pod():
    context = context_after(PROBED, "kubectl cordon n1; kubectl scale deployment web --replicas=2; sleep 10")
    assert probe(context, {**TARGET, "type": "readiness", "succeeds": True, "begins_within": 0}) is None


@pytest.mark.parametrize("keyword", [probe, all_ready, schedule])
def test_a_missing_object_meets_no_expectation(keyword):
    assert keyword(context_after(""), TARGET).found == ObjectMissing("Deployment", "web")


def test_a_schedule_for_a_day_that_never_comes_is_inactive():
    context = context_after("kubectl create cronjob backup --image=busybox --schedule='0 3 30 2 *'")
    argument = {"kind": "CronJob", "name": "backup", "at_least_every": "9000h"}
    assert code_of(schedule(context, argument)) == "schedule_inactive"


def test_a_pod_that_is_terminating_is_not_kept():
    context = context_after("kubectl run web --image=busybox -- sleep infinity", "kubectl delete pod web --wait=false")
    assert code_of(kept(context, {"kind": "Pod", "selector": "run=web"})) == "original_gone"


def raft_after(members, script):
    cluster = Cluster.from_config({"raft": {"nodes": list(range(1, members + 1))}})
    run(cluster, f"raft campaign 1; raft run 5; {script}")
    return ScenarioContext(AnswerBackend(cluster))


@pytest.mark.parametrize(("members", "max_failures"), [(1, 0), (2, 0), (3, 1), (4, 1), (5, 2)])
def test_a_committed_value_survives_the_failure_of_fewer_than_half_of_the_voters(members, max_failures):
    context = raft_after(members, "raft propose 1 x; raft run 5")
    assert commits_despite(context, {"failures": max_failures, "value": "x"}) is None
    assert code_of(commits_despite(context, {"failures": max_failures + 1, "value": "x"})) == "quorum_lost"
    assert code_of(commits_despite(context, {"failures": 0, "value": "y"})) == "write_uncommitted"


def test_only_a_member_of_a_minority_was_cut_off():
    context = raft_after(3, "raft partition 1 2,3; raft run 5; raft heal")
    assert [code_of(was_cut_off(context, node)) for node in (1, 2)] == [None, "never_cut_off"]
    assert code_of(was_cut_off(context_after(""), 1)) == "never_cut_off"


def test_the_voters_are_counted_by_the_members_that_have_the_value():
    remove = "raft crash 3; raft change 1 r3; raft run 5; raft propose 1 x; raft run 5"
    assert code_of(commits_despite(raft_after(3, remove), {"failures": 1, "value": "x"})) == "quorum_lost"
    add = "raft propose 1 x; raft run 5; raft crash 4; raft spawn 5; raft change 1 v5; raft run 9"
    assert commits_despite(raft_after(4, add), {"failures": 2, "value": "x"}) is None


@pytest.mark.parametrize(("paused", "code"), [("false", None), ("true", "schedule_inactive")])
def test_a_paused_backup_schedule_is_inactive(paused, code):
    setup = create("Schedule", "hourly", f"{{schedule: '@hourly', paused: {paused}, template: {{}}}}", "velero.io/v1")
    argument = {"kind": "Schedule", "name": "hourly", "at_least_every": "1h"}
    assert code_of(schedule(context_after("", setup, "velero"), argument)) == code
