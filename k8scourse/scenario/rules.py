"""Static scenario rules: how fixtures are merged and which actions may fail (see tests/conformance/README.md)."""

from collections.abc import Iterator
from typing import Any

from k8scourse.scenario.diagnostics import suggest
from k8scourse.scenario.keywords import UndefinedNameError, keyword_of
from k8scourse.scenario.model import Fixture, LocatedValue, Scenario, only_item
from k8scourse.scenario.vocabulary import KEYWORDS


def _fixtures(scenario: Scenario) -> Iterator[Fixture]:
    known = scenario.file.fixtures
    for name in scenario.use:
        if name not in known:
            raise UndefinedNameError(f'no fixture is named "{name}"; {suggest(name, known)}')
        yield known[name]


def merged_config(scenario: Scenario) -> dict[str, Any]:
    """Merge the cluster configuration of the fixtures and the scenario. Later keys take precedence.

    The scenario's ``needs`` become addons.

    Raises:
        UndefinedNameError: If ``use`` names an unknown fixture.
    """
    config: dict[str, Any] = {}
    for fixture in _fixtures(scenario):
        config.update(fixture.config)
    config.update(scenario.config)
    if scenario.needs:
        config["addons"] = list(scenario.needs)
    for located in scenario.do:
        config = keyword_of(located.value).configure(config)
    return config


def merged_given(scenario: Scenario) -> list[LocatedValue]:
    """Return the fixtures' objects in ``use`` order, then the scenario's own. Raises UndefinedNameError."""
    objects = [located for fixture in _fixtures(scenario) for located in fixture.given]
    return [*objects, *scenario.given]


def may_fail(scenario: Scenario, index: int) -> bool:
    """Return whether the action at ``do[index]`` is allowed to fail.

    It is if it sets ``may_fail: true``, or if an expectation checks its response, either by name (``of``) or as the
    most recent response.
    """
    name, argument = only_item(scenario.do[index].value)
    if name == "check":  # intermediate expectations, not an action
        return False
    options = argument if isinstance(argument, dict) else {}
    if options.get("may_fail") is True:
        return True
    own_name, is_last = options.get("as"), KEYWORDS[name].has_response
    for later in scenario.do[index + 1 :]:
        later_name, later_argument = only_item(later.value)
        if later_name == "check":
            if any(_checks_response(item, own_name, is_last=is_last) for item in later_argument):
                return True
            continue
        if KEYWORDS[later_name].has_response:
            is_last = False
        if isinstance(later_argument, dict) and own_name is not None and later_argument.get("as") == own_name:
            own_name = None
    return any(_checks_response(item.value, own_name, is_last=is_last) for item in scenario.expect)


def _checks_response(expectation: dict[str, Any], own_name: str | None, *, is_last: bool) -> bool:
    """Return whether an expectation checks this action's response, by name or as the most recent one."""
    name, argument = only_item(expectation)
    if isinstance(argument, dict) and "of" in argument:
        return own_name is not None and argument["of"] == own_name
    return is_last and KEYWORDS[name].checks_response
