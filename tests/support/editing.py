"""Opens the model of an editor on an empty cluster."""

from functools import cache
from pathlib import Path

from k8scourse import Cluster
from k8scourse.session.action_log import ActionLog
from k8scourse.session.event_sourcing import EventSourcedSession
from k8scourse.session.session import Session

PATH = "pod.yaml"


@cache
def empty_cluster() -> Cluster:
    return Cluster.from_config({"nodes": 1})


def open_model(log: Path) -> EventSourcedSession:
    return EventSourcedSession(lambda _: Session(empty_cluster().fork(), [PATH]), ActionLog(log))
