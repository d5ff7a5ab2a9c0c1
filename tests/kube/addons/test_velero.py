"""Velero's backup and restore through the API, including its limitations."""

from typing import Any

import pytest

from k8scourse import Cluster


def velero(kind: str, name: str, **spec: Any) -> dict[str, Any]:
    metadata = {"name": name, "namespace": "velero"}
    return {"apiVersion": "velero.io/v1", "kind": kind, "metadata": metadata, "spec": spec}


@pytest.fixture
def cluster() -> Cluster:
    cluster = Cluster(nodes=2, addons=["velero"])
    cluster.kubectl("create namespace shop")
    cluster.kubectl("create deployment web -n shop --image=nginx --replicas=2")
    cluster.kubectl("expose deployment web -n shop --port=80")
    cluster.kubectl("create configmap prices -n shop --from-literal=tea=3")
    return cluster


def status(cluster: Cluster, kind: str, name: str) -> dict[str, Any]:
    return cluster.get(kind, name, namespace="velero")["status"]


def test_a_namespace_comes_back_and_runs(cluster: Cluster) -> None:
    cluster.create(velero("Backup", "monday", includedNamespaces=["shop"]))
    assert status(cluster, "backup", "monday")["phase"] == "Completed"
    cluster.kubectl("delete namespace shop")
    cluster.run("1m")
    cluster.create(velero("Restore", "back", backupName="monday"))
    cluster.run("1m")
    assert status(cluster, "restore", "back")["phase"] == "Completed"
    assert cluster.get("cm", "prices", namespace="shop")["data"] == {"tea": "3"}
    pods = cluster.list("pods", namespace="shop")
    assert [pod["status"]["phase"] for pod in pods] == ["Running", "Running"]
    assert pods[0]["metadata"]["labels"]["velero.io/backup-name"] == "monday"


def test_a_restore_turns_nothing_back(cluster: Cluster) -> None:
    cluster.create(velero("Backup", "monday", includedNamespaces=["shop"]))
    cluster.patch("cm", "prices", {"data": {"tea": "9"}}, namespace="shop")
    cluster.create(velero("Restore", "back", backupName="monday"))
    assert cluster.get("cm", "prices", namespace="shop")["data"] == {"tea": "9"}


def test_a_schedule_makes_backups_that_expire(cluster: Cluster) -> None:
    template = {"includedNamespaces": ["shop"], "ttl": "36h"}
    cluster.create(velero("Schedule", "nightly", schedule="0 1 * * *", template=template))
    cluster.run("26h")
    names = [backup["metadata"]["name"] for backup in cluster.list("backups", namespace="velero")]
    assert names == ["nightly-20260101010000", "nightly-20260102010000"]
    cluster.run("12h")
    assert len(cluster.list("backups", namespace="velero")) == 1


def test_a_backup_that_is_not_there_is_said(cluster: Cluster) -> None:
    cluster.create(velero("Restore", "back", backupName="sunday"))
    assert status(cluster, "restore", "back")["phase"] == "FailedValidation"


@pytest.mark.parametrize("spec", [{}, {"schedule": "hourly"}, {"schedule": 5}])
def test_an_invalid_schedule_fails_validation_until_it_is_corrected(cluster: Cluster, spec: dict[str, Any]) -> None:
    cluster.apply(velero("Schedule", "shop", **spec))
    assert status(cluster, "schedules", "shop")["phase"] == "FailedValidation"
    cluster.apply(velero("Schedule", "shop", schedule="0 * * * *"))
    cluster.run("61m")
    assert status(cluster, "schedules", "shop")["phase"] == "Enabled"
    assert len(cluster.list("backups", namespace="velero")) == 1
