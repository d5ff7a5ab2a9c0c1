"""The quantities of an experiment."""

from types import SimpleNamespace

from k8scourse import Cluster
from k8scourse.course.experiments.measurements import MEASUREMENTS


def test_only_the_requests_that_fail_during_the_test_are_counted():
    cluster = Cluster(nodes=1, visitors={"url": "http://web", "rate": 2})
    cluster.shell("kubectl create service clusterip web --tcp=80; sleep 10")
    test = SimpleNamespace(started=cluster.now, end=SimpleNamespace(cluster=cluster))
    cluster.run("3s")
    assert MEASUREMENTS["failed requests"](test).text == "6 failed"
