"""Importing this module declares the keywords that need only a cluster (see `keywords.py`)."""

from k8scourse.scenario import answers, authorization, building, etcd, lists, network, objects, pods, raft, writes
from k8scourse.scenario.keywords import KEYWORDS

__all__ = [
    "KEYWORDS",
    "answers",
    "authorization",
    "building",
    "etcd",
    "lists",
    "network",
    "objects",
    "pods",
    "raft",
    "writes",
]
