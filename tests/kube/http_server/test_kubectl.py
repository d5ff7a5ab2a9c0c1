"""A real kubectl, unchanged, with the commands that a course needs.

KUBECTL names one; else the one on the PATH is taken. What it prints is Kubernetes' own matter: these tests say that
each command does its work on the simulated cluster.
"""

import json
from collections.abc import Callable
from contextlib import closing
from http.client import HTTPConnection
from pathlib import Path

import pytest

from k8scourse.api import Cluster
from k8scourse.kube.http_server import ServedCluster
from tests.support.http_server.real_kubectl import NONE, PATIENCE, RealKubectl, Result, find_kubectl

pytestmark = pytest.mark.slow

PROGRAM, VERSION = find_kubectl()
MINOR = int(VERSION.rpartition(".")[2] or 0)
OLDEST = 27
WEB = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: c, image: "nginx:1.27"}]}
"""

Run = Callable[..., Result]


@pytest.fixture
def kubectl(served: ServedCluster, tmp_path: Path) -> Run:
    """Run a command line; fails if it does not end with `code`. Skips where no kubectl is new enough."""
    if MINOR < OLDEST:
        pytest.skip(f"{PROGRAM} is {VERSION}, too old; name another one in KUBECTL" if PROGRAM else NONE)
    print(f"{PROGRAM} {VERSION}")
    program = RealKubectl(served.kubeconfig, tmp_path)

    def run(line: str, stdin: str = "", code: int = 0) -> Result:
        done = program.run(line, stdin)
        assert done.exit_code == code, f"{line}: {done.stdout}{done.stderr}"
        return done

    return run


def test_a_manifest_is_applied_compared_and_replaced(kubectl: Run, cluster: Cluster) -> None:
    assert kubectl("apply -f -", WEB).stdout == "deployment.apps/web created\n"
    assert kubectl("apply -f -", WEB).stdout == "deployment.apps/web unchanged\n"
    newer = WEB.replace("1.27", "1.28")
    assert "+      - image: nginx:1.28" in kubectl("diff -f -", newer, code=1).stdout
    assert kubectl("apply -f -", newer).stdout == "deployment.apps/web configured\n"
    assert kubectl("apply --server-side -f -", newer).stdout == "deployment.apps/web serverside-applied\n"
    shown = kubectl("get deployment web -o json").stdout
    assert kubectl("replace -f -", shown.replace("1.28", "1.29")).stdout == "deployment.apps/web replaced\n"
    assert "nginx:1.29" in json.dumps(cluster.get("deployment", "web")["spec"])


def test_a_wrong_field_is_rejected_in_the_servers_words(kubectl: Run) -> None:
    refused = kubectl("apply -f -", WEB.replace("replicas", "replica"), code=1).stderr
    assert 'strict decoding error: unknown field "spec.replica"' in refused


def test_a_rollout_is_followed_undone_and_restarted(kubectl: Run, cluster: Cluster) -> None:
    kubectl("apply -f -", WEB)
    kubectl("set image deploy/web c=nginx:1.28")
    assert "successfully rolled out" in kubectl("rollout status deploy/web --timeout=30s").stdout
    assert "REVISION" in kubectl("rollout history deploy/web").stdout
    kubectl("rollout undo deploy/web")
    kubectl("rollout restart deploy/web")
    kubectl("scale deploy/web --replicas=3")
    kubectl("wait --for=condition=Available deploy/web --timeout=30s")
    web = cluster.get("deployment", "web")
    assert (web["spec"]["replicas"], web["spec"]["template"]["spec"]["containers"][0]["image"]) == (3, "nginx:1.27")


@pytest.mark.parametrize(
    "line",
    [
        "create namespace team",
        "create configmap a --from-literal=k=v",
        "create secret generic a --from-literal=k=v",
        "create serviceaccount a",
        "create role a --verb=get --resource=pods",
        "create clusterrole a --verb=get --resource=pods",
        "create rolebinding a --role=a --user=jane",
        "create clusterrolebinding a --clusterrole=view --user=jane",
        "create deployment a --image=nginx",
        "create job a --image=busybox",
        "create cronjob a --image=busybox --schedule=@daily",
        "create ingress a --rule=example.com/*=web:80",
        "create quota a --hard=pods=10",
        "create pdb a --selector=app=web --min-available=1",
        "create priorityclass a --value=10",
        "create service clusterip a --tcp=80",
        "create token default",
        "run a --image=nginx",
        "auth can-i create pods",
        "auth can-i --list",
        "auth whoami",
    ],
)
def test_generators_and_reviews_send_what_is_understood(kubectl: Run, line: str) -> None:
    assert kubectl(line).stdout


def test_objects_are_changed_in_place(kubectl: Run, cluster: Cluster) -> None:
    kubectl("apply -f -", WEB)
    kubectl("label deploy/web tier=front")
    kubectl("annotate deploy/web note=hello")
    kubectl("""patch deploy/web -p '{"spec":{"paused":true}}'""")
    kubectl("""patch deploy/web --type=merge -p '{"spec":{"paused":null}}'""")
    kubectl("""patch deploy/web --type=json -p '[{"op":"replace","path":"/spec/replicas","value":1}]'""")
    kubectl("expose deploy/web --port=80")
    kubectl("autoscale deploy/web --min=1 --max=3")
    web = cluster.get("deployment", "web")
    assert (web["metadata"]["labels"], web["metadata"]["annotations"]["note"]) == ({"tier": "front"}, "hello")
    assert (web["spec"]["replicas"], web["spec"].get("paused")) == (1, None)


def test_nodes_are_tainted_and_drained(kubectl: Run, cluster: Cluster) -> None:
    kubectl("apply -f -", WEB)
    kubectl("taint node n1 k=v:NoExecute")
    kubectl("cordon n2")
    kubectl("uncordon n2")
    assert "node/n3 drained" in kubectl("drain n3 --ignore-daemonsets").stdout
    assert {pod["spec"]["nodeName"] for pod in cluster.list("pods")} == {"n2"}


def test_everything_is_shown(kubectl: Run) -> None:
    kubectl("apply -f -", WEB)
    assert len(kubectl("get pods -l app=web --sort-by=.metadata.name -o wide").stdout.splitlines()) == 3
    assert kubectl("get pods -o jsonpath={.items[*].status.phase}").stdout == "Running Running"
    assert kubectl("get deploy,rs,nodes -o name").stdout.count("\n") == 5
    for target in ("deploy web", "node n1", "pods"):
        assert kubectl(f"describe {target}").stdout.startswith("Name:")
    assert "ScalingReplicaSet" in kubectl("events").stdout
    assert "deployments" in kubectl("api-resources").stdout
    assert "apps/v1" in kubectl("api-versions").stdout
    assert "Server Version: v1.36.2" in kubectl("version").stdout
    assert "FIELD: replicas <integer>" in kubectl("explain deployment.spec.replicas").stdout
    assert "template" in kubectl("explain deployment --recursive").stdout


def test_a_deletion_waits_until_the_pod_has_ended(kubectl: Run, cluster: Cluster) -> None:
    kubectl("run web --image=nginx")
    assert "deleted" in kubectl("delete pod web").stdout
    assert cluster.list("pods") == []
    for cascade in ("background", "foreground", "orphan"):
        kubectl("apply -f -", WEB)
        kubectl(f"delete deploy web --cascade={cascade}")
        assert bool(cluster.list("replicasets")) is (cascade == "orphan")


def test_waiting_takes_virtual_time(kubectl: Run, cluster: Cluster) -> None:
    kubectl("create job slow --image=busybox -- sleep 60")
    before = cluster.now
    kubectl("wait --for=condition=Complete job/slow --timeout=30s")
    assert cluster.now - before >= 60_000_000_000


def test_logs_are_shown_and_followed(kubectl: Run) -> None:
    kubectl("create job count --image=busybox -- sh -c 'echo 1; sleep 5; echo 2'")
    assert kubectl("logs job/count").stdout == "1\n"
    assert kubectl("logs -f job/count").stdout == "1\n2\n"


def test_commands_run_in_containers_and_give_their_exit_code(kubectl: Run) -> None:
    if MINOR < 30:
        pytest.skip("kubectl before 1.30 runs commands over SPDY, which is not simulated")
    kubectl("run web --image=nginx")
    assert kubectl("exec web -- hostname").stdout == "web\n"
    assert kubectl("exec web -- sh -c 'exit 3'", code=3)


def test_the_right_to_create_is_enough_for_a_command(kubectl: Run, cluster: Cluster) -> None:
    if MINOR < 30:
        pytest.skip("kubectl before 1.30 runs commands over SPDY, which is not simulated")
    kubectl("run web --image=nginx")
    cluster.kubectl("create role run --verb=get --resource=pods")
    cluster.kubectl("create rolebinding run --role=run --user=ann")
    refused = kubectl("exec web --as=ann -- hostname", code=1).stderr
    assert 'cannot create resource "pods/exec"' in refused
    cluster.kubectl("create role enter --verb=create --resource=pods/exec")
    cluster.kubectl("create rolebinding enter --role=enter --user=ann")
    assert kubectl("exec web --as=ann -- hostname").stdout == "web\n"


def test_debugging_adds_a_container_or_a_copy(kubectl: Run, cluster: Cluster) -> None:
    kubectl("run web --image=nginx")
    kubectl("debug web --image=busybox -q")
    kubectl("debug web --image=busybox --copy-to=copy -q")
    assert cluster.get("pod", "web")["spec"]["ephemeralContainers"]
    assert len(cluster.get("pod", "copy")["spec"]["containers"]) == 2


def test_cp_is_reported_as_not_simulated(kubectl: Run) -> None:
    kubectl("run web --image=nginx")
    assert "not simulated" in kubectl("cp web:/etc/hosts hosts", code=1).stderr


@pytest.mark.skipif(MINOR < 31, reason="kubectl before 1.31 forwards ports without a WebSocket")
@pytest.mark.parametrize("ending", ["connection refused", "no longer running", "not simulated"])
def test_port_forward_serves_pages_until_an_error(
    cluster: Cluster, served: ServedCluster, tmp_path: Path, ending: str
) -> None:
    cluster.shell("k run web --image=nginx; k exec web -- sh -c 'echo hello > /usr/share/nginx/html/a.txt'")
    with RealKubectl(served.kubeconfig, tmp_path).start("port-forward web :80 :81 --address=127.0.0.1") as process:
        assert process.stdout is not None
        web, unused = (int(process.stdout.readline().split(":")[1].split()[0]) for _ in range(2))

        def get(port: int, path: str) -> tuple[int, bytes]:
            with closing(HTTPConnection("127.0.0.1", port, timeout=PATIENCE)) as connection:
                connection.request("GET", path)
                response = connection.getresponse()
                return response.status, response.read()

        assert get(web, "/a.txt") == (200, b"hello\n")
        assert get(web, "/missing")[0] == 404
        if ending == "no longer running":
            cluster.kubectl("delete pod web")
        with pytest.raises(ConnectionError):
            get(unused if ending == "connection refused" else web, "*" if ending == "not simulated" else "/")
        errors = process.communicate(timeout=PATIENCE)[1]
    assert ending in errors and "lost connection to pod" in errors


@pytest.mark.skipif(MINOR < 31, reason="kubectl before 1.31 forwards ports without a WebSocket")
def test_port_forward_requires_permission(kubectl: Run, cluster: Cluster) -> None:
    cluster.shell("k run web --image=nginx; k create rolebinding view --clusterrole=view --user=ann")
    assert 'cannot create resource "pods/portforward"' in kubectl("port-forward web :80 --as=ann", code=1).stderr


def test_another_user_is_rejected_by_role(kubectl: Run, served: ServedCluster) -> None:
    refused = kubectl("get pods --as=jane", code=1).stderr
    assert 'User "jane" cannot list resource "pods" in API group "" in the namespace "default"' in refused
    assert (served.requests[-1].user, served.requests[-1].verdict) == ("jane", "Forbidden")
