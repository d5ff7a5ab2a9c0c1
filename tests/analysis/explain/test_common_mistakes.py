"""`explain` names the cause of common mistakes, accepts the corrected setups, and reports what it assumes."""

from typing import Any

import pytest

from k8scourse import Cluster

NGINX = "nginx.ingress.kubernetes.io/"
SOURCES = """
{apiVersion: v1, kind: ConfigMap, metadata: {name: files}, data: {app.conf: "a"}}
---
{apiVersion: v1, kind: Secret, metadata: {name: login}, data: {password: c2VjcmV0Cg==}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
"""
VOLUMES = [
    {"name": "files", "configMap": {"name": "files"}},
    {"name": "login", "secret": {"secretName": "login", "defaultMode": 0o400}},
    {"name": "data", "persistentVolumeClaim": {"claimName": "data"}},
    {"name": "memory", "emptyDir": {"medium": "Memory"}},
    {"name": "host", "hostPath": {"path": "/opt/site", "type": "Directory"}},
    {"name": "nfs", "nfs": {"server": "nas", "path": "/"}},
]
USER = {"securityContext": {"runAsUser": 1000}}
PASSWORD = {"env": [{"name": "POSTGRES_PASSWORD", "value": "secret"}]}
PROBE = {"readinessProbe": {"httpGet": {"port": 80}}}
FILL_MEMORY = "dd if=/dev/zero of=/m/f bs=1M count=60"
Spec = dict[str, Any]


def mount(name: str, path: str, **more: str) -> Spec:
    return {"volumeMounts": [{"name": name, "mountPath": path, **more}]}


def script(text: str, image: str = "busybox") -> Spec:
    return {"image": image, "command": ["sh", "-c", f"{text} && sleep 1d"]}


def pod_spec(container: Spec, **spec: Any) -> Spec:
    used = {one["name"] for one in container.get("volumeMounts", ())}
    volumes = [one for one in VOLUMES if one["name"] in used]
    return {"containers": [{"name": "c", "image": "nginx", **container}], "volumes": volumes, **spec}


