"""Tests for `Cluster.limit_steps`."""

import pytest

from k8scourse import Cluster, StepLimitError


def test_a_new_limit_replaces_the_earlier_one():
    cluster = Cluster.from_config({})
    cluster.limit_steps(1)
    cluster.limit_steps(1000)
    assert cluster.kubectl("create deployment web --image=nginx --replicas=3").ok


def test_a_fork_inherits_the_limit_on_writes():
    cluster = Cluster.from_config({"components": ["etcd", "kube-apiserver"]})
    cluster.limit_steps(2)
    assert cluster.kubectl("create configmap first").ok
    fork = cluster.fork()
    assert fork.kubectl("create configmap second").ok
    with pytest.raises(StepLimitError):
        fork.kubectl("create configmap third")
