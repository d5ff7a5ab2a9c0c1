"""The handling of a request by an Ingress controller.

Every IngressClass is assumed to have a running controller. Only ingress-nginx reads annotations
(nginx.ingress.kubernetes.io/*).
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from posixpath import normpath
from urllib.parse import unquote

from k8scourse.kube.component_helpers.annotations import ReadListener, ignore_read
from k8scourse.kube.component_helpers.project_images import NGINX_CONTROLLER, running_pods
from k8scourse.kube.networking import ingress_nginx, ingress_routing
from k8scourse.kube.networking import request_trace as outcomes
from k8scourse.kube.networking.addresses import key_of
from k8scourse.kube.networking.ingress_nginx import Key
from k8scourse.kube.networking.ingress_routing import Backend
from k8scourse.kube.networking.nginx_settings import CONTROLLER, PREFIX, Settings, read_settings
from k8scourse.kube.networking.objects import INGRESS_CLASSES, INGRESSES, Object, Objects
from k8scourse.kube.networking.policies.endpoints import POD, Endpoint
from k8scourse.kube.networking.request_trace import Hop
from k8scourse.kube.networking.url import Url


@dataclass(frozen=True, slots=True)
class IngressResult:
    """The result of Ingress routing: either a *backend*, or a final *outcome*, *reason* and optional *code*."""

    hops: tuple[Hop, ...]
    backend: Backend | None = None
    outcome: str = ""
    reason: str = ""
    code: int | None = None
    settings: Settings = field(default_factory=Settings)
    """The settings of the matching Ingress."""
    path: str = "/"
    """The path sent to the backend."""
    location: str = ""
    """The target of a redirect."""


def is_ingress_host(objects: Objects, host: str) -> bool:
    """Whether a rule of an Ingress names *host*."""
    return any(
        ingress_routing.host_matches(rule["host"], host)
        for ingress in ingresses_of(objects, host)
        for rule in ingress["spec"].get("rules") or ()
        if rule.get("host")
    )


def ingresses_of(objects: Objects, host: str) -> list[Object]:
    """Return the Ingresses that match *host*, have a rule without a host, or have a default backend."""
    by_host = objects.derived(_ingresses_by_host, objects)
    found = {}
    for pattern in ("", host.lower(), f"*.{host.lower().partition('.')[2]}"):
        if not pattern or ingress_routing.host_matches(pattern, host):
            found.update(by_host.get(pattern, {}))
    return [found[position] for position in sorted(found)]


def _ingresses_by_host(objects: Objects) -> dict[str, dict[int, Object]]:
    """Return the Ingresses with their positions by host, which is "" for those that match all hosts."""
    by_host = {}
    for position, ingress in enumerate(objects.list(INGRESSES)):
        hosts = [rule.get("host") or "" for rule in ingress["spec"].get("rules") or ()]
        for host in [""] if ingress["spec"].get("defaultBackend") else hosts:
            by_host.setdefault(host.lower(), {})[position] = ingress
    return by_host


def has_own_certificate(objects: Objects, host: str) -> bool:
    """Return whether an Ingress names a TLS Secret for *host* that exists. Otherwise, browsers refuse to connect."""
    secret = ingress_routing.certificate_for(ingresses_of(objects, host), host)
    return bool(secret and objects.get("secrets", secret[1], secret[0]))


def controller_of(objects: Objects, ingress: Object) -> str | None:
    """Return spec.controller of the Ingress's class, or None if the class does not exist."""
    name = ingress_routing.class_of(ingress)
    found = objects.get(INGRESS_CLASSES, name) if name else None
    return None if found is None else (found.get("spec") or {}).get("controller", "")


def simulated_ingresses(objects: Objects, namespace: str = "") -> list[Object]:
    """Return the Ingresses that a running ingress-nginx serves. The Pods of other controllers are not known."""
    ingresses = objects.list(INGRESSES, namespace) if controller_pods(objects) else ()
    return [ingress for ingress in ingresses if controller_of(objects, ingress) == CONTROLLER]


def controller_pods(objects: Objects) -> list[Object]:
    """Return the running ingress-nginx pods of all namespaces."""
    return objects.derived(_find_controller_pods, objects)


def _find_controller_pods(objects: Objects) -> list[Object]:
    return list(running_pods(objects.list("pods"), NGINX_CONTROLLER))


