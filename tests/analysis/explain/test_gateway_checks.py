"""Every parent of an HTTPRoute must be a Gateway that a controller serves."""

import pytest

from k8scourse.analysis.explain.gateway_checks import check_parents
from tests.support.analysis.gateways import with_route


@pytest.mark.parametrize(
    ("parents", "codes"),
    [
        ("", ["route_has_no_parent"]),
        ("{name: main}", []),
        ("{name: main}, {name: unserved}", ["gateway_class_unserved"]),
        ("{name: main, namespace: shop}", ["parent_missing"]),
        ("{name: main, kind: Service}", ["parent_not_simulated"]),
    ],
)
def test_each_parent_is_checked(parents: str, codes: list[str]) -> None:
    cluster = with_route(f"parentRefs: [{parents}]")
    assert [reason.code for reason in check_parents(cluster, cluster.get("httproute", "web"))] == codes
