"""The expectations that every goal of a private exam gets, so that a workaround does not count as a fix."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from k8scourse.kube.machinery.objects import Object

Data = Mapping[str, Any]

_BINDINGS = ("RoleBinding", "ClusterRoleBinding")


def readiness(objects: Sequence[Object]) -> Iterator[Data]:
    """Yield the expectations that all Pods of the workloads among *objects* are ready and up to date."""
    for obj in objects:
        target = {"kind": obj["kind"], "name": obj["metadata"]["name"], "namespace": _namespace(obj)}
        if obj["kind"] == "Pod" and obj["spec"].get("restartPolicy", "Always") == "Always":
            yield {"condition": {**target, "type": "Ready"}}
        elif obj["kind"] == "DaemonSet":
            yield {"field": {**target, "path": "status.numberUnavailable", "absent": True}}
        elif obj["kind"] in ("Deployment", "StatefulSet") and (replicas := obj["spec"].get("replicas", 1)):
            for path in ("status.readyReplicas", "status.updatedReplicas"):
                yield {"field": {**target, "path": path, "greater_than": replicas - 1}}
            if obj["kind"] == "Deployment":  # In a stalled rollout, the ready Pods are not the updated ones.
                yield {"field": {**target, "path": "status.unavailableReplicas", "absent": True}}


def guards(goal: Data, fault: Data | None, shared: Sequence[Object], others: Sequence[Object]) -> Iterator[Data]:
    """Yield what `checking.exam_goals` compares a goal with: its healthy objects, connections and permissions.

    Args:
        goal: The goal, with its healthy `objects`.
        fault: Its fault. A learner cannot know the healthy value of a field that an instructor's own fault changed, so
            only the goal's requirement judges that field.
        shared: The objects that belong to no goal.
        others: The healthy objects of the other goals.
    """
    objects = goal["objects"]
    is_own = fault is not None and "operator" not in fault
    free = [*fault.get("set", {}), *fault.get("unset", ())] if fault is not None and is_own else []
    yield {"same_application": {"objects": objects, "free_fields": free, "rules": goal.get("rules", {})}}
    if policies := _of_kind(objects, "NetworkPolicy"):
        exact = [policy_spec(policy) for policy in (*policies, *_of_kind(shared, "NetworkPolicy"))]
        # What another goal's policy allows is that goal's business.
        loose = [policy_spec(policy, allows_all=True) for policy in _of_kind(others, "NetworkPolicy")]
        yield {"connections": {"permitted": [*exact, *loose]}}
    if _of_kind(objects, "Role", "ClusterRole", *_BINDINGS):
        yield {"permissions": {"permitted": list(grants([*objects, *shared, *others]))}}


def _of_kind(objects: Sequence[Object], *kinds: str) -> list[Object]:
    return [obj for obj in objects if obj["kind"] in kinds]


def _namespace(obj: Object) -> str:
    return obj["metadata"].get("namespace", "default")


def policy_spec(policy: Object, *, allows_all: bool = False) -> Data:
    """Return a NetworkPolicy as an entry of the `connections` expectation."""
    spec = policy["spec"]
    types = spec.get("policyTypes") or ["Ingress", *(["Egress"] if spec.get("egress") else [])]
    rules = {direction: [{}] if allows_all else spec.get(direction) or [] for direction in map(str.lower, types)}
    return {"namespace": _namespace(policy), "podSelector": spec.get("podSelector", {}), **rules}


def grants(objects: Sequence[Object]) -> Iterator[Data]:
    """Yield what the bindings among *objects* grant, as entries of the `permissions` expectation."""
    for binding in _of_kind(objects, *_BINDINGS):
        kind, name = binding["roleRef"]["kind"], binding["roleRef"]["name"]
        roles = [
            role
            for role in _of_kind(objects, kind)
            if role["metadata"]["name"] == name and (kind == "ClusterRole" or _namespace(role) == _namespace(binding))
        ]
        granted = {"rules": roles[0].get("rules", [])} if roles else {"cluster_role": name}
        scope = {"namespaces": [_namespace(binding)]} if binding["kind"] == "RoleBinding" else {}
        for entry in binding.get("subjects", ()):
            account = f"service account {entry.get('namespace', _namespace(binding))}/{entry['name']}"
            subject = account if entry["kind"] == "ServiceAccount" else f"{entry['kind'].lower()} {entry['name']}"
            yield {"subject": subject, **scope, **granted}
