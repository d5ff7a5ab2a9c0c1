"""`explain` names the setting behind a container's error message."""

from typing import Any

import pytest

from k8scourse import Cluster

SETUP = """
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: gp3}
provisioner: ebs.csi.aws.com
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: disk}
spec: {storageClassName: gp3, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: scripts}
data: {run.sh: "#!/bin/sh\\nsleep 1d"}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: lockdown}
spec: {podSelector: {}, policyTypes: [Egress]}
"""
VOLUMES = [
    {"name": "disk", "persistentVolumeClaim": {"claimName": "disk"}},
    {"name": "s", "configMap": {"name": "scripts"}},
]
USER = {"securityContext": {"runAsUser": 999}}
MONGO = {"image": "mongo", "volumeMounts": [{"name": "disk", "mountPath": "/data/db"}], **USER}


def database(path: str) -> dict[str, Any]:
    env = [{"name": name, "value": "secret"} for name in ("POSTGRES_PASSWORD", "MYSQL_ROOT_PASSWORD")]
    return {"env": env, "volumeMounts": [{"name": "disk", "mountPath": path}]}


def run(container: dict[str, Any], **spec: Any) -> Cluster:
    cluster = Cluster(nodes=1, addons=["aws-ebs-csi-driver"])
    cluster.apply(SETUP)
    mounted = [mount["name"] for mount in container.get("volumeMounts", ())]
    volumes = [volume for volume in VOLUMES if volume["name"] in mounted]
    spec |= {"containers": [{"name": "c", "image": "busybox", **container}], "volumes": volumes}
    cluster.apply({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "p"}, "spec": spec})
    cluster.run("2m")
    return cluster


@pytest.mark.parametrize(
    ("container", "cause"),
    [
        ({"image": "nginx", **USER}, "UID 999"),
        ({"image": "nginx", "securityContext": {"readOnlyRootFilesystem": True}}, "readOnlyRootFilesystem"),
        (MONGO, "fsGroup"),
        ({"image": "postgres:18", **database("/var/lib/postgresql/data")}, "in 18+"),
        ({"image": "postgres:17", **database("/var/lib/postgresql/data")}, "not empty"),
        ({"image": "mysql:5.7", **database("/var/lib/mysql")}, "has files in it"),
        ({"image": "mysql:5.7", **database("/var/lib/mysql")}, "`lost+found` in /var/lib/mysql"),
        ({"image": "redis:6", "securityContext": {"capabilities": {"drop": ["ALL"]}}}, "failed switching"),
        ({"image": "redis", "args": ["--appendonly", "yes"], **database("/data"), **USER}, "fsGroup"),
        ({"command": ["/s/run.sh"], "volumeMounts": [{"name": "s", "mountPath": "/s"}]}, "defaultMode"),
        ({"command": ["wget", "web"]}, "lockdown"),
        ({"image": "nginx", "readinessProbe": {"exec": {"command": ["wget", "localhost"]}}}, '"wget": executable file'),
        ({"image": "nginx:alpine", "command": ["/bin/bash", "-c", "sleep 1d"]}, "/bin/bash: no such file"),
    ],
)
def test_cause_is_named(container: dict[str, Any], cause: str) -> None:
    found = run(container).explain("pod/p")
    assert found.result == "error"
    assert cause in str(found)


@pytest.mark.parametrize(
    "container",
    [
        {"image": "postgres:18", **database("/var/lib/postgresql")},
        {"image": "mysql:5.7", "args": ["--ignore-db-dir=lost+found"], **database("/var/lib/mysql")},
        {"image": "mysql:8", **database("/var/lib/mysql")},
        {"image": "redis", **database("/data"), **USER},
    ],
)
def test_database_starts(container: dict[str, Any]) -> None:
    explanation = run(container).explain("pod/p")
    assert not explanation.warnings
    # A server's options are only assumed to be valid.
    assert explanation.tone == ("plain" if "args" in container else "good")


def test_removing_the_default_page_fails_the_probe() -> None:
    cluster = run({"image": "nginx", "readinessProbe": {"httpGet": {"port": 80}}})
    assert cluster.kubectl("exec p -- rm /usr/share/nginx/html/index.html").exit_code == 0
    cluster.run("1m")
    assert "403" in cluster.explain("pod/p").headline


