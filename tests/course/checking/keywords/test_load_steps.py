"""Each limit of a load report is compared with its own figure."""

import pytest

from k8scourse.course.checking.keywords.load_steps import generate, load_report
from tests.support.course.contexts import WEB, code_of, context_after


@pytest.mark.parametrize(("limit", "figure"), [("pod_minutes_at_most", 2), ("queue_at_most", 120)])
def test_one_overloaded_pod_just_meets_a_limit_that_equals_its_figure(limit, figure):
    context = context_after(WEB)
    target = {"target": "deployment/web"}
    generate(context, {**target, "rate": "00:00 2/s", "service_time": "1s"})
    context.backend.cluster.run("2m")
    assert load_report(context, {**target, limit: figure}) is None
    assert code_of(load_report(context, {**target, limit: figure - 1})) == "load_exceeds"
