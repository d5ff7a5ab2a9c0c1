"""`kubectl describe networkpolicy`. Kubernetes: kubectl/pkg/describe/describe.go describeNetworkPolicy."""

from collections.abc import Sequence

from k8scourse.kube.kubectl.describe import common
from k8scourse.kube.kubectl.describe.common import NONE, Subject
from k8scourse.kube.kubectl.describe.writer import Page
from k8scourse.kube.machinery.objects import Object

_INDENT = "    "
_WORDS = {
    "ingress": ("From", "traffic not restricted by source"),
    "egress": ("To", "traffic not restricted by destination"),
}
"""The peer heading and the "unrestricted" text for each direction."""


def describe(subject: Subject, page: Page) -> None:
    """Describe a NetworkPolicy."""
    metadata, spec = subject.metadata, subject.spec
    page.field("Name", metadata["name"])
    page.field("Namespace", metadata["namespace"])
    # kubectl prints this timestamp in Go's default format.
    created = metadata["creationTimestamp"].replace("T", " ").removesuffix("Z")
    page.field("Created on", f"{created} +0000 UTC")
    common.label_lines(page, "Labels", metadata.get("labels"))
    common.annotation_lines(page, "Annotations", metadata.get("annotations"))
    page.line(0, "Spec:")
    selector = spec.get("podSelector") or {}
    all_pods = f"{NONE} (Allowing the specific traffic to all pods in this namespace)"
    # An empty selector matches all pods, so `<none>` alone would be misleading.
    page.line(1, f"PodSelector:     {common.selector_text(selector) if any(selector.values()) else all_pods}")
    types = spec.get("policyTypes") or []
    for direction in ("ingress", "egress"):
        if direction.title() in types:
            page.line(1, f"Allowing {direction} traffic:")
            _rules(page, direction, spec.get(direction) or [])
        else:
            # Not the same as an empty list of rules, which forbids everything.
            page.line(1, f"Not affecting {direction} traffic")
    page.line(1, f"Policy Types: {', '.join(types) or NONE}")


def _rules(page: Page, direction: str, rules: Sequence[Object]) -> None:
    word, anywhere = _WORDS[direction]
    if not rules:
        # A policy type without rules denies all traffic.
        page.line(0, f"{_INDENT}{NONE} (Selected pods are isolated for {direction} connectivity)")
    for index, rule in enumerate(rules):
        if index:
            page.line(0, f"{_INDENT}----------")
        for port in rule.get("ports") or []:
            page.line(0, _INDENT + _port(port))
        if not rule.get("ports"):
            page.line(0, f"{_INDENT}To Port: <any> (traffic allowed to all ports)")
        peers = rule.get(word.lower()) or []
        for peer in peers:
            page.line(0, f"{_INDENT}{word}:")
            _peer(page, peer)
        if not peers:
            page.line(0, f"{_INDENT}{word}: <any> ({anywhere})")


def _port(port: Object) -> str:
    # A missing port means all ports of the protocol.
    number, protocol = port.get("port", "<nil>"), port.get("protocol", "TCP")
    if port.get("endPort") is None:
        return f"To Port: {number}/{protocol}"
    return f"To Port Range: {number}-{port['endPort']}/{protocol}"


def _peer(page: Page, peer: Object) -> None:
    selectors = [name for name in ("namespaceSelector", "podSelector") if peer.get(name) is not None]
    for name in selectors:
        page.line(1, f"{_INDENT}{name[0].upper()}{name[1:]}: {common.selector_text(peer[name])}")
    # A peer is described by selectors or by addresses, never by both.
    if not selectors and peer.get("ipBlock") is not None:
        page.line(1, f"{_INDENT}IPBlock:")
        page.line(2, f"{_INDENT}CIDR: {peer['ipBlock'].get('cidr', '')}")
        page.line(2, f"{_INDENT}Except: {', '.join(peer['ipBlock'].get('except') or [])}")
