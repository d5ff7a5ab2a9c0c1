"""Probes, readiness and schedules are judged by what they do."""

import pytest

from k8scourse.course.checking.keywords.behavior_steps import all_ready, kept, probe, schedule
from tests.support.course.answers import patch_container
from tests.support.course.contexts import WEB, code_of, context_after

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
