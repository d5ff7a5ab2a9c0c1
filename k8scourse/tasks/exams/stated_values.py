"""Values that only a goal's requirement determines.

A fault operator leaves an inconsistency, which causes an outage. Here, a variable has another one of its
values throughout a goal's objects. They agree with each other, and only the requirement says that they are wrong.
"""

from collections.abc import Mapping, Sequence
from math import prod
from typing import Any

from k8scourse.tasks.variants import Variant, referenced_variables

Data = Mapping[str, Any]


def stated_variables(settings: Data, name: str) -> list[str]:
    """Return the variables that both the requirement and the objects of a goal use, and that nothing else reveals."""
    goal = settings["goals"][name]
    others = [(other["goal"], other["objects"]) for slug, other in settings["goals"].items() if slug != name]
    addresses = [(obj["metadata"]["name"], obj["metadata"].get("namespace")) for obj in goal["objects"]]
    revealed = referenced_variables([others, addresses, settings["objects"], settings.get("cluster")])
    usable = (referenced_variables(goal["goal"]) & referenced_variables(goal["objects"])) - revealed
    rules = settings.get("variables", {})
    return [variable for variable, rule in rules.items() if variable in usable and isinstance(rule, list) and rule[1:]]


def offset_variable(goal: str) -> str:
    """Return the name of the variable that selects the wrong values of a goal."""
    return f"offset_{goal.replace('-', '_')}"


def offset_rule(rules: Data, stated: Sequence[str]) -> Data:
    """Return the generator of `offset_variable`: any combination of values except the correct one."""
    return {"integer": [1, prod(len(rules[variable]) for variable in stated) - 1]}


def wrong_values(rules: Data, stated: Sequence[str], goal: str, variant: Variant) -> dict[str, Any]:
    """Return the variant's values as the broken objects of a goal have them."""
    values = dict(variant.values)
    rest = values.get(offset_variable(goal), 0)
    for variable in stated:
        choices = rules[variable]
        rest, offset = divmod(rest, len(choices))
        values[variable] = choices[(choices.index(values[variable]) + offset) % len(choices)]
    return values
