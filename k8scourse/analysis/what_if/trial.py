"""Makes a change on a fork, runs the same probes on it and on the cluster without the change, and reports what differs.

    trial = TriedChange(cluster)
    trial.fork.kubectl("delete service db")
    impact = trial.impact()

What a probe finds is certain unless that probe has met a gap in the export of a copy. The result is unknown if there is
any gap, unless what is certain already shows that something does not stay up.
"""

import re
import shlex
from collections.abc import Callable, Container, Iterable, Sequence
from dataclasses import replace
from functools import cached_property
from pathlib import PurePath
from typing import TYPE_CHECKING

from k8scourse.analysis.what_if.api_access import missing_objects
from k8scourse.analysis.what_if.assumptions import command_notes, container_notes, record_assumptions
from k8scourse.analysis.what_if.connections import connection_probes
from k8scourse.analysis.what_if.control_plane import control_plane_problems, control_plane_stop
from k8scourse.analysis.what_if.data_loss import data_notes, lost_files, lost_objects, lost_volumes
from k8scourse.analysis.what_if.harms import WorkloadComparison, read_placements
from k8scourse.analysis.what_if.impact import Harm, Impact
from k8scourse.analysis.what_if.permissions import permission_changes
from k8scourse.analysis.what_if.races import races
from k8scourse.analysis.what_if.refusals import refusal_text
from k8scourse.analysis.what_if.rehearsal import later_effects
from k8scourse.analysis.what_if.roles import shared_failures
from k8scourse.analysis.what_if.settings import risky_settings
from k8scourse.analysis.what_if.sides import Side
from k8scourse.analysis.what_if.timeline import Timeline
from k8scourse.analysis.workloads import RESOURCES, Workload, lost_nodes, target_of
from k8scourse.cluster.manifests import MANIFEST_SUFFIXES, Manifest, as_text
from k8scourse.kube.apiserver.authorization.policy import RESOURCES as RBAC_RESOURCES
from k8scourse.kube.component_helpers.pod_status import is_terminating
from k8scourse.kube.kinds.catalog import stored_only
from k8scourse.kube.kubectl.output import CommandError, Output
from k8scourse.kube.kubelet.assumption_log import Assumption
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.machinery.duration import HOUR, MINUTE
from k8scourse.kube.machinery.reasons import Code, subject_of
from k8scourse.kube.machinery.unknown import Unknown
from k8scourse.simulation.engine import StepLimitError

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

QUIET_TIME = 10 * MINUTE
"""Longer than the waits for a dead node, for its volumes and for an autoscaler, and as long as a rollout's deadline."""
TIME_LIMIT = HOUR
_MANIFEST_START = re.compile(r"""(\s*#.*\n)*\s*(---|\{\s*["']?\w+["']?\s*:|["']?\w+["']?:\s)""")
_FAILURE_LINES = 3

type StatusProbe = Callable[[BaseCluster, Callable[[], BaseCluster], Container[str]], Iterable[str]]


def what_if(cluster: BaseCluster, change: Manifest, new_problems: StatusProbe) -> Impact:
    """Run a script or apply a manifest on a fork, and follow it until it is at rest. Raises OSError for a bad path."""
    trial = TriedChange(cluster)
    if kubelet := trial.fork.view.find_component(Kubelet):
        # Otherwise a replacement would be ready before the next Pod of the same command stops, and hide an outage.
        kubelet.tools.start_delays = True
    if isinstance(change, str) and change.endswith(MANIFEST_SUFFIXES) and len(change.split()) == 1:
        change = PurePath(change)
    if isinstance(change, str) and not _MANIFEST_START.match(change):
        title, script, text = change.strip(), change, None
    else:
        text = as_text(change, cluster.workspace)
        title = f"kubectl apply -f {shlex.quote(change.as_posix()) if isinstance(change, PurePath) else '-'}"
        script = "kubectl apply -f -"
    try:
        try:
            output = trial.fork.shell(script, text, check=True)
        except CommandError as error:
            output = error.output
        if not output.ok and trial.has_done_nothing():
            gaps = (output.unknown,) if output.unknown else ()
            return Impact(title, failure=trial.why_refused(output), unknown=output.unknown, gaps=gaps)
        is_at_rest = trial.run_until_at_rest()
        impact = replace(trial.impact(output), change=title, is_at_rest=is_at_rest)
        if impact.unknown or not impact.stays_up:
            return impact  # The status could not change this result. It would repeat an outage, or state a guess.
        reported = [*impact.broken_before, *(one.workload for one in (*impact.recoveries, *impact.harms))]
        known = set(map(str, reported))
        if impact.harms:  # Their causes name the nodes.
            known |= {target_of(subject_of(node)) for node in trial.fork.view.informers.list("nodes")}
        problems = new_problems(trial.fork, lambda: trial.without_change[0].cluster, known)
        return replace(impact, problems=(*impact.problems, *problems))
    except StepLimitError as error:
        return Impact(title, is_at_rest=False, failure=f"The trial was stopped, because {error}")


