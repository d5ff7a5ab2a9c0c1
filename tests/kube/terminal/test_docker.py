"""How an image gets from `docker build` to the nodes."""

import pytest

from k8scourse import Cluster

PUSHED = "registry.internal/team/web:1"


@pytest.fixture
def cluster():
    cluster = Cluster(nodes=1)
    cluster.build('FROM scratch\nCOPY web /\nCMD ["/web"]', {"web": "ELF"}, tag="web:1")
    return cluster


def phase(cluster, name):
    return cluster.get("pod", name)["status"]["phase"]


def test_a_name_in_the_registry_can_be_pulled_only_after_a_push(cluster):
    cluster.shell(f"docker tag web:1 {PUSHED}; kubectl run web --image={PUSHED}")
    assert phase(cluster, "web") == "Pending"
    before = cluster.fork()
    assert cluster.shell(f"docker push {PUSHED}").exit_code == 0
    for copy in (cluster, before):
        copy.run("1m")
    assert (phase(cluster, "web"), phase(before, "web")) == ("Running", "Pending")


def test_a_container_gets_a_rebuilt_tag_only_when_it_is_replaced(cluster):
    dockerfile = 'FROM busybox:1.37\nCOPY note /\nCMD ["sleep", "infinity"]'
    cluster.build(dockerfile, {"note": "first"}, tag="notes:1")
    cluster.shell("kubectl create deployment notes --image=notes:1")
    cluster.build(dockerfile, {"note": "second"}, tag="notes:1")
    read_note = "sleep 60; kubectl exec deployment/notes -- cat /note"
    assert cluster.shell(read_note).stdout == "first"
    cluster.shell("kubectl rollout restart deployment/notes")
    assert cluster.shell(read_note).stdout == "second"


def test_a_tag_is_another_name_for_the_same_image(cluster):
    rows = [row.split() for row in cluster.shell("docker tag web:1 web:2; docker images").stdout.splitlines()[1:]]
    assert [row[1] for row in rows] == ["2", "1"]
    assert rows[0][2] == rows[1][2]


@pytest.mark.parametrize(
    "command", ["tag nothing:1 web:2", "tag web:1 Web", "tag web:1", f"push {PUSHED}", "push", "push web:1"]
)
def test_a_wrong_name_is_an_error(cluster, command):
    output = cluster.shell(f"docker {command}")
    assert output.exit_code != 0
    assert output.stderr
