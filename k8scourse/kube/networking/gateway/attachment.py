"""The rules by which listeners become valid, routes attach to them, and references resolve."""

from collections.abc import Iterator
from typing import NamedTuple

from k8scourse.kube.component_helpers.project_images import GATEWAY_PROXY, running_pods
from k8scourse.kube.machinery.labels import selector_from
from k8scourse.kube.networking.addresses import key_of
from k8scourse.kube.networking.objects import GATEWAY_CLASSES, GATEWAYS, HTTP_ROUTES, REFERENCE_GRANTS, Object, Objects

GROUP = "gateway.networking.k8s.io"
CONTROLLER = "example.com/gateway-controller"
"""The spec.controllerName of the GatewayClasses that the simulated controller serves."""
_SIMULATED_FILTERS = ("RequestHeaderModifier", "RequestRedirect", "URLRewrite")


class Problem(NamedTuple):
    """Why a status condition is not met."""

    reason: str
    message: str


class Attachment(NamedTuple):
    """The listeners to which one of a route's parentRefs attaches it, or why there are none."""

    listeners: tuple[Object, ...] = ()
    problem: Problem | None = None


def proxy_pod(objects: Objects) -> Object | None:
    """Return the Pod that runs the controller and proxies the requests of all its Gateways, or None."""
    return next(running_pods(objects.list("pods"), GATEWAY_PROXY), None)


def is_served(objects: Objects, gateway: Object) -> bool:
    """Return whether the Gateway's class exists and belongs to the simulated controller."""
    gateway_class = objects.get(GATEWAY_CLASSES, gateway["spec"]["gatewayClassName"])
    return gateway_class is not None and gateway_class["spec"]["controllerName"] == CONTROLLER


def address_of(gateway: Object) -> str:
    """Return the address in a Gateway's status, or ""."""
    return next((address["value"] for address in (gateway.get("status") or {}).get("addresses") or ()), "")


def gateway_at(objects: Objects, address: str) -> Object | None:
    """Return the Gateway that has *address*, or None."""
    return next((gateway for gateway in objects.list(GATEWAYS) if address_of(gateway) == address), None)


# Listeners


def gateway_problem(gateway: Object) -> Problem | None:
    """Return why a Gateway is not accepted as a whole, or None."""
    spec = gateway["spec"]
    if any(address.get("value") for address in spec.get("addresses") or ()):
        return Problem("UnsupportedAddress", "spec.addresses is not simulated; the controller chooses the address")
    if "parametersRef" in spec.get("infrastructure", ()):
        return Problem("InvalidParameters", "spec.infrastructure.parametersRef is not simulated")
    if unknown := sorted(spec.keys() & {"allowedListeners", "tls"}):
        return Problem("Invalid", f"spec.{unknown[0]} is not simulated")
    return None


def listener_problem(gateway: Object, listener: Object) -> Problem | None:
    """Return why a listener is not accepted, or None."""
    protocol, port = listener["protocol"], listener["port"]
    if protocol not in ("HTTP", "HTTPS"):
        return Problem("UnsupportedProtocol", f"the protocol {protocol} is not simulated; use HTTP or HTTPS")
    protocols = {other["protocol"] for other in gateway["spec"]["listeners"] if other["port"] == port}
    if protocols >= {"HTTP", "HTTPS"}:
        return Problem("ProtocolConflict", f"port {port} has listeners for both HTTP and HTTPS")
    return None


def certificate_problem(objects: Objects, gateway: Object, listener: Object) -> Problem | None:
    """Return why an HTTPS listener has no certificate, or None. The content of a certificate is not checked."""
    references = listener.get("tls", {}).get("certificateRefs")
    if listener["protocol"] == "HTTPS" and not references:
        return Problem("InvalidCertificateRef", "an HTTPS listener needs tls.certificateRefs")
    for reference in references or ():
        if (reference["group"], reference["kind"]) != ("", "Secret"):
            return Problem("InvalidCertificateRef", f"a certificate must be a Secret, not a {kind_name(reference)}")
        if problem := _grant_problem(objects, gateway, reference):
            return problem
        namespace = namespace_of(reference, gateway)
        secret = objects.get("secrets", reference["name"], namespace)
        if secret is None:
            return Problem("InvalidCertificateRef", f"there is no Secret {reference['name']} in namespace {namespace}")
        if not all(secret.get("data", {}).get(key) for key in ("tls.crt", "tls.key")):
            return Problem("InvalidCertificateRef", f"Secret {key_of(secret)} needs the keys tls.crt and tls.key")
    return None


