"""Restoring and replacing etcd members on three kubeadm control plane nodes."""

import pytest

from k8scourse import Cluster

PKI = "/etc/kubernetes/pki/etcd"
TLS = f"--cacert={PKI}/ca.crt --cert={PKI}/server.crt --key={PKI}/server.key"
MANIFEST = "/etc/kubernetes/manifests/etcd.yaml"
NODES = {"controlplane": "172.18.0.11", "controlplane2": "172.18.0.12", "controlplane3": "172.18.0.13"}
PEERS = ",".join(f"{name}=https://{address}:2380" for name, address in NODES.items())
MEMBER_FLAGS = (
    f"--name=$(hostname) --initial-cluster={PEERS} $(grep -o -- '--initial-advertise-peer-urls=.*' /root/etcd.yaml)"
)
STOP, START = "mv /etc/kubernetes/manifests/* /root/; sleep 20", "mv /root/*.yaml /etc/kubernetes/manifests; sleep 20"
EMPTY = "rm -rf /var/lib/etcd/member"


def on(cluster: Cluster, script: str, *nodes: str) -> str:
    """Run a script that must succeed on the given nodes, or on all of them."""
    outputs = [cluster.shell(f"ssh {node}", f"set -e; {script}") for node in nodes or NODES]
    assert all(output.ok for output in outputs), outputs
    return "".join(output.stdout for output in outputs)


def restore(flags: str = MEMBER_FLAGS, file: str = "backup.db") -> str:
    return f"mv /var/lib/etcd /var/lib/old; etcdutl snapshot restore /opt/{file} --data-dir=/var/lib/etcd {flags}"


def healthy(cluster: Cluster) -> int:
    endpoints = ",".join(f"https://{address}:2379" for address in NODES.values())
    return cluster.shell(f"etcdctl {TLS} endpoint health --endpoints={endpoints}").stdout.count("is healthy")


def config_maps(cluster: Cluster) -> str:
    output = cluster.kubectl("get configmaps -l test -o jsonpath={.items[*].metadata.name}")
    return output.stdout + output.stderr


def crash_log(cluster: Cluster, node: str) -> str:
    assert not cluster.get("pod", f"etcd-{node}", namespace="kube-system")["status"]["containerStatuses"][0]["ready"]
    return cluster.kubectl(f"logs -n kube-system etcd-{node}").stdout


def remove_and_add(cluster: Cluster, node: str, flags: str = "") -> None:
    member = f"$(etcdctl {TLS} member list | grep {NODES[node]} | cut -d, -f1)"
    add = f"etcdctl {TLS} member add {node} --peer-urls=https://{NODES[node]}:2380 {flags}"
    on(cluster, f"etcdctl {TLS} member remove {member}; sleep 10; {add}; sleep 10", "controlplane")


@pytest.fixture(scope="module")
def original() -> Cluster:
    """A cluster with the ConfigMap `after`. Every node has a snapshot that has the ConfigMap `before` instead."""
    cluster = Cluster(addons=["kubeadm"], etcd=3)
    script = f"""
        kubectl create cm before; kubectl label cm before test=1
        etcdctl {TLS} snapshot save /opt/backup.db
        scp /opt/backup.db controlplane2:/opt/; scp /opt/backup.db root@172.18.0.13:/opt/backup.db
        kubectl delete cm before; kubectl create cm after; kubectl label cm after test=1"""
    on(cluster, script, "controlplane")
    return cluster


@pytest.fixture
def cluster(original: Cluster) -> Cluster:
    return original.fork()


def test_each_member_has_its_own_pod_disk_and_certificates(cluster: Cluster):
    for node, address in NODES.items():
        command = cluster.get("pod", f"etcd-{node}", namespace="kube-system")["spec"]["containers"][0]["command"]
        assert f"--advertise-client-urls=https://{address}:2379" in command
    run = f"kubectl exec -n kube-system etcd-controlplane2 -- etcdctl {TLS}"
    second = cluster.etcd.members[2].id
    assert f"{second:x}" in cluster.shell(f"{run} endpoint status").stdout
    assert cluster.shell(f"{run} snapshot save /var/lib/etcd/a.db").ok
    assert on(cluster, "if [ -f /var/lib/etcd/a.db ]; then hostname; fi") == "controlplane2\n"
    on(cluster, f"scp controlplane2:{PKI}/server.key /opt/", "controlplane")
    assert "does not match" in cluster.shell(f"etcdctl {TLS} --key=/opt/server.key member list").stderr
    on(cluster, f"scp controlplane2:{PKI}/server.crt /opt/", "controlplane")
    assert cluster.shell(f"etcdctl {TLS} --cert=/opt/server.crt --key=/opt/server.key member list").ok


