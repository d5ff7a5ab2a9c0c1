"""Puts the connections and permissions that a solution allows into the words of a goal."""

from collections.abc import Mapping, Sequence
from typing import Any

from k8scourse.checking.effects.notation import rule_targets, selector_text

Entry = Mapping[str, Any]

_DIRECTIONS = (("ingress", "accept", "from"), ("egress", "open", "to"))


def describe_policies(specs: Sequence[Entry]) -> str:
    """Return the sentences for the entries of a `connections` expectation."""
    sentences = []
    for spec in specs:
        subject = f"In the namespace `{spec['namespace']}`, {_selected('Pods', spec['podSelector'])}"
        for direction, verb, side in _DIRECTIONS:
            if spec.get(direction):
                rules = ", and ".join(_rule(rule, side) for rule in spec[direction])
                sentences.append(f"{subject} {verb} connections only {rules}.")
            elif direction in spec:
                sentences.append(f"{subject} {verb} no connections by default.")
    return " ".join([*sentences, "No other traffic is restricted."])


def describe_grants(grants: Sequence[Entry]) -> str:
    """Return the sentences for the entries of a `permissions` expectation."""
    sentences = []
    for grant in grants:
        kind, _, name = grant["subject"].rpartition(" ")
        rules = [
            f"`{', '.join(rule['verbs'])}` on `{', '.join(rule_targets(rule))}`" for rule in grant.get("rules", ())
        ]
        granted = f"of the ClusterRole `{grant['cluster_role']}`" if "cluster_role" in grant else " and ".join(rules)
        scope = f"the namespace `{grant['namespaces'][0]}`" if "namespaces" in grant else "the whole cluster"
        sentences.append(f"In {scope}, the {kind} `{name}` has the permissions {granted}.")
    return " ".join([*sentences, "No other request becomes possible."])


def _selected(noun: str, selector: Entry) -> str:
    text = selector_text(dict(selector))
    return f"{noun} with `{text}`" if text else f"all {noun}"


def _rule(rule: Entry, side: str) -> str:
    peers = " or ".join(map(_peer, rule.get(side) or ())) or "anywhere"
    ports = []
    for port in rule.get("ports") or ():
        numbers = "-".join(str(port[key]) for key in ("port", "endPort") if key in port)
        ports.append(f"{numbers or 'any'}/{port.get('protocol', 'TCP')}")
    return f"{side} {peers}" + (f" on port {' or '.join(ports)}" if ports else "")


def _peer(peer: Entry) -> str:
    if block := peer.get("ipBlock"):
        return " except ".join(f"`{cidr}`" for cidr in (block["cidr"], *block.get("except", ())))
    place = _selected("namespaces", peer["namespaceSelector"]) if "namespaceSelector" in peer else "that namespace"
    return f"{_selected('Pods', peer.get('podSelector', {}))} in {place}"
