"""`what_if` sends the same requests to every entrance of both forks, whatever the change is."""

import json
from functools import cache

import pytest

from k8scourse import Cluster
from tests.support.exports import exported, guide_kinds, load

SETUP = """
kubectl create deployment web --image=nginx --port=80; kubectl expose deployment web
kubectl create deployment api --image=corp.example/api:1 --port=80; kubectl expose deployment api
kubectl create deployment monitor --image=corp.example/monitor:1
kubectl set env deployment monitor WEB_URL=http://web API_URL=http://api
"""
SHAPES = {
    "host": "--class=nginx --rule='shop.test/*=web:80'",
    "no host": "--class=nginx --rule='/*=web:80'",
    "wildcard": "--class=nginx --rule='*.shop.test/*=web:80'",
    "default backend": "--class=nginx --default-backend=web:80",
    "certificate": "--class=nginx --rule='shop.test/*=web:80,tls'",
    "page that is missing": "--class=nginx --rule='shop.test/missing=web:80'",
    "unknown program": "--class=nginx --rule='shop.test/*=api:80'",
    "no class": "--rule='shop.test/*=web:80'",
}


def policy(*peers):
    body = {"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "inside"}}
    body["spec"] = {"podSelector": {}, "ingress": [{"from": [{"podSelector": {}}, *peers]}]}
    return f"kubectl apply -f - <<< '{json.dumps(body)}'"


def namespace(**labels):
    return {"namespaceSelector": {"matchLabels": labels}}


CONTROLLER = namespace(**{"kubernetes.io/metadata.name": "ingress-nginx"})


@cache
def site(options=SHAPES["host"], script="true", is_copy=False):
    if is_copy:
        return load(exported(site(options, script), guide_kinds()))
    cluster = Cluster(addons="ingress-nginx")
    cluster.shell(f"{SETUP} kubectl create ingress shop {options}; {script}; sleep 60", check=True)
    return cluster


def closed_kinds(impact):
    return {change.server[0] for change in impact.cut_off}


def test_a_policy_that_locks_out_the_controller_takes_the_site_offline():
    impact = site().what_if(policy())
    assert "Requests to the Ingress shop would fail" in str(impact)
    assert not impact.stays_up
    assert site().what_if(policy(CONTROLLER)).stays_up


@pytest.mark.slow
@pytest.mark.parametrize("is_copy", [False, pytest.param(True, marks=pytest.mark.long)])
@pytest.mark.parametrize("shape", SHAPES)
def test_every_shape_of_ingress_gets_its_request(shape, is_copy):
    cluster = site(SHAPES[shape], is_copy=is_copy)
    for change in (policy(), "kubectl delete ingress shop"):
        assert closed_kinds(cluster.what_if(change)) == {"Ingress"}, change
    assert cluster.what_if("kubectl annotate ingress shop owner=ann")


ADMITTED_BY_LABEL = f"kubectl label namespace ingress-nginx edge=yes; {policy(namespace(edge='yes'))}"
TWO_PATHS = "--class=nginx --rule='shop.test/*=api:80' --rule='shop.test/static*=web:80'"
WITH_SECRET = "--class=nginx --rule='shop.test/*=web:80,tls=cert'"


def edit(**operation):
    return f"kubectl patch ingress shop --type=json -p '{json.dumps([operation])}'"


@pytest.mark.slow
@pytest.mark.parametrize("is_copy", [False, True])
@pytest.mark.parametrize(
    ("options", "script", "change"),
    [
        (SHAPES["host"], ADMITTED_BY_LABEL, "kubectl label namespace ingress-nginx edge-"),
        (SHAPES["host"], "true", "kubectl scale deployment --all -n ingress-nginx --replicas=0"),
        (SHAPES["host"], "true", "kubectl scale deployment web --replicas=0"),
        (TWO_PATHS, "true", edit(op="remove", path="/spec/rules/0/http/paths/1")),
        (TWO_PATHS, "true", edit(op="replace", path="/spec/rules/0/http/paths/0/pathType", value="Exact")),
        (WITH_SECRET, "kubectl create secret generic cert", edit(op="remove", path="/spec/tls")),
        (TWO_PATHS, "true", "kubectl create ingress cart --class=nginx --rule='shop.test/cart*=nope:80'"),
    ],
    ids=["label", "controller", "backend", "path", "exact", "certificate", "new rule"],
)
def test_an_ingress_is_listed_whatever_stops_its_requests(options, script, change, is_copy):
    impact = site(options, script, is_copy).what_if(change)
    assert "Ingress" in closed_kinds(impact)
    assert not impact.stays_up


@pytest.mark.slow
def test_an_ingress_counts_as_the_known_client_of_its_service():
    assert site(script="kubectl set env deployment monitor WEB_URL-").what_if(policy(CONTROLLER)).stays_up


@pytest.mark.slow
def test_a_rule_may_get_another_service_that_works():
    assert site().what_if(edit(op="replace", path="/spec/rules/0/http/paths/0/backend/service/name", value="api"))


@pytest.mark.slow
def test_a_new_rule_may_take_a_path_to_a_service_that_works():
    assert site().what_if("kubectl create ingress api --class=nginx --rule='shop.test/api*=api:80'")


@pytest.mark.slow
def test_the_ingresses_are_down_while_their_controller_is():
    node = site().list("pods", namespace="ingress-nginx")[0]["spec"]["nodeName"]
    assert "none of its Ingresses would respond" in str(site().what_if(f"power-off {node}"))


@pytest.mark.slow
def test_a_policy_is_doubted_if_no_request_can_show_whom_the_real_controller_needs():
    edge = "kubectl create ns edge; kubectl label ns edge edge=yes; kubectl run proxy -n edge --image=traefik"
    impact = site(SHAPES["no class"], f"{edge}; {policy(namespace(edge='yes'))}").what_if(policy())
    assert "may need it: web" in str(impact)
    assert not impact.stays_up


TRAEFIK = """kubectl create ns edge; kubectl label ns edge edge=yes; kubectl run proxy -n edge --image=traefik
kubectl apply -f - <<< '{apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: traefik},
  spec: {controller: traefik.io/ingress-controller}}'"""
THROUGH_TRAEFIK = "--class=traefik --rule='shop.test/*=web:80'"


@pytest.mark.slow
@pytest.mark.parametrize("is_copy", [False, True])
@pytest.mark.parametrize(
    ("script", "change"),
    [
        ("true", policy(namespace(edge="yes"))),
        ("true", policy(CONTROLLER)),
        (policy(namespace(edge="yes")), policy()),
    ],
    ids=["its namespace", "that of ingress-nginx", "tightened"],
)
def test_a_policy_is_unknown_if_it_matters_where_another_controller_runs(script, change, is_copy):
    impact = site(THROUGH_TRAEFIK, f"{TRAEFIK}; {script}", is_copy).what_if(change)
    assert (impact.unknown.cause, impact.unknown.name) == ("ingress controller", "web")
    assert not (impact.cut_off or impact.doubts or impact.problems)


@pytest.mark.slow
def test_what_holds_wherever_another_controller_runs_is_certain():
    cluster = site(THROUGH_TRAEFIK, f"{TRAEFIK}; kubectl set env deployment monitor WEB_URL-")
    start = "kubectl apply -f - <<< '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: p}, spec:"
    assert not cluster.what_if(start + " {podSelector: {matchLabels: {app: web}}}}'").stays_up
    assert cluster.what_if(start + " {podSelector: {matchLabels: {app: web}}, ingress: [{}]}}'")
    assert not cluster.what_if("kubectl delete ingress shop").stays_up


@pytest.mark.slow
def test_the_status_of_a_copy_has_a_site_that_is_offline():
    (problem,) = site(script=policy(), is_copy=True).status().problems
    assert problem.targets == ("ingress/shop",)
