"""The handling of one request by a Gateway: its listener, route, rule, filters and backend."""

import math
from collections.abc import Iterator, Sequence
from typing import NamedTuple
from urllib.parse import parse_qsl

from k8scourse.kube.component_helpers.turns import Turn
from k8scourse.kube.networking import request_trace as outcomes
from k8scourse.kube.networking.addresses import key_of
from k8scourse.kube.networking.gateway.attachment import (
    Problem,
    address_of,
    attached_routes,
    covers,
    hostnames_of,
    programming_problem,
    resolve_backend,
)
from k8scourse.kube.networking.objects import GATEWAYS, Object, Objects
from k8scourse.kube.networking.request_trace import Hop
from k8scourse.kube.networking.url import DEFAULT_PORTS, Url


class Forward(NamedTuple):
    """A request that goes on to a Service."""

    hops: tuple[Hop, ...]
    service: Object
    port: int
    path: str
    attempt: int
    """The number of this request among those for the same backend."""


class Response(NamedTuple):
    """A response from the Gateway itself. The last hop has the reason."""

    hops: tuple[Hop, ...]
    code: int
    location: str = ""


class _Match(NamedTuple):
    route: Object
    rule: Object
    conditions: Object
    number: int
    """The rule's position in the route, starting at 1."""


def address_for_host(objects: Objects, host: str) -> str:
    """Return the address of a Gateway for which a listener or an attached route names *host*, or ""."""
    for gateway in objects.list(GATEWAYS):
        for listener in gateway["spec"]["listeners"] if address_of(gateway) else ():
            routes = attached_routes(objects, gateway, listener)
            names = [listener.get("hostname"), *(name for route in routes for name in hostnames_of(route, listener))]
            if any(name and covers(name, host) for name in names):
                return address_of(gateway)
    return ""


def gateway_for_proxy(objects: Objects, url: Url) -> Object | None:
    """Return the Gateway that handles a request sent straight to the proxy's Pod, as through a forwarded port.

    All Gateways share that Pod. Of those that listen on the port, the one that names the host is preferred.
    """
    served = [gateway for gateway in objects.list(GATEWAYS) if address_of(gateway)]
    listening = [gateway for gateway in served if not closed_port_reason(objects, gateway, url.port)]
    address = address_for_host(objects, url.host_header or url.host)
    return min(listening, key=lambda gateway: address_of(gateway) != address, default=None)


def closed_port_reason(objects: Objects, gateway: Object, port: int) -> str:
    """Return why a Gateway refuses connections to *port*, or "" if it accepts them."""
    listeners = [listener for listener in gateway["spec"]["listeners"] if listener["port"] == port]
    problems = [programming_problem(objects, gateway, listener) for listener in listeners]
    if None in problems:
        return ""
    reasons = (f"the listener for port {port} is invalid: {problem.message}" for problem in problems if problem)
    return next(reasons, f"it has no listener for port {port}")


def route_request(objects: Objects, gateway: Object, url: Url, turn: Turn) -> Forward | Response:
    """Decide what *gateway* does with a request on one of its open ports.

    Args:
        objects: The cluster's objects.
        gateway: The Gateway that accepted the connection.
        url: The request.
        turn: Selects among weighted backends.

    Returns:
        The Service to forward it to, or the Gateway's own response.
    """
    name, host = key_of(gateway), url.host_header or url.host
    listeners = [
        listener
        for listener in gateway["spec"]["listeners"]
        if listener["port"] == url.port
        and covers(listener.get("hostname", ""), host)
        and programming_problem(objects, gateway, listener) is None
    ]
    if not listeners:
        return _respond((), outcomes.GATEWAY, name, f"no listener on port {url.port} has the hostname {host}", 404)
    # Listeners are isolated: only the routes of the most specific one are considered.
    listener = max(listeners, key=lambda one: _specificity(one.get("hostname", "")))
    if listener["protocol"].lower() != url.scheme:
        return _respond((), outcomes.GATEWAY, name, f"the listener {listener['name']} uses {listener['protocol']}", 400)
    hops = (Hop(outcomes.GATEWAY, name, f"listener {listener['name']} on port {url.port}"),)
    ranked = list(_matches(attached_routes(objects, gateway, listener), listener, host, url))
    if not ranked:
        return _respond(hops, outcomes.ROUTE, host, f"no attached route matches {host}{url.path}", 404)
    _, match = min(ranked, key=lambda entry: entry[0])
    return _apply_rule(objects, match, url, turn, hops)


def _respond(hops: Sequence[Hop], kind: str, name: str, reason: str, code: int, location: str = "") -> Response:
    return Response((*hops, Hop(kind, name, reason, passed=False)), code, location)


def _specificity(hostname: str) -> tuple[int, int]:
    return 0 if hostname.startswith("*") else len(hostname), len(hostname)


