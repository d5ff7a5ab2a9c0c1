"""Locates the syntax errors of a Dockerfile."""

import re

from k8scourse.analysis.manifests.dry_run import diagnostic
from k8scourse.kube.images.builder.errors import BuildError
from k8scourse.kube.images.builder.instruction_parser import read_instruction
from k8scourse.kube.images.builder.parser import parse
from k8scourse.messages.editor import Diagnostic

_QUOTED = re.compile(r"""(?<!\w)["']([^"']+)["']""")  # The apostrophe in "can't" opens no quotation.


def syntax_diagnostics(text: str) -> list[Diagnostic]:
    """Return the syntax errors of a Dockerfile, without building it. A file without instructions has none yet."""
    if all(not line.strip() or line.lstrip().startswith("#") for line in text.splitlines()):
        return []
    try:
        for node in parse(text).nodes:
            read_instruction(node)
    except BuildError as error:
        return [_diagnostic(text, error.line or 1, error.end or 1, str(error))]
    return []


def _diagnostic(text: str, line: int, end: int, message: str) -> Diagnostic:
    """Return a diagnostic at the word that the message quotes, or at the start of the instruction."""
    lines = text.split("\n")
    for quoted in _QUOTED.findall(message):
        word = re.compile(rf"(?<![\w.-]){re.escape(quoted.lstrip('/'))}(?![\w.-])")
        for number, row in enumerate(lines[line - 1 : end], line):
            if found := word.search(row):
                return diagnostic(text, number, found.start() + 1, message, "error")
    row = lines[line - 1] if line <= len(lines) else ""
    column = len(row) - len(row.lstrip()) + 1
    return diagnostic(text, line, column, message, "error")
