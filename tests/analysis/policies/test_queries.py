"""Matrices, lint warnings and descriptions."""

import pytest

from k8scourse.views import policies
from tests.support.analysis.shops import PODS, policy, shop

DENY = "deny: {podSelector: {}, policyTypes: [Ingress]}"


def test_the_matrix_is_a_table_of_who_reaches_whom() -> None:
    found = policies.matrix(shop(DENY), *PODS, "outside", port=80)
    assert str(found) == (
        "Reachability on port 80/TCP:\n"
        "FROM \\ TO   shop/web   shop/api   shop/db   test/web   outside\n"
        "shop/web    -          no         no        yes        yes\n"
        "shop/api    no         -          no        yes        yes\n"
        "shop/db     no         no         -         yes        yes\n"
        "test/web    no         no         no        -          yes\n"
        "outside     no         no         no        yes        -"
    )
    assert found.cell("test/web", "shop/db") == "no"
    with pytest.raises(KeyError, match="nobody"):
        found.allows("nobody", "shop/db")


def test_cells_in_which_plugins_differ_are_marked() -> None:
    block = "out: {podSelector: {}, policyTypes: [Egress], egress: [{to: [{ipBlock: {cidr: 10.0.0.0/8}}]}]}"
    found = policies.matrix(shop(block), port=80)
    assert found.cell("shop/web", "test/web") == "yes?"
    assert found.cell("test/web", "shop/web") == "yes"
    assert policies.matrix(shop(block, network_policy=False)).differing == frozenset()


REMARKS = {
    "selector": ("p: {podSelector: {matchLabels: {app: wbe}}}", "it selects no pods in namespace shop"),
    "section": (
        "p: {podSelector: {}, policyTypes: [Ingress], egress: [{}]}",
        "its egress rules have no effect: policyTypes does not include Egress",
    ),
    "types": (
        "p: {podSelector: {}, egress: [{}]}",
        "it denies all ingress to the selected pods: policyTypes defaults to Ingress and Egress here",
    ),
    "block": (
        "p: {podSelector: {}, ingress: [{from: [{ipBlock: {cidr: 10.244.1.0/24}}]}]}",
        "peer 1 of ingress rule 1 covers pod IPs, which are not stable and which some plugins do not match",
    ),
    "except": (
        "p: {podSelector: {}, ingress: [{from: [{ipBlock: {cidr: 198.51.0.0/16, except: [198.51.100.0/24]}},"
        " {ipBlock: {cidr: 198.51.100.0/25}}, {ipBlock: {cidr: 198.51.100.0/24}}]}]}",
        "excluding 198.51.100.0/24 has no effect: another entry allows these addresses",
    ),
    "port": (
        "p: {podSelector: {matchLabels: {app: api}}, ingress: [{ports: [{port: 80}]}]}",
        "80 is the port of the Service `api`, which forwards to 8080",
    ),
    "shadowed": (
        "p: {podSelector: {}, ingress: [{from: [{podSelector: {matchLabels: {app: web}}}]},"
        " {from: [{podSelector: {}}]}]}",
        "ingress rule 1 adds nothing to ingress rule 2",
    ),
    "dns": (
        "p: {podSelector: {}, policyTypes: [Egress], egress: [{to: [{podSelector: {}}]}]}",
        "all pods in namespace shop cannot resolve names: DNS is unreachable on UDP port 53",
    ),
}


@pytest.mark.parametrize("rule", REMARKS)
def test_a_remark_is_made_where_there_is_a_reason_and_only_there(rule: str) -> None:
    text, said = REMARKS[rule]
    found = [remark for remark in policies.lint(shop(text)) if remark.rule == rule]
    assert len(found) == 1
    assert said in found[0].text
    assert found[0].place is not None and found[0].place.source == "p.yaml"
    sound = (
        "p: {podSelector: {matchLabels: {app: api}}, policyTypes: [Ingress],"
        " ingress: [{from: [{podSelector: {matchLabels: {app: web}}}], ports: [{port: http}]}]}"
    )
    assert str(policies.lint(shop(sound))) == "No problems found."


def test_a_door_that_is_open_on_one_side_only_is_remarked() -> None:
    out = (
        "out: {podSelector: {matchLabels: {app: web}}, policyTypes: [Egress],"
        " egress: [{to: [{podSelector: {matchLabels: {app: db}}}], ports: [{port: 5432}]}]}"
    )
    found = {remark.rule: remark.text for remark in policies.lint(shop(out, DENY))}
    assert found["half-open"] == (
        "peer 1 of egress rule 1 lets `web` reach `db` on port 5432/TCP, which is denied by the NetworkPolicy `deny`"
    )


def test_apply_that_drops_the_egress_section_keeps_the_isolation_and_is_remarked() -> None:
    cluster = shop("p: {podSelector: {}, ingress: [{}], egress: [{}]}")
    cluster.apply(policy("p", "{podSelector: {}, ingress: [{}]}"), source="p.yaml")
    texts = [remark.text for remark in policies.lint(cluster)]
    assert any("policyTypes kept Egress from an earlier version" in text for text in texts)


def test_a_policy_is_described_in_sentences() -> None:
    spec = (
        "{podSelector: {matchLabels: {app: db}}, ingress: [{from: [{podSelector: {matchLabels: {app: api}}},"
        " {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: test}}}], ports: [{port: 5432}]}]}"
    )
    explanation = " ".join(shop(f"db: {spec}", DENY).explain("networkpolicy/db", namespace="shop").details().split())
    sentences = [
        "Pods in namespace shop with app=db accept TCP 5432 from pods with app=api in the same namespace or "
        "all pods in namespace test. Nothing else, unless another policy allows it; traffic from their own "
        "node (but not its pods) is always allowed.",
        "Egress is not restricted by this policy.",
    ]
    assert [sentence for sentence in sentences if sentence not in explanation] == []


def test_every_answer_shows_as_a_page_in_which_no_tag_is_text() -> None:
    cluster = shop(DENY)
    answers = [
        policies.matrix(cluster),
        policies.lint(cluster),
        cluster.connect("shop/web", "shop/db", 80),
    ]
    for answer in answers:
        page = answer._repr_html_()
        assert page.startswith("<section")
        assert "&lt;" not in page
