"""Parses the API server's Forbidden messages.

Source: staging/src/k8s.io/apiserver/pkg/endpoints/handlers/responsewriters/errors.go forbiddenMessage
"""

import re

from k8scourse.kube.apiserver.request import RequestInfo

_RESOURCE = re.compile(
    r'(?:(?P<of>[\w.-]+) )?(?:"(?P<name>[^"]*)" )?is forbidden: User "(?P<user>(?:[^"\\]|\\.)*)" cannot (?P<verb>\S+) '
    r'resource "(?P<resource>[^"/]+)(?:/(?P<subresource>[^"]+))?" in API group "(?P<group>[^"]*)" '
    r'(?:in the namespace "(?P<namespace>[^"]*)"|at the cluster scope)'
)
_PATH = re.compile(r'forbidden: User "(?P<user>(?:[^"\\]|\\.)*)" cannot (?P<verb>\S+) path "(?P<path>[^"]*)"')


def parse_forbidden_message(text: str) -> tuple[str, RequestInfo]:
    """Extract the user and request from a Forbidden message in *text*. Raises ValueError if there is none."""
    found = _RESOURCE.search(text)
    if found is None:
        path = _PATH.search(text)
        if path is None:
            raise ValueError(
                f"expected a Forbidden message from the API server about missing permissions, got {text.strip()!r}"
            )
        return path["user"], RequestInfo(path["verb"], path["path"])
    return found["user"], RequestInfo(
        verb=found["verb"],
        path="",
        is_resource_request=True,
        group=found["group"],
        namespace=found["namespace"] or "",
        resource=found["resource"],
        subresource=found["subresource"] or "",
        name=found["name"] or "",
    )
