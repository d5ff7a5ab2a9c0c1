"""Authorization expectations (see docs/keywords.md)."""

from collections.abc import Mapping
from typing import Any

from k8scourse.kube.apiserver.users import ANONYMOUS
from k8scourse.scenario.context import ScenarioContext
from k8scourse.scenario.findings import AccessReviewResult, Observed
from k8scourse.scenario.keywords import UndefinedNameError, UnmetExpectation, expectation
from k8scourse.scenario.schemas import (
    FLAG,
    INTEGER,
    MAPPING,
    TEXT_LIST,
    TEXT_OR_TEXTS,
    TRUE,
    choice,
    fields,
    list_of,
)
from k8scourse.scenario.values import contains_all, matches_subset
from k8scourse.scenario.wording import permissions

Argument = Mapping[str, Any]

_REVIEWS = "/apis/authorization.k8s.io/v1"
_ATTRIBUTES = {"api_group": "group", **{name: name for name in ("resource", "subresource", "name", "namespace")}}
_DENIED_CODES = (401, 403)


@expectation(
    "can_i",
    "{user: ann, verb: get, api_group: apps, resource: deployments, namespace: dev, allowed: true}",
    fields(
        "user verb allowed",
        "api_group resource subresource name namespace url reason",
        groups=TEXT_LIST,
        allowed=FLAG,
        reason_contains=TEXT_OR_TEXTS,
    ),
    words=permissions.can_i,
    is_symptom=True,
    is_about_settings=True,
)
def can_i(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """A SubjectAccessReview for exactly this user and these `groups` has this result."""
    spec: dict[str, Any] = {"user": argument["user"], "groups": argument.get("groups", [])}
    if "url" in argument:
        spec["nonResourceAttributes"] = {"verb": argument["verb"], "path": argument["url"]}
    else:
        requested = {name: argument[word] for word, name in _ATTRIBUTES.items() if word in argument}
        spec["resourceAttributes"] = {"verb": argument["verb"], **requested}
    found = _review(context, "subjectaccessreviews", spec)
    allowed, reason = found["allowed"], found.get("reason", "")
    fits = (
        allowed == argument["allowed"]
        and ("reason" not in argument or reason == argument["reason"])
        and ("reason_contains" not in argument or contains_all(reason, argument["reason_contains"]))
    )
    return None if fits else UnmetExpectation(AccessReviewResult(allowed, reason))


@expectation(
    "rules",
    '{user: ann, namespace: dev, includes: [{apiGroups: [""], resources: [pods], verbs: [get]}]}',
    fields(
        "user", "namespace", groups=TEXT_LIST, includes=list_of(MAPPING), excludes=list_of(MAPPING), incomplete=FLAG
    ),
    words=permissions.rules,
    is_about_settings=True,
)
def rules(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """`kubectl auth can-i --list` shows the user these rules, and none of those in `excludes`."""
    spec = {"namespace": argument.get("namespace", "default")}
    found = _review(context, "selfsubjectrulesreviews", spec, argument["user"], argument.get("groups", ()))
    listed = [*found["resourceRules"], *found["nonResourceRules"]]
    fits = (
        all(any(matches_subset(rule, expected) for rule in listed) for expected in argument.get("includes", ()))
        and not any(matches_subset(rule, expected) for rule in listed for expected in argument.get("excludes", ()))
        and ("incomplete" not in argument or found["incomplete"] == argument["incomplete"])
    )
    return None if fits else UnmetExpectation(Observed({"incomplete": found["incomplete"], "rules": listed}))


def _review(
    context: ScenarioContext, plural: str, spec: Any, user: str | None = None, groups: Any = ()
) -> dict[str, Any]:
    answer = context.backend.request("POST", f"{_REVIEWS}/{plural}", body={"spec": spec}, user=user, groups=groups)
    if not answer.ok:
        raise UndefinedNameError(f"the review was {answer}")
    return answer.body["status"]


@expectation(
    "can_request",
    "{user: ann, method: GET, url: /api/v1/nodes, allowed: false}",
    fields(
        "method url allowed",
        "user message",
        groups=TEXT_LIST,
        unauthenticated=TRUE,
        token=choice("invalid"),
        impersonate=fields("", "user", groups=TEXT_LIST),
        allowed=FLAG,
        code=INTEGER,
        message_contains=TEXT_OR_TEXTS,
    ),
    words=permissions.can_request,
    is_symptom=True,
    is_about_settings=True,
)
def can_request(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """The API server allows or denies this request. Any change that it makes is discarded."""
    user, headers = argument.get("user"), _headers(argument)
    if "unauthenticated" in argument or "token" in argument:
        user = ANONYMOUS
    answer = context.backend.try_request(
        argument["method"], argument["url"], user=user, groups=argument.get("groups", ()), headers=headers
    )
    code = answer.code or 0
    if argument["allowed"]:
        return UnmetExpectation(answer) if code in _DENIED_CODES else None
    fits = (
        code == argument.get("code", _DENIED_CODES[1])
        and ("message" not in argument or answer.message == argument["message"])
        and ("message_contains" not in argument or contains_all(answer.message, argument["message_contains"]))
    )
    return None if fits else UnmetExpectation(answer)


def _headers(argument: Argument) -> dict[str, str]:
    expected = argument.get("impersonate", {})
    headers = {"impersonate-user": expected["user"]} if "user" in expected else {}
    if expected.get("groups"):
        headers["impersonate-group"] = "\n".join(expected["groups"])
    if "token" in argument:
        headers["authorization"] = f"Bearer {argument['token']}"
    return headers
