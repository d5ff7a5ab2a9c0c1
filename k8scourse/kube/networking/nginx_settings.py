"""Parsing of an Ingress's ingress-nginx annotations.

Sources: kubernetes/ingress-nginx v1.15, docs/user-guide/nginx-configuration/annotations.md and internal/ingress/
annotations (rewrite, redirect, auth, authreq). Its ConfigMap and flags are at their defaults.
"""

import re
from ipaddress import ip_network
from typing import NamedTuple

from k8scourse.kube.component_helpers.annotation_consumer import is_go_boolean
from k8scourse.kube.component_helpers.annotations import ReadListener, ignore_read, read_annotation
from k8scourse.kube.networking.addresses import in_cidr_ranges, is_address
from k8scourse.kube.networking.objects import Object, Objects

CONTROLLER = "k8s.io/ingress-nginx"
"""The spec.controller of IngressClasses that ingress-nginx serves."""
READER = "ingress-nginx"
PREFIX = "nginx.ingress.kubernetes.io/"

REWRITE, REGEX, APP_ROOT = "rewrite-target", "use-regex", "app-root"
SSL_REDIRECT, FORCE_SSL_REDIRECT, KEEP_SLASH = "ssl-redirect", "force-ssl-redirect", "preserve-trailing-slash"
TEMPORAL, TEMPORAL_CODE = "temporal-redirect", "temporal-redirect-code"
PERMANENT, PERMANENT_CODE = "permanent-redirect", "permanent-redirect-code"
AUTH_TYPE, AUTH_SECRET, AUTH_SECRET_TYPE = "auth-type", "auth-secret", "auth-secret-type"
AUTH_URL, AUTH_SIGNIN = "auth-url", "auth-signin"
ALLOWLIST, WHITELIST, DENYLIST = "allowlist-source-range", "whitelist-source-range", "denylist-source-range"
ONLY_WITH_RULES = frozenset(
    (
        *(REWRITE, REGEX, APP_ROOT, SSL_REDIRECT, FORCE_SSL_REDIRECT, KEEP_SLASH),
        *(TEMPORAL, TEMPORAL_CODE, PERMANENT, PERMANENT_CODE),
    )
)
SIMULATED = ONLY_WITH_RULES.union(
    (AUTH_TYPE, AUTH_SECRET, AUTH_SECRET_TYPE, AUTH_URL, AUTH_SIGNIN, ALLOWLIST, WHITELIST, DENYLIST)
)

# The values that strconv.ParseBool parses as true.
_TRUE = ("1", "t", "T", "TRUE", "true", "True")
# Unanchored, like the upstream expression.
_AUTH_TYPES = re.compile("basic|digest")
_URL = re.compile(r"https?://[^/]+")
_IN_MAP = "auth-map"


class Redirect(NamedTuple):
    """An HTTP redirect and the annotation that configures it."""

    code: int
    url: str
    annotation: str


class Settings(NamedTuple):
    """The ingress-nginx settings of one Ingress."""

    rewrite: str = ""
    """The rewrite target, in which $1, $2, ... are capture groups of the rule's path."""
    regex: bool = False
    ssl_redirect: bool = True
    """Whether to redirect to HTTPS if the host has a certificate."""
    force_ssl_redirect: bool = False
    """Whether to redirect to HTTPS even without a certificate."""
    keep_slash: bool = False
    app_root: str = ""
    redirect: Redirect | None = None
    auth_secret: str = ""
    """The "namespace/name" of the credentials Secret."""
    auth_url: str = ""
    """The URL of the external authentication service."""
    signin: str = ""
    denied: str = ""
    """The configuration error that makes all paths return 503, if any."""
    ignored: str = ""
    """The reason why the controller ignores the Ingress, if any."""
    allowed_ranges: str = ""
    denied_ranges: str = ""

    def allows(self, address: str) -> bool:
        """Return whether the source ranges allow a client. The denied ranges take precedence."""
        if not is_address(address):
            return True
        is_allowed = not self.allowed_ranges or in_cidr_ranges(address, self.allowed_ranges)
        return is_allowed and not in_cidr_ranges(address, self.denied_ranges)


