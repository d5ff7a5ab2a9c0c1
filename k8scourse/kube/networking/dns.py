"""Cluster DNS records and name resolution in pods.

Sources: https://github.com/kubernetes/dns/blob/master/docs/specification.md; CoreDNS plugin/kubernetes (findServices);
kubernetes pkg/kubelet/network/dns/dns.go (search list, ndots)
"""

import ipaddress
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from k8scourse.kube.networking.addresses import is_address
from k8scourse.kube.networking.objects import Object, Objects, condition, slices_of

ZONE = "cluster.local"
CLUSTER_DNS = "10.96.0.10"
"""The tenth address of the Service range, which kubeadm gives to CoreDNS."""
# The default of glibc is 1; the kubelet writes 5, so that names such as `web.team.svc` are searched within the cluster.
NDOTS = 5
# Limits CNAME chains, because ExternalName Services can form a loop.
MAX_ALIASES = 8

ADDRESSES, ALIAS, NO_DATA, UNKNOWN, OUTSIDE = "A", "CNAME", "NODATA", "NXDOMAIN", "OUTSIDE"


class DNSRecord(NamedTuple):
    """The DNS response for one fully qualified name."""

    name: str
    """The name without a trailing dot."""
    kind: str
    """A, CNAME, NODATA (the name exists but has no addresses), NXDOMAIN, or OUTSIDE (not in the cluster's zone)."""
    addresses: tuple[str, ...] = ()
    target: str = ""
    """The CNAME target."""
    service: tuple[str, str] | None = None
    """The (namespace, name) of the matching Service."""
    reason: str = ""
    """An explanation of the result, such as why there is no address."""


class Resolution(NamedTuple):
    """A DNS lookup: each name tried from the search list, followed by any CNAME targets."""

    host: str
    tried: tuple[DNSRecord, ...]

    @property
    def record(self) -> DNSRecord:
        """The final record."""
        return self.tried[-1]

    @property
    def addresses(self) -> tuple[str, ...]:
        """The resolved IP addresses, which may be empty."""
        return self.record.addresses

    @property
    def alias(self) -> str:
        """The CNAME target of an ExternalName Service, or ""."""
        return next((record.target for record in self.tried if record.kind == ALIAS), "")

    @property
    def is_known(self) -> bool:
        """Whether some name that was tried exists in the cluster."""
        return any(record.kind in (ADDRESSES, ALIAS, NO_DATA) for record in self.tried)


class Resolver(NamedTuple):
    """The settings in a pod's /etc/resolv.conf."""

    searches: tuple[str, ...]
    ndots: int = NDOTS
    uses_cluster_dns: bool = True
    """Whether the name server is the cluster's."""

    def names(self, host: str) -> tuple[str, ...]:
        """Return the fully qualified names to try for *host*, in order (resolv.conf(5): search, ndots)."""
        # A trailing dot marks an absolute name and skips the search list.
        if host.endswith("."):
            return (host[:-1],)
        # With ndots:5, even `example.com` is first tried with every search domain.
        searched = [f"{host}.{suffix}" for suffix in self.searches]
        enough = host.count(".") >= self.ndots
        return (host, *searched) if enough else (*searched, host)


def resolver_of(pod: Object) -> Resolver:
    """Build a pod's resolver from its dnsPolicy and dnsConfig."""
    spec, namespace = pod["spec"], pod["metadata"].get("namespace") or "default"
    policy = spec.get("dnsPolicy", "ClusterFirst")
    # With hostNetwork, ClusterFirst falls back to the node's resolver, which cannot resolve Services.
    clustered = policy == "ClusterFirstWithHostNet" or (policy == "ClusterFirst" and not spec.get("hostNetwork"))
    base = namespace_resolver(namespace) if clustered else Resolver((), 1, False)
    config = spec.get("dnsConfig") or {}
    # Like the kubelet, remove duplicates.
    searches = list(dict.fromkeys((*base.searches, *(config.get("searches") or ()))))
    ndots = base.ndots
    # The last one wins, as in resolv.conf.
    for option in config.get("options") or ():
        if option.get("name") == "ndots" and str(option.get("value", "")).isdecimal():
            ndots = int(option["value"])
    return Resolver(tuple(searches), ndots, clustered or CLUSTER_DNS in (config.get("nameservers") or ()))


