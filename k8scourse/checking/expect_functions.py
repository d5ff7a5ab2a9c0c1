"""Makes a function of `k8scourse.expect` from the record of each expectation.

    connect: {from: shop/web, to: shop/db, port: 5432, allowed: true}
    expect.connect(cluster, from_="shop/web", to="shop/db", port=5432, allowed=True)

A call is validated with the keyword's schema, and the runner of goals evaluates it on a fork, so both forms have the
same result. A goal also has earlier actions and a starting state. The arguments `of` and `start` stand for those.
"""

import json
import re
import sys
import textwrap
from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import cache
from inspect import Parameter, Signature
from keyword import iskeyword
from typing import TYPE_CHECKING, Any

import yaml

from k8scourse.api import Cluster
from k8scourse.checking import keywords  # noqa: F401 (Importing it declares the keywords.)
from k8scourse.checking.answer_cluster import AnswerBackend
from k8scourse.checking.counterexamples import Counterexample
from k8scourse.errors import K8sCourseError
from k8scourse.kube.kubectl.output import Output
from k8scourse.kube.machinery.yaml import read_documents
from k8scourse.scenario import grammar
from k8scourse.scenario.context import ScenarioContext
from k8scourse.scenario.diagnostics import suggest
from k8scourse.scenario.findings import FailedExpectation
from k8scourse.scenario.keywords import KEYWORDS, Keyword, NotSimulatedError, applies
from k8scourse.scenario.model import LocatedValue, Scenario, ScenarioFile, only_item, show_path
from k8scourse.scenario.outcome import Failure
from k8scourse.scenario.response import ActionResponse
from k8scourse.scenario.runner import ScenarioRun
from k8scourse.scenario.schemas import TRUE, Schema
from k8scourse.scenario.wording.expectations import describe_actual, describe_observation

if TYPE_CHECKING:
    from jsonschema import Draft202012Validator

_RESPONSE = "of"
"""The argument with the response to check, and the name that this response has in the test."""
_ACTION = "action"
_ABOUT_LAST_BUILD = ("built", "build_error")
"""The cluster remembers its last build, so these need no response."""
_PYTHON_TYPES = {
    "string": str,
    "integer": int,
    "number": float,
    "boolean": bool,
    "array": Sequence[Any],
    "object": Mapping[str, Any],
}
_OF_A_COPY = (
    "the copy of a real cluster may lack objects that decide the result; use its methods, such as `can_i`, `connect`"
    " and `what_if`, which say when a result is unknown"
)
_NO_FILE = ScenarioFile("", {}, [], read_documents("{}")[0].positions)


class ExpectationError(K8sCourseError, AssertionError):
    """An expectation is not met. The message says what was found, and `failure` has the same as data."""

    def __init__(self, message: str, failure: Failure | None = None) -> None:
        super().__init__(message)
        self.failure = failure


class UndecidedError(K8sCourseError):
    """The simulator cannot tell whether an expectation is met. This is not an `AssertionError`."""


class _Backend(AnswerBackend):
    def replicas(self, *_: Any, **__: Any) -> list[tuple[int, int]]:
        raise NotSimulatedError("the earlier values of `replicas`, which only `expect` in a goal's YAML records")


def expect_functions() -> dict[str, Callable[..., None]]:
    """Return a function for each expectation that authors are offered, by its name in Python."""
    offered = [word for word, record in KEYWORDS.items() if record.example and not record.is_action]
    return {python_name(word): _function(word) for word in offered}


def _function(word: str) -> Callable[..., None]:
    def function(cluster: Cluster, /, *values: Any, start: Cluster | None = None, **fields: Any) -> None:
        __tracebackhide__ = True  # pytest then points to the caller's line.
        failure = _evaluate(word, cluster, values, fields, start)
        if failure is not None and failure.kind in ("not simulated", "defect"):
            raise UndecidedError(str(failure.found))
        if failure is not None:
            raise ExpectationError(_sentence(failure), failure)

    function.__name__ = function.__qualname__ = python_name(word)
    function.__module__ = "k8scourse.expect"
    function.__doc__ = _docstring(word)
    vars(function)["__signature__"] = Signature(list(_parameters(word)), return_annotation=None)
    return function


# A call


