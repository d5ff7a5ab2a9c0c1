"""Lists of conditions in the status of workloads.

Sources: pkg/controller/replicaset/replica_set_utils.go, pkg/controller/deployment/util/deployment_util.go
"""

from k8scourse.kube.machinery.objects import Object


def find_condition(conditions: list[Object] | None, kind: str) -> Object | None:
    """Return the condition of type *kind*, or None."""
    for condition in conditions or ():
        if condition["type"] == kind:
            return condition
    return None


def without_condition(conditions: list[Object] | None, kind: str) -> list[Object]:
    """Return the conditions except the one of type *kind*."""
    return [condition for condition in conditions or () if condition["type"] != kind]


def set_condition(conditions: list[Object] | None, condition: Object) -> list[Object]:
    """Return the conditions with *condition* appended, replacing any of the same type.

    As for Deployments, nothing changes if the status and reason are the same, even if the message differs.
    lastTransitionTime is preserved while the status is unchanged.
    """
    present = find_condition(conditions, condition["type"])
    if present is not None and present["status"] == condition["status"]:
        if present.get("reason", "") == condition.get("reason", ""):
            return list(conditions or ())
        if "lastTransitionTime" in present:
            condition = {**condition, "lastTransitionTime": present["lastTransitionTime"]}
    return [*without_condition(conditions, condition["type"]), condition]
