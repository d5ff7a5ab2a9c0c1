"""Finds the fields of `variant` that a goal's Python code reads. Its other fields may be the solution."""

import ast
from collections.abc import Collection, Mapping
from typing import Any, NamedTuple

type Keys = tuple[str | int, ...]


class VariantRead(NamedTuple):
    """A use of `variant`, with the constant keys that follow it. `variant["fault"]["app"]` has two."""

    keys: Keys
    line: int


def variant_reads(tree: ast.AST) -> list[VariantRead]:
    """Return each use of `variant`, except as the argument `variant` of a function in the same code."""
    parents = {child: node for node in ast.walk(tree) for child in ast.iter_child_nodes(node)}
    functions = {node.name: node for node in parents if isinstance(node, ast.FunctionDef)}
    reads = []
    for node in parents:
        if isinstance(node, ast.Name) and node.id == "variant" and not _is_passed_on(node, parents, functions):
            reads.append(VariantRead(_keys_after(node, parents), node.lineno))
    return reads


def _is_passed_on(node: ast.Name, parents: Mapping[ast.AST, ast.AST], functions: Mapping[str, ast.FunctionDef]) -> bool:
    parent = parents[node]
    call = parents[parent] if isinstance(parent, ast.keyword) else parent
    if not (isinstance(call, ast.Call) and isinstance(call.func, ast.Name) and call.func.id in functions):
        return False
    if isinstance(parent, ast.keyword):
        return parent.arg == "variant"
    parameters = [parameter.arg for parameter in functions[call.func.id].args.args]
    return (node, "variant") in zip(call.args, parameters, strict=False)


def _keys_after(node: ast.AST, parents: Mapping[ast.AST, ast.AST]) -> Keys:
    parent = parents[node]
    match parent, parents.get(parent):
        case ast.Subscript(value, ast.Constant(str(key) | int(key))), _ if value is node:
            return key, *_keys_after(parent, parents)
        case ast.Attribute(attr="get"), ast.Call(function, [ast.Constant(str(key)), *_]) as call if function is parent:
            return key, *_keys_after(call, parents)
    return ()


def only_read(value: Any, paths: Collection[Keys]) -> Any:
    """Return the parts of *value* at the *paths*. An item of a list that is left out becomes None."""
    if () in paths:
        return value
    rests: dict[str | int, list[Keys]] = {}
    for key, *rest in paths:
        rests.setdefault(key, []).append(tuple(rest))
    if isinstance(value, Mapping):
        return {key: only_read(item, rests[key]) for key, item in value.items() if key in rests}
    if isinstance(value, list):
        return [only_read(item, rests[index]) if index in rests else None for index, item in enumerate(value)]
    return value
