"""Writes the expectations of a drafted goal as the function that a person would write."""

import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from k8scourse.authoring.outcomes import Expectation
from k8scourse.checking.expect_functions import python_literal, python_name
from k8scourse.scenario.wording.objects import title

_WIDTH = 110
_INDENT = "    "
_OPENING = '''\
"""The tests of the goals in exercise.yaml. Each gets a duplicate of the learner's cluster, which it may change."""

from k8scourse import expect
'''
_ADDRESS_KEYS = ("kind", "name", "namespace")
_PLAIN_SETTINGS = {
    "spec.replicas": ("replicas", "has {replicas} replicas"),
    "spec.type": ("service_type", "has the type `{service_type}`"),
}
"""The settings that every object has, in one spelling: a variable for each, and the words for its value."""
_STATUS_FIELDS = {
    "status.phase": ("phase", "is {phase}"),
    "status.desiredHealthy": ("kept", "keeps {kept} Pods available"),
    "status.expectedPods": ("selected", "selects {selected} Pods"),
}


def function_name(goal_id: str) -> str:
    """Return the name of a goal's check."""
    return "it_works" if goal_id == "outcome" else re.sub(r"\W", "_", goal_id)


def checks_text(goals: Mapping[str, Sequence[Expectation]]) -> str:
    """Return a checks.py with a function for each goal's ID."""
    functions = []
    for goal_id, expectations in goals.items():
        statements = [statement for expectation in expectations for statement in _statements(expectation)]
        # An object need not be asserted to exist twice.
        statements = [one for index, one in enumerate(statements) if not _repeats(one, statements[:index])]
        body = "\n".join(statements).replace("\n", f"\n{_INDENT}")
        functions.append(f"def {function_name(goal_id)}(cluster):\n{_INDENT}{body}\n")
    return "\n\n".join([_OPENING, *functions])


def _repeats(statement: str, earlier: Sequence[str]) -> bool:
    return statement.startswith("expect.exists(") and statement in earlier


def _statements(expectation: Expectation) -> Iterator[str]:
    [(word, argument)] = expectation.items()
    if word == "effects":
        yield from _effects(argument)
    elif word == "field" and argument["path"] in _STATUS_FIELDS:
        yield from _assertion(argument, argument["path"], argument["equals"], *_STATUS_FIELDS[argument["path"]])
    elif word in ("connections", "permissions") and argument["required"] == argument["permitted"]:
        yield _wrapped("allowed = ", argument["required"], "", 1)
        yield f"expect.{word}(cluster, required=allowed, permitted=allowed)"
    else:
        yield _call(word, argument)


def _effects(argument: Mapping[str, Any]) -> Iterator[str]:
    settings = dict(argument["has"].get("setting", {}))
    plain = {path: settings.pop(path) for path in list(settings) if _is_plain(argument["kind"], path, settings[path])}
    has = {aspect: value for aspect, value in {**argument["has"], "setting": settings}.items() if value != {}}
    if has:
        yield _call("effects", {**argument, "has": has})
    for path, value in plain.items():
        statements = list(_assertion(argument, path, value, *_PLAIN_SETTINGS[path]))
        yield from statements[1:] if has else statements


def _is_plain(kind: str, path: str, value: Any) -> bool:
    if path == "spec.replicas":
        return kind in ("Deployment", "StatefulSet", "ReplicaSet") and isinstance(value, int)
    return (kind, path) == ("Service", "spec.type") and value is not None


def _assertion(argument: Mapping[str, Any], path: str, value: Any, variable: str, words: str) -> Iterator[str]:
    address = {key: argument[key] for key in _ADDRESS_KEYS if key in argument}
    arguments = [python_literal(address["kind"].lower()), python_literal(address["name"])]
    if "namespace" in address:
        arguments.append(f"namespace={python_literal(address['namespace'])}")
    section, field = path.split(".")
    yield _call("exists", address)
    yield f'{variable} = cluster.get({", ".join(arguments)})["{section}"].get("{field}")'
    yield f'assert {variable} == {python_literal(value)}, f"The {title(address)} {words}."'


def _call(word: str, argument: Any) -> str:
    if isinstance(argument, Mapping):
        entries = [(f"{python_name(name)}=", value) for name, value in argument.items()]
    else:
        entries = [("", argument)]
    opening = f"expect.{python_name(word)}("
    line = f"{opening}cluster, {', '.join(label + python_literal(value) for label, value in entries)})"
    if len(_INDENT + line) <= _WIDTH:
        return line
    return _block(opening, ["cluster,", *(_wrapped(label, value, ",", 2) for label, value in entries)], ")")


def _wrapped(label: str, value: Any, ending: str, depth: int) -> str:
    """Return a value on one line if it fits at that *depth*, and otherwise with a line for each item."""
    line = label + python_literal(value) + ending
    if len(_INDENT * depth + line) <= _WIDTH or not isinstance(value, Mapping | list):
        return line
    if isinstance(value, list):
        return _block(f"{label}[", [_wrapped("", item, ",", depth + 1) for item in value], f"]{ending}")
    items = [_wrapped(f"{python_literal(key)}: ", item, ",", depth + 1) for key, item in value.items()]
    return _block(f"{label}{{", items, f"}}{ending}")


def _block(opening: str, items: Sequence[str], closing: str) -> str:
    return "\n".join([opening, *items]).replace("\n", f"\n{_INDENT}") + f"\n{closing}"
