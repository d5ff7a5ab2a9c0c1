"""Evaluates the NetworkPolicies of both sides for each pair of workloads that a change can affect."""

import re
from collections.abc import Container, Hashable, Iterator, Sequence
from dataclasses import replace
from functools import cache, cached_property
from typing import NamedTuple

from k8scourse.analysis.pod_names import pod_key
from k8scourse.analysis.policies.linter import PolicyLinter
from k8scourse.analysis.policies.ports import known_ports, verdict_on
from k8scourse.analysis.what_if.dependencies import Dependencies
from k8scourse.analysis.what_if.entrances import EXPOSED_TYPES, Entrances
from k8scourse.analysis.what_if.impact import CLIENTS, DNS, INTERNET, OTHERS, ConnectionChange
from k8scourse.analysis.what_if.report import name_of
from k8scourse.analysis.what_if.sides import Side
from k8scourse.analysis.workloads import template_of
from k8scourse.kube.component_helpers.endpoints import find_port, selects
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import subject_of
from k8scourse.kube.machinery.unknown import Unknown
from k8scourse.kube.networking.connectivity import OUTSIDE_ADDRESS
from k8scourse.kube.networking.name_server import name_servers
from k8scourse.kube.networking.objects import POLICIES
from k8scourse.kube.networking.policies.endpoints import Endpoint, external_endpoint
from k8scourse.kube.networking.policies.network import ClusterNetwork
from k8scourse.kube.networking.policies.rules import DIRECTIONS, EGRESS, INGRESS, Block, Peer, Policy
from k8scourse.simulation.journal import Subject

_MONITORING = re.compile(r"metrics|prom|exporter")


class _Party(NamedTuple):
    """A workload, DNS or the internet, with one endpoint on each side of the change."""

    subject: Subject
    ends: tuple[Endpoint, Endpoint]
    pod: Object | None = None