def _evaluate(
    word: str, cluster: Cluster, values: tuple[Any, ...], fields: dict[str, Any], start: Cluster | None
) -> Failure | None:
    if not hasattr(cluster, "fork"):
        raise _bad_call(word, f"the first argument must be a Cluster, got {type(cluster).__name__}")
    source = fields.pop(_RESPONSE, None) if _takes_response(word) else None
    if source is None and _needs_response(word):
        raise _bad_call(word, "`of` is missing; expected the result of a command, or an action")
    argument = _argument(word, values, fields, has_source=source is not None)
    backend = _Backend(cluster.fork())
    backend.managed_fields = "managedFields" in str([argument, source])  # They take longer than the rest of a read.
    if backend.cluster.view.coverage is not None and backend.cluster.starting_state is None:
        # The handlers would take the gaps of the export for facts. A task's author has tested that they do not matter.
        raise UndecidedError(_OF_A_COPY)
    start = start.fork() if start is not None else backend.cluster.starting_state
    if start is None and applies(KEYWORDS[word].needs_start, {word: argument}):
        raise _bad_call(word, "`start` is missing; expected a fork of the cluster from before the changes")
    backend.start = start or backend.cluster
    steps = [] if source is None or isinstance(source, Output) else [_action(word, source)]
    scenario = Scenario(word, {}, _NO_FILE, do=tuple(steps), expect=(LocatedValue({word: argument}, ()),))
    run = ScenarioRun(scenario, lambda _: backend, compares_by_value=True)
    if failure := next(run.run_actions(), None):
        return failure
    if isinstance(source, Output):
        run.context = _context_after(word, source, backend)
    return next(run.evaluate_all(scenario.expect), None)


def _argument(word: str, values: tuple[Any, ...], fields: dict[str, Any], *, has_source: bool) -> Any:
    """Return the valid argument that the expectation would have in YAML."""
    schema = KEYWORDS[word].schema
    if len(values) + bool(fields) > 1:
        raise _bad_call(word, "expected one value after the cluster, or else only keyword arguments")
    argument = _as_data(values[0] if values else {_yaml_name(name): value for name, value in fields.items()})
    if schema == TRUE and argument == {}:
        argument = True
    if has_source and _RESPONSE in _fields_of(schema) and isinstance(argument, dict):
        argument[_RESPONSE] = _RESPONSE
    _validate(word, argument, word)
    return argument


def _action(word: str, source: Any) -> LocatedValue:
    """Return the step for an action that is given as `of`."""
    if not isinstance(source, Mapping) or len(source) != 1:
        raise _bad_call(word, '`of` must be the result of a command, or one action such as {"kubectl": "get pods"}')
    name, argument = only_item(_as_data(source))
    if name in KEYWORDS and _RESPONSE in _fields_of(KEYWORDS[word].schema):
        if "as" not in _fields_of(KEYWORDS[name].schema) or not isinstance(argument, dict):
            raise _bad_call(word, "`of` must be an action that accepts `as`, such as `request`")
        argument["as"] = _RESPONSE
    _validate(word, {name: argument}, _ACTION)
    return LocatedValue({name: argument}, (_RESPONSE,))


def _context_after(word: str, output: Output, backend: AnswerBackend) -> ScenarioContext:
    """Return a context in which the result of a command is the last response."""
    if not KEYWORDS[word].checks_response:
        raise _bad_call(word, "`of` must be an action, and not the result of a command")
    if output.missing or output.unknown is not None:
        raise UndecidedError(f"the result of the command is unknown: {output.missing or output.unknown}")
    response = ActionResponse.from_command(output)
    return ScenarioContext(backend, {_RESPONSE: response}, response, compares_by_value=True)


def _as_data(value: Any) -> Any:
    """Return a copy with only the collections that JSON has."""
    if isinstance(value, Mapping):
        return {key: _as_data(item) for key, item in value.items()}
    return [_as_data(item) for item in value] if isinstance(value, list | tuple) else value


def _validate(word: str, value: Any, subject: str) -> None:
    """Raise TypeError unless *value* is a valid argument of the keyword *subject*, or else a valid action."""
    if sys.platform == "emscripten":  # The static site has no jsonschema, so only the names are checked there.
        known = _fields_of(_schema(subject))
        unknown = value.keys() - known.keys() if isinstance(value, dict) else ()
        problems = [f"{name}: unknown key; {suggest(name, known)}" for name in sorted(unknown)]
    else:
        violations = grammar.violations(value, _validator(subject))
        problems = [": ".join(filter(None, (show_path(one.path), one.text))) for one in violations]
    if problems:
        raise _bad_call(word, "\n".join(problems))


def _schema(subject: str) -> Schema:
    if subject != _ACTION:
        return KEYWORDS[subject].schema
    return grammar.step_schemas({word: record for word, record in KEYWORDS.items() if record.example})[_ACTION]


@cache
def _validator(subject: str) -> Draft202012Validator:
    return grammar.validator(_schema(subject))


def _bad_call(word: str, problem: str) -> TypeError:
    return TypeError(f"expect.{python_name(word)}: {problem}")


def _sentence(failure: Failure) -> str:
    found, expected = failure.found, failure.expected
    if isinstance(found, Counterexample):
        clause = f"{found.observed or found.found}. {found.because}".strip()
    elif isinstance(expected, FailedExpectation) and isinstance(expected.argument, Mapping):
        clause = describe_observation(found, expected) or describe_actual(found, expected, is_alone=True)
    else:
        clause = describe_actual(found)
    return clause[:1].upper() + clause[1:] + ("" if clause.endswith(".") or "\n" in clause else ".")