def host_name(pod: Object) -> str:
    """Return the host name that the pod's containers see."""
    return full_host_name(pod) if pod["spec"].get("setHostnameAsFQDN") else short_host_name(pod)


def full_host_name(pod: Object) -> str:
    """Return the pod's fully qualified domain name, or its short name if it has no subdomain."""
    name = short_host_name(pod)
    subdomain = "" if pod["spec"].get("hostnameOverride") else pod["spec"].get("subdomain")
    return f"{name}.{subdomain}.{pod['metadata']['namespace']}.svc.{ZONE}" if subdomain else name


def short_host_name(pod: Object) -> str:
    """Return the pod's host name without a domain."""
    spec = pod["spec"]
    if spec.get("hostNetwork"):
        return spec.get("nodeName", "")
    # Truncate to 63 characters without leaving a trailing dash or dot.
    return (spec.get("hostnameOverride") or spec.get("hostname") or pod["metadata"]["name"])[:63].rstrip("-.")


def hosts_entry(pod: Object, host: str) -> str | None:
    """Return the address that the pod's /etc/hosts lists for *host*, or None."""
    if host == "localhost":
        return "127.0.0.1"
    if host in (short_host_name(pod), full_host_name(pod)):
        return (pod.get("status") or {}).get("podIP")
    aliases = pod["spec"].get("hostAliases") or ()
    return next((alias["ip"] for alias in aliases if host in (alias.get("hostnames") or ())), None)


def namespace_resolver(namespace: str) -> Resolver:
    """Return the ClusterFirst resolver for *namespace*."""
    return Resolver((f"{namespace}.svc.{ZONE}", f"svc.{ZONE}", ZONE))


def resolve(objects: Objects, host: str, resolver: Resolver) -> Resolution:
    """Resolve *host*, using the first name in the search order that exists."""
    tried: list[DNSRecord] = []
    for name in resolver.names(host.lower()):
        record = lookup(objects, name) if resolver.uses_cluster_dns else _outside(name)
        tried.append(record)
        # Continue only if the name does not exist; NODATA ends the search.
        if record.kind in (UNKNOWN, OUTSIDE):
            continue
        # *tried* also contains the search attempts, so allow for them in the limit.
        while record.kind == ALIAS and len(tried) < MAX_ALIASES + len(resolver.searches):
            record = lookup_alias_target(objects, record.target, resolver)
            tried.append(record)
        break
    return Resolution(host, tuple(tried))


def lookup_alias_target(objects: Objects, name: str, resolver: Resolver) -> DNSRecord:
    """Look up the target of an ExternalName Service, which DNS treats as a fully qualified name."""
    record = lookup(objects, name)
    if record.kind != OUTSIDE:
        return record
    if is_address(name):
        return DNSRecord(name, UNKNOWN, reason="externalName must be a DNS name, not an IP address")
    for full in resolver.names(name):
        if lookup(objects, full).service is not None:
            return DNSRecord(name, UNKNOWN, reason=f"externalName must be fully qualified, such as {full}")
    return record


def lookup(objects: Objects, name: str) -> DNSRecord:
    """Look up the addresses of a fully qualified *name* in the cluster DNS."""
    name = name.lower().rstrip(".")
    if name != ZONE and not name.endswith(f".{ZONE}"):
        return _outside(name)
    labels = name.removesuffix(ZONE).rstrip(".").split(".") if name != ZONE else []
    # Pod records are synthesized without checking that the pod exists.
    if len(labels) >= 2 and labels[-1] == "pod":
        return _pod(objects, name, labels[:-2], labels[-2])
    if len(labels) < 2 or labels[-1] != "svc":
        # Parent domains exist but have no records.
        exists = labels in ([], ["svc"], ["pod"])
        return DNSRecord(name, NO_DATA if exists else UNKNOWN, reason="no Service or pod has this name")
    return _service(objects, name, labels[:-2], labels[-2])


def _outside(name: str) -> DNSRecord:
    return DNSRecord(name, OUTSIDE, reason="not a cluster DNS name; external names are not simulated")


