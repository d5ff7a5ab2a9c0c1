"""The state that a running scenario passes to actions and expectations: its backend, responses and object lookups."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any
from urllib.parse import urlencode

from k8scourse.kube.machinery.fieldpath import MISSING, FieldPathError, get_path
from k8scourse.scenario.backend import Backend
from k8scourse.scenario.comparisons import is_same_value
from k8scourse.scenario.keywords import UndefinedNameError
from k8scourse.scenario.placeholders import PlaceholderError, fill
from k8scourse.scenario.response import ActionResponse
from k8scourse.scenario.values import json_equal


@dataclass(slots=True)
class ScenarioContext:
    """The state of one scenario run. ``last`` is the response to the latest write, command or request."""

    backend: Backend
    responses: dict[str, ActionResponse] = field(default_factory=dict)
    last: ActionResponse | None = None
    found: dict[str, Any] = field(default_factory=dict)
    """Results of white-box actions, for later expectations to check."""
    compares_by_value: bool = False
    """Whether `1Gi` equals `1024Mi`. Scenarios compare the text, because they also test how values are stored."""

    def is_equal(self, path: str, found: Any, expected: Any) -> bool:
        """Return whether the field *path* has the expected value."""
        return is_same_value(path, found, expected) if self.compares_by_value else json_equal(found, expected)

    def response(self, argument: Mapping[str, Any]) -> ActionResponse:
        """Return the response named by the argument's ``of`` key, or the latest response.

        Raises:
            UndefinedNameError: If there is no such response.
        """
        if "of" in argument:
            name = argument["of"]
            if name not in self.responses:
                raise UndefinedNameError(
                    f'no response is named "{name}"; known names: {", ".join(self.responses) or "none"}'
                )
            return self.responses[name]
        if self.last is None:
            raise UndefinedNameError("there is no response to check: no write, command or request has run yet")
        return self.last

    def expand_placeholders(self, value: Any) -> Any:
        """Return *value* with its placeholders replaced by their current values.

        Raises:
            UndefinedNameError: If a placeholder cannot be resolved.
        """
        try:
            return fill(value, self._resolve_reference)
        except PlaceholderError as error:
            raise UndefinedNameError(str(error)) from error

    def find(self, argument: Mapping[str, Any]) -> dict[str, Any] | None:
        """Return the object identified by kind, apiVersion, name and namespace, or None."""
        url = self.backend.url(
            argument["kind"],
            argument.get("apiVersion"),
            namespace=argument.get("namespace", "default"),
            name=argument["name"],
        )
        answer = self.backend.request("GET", url)
        if answer.ok:
            return answer.body
        if answer.code == 404:
            return None
        raise UndefinedNameError(f"reading {url} was {answer}")

    def select(self, argument: Mapping[str, Any]) -> ActionResponse:
        """Send a list request for kind, apiVersion, namespace, selector and field_selector, and return the response."""
        url = self.backend.url(
            argument["kind"], argument.get("apiVersion"), namespace=argument.get("namespace", "default")
        )
        query = {"labelSelector": argument.get("selector"), "fieldSelector": argument.get("field_selector")}
        text = urlencode({key: value for key, value in query.items() if value is not None})
        return self.backend.request("GET", f"{url}?{text}" if text else url)

    def items(self, argument: Mapping[str, Any]) -> list[dict[str, Any]]:
        """Return the items of a list request (see `select`)."""
        answer = self.select(argument)
        if not answer.ok:
            raise UndefinedNameError(f"the list request was {answer}")
        return answer.body.get("items") or []

    def _resolve_reference(self, target: str, path: str) -> Any:
        kind, *rest = target.split("/")
        shown = f"${{{target}:{path}}}"
        if not rest:
            source: Any = self.response({"of": kind}).body
        else:
            namespace = {"namespace": rest[0]} if len(rest) == 2 else {}
            source = self.find({"kind": kind, "name": rest[-1], **namespace})
            if source is None:
                raise PlaceholderError(f"{shown}: there is no {kind} {'/'.join(rest)}")
        try:
            value = get_path(source, path)
        except FieldPathError as error:
            raise PlaceholderError(f"{shown}: {error}") from error
        if value is MISSING:
            raise PlaceholderError(f"{shown}: {kind}{'/' if rest else ''}{'/'.join(rest)} has no field {path}")
        return value


def subject_of(argument: Mapping[str, Any]) -> tuple[str, str, str]:
    """Return (kind, namespace, name) from an expectation's argument."""
    return argument["kind"], argument.get("namespace", "default"), argument["name"]


def pod_subject_of(argument: Mapping[str, Any]) -> tuple[str, str, str]:
    """Return ("Pod", namespace, name) from an argument with a ``pod`` key."""
    return "Pod", argument.get("namespace", "default"), argument["pod"]
