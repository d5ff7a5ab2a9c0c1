"""Authorization expectations (see docs/keywords.md)."""

from collections.abc import Mapping
from typing import Any

from k8scourse.kube.apiserver.request import Request, read_url
from k8scourse.kube.apiserver.users import ANONYMOUS
from k8scourse.scenario.context import ScenarioContext
from k8scourse.scenario.findings import AccessReviewResult, Observed
from k8scourse.scenario.keywords import UndefinedNameError, UnmetExpectation, expectation
from k8scourse.scenario.values import contains_all, matches_subset

Argument = Mapping[str, Any]

_REVIEWS = "/apis/authorization.k8s.io/v1"
_ATTRIBUTES = {"api_group": "group", **{name: name for name in ("resource", "subresource", "name", "namespace")}}
_DENIED_CODES = (401, 403)


@expectation("can_i")
def can_i(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """Check the result of a SubjectAccessReview for exactly this user and these groups."""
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


@expectation("rules")
def rules(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """Check the rules that a SelfSubjectRulesReview returns for the user."""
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


@expectation("can_request")
def can_request(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """Check whether a request is allowed, discarding any changes that it makes."""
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


@expectation("request_attributes")
def request_attributes(_: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """Check a request's authorization attributes. Unlisted attributes must be empty."""
    info = Request(argument["method"], *read_url(argument["url"])).info
    found = {
        "resource_request": info.is_resource_request,
        "verb": info.verb,
        "api_group": info.group,
        "resource": info.resource,
        "subresource": info.subresource,
        "namespace": info.namespace,
        "name": info.name,
    }
    expected = {key: argument.get(key, key == "resource_request" or "") for key in found}
    return (
        None
        if found == expected
        else UnmetExpectation(Observed({key: value for key, value in found.items() if value != ""}))
    )
