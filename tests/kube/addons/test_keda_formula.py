"""Formulas of scalingModifiers (github.com/expr-lang/expr), and what KEDA's webhook says about bad ones."""

import pytest

from k8scourse.kube.addons.keda.formula import FormulaError, check, evaluate

QUEUES = {"a": 12.0, "b": 3.0, "gone": None}


@pytest.mark.parametrize(
    ("formula", "result"),
    [
        ("a + b", 15),
        ("a / b * 2 - 1", 7),
        ("2 ** 3 ** 2", 512),
        ("-b + a", 9),
        ("max(a, b, 20)", 20),
        ("max([a, b])", 12),
        ("mean([a, b])", 7.5),
        ("count([a, b], {# > 5}) > 1 ? 5 : 1", 1),
        ("count([a, b], # > 2)", 2),
        ("sum(filter([a, b], # > 5))", 12),
        ("a > 10 && b > 10 ? a : b", 3),
        ("not (a > 10) or b > 1 ? 1 : 0", 1),
        ("gone ?? b", 3),
        ("gone ?? gone ?? a + 1", 13),
        ("let both = a + b; both > 10 ? both : 0", 15),
        ("float(a)", 12),
    ],
)
def test_formulas(formula: str, result: float) -> None:
    assert evaluate(formula, QUEUES) == result


def test_nil_is_a_result_only_where_it_is_handled() -> None:
    assert evaluate("gone ?? gone", QUEUES) is None
    with pytest.raises(FormulaError, match="nil"):
        evaluate("gone", QUEUES)


def test_a_name_that_no_trigger_has_is_shown_in_its_place() -> None:
    with pytest.raises(FormulaError) as caught:
        check("float(a + wrong)", ["a", "b"])
    assert str(caught.value) == "unknown name wrong (1:11)\n | float(a + wrong)\n | ..........^"


@pytest.mark.parametrize("formula", ["a +", "a b", "(a", "a ? b", "[a, b", "a @ b"])
def test_an_invalid_formula_is_rejected(formula: str) -> None:
    with pytest.raises(FormulaError):
        check(formula, ["a", "b"])


def test_types_that_do_not_fit_are_reported_with_their_place() -> None:
    with pytest.raises(FormulaError, match=r"mismatched types string and float64\) \(1:5\)"):
        check("'x' + a", ["a"])
    with pytest.raises(FormulaError, match=r"invalid argument for float \(type bool\) \(1:9\)"):
        check("float(a > 1)", ["a"])
