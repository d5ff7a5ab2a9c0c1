"""The learner's sandbox: a cluster without a task, whose actions are saved in the working folder."""

from __future__ import annotations

from pathlib import Path

from k8scourse.api import Cluster
from k8scourse.course.learner.progress import Progress
from k8scourse.session.actions import Action
from k8scourse.session.journal import Journal
from k8scourse.session.recording import Recording
from k8scourse.session.session import Session

LOG_FILE = "sandbox.jsonl"

_CLUSTER = {"nodes": 3, "start_delays": True, "addons": ["aws-ebs-csi-driver", "ingress-nginx", "keda"]}
_MANIFEST_FILE = "app.yaml"
_MANIFEST = """\
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 2
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
        - name: web
          image: photo-shop:1.0
"""


def open_sandbox(folder: Path | None = None) -> Recording:
    """Return the sandbox in the state in which the learner left it.

    Saved work may come from somebody else, so the cluster has no access to the host's files or network.

    Args:
        folder: The working folder. The default is the one that contains the current directory.

    Raises:
        OSError: If the saved work cannot be read.
    """
    return Recording(_new_session, Journal(Progress(folder).folder / LOG_FILE))


def _new_session(_actions: list[Action]) -> Session:
    cluster = Cluster.from_config(_CLUSTER)
    cluster.workspace.write_text(_MANIFEST_FILE, _MANIFEST)
    return Session(cluster, [_MANIFEST_FILE])