def kinds_problem(listener: Object) -> Problem | None:
    """Return a problem if a listener allows a kind of route that is not simulated."""
    for kind in listener["allowedRoutes"].get("kinds") or ():
        if (kind["group"], kind["kind"]) != (GROUP, "HTTPRoute"):
            return Problem("InvalidRouteKinds", f"{kind['kind']} is not simulated; use HTTPRoute")
    return None


def allows_http_routes(listener: Object) -> bool:
    """Return whether the listener's protocol and its allowedRoutes.kinds admit HTTPRoutes."""
    kinds = [(kind["group"], kind["kind"]) for kind in listener["allowedRoutes"].get("kinds") or ()]
    return listener["protocol"] in ("HTTP", "HTTPS") and (not kinds or (GROUP, "HTTPRoute") in kinds)


def programming_problem(objects: Objects, gateway: Object, listener: Object) -> Problem | None:
    """Return why a listener takes no connections, or None."""
    return (
        gateway_problem(gateway)
        or listener_problem(gateway, listener)
        or certificate_problem(objects, gateway, listener)
    )


# Routes


def parent_of(objects: Objects, route: Object, reference: Object) -> Object | None:
    """Return the Gateway that one of a route's parentRefs names, or None."""
    if (reference["group"], reference["kind"]) != (GROUP, "Gateway"):
        return None
    return objects.get(GATEWAYS, reference["name"], namespace_of(reference, route))


def attach(objects: Objects, route: Object, reference: Object, gateway: Object) -> Attachment:
    """Return the listeners of *gateway* that accept *route* through its parent *reference*."""
    name, namespace = key_of(gateway), route["metadata"]["namespace"]
    listeners = [
        listener
        for listener in gateway["spec"]["listeners"]
        if reference.get("sectionName", listener["name"]) == listener["name"]
        and reference.get("port", listener["port"]) == listener["port"]
    ]
    if not listeners:
        wanted = " and ".join(f"{key} {reference[key]}" for key in ("sectionName", "port") if key in reference)
        return Attachment(problem=Problem("NoMatchingParent", f"no listener of Gateway {name} matches {wanted}"))
    listeners = [one for one in listeners if allows_http_routes(one) and _allows(objects, gateway, one, namespace)]
    if not listeners:
        message = f"no listener of Gateway {name} allows HTTPRoutes from namespace {namespace}"
        return Attachment(problem=Problem("NotAllowedByListeners", message))
    listeners = [listener for listener in listeners if hostnames_of(route, listener)]
    if not listeners:
        message = f"no listener of Gateway {name} has a hostname that matches those of the route"
        return Attachment(problem=Problem("NoMatchingListenerHostname", message))
    if feature := next(_features_not_simulated(route), ""):
        return Attachment(problem=Problem("UnsupportedValue", f"{feature} is not simulated"))
    return Attachment(tuple(listeners))


def attached_routes(objects: Objects, gateway: Object, listener: Object) -> list[Object]:
    """Return the routes that are attached to a listener."""
    return [
        route
        for route in objects.list(HTTP_ROUTES)
        if any(
            listener in attach(objects, route, reference, gateway).listeners
            for reference in route["spec"].get("parentRefs") or ()
            if (parent := parent_of(objects, route, reference)) and key_of(parent) == key_of(gateway)
        )
    ]


