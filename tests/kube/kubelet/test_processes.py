"""What a container's command line, script and requests do over time."""

from collections import Counter

import pytest

from k8scourse import Cluster

ECHO = "kubectl run app --image=hashicorp/http-echo --env=ZONE=east --env=PORT=9000 --port=9000 --expose"
NGINX = "kubectl run app --image=nginx:alpine --port=80 --expose"
SERVE = 'nginx -g "daemon off;"'
SITE = """
for color in teal plum gold; do kubectl run $color --image=hashicorp/http-echo -l app=site -- -text=$color; done
kubectl create service clusterip site --tcp=80:5678
"""
FAILED_BUILD = "printf 'FROM scratch\\nCOPY absent /\\n' > Dockerfile; docker build -t shop . || true"
GOOD_BUILD = "echo 'FROM nginx' > Dockerfile; docker build -t shop:latest ."


@pytest.fixture
def cluster() -> Cluster:
    cluster = Cluster.from_config({"nodes": 1})
    cluster.kubectl("run client --image=busybox -- sleep 1d")
    return cluster


def run(cluster: Cluster, script: str) -> str:
    """Run a script that must succeed, and return its notes."""
    output = cluster.shell(f"set -e; {script}")
    assert output.ok, output
    return "\n".join(output.notes)


def is_ready(cluster: Cluster) -> bool:
    return cluster.get("pod", "app")["status"]["containerStatuses"][0]["ready"]


@pytest.mark.parametrize(
    ("arguments", "page"),
    [
        ("-- -text=teal -listen=:9000", "teal"),
        ("-- -listen :9000 --text 'two words'", "two words"),
        ("-- '-text=zone $(ZONE)' '-listen=:$(PORT)'", "zone east"),
        ("--command -- /http-echo -text=teal -listen=:9000", "teal"),
    ],
)
def test_the_entrypoint_receives_expanded_arguments_without_a_note(cluster: Cluster, arguments: str, page: str):
    assert not run(cluster, f"{ECHO} {arguments}")
    assert cluster.kubectl("exec client -- wget -qO- app:9000").stdout == f"{page}\n"


@pytest.mark.parametrize("process", [{"args": ["sleep", "$(TIME)"]}, {"command": ["sleep"], "args": ["$(TIME)"]}])
def test_arguments_are_expanded_and_passed_once(cluster: Cluster, process: dict[str, list[str]]):
    container = {"name": "app", "image": "busybox", "env": [{"name": "TIME", "value": "10"}], **process}
    spec = {"restartPolicy": "Never", "containers": [container]}
    cluster.create({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "app"}, "spec": spec})
    cluster.run("9s")
    assert is_ready(cluster)
    cluster.run("2s")
    assert cluster.get("pod", "app")["status"]["phase"] == "Succeeded"


def test_an_image_exists_from_its_first_successful_build(cluster: Cluster):
    run(cluster, f"{FAILED_BUILD}; kubectl run app --image=shop")
    assert "ImagePull" in cluster.kubectl("get pod app").stdout
    run(cluster, f"{GOOD_BUILD}; {FAILED_BUILD}; sleep 60")
    assert is_ready(cluster)


@pytest.mark.parametrize(("tag", "is_noted"), [("2.1.0", True), ("1.40", True), ("1.27", False), ("0.35", False)])
def test_a_version_above_the_known_ones_is_noted(cluster: Cluster, tag: str, is_noted: bool):
    assert (tag in run(cluster, f"kubectl run app --image=nginx:{tag}")) == is_noted


@pytest.mark.parametrize(("option", "keeps_running"), [("-f", False), ("-F", True)])
def test_tail_waits_for_a_missing_file_only_if_it_retries(cluster: Cluster, option: str, keeps_running: bool):
    assert not run(cluster, f"kubectl run app --image=busybox -- tail {option} /tmp/absent.log; sleep 5")
    assert is_ready(cluster) == keeps_running


