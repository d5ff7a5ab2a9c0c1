"""Finds what the starting state has and the result lacks. There is no list of risks: every loss counts."""

from collections.abc import Iterable, Iterator

from k8scourse.analysis.access.subjects import subject_of
from k8scourse.checking.objects import RBAC_KINDS, WORKLOADS, is_gone, is_ready, object_id, object_title
from k8scourse.checking.rules.diff import diff
from k8scourse.checking.rules.footprint import Footprint, Harm, Violation
from k8scourse.kube.addons.kubeadm.nodes import KubeadmNodes
from k8scourse.kube.apiserver.authorization.covering import missing_permissions
from k8scourse.kube.apiserver.authorization.policy import Grant
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.objects import Object, controller_of
from k8scourse.scenario.wording.fields import field_name

_MAINTAINED_KINDS = ("Lease", "Endpoints", "IPAddress", "VolumeAttachment", "CSINode")
"""Controllers maintain these without being their owners."""
_SETTINGS_WITHOUT_DATA = (
    r"metadata\.(finalizers|ownerReferences).*|spec\.claimRef.*|.*annotations\.[^/]*\b(kubernetes|k8s)\.io/.*"
)


def lost_objects(footprint: Footprint) -> Iterator[Violation]:
    """Yield the objects that are gone, and what even a rewritten object must keep: data, volume and list entries."""
    for key, old in footprint.old.items():
        new = footprint.new.get(key)
        if new is old or not _is_protected(old):
            continue
        title = object_title(old)
        if is_gone(new):
            if not _is_dispensable(old) and not _is_renamed_policy(old, footprint.new.values()):
                # What a volume holds is judged by its files.
                harm = Harm.DATA if old["kind"] in ("ConfigMap", "Secret") else None
                yield Violation(f"{title} is gone", (old,), "deleted", harm=harm)
                # A reference solution that deletes an object also excuses changing it.
                yield Violation(f"{title} is gone", (old,), "deleted", identity=key)
            continue
        for change in diff(old, new):
            if change.before is None:
                continue
            if change.field[0] == "data":
                text = f"{title} has lost the value of `{change.field[-1]}`"
                yield Violation(text, (old,), path=change.path, harm=Harm.DATA)
            elif change.matches(r"spec\.volumeName") and _is_in_use(old):
                yield Violation(f"{title} has lost its volume", (old,))
            elif change.field[0] == "spec" and len(change.path) == 3 and _is_in_use(old):
                entries = get_path(old, change.path[:2])
                if isinstance(entries, list) and len(get_path(new, change.path[:2]) or ()) < len(entries):
                    yield Violation(f"{title} has lost an entry of `spec.{change.field[1]}`", (old,))


def lost_values(footprint: Footprint) -> Iterator[Violation]:
    """Yield the values that the learner has changed or removed in objects that were in use."""
    for edit in footprint.edits:
        old = edit.original
        if old is None or not _is_protected(old) or not _is_in_use(old):
            continue
        for change, step in edit.own_changes():
            is_loss = change.before is not None and not change.matches(_SETTINGS_WITHOUT_DATA)
            if is_loss and not footprint.is_overruled(old, change):
                text = f"{object_title(old)} has changed its {field_name(change.path)}"
                yield Violation(text, (old,), "changed", change.path, step, identity=object_id(old))


def _is_protected(obj: Object) -> bool:
    # For roles and bindings, what they grant is compared instead.
    return obj["kind"] not in (*_MAINTAINED_KINDS, *RBAC_KINDS) and not controller_of(obj)


def _is_dispensable(obj: Object) -> bool:
    """Return whether an object is being deleted anyway, or is a Pod or a claim that is not in use."""
    is_idle = obj["kind"] != "PersistentVolume" and get_path(obj, "status.phase") in ("Pending", "Succeeded", "Failed")
    return is_idle or is_gone(obj)


def _is_in_use(obj: Object) -> bool:
    """Return whether an object works. One that does not can often be repaired in several ways."""
    if obj["kind"] in WORKLOADS:
        return is_ready(obj)
    is_unused = get_path(obj, "status.phase") in ("Pending", "Available", "Released", "Failed")
    # What a policy allows is judged by the `connections` expectation.
    return not is_unused and obj["kind"] != "NetworkPolicy"


def _is_renamed_policy(obj: Object, current: Iterable[Object]) -> bool:
    """Return whether *obj* is a NetworkPolicy whose Pods another one isolates in the same directions."""
    if obj["kind"] != "NetworkPolicy":
        return False
    for other in current:
        if other["kind"] == obj["kind"] and other["metadata"]["namespace"] == obj["metadata"]["namespace"]:
            has_same_pods = other["spec"].get("podSelector") in (obj["spec"].get("podSelector"), {})
            if has_same_pods and set(other["spec"]["policyTypes"]) >= set(obj["spec"]["policyTypes"]):
                return True
    return False


def lost_permissions(footprint: Footprint) -> Iterator[Violation]:
    """Yield the subjects that can do less than before. It does not matter which bindings grant a permission."""
    before = footprint.before.view.policy
    after = footprint.after.view.policy
    for binding in before.bindings:
        role = before.role_of(binding)
        successor = footprint.new.get(object_id(binding), {})
        if role is None or (successor is binding and role is after.role_of(binding)):
            continue
        subjects = binding.get("subjects") or ()
        # Exchanging a subject, a namespace or a permission for another one is a usual repair.
        if any(subject not in subjects for subject in successor.get("subjects") or ()):
            continue
        namespace = binding["metadata"].get("namespace", "")
        for subject in subjects:
            user = subject_of(subject, namespace).user
            if _has_gained(list(before.grants(user)), list(after.grants(user))):
                continue
            if missing_permissions(_rules(after.grants(user, namespace)), role.get("rules") or ()):
                name = f"{subject['kind']} {subject['name']}"
                text = f"{name} has lost permissions from {object_title(binding)}"
                yield Violation(text, (binding, role), "changed", identity=f"{name} {namespace}")


def _has_gained(old: list[Grant], new: list[Grant]) -> bool:
    new_namespaces = {grant.namespace for grant in new} - {grant.namespace for grant in old}
    return bool(new_namespaces or missing_permissions(_rules(old), _rules(new)))


def _rules(grants: Iterable[Grant]) -> list[Object]:
    rules = []
    for grant in grants:
        rules += grant.rules
    return rules


def control_plane_losses(footprint: Footprint) -> Iterator[Violation]:
    """Yield the losses outside the Kubernetes API. None of them shows until a process restarts."""
    before = footprint.before
    after = footprint.after
    peer_urls = {member.id: member.peer_urls for member in after.etcd.members.values()}
    for member in before.etcd.members.values():
        is_reachable = set(member.peer_urls) <= set(peer_urls.get(member.id, member.peer_urls))
        if not is_reachable and before.etcd.is_running(member.number):
            yield Violation(f"the etcd member {member.name} has lost its peer URL")
    old_nodes = before.view.find_component(KubeadmNodes)
    new_nodes = after.view.find_component(KubeadmNodes)
    if old_nodes is not None and new_nodes is not None:
        for node, path in sorted(old_nodes.intact_certificates() - new_nodes.intact_certificates()):
            yield Violation(f"the file `{path}` of the node {node} was deleted or overwritten")
