"""Reads a cluster's status object by object."""

from k8scourse import Cluster
from k8scourse.analysis.status.result import Entry


def entries(cluster: Cluster) -> list[Entry]:
    status = cluster.status()
    affected = [Entry(target, one.assessment, one.text) for one in status.problems for target in one.targets]
    return [*status.others, *affected]
