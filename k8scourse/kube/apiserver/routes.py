"""Which paths of a resource exist, and for which methods.

    namespaces/NAMESPACE/pods         GET, POST, DELETE        nodes         GET, POST, DELETE
    namespaces/NAMESPACE/pods/NAME    GET, PUT, PATCH, DELETE  nodes/NAME    GET, PUT, PATCH, DELETE
    pods                              GET only: writes cannot span namespaces

Source: staging/src/k8s.io/apiserver/pkg/endpoints/installer.go registerResourceHandlers
"""

from k8scourse.kube.apiserver.request import RequestInfo
from k8scourse.kube.kinds.registry import ResourceInfo
from k8scourse.kube.machinery import status

_COLLECTION_READ_VERBS = ("list", "watch")
_OBJECT_VERBS = ("get", "update", "patch", "delete")


def check_route(info: RequestInfo, resource: ResourceInfo) -> None:
    """Raise ApiError 404 for an unknown path, or 405 for an unsupported method."""
    if info.verb in _COLLECTION_READ_VERBS and not info.subresource:
        # A list without a namespace covers all namespaces.
        fits = resource.namespaced or not info.namespace
    elif resource.namespaced or resource.kind == "Namespace":
        # Only the collection has a path without a namespace.
        fits = bool(info.namespace) or not info.name
    else:
        fits = not info.namespace
    if not fits:
        raise status.unknown_path(info.verb, info.resource, info.name)
    if info.subresource or info.verb in _COLLECTION_READ_VERBS:
        return
    is_all_namespaces = resource.namespaced and not info.namespace
    if is_all_namespaces or bool(info.name) != (info.verb in _OBJECT_VERBS):
        # Objects and collections support different methods.
        raise status.method_not_allowed()
