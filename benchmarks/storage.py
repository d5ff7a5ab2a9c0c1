"""Dynamic provisioning and volume matching benchmarks. Run: make bench."""

from __future__ import annotations

import sys

from benchmarks.measure import Measurement, best_of, report
from k8scourse import Cluster
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.storage.matching import match_table

PODS, VOLUMES, NODES = 1000, 500, 12
DRIVER = "disks.example.com"


def start_cluster(count: int, *, claims: bool, machines: int = NODES, limit: int = 0) -> Cluster:
    """Return a three-zone cluster running *count* pods, each with a PersistentVolumeClaim if *claims* is set.

    *limit* is the volume limit per node, or 0 for unlimited.
    """
    capacity = {"cpu": 64, "memory": "256Gi", "pods": 200}
    zones = [{"topology.kubernetes.io/zone": f"z{number % 3}"} for number in range(machines)]
    nodes = [{"name": f"n{number}", "labels": zone, "allocatable": capacity} for number, zone in enumerate(zones)]
    cluster = Cluster.from_config({"nodes": nodes, "provisioners": [DRIVER]})
    storage = {"apiVersion": "storage.k8s.io/v1"}
    for node in nodes:
        driver: Object = {"name": DRIVER, "nodeID": node["name"], "topologyKeys": ["topology.kubernetes.io/zone"]}
        driver |= {"allocatable": {"count": limit}} if limit else {}
        cluster.create(
            {**storage, "kind": "CSINode", "metadata": {"name": node["name"]}, "spec": {"drivers": [driver]}}
        )
    made = {"provisioner": DRIVER, "volumeBindingMode": "WaitForFirstConsumer"}
    cluster.create({**storage, "kind": "StorageClass", "metadata": {"name": "fast"}, **made})
    with cluster.paused():
        for number in range(count):
            name = f"p{number}"
            spec: Object = {"containers": [{"name": "main", "image": "nginx"}]}
            if claims:
                cluster.create(claim(name, 1, "fast"))
                spec["containers"][0]["volumeMounts"] = [{"name": "data", "mountPath": "/data"}]
                spec["volumes"] = [{"name": "data", "persistentVolumeClaim": {"claimName": name}}]
            cluster.create({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name}, "spec": spec})
    running = sum(pod["status"]["phase"] == "Running" for pod in cluster.list("pods"))
    assert running == count, f"{running} of {count} pods run"
    return cluster


def claim(name: str, size: int, storage_class: str) -> Object:
    """Return a PersistentVolumeClaim for *size* GiB."""
    spec = {"accessModes": ["ReadWriteOnce"], "storageClassName": storage_class}
    spec["resources"] = {"requests": {"storage": f"{size}Gi"}}
    metadata = {"name": name, "namespace": "default", "uid": name}
    return {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": metadata, "spec": spec}


def volume(name: str, size: int, storage_class: str) -> Object:
    """Return an available PersistentVolume of *size* GiB."""
    spec = {"accessModes": ["ReadWriteOnce"], "storageClassName": storage_class, "capacity": {"storage": f"{size}Gi"}}
    return {"metadata": {"name": name}, "spec": spec, "status": {"phase": "Available"}}


def run_benchmarks() -> list[Measurement]:
    """Run the storage benchmarks."""
    claims = [claim(f"c{number}", number % 9 + 1, f"k{number % 4}") for number in range(VOLUMES)]
    volumes = [volume(f"v{number}", number % 7 + 1, f"k{number % 5}") for number in range(VOLUMES)]
    table = best_of(5, lambda: match_table(claims, volumes, frozenset()))
    plain = best_of(1, lambda: start_cluster(PODS, claims=False))
    stored = best_of(1, lambda: start_cluster(PODS, claims=True))
    limited = best_of(1, lambda: start_cluster(PODS, claims=True, machines=48, limit=25))
    reference = f"{PODS} pods without claims"
    return [
        Measurement(f"match table, {VOLUMES} claims x {VOLUMES} volumes", table, None, reference, plain, limit=0.008),
        Measurement(f"{PODS} pods with a new volume each, until they run", stored, None, reference, plain, limit=3),
        Measurement("the same on 48 nodes that take 25 volumes each", limited, None, reference, plain, limit=3),
    ]


if __name__ == "__main__":
    sys.exit(report(run_benchmarks()))
