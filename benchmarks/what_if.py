"""What `what_if` costs beyond the simulation. Run: python -m benchmarks.what_if [PODS], by default with 2,000 Pods.

`benchmarks.editor cpu` compares the preview of a lesson with that of the previous release.
"""

import sys
import tempfile
from functools import partial
from pathlib import Path

from benchmarks.export import REPLICAS, WORKLOADS_PER_NAMESPACE, write_export
from benchmarks.measure import Measurement, best_of, report
from k8scourse.api import Cluster
from k8scourse.kube.kubelet.kubelet import Kubelet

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


def simulate(cluster: Cluster, script: str, seconds: int) -> None:
    """Make the same change as `what_if` does, and let the same time pass, without looking at anything."""
    fork = cluster.fork()
    fork.view.component(Kubelet).tools.start_delays = True
    fork.shell(script)
    fork.run(f"{seconds - (fork.time - cluster.time).seconds}s")


def main(pods: int = 2000) -> int:
    """Run the benchmarks and return 1 if a limit is exceeded."""
    small, large = copy_with(pods // 10), copy_with(pods)
    results = []
    for name, script in CHANGES.items():
        bare = best_of(REPETITIONS, partial(simulate, large, script, large.what_if(script).seconds))
        seconds = best_of(REPETITIONS, partial(large.what_if, script))
        results.append(Measurement(f"what if: {name}, {pods} Pods", seconds, "the bare simulation", bare, limit=2))
    add_databases(small, pods // 10)
    add_databases(large, pods)
    for name, script in {**CHANGES, "no harm": HARMLESS}.items():
        tenth, seconds = (best_of(REPETITIONS, partial(cluster.what_if, script)) for cluster in (small, large))
        title = f"what if: {name}, {pods} Pods with needed connections"
        results.append(Measurement(title, seconds, "a tenth of the workloads", tenth, limit=15))
    return report(results)


if __name__ == "__main__":
    sys.exit(main(*map(int, sys.argv[1:])))
