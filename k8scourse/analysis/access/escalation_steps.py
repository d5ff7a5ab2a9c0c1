"""Privilege escalation techniques. Each uses only requests that RBAC allows.

Sources: the documentation's page "RBAC good practices"; pkg/registry/rbac/escalation_check.go;
plugin/pkg/admission/certificates/{approval,subjectrestriction}; pkg/kubelet/server/auth.go
"""

from collections.abc import Callable, Iterator
from typing import NamedTuple

from k8scourse.analysis.access.effective_permissions import WORKLOADS, Actor, EffectivePermissions, is_wildcard_rule
from k8scourse.analysis.access.matches import MatchingRule
from k8scourse.analysis.access.subjects import GROUP, USER, Subject, user_info
from k8scourse.kube.apiserver.authorization.authorizer import MASTERS
from k8scourse.kube.apiserver.authorization.policy import GROUP as RBAC
from k8scourse.kube.apiserver.authorization.policy import Grant
from k8scourse.kube.apiserver.users import AUTHENTICATED_GROUP, UserInfo
from k8scourse.kube.machinery.objects import Object

READ, CHANGE = ("get", "list", "watch"), ("patch", "update")
_CLIENT_SIGNER = "kubernetes.io/kube-apiserver-client"


class EscalationAction(NamedTuple):
    """An action that lets an actor assume another identity or gain permissions."""

    text: str
    becomes: Actor
    matches: tuple[MatchingRule, ...]


def escalation_actions(permissions: EffectivePermissions) -> Iterator[EscalationAction]:
    """Yield all available escalation actions, simplest first."""
    for way in _TECHNIQUES:
        yield from way(permissions)


def _actor_for(account: Subject | None) -> Actor:
    return Actor((account or Subject(USER, "")).user)


def _via_new_pods(permissions: EffectivePermissions) -> Iterator[EscalationAction]:
    """Yield escalations through pod creation: a pod can run as any ServiceAccount in its namespace."""
    index = permissions.surface.index
    for namespace in index.namespaces.within(permissions.namespaces_for(("create", *CHANGE), "pods", *WORKLOADS)):
        found = _pod_creation_method(permissions, namespace)
        if found is None:
            continue
        text, match = found
        for account in index.accounts.within([namespace]):
            yield EscalationAction(f"{text} that runs as {account}, and use its token", _actor_for(account), (match,))


def _pod_creation_method(permissions: EffectivePermissions, namespace: str) -> tuple[str, MatchingRule] | None:
    for resource in ("pods", *WORKLOADS):
        match = permissions.may("create", resource, namespace)
        if match is not None:
            what = "a pod" if resource == "pods" else f"a workload ({resource})"
            return f"create {what} in namespace {namespace}", match
    for workload in permissions.surface.index.workloads.within([namespace]):
        match = permissions.may_one_of(CHANGE, workload.resource, namespace, workload.name)
        if match is not None:
            return f"change the pod template of {workload.resource} {namespace}/{workload.name} to one", match
    return None


_POD_ACCESS_METHODS: tuple[tuple[str, tuple[str, ...], str], ...] = (
    ("pods/exec", ("create",), "run a command in"),
    ("pods/ephemeralcontainers", CHANGE, "add a container to"),
    ("pods", CHANGE, "change the image of"),
)


def _via_running_pods(permissions: EffectivePermissions) -> Iterator[EscalationAction]:
    """Yield escalations that read the token mounted in a running pod."""
    kubelet = permissions.may_one_of(("get", "create"), "nodes/proxy")
    namespaces = permissions.namespaces_for(("create", *CHANGE), *(method[0] for method in _POD_ACCESS_METHODS))
    exposed: set[Subject | None] = set()
    for pod in permissions.surface.index.pods.within(namespaces if kubelet is None else None):
        if pod.account in exposed:  # Another pod leads to the same identity.
            continue
        name = f"pod {pod.namespace}/{pod.name}, which has the token of {pod.account}"
        for resource, verbs, text in _POD_ACCESS_METHODS:
            match = permissions.may_one_of(verbs, resource, pod.namespace, pod.name)
            if match is not None:
                exposed.add(pod.account)
                yield EscalationAction(f"{text} {name}", _actor_for(pod.account), (match,))
                break
        else:
            if kubelet is not None:
                exposed.add(pod.account)
                yield EscalationAction(
                    f"ask the kubelet to run a command in {name}", _actor_for(pod.account), (kubelet,)
                )


