"""The GatewayClass, Gateway, HTTPRoute and ReferenceGrant APIs (v1, standard channel)."""

from collections.abc import Sequence
from functools import cache
from typing import Any

from k8scourse.kube.addons.crd import (
    AGE,
    array,
    column,
    conditions,
    definition,
    embedded,
    integer,
    mapping,
    string,
    struct,
)
from k8scourse.kube.kinds.apiextensions import gateway_rules as rules
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.networking.gateway.attachment import GROUP

VERSION = "v1.6.1"
_LABEL = "[a-z0-9]([-a-z0-9]*[a-z0-9])?"
_DOMAIN = rf"{_LABEL}(\.{_LABEL})*"
_METHODS = ["GET", "HEAD", "POST", "PUT", "DELETE", "CONNECT", "OPTIONS", "TRACE", "PATCH"]
_ANY_OBJECT: Object = {"type": "object", "x-kubernetes-preserve-unknown-fields": True}
_NOT_SIMULATED: Object = {**_ANY_OBJECT, "description": "Not simulated."}


@cache
def definitions() -> tuple[Object, ...]:
    """Return the addon's CustomResourceDefinitions. Callers must not modify them."""
    return _gateway_class(), _gateway(), _http_route(), _reference_grant()


def _define(plural: str, kind: str, schema: Object, **options: Any) -> Object:
    annotations = {
        # The API server requires this annotation for groups under k8s.io.
        "api-approved.kubernetes.io": "https://github.com/kubernetes-sigs/gateway-api/pull/4530",
        f"{GROUP}/bundle-version": VERSION,
        f"{GROUP}/channel": "standard",
    }
    manifest = definition(f"{plural}.{GROUP}", "v1", kind, schema, annotations=annotations, **options)
    spec = manifest["spec"]
    spec["names"]["categories"] = ["gateway-api"]
    spec["versions"].append({**spec["versions"][0], "name": "v1beta1", "storage": False})
    return manifest


def _checked(schema: Object, checks: Sequence[rules.Rule]) -> Object:
    return schema | {"x-kubernetes-validations": [{"rule": one.expression, "message": one.message} for one in checks]}


def _by_name(items: Object, description: str, **constraints: Any) -> Object:
    keys = {"x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": ["name"]}
    return array(items, description, **constraints) | keys


def _port(description: str) -> Object:
    return integer(description, minimum=1, maximum=65535)


def _hostname(description: str) -> Object:
    return string(description, pattern=rf"^(\*\.)?{_DOMAIN}$", minLength=1, maxLength=253)


def _reference(description: str, group: str, kind: str, **fields: Object) -> Object:
    return struct(
        description,
        ["name"],
        group=string("The API group of the object.", default=group),
        kind=string("The kind of the object.", default=kind),
        name=string("The name of the object.", minLength=1, maxLength=253),
        namespace=string("The namespace of the object. The default is this namespace.", pattern=f"^{_LABEL}$"),
        **fields,
    )


def _pending_status(*types: str, **fields: Object) -> Object:
    """Return a status that says `Pending` until a controller writes to it."""
    waiting = {"lastTransitionTime": "1970-01-01T00:00:00Z", "message": "Waiting for controller", "reason": "Pending"}
    status = struct("Written by the controller.", conditions=conditions(), **fields)
    return status | {"default": {"conditions": [{**waiting, "status": "Unknown", "type": one} for one in types]}}


def _condition_column(name: str) -> Object:
    return column(name, f'.status.conditions[?(@.type=="{name}")].status')


def _gateway_class() -> Object:
    spec = struct(
        "The controller that serves Gateways of this class.",
        ["controllerName"],
        controllerName=string("A domain and a path that identify the controller.", pattern=f"^{_DOMAIN}/.+$"),
        description=string("A note for people.", maxLength=64),
        parametersRef=_NOT_SIMULATED,
    )
    schema = struct(
        "A type of Gateway that this cluster offers.", ["spec"], spec=spec, status=_pending_status("Accepted")
    )
    columns = [column("Controller", ".spec.controllerName"), _condition_column("Accepted"), AGE]
    columns.append(column("Description", ".spec.description", wide=True))
    return _define("gatewayclasses", "GatewayClass", schema, short_names=["gc"], columns=columns, scope="Cluster")


