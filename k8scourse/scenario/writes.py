"""Actions that modify objects, run kubectl, send requests, set metrics or advance time (see docs/keywords.md)."""

import json
import re
from collections.abc import Mapping
from typing import Any

from k8scourse.scenario.cluster_schema import METRIC
from k8scourse.scenario.context import ScenarioContext
from k8scourse.scenario.keywords import action
from k8scourse.scenario.response import ActionResponse
from k8scourse.scenario.schemas import (
    DURATION,
    FLAG,
    OBJECT,
    TEXT,
    TEXT_LIST,
    choice,
    each,
    either,
    fields,
    of_type,
)
from k8scourse.scenario.values import nanoseconds

Argument = Mapping[str, Any]

_PATCH_TYPES = {
    "strategic": "application/strategic-merge-patch+json",
    "merge": "application/merge-patch+json",
    "json": "application/json-patch+json",
}
_UNPRINTABLE = re.compile("[\x7f-\x9f\ufeff\ufffe\uffff]")
_NANOSECONDS = 1_000_000_000
_MANIFEST = either(TEXT, OBJECT, fields("object", "flags user", object=either(TEXT, OBJECT), groups=TEXT_LIST))
_BODY = of_type("object", "array")


def _identity(argument: Argument) -> dict[str, Any]:
    """Return the user and groups keyword arguments, or none for the superuser."""
    return {"user": argument["user"], "groups": argument.get("groups", ())} if "user" in argument else {}


def as_text(value: Any) -> str:
    """Serialize an object as text that is valid JSON and YAML. Strings are returned unchanged."""
    if isinstance(value, str):
        return value
    text = json.dumps(value, ensure_ascii=False, indent=1)
    return _UNPRINTABLE.sub(lambda match: f"\\u{ord(match[0]):04x}", text)


def _send_manifest(context: ScenarioContext, verb: str, argument: str | Argument) -> ActionResponse:
    wrapped: Argument = {"object": argument}
    if not isinstance(argument, str) and "object" in argument and "kind" not in argument:
        wrapped = argument
    command = f"{verb} -f - {wrapped.get('flags', '')}".strip()
    return context.backend.kubectl(command, stdin=as_text(wrapped["object"]), **_identity(wrapped))


@action("apply", "{apiVersion: v1, kind: ConfigMap, metadata: {name: c}}", _MANIFEST, has_response=True)
def apply(context: ScenarioContext, argument: str | Argument) -> ActionResponse:
    """Applies this object, or a text of YAML. `{object: OBJECT, flags: FLAGS, user: NAME}` adds options."""
    return _send_manifest(context, "apply", argument)


@action("create", "{apiVersion: v1, kind: ConfigMap, metadata: {name: c}}", _MANIFEST, has_response=True)
def create(context: ScenarioContext, argument: str | Argument) -> ActionResponse:
    """Creates this object. It has the options of `apply`."""
    return _send_manifest(context, "create", argument)


@action("replace", "{apiVersion: v1, kind: ConfigMap, metadata: {name: c}}", _MANIFEST, has_response=True)
def replace(context: ScenarioContext, argument: str | Argument) -> ActionResponse:
    """Replaces this object. It has the options of `apply`."""
    return _send_manifest(context, "replace", argument)


def _url(context: ScenarioContext, argument: Argument) -> str:
    return context.backend.url(
        argument["kind"],
        argument.get("apiVersion"),
        namespace=argument.get("namespace", "default"),
        name=argument["name"],
        subresource=argument.get("subresource"),
    )


@action(
    "patch",
    "{kind: Deployment, name: web, patch: {spec: {replicas: 3}}}",
    fields(
        "kind name patch",
        "apiVersion namespace subresource user",
        type=choice(*_PATCH_TYPES),
        patch=_BODY,
        groups=TEXT_LIST,
    ),
    has_response=True,
)
def patch(context: ScenarioContext, argument: Argument) -> ActionResponse:
    """Patches an object. `type` is `strategic` by default, and may be `merge` or `json`."""
    content_type = _PATCH_TYPES[argument.get("type", "strategic")]
    return context.backend.request(
        "PATCH", _url(context, argument), body=argument["patch"], content_type=content_type, **_identity(argument)
    )


@action(
    "delete",
    "{kind: Pod, name: p, propagation: Foreground}",
    fields("kind name", "apiVersion namespace propagation uid user", grace_period=DURATION, groups=TEXT_LIST),
    has_response=True,
)
def delete(context: ScenarioContext, argument: Argument) -> ActionResponse:
    """Sends a DELETE request with only these options, and does not wait for the object to be gone."""
    options: dict[str, Any] = {}
    if "propagation" in argument:
        options["propagationPolicy"] = argument["propagation"]
    if "grace_period" in argument:
        options["gracePeriodSeconds"] = nanoseconds(argument["grace_period"]) // _NANOSECONDS
    if "uid" in argument:
        options["preconditions"] = {"uid": argument["uid"]}
    body = {"kind": "DeleteOptions", "apiVersion": "v1", **options} if options else None
    return context.backend.request("DELETE", _url(context, argument), body=body, **_identity(argument))


@action(
    "kubectl",
    "get pods -o wide",
    either(TEXT, fields("command", stdin=either(TEXT, OBJECT), may_fail=FLAG)),
    has_response=True,
)
def kubectl(context: ScenarioContext, argument: str | Argument) -> ActionResponse:
    """Runs kubectl. `{command: COMMAND, may_fail: true}` lets it fail, and `stdin` gives it input."""
    wrapped: Argument = {"command": argument} if isinstance(argument, str) else argument
    stdin = as_text(wrapped["stdin"]) if "stdin" in wrapped else None
    return context.backend.kubectl(wrapped["command"], stdin=stdin)


@action("shell", "kubectl get nodes | wc -l", TEXT, has_response=True, fills=False)
def shell(context: ScenarioContext, script: str) -> ActionResponse:
    """Runs a script in the simulated shell."""
    return context.backend.shell(script)


@action(
    "request",
    "{method: GET, url: /api/v1/pods, user: ann, as: r}",
    fields(
        "method url",
        "content_type user as",
        method=choice("GET", "POST", "PUT", "PATCH", "DELETE"),
        body=_BODY,
        groups=TEXT_LIST,
    ),
    has_response=True,
)
def request(context: ScenarioContext, argument: Argument) -> ActionResponse:
    """Sends a request to the API server. `as` names the response."""
    return context.backend.request(
        argument["method"],
        argument["url"],
        body=argument.get("body"),
        content_type=argument.get("content_type"),
        **_identity(argument),
    )


@action(
    "watch",
    '{url: "/api/v1/pods?watch=1", for: 2s, as: w}',
    fields("url for as", "user", **each("for", DURATION), groups=TEXT_LIST),
)
def watch(context: ScenarioContext, argument: Argument) -> ActionResponse:
    """Collects the events of a watch for this time. Only `watched` can check them."""
    return context.backend.watch(argument["url"], nanoseconds(argument["for"]), **_identity(argument))


@action("run", "5m", DURATION)
def run(context: ScenarioContext, argument: str) -> None:
    """Advances the clock."""
    context.backend.run(nanoseconds(argument))


@action("metric", "{kind: Deployment, name: web, resource: cpu, value: 90m}", METRIC, is_load=True)
def metric(context: ScenarioContext, argument: Argument) -> None:
    """Sets what each Pod uses.

    `{kind: ScaledObject, name: worker, trigger: 0, value: 12}` sets what KEDA reads, and `{external: queue_depth,
    value: 100}` an external metric.
    """
    context.backend.measure(argument)