def _allows(objects: Objects, gateway: Object, listener: Object, namespace: str) -> bool:
    allowed = listener["allowedRoutes"]["namespaces"]
    if allowed["from"] == "Selector":
        labels = (objects.get("namespaces", namespace) or {"metadata": {}})["metadata"].get("labels") or {}
        try:
            return "selector" in allowed and selector_from(allowed["selector"]).matches(labels)
        except ValueError:
            return False  # The schema does not check a selector's operators.
    return allowed["from"] == "All" or namespace == gateway["metadata"]["namespace"]


def _features_not_simulated(route: Object) -> Iterator[str]:
    for index, rule in enumerate(route["spec"]["rules"]):
        for match in rule["matches"]:
            conditions = (match["path"], *match.get("headers", ()), *match.get("queryParams", ()))
            if any(condition["type"] == "RegularExpression" for condition in conditions):
                yield f"the match type RegularExpression in spec.rules[{index}]"
        for one in rule.get("filters", ()):
            if one["type"] not in _SIMULATED_FILTERS:
                yield f"the filter {one['type']} in spec.rules[{index}]"
        if any(backend.get("filters") for backend in rule.get("backendRefs", ())):
            yield f"a filter of a single backend in spec.rules[{index}]"


def covers(pattern: str, host: str) -> bool:
    """Return whether a hostname matches *host*. "" matches all, and "*" stands for one or more labels."""
    return not pattern or pattern == host or (pattern.startswith("*.") and host.endswith(pattern[1:]))


def hostnames_of(route: Object, listener: Object) -> list[str]:
    """Return the hostnames that both a route and a listener match, where "" means all."""
    own = listener.get("hostname", "")
    names = route["spec"].get("hostnames") or [""]
    return [name if covers(own, name) else own for name in names if covers(own, name) or covers(name, own)]


# References


def namespace_of(reference: Object, owner: Object) -> str:
    """Return the namespace of a reference, which defaults to that of the object that contains it."""
    return reference.get("namespace") or owner["metadata"]["namespace"]


def resolve_backend(objects: Objects, route: Object, backend: Object) -> Object | Problem:
    """Return the Service that one of a route's backendRefs names, or why the reference is invalid."""
    if (backend["group"], backend["kind"]) != ("", "Service"):
        return Problem("InvalidKind", f"a backend must be a Service, not a {kind_name(backend)}")
    if problem := _grant_problem(objects, route, backend):
        return problem
    namespace = namespace_of(backend, route)
    service = objects.get("services", backend["name"], namespace)
    if service is None:
        return Problem("BackendNotFound", f"there is no Service {backend['name']} in namespace {namespace}")
    if service["spec"].get("type") == "ExternalName":
        return Problem("InvalidKind", f"Service {key_of(service)} is an ExternalName, which is not simulated here")
    if not any(port["port"] == backend.get("port") for port in service["spec"].get("ports") or ()):
        return Problem("BackendNotFound", f"Service {key_of(service)} has no port {backend.get('port')}")
    return service


def _grant_problem(objects: Objects, owner: Object, reference: Object) -> Problem | None:
    """Return a problem if *reference* leaves its owner's namespace without a ReferenceGrant."""
    source, target = owner["metadata"]["namespace"], namespace_of(reference, owner)
    if source == target:
        return None
    referrer = {"group": GROUP, "kind": owner["kind"], "namespace": source}
    all_of_kind = {"group": reference["group"], "kind": reference["kind"]}
    for grant in objects.list(REFERENCE_GRANTS, target):
        granted = grant["spec"]["to"]
        if referrer in grant["spec"]["from"] and (
            all_of_kind in granted or {**all_of_kind, "name": reference["name"]} in granted
        ):
            return None
    return Problem(
        "RefNotPermitted",
        f"no ReferenceGrant in namespace {target} allows {owner['kind']}s in {source} to refer to "
        f"{reference['kind']} {reference['name']}",
    )


def kind_name(reference: Object) -> str:
    """Return the kind of a reference with its API group, such as `Gateway.gateway.networking.k8s.io`."""
    return ".".join(filter(None, (reference["kind"], reference["group"])))
