"""Finds the command, the connection, the request or the permission that a failed `assert` has tested."""

from collections.abc import Sequence
from typing import NamedTuple

from k8scourse.analysis.access.permissions import Permission
from k8scourse.analysis.manifests.lineage import title
from k8scourse.analysis.reasons.words import capitalized
from k8scourse.api import Cluster
from k8scourse.checking.answer_cluster import AnswerBackend
from k8scourse.checking.last_requests import LastRequests, failure_since, last_requests
from k8scourse.kube.kubectl.output import Output
from k8scourse.kube.networking.request_trace import RequestTrace
from k8scourse.scenario.findings import CommandOutput
from k8scourse.simulation.journal import Reason


class CommandRun(NamedTuple):
    """A command, with the latest requests in the cluster before and after it."""

    text: str
    before: LastRequests
    after: LastRequests


class Observation(NamedTuple):
    """A result that the test cluster has returned to a check."""

    result: object
    revision: int | None
    """The revision of the test cluster at that time, or None if the result is from a fork of it."""
    command: CommandRun | None = None

    def is_in(self, values: Sequence[object]) -> bool:
        """Return whether one of the values is this very result, or the text that its command has printed."""
        texts = [self.result.stdout, self.result.stderr] if isinstance(self.result, Output) else []
        # Python shares the shortest strings.
        parts = [self.result, *(text for text in texts if len(text) > 1)]
        return any(value is part for value in values for part in parts)


class Evidence(NamedTuple):
    """What the simulator says about a result. `because` stands in where it has recorded no `reason`."""

    reason: Reason | None = None
    because: str = ""
    command: str = ""
    output: CommandOutput | None = None


def evidence_of(tested: Sequence[object], observations: Sequence[Observation], cluster: Cluster) -> Evidence:
    """Return the evidence for the one result among the *tested* values. Of several, any may be the wrong one."""
    matches = [observation for observation in observations if observation.is_in(tested)]
    if len(matches) != 1:
        return Evidence()
    result, revision, command = matches[0]
    is_current = revision == cluster.revision
    if isinstance(result, Output) and command:
        is_latest = is_current and command.after == last_requests(cluster)
        reason = failure_since(cluster, command.before) if is_latest else None
        return Evidence(reason, "", command.text, CommandOutput(result.exit_code, result.stdout, result.stderr))
    if isinstance(result, Permission):
        return Evidence(result.cause, _how_allowed(result))
    if isinstance(result, RequestTrace):
        return Evidence(result.why if is_current else None, _sentences([result.reason]))
    return _connection_evidence(result, cluster if is_current else None)


def _how_allowed(permission: Permission) -> str:
    grants = [(trial.binding, trial.role) for trial in permission.trials if trial.allows][:3]
    return " ".join(f"The {title(binding)} allows it, with the {title(role)}." for binding, role in grants)


def _connection_evidence(check: object, cluster: Cluster | None) -> Evidence:
    from k8scourse.analysis.policies.connections import ConnectionCheck  # Most checks need no views.

    if not isinstance(check, ConnectionCheck):
        return Evidence()
    reason = None
    if cluster and not check.allowed:
        reason = AnswerBackend(cluster).connect(check.source, check.target, check.port, check.protocol).reason
    sides = [side for _, own in check.evidence for side in own if side.allowed == check.allowed]
    sides = [side for side in sides if "/" in side.pod] or sides  # Policies select only Pods.
    return Evidence(reason, _sentences([side.text for side in sides[:2]] or [check.headline]))


def _sentences(clauses: Sequence[str]) -> str:
    return " ".join(f"{capitalized(clause.rstrip('.'))}." for clause in clauses if clause)
