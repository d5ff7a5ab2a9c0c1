"""Compares what is outside the Kubernetes API: etcd's keys and members, and the control plane nodes."""

from __future__ import annotations

from collections.abc import Iterator

from k8scourse.api import Cluster
from k8scourse.kube.addons.kubeadm.nodes import KubeadmNodes


def control_plane_losses(before: Cluster, after: Cluster) -> Iterator[tuple[str, str]]:
    """Yield an identifier and a sentence for each loss. None of them shows until a lease ends or a process restarts."""
    for key, record in after.view.store.range(""):
        if record.lease and (old := before.view.store.get(key)) is not None and not old.lease:
            yield f"lease {key}", f"the etcd key {key} is deleted when its lease expires"
    peer_urls = {member.id: member.peer_urls for member in after.etcd.members.values()}
    for member in before.etcd.members.values():
        is_reachable = set(member.peer_urls) <= set(peer_urls.get(member.id, member.peer_urls))
        if not is_reachable and before.etcd.is_running(member.number):
            yield f"member {member.id}", f"the etcd member {member.name} has lost its peer URL"
    old_nodes, new_nodes = before.view.find_component(KubeadmNodes), after.view.find_component(KubeadmNodes)
    if old_nodes is not None and new_nodes is not None:
        for node, path in sorted(old_nodes.intact_certificates() - new_nodes.intact_certificates()):
            yield f"{node} {path}", f"the file `{path}` of the node {node} was deleted or overwritten"


def unsimulated_static_pods(cluster: Cluster) -> list[str]:
    """Return the errors of the static Pods that stop only because their configuration is not simulated."""
    nodes = cluster.view.find_component(KubeadmNodes)
    return [] if nodes is None else nodes.unsimulated_errors()
