"""Verbs that the API server checks in addition to request verbs, such as impersonate, bind, and approve.

Sources: pkg/registry/rbac/escalation_check.go, plugin/pkg/admission/certificates/approval/admission.go
"""

from collections.abc import Iterator, Mapping

from k8scourse.analysis.access.grid import ResourceRow, rows_of
from k8scourse.kube.kinds.registry import Registry

RBAC, AUTHENTICATION, CERTIFICATES = "rbac.authorization.k8s.io", "authentication.k8s.io", "certificates.k8s.io"
SPECIAL_VERB_RESOURCES: Mapping[str, frozenset[tuple[str, str]]] = {
    "bind": frozenset({(RBAC, "roles"), (RBAC, "clusterroles")}),
    "escalate": frozenset({(RBAC, "roles"), (RBAC, "clusterroles")}),
    "impersonate": frozenset(
        {
            ("", "users"),
            ("", "groups"),
            ("", "serviceaccounts"),
            (AUTHENTICATION, "uids"),
            (AUTHENTICATION, "userextras"),
        }
    ),
    "approve": frozenset({(CERTIFICATES, "signers")}),
    "sign": frozenset({(CERTIFICATES, "signers")}),
    "attest": frozenset({(CERTIFICATES, "signers")}),
}
"""The (group, resource) pairs that each special verb applies to. Some are not served resources."""
SPECIAL_VERBS = tuple(SPECIAL_VERB_RESOURCES)


def all_rows(registry: Registry) -> tuple[ResourceRow, ...]:
    """Return all resources and subresources with their verbs, including the special verbs."""
    return tuple(_rows(registry))


def _rows(registry: Registry) -> Iterator[ResourceRow]:
    requested: dict[tuple[str, str], tuple[str, ...]] = {}
    for verb, pairs in SPECIAL_VERB_RESOURCES.items():
        for pair in sorted(pairs):
            requested[pair] = (*requested.get(pair, ()), verb)
    for row in rows_of(registry):
        more = () if row.subresource else requested.pop((row.group, row.resource), ())
        yield row._replace(verbs=(*row.verbs, *more)) if more else row
    for (group, resource), verbs in requested.items():
        yield ResourceRow(group, resource, "", False, verbs)
