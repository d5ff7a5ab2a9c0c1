"""A goal counts the requests that failed after the task began."""

import pytest

from k8scourse.checking.answer_cluster import AnswerBackend
from k8scourse.checking.keywords.visitor_steps import fail_node, failed_requests, start_visitors, survives
from k8scourse.checking.starting_state import prepare
from k8scourse.content.loader import find_task
from k8scourse.scenario.context import ScenarioContext
from k8scourse.scenario.keywords import NotSimulatedError
from tests.support.checking.answers import run
from tests.support.checking.contexts import UNKNOWN_SERVER, WEB, code_of, context_after, context_of_stage

OUTAGE = "for count in 0 1; do kubectl scale deployment web --replicas=$count; sleep 10; done"


def visited(url="http://web"):
    context = context_after(WEB)
    start_visitors(context, url)
    context.backend.cluster.run("5s")
    return context


def test_the_limit_is_inclusive_and_an_outage_before_the_start_does_not_count():
    context = visited()
    run(context.backend.cluster, OUTAGE)
    failed = failed_requests(context, {"at_most": 0}).found.facts["failed"]
    assert failed_requests(context, {"at_most": failed}) is None
    assert code_of(failed_requests(context, {"at_most": failed - 1})) == "requests_failed"
    later = ScenarioContext(AnswerBackend(context.backend.cluster).fork())
    assert failed_requests(later, {"at_most": 0}) is None


def test_a_site_that_never_answers_meets_no_limit():
    assert code_of(failed_requests(visited("http://other"), {"at_most": 1000})) == "no_request_answered"


@pytest.mark.parametrize(
    ("argument", "code"),
    [({"of": "app=web"}, "requests_failed"), ({"of": "app=db"}, None), ({"of": "app=web", "silent_for": "10s"}, None)],
)
def test_visitors_notice_a_power_cut_but_not_a_few_missed_heartbeats(argument, code):
    context = visited()
    fail_node(context, argument)
    context.backend.cluster.run("1m")
    assert code_of(failed_requests(context, {"at_most": 0})) == code


def test_a_node_that_is_silent_for_a_minute_loses_its_visitors():
    context = visited()
    fail_node(context, {"of": "app=web", "silent_for": "1m"})
    assert code_of(failed_requests(context, {"at_most": 0})) == "requests_failed"


def test_no_limit_is_met_without_visitors_or_decided_with_an_unknown_program():
    assert code_of(failed_requests(context_after(WEB), {"at_most": 0})) == "no_request_answered"
    context = context_after(UNKNOWN_SERVER)
    start_visitors(context, "http://web")
    context.backend.cluster.run("5s")
    with pytest.raises(NotSimulatedError):
        failed_requests(context, {"at_most": 0})


@pytest.mark.parametrize(("address", "code"), [("192.0.2.7", None), ("198.51.100.7", "no_request_answered")])
def test_visitors_come_from_the_stated_address(address, code):
    allowlist = "nginx.ingress.kubernetes.io/allowlist-source-range=192.0.2.0/24"
    ingress = f"kubectl create ingress web --class=nginx --rule='web.example/*=web:80' --annotation={allowlist}"
    context = context_after(f"{WEB}\n{ingress}", "", "ingress-nginx")
    start_visitors(context, {"url": "http://web.example", "from": address})
    context.backend.cluster.run("5s")
    assert code_of(failed_requests(context, {"at_most": 0})) == code


def test_a_drill_with_a_problem_fails_the_goal():
    assert code_of(survives(context_of_stage("prints"), "Intruder")) == "drill_failed"


def test_the_launch_of_a_program_is_played_where_its_files_were_deployed():
    task = find_task("capstone/ship-it")
    context = context_after(WEB)
    context.backend.deployed = prepare(task, task.variant("1")).cluster
    assert code_of(survives(context, "Launch")) == "drill_failed"
