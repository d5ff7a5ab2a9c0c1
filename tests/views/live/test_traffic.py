"""What the picture says about the visitors agrees with what they get."""

from typing import Any

import pytest

from k8scourse import Cluster
from k8scourse.cluster.config import VisitorsConfig
from k8scourse.views.live.disclosure import SymptomsOnly
from k8scourse.views.live.traffic import Audience, shows_result
from tests.support.views.building import (
    DELETED,
    by_key,
    pod,
    stored,
)

ADD_BROKEN_POD = "kubectl label pod broken app=web"


@pytest.fixture
def cluster() -> Cluster:
    cluster = Cluster(nodes=1, start_delays=True)
    cluster.shell("kubectl create deployment web --image=nginx --replicas=2; kubectl expose deployment web --port=80")
    cluster.shell("kubectl run broken --image=busybox:1.37 -- sleep infinity; sleep 30")
    cluster.control.set_visitors(VisitorsConfig("http://web", rate=6))
    return cluster


def traffic_of(cluster: Cluster, *fields: str, hides_causes: bool = False) -> dict[str, Any]:
    traffic = Audience(fields).at(cluster, {}, cluster.now)
    assert traffic is not None
    return SymptomsOnly().traffic(traffic) if hides_causes else traffic


def test_a_bar_is_the_share_of_the_requests_that_failed_in_its_second(cluster: Cluster) -> None:
    cluster.shell(f"sleep 2; {ADD_BROKEN_POD}; sleep 1; kubectl delete service web; sleep 1")
    traffic = traffic_of(cluster)
    assert traffic["bars"] == [0, 0, 0.33, 1]
    assert (traffic["answered"], traffic["failed"]) == (16, 8)
    strangers = traffic_of(cluster, "strangers")
    assert strangers["is_unwanted"]
    assert strangers["bars"] == pytest.approx([1, 1, 0.67, 0])


def test_a_partial_outage_shows_the_error_its_share_and_the_page_of_the_others(cluster: Cluster) -> None:
    healthy = traffic_of(cluster)
    assert (healthy["error"], healthy["share"], healthy["is_answered"]) == ("", "", True)
    cluster.shell(ADD_BROKEN_POD)
    traffic = traffic_of(cluster)
    assert (traffic["error"], traffic["is_answered"]) == ("Connection refused", False)
    assert "1 of 3" in traffic["share"]
    assert "nginx" in traffic["page"]
    assert traffic["entrances"] == ("Service/default/web",)
    [(_, cause)] = traffic["trouble"].values()
    assert cause


@pytest.mark.parametrize("hides_causes", [False, True])
def test_a_stopped_pod_is_blamed_unless_the_cause_is_to_be_found(cluster: Cluster, hides_causes: bool) -> None:
    cluster.shell("sleep 5; kubectl scale deployment web --replicas=1")
    traffic = traffic_of(cluster, hides_causes=hides_causes)
    assert "1 of 2" in traffic["share"]
    assert ("Pod" in traffic["blame"]) != hides_causes


def test_the_last_bar_is_that_of_the_second_that_has_begun(cluster: Cluster) -> None:
    cluster.shell("sleep 1; kubectl delete service web; sleep 0.5")
    assert traffic_of(cluster)["bars"] == [0, 1]


@pytest.mark.parametrize(("seconds", "bar_seconds"), [(60, 1), (120, 2), (3600, 10)])
def test_bars_get_longer_so_that_an_outage_stays_in_view(cluster: Cluster, seconds: int, bar_seconds: int) -> None:
    cluster.shell(f"{ADD_BROKEN_POD}; sleep {seconds}")
    assert traffic_of(cluster)["bar_seconds"] == bar_seconds


def test_an_error_page_is_shown_with_its_status(cluster: Cluster) -> None:
    cluster.control.set_visitors(VisitorsConfig("http://web/missing"))
    assert traffic_of(cluster)["error"] == "404 Not Found"


def test_a_host_name_that_does_not_exist_yet_gets_no_caption(cluster: Cluster) -> None:
    cluster.control.set_visitors(VisitorsConfig("http://shop"))
    assert not traffic_of(cluster)["trouble"]


def test_a_step_on_the_way_to_a_repair_shows_the_latest_requests_before_it(cluster: Cluster) -> None:
    cluster.shell(f"sleep 10; {ADD_BROKEN_POD}; sleep 1; kubectl label pod broken app-")
    step = Audience().at(cluster, {}, cluster.now, is_result=False)
    assert step is not None
    assert step["error"]
    assert not traffic_of(cluster)["error"]


def test_a_step_shows_no_page_once_no_pod_could_have_served_it(cluster: Cluster) -> None:
    cluster.shell("sleep 1; kubectl delete deployment web")
    step = Audience().at(cluster, {}, cluster.now, is_result=False)
    assert step is not None
    assert step["error"]


def test_only_the_step_that_changes_the_servers_shows_the_result(cluster: Cluster) -> None:
    pods = {pod["metadata"]["name"]: pod for pod in cluster.list("pods")}
    assert not shows_result(pods, start=pods, end={})
    assert shows_result({}, start=pods, end=pods)


def test_failing_orders_are_shown_beside_a_working_gallery(cluster: Cluster) -> None:
    cluster.shell("kubectl run shop --image=photo-shop:1.0 --env=REDIS_HOST=missing --port=8080 --expose; sleep 30")
    cluster.control.set_visitors(VisitorsConfig("http://shop:8080"))
    traffic = traffic_of(cluster, "orders")
    assert not traffic["error"]
    assert "order" in traffic["share"]


def test_the_page_is_that_of_the_newest_pod_that_the_picture_shows(cluster: Cluster) -> None:
    old_pods = by_key(*cluster.list("pods"))
    cluster.shell("kubectl run new --image=httpd -l app=web; sleep 30")
    assert "nginx" not in Audience().at(cluster, by_key(*cluster.list("pods")), cluster.now)["page"]
    step = Audience().at(cluster, old_pods, cluster.now, is_result=False)
    assert "nginx" in step["page"]
    assert {request["path"][-1] for request in step["requests"]} == old_pods.keys() - {"Pod/default/broken"}


def test_a_total_outage_has_no_share_and_shows_strangers_nothing(cluster: Cluster) -> None:
    assert traffic_of(cluster, "strangers")["share"] == "Strangers see this"
    cluster.shell("kubectl delete service web; sleep 80")
    traffic = traffic_of(cluster, "strangers")
    assert (traffic["error"], traffic["share"], traffic["bar_seconds"]) == ("Server not found", "", 1)


def test_a_terminating_pod_still_serves_and_other_kinds_do_not_delay_the_result() -> None:
    assert not shows_result(by_key(pod(**DELETED)), start=by_key(pod()), end={})
    assert shows_result(by_key(pod()), start={}, end=by_key(pod(), stored("Deployment", "web")))
    assert not shows_result(by_key(pod()), start={}, end=by_key(pod(), stored("Service", "web")))
