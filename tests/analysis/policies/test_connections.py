"""Connection checks, with their evidence."""

import pytest

from k8scourse.api import Cluster
from k8scourse.kube.machinery.status import ApiError
from k8scourse.views import policies
from tests.support.analysis.shops import SHOP, shop

FROM_WEB = (
    "api: {podSelector: {matchLabels: {app: api}}, ingress: [{from: [{podSelector: {matchLabels: {app: web}}}]}]}"
)


def test_a_rejection_names_side_policy_rule_part_and_line() -> None:
    found = shop(FROM_WEB).connect("shop/db", "shop/api", 8080)
    assert not found
    assert str(found).startswith("No: shop/db -> shop/api, port 8080/TCP is dropped; the client times out.")
    assert "from[0] selects pods with app=web; shop/db has app=db" in str(found)


def test_the_port_of_a_service_in_a_rule_is_distinguished_from_the_pods() -> None:
    rule = "api: {podSelector: {matchLabels: {app: api}}, ingress: [{ports: [{port: 80}]}]}"
    found = shop(rule).connect("shop/web", "svc/shop/api", 80)
    assert "80 is the Service port, but policies apply to the pod's port" in str(found)


def test_what_passes_says_which_rules_would_all_have_to_go() -> None:
    again = "also: {podSelector: {}, ingress: [{from: [{podSelector: {}}]}]}"
    found = shop(FROM_WEB, again).connect("shop/web", "shop/api", 8080)
    assert found
    assert found.to_stop == (
        "a policy for egress must select shop/web",
        "spec.ingress[0] of NetworkPolicy shop/api and spec.ingress[0] of NetworkPolicy shop/also must all be "
        "removed (ingress)",
    )


def test_where_the_api_leaves_plugins_a_choice_it_says_so() -> None:
    block = "out: {podSelector: {}, policyTypes: [Egress], egress: [{to: [{ipBlock: {cidr: 10.244.0.0/16}}]}]}"
    (note,) = shop(block).connect("shop/web", "shop/api", 8080).notes
    assert note.endswith(
        "The API leaves this undefined, and other network plugins behave differently: an ipBlock never matches a pod."
    )
    other = shop(block, network_policy={"ip_blocks_match_pods": False}).connect("shop/web", "shop/api", 8080)
    assert not other
    assert other.notes[0].endswith(
        "The API leaves this undefined, and other network plugins behave differently: an ipBlock also matches pods."
    )


def test_a_plugin_that_enforces_nothing_lets_all_pass_and_says_so() -> None:
    found = shop("deny: {podSelector: {}}", network_policy=False).connect("shop/web", "shop/api", 8080)
    assert found
    assert found.notes == (
        "This cluster's network plugin does not enforce policies; they are stored but have no effect.",
    )


def test_a_service_may_lead_to_some_who_answer_and_some_who_do_not() -> None:
    cluster = shop("old: {podSelector: {matchLabels: {version: old}}, ingress: []}")
    cluster.kubectl("label pod api -n shop version=old")
    cluster.apply(
        "{apiVersion: v1, kind: Pod, metadata: {name: api-2, namespace: shop, labels: {app: api}}, "
        "spec: {containers: [{name: c, image: example.com/api, ports: [{containerPort: 8080}]}]}}"
    )
    found = cluster.connect("shop/web", "svc/shop/api", 80)
    assert found.headline == "Partly allowed: shop/web -> svc/shop/api, port 80/TCP: 1 of 2 endpoints can be reached."
    assert not found


def test_who_is_not_there_is_rejected_like_everywhere() -> None:
    with pytest.raises(ApiError, match='pods "nobody" not found'):
        shop().connect("shop/nobody", "shop/web", 80)
    missing = shop().connect("shop/web", "svc/shop/api", 81)
    assert missing.headline.endswith("Service shop/api has no port 81/TCP.")


def test_it_shows_as_a_page_and_as_data() -> None:
    found = shop(FROM_WEB).connect("shop/db", "shop/api", 8080)
    assert '<code class="k8s-soft">api.yaml:4:' in found._repr_html_()
    sides = found.to_dict()["endpoints"][0]["sides"]
    assert [(side["direction"], side["allowed"]) for side in sides] == [("egress", True), ("ingress", False)]
    assert policies.connect(shop(), "shop/db", "outside", 443).allowed


def test_a_cluster_deny_rule_is_not_cited_as_allowing_traffic() -> None:
    cluster = Cluster(nodes=1, addons=["cluster-network-policy"])
    cluster.apply(SHOP.replace("nodeName: n2", "nodeName: n1"))
    cluster.apply(
        "{apiVersion: policy.networking.k8s.io/v1alpha2, kind: ClusterNetworkPolicy, metadata: {name: c}, spec: "
        "{tier: Admin, priority: 1, subject: {namespaces: {}}, ingress: [{action: Deny, from: [{namespaces: {}}]}]}}"
    )
    found = cluster.connect("shop/web", "shop/db", 5432)
    (line,) = found.evidence[0][1][1].lines
    assert not line.fits
