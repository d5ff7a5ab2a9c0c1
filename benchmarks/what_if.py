"""How `what_if` grows with a cluster. Run: python -m benchmarks.what_if [PODS], by default with 2,000 Pods."""

import sys
import tempfile
from functools import partial
from pathlib import Path

from benchmarks.export import REPLICAS, WORKLOADS_PER_NAMESPACE, write_export
from benchmarks.measure import Measurement, best_of, report
from k8scourse.api import Cluster

PODS_PER_NODE = 33
REPETITIONS = 3
POLICY = "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: closed}, spec: {podSelector: {}}}"
CHANGES = {
    "a drain": "kubectl drain n1",
    "a dead node": "power-off n1",
    "a policy": f"kubectl apply -n team-0 -f - <<< '{POLICY}'",
}
HARMLESS = "kubectl create configmap other"
"""A change for which every probe runs, including the status."""


def copy_with(pods: int) -> Cluster:
    """Return the copy of a cluster with this many Pods."""
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder, "export.yaml")
        write_export(path, pods, max(pods // PODS_PER_NODE, 3))
        policies = Path(folder, "policies.yaml")
        policies.write_text("{apiVersion: networking.k8s.io/v1, kind: NetworkPolicyList, items: []}", "utf-8")
        return Cluster.from_export(path, policies, progress=lambda *_: None)


def add_databases(cluster: Cluster, pods: int) -> None:
    """Create the Service whose address every workload of a namespace has, so that there are connections to trace."""
    for number in range(0, pods // REPLICAS, WORKLOADS_PER_NAMESPACE):
        namespace = f"team-{number // WORKLOADS_PER_NAMESPACE}"
        cluster.kubectl(f"expose deployment app-{number} -n {namespace} --name=db --port=5432 --target-port=8080")


def main(pods: int = 2000) -> int:
    """Run the benchmarks and return 1 if a limit is exceeded."""
    small, large = copy_with(pods // 10), copy_with(pods)
    results = []
    add_databases(small, pods // 10)
    add_databases(large, pods)
    for name, script in {**CHANGES, "no harm": HARMLESS}.items():
        tenth, seconds = (best_of(REPETITIONS, partial(cluster.what_if, script)) for cluster in (small, large))
        title = f"what if: {name}, {pods} Pods with needed connections"
        results.append(Measurement(title, seconds, "a tenth of the workloads", tenth, limit=15))
    return report(results)


if __name__ == "__main__":
    sys.exit(main(*map(int, sys.argv[1:])))
