"""Makes a change on a fork, and compares the fork with one on which nothing is done."""

from __future__ import annotations

import re
import shlex
from collections.abc import Iterator, Sequence
from dataclasses import replace
from pathlib import PurePath
from typing import TYPE_CHECKING

from k8scourse.analysis.reasons.words import capitalized, enumeration
from k8scourse.analysis.what_if.connections import PolicyComparison, broken_dependencies
from k8scourse.analysis.what_if.data_loss import lost_data
from k8scourse.analysis.what_if.entrances import closed_entrances
from k8scourse.analysis.what_if.harms import WorkloadComparison
from k8scourse.analysis.what_if.impact import ConnectionChange, Harm, Impact
from k8scourse.analysis.what_if.permissions import account_of, permission_changes
from k8scourse.analysis.what_if.races import races
from k8scourse.analysis.what_if.refusals import refusal_text
from k8scourse.analysis.what_if.rehearsal import SETTINGS, later_effects
from k8scourse.analysis.what_if.roles import shared_failures
from k8scourse.analysis.what_if.settings import risky_settings
from k8scourse.analysis.what_if.timeline import Timeline
from k8scourse.analysis.workloads import (
    RESOURCES,
    Side,
    lost_nodes,
    pods_by_workload,
    problems_of,
    template_of,
)
from k8scourse.cluster.manifests import MANIFEST_SUFFIXES, Manifest, as_text
from k8scourse.kube.apiserver.authorization.policy import RESOURCES as RBAC_RESOURCES
from k8scourse.kube.component_helpers.pod_references import config_map_names, secret_names
from k8scourse.kube.component_helpers.pod_status import is_terminating
from k8scourse.kube.images.behavior import exported_tag
from k8scourse.kube.kubectl.draining import OMITTED_NOTE
from k8scourse.kube.kubectl.output import CommandError, Output
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.kubelet.runtime import all_containers
from k8scourse.kube.machinery.duration import HOUR, MINUTE
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import Code, subject_of
from k8scourse.kube.machinery.unknown import Unknown
from k8scourse.kube.networking.objects import CLUSTER_POLICIES, GATEWAYS, HTTP_ROUTES, INGRESSES, POLICIES
from k8scourse.simulation.engine import StepLimitError
from k8scourse.simulation.journal import Subject

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

QUIET_TIME = 10 * MINUTE
"""Longer than the waits for a dead node, for its volumes and for an autoscaler, and as long as a rollout's deadline."""
TIME_LIMIT = HOUR
_MANIFEST_START = re.compile(r"""(\s*#.*\n)*\s*(---|\{\s*["']?\w+["']?\s*:|["']?\w+["']?:\s)""")
_NETWORK_RESOURCES = (POLICIES, CLUSTER_POLICIES, "services", "namespaces", *SETTINGS)
_ROUTING = ("services", "secrets", INGRESSES, HTTP_ROUTES, GATEWAYS)
_FAILURE_LINES = 3


def what_if(cluster: BaseCluster, change: Manifest) -> Impact:
    """Run a script or apply a manifest on a fork, and follow it until it is at rest. Raises OSError for a bad path."""
    trial = Trial(cluster)
    _take_time_to_start(trial.fork)
    if isinstance(change, str) and change.endswith(MANIFEST_SUFFIXES) and len(change.split()) == 1:
        change = PurePath(change)
    if isinstance(change, str) and not _MANIFEST_START.match(change):
        title, script, text = change.strip(), change, None
    else:
        text = as_text(change, cluster.workspace)
        title = f"kubectl apply -f {shlex.quote(change.as_posix()) if isinstance(change, PurePath) else '-'}"
        script = "kubectl apply -f -"
    try:
        output = _run(trial.fork, script, text)
        is_at_rest = trial.run_until_at_rest()
        impact = trial.impact(_new_notes(cluster, output), is_at_rest=is_at_rest, looks_ahead=True)
    except StepLimitError as error:
        return Impact(title, is_at_rest=False, failure=f"The trial was stopped, because {error}")
    failure = "" if output.ok or output.unknown else trial.why_refused(output)
    if output.unknown:
        unproven = tuple(recovery.workload for recovery in impact.recoveries)
        impact = replace(impact, recoveries=(), broken_before=(*impact.broken_before, *unproven))
    return replace(impact, change=title, failure=failure, unknown=output.unknown or impact.unknown)


def _run(fork: BaseCluster, script: str, stdin: str | None) -> Output:
    try:
        return fork.shell(script, stdin, check=True)
    except CommandError as error:
        return error.output