def _gateway() -> Object:
    namespaces = struct(
        "The namespaces whose routes may attach.",
        **{"from": string("All, Same or Selector.", default="Same", enum=["All", "Selector", "Same"])},
        selector=embedded("meta/v1.LabelSelector"),
    )
    route_kind = struct("", ["kind"], group=string(default=GROUP), kind=string())
    allowed_routes = struct(
        "The routes that may attach to this listener.",
        namespaces=namespaces | {"default": {"from": "Same"}},
        kinds=array(route_kind, "The kinds of routes."),
    )
    tls = struct(
        "The TLS settings of an HTTPS listener.",
        mode=string(
            "Whether the Gateway decrypts the traffic.", default="Terminate", enum=["Terminate", "Passthrough"]
        ),
        certificateRefs=array(_reference("", "", "Secret"), "Secrets with a certificate and its key."),
        options=mapping(string(), "Settings of the implementation."),
    )
    listener = struct(
        "",
        ["name", "port", "protocol"],
        name=string("The name by which a route's sectionName selects it.", pattern=f"^{_DOMAIN}$"),
        port=_port("The port on the Gateway's address."),
        protocol=string("HTTP or HTTPS.", minLength=1),
        hostname=_hostname("The host that it serves, which may begin with a wildcard. The default is all hosts."),
        tls=_checked(tls, rules.TLS),
        allowedRoutes=allowed_routes | {"default": {"namespaces": {"from": "Same"}}},
    )
    listeners = _by_name(listener, "The ports on which the Gateway accepts connections.", minItems=1, maxItems=64)
    spec = struct(
        "The class of the Gateway, and its listeners.",
        ["gatewayClassName", "listeners"],
        gatewayClassName=string("The GatewayClass, which determines the controller.", minLength=1),
        listeners=_checked(listeners, rules.LISTENERS),
        addresses=array(_ANY_OBJECT, "Not simulated."),
        **dict.fromkeys(("allowedListeners", "infrastructure", "tls"), _NOT_SIMULATED),
    )
    listener_status = struct(
        "", ["name"], name=string(), attachedRoutes=integer(), conditions=conditions(), supportedKinds=array(route_kind)
    )
    addresses = array(struct("", ["value"], type=string(), value=string()))
    status = _pending_status("Accepted", "Programmed", addresses=addresses, listeners=array(listener_status))
    schema = struct("An entry point for traffic into the cluster.", ["spec"], spec=spec, status=status)
    columns = [column("Class", ".spec.gatewayClassName"), column("Address", ".status.addresses[*].value")]
    columns += [_condition_column("Programmed"), AGE]
    return _define("gateways", "Gateway", schema, short_names=["gtw"], columns=columns)


def _http_route() -> Object:
    parent = _reference(
        "",
        GROUP,
        "Gateway",
        sectionName=string("The name of one listener. The default is all listeners."),
        port=_port("The port of the listeners to attach to."),
    )
    backend = _reference(
        "",
        "",
        "Service",
        port=_port("The port of the Service."),
        weight=integer("Its share, relative to the other weights.", default=1, minimum=0, maximum=1_000_000),
        filters=array(_ANY_OBJECT, "Not simulated."),
    )
    all_paths = {"type": "PathPrefix", "value": "/"}
    duration = string(pattern="^([0-9]{1,5}(h|m|s|ms)){1,4}$")
    rule = struct(
        "",
        name=string("An optional name for the rule.", pattern=f"^{_DOMAIN}$"),
        matches=array(
            _match(all_paths), "A request must satisfy one of these.", default=[{"path": all_paths}], maxItems=64
        ),
        filters=_checked(array(_filter(), "Changes to matching requests.", maxItems=16), rules.FILTERS),
        backendRefs=array(_checked(backend, rules.BACKEND), "The Services that get the requests.", maxItems=16),
        timeouts=struct("How long the Gateway waits for a response.", request=duration, backendRequest=duration),
    )
    spec = struct(
        "The Gateways that the route attaches to, and its rules.",
        parentRefs=array(parent, "The Gateways to attach to.", maxItems=32),
        hostnames=array(_hostname(""), "The hosts that it serves. The default is all hosts.", maxItems=16),
        rules=array(
            _checked(rule, rules.ROUTE_RULE),
            "Where requests go. The most specific match wins, not the first.",
            default=[{"matches": [{"path": all_paths}]}],
            minItems=1,
            maxItems=16,
        ),
    )
    parent_status = struct("", ["parentRef"], parentRef=parent, controllerName=string(), conditions=conditions())
    status = struct("Written by the controller of each Gateway.", parents=array(parent_status))
    schema = struct("Rules that route HTTP requests from a Gateway to Services.", ["spec"], spec=spec, status=status)
    return _define(
        "httproutes", "HTTPRoute", schema, short_names=[], columns=[column("Hostnames", ".spec.hostnames"), AGE]
    )


