"""Each limit of a load report is compared with its own figure."""

import pytest

from k8scourse.checking.keywords.load_steps import deliver, generate, load_report
from k8scourse.checking.phases import PHASES
from tests.support.checking.answers import create
from tests.support.checking.contexts import WEB, code_of, context_after


@pytest.mark.parametrize(("limit", "figure"), [("pod_minutes_at_most", 2), ("queue_at_most", 120)])
def test_one_overloaded_pod_just_meets_a_limit_that_equals_its_figure(limit, figure):
    context = context_after(WEB)
    target = {"target": "deployment/web"}
    generate(context, {**target, "rate": "00:00 2/s", "service_time": "1s"})
    context.backend.cluster.run("2m")
    assert load_report(context, {**target, limit: figure}) is None
    assert code_of(load_report(context, {**target, limit: figure - 1})) == "load_exceeds"


def test_an_hour_of_one_pod_is_sixty_minutes():
    context = context_after(WEB)
    generate(context, {"target": "deployment/web", "rate": "00:00 0/s"})
    context.backend.cluster.run("1h")
    assert load_report(context, {"target": "deployment/web", "pod_minutes_at_most": 59.5}).found.facts["amount"] == 60


SCALED_JOB = """
pollingInterval: 100
triggers: [{type: redis, metadata: {address: "redis.default:6379", listName: invoices, listLength: "1"}}]
jobTargetRef: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: busybox}]}}}
"""


def test_messages_that_arrive_just_after_a_poll_wait_for_the_whole_interval():
    setup = create("ScaledJob", "invoices", SCALED_JOB, "keda.sh/v1alpha1")
    context = context_after(setup, "sleep 50", "keda")
    context.backend.pending_phase = PHASES[0]
    deliver(context, {"scaled_job": "invoices", "messages": 3})
    cluster = context.backend.cluster
    cluster.run("99s")
    assert not cluster.list("jobs")
    cluster.run("2s")
    assert len(cluster.list("jobs")) == 3