# What editors show


def python_name(name: str) -> str:
    """Return how Python spells the name of a keyword or of one of its arguments."""
    return f"{name}_" if iskeyword(name) else name.replace(".", "_")


def _yaml_name(name: str) -> str:
    return name[:-1] if iskeyword(name[:-1]) and name.endswith("_") else name


def _forms(schema: Schema) -> Iterator[Schema]:
    """Yield each form of a mapping that a schema accepts."""
    if "properties" in schema:
        yield schema
    for key in ("allOf", "oneOf", "anyOf"):
        for inner in schema.get(key, ()):
            yield from _forms(inner)


def _fields_of(schema: Schema) -> dict[str, Schema]:
    return {name: inner for form in _forms(schema) for name, inner in form["properties"].items()}


def _is_required(name: str, schema: Schema) -> bool:
    forms = list(_forms(schema))
    return bool(forms) and all(name in form["required"] for form in forms)


def _takes_response(word: str) -> bool:
    return KEYWORDS[word].checks_response or _RESPONSE in _fields_of(KEYWORDS[word].schema)


def _needs_response(word: str) -> bool:
    record = KEYWORDS[word]
    return (record.checks_response and word not in _ABOUT_LAST_BUILD) or _is_required(_RESPONSE, record.schema)


def _takes_value(record: Keyword) -> bool:
    """Return whether the usual argument is a single value, such as a number, and not a mapping."""
    return not record.example.startswith("{") and record.schema != TRUE


def _parameters(word: str) -> Iterator[Parameter]:
    record = KEYWORDS[word]
    yield Parameter("cluster", Parameter.POSITIONAL_ONLY, annotation=Cluster)
    if _takes_value(record):
        yield Parameter("value", Parameter.POSITIONAL_ONLY, annotation=_annotation(record.schema))
        fields = {}
    else:
        fields = _fields_of(record.schema)
    if _takes_response(word):
        default = Parameter.empty if _needs_response(word) else _Omitted()
        annotation = Output | Mapping[str, Any] if record.checks_response else Mapping[str, Any]
        yield Parameter(_RESPONSE, Parameter.KEYWORD_ONLY, default=default, annotation=annotation)
    for name, schema in fields.items():
        if name != _RESPONSE:
            default = Parameter.empty if _is_required(name, record.schema) else _Omitted()
            yield Parameter(python_name(name), Parameter.KEYWORD_ONLY, default=default, annotation=_annotation(schema))
    if record.needs_start:
        yield Parameter("start", Parameter.KEYWORD_ONLY, default=None, annotation=Cluster | None)


class _Omitted:
    def __repr__(self) -> str:
        return "..."


def _annotation(schema: Schema) -> Any:
    return _PYTHON_TYPES.get(str(schema.get("type")), Any)


def _docstring(word: str) -> str:
    record = KEYWORDS[word]
    meaning = re.sub(r"\[More\]\((.+?)\)", r"See docs/\1", record.meaning)
    parts = [meaning, f"Example:\n    {example_call(word)}"]
    if _takes_response(word):
        result = "the result of `cluster.kubectl` or `cluster.shell`, or " if record.checks_response else ""
        parts.append(textwrap.fill(f"`of` is {result}an action as in a goal's `do`, which runs on a fork.", 110))
    if record.needs_start:
        parts.append("`start` is a fork of the cluster in its starting state. A task's cluster knows its own.")
    parts.append("Raises:\n    ExpectationError: If it is not met.\n    UndecidedError: If the simulator cannot tell.")
    return "\n\n".join(parts)


def example_call(word: str) -> str:
    """Return the example of a keyword as a call."""
    record = KEYWORDS[word]
    example = yaml.load(record.example, getattr(yaml, "CSafeLoader", yaml.SafeLoader))
    arguments = ["cluster"]
    if _takes_value(record):
        arguments.append(python_literal(example))
    if _needs_response(word):
        arguments.append("of=...")
    if isinstance(example, dict):
        arguments += [
            f"{python_name(name)}={python_literal(value)}" for name, value in example.items() if name != _RESPONSE
        ]
    return f"expect.{python_name(word)}({', '.join(arguments)})"


def python_literal(value: Any) -> str:
    """Return the source of a JSON value, with double quotes."""
    if isinstance(value, Mapping):
        return "{" + ", ".join(f"{python_literal(key)}: {python_literal(item)}" for key, item in value.items()) + "}"
    if isinstance(value, list | tuple):
        return f"[{', '.join(map(python_literal, value))}]"
    return json.dumps(value, ensure_ascii=False) if isinstance(value, str) else repr(value)
