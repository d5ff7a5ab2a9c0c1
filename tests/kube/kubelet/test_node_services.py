"""What containers get from their node and from the API server."""

import json
from typing import Any

import pytest

from k8scourse import Cluster

ACCOUNT = "/var/run/secrets/kubernetes.io/serviceaccount"
PODS = "https://kubernetes.default.svc/api/v1/namespaces/default/pods"
TOKEN = f'-H "Authorization: Bearer $(cat {ACCOUNT}/token)"'
GRANT = "kubectl create rolebinding grant --serviceaccount=default:default --clusterrole="


def create(cluster: Cluster, containers: list[dict[str, Any]], **spec: Any) -> None:
    cluster.apply(
        {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "app"}, "spec": {"containers": containers, **spec}}
    )


def script(name: str, text: str, mount_path: str) -> dict[str, Any]:
    mounts = [{"name": "data", "mountPath": mount_path}]
    return {"name": name, "image": "busybox:1.37", "command": ["sh", "-c", text], "volumeMounts": mounts}


def test_curl_in_a_pod_is_authenticated_and_authorized():
    cluster = Cluster(nodes=1)
    cluster.kubectl("run client --image=nginx:1.27")

    def status(options: str) -> str:
        command = f"curl -s -o /dev/null -w '%{{http_code}}' {options} {PODS}"
        return cluster.kubectl(["exec", "client", "--", "sh", "-c", command]).stdout

    assert status(f"-k {TOKEN}") == "403"
    cluster.shell(f"{GRANT}view")
    assert status(f"--cacert {ACCOUNT}/ca.crt {TOKEN}") == "200"
    assert status("-k") == "403"
    assert status("-k -H 'Authorization: Bearer wrong'") == "401"
    assert status(TOKEN) == "000"


def test_kubectl_in_a_pod_has_the_permissions_of_its_service_account():
    cluster = Cluster(nodes=1)
    cluster.shell("kubectl run client --image=bitnami/kubectl --command -- sleep 1d")
    assert "system:serviceaccount:default:default" in cluster.shell("kubectl exec client -- kubectl get pods").stderr
    cluster.shell(f"{GRANT}view")
    assert cluster.shell("kubectl exec client -- kubectl get pods -o name").stdout == "pod/client\n"
    assert "Forbidden" in cluster.shell("kubectl exec client -- kubectl delete pod client").stderr
    once = cluster.shell("kubectl run once -i --rm --restart=Never --image=bitnami/kubectl -- auth can-i list pods")
    assert once.stdout.startswith("yes\n")


def test_a_permitted_write_from_a_pod_is_not_simulated_and_changes_nothing():
    cluster = Cluster(nodes=1)
    cluster.shell(f"kubectl run client --image=bitnami/kubectl --command -- sleep 1d; {GRANT}edit")
    assert cluster.shell("kubectl exec client -- kubectl delete pod client").unsupported
    assert "deletionTimestamp" not in cluster.get("pod", "client")["metadata"]


def test_kubectl_proxy_serves_the_api_until_it_is_stopped():
    cluster = Cluster(nodes=1)
    cluster.shell("kubectl run web --image=nginx:1.27; kubectl proxy &")
    url = "localhost:8001/api/v1/namespaces/default/pods/web"
    assert json.loads(cluster.shell(f"curl -s {url}").stdout)["kind"] == "Pod"
    cluster.shell(f"curl -s -X DELETE {url}")
    assert cluster.list("pods") == []
    assert cluster.shell(f"kill %1; curl -s {url}").exit_code == 7


@pytest.mark.parametrize(("server", "phase"), [("registry.example", "Running"), ("other.example", "Pending")])
def test_a_private_image_needs_a_secret_for_its_registry(server: str, phase: str):
    cluster = Cluster(nodes=1, images={"registry.example/shop": {"pull": "private"}})
    create(cluster, [{"name": "main", "image": "registry.example/shop:1"}], imagePullSecrets=[{"name": "login"}])
    assert "401 Unauthorized" in cluster.kubectl("describe pod app").stdout
    cluster.kubectl(
        f"create secret docker-registry login --docker-server={server} --docker-username=a --docker-password=b"
    )
    cluster.kubectl("run other --image=registry.example/shop:1")
    cluster.run("1m")
    assert [pod["status"]["phase"] for pod in cluster.list("pods")] == [phase, "Pending"]


def test_tail_follows_a_file_that_another_container_writes():
    cluster = Cluster(nodes=1)
    writer = script("writer", "while true; do echo order >> /logs/app.log; sleep 5; done", "/logs")
    create(
        cluster, [writer, script("reader", "tail -f /in/app.log", "/in")], volumes=[{"name": "data", "emptyDir": {}}]
    )
    cluster.run("62s")
    assert cluster.kubectl("logs app -c reader").stdout == "order\n" * 13
    assert cluster.kubectl("logs app -c reader --since=10s").stdout == "order\n" * 2
    assert cluster.shell("timeout 10 kubectl exec app -c reader -- tail -n 0 -f /in/app.log").stdout == "order\n" * 2


