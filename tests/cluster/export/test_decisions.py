"""A result that depends on what an export lacks is unknown, in Python and in the shell. Any other is definite."""

import re
from collections.abc import Callable

import pytest
from IPython.lib.pretty import pretty

from k8scourse import ApiError, Cluster, UnknownResultError
from k8scourse.cluster.export.reading import ignore_progress, read_export
from k8scourse.kube.apiserver.request import Request
from k8scourse.views import access, policies
from k8scourse.views.transcript import Transcript
from k8scourse.widgets import AccessMatrix, EscalationGraph, PolicyGraph, WhoCan
from tests.support.exports import Object, as_file, exported, guide_kinds, load, original, pick, pods_of, with_log

DRAIN = "drain n1 --ignore-daemonsets --timeout=60s"
REQUEST = "exec db-0 -n shop -- wget -qO- -T 2 http://web"
TEST_POD = "kubectl run test -n shop --rm -i --restart=Never --image=busybox --"
FORBIDDEN = 'Error from server (Forbidden): poddisruptionbudgets.policy is forbidden: User "ann" cannot list them'
DENY_ALL = {
    "apiVersion": "networking.k8s.io/v1",
    "kind": "NetworkPolicy",
    "metadata": {"name": "deny", "namespace": "shop"},
    "spec": {"podSelector": {}},
}
QUESTIONS: dict[str, Callable[[Cluster], object]] = {
    "can_i": lambda cluster: cluster.can_i("get", "secrets", user="ann", namespace="shop"),
    "why": lambda cluster: access.why(cluster, "get", "secrets", user="ann", namespace="shop"),
    "who_can": lambda cluster: access.who_can(cluster, "get", "secrets", namespace="shop"),
    "escalation": lambda cluster: access.who_could_become_admin(cluster, "ann"),
    "one escalation": lambda cluster: access.who_could_become_admin(cluster, "ann").all[0],
    "connect": lambda cluster: cluster.connect("shop/db-0", "svc/shop/web", 80),
    "request": lambda cluster: cluster.request("shop/db-0", "http://web"),
}
COMMANDS = {
    DRAIN: 0,
    REQUEST: 0,
    "auth can-i get secrets --as=ann -n shop": 1,
    "auth can-i --list --as=ann -n shop": 0,
    "get secrets --as=ann -n shop": 1,
    "get networkpolicies -n shop": 0,
    "get pdb -n shop -o yaml": 0,
    "get pdb web -n shop": 1,
    "get networkpolicies,services -n shop": 0,
    "get services,pdb -n shop -o name": 0,
    "get --raw /apis/policy/v1/poddisruptionbudgets": 0,
    "describe pdb -n shop": 0,
    "describe pdb web -n shop": 1,
}
"""Each with its exit code on a cluster that has no budgets, no policies and no binding for Ann."""


def sparse() -> Cluster:
    return load(exported(kinds="nodes,all"))


def by_the_guide(scope: str = "-A") -> Cluster:
    real = original()
    real.kubectl("delete pdb web -n shop", check=True)
    return load(exported(real, guide_kinds(), scope))


@pytest.mark.parametrize("question", QUESTIONS)
def test_an_unknown_result_is_neither_true_nor_false(question: str) -> None:
    result = QUESTIONS[question](sparse())
    assert result.unknown.cause == "kinds not exported"
    with pytest.raises(UnknownResultError, match="export"):
        bool(result)
    assert str(result.unknown) in str(result)
    assert not re.search(r"\b(Yes|No):|cannot become", str(result))
    if hasattr(result, "_repr_html_"):
        assert "export does not show" in result._repr_html_()


@pytest.mark.parametrize("command", COMMANDS)
def test_a_command_with_an_unknown_result_fails_and_says_what_to_export(command: str) -> None:
    for output in (sparse().kubectl(command), sparse().shell(f"kubectl {command}")):
        assert output.exit_code == 2
        assert output.unknown.cause == "kinds not exported"
        assert str(output.unknown) in output.stderr
        assert not {"yes", "no", "drained"} & set(output.stdout.split())


