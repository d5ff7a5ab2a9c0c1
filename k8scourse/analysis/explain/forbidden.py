"""`cluster.explain` for Forbidden errors: the relevant bindings and why none of them grants access."""

from typing import TYPE_CHECKING

from k8scourse.analysis.access.permissions import BindingCheck
from k8scourse.analysis.access.queries import why_denied
from k8scourse.analysis.explanation import Explanation, ExplanationStep
from k8scourse.analysis.manifests.lineage import title
from k8scourse.analysis.reasons.links import Finding
from k8scourse.analysis.reasons.words import Severity, with_causes
from k8scourse.analysis.tones import BAD, GOOD
from k8scourse.kube.kubectl.output import Output
from k8scourse.kube.machinery.status import ApiError, bad_request

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

DeniedRequest = Output | ApiError


def explain_denial(cluster: BaseCluster, denial: DeniedRequest) -> Explanation:
    """Explain a Forbidden error using the current RBAC policy. Raises ApiError (400) for any other input."""
    try:
        permission = why_denied(cluster, denial)
    except ValueError as error:
        raise bad_request(str(error)) from None
    elapsed = cluster.now - cluster.view.config.clock
    steps = tuple(
        ExplanationStep(elapsed, title(one.binding), _format_check(one), place=one.place) for one in permission.trials
    )
    subject = f"user {permission.user}"
    if permission.cause is None:
        return Explanation(subject, permission.headline, GOOD, steps=steps)
    finding = Finding(Severity.ERROR, tuple(with_causes(permission.cause)))
    return Explanation(subject, f"{permission.headline} {finding.text}", BAD, steps=steps, findings=(finding,))


def _format_check(trial: BindingCheck) -> str:
    rule = "" if trial.index is None else f", rule {trial.index + 1}"
    return f"{title(trial.role)}{rule}: {trial.text}"
