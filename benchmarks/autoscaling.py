"""Autoscaling benchmarks. Run: make bench (or python -m benchmarks.autoscaling)."""

from __future__ import annotations

import sys

from benchmarks.measure import Measurement, best_of, report
from k8scourse.api import Cluster
from k8scourse.host.workspace import MemoryWorkspace
from k8scourse.kube.autoscaling.load.arrivals import RETAIL_DAY
from k8scourse.widgets import ManifestEditor

SHOP = """apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  replicas: 0
  selector: {matchLabels: {app: shop}}
  template: {metadata: {labels: {app: shop}}, spec: {containers: [{name: main, image: nginx}]}}
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata: {name: shop}
spec:
  scaleTargetRef: {name: shop}
  maxReplicaCount: 60
  triggers:
  - type: rabbitmq
    metadata: {queueName: orders, mode: QueueLength, value: "10", host: "http://guest:guest@rabbitmq/"}
"""


def retail_day() -> None:
    """Simulate the 24-hour retail load profile in a full cluster."""
    cluster = Cluster(nodes=8, addons=["keda"])
    cluster.apply(SHOP)
    cluster.load.generate("deployment/shop", str(RETAIL_DAY), queue={"kind": "ScaledObject", "name": "shop"})
    cluster.run("24h")


def time_load_edit() -> float:
    """Return the CPU seconds for the forecast after one edit of the load profile and the manifest."""
    cluster = Cluster(addons=["keda"])
    cluster.apply(SHOP)
    manifest = SHOP.partition("---\n")[2]
    cluster.internals.workspace = MemoryWorkspace()
    cluster.workspace.write_text("scaler.yaml", manifest)
    editor = ManifestEditor(cluster, "scaler.yaml")
    strokes = iter(range(2, 99))

    def stroke() -> None:
        number = next(strokes)
        text = manifest.replace('"10"', f'"{number + 10}"')
        load = f"# orders: 07:00 {number}/s, 12:00 40/s, 12:30 2/s, 22:00 0/s"
        editor.preview("scaler.yaml", f"{load}\n{text}")
        editor.panels.update(cluster)

    return best_of(5, stroke)


def main() -> int:
    """Measure and print."""
    plain = best_of(3, lambda: Cluster().run("1m"))
    figures = [
        Measurement(
            "24-hour retail load in a cluster", best_of(1, retail_day), None, "a new cluster", plain, limit=260
        ),
        Measurement("the forecast after one edit", time_load_edit(), None, "a new cluster", plain, limit=8),
    ]
    return report(figures)


if __name__ == "__main__":
    sys.exit(main())
