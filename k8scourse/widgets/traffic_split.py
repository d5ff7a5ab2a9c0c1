"""A widget that shows how a Gateway divides requests among workloads."""

from k8scourse.views.live.split import SplitSceneBuilder
from k8scourse.widgets.live_picture import ChapterPicture


class TrafficSplit(ChapterPicture):
    """Sends 100 requests for each match of the cluster's HTTPRoutes, and shows which workload answered each.

    It takes the arguments of `LivePicture`.

    Example:
        >>> cluster = Cluster(addons=["gateway-api"])
        >>> for name in ("stable", "canary"):
        ...     _ = cluster.kubectl(f"create deployment {name} --image=nginx")
        ...     _ = cluster.kubectl(f"expose deployment {name} --port=80")
        >>> _ = cluster.apply('''apiVersion: gateway.networking.k8s.io/v1
        ... kind: Gateway
        ... metadata:
        ...   name: public
        ... spec:
        ...   gatewayClassName: example
        ...   listeners:
        ...     - {name: http, protocol: HTTP, port: 80}
        ... ---
        ... apiVersion: gateway.networking.k8s.io/v1
        ... kind: HTTPRoute
        ... metadata:
        ...   name: shop
        ... spec:
        ...   parentRefs:
        ...     - name: public
        ...   hostnames: [shop.example]
        ...   rules:
        ...     - backendRefs:
        ...         - {name: stable, port: 80, weight: 90}
        ...         - {name: canary, port: 80, weight: 10}
        ... ''')
        >>> TrafficSplit(cluster)
        <TrafficSplit http://shop.example/: 90% stable, 10% canary>
    """

    _builder_type = SplitSceneBuilder

    def __repr__(self) -> str:
        shares = [f"{card.label}: {card.status}" for level in self._scene.levels[:1] for card in level]
        return f"<TrafficSplit {'; '.join(shares) or 'no routes'}>"
