"""A share of the requests must be met exactly."""

import pytest

from k8scourse.checking.answer_cluster import AnswerBackend
from k8scourse.checking.keywords.traffic_shares import traffic
from k8scourse.scenario.context import ScenarioContext
from tests.support.checking.answers import create, started
from tests.support.checking.contexts import WEB, code_of, context_after

API = "gateway.networking.k8s.io/v1"
ROUTE = """
parentRefs: [name: public]
rules: [backendRefs: [{name: web, port: 80, weight: 3}, {name: missing, port: 80, weight: 1}]]
"""
SETUP = f"""{WEB}
{create("Gateway", "public", "{gatewayClassName: example, listeners: [{name: http, protocol: HTTP, port: 80}]}", API)}
{create("HTTPRoute", "shop", ROUTE, API)}
"""


@pytest.mark.parametrize(
    ("argument", "code"),
    [
        ({}, "traffic_differs"),
        ({"percent": 74}, "traffic_differs"),
        ({"percent": 75, "pods": "app=web", "workload": "web"}, None),
        ({"percent": 25, "status": 500}, None),
        ({"percent": 0, "pods": "app=db"}, None),
        ({"percent": 0, "status": 500, "pods": "!track"}, None),
        ({"percent": 0, "workload": "db"}, None),
        ({"percent": 0, "location": "http://other.example/"}, None),
        ({"percent": 0, "gateway": "other/public"}, "gateway_missing"),
    ],
)
def test_a_request_counts_only_if_it_matches_everything_that_is_stated(argument, code):
    context = ScenarioContext(AnswerBackend(started(SETUP, "gateway-api")).fork())
    assert code_of(traffic(context, {"url": "http://shop.example/", "gateway": "default/public", **argument})) == code


def test_a_single_request_is_a_share_too():
    route = create("HTTPRoute", "shop", ROUTE.replace("weight: 1", "weight: 297"), API)
    context = context_after(SETUP, f"kubectl delete httproute shop; {route}", "gateway-api")
    argument = {"url": "http://shop.example/", "gateway": "default/public", "percent": 1}
    assert traffic(context, argument) is None


LINKED = f"""{WEB}
kubectl exec deploy/web -- sh -c 'echo "<img alt=cat src=\\"/pictures/cat.svg\\">" > /usr/share/nginx/html/index.html'
"""


@pytest.mark.parametrize(("rule", "code"), [("/*", None), ("/", "link_broken")])
def test_what_the_page_links_to_must_reach_a_server_too(rule, code):
    ingress = f"kubectl create ingress web --class=nginx --rule='shop.example{rule}=web:80'"
    assert code_of(traffic(context_after(LINKED, ingress, "ingress-nginx"), {"url": "http://shop.example/"})) == code


def test_a_link_may_redirect():
    redirect = "--annotation=nginx.ingress.kubernetes.io/permanent-redirect=http://pictures.example"
    ingresses = f"""kubectl create ingress web --class=nginx --rule='shop.example/=web:80'
    kubectl create ingress pictures --class=nginx --rule='shop.example/pictures*=web:80' {redirect}"""
    assert traffic(context_after(LINKED, ingresses, "ingress-nginx"), {"url": "http://shop.example/"}) is None
