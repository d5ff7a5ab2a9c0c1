"""`course status` lists what is the learner's, and neither alarms nor reassures without a reason."""

import json

import pytest

from k8scourse import Cluster
from k8scourse.analysis.status.result import Assessment, Entry
from k8scourse.course.sandbox.sandbox_cluster import SANDBOX_CLUSTER
from k8scourse.views.policies.connection_graph import connection_graph
from tests.support.analysis.status import entries

WEB = "kubectl create deployment web --image=nginx:1.27; kubectl expose deployment web --port=80"
REQUESTS = "kubectl set resources deployment web --requests=cpu=100m"
AUTOSCALE = "kubectl autoscale deployment web --cpu=50% --max=3"
AUTOSCALER = "horizontalpodautoscaler/web"
INGRESS = "kubectl create ingress web --class=nginx --rule='shop.test/*=web:80'"


def after(*commands: str) -> Cluster:
    cluster = Cluster.from_config(SANDBOX_CLUSTER)
    assert cluster.shell("\n".join(["set -e; sleep 15", *commands, "set +e"])).ok
    return cluster


def entry(cluster: Cluster, target: str) -> Entry:
    (only,) = (one for one in entries(cluster) if one.target == target)
    return only


def apply(obj: object) -> str:
    return f"kubectl apply -f - <<< '{json.dumps(obj)}'"


def policy(name: str, **spec: object) -> str:
    obj = {"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": name}, "spec": spec}
    return apply(obj)


def test_each_object_of_the_learner_is_listed_once_wherever_it_is() -> None:
    cluster = after(
        "kubectl create configmap settings",
        "kubectl create deployment agent -n kube-system --image=nginx:1.27",
        "kubectl create clusterrolebinding ann --clusterrole=missing --user=ann",
        policy("unused", podSelector={"matchLabels": {"app": "none"}}),
        "sleep 30",
    )
    assert sorted(one[:2] for one in entries(cluster)) == [
        ("clusterrolebinding/ann", Assessment.BROKEN),
        ("configmap/settings", Assessment.UNTESTED),
        ("deployment/agent -n kube-system", Assessment.RUNS),
        ("networkpolicy/unused", Assessment.DOUBTFUL),
    ]


def test_a_blocked_service_is_explained_by_the_client_that_it_admits() -> None:
    cluster = after(
        WEB,
        "for name in first second admitted; do kubectl run $name --image=nginx:1.27; done",
        policy("closed", policyTypes=["Ingress", "Egress"]),
        policy("entrance", ingress=[{"from": [{"podSelector": {"matchLabels": {"run": "admitted"}}}]}]),
        "sleep 30",
    )
    remark = entry(cluster, "service/web").remark
    assert "admitted" in remark
    assert "80/TCP" not in entry(cluster, "networkpolicy/entrance").remark
    assert "ingress-nginx" not in str(cluster.explain("service/web"))
    assert {peer.group for peer in connection_graph(cluster).clients} == {"default", "outside"}


