"""`connections` with a list of clients is a bound on every possible Pod, whichever labels the policies use."""

import json

import pytest

from k8scourse.tasks.model import Task
from tests.support.checking.exercises import grade, make_exercise

SETTINGS = """
task: Protect `db`.
setup:
- shell: |
    kubectl create namespace monitoring
    kubectl create namespace other
    kubectl label namespace monitoring other env=prod
    kubectl label namespace monitoring team=operations
    kubectl run db --image=redis --labels=app=db,tier=data,site=a
    kubectl run api --image=nginx --labels=app=api,db-client=yes,site=a
    kubectl run blog --image=nginx --labels=app=blog,site=a
"""
GOAL = "connections: {to: {app: db}, only_from: [{app: api}], namespaces: [monitoring]}"
API = {"podSelector": {"matchLabels": {"app": "api"}}}


@pytest.fixture(scope="module")
def task(tmp_path_factory: pytest.TempPathFactory) -> Task:
    return make_exercise(tmp_path_factory.mktemp("clients"), SETTINGS, GOAL)


def policy(name: str, server: dict[str, str], *peers: object) -> str:
    spec = {"podSelector": {"matchLabels": server}, "ingress": [{"from": peers}]}
    manifest = {"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": name}, "spec": spec}
    return f"kubectl apply -f - <<< '{json.dumps(manifest)}'\n"


def pods_where(key: str, operator: str, *values: str) -> object:
    return {"podSelector": {"matchExpressions": [{"key": key, "operator": operator, "values": values}]}}


@pytest.mark.parametrize(
    ("peer", "is_permitted"),
    [
        (API, True),
        (pods_where("db-client", "In", "yes"), True),
        (pods_where("db-client", "Exists"), True),
        ({"namespaceSelector": {"matchLabels": {"team": "operations"}}}, True),
        (pods_where("site", "In", "a"), False),
        (pods_where("app", "NotIn", "blog"), False),
        (pods_where("app", "In", "api", "future"), False),
        ({**API, "namespaceSelector": {}}, False),
        ({"namespaceSelector": {"matchLabels": {"env": "prod"}}}, False),
        ({"ipBlock": {"cidr": "203.0.113.0/24"}}, False),
    ],
)
def test_a_peer_may_admit_only_the_clients(task: Task, peer: object, is_permitted: bool) -> None:
    result = grade(task, policy("db", {"tier": "data"}, peer))
    assert (result.first_failure is None) == is_permitted, result


def test_an_open_policy_for_other_pods_does_not_count_against_the_server(task: Task) -> None:
    answer = policy("db", {"app": "db"}, API) + policy("public", {"public": "yes"}, {"namespaceSelector": {}})
    assert grade(task, answer).first_failure is None
    assert grade(task, f"{answer}kubectl label pod db public=yes").first_failure is not None