@pytest.mark.slow
def test_the_guides_command_gives_definite_results_without_budgets_or_policies() -> None:
    copy = by_the_guide()
    for question, ask in QUESTIONS.items():
        assert bool(ask(copy)) is (question in ("who_can", "connect", "request"))
    assert {command: copy.fork().kubectl(command).exit_code for command in COMMANDS} == COMMANDS
    assert copy.kubectl("get validatingwebhookconfigurations,ingressclasses").ok
    assert access.matrix(copy, "ann").cell("ann", "pods", "get") == "no"
    assert policies.matrix(copy).unknown is None


@pytest.mark.slow
def test_an_export_of_one_namespace_is_definite_only_about_that_namespace() -> None:
    copy = by_the_guide("-n shop")
    assert copy.request("shop/db-0", "http://web")
    assert not copy.can_i("get", "secrets", user="ann", namespace="shop")
    assert not copy.request("shop/db-0", "http://no-such-service")
    results = [
        copy.can_i("get", "secrets", user="ann", namespace="other"),
        access.who_could_become_admin(copy, "ann"),
        copy.request("shop/db-0", "http://web.other.svc.cluster.local"),
        copy.kubectl(DRAIN),
    ]
    assert [result.unknown.cause for result in results] == ["namespaces not exported"] * 4


@pytest.mark.parametrize("command", [DRAIN, REQUEST])
def test_the_advice_of_an_unknown_result_makes_it_definite(command: str) -> None:
    real = original()
    real.kubectl("delete pdb web -n shop", check=True)
    files = [("cluster.json", as_file(exported(real, "nodes,all")))]
    advice = str(Cluster.from_export(read_export(files), progress=ignore_progress).kubectl(command).unknown)
    files.append(("more.json", with_log(exported(real, advice.split("`")[1]))))
    assert Cluster.from_export(read_export(files), progress=ignore_progress).kubectl(command).ok


def test_both_matrices_say_unknown_and_never_no() -> None:
    copy = sparse()
    copy.shell("kubectl create rolebinding ann --clusterrole=view --user=ann", check=True)
    copy.apply(DENY_ALL)
    permissions = access.matrix(copy, "ann")
    assert [permissions.cell("ann", "pods", verb) for verb in ("get", "delete")] == ["yes", "unknown"]
    reach = policies.matrix(copy, "shop/db-0", "outside", "node/n2")
    assert [reach.cell(source, "shop/db-0") for source in ("outside", "node/n2")] == ["unknown"] * 2
    assert reach.cell("outside", "node/n2") == "yes"
    assert not reach.denied
    with pytest.raises(UnknownResultError):
        reach.allows("outside", "shop/db-0")
    for matrix in (permissions, reach):
        assert "export does not show" in str(matrix)
        assert "export does not show" in matrix._repr_html_()


@pytest.mark.slow
@pytest.mark.parametrize("widget", [AccessMatrix, EscalationGraph, PolicyGraph, WhoCan])
def test_a_widget_shows_the_unknown_of_its_result(widget: type) -> None:
    assert "unknown" in widget(sparse()).describe()


def test_what_no_further_object_could_change_stays_definite() -> None:
    copy = sparse()
    copy.kubectl("create clusterrolebinding ann --clusterrole=cluster-admin --user=ann", check=True)
    assert copy.can_i("get", "secrets", user="ann")
    assert access.who_could_become_admin(copy, "ann")
    assert copy.kubectl("auth can-i --list --as=ann").ok
    assert not copy.request("shop/db-0", "http://web:81")
    assert copy.kubectl(f"{DRAIN} --disable-eviction").ok


def test_an_unknown_eviction_removes_no_pod_and_a_known_budget_still_refuses() -> None:
    copy = sparse()
    eviction = {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "db-0", "namespace": "shop"}}
    request = Request(method="POST", path="/api/v1/namespaces/shop/pods/db-0/eviction", body=eviction)
    assert copy.control.handle(request).unknown.resources == ("poddisruptionbudgets.policy",)
    assert "deletionTimestamp" not in pods_of(copy, "db")[0]["metadata"]
    copy.kubectl("create pdb db --selector=app=db --min-available=1 -n shop", check=True)
    refused = copy.control.handle(request)
    assert (refused.code, refused.unknown) == (429, None)


