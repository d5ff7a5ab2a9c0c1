"""Builds the API server's authorizer chain from --authorization-mode.

Sources: pkg/kubeapiserver/authorizer/reload.go newForConfig, authorization/authorizerfactory/builtin.go
"""

from collections.abc import Iterable

from k8scourse.kube.apiserver.authorization.authorizer import (
    AuthorizationDecision,
    Authorizer,
    SuperuserAuthorizer,
    UnionAuthorizer,
)
from k8scourse.kube.apiserver.authorization.node import NodeAuthorizer
from k8scourse.kube.apiserver.request import RequestInfo
from k8scourse.kube.apiserver.storage import Storage
from k8scourse.kube.apiserver.users import UserInfo


class _ConstantAuthorizer:
    """An authorizer that returns the same decision for every request.

    Intended for test clusters. AlwaysAllow is the default of a server started without --authorization-mode.
    """

    def __init__(self, verdict: AuthorizationDecision) -> None:
        self._verdict = verdict

    def authorize(self, user: UserInfo, info: RequestInfo) -> AuthorizationDecision:
        return self._verdict


def build_authorizer(modes: Iterable[str], storage: Storage, rbac: Authorizer) -> Authorizer:
    """Return a chain of the system:masters authorizer followed by those for *modes*, in order."""
    by_mode: dict[str, Authorizer] = {
        "Node": NodeAuthorizer(storage),
        "RBAC": rbac,
        "AlwaysAllow": _ConstantAuthorizer(AuthorizationDecision(True)),
        "AlwaysDeny": _ConstantAuthorizer(AuthorizationDecision(False, "Everything is forbidden.")),
    }
    # system:masters is always checked first, so even AlwaysDeny does not block it.
    return UnionAuthorizer(SuperuserAuthorizer(), *(by_mode[mode] for mode in modes))
