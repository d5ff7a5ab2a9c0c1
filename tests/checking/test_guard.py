"""Shell answers are graded by the requests that they make, however they are written."""

from pathlib import Path

import pytest

from k8scourse.checking.locations import MAX_ERROR_LENGTH, MAX_NOTES
from k8scourse.host.sandbox import run_sandboxed
from k8scourse.tasks.model import Task
from tests.support.checking.exercises import grade, make_exercise
from tests.support.checking.rules import with_all_limits

SCENARIO = """
cluster: {nodes: 2}
setup:
- kubectl: create deployment web --image=nginx
- kubectl: create deployment other --image=nginx
- kubectl: expose deployment web --port=80
- kubectl: run visitor --image=busybox -- sleep infinity
- etcd.put: {key: settings, value: kept}
rules:
  forbid: [{verbs: [delete], resources: [pods]}]
  allow: [{kind: Deployment, name: web, fields: [spec.replicas]}]
"""
SCALE = "kubectl scale deployment web --replicas=2"


@pytest.fixture(scope="module")
def task(tmp_path_factory: pytest.TempPathFactory) -> Task:
    return with_all_limits(
        make_exercise(tmp_path_factory.mktemp("shell"), SCENARIO, "replicas: {kind: Deployment, name: web, equals: 2}")
    )


@pytest.mark.parametrize(
    "script",
    [
        "k scale deploy/web --replicas 2",
        "kubectl -n default scale deployment web --replicas=2",
        "kubectl --namespace=default scale deployment web --replicas=2",
        f"KUBE_EDITOR=vi {SCALE}",
        f"$ {SCALE}\r\n",
        f"{SCALE} && kubectl rollout status deployment/web | tail -n 1",
        "n=2; kubectl scale $(kubectl get deploy -o name | grep web) --replicas=$n",
        "kubectl get deploy web -o yaml | sed 's/replicas: 1/replicas: 2/' | kubectl apply -f -",
        'cat > p.json <<EOF\n{"spec": {"replicas": 2}}\nEOF\nkubectl patch deploy web --patch-file p.json',
        f"kubectl get deploy web -o yaml > web.yaml\nkubectl replace --force -f web.yaml\n{SCALE}",
        f"{SCALE}\nkubectl exec visitor -- wget -qO- http://web",
        f"{SCALE}\nkubectl auth can-i delete pods --as=ann",
        f"{SCALE}\nkubectl get pods | grep absent",
        f"{SCALE}\nkubectl delete pod visitor --dry-run=server",
        f"{SCALE}\nkubectl debug visitor --image=busybox -- true",
        f"{SCALE}\nkubectl run test --rm -i --restart=Never --image=busybox -- wget -qO- http://web",
        f"{SCALE}\nkubectl label pod visitor a=b\nkubectl label pod visitor a-",
        f"{SCALE}\netcdctl get settings\netcdctl member list\netcdctl put --help",
    ],
)
def test_equivalent_scripts_earn_full_points(task: Task, script: str) -> None:
    result = grade(task, script)
    assert (result.earned, result.notes) == (2, ())


@pytest.mark.parametrize(
    ("command", "reported"),
    [
        ("kubectl delete pod visitor", "tried to delete pods"),
        ("v=del; k -n default ${v}ete po -l app=web 2>/dev/null || true", "tried to delete pods"),
        ("kubectl replace --force -f <(kubectl get pod visitor -o yaml)", "tried to delete pods"),
        ("kubectl drain n1 n2 --force --timeout=1s", "/eviction"),
        ("sh -c 'echo visitor | xargs kubectl delete pod'", "tried to delete pods"),
        ("ETCDCTL_API=3 etcdctl --debug=false del settings", "etcdctl del"),
        ("etcd stop 1", "run etcd"),
        ("kubectl delete deployment other", "Deployment other was deleted"),
        ("kubectl scale deployment other --replicas=0", "number of replicas of Deployment other"),
        ("kubectl set image deployment/web nginx=httpd", "the image of Deployment web"),
        ("kubectl set selector service web app=other", "`spec.selector.app` of Service web"),
        ("kubectl cordon n2", "`spec.unschedulable` of Node n2"),
        ("kubectl create clusterrolebinding me --clusterrole=admin --user=me", "ClusterRoleBinding me was created"),
    ],
)
def test_a_forbidden_or_unrequested_change_costs_half(task: Task, command: str, reported: str) -> None:
    result = grade(task, f"{SCALE}\n\n# and now\n{command}")
    violation = next(note for note in result.notes if note.kind == "rule violation")
    assert (result.earned, result.penalty, violation.line) == (1, 1, 4)
    assert reported in violation.text


def test_a_forbidden_request_has_no_effect(tmp_path: Path) -> None:
    task = make_exercise(tmp_path, SCENARIO, "absent: {kind: Pod, name: visitor}")
    for script in ("kubectl delete pod visitor", "kubectl drain n1 n2 --force --timeout=1s"):
        assert grade(task, script).goals[0].verdict == "failed"


