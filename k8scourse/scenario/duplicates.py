"""Detects duplicate keys in YAML mappings, which most parsers silently overwrite."""

from collections.abc import Iterator

import yaml

from k8scourse.scenario.diagnostics import Violation
from k8scourse.scenario.model import Path

_LOADER = getattr(yaml, "CSafeLoader", yaml.SafeLoader)


def repeated_keys(text: str) -> Iterator[Violation]:
    """Yield a violation for each duplicate key in *text*, which must be valid YAML."""
    root = yaml.compose(text, Loader=_LOADER)
    waiting: list[tuple[Path, yaml.Node | None]] = [((), root)]
    seen: set[int] = set()
    while waiting:
        path, node = waiting.pop()
        if node is None or id(node) in seen:
            continue
        seen.add(id(node))
        if isinstance(node, yaml.SequenceNode):
            waiting += [((*path, index), item) for index, item in enumerate(node.value)]
        elif isinstance(node, yaml.MappingNode):
            first: dict[str, int] = {}
            for key, value in node.value:
                name, line = str(key.value), key.start_mark.line + 1
                if name in first:
                    problem = f"is a duplicate key, first defined on line {first[name]}; expected unique keys"
                    yield Violation((*path, name), True, problem, line)
                first.setdefault(name, line)
                waiting.append(((*path, name), value))
