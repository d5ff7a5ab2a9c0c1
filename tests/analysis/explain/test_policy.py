"""`cluster.explain` about policies and about the pods that they select."""

from tests.support.analysis.shops import shop

DENY = "deny: {podSelector: {matchLabels: {app: db}}, policyTypes: [Ingress, Egress]}"


def test_a_policy_reports_whom_it_selects_and_what_it_means() -> None:
    found = shop(DENY).explain("netpol/deny", namespace="shop").details()
    assert found.index("accept nothing") < found.index("NetworkPolicy shop/deny selects 1 pod: shop/db.")
    assert (
        "Pods in namespace shop with app=db accept nothing; traffic from their own node (but not its pods) is "
        "always allowed." in found
    )
    assert (
        "Note: Pods in namespace shop with app=db cannot resolve names: DNS is unreachable on UDP port 53. "
        "Allow UDP and TCP port 53 to pods labeled k8s-app=kube-dns in namespace kube-system." in found
    )


def test_an_unenforced_policy_is_explained() -> None:
    found = shop(DENY, network_policy=False).explain("netpol/deny", namespace="shop")
    assert found.headline == (
        "NetworkPolicy shop/deny has no effect: this cluster's network plugin does not enforce policies."
    )
    assert found.tone == "bad"


def test_a_pod_names_the_policies_that_select_it() -> None:
    cluster = shop(DENY)
    assert cluster.explain("pod/db", namespace="shop").notes[-1] == (
        "Network policies select this pod: its egress is controlled by NetworkPolicy shop/deny; its ingress is "
        "controlled by NetworkPolicy shop/deny."
    )
    assert "Network policies" not in str(cluster.explain("pod/web", namespace="shop"))
