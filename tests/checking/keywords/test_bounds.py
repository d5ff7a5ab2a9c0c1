"""Expectations that hold for every container, toleration or address."""

import json
from ipaddress import IPv4Network
from pathlib import Path

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from k8scourse.checking.keywords.bounds import admits, intruder, tolerates_only
from k8scourse.tasks.model import Task
from tests.support.checking.answers import patch_container, patch_pod
from tests.support.checking.contexts import WEB, code_of, context_after
from tests.support.checking.exercises import grade, make_exercise

DOOR = """
addons: [ingress-nginx]
setup:
- shell: |
    kubectl create deployment web --image=nginx --port=80
    kubectl expose deployment web --port=80
    kubectl create ingress web --class=nginx --rule='web.example/*=web:80'
    kubectl taint node n2 team=search:NoSchedule
- run: 30s
wait: 10s
"""
RANGE = "nginx.ingress.kubernetes.io/{}-source-range={}"
EXPECTATIONS = (
    'admits: {url: "http://web.example/", only: 192.0.2.0/24}',
    "tolerates_only: {deployment: web, node: n2}",
    "intruder: {selector: app=web, finds_no: [token, writable image], cannot_write: /tmp/tool}",
)


@pytest.fixture(scope="module")
def task(tmp_path_factory: pytest.TempPathFactory) -> Task:
    return make_exercise(tmp_path_factory.mktemp("bounds"), DOOR, *EXPECTATIONS, cluster={"nodes": 2})


def patch(**pod_spec: object) -> str:
    return f"kubectl patch deployment web -p '{json.dumps({'spec': {'template': {'spec': pod_spec}}})}'"


@pytest.mark.parametrize(
    ("ranges", "is_met"),
    [
        ({"allowlist": "192.0.2.0/25,192.0.2.128/25"}, True),
        ({"whitelist": "192.0.2.0/23", "denylist": "192.0.3.0/24"}, True),
        ({"allowlist": "192.0.2.0/24,8.8.8.8/32"}, False),
        ({"allowlist": "192.0.2.128/25"}, False),
        ({"denylist": "198.51.100.0/24"}, False),
    ],
)
def test_exactly_the_range_is_admitted_however_it_is_written(task: Task, ranges: dict[str, str], is_met: bool) -> None:
    annotations = " ".join(RANGE.format(*item) for item in ranges.items())
    assert bool(grade(task, f"kubectl annotate ingress web {annotations}").goals[0].earned) == is_met


@pytest.mark.parametrize(
    ("toleration", "is_met"),
    [
        ({"key": "team", "value": "search"}, True),
        ({"key": "node.kubernetes.io/unreachable", "operator": "Exists", "tolerationSeconds": 9}, True),
        ({"key": "team", "operator": "Exists"}, False),
        ({"key": "team", "value": "mail"}, False),
        ({"operator": "Exists"}, False),
    ],
)
def test_a_toleration_must_name_a_taint_of_the_node(task: Task, toleration: dict[str, object], is_met: bool) -> None:
    effect = "NoExecute" if "tolerationSeconds" in toleration else "NoSchedule"
    result = grade(task, patch(tolerations=[{**toleration, "effect": effect}]))
    assert bool(result.goals[1].earned) == is_met


LOCKED = {"name": "nginx", "command": ["sleep", "infinity"], "securityContext": {"readOnlyRootFilesystem": True}}
TOKEN = {"name": "own", "projected": {"sources": [{"serviceAccountToken": {"path": "token"}}]}}


@pytest.mark.parametrize(
    ("changes", "is_met"),
    [
        ({}, True),
        ({"volumes": [TOKEN]}, False),
        ({"containers": [LOCKED, {"name": "helper", "image": "redis"}]}, False),
        (
            {
                "containers": [{**LOCKED, "volumeMounts": [{"name": "tmp", "mountPath": "/tmp"}]}],
                "volumes": [{"name": "tmp", "emptyDir": {}}],
            },
            False,
        ),
    ],
)
def test_an_intruder_tries_every_container_and_volume(task: Task, changes: dict[str, object], is_met: bool) -> None:
    result = grade(task, patch(**{"automountServiceAccountToken": False, "containers": [LOCKED], **changes}))
    assert bool(result.goals[2].earned) == is_met, result


