"""URL parsing for simulated requests."""

from collections.abc import Mapping
from dataclasses import dataclass
from functools import lru_cache
from urllib.parse import parse_qsl, urlencode, urlsplit

DEFAULT_PORTS = {"http": 80, "https": 443}
_PROTOCOLS = {"http": "TCP", "https": "TCP", "tcp": "TCP", "udp": "UDP", "dns": "UDP", "icmp": "ICMP"}
_PORTLESS = {"dns": 53, "icmp": 0}
"""dns://NAME only resolves a name, and icmp://HOST sends a ping."""


@dataclass(frozen=True, slots=True)
class Url:
    """The parsed URL of a request."""

    text: str
    scheme: str
    host: str
    port: int
    path: str
    host_header: str = ""
    """The Host header if it differs from the host. It is written as the suffix `#host=NAME`.

    For dns, this is the address of a public name server to ask instead of the pod's own.
    """
    query: str = ""
    method: str = "GET"
    """Written as `#method=POST`."""
    headers: tuple[tuple[str, str], ...] = ()
    """The other request headers, with lowercase names. Each is written as `#header=NAME:VALUE`."""
    body: str = ""
    """Written as `#body=TEXT`."""

    @property
    def protocol(self) -> str:
        """TCP, UDP or ICMP."""
        return _PROTOCOLS[self.scheme]

    @property
    def is_http(self) -> bool:
        """Whether the scheme is http or https."""
        return self.scheme in DEFAULT_PORTS


@lru_cache(maxsize=64)
def parse_url(text: str) -> Url:
    """Parse a URL such as ``http://web.team:8080/cart`` or ``web/cart`` (HTTP by default). Raises ValueError."""
    # Without a scheme urlsplit would take the host for a path.
    parts = urlsplit(text if "://" in text else f"http://{text}")
    if parts.scheme not in _PROTOCOLS or not parts.hostname:
        raise ValueError(
            f"{text!r} is not a valid URL; expected SCHEME://HOST[:PORT][/PATH] with one of the schemes "
            f"{', '.join(_PROTOCOLS)}"
        )
    # tcp and udp have no default port.
    port = parts.port or (DEFAULT_PORTS | _PORTLESS).get(parts.scheme)
    if port is None:
        raise ValueError(f"{text!r} needs a port")
    details = parse_qsl(parts.fragment)
    host, method = dict(details).get("host", "").lower(), dict(details).get("method", "GET")
    lines = (value.partition(":") for key, value in details if key == "header")
    headers = tuple((name.lower(), value) for name, _, value in lines)
    body = dict(details).get("body", "")
    return Url(text, parts.scheme, parts.hostname, port, parts.path or "/", host, parts.query, method, headers, body)


def with_headers(url: str, headers: Mapping[str, str]) -> str:
    """Return *url* with the suffix that stands for the request *headers*, which may include Host."""
    details = [
        ("host", value) if name.lower() == "host" else ("header", f"{name}:{value}") for name, value in headers.items()
    ]
    return f"{url}{'&' if '#' in url else '#'}{urlencode(details)}" if details else url
