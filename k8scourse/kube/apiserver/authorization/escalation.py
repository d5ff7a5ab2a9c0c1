"""RBAC privilege escalation prevention: users can grant only the permissions that they already hold.

Sources: pkg/registry/rbac/{role,clusterrole,rolebinding,clusterrolebinding}/policybased/storage.go,
pkg/registry/rbac/{escalation_check,helpers}.go, pkg/registry/rbac/validation/rule.go ConfirmNoEscalation
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace

from k8scourse.kube.apiserver.authorization.authorizer import MASTERS
from k8scourse.kube.apiserver.authorization.covering import format_permissions, missing_permissions
from k8scourse.kube.apiserver.authorization.policy import GROUP
from k8scourse.kube.apiserver.authorization.rules import ALL, Rule
from k8scourse.kube.apiserver.request_context import RequestContext
from k8scourse.kube.machinery import status
from k8scourse.kube.machinery.field import aggregate_texts
from k8scourse.kube.machinery.go_format import go_quote, go_quote_list
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import ApiError

AGGREGATION_MESSAGE = "must have cluster-admin privileges to use the aggregationRule"
# The rules of cluster-admin. Nothing less covers an aggregated role, which can acquire any rule.
FULL_AUTHORITY: tuple[Rule, ...] = (
    {"verbs": [ALL], "apiGroups": [ALL], "resources": [ALL]},
    {"verbs": [ALL], "nonResourceURLs": [ALL]},
)


def check_role(call: RequestContext, role: Object, old: Object | None = None) -> None:
    """Raise ApiError 403 unless the user may `escalate` the role or holds all of its permissions.

    An aggregated role can acquire any rule, so writing one requires full permissions.
    """
    # The `escalate` verb allows managing roles without holding their permissions.
    if _is_exempt(call, role, old) or _is_authorized(call, "escalate", call.info.resource, call.info.name):
        return
    _confirm_no_escalation(call, role, role.get("rules") or ())
    # Check the old role too: removing an aggregationRule leaves the aggregated rules in place.
    if _has_aggregation_rule(role) or _has_aggregation_rule(old or {}):
        try:
            _confirm_no_escalation(call, role, FULL_AUTHORITY)
        except ApiError:
            # Suppress the cause, whose long list of missing permissions is irrelevant here.
            raise _forbidden_error(call, role, AGGREGATION_MESSAGE) from None


def check_binding(call: RequestContext, binding: Object, old: Object | None = None) -> None:
    """Raise ApiError 403 unless the user may `bind` the role or holds all of its permissions; 404 if it is missing."""
    if _is_exempt(call, binding, old):
        return
    reference = binding["roleRef"]
    kind, name = reference.get("kind") or "", reference.get("name") or ""
    # The real API server returns 500 because this check runs before validation.
    if kind not in ("Role", "ClusterRole"):
        raise status.failure(500, "", f"unsupported role reference kind: {go_quote(kind)}")
    if _is_authorized(call, "bind", f"{kind.lower()}s", name, reference.get("apiGroup") or ""):
        return
    # Without the `bind` verb, compare the permissions themselves.
    role = call.server.rbac.policy.role_of(binding)
    if role is None:
        raise _missing_role(call, name)
    _confirm_no_escalation(call, binding, role.get("rules") or ())


CHECKS: Mapping[str, Callable[..., None]] = {
    f"roles.{GROUP}": check_role,
    f"clusterroles.{GROUP}": check_role,
    f"rolebindings.{GROUP}": check_binding,
    f"clusterrolebindings.{GROUP}": check_binding,
}
"""The checks run on create (old is None) and update, after admission and before validation."""


def _is_exempt(call: RequestContext, obj: Object, old: Object | None) -> bool:
    """Return whether the user is a superuser or the update changes only garbage collection fields."""
    # The garbage collector must be able to update owners and finalizers without holding the role's permissions.
    return MASTERS in call.user.groups or (old is not None and _without_gc_fields(obj) == _without_gc_fields(old))


def _without_gc_fields(obj: Object) -> Object:
    others = {name: value for name, value in obj["metadata"].items() if name not in ("ownerReferences", "finalizers")}
    return {**obj, "metadata": others}


def _is_authorized(call: RequestContext, verb: str, resource: str, name: str, group: str = GROUP) -> bool:
    # The authorized object can differ from the one being written, such as the role that a binding references.
    info = replace(call.info, verb=verb, group=group, version="*", resource=resource, subresource="", name=name)
    return call.server.authorizer.authorize(call.user, info).allowed


def _has_aggregation_rule(role: Object) -> bool:
    return bool((role.get("aggregationRule") or {}).get("clusterRoleSelectors"))


def _confirm_no_escalation(call: RequestContext, obj: Object, rules: Sequence[Rule]) -> None:
    """Raise ApiError 403 if the user lacks any permission in *rules* in the request's namespace."""
    user = call.user
    # RoleBindings in the request's namespace also count, which lets namespace admins delegate their permissions.
    grants = list(call.server.rbac.policy.grants(user, call.info.namespace))
    missing = missing_permissions([rule for grant in grants for rule in grant.rules], rules)
    if not missing:
        return
    text = (
        f"user {go_quote(user.name)} (groups={go_quote_list(user.groups)}) is attempting to grant RBAC permissions "
        f"not currently held:\n{format_permissions(missing)}"
    )
    # Bindings to missing roles grant nothing and are reported as resolution errors.
    errors = [_missing_role(call, grant.binding["roleRef"]["name"]).message for grant in grants if grant.role is None]
    raise _forbidden_error(call, obj, f"{text}; resolution errors: [{aggregate_texts(errors)}]" if errors else text)


def _missing_role(call: RequestContext, name: str) -> ApiError:
    """Return the 404 for a missing role. As upstream, it names the request's resource rather than the role's."""
    return status.not_found(call.resource.group_resource, name)


def _forbidden_error(call: RequestContext, obj: Object, text: str) -> ApiError:
    metadata = obj["metadata"]
    name = "" if metadata.get("generateName") else metadata.get("name", "")  # the name is generated later
    return status.forbidden(call.resource.group_resource, name, text)