def _via_tokens(permissions: EffectivePermissions) -> Iterator[EscalationAction]:
    """Yield escalations that request a token or read one from a Secret."""
    index = permissions.surface.index
    for account in index.accounts.within(permissions.namespaces_for(["create"], "serviceaccounts/token")):
        match = permissions.may("create", "serviceaccounts/token", account.namespace, account.name)
        if match is not None:
            yield EscalationAction(f"request a token for {account}", _actor_for(account), (match,))
    readable = permissions.namespaces_for(READ, "secrets")
    for secret in index.secrets.within(readable):
        match = permissions.may("get", "secrets", secret.namespace, secret.name) or permissions.may_one_of(
            READ[1:], "secrets", secret.namespace
        )
        if match is not None:
            text = f"read the token of {secret.account} in Secret {secret.namespace}/{secret.name}"
            yield EscalationAction(text, _actor_for(secret.account), (match,))
    for namespace in index.namespaces.within(readable):
        create, read = (
            permissions.may("create", "secrets", namespace),
            permissions.may_one_of(READ, "secrets", namespace),
        )
        if create is None or read is None:
            continue
        for account in index.accounts.within([namespace]):
            text = f"create a token Secret for {account}, and read the token that the controller stores in it"
            yield EscalationAction(text, _actor_for(account), (create, read))


def _via_impersonation(permissions: EffectivePermissions) -> Iterator[EscalationAction]:
    """Yield escalations that impersonate a user, group or ServiceAccount."""
    namespaces = permissions.namespaces_for(["impersonate"], "serviceaccounts")
    for account in permissions.surface.index.named_accounts.within(namespaces):
        match = permissions.may("impersonate", "serviceaccounts", account.namespace, account.name)
        if match is not None:
            yield EscalationAction(f"send requests as {account} (--as)", _actor_for(account), (match,))
    if not permissions.may_for_any_object(["impersonate"], "users"):
        return
    subjects = permissions.surface.subjects
    users = {one.name: permissions.may("impersonate", "users", name=one.name) for one in subjects if one.kind == USER}
    users["anybody"] = permissions.may("impersonate", "users", name="anybody")
    names = dict.fromkeys([MASTERS, *(one.name for one in subjects if one.kind == GROUP)])
    groups = {name: match for name in names if (match := permissions.may("impersonate", "groups", name=name))}
    for name, match in users.items():
        if match is None:
            continue
        if name != "anybody":
            yield EscalationAction(f"send requests as user {name} (--as)", Actor(user_info(name)), (match,))
        for group, of_group in groups.items():
            user = UserInfo(name, (group, AUTHENTICATED_GROUP))
            yield EscalationAction(
                f"send requests as user {name} in group {group} (--as, --as-group)", Actor(user), (match, of_group)
            )


def _via_bind(permissions: EffectivePermissions) -> Iterator[EscalationAction]:
    """Yield escalations that use the `bind` verb to bind a role without holding its permissions."""
    namespaces = permissions.namespaces_for(["bind"], f"roles.{RBAC}", f"clusterroles.{RBAC}")
    for namespace in ("", *permissions.surface.index.namespaces.within(namespaces)):
        resource = f"{'rolebindings' if namespace else 'clusterrolebindings'}.{RBAC}"
        write = permissions.may("create", resource, namespace) or _binding_update_proof(
            permissions, resource, namespace
        )
        # The search would go on binding roles that add nothing, until it reaches its limit.
        if write is None or permissions.has_wildcard_in(namespace):
            continue
        for kind, role in _roles_within(permissions, namespace):
            name = role["metadata"]["name"]
            bind = permissions.may("bind", f"{kind.lower()}s.{RBAC}", namespace, name)
            if bind is None or permissions.has_role_in(namespace, role):
                continue
            where = f"in namespace {namespace}" if namespace else "for the whole cluster"
            gained = _actor_with_role(permissions, kind, role, namespace)
            yield EscalationAction(f"bind {kind} {name} to itself {where}", gained, (write, bind))
            if any(map(is_wildcard_rule, role.get("rules") or ())):
                break  # no other role can grant more


