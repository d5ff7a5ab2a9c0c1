"""Says why the API server refuses to evict a Pod, with one step on each line."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8scourse.analysis.reasons.links import follow
from k8scourse.kube.machinery.reasons import Code
from k8scourse.simulation.journal import Reason

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_LINK = "An eviction must wait until another Pod of that budget is ready, which does not happen:"


def refusal_text(cluster: BaseCluster, refusal: Reason, node: str) -> str:
    """Return the refusal to evict a Pod from *node*, and below it why the budget's other Pods are not ready."""
    finding = follow(cluster, refusal)
    codes = [reason.code for reason in finding.chain]
    if Code.BUDGET_EXHAUSTED not in codes:
        return finding.text
    # The server's two messages say the same as the budget's own reason.
    refusal = refusal._replace(facts={**refusal.facts, "error": "", "budget": ""})
    end = codes.index(Code.BUDGET_EXHAUSTED) + 1
    lines = [finding._replace(chain=(refusal, *finding.chain[1:end])).text]
    details = finding.chain[end:]
    if any(reason.code == Code.NODE_CORDONED and node in reason.facts["nodes"] for reason in details):
        # It does not matter what else rules out the node that is being drained.
        details = [
            reason for reason in details if reason.code == Code.NODE_CORDONED or not _is_only_about(reason, node)
        ]
    steps = [finding._replace(chain=(reason,)).text for reason in details]
    if steps := list(dict.fromkeys(filter(None, steps))):
        lines += [_LINK, *(f"  {step}" for step in steps)]
    return "\n".join(lines)


def _is_only_about(reason: Reason, node: str) -> bool:
    return list(reason.facts.get("nodes", ())) == [node]
