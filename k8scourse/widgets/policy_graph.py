"""A live picture of the connections that NetworkPolicies allow."""

from k8scourse.views.live.connections import ConnectionSceneBuilder
from k8scourse.widgets.live_picture import LivePicture


class PolicyGraph(LivePicture):
    """Shows who may call one workload, and whom it may call. It takes the arguments of `LivePicture`.

    Example:
        >>> cluster = Cluster()
        >>> for app in ("web", "api", "db"):
        ...     _ = cluster.kubectl(f"run {app} --image=nginx --labels=app={app}")
        >>> _ = cluster.apply('''apiVersion: networking.k8s.io/v1
        ... kind: NetworkPolicy
        ... metadata: {name: only-api}
        ... spec:
        ...   podSelector: {matchLabels: {app: db}}
        ...   ingress: [from: [podSelector: {matchLabels: {app: api}}]]
        ... ''')
        >>> PolicyGraph(cluster)
        <PolicyGraph 2 blocked>
    """

    _builder_type = ConnectionSceneBuilder

    def __repr__(self) -> str:
        if self._scene.unknown_connections:
            return f"<PolicyGraph {len(self._scene.unknown_connections)} unknown>"
        return f"<PolicyGraph {sum(not is_allowed for is_allowed in self._scene.connections.values())} blocked>"
