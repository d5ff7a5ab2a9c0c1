"""Parses and formats RBAC subjects: users, groups, and service accounts."""

from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from k8scourse.kube.apiserver.authorization.authorizer import MASTERS
from k8scourse.kube.apiserver.authorization.policy import Policy
from k8scourse.kube.apiserver.users import (
    ANONYMOUS,
    AUTHENTICATED_GROUP,
    SERVICE_ACCOUNT_USER,
    SERVICE_ACCOUNTS_GROUP,
    UNAUTHENTICATED_GROUP,
    UserInfo,
    service_account_groups,
    service_account_of,
)

USER, GROUP, SERVICE_ACCOUNT = "User", "Group", "ServiceAccount"
_KIND_LABELS = {USER: "user", GROUP: "group", SERVICE_ACCOUNT: "service account"}

_GROUP_DESCRIPTIONS = {
    MASTERS: "has full access and bypasses RBAC",
    AUTHENTICATED_GROUP: "all authenticated users, including service accounts",
    UNAUTHENTICATED_GROUP: "all unauthenticated users",
    SERVICE_ACCOUNTS_GROUP: "all service accounts in the cluster",
}


class Subject(NamedTuple):
    """A user, a group, or a service account."""

    kind: str
    """User, Group or ServiceAccount."""
    name: str
    namespace: str = ""
    """Set only for a service account."""

    @property
    def user(self) -> UserInfo:
        """The subject's authenticated identity. For a group, a member with no individual permissions."""
        if self.kind == GROUP:
            if self.name == UNAUTHENTICATED_GROUP:
                return UserInfo("", (self.name,))
            return UserInfo("", tuple(dict.fromkeys((self.name, AUTHENTICATED_GROUP))))
        if self.kind == SERVICE_ACCOUNT:
            return user_info(f"{SERVICE_ACCOUNT_USER}{self.namespace}:{self.name}")
        return user_info(self.name)

    @property
    def description(self) -> str:
        """A description of the members of a built-in group. Empty for other subjects."""
        if self.kind != GROUP:
            return ""
        prefix = f"{SERVICE_ACCOUNTS_GROUP}:"
        if self.name.startswith(prefix):
            return f"all service accounts in namespace {self.name.removeprefix(prefix)}"
        return _GROUP_DESCRIPTIONS.get(self.name, "")

    def __str__(self) -> str:
        name = f"{self.namespace}/{self.name}" if self.namespace else self.name
        return f"{_KIND_LABELS[self.kind]} {name}"


def user_info(name: str, groups: tuple[str, ...] = ()) -> UserInfo:
    """Return a user with its implicit groups: the service account groups and system:authenticated."""
    account = service_account_of(name)
    if account is not None and not groups:
        groups = service_account_groups(account[0])
    own = UNAUTHENTICATED_GROUP if name == ANONYMOUS else AUTHENTICATED_GROUP
    return UserInfo(name, tuple(dict.fromkeys((*groups, own))))


def parse_subject(words: str | Subject) -> Subject:
    """Parse a user name or a string such as "group devs" or "service account prod/ci".

    Raises ValueError if a service account has no namespace.
    """
    if isinstance(words, Subject):
        return words
    account = service_account_of(words)
    if account is not None:
        return Subject(SERVICE_ACCOUNT, account[1], account[0])
    for kind, word in _KIND_LABELS.items():
        if words.startswith(f"{word} "):
            namespace, slash, name = words.removeprefix(f"{word} ").partition("/")
            if kind != SERVICE_ACCOUNT:
                return Subject(kind, words.removeprefix(f"{word} "))
            if not slash:
                raise ValueError(f"{words!r} has no namespace; write 'service account NAMESPACE/NAME'")
            return Subject(kind, name, namespace)
    return Subject(USER, words)


def subject_of(entry: Mapping[str, Any], namespace: str) -> Subject:
    """Convert an entry in a binding's `subjects` to a Subject. *namespace* is the binding's namespace."""
    kind, name = entry["kind"], entry["name"]
    if kind == SERVICE_ACCOUNT:
        return Subject(kind, name, entry.get("namespace") or namespace)
    account = service_account_of(name) if kind == USER else None
    return Subject(kind, name) if account is None else Subject(SERVICE_ACCOUNT, account[1], account[0])


def is_default(obj: Mapping[str, Any]) -> bool:
    """Return whether a role or binding is part of the bootstrap policy."""
    return (obj["metadata"].get("labels") or {}).get("kubernetes.io/bootstrapping") == "rbac-defaults"


def subjects_of(policy: Policy) -> Iterator[Subject]:
    """Yield the distinct subjects of all non-default bindings, in binding order."""
    seen: set[Subject] = set()
    for binding in policy.bindings:
        if is_default(binding):
            continue
        for entry in binding.get("subjects") or ():
            found = subject_of(entry, binding["metadata"].get("namespace", ""))
            if found not in seen:
                seen.add(found)
                yield found