@pytest.mark.parametrize(("route", "assessment"), [(INGRESS, Assessment.WORKS), ("", Assessment.DOUBTFUL)])
def test_the_ingress_controller_uses_only_a_service_that_an_ingress_names(route: str, assessment: Assessment) -> None:
    controller = {"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "ingress-nginx"}}}
    entrance = policy("entrance", ingress=[{"from": [controller]}])
    cluster = after(WEB, route, entrance, "kubectl run other --image=nginx:1.27; sleep 30")
    assert entry(cluster, "service/web").assessment is assessment


@pytest.mark.parametrize(("path", "works"), [("/", True), ("/missing", False)])
def test_a_route_names_the_request_that_was_tried(path: str, works: bool) -> None:
    route = entry(after(WEB, INGRESS.replace("/*", path), "sleep 30"), "ingress/web")
    assert f"http://shop.test{path}" in route.remark
    assert (route.assessment is Assessment.WORKS) == works


@pytest.mark.slow
@pytest.mark.parametrize(("requests", "last"), [(REQUESTS, Assessment.ASSUMED), ("", Assessment.BROKEN)])
def test_an_autoscaler_waits_until_it_has_metrics(requests: str, last: Assessment) -> None:
    cluster = after(WEB, requests, AUTOSCALE)
    assessments = []
    for _ in range(7):
        assessments.append(entry(cluster, AUTOSCALER).assessment)
        cluster.run("10s")
    assert list(dict.fromkeys(assessments)) == [Assessment.WAITING, last]


def test_there_are_metrics_only_while_their_server_runs() -> None:
    cluster = after(WEB, REQUESTS, AUTOSCALE, "sleep 600")
    for replicas in (0, 1):
        cluster.shell(f"kubectl scale deployment metrics-server -n kube-system --replicas={replicas}; sleep 60")
        runs = bool(replicas)
        assert cluster.kubectl("top nodes").ok == runs
        assert str(runs) in cluster.kubectl("get apiservice v1beta1.metrics.k8s.io").stdout
        assert (entry(cluster, AUTOSCALER).assessment is Assessment.BROKEN) != runs
        assert ("metrics-server" in entry(cluster, AUTOSCALER).remark) != runs
        assert ("earlier" in cluster.explain(AUTOSCALER).details()) != runs


@pytest.mark.parametrize(("port", "assessment"), [(80, Assessment.UNTESTED), (81, Assessment.DOUBTFUL)])
def test_a_service_without_clients_is_doubted_only_if_no_rule_opens_its_port(port: int, assessment: Assessment) -> None:
    rule = {"from": [{"podSelector": {}}], "ports": [{"port": port}]}
    assert entry(after(WEB, policy("neighbors", ingress=[rule]), "sleep 30"), "service/web").assessment is assessment


@pytest.mark.parametrize("opening", [INGRESS, policy("public", ingress=[{}])], ids=["ingress", "policy"])
def test_an_entry_point_works_although_a_backend_cannot_call_it(opening: str) -> None:
    closed = policy("closed", podSelector={"matchLabels": {"run": "db"}}, policyTypes=["Egress"])
    service = entry(after(WEB, opening, closed, "kubectl run db --image=redis:7; sleep 30"), "service/web")
    assert service.assessment is Assessment.WORKS
    assert service.remark.index("succeeded") < service.remark.index("default/db")
    assert "metrics-server" not in service.remark
    assert "default/closed" not in service.remark


def test_a_selector_that_is_too_broad_shows_both_pods() -> None:
    cluster = after(
        "kubectl run site --image=nginx:1.27 -l app=shop; kubectl run cache --image=redis:7 -l app=shop",
        "kubectl expose pod cache --name=store --port=6379; sleep 30",
    )
    remark = entry(cluster, "service/store").remark
    assert "cache answers" in remark
    assert "site refuses" in remark


POSTGRES = {"image": "postgres:16", "env": [{"name": "POSTGRES_PASSWORD", "value": "tulip"}]}
ALBUMS = {"image": "photo-shop:1.0", "args": ["albums"]}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("container", "path", "is_idle"),
    [
        (POSTGRES, "", True),
        (POSTGRES, "/data", True),
        (POSTGRES, "/var/lib/postgresql", True),
        ({**POSTGRES, "env": [*POSTGRES["env"], {"name": "PGDATA", "value": "/data/pg"}]}, "/data", False),
        ({"image": "mongo:8"}, "/var/lib/mongodb", True),
        ({"image": "redis:7"}, "/data", False),
        ({"image": "redis:7", "args": ["--dir", "/store"]}, "/store", False),
        (ALBUMS, "/pictures", True),
        ({**ALBUMS, "env": [{"name": "PICTURES_DIR", "value": "/pictures"}]}, "/pictures", False),
        ({"image": "example.org/unknown"}, "/anywhere", False),
    ],
)
def test_a_claim_without_the_data_of_its_program_is_named(container: dict, path: str, is_idle: bool) -> None:
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    mounts = [{"name": "disk", "mountPath": path}] if path else []
    pod = {
        "containers": [{"name": "main", "volumeMounts": mounts, **container}],
        "volumes": [{"name": "disk", "persistentVolumeClaim": {"claimName": "books"}}],
    }
    cluster = after(
        apply({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "books"}, "spec": claim}),
        apply({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "db"}, "spec": pod}),
        "kubectl wait --for=condition=Ready pod/db --timeout=2m",
    )
    assert [one.assessment is Assessment.DOUBTFUL for one in entries(cluster)] == [is_idle] * 2


@pytest.mark.parametrize(("port", "assessment"), [(80, Assessment.WORKS), (8080, Assessment.DOUBTFUL)])
def test_a_headless_service_maps_no_named_port(port: int, assessment: Assessment) -> None:
    container = {"name": "main", "image": "nginx:1.27", "ports": [{"name": "http", "containerPort": 80}]}
    metadata = {"name": "web", "labels": {"app": "web"}}
    cluster = after(
        apply({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": {"containers": [container]}}),
        f"kubectl expose pod web --cluster-ip=None --port={port} --target-port=http; sleep 30",
    )
    assert entry(cluster, "service/web").assessment is assessment
