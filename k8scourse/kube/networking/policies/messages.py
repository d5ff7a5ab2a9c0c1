"""Describes the egress or ingress decision for a connection."""

from collections.abc import Sequence

from k8scourse.kube.machinery.fieldpath import format_path
from k8scourse.kube.networking.policies import mismatches as causes
from k8scourse.kube.networking.policies import verdict as reasons
from k8scourse.kube.networking.policies.endpoints import Endpoint
from k8scourse.kube.networking.policies.mismatches import Mismatch
from k8scourse.kube.networking.policies.rules import ACCEPT, EGRESS, Policy, Rule
from k8scourse.kube.networking.policies.verdict import Connection, DirectionVerdict


def subject_endpoint(side: DirectionVerdict, connection: Connection) -> Endpoint:
    """Return the endpoint whose policies apply in this direction."""
    return connection.source if side.direction == EGRESS else connection.destination


def describe_side(side: DirectionVerdict, connection: Connection) -> str:
    """Describe why *side* allows or denies the connection, without a final period."""
    pod = subject_endpoint(side, connection)
    leaving = side.direction == EGRESS
    everything = f"all {'outgoing' if leaving else 'incoming'} traffic is allowed"
    if side.reason == reasons.NO_RULE:
        return _describe_denial(side, pod, connection)
    if side.reason == reasons.RULE:
        ground = side.matching_rules[0]
        return f"{format_path(ground.rule.path)} of {ground.policy} allows this {'egress' if leaving else 'ingress'}"
    if side.reason == reasons.CLUSTER_RULE:
        last = side.findings[-1]
        does = "accepts" if last.rule.action == ACCEPT else "denies"
        return f"{rule_name(last.rule)} of {last.policy} {does} it, so later rules are not evaluated"
    return {
        reasons.NOT_ENFORCED: "the network plugin does not enforce policies",
        reasons.OUTSIDE: f"{pod} is not a pod, and policies select only pods",
        reasons.HOST_NETWORK: f"{pod} uses the host network, where policies do not apply",
        reasons.REPLACED: f"`accepts` has returned {side.allowed}, although the policies say otherwise",
        reasons.ITSELF: "a pod can always reach itself",
        reasons.OWN_NODE: f"traffic between {pod} and its own node is always allowed",
        reasons.NOT_ISOLATED: f"no policy selects {pod} for {side.direction}: {everything}",
    }[side.reason]


def rule_name(rule: Rule) -> str:
    """Return a rule's name, or its field path if it has none."""
    return f'rule "{rule.name}"' if rule.name else format_path(rule.path)


def policy_names(policies: Sequence[Policy]) -> str:
    """Join policy names for a message, stating a shared kind only once."""
    kind = policies[0].kind
    if len(policies) == 1 or any(policy.kind != kind for policy in policies):
        return " and ".join(map(str, policies))
    *names, last = (str(policy).removeprefix(f"{kind} ") for policy in policies)
    return f"{kind.removesuffix('y')}ies {', '.join(names)} and {last}"


def _describe_denial(side: DirectionVerdict, pod: Endpoint, connection: Connection) -> str:
    names = policy_names(side.policies)
    where = "egress from" if side.direction == EGRESS else "ingress to"
    several = len(side.policies) > 1
    if not side.findings:
        return f"{names} {'deny' if several else 'denies'} all {where} {pod}"
    other = connection.destination if side.direction == EGRESS else connection.source
    what = f"{other} on port {connection.port}/{connection.protocol}"
    return f"{names} {'select' if several else 'selects'} {pod}, and no {side.direction} rule allows {what}"


def mismatch_text(found: Mismatch, connection: Connection, direction: str, service_port: int | None = None) -> str:
    """Describe why one entry of a rule does not match a connection."""
    other = connection.destination if direction == EGRESS else connection.source
    field = format_path(found.path[3:5]) if len(found.path) > 3 else format_path(found.path)
    if found.cause in (causes.POD_LABEL, causes.NAMESPACE_LABEL):
        who = str(other) if found.cause == causes.POD_LABEL else f"namespace {other.namespace}"
        has = f"has {found.key}={found.found}" if found.found else f"has no label {found.key}"
        kind = "pods" if found.cause == causes.POD_LABEL else "namespaces"
        return f"{field} selects {kind} with {found.wanted}; {who} {has}"
    if found.cause == causes.PORT:
        text = f"{field} is for port {found.wanted}; this goes to port {found.found}"
        if service_port is not None and found.wanted == str(service_port) and service_port != connection.port:
            text += f". {service_port} is the Service port, but policies apply to the pod's port"
        return text
    if found.cause == causes.PORT_NAME:
        means = (
            f"which is {found.found} there"
            if found.found
            else f"but no container in {connection.destination} has a port with that name"
        )
        return f'{field} is for the port "{found.wanted}", {means}'
    return {
        causes.PROTOCOL: f"{field} is for {found.wanted}; this is {found.found}",
        causes.NOT_A_POD: f"{field} selects pods; {other} is not a pod",
        causes.NAMESPACE: f"{field} is limited to namespace {found.wanted}; {other} is in {found.found}",
        causes.RANGE: f"{field} is for {found.wanted}; {other} has {found.found or 'no address yet'}",
        causes.EXCLUDED: f"{field} excludes {found.wanted}, which contains {found.found}",
        causes.PODS_BY_ADDRESS: (
            f"{field} covers {found.found}, but this network plugin does not match pods by IP address"
        ),
    }[found.cause]
