"""What the API server reports about itself."""

from k8scourse import Cluster


def test_readyz_fails_while_etcd_has_no_quorum():
    cluster = Cluster(nodes=1, etcd=3)
    assert cluster.kubectl("get --raw /readyz").ok
    cluster.etcd.stop(2, 3)
    cluster.run("1m")
    assert "[-]etcd failed" in cluster.kubectl("get --raw /readyz").stderr


def test_metrics_are_reported_as_not_simulated():
    assert Cluster(nodes=0).kubectl("get --raw /metrics").unsupported


def test_each_served_api_version_has_an_api_service():
    cluster = Cluster(addons=["minikube"])
    assert cluster.kubectl("get apiservice v1.apps --no-headers").stdout.split()[:3] == ["v1.apps", "Local", "True"]
    assert "kube-system/metrics-server" in cluster.kubectl("get apiservices").stdout
