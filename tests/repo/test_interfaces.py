"""Rules about the use of the simulator that the import contracts cannot express."""

import ast
from collections.abc import Iterator
from pathlib import Path

import k8scourse

PACKAGE = Path(k8scourse.__file__).parent


def syntax_nodes(word: str) -> Iterator[tuple[str, ast.AST]]:
    """Yield the path and the syntax nodes of each module that contains *word*."""
    for path in PACKAGE.rglob("*.py"):
        source = path.read_text(encoding="utf-8")
        if word in source:
            for node in ast.walk(ast.parse(source)):
                yield path.relative_to(PACKAGE).as_posix(), node


def test_only_the_cluster_package_uses_internals() -> None:
    packages = {
        path.partition("/")[0]
        for path, node in syntax_nodes("internals")
        if isinstance(node, ast.Attribute) and node.attr == "internals"
    }
    assert packages == {"cluster"}, "use cluster.view or cluster.control"


def test_only_lessons_call_the_constructor_that_can_reach_the_host() -> None:
    callers = {
        path
        for path, node in syntax_nodes("Cluster(")
        if isinstance(node, ast.Call) and ast.unparse(node.func).rpartition(".")[2] in ("Cluster", "BaseCluster")
    }
    assert callers == {"course/lessons/notebook.py"}, "use Cluster.from_config, whose workspace is in memory"
