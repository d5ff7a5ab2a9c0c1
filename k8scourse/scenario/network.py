"""Expectations about connections, Ingress routes and DNS (see docs/keywords.md)."""

from collections.abc import Mapping
from typing import Any

from k8scourse.scenario.context import ScenarioContext
from k8scourse.scenario.failure_reasons import FailureReason, failure_reason
from k8scourse.scenario.keywords import UndefinedNameError, UnmetExpectation, expectation
from k8scourse.scenario.schemas import (
    FLAG,
    INTEGER,
    POSITIVE,
    TEXT,
    TEXT_LIST,
    choice,
    either,
    fields,
    list_of,
    of_type,
    one_field_of,
)
from k8scourse.scenario.values import show
from k8scourse.scenario.wording import network as wording
from k8scourse.scenario.wording.commands import policy_command

Argument = Mapping[str, Any]
_PROTOCOL = choice("TCP", "UDP", "SCTP")
_RESOLUTION = either(choice("nxdomain"), one_field_of(cluster_ip_of=TEXT, pod_ips_of=TEXT_LIST, cname=TEXT))


@expectation(
    "connect",
    "{from: shop/web, to: shop/db, port: 5432, allowed: true}",
    fields("from to port allowed", port={**POSITIVE, "maximum": 65535}, protocol=_PROTOCOL, allowed=FLAG),
    words=wording.connect,
)
def connect(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """The NetworkPolicies allow or deny this connection, even if nothing listens on the port.

    Name a Pod as `NAMESPACE/NAME`, a Service as `svc/NAMESPACE/NAME`, and a node as `node/NAME`. You can also give an
    IP address.
    """
    protocol, allowed = argument.get("protocol", "TCP"), argument["allowed"]
    found = context.backend.connect(argument["from"], argument["to"], argument["port"], protocol)
    if found.allowed == allowed:
        return None
    return UnmetExpectation(found, reason=found.reason, command=policy_command(found.policy))


@expectation(
    "connect_matrix",
    "{pods: [x/a, x/b], port: 80, denied: [[x/b, x/a]]}",
    fields(
        "pods port denied",
        pods=TEXT_LIST,
        port=INTEGER,
        protocol=_PROTOCOL,
        denied=list_of(list_of(TEXT, minItems=2, maxItems=2)),
    ),
    words=wording.connect_matrix,
)
def connect_matrix(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """These connections among the Pods are denied, and all others are allowed."""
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


@expectation(
    "route",
    '{url: "http://shop.example/cart", service: cart}',
    fields("url service", service=of_type("string", "null")),
    is_symptom=True,
    is_about_settings=True,
)
def route(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """An Ingress sends this URL to this Service."""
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


@expectation(
    "dns",
    "{host: web, resolves: {cluster_ip_of: web}}",
    fields("host resolves", "namespace", resolves=_RESOLUTION),
    words=wording.dns,
    is_symptom=True,
)
def dns(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """The name resolves like this for a Pod in the `namespace`. The other results are `pod_ips_of`, `cname` and
    `resolves: nxdomain`.
    """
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
