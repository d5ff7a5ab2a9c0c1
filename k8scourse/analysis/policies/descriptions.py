"""Plain-English descriptions of the effect of network policies."""

from collections.abc import Sequence

from k8scourse.kube.machinery.labels import EVERYTHING, Selector
from k8scourse.kube.networking.policies.rules import EGRESS, INGRESS, NAMESPACED, Block, Peer, Pods, Policy, Ports, Rule

_NAME_LABEL = "kubernetes.io/metadata.name"


def describe_policy(policy: Policy) -> list[str]:
    """Return sentences that describe the selected pods and their allowed ingress and egress."""
    return _describe_cluster_policy(policy) if policy.tier != NAMESPACED else _describe_namespaced_policy(policy)


def summarize_policy(policy: Policy) -> str:
    """Return what a policy allows, without the exceptions that apply to every policy."""
    if policy.tier != NAMESPACED:
        opening, *rules = _describe_cluster_policy(policy)
        return f"{opening} {'; '.join(rules) or 'none'}."
    clauses = []
    for direction, verb in ((INGRESS, "accept"), (EGRESS, "may connect to")):
        rules = policy.rules[direction]
        if rules is None:
            continue
        if any(not rule.peers and not rule.ports for rule in rules):
            clauses.append(
                f"{verb} everything, because an {direction} rule without peers and ports matches all traffic"
            )
        else:
            allowed = "; or ".join(rule_text(rule, direction) for rule in rules) or "nothing"
            clauses.append(f"{verb} {allowed}, unless another policy allows more")
    return f"{subject_text(policy)} {'. They '.join(clauses)}."


def _describe_namespaced_policy(policy: Policy) -> list[str]:
    pods = subject_text(policy)
    lines: list[str] = []
    for direction, verb, rest in (
        (INGRESS, "accept", "traffic from their own node (but not its pods) is always allowed"),
        (EGRESS, "may connect to", "reply traffic is always allowed"),
    ):
        rules = policy.rules[direction]
        if rules is None:
            free = "Ingress" if direction == INGRESS else "Egress"
            lines.append(f"{free} is not restricted by this policy.")
        elif not rules:
            lines.append(f"{pods} {verb} nothing; {rest}.")
        elif any(not rule.peers and not rule.ports for rule in rules):
            lines.append(f"{pods} {verb} everything, regardless of other policies.")
        else:
            expected = "; or ".join(rule_text(rule, direction) for rule in rules)
            lines.append(f"{pods} {verb} {expected}. Nothing else, unless another policy allows it; {rest}.")
    return lines


def _describe_cluster_policy(policy: Policy) -> list[str]:
    when = "Before any NetworkPolicy is evaluated" if policy.tier == "Admin" else "Where no NetworkPolicy selects a pod"
    lines = [f"{when}, for {_pods_text(policy.subject, '')}, the first matching rule applies:"]
    for direction in (INGRESS, EGRESS):
        lines += [
            f"{direction} {number}: {rule.action} {rule_text(rule, direction)}"
            for number, rule in enumerate(policy.rules[direction] or (), 1)
        ]
    return lines


def subject_text(policy: Policy) -> str:
    """Describe the pods that a policy selects, as the start of a sentence."""
    if policy.tier != NAMESPACED:
        text = _pods_text(policy.subject, "")
        return text[0].upper() + text[1:]
    if policy.subject.pods == EVERYTHING:
        return f"All pods in namespace {policy.namespace}"
    return f"Pods in namespace {policy.namespace} with {_labels_text(policy.subject.pods)}"


def rule_text(rule: Rule, direction: str) -> str:
    """Describe the ports and peers of a rule."""
    ports = _join_words([port_text(entry) for entry in rule.ports], "and") or "every port"
    peers = _join_words([peer_text(peer) for peer in rule.peers], "or") or (
        "anybody" if direction == INGRESS else "anywhere"
    )
    return f"{ports} from {peers}" if direction == INGRESS else f"{peers} on {ports}"


def port_text(entry: Ports) -> str:
    """Describe one entry of `ports`."""
    if entry.name:
        return f'the {entry.protocol} port named "{entry.name}"'.replace("  ", " ")
    if entry.first == 1 and entry.last == 65535:
        return f"every {entry.protocol} port"
    return f"{entry.protocol} {entry.first}" + (f" to {entry.last}" if entry.last != entry.first else "")


def peer_text(peer: Peer) -> str:
    """Describe one entry of `from` or `to`."""
    if isinstance(peer, Block):
        without = f" except {_join_words(peer.excluded, 'and')}" if peer.excluded else ""
        return f"addresses in {peer.cidr}{without}"
    return _pods_text(peer, "the same namespace")


def _pods_text(peer: Pods, home: str) -> str:
    pods = "all pods" if peer.pods == EVERYTHING else f"pods with {_labels_text(peer.pods)}"
    if peer.namespace:
        return f"{pods} in {home}"
    if peer.namespaces == EVERYTHING:
        return f"{pods} in every namespace"
    names = [one.values[0] for one in peer.namespaces.requirements if one.key == _NAME_LABEL and len(one.values) == 1]
    if len(names) == len(peer.namespaces.requirements) == 1 and peer.namespaces.matches({_NAME_LABEL: names[0]}):
        return f"{pods} in namespace {names[0]}"
    return f"{pods} in namespaces with {_labels_text(peer.namespaces)}"


def _labels_text(selector: Selector) -> str:
    return _join_words([str(one) for one in selector.requirements], "and")


def _join_words(words: Sequence[str], last: str) -> str:
    return f" {last} ".join(filter(None, (", ".join(words[:-1]), *words[-1:])))