@pytest.mark.slow
def test_restoring_every_member_and_going_back(cluster: Cluster):
    on(cluster, STOP)
    on(cluster, f"{restore()}; {START}")
    assert (config_maps(cluster), healthy(cluster)) == ("before", 3)
    assert cluster.shell("kubectl get pods -n kube-system | grep -c 1/1").stdout == "12\n"
    on(cluster, STOP)
    on(cluster, f"rm -r /var/lib/etcd; mv /var/lib/old /var/lib/etcd; {START}")
    assert (config_maps(cluster), healthy(cluster)) == ("after", 3)


@pytest.mark.slow
def test_a_second_restore_of_the_same_snapshot_discards_later_writes(cluster: Cluster):
    for _ in range(2):
        on(cluster, STOP)
        on(cluster, f"rm -rf /var/lib/old; {restore()}; {START}")
        assert (config_maps(cluster), healthy(cluster)) == ("before", 3)
        on(cluster, "kubectl delete cm before", "controlplane2")


@pytest.mark.parametrize("stopped", [["controlplane"], list(NODES)])
def test_restoring_one_member_does_not_restore_the_cluster(cluster: Cluster, stopped: list[str]):
    on(cluster, STOP, *stopped)
    on(cluster, restore(), "controlplane")
    on(cluster, START, *stopped)
    assert (config_maps(cluster), healthy(cluster)) == ("after", 2)
    assert "cluster ID mismatch" in crash_log(cluster, "controlplane")


@pytest.mark.parametrize("nodes", [["controlplane2"], list(NODES)])
def test_a_restore_without_the_member_flags_is_reported_as_split_brain(cluster: Cluster, nodes: list[str]):
    on(cluster, STOP, *nodes)
    on(cluster, f"{restore('')}; {START}", *nodes)
    assert "split brain" in config_maps(cluster)


def test_restoring_the_same_member_on_every_node_gives_no_quorum(cluster: Cluster):
    flags = f"--name=controlplane --initial-cluster={PEERS} --initial-advertise-peer-urls=https://172.18.0.11:2380"
    on(cluster, STOP)
    on(cluster, f"{restore(flags)}; {START}")
    assert "timed out" in config_maps(cluster)
    assert "belongs to the member at" in cluster.shell(f"ssh controlplane2 etcdctl {TLS} member list").stderr


def test_a_member_with_a_different_snapshot_does_not_join(cluster: Cluster):
    on(cluster, f"etcdctl {TLS} snapshot save /opt/backup.db", "controlplane3")
    on(cluster, STOP)
    on(cluster, f"{restore()}; {START}")
    assert (config_maps(cluster), healthy(cluster)) == ("before", 2)


def test_growing_a_cluster_that_was_restored_as_a_single_member(cluster: Cluster):
    on(cluster, STOP)
    on(cluster, f"{restore(MEMBER_FLAGS.replace(PEERS, PEERS.split(',')[0]))}; {START}", "controlplane")
    for node in ("controlplane2", "controlplane3"):
        on(cluster, f"etcdctl {TLS} member add {node} --peer-urls=https://{NODES[node]}:2380", "controlplane")
        on(cluster, f"{EMPTY}; {START}", node)
    assert (config_maps(cluster), healthy(cluster)) == ("before", 3)


@pytest.mark.parametrize("flags", ["", "--learner"])
def test_a_member_rejoins_only_with_an_empty_directory(cluster: Cluster, flags: str):
    remove_and_add(cluster, "controlplane3", flags)
    assert "permanently removed" in crash_log(cluster, "controlplane3")
    on(cluster, f"{EMPTY}; sleep 20", "controlplane3")
    if flags:
        on(cluster, f"etcdctl {TLS} member promote {cluster.etcd.members[4].id:x}; sleep 20", "controlplane")
    on(cluster, STOP, "controlplane")
    assert (config_maps(cluster), healthy(cluster)) == ("after", 2)


def test_a_joining_member_must_list_all_members(cluster: Cluster):
    remove_and_add(cluster, "controlplane2")
    on(cluster, f"{EMPTY}; sleep 20", "controlplane2")
    assert "member count is unequal" in crash_log(cluster, "controlplane2")
    on(cluster, f"sed -i 's|--initial-cluster=.*|--initial-cluster={PEERS}|' {MANIFEST}; sleep 20", "controlplane2")
    assert healthy(cluster) == 3