def _new_notes(cluster: BaseCluster, output: Output) -> list[str]:
    """Leave out what was assumed about containers before the change, which a shell reports with its next command."""
    kubelet = cluster.view.find_component(Kubelet)
    known = set(kubelet.notes.history if kubelet else ())
    known.add(OMITTED_NOTE)  # It is about kubectl's output, which the report does not show.
    return [note for note in output.notes if note not in known]


def _as_note(text: str) -> str:
    """Begin a note with a capital letter, except for kubectl, whose name has none."""
    return text if text.startswith("kubectl ") else capitalized(text)


def _take_time_to_start(fork: BaseCluster) -> None:
    """Otherwise a replacement would be ready before the next Pod of the same command stops, and hide an outage."""
    if kubelet := fork.view.find_component(Kubelet):
        kubelet.tools.start_delays = True


class Trial:
    """A fork on which to make a change, and the comparison of what follows.

    Args:
        cluster: The cluster without the change. It must stay as it is until `impact` has returned.
        fork: A new fork of it, if there is one already.
        earlier: The cluster with which to compare connections, if *cluster* has a part of the change already.
    """

    def __init__(
        self, cluster: BaseCluster, fork: BaseCluster | None = None, earlier: BaseCluster | None = None
    ) -> None:
        self._cluster = cluster
        self._lost = lost_nodes(cluster)
        self._earlier = earlier or cluster
        self.fork = fork or cluster.fork()
        self._timeline = Timeline(self.fork, self._lost)

    def run_until_at_rest(self) -> bool:
        """Advance the fork until its Pods have stopped coming and going. Return False if that takes too long."""
        fork = self.fork
        fork.control.set_visitors(None)
        end_of_change = fork.now
        while True:
            self._timeline.read_journal()
            remaining = max(end_of_change, self._timeline.last_news) + QUIET_TIME - fork.now
            is_eviction_due = any(one.code == Code.EVICTION_SCHEDULED for one in fork.view.journal.all_open(fork.now))
            if remaining <= 0 and not is_eviction_due:
                return True
            if (left := end_of_change + TIME_LIMIT - fork.now) <= 0:
                return False
            fork.control.run(min(remaining if remaining > 0 else QUIET_TIME, left))

    def why_refused(self, output: Output) -> str:
        """Return why a command has failed: the budget that refuses an eviction, or else its last errors."""
        informers = self.fork.view.informers
        for (_, namespace, name), refusal in self._timeline.refusals.items():
            if (pod := informers.get("pods", name, namespace)) and not is_terminating(pod):
                return refusal_text(self.fork, refusal, pod["spec"].get("nodeName", ""))
        lines = list(dict.fromkeys(output.stderr.splitlines()))[-_FAILURE_LINES:]
        return "\n".join(lines) or f"It ended with the exit code {output.exit_code}."

    def _run_without_change(self) -> tuple[Side, Timeline]:
        """Let the same time pass on another fork, so that a crash loop or a CronJob is not blamed on the change."""
        fork = self._cluster.fork()
        fork.control.set_visitors(None)
        kubelet = self.fork.view.find_component(Kubelet)
        if kubelet and kubelet.tools.start_delays:
            _take_time_to_start(fork)
        timeline = Timeline(fork, self._lost)
        fork.control.run(self.fork.now - fork.now)
        return Side(fork, pods_by_workload(fork)), timeline

    def impact(self, notes: Sequence[str] = (), *, is_at_rest: bool = False, looks_ahead: bool = False) -> Impact:
        """Compare the fork as it is now.

        Args:
            notes: What the commands have assumed.
            is_at_rest: The result of `run_until_at_rest`.
            looks_ahead: Also find the workloads and Services that are only at risk, and the workloads that
                recover. That takes more forks.
        """
        timeline = self._timeline
        timeline.read_journal()
        before = Side(self._cluster, pods_by_workload(self._cluster))
        is_unchanged = timeline.written.isdisjoint(("pods", *RESOURCES.values()))
        after = Side(self.fork, before.pods if is_unchanged else pods_by_workload(self.fork))
        risks, later_connections = [], []
        if looks_ahead:
            later_risks, later_connections = later_effects(before, after, timeline.edited)
            risks += races(before, after, timeline.placed, timeline.preemptors.values())
            risks += [*risky_settings(before, after, timeline.edited), *later_risks]
        unknown = next(filter(None, self._unknowns(before, after)), None)
        comparison = WorkloadComparison(before, after, timeline, self._run_without_change)
        harms, broken, unharmed = comparison.sort(risks)
        recoveries = comparison.recoveries(harms, broken, unharmed) if looks_ahead and unknown is None else []
        recovered = {recovery.workload.subject for recovery in recoveries}
        changes, doubts = self._connections(before, after, harms, looks_ahead=looks_ahead)
        connections = (*later_connections, *changes)
        shared = tuple(shared_failures(before, after, harms))
        losses = tuple(lost_data(before, after, timeline.deleted.get("persistentvolumes", ())))
        affected = {change.client for change in connections if change.is_needed and not change.is_open}
        affected |= recovered | {loss.owner for loss in losses if loss.is_state}
        has_new_rules = not timeline.written.isdisjoint(RBAC_RESOURCES)
        permissions = []
        if has_new_rules or timeline.edited.keys() & RESOURCES.values():
            permissions += permission_changes(before, after, has_new_rules=has_new_rules)
        permissions.sort(key=lambda change: (not change.workloads, change.is_granted))
        notes = (
            *notes,
            *self._caveats(harms, after),
            *self._assumptions(before, after),
            *self._new_images(before, after),
        )
        return Impact(
            "",
            self._timeline.seconds,
            is_at_rest,
            harms=tuple(harms),
            connections=connections,
            permissions=tuple(permissions),
            broken_before=tuple(workload for workload in broken if workload.subject not in recovered),
            unharmed=tuple(workload for workload in unharmed if not shared and workload.subject not in affected),
            lost_data=losses,
            stops_control_plane=timeline.control_plane_stop is not None,
            shared_failures=shared,
            doubts=tuple(doubts),
            notes=tuple(dict.fromkeys(map(_as_note, notes))),
            unknown=unknown,
            recoveries=tuple(recoveries),
        )

    def _is_new(self, obj: Object) -> bool:
        return int(obj["metadata"]["resourceVersion"]) > self._cluster.revision

    def _connections(
        self, before: Side, after: Side, harms: Sequence[Harm], *, looks_ahead: bool
    ) -> tuple[list[ConnectionChange], list[str]]:
        """Return the connections that change, the needed ones first, and the doubts about the policies."""
        changes, doubts = [], []
        has_new_network = not self._timeline.written.isdisjoint(_NETWORK_RESOURCES)
        if self._earlier is not self._cluster:
            before = Side(self._earlier, pods_by_workload(self._earlier))
            has_new_network = True
        differing = [subject for subject, pods in after.pods.items() if _differs(before.pods.get(subject), pods)]
        relabeled = {subject[1] for subject in differing if before.pods.get(subject)}
        closed = self._closed_entrances(before, relabeled)
        if has_new_network or differing or any(harm.goes_down and harm.is_lasting for harm in harms):
            changes += broken_dependencies(before, after, {key: change.cause for key, change in closed.items()})
        named = {(change.server, change.port) for change in changes}
        changes += [change for key, change in closed.items() if key not in named]
        if (has_new_network or relabeled) and (_has_policies(before.cluster) or _has_policies(after.cluster)):
            comparison = PolicyComparison(before, after)
            changes += comparison.changes()
            if looks_ahead:
                services, doubts = comparison.closed_services(after, reported=named | closed.keys())
                changes += services
                doubts = [*comparison.unmatched_selectors(self._cluster.revision), *doubts]
        return sorted(changes, key=lambda change: (change.is_open, not change.is_needed)), doubts

    def _closed_entrances(
        self, before: Side, relabeled: set[str]
    ) -> dict[tuple[Subject, int | None], ConnectionChange]:
        namespaces = relabeled.union(*(self._timeline.edited.get(resource, ()) for resource in _ROUTING))
        closed: dict[tuple[Subject, int | None], ConnectionChange] = {}
        for change in closed_entrances(before.cluster, self.fork, namespaces):
            closed.setdefault((change.server, change.port), change)
        return closed

    def _caveats(self, harms: Sequence[Harm], after: Side) -> Iterator[str]:
        if caveats := self.fork.view.caveats:
            for harm in harms:
                for pod in after.pods.get(harm.workload.subject, ())[-1:]:
                    yield from caveats.of_object(pod, [])

    def _assumptions(self, before: Side, after: Side) -> Iterator[str]:
        """Yield a note on the programs that are not simulated, and that get other settings."""
        names = []
        if self._timeline.edited.keys().isdisjoint((*SETTINGS, *RESOURCES.values())):
            return
        for subject, pods in after.pods.items():
            old, new = template_of(before.cluster, subject), template_of(self.fork, subject)
            if old is None or new is None:
                continue
            references = {"configmaps": config_map_names(new), "secrets": secret_names(new)}
            has_new_values = any(
                (source := self.fork.view.informers.get(resource, name, subject[1])) and self._is_new(source)
                for resource, sources in references.items()
                for name in sources
            )
            containers = [one for one in new["spec"]["containers"] if one not in old["spec"]["containers"]]
            is_assumed = has_new_values or any(self.fork.view.servers.ports(one) is None for one in containers)
            if is_assumed and not (self.fork.view.coverage and self._unknown_repair(subject, pods)):
                names.append(subject[2])
        if names:
            yield f"The new image or settings of {enumeration(names)} are assumed to work. Only a real run can tell."

    def _new_images(self, before: Side, after: Side) -> Iterator[str]:
        """Yield a note on each image that the change brings to a copy, for which the simulator acts as the registry."""
        copy = self.fork.view.config.copy
        kubelet = self.fork.view.find_component(Kubelet)
        if copy is None or kubelet is None or after.pods is before.pods:
            return
        containers = {}
        for subject in after.pods:
            old_images = {container["image"] for container in _containers(before, subject)}
            containers |= {one["image"]: one for one in _containers(after, subject) if one["image"] not in old_images}
        exported = copy.images() if containers else {}
        for name, container in containers.items():
            if exported_tag(name) in exported:
                continue
            if not kubelet.tools.processes.image(container).pulls:
                assumption = "to be missing, because the simulator does not know that name or tag"
            elif self.fork.view.servers.ports(container):
                assumption = "to exist, and to listen on the ports that the simulator knows for it"
            else:
                assumption = "to exist"
            yield f"No registry was asked. The image `{name}` is assumed {assumption}."

    def _unknowns(self, before: Side, after: Side) -> Iterator[Unknown | None]:
        """Yield what the export of a copy lacks, if the change depends on it."""
        coverage = self.fork.view.coverage
        if coverage is None:
            return
        yield coverage.unknown_in("", "pods")
        if "nodes" in self._timeline.written:
            # The node may also run Pods of the namespaces that the export lacks.
            yield coverage.unknown_anywhere("pods")
        workloads = {} if after.pods is before.pods else after.pods
        for subject, pods in workloads.items():
            if len({account_of(side, subject) for side in (before, after)} - {None}) > 1:
                yield coverage.unknown_access(subject[1])
            if new_pods := [pod for pod in pods if self._is_new(pod)]:
                yield self._unknown_repair(subject, new_pods)
            if new_pods and subject in self._timeline.steps:
                yield coverage.unknown_in("", "nodes")
        for namespace in self._namespaces_with_writes(POLICIES):
            yield coverage.unknown_in(namespace, POLICIES)
        yield from map(coverage.unknown_access, self._namespaces_with_writes(*RBAC_RESOURCES))

    def _unknown_repair(self, subject: Subject, pods: Sequence[Object]) -> Unknown | None:
        for finding in problems_of(self.fork, subject, pods):
            for reason in finding.chain:
                if reason.code == Code.REPAIR_UNKNOWN:
                    return Unknown("changed container", namespace=subject[1], name=reason.facts["container"])
        return None

    def _namespaces_with_writes(self, *resources: str) -> list[str]:
        objects = []
        for resource in self._timeline.written.intersection(resources):
            objects += filter(self._is_new, self.fork.view.informers.list(resource))
            objects += self._timeline.deleted.get(resource, ())
        return sorted({subject_of(obj)[1] for obj in objects})


def _containers(side: Side, subject: Subject) -> list[Object]:
    """Return the containers of a workload's template, or those of its Pods if it has none."""
    template = template_of(side.cluster, subject)
    pods = [template] if template else side.pods.get(subject, ())
    return [container for pod in pods for container in all_containers(pod)]


def _has_policies(cluster: BaseCluster) -> bool:
    return cluster.view.informers.has(POLICIES) or cluster.view.informers.has(CLUSTER_POLICIES)


def _differs(before: Sequence[Object] | None, after: Sequence[Object]) -> bool:
    """Return whether a workload is new, or its newest Pod has other labels. A changed template changes them too."""
    return bool(after) and (not before or before[-1]["metadata"].get("labels") != after[-1]["metadata"].get("labels"))
