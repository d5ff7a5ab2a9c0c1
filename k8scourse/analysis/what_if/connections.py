"""Runs the probes of connections. All run for every change, which decides only what an export must have."""

from collections.abc import Iterable, Iterator, Sequence

from k8scourse.analysis.what_if.api_access import lost_api_access
from k8scourse.analysis.what_if.dependencies import Dependencies, read_hidden_settings
from k8scourse.analysis.what_if.entrances import Entrances
from k8scourse.analysis.what_if.impact import ConnectionChange, Harm
from k8scourse.analysis.what_if.policy_comparison import PolicyComparison
from k8scourse.analysis.what_if.sides import Side
from k8scourse.analysis.what_if.timeline import Timeline
from k8scourse.analysis.workloads import RESOURCES, template_of
from k8scourse.kube.networking.objects import CLUSTER_POLICIES, GATEWAY_RESOURCES, INGRESS_CLASSES, INGRESSES, POLICIES
from k8scourse.simulation.journal import Subject

_POLICIES = (POLICIES, CLUSTER_POLICIES)
_ROUTING = ("services", "secrets", INGRESSES, INGRESS_CLASSES, *GATEWAY_RESOURCES)


def connection_probes(
    before: Side, after: Side, timeline: Timeline, harms: Sequence[Harm], *, looks_ahead: bool
) -> Iterator[Iterable[ConnectionChange | str]]:
    """Yield probes that find changed connections and doubts about policies. Each must run before the next."""
    entrances = Entrances(before.cluster, after.cluster)
    closed = {(change.server, change.port): change for change in entrances.closed()}
    dependencies = Dependencies(before, after)
    at_risk = {harm.workload.subject for harm in harms if harm.risk == "later"}
    broken = list(dependencies.broken({key: change.cause for key, change in closed.items()}, at_risk))
    named = {(change.server, change.port) for change in broken}
    closed = {key: change for key, change in closed.items() if change.server not in dependencies.spare}
    yield [*broken, *(change for key, change in closed.items() if key not in named)]
    _read_hidden_clients(after, closed.values())
    relabeled = {subject[1] for subject in after.pods if _has_other_labels(before, after, subject)}
    policed = relabeled | timeline.namespaces(*_POLICIES) | timeline.edited.get("namespaces", set())
    changed = policed.union(*(timeline.edited.get(resource, ()) for resource in (*_ROUTING, *RESOURCES.values())))
    for namespace in sorted(changed):
        # Reading them records a gap if an export lacks them.
        before.objects("services", namespace)
        before.objects(INGRESSES, namespace)
    yield lost_api_access(before, after, _restricted(after, changed, timeline))
    if policed or any(side.cluster.view.informers.has(kind) for side in (before, after) for kind in _POLICIES):
        comparison = PolicyComparison(before, after)
        yield comparison.changes(policed)
        yield comparison.closed_services(dependencies, named | closed.keys(), entrances)
        if looks_ahead:
            yield comparison.unmatched_selectors(timeline.revision)
        for subject, client in comparison.losers():
            read_hidden_settings(before, subject, client)


def _read_hidden_clients(after: Side, closed: Iterable[ConnectionChange]) -> None:
    if after.cluster.view.coverage and any(change.server[0] == "Service" for change in closed):
        for subject in after.pods:
            if client := after.client(subject):
                read_hidden_settings(after, subject, client)


def _restricted(after: Side, namespaces: set[str], timeline: Timeline) -> set[str]:
    """Return the namespaces in which a Pod may lose its token or its way to the API server."""
    informers = after.cluster.view.informers
    if namespaces and informers.has(CLUSTER_POLICIES):
        return {subject[1] for subject in after.pods}
    policies = informers.list(POLICIES)
    isolated = {one["metadata"]["namespace"] for one in policies if "Egress" in one["spec"]["policyTypes"]}
    return (isolated & namespaces) | timeline.edited.get("serviceaccounts", set())


def _has_other_labels(before: Side, after: Side, subject: Subject) -> bool:
    """Return whether the change has relabeled a workload. Its controller changes a hash in every rollout."""
    if before.pods is after.pods or not (before.pods.get(subject) and after.pods[subject]):
        return False
    old, new = (template_of(side.cluster, subject) or side.pods[subject][-1] for side in (before, after))
    return old["metadata"].get("labels") != new["metadata"].get("labels")