def test_another_client_of_the_api_gets_an_error_too() -> None:
    spec = {"user": "ann", "resourceAttributes": {"verb": "get", "resource": "pods"}}
    review = {"apiVersion": "authorization.k8s.io/v1", "kind": "SubjectAccessReview", "metadata": {}, "spec": spec}
    with pytest.raises(ApiError, match="the result is unknown"):
        sparse().create(review)


@pytest.mark.parametrize(
    "script",
    [
        f"{TEST_POD} wget -qO- http://web",
        f"{TEST_POD} sh -c 'sleep 5; wget -qO- http://web || echo blocked'",
        "kubectl exec db-0 -n shop -- sh -c 'wget -qO- http://web || echo blocked'",
        "kubectl auth can-i get pods --as=ann | cat",
        "kubectl get pdb\necho done",
    ],
)
def test_no_later_command_hides_an_unknown_result(script: str) -> None:
    copy = sparse()
    outputs = [copy.fork().shell(script)]
    if " -- " in script:
        outputs.append(copy.kubectl(script.removeprefix("kubectl ")))
    for output in outputs:
        assert not output.ok
        assert "the result is unknown" in str(output)
        with pytest.raises(UnknownResultError):
            bool(output)


@pytest.mark.parametrize(("kind", "name"), [("pdb", "web"), ("pvc", "data-db-0"), ("secrets", "login")])
def test_neither_an_absence_nor_a_stand_in_is_read_as_a_fact(kind: str, name: str) -> None:
    copy = sparse()
    with pytest.raises(UnknownResultError):
        copy.list(kind, namespace="shop")
    with pytest.raises(UnknownResultError):
        copy.get(kind, name, namespace="shop")
    for command in (f"get {kind} -A", f"get {kind} {name} -n shop -o yaml", f"describe {kind} {name} -n shop"):
        assert copy.kubectl(command).exit_code == 2
    assert len(copy.list(kind, namespace="shop", allow_unknown=True)) == (0 if kind == "pdb" else 1)


def test_an_overview_works_on_an_export_of_only_pods() -> None:
    copy = load(exported(kinds="pods"))
    assert copy.kubectl("get all -A").ok
    assert copy.kubectl("get all,pdb -A").unknown.resources == ("poddisruptionbudgets.policy",)
    assert "trainer" in str(copy.explain(f"pod/{pods_of(copy, 'trainer')[0]['metadata']['name']}", namespace="shop"))
    assert access.who_could_become_admin(copy).unknown


def without_budgets() -> list[Object]:
    real = original()
    real.kubectl("delete pdb web -n shop", check=True)
    return exported(real)


LIST = "https://rancher.example/k8s/clusters/c-1/apis/policy/v1/poddisruptionbudgets"
LOG = "I0105 10:00:00.000001       7 round_trippers.go:553]"


@pytest.mark.parametrize(
    ("log", "is_proof"),
    [
        ("", False),
        (f"{LOG} GET {LIST}?limit=500 200 OK in 3 milliseconds", True),
        (f'{LOG} "Response" verb="GET" url="{LIST}?limit=500" status="200 OK" milliseconds=3', True),
        (f'{LOG} "Response" verb="GET" url="{LIST[:-9]}\n{LIST[-9:]}?limit=500" status="200\nOK"', True),
        (f"{LOG} GET {LIST}?labelSelector=app%3Dweb&limit=500 200 OK in 3 milliseconds", False),
        (f"{LOG} GET {LIST.replace('v1/', 'v1/namespaces/other/')}?limit=500 200 OK in 3 milliseconds", False),
        (f"{LOG} GET {LIST}?limit=500 403 Forbidden in 3 milliseconds", False),
    ],
)
def test_only_kubectls_log_shows_that_a_kind_is_empty_also_after_saving(log: str, is_proof: bool) -> None:
    export = read_export([("cluster.json", f"{log}\n".encode() + as_file(without_budgets()))])
    assert b"rancher" not in export.to_json()
    assert Cluster.from_export(read_export([("saved", export.to_json())])).kubectl(DRAIN).ok is is_proof


