"""Imports all modules that register scenario actions and expectations."""

from k8scourse.scenario import (
    answers,
    authorization,
    autoscaling,
    building,
    etcd,
    kubelet,
    lists,
    network,
    objects,
    pods,
    raft,
    scheduler,
    writes,
)
from k8scourse.scenario import time_formats as texts
from k8scourse.scenario.keywords import ACTIONS, EXPECTATIONS

MODULES = (
    answers,
    authorization,
    autoscaling,
    building,
    etcd,
    kubelet,
    lists,
    network,
    objects,
    pods,
    raft,
    scheduler,
    texts,
    writes,
)

__all__ = ["ACTIONS", "EXPECTATIONS", "MODULES"]
