"""Builds and formats the request attributes used in authorization checks."""

from k8scourse.kube.apiserver.request import RequestInfo
from k8scourse.kube.kinds.registry import Registry, UnknownResourceError


def build_request_info(
    registry: Registry, verb: str, resource: str, namespace: str | None = None, name: str = ""
) -> RequestInfo:
    """Build the request attributes for an action.

    *resource* is a name that kubectl accepts (pods, deploy, deployments.apps), a subresource (pods/log), or a URL path
    that starts with a slash. A *namespace* of None means all namespaces. It is ignored for cluster-scoped resources,
    except that a Namespace is treated as being in its own namespace.
    """
    if resource.startswith("/"):
        return RequestInfo(verb=verb, path=resource)
    word, _, subresource = resource.partition("/")
    try:
        found = registry.lookup(word)
    except UnknownResourceError:  # Rules can name unserved resources, such as users.
        plural, _, group = word.partition(".")
    else:
        plural, group = found.plural, found.group
        if not found.namespaced:
            namespace = name if found.group_resource == "namespaces" else ""
    return RequestInfo(
        verb=verb,
        path="",
        is_resource_request=True,
        group=group,
        namespace=namespace or "",
        resource=plural,
        subresource=subresource,
        name=name,
    )


def format_resource(info: RequestInfo) -> str:
    """Format the target of a request: ``pods/log``, ``deployments.apps/scale``, or ``/metrics``."""
    if not info.is_resource_request:
        return info.path
    resource = f"{info.resource}.{info.group}" if info.group else info.resource
    return f"{resource}/{info.subresource}" if info.subresource else resource


def describe_request(info: RequestInfo) -> str:
    """Describe a request, for example ``delete pods in namespace prod``."""
    text = f"{info.verb} {format_resource(info)}"
    if not info.is_resource_request:
        return text
    if info.name:
        text += f' "{info.name}"'
    if info.namespace and info.resource != "namespaces":
        return f"{text} in namespace {info.namespace}"
    return text if info.name else f"{text} cluster-wide"