@pytest.mark.parametrize(
    "error",
    [
        FORBIDDEN,
        f'{LOG} server response object: %s[{{\n  "kind": "Status",\n  "code": 403\n}}]\n' * 2 + FORBIDDEN,
        "Error from server (Timeout): the server was unable to return a response in the time allotted",
        # Windows PowerShell wraps the messages, and reports the first as an error of its own.
        "kubectl : Error from server (Forbidden): nodes is\nforbidden: no\nAt line:1 char:1\n+ kubectl get\n+ ~~~\n"
        "    + CategoryInfo : NotSpecified\n    + FullyQualifiedErrorId : NativeCommandError\n \n"
        + FORBIDDEN.replace(" is ", " \nis "),
    ],
)
def test_kubectls_error_in_the_file_makes_its_kind_unknown_also_after_saving(error: str) -> None:
    throttling = b"I0105 10:00:00.000001 7 request.go:700] Waited for 1s due to client-side throttling\n"
    export = read_export([("cluster.json", throttling + with_log(without_budgets()) + f"\n{error}\n".encode())])
    saved = read_export([("saved", export.to_json())])
    assert saved.failed == export.failed
    assert Cluster.from_export(saved).kubectl(DRAIN).unknown.resources == ("poddisruptionbudgets.policy",)


def test_a_forbidden_kind_leaves_the_other_kinds_definite() -> None:
    items = without_budgets()
    error = FORBIDDEN.replace("poddisruptionbudgets.policy", "priorityclasses.scheduling.k8s.io")
    assert Cluster.from_export(read_export([("a", with_log(items) + f"\n{error}\n".encode())])).list("pdb") == []


def test_an_object_that_the_export_cannot_show_is_not_called_missing() -> None:
    assert sparse().kubectl("delete pdb web -n shop").unknown.cause == "kinds not exported"


@pytest.mark.parametrize(("name", "status"), [("mail", "OutcomeUnknown"), ("settings", "CrashLoopBackOff")])
def test_a_crash_is_unknown_after_a_change_to_a_configmap_that_the_container_reads(name: str, status: str) -> None:
    items = exported()
    for kind in ("Deployment", "ReplicaSet", "Pod"):
        spec = pick(items, kind, "mailer")["spec"]
        spec.get("template", {"spec": spec})["spec"]["containers"][0]["envFrom"] = [{"configMapRef": {"name": "mail"}}]
    copy = load(items)
    copy.kubectl(["patch", "configmap", name, "-n", "shop", "-p", '{"data": {"mode": "test"}}'], check=True)
    copy.kubectl("rollout restart deployment/mailer -n shop", check=True)
    copy.run("6m")
    rows = copy.kubectl("get pods -l app=mailer -n shop --no-headers").stdout.splitlines()
    assert {row.split()[2].replace("Error", "CrashLoopBackOff") for row in rows} == {status}


def test_the_escape_codes_of_an_export_are_only_in_a_commands_data() -> None:
    name = "ann\x1b[2J"
    real = original()
    real.kubectl(["create", "clusterrolebinding", "ann", "--clusterrole=cluster-admin", f"--user={name}"], check=True)
    copy = load(exported(real))
    output = copy.kubectl("get clusterrolebinding ann -o jsonpath={..name}")
    assert name in output.stdout
    results = [access.who_can(copy, "get", "pods"), access.who_could_become_admin(copy), Transcript([("", output)])]
    for text in (*map(str, results), pretty(output)):
        assert "ann^[[2J" in text
        assert "\x1b" not in text


def test_an_invalid_policy_makes_connections_unknown() -> None:
    invalid = {**DENY_ALL, "spec": {"ingress": [{"from": [{"ipBlock": {"cidr": "redacted"}}]}]}}
    assert load([*exported(), invalid]).connect("shop/db-0", "svc/shop/web", 80).unknown.cause == "invalid objects"


def test_a_drain_skips_the_pods_of_daemonsets_that_were_not_exported() -> None:
    copy = load([item for item in exported() if item["kind"] != "DaemonSet"])
    assert "--ignore-daemonsets" in copy.kubectl("drain n1").stderr
    assert copy.kubectl(f"{DRAIN} --force").ok
    assert len(pods_of(copy, "agent")) == 3


