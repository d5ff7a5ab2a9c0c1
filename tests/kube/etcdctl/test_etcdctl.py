"""Output and exit codes of etcdctl and etcdutl 3.6."""

import json

import pytest

from k8scourse import Cluster

BARE = {"components": ["etcd"]}
PKI = "/etc/kubernetes/pki/etcd"


@pytest.fixture
def cluster() -> Cluster:
    return Cluster.from_config(BARE)


def test_keys(cluster: Cluster) -> None:
    assert str(cluster.etcdctl("put a 1")) == "OK\n"
    assert str(cluster.etcdctl("put a 2 --prev-kv")) == "OK\na\n1\n"
    assert str(cluster.etcdctl("get a")) == "a\n2\n"
    assert str(cluster.etcdctl("get a --print-value-only")) == "2\n"
    assert str(cluster.etcdctl("get --prefix '' --keys-only")) == "a\n\n"
    assert str(cluster.etcdctl("del a --prev-kv")) == "1\na\n2\n"
    assert str(cluster.etcdctl("get a")) == ""


def test_a_value_may_come_from_standard_input(cluster: Cluster) -> None:
    cluster.etcdctl("put a", "from a file")
    assert str(cluster.etcdctl("get a")) == "a\nfrom a file\n"


def test_json_is_what_programs_read(cluster: Cluster) -> None:
    cluster.etcdctl("put a 1")
    answer = json.loads(str(cluster.etcdctl("get a -w json")))
    assert answer["header"]["revision"] == 2
    assert answer["kvs"] == [{"key": "YQ==", "create_revision": 2, "mod_revision": 2, "version": 1, "value": "MQ=="}]
    assert answer["count"] == 1


def test_a_transaction_is_read_from_lines(cluster: Cluster) -> None:
    lines = 'ver("a") = "0"\n\nput a first\nget a\n\nget a\n\n'
    assert str(cluster.etcdctl("txn", lines)) == "SUCCESS\n\nOK\n\na\nfirst\n"
    assert str(cluster.etcdctl("txn", lines)) == "FAILURE\n\na\nfirst\n"


@pytest.mark.parametrize(
    ("line", "said", "exit_code"),
    [
        ("get", "Error: get command needs one argument as key and an optional argument as range_end", 128),
        ("get a --prefix --from-key", "cannot be set at the same time, choose one", 128),
        ("get a --rev=9", "Error: etcdserver: mvcc: required revision is a future revision", 1),
        ("put a", "Error: put command needs 1 argument and input from stdin or 2 arguments", 128),
        (
            "put a 1 --lease=zz",
            'bad lease ID (strconv.ParseInt: parsing "zz": invalid syntax), expecting ID in Hex',
            128,
        ),
        ("get a --sort-by=SIZE", "Error: bad sort target SIZE", 4),
        ("get a --colour", "Error: unknown flag: --colour", 1),
        ("defragment", 'Error: unknown command "defragment" for "etcdctl"', 1),
        ("check perf", "Error: etcdctl check is not simulated", 1),
        ("l grant 5", 'unknown command "l" for "etcdctl"\n\nDid you mean this?\n\tdel\n\tlease\n\tlock\n', 1),
        ("get a --limit=x", 'invalid argument "x" for "--limit" flag: strconv.ParseInt: parsing "x"', 1),
        ("get a --command-timeout=5", 'time: missing unit in duration "5"', 1),
        ("get a -w table", "Error: table not supported as output format", 4),
        ("get a --min-mod-rev=5 --max-mod-rev=3", "Error: getMinModRev(=5) > getMaxModRev(=3)", 4),
        ("member add x http://a:1", "Error: too many arguments, did you mean --peer-urls=http://a:1", 128),
        ("member add x --peer-urls=bogus", "Error: URL scheme must be http, https, unix, or unixs: bogus", 1),
        ("downgrade validate 3.4", "Error: etcdserver: invalid downgrade target version", 1),
        ("txn", "Error: EOF", 3),
        ("snapshot restore a.db --data-dir=x", "Error: unknown flag: --data-dir", 1),
        ("snapshot save a.db --endpoints=a:2379,b:2379", "not multiple [a:2379 b:2379]", 5),
        (f"get a --cert={PKI}/server.crt", "KeyFile and CertFile must both be present", 128),
        (f"get a --cert={PKI}/server.crt --key={PKI}/peer.key", "private key does not match public key", 128),
        (f"get a --cert={PKI}/server.key --key={PKI}/server.crt", "PEM inputs may have been switched", 128),
        (f"get a --cacert={PKI}/none.crt", "none.crt: no such file or directory", 128),
        (f"endpoint health --cacert={PKI}/ca.crt", "127.0.0.1:2379 is unhealthy", 1),
        ("endpoint status --endpoints=172.18.0.19:2379", "Failed to get the status of endpoint 172.18.0.19:2379", 1),
        ("get a --endpoints=https://172.18.0.11:2380", "Error: context deadline exceeded", 1),
        ("--prefix get /registry", 'unknown command "/registry" for "etcdctl"', 1),
    ],
)
def test_rejections(cluster: Cluster, line: str, said: str, exit_code: int) -> None:
    output = cluster.etcdctl(line)
    assert said in output.stderr
    assert output.exit_code == exit_code