def _binding_update_proof(permissions: EffectivePermissions, resource: str, namespace: str) -> MatchingRule | None:
    """Return the rule that lets the actor add a subject to an existing binding, or None."""
    if not permissions.may_for_any_object(CHANGE, resource, namespace):
        return None
    names = [binding["metadata"]["name"] for binding in permissions.surface.index.bindings.within([namespace])]
    return next(filter(None, (permissions.may_one_of(CHANGE, resource, namespace, name) for name in names)), None)


def _roles_within(permissions: EffectivePermissions, namespace: str) -> list[tuple[str, Object]]:
    """Return the roles that a binding in *namespace* can reference, unrestricted roles first."""
    found = [("ClusterRole", role) for role in permissions.surface.policy.cluster_roles.values()]
    found += [("Role", role) for role in permissions.surface.index.roles.within([namespace])]
    return sorted(found, key=lambda one: not any(map(is_wildcard_rule, one[1].get("rules") or ())))


def _actor_with_role(permissions: EffectivePermissions, kind: str, role: Object, namespace: str) -> Actor:
    metadata = {"name": "(new)", **({"namespace": namespace} if namespace else {})}
    binding = {
        "kind": "RoleBinding" if namespace else "ClusterRoleBinding",
        "metadata": metadata,
        "roleRef": {"apiGroup": RBAC, "kind": kind, "name": role["metadata"]["name"]},
    }
    actor, entry = permissions.actor, {"kind": USER, "name": permissions.actor.user.name}
    return actor._replace(gained=(*actor.gained, Grant(binding, entry, role)))


def _via_escalate(permissions: EffectivePermissions) -> Iterator[EscalationAction]:
    """Yield escalations that use the `escalate` verb to add rules to one of the actor's own roles."""
    for grant in permissions.grants:
        if grant.role is None or permissions.has_wildcard_in(grant.namespace):
            continue
        kind, name = grant.binding["roleRef"]["kind"], grant.binding["roleRef"]["name"]
        resource, home = f"{kind.lower()}s.{RBAC}", grant.namespace if kind == "Role" else ""
        write, escalate = (
            permissions.may_one_of(CHANGE, resource, home, name),
            permissions.may("escalate", resource, home, name),
        )
        if write is None or escalate is None:
            continue
        rule = {"apiGroups": ["*"], "resources": ["*"], "verbs": ["*"]}
        changed = {**grant.role, "rules": [*grant.rules, rule]}
        text = f"add a wildcard rule to its own {kind} {name}"
        yield EscalationAction(text, _actor_with_role(permissions, kind, changed, grant.namespace), (write, escalate))


def _via_certificates(permissions: EffectivePermissions) -> Iterator[EscalationAction]:
    """Yield escalations that self-approve a client certificate for any subject except system:masters."""
    requests = "certificatesigningrequests.certificates.k8s.io"
    matches = (
        permissions.may("create", requests),
        permissions.may_one_of(CHANGE, f"{requests}/approval"),
        permissions.may("approve", "signers.certificates.k8s.io", name=_CLIENT_SIGNER)
        or permissions.may("approve", "signers.certificates.k8s.io", name="kubernetes.io/*"),
    )
    given = tuple(match for match in matches if match is not None)
    if len(given) < len(matches):
        return
    for one in permissions.surface.subjects:
        if one != Subject(GROUP, MASTERS):
            yield EscalationAction(f"approve a client certificate for {one}", Actor(one.user), given)


_TECHNIQUES: tuple[Callable[[EffectivePermissions], Iterator[EscalationAction]], ...] = (
    _via_bind,
    _via_escalate,
    _via_new_pods,
    _via_running_pods,
    _via_tokens,
    _via_impersonation,
    _via_certificates,
)