@pytest.mark.parametrize(
    ("resource", "is_allowed"),
    [
        ("certificates.cert-manager.io", True),
        ("certificates.v1.cert-manager.io", True),
        ("certificates", True),
        ("certificates.other.example", False),
        ("issuers.cert-manager.io", False),
        ("certificate.cert-manager.io", None),
        ("cert", None),
    ],
)
def test_a_custom_resource_without_a_definition_takes_its_group_from_the_name_or_the_rules(
    resource: str, is_allowed: bool | None
) -> None:
    copy = load(exported())
    rules = [
        {"apiGroups": ["cert-manager.io"], "resources": ["certificates"], "verbs": ["delete"]},
        {"apiGroups": [""], "resources": ["*"], "verbs": ["delete"]},
    ]
    role: Object = {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "Role", "metadata": {"name": "a"}}
    copy.apply({**role, "rules": rules})
    copy.kubectl("create rolebinding a --role=a --user=ann", check=True)
    assert copy.can_i("delete", resource, user="ann").allowed is is_allowed
    exit_code = copy.kubectl(f"auth can-i delete {resource} --as=ann").exit_code
    assert exit_code == {True: 0, False: 1, None: 2}[is_allowed]


@pytest.mark.parametrize(
    "change",
    [
        "set env deployment/mailer FOO=bar",
        "set image deployment/mailer mailer=other.example/mailer:2",
        """patch deployment mailer --type=json -p """
        """'[{"op": "replace", "path": "/spec/template/spec/containers/0/name", "value": "renamed"}]'""",
    ],
)
def test_no_edit_is_known_to_repair_a_crash(change: str) -> None:
    copy = load(exported())
    copy.kubectl(f"{change} -n shop", check=True)
    for command in ("rollout status deployment/mailer", "wait deployment/mailer --for=condition=Available"):
        output = copy.kubectl(f"{command} -n shop --timeout=60s")
        assert not output.ok
        assert output.unknown.cause == "changed container"
    assert "OutcomeUnknown" in copy.kubectl("get pods -l app=mailer -n shop").stdout


def test_what_if_does_not_assume_that_a_crashed_container_works_with_other_settings() -> None:
    impact = load(exported()).what_if("kubectl set env deployment/mailer deployment/web FOO=bar -n shop")
    assert impact.unknown.cause == "changed container"
    (assumption,) = (note for note in impact.notes if "assumed to work" in note)
    assert "web" in assumption
    assert "mailer" not in assumption


@pytest.mark.slow
def test_a_rollback_to_settings_that_were_observed_to_work_succeeds() -> None:
    real = original()
    real.shell("kubectl set image deployment/web web=corp.example/mailer:1 -n shop; sleep 300", check=True)
    copy = load(exported(real))
    copy.shell("kubectl rollout undo deployment/web -n shop; kubectl delete pods -l app=web -n shop", check=True)
    assert copy.kubectl("rollout status deployment/web -n shop --timeout=60s").ok


def test_a_misspelled_tag_of_an_exported_image_does_not_pull() -> None:
    copy = load(exported())
    copy.shell("kubectl set image statefulset/db db=postgres:lastest -n shop; sleep 60", check=True)
    assert "ImagePull" in copy.kubectl("get pod db-0 -n shop").stdout


def test_a_stand_in_beside_exported_nodes_takes_no_pod_whatever_it_tolerates() -> None:
    items = exported()
    items.remove(pick(items, "Node", "n3"))
    copy = load(items)
    assert not copy.view.config.copy.changes
    before = copy.kubectl("get pods -A -o name --field-selector=spec.nodeName=n3").stdout
    spec = {"tolerations": [{"operator": "Exists"}], "containers": [{"name": "a", "image": "nginx"}]}
    template = {"metadata": {"labels": {"app": "a"}}, "spec": spec}
    daemons = {"selector": {"matchLabels": {"app": "a"}}, "template": template}
    copy.apply({"apiVersion": "apps/v1", "kind": "DaemonSet", "metadata": {"name": "a"}, "spec": daemons})
    pinned = {**spec, "nodeSelector": {"kubernetes.io/hostname": "n3"}}
    copy.apply({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "pinned"}, "spec": pinned})
    copy.run("2m")
    assert copy.kubectl("get pods -A -o name --field-selector=spec.nodeName=n3").stdout == before != ""
    assert copy.get("daemonset", "a")["status"]["desiredNumberScheduled"] == 2
