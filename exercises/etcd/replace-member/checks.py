"""The tests of the goals in exercise.yaml."""

from k8scourse import expect

FIRST_MEMBER = "https://172.18.0.11:2380"
NEW_MEMBER = "https://172.18.0.20:2380"


def the_failed_member_is_removed(cluster, variant):
    members = cluster.etcdctl("member list")
    assert "etcd-1" in members.stdout, "etcd does not list `etcd-1` as a member."
    assert variant["dead"]["id"] not in members.stdout, "The failed member is still in the list."


def the_new_member_votes(cluster, variant):
    the_failed_member_is_removed(cluster, variant)
    members = cluster.etcdctl("member list")
    for url in (FIRST_MEMBER, NEW_MEMBER):
        assert url in members.stdout, f"No member has the peer URL `{url}`."
    # The last column says whether a member is a learner.
    is_learner = [line.endswith("true") for line in members.stdout.splitlines()]
    assert len(is_learner) == 3, f"The cluster has {len(is_learner)} members."
    assert not any(is_learner), "One member is a learner, which does not vote."


def etcd_still_writes_and_has_its_data(cluster):
    expect.etcd_ok(cluster, of={"etcd.put": {"key": "b", "value": "new"}})
    expect.etcd_response(cluster, of={"etcd.get": {"key": "a"}}, count=1)
