"""The code that gives a reason supplies the facts that its words need, whether or not a test leads to that reason."""

import ast
import re
from collections import defaultdict
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from string import Formatter
from typing import Any, NamedTuple

import pytest

import k8scourse
from k8scourse.analysis.reasons.words import table
from k8scourse.checking import keywords as _keywords  # noqa: F401 (Importing it declares the keywords.)
from k8scourse.kube.machinery.reasons import Code
from k8scourse.scenario.failure_reasons import templates
from k8scourse.scenario.keywords import KEYWORDS

PACKAGE = Path(k8scourse.__file__).parent
PRODUCERS = ("kube", "cluster", "analysis/access/denials.py")
OF_THE_SUBJECT = {"subject", "kind", "name", "namespace", "scoped_name", "reference", "The_kubelet", "The_scheduler"}
CODE_POSITIONS = {"reason_for": 1, "failure_reason": 0, "statement": 0}


class Source(NamedTuple):
    """A place that gives a reason, and the names of the facts that it can supply."""

    code: str
    place: str
    facts: frozenset[str]


def fields_of(template: Any) -> set[str]:
    if isinstance(template, list):
        return {name for part in template for name in fields_of(part)}
    return {re.split(r"[.\[]", field)[0] for _, field, _, _ in Formatter().parse(template) if field}


def needed_facts(code: str) -> set[str]:
    words = table()[code]
    templates = [words.symptom, words.cause, words.plain_cause, words.remedy, words.command, words.shows]
    return fields_of(templates) - OF_THE_SUBJECT


def code_at(node: ast.AST) -> str:
    is_code = isinstance(node, ast.Attribute) and isinstance(node.value, ast.Name) and node.value.id == "Code"
    return node.attr.lower() if is_code and isinstance(node, ast.Attribute) else ""


def direct_call(node: ast.AST, function: str) -> tuple[str, frozenset[str]] | None:
    """Return the code and the facts of a call that spells out both."""
    if not (isinstance(node, ast.Call) and isinstance(node.func, ast.Name) and node.func.id == function):
        return None
    argument = node.args[CODE_POSITIONS[function]]
    code = str(argument.value) if isinstance(argument, ast.Constant) else code_at(argument)
    facts = [keyword.arg for keyword in node.keywords]
    return (code, frozenset(map(str, facts))) if code and None not in facts else None


@cache
def modules_with(word: str) -> dict[str, list[ast.AST]]:
    modules = {}
    for path in PACKAGE.rglob("*.py"):
        if word in (text := path.read_text("utf-8")):
            modules[path.relative_to(PACKAGE).as_posix()] = list(ast.walk(ast.parse(text)))
    return modules


def calls_of(function: str) -> Iterator[Source]:
    for name, nodes in modules_with(f"{function}(").items():
        for node in nodes:
            if call := direct_call(node, function):
                yield Source(call[0], f"{name}:{getattr(node, 'lineno', 0)}", call[1])


@cache
def names_in(path: Path) -> set[Any]:
    """Return the keywords and constants of a module."""
    nodes = list(ast.walk(ast.parse(path.read_text("utf-8"))))
    keywords = {node.arg for node in nodes if isinstance(node, ast.keyword)}
    return keywords | {node.value for node in nodes if isinstance(node, ast.Constant)}


def imported_helpers(path: Path, nodes: list[ast.AST]) -> Iterator[Path]:
    """Yield the modules that may supply facts: those imported from its folder, and the `reasons` of a package."""
    yield from PACKAGE.glob("kube/*/reasons.py")
    for node in nodes:
        if not isinstance(node, ast.ImportFrom):
            continue
        for module in (str(node.module), *(f"{node.module}.{alias.name}" for alias in node.names)):
            other = PACKAGE.parent.joinpath(*module.split(".")).with_suffix(".py")
            if other.exists() and other.parent == path.parent:
                yield other


def producers() -> dict[str, list[Path]]:
    """Return for each code the modules that do more than compare with it, and their helpers."""
    paths = defaultdict(list)
    for name, nodes in modules_with("Code.").items():
        if not name.startswith(PRODUCERS):
            continue
        compared = {inner for node in nodes if isinstance(node, ast.Compare) for inner in ast.walk(node)}
        neighbors = list(imported_helpers(PACKAGE / name, nodes))
        for node in nodes:
            if code_at(node) in table() and node not in compared:
                paths[code_at(node)] += [PACKAGE / name, *neighbors]
    return paths


@pytest.mark.slow
def test_each_code_is_produced() -> None:
    assert set(Code) - producers().keys() == set()


@pytest.mark.slow
def test_a_call_that_spells_out_its_facts_has_those_that_the_words_need() -> None:
    sources = [*calls_of("reason_for"), *calls_of("statement")]
    assert len(sources) > len(Code) / 2
    assert {source.place: lacking for source in sources if (lacking := needed_facts(source.code) - source.facts)} == {}


@pytest.mark.slow
def test_the_facts_of_any_other_reason_are_named_where_it_is_produced() -> None:
    lacking = {code: needed_facts(code).difference(*map(names_in, paths)) for code, paths in producers().items()}
    assert {code: facts for code, facts in lacking.items() if facts} == {}


def test_each_failure_reason_is_produced_with_exactly_the_facts_of_its_words() -> None:
    sources = list(calls_of("failure_reason"))
    records = [record for record in KEYWORDS.values() if record.is_declared_in("k8scourse")]
    declared = {code: text for record in records for code, text in record.reasons.items()}
    words = {**templates(), **declared}
    assert len(words) == len(templates()) + len(declared)
    assert {source.code for source in sources} == set(words)
    assert [source for source in sources if source.facts != fields_of(words[source.code])] == []