@pytest.mark.parametrize(
    ("settings", "is_met"),
    [
        ({"periodSeconds": 2, "failureThreshold": 5}, True),
        ({"failureThreshold": 3}, False),
        ({"timeoutSeconds": 30}, False),
        ({"initialDelaySeconds": 61}, False),
    ],
)
def test_a_probe_may_change_but_not_become_slower(tmp_path: Path, settings: dict[str, int], is_met: bool) -> None:
    def with_probe(**fields: object) -> str:
        return patch(containers=[{"name": "nginx", "livenessProbe": fields}])

    original = with_probe(httpGet={"port": 80}, periodSeconds=5, failureThreshold=2)
    setup = [{"kubectl": "create deployment web --image=nginx"}, {"shell": original}, {"run": "10s"}]
    goal = "probe: {kind: Deployment, name: web, type: liveness, no_slower: true, begins_within: 60}"
    task = make_exercise(tmp_path, "wait: 10s", goal, setup=setup)
    assert bool(grade(task, with_probe(**settings)).goals[0].earned) == is_met


@pytest.mark.parametrize(("user", "is_read_only", "is_met"), [(10001, False, True), (0, False, False), (0, True, True)])
def test_root_can_change_the_code_unless_it_is_mounted_read_only(
    tmp_path: Path, user: int, is_read_only: bool, is_met: bool
) -> None:
    setup = 'setup: [{kubectl: "create deployment web --image=photo-shop:1.0"}]\nwait: 30s\n'
    task = make_exercise(tmp_path, setup, "intruder: {selector: app=web, finds_no: [writable code]}")
    settings = {"runAsUser": user, "readOnlyRootFilesystem": is_read_only}
    answer = patch(containers=[{"name": "photo-shop", "securityContext": settings}])
    assert bool(grade(task, answer).goals[0].earned) == is_met


INGRESS = f"{WEB}\nkubectl create ingress web --class=nginx --rule='web.example/*=web:80'"
OFFICE = "192.0.2.0/24"


@pytest.mark.parametrize(
    ("allowed", "denied"),
    [
        (OFFICE, ""),
        ("192.0.2.0/23", ""),
        ("192.0.2.0/25", ""),
        (f"{OFFICE},192.0.3.0", ""),
        (f"{OFFICE},192.0.1.255", ""),
        (f"{OFFICE},255.255.255.255", ""),
        (f"{OFFICE},198.51.100.7/24", ""),
        (OFFICE, "192.0.2.255"),
        (OFFICE, "192.0.2.77"),
        ("192.0.2.0/23", "192.0.3.0"),
        ("192.0.2.0/23", "192.0.3.128/25"),
        ("192.0.0.0/22", "192.0.0.0/23,192.0.3.0/24"),
    ],
)
def test_the_verdict_on_a_range_is_that_of_comparing_every_address(allowed: str, denied: str) -> None:
    def addresses(ranges: str) -> set[object]:
        return {address for text in ranges.split(",") if text for address in IPv4Network(text, strict=False)}

    admitted = addresses(allowed) - addresses(denied)
    annotations = RANGE.format("allowlist", allowed) + (" " + RANGE.format("denylist", denied) if denied else "")
    context = context_after(INGRESS, f"kubectl annotate ingress web {annotations}", "ingress-nginx")
    office = addresses(OFFICE)
    expected = {"only": admitted == office, "at_least": admitted >= office, "at_most": admitted <= office}
    assert {bound: not admits(context, {"url": "http://web.example/", bound: OFFICE}) for bound in expected} == expected


_NEAR_THE_LIMIT = st.builds(
    lambda last, prefix: IPv4Network(f"192.0.2.{last}/{prefix}", strict=False), st.integers(0, 15), st.integers(28, 32)
)