def test_any_certificate_from_the_etcd_ca_is_accepted(cluster: Cluster) -> None:
    pki = "/etc/kubernetes/pki"
    etcd = f"--cacert={pki}/etcd/ca.crt --cert={pki}/apiserver-etcd-client.crt --key={pki}/apiserver-etcd-client.key"
    assert cluster.etcdctl(f"get a {etcd}").ok
    assert not cluster.etcdctl(f"get a {etcd.replace('etcd/ca.crt', 'ca.crt')}").ok


def test_members() -> None:
    cluster = Cluster.from_config({**BARE, "etcd": {"members": 3}})
    lines = str(cluster.etcdctl("member list")).splitlines()
    assert [line.split(", ")[1:3] for line in lines] == [["started", f"etcd-{number}"] for number in (1, 2, 3)]
    target = lines[1].split(",")[0]
    assert str(cluster.etcdctl(f"move-leader {target}")).endswith(f"to {target}\n")
    assert cluster.etcd.leader == 2


def test_endpoints_of_failed_members() -> None:
    cluster = Cluster.from_config({**BARE, "etcd": {"members": 3}})
    assert cluster.etcdctl("endpoint --cluster health").stdout.count("is healthy") == 3
    cluster.etcd.stop(1)
    assert cluster.etcdctl("get a").stderr.startswith("Error: context deadline exceeded\n")
    assert "failed to fetch endpoints" in cluster.etcdctl("endpoint health --cluster").stderr
    endpoints = "--endpoints=172.18.0.19:2379,172.18.0.11:2379,172.18.0.12:2379"
    health = cluster.etcdctl(f"endpoint health --cluster {endpoints}")
    assert (health.stdout.count("is healthy"), health.stderr.count("is unhealthy"), health.exit_code) == (2, 1, 1)
    cluster.etcd.stop(3)
    assert "failed to fetch endpoints" in cluster.etcdctl(f"endpoint health --cluster {endpoints}").stderr
    assert "etcdserver: no leader" in cluster.etcdctl(f"endpoint status {endpoints}").stdout


def test_a_learner_serves_only_serializable_reads() -> None:
    cluster = Cluster.from_config(BARE)
    cluster.etcdctl("member add new --learner --peer-urls=https://172.18.0.12:2380")
    cluster.etcd.start(2)
    assert "rpc not supported for learner" in cluster.etcdctl("put a 1 --endpoints=172.18.0.12:2379").stderr
    assert cluster.etcdctl("get a --consistency=s --endpoints=172.18.0.12:2379").ok


def test_each_member_needs_its_own_defragmentation() -> None:
    cluster = Cluster.from_config({**BARE, "etcd": {"members": 3, "quota_bytes": 100_000}})
    put = ["put", "a", "x" * 20_000]
    assert not all(cluster.etcdctl(put).ok for _ in range(5))
    assert "alarm:NOSPACE" in cluster.etcdctl("endpoint status").stdout
    cluster.shell(f"etcdctl compaction {cluster.revision}; etcdctl defrag; etcdctl alarm disarm")
    first, *others = json.loads(cluster.etcdctl("endpoint status --cluster -w json").stdout)
    assert all(first["Status"]["dbSize"] == one["Status"]["dbSizeInUse"] < one["Status"]["dbSize"] for one in others)
    assert "database space exceeded" in cluster.etcdctl([*put, "--endpoints=172.18.0.12:2379"]).stderr
    cluster.shell("etcdctl defrag --cluster; etcdctl alarm disarm")
    assert cluster.etcdctl([*put, "--endpoints=172.18.0.12:2379"]).ok


def test_defragmentation_reclaims_what_the_api_server_has_compacted() -> None:
    cluster = Cluster.from_config({"nodes": 0, "etcd": {"quota_bytes": 1_000_000}})
    put = ["put", "a", "x" * 200_000]
    assert not all(cluster.etcdctl(put).ok for _ in range(6))
    cluster.run("20m")
    cluster.shell("etcdctl defrag; etcdctl alarm disarm")
    assert cluster.fork().etcdctl(put).ok


def test_skipping_verification_replaces_the_ca_certificate(cluster: Cluster) -> None:
    assert cluster.etcdctl(f"get a --insecure-skip-tls-verify --cert={PKI}/peer.crt --key={PKI}/peer.key").ok


