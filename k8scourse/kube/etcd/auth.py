"""etcd users, roles and key range permissions (etcd-io/etcd: server/auth/store.go).

Kubernetes does not use these: the API server's client certificate grants full access. Only scenarios set them up;
etcdctl has no commands for them.
"""

from collections.abc import Iterator

from k8scourse.kube.etcd import errors
from k8scourse.kube.etcd.errors import EtcdError
from k8scourse.kube.etcd.requests import Delete, KeyRange, Operation, Put, Range, Txn

ROOT = "root"
"""The name of the superuser and its role."""
READ, WRITE, READ_WRITE = "read", "write", "readwrite"


class Auth:
    """The etcd auth store. All requests are allowed until it is enabled."""

    __slots__ = ("_passwords", "_permissions", "_roles", "enabled")

    def __init__(self) -> None:
        self.enabled = False
        self._passwords: dict[str, str | None] = {}
        self._roles: dict[str, set[str]] = {}
        self._permissions: dict[str, dict[KeyRange, str]] = {}

    def fork(self) -> Auth:
        clone = Auth()
        clone.enabled = self.enabled
        clone._passwords = self._passwords.copy()
        clone._roles = {user: roles.copy() for user, roles in self._roles.items()}
        clone._permissions = {role: held.copy() for role, held in self._permissions.items()}
        return clone

    def has_user(self, name: str) -> bool:
        return name in self._passwords

    def has_role(self, name: str) -> bool:
        return name in self._permissions

    # Management

    def enable(self) -> None:
        """Enable authentication. Raises EtcdError unless the root user exists and has the root role."""
        if self.enabled:
            return
        if not self.has_user(ROOT):
            raise EtcdError(*errors.NO_ROOT_USER)
        if ROOT not in self._roles[ROOT]:
            raise EtcdError(*errors.NO_ROOT_ROLE)
        self.enabled = True

    def add_user(self, name: str, password: str | None) -> None:
        """Create a user with no roles. If *password* is None, only client certificate authentication works.

        Raises EtcdError if the name is empty or taken.
        """
        if not name:
            raise EtcdError(*errors.USER_EMPTY)
        if self.has_user(name):
            raise EtcdError(*errors.USER_EXISTS)
        self._passwords[name] = password
        self._roles[name] = set()

    def roles_of(self, user: str) -> set[str]:
        """Return the roles of *user*. Raises EtcdError if the user does not exist."""
        if user not in self._roles:
            raise EtcdError(*errors.USER_NOT_FOUND)
        return self._roles[user]

    def roles_held_by(self, user: str) -> set[str]:
        """Return the roles of *user*, or an empty set if the user does not exist."""
        return self._roles.get(user, set())

    def add_role(self, name: str) -> None:
        if not name:
            raise EtcdError(*errors.ROLE_EMPTY)
        if self.has_role(name):
            raise EtcdError(*errors.ROLE_EXISTS)
        self._permissions[name] = {}

    def _role_permissions(self, role: str) -> dict[KeyRange, str]:
        if role not in self._permissions:
            raise EtcdError(*errors.ROLE_NOT_FOUND)
        return self._permissions[role]

    def grant_role(self, user: str, role: str) -> None:
        roles = self.roles_of(user)
        if role != ROOT:
            self._role_permissions(role)
        roles.add(role)

    def grant_permission(self, role: str, kind: str, keys: KeyRange) -> None:
        """Grant *role* read, write or readwrite access to *keys*. Raises EtcdError for an invalid range."""
        stop = keys.stop
        if not keys.key or (stop is not None and stop <= keys.key):
            raise EtcdError(*errors.AUTH_MANAGEMENT)
        self._role_permissions(role)[keys] = kind

    # Decisions

    def login(self, user: str, password: str) -> None:
        """Check a password; raises EtcdError."""
        if not self.enabled:
            raise EtcdError(*errors.AUTH_NOT_ENABLED)
        if self._passwords.get(user) is None or self._passwords[user] != password:
            raise EtcdError(*errors.AUTH_FAILED)

    def check_admin(self, user: str) -> None:
        """Raise EtcdError unless *user* has administrative access."""
        if not self.enabled:
            return
        if not user:
            raise EtcdError(*errors.USER_EMPTY)
        if ROOT not in self.roles_of(user):
            raise EtcdError(*errors.PERMISSION_DENIED)

    def check(self, user: str, request: Operation) -> None:
        """Raise EtcdError unless *user* is permitted every operation that *request* could perform."""
        if self.enabled:
            for kind, keys in _required_permissions(request):
                self.check_keys(user, kind, keys)

    def check_keys(self, user: str, kind: str, keys: KeyRange) -> None:
        """Raise EtcdError unless *user* has *kind* (read or write) access to all of *keys*."""
        if not self.enabled:
            return
        if not user:
            raise EtcdError(*errors.USER_EMPTY)
        roles = self.roles_held_by(user)
        if ROOT in roles:
            return
        held = [
            granted
            for role in sorted(roles)
            for granted, may in self._permissions.get(role, {}).items()
            if may in (kind, READ_WRITE)
        ]
        if not _ranges_cover(held, keys):
            raise EtcdError(*errors.PERMISSION_DENIED)


def _required_permissions(request: Operation) -> Iterator[tuple[str, KeyRange]]:
    """Yield the permissions that *request* requires, in the order in which etcd checks them.

    Within a transaction, etcd checks neither the `prev_kv` of a put nor nested transactions.
    """
    if isinstance(request, Range):
        yield READ, request.keys
    elif isinstance(request, Put):
        yield WRITE, KeyRange(request.key)
        if request.prev_kv:
            yield READ, KeyRange(request.key)
    elif isinstance(request, Delete):
        yield WRITE, request.keys
        if request.prev_kv:
            yield READ, request.keys
    elif isinstance(request, Txn):
        for compare in request.compares:
            yield READ, compare.keys
        for inner in (*request.then, *request.otherwise):
            if isinstance(inner, Put):
                yield WRITE, KeyRange(inner.key)
            elif not isinstance(inner, Txn):
                yield from _required_permissions(inner)


def _ranges_cover(held: list[KeyRange], requested: KeyRange) -> bool:
    """Return whether the granted ranges together cover the requested range."""
    reached, stop = requested.key, requested.stop
    for granted in sorted(held, key=lambda keys: keys.key):
        if granted.key <= reached:
            end = granted.stop
            if end is None or (stop is not None and end >= stop):
                return True
            reached = max(reached, end)
    return False