@settings(max_examples=60)
@given(allowed=_NEAR_THE_LIMIT, denied=_NEAR_THE_LIMIT, permitted=_NEAR_THE_LIMIT)
def test_every_interval_between_ranges_is_tried(
    allowed: IPv4Network, denied: IPv4Network, permitted: IPv4Network
) -> None:
    annotations = f"{RANGE.format('allowlist', allowed)} {RANGE.format('denylist', denied)}"
    context = context_after(INGRESS, f"kubectl annotate ingress web {annotations}", "ingress-nginx")
    admitted = set(allowed) - set(denied)
    expected = {"at_least": admitted >= set(permitted), "at_most": admitted <= set(permitted)}
    verdicts = {bound: not admits(context, {"url": "http://web.example/", bound: str(permitted)}) for bound in expected}
    assert verdicts == expected


def test_an_ingress_without_a_range_admits_the_addresses_below_the_permitted_ones() -> None:
    context = context_after(INGRESS, "", "ingress-nginx")
    assert code_of(admits(context, {"url": "http://web.example/", "at_most": "128.0.0.0/1"})) == "address_admitted"


BRIEF = "operator: Exists, effect: NoExecute, tolerationSeconds: 9"


@pytest.mark.parametrize(
    ("tolerations", "code"),
    [
        ("{key: node.kubernetes.io/unreachable, operator: Exists}", "toleration_broad"),
        (f"{{key: team, {BRIEF}}}", "toleration_broad"),
        (f"{{key: node.kubernetes.io/unreachable, {BRIEF}}}, {{key: team}}", "toleration_unneeded"),
    ],
)
def test_only_a_brief_toleration_of_a_built_in_taint_is_exempt(tolerations: str, code: str) -> None:
    context = context_after(WEB, patch_pod(f"tolerations: [{tolerations}]"))
    assert code_of(tolerates_only(context, {"deployment": "web", "node": "n1"})) == code


SLEEPER = f"{WEB}\n{patch_container('command: [sleep, infinity]')}"
NON_ROOT = "securityContext: {runAsNonRoot: true, runAsUser: 7}"


@pytest.mark.parametrize(
    ("answer", "opening", "code"),
    [
        ("", "shell", "shell_found"),
        (patch_container("image: registry.k8s.io/pause:3.10, command: null"), "shell", None),
        ("", "token", "token_found"),
        ("", "root", "root_allowed"),
        (patch_pod(NON_ROOT), "root", None),
        (patch_container(NON_ROOT), "root", None),
        (f"{patch_pod(NON_ROOT)}; {patch_container('securityContext: {runAsNonRoot: false}')}", "root", "root_allowed"),
        ("", "writable image", "image_writable"),
        (
            "kubectl set image deployment/web nginx=nginx:1.277; kubectl delete replicasets --all",
            "writable code",
            "code_not_running",
        ),
        ("kubectl scale deployment web --replicas=0", "token", "no_pod_selected"),
    ],
)
def test_an_intruder_looks_only_for_what_the_goal_rules_out(answer: str, opening: str, code: str | None) -> None:
    context = context_after(SLEEPER, answer)  # A Pod that has been replaced is still terminating.
    assert code_of(intruder(context, {"selector": "app=web", "finds_no": [opening]})) == code


def test_the_single_address_after_a_range_is_tried() -> None:
    annotations = f"{RANGE.format('allowlist', '192.0.2.0/30')} {RANGE.format('denylist', '192.0.2.3')}"
    context = context_after(INGRESS, f"kubectl annotate ingress web {annotations}", "ingress-nginx")
    assert (
        admits(context, {"url": "http://web.example/", "at_most": "192.0.2.0/31"}).found.facts["address"] == "192.0.2.2"
    )


def test_a_container_that_does_not_run_writes_nothing() -> None:
    context = context_after("kubectl run web --image=nginx:1.277")
    assert intruder(context, {"selector": "run=web", "cannot_write": "/tmp/a"}) is None
