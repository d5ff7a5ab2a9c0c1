"""Describes authorization expectations and denied requests."""

import re

from k8scourse.kube.apiserver.request import Request, RequestInfo, read_url
from k8scourse.scenario.findings import AccessReviewResult
from k8scourse.scenario.wording.fields import Argument, plain

_SERVICE_ACCOUNT = re.compile(r"system:serviceaccount:([^:]+):([^:]+)")
_ANY = "any"
"""The placeholder that tasks use when an object's name is irrelevant."""

_CAN_I_KEYS = {"user", "groups", "verb", "api_group", "resource", "subresource", "name", "namespace", "url", "allowed"}
_CAN_REQUEST_KEYS = {"user", "groups", "method", "url", "allowed"}


def can_i(argument: Argument, *, is_fact: bool = False) -> str | None:
    """Describe an access review, such as `kim, a member of search, must not list secrets in gamma`."""
    if not argument.keys() <= _CAN_I_KEYS:
        return None
    what = (
        argument["url"]
        if "url" in argument
        else f"{_resource(argument)}{_namespace_suffix(argument) or ' cluster-wide'}"
    )
    return f"{_describe_subject(argument)} {_modal_verb(argument, is_fact=is_fact)} {argument['verb']} {what}"


def can_request(argument: Argument, *, is_fact: bool = False) -> str | None:
    """Describe a request permission, such as `the service account mailer may list pods in the namespace shop`."""
    if not argument.keys() <= _CAN_REQUEST_KEYS or "user" not in argument:
        return None
    request = Request(argument["method"], *read_url(argument["url"])).info
    return f"{_describe_subject(argument)} {_modal_verb(argument, is_fact=is_fact)} {describe_request(request)}"


def rules(argument: Argument) -> str:
    """Describe a rules review, such as `the rules of kim in shop allow get on pods`."""
    parts = [f"allow {_rule(rule)}" for rule in argument.get("includes", ())]
    parts += [f"do not allow {_rule(rule)}" for rule in argument.get("excludes", ())]
    if "incomplete" in argument:
        parts.append(f"are {'incomplete' if argument['incomplete'] else 'complete'}")
    return f"the rules of {_describe_subject(argument)} in {argument.get('namespace', 'default')} {' and '.join(parts)}"


def describe_review(argument: Argument, found: AccessReviewResult) -> str:
    """Describe the result of `can_i`, naming the missing permission (`create on pods/exec`) if no rule allowed it."""
    if found.allowed or found.reason:
        return str(found)
    group = f" in the API group {argument['api_group']}" if argument.get("api_group") else ""
    what = argument["url"] if "url" in argument else f"{_resource(argument)}{group}{_namespace_suffix(argument)}"
    return f"denied: no rule allows {argument['verb']} on {what}"


def describe_request(request: RequestInfo) -> str:
    """Describe a request, such as `delete deployments.apps in the namespace shop`."""
    if not request.is_resource_request:
        return f"{request.verb} {request.path}"
    resource = ".".join(filter(None, (request.resource, request.group)))
    subresource = f"/{request.subresource}" if request.subresource else ""
    name = f" named {request.name}" if request.name else ""
    scope = f"in the namespace {request.namespace}" if request.namespace else "cluster-wide"
    return f"{request.verb} {resource}{subresource}{name} {scope}"


def _describe_subject(argument: Argument) -> str:
    user = str(argument["user"])
    if account := _SERVICE_ACCOUNT.fullmatch(user):
        foreign = argument.get("namespace", account[1]) != account[1]
        return f"the service account {account[2]}{f' of {account[1]}' if foreign else ''}"
    groups = " and ".join(map(str, argument.get("groups", ())))
    return f"{user}, a member of {groups}," if groups else user


def _modal_verb(argument: Argument, *, is_fact: bool) -> str:
    if is_fact:
        return "can" if argument["allowed"] else "cannot"
    return "may" if argument["allowed"] else "must not"


def _resource(argument: Argument) -> str:
    words = str(argument["resource"])
    if "subresource" in argument:
        words += f"/{argument['subresource']}"
    if argument.get("name", _ANY) == _ANY:
        return words
    return f"{words} {'of' if 'subresource' in argument else 'named'} {argument['name']}"


def _namespace_suffix(argument: Argument) -> str:
    return f" in {argument['namespace']}" if "namespace" in argument else ""


def _rule(rule: Argument) -> str:
    about = [*rule.get("resources", ()), *rule.get("nonResourceURLs", ())]
    if not rule.get("verbs") or not about:
        return plain(rule)
    names = f" named {' or '.join(rule['resourceNames'])}" if rule.get("resourceNames") else ""
    return f"{', '.join(rule['verbs'])} on {', '.join(about)}{names}"
