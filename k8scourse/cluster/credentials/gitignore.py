"""Decides which files a project's `.gitignore` files list. Source: git-scm.com/docs/gitignore."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Iterator, Mapping
from contextlib import suppress
from typing import NamedTuple

from k8scourse.kube.images.builder.errors import BuildError
from k8scourse.kube.images.builder.matching import read_patterns

NAME = ".gitignore"
_MAX_WILDCARDS = 5
"""More could make a match take very long."""


class _Rule(NamedTuple):
    expression: re.Pattern[str]
    includes: bool
    needs_folder: bool


class Gitignore:
    """The rules of all `.gitignore` files among *texts*, which are by path."""

    def __init__(self, texts: Mapping[str, str]) -> None:
        paths = [path for path in texts if posixpath.basename(path) == NAME]
        self._rules = {path.removesuffix(NAME): list(_rules_in(texts[path])) for path in sorted(paths, key=len)}

    def lists(self, path: str) -> bool:
        """Return whether Git would ignore a file. No rule can include one whose folder is ignored."""
        folders = [path[:index] for index, character in enumerate(path) if character == "/"]
        return any(self._excludes(folder, is_folder=True) for folder in folders) or self._excludes(path)

    def _excludes(self, path: str, *, is_folder: bool = False) -> bool:
        is_excluded = False
        for folder, rules in self._rules.items():
            if not path.startswith(folder):
                continue
            for rule in rules:
                if (is_folder or not rule.needs_folder) and rule.expression.fullmatch(path.removeprefix(folder)):
                    is_excluded = not rule.includes
        return is_excluded


def _rules_in(text: str) -> Iterator[_Rule]:
    for line in map(str.rstrip, text.splitlines()):
        pattern = line.removeprefix("!").removesuffix("/").replace("[!", "[^")
        if not pattern or line.startswith("#") or len(re.findall(r"\*+", pattern)) > _MAX_WILDCARDS:
            continue
        # Docker has the same wildcards, but all its patterns begin at the top.
        from_top = pattern.lstrip("/") if "/" in pattern else f"**/{pattern}"
        with suppress(BuildError):
            for parsed in read_patterns([from_top]):
                yield _Rule(parsed.expression, line.startswith("!"), line.endswith("/"))
