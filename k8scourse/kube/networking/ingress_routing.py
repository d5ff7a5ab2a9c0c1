"""Ingress routing rules for hosts, paths, default backends and certificates.

Sources: https://kubernetes.io/docs/concepts/services-networking/ingress/ (path types, multiple matches, hostname
wildcards); kubernetes staging/src/k8s.io/api/networking/v1/types.go. Where the API leaves a choice to controllers, the
rules of most of them: ImplementationSpecific is Prefix, and the oldest Ingress wins a tie.
"""

from collections.abc import Iterable, Iterator
from typing import Any, NamedTuple

from k8scourse.kube.machinery.well_known import INGRESS_CLASS_ANNOTATION
from k8scourse.kube.networking.objects import Object

EXACT, PREFIX = "Exact", "Prefix"


class Backend(NamedTuple):
    """The destination of a matching request."""

    ingress: tuple[str, str]
    """(namespace, name) of the Ingress."""
    service: str
    """The name of a Service in the namespace of the Ingress; "" for a resource backend."""
    port: int | str | None
    """Number or name of the Service's port."""
    rule: str
    """What matched: "host/path (Exact)", or "defaultBackend"."""
    path: str = "/"
    """The path of the rule."""


class Rule(NamedTuple):
    """One path of one Ingress."""

    host: str
    path: str
    path_type: str
    age: tuple[str, str, str]
    backend: Backend | None
    """None if the rule has a host but no paths."""

    def precedence(self) -> tuple[int, bool, tuple[str, str, str]]:
        """Return a sort key: longest path first, then Exact, then the oldest Ingress."""
        # The trailing slash doesn't make a path longer; False sorts before True, and so Exact comes first.
        return -len(self.path.rstrip("/")), self.path_type != EXACT, self.age


def class_of(ingress: Object) -> str:
    """Return spec.ingressClassName, falling back to the legacy annotation or ""."""
    annotation = (ingress["metadata"].get("annotations") or {}).get(INGRESS_CLASS_ANNOTATION, "")
    return ingress["spec"].get("ingressClassName") or annotation


def host_matches(pattern: str, host: str) -> bool:
    """Return whether a rule's host matches *host*. ``*.foo.com`` matches exactly one label before foo.com."""
    pattern, host = pattern.lower(), host.lower()
    if pattern.startswith("*."):
        # Neither foo.com nor a.b.foo.com matches.
        label, dot, rest = host.partition(".")
        return bool(label and dot) and rest == pattern[2:]
    return pattern == host


def path_matches(path: str, path_type: str, requested: str) -> bool:
    """Return whether a rule's path matches the requested path, which has no query.

    Exact is sensitive to case and to a trailing slash. Prefix compares whole path elements.
    """
    if path_type == EXACT:
        return requested == path
    prefix = _elements(path)
    # /foo matches /foo/bar but not /foobar.
    return _elements(requested)[: len(prefix)] == prefix


def _elements(path: str) -> list[str]:
    # / has no elements, so it is a prefix of every path.
    stripped = path.rstrip("/")
    return stripped.split("/") if stripped else []


def find_backend(ingresses: Iterable[Object], host: str, path: str) -> Backend | None:
    """Return the backend for *host* (without a port) and *path*, or None for a 404.

    Exact hosts take precedence over wildcards, and wildcards over rules without a host. The longest matching path wins,
    then Exact. The default backend handles all other requests.
    """
    ingresses = list(ingresses)
    path = path.partition("?")[0] or "/"
    fitting = [
        rule for rule in rules_for(ingresses, host) if rule.backend and path_matches(rule.path, rule.path_type, path)
    ]
    return min(fitting, key=Rule.precedence).backend if fitting else default_backend(ingresses)


def rules_for(ingresses: Iterable[Object], host: str) -> list[Rule]:
    """Return the rules for the most specific match of *host* (exact, wildcard or no host), oldest Ingress first."""
    rules = [rule for ingress in sorted(ingresses, key=_age) for rule in rules_of(ingress)]
    # If the exact host has rules, wildcards are ignored even when no path matches.
    for is_meant in (_exact_host_predicate(host), _wildcard_host_predicate(host), _is_hostless):
        group = [rule for rule in rules if is_meant(rule)]
        if group:
            return group
    return []


def default_backend(ingresses: Iterable[Object]) -> Backend | None:
    """Return the default backend of the oldest Ingress that has one."""
    return next(filter(None, map(_default_backend, sorted(ingresses, key=_age))), None)


def _age(ingress: Object) -> tuple[str, str, str]:
    metadata = ingress["metadata"]
    # Timestamps have one-second resolution, so break ties by name.
    return metadata.get("creationTimestamp") or "", metadata.get("namespace", ""), metadata["name"]


def _exact_host_predicate(host: str) -> Any:
    return lambda rule: bool(rule.host) and not rule.host.startswith("*.") and host_matches(rule.host, host)


def _wildcard_host_predicate(host: str) -> Any:
    return lambda rule: rule.host.startswith("*.") and host_matches(rule.host, host)


def _is_hostless(rule: Rule) -> bool:
    return not rule.host


def rules_of(ingress: Object) -> Iterator[Rule]:
    """Yield one rule per path, and a rule without a backend for each host that has no paths."""
    for rule in ingress["spec"].get("rules") or ():
        host = rule.get("host") or ""
        paths = (rule.get("http") or {}).get("paths") or ()
        if not paths:
            # Without it the host would fall through to a wildcard's rules.
            yield Rule(host, "", PREFIX, _age(ingress), None)
        for item in paths:
            path, kind = item.get("path") or "/", item.get("pathType") or PREFIX
            backend = _backend(ingress, item["backend"], f"{host or '*'}{path} ({kind})", path)
            yield Rule(host, path, kind, _age(ingress), backend)


def _default_backend(ingress: Object) -> Backend | None:
    found = ingress["spec"].get("defaultBackend")
    return _backend(ingress, found, "defaultBackend") if found else None


def _backend(ingress: Object, backend: Object, rule: str, path: str = "/") -> Backend:
    metadata = ingress["metadata"]
    service = backend.get("service") or {}
    port = service.get("port") or {}
    key = (metadata.get("namespace", ""), metadata["name"])
    # By name or by number, never both.
    return Backend(key, service.get("name", ""), port.get("name") or port.get("number"), rule, path)


def certificate_for(ingresses: Iterable[Object], host: str) -> tuple[str, str] | None:
    """Return the (namespace, name) of the TLS Secret for *host*, or None for the default certificate.

    Exact hosts take precedence over wildcards.
    """
    for namespace, entry in _tls_entries(ingresses, host):
        if entry.get("secretName"):
            return namespace, entry["secretName"]
    return None


def has_certificate(ingresses: Iterable[Object], host: str) -> bool:
    """Return whether any Ingress enables TLS for *host*, with or without a Secret."""
    return any(True for _ in _tls_entries(ingresses, host))


def _tls_entries(ingresses: Iterable[Object], host: str) -> Iterator[tuple[str, Object]]:
    """Yield (namespace, entry) for the spec.tls entries that match *host*, exact matches first."""
    ordered = sorted(ingresses, key=_age)
    # Check exact names in all Ingresses first, so that an older wildcard cannot win.
    for wildcard in (False, True):
        for ingress in ordered:
            for entry in ingress["spec"].get("tls") or ():
                for pattern in entry.get("hosts") or ():
                    if pattern.startswith("*.") == wildcard and host_matches(pattern, host):
                        yield ingress["metadata"].get("namespace", ""), entry
