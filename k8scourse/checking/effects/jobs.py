"""Finds the Jobs that have done their work and deleted themselves, which goals treat as if they still existed."""

from k8scourse.api import Cluster
from k8scourse.checking.objects import is_object, object_id
from k8scourse.kube.controllers.cronjob import CronJobController
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.objects import Object


def self_deleting_jobs(cluster: Cluster) -> dict[str, Object]:
    """Return by ID the last version of each completed Job that has a time to live, or that its CronJob has pruned."""
    jobs = {}
    pruned = set()
    for change in cluster.view.store.changes():
        obj = change.record.value if change.record else None
        if obj and is_object(obj) and obj["kind"] == "Job":
            jobs[change.key] = obj
            pruned.discard(change.key)
        elif change.key in jobs and cluster.view.author_of(change.revision) == CronJobController.name:
            pruned.add(change.key)
    expiring = [job for key, job in jobs.items() if key in pruned or "ttlSecondsAfterFinished" in job["spec"]]
    return {object_id(job): job for job in expiring if is_completed(job)}


def is_completed(job: Object) -> bool:
    """Return whether a Job or a Pod has succeeded."""
    return bool(get_path(job, "status.completionTime")) or get_path(job, "status.phase") == "Succeeded"