def test_a_server_in_the_same_container_sees_a_file_that_was_just_written():
    cluster = Cluster(nodes=1)
    cluster.kubectl("run web --image=nginx:1.27")
    command = "echo hi > /usr/share/nginx/html/index.html; curl -s localhost"
    assert cluster.shell(f"kubectl exec web -- sh -c '{command}'").stdout == "hi\n"
    assert cluster.kubectl("logs web").stdout.count('"GET / HTTP/1.1" 200 3 ') == 1


def test_host_paths_show_the_files_of_the_node():
    cluster = Cluster(nodes=1)
    create(cluster, [script("main", "sleep 1d", "/host")], volumes=[{"name": "data", "hostPath": {"path": "/"}}])
    assert cluster.shell("kubectl exec app -- cat /host/etc/hostname").stdout == "n1\n"
    assert "etc\n" in cluster.shell("kubectl exec app -- ls /host").stdout
    assert cluster.shell("kubectl exec app -- cat /host/etc/fstab").unsupported
    assert "No such file" in cluster.shell("kubectl exec app -- cat /host/mnt/data").stderr


def test_a_node_port_closes_with_its_service():
    cluster = Cluster(addons=["minikube"])
    cluster.shell(
        "kubectl create deploy web --image=nginx:1.27; kubectl create svc nodeport web --tcp=80 --node-port=30080"
    )
    request = f"curl -m 2 {cluster.list('nodes')[0]['status']['addresses'][0]['address']}:30080"
    assert cluster.shell(request).ok
    assert cluster.shell(f"kubectl delete service web; {request}").exit_code == 7


@pytest.mark.parametrize(("component", "phases"), [("kube-scheduler", ["Pending"]), ("kube-controller-manager", [])])
@pytest.mark.parametrize("damage", ["rm {}", "sed -i 's/[.]conf/.cfg/' {}"])
def test_a_component_works_only_while_its_static_pod_runs(component: str, phases: list[str], damage: str):
    cluster = Cluster(nodes=1, addons=["kubeadm"])
    manifest = f"/etc/kubernetes/manifests/{component}.yaml"
    cluster.shell(f"cp {manifest} /tmp/saved; {damage.format(manifest)}; sleep 60")
    cluster.shell("kubectl create deployment web --image=nginx:1.27; sleep 60")
    assert [pod["status"]["phase"] for pod in cluster.fork().list("pods")] == phases
    cluster.shell(f"cp /tmp/saved {manifest}; sleep 60")
    assert [pod["status"]["phase"] for pod in cluster.list("pods")] == ["Running"]


@pytest.mark.parametrize(
    ("image", "phase"),
    [
        ("wordpress:php8.2-apache", "Running"),
        ("perl:5.42-slim-threaded-bookworm", "Running"),
        ("python:3.15.0a2-alpine3.22", "Running"),
        ("nginx:latets", "Pending"),
        ("nginx:1.27-alpne", "Pending"),
    ],
)
def test_only_misspelled_tags_are_refused(image: str, phase: str):
    cluster = Cluster(nodes=1)
    cluster.kubectl(f"run app --image={image} --command -- sleep 1d")
    assert cluster.get("pod", "app")["status"]["phase"] == phase


def test_the_access_log_has_probes_and_the_requests_of_a_script_that_has_ended():
    cluster = Cluster(nodes=1)
    create(cluster, [{"name": "main", "image": "nginx:1.27", "readinessProbe": {"httpGet": {"port": 80}}}])
    address = cluster.get("pod", "app")["status"]["podIP"]
    cluster.shell(f"kubectl run client --image=busybox -- sh -c 'while true; do wget -qO- {address}; sleep 10; done'")
    cluster.run("25s")
    log = cluster.kubectl("logs app").stdout
    assert (log.count("Wget"), log.count("kube-probe")) == (3, 3)
    cluster.shell("kubectl delete pod client --now; sleep 60")
    assert cluster.fork().kubectl("logs app").stdout.count("Wget") == 3


def test_copying_a_file_that_does_not_exist_fails():
    cluster = Cluster(nodes=1)
    cluster.kubectl("run box --image=busybox:1.37 -- sleep 1d")
    assert "No such file" in cluster.shell("kubectl exec box -- cp /tmp/missing /tmp/copy").stderr


@pytest.mark.parametrize(("shell", "expected"), [("sh", "{1..3}\n"), ("bash", "1 2 3\n")])
def test_only_bash_expands_braces(shell: str, expected: str):
    cluster = Cluster(nodes=1)
    cluster.kubectl("run box --image=debian:13 -- sleep 1d")
    assert cluster.shell(f"kubectl exec box -- {shell} -c 'echo {{1..3}}'").stdout == expected
