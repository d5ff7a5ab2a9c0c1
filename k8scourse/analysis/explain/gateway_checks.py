"""Checks for the references of Gateways and HTTPRoutes that no controller reports on."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from k8scourse.analysis.explain.problem import ObjectProblem
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.networking.addresses import key_of
from k8scourse.kube.networking.gateway import attachment
from k8scourse.kube.networking.objects import GATEWAY_CLASSES, GATEWAYS

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster


def check_gateway(cluster: BaseCluster, obj: Object) -> Iterator[ObjectProblem]:
    """Check that a controller serves a Gateway."""
    objects = cluster.view.informers
    if not attachment.is_served(objects, obj):
        classes = [
            one for one in objects.list(GATEWAY_CLASSES) if one["spec"]["controllerName"] == attachment.CONTROLLER
        ]
        names = ", ".join(one["metadata"]["name"] for one in classes) or "none"
        text = f"no controller serves the GatewayClass {obj['spec']['gatewayClassName']}"
        yield ObjectProblem(text, f"available classes: {names}")
        return
    if attachment.proxy_pod(objects) is None:
        yield ObjectProblem("no Pod of its controller is running", "check the namespace gateway-system")


def check_parents(cluster: BaseCluster, route: Object) -> Iterator[ObjectProblem]:
    """Check that the parents of an HTTPRoute are Gateways that exist and are served."""
    objects, references = cluster.view.informers, route["spec"].get("parentRefs")
    gateways = f"available Gateways: {', '.join(map(key_of, objects.list(GATEWAYS))) or 'none'}"
    if not references:
        yield ObjectProblem("it has no spec.parentRefs, so no Gateway uses it", gateways)
    for reference in references or ():
        gateway = attachment.parent_of(objects, route, reference)
        if (reference["group"], reference["kind"]) != (attachment.GROUP, "Gateway"):
            kind = attachment.kind_name(reference)
            yield ObjectProblem(f"its parent is a {kind}, and only Gateways are simulated as parents", gateways)
        elif gateway is None:
            place = f"namespace {attachment.namespace_of(reference, route)}"
            yield ObjectProblem(
                f"its parent does not exist: there is no Gateway {reference['name']} in {place}", gateways
            )
        else:
            for found in check_gateway(cluster, gateway):
                yield ObjectProblem(f"Gateway {key_of(gateway)}: {found.text}", found.suggestion)
