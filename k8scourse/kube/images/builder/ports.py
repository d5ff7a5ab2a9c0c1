"""The ports of EXPOSE.

Source: moby/buildkit frontend/dockerfile/dockerfile2llb/convert_expose.go
"""

import re
from collections.abc import Callable
from ipaddress import ip_address

from k8scourse.kube.images.builder.errors import BuildError
from k8scourse.kube.machinery.go_format import go_quote

_MAX_PORT = 65_535


def read_port(text: str, report: Callable[[str, str], None]) -> list[str]:
    """Parse *text* into ports such as 80/tcp, calling *report* for each lint violation. Raises BuildError."""
    address, host_port, port = _split(text)
    port, _, protocol = port.partition("/")
    if not port:
        raise BuildError(f"invalid port: {go_quote(text)}: no port specified")
    if protocol.lower() not in ("", "tcp", "udp", "sctp"):
        raise BuildError(f"invalid port: {go_quote(text)}: invalid proto: {protocol}")
    if protocol != protocol.lower():
        report("ExposeProtoCasing", text)
    if address or host_port:
        report("ExposeInvalidFormat", text)
    _check_address(address)
    ports = _range(port)
    if ports is None:
        raise BuildError(f"invalid containerPort: {port}")
    if host_port:
        host_ports = _range(host_port)
        if host_ports is None:
            raise BuildError(f"invalid hostPort: {host_port}")
        if len(ports) not in (1, len(host_ports)):
            raise BuildError(f"invalid ranges specified for container and host Ports: {port} and {host_port}")
    return [f"{number}/{protocol.lower() or 'tcp'}" for number in ports]


def _split(text: str) -> tuple[str, str, str]:
    parts = text.split(":")
    if len(parts) == 1:
        return "", "", text
    return ":".join(parts[:-2]), parts[-2], parts[-1]


def _check_address(address: str) -> None:
    bare = address[1:-1] if address.startswith("[") and address.endswith("]") else address
    try:
        if bare:
            ip_address(bare)
    except ValueError:
        raise BuildError(f"invalid IP address: {bare}") from None


def _range(text: str) -> range | None:
    start, dash, end = text.partition("-")
    if not all(
        re.fullmatch(r"\+?\d+", number) and int(number) <= _MAX_PORT for number in (start, end if dash else start)
    ):
        return None
    first, last = int(start), int(end if dash else start)
    return range(first, last + 1) if first <= last else None
