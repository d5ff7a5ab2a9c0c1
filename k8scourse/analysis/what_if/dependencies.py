"""Traces a request to each address in the settings of a workload, before and after a change."""

import re
from collections.abc import Container, Iterator, Mapping
from functools import cache, lru_cache
from typing import NamedTuple

from k8scourse.analysis.pod_names import pod_key
from k8scourse.analysis.reasons.causes import cause_of
from k8scourse.analysis.reasons.links import follow
from k8scourse.analysis.reasons.words import policies_phrase
from k8scourse.analysis.what_if.impact import ConnectionChange
from k8scourse.analysis.what_if.refusals import finding_text
from k8scourse.analysis.what_if.report import name_of
from k8scourse.analysis.what_if.sides import Side
from k8scourse.cluster.credentials.names import is_credential
from k8scourse.kube.component_helpers.services import HEADLESS
from k8scourse.kube.kubelet.runtime import all_containers
from k8scourse.kube.kubelet.sources import decoded_data, used_by_environment, used_by_volume
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import Code, subject_of
from k8scourse.kube.machinery.unknown import Unknown
from k8scourse.kube.networking import dns
from k8scourse.kube.networking.public_names import is_public
from k8scourse.kube.networking.service_routing import turns_to_workloads
from k8scourse.kube.networking.url import DEFAULT_PORTS
from k8scourse.simulation.journal import Reason, Subject

_ADDRESS = re.compile(
    r"(?<![\w.-])(?:(?P<scheme>[a-z][a-z+]{0,20})://(?:[^@/\s]{0,200}@)?)?"
    r"(?:_(?P<port_name>[a-z0-9-]{1,63})\._tcp\.)?"
    r"(?P<host>[a-z][a-z0-9-]*(?:\.[a-z0-9-]+){0,6}\.?)(?::(?P<port>\d{2,5}))?(?![\w.-])"
)
_ADDRESS_NAME = re.compile(r"(?i)addr|host|server|service|endpoint|url|uri|broker|backend|upstream")
_NO_ADDRESS = re.compile(r"(?i)(?:user|username|key|crt|cert|pem|pub)$")
_ONE_REPLICA = "statefulset.kubernetes.io/pod-name"
_KINDS = {"configmaps": "ConfigMap", "secrets": "Secret"}

type _Causes = Mapping[tuple[Subject, int | None], str]


class Address(NamedTuple):
    """A Service, or a host outside the cluster, with a port."""

    server: Subject
    port: int
    port_name: str = ""
    """The name by which the client looks up the port in an SRV record, as in `_grpc._tcp.store`."""


class Dependencies:
    """Finds the addresses that Pods are given. A name counts if it is that of a Service on either side."""

    def __init__(self, before: Side, after: Side) -> None:
        self._before = before
        self._after = after
        self._informers = before.cluster.view.informers, after.cluster.view.informers
        self._names = {one["metadata"]["name"] for side in self._informers for one in side.list("services")}
        self._turns = cache(turns_to_workloads)
        self.spare: set[Subject] = set()
        """The Services of single replicas that fail, but whose clients still reach another replica."""

    def broken(self, closed: _Causes, at_risk: Container[Subject] = ()) -> Iterator[ConnectionChange]:
        """Yield the addresses that fail.

        Args:
            closed: A cause for those that do although a trace may get through.
            at_risk: The workloads whose next Pod would not start, so that it does not matter which addresses it lacks.
        """
        before, after = self._before, self._after
        old, new = self._informers
        has_same_settings = all(old.list(resource) == new.list(resource) for resource in _KINDS)
        for subject in after.pods:
            client, earlier = after.client(subject), before.client(subject)
            if client is None:
                continue
            had = self.of(before, earlier) if earlier else {}
            has = had if has_same_settings and client is earlier else self.of(after, client)
            causes = {}
            for address in has:
                failure = self._failure(after, client, address, is_new=address not in had)
                causes[address] = failure or closed.get((address.server, address.port))
            if client is not earlier or subject not in at_risk:
                for address in _removed(had, has):
                    # An unknown program would not fail in the simulation.
                    causes[address] = "The change removes that address, and puts no address that exists in its place."
            yield from self._new_failures(subject, earlier, had, has, causes)

    def _new_failures(
        self,
        subject: Subject,
        earlier: Object | None,
        had: Mapping[Address, str],
        has: Mapping[Address, str],
        causes: Mapping[Address, str | None],
    ) -> Iterator[ConnectionChange]:
        """Yield the failures that the *earlier* Pod did not have. A replica with a working alternative is spare."""
        replicas = [address for address in has if self._is_replica(address)]
        for address, cause in causes.items():
            if not cause or (earlier and address in had and self._failure(self._before, earlier, address)):
                continue
            if address in replicas and any(has[one] == has[address] and not causes[one] for one in replicas):
                self.spare.add(address.server)
            else:
                setting = has.get(address) or had[address]
                yield ConnectionChange(subject, address.server, address.port, False, setting, cause)

    def of(self, side: Side, pod: Object) -> dict[Address, str]:
        """Return each address in a Pod's settings, with the name of the setting."""
        addresses = {}
        for setting, text, is_address in _settings(side, pod):
            for match in _ADDRESS.finditer(text) if is_address or ":" in text or "." in text else ():
                host, port = match["host"], match["port"] or DEFAULT_PORTS.get(match["scheme"])
                port_name = match["port_name"] or ""
                # A single word, such as the name of a database, may be that of a Service by chance.
                if not (is_address or port or port_name or match["scheme"] or "." in host.rstrip(".")):
                    continue
                if service := self._service(host, pod):
                    ports = _tcp_ports(service)
                    if port := port or ports.get(port_name) or next(iter(ports.values()), None):
                        addresses[Address(subject_of(service), int(port), port_name)] = setting
                elif is_address and port and is_public(host):
                    addresses[Address(("", "", host), int(port))] = setting
        return addresses

    def _service(self, host: str, pod: Object) -> Object | None:
        for informers in () if self._names.isdisjoint(host.split(".")[:2]) else self._informers:
            resolver = dns.namespace_resolver(pod["metadata"]["namespace"])
            for record in dns.resolve(informers, host, resolver).tried:
                if record.service and (service := informers.get("services", record.service[1], record.service[0])):
                    return service
        return None

    def _is_replica(self, address: Address) -> bool:
        _, namespace, name = address.server
        service = self._informers[1].get("services", name, namespace)
        return service is not None and _ONE_REPLICA in (service["spec"].get("selector") or ())

    def _failure(self, side: Side, client: Object, address: Address, *, is_new: bool = False) -> str:
        """Return why a request fails, or ""."""
        (kind, namespace, name), port, port_name = address
        service = side.cluster.view.informers.get("services", name, namespace)
        if port_name and service and port_name not in _tcp_ports(service):
            return f"The Service has no port named `{port_name}`, so the SRV record `_{port_name}._tcp` does not exist."
        url = f"tcp://{name}.{namespace}:{port}" if kind else f"tcp://{name}:{port}"
        for turn in self._turns(side.cluster.view.informers, namespace, name):
            trace = side.cluster.view.trace(url, pod_key(client), turn)
            side.depends_on(trace.unknown if is_new else None)
            # A preview may end in the moment in which the proxies still have a Pod that has just stopped.
            if trace.why and trace.why.code != Code.ENDPOINT_STALE:
                return cause_text(side, trace.why)
        return ""


