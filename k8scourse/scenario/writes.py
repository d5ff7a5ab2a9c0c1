"""Actions that modify objects, run kubectl, send requests or advance time (see docs/keywords.md)."""

import json
import re
from collections.abc import Mapping
from typing import Any

from k8scourse.scenario.context import ScenarioContext
from k8scourse.scenario.keywords import action
from k8scourse.scenario.response import ActionResponse
from k8scourse.scenario.values import nanoseconds

Argument = Mapping[str, Any]

_PATCH_TYPES = {
    "strategic": "application/strategic-merge-patch+json",
    "merge": "application/merge-patch+json",
    "json": "application/json-patch+json",
}
_UNPRINTABLE = re.compile("[\x7f-\x9f\ufeff\ufffe\uffff]")
_NANOSECONDS = 1_000_000_000


def _identity(argument: Argument) -> dict[str, Any]:
    """Return the user and groups keyword arguments, or none for the superuser."""
    return {"user": argument["user"], "groups": argument.get("groups", ())} if "user" in argument else {}


def as_text(value: Any) -> str:
    """Serialize an object as text that is valid JSON and YAML. Strings are returned unchanged."""
    if isinstance(value, str):
        return value
    text = json.dumps(value, ensure_ascii=False, indent=1)
    return _UNPRINTABLE.sub(lambda match: f"\\u{ord(match[0]):04x}", text)


def _file_command(verb: str) -> None:
    @action(verb, has_response=True)
    def act(context: ScenarioContext, argument: str | Argument) -> ActionResponse:
        wrapped: Argument = {"object": argument}
        if not isinstance(argument, str) and "object" in argument and "kind" not in argument:
            wrapped = argument
        command = f"{verb} -f - {wrapped.get('flags', '')}".strip()
        return context.backend.kubectl(command, stdin=as_text(wrapped["object"]), **_identity(wrapped))


for _verb in ("apply", "create", "replace"):
    _file_command(_verb)


def _url(context: ScenarioContext, argument: Argument) -> str:
    return context.backend.url(
        argument["kind"],
        argument.get("apiVersion"),
        namespace=argument.get("namespace", "default"),
        name=argument["name"],
        subresource=argument.get("subresource"),
    )


@action("patch", has_response=True)
def patch(context: ScenarioContext, argument: Argument) -> ActionResponse:
    content_type = _PATCH_TYPES[argument.get("type", "strategic")]
    return context.backend.request(
        "PATCH", _url(context, argument), body=argument["patch"], content_type=content_type, **_identity(argument)
    )


@action("delete", has_response=True)
def delete(context: ScenarioContext, argument: Argument) -> ActionResponse:
    """Send a raw DELETE with only the options that the scenario specifies."""
    options: dict[str, Any] = {}
    if "propagation" in argument:
        options["propagationPolicy"] = argument["propagation"]
    if "grace_period" in argument:
        options["gracePeriodSeconds"] = nanoseconds(argument["grace_period"]) // _NANOSECONDS
    if "uid" in argument:
        options["preconditions"] = {"uid": argument["uid"]}
    body = {"kind": "DeleteOptions", "apiVersion": "v1", **options} if options else None
    return context.backend.request("DELETE", _url(context, argument), body=body, **_identity(argument))


@action("kubectl", has_response=True)
def kubectl(context: ScenarioContext, argument: str | Argument) -> ActionResponse:
    wrapped: Argument = {"command": argument} if isinstance(argument, str) else argument
    stdin = as_text(wrapped["stdin"]) if "stdin" in wrapped else None
    return context.backend.kubectl(wrapped["command"], stdin=stdin)


@action("shell", has_response=True, fills=False)
def shell(context: ScenarioContext, script: str) -> ActionResponse:
    return context.backend.shell(script)


@action("request", has_response=True)
def request(context: ScenarioContext, argument: Argument) -> ActionResponse:
    return context.backend.request(
        argument["method"],
        argument["url"],
        body=argument.get("body"),
        content_type=argument.get("content_type"),
        **_identity(argument),
    )


@action("watch")
def watch(context: ScenarioContext, argument: Argument) -> ActionResponse:
    """Collect watch events. The response is available only by name and does not replace the most recent one."""
    return context.backend.watch(argument["url"], nanoseconds(argument["for"]), **_identity(argument))


@action("run")
def run(context: ScenarioContext, argument: str) -> None:
    context.backend.run(nanoseconds(argument))
