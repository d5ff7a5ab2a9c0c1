"""Damage that no object's state shows."""

from k8scourse.cluster.config import VisitorsConfig
from k8scourse.kube.machinery.duration import SECOND
from k8scourse.views.live.damage import broken_routes, orders_fail, refusal_since
from k8scourse.views.live.scene_builder import SceneBuilder
from tests.support.views.building import (
    cluster_after,
    lines_of,
    observed,
    scene_of,
)

WEB = "kubectl run web --image=nginx --port=80 --expose"


def test_the_latest_refusal_of_a_client_is_drawn_from_its_moment_until_the_next_command():
    cluster = cluster_after("""kubectl create quota none --hard=pods=0; kubectl run first --image=nginx
        sleep 1; kubectl run second --image=nginx; kubectl create deployment third --image=nginx; sleep 1""")
    refusal = refusal_since(cluster, 0)
    assert refusal.request == "create pods"
    assert (refusal.time, refusal.namespace, refusal.error) == (cluster.now - SECOND, "default", "")
    builder = SceneBuilder()
    observed(builder, cluster)
    observed(builder, cluster)
    assert lines_of(builder.scene_at(cluster, {}, refusal.time)) == [f"Request {refusal.request}: Refused"]
    assert builder.scene_at(cluster, {}, refusal.time - 1).is_empty
    builder.begin_story()
    observed(builder, cluster)
    assert builder.scene_at(cluster, {}, cluster.now).is_empty


def test_a_broken_route_is_told_once_and_marked_until_it_is_repaired():
    cluster = cluster_after(WEB, addons=["ingress-nginx"])
    for name in ("api", "web"):
        cluster.kubectl(f"create ingress {name} --class=nginx --rule={name}.example/*={name}:80")
    assert list(broken_routes(cluster)) == ["Ingress/default/api"]
    builder = SceneBuilder()
    assert observed(builder, cluster) == ["The Ingress api does not work."]
    assert observed(builder, cluster, "kubectl create configmap other") == []
    assert [card.finding for card in scene_of(builder, cluster).routes] == ["failing", None]
    observed(builder, cluster, "kubectl expose pod web --name=api")
    assert [card.finding for card in scene_of(builder, cluster).routes] == [None, None]


def test_a_failed_request_says_how_it_failed():
    cluster = cluster_after(WEB)
    results = {
        "localhost:81/": "was refused",
        "typo/": "failed, because the name was not found",
    }
    for address, result in results.items():
        captions = observed(SceneBuilder(), cluster, f"kubectl exec web -- curl http://{address}")
        assert captions == [f"A request to http://{address} {result}."]


def test_orders_do_not_fail_without_a_server_error():
    cluster = cluster_after(WEB)
    for url in ("http://web", "http://typo"):
        cluster.control.set_visitors(VisitorsConfig(url))
        assert not orders_fail(cluster)
