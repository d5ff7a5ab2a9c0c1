"""The API server compacts etcd's history."""

from k8scourse import Cluster


def test_direct_writes_are_compacted_without_a_later_write_of_the_api_server() -> None:
    cluster = Cluster(nodes=0).fork()
    cluster.run("1m")
    cluster.etcdctl("put color red")
    read_old_value = f"get color --rev={cluster.revision}"
    cluster.etcdctl("put color green")
    cluster.run("8m")
    assert cluster.etcdctl(read_old_value).stdout == "color\nred\n"
    cluster.run("2m")
    assert "compacted" in cluster.etcdctl(read_old_value).stderr
