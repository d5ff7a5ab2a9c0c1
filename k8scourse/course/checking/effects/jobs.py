"""Finds the Jobs that have done their work and deleted themselves, which goals treat as if they still existed."""

from __future__ import annotations

from k8scourse.api import Cluster
from k8scourse.course.checking.objects import is_object, object_id
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.objects import Object


def self_deleting_jobs(cluster: Cluster) -> dict[str, Object]:
    """Return by ID the last version in the cluster's history of each completed Job that has a time to live."""
    jobs = {}
    for change in cluster.view.store.changes():
        obj = change.record.value if change.record else None
        if obj and is_object(obj) and obj["kind"] == "Job":
            jobs[object_id(obj)] = obj
    return {key: job for key, job in jobs.items() if is_completed(job) and "ttlSecondsAfterFinished" in job["spec"]}


def is_completed(job: Object) -> bool:
    """Return whether a Job or a Pod has succeeded."""
    return bool(get_path(job, "status.completionTime")) or get_path(job, "status.phase") == "Succeeded"
