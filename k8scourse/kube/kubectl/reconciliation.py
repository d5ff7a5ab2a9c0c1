"""Compute the changes that `auth reconcile` makes to a role or binding.

Kubernetes: staging/src/k8s.io/component-helpers/auth/rbac/reconciliation/{reconcile_role,reconcile_rolebindings}.go.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from k8scourse.kube.component_helpers.policy_rules import uncovered_rules
from k8scourse.kube.machinery.objects import Object

NONE, CREATE, UPDATE, RECREATE = "none", "create", "update", "recreate"
_AUTO_UPDATE = "rbac.authorization.kubernetes.io/autoupdate"


@dataclass(frozen=True, slots=True)
class ReconcileResult:
    """The reconciled object, the required operation and the differences found."""

    obj: Object
    operation: str
    protected: bool = False
    """Whether the existing object has opted out of automatic updates."""
    missing_rules: Sequence[Object] = ()
    extra_rules: Sequence[Object] = ()
    missing_subjects: Sequence[Object] = ()
    extra_subjects: Sequence[Object] = ()


def reconcile(existing: Object | None, desired: Object, *, remove_extra: bool) -> ReconcileResult:
    """Reconcile *existing* (None if absent) with the desired object. *remove_extra* drops extra rules or subjects."""
    if desired["kind"].endswith("Binding"):
        if existing is None:
            return ReconcileResult(desired, CREATE, missing_subjects=desired.get("subjects") or ())
        return _reconcile_binding(existing, desired, remove_extra)
    if existing is None:
        return ReconcileResult(desired, CREATE, missing_rules=desired.get("rules") or ())
    return _reconcile_role(existing, desired, remove_extra)


def _reconcile_role(existing: Object, desired: Object, remove_extra: bool) -> ReconcileResult:
    obj = _with_metadata(existing, desired)
    old, new = existing.get("rules") or [], desired.get("rules") or []
    # A controller manages the rules of aggregated roles, so they never count as extra.
    aggregated = "aggregationRule" in existing and "aggregationRule" in desired
    extra, missing = [] if aggregated else uncovered_rules(new, old), uncovered_rules(old, new)
    if not remove_extra and missing:
        obj["rules"] = [*old, *missing]
    elif remove_extra and (missing or extra):
        obj["rules"] = new
    obj = _reconcile_aggregation(obj, existing.get("aggregationRule"), desired.get("aggregationRule"), remove_extra)
    operation = NONE if obj == existing else UPDATE
    return ReconcileResult(obj, operation, _is_protected(existing), missing_rules=missing, extra_rules=extra)


def _reconcile_aggregation(obj: Object, old: Object | None, new: Object | None, remove_extra: bool) -> Object:
    """Return *obj* with its aggregation rule reconciled."""
    # Remove the aggregation rule so that the controller does not overwrite the explicit rules.
    if new is None:
        return {name: value for name, value in obj.items() if name != "aggregationRule"}
    present, requested = (old or {}).get("clusterRoleSelectors") or [], new.get("clusterRoleSelectors") or []
    missing = [selector for selector in requested if selector not in present]
    if remove_extra and (missing or any(selector not in requested for selector in present)):
        return {**obj, "aggregationRule": new}
    return {**obj, "aggregationRule": {"clusterRoleSelectors": [*present, *missing]}} if missing else obj


def _reconcile_binding(existing: Object, desired: Object, remove_extra: bool) -> ReconcileResult:
    # roleRef is immutable.
    if existing["roleRef"] != desired.get("roleRef"):
        return ReconcileResult(desired, RECREATE, _is_protected(existing))
    obj = _with_metadata(existing, desired)
    old, new = existing.get("subjects") or [], desired.get("subjects") or []
    missing, extra = _without(new, old), _without(old, new)
    if not remove_extra and missing:
        obj["subjects"] = [*old, *missing]
    elif remove_extra and (missing or extra):
        obj["subjects"] = new
    operation = NONE if obj == existing else UPDATE
    return ReconcileResult(obj, operation, _is_protected(existing), missing_subjects=missing, extra_subjects=extra)


def _without(subjects: Sequence[Object], others: Sequence[Object]) -> list[Object]:
    """The subjects that are not among *others*, each once."""
    found: list[Object] = []
    for subject in subjects:
        if subject not in others and subject not in found:
            found.append(subject)
    return found


def _is_protected(existing: Object) -> bool:
    # Administrators set this annotation to keep their changes to a default role.
    return (existing["metadata"].get("annotations") or {}).get(_AUTO_UPDATE) == "false"


def _with_metadata(existing: Object, desired: Object) -> Object:
    """Return a copy of *existing* with the desired labels and annotations added. Existing values win."""
    metadata = dict(existing["metadata"])
    for name in ("annotations", "labels"):
        added: Mapping[str, str] = desired["metadata"].get(name) or {}
        if added:
            metadata[name] = {**added, **(metadata.get(name) or {})}
    return {**existing, "metadata": metadata}
