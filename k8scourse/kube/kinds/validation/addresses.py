"""Strict validation of IP addresses and CIDR blocks in legacy fields.

Source: kubernetes staging/src/k8s.io/apimachinery/pkg/util/validation/ip.go (gate StrictIPCIDRValidation, on in 1.36).
"""

import ipaddress
import re
from collections.abc import Collection, Sequence
from functools import lru_cache

from k8scourse.kube.kinds.validation.support import Errors
from k8scourse.kube.machinery.field import invalid
from k8scourse.kube.machinery.go_format import go_quote

# Older Go versions ignored leading zeros and read 010.0.0.1 as 10.0.0.1.
_LEADING_ZEROS = re.compile(r"(?<![0-9a-fA-F:.])0+(?=[0-9])|(?<=\.)0+(?=[0-9])")
_LINK_LOCAL = {4: ipaddress.ip_network("169.254.0.0/16"), 6: ipaddress.ip_network("fe80::/10")}
_LINK_LOCAL_MULTICAST = {4: ipaddress.ip_network("224.0.0.0/24"), 6: ipaddress.ip_network("ff02::/16")}


def check_ip(errors: Errors, value: str, path: str, known: Collection[str] = ()) -> None:
    """Report an invalid IP address, unless it is one of the stored values in *known*."""
    # Values stored under looser rules must not block later updates.
    if value in known:
        return
    address = _address(value)
    # Leading zeros have their own message, because older releases accepted them.
    if address is None:
        loose = _loose_address(value)
        text = "must not have leading 0s" if loose else "must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)"
        errors.append(invalid(path, value, text))
    # Programs disagree about the family of an address such as ::ffff:10.0.0.1.
    elif isinstance(address, ipaddress.IPv6Address) and address.ipv4_mapped:
        errors.append(invalid(path, value, "must not be an IPv4-mapped IPv6 address"))


def check_canonical_ip(errors: Errors, value: str, path: str) -> None:
    """Report an IP address that is invalid or not canonical, such as uppercase IPv6."""
    before = len(errors)
    check_ip(errors, value, path)
    # Endpoints are compared as strings, so each address must have one spelling.
    if len(errors) == before and str(_address(value)) != value:
        errors.append(invalid(path, value, f"must be in canonical form ({go_quote(str(_address(value)))})"))


def check_endpoint_ip(errors: Errors, value: str, path: str) -> None:
    """Report an endpoint address that is unspecified, loopback or link-local.

    Source: kubernetes pkg/apis/core/validation/validation.go ValidateEndpointIP.
    """
    # Leading zeros are reported separately.
    address = _loose_address(value)
    if address is None:
        errors.append(invalid(path, value, "must be a valid IP address"))
        return
    if address.is_unspecified:
        errors.append(invalid(path, value, f"may not be unspecified ({value})"))
    if address.is_loopback:
        errors.append(invalid(path, value, "may not be in the loopback range (127.0.0.0/8, ::1/128)"))
    # Use the same ranges as upstream.
    if address in _LINK_LOCAL[address.version]:
        text = "may not be in the link-local range (169.254.0.0/16, fe80::/10)"
        errors.append(invalid(path, value, text))
    if address in _LINK_LOCAL_MULTICAST[address.version]:
        # The upstream message says /10, although the check uses /16.
        text = "may not be in the link-local multicast range (224.0.0.0/24, ff02::/10)"
        errors.append(invalid(path, value, text))


def is_ipv6(value: str) -> bool:
    """Whether *value* is an IPv6 address (in either form that Go reads)."""
    address = _loose_address(value)
    return address is not None and address.version == 6


def is_ip(value: str) -> bool:
    """Whether *value* is an IP address, leading zeros allowed."""
    return _loose_address(value) is not None


def address_warnings(value: str, path: str) -> list[str]:
    """Return warnings for an accepted IP address in a nonstandard form.

    Source: GetWarningsForIP of the same file.
    """
    address, loose = _address(value), _loose_address(value)
    if loose is None:
        return []
    if address is None or (isinstance(address, ipaddress.IPv6Address) and address.ipv4_mapped):
        return [f"{path}: non-standard IP address {go_quote(value)} is invalid: use {go_quote(str(loose))}"]
    if address.version == 6 and str(address) != value:
        shown = go_quote(value)
        return [f"{path}: IPv6 address {shown} should be in RFC 5952 canonical format ({go_quote(str(address))})"]
    return []


def cidr_warnings(value: str, path: str) -> list[str]:
    """Return warnings for an accepted CIDR block that is ambiguous or not canonical.

    Source: GetWarningsForCIDR of the same file.
    """
    network = _network(value, strict=False)
    address = _address(value.partition("/")[0])
    if network is None or address is None:
        return []
    # With host bits set, the value could mean either the host or its network.
    if address != network.network_address:
        one = f"{address}/{network.max_prefixlen}"
        text = f"is ambiguous in this context (should be {go_quote(str(network))} or {go_quote(one)}?)"
        return [f"{path}: CIDR value {go_quote(value)} {text}"]
    if network.version == 6 and str(network) != value:
        shown = go_quote(value)
        return [f"{path}: IPv6 CIDR value {shown} should be in RFC 5952 canonical format ({go_quote(str(network))})"]
    return []


def check_cidr(errors: Errors, value: str, path: str, known: Collection[str] = ()) -> None:
    """Report a CIDR block that is invalid or has host bits set, unless it is in *known*."""
    if value in known:
        return
    address, _, length = value.partition("/")
    plain = f"{_LEADING_ZEROS.sub('', address)}/{_LEADING_ZEROS.sub('', length)}"
    # Python accepts a mask such as /255.255.0.0, which Go doesn't.
    if not length.isdecimal() or _network(plain, strict=False) is None:
        errors.append(invalid(path, value, "must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)"))
    elif _address(address) is None or not plain.endswith(f"/{length}"):
        errors.append(invalid(path, value, "must not have leading 0s in IP or prefix length"))
    elif getattr(_address(address), "ipv4_mapped", None) is not None:
        errors.append(invalid(path, value, "must not have an IPv4-mapped IPv6 address"))
    elif _network(value, strict=True) is None:
        errors.append(invalid(path, value, "must not have bits set beyond the prefix length"))


def is_dual_stack(values: Sequence[str]) -> bool:
    """Whether both families are among *values* (addresses or blocks)."""
    # Only IPv6 values contain a colon.
    return len({":" in value for value in values}) == 2


@lru_cache(maxsize=1024)  # the same addresses recur in pod statuses and endpoints
def _address(value: str) -> ipaddress.IPv4Address | ipaddress.IPv6Address | None:
    if "%" in value:  # Go's parser rejects zones
        return None
    try:
        return ipaddress.ip_address(value)
    except ValueError:
        return None


def _loose_address(value: str) -> ipaddress.IPv4Address | ipaddress.IPv6Address | None:
    return _address(value) or _address(_LEADING_ZEROS.sub("", value))


def _network(value: str, *, strict: bool) -> ipaddress.IPv4Network | ipaddress.IPv6Network | None:
    try:
        return ipaddress.ip_network(value, strict=strict)
    except ValueError:
        return None
