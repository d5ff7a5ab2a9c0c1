"""The wrong values of a goal are never the ones that it asks for."""

from itertools import product

from k8scourse.tasks.exams.stated_values import offset_rule, offset_variable, wrong_values
from k8scourse.tasks.variants import Variant


def test_the_offsets_reach_every_combination_except_the_correct_one():
    rules = {"port": [80, 81], "size": [1, 2, 3]}
    lowest, highest = offset_rule(rules, list(rules))["integer"]
    combinations = [(81, 2)]
    for offset in range(lowest, highest + 1):
        variant = Variant("1", {"port": 81, "size": 2, offset_variable("my-goal"): offset})
        values = wrong_values(rules, list(rules), "my-goal", variant)
        combinations.append((values["port"], values["size"]))
    assert sorted(combinations) == list(product(*rules.values()))
