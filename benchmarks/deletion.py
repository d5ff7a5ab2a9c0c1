"""Garbage collection benchmark. Run: python -m benchmarks.deletion."""

from __future__ import annotations

import sys
from typing import Any

from benchmarks.measure import Measurement, best_of, report
from k8scourse.api import Cluster

CHILDREN = 100
"""Number of dependents per owner in the two-level tree."""


def create_owner_tree(cluster: Cluster) -> None:
    """Make an owner tree of 10,101 ConfigMaps."""

    def make(name: str, owner: dict[str, Any] | None) -> dict[str, Any]:
        metadata: dict[str, Any] = {"name": name}
        if owner is not None:
            about = {"name": owner["metadata"]["name"], "uid": owner["metadata"]["uid"]}
            metadata["ownerReferences"] = [{"apiVersion": "v1", "kind": "ConfigMap", **about}]
        return cluster.create({"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata})

    root = make("root", None)
    for number in range(CHILDREN):
        child = make(f"c-{number}", root)
        for other in range(CHILDREN):
            make(f"c-{number}-{other}", child)


def main() -> int:
    """Run the benchmarks and return 1 if a target is missed."""
    cluster = Cluster(nodes=0)
    create_owner_tree(cluster)
    twins = [cluster.fork() for _ in range(3)]
    one = best_of(1, lambda: cluster.fork().delete("configmap", "c-0-0"))
    cascade = best_of(3, lambda: twins.pop().delete("configmap", "root"))
    return report(
        [
            Measurement("cascading deletion of 10,000 objects", cascade, None, "deletion of one", one, limit=250),
        ]
    )


if __name__ == "__main__":
    sys.exit(main())
