"""Says why the last request of a test's command has failed, which the command's output seldom does."""

from contextlib import suppress
from typing import NamedTuple

from k8scourse.analysis.access.denials import denial_reason
from k8scourse.api import Cluster
from k8scourse.kube.apiserver.authorization.rbac import AccessCheck
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.kubelet.runtime import ClientRequest
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.networking.policies.endpoints import POD
from k8scourse.kube.networking.request import WORKSTATION
from k8scourse.simulation.journal import Reason


class LastRequests(NamedTuple):
    """The latest connection that a client has opened, and the latest request that RBAC has decided."""

    connection: ClientRequest | None
    access: AccessCheck | None


def last_requests(cluster: Cluster) -> LastRequests:
    """Return the latest requests in a cluster."""
    kubelet = cluster.view.find_component(Kubelet)
    return LastRequests(kubelet and kubelet.tools.processes.last_request, (None, *cluster.view.access_checks)[-1])


def failure_since(cluster: Cluster, earlier: LastRequests | None = None) -> Reason | None:
    """Return why the latest request was denied or got no proper response, unless it is one of the *earlier* ones."""
    connection, access = last_requests(cluster)
    if access and not access.allowed and not (earlier and access is earlier.access):
        return denial_reason(access.policy, access.user, access.info)
    if connection is None or (earlier and connection is earlier.connection):
        return None
    sender = cluster.view.network.at(connection.source)
    # The URL may be invalid, and its sender may be gone.
    with suppress(ValueError, ApiError):
        if connection.has_failed or connection.reply.code not in (None, 200):
            return cluster.request(str(sender) if sender.kind == POD else WORKSTATION, connection.url).why
    return None