def _pod(objects: Objects, name: str, labels: Sequence[str], namespace: str) -> DNSRecord:
    """Resolve a name such as 10-244-1-2.NAMESPACE.pod, even if no pod has that IP (CoreDNS: pods insecure)."""
    if objects.get("namespaces", namespace) is None:
        return DNSRecord(name, UNKNOWN, reason=f"there is no namespace {namespace}")
    if len(labels) != 1:
        return DNSRecord(name, UNKNOWN if labels else NO_DATA, reason="a pod's DNS name is its IP address with dashes")
    address = labels[0].replace("-", ".")
    try:
        ipaddress.IPv4Address(address)
    except ValueError:
        return DNSRecord(name, UNKNOWN, reason="a pod's DNS name is its IP address with dashes")
    return DNSRecord(name, ADDRESSES, (address,))


def _service_namespaces(objects: Objects) -> dict[str, str]:
    """Return the namespace of the first Service with each name."""
    return {one["metadata"]["name"]: one["metadata"]["namespace"] for one in reversed(objects.list("services"))}


def _service(objects: Objects, name: str, labels: Sequence[str], namespace: str) -> DNSRecord:
    if objects.get("namespaces", namespace) is None:
        return DNSRecord(name, UNKNOWN, reason=f"there is no namespace {namespace}")
    if not labels:
        return DNSRecord(name, NO_DATA, reason="a namespace has no address")
    service_name, prefix = labels[-1], labels[:-1]
    service = objects.get("services", service_name, namespace)
    if service is None:
        other = objects.derived(_service_namespaces, objects).get(service_name)
        hint = f" (there is one in {other})" if other else ""
        return DNSRecord(name, UNKNOWN, reason=f"there is no Service {service_name} in namespace {namespace}{hint}")
    key = (namespace, service_name)
    spec = service["spec"]
    if spec.get("type") == "ExternalName":
        if prefix:
            return DNSRecord(name, UNKNOWN, service=key, reason="a Service of type ExternalName has no endpoints")
        return DNSRecord(name, ALIAS, target=spec["externalName"].rstrip(".").lower(), service=key)
    # A headless Service resolves to its pods' addresses.
    if len(prefix) == 1 or (spec.get("clusterIP") == "None" and not prefix):
        return _endpoints(objects, name, service, prefix[0] if prefix else "")
    if prefix:
        return DNSRecord(name, UNKNOWN, service=key, reason="a name that includes a port has no address record")
    return DNSRecord(name, ADDRESSES, tuple(spec.get("clusterIPs") or ()), service=key)


def _endpoints(objects: Objects, name: str, service: Object, hostname: str) -> DNSRecord:
    """Resolve a Service's ready endpoints, or only the one called *hostname*."""
    metadata = service["metadata"]
    key = (metadata["namespace"], metadata["name"])
    found = [
        address
        for label, addresses in _named_endpoints(objects, service)
        if not hostname or label == hostname
        for address in addresses
    ]
    if found:
        return DNSRecord(name, ADDRESSES, tuple(dict.fromkeys(found)), service=key)
    what = f"called {hostname} (hostname, with the Service as subdomain)" if hostname else ""
    return DNSRecord(name, UNKNOWN, service=key, reason=f"Service {key[1]} has no ready endpoint {what}".rstrip())


def _named_endpoints(objects: Objects, service: Object) -> Iterator[tuple[str, Sequence[str]]]:
    metadata = service["metadata"]
    for endpoint_slice in slices_of(objects, metadata["namespace"], metadata["name"]):
        for endpoint in endpoint_slice.get("endpoints") or ():
            # CoreDNS checks only `ready`; publishNotReadyAddresses sets that condition in the slice.
            if condition(endpoint, "ready"):
                yield endpoint_label(endpoint), endpoint["addresses"]


def endpoint_label(endpoint: Object) -> str:
    """Return an endpoint's DNS label: its hostname, or its IP address with dashes."""
    # Dots and colons are not valid in a DNS label.
    return endpoint.get("hostname") or endpoint["addresses"][0].replace(".", "-").replace(":", "-")
