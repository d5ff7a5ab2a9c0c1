"""Helm's tables, and its JSON and YAML output."""

from collections.abc import Sequence
from itertools import zip_longest
from typing import Any

from k8scourse.kube.helm.values import as_written
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery.go_format import Struct, go_json
from k8scourse.kube.machinery.yaml import dump_yaml


def print_data(session: Session, data: Any) -> None:
    """Print *data* as JSON if --output says so, and otherwise as YAML."""
    data = as_written(data)
    session.terminal.out(go_json(data) + "\n" if session.flag("output") == "json" else dump_yaml(data))


def print_rows(session: Session, headers: Sequence[str], rows: list[dict[str, Any]]) -> None:
    """Print rows in the format of --output. A table has padded cells with tabs between them."""
    if session.flag("output") != "table":
        is_json = session.flag("output") == "json"
        session.terminal.out(go_json(list(map(Struct, rows))) + "\n" if is_json else dump_yaml(rows))
        return
    lines = [] if session.flag("no-headers") else [tuple(headers)]
    for row in rows:
        lines += zip_longest(*(str(cell).split("\n") for cell in row.values()), fillvalue="")
    widths = [max(map(len, column)) for column in zip(*lines, strict=True)]
    for line in lines:
        session.terminal.line("\t".join(map(str.ljust, line, widths, strict=False)))