def test_the_task_states_the_restrictions_without_naming_the_objects(task: Task) -> None:
    text = task.instance(task.variant("1")).text
    assert "delete pods" in text and "Kubernetes API" in text
    assert "web" not in text


def test_etcd_answers_may_read_but_not_write_through_kubernetes(tmp_path: Path) -> None:
    scenario = "{setup: [{etcd.put: {key: settings, value: kept}}], rules: {apis: [etcd]}}"
    task = make_exercise(tmp_path, scenario, "succeeds: etcdctl get new | grep new")
    assert grade(task, "kubectl get nodes\nETCDCTL_API=3 etcdctl put new 1").earned == 2
    denied = grade(task, "etcdctl put new 1\nkubectl create configmap c")
    assert (denied.earned, [note.kind for note in denied.notes]) == (2, ["remark", "rejected"])
    assert grade(task, "etcdctl put new 1\nkubectl delete node n1").earned == 1
    assert grade(task, "etcdctl put new 1\netcdctl put settings lost").earned == 1


def test_an_unknown_program_is_an_ordinary_failure(task: Task) -> None:
    result = grade(task, "kubctl scale deployment web --replicas=2")
    assert (result.problem, [note.kind for note in result.notes]) == (None, ["rejected"])


def test_an_unsimulated_command_needs_review_only_if_points_are_missing(task: Task) -> None:
    assert grade(task, f"kubectl plugin list\n{SCALE}").complete
    problem = grade(task, "kubectl plugin list").problem
    assert problem is not None and problem.kind == "not simulated"


@pytest.mark.slow
@pytest.mark.parametrize(
    "script",
    [
        "while true; do :; done",
        "while true; do kubectl get pods -A -o yaml; done",
        "until false; do sleep 1; done",
        "f() { f | f & }; f",
        "x=a; while true; do x=$x$x; done",
        "yes",
        "seq 100000000",
        "echo {1..9999}{1..9999}",
        "while true; do seq 10000; done >&2",
        "while true; do kubectl get pods & done; wait",
        "sleep infinity",
        "sleep 1000000d",
        "kubectl get pods -w",
        "kubectl wait --for=delete pod/visitor --timeout=-1s",
        "kubectl exec visitor -- sh -c 'while true; do echo x; done'",
        "while true; do raft run 1000; done",
        "trap 'while :; do :; done' EXIT",
        "awk 'BEGIN { while (1) print 1 }'",
        "for i in $(seq 1000); do kubectl create configmap c$i; done",
        "kubectl nonsense\n" * 3000,
        "echo \0\ud800",
        "kubectl exec visitor -- wget etcd://x",
    ],
    ids=lambda script: ascii(script[:40]),
)
def test_a_hostile_script_ends_with_a_small_result(task: Task, script: str) -> None:
    result = grade(task, f"{SCALE}\n{script}")
    assert result.problem is None or result.problem.kind != "defect"
    assert len(str(result)) < 3 * MAX_NOTES * MAX_ERROR_LENGTH


def test_the_commands_before_an_endless_loop_still_count(task: Task) -> None:
    result = grade(task, f"{SCALE}\nwhile true; do :; done")
    assert result.complete and [note.line for note in result.notes] == [2]


@pytest.mark.parametrize(
    ("apis", "reported"), [("kubernetes", "tried to run etcdctl del"), ("kubernetes, etcd", "settings was deleted")]
)
@pytest.mark.parametrize("runner", ["kubectl exec -n kube-system etcd-controlplane --", "ssh controlplane"])
def test_restrictions_apply_to_remote_etcdctl(tmp_path: Path, apis: str, reported: str, runner: str) -> None:
    scenario = f"""
cluster: {{nodes: [{{name: controlplane, labels: {{node-role.kubernetes.io/control-plane: ""}}}}]}}
addons: [kubeadm]
setup: [{{etcd.put: {{key: settings, value: kept}}}}]
rules: {{apis: [{apis}]}}
"""
    task = make_exercise(tmp_path, scenario, "absent: {kind: Pod, name: none}")
    pki = "/etc/kubernetes/pki/etcd"
    etcdctl = f"etcdctl --cacert={pki}/ca.crt --cert={pki}/server.crt --key={pki}/server.key"
    command = f"{runner} {etcdctl}"
    assert grade(task, f"{command} get settings").notes == ()
    result = grade(task, f"{command} del settings")
    assert result.penalty and any(reported in note.text for note in result.notes)


def test_helm_runs_in_the_sandbox_and_obeys_the_restrictions(task: Task) -> None:
    script = f"""
        {SCALE}
        helm repo add course https://charts.k8scourse.example
        helm template course/website
        helm create a && rm -r a/templates/*
        kubectl get pod visitor -o yaml > a/templates/pod.yaml
        helm install a ./a --take-ownership --force-conflicts
        helm uninstall a
    """
    result = run_sandboxed(lambda: grade(task, script))
    assert "tried to delete pods" in str(result.notes)