class PolicyComparison:
    """Evaluates the connections of the workloads whose policies or labels have changed, with all others."""

    def __init__(self, before: Side, after: Side) -> None:
        self._after = after
        self._cluster = after.cluster
        self._networks = before.cluster.view.network, after.cluster.view.network
        outside = external_endpoint(OUTSIDE_ADDRESS)
        self._peers = [*self._workloads(before, after), _Party(INTERNET, (outside, outside))]
        self._policies = {peer.subject: tuple(self._policies_of(peer)) for peer in self._peers}
        self._affected = {peer.subject: peer for peer in self._peers if self._is_affected(peer)}
        self._ports = cache(self._find_ports)
        self._services = cache(self._find_services)
        self._reached: set[tuple[int, int | None]] = set()
        self._losers: dict[tuple[int, int | None], list[Subject]] = {}

    def _workloads(self, before: Side, after: Side) -> Iterator[_Party]:
        old, new = self._networks
        is_same = before.pods is after.pods and old.namespaces == new.namespaces
        for subject, pods in after.pods.items():
            first = _endpoint(old, before.pods.get(subject, ()))
            last = first if is_same else _endpoint(new, pods)
            if first and last:
                # A node always reaches its own Pods, so a Pod that only moves would seem to close and open connections.
                last = last if last.node == first.node else replace(last, node=first.node)
                yield _Party(subject, (first, last), pods[-1])

    def _is_affected(self, peer: _Party) -> bool:
        old, new = peer.ends
        if (old.labels, old.namespace_labels, old.ports) != (new.labels, new.namespace_labels, new.ports):
            return True
        earlier, later = self._policies[peer.subject]
        return [policy.source["spec"] for policy in earlier] != [policy.source["spec"] for policy in later]

    def _is_new_client(self, index: int) -> bool:
        """Return whether a peer's connections to unaffected ones can differ. New ingress rules alone cannot do that."""
        peer = self._peers[index]
        old, new = peer.ends
        sides = self._policies[peer.subject]
        has_egress_rules = any(policy.rules.get(EGRESS) is not None for side in sides for policy in side)
        return has_egress_rules or (old.labels, old.namespace_labels) != (new.labels, new.namespace_labels)

    def _policies_of(self, peer: _Party) -> Iterator[list[Policy]]:
        """Yield the policies that select a peer before the change, and then those after it."""
        for network, end in zip(self._networks, peer.ends, strict=True):
            policies = [policy for direction in DIRECTIONS for policy in network.book.policies_for(end, direction)]
            tiers = [policy for tier in network.book.tiers.values() for policy in tier]
            yield [*policies, *(policy for policy in tiers if end.namespace and policy.subject.match(end))]

    @cached_property
    def _selectors(self) -> list[Peer]:
        policies = {id(one): one for subject in self._affected for side in self._policies[subject] for one in side}
        rules = [rule for policy in policies.values() for rules in policy.rules.values() for rule in rules or ()]
        return [selector for rule in rules for selector in rule.peers]

    def _class_numbers(self) -> list[int]:
        """Return the class of each peer as a number, which is faster to look up for every pair of them."""
        numbers: dict[Hashable, int] = {}
        return [numbers.setdefault(self._class_of(peer), len(numbers)) for peer in self._peers]

    def _class_of(self, peer: _Party) -> Hashable:
        """Return a value that is equal for the peers that no policy of an affected workload tells apart."""
        end = peer.ends[1]
        if not end.namespace or end.host_network or peer.subject in self._affected:
            return peer.subject
        matches = tuple(one.match(end.address) if isinstance(one, Block) else one.match(end) for one in self._selectors)
        return matches, end.ports, tuple(id(policy) for side in self._policies[peer.subject] for policy in side)

    def _find_ports(self, index: int) -> list[tuple[int | None, str]]:
        if (pod := self._peers[index].pod) is None:
            return [(443, "TCP")]
        return list(dict.fromkeys(known_ports(self._cluster, pod))) or [(None, "TCP")]

    def _find_services(self, index: int) -> list[Object]:
        if (pod := self._peers[index].pod) is None:
            return []
        services = self._cluster.view.informers.list("services", pod["metadata"]["namespace"])
        return [service for service in services if selects(service, pod["metadata"].get("labels"))]

    def _outsider(self, index: int, port: int | None) -> Subject:
        """Return for whom an outside address stands: the internet only if it has a way to that port of a peer."""
        peer = self._peers[index]
        pod = peer.pod or {}
        entries = [entry for container in pod["spec"]["containers"] for entry in container.get("ports") or ()]
        exposed: list[int | None] = [entry["containerPort"] for entry in entries if entry.get("hostPort")]
        for service in self._services(index):
            if _is_exposed(service):
                exposed += [find_port(pod, entry) for entry in service["spec"].get("ports") or ()]
        return INTERNET if port in exposed else OTHERS

    def losers(self) -> Iterator[tuple[Subject, Object]]:
        """Yield each workload that loses a Service or the internet, and each CronJob, which may, with a Pod."""
        subjects = set()
        for (index, _), losers in self._losers.items():
            if self._services(index) or self._peers[index].subject == INTERNET:
                subjects.update(losers)
        for subject, pods in self._after.pods.items() if subjects else ():
            if subject in subjects:
                yield subject, pods[-1]
            elif subject[0] == "CronJob" and (template := template_of(self._cluster, subject)):
                yield subject, template

    def closed_services(
        self, dependencies: Dependencies, reported: Container[object], entrances: Entrances
    ) -> Iterator[ConnectionChange | str]:
        """Yield the Services that surely lose their clients, and a doubt about those that may. Call `changes` first.

        A Service is judged by its first port that is not for monitoring, because a good policy often closes the rest.
        *reported* has the Services, each with a port, that are already known to fail.
        """
        foreign = entrances.foreign
        closed, doubtful = [], set(filter(foreign.get, foreign))
        for index in dict.fromkeys(index for index, _ in self._losers):
            peer = self._peers[index]
            self._after.objects(POLICIES, peer.subject[1])
            has_rules = any(policy.rules.get(INGRESS) for policy in self._policies[peer.subject][1])
            for service in self._services(index):
                # An Ingress controller that is not simulated may run outside the cluster, or outside the export.
                has_known_clients = not (has_rules and subject_of(service) in foreign)
                ports = service["spec"].get("ports") or ()
                for port in sorted(ports, key=lambda port: bool(_MONITORING.search(port.get("name", ""))))[:1]:
                    key = index, find_port(peer.pod or {}, port)
                    losers = self._losers.get(key, ())
                    if losers and peer.subject in self._affected and key not in self._reached and has_known_clients:
                        cause = "The policies would let no running workload connect."
                    elif INTERNET in losers and _is_exposed(service):
                        cause = "The policies would not admit its clients outside the cluster."
                    else:
                        doubtful.update([subject_of(service)] if losers else ())
                        continue
                    closed.append(ConnectionChange(CLIENTS, subject_of(service), port["port"], False, cause=cause))
        yield from (change for change in dict.fromkeys(closed) if (change.server, change.port) not in reported)
        undecided = (doubtful & foreign.keys()) - {change.server for change in closed}
        self._after.gaps += [Unknown("ingress controller", (), *service[1:]) for service in sorted(undecided)]
        yield from self._doubts(doubtful - foreign.keys(), dependencies, entrances.tested)

    def _doubts(self, services: set[Subject], dependencies: Dependencies, tested: dict[Subject, bool]) -> Iterator[str]:
        doubtful = services - set(filter(tested.get, tested))
        for pods in self._after.pods.values():
            if pods and doubtful:
                doubtful -= {address.server for address in dependencies.of(self._after, pods[-1])} - tested.keys()
        if doubtful:
            names = ", ".join(sorted(map(name_of, doubtful)))
            yield f"No setting shows who uses these Services, so a client that loses one may need it: {names}."

    def unmatched_selectors(self, revision: int) -> Iterator[str]:
        """Yield a sentence for each selector that matches no Pod, in the policies that are newer than *revision*."""
        policies = self._networks[1].book.policies
        written = [policy for policy in policies if int(policy.source["metadata"]["resourceVersion"]) > revision]
        # The linter indexes every Pod, which is slow in a large cluster.
        suspects = [policy for policy in written if not self._matches_workloads(policy)]
        for warning in PolicyLinter(self._cluster).review_selectors(suspects):
            yield f"{warning.policy}: {warning.text}."

    def _matches_workloads(self, policy: Policy) -> bool:
        peers = [peer for rules in policy.rules.values() for rule in rules or () for peer in rule.peers]
        selectors = [policy.subject, *(peer for peer in peers if not isinstance(peer, Block))]
        ends = [peer.ends[1] for peer in self._peers if peer.pod and not peer.ends[1].host_network]
        return all(any(map(selector.match, ends)) for selector in selectors)

    def changes(self, namespaces: set[str]) -> Iterator[ConnectionChange]:
        """Yield each connection that closes or opens. An export must have the policies of the changed *namespaces*."""
        for namespace in sorted(namespaces):
            self._after.objects(POLICIES, namespace)
        affected = self._affected
        everyone = range(len(self._peers))
        chosen = [index for index in everyone if self._peers[index].subject in affected and self._is_new_client(index)]
        classes = self._class_numbers() if affected else []
        results: dict[Hashable, tuple[bool, ...]] = {}
        for target in everyone if affected else ():
            server = self._peers[target]
            for source in everyone if server.subject in affected else chosen:
                client = self._peers[source]
                for port, protocol in self._ports(target) if source != target else ():
                    key = classes[source], classes[target], port, protocol
                    if key not in results:
                        results[key] = self._results(client.ends, server.ends, port, protocol)
                    was_open, is_open = results[key]
                    if is_open:
                        self._reached.add((target, port))
                    if was_open != is_open:
                        subject = client.subject if client.pod else self._outsider(target, port)
                        if was_open:
                            self._losers.setdefault((target, port), []).append(subject)
                        yield ConnectionChange(subject, server.subject, port, is_open)
        yield from self._dns_changes()

    def _dns_changes(self) -> Iterator[ConnectionChange]:
        for server, port in name_servers(self._cluster.view.informers, self._networks[1])[:1]:
            for client in self._affected.values():
                was_open, is_open = self._results(client.ends, (server, server), port, "UDP")
                if was_open != is_open:
                    yield ConnectionChange(client.subject, DNS, port, is_open)

    def _results(
        self, clients: Sequence[Endpoint], servers: Sequence[Endpoint], port: int | None, protocol: str
    ) -> tuple[bool, ...]:
        sides = zip(self._networks, clients, servers, strict=True)
        return tuple(verdict_on(network, client, server, port, protocol).allowed for network, client, server in sides)


def _is_exposed(service: Object) -> bool:
    return service["spec"].get("type") in EXPOSED_TYPES or bool(service["spec"].get("externalIPs"))


def _endpoint(network: ClusterNetwork, pods: Sequence[Object]) -> Endpoint | None:
    """Return the endpoint of the newest Pod that has an address, which stands for its replicas."""
    endpoints = (network.find(pod_key(pod)) for pod in reversed(pods))
    return next((end for end in endpoints if end and end.namespace and end.addresses), None)