def _removed(had: Mapping[Address, str], has: Mapping[Address, str]) -> list[Address]:
    """Return the addresses that are gone, unless their setting has a new address."""
    replaced = {setting for address, setting in has.items() if address not in had}
    return [address for address in had if address not in has and had[address] not in replaced]


def _tcp_ports(service: Object) -> dict[str, int]:
    """Return the ports that clients use, by name. With a headless Service, they connect to a Pod's own port."""
    ports = {}
    for port in service["spec"].get("ports") or ():
        is_direct = service["spec"].get("clusterIP") == HEADLESS and isinstance(port.get("targetPort"), int)
        if port["protocol"] == "TCP":
            ports[port.get("name", "")] = port["targetPort" if is_direct else "port"]
    return ports


def cause_text(side: Side, why: Reason) -> str:
    """Return why a request fails."""
    if why.code == Code.POLICY_DROPS_DNS and why.facts.get("policies"):
        # The same words for every client let the report give them once.
        return f"No name resolves, because no egress rule of {policies_phrase(why.facts['policies'])} allows DNS."
    return finding_text(cause_of(follow(side.cluster, why)))


def read_hidden_settings(side: Side, client: Subject, pod: Object) -> None:
    """Leave a gap if a workload may have an address in an object that the export lacks."""
    for (resource, name), keys in _sources(pod).items():
        if not side.gap_at(resource, name, client[1]):
            continue
        if keys is None or not all(is_credential(use) or _NO_ADDRESS.search(use) for use in keys.values()):
            side.depends_on(Unknown("hidden address", (resource,), client[1], name_of(client)))


def _sources(pod: Object) -> dict[tuple[str, str], dict[str, str] | None]:
    """Return the ConfigMaps and Secrets of a Pod, each with the variable or file for each key, or None for all keys."""
    single: dict[tuple[str, str], dict[str, str]] = {}
    whole = []
    for volume in pod["spec"].get("volumes") or ():
        for source, part in used_by_volume(volume):
            single.setdefault(source, {}).update({item["key"]: item["path"] for item in part.get("items") or ()})
            whole += [] if part.get("items") else [source]
    for container in all_containers(pod):
        whole += used_by_environment({"envFrom": container.get("envFrom")})
        for variable in container.get("env") or ():
            for source in used_by_environment({"env": [variable]}) if "valueFrom" in variable else ():
                reference = variable["valueFrom"].get("secretKeyRef") or variable["valueFrom"]["configMapKeyRef"]
                single.setdefault(source, {})[reference["key"]] = variable["name"]
    single.pop(("configmaps", "kube-root-ca.crt"), None)
    return {**single, **dict.fromkeys(whole)}


def _settings(side: Side, pod: Object) -> Iterator[tuple[str, str, bool]]:
    """Yield the place and the text of each setting, and whether its name says that it is an address."""
    for container in all_containers(pod):
        for variable in container.get("env") or ():
            yield f"`{variable['name']}`", variable.get("value") or "", _is_address_name(variable["name"])
        yield "its command", " ".join((*(container.get("command") or ()), *(container.get("args") or ()))), False
    for (resource, name), keys in _sources(pod).items():
        source = side.cluster.view.informers.get(resource, name, pod["metadata"]["namespace"])
        for key, text in decoded_data(resource, source).items() if source else ():
            if keys is None or key in keys:
                is_address = " " not in text and _is_address_name(key + (keys[key] if keys else ""))
                yield f"`{key}` of the {_KINDS[resource]} {name}", text, is_address


@lru_cache(maxsize=1024)  # Many workloads have settings with the same names.
def _is_address_name(name: str) -> bool:
    return _ADDRESS_NAME.search(name) is not None
