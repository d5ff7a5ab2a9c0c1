"""The expectations `connections` and `permissions`: required ⊆ granted ⊆ permitted."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from k8scourse.analysis.access.bounds import PermissionDifference, Permissions, excess_permission, missing_permission
from k8scourse.analysis.access.matches import source_role
from k8scourse.analysis.access.special_verbs import all_rows
from k8scourse.analysis.access.subjects import parse_subject
from k8scourse.analysis.policies.bounds import ANOTHER_POD, PolicyComparison, TooComplexError
from k8scourse.analysis.policies.references import client_policies, egress_policies, reference_policies
from k8scourse.analysis.reasons.words import policies_phrase
from k8scourse.checking.answer_cluster import AnswerBackend, answer_backend
from k8scourse.checking.counterexamples import Counterexample, permission_witness
from k8scourse.checking.keywords.doubts import doubt_about_connection, is_tolerated
from k8scourse.kube.apiserver.authorization.rules import rule_allows
from k8scourse.kube.apiserver.request import RequestInfo
from k8scourse.kube.networking.policies.network import ClusterNetwork
from k8scourse.kube.networking.policies.policy_index import PolicyIndex
from k8scourse.kube.networking.policies.rules import DIRECTIONS, EGRESS, INGRESS
from k8scourse.kube.networking.policies.verdict import Connection, evaluate_connection
from k8scourse.kube.networking.policy_denial import drop_reason
from k8scourse.scenario.context import ScenarioContext
from k8scourse.scenario.keywords import UndefinedNameError, UnmetExpectation, expectation
from k8scourse.scenario.schemas import LABELS, MAPPING, TEXTS, choice, fields, list_of, matching
from k8scourse.scenario.wording.commands import policy_command
from k8scourse.scenario.wording.fields import Argument, ordinal
from k8scourse.scenario.wording.network import describe_connection
from k8scourse.scenario.wording.permissions import describe_request

_POLICIES = list_of(
    fields("podSelector", "namespace", podSelector=MAPPING, **dict.fromkeys(DIRECTIONS, list_of(MAPPING)))
)
_PEERS = {"to": LABELS, "only_from": list_of(LABELS), "namespaces": TEXTS, "from": LABELS, "only_to": TEXTS}
_CONNECTIONS = fields("", "namespace", required=_POLICIES, permitted=_POLICIES, direction=choice(*DIRECTIONS), **_PEERS)
_NEEDED_KEYS = {
    "to": ["only_from"],
    "only_from": ["to"],
    "namespaces": ["to"],
    "from": ["only_to"],
    "only_to": ["from"],
}
_RULE = fields("verbs", verbs=TEXTS, apiGroups=TEXTS, resources=TEXTS, resourceNames=TEXTS, nonResourceURLs=TEXTS)
_RULES = list_of({**_RULE, "dependentRequired": {"resources": ["apiGroups"], "apiGroups": ["resources"]}})
_SUBJECT = matching("^(user .+|group .+|service account .+/.+)$")
_GRANT = fields("subject", "cluster_role", subject=_SUBJECT, namespaces=TEXTS, rules=_RULES)
_ROLES = {"egress": "source", "ingress": "destination"}


@expectation(
    "connections",
    "{to: {app: db}, only_from: [{app: api}]}",
    {**_CONNECTIONS, "dependentRequired": _NEEDED_KEYS, "minProperties": 1},
    words=lambda _: "the policies allow the required connections and no others",
)
def connections(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """The NetworkPolicies allow these connections and no others. [More](tasks.md#networkpolicy-connections)."""
    cluster = answer_backend(context).cluster
    network = cluster.view.network
    if "to" in argument:
        clients = argument["only_from"], argument.get("namespaces", ())
        specs = client_policies(cluster, argument.get("namespace", "default"), argument["to"], *clients)
        argument = {"permitted": specs, "direction": INGRESS}
    if "from" in argument:
        specs = egress_policies(cluster, argument.get("namespace", "default"), argument["from"], argument["only_to"])
        argument = {"permitted": specs, "direction": EGRESS}
    directions = (argument["direction"],) if "direction" in argument else DIRECTIONS
    doubted = None

    def is_allowed_for_now(connection: Connection) -> bool:
        return is_tolerated(doubt_about_connection(network, connection))

    try:
        if "permitted" in argument:
            permitted = reference_policies(argument["permitted"])
            # The cluster has no IPv6, so nothing is required there, but a dual-stack cluster would allow it.
            comparison = PolicyComparison(network, [network.book, permitted], with_ipv6=True)
            if extra := comparison.first_extra(network.book, permitted, directions, ignores=is_allowed_for_now):
                example = _excess_connection(network, permitted, extra, directions)
                doubt = doubt_about_connection(network, extra)
                example = replace(example, symptom="a connection that the goal forbids is still allowed", doubt=doubt)
                doubted = UnmetExpectation(example, command=policy_command(example.source))
                if not doubt:
                    return doubted
        if "required" in argument:
            required = reference_policies(argument["required"])
            comparison = PolicyComparison(network, [network.book, required])
            if extra := comparison.first_extra(required, network.book, directions):
                return _missing_connection(network, extra, directions)
    except TooComplexError as error:
        return UnmetExpectation(Counterexample("policies with only the selectors that the task needs", str(error)))
    return doubted


def _excess_connection(
    network: ClusterNetwork, permitted: PolicyIndex, connection: Connection, directions: Sequence[str]
) -> Counterexample:
    traffic = describe_connection(connection, directions)
    expected = f"{traffic} is denied"
    denying = {side.direction for side in evaluate_connection(connection, permitted, network.behaviour).denying_sides}
    sides = [side for side in network.evaluate(connection).sides if side.direction in denying & set(directions)]
    for side in sides:
        for match in side.matching_rules:
            policy = f"the {match.policy.kind} `{match.policy.name}`"
            rule = f"the {ordinal(int(match.rule.path[-1]))} {side.direction} rule of {policy}"
            path = (match.peer or match.port or match.rule).path
            observed = f"{rule} allows {traffic}, which the goal forbids"
            example = Counterexample(expected, f"{rule} allows it", match.policy.source, path, observed)
            return replace(example, rule=match.rule.path, key=("allowed", side.direction))
    reasons = " and ".join(f"no policy isolates the {_ROLES[side.direction]} for {side.direction}" for side in sides)
    result = f"is allowed, because {reasons}" if reasons else "is allowed"
    return Counterexample(expected, f"it {result}", observed=f"{traffic} {result}", key=("not isolated",))


def _missing_connection(network: ClusterNetwork, connection: Connection, directions: Sequence[str]) -> UnmetExpectation:
    traffic = describe_connection(connection, directions)
    example = Counterexample(
        f"{traffic} is allowed",
        "it is denied",
        observed=f"{traffic} is denied, although the goal needs it",
        symptom="a connection that the goal needs is blocked",
    )
    side = next((side for side in network.evaluate(connection).denying_sides if side.direction in directions), None)
    if side is None:
        return UnmetExpectation(example)
    names = policies_phrase([policy.name for policy in side.policies])
    why = f"{_ROLES[side.direction]} is selected by {names}, and no rule allows this {side.direction}"
    policy = side.policies[-1].source
    example = replace(example, found=f"it is denied: the {why}", because=f"The {why}.", source=policy)
    example = replace(example, path=("spec", side.direction), key=("denied", side.direction, connection.port))
    # The words of a reason need names, which a Pod that may come later does not have.
    exists = all(end.name not in ("", ANOTHER_POD) for end in (connection.source, connection.destination))
    reason = drop_reason(side, connection, network.behaviour, "", connection.port) if exists else None
    return UnmetExpectation(example, reason=reason, command=policy_command(policy if len(side.policies) == 1 else None))


@expectation(
    "permissions",
    "{required: [{subject: user kim, cluster_role: view}]}",
    {**fields(required=list_of(_GRANT), permitted=list_of(_GRANT)), "minProperties": 1},
    needs_start=lambda argument: "permitted" in argument,
    is_about_settings=True,
    words=lambda _: "RBAC grants the required permissions and no others",
)
def permissions(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """RBAC grants what is `required`, and no more than is `permitted`. [More](tasks.md#rbac-permissions)."""
    backend = answer_backend(context)
    policy = backend.cluster.view.policy
    rows = all_rows(backend.cluster.view.registry)
    required = list(parse_permissions(backend, argument.get("required", ())))
    permitted = list(parse_permissions(backend, argument.get("permitted", ())))
    found = excess_permission(policy, backend.start.view.policy, permitted, rows) if "permitted" in argument else None
    found = found or missing_permission(policy, required, rows)
    if found is None:
        return None
    if found.grant:
        found = found._replace(request=_for_existing_object(backend, found, permitted))
    example = _permission_counterexample(backend, found, permitted)
    return permission_witness(backend.cluster, str(found.subject), found.subject.user, found.request, example)


def _for_existing_object(
    backend: AnswerBackend, difference: PermissionDifference, permitted: Sequence[Permissions]
) -> RequestInfo:
    """Name an object that a request for any name would reach, and that the goal does not permit."""
    request = difference.request
    if request.name or not request.is_resource_request or request.verb in ("list", "create", "deletecollection"):
        return request
    rules = [rule for item in permitted if item.subject == difference.subject for rule in item.rules]
    resource = f"{request.resource}.{request.group}".rstrip(".")
    for obj in backend.cluster.view.informers.list(resource):
        named = replace(request, name=obj["metadata"]["name"])
        is_in_scope = obj["metadata"].get("namespace", "") == request.namespace
        if is_in_scope and not any(rule_allows(rule, named) for rule in rules):
            return named
    return request


def parse_permissions(backend: AnswerBackend, entries: Sequence[Argument]) -> Iterator[Permissions]:
    """Yield the entries of `required` or `permitted`, resolving ClusterRoles as they were before the answer."""
    for entry in entries:
        rules = list(entry.get("rules", ()))
        if "cluster_role" in entry:
            role = backend.start.view.policy.cluster_roles.get(entry["cluster_role"])
            if role is None:
                raise UndefinedNameError(f"there is no ClusterRole {entry['cluster_role']} before the answer")
            rules += role.get("rules") or ()
        for namespace in entry.get("namespaces", [""]):
            yield Permissions(parse_subject(entry["subject"]), namespace, rules)


def _permission_counterexample(
    backend: AnswerBackend, difference: PermissionDifference, permitted: Sequence[Permissions]
) -> Counterexample:
    subject, request, grant, index = difference
    if grant is None or grant.role is None:
        return Counterexample(f"the {subject} can {describe_request(request)}", "no rule allows it")
    expected = f"the {subject} cannot {describe_request(request)}"
    binding = grant.binding
    role = grant.role
    before = backend.start.view.policy
    found = f"it is allowed by {grant.nameless_source}"
    scopes = {item.namespace for item in permitted if item.subject == subject}
    if not any(binding is old for old in before.bindings):
        if not scopes:
            path = ("subjects", binding["subjects"].index(grant.subject))
            return Counterexample(expected, found, binding, path)
        if not scopes & {"", grant.namespace}:
            path = ("metadata", "namespace") if grant.namespace else ("kind",)
            return Counterexample(expected, found, binding, path)
    if any(role is old for old in (*before.roles.values(), *before.cluster_roles.values())):
        return Counterexample(expected, found, binding, ("roleRef",))
    source = source_role(backend.cluster.view.policy, role, grant.rules[index]) or role
    path = ("rules", source["rules"].index(grant.rules[index]))
    return Counterexample(expected, found, source, path, rule=path)
