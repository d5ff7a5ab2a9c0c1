"""Visitors count what happens to their requests, and change nothing."""

from collections.abc import Sequence
from unittest.mock import patch

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from k8scourse import Cluster
from k8scourse.kube.component_helpers.turns import Turn

DEPLOY = "kubectl create deployment web --image=nginx --replicas=2; sleep 10; kubectl expose deployment web --port=80"
INTRUDER = "kubectl run wrong --image=redis -l app=web"


def visited() -> Cluster:
    cluster = Cluster(nodes=2, visitors={"url": "http://web", "rate": 3})
    cluster.shell(DEPLOY)
    return cluster


def counts(cluster: Cluster) -> tuple[int, int]:
    return cluster.view.visitors.counts(cluster.now)


def test_requests_fail_for_as_long_as_no_pod_serves_them():
    cluster = visited()
    cluster.shell("sleep 10; kubectl scale deployment web --replicas=0; sleep 5")
    during = cluster.now
    cluster.shell("kubectl scale deployment web --replicas=1; sleep 3600")
    assert counts(cluster) == (3 * 3610, 3 * 5)
    assert cluster.view.visitors.counts(during) == (30, 15)


def test_one_bad_pod_of_three_fails_a_third_of_the_requests():
    cluster = visited()
    cluster.shell(f"{INTRUDER}; sleep 600")
    assert counts(cluster) == (1200, 600)
    failed = [visit.path for visit in cluster.view.visits(cluster.now)[:3] if not visit.is_answered]
    assert failed == [("Service/default/web", "Pod/default/wrong")]


def test_visitors_notice_a_change_inside_a_container():
    cluster = visited()
    cluster.shell("sleep 1000; kubectl exec deploy/web -- rm /usr/share/nginx/html/index.html; sleep 10")
    assert counts(cluster)[1] == 15


@pytest.mark.slow
@settings(max_examples=10)
@given(st.lists(st.integers(1, 2500), min_size=1, max_size=6))
def test_counts_depend_neither_on_looking_nor_on_how_time_is_divided(milliseconds):
    watched = Cluster(nodes=2, start_delays=True, visitors={"url": "http://web"})
    watched.shell(f"{DEPLOY}; kubectl delete pods --all; {INTRUDER}")
    unwatched = watched.fork()
    for duration in milliseconds:
        watched.run(f"{duration}ms")
        watched.view.visits(watched.now)
    unwatched.run(f"{sum(milliseconds)}ms")
    assert counts(watched) == counts(unwatched)


def test_visitors_leave_no_trace():
    quiet = Cluster(nodes=2)
    quiet.shell(DEPLOY)
    script = "sleep 60; kubectl logs deploy/web; kubectl scale deploy/web --replicas=3; kubectl get pods -o yaml"
    assert str(visited().shell(script)) == str(quiet.shell(script))


@pytest.mark.parametrize("entry", ["http://web", {}, {"url": "tcp://web:1"}, {"url": "http://web", "rate": 0}])
def test_invalid_settings_are_rejected(entry):
    with pytest.raises(ValueError, match="visitors"):
        Cluster(visitors=entry)


SHOP = """
kubectl create deployment albums --image=photo-shop:1.0 --replicas={albums} -- python -m photo_shop albums
kubectl create deployment web --image=photo-shop:1.0 --replicas={web}
kubectl set env deployment/web ALBUMS_URL=http://albums
kubectl expose deployment albums --port=80 --target-port=8080
kubectl expose deployment web --port=80 --target-port=8080 --type=LoadBalancer
kubectl create ingress shop --class=nginx --rule='shop.example/*=web:80'
kubectl run wrong --image=redis -l app={broken}
sleep 30
"""


@pytest.mark.slow
@settings(max_examples=8)
@given(
    web=st.integers(1, 4),
    albums=st.integers(1, 3),
    broken=st.sampled_from(["web", "albums", "nothing"]),
    visitors=st.sampled_from([{"url": "http://web"}, {"url": "http://shop.example", "from": "outside"}]),
)
def test_tracing_equal_visits_once_gives_the_results_of_tracing_them_all(web, albums, broken, visitors):
    def results() -> tuple[object, ...]:
        cluster = Cluster(nodes=2, addons=["ingress-nginx"], visitors=visitors)
        cluster.shell(SHOP.format(web=web, albums=albums, broken=broken))
        cluster.run("1m")
        return counts(cluster), cluster.view.visits(cluster.now - 1), cluster.view.visits(cluster.now)

    def choose_and_never_recur(turn: Turn, options: Sequence[object]) -> object:
        return options[turn.number % len(options)]

    once = results()
    with patch.object(Turn, "choose", choose_and_never_recur):
        assert results() == once
    assert sum(once[0]) > 0


def test_a_choice_cannot_use_the_number_of_a_request_without_a_record():
    turn = Turn(7)
    assert (turn.choose("ab"), turn.choose("abc"), turn.period) == ("b", "b", 6)
    with pytest.raises(TypeError):
        _ = turn % 2  # type: ignore[operator]
    assert (turn.number, turn.period) == (7, 0)