def read_settings(ingress: Object, objects: Objects, on_read: ReadListener = ignore_read) -> Settings:
    """Parse the annotations of *ingress*, looking up referenced Secrets in *objects*.

    *on_read* is called for each annotation that is read.
    """
    reader = _Annotations(ingress, on_read)
    kind = reader.text(AUTH_TYPE)
    ignored = ""
    # An invalid auth-type makes the controller ignore the entire Ingress.
    if kind and not _AUTH_TYPES.search(kind):
        ignored = f"{AUTH_TYPE} must be basic or digest, got {kind}"
    # auth-secret has no effect without auth-type.
    password, denied = _auth_secret(reader, ingress, objects) if kind and not ignored else ("", "")
    login, root = reader.text(AUTH_URL), reader.text(APP_ROOT)
    # Upstream fails closed with a 503 if authentication is misconfigured.
    if login and not _URL.match(login):
        denied = denied or f"{AUTH_URL} is not a valid URL: {login}"
    allowed_ranges, denied_ranges = reader.text(ALLOWLIST) or reader.text(WHITELIST), reader.text(DENYLIST)
    try:
        for part in filter(None, f"{allowed_ranges},{denied_ranges}".split(",")):
            ip_network(part.strip(), strict=False)
    except ValueError as error:
        denied = denied or f"a source range is invalid: {error}"
    access = Settings(
        allowed_ranges=allowed_ranges,
        denied_ranges=denied_ranges,
        auth_secret=password,
        auth_url=login,
        signin=reader.text(AUTH_SIGNIN),
        denied=denied,
        ignored=ignored,
    )
    # An Ingress without rules becomes the catch-all server, which keeps its own settings (controller.go createServers).
    if not ingress["spec"].get("rules"):
        return access
    return access._replace(
        rewrite=reader.text(REWRITE),
        regex=reader.boolean(REGEX, default=False),
        ssl_redirect=reader.boolean(SSL_REDIRECT, default=True),
        force_ssl_redirect=reader.boolean(FORCE_SSL_REDIRECT, default=False),
        keep_slash=reader.boolean(KEEP_SLASH, default=False),
        # Upstream logs and ignores any other value.
        app_root=root if root.startswith("/") else "",
        redirect=_redirect(reader),
    )


class _Annotations:
    """A reader for ingress-nginx annotations by unprefixed name."""

    def __init__(self, ingress: Object, on_read: ReadListener) -> None:
        self._ingress = ingress
        self._on_read = on_read

    def text(self, name: str) -> str:
        return (read_annotation(self._ingress, "Ingress", PREFIX + name, READER, self._on_read) or "").strip()

    def boolean(self, name: str, *, default: bool) -> bool:
        """Parse a Go boolean, returning *default* if the value is missing or invalid."""
        text = self.text(name)
        return text in _TRUE if is_go_boolean(text) else default

    def code(self, name: str, last: int, default: int) -> int:
        text = self.text(name)
        return int(text) if text.isdecimal() and 300 <= int(text) <= last else default


def _redirect(reader: _Annotations) -> Redirect | None:
    """Return the configured redirect, preferring a temporary one to a permanent one."""
    url = reader.text(TEMPORAL)
    # Upstream checks no more than this.
    if url.startswith("http"):
        return Redirect(reader.code(TEMPORAL_CODE, 307, 302), url, TEMPORAL)
    url = reader.text(PERMANENT)
    return Redirect(reader.code(PERMANENT_CODE, 308, 301), url, PERMANENT) if url else None


def _auth_secret(reader: _Annotations, ingress: Object, objects: Objects) -> tuple[str, str]:
    """Return (credentials Secret, configuration error), exactly one of which is empty."""
    own = ingress["metadata"].get("namespace", "")
    # The namespace defaults to that of the Ingress.
    place, slash, name = reader.text(AUTH_SECRET).rpartition("/")
    namespace = place if slash else own
    if not name:
        return "", f"{AUTH_TYPE} needs {AUTH_SECRET}, the name of a Secret"
    # Allowed only by a flag (allow-cross-namespace-resources), which is off.
    if namespace != own:
        return "", f"{AUTH_SECRET} names a Secret of another namespace"
    secret = objects.get("secrets", name, namespace)
    if secret is None:
        return "", f"there is no Secret {namespace}/{name}, which {AUTH_SECRET} names"
    kind = reader.text(AUTH_SECRET_TYPE) or "auth-file"
    if kind != _IN_MAP and "auth" not in (secret.get("data") or {}):
        return "", f"Secret {namespace}/{name} has no key auth, which holds the users"
    return f"{namespace}/{name}", ""
