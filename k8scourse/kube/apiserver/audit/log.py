"""Audit events, in the order in which an API server writes them.

A request is logged when it is received and when its response is complete. Long-running requests, such as watches, are
also logged when the response starts. Source IP addresses are not simulated.
"""

import json
from collections.abc import Mapping, Sequence
from typing import Any, overload
from urllib.parse import urlencode

from k8scourse.kube.apiserver.audit.policy import (
    COMPLETE,
    NONE,
    RECEIVED,
    REQUEST,
    REQUEST_RESPONSE,
    STARTED,
    AuditPolicy,
    RequestAuditConfig,
)
from k8scourse.kube.apiserver.request import Request, RequestInfo
from k8scourse.kube.apiserver.users import UserInfo
from k8scourse.kube.machinery.copying import copy_json
from k8scourse.kube.machinery.json_body import parse_json
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.timestamps import format_micro_time
from k8scourse.simulation.engine import Engine

# The fields of Event in the order of its Go struct, which is the order in which a real server writes them.
_FIELD_ORDER = (
    *("kind", "apiVersion", "level", "auditID", "stage", "requestURI", "verb", "user", "impersonatedUser"),
    *("authenticationMetadata", "userAgent", "objectRef", "responseStatus", "requestObject", "responseObject"),
    *("requestReceivedTimestamp", "stageTimestamp", "annotations"),
)
# Long-running requests, which also log ResponseStarted (longRunningRequestCheck).
_LONG_VERBS = ("watch", "proxy")
_LONG_SUBRESOURCES = ("attach", "exec", "proxy", "log", "portforward")


class AuditLog(Sequence[Object]):
    """A sequence of audit.k8s.io/v1 events. `str()` returns the log file in JSON Lines format."""

    def __init__(self, policy: AuditPolicy, events: Sequence[Object] = ()) -> None:
        self._policy = policy
        self._events = list(events)

    @overload
    def __getitem__(self, index: int) -> Object: ...
    @overload
    def __getitem__(self, index: slice) -> list[Object]: ...
    def __getitem__(self, index: int | slice) -> Object | list[Object]:
        return self._events[index]

    def __len__(self) -> int:
        return len(self._events)

    def __str__(self) -> str:
        # Compact JSON Lines, as written to --audit-log-path.
        return "".join(f"{json.dumps(event, separators=(',', ':'))}\n" for event in self._events)

    def __repr__(self) -> str:
        return f"<AuditLog events={len(self)}>"

    def fork(self) -> AuditLog:
        """Return an independent copy of the log."""
        # Events are never changed once written, hence the new list can share them.
        return AuditLog(self._policy, self._events)

    def begin(self, request: Request, info: RequestInfo, user: UserInfo | None, engine: Engine) -> AuditEvent | None:
        """Log a received request and return its event, or None if the policy excludes it."""
        config = self._policy.evaluate(user, info)
        if config.level == NONE:
            return None
        record = AuditEvent(self._events, config, request, info, user, engine)
        # Failed authentication has no RequestReceived stage, because its filter (withFailedAudit) runs first.
        if user is not None:
            record.write(RECEIVED)
        return record


