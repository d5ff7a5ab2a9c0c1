"""A fixture with three pods, a Service whose port differs from its target port, and a second namespace."""

from typing import Any

from k8scourse.api import Cluster

SHOP = """
{apiVersion: v1, kind: Namespace, metadata: {name: shop}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: test, labels: {team: qa}}}
---
{apiVersion: v1, kind: Pod, metadata: {name: web, namespace: shop, labels: {app: web}},
 spec: {nodeName: n1, containers: [{name: c, image: example.com/web, ports: [{name: http, containerPort: 80}]}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: api, namespace: shop, labels: {app: api}},
 spec: {nodeName: n2, containers: [{name: c, image: example.com/api, ports: [{name: http, containerPort: 8080}]}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: db, namespace: shop, labels: {app: db}},
 spec: {nodeName: n2, containers: [{name: c, image: example.com/db, ports: [{containerPort: 5432}]}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: web, namespace: test, labels: {app: web}},
 spec: {nodeName: n1, containers: [{name: c, image: example.com/web, ports: [{containerPort: 80}]}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: api, namespace: shop},
 spec: {selector: {app: api}, ports: [{port: 80, targetPort: 8080}]}}
"""
PODS = ("shop/web", "shop/api", "shop/db", "test/web")


def shop(*policies: str, **config: Any) -> Cluster:
    """The shop under policies: each "NAME: SPEC", in namespace shop."""
    cluster = Cluster.from_config({"nodes": 2, **config})
    cluster.apply(SHOP)
    for text in policies:
        name, _, spec = text.partition(": ")
        cluster.apply(policy(name, spec), source=f"{name}.yaml")
    return cluster


def policy(name: str, spec: str) -> str:
    """A NetworkPolicy of namespace shop as a manifest; *spec* stands on line 4."""
    head = f"apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {{name: {name}, namespace: shop}}\n"
    return f"{head}spec: {spec}\n"
