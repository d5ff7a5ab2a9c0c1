"""A Gateway with two listeners, a Gateway that no controller serves, and a backend."""

from functools import cache

from k8scourse.api import Cluster

_GATEWAYS = """
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: main}
spec:
  gatewayClassName: example
  listeners: [{name: first, protocol: HTTP, port: 80}, {name: second, protocol: HTTP, port: 8080, hostname: "*.a.test"}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: unserved}
spec: {gatewayClassName: other, listeners: [{name: first, protocol: HTTP, port: 80}]}
"""


@cache
def _started() -> Cluster:
    cluster = Cluster(nodes=1, addons=["gateway-api"])
    cluster.apply(_GATEWAYS)
    cluster.shell("kubectl create deployment web --image=nginx; kubectl expose deployment web --port=80; sleep 30")
    return cluster


def with_route(fields: str) -> Cluster:
    """Return a cluster with the HTTPRoute web, given the fields of its spec in YAML."""
    cluster = _started().fork()
    cluster.apply(
        f"apiVersion: gateway.networking.k8s.io/v1\nkind: HTTPRoute\nmetadata: {{name: web}}\nspec: {{{fields}}}"
    )
    return cluster