class AuditEvent:
    """The audit record of one request."""

    __slots__ = ("_authenticated", "_config", "_engine", "_event", "_events", "_info")

    def __init__(
        self,
        events: list[Object],
        config: RequestAuditConfig,
        request: Request,
        info: RequestInfo,
        user: UserInfo | None,
        engine: Engine,
    ) -> None:
        self._events, self._config, self._info, self._engine = events, config, info, engine
        self._authenticated = user is not None
        """Whether authentication succeeded. A 401 logs only ResponseStarted."""
        query = f"?{urlencode(request.query)}" if request.query else ""
        now = format_micro_time(engine.now)
        event: Object = {
            "kind": "Event",
            "apiVersion": "audit.k8s.io/v1",
            "level": config.level,
            "auditID": engine.names.uid("", "AuditEvent", ""),
            "stage": "",
            "requestURI": f"{request.path}{query}",
            "verb": info.verb,
            "user": {} if user is None else _user(user),
            "userAgent": request.headers.get("user-agent", ""),
            "objectRef": _reference(info, request.body) if info.is_resource_request else None,
            "requestReceivedTimestamp": now,
            "stageTimestamp": now,
        }
        # Empty fields are left out, as Go's omitempty does; `stage` changes later, and `user` has no omitempty.
        self._event = {key: value for key, value in event.items() if value or key in ("stage", "user")}
        # The body may contain Secret data, which is why policies log Secrets at the Metadata level.
        if config.level in (REQUEST, REQUEST_RESPONSE) and info.is_resource_request and request.body is not None:
            self._event["requestObject"] = self._omit_managed_fields(_request_body(request))

    def record_impersonation(self, user: UserInfo, constraint: str) -> None:
        """Record the impersonated user and the impersonation constraint."""
        self._event = {**self._event, "impersonatedUser": _user(user)}
        if constraint:
            self._event["authenticationMetadata"] = {"impersonationConstraint": constraint}

    def end(self, code: int, body: Any, annotations: Mapping[str, str]) -> None:
        """Log the response."""
        # metadata is there even when nothing is in it: responseStatus is a metav1.Status.
        response_status: Object = {"metadata": {}}
        if isinstance(body, dict) and body.get("kind") == "Status":
            known = ("status", "message", "reason", "details")
            response_status |= {key: body[key] for key in known if body.get(key)}
        changes: Object = {"responseStatus": {**response_status, "code": code}}
        if self._config.level == REQUEST_RESPONSE and self._info.is_resource_request and isinstance(body, dict):
            changes["responseObject"] = self._omit_managed_fields(body)
        if annotations:
            # Go writes maps in the order of their keys.
            changes["annotations"] = dict(sorted(annotations.items()))
        self._event = {**self._event, **changes, "stageTimestamp": format_micro_time(self._engine.now)}
        if not self._authenticated or self._info.verb in _LONG_VERBS or self._info.subresource in _LONG_SUBRESOURCES:
            self.write(STARTED)
        if self._authenticated:
            self.write(COMPLETE)

    def write(self, stage: str) -> None:
        """Add an event, unless the policy leaves out this stage."""
        if stage not in self._config.omitted_stages:
            # The stage goes into a copy: the same event is written again at the next one.
            event = {**self._event, "stage": stage}
            self._events.append({key: event[key] for key in _FIELD_ORDER if key in event})

    def _omit_managed_fields(self, obj: Any) -> Any:
        if not self._config.omits_managed_fields or not isinstance(obj, dict):
            return obj
        found = {**obj}
        if isinstance(obj.get("metadata"), dict):
            found["metadata"] = {key: value for key, value in obj["metadata"].items() if key != "managedFields"}
        # Each list item has its own managedFields.
        if isinstance(obj.get("items"), list):
            found["items"] = [self._omit_managed_fields(item) for item in obj["items"]]
        return found


def _user(user: UserInfo) -> Object:
    extra = {key: list(values) for key, values in user.extra}
    found = {"username": user.name, "uid": user.uid, "groups": list(user.groups), "extra": extra}
    return {key: value for key, value in found.items() if value}


def _reference(info: RequestInfo, body: Any) -> Object:
    """Return the objectRef of a request. For create and update, the body supplies missing fields."""
    metadata = body.get("metadata") if isinstance(body, dict) and info.verb in ("create", "update") else None
    given = metadata if isinstance(metadata, dict) else {}
    found = {
        # A POST to a collection has no name in its URL.
        "resource": info.resource,
        "namespace": info.namespace or given.get("namespace"),
        "name": info.name or given.get("name"),
        "uid": given.get("uid"),
        "apiGroup": info.group,
        "apiVersion": info.version,
        "resourceVersion": given.get("resourceVersion"),
        "subresource": info.subresource,
    }
    return {key: value for key, value in found.items() if value}


def _request_body(request: Request) -> Any:
    """Return a copy of the request body, parsed as JSON if possible."""
    # HTTP bodies are strings; in-process clients send objects.
    if isinstance(request.body, str):
        try:
            return parse_json(request.body)
        except ValueError:
            return request.body
    # Copy, because the server later applies defaults in place.
    return copy_json(request.body)
