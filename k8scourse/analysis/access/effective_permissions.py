"""An identity's effective permissions, and the objects that it could use for privilege escalation."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property, lru_cache
from itertools import chain
from operator import attrgetter
from typing import TYPE_CHECKING, Any, NamedTuple

from k8scourse.analysis.access.matches import MatchingRule, RuleFinder
from k8scourse.analysis.access.subjects import SERVICE_ACCOUNT, Subject, parse_subject, subjects_of
from k8scourse.cluster.origins import Origins
from k8scourse.kube.apiserver.authorization.authorizer import MASTERS
from k8scourse.kube.apiserver.authorization.policy import Grant, Policy
from k8scourse.kube.apiserver.authorization.rules import ALL, covers_kind
from k8scourse.kube.apiserver.request import RequestInfo
from k8scourse.kube.apiserver.users import UserInfo
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.well_known import SERVICE_ACCOUNT_NAME_ANNOTATION, TOKEN_SECRET_TYPE

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

WORKLOADS = (
    *("deployments.apps", "statefulsets.apps", "daemonsets.apps", "replicasets.apps"),
    *("jobs.batch", "cronjobs.batch", "replicationcontrollers"),
)
"""Resources whose controllers create pods."""
_TOKEN_SECRET, _ACCOUNT_OF_SECRET = TOKEN_SECRET_TYPE, SERVICE_ACCOUNT_NAME_ANNOTATION


class EscalationTarget(NamedTuple):
    """An object that can be used for escalation, and the ServiceAccount that it exposes."""

    resource: str
    namespace: str
    name: str
    account: Subject | None = None


class ByNamespace[Item]:
    """Items that can be listed for a few namespaces, without looking at the others."""

    def __init__(self, items: Iterable[Item], namespace_of: Callable[[Item], str] = attrgetter("namespace")) -> None:
        self._items = tuple(items)
        self._positions: dict[str, list[int]] = {}
        for position, item in enumerate(self._items):
            self._positions.setdefault(namespace_of(item), []).append(position)

    def within(self, namespaces: Iterable[str] | None) -> Sequence[Item]:
        """Return the items of *namespaces*, or all for None, in their original order."""
        if namespaces is None:
            return self._items
        positions = [position for namespace in namespaces for position in self._positions.get(namespace, ())]
        return [self._items[position] for position in sorted(positions)]


@dataclass(frozen=True)
class AttackSurface:
    """The RBAC policy and the cluster objects that are relevant to privilege escalation."""

    policy: Policy
    origins: Origins | None
    namespaces: tuple[str, ...]
    accounts: tuple[Subject, ...]
    pods: tuple[EscalationTarget, ...]
    """Running pods with a mounted token."""
    secrets: tuple[EscalationTarget, ...]
    """ServiceAccount token Secrets."""
    workloads: tuple[EscalationTarget, ...]
    subjects: tuple[Subject, ...]
    """All subjects of bindings, except system components."""

    @cached_property
    def index(self) -> SurfaceIndex:
        """The same objects by namespace."""
        return SurfaceIndex(self)


class SurfaceIndex:
    """An attack surface by namespace. Most identities have permissions in only a few."""

    def __init__(self, surface: AttackSurface) -> None:
        self.namespaces = ByNamespace(surface.namespaces, str)
        self.accounts = ByNamespace(surface.accounts)
        self.pods = ByNamespace(surface.pods)
        self.secrets = ByNamespace(surface.secrets)
        self.workloads = ByNamespace(surface.workloads)
        self.roles = ByNamespace(surface.policy.roles.values(), _namespace_of)
        self.bindings = ByNamespace(surface.policy.bindings, _namespace_of)
        named = dict.fromkeys(subject for subject in (*surface.subjects, *surface.accounts) if subject.namespace)
        self.named_accounts = ByNamespace(named)
        """Also those that a binding names although they do not exist."""
        self._covering: dict[tuple[int, str, str], tuple[Object | None, bool]] = {}

    def covers(self, grant: Grant, verb: str, resource: str) -> bool:
        """Return whether a grant allows *verb* for some object. Many identities share a role, so this is cached."""
        key = id(grant.role), verb, resource
        if key not in self._covering:  # The entry refers to the role, so that its id is not reused.
            info = _request_info(verb, resource)
            self._covering[key] = grant.role, any(covers_kind(rule, info) for rule in grant.rules)
        return self._covering[key][1]


def _namespace_of(obj: Object) -> str:
    return obj["metadata"].get("namespace", "")


def attack_surface(cluster: BaseCluster) -> AttackSurface:
    """Collect the objects in *cluster* that are relevant to privilege escalation."""
    pods = [one for one in _objects(cluster, "pods") if _has_token(one)]
    secrets = [one for one in _objects(cluster, "secrets") if one.get("type") == _TOKEN_SECRET]
    return AttackSurface(
        policy=cluster.view.policy,
        origins=cluster.view.origins,
        namespaces=tuple(one["metadata"]["name"] for one in _objects(cluster, "namespaces")),
        accounts=service_accounts(cluster),
        pods=tuple(_target("pods", one, one["spec"]["serviceAccountName"]) for one in pods),
        secrets=tuple(_target("secrets", one, one["metadata"]["annotations"][_ACCOUNT_OF_SECRET]) for one in secrets),
        workloads=tuple(_target(kind, one) for kind in WORKLOADS for one in _objects(cluster, kind)),
        subjects=tuple(subjects_of(cluster.view.policy)),
    )


def _objects(cluster: BaseCluster, kind: str) -> list[Object]:
    """Return the objects of all namespaces, in the order in which the API server lists them."""
    objects = cluster.view.informers.list(kind)
    return sorted(objects, key=lambda obj: f"{_namespace_of(obj)}/{obj['metadata']['name']}")


def service_accounts(cluster: BaseCluster) -> tuple[Subject, ...]:
    """Return all ServiceAccounts in the cluster as subjects."""
    return tuple(_account(one, one["metadata"]["name"]) for one in _objects(cluster, "serviceaccounts"))


def _account(obj: Any, name: str) -> Subject:
    return Subject(SERVICE_ACCOUNT, name, obj["metadata"]["namespace"])


def _target(resource: str, obj: Any, account: str = "") -> EscalationTarget:
    metadata = obj["metadata"]
    return EscalationTarget(
        resource, metadata["namespace"], metadata["name"], _account(obj, account) if account else None
    )


def _has_token(pod: Any) -> bool:
    sources = [source for volume in pod["spec"].get("volumes") or () for source in
               (volume.get("projected") or {}).get("sources") or ()]  # fmt: skip
    running = (pod.get("status") or {}).get("phase") == "Running"
    return running and any("serviceAccountToken" in source for source in sources)


class Actor(NamedTuple):
    """An identity and the grants that it has gained through escalation."""

    user: UserInfo
    gained: tuple[Grant, ...] = ()

    @property
    def key(self) -> tuple[Any, ...]:
        """A hashable key that identifies the user and the gained roles."""
        return self.user, tuple((grant.namespace, grant.binding["roleRef"]["name"]) for grant in self.gained)

    @property
    def text(self) -> str:
        """The display name."""
        if not self.user.name:
            return f"group {self.user.groups[0]}"
        return str(parse_subject(self.user.name))


class EffectivePermissions:
    """An actor's permissions, with the rules that grant them.

    A search makes thousands of checks and most are denied, so the relevant grants are cached per verb, resource and
    scope.
    """

    def __init__(self, surface: AttackSurface, actor: Actor) -> None:
        self.surface, self.actor = surface, actor
        self._grants: dict[str, list[Grant]] = {}
        for grant in (*surface.policy.grants(actor.user), *actor.gained):
            self._grants.setdefault(grant.namespace, []).append(grant)
        self._about: dict[tuple[str, str, str], list[Grant]] = {}

    @property
    def grants(self) -> Iterator[Grant]:
        """The actor's grants in all scopes."""
        return chain.from_iterable(self._grants.values())

    @property
    def are_unlimited(self) -> bool:
        """Whether the actor's permissions are equivalent to cluster-admin."""
        return MASTERS in self.actor.user.groups or self.has_wildcard_in("")

    def has_wildcard_in(self, namespace: str) -> bool:
        """Return whether a grant in *namespace*, or in the cluster for "", allows everything there."""
        return any(is_wildcard_rule(rule) for grant in self._grants.get(namespace, ()) for rule in grant.rules)

    def has_role_in(self, namespace: str, role: Object) -> bool:
        """Return whether a grant in *namespace*, or in the cluster for "", is of *role*."""
        return any(grant.role is role for grant in self._grants.get(namespace, ()))

    def may(self, verb: str, resource: str, namespace: str = "", name: str = "") -> MatchingRule | None:
        """Return the rule that allows a request, or None. *resource* has the form pods/exec or
        deployments.apps.
        """
        scopes = ("", namespace) if namespace else ("",)
        grants = [grant for scope in scopes for grant in self._relevant_grants(verb, resource, scope)]
        if not grants:
            return None
        finder = RuleFinder(self.surface.policy, _request_info(verb, resource, namespace, name), self.surface.origins)
        return next(filter(None, map(finder.find, grants)), None)

    def may_for_any_object(self, verbs: Iterable[str], resource: str, namespace: str = "") -> bool:
        """Return whether any of *verbs* is allowed for some object. This is cheaper than checking each name."""
        return any(self._relevant_grants(verb, resource, scope) for verb in verbs for scope in {"", namespace})

    def namespaces_for(self, verbs: Sequence[str], *resources: str) -> set[str] | None:
        """Return the namespaces in which one of *verbs* is allowed for some of *resources*, or None for all."""
        scopes = set()
        for scope in self._grants:
            if any(self._relevant_grants(verb, resource, scope) for verb in verbs for resource in resources):
                scopes.add(scope)
        return None if "" in scopes else scopes

    def _relevant_grants(self, verb: str, resource: str, scope: str) -> list[Grant]:
        """Return the grants in *scope* that allow *verb* for at least one object."""
        granted = self._grants.get(scope)
        if granted is None:
            return []
        key = (verb, resource, scope)
        if key not in self._about:
            self._about[key] = [one for one in granted if self.surface.index.covers(one, verb, resource)]
        return self._about[key]

    def may_one_of(
        self, verbs: Iterable[str], resource: str, namespace: str = "", name: str = ""
    ) -> MatchingRule | None:
        """Return the matching rule for the first of *verbs* that is allowed, or None."""
        return next(filter(None, (self.may(verb, resource, namespace, name) for verb in verbs)), None)


@lru_cache(maxsize=4096)
def _request_info(verb: str, resource: str, namespace: str = "", name: str = "") -> RequestInfo:
    plain, _, subresource = resource.partition("/")
    plural, _, group = plain.partition(".")
    return RequestInfo(
        verb, "", True, group=group, namespace=namespace, resource=plural, subresource=subresource, name=name
    )


def is_wildcard_rule(rule: Any) -> bool:
    """Whether a rule allows every verb on every resource."""
    words = (rule.get("verbs") or (), rule.get("apiGroups") or (), rule.get("resources") or ())
    return all(ALL in found for found in words) and not rule.get("resourceNames")