def test_name_resolution_failures_name_the_setting() -> None:
    cluster = Cluster(nodes=1)
    cluster.shell("""
kubectl create service clusterip web --clusterip=None
kubectl run client --image=nginx
kubectl run host --image=nginx --overrides='{"spec": {"hostNetwork": true}}'
""")
    assert "no ready endpoint called web-0" in cluster.request("client", "web-0.web").reason
    assert "ClusterFirstWithHostNet" in cluster.request("host", "web").reason


def test_exec_affects_probes_and_limits() -> None:
    probe = {"exec": {"command": ["cat", "/tmp/ok"]}}
    limits = {"limits": {"ephemeral-storage": "1Mi"}}
    cluster = run({"command": ["sh", "-c", "touch /tmp/ok; sleep 1d"], "readinessProbe": probe, "resources": limits})
    for command, result in (("rm /tmp/ok", "error"), ("touch /tmp/ok", "passed"), ("fallocate -l 5M /tmp/f", "error")):
        cluster.shell(f"kubectl exec p -- {command}; sleep 60")
        assert cluster.explain("pod/p").result == result, command


def test_fs_group_makes_the_data_directory_writable() -> None:
    assert run(MONGO, securityContext={"fsGroup": 999}).explain("pod/p").result == "passed"


@pytest.mark.parametrize(
    "container",
    [
        {"command": ["sh", "-c", "ping -c1 localhost; sleep 1d"], **USER},
        {"image": "nginx", "volumeMounts": [{"name": "disk", "mountPath": "/etc/nginx/conf.d"}]},
    ],
)
def test_unknown_result_is_not_reported_as_verified(container: dict[str, Any]) -> None:
    assert run(container).explain("pod/p").result == "not checked"


def test_hpa_names_the_workload_that_shares_its_selector() -> None:
    cluster = Cluster(addons=["minikube"])
    cluster.shell("kubectl create deployment web --image=nginx; kubectl autoscale deployment web --max=3 --cpu=50%")
    cluster.kubectl("set resources deployment web --requests=cpu=100m")
    assert not cluster.explain("hpa/web").warnings
    cluster.kubectl("run stray --image=nginx --labels=app=web")
    assert "stray" in cluster.explain("hpa/web").warnings[0]


def test_retired_distroless_runtime_can_be_pulled() -> None:
    assert not Cluster().build("FROM gcr.io/distroless/nodejs18-debian11", {}).error
    assert Cluster().build("FROM gcr.io/distroless/nodejs19-debian11", {}).error


@pytest.mark.parametrize(("mode", "blames_affinity"), [("ReadWriteMany", False), ("ReadWriteOnce", True)])
def test_the_affinity_of_a_volume_is_blamed_only_if_the_volume_fits_otherwise(mode: str, blames_affinity: bool) -> None:
    cluster = Cluster(nodes=2)
    cluster.kubectl("cordon n1")
    cluster.apply("""
    {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: local},
     provisioner: kubernetes.io/no-provisioner, volumeBindingMode: WaitForFirstConsumer}""")
    term = {"matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "In", "values": ["n1"]}]}
    disk = {"local": {"path": "/mnt/a"}, "nodeAffinity": {"required": {"nodeSelectorTerms": [term]}}}
    specs = {
        "PersistentVolume": {"accessModes": [mode], "capacity": {"storage": "1Gi"}, **disk},
        "PersistentVolumeClaim": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}},
    }
    for kind, spec in specs.items():
        spec["storageClassName"] = "local"
        cluster.apply({"apiVersion": "v1", "kind": kind, "metadata": {"name": "a"}, "spec": spec})
    volume = {"name": "a", "persistentVolumeClaim": {"claimName": "a"}}
    pod = {"containers": [{"name": "a", "image": "nginx"}], "volumes": [volume]}
    cluster.apply({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "a"}, "spec": pod})
    cluster.run("30s")
    assert ("node affinity of the volume" in str(cluster.explain("pod/a"))) == blames_affinity


def test_a_file_with_a_trailing_slash_cannot_be_read() -> None:
    assert "Not a directory" in str(run({"command": ["cat", "/etc/hostname/"]}).explain("pod/p"))