@pytest.mark.parametrize("script", [f"sleep 90; {SERVE}", f"(sleep 90; {SERVE}) & wait", "sleep 90 && nc -lp 80"])
def test_a_server_listens_once_its_script_has_started_it(cluster: Cluster, script: str):
    run(cluster, f"{NGINX} --command -- sh -c '{script}'")
    run(cluster, "kubectl run wait --image=busybox --restart=Never -- sh -c 'until nc -z app 80; do sleep 1; done'")
    cluster.run("89s")
    assert cluster.request("client", "http://app").outcome == "refused"
    assert cluster.explain("service/app").tone == "bad"
    cluster.run("3s")
    assert cluster.get("pod", "wait")["status"]["phase"] == "Succeeded"


@pytest.mark.slow
def test_a_probe_fails_while_the_script_waits_for_another_service(cluster: Cluster):
    command = ["sh", "-c", f"until nc -z site 80; do sleep 2; done; {SERVE}"]
    container = {"name": "app", "image": "nginx:alpine", "command": command}
    spec = {"containers": [{**container, "readinessProbe": {"httpGet": {"port": 80}}}]}
    cluster.create({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "app"}, "spec": spec})
    cluster.run("1h")
    assert not is_ready(cluster)
    run(cluster, f"{SITE} sleep 30")
    assert is_ready(cluster)


@pytest.mark.parametrize(("affinity", "counts"), [("None", [10, 10, 10]), ("ClientIP", [30])])
def test_a_loop_reaches_all_endpoints_unless_it_has_affinity(cluster: Cluster, affinity: str, counts: list[int]):
    run(cluster, SITE)
    cluster.patch("service", "site", {"spec": {"sessionAffinity": affinity}})
    assert not run(cluster, "kubectl run app --image=busybox -- sh -c 'while sleep 1; do wget -qO- site; done'")
    cluster.run("30s")
    assert list(Counter(cluster.kubectl("logs app").stdout.split()).values()) == counts


@pytest.mark.parametrize("color", ["teal", "plum", "gold", "late"])
def test_a_loop_that_waits_for_one_endpoint_ends(cluster: Cluster, color: str):
    script = f"until wget -qO- site | grep {color}; do sleep 1; done"
    run(cluster, f"{SITE} kubectl run app --image=busybox --restart=Never -- sh -c '{script}'; sleep 100")
    assert is_ready(cluster) == (color == "late")
    run(cluster, "kubectl run late --image=hashicorp/http-echo -l app=site -- -text=late; sleep 5")
    assert cluster.get("pod", "app")["status"]["phase"] == "Succeeded"
    assert cluster.kubectl("logs app").stdout == f"{color}\n"


@pytest.mark.parametrize(
    "client", ["--restart=Never --rm -i -- wget shop", "-- sh -c 'while sleep 1; do wget -qO- shop; done'"]
)
def test_an_assumed_response_is_noted_after_a_repair(cluster: Cluster, client: str):
    request = f"kubectl run tmp --image=busybox {client} || true"
    run(cluster, "kubectl run app --image=example/shop:1 --port=3000")
    assert not run(cluster, f"kubectl create service clusterip shop --tcp=80:3005; {request}")
    notes = run(cluster, f"kubectl set selector service shop run=app; {request}")
    assert "3005" in notes and "3000" in notes


@pytest.mark.parametrize(("path", "is_read"), [("/etc/shop", False), ("/etc/nginx/conf.d", True)])
def test_only_a_volume_that_the_server_reads_may_configure_it(cluster: Cluster, path: str, is_read: bool):
    run(cluster, "kubectl create configmap settings --from-literal=a=b")
    container = {"name": "app", "image": "nginx", "volumeMounts": [{"name": "settings", "mountPath": path}]}
    spec = {"containers": [container], "volumes": [{"name": "settings", "configMap": {"name": "settings"}}]}
    cluster.create({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "app"}, "spec": spec})
    assert bool(cluster.explain("pod/app").unchecked) == is_read
    assert cluster.request("app", "http://localhost:8080").reached == is_read
