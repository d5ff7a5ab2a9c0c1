"""Says why the API server refuses to evict a Pod, or the scheduler to place one, with the deciding cause first."""

from typing import TYPE_CHECKING

from k8scourse.analysis.reasons.links import Finding, describe, follow
from k8scourse.kube.machinery.reasons import Code
from k8scourse.simulation.journal import Reason

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_LINK = "An eviction must wait until another Pod of that budget is ready, which does not happen:"


def refusal_text(cluster: BaseCluster, refusal: Reason) -> str:
    """Return the refusal to evict a Pod, and below it why the budget's other Pods are not ready."""
    finding = follow(cluster, refusal)
    codes = [reason.code for reason in finding.chain]
    if Code.BUDGET_EXHAUSTED not in codes:
        return finding.text
    # The server's two messages say the same as the budget's own reason.
    refusal = refusal._replace(facts={**refusal.facts, "error": "", "budget": ""})
    end = codes.index(Code.BUDGET_EXHAUSTED) + 1
    lines = [finding._replace(chain=(refusal, *finding.chain[1:end])).text]
    details = deciding_first(finding._replace(chain=finding.chain[end:])).chain
    steps = [finding._replace(chain=(reason,)).text for reason in details]
    if steps := list(dict.fromkeys(filter(None, steps))):
        lines += [_LINK, *(f"  {step}" for step in steps)]
    return "\n".join(lines)


def finding_text(finding: Finding) -> str:
    """Return a finding as a report words it."""
    return describe([finding], capitalizes=True)


def deciding_first(finding: Finding) -> Finding:
    """Begin with what rules out the most nodes for a Pod, and leave out what rules out no further node."""
    codes = [reason.code for reason in finding.chain]
    if Code.UNSCHEDULABLE not in codes:
        return finding
    obstacles = [reason for reason in finding.chain if "nodes" in reason.facts]
    others = [reason for reason in finding.chain if "nodes" not in reason.facts]
    deciding = []
    excluded: set[str] = set()
    while obstacles := [reason for reason in obstacles if not excluded.issuperset(reason.facts["nodes"])]:
        deciding.append(max(obstacles, key=lambda reason: len({*reason.facts["nodes"]} - excluded)))
        excluded.update(deciding[-1].facts["nodes"])
    others.sort(key=lambda reason: reason.code == Code.UNSCHEDULABLE)
    return finding._replace(chain=(*deciding, *others)) if deciding else finding
