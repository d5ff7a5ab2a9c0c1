"""Locates the syntax errors of a Dockerfile."""

from __future__ import annotations

import re

from k8scourse.analysis.manifests import dry_run as verdicts
from k8scourse.kube.images.builder.errors import BuildError
from k8scourse.kube.images.builder.instruction_parser import read_instruction
from k8scourse.kube.images.builder.parser import parse

_QUOTED = re.compile(r"""["']([^"']+)["']""")


def syntax_diagnostics(text: str) -> list[verdicts.Diagnostic]:
    """Return the syntax errors of a Dockerfile, without building it."""
    try:
        for node in parse(text).nodes:
            read_instruction(node)
    except BuildError as error:
        return [_diagnostic(text.split("\n"), error.line or 1, error.end or 1, str(error))]
    return []


def _diagnostic(lines: list[str], line: int, end: int, message: str) -> verdicts.Diagnostic:
    """Return a diagnostic at the word that the message quotes, or at the start of the instruction."""
    for quoted in _QUOTED.findall(message):
        word = re.compile(rf"(?<![\w.-]){re.escape(quoted.lstrip('/'))}(?![\w.-])")
        for number, row in enumerate(lines[line - 1 : end], line):
            if found := word.search(row):
                return verdicts.diagnostic(lines, number, found.start() + 1, message)
    row = lines[line - 1] if line <= len(lines) else ""
    column = len(row) - len(row.lstrip()) + 1
    return verdicts.diagnostic(lines, line, column, message)
