"""NetworkPolicy and RBAC answers are compared as sets, so an additional opening cannot go unnoticed."""

import pytest

from k8scourse.checking.keywords.access_bounds import connections
from k8scourse.tasks.model import Task
from tests.support.checking.answers import create
from tests.support.checking.contexts import context_after
from tests.support.checking.exercises import grade, make_exercise

NETWORK = """
setup:
- kubectl: run db --image=nginx -l app=db
- kubectl: run api --image=nginx -l app=api
parts:
- type: manifest
  kinds: [NetworkPolicy]
"""
DB, API = "{matchLabels: {app: db}}", "{podSelector: {matchLabels: {app: api}}}"
RULE = f"{{from: [{API}], ports: [{{port: 5432}}]}}"
REFERENCE = f"[{{podSelector: {DB}, ingress: [{RULE}]}}]"


def policy(rules: str, name: str = "db", selector: str = DB) -> str:
    head = f"apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {{name: {name}}}\n"
    return f"{head}spec:\n  podSelector: {selector}\n  ingress: [{rules}]\n---\n"


@pytest.fixture(scope="module")
def network(tmp_path_factory: pytest.TempPathFactory) -> Task:
    bounds = (f"connections: {{{key}: {REFERENCE}}}" for key in ("required", "permitted"))
    return make_exercise(tmp_path_factory.mktemp("network"), NETWORK, *bounds)


@pytest.mark.parametrize(
    "answer",
    [
        policy(RULE),
        policy("", "deny") + policy(RULE) + policy(RULE, "again"),
        policy(RULE, selector="{matchExpressions: [{key: app, operator: In, values: [db]}]}"),
        policy(
            RULE.replace("{podS", "{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: default}}, podS")
        ),
    ],
)
def test_equivalent_policies_pass(network: Task, answer: str) -> None:
    assert grade(network, answer).complete


@pytest.mark.parametrize(
    ("rule", "example"),
    [
        ("{ports: [{port: 3306}]}", "TCP port 3306"),
        (
            f"{{from: [{API}], ports: [{{port: 5432, endPort: 5433}}]}}",
            "`api` to `db` on TCP port 5433",
        ),
        (f"{{from: [{API}], ports: [{{port: 5432, protocol: SCTP}}]}}", "SCTP port 5432"),
        (f"{{from: [{API}], ports: [{{port: admin}}]}}", "a new Pod labeled app=db"),
        ("{from: [{ipBlock: {cidr: 8.8.8.0/24}}], ports: [{port: 5432}]}", "address 8.8.8.1"),
        ("{from: [{ipBlock: {cidr: 10.244.99.7/32}}], ports: [{port: 5432}]}", "a new Pod"),
        ("{from: [{podSelector: {matchLabels: {a: b, c: d}}}], ports: [{port: 5432}]}", "labeled a=b,c=d"),
        ("{from: [{namespaceSelector: {matchLabels: {team: x}}}]}", "new namespace labeled team=x"),
        ("{from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: later}}}]}", "named later"),
    ],
)
def test_any_additional_opening_fails_at_its_own_document(network: Task, rule: str, example: str) -> None:
    required, permitted = grade(network, policy(RULE) + policy(rule, "extra")).goals
    assert (required.verdict, permitted.verdict, permitted.line) == ("passed", "failed", 13)
    assert example in permitted.expected


@pytest.mark.parametrize(
    "answer",
    [
        policy(RULE.replace("5432", "5431")),
        policy(RULE, selector="{}"),
        policy(RULE.replace("{app: api}", "{app: api}, matchExpressions: [{key: v, operator: DoesNotExist}]")),
    ],
)
def test_denying_too_much_fails(network: Task, answer: str) -> None:
    assert grade(network, answer).goals[0].verdict == "failed"


@pytest.mark.slow
@pytest.mark.parametrize(
    "rules",
    [
        ", ".join(f"{{from: [{{podSelector: {{matchLabels: {{k{n}: v}}}}}}]}}" for n in range(60)),
        f"{{ports: [{', '.join(f'{{port: {n}}}' for n in range(1, 3000))}]}}",
        f"{{from: [{', '.join(f'{{ipBlock: {{cidr: 10.244.{n % 250}.{n // 250 * 2}/32}}}}' for n in range(1500))}]}}",
    ],
    ids=["labels", "ports", "addresses"],
)
def test_a_policy_that_is_too_complex_to_compare_fails(network: Task, rules: str) -> None:
    goal = grade(network, policy(rules)).goals[1]
    assert goal.verdict == "failed" and "more than" in goal.found


READ = "{apiGroups: [''], resources: [pods], verbs: [get, list]}"
SECRET = "{apiGroups: [''], resources: [secrets], resourceNames: [mine], verbs: [get]}"


