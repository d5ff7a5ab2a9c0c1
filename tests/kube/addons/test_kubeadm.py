"""Backup and restore on the control plane node of the kubeadm addon."""

import pytest

from k8scourse import Cluster

PKI = "/etc/kubernetes/pki/etcd"
TLS = f"--cacert={PKI}/ca.crt --cert={PKI}/server.crt --key={PKI}/server.key"
MANIFEST = "/etc/kubernetes/manifests/etcd.yaml"
RESTORE = "etcdutl --data-dir /var/lib/restored snapshot restore /opt/backup.db"
STOP, START = "mv /etc/kubernetes/manifests/* /root/; sleep 20", "mv /root/*.yaml /etc/kubernetes/manifests; sleep 20"


@pytest.fixture
def cluster() -> Cluster:
    """A cluster whose ConfigMap was deleted after a backup."""
    cluster = Cluster(addons=["kubeadm"])
    script = f"set -e; kubectl create cm prices; etcdctl {TLS} snapshot save /opt/backup.db; kubectl delete cm prices"
    assert cluster.shell(script).exit_code == 0
    return cluster


@pytest.mark.parametrize(
    "script",
    [
        f"{RESTORE}; sed -i 's|path: /var/lib/etcd|path: /var/lib/restored|' {MANIFEST}; sleep 20",
        f"{RESTORE}; sed -i 's|/var/lib/etcd|/var/lib/restored|' {MANIFEST}; sleep 20",
        f"{STOP}; mv /var/lib/etcd /var/lib/old; {RESTORE.replace('restored', 'etcd')}; {START}",
    ],
)
def test_etcd_serves_the_directory_that_its_manifest_mounts(cluster: Cluster, script: str):
    before = cluster.fork()
    assert cluster.shell(f"set -e; {script}; kubectl get cm prices").exit_code == 0
    assert "etcd-controlplane " in cluster.shell("kubectl get pods -n kube-system | grep Running").stdout
    assert "NotFound" in before.shell("sleep 20; kubectl get cm prices").stderr


@pytest.mark.parametrize(
    ("script", "error"),
    [
        ("etcdctl member list", "context deadline exceeded"),
        (f"etcdctl {TLS} --endpoints=http://127.0.0.1:2379 member list", "context deadline exceeded"),
        (f"etcdctl {TLS} snapshot save /opt/missing/a.db", "could not open /opt/missing/a.db.part"),
        (f"ETCDCTL_KEY={PKI}/server.key etcdctl {TLS} member list", "conflicting environment variable"),
        (RESTORE.replace("restored", "etcd"), "not empty"),
        (f"{RESTORE}; sleep 20; kubectl get cm prices", "NotFound"),
        (f"{RESTORE}; sed -i 's|=/var/lib/etcd|=/var/lib/restored|' {MANIFEST}; sleep 20; kubectl get cm", "hostPath"),
        (f"{STOP}; kubectl get cm", "was refused"),
        (f"{STOP}; etcdctl {TLS} member list", "context deadline exceeded"),
        ("etcdutl defrag --data-dir /var/lib/etcd", "stopped member"),
        (f"rm {PKI}/ca.crt; etcdctl {TLS} member list", "no such file"),
        (f"sed -i s/2379/2380/ {MANIFEST.replace('etcd', 'kube-apiserver')}; sleep 20; kubectl get cm", "etcd-servers"),
        (f"echo 'a: [' > {MANIFEST}; sleep 20; kubectl get cm", "no valid manifest for etcd"),
    ],
)
def test_common_mistakes_fail(cluster: Cluster, script: str, error: str):
    assert error in cluster.shell(script).stderr


def test_the_previous_directory_keeps_its_data(cluster: Cluster):
    switch = f"sed -i 's|path: /var/lib/%s|path: /var/lib/%s|' {MANIFEST}; sleep 20"
    cluster.shell(f"kubectl create cm later; {RESTORE}; {switch % ('etcd', 'restored')}")
    assert cluster.kubectl("get cm later").exit_code == 1
    cluster.shell(switch % ("restored", "etcd"))
    assert cluster.kubectl("get cm later").exit_code == 0


