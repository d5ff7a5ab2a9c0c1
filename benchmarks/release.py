"""Startup time, and comparisons with an earlier commit and a real control plane: python -m benchmarks.release

For the last comparison, set REAL_UP and REAL_DOWN to commands that create and delete a disposable cluster, and
REAL_KUBECONFIG to the kubeconfig file that REAL_UP writes.
"""

from __future__ import annotations

import os
import subprocess
import sys
import timeit
from pathlib import Path
from statistics import median

from benchmarks.baseline import BASELINE, ROOT, baseline_checkout
from benchmarks.measure import Measurement, alternately, report, side_by_side, time_program
from k8scourse import Cluster

DEPLOY = "create deployment web --image=nginx:1.27"
WAIT = "wait deployment/web --for=jsonpath={.status.replicas}=1"
STARTUP = f"from k8scourse import Cluster; Cluster().kubectl({DEPLOY!r})"
WORKLOADS = ("Deployment", "StatefulSet", "StatefulSet with claims")
PODS = """
import sys, time
from k8scourse import Cluster
cluster = Cluster(nodes=48, addons=["aws-ebs-csi-driver"])
cluster.create({"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": "fast"},
                "provisioner": "ebs.csi.aws.com", "volumeBindingMode": "WaitForFirstConsumer"})
container, labels = {"name": "main", "image": "nginx"}, {"app": "web"}
spec = {"replicas": 1000, "podManagementPolicy": "Parallel", "selector": {"matchLabels": labels},
        "template": {"metadata": {"labels": labels}, "spec": {"containers": [container]}}}
kind = sys.argv[1].split()[0]
if kind == "Deployment":
    del spec["podManagementPolicy"]
if "claims" in sys.argv[1]:
    container["volumeMounts"] = [{"name": "data", "mountPath": "/data"}]
    claim = {"storageClassName": "fast", "accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1G"}}}
    spec["volumeClaimTemplates"] = [{"metadata": {"name": "data"}, "spec": claim}]
start = time.process_time()
cluster.create({"apiVersion": "apps/v1", "kind": kind, "metadata": {"name": "web"}, "spec": spec})
print(time.process_time() - start)
assert cluster.get(kind.lower(), "web")["status"]["readyReplicas"] == 1000
"""
"""Uses only the public API, so that the same program runs in both checkouts."""


def compare_pods(baseline: Path, workload: str) -> Measurement:
    """Start 1,000 Pods of one of the WORKLOADS in both checkouts."""
    command = [sys.executable, "-c", PODS, workload]
    rounds = [side_by_side(command, (ROOT, baseline)) for _ in range(3)]
    now, before = (median(times) for times in zip(*rounds, strict=True))
    return Measurement(f"1,000 Pods of a {workload}", now, 1, f"commit {BASELINE}", before, limit=1.15)


def simulated_deployment() -> None:
    """Create a minikube-like cluster, and deploy to it."""
    cluster = Cluster(addons=["minikube"])
    for command in (DEPLOY, WAIT):
        assert cluster.kubectl(command).exit_code == 0


def real_deployment() -> None:
    """Start a real control plane, deploy to it, and stop it."""
    kubectl = ["kubectl", "--kubeconfig", os.environ["REAL_KUBECONFIG"]]
    stop = os.environ["REAL_DOWN"]
    subprocess.check_output(os.environ["REAL_UP"], shell=True)
    try:
        for command in (DEPLOY, WAIT):
            subprocess.check_output([*kubectl, *command.split()])
    finally:
        subprocess.check_output(stop, shell=True)


def main() -> int:
    """Run the benchmarks and return 1 if a limit is exceeded."""
    startup, bare = alternately(20, lambda: time_program(STARTUP), lambda: time_program("pass"))
    results = [Measurement("new process, cluster and first command", startup, None, "a bare Python", bare, limit=40)]
    with baseline_checkout() as baseline:
        results += [compare_pods(baseline, workload) for workload in WORKLOADS]
    if "REAL_UP" in os.environ:
        simulated, real = min(timeit.repeat(simulated_deployment, number=1)), timeit.timeit(real_deployment, number=1)
        results.append(
            Measurement("start a cluster, deploy, and stop", simulated, 1 / 50, "a real control plane", real)
        )
    else:
        print("     The comparison with a real control plane is skipped because REAL_UP is not set.")
    return report(results)


if __name__ == "__main__":
    sys.exit(main())