def rbac(rules: str, subjects: str = "{kind: User, name: ann}", scope: str = "") -> str:
    head = "apiVersion: rbac.authorization.k8s.io/v1\nmetadata: {name: ann}\n"
    binding = f"{head}kind: {scope}RoleBinding\nroleRef: {{kind: {scope}Role, name: ann}}\nsubjects: [{subjects}]\n"
    return f"{binding}---\n{head}kind: {scope}Role\nrules: [{rules}]\n"


@pytest.fixture(scope="module")
def permissions(tmp_path_factory: pytest.TempPathFactory) -> Task:
    scenario = """
    setup:
    - kubectl: create rolebinding bob --clusterrole=edit --user=bob
    parts: [{type: manifest, kinds: [Role, RoleBinding, ClusterRole, ClusterRoleBinding]}]
    """
    ann = "subject: user ann, namespaces: [default]"
    return make_exercise(
        tmp_path_factory.mktemp("rbac"),
        scenario,
        f"permissions: {{required: [{{{ann}, rules: [{READ}]}}]}}",
        f"permissions: {{permitted: [{{{ann}, cluster_role: view, rules: [{SECRET}]}}]}}",
    )


@pytest.mark.parametrize(
    "rules",
    [
        READ,
        f"{READ}, {SECRET}",
        f"{READ.replace('get, ', '')}, {READ.replace(', list', '')}",
        "{apiGroups: ['', apps], resources: [pods, deployments], verbs: [get, list]}",
        f"{READ}, {{apiGroups: [''], resources: [nodes], verbs: [delete]}}",
    ],
)
def test_rules_between_the_bounds_pass(permissions: Task, rules: str) -> None:
    assert grade(permissions, rbac(rules)).complete


@pytest.mark.parametrize(
    ("answer", "example", "line"),
    [
        (
            rbac(f"{READ}, {{apiGroups: [apps], resources: [daemonsets], verbs: [delete]}}"),
            "delete daemonsets.apps",
            10,
        ),
        (rbac(f"{READ}, {SECRET.replace('mine', 'mine, yours')}"), "get secrets named yours", 10),
        (rbac(f"{READ}, {{apiGroups: ['*'], resources: ['*/scale'], verbs: [patch]}}"), "/scale", 10),
        (rbac(f"{READ}, {{apiGroups: ['*'], resources: [roles], verbs: [escalate]}}"), "escalate roles", 10),
        (rbac(READ, scope="Cluster"), "get pods cluster-wide", 3),
        (rbac(READ, "{kind: User, name: ann}, {kind: User, name: eve}"), "user eve", 5),
        (rbac(READ, "{kind: Group, name: 'system:authenticated'}"), "group system:authenticated", 5),
    ],
)
def test_any_additional_permission_fails(permissions: Task, answer: str, example: str, line: int) -> None:
    required, permitted = grade(permissions, answer).goals
    assert (required.verdict, permitted.verdict, permitted.line) == ("passed", "failed", line)
    assert example in permitted.expected


def test_a_missing_permission_is_named(permissions: Task) -> None:
    goal = grade(permissions, rbac(READ.replace(", list", ""))).goals[0]
    assert goal.verdict == "failed" and "list pods" in goal.expected


PODS = "kubectl run db --image=nginx -l app=db; kubectl run api --image=nginx -l app=api"
DENY = "{{podSelector: {{matchLabels: {{app: {}}}}}, policyTypes: [{}], {}}}"


def context_with_policy(app: str, direction: str, rules: str = ""):
    return context_after(
        PODS, create("NetworkPolicy", "new", DENY.format(app, direction, rules), "networking.k8s.io/v1")
    )


@pytest.mark.parametrize(
    ("peer", "is_met"),
    [
        ("podSelector: {}", True),
        ("ipBlock: {cidr: 192.0.2.0/24}", True),
        ("ipBlock: {cidr: 192.0.2.0/23}", False),
        ("ipBlock: {cidr: '2001:db8::/64'}", False),
    ],
)
def test_a_client_may_reach_only_pods_and_the_listed_addresses_even_over_ipv6(peer: str, is_met: bool) -> None:
    context = context_with_policy("api", "Egress", f"egress: [to: [{{{peer}}}]]")
    assert (connections(context, {"from": {"app": "api"}, "only_to": ["192.0.2.0/24"]}) is None) == is_met


def test_a_goal_about_one_direction_ignores_the_other() -> None:
    context = context_with_policy("db", "Ingress")
    closed = {"permitted": [{"podSelector": {"matchLabels": {"app": "db"}}, "ingress": [], "egress": []}]}
    assert connections(context, {**closed, "direction": "ingress"}) is None
    assert connections(context, closed) is not None


@pytest.mark.parametrize(("client", "is_met"), [("api", True), ("web", False)])
def test_only_the_listed_clients_may_connect(client: str, is_met: bool) -> None:
    answer = f"echo '{policy(RULE.replace('api', client))}' | kubectl apply -f -"
    context = context_after("kubectl run db --image=nginx -l app=db", answer)
    assert (connections(context, {"to": {"app": "db"}, "only_from": [{"app": "api"}]}) is None) == is_met
