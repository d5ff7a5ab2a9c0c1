"""Users and groups, including the user name formats of service accounts and kubelets.

Sources: staging/src/k8s.io/apiserver/pkg/authentication/serviceaccount/util.go and
endpoints/filters/impersonation/mode.go (isNodeUsername)
"""

from dataclasses import dataclass

from k8scourse.kube.apiserver.request import SUPERUSER, SUPERUSER_GROUPS
from k8scourse.kube.machinery.names import is_dns1123_label, is_dns1123_subdomain

ANONYMOUS = "system:anonymous"
AUTHENTICATED_GROUP = "system:authenticated"
UNAUTHENTICATED_GROUP = "system:unauthenticated"
SERVICE_ACCOUNT_USER = "system:serviceaccount:"
NODE_USER = "system:node:"
SERVICE_ACCOUNTS_GROUP = "system:serviceaccounts"
NODES_GROUP = "system:nodes"


@dataclass(frozen=True, slots=True)
class UserInfo:
    """An authenticated user's name, groups, UID and extra attributes."""

    name: str
    groups: tuple[str, ...] = ()
    uid: str = ""
    extra: tuple[tuple[str, tuple[str, ...]], ...] = ()
    """Extra attributes as (key, values) sorted by key, such as the object that a token is bound to."""

    def extra_value(self, key: str) -> str:
        """Return the single value of an `extra` key, or "" if it has none or several."""
        values = dict(self.extra).get(key, ())
        return values[0] if len(values) == 1 else ""


def service_account_of(user: str) -> tuple[str, str] | None:
    """Return (namespace, name) if *user* is a service account, otherwise None."""
    if not user.startswith(SERVICE_ACCOUNT_USER):
        return None
    parts = user.removeprefix(SERVICE_ACCOUNT_USER).split(":")
    # A malformed name with this prefix, for example from a certificate, is an ordinary user.
    if len(parts) != 2 or is_dns1123_label(parts[0]) or is_dns1123_subdomain(parts[1]):
        return None
    return parts[0], parts[1]


def service_account_groups(namespace: str) -> tuple[str, str]:
    """Return the groups of the service accounts in *namespace*."""
    # One group contains all service accounts, and the other those in the namespace.
    return SERVICE_ACCOUNTS_GROUP, f"{SERVICE_ACCOUNTS_GROUP}:{namespace}"


def node_of(user: str) -> str:
    """Return the node name if *user* is a kubelet, otherwise ""."""
    name = user.removeprefix(NODE_USER)
    # A user with an invalid node name is not a kubelet.
    return "" if name == user or is_dns1123_subdomain(name) else name


def default_groups(user: str) -> tuple[str, ...]:
    """Return the groups implied by a user name, for use when none are specified."""
    # The admin user in kubeadm's kubeconfig.
    if user == SUPERUSER:
        return SUPERUSER_GROUPS
    account = service_account_of(user)
    if account is not None:
        return service_account_groups(account[0])
    return (NODES_GROUP,) if node_of(user) else ()
