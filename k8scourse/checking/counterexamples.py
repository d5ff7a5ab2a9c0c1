"""The witness of a goal about access: one connection or request on which the answer and the task disagree."""

import shlex
from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Any

from k8scourse.analysis.access.denials import denial_reason
from k8scourse.analysis.access.subjects import parse_subject
from k8scourse.api import Cluster
from k8scourse.kube.apiserver.authorization.rbac import Grant
from k8scourse.kube.apiserver.authorization.rules import rule_allows
from k8scourse.kube.apiserver.request import Request, RequestInfo, read_url
from k8scourse.kube.apiserver.users import AUTHENTICATED_GROUP, UserInfo
from k8scourse.kube.machinery.fieldpath import Path
from k8scourse.scenario.findings import AccessReviewResult, FailedExpectation
from k8scourse.scenario.keywords import UnmetExpectation
from k8scourse.scenario.outcome import Failure
from k8scourse.scenario.wording.fields import ordinal
from k8scourse.scenario.wording.permissions import describe_request


@dataclass(frozen=True, slots=True)
class Counterexample:
    """A connection or request on which the answer and the task disagree, and the field that is responsible."""

    expected: str
    found: str
    source: Mapping[str, Any] | None = None
    """The stored object that is responsible, if known."""
    path: Path = ()
    observed: str = ""
    """What is true instead of `expected`, and why, in a clause that stands alone."""
    symptom: str = ""
    """The same without the rule, port or resource, which the learner may have to find."""
    because: str = ""
    """A sentence with the bindings that allow a request."""
    rule: Path = ()
    """The whole rule in `source` that allows it."""
    key: tuple[object, ...] = ()
    """What the same counterexample has in common in two answers."""
    doubt: str = ""
    """Why the answer may be right all the same."""

    def __str__(self) -> str:
        return self.found


def permission_witness(
    cluster: Cluster, who: str, user: UserInfo, request: RequestInfo, example: Counterexample
) -> UnmetExpectation:
    """Add to an *example* what RBAC decides about its request, and why. *who* names the user, without an article."""
    policy = cluster.view.policy
    grants = [grant for grant in policy.grants(user, request.namespace) if _allowing_rule(grant, request) is not None]
    action = describe_request(request)
    if grants:
        observed = f"the {who} can {action}, which the goal forbids"
        symptom = f"the {who} can do more than the goal allows"
    else:
        observed = f"the {who} cannot {action}, which the goal needs"
        symptom = f"the {who} is denied a request that the goal needs"
    because = " ".join(_how_allowed(grant, request) for grant in grants[:3])
    key = bool(grants), who, request.verb, request.resource, request.subresource, bool(request.namespace)
    return UnmetExpectation(
        replace(example, observed=observed, symptom=symptom, because=because, key=key),
        reason=None if grants or not request.is_resource_request else denial_reason(policy, user, request),
        command=_can_i_command(user, request),
        shows="yes" if grants else "no",
    )


def _allowing_rule(grant: Grant, request: RequestInfo) -> int | None:
    return next((index for index, rule in enumerate(grant.rules) if rule_allows(rule, request)), None)


def _how_allowed(grant: Grant, request: RequestInfo) -> str:
    binding, role = grant.binding, grant.binding["roleRef"]
    group = f" to the group `{grant.subject['name']}`" if grant.subject["kind"] == "Group" else ""
    # Nobody counts the rules of a default role such as `edit`.
    rule = f"the {ordinal(_allowing_rule(grant, request) or 0)} rule of " if 1 < len(grant.rules) <= 5 else ""
    way = f"{rule}the {role['kind']} `{role['name']}`"
    return f"The {binding['kind']} `{binding['metadata']['name']}` allows it{group}, with {way}."


def _can_i_command(user: UserInfo, request: RequestInfo) -> str:
    target = f"{request.resource}.{request.group}".rstrip(".") + (f"/{request.name}" if request.name else "")
    words = ["kubectl", "auth", "can-i", request.verb, target or request.path]
    words += [f"--subresource={request.subresource}"] if request.subresource else []
    words += ["-n", request.namespace] if request.namespace else ["-A"] if request.is_resource_request else []
    implied = parse_subject(user.name).user.groups if user.name else (AUTHENTICATED_GROUP,)
    groups = [f"--as-group={group}" for group in user.groups if group not in implied]
    return shlex.join([*words, f"--as={user.name or 'someone'}", *groups])


def with_permission_witness(cluster: Cluster, failure: Failure) -> Failure:
    """Give a failed `can_i` or `can_request` the same witness as `permissions`. Any other failure stays as it is."""
    expected = failure.expected
    if not isinstance(expected, FailedExpectation) or expected.word not in ("can_i", "can_request"):
        return failure
    argument = expected.argument
    if "user" not in argument or "impersonate" in argument:
        return failure
    subject = parse_subject(argument["user"])
    user = UserInfo(argument["user"], tuple(dict.fromkeys([*argument.get("groups", ()), *subject.user.groups])))
    if not isinstance(failure.found, AccessReviewResult):
        request = Request(argument["method"], *read_url(argument["url"])).info
    elif "url" in argument:
        request = RequestInfo(argument["verb"], argument["url"])
    else:
        attributes = {name: argument.get(name, "") for name in ("namespace", "resource", "subresource", "name")}
        request = RequestInfo(argument["verb"], "", True, argument.get("api_group", ""), **attributes)
    unmet = permission_witness(cluster, str(subject), user, request, Counterexample("", str(failure.found)))
    if (unmet.shows == "yes") == argument["allowed"]:
        return failure  # Something else than RBAC has decided.
    return replace(failure, found=unmet.found, reason=unmet.reason, command=unmet.command, shows=unmet.shows)
