"""Hints for access queries that contain an unknown verb or resource."""

from k8scourse.analysis.access.grid import VERBS
from k8scourse.analysis.access.request_attributes import build_request_info
from k8scourse.analysis.access.special_verbs import SPECIAL_VERBS
from k8scourse.analysis.access.unmatched_terms import UnmatchedTermFinder
from k8scourse.kube.kinds.registry import Registry

RESOURCE_VERBS = (*VERBS, *SPECIAL_VERBS)
"""The verbs that roles can allow for resources."""


def hints(registry: Registry, verb: str, resource: str) -> list[str]:
    """Return one message for each invalid term in an access query."""
    info = build_request_info(registry, verb, resource)
    if not info.is_resource_request:
        rule = {"verbs": [verb], "nonResourceURLs": [info.path]}
    else:
        name = f"{info.resource}/{info.subresource}" if info.subresource else info.resource
        rule = {"verbs": [verb], "apiGroups": [info.group], "resources": [name]}
    terms = UnmatchedTermFinder(registry).check_rule(rule)
    return [term.text if term.meant is None else f"{term.text}; did you mean {term.meant}?" for term in terms]
