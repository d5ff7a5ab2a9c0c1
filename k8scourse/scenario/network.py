"""Expectations about connections, Ingress routes and DNS (see docs/keywords.md)."""

from collections.abc import Mapping
from typing import Any

from k8scourse.scenario.context import ScenarioContext
from k8scourse.scenario.failure_reasons import FailureReason, failure_reason
from k8scourse.scenario.keywords import UndefinedNameError, UnmetExpectation, expectation
from k8scourse.scenario.values import show

Argument = Mapping[str, Any]


@expectation("connect")
def connect(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    protocol, allowed = argument.get("protocol", "TCP"), argument["allowed"]
    found = context.backend.connect(argument["from"], argument["to"], argument["port"], protocol)
    return None if found.allowed == allowed else UnmetExpectation(found)


@expectation("connect_matrix")
def connect_matrix(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    port, protocol = argument["port"], argument.get("protocol", "TCP")
    denied = {(source, target) for source, target in argument["denied"]}
    pairs = [(source, target) for source in argument["pods"] for target in argument["pods"] if source != target]
    unknown = sorted(denied.difference(pairs))
    if unknown:
        raise UndefinedNameError(
            f"denied lists {show(list(unknown[0]))}, which is not a pair of distinct entries in pods"
        )
    wrong = []
    for source, target in pairs:
        found = context.backend.connect(source, target, port, protocol)
        if found.allowed == ((source, target) in denied):
            wrong.append((source, target, found.why))
    return UnmetExpectation(failure_reason("connections_differ", connections=tuple(wrong))) if wrong else None


@expectation("route")
def route(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    try:
        found = context.backend.route(argument["url"])
    except ValueError as error:
        raise UndefinedNameError(str(error)) from error
    if found == argument["service"]:
        return None
    url = argument["url"]
    return UnmetExpectation(
        failure_reason("routed", url=url, service=found) if found else failure_reason("not_routed", url=url)
    )


@expectation("dns")
def dns(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    namespace = argument.get("namespace", "default")
    found = context.backend.resolve(namespace, argument["host"])
    desired = argument["resolves"]
    if desired == "nxdomain":
        holds = not found.addresses and not found.alias
    elif "cname" in desired:
        holds = found.alias == desired["cname"].rstrip(".").lower()
    else:
        expected = _expected_addresses(context, desired, [found.service_namespace or namespace, namespace])
        holds = sorted(found.addresses) == sorted(expected)
    return None if holds else UnmetExpectation(_resolution(argument["host"], found.addresses, found.alias))


def _resolution(host: str, addresses: tuple[str, ...], alias: str) -> FailureReason:
    addresses = tuple(sorted(addresses))
    if alias:
        return failure_reason("name_is_alias", host=host, alias=alias, addresses=addresses)
    if addresses:
        return failure_reason("name_resolves", host=host, addresses=addresses)
    return failure_reason("name_unknown", host=host)


def _expected_addresses(context: ScenarioContext, expected: Argument, namespaces: list[str]) -> list[str]:
    """Return the expected addresses, looking up Services and pods in the given namespaces in order."""
    if "cluster_ip_of" in expected:
        service = _find(context, "Service", expected["cluster_ip_of"], namespaces)
        return [service["spec"].get("clusterIP", "")]
    pods = [_find(context, "Pod", name, namespaces) for name in expected["pod_ips_of"]]
    return [pod.get("status", {}).get("podIP", "") for pod in pods]


def _find(context: ScenarioContext, kind: str, name: str, namespaces: list[str]) -> dict[str, Any]:
    namespace, slash, rest = name.partition("/")
    for home in [namespace] if slash else namespaces:
        found = context.find({"kind": kind, "apiVersion": "v1", "name": rest if slash else name, "namespace": home})
        if found is not None:
            return found
    raise UndefinedNameError(f"there is no {kind} {name}")
