"""The SelfSubjectRulesReview handler, which lists a user's permissions in a namespace.

Sources: pkg/registry/authorization/selfsubjectrulesreview/rest.go, authorization/union/union.go RulesFor,
plugin/pkg/auth/authorizer/{rbac/rbac,node/node_authorizer}.go RulesFor
"""

from collections.abc import Iterable

from k8scourse.kube.apiserver import writing
from k8scourse.kube.apiserver.authorization.escalation import FULL_AUTHORITY
from k8scourse.kube.apiserver.authorization.node import node_identity
from k8scourse.kube.apiserver.authorization.rules import Rule
from k8scourse.kube.apiserver.request_context import RequestContext
from k8scourse.kube.machinery import status
from k8scourse.kube.machinery.field import aggregate_texts
from k8scourse.kube.machinery.objects import Object

NODE_RULES_UNSUPPORTED = "node authorizer does not support user rule resolution"
"""The message from RulesFor in node_authorizer.go."""


def review_rules(call: RequestContext) -> Object:
    """Return the user's rules in the spec's namespace. Raises ApiError 400 if the namespace is missing.

    The list is incomplete for a kubelet, whose permissions depend on its pods.
    """
    namespace = (writing.read_body(call, call.request.body).get("spec") or {}).get("namespace")
    if not namespace:
        raise status.bad_request("no namespace on request")
    modes = call.server.options.modes
    grants = list(call.server.rbac.policy.grants(call.user, namespace)) if "RBAC" in modes else []
    rules = [rule for grant in grants for rule in grant.rules]
    # AlwaysAllow contributes wildcard rules.
    rules += FULL_AUTHORITY if "AlwaysAllow" in modes else ()
    is_node = "Node" in modes and node_identity(call.user) is not None
    errors = [NODE_RULES_UNSUPPORTED] if is_node else []
    errors += [grant.error for grant in grants if grant.error]
    found = {
        "resourceRules": _select_rules(rules, "resources", ("verbs", "apiGroups", "resources", "resourceNames")),
        "nonResourceRules": _select_rules(rules, "nonResourceURLs", ("verbs", "nonResourceURLs")),
        # The Node authorizer cannot enumerate its permissions.
        "incomplete": is_node,
    }
    if errors:
        found["evaluationError"] = aggregate_texts(errors)
    return {
        "kind": call.resource.kind,
        "apiVersion": call.resource.group_version,
        "metadata": {},
        # Upstream always returns an empty spec.
        "spec": {},
        "status": found,
    }


def _select_rules(rules: Iterable[Rule], required: str, fields: tuple[str, ...]) -> list[Object]:
    """Return the rules that set the field *required*, reduced to *fields*."""
    # A rule with resources and URLs occurs in both lists.
    return [{name: rule[name] for name in fields if rule.get(name)} for rule in rules if rule.get(required)]
