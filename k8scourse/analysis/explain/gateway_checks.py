"""Checks for the references of Gateways and HTTPRoutes that no controller reports on."""

from collections.abc import Iterator
from typing import TYPE_CHECKING

from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import reason_for
from k8scourse.kube.networking.addresses import key_of
from k8scourse.kube.networking.gateway import attachment
from k8scourse.kube.networking.objects import GATEWAY_CLASSES, GATEWAYS
from k8scourse.simulation.journal import Reason

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster


def check_gateway(cluster: BaseCluster, obj: Object) -> Iterator[Reason]:
    """Check that a controller serves a Gateway."""
    objects = cluster.view.informers
    if not attachment.is_served(objects, obj):
        classes = [
            one for one in objects.list(GATEWAY_CLASSES) if one["spec"]["controllerName"] == attachment.CONTROLLER
        ]
        names = ", ".join(one["metadata"]["name"] for one in classes) or "none"
        yield reason_for(obj, "gateway_class_unserved", wanted=obj["spec"]["gatewayClassName"], classes=names)
        return
    if attachment.proxy_pod(objects) is None:
        yield reason_for(obj, "gateway_controller_down")


def check_parents(cluster: BaseCluster, route: Object) -> Iterator[Reason]:
    """Check that the parents of an HTTPRoute are Gateways that exist and are served."""
    objects, references = cluster.view.informers, route["spec"].get("parentRefs")
    gateways = ", ".join(map(key_of, objects.list(GATEWAYS))) or "none"
    if not references:
        yield reason_for(route, "route_has_no_parent", gateways=gateways)
    for reference in references or ():
        gateway = attachment.parent_of(objects, route, reference)
        if (reference["group"], reference["kind"]) != (attachment.GROUP, "Gateway"):
            yield reason_for(route, "parent_not_simulated", parent=attachment.kind_name(reference), gateways=gateways)
        elif gateway is None:
            home = attachment.namespace_of(reference, route)
            yield reason_for(route, "parent_missing", parent=reference["name"], home=home, gateways=gateways)
        else:
            yield from check_gateway(cluster, gateway)
