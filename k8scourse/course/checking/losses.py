"""Finds what the starting state has and an outcome lacks: objects, their content, permissions and files.

Unlike `object_findings`, this module has no list of risks. Every loss counts, whichever command caused it.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import NamedTuple

from k8scourse.api import Cluster
from k8scourse.course.checking.collateral import is_ready
from k8scourse.course.checking.control_plane_state import control_plane_losses
from k8scourse.course.checking.side_effects import is_controlled, object_id, object_title, stored_objects
from k8scourse.course.checking.volume_data import lost_files
from k8scourse.course.wording.fields import field_name
from k8scourse.kube.apiserver.authorization.covering import missing_permissions
from k8scourse.kube.apiserver.authorization.policy import Policy
from k8scourse.kube.apiserver.users import UserInfo, default_groups
from k8scourse.kube.machinery.fieldpath import MISSING, Path, all_fields, format_path, get_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.scenario.comparisons import is_same_value

_IGNORED_KINDS = ("Lease", "Endpoints", "IPAddress", "VolumeAttachment", "CSINode")
"""Controllers maintain these without being their owners."""
_RBAC_KINDS = ("Role", "ClusterRole", "RoleBinding", "ClusterRoleBinding")
_BOOKKEEPING = re.compile(
    r"status|metadata\.(?!labels|annotations)|.*annotations\['[^/]*\b(kubernetes|k8s)\.io/"
    r"|spec\.(claimRef|nodeName|clusterIP)|.*\.(nodePort|timeAdded)"
)


class Loss(NamedTuple):
    """Something that is lost. *subject* identifies it in any outcome of the same variant."""

    subject: str
    text: str


def losses(before: Cluster, after: Cluster, is_open: Callable[[Object], bool]) -> list[Loss]:
    """Return what *after* lacks, apart from what time alone removes.

    *is_open* says whether the task lets the learner rewrite or delete an object.
    """
    found = list(_losses(before, after, is_open))
    if not found:
        return []
    idle = before.fork()
    if after.now > idle.now:
        idle.control.run(after.now - idle.now)
    expected = {loss.subject for loss in _losses(before, idle, is_open)}
    return [loss for loss in found if loss.subject not in expected]


def _losses(before: Cluster, after: Cluster, is_open: Callable[[Object], bool]) -> Iterator[Loss]:
    current = stored_objects(after)
    scaled = {str(get_path(obj, "spec.scaleTargetRef.name")) for obj in current.values()}
    for key, old in stored_objects(before).items():
        new = current.get(key)
        if new is old or old["kind"] in (*_IGNORED_KINDS, *_RBAC_KINDS) or is_controlled(old):
            continue
        if _is_gone(new) and not (is_open(old) or _is_dispensable(old) or _is_renamed_policy(old, current.values())):
            # A reference solution that deletes an object also excuses changing it.
            yield from (Loss(subject, f"{object_title(old)} is gone") for subject in (key, f"{key} gone"))
        elif new is not None and not _is_gone(new):
            yield from _lost_content(old, new)
            if not is_open(old) and _works(old):
                paths = _changed_fields(old, new)
                paths = (
                    path for path in paths if path != ("spec", "replicas") or old["metadata"]["name"] not in scaled
                )
                if path := next(paths, None):
                    yield Loss(key, f"{object_title(old)} has changed its {field_name(format_path(path))}")
    yield from _lost_permissions(before.view.policy, after.view.policy, is_open)
    yield from (Loss(subject, text) for subject, text in lost_files(before, after))
    yield from (Loss(subject, text) for subject, text in control_plane_losses(before, after))


def _is_gone(obj: Object | None) -> bool:
    return obj is None or "deletionTimestamp" in obj["metadata"]


def _is_dispensable(obj: Object) -> bool:
    """Return whether an object is being deleted anyway, or is a Pod or a claim that is not in use."""
    is_idle = obj["kind"] != "PersistentVolume" and get_path(obj, "status.phase") in ("Pending", "Succeeded", "Failed")
    return is_idle or _is_gone(obj)


def _is_renamed_policy(obj: Object, current: Iterable[Object]) -> bool:
    """Return whether *obj* is a NetworkPolicy whose Pods another one isolates in the same directions."""
    policies = (other for other in current if other["kind"] == obj["kind"] == "NetworkPolicy")
    return any(
        other["metadata"]["namespace"] == obj["metadata"]["namespace"]
        and other["spec"].get("podSelector") in (obj["spec"].get("podSelector"), {})
        and set(other["spec"]["policyTypes"]) >= set(obj["spec"]["policyTypes"])
        for other in policies
    )


def _works(obj: Object) -> bool:
    """Return whether an object is in use. One that is not can often be repaired in several ways."""
    if obj["kind"] in ("Deployment", "StatefulSet", "DaemonSet"):
        return is_ready(obj)
    is_unused = get_path(obj, "status.phase") in ("Pending", "Available", "Released", "Failed")
    # What a policy allows is judged by the `connections` expectation.
    return not is_unused and obj["kind"] != "NetworkPolicy"


def _changed_fields(old: Object, new: Object) -> Iterator[Path]:
    """Yield the values of *old* that *new* lacks. Additions do not count."""
    for path, value in all_fields(old):
        if isinstance(value, dict | list) or value == get_path(new, path) or _BOOKKEEPING.match(format_path(path)):
            continue
        # The volume with the ServiceAccount token has a new name in each Pod.
        if str(value).startswith("kube-api-access-"):
            continue
        if not is_same_value(format_path(path), value, get_path(new, path)) and not _has_moved(old, new, path):
            yield path


def _has_moved(old: Object, new: Object, path: Path) -> bool:
    """Return whether the list entry that contains *path* is still in its list."""
    lists = (path[:index] for index, segment in enumerate(path) if isinstance(segment, int))
    return any(get_path(old, path[: len(own) + 1]) in (get_path(new, own) or ()) for own in lists)


def _lost_content(old: Object, new: Object) -> Iterator[Loss]:
    """Yield what even an object that the learner may rewrite must keep: its data, its volume and its list entries."""
    key, title = object_id(old), object_title(old)
    for name, value in (old.get("data") or {}).items() if old["kind"] in ("ConfigMap", "Secret") else ():
        if get_path(new, ("data", name)) != value:
            yield Loss(f"{key} {name}", f"{title} has lost the value of `{name}`")
    if get_path(old, "status.phase") == "Bound" and get_path(old, "spec.volumeName") != get_path(
        new, "spec.volumeName"
    ):
        yield Loss(f"{key} volume", f"{title} has lost its volume")
    spec = old.get("spec")
    for name, entries in spec.items() if isinstance(spec, Mapping) and _works(old) else ():
        kept = get_path(new, ("spec", name))
        if isinstance(entries, list) and len(() if kept in (MISSING, None) else kept) < len(entries):
            yield Loss(f"{key} {name}", f"{title} has lost an entry of `spec.{name}`")


def _lost_permissions(before: Policy, after: Policy, is_open: Callable[[Object], bool]) -> Iterator[Loss]:
    """Yield the subjects that can do less than before. It does not matter which bindings grant a permission."""
    current = {object_id(binding): binding for binding in after.bindings}
    for binding in before.bindings:
        role, successor = before.role_of(binding), current.get(object_id(binding))
        if role is None or (successor is binding and role is after.role_of(binding)):
            continue
        subjects = binding.get("subjects") or ()
        # Exchanging a subject or a permission for another one is a usual repair.
        is_rebound = any(subject not in subjects for subject in (successor or {}).get("subjects") or ())
        namespace = binding["metadata"].get("namespace", "")
        for subject in () if is_rebound or is_open(binding) or is_open(role) else subjects:
            user = _user(subject, namespace)
            old, new = ([rule for grant in one.grants(user) for rule in grant.rules] for one in (before, after))
            here = [rule for grant in after.grants(user, namespace) for rule in grant.rules]
            is_moved = bool(_namespaces(after, user) - _namespaces(before, user))
            if missing_permissions(here, role.get("rules") or ()) and not (is_moved or missing_permissions(old, new)):
                name = f"{subject['kind']} {subject['name']}"
                yield Loss(f"{name} {namespace}", f"{name} has lost permissions from {object_title(binding)}")


def _namespaces(policy: Policy, user: UserInfo) -> set[str]:
    return {grant.namespace for grant in policy.grants(user)}


def _user(subject: Object, namespace: str) -> UserInfo:
    if subject["kind"] == "Group":
        return UserInfo("", (subject["name"],))
    prefix = f"system:serviceaccount:{subject.get('namespace') or namespace}:"
    name = prefix + subject["name"] if subject["kind"] == "ServiceAccount" else subject["name"]
    return UserInfo(name, default_groups(name))
