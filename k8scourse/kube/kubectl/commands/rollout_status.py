"""`kubectl rollout status`: let virtual time pass until a rollout is complete.

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/rollout/rollout_status.go.
"""

from k8scourse.kube.kubectl import rollouts
from k8scourse.kube.kubectl.commands import watching
from k8scourse.kube.kubectl.errors import KubectlError
from k8scourse.kube.kubectl.resource_builder import Info
from k8scourse.kube.kubectl.rollout_progress import progress
from k8scourse.kube.kubectl.session import SECOND, Session
from k8scourse.kube.kubectl.waiting import Waiter
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.shell.events import Events

_MAX_DEADLINE_SECONDS = 3600
_DEADLINE_MARGIN_SECONDS = 60
"""A Deployment counts its deadline from its own last progress, which can be later than what kubectl prints."""


def run(session: Session) -> Events:
    """Print rollout progress until it completes. Raises KubectlError, ApiError, or AggregateError."""
    result = rollouts.resolve_targets(session)
    rollouts.check_revision(session.flag("revision"))
    seen: list[str] = []

    def follow(info: Info) -> Events:
        seen.append(info.name)
        return _follow(session, info)

    yield from result.visit_waiting(follow)
    if not seen:
        rollouts.no_resources(session)


def _follow(session: Session, info: Info) -> Events:
    # Fail early on permanent errors, such as a revision mismatch. Progress is printed from the first event.
    progress(info.obj or {}, session.flag("revision"))
    stream = watching.follow(session, info)
    waiter = Waiter(session, session.flag("timeout") or None)
    lines: set[str] = set()

    def done() -> bool:
        for event in stream.poll():
            if event["type"] == "DELETED":
                raise KubectlError("object has been deleted")
            line, complete = progress(event["object"], session.flag("revision"))
            session.terminal.line(line)
            if line not in lines:
                lines.add(line)
                waiter.note_progress(_time_to_fail(event["object"]))
            # With --watch=false, stop after the first status.
            if complete or not session.flag("watch"):
                return True
        return False

    if not (yield from waiter.until(done, lambda: f"the rollout of {info.label} to finish")):
        raise KubectlError("timed out waiting for the condition")


def _time_to_fail(workload: Object) -> int:
    """Return the time in which a stalled Deployment reports its failure, which ends a real kubectl too, or 0."""
    spec = workload.get("spec") or {}
    deadline = spec.get("progressDeadlineSeconds")
    if not deadline or deadline > _MAX_DEADLINE_SECONDS or spec.get("paused"):
        return 0
    return (deadline + _DEADLINE_MARGIN_SECONDS) * SECOND