@pytest.mark.parametrize(
    ("peers", "own", "error"),
    [
        ("a=https://h:2380,b=https://h:2380", "https://h:2380", "has duplicate url"),
        ("a=172.18.0.11:2380", "172.18.0.11:2380", "first path segment in URL cannot contain colon"),
        ("a=https://h:2380", "http://h:2380", '(resolved urls: "http://h:2380" != "https://h:2380")'),
    ],
)
def test_a_restore_validates_the_initial_cluster(cluster: Cluster, peers: str, own: str, error: str) -> None:
    cluster.etcdctl("snapshot save a.db")
    flags = f"--name=a --initial-cluster={peers} --initial-advertise-peer-urls={own}"
    assert error in cluster.etcdutl(f"snapshot restore a.db {flags}").stderr


def test_a_restore_needs_an_empty_directory_and_both_flags(cluster: Cluster) -> None:
    cluster.etcdctl("put a 1")
    assert str(cluster.etcdctl("snapshot save b.db")).startswith("Snapshot saved at b.db\n")
    assert "--mark-compacted required" in cluster.etcdutl("snapshot restore b.db --bump-revision=5").stderr
    assert cluster.etcdutl("snapshot restore b.db --data-dir=/new").ok
    again = cluster.etcdutl("snapshot restore b.db --data-dir=/new").stderr
    assert again == 'Error: data-dir "/new" not empty or could not be read\n'
    assert "no such file" in cluster.etcdutl("snapshot status c.db").stderr


def test_a_snapshot_has_the_size_that_the_database_had_when_it_was_saved() -> None:
    cluster = Cluster(nodes=1)
    size = cluster.view.etcd.size
    cluster.etcdctl("snapshot save b.db")
    cluster.kubectl("create configmap later")
    assert json.loads(cluster.etcdutl("snapshot status b.db -w json").stdout)["totalSize"] == size
    assert cluster.view.etcd.size > size


def test_commands_may_be_shortened_and_flags_may_come_from_the_environment(cluster: Cluster) -> None:
    assert str(cluster.etcdctl("me li")) == str(cluster.etcdctl("member list"))
    cluster.etcdctl("put a 1")
    assert str(cluster.etcdctl("ETCDCTL_WRITE_OUT=json etcdctl get a")).startswith('{"header"')


@pytest.mark.parametrize(
    "command",
    [
        "lock jobs",
        "elect jobs me",
        "make-mirror 127.0.0.1:2379",
        "lease grant 60",
        "auth enable",
        "user add ann --no-password",
        "role list",
    ],
)
def test_a_missing_command_is_reported_as_not_simulated(cluster: Cluster, command: str) -> None:
    output = cluster.etcdctl(command)
    assert not output.ok
    assert "not simulated" in output.stderr


def test_a_login_is_reported_as_not_simulated(cluster: Cluster) -> None:
    assert "not simulated" in cluster.etcdctl("--user=ann:secret get a").notes[0]


def test_a_program_runs_for_each_event(cluster: Cluster) -> None:
    cluster.etcdctl("put a 1")
    cluster.etcdctl("del a")
    tell = "sh -c 'echo $ETCD_WATCH_EVENT_TYPE $ETCD_WATCH_KEY $ETCD_WATCH_VALUE'"
    said = str(cluster.etcdctl(f"watch a --rev 1 -- {tell}"))
    assert said == 'PUT\na\n1\nDELETE\na\n\n"PUT" "a" "1"\n"DELETE" "a" ""\n'
    failed = cluster.etcdctl("watch a --rev 1 -- false")
    assert (failed.stderr, failed.exit_code) == ('command ["false"] error (exit status 1)\n', 1)


def test_files_are_hashed_and_migrated(cluster: Cluster) -> None:
    cluster.etcdctl("put a 1")
    cluster.etcdctl("snapshot save a.db")
    live = str(cluster.etcdctl("endpoint hashkv")).split(", ")
    assert str(cluster.etcdutl("hashkv a.db")).split(", ")[:2] == [live[1], live[2].strip()]
    assert cluster.etcdutl("snapshot restore a.db --data-dir=d").ok
    assert cluster.etcdutl("migrate --data-dir=d --target-version=3.5").ok
    assert 'required flag(s) "data-dir" not set\nUsage:\n  etcdutl defrag' in cluster.etcdutl("defrag").stderr
    refused = cluster.etcdutl("snapshot restore a.db --name=m1").stderr
    assert refused == 'Error: couldn\'t find local name "m1" in the initial cluster configuration\n'


def test_help_has_the_layout_of_the_real_command(cluster: Cluster) -> None:
    shown = str(cluster.etcdctl("member remove --help"))
    assert shown.startswith(
        "NAME:\n  member remove - Unregister a member\n\nUSAGE:\n  etcdctl member remove <memberID> [flags]\n\n"
    )
    assert "\n      --keepalive-time=2s\t\t\tinterval between pings on an idle connection\n" in shown


def test_a_command_that_would_keep_running_has_a_note(cluster: Cluster) -> None:
    assert "has ended" in cluster.shell("etcdctl watch a").notes[0]
    assert not cluster.shell("etcdctl get a").notes