@pytest.mark.parametrize(
    ("script", "error"),
    [
        (EMPTY, "raft log corrupted, truncated, or lost"),
        (f"{EMPTY}; sed -i 's/=existing/=new/' {MANIFEST}", "create a new, empty cluster"),
        ("rm -r /var/lib/etcd/member/wal", "incomplete"),
        (f"rm {PKI}/peer.key", "peer.key: no such file or directory"),
        (f"scp controlplane:{PKI}/server.crt {PKI}/", "not the file that kubeadm created for this node"),
        (f"sed -i 's/--client-cert-auth=true/--force-new-cluster/' {MANIFEST}", "not simulated"),
        (f"cp -r /var/lib/etcd /opt/copy; {STOP}; rm -r /var/lib/etcd; mv /opt/copy /var/lib/etcd; {START}", "copied"),
    ],
)
def test_a_damaged_member_crashes_and_the_others_continue(cluster: Cluster, script: str, error: str):
    on(cluster, f"{script}; sleep 20", "controlplane3")
    assert (config_maps(cluster), healthy(cluster)) == ("after", 2)
    assert error in crash_log(cluster, "controlplane3")
    assert error in str(cluster.explain("pod/etcd-controlplane3", namespace="kube-system"))


def test_stopped_members_keep_their_data(cluster: Cluster):
    on(cluster, STOP, "controlplane", "controlplane2")
    assert "quorum" in cluster.explain("node/node01").headline
    on(cluster, START, "controlplane2")
    assert (config_maps(cluster), healthy(cluster)) == ("after", 2)


def test_a_worker_node_has_no_etcd_certificates(cluster: Cluster):
    container = {
        "name": "etcdctl",
        "image": "registry.k8s.io/etcd:3.6.8-0",
        "command": f"etcdctl {TLS} --endpoints=172.18.0.12:2379 snapshot save /a.db".split(),
        "volumeMounts": [{"name": "pki", "mountPath": PKI}],
    }
    volumes = [{"name": "pki", "hostPath": {"path": PKI}}]
    spec = {"restartPolicy": "Never", "containers": [container], "volumes": volumes}
    cluster.create({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "backup"}, "spec": spec})
    cluster.run("10s")
    assert "no such file" in cluster.kubectl("logs backup").stdout


def test_an_ssh_session_has_its_own_environment_and_files(cluster: Cluster):
    terminal = cluster.terminal()
    terminal.feed("export A=1\nssh controlplane2\nkubectl get cm after -o yaml > a.yaml")
    assert (terminal.prompt, terminal.feed("echo [$A]")) == ("root@controlplane2:/root# ", "[]\n")
    assert "deleted" in terminal.feed("kubectl delete -f a.yaml")
    assert "No such file" in terminal.feed("exit\ncat /root/a.yaml")
    assert "not supported" in terminal.feed("ssh node01")
    assert "limit" in terminal.feed("echo 'ssh controlplane sh /opt/a' > /opt/a; sh /opt/a")


def test_several_members_need_the_nodes_of_the_addon():
    with pytest.raises(ValueError, match="a control plane node for each etcd member"):
        Cluster(nodes=2, addons=["kubeadm"], etcd=3)


@pytest.mark.parametrize(
    "script",
    ["ssh controlplane2", "sudo -i", "curl http://127.0.0.1:2381/health", "< /dev/tcp/a.com/80", "< /dev/tcp/a/99999"],
)
def test_commands_that_are_not_simulated_say_so(original: Cluster, script: str) -> None:
    assert "not supported by the simulator" in original.fork().shell(script).stderr


def test_an_endpoint_without_a_host_is_local(original: Cluster) -> None:
    assert "controlplane2" in on(original.fork(), f"etcdctl {TLS} --endpoints=:2379 member list", "controlplane")


def test_explain_names_the_members_that_a_quorum_lacks(original: Cluster) -> None:
    cluster = original.fork()
    on(cluster, f"mv {MANIFEST} /root/; sleep 30", "controlplane2", "controlplane3")
    assert "controlplane2 and controlplane3" in cluster.explain("configmap/after").headline


def test_the_flags_of_the_minikube_etcd_pod_name_valid_certificates() -> None:
    cluster = Cluster(addons=["minikube"])
    command = cluster.get("pod", "etcd-minikube", namespace="kube-system")["spec"]["containers"][0]["command"]
    flags = dict(word[2:].split("=") for word in command[1:])
    tls = f"--cacert={flags['trusted-ca-file']} --cert={flags['cert-file']} --key={flags['key-file']}"
    assert cluster.shell(f"etcdctl {tls} endpoint health").ok


def test_a_cluster_needs_an_etcd_member() -> None:
    with pytest.raises(ValueError, match="positive integer"):
        Cluster(etcd=0)
