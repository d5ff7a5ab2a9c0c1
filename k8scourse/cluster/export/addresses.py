"""Makes up the IP addresses that an export has redacted, and finds the range from which new Pods get theirs."""

from collections.abc import Iterator
from contextlib import suppress
from functools import lru_cache
from ipaddress import IPv4Address, IPv4Network, ip_address, ip_network
from itertools import count

from k8scourse.cluster.export.decoding import Objects
from k8scourse.kube.component_helpers.services import HEADLESS
from k8scourse.kube.machinery.objects import Object

_MADE_UP = IPv4Address("198.18.0.1")
"""The start of a range that no real network uses (RFC 2544)."""
_DEFAULT_RANGE = "10.244.0.0/16"
_SLICES = "endpointslices.discovery.k8s.io"


def replace_redacted_addresses(objects: Objects) -> bool:
    """Give nodes, Pods and Services a new address in place of each invalid one. Return whether there was any."""
    unused = (str(_MADE_UP + number) for number in count())
    nodes: dict[str, str] = {}
    for node in objects.all("nodes"):
        for entry in node["status"].get("addresses") or ():
            if entry["type"] in ("InternalIP", "ExternalIP"):
                _repair(entry, "address", unused)
            if entry["type"] == "InternalIP":
                nodes.setdefault(node["metadata"]["name"], entry["address"])
        if _network(node["spec"].get("podCIDR", "")) is None:
            node["spec"] = {key: value for key, value in node["spec"].items() if not key.startswith("podCIDR")}
    for pod in objects.all("pods"):
        status, host = pod["status"], nodes.get(pod["spec"].get("nodeName", ""))
        of_node = iter([host] * 2) if host else unused
        for field, source in (("hostIP", of_node), ("podIP", of_node if pod["spec"].get("hostNetwork") else unused)):
            if _repair(status, field, source):
                status[f"{field}s"] = [{"ip": status[field]}]
            elif not all(_is_address(entry["ip"]) for entry in status.get(f"{field}s") or ()):
                del status[f"{field}s"]
    for service in objects.all("services"):
        _repair_service(service, unused)
    # Their controllers make them again from the Pods.
    for resource in ("endpoints", _SLICES):
        for key, obj in list(objects.get(resource, {}).items()):
            if not all(map(_is_address, _addresses_of_endpoints(obj))):
                del objects[resource][key]
    return next(unused) != str(_MADE_UP)


def _repair(holder: Object, field: str, addresses: Iterator[str]) -> bool:
    if not holder.get(field) or _is_address(holder[field]):
        return False
    holder[field] = next(addresses)
    return True


def _repair_service(service: Object, unused: Iterator[str]) -> None:
    spec = service["spec"]
    needs_address = spec["type"] != "ExternalName" and spec.get("clusterIP") != HEADLESS
    if needs_address and not all(map(_is_address, (spec.get("clusterIP", ""), *spec.get("clusterIPs", ())))):
        spec["clusterIP"] = next(unused)
        spec |= {"clusterIPs": [spec["clusterIP"]], "ipFamilies": ["IPv4"], "ipFamilyPolicy": "SingleStack"}
    if "externalIPs" in spec:
        spec["externalIPs"] = [address if _is_address(address) else next(unused) for address in spec["externalIPs"]]
    for entry in service["status"].get("loadBalancer", {}).get("ingress") or ():
        _repair(entry, "ip", unused)


def _addresses_of_endpoints(obj: Object) -> Iterator[str]:
    for subset in obj.get("subsets") or ():
        yield from (entry["ip"] for field in ("addresses", "notReadyAddresses") for entry in subset.get(field) or ())
    for endpoint in obj.get("endpoints") or () if obj.get("addressType") != "FQDN" else ():
        yield from endpoint.get("addresses") or ()


@lru_cache(maxsize=1024)
def _is_address(text: str) -> bool:
    with suppress(ValueError):
        return bool(ip_address(text))
    return False


def _network(text: str) -> str | None:
    with suppress(ValueError):
        return str(ip_network(text)) if ip_network(text).num_addresses > 4 else None
    return None


def shared_pod_range(objects: Objects) -> str:
    """Return the range for new Pods on nodes without a podCIDR: the one around an exported Pod's address."""
    for pod in objects.all("pods"):
        address = pod["status"].get("podIP", "")
        if "." in address and not pod["spec"].get("hostNetwork"):
            with suppress(ValueError):
                return str(IPv4Network(f"{address}/16", strict=False))
    return _DEFAULT_RANGE