def test_the_tools_in_the_etcd_pod_use_its_volumes(cluster: Cluster):
    run = "kubectl exec -n kube-system etcd-controlplane --"
    output = cluster.shell(
        f"""set -e
        {run} etcdctl {TLS} member list
        {run} etcdctl {TLS} snapshot save /var/lib/etcd/a.db
        {run} etcdutl snapshot restore /var/lib/etcd/a.db --data-dir /var/lib/etcd/new
        etcdutl snapshot status /var/lib/etcd/a.db
        ls /var/lib/etcd/new/member"""
    )
    assert output.exit_code == 0, output.stderr
    assert "started" in output.stdout


def test_a_restore_refuses_the_running_directory_without_the_addon():
    cluster = Cluster(nodes=1)
    cluster.etcdctl("snapshot save a.db")
    assert "not empty" in cluster.etcdutl("snapshot restore a.db --data-dir /var/lib/etcd").stderr


def test_explain_names_a_lost_quorum():
    cluster = Cluster(nodes=1, etcd=3)
    cluster.kubectl("create deployment web --image=nginx")
    cluster.etcd.stop(1, 2)
    assert "quorum" in cluster.explain("deployment/web").headline


def test_a_space_alarm_blocks_api_writes_but_not_deletions():
    cluster = Cluster.from_config({"nodes": 0, "etcd": {"quota_bytes": 500_000}})
    cluster.kubectl("create configmap old")
    assert cluster.etcdctl(["put", "large", "x" * 600_000]).exit_code == 1
    assert "database space exceeded" in cluster.kubectl("create configmap new").stderr
    assert cluster.kubectl("delete configmap old").exit_code == 0


def test_api_objects_fill_the_quota_and_explain_reports_it():
    cluster = Cluster.from_config({"nodes": 1, "etcd": {"quota_bytes": 500_000}})
    assert cluster.explain("node/n1").result == "passed"
    cluster.kubectl(["create", "configmap", "large", f"--from-literal=a={'x' * 600_000}"])
    assert "database space exceeded" in cluster.kubectl("create configmap new").stderr
    cluster.run("1m")
    assert "quota" in cluster.explain("node/n1").warnings[0]


@pytest.mark.parametrize(
    "fields",
    [
        "metadata: {name: a}, spec: {containers: [{name: a, image: nginx, args: [5]}]}",
        "metadata: {name: a, labels: 3}, spec: {containers: [{name: a, image: nginx}]}",
        "metadata: {name: a, namespace: [1]}, spec: {containers: [{name: a, image: nginx}]}",
        "metadata: {name: a}, spec: {containers: a}",
    ],
)
def test_a_static_pod_with_a_wrong_type_is_skipped(cluster: Cluster, fields: str):
    cluster.shell(f"echo '{{apiVersion: v1, kind: Pod, {fields}}}' > /etc/kubernetes/manifests/a.yaml; sleep 20")
    assert cluster.list("pods") == []


def test_a_node_may_have_no_labels(cluster: Cluster):
    cluster.patch("node", "node01", {"metadata": {"labels": None}})
    assert cluster.shell("kubectl exec -n kube-system etcd-controlplane -- etcdctl version").ok


def test_a_flag_that_has_no_effect_gets_a_note(cluster: Cluster):
    manifest = "/etc/kubernetes/manifests/kube-apiserver.yaml"
    assert not cluster.shell(f"echo '# no change' >> {manifest}; sleep 20").notes
    (note,) = cluster.shell(f"sed -i 's/- kube-apiserver$/&\\n    - --audit-log-path=-/' {manifest}; sleep 20").notes
    assert "--audit-log-path of kube-apiserver is not simulated" in note
