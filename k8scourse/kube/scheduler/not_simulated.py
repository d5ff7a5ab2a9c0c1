"""The limitations of the simulated scheduler. The fidelity page is generated from these tables."""

from collections.abc import Mapping

NOT_SIMULATED: Mapping[str, str] = {
    "DynamicResources": "ResourceClaims are ignored; only the plugin's message for pods without claims is reproduced",
    "NodeDeclaredFeatures": "nodes are assumed to have every feature that a pod needs",
    "GangScheduling": "pod groups are not scheduled together (alpha, off by default)",
    "OpportunisticBatching": "results are not reused between pods; the decisions are the same",
}
"""Plugins and features of kube-scheduler that have no effect here."""

DIFFERENCES: Mapping[str, str] = {
    "ties": (
        "among nodes with the same score, the one with the fewest pods is chosen, then the first by name; a real "
        "scheduler chooses randomly"
    ),
    "percentageOfNodesToScore": "every node is evaluated; a real scheduler stops early with 100 nodes or more",
    "preemption candidates": "every node is tried; a real scheduler starts at a random node and stops at 10 % or "
    "100 candidates; among equal candidates the first by name wins",
    "no nodes": (
        "if there are no nodes, a pod waits for one and is retried when its backoff would have ended; the "
        "intermediate attempts are skipped and not counted in the event"
    ),
    "flush": "the retry after five minutes happens only when something in the cluster changed since the last attempt",
    "preemption calls": "victims are deleted in one step right after the cycle that chose them; "
    "the preemptor is not held back meanwhile",
}
"""Intentional differences from the real scheduler."""

CLAIMS_IGNORED = "ResourceClaims are ignored."
"""The journal's text for pods whose ResourceClaims have no effect."""