def add_pod(cluster: Cluster, container: Spec, name: str = "p", **spec: Any) -> None:
    metadata = {"name": name, "labels": {"app": "web"}}
    cluster.apply({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": pod_spec(container, **spec)})
    cluster.run("1m")


def add_deployment(cluster: Cluster, container: Spec, **more: Any) -> None:
    template = {"metadata": {"labels": {"app": "web"}}, "spec": pod_spec(container)}
    spec = {"selector": {"matchLabels": {"app": "web"}}, "template": template, **more}
    cluster.apply({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"}, "spec": spec})
    cluster.run("1m")


def check(cluster: Cluster, target: str, result: str, text: str = "") -> None:
    found = cluster.explain(target)
    assert found.result == result, found
    assert text in str(found)


@pytest.fixture
def cluster() -> Cluster:
    cluster = Cluster(addons=["minikube", "ingress-nginx"])
    cluster.apply(SOURCES)
    return cluster


@pytest.mark.parametrize(
    ("container", "result", "text"),
    [
        (mount("files", "/etc/nginx"), "error", "hides"),
        (mount("files", "/etc/nginx/nginx.conf"), "error", "not a directory"),
        (mount("files", "/etc/nginx/nginx.conf", subPath="typo"), "error", "not a directory"),
        (mount("files", "/etc/nginx/nginx.conf", subPath="app.conf"), "not checked", "not interpreted"),
        (mount("files", "/opt/app.conf", subPath="typo"), "warning", "empty directory"),
        (mount("files", "/usr/share/nginx/html") | PROBE, "error", "403"),
        (mount("files", "/usr/local/apache2/htdocs") | PROBE | {"image": "httpd"}, "passed", ""),
        (script("cat /s/password") | mount("login", "/s") | USER, "error", "fsGroup"),
        (script("chown 1000 /m") | mount("memory", "/m") | USER, "error", "CHOWN"),
        (script("chown 1000 /m") | mount("memory", "/m"), "passed", ""),
        (script("apk add curl", "alpine") | USER, "error", "install packages"),
        (script("apk add curl", "alpine"), "not checked", "apk"),
        (script("sysctl -w vm.max_map_count=1"), "error", "privileged"),
        (script("sysctl -w vm.max_map_count=1") | {"securityContext": {"privileged": True}}, "not checked", "sysctl"),
        (script(FILL_MEMORY) | mount("memory", "/m") | {"resources": {"limits": {"memory": "50Mi"}}}, "error", "OOM"),
        (
            script(f"{FILL_MEMORY}; {FILL_MEMORY}")
            | mount("memory", "/m")
            | {"resources": {"limits": {"memory": "99Mi"}}},
            "passed",
            "",
        ),
        ({"resources": {"limits": {"memory": "512m"}}}, "error", "millibytes"),
        ({"image": "busybox"}, "error", "long-running"),
        ({"image": "example/app", "command": ["app --port 80"]}, "error", "separate list item"),
        ({"image": "example/app", "args": ["hello world"]}, "not checked", "keep running"),
        ({"image": "example/app", "command": ["a " * 100_000]}, "error", "cannot be started"),
        (script('echo "a'), "error", "unterminated"),
        ({"image": "node:22", "command": ["npm", "start"]}, "not checked", "keep running"),
        ({"command": ["nginx", "-c", "/etc/nginx/nginx.conf"]}, "error", "daemon off"),
        ({"command": ["sh", "-c", "echo hello; nginx"]}, "error", "code 0"),
        ({"command": ["sh", "-c", "echo hello; nginx -g 'daemon off;'"]}, "not checked", "a script starts nginx"),
        ({"image": "mongo", "securityContext": {"readOnlyRootFilesystem": True}}, "error", "/tmp"),
        ({"image": "redis", "args": ["--maxmemory", "much"]}, "not checked", "--maxmemory"),
        ({"image": "postgres", "env": [*PASSWORD["env"], {"name": "POSTGRES_DB", "value": "a"}]}, "not checked", "_DB"),
        (
            {"image": "postgres", **PASSWORD, "readinessProbe": {"exec": {"command": ["pg_isready", "-h", "$IP"]}}},
            "error",
            "unexpanded",
        ),
        (
            {"env": [{"name": "P", "valueFrom": {"secretKeyRef": {"name": "login", "key": "password"}}}]},
            "warning",
            "newline",
        ),
        (script("wget -qO- https://kubernetes.default/api"), "error", "403 Forbidden"),
        (script("nslookup kubernetes.default"), "error", "NXDOMAIN"),
        (script("nslookup kubernetes.default", "busybox:1.28"), "passed", ""),
        (script("nslookup kubernetes.default.svc.cluster.local"), "passed", ""),
        (script("[[ a ]]", "debian"), "error", "[[: not found"),
        (script("[[ a ]]", "fedora"), "not checked", "Bash syntax"),
        (script("[[ a ]]"), "passed", ""),
        ({"image": "mongo", "livenessProbe": {"tcpSocket": {"port": 27017}}}, "not checked", "more than 20s"),
        (mount("host", "/site"), "not checked", "/opt/site"),
        (mount("nfs", "/site"), "not checked", "nfs"),
    ],
)
def test_container(cluster: Cluster, container: Spec, result: str, text: str) -> None:
    add_pod(cluster, container)
    check(cluster, "pod/p", result, text)


@pytest.mark.parametrize(
    ("spec", "result", "text"),
    [
        ({"securityContext": {"runAsUser": 1000, "fsGroup": 2000}}, "passed", ""),
        ({"securityContext": {"sysctls": [{"name": "net.core.somaxconn", "value": "9"}]}}, "not checked", "Forbidden"),
        ({"securityContext": {"sysctls": [{"name": "net.ipv4.tcp_syncookies", "value": "1"}]}}, "passed", ""),
        ({"initContainers": [{"name": "i", "image": "nginx"}]}, "error", "never exits"),
    ],
)
def test_pod_settings(cluster: Cluster, spec: Spec, result: str, text: str) -> None:
    add_pod(cluster, script("cat /s/password") | mount("login", "/s"), **spec)
    check(cluster, "pod/p", result, text)


def test_sidecar_keeps_a_pod_from_completing(cluster: Cluster) -> None:
    containers = [{"name": "task", "image": "busybox", "command": ["true"]}, {"name": "proxy", "image": "nginx"}]
    add_pod(cluster, {}, containers=containers, restartPolicy="Never")
    check(cluster, "pod/p", "error", "`proxy` is still running")


def test_service_link_replaces_a_default_port(cluster: Cluster) -> None:
    cluster.kubectl("run redis --image=redis --port=6379 --expose")
    add_pod(cluster, script("nc -z redis ${REDIS_PORT:-6379}"))
    check(cluster, "pod/p", "error", "enableServiceLinks")


def test_pods_on_the_host_network_share_ports(cluster: Cluster) -> None:
    add_pod(cluster, {}, "first", hostNetwork=True)
    add_pod(cluster, {}, "isolated")
    add_pod(cluster, {}, "second", hostNetwork=True)
    check(cluster, "pod/first", "passed")
    check(cluster, "pod/isolated", "passed")
    check(cluster, "pod/second", "error", "already in use")


@pytest.mark.parametrize(
    ("container", "port", "result", "text"),
    [
        ({"image": "mongo", "command": ["mongod"]}, 27017, "error", "--bind_ip"),
        ({"image": "mongo", "command": ["mongod", "--bind_ip_all"]}, 27017, "passed", ""),
        ({"image": "mongo", "args": ["mongod"]}, 27017, "passed", ""),
        ({"image": "redis", "args": ["--bind", "127.0.0.1"]}, 6379, "error", "only on localhost"),
        ({"image": "redis", "args": ["--bind", "127.0.0.1", "0.0.0.0"]}, 6379, "passed", ""),
        ({"image": "rabbitmq:4-management"}, 15672, "passed", ""),
        ({"image": "example/app", "args": ["--listen=localhost:9000"]}, 9000, "error", "only on localhost"),
        ({"image": "example/app", "args": ["--listen=localhost:9000"]}, 8080, "not checked", "assumed to listen"),
        ({"image": "rabbitmq", "env": [{"name": "RABBITMQ_NODE_PORT", "value": "5673"}]}, 15692, "not checked", ""),
        ({"image": "rabbitmq:4"}, 15672, "error", "nothing listens"),
        ({"image": "postgres", "env": [*PASSWORD["env"], {"name": "PGPORT", "value": "5433"}]}, 5433, "passed", ""),
        ({"env": [{"name": "PORT", "value": "8080"}]}, 8080, "error", "nothing listens"),
        ({"image": "example/app"}, 8080, "not checked", "assumed to listen"),
    ],
)
def test_service_agrees_with_requests(cluster: Cluster, container: Spec, port: int, result: str, text: str) -> None:
    add_pod(cluster, container)
    cluster.kubectl(f"expose pod p --port={port}")
    cluster.kubectl("run client --image=busybox -- sleep 1d")
    check(cluster, "svc/p", result, text)
    assert cluster.request("client", f"tcp://p:{port}").reached == (result != "error")
    assert cluster.request("p", f"tcp://localhost:{port}").reached == (text != "nothing listens")


def test_proxy_exposes_a_server_on_localhost(cluster: Cluster) -> None:
    server = {"name": "server", "image": "example/app", "args": ["--bind", "127.0.0.1"]}
    add_pod(cluster, {}, containers=[server, {"name": "proxy", "image": "example/proxy"}])
    cluster.kubectl("expose pod p --port=80")
    assert "container proxy" in cluster.request("p", "http://p.default").reason


def test_service_selects_an_unrelated_pod(cluster: Cluster) -> None:
    add_pod(cluster, {})
    add_pod(cluster, {"image": "redis"}, "cache")
    cluster.kubectl("expose pod p --port=80")
    check(cluster, "svc/p", "error", "Pod cache")


def test_policy_blocks_a_node_port(cluster: Cluster) -> None:
    add_pod(cluster, {})
    cluster.kubectl("expose pod p --port=80 --type=NodePort")
    check(cluster, "svc/p", "passed")
    policy = {"metadata": {"name": "deny"}, "spec": {"podSelector": {}}}
    cluster.apply({"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", **policy})
    check(cluster, "svc/p", "warning", "NetworkPolicy `deny`")


def test_evicted_pods_of_a_deployment(cluster: Cluster) -> None:
    limits = {"resources": {"limits": {"ephemeral-storage": "1Mi"}}}
    add_deployment(cluster, script("sleep 40; fallocate -l 2M /f") | limits)
    check(cluster, "deploy/web", "warning", "ephemeral")


def test_headless_service_does_not_map_ports(cluster: Cluster) -> None:
    add_pod(cluster, {})
    cluster.kubectl("create service clusterip web --clusterip=None --tcp=8080:80")
    check(cluster, "svc/web", "warning", "connect to 80")
    assert "headless" in cluster.request("p", "http://web:8080").reason


@pytest.mark.parametrize(
    ("name", "result"),
    [
        ("10.1.2.3", "error"),
        ("db.default.svc.cluster.local", "error"),
        ("kube-dns.kube-system", "error"),
        ("kube-dns.kube-system.svc.cluster.local", "passed"),
        ("db.example.com", "not checked"),
    ],
)
def test_external_name(cluster: Cluster, name: str, result: str) -> None:
    add_pod(cluster, {})
    cluster.kubectl(f"create service externalname db --external-name={name}")
    check(cluster, "svc/db", result)
    assert cluster.request("p", "dns://db").reached == (result != "error")


@pytest.mark.parametrize(
    ("options", "code", "result"),
    [
        ("/*=p:80", 200, "passed"),
        ("/v1*=p:80", 404, "warning"),
        (f"/v1*=p:80 --annotation={NGINX}rewrite-target=/", 200, "passed"),
        (f"/*=p:80 --annotation={NGINX}proxy-body-size=1k", 200, "not checked"),
        (f"/*=p:80 --annotation={NGINX}whitelist-source-range=192.0.2.1", 403, "passed"),
        (f"/*=p:80 --annotation={NGINX}allowlist-source-range=198.51.100.0/24", 200, "passed"),
        (f"/*=p:80 --annotation={NGINX}denylist-source-range=198.51.100.0/24", 403, "passed"),
        (f"/*=p:80 --annotation={NGINX}allowlist-source-range=office", 503, "error"),
    ],
)
def test_ingress(cluster: Cluster, options: str, code: int, result: str) -> None:
    add_pod(cluster, {})
    cluster.kubectl("expose pod p --port=80")
    cluster.kubectl(f"create ingress web --rule=a.example.com{options}")
    assert cluster.request("outside", f"http://a.example.com{options.partition('*')[0]}").code == code
    check(cluster, "ingress/web", result)


@pytest.mark.parametrize("pattern", ["/old/(.*)", "/old(?:/|$)(.*)", "/old/(a|b)?$", "/old/(.+)"])
def test_a_regular_expression_is_not_requested_as_a_path(cluster: Cluster, pattern: str) -> None:
    add_pod(cluster, {})
    cluster.kubectl("expose pod p --port=80")
    backend = {"service": {"name": "p", "port": {"number": 80}}}
    paths = [{"path": pattern, "pathType": "ImplementationSpecific", "backend": backend}]
    metadata = {"name": "web", "annotations": {f"{NGINX}rewrite-target": "/$1"}}
    spec = {"rules": [{"host": "a.example.com", "http": {"paths": paths}}]}
    cluster.apply({"apiVersion": "networking.k8s.io/v1", "kind": "Ingress", "metadata": metadata, "spec": spec})
    check(cluster, "ingress/web", "passed")

    cluster.kubectl("delete pod p")
    check(cluster, "ingress/web", "error")


def test_two_ingresses_with_the_same_path(cluster: Cluster) -> None:
    add_pod(cluster, {})
    cluster.kubectl("expose pod p --port=80")
    for name in ("first", "second"):
        cluster.kubectl(f"create ingress {name} --rule=a.example.com/*=p:80")
    check(cluster, "ingress/second", "warning", "default/first")


def test_port_forward_to_a_closed_port_ends(cluster: Cluster) -> None:
    add_pod(cluster, {})
    output = cluster.shell("kubectl port-forward p 5000:6000 & sleep 1; curl localhost:5000")
    assert output.exit_code == 52
    assert "lost connection to pod" in output.terminal


@pytest.mark.parametrize(
    ("old", "new", "strategy", "result", "text"),
    [
        ("mongo:7.0.1", "mongo:7.0.2", "RollingUpdate", "error", "DBPathInUse"),
        ("mongo:7.0.1", "mongo:7.0.2", "Recreate", "passed", ""),
        ("postgres:16.1", "postgres:17.1", "Recreate", "error", "incompatible"),
        ("postgres:16.1", "postgres:16.2", "Recreate", "passed", ""),
    ],
)
def test_database_upgrade(cluster: Cluster, old: str, new: str, strategy: str, result: str, text: str) -> None:
    path, port = ("/data/db", 27017) if "mongo" in old else ("/var/lib/postgresql/data", 5432)
    container = PASSWORD | mount("data", path) | {"readinessProbe": {"tcpSocket": {"port": port}}}
    for image in (old, new):
        add_deployment(cluster, container | {"image": image}, strategy={"type": strategy})
    check(cluster, "deploy/web", result, text)


def test_idle_memory_holds_an_autoscaler_at_its_maximum(cluster: Cluster) -> None:
    add_deployment(cluster, {"image": "mongo", "resources": {"requests": {"memory": "32Mi"}}})
    cluster.kubectl("autoscale deploy web --max=3 --memory=50%")
    cluster.run("2m")
    check(cluster, "hpa/web", "warning", "memory request")


@pytest.mark.parametrize(
    ("address", "result"),
    [("redis:6379", "warning"), ("localhost:6379", "warning"), ("redis.default:6379", "not checked")],
)
def test_trigger_address_is_resolved_by_the_operator(address: str, result: str) -> None:
    cluster = Cluster(nodes=1, addons=["keda"])
    add_deployment(cluster, {})
    trigger = {"type": "redis", "metadata": {"address": address, "listName": "jobs"}}
    spec = {"scaleTargetRef": {"name": "web"}, "triggers": [trigger]}
    cluster.apply({"apiVersion": "keda.sh/v1alpha1", "kind": "ScaledObject", "metadata": {"name": "s"}, "spec": spec})
    cluster.run("1m")
    check(cluster, "scaledobject/s", result)


def test_data_source_without_api_group_is_dropped(cluster: Cluster) -> None:
    spec = {
        **cluster.get("pvc", "data")["spec"],
        "volumeName": "",
        "dataSource": {"kind": "VolumeSnapshot", "name": "s"},
    }
    cluster.apply({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "copy"}, "spec": spec})
    check(cluster, "pvc/copy", "warning", "apiGroup")