def _matches(
    routes: Sequence[Object], listener: Object, host: str, url: Url
) -> Iterator[tuple[tuple[object, ...], _Match]]:
    """Yield each match that the request satisfies, with a rank that is lowest for the one that takes precedence."""
    for route in routes:
        names = [name for name in route["spec"].get("hostnames") or [""] if covers(name, host)]
        if not names:
            continue
        # A route that is less specific than its listener has the listener's hostname.
        specificity = max(_specificity(name) for name in (*names, listener.get("hostname", "")))
        for number, rule in enumerate(route["spec"]["rules"], 1):
            for conditions in rule["matches"] or [{"path": {"type": "PathPrefix", "value": "/"}}]:
                if not _is_satisfied(conditions, url):
                    continue
                strengths = (
                    *specificity,
                    conditions["path"]["type"] == "Exact",
                    len(conditions["path"]["value"]),
                    "method" in conditions,
                    len(conditions.get("headers", ())),
                    len(conditions.get("queryParams", ())),
                )
                ties = route["metadata"]["creationTimestamp"], key_of(route), number
                yield (*(-strength for strength in strengths), *ties), _Match(route, rule, conditions, number)


def _is_satisfied(conditions: Object, url: Url) -> bool:
    path = conditions["path"]
    if path["type"] == "Exact":
        has_path = url.path == path["value"]
    else:
        # A prefix consists of whole path segments.
        has_path = f"{url.path}/".startswith(f"{path['value'].rstrip('/')}/")
    # Of several conditions for the same header, and of several values of a parameter, only the first counts.
    headers = {header["name"].lower(): header["value"] for header in reversed(conditions.get("headers", ()))}
    query = dict(reversed(parse_qsl(url.query)))
    return (
        has_path
        and conditions.get("method", url.method) == url.method
        and headers.items() <= {"host": url.host_header or url.host, **dict(url.headers)}.items()
        and all(query.get(one["name"]) == one["value"] for one in conditions.get("queryParams", ()))
    )


def _apply_rule(objects: Objects, match: _Match, url: Url, turn: Turn, hops: Sequence[Hop]) -> Forward | Response:
    name, title = key_of(match.route), f"rule {match.number}"
    filters = {one["type"]: one for one in match.rule.get("filters", ())}
    if "RequestRedirect" in filters:
        redirect = filters["RequestRedirect"]["requestRedirect"]
        location = _location(redirect, match, url)
        return _respond(
            hops, outcomes.ROUTE, name, f"{title} redirects to {location}", redirect["statusCode"], location
        )
    backends = [backend for backend in match.rule.get("backendRefs", ()) if backend["weight"]]
    if not backends:
        return _respond(hops, outcomes.ROUTE, name, f"{title} has no backend with a weight above 0", 500)
    index, backend_attempt = pick_by_weight([backend["weight"] for backend in backends], turn.number)
    backend = backends[index]
    # An invalid backend keeps its share of the requests.
    service = resolve_backend(objects, match.route, backend)
    if isinstance(service, Problem):
        return _respond(hops, outcomes.ROUTE, name, f"{title} has an invalid backend: {service.message}", 500)
    message = f"{title} -> Service {backend['name']}:{backend['port']}"
    if len(backends) > 1:
        message += f" (weight {backend['weight']} of {sum(one['weight'] for one in backends)})"
    path = _new_path(filters["URLRewrite"]["urlRewrite"], match, url) if "URLRewrite" in filters else url.path
    if path != url.path:
        message += f", with the path rewritten to {path}"
    hops = (*hops, Hop(outcomes.ROUTE, name, message))
    return Forward(hops, service, backend["port"], path, backend_attempt)


def pick_by_weight(weights: Sequence[int], attempt: int) -> tuple[int, int]:
    """Return the index of the backend for request number *attempt*, and the request's number for that backend.

    Real proxies choose at random or by weighted round robin. Here, the shares are exact after sum(weights) requests.
    A step near the golden ratio spreads the backends evenly over shorter runs too.
    """
    divisor = math.gcd(*weights)
    shares = [weight // divisor for weight in weights]
    total = sum(shares)
    step = next(step for step in range(round(total * 0.618), total + 1) if math.gcd(step, total) == 1)
    cycle, slot = attempt // total, attempt * step % total
    index = 0
    while slot >= shares[index]:
        slot -= shares[index]
        index += 1
    return index, cycle * shares[index] + slot


def _new_path(settings: Object, match: _Match, url: Url) -> str:
    """Apply the `path` of a redirect or a rewrite."""
    modifier = settings.get("path")
    if modifier is None:
        return url.path
    if modifier["type"] == "ReplaceFullPath":
        return modifier["replaceFullPath"] or "/"
    rest = url.path.removeprefix(match.conditions["path"]["value"].rstrip("/"))
    return f"{modifier['replacePrefixMatch'].rstrip('/')}{rest}" or "/"


def _location(redirect: Object, match: _Match, url: Url) -> str:
    scheme = redirect.get("scheme", url.scheme)
    port = redirect.get("port") or (DEFAULT_PORTS[scheme] if "scheme" in redirect else url.port)
    host = redirect.get("hostname") or url.host_header or url.host
    authority = host if port == DEFAULT_PORTS[scheme] else f"{host}:{port}"
    return f"{scheme}://{authority}{_new_path(redirect, match, url)}{f'?{url.query}' if url.query else ''}"
