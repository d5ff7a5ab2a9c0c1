"""Time and memory for loading the export of a large cluster. Run: make bench (or python -m benchmarks.export)."""

import subprocess
import sys
import tempfile
from pathlib import Path

import yaml

from benchmarks.baseline import BASELINE, ROOT, baseline_checkout
from benchmarks.measure import Measurement, report, side_by_side
from k8scourse.api import Cluster

MEMORY_LIMIT = 2000
"""Megabytes."""
REPLICAS = 10
WORKLOADS_PER_NAMESPACE = 10
KINDS = "namespaces,nodes,all,pdb,networkpolicies,serviceaccounts,roles,rolebindings,clusterroles,clusterrolebindings"
WORKLOAD = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: NAME, namespace: SPACE}
spec:
  replicas: COUNT
  selector: {matchLabels: {app: NAME}}
  template:
    metadata: {labels: {app: NAME}}
    spec:
      containers:
      - name: main
        image: corp.example/NAME:1
        env:
        - {name: DB_URL, value: "postgres://app:made-up-NAME@db.SPACE:5432/app"}
        - {name: API_TOKEN, value: made-up-token-NAME}
        - {name: LOG_LEVEL, value: info}
        ports: [{containerPort: 8080}]
        readinessProbe: {httpGet: {port: 8080}}
        resources: {requests: {cpu: 10m, memory: 16Mi}}
---
{apiVersion: v1, kind: Service, metadata: {name: NAME, namespace: SPACE},
 spec: {selector: {app: NAME}, ports: [{port: 80, targetPort: 8080}]}}
---
{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: NAME, namespace: SPACE},
 spec: {maxUnavailable: 1, selector: {matchLabels: {app: NAME}}}}
"""
MEASURE = """
import resource, sys, time, yaml
from k8scourse import Cluster
start = time.process_time()
{}
print(time.process_time() - start)
"""
MEMORY = "print(resource.getrusage(resource.RUSAGE_SELF).ru_maxrss // 1024)"
LOAD = "assert not Cluster.from_export(sys.argv[1], progress=lambda *_: None).view.config.copy.changes"
PARSE = "yaml.load(open(sys.argv[1], encoding='utf-8').read(), yaml.CSafeLoader)"


def write_export(path: Path, pods: int, nodes: int) -> None:
    """Write what kubectl prints for a cluster in which every workload has a Service and a budget."""
    cluster = Cluster(nodes=nodes)
    for number in range(pods // REPLICAS):
        namespace = f"team-{number // WORKLOADS_PER_NAMESPACE}"
        if number % WORKLOADS_PER_NAMESPACE == 0:
            cluster.create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": namespace}})
        text = WORKLOAD.replace("NAME", f"app-{number}").replace("SPACE", namespace).replace("COUNT", str(REPLICAS))
        for obj in yaml.load_all(text, yaml.CSafeLoader):
            cluster.create(obj)
    cluster.run("1m")
    path.write_text(cluster.kubectl(f"get {KINDS} -A -o yaml", check=True).stdout, "utf-8")


def measure(statement: str, path: Path) -> tuple[float, int]:
    """Return the CPU seconds of *statement* in a new process, and that process's peak memory in megabytes."""
    command = [sys.executable, "-c", MEASURE.format(statement) + MEMORY, path]
    seconds, memory = subprocess.run(command, capture_output=True, text=True, check=True).stdout.split()
    return float(seconds), int(memory)


def main() -> int:
    """Run the benchmarks and return 1 if a limit is exceeded."""
    with tempfile.TemporaryDirectory() as folder:
        large = Path(folder, "large.yaml")
        write_export(large, 5000, 200)
        seconds, memory = measure(LOAD, large)
        parsing, _ = measure(PARSE, large)
        with baseline_checkout() as baseline:
            now, before = side_by_side([sys.executable, "-c", MEASURE.format(LOAD), str(large)], (ROOT, baseline))
    name = "loading 5,000 Pods on 200 nodes"
    return report(
        [
            Measurement(name, now, BASELINE, before, limit=1.2),
            Measurement(name, seconds, "PyYAML's C loader", parsing, limit=3),
            Measurement("its memory", memory, "the limit", MEMORY_LIMIT, limit=1, unit="MB"),
        ]
    )


if __name__ == "__main__":
    sys.exit(main())