def _match(all_paths: Object) -> Object:
    path = struct(
        "A path, or a prefix of whole path segments.",
        type=string(default="PathPrefix", enum=["Exact", "PathPrefix", "RegularExpression"]),
        value=string(default="/", maxLength=1024),
    )
    pair = struct(
        "",
        ["name", "value"],
        name=string(minLength=1, maxLength=256),
        type=string(default="Exact", enum=["Exact", "RegularExpression"]),
        value=string(minLength=1, maxLength=4096),
    )
    return struct(
        "Conditions that must all hold.",
        path=_checked(path, rules.PATH_MATCH) | {"default": all_paths},
        headers=_by_name(pair, "Request headers. Their names are not case-sensitive.", maxItems=16),
        queryParams=_by_name(pair, "Query parameters.", maxItems=16),
        method=string("The HTTP method.", enum=_METHODS),
    )


def _filter() -> Object:
    path = struct(
        "The new path.",
        ["type"],
        type=string(enum=["ReplaceFullPath", "ReplacePrefixMatch"]),
        replaceFullPath=string("Replaces the whole path."),
        replacePrefixMatch=string("Replaces the prefix that the rule matched."),
    )
    target = {"hostname": string("The new host.", pattern=f"^{_DOMAIN}$"), "path": _checked(path, rules.PATH_MODIFIER)}
    headers = _by_name(struct("", ["name", "value"], name=string(), value=string()), "")
    simulated = {
        "requestRedirect": struct(
            "Responds with a redirect instead of forwarding the request.",
            **target,
            scheme=string("The new scheme.", enum=["http", "https"]),
            port=_port("The new port."),
            statusCode={"type": "integer", "default": 302, "enum": [301, 302, 303, 307, 308]},
        ),
        "urlRewrite": struct("Changes the request before it is forwarded.", **target),
        "requestHeaderModifier": struct("Changes request headers.", add=headers, set=headers, remove=array(string())),
    }
    fields = dict.fromkeys(rules.FILTER_FIELDS.values(), _NOT_SIMULATED) | simulated
    return _checked(struct("", ["type"], type=string(enum=list(rules.FILTER_FIELDS)), **fields), rules.FILTER)


def _reference_grant() -> Object:
    group, kind = string('The API group, or "" for the core group.'), string("The kind of the objects.")
    source = struct("", ["group", "kind", "namespace"], group=group, kind=kind, namespace=string("Their namespace."))
    target = struct("", ["group", "kind"], group=group, kind=kind, name=string("One name. The default is all."))
    spec = struct(
        "Which objects may refer to which.",
        ["from", "to"],
        **{"from": array(source, "The objects in other namespaces that may refer to this one.", minItems=1)},
        to=array(target, "The objects in this namespace that they may refer to.", minItems=1),
    )
    schema = struct("Permission for objects in other namespaces to refer to objects in this one.", ["spec"], spec=spec)
    return _define("referencegrants", "ReferenceGrant", schema, short_names=["refgrant"], columns=[AGE])
