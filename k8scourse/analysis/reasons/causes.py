"""Reduces a finding to its cause, which several objects may share."""

from collections.abc import Hashable
from itertools import dropwhile

from k8scourse.analysis.reasons.links import Finding, gist
from k8scourse.analysis.reasons.words import Severity, table
from k8scourse.kube.machinery.reasons import Code
from k8scourse.simulation.journal import Reason

_CONSEQUENCES = (
    *(Code.POD_UNATTENDED, Code.DELETION_UNCONFIRMED, Code.SERVER_POWERED_OFF, Code.NO_CONTAINER_RUNS),
    *(Code.REQUEST_FAILS, Code.NO_ENDPOINTS, Code.ERROR_RESPONSE, Code.BUDGET_EXHAUSTED, Code.ROLLOUT_OVERDUE),
)
"""The reasons that only pass on a failure, if another one follows them."""


def cause_of(finding: Finding) -> Finding:
    """Return a finding without the steps that lead from an affected object to the first thing that is wrong."""
    if chain := tuple(dropwhile(_leads_on, finding.chain)):
        return finding._replace(chain=chain, lead=finding.lead if chain == finding.chain else "")
    return finding


def _leads_on(reason: Reason) -> bool:
    return reason.code in _CONSEQUENCES or table()[reason.code].severity < Severity.WARNING


def cause_key(cause: Finding) -> Hashable:
    """Return what the results of `cause_of` have in common if they are about the same fault."""
    if not cause.chain:
        return cause.lead
    first = cause.chain[0]
    if first.code == Code.UNSCHEDULABLE and len(cause.chain) > 1:
        # Pods of different workloads share this cause if the same things rule out the same nodes.
        objects = frozenset(reason.subject for reason in cause.chain if reason.subject != first.subject)
        return objects, *((reason.code, repr(reason.facts)) for reason in cause.chain[1:])
    # A reason about a request has no object of its own.
    return gist([first]) if first.subject[0] else (first.code, repr(first.facts))