class TriedChange:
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
        self._assumed = record_assumptions(self.fork, cluster)
        self._gaps: list[Unknown] = []
        self._uncertain: set[object] = set()

    def has_done_nothing(self) -> bool:
        """Return whether the fork is still like the cluster."""
        fork, cluster = self.fork, self._cluster
        has_same_objects = (fork.revision, fork.now) == (cluster.revision, cluster.now)
        has_same_machines = fork.view.control_plane_state == cluster.view.control_plane_state
        return has_same_objects and has_same_machines and lost_nodes(fork) == self._lost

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
        if output.ok or output.unknown:
            return ""
        self._timeline.read_journal()
        for (_, namespace, name), refusal in self._timeline.refusals.items():
            if (pod := self.fork.view.informers.get("pods", name, namespace)) and not is_terminating(pod):
                return refusal_text(self.fork, refusal)
        lines = list(dict.fromkeys(output.stderr.splitlines()))[-_FAILURE_LINES:]
        return "\n".join(lines) or f"It ended with the exit code {output.exit_code}."

    @cached_property
    def without_change(self) -> tuple[Side, Timeline, Container[Assumption]]:
        """Another fork on which the same time has passed, so that a crash loop or a CronJob is not blamed."""
        fork = self._cluster.fork()
        fork.control.set_visitors(None)
        if kubelet := self.fork.view.find_component(Kubelet):
            fork.view.component(Kubelet).tools.start_delays = kubelet.tools.start_delays
        timeline = Timeline(fork, self._lost)
        assumed = record_assumptions(fork, self._cluster)
        fork.control.run(self.fork.now - fork.now)
        return Side(fork), timeline, assumed

    def _probe[Found](self, probe: Iterable[Found]) -> list[Found]:
        """Run a probe, and remember whether what it finds is certain."""
        gaps = len(self._gaps)
        found = list(probe)
        if len(self._gaps) > gaps:
            self._uncertain.update(found)
        return found

    def impact(self, output: Output | None = None) -> Impact:
        """Compare the fork as it is now.

        Args:
            output: That of the change, if the fork has since come to rest. Only then does the result have what is at
                risk and what recovers, which takes more forks.
        """
        timeline = self._timeline
        timeline.read_journal()
        before = Side(self._cluster, gaps=self._gaps)
        is_unchanged = timeline.written.keys().isdisjoint(("pods", *RESOURCES.values()))
        after = Side(self.fork, before.pods if is_unchanged else None, self._gaps)
        after.depends_on(output.unknown if output is not None else None)
        read_placements(before, after, timeline)
        stop = control_plane_stop(self._cluster, self.fork)
        looks_ahead = output is not None and not stop
        risks, connections, assumed = [], [], []
        if looks_ahead:
            later_risks, later_connections, assumed = later_effects(before, after, timeline.edited)
            connections += self._probe(later_connections)
            risks += races(before, after, timeline.placed, timeline.preemptors.values())
            risks += [*later_risks, *risky_settings(before, after, timeline), *missing_objects(after, timeline.deleted)]
        comparison = WorkloadComparison(before, after, timeline, lambda: self.without_change[:2])
        harms, broken, unharmed = comparison.sort(risks)
        earlier = before if self._earlier is self._cluster else Side(self._earlier, gaps=self._gaps)
        doubts = []
        for probe in connection_probes(earlier, after, timeline, harms, looks_ahead=looks_ahead):
            for found in self._probe(probe):
                (doubts if isinstance(found, str) else connections).append(found)
        connections.sort(key=lambda change: (change.is_open, not change.is_needed))
        losses = self._probe(lost_volumes(before, after, timeline.deleted)) + self._probe(lost_files(before, after))
        losses += lost_objects(before, timeline.deleted)
        permissions = self._probe(permission_changes(before, after, timeline.namespaces(*RBAC_RESOURCES)))
        notes = () if output is None else self._notes(before, after, harms, output, assumed)
        recoveries = comparison.recoveries(harms, broken, unharmed) if looks_ahead and not self._gaps else []
        impact = Impact(
            "",
            timeline.seconds,
            is_at_rest=False,
            failure="" if output is None else self.why_refused(output),
            harms=tuple(harms),
            connections=tuple(dict.fromkeys(connections)),
            permissions=tuple(sorted(permissions, key=lambda change: (not change.workloads, change.is_granted))),
            broken_before=tuple(one for one in broken if one not in [recovery.workload for recovery in recoveries]),
            lost_data=tuple(losses),
            stops_control_plane=bool(stop) or timeline.control_plane_stop is not None,
            shared_failures=tuple(shared_failures(before, after, harms)),
            doubts=tuple(doubts),
            notes=notes,
            recoveries=tuple(recoveries),
        )
        return replace(
            impact,
            unharmed=_unaffected(unharmed, impact),
            problems=(stop,) if stop else tuple(control_plane_problems(self._cluster, self.fork)),
            gaps=tuple(dict.fromkeys(self._gaps)),
            unknown=self._gaps[0] if self._gaps and self._certain(impact).stays_up else None,
        )

    def _notes(
        self, before: Side, after: Side, harms: Sequence[Harm], output: Output, rehearsed: Sequence[Assumption]
    ) -> tuple[str, ...]:
        """Return the assumptions that the change has met. A CronJob makes some without it too."""
        made = [one for one in self._assumed if one not in self.without_change[2]]
        # The kubelet has its own note about the program of a new workload.
        existing = {subject[1:] for subject in before.pods}
        made = [one for one in made if one.kind != "new settings" or (one.namespace, one.workload) in existing]
        written = self._timeline.written
        notes = [*command_notes(self._cluster, after, harms, output), *container_notes(after, [*made, *rehearsed])]
        kinds = [one.kind for one in stored_only(self.fork.view.registry) if one.group_resource in written]
        notes += [f"{kind} objects are not simulated, and are assumed to have no effect." for kind in kinds]
        if caveats := self.fork.view.caveats:
            notes += caveats.of_left_out(self._timeline.namespaces(*written))
        return tuple(dict.fromkeys([*notes, *data_notes(before, after)]))

    def _certain(self, impact: Impact) -> Impact:
        """Return what no gap can change. A stand-in can keep a new Pod waiting, but it stops none that served."""
        # If a new init container fails, the old Pods may stay, with their files and their connections.
        names = {(one.namespace, one.workload) for one in self._assumed if one.kind == "new init"}
        unproven = {(kind, *name) for kind in RESOURCES for name in names}
        self._uncertain.update(loss for loss in impact.lost_data if loss.owner in unproven)
        self._uncertain.update(change for change in impact.connections if change.client in unproven)

        def certain[Found](findings: Sequence[Found]) -> tuple[Found, ...]:
            return tuple(found for found in findings if found not in self._uncertain)

        return replace(
            impact,
            harms=tuple(harm for harm in impact.harms if harm.had and (harm.goes_down or harm.risk == "quorum")),
            connections=certain(impact.connections),
            permissions=certain(impact.permissions),
            lost_data=certain(impact.lost_data),
            doubts=certain(impact.doubts),
        )


def _unaffected(workloads: Iterable[Workload], impact: Impact) -> tuple[Workload, ...]:
    """Return the workloads that no part of the result concerns."""
    if impact.shared_failures:
        return ()
    affected = {change.client for change in impact.cut_off} | {loss.owner for loss in impact.lost_state}
    affected |= {recovery.workload.subject for recovery in impact.recoveries} | set(impact.restricted)
    return tuple(workload for workload in workloads if workload.subject not in affected)
