"""Details that the scheduler's own messages omit, such as the taint, label or resource amount."""

from collections.abc import Iterator, Mapping
from typing import Any

from k8scourse.kube.component_helpers.taints import taint_text
from k8scourse.kube.machinery.quantity import parse_quantity
from k8scourse.kube.scheduler.explanation import Finding
from k8scourse.kube.scheduler.messages import INSUFFICIENT, TOO_MANY_PODS


def label_text(key: str, value: str) -> str:
    """Describe a label that a nodeSelector requires and the node lacks."""
    return f"no label {key}={value}"


def expression_text(expression: Mapping[str, Any]) -> str:
    """Describe why a node fails a nodeAffinity expression, for example ``no label zone (In [a])``."""
    key, values = expression["key"], ", ".join(expression.get("values") or ())
    expected = f"{expression['operator']}{f' [{values}]' if values else ''}"
    found = expression["found"]
    return f"no label {key} ({expected})" if found is None else f"label {key}={found} does not match ({expected})"


def amount_text(name: str, row: Mapping[str, int]) -> str:
    """Describe a resource shortage, for example ``2 requested, 500m free of 1``."""
    free = row["capacity"] - row["used"]
    requested, left, offered = (_amount(name, number) for number in (row["requested"], free, row["capacity"]))
    return f"{requested} requested, {left} free of {offered}"


def port_text(port: Mapping[str, Any]) -> str:
    """Describe a host port conflict."""
    return f"port {port['port']}/{port['protocol']} is taken by pod {port['pod']}"


def detailed_reasons(finding: Finding) -> list[str]:
    """Return the scheduler's reasons, each followed by its details."""
    if finding.plugin == "NodeResourcesFit":
        return [*_resource_shortages(finding)]
    facts = ", ".join(_facts(finding))
    return [f"{reason}: {facts}" if facts else reason for reason in finding.reasons]


def _resource_shortages(finding: Finding) -> Iterator[str]:
    names = {INSUFFICIENT.format(resource=name): name for name in finding.facts} | {TOO_MANY_PODS: "pods"}
    for reason in finding.reasons:
        row = finding.facts.get(names.get(reason, ""))
        yield f"{reason}: {amount_text(names[reason], row)}" if row else reason


def _facts(finding: Finding) -> Iterator[str]:
    facts = finding.facts
    yield from (taint_text(taint) for taint in facts.get("taints") or ())
    yield from (label_text(key, value) for key, value in (facts.get("nodeSelector") or {}).items())
    yield from (port_text(port) for port in facts.get("ports") or ())


def _amount(name: str, number: int) -> str:
    if name == "cpu":
        return str(parse_quantity(f"{number}m"))
    if name in ("memory", "ephemeral-storage") and number % 2**20 == 0:
        return str(parse_quantity(f"{number // 2**20}Mi"))
    return str(number)
