"""The keywords of goals and scenarios. Each is declared once, by a decorator on its handler.

    @expectation(
        "labeled",
        "{kind: Pod, name: web-0, key: team}",
        fields("kind name key", "namespace"),
        reasons={"label_missing": "the {kind} `{name}` has no label `{key}`"},
    )
    def labeled(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
        '''The object has this label.'''
        if get_path(context.find(argument), ("metadata", "labels", argument["key"])) is not MISSING:
            return None
        return UnmetExpectation(failure_reason("label_missing", **argument), command=get_command(argument, "yaml"))

The decorator takes the name, an example, the schema of the argument and any properties of `Keyword`, and the
handler's docstring is the meaning. Everything else is derived from this record: the schemas of scenarios and tasks,
docs/keywords.md, and the function `k8scourse.expect.labeled`.

The modules that `vocabulary.py` imports declare the keywords that need only a cluster. Those in `checking/keywords`
also know a task's starting state, and the conformance tests add keywords of their own.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from inspect import getdoc
from typing import TYPE_CHECKING, Any, TypedDict, Unpack

from k8scourse.errors import K8sCourseError
from k8scourse.scenario import failure_reasons
from k8scourse.scenario.schemas import Schema

if TYPE_CHECKING:
    from k8scourse.scenario.context import ScenarioContext
    from k8scourse.scenario.response import ActionResponse
    from k8scourse.simulation.journal import Reason, Subject


class NotSimulatedError(K8sCourseError):
    """A scenario needs a feature that is not simulated."""

    def __init__(self, what: str) -> None:
        super().__init__(f"not simulated yet: {what}")
        self.what = what


class UndefinedNameError(K8sCourseError, ValueError):
    """A scenario refers to an undefined fixture, response, mark or placeholder."""


@dataclass(frozen=True, slots=True)
class UnmetExpectation:
    """The witness of an unmet expectation, which is all that feedback knows about the failure.

    Attributes:
        found: Data, such as a finding or a `FailureReason`, which `str()` displays.
        about: The kind, namespace and name of the object that fails.
        reason: Why a request has failed.
        command: A command that shows the same. The default is `kubectl get` for the object.
        shows: A text in that command's output. If the output lacks it, feedback leaves the command out.
        behind: Further objects on whose state the result depends, such as the workers behind a queue.
    """

    found: object
    about: Subject | None = None
    reason: Reason | None = None
    command: str = ""
    shows: str = ""
    behind: Sequence[Subject] = ()

    def __post_init__(self) -> None:
        if isinstance(self.found, str):
            raise TypeError("`found` must be a finding or a failure reason, and not a sentence")


type ActionHandler = Callable[[ScenarioContext, Any], ActionResponse | None]
type ExpectationHandler = Callable[[ScenarioContext, Any], UnmetExpectation | None]


class Properties(TypedDict, total=False):
    """What a declaration may set. `Keyword` explains each entry."""

    has_response: bool
    checks_response: bool
    fills: bool
    needs_start: bool | Callable[[Any], bool]
    configure: Callable[[dict[str, Any]], dict[str, Any]]
    words: Callable[[Any], str | None]
    reasons: Mapping[str, str | list[str]]
    is_symptom: bool
    is_about_settings: bool | Callable[[Any], bool]
    visits_shop: bool
    is_page: bool | Callable[[Any], bool]
    counts_requests: bool
    is_load: bool
    is_customer: bool


@dataclass(frozen=True)
class Keyword:
    """An action or an expectation. Each default is the cautious choice.

    Attributes:
        handler: Gets the context and the argument. An action returns any response, and an expectation returns None if
            it is met.
        schema: The JSON Schema of its argument.
        example: An argument in YAML, for the reference. Without one, the keyword is not offered to authors.
        has_response: This action can fail, and its response becomes the most recent one.
        checks_response: This expectation checks the most recent response, unless `of` names another.
        fills: Placeholders in the argument of this action are replaced. Scripts and files have a syntax of their own.
        needs_start: This expectation compares the cluster with its starting state. This may depend on the argument.
        configure: Returns the cluster configuration that a scenario with this action needs.
        words: Returns a clause with what an argument expects, or None if that has no plain words.
        reasons: The words for each code of `failure_reason` that its handler gives.
        is_symptom: What it finds is never a planted fault itself, so a diagnosis may show it.
        is_about_settings: Its result is the same whatever a container does. This may depend on the argument.
        visits_shop: It depends on all workloads and Services of the shop.
        is_page: It expects that visitors get a working page. This may depend on the argument.
        counts_requests: It looks at the visitors' past requests, which are not traced otherwise.
        is_load: Autoscalers react to this action, so an answer must pass with each of their timings.
        is_customer: This action only sends visitors or orders, so goals that begin with it can share its result.
    """

    handler: Callable[[ScenarioContext, Any], Any]
    schema: Schema = field(default_factory=dict)
    is_action: bool = False
    example: str = ""
    has_response: bool = False
    checks_response: bool = False
    fills: bool = True
    needs_start: bool | Callable[[Any], bool] = False
    configure: Callable[[dict[str, Any]], dict[str, Any]] = lambda config: config
    words: Callable[[Any], str | None] = lambda _: None
    reasons: Mapping[str, str | list[str]] = field(default_factory=dict)
    is_symptom: bool = False
    is_about_settings: bool | Callable[[Any], bool] = False
    visits_shop: bool = False
    is_page: bool | Callable[[Any], bool] = False
    counts_requests: bool = False
    is_load: bool = False
    is_customer: bool = False

    @property
    def meaning(self) -> str:
        """What it does or tests, in Markdown."""
        return getdoc(self.handler) or ""

    def is_declared_in(self, package: str) -> bool:
        """Return whether its handler is in a package, which decides the files in which it is valid."""
        return self.handler.__module__.startswith(f"{package}.")


def _refuse(_: ScenarioContext, argument: Any) -> None:
    raise UndefinedNameError(f"no keyword is declared for the argument {argument}")


KEYWORDS: dict[str, Keyword] = {}
_WITHOUT_RECORD = Keyword(_refuse)


def keyword(word: str) -> Keyword:
    """Return the record of a word, or one with the defaults for `check` and `answer`, which the runners handle."""
    return KEYWORDS.get(word, _WITHOUT_RECORD)


def keyword_of(step: Mapping[str, Any]) -> Keyword:
    """Return the record for an entry of `do` or `expect`."""
    return keyword(next(iter(step), ""))


def applies(value: bool | Callable[[Any], bool], step: Mapping[str, Any]) -> bool:
    """Return the value that a property has for the argument of an entry of `do` or `expect`."""
    return value(*step.values()) if callable(value) else value


def expectation[Handler: ExpectationHandler](
    name: str, example: str, schema: Schema, **properties: Unpack[Properties]
) -> Callable[[Handler], Handler]:
    """Declare an expectation whose handler is the decorated function. `Keyword` describes the arguments."""

    def declare(handler: Handler) -> Handler:
        _add(name, Keyword(handler, schema, False, example, **properties))
        return handler

    return declare


def action[Handler: ActionHandler](
    name: str, example: str, schema: Schema, **properties: Unpack[Properties]
) -> Callable[[Handler], Handler]:
    """Declare an action whose handler is the decorated function. `Keyword` describes the arguments."""

    def declare(handler: Handler) -> Handler:
        _add(name, Keyword(handler, schema, True, example, **properties))
        return handler

    return declare


def _add(name: str, record: Keyword) -> None:
    if name in KEYWORDS:
        raise ValueError(f"the keyword {name} is declared twice")
    KEYWORDS[name] = record
    failure_reasons.DECLARED.update(record.reasons)