def route_ingress(
    objects: Objects,
    url: Url,
    host: str,
    on_read: ReadListener = ignore_read,
    only: str = "",
    assumed_class: str | None = None,
) -> IngressResult:
    """Route *url* through the controller for *host*, or through the controller named *only*.

    *on_read* is called for each annotation that the controller reads. The Ingresses of *assumed_class* are served even
    if there is no such IngressClass, as some real controllers do.
    """
    candidates = ingresses_of(objects, host)
    controllers = {key_of(one): controller_of(objects, one) for one in candidates}
    served = [
        one
        for one in candidates
        if controllers[key_of(one)] is not None or ingress_routing.class_of(one) == assumed_class
    ]
    if only:
        served = [one for one in served if controllers[key_of(one)] == only]
    if not served and (only or not candidates):
        return _final_response((), host, outcomes.REACHED, f"no Ingress of this controller has the host {host}", 404)
    if not served:
        # On a real cluster, an Ingress without a controller has no address and reports no error.
        metadata = candidates[0]["metadata"]
        class_name = ingress_routing.class_of(candidates[0])
        missing = f"there is no IngressClass {class_name}" if class_name else "it names no class"
        reason = f"no controller serves Ingress {metadata['name']}: {missing}"
        return _final_response((), key_of(candidates[0]), outcomes.TIMED_OUT, reason)
    hops: tuple[Hop, ...] = ()
    if url.scheme == "https":
        # The certificate is selected by SNI, before the path is known.
        secret = ingress_routing.certificate_for(served, host)
        message = f"certificate of Secret {'/'.join(secret)}" if secret else "the controller's own certificate"
        hops = (Hop(outcomes.INGRESS, host, message),)
    # ingress-nginx handles the whole host if it serves any of the host's Ingresses.
    nginx = [one for one in served if controllers[key_of(one)] == CONTROLLER]
    if nginx:
        settings = {
            (one["metadata"].get("namespace", ""), one["metadata"]["name"]): read_settings(one, objects, on_read)
            for one in nginx
        }
        return _route_nginx(url, host, nginx, settings, hops)
    backend = ingress_routing.find_backend(served, host, url.path)
    return _not_found(hops, url, host) if backend is None else _forward(hops, backend, Settings(), url.path)


def _route_nginx(
    url: Url, host: str, ingresses: Sequence[Object], settings: Mapping[Key, Settings], hops: tuple[Hop, ...]
) -> IngressResult:
    """Route a request through ingress-nginx."""
    # Report ignored Ingresses even if another one matches, to explain missing rules.
    for (namespace, name), one in settings.items():
        if one.ignored:
            hops = (*hops, Hop(outcomes.INGRESS, f"{namespace}/{name}", f"ignored: {PREFIX}{one.ignored}"))
    backend = ingress_nginx.find_backend(ingresses, host, _normalized(url.path), settings)
    found = ingress_nginx.root_reply(settings.values(), url)
    if found is not None:
        return _final_response(hops, host, outcomes.REACHED, found.reason, found.code, found.location)
    if backend is None:
        return _not_found(hops, url, host)
    # Only the annotations of the Ingress with the matching rule apply.
    asked = settings[backend.ingress]
    found = ingress_nginx.reply(asked, url, has_certificate=ingress_routing.has_certificate(ingresses, host))
    if found is not None:
        return _final_response(
            hops, "/".join(backend.ingress), outcomes.REACHED, found.reason, found.code, found.location
        )
    return _forward(hops, backend, asked, url.path)


def _final_response(
    hops: tuple[Hop, ...], name: str, outcome: str, reason: str, code: int | None = None, location: str = ""
) -> IngressResult:
    last = Hop(outcomes.INGRESS, name, reason, passed=False)
    return IngressResult((*hops, last), outcome=outcome, reason=reason, code=code, location=location)


def _not_found(hops: tuple[Hop, ...], url: Url, host: str) -> IngressResult:
    reason = f"no rule of host {host} has path {url.path}, and there is no default backend"
    return _final_response(hops, host, outcomes.REACHED, reason, 404)


def _normalized(path: str) -> str:
    """Return the path that nginx matches: decoded, and without repeated slashes, `.` and `..`."""
    decoded = unquote(path)
    resolved = normpath(f"/{decoded.lstrip('/')}")
    return f"{resolved.rstrip('/')}/" if decoded.endswith("/") else resolved


def _forward(hops: tuple[Hop, ...], backend: Backend, settings: Settings, path: str) -> IngressResult:
    new = ingress_nginx.rewrite_path(settings, backend.path, path)
    message = f"{backend.rule} -> Service {backend.service}:{backend.port}"
    if new != path:
        message += f", with the path rewritten to {new}"
    hop = Hop(outcomes.INGRESS, "/".join(backend.ingress), message)
    return IngressResult((*hops, hop), backend, settings=settings, path=new)


def controller_endpoint(objects: Objects) -> Endpoint:
    """Return the Ingress controller as a network policy endpoint.

    It has the namespace and labels of the ingress-nginx pod, or those of deploy/static/provider/cloud/deploy.yaml.
    """
    metadata = next((pod["metadata"] for pod in controller_pods(objects)), _DEFAULT_CONTROLLER)
    namespace = objects.get("namespaces", metadata["namespace"]) or {}
    return Endpoint(
        kind=POD,
        name="ingress-nginx-controller",
        namespace=metadata["namespace"],
        # A pod network address that no Pod object uses.
        addresses=("10.244.0.3",),
        labels={key: value for key, value in (metadata.get("labels") or {}).items() if key != "pod-template-hash"},
        namespace_labels=(namespace.get("metadata") or {}).get("labels")
        or {"kubernetes.io/metadata.name": metadata["namespace"]},
        ports=frozenset({("http", "TCP", 80), ("https", "TCP", 443)}),
    )


_DEFAULT_CONTROLLER: Object = {
    "namespace": "ingress-nginx",
    "labels": {
        "app.kubernetes.io/component": "controller",
        "app.kubernetes.io/instance": "ingress-nginx",
        "app.kubernetes.io/name": "ingress-nginx",
    },
}
