"""The cluster without a task that the Sandbox and `k8scourse shell` both offer."""

from functools import partial
from typing import TYPE_CHECKING

from k8scourse.kube.next_steps import Place
from k8scourse.views.course_program import explanation_text, run_course

if TYPE_CHECKING:
    from k8scourse.api import Cluster
    from k8scourse.cluster.base import BaseCluster
    from k8scourse.kube.terminal.session import TerminalSession

SANDBOX_CLUSTER = {
    "nodes": [{"name": "n1", "labels": {"minikube.k8s.io/primary": "true"}}, "n2", "n3"],
    "addons": ["minikube", "aws-ebs-csi-driver", "ingress-nginx", "gateway-api", "keda"],
    "start_delays": True,
}
"""What public projects usually expect: a default StorageClass, metrics and Ingress, and what the lessons add."""


def sandbox_terminal(cluster: Cluster) -> TerminalSession:
    """Return the terminal of *cluster*, in which `course explain` also refers to lessons."""
    course = partial(run_course, cluster, cluster.tried_changes.append, explain=explain_command)
    terminal = cluster.terminal(programs={"course": course}, place=Place.SANDBOX)
    # A task's terminal cannot do this: a log that was handed in may end with a `sleep` that must run to its end.
    terminal.count_steps = lambda: cluster.view.steps
    terminal.escapes_controls = cluster.view.config.copy is not None
    return terminal


def explain_command(cluster: BaseCluster, words: list[str]) -> str:
    """Return the output of `course explain` with its lessons, or "" if the arguments *words* name no object."""
    from k8scourse.content.current_outline import lesson_notes  # Imported on first use, to keep startup fast.

    return explanation_text(cluster, words, lesson_notes)
