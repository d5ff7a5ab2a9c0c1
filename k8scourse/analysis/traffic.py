"""How a series of requests is divided among the workloads behind a Gateway, an Ingress or a Service."""

import re
from collections.abc import Iterator, Mapping
from typing import TYPE_CHECKING, NamedTuple
from urllib.parse import urlsplit

from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.networking.addresses import key_of
from k8scourse.kube.networking.gateway.attachment import address_of, parent_of
from k8scourse.kube.networking.ingress_nginx import pattern_matches
from k8scourse.kube.networking.objects import GATEWAYS, HTTP_ROUTES
from k8scourse.kube.networking.request_trace import RequestTrace
from k8scourse.kube.networking.url import DEFAULT_PORTS

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

REQUESTS = 100
"""The length of a series, so that each count is also a percentage."""
MAX_PROBES = 6
_REGEX_SYNTAX = re.compile(r"\.?[*+?]|[(\[{|$\\]")


class Probe(NamedTuple):
    """A request from outside the cluster."""

    url: str
    headers: Mapping[str, str]
    gateway: str = ""
    """The namespace/name of the Gateway whose address is used instead of resolving the host."""


def send(cluster: BaseCluster, probe: Probe, count: int = REQUESTS) -> list[RequestTrace]:
    """Send a request several times.

    Args:
        cluster: The cluster, whose objects do not change.
        probe: The request.
        count: How often to send it.

    Returns:
        The traces, in order. The list is empty if the probe's Gateway does not exist or has no address.

    Raises:
        ValueError: If the URL is invalid.
    """
    url, headers = probe.url, dict(probe.headers)
    if probe.gateway:
        namespace, _, name = probe.gateway.partition("/")
        address = address_of(cluster.view.informers.get(GATEWAYS, name, namespace) or {})
        if not address:
            return []
        parts = urlsplit(url)
        headers["Host"] = parts.hostname or ""
        url = parts._replace(netloc=f"{address}:{parts.port}" if parts.port else address).geturl()
    return [cluster.request("outside", url, attempt=attempt, headers=headers) for attempt in range(count)]


def destination(trace: RequestTrace) -> str:
    """Return the workload that answered a request successfully, or else what happened to the request."""
    if trace.server is None or trace.code != 200:
        return f"status {trace.code}: {trace.reason}" if trace.code else trace.reason
    metadata = trace.server[0]["metadata"]
    workload = metadata.get("generateName", metadata["name"]).removesuffix("-")
    return workload.removesuffix(f"-{metadata.get('labels', {}).get('pod-template-hash')}")


def ingress_requests(ingress: Object) -> Iterator[tuple[str, Object]]:
    """Yield each backend of an Ingress after a URL that leads to it, which is "" if none is known."""
    spec = ingress["spec"]
    secured = {host for entry in spec.get("tls") or () for host in entry.get("hosts") or ()}
    if spec.get("defaultBackend"):
        yield "http://example.com/", spec["defaultBackend"]
    for rule in spec.get("rules") or ():
        host = rule.get("host") or "example.com"
        origin = f"{'https' if host in secured else 'http'}://{host.replace('*', 'www')}"
        for entry in (rule.get("http") or {}).get("paths") or ():
            path = _path_to_request(entry.get("path") or "/")
            yield path and f"{origin}{path}", entry["backend"]


def _path_to_request(rule_path: str) -> str:
    """Return a path that a rule is meant for, or "" if none is known. Nobody requests a regular expression itself."""
    syntax = _REGEX_SYNTAX.search(rule_path)
    if syntax is None:
        return rule_path
    start = rule_path[: syntax.start()]
    return start if pattern_matches(rule_path, start) else ""


def route_probes(cluster: BaseCluster) -> list[Probe]:
    """Return a request for each match of each HTTPRoute that has a Gateway, up to `MAX_PROBES`."""
    probes: list[Probe] = []
    for route in cluster.view.informers.list(HTTP_ROUTES):
        for probe in probes_of(cluster, route):
            if probe not in probes:
                probes.append(probe)
    return probes[:MAX_PROBES]


def probes_of(cluster: BaseCluster, route: Object) -> list[Probe]:
    """Return a request for each match of a route, sent to the first of its parents."""
    for reference in route["spec"].get("parentRefs") or ():
        if (gateway := parent_of(cluster.view.informers, route, reference)) is None:
            continue
        listeners = gateway["spec"]["listeners"]
        listener = next((one for one in listeners if one["name"] == reference.get("sectionName")), listeners[0])
        host = (route["spec"].get("hostnames") or [listener.get("hostname", "example.com")])[0].replace("*", "www")
        scheme = "https" if listener["protocol"] == "HTTPS" else "http"
        origin = f"{scheme}://{host}" + ("" if listener["port"] == DEFAULT_PORTS[scheme] else f":{listener['port']}")
        return [
            Probe(
                f"{origin}{match['path']['value']}",
                {header["name"]: header["value"] for header in match.get("headers", ())},
                key_of(gateway),
            )
            for rule in route["spec"]["rules"]
            for match in rule["matches"]
            if match["path"]["type"] != "RegularExpression" and not match.keys() & {"method", "queryParams"}
        ]
    return []
