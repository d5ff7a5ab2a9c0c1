"""What applying a manifest would change, computed on a fork, and the caption that says so."""

from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass
from typing import TYPE_CHECKING

from k8scourse.analysis.manifests.dry_run import MAX_STEPS
from k8scourse.analysis.reasons.words import enumeration
from k8scourse.analysis.system_objects import is_system
from k8scourse.analysis.what_if import report
from k8scourse.analysis.what_if.impact import CLIENTS, INTERNET, OTHERS, ConnectionChange, Impact
from k8scourse.cluster.origins import Reference
from k8scourse.kube.kubelet.observations import OUTCOME_UNKNOWN
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.text import pluralize
from k8scourse.simulation.engine import StepLimitError
from k8scourse.views.drawing.markup import Html, element, fragment
from k8scourse.views.impact import section_html
from k8scourse.views.live.cards import pod_state, pod_status_text
from k8scourse.views.live.object_keys import key_of
from k8scourse.views.live.obstacles import Obstacle, obstacles_of
from k8scourse.views.live.scene import UNKNOWN_EFFECT
from k8scourse.views.live.story import Write, writes_since

if TYPE_CHECKING:
    from k8scourse.analysis.what_if.trial import TriedChange
    from k8scourse.cluster.base import BaseCluster

_STEP_SECONDS = 10
_MAX_SECONDS = 60
_MAX_NAMED_HARMS = 2
_MAX_NAMED_NODES = 6


@dataclass(frozen=True)
class Preview:
    """A cluster as it would be after Apply.

    Attributes:
        cluster: The fork.
        text: The manifest.
        objects: The objects that it describes.
        writes: What has changed on the fork.
        seconds: The virtual time that has passed on the fork.
        notes: What kubectl has said is assumed or not simulated.
        impact: Whom it would harm, or None if that is not to be shown.
        unaffected: The keys of the Pods that would change in the same way without the manifest.
        obstacles: Why Pods would not be ready, unless that is not to be shown.
    """

    cluster: BaseCluster
    text: str
    objects: Sequence[Reference]
    writes: Sequence[Write]
    seconds: int
    notes: Sequence[str] = ()
    impact: Impact | None = None
    unaffected: frozenset[str] = frozenset()
    obstacles: Sequence[Obstacle] = ()

    @property
    def edits(self) -> list[Write]:
        """The writes of kubectl itself."""
        return [write for write in self.writes if not write.author]


def preview_of(
    before: BaseCluster,
    fork: BaseCluster,
    text: str,
    objects: Sequence[Reference],
    notes: Sequence[str] = (),
    trial: TriedChange | None = None,
) -> Preview:
    """Let the Pods settle that a manifest has started or stopped on *fork*, for at most a virtual minute."""
    seconds = 0
    fork.limit_steps(MAX_STEPS)
    with suppress(StepLimitError):  # A large rollout is shown as far as it has come.
        while seconds < _MAX_SECONDS and any(map(_is_changing, _changed_pods(before, fork))):
            fork.run(f"{_STEP_SECONDS}s")
            seconds += _STEP_SECONDS
    impact = trial.impact() if trial else None
    writes = list(writes_since(fork, before.revision))
    unaffected = _unaffected_pods(before, fork, seconds)
    affected = [pod for pod in _changed_pods(before, fork) if key_of(pod) not in unaffected]
    obstacles = obstacles_of(fork, affected, objects) if trial else []
    return Preview(fork, text, objects, writes, seconds, notes, impact, unaffected, obstacles)


def preview_caption(before: BaseCluster, preview: Preview) -> str:
    """Say what Apply would write, whom that would harm, and what it does to connections and Pods."""
    edits = []
    for write in preview.edits:
        kind, _, name = write.key.split("/", 2)
        edits.append(f"{'change' if write.old else 'create'} the {kind} **{name}**")
    sentences = [f"**Apply** would {enumeration(edits)}.", *harm_sentences(preview), *_connection_changes(preview)]
    pods = [pod for pod in _changed_pods(before, preview.cluster) if key_of(pod) not in preview.unaffected]
    if placements := _placements(pods):
        sentences.append(f"{f'After {preview.seconds} seconds' if preview.seconds else 'Then'}, {placements}.")
    return " ".join([*sentences, *(obstacle.text for obstacle in preview.obstacles[:1])])


def _changed_pods(before: BaseCluster, after: BaseCluster) -> list[Object]:
    versions = {key_of(pod): pod["metadata"]["resourceVersion"] for pod in before.view.informers.list("pods")}
    # In the copy of a real cluster, the system's Pods are the user's too.
    pods = [pod for pod in after.view.informers.list("pods") if after.view.config.copy or not is_system(pod)]
    return [pod for pod in pods if versions.get(key_of(pod)) != pod["metadata"]["resourceVersion"]]


def _unaffected_pods(before: BaseCluster, after: BaseCluster, seconds: int) -> frozenset[str]:
    """Return the keys of the changed Pods that come to the same state if only the time passes."""
    if not seconds or all(pod_state(pod) in ("ready", "done") for pod in before.view.informers.list("pods")):
        return frozenset()
    untouched = before.fork()
    untouched.limit_steps(MAX_STEPS)
    with suppress(StepLimitError):
        untouched.run(f"{seconds}s")
    anyway = {key_of(pod): _outcome(pod) for pod in untouched.view.informers.list("pods")}
    changed = _changed_pods(before, after)
    return frozenset(key_of(pod) for pod in changed if anyway.get(key_of(pod)) == _outcome(pod))


def _outcome(pod: Object) -> tuple[object, ...]:
    return pod["metadata"].get("labels"), pod["metadata"].get("annotations"), pod["spec"], pod_state(pod)


def _is_changing(pod: Object) -> bool:
    waits_for_volume = any("persistentVolumeClaim" in volume for volume in pod["spec"].get("volumes") or ())
    state = pod_state(pod)
    return state in ("starting", "unready", "terminating") or (state == "pending" and waits_for_volume)


def _placements(pods: Sequence[Object]) -> str:
    places: Counter[str] = Counter()
    is_spread = len({pod["spec"].get("nodeName") for pod in pods}) > _MAX_NAMED_NODES
    for pod in pods:
        state = pod_state(pod)
        if state == "pending":
            places["wait for a node"] += 1
        elif state == "ready" and is_spread:
            places["be ready"] += 1
        elif state == "ready":
            places[f"be ready on **{pod['spec']['nodeName']}**"] += 1
        elif state != "terminating" and pod_status_text(pod).endswith(OUTCOME_UNKNOWN):
            places["get a node, with an unknown outcome"] += 1
        elif state not in ("terminating", "done"):
            places["not be ready"] += 1
    clauses = [f"{pluralize(count, 'Pod')} would {place}" for place, count in sorted(places.items())]
    return enumeration(clauses) if clauses else ""


def harm_sentences(preview: Preview) -> list[str]:
    """Return which running workloads would go down, or lose data or a connection that they need."""
    if preview.impact is None:
        return []
    sentences = []
    had_pods = [harm for harm in preview.impact.harms if harm.goes_down and not harm.is_new]
    for is_lasting, ending in ((True, ""), (False, " for a while")):
        if names := [f"**{harm.workload.name}**" for harm in had_pods if harm.is_lasting == is_lasting]:
            sentences.append(f"{enumeration(names)} would go down{ending}.")
    if names := [f"**{loss.owner[2]}**" for loss in preview.impact.lost_state]:
        sentences.append(f"{enumeration(list(dict.fromkeys(names)))} would lose data.")
    closed = [f"the {one.server[0]} **{one.server[2]}**" for one in preview.impact.cut_off if one.client == CLIENTS]
    if closed:
        sentences.append(f"Requests that now reach {enumeration(list(dict.fromkeys(closed)))} would fail.")
    cut_off = [change for change in preview.impact.cut_off if change.setting]
    for change in cut_off[:_MAX_NAMED_HARMS]:
        address = f"**{change.server[2]}:{change.port}**"
        sentences.append(f"**{change.client[2]}** would not reach {address}, whose address it has in {change.setting}.")
    if rest := cut_off[_MAX_NAMED_HARMS:]:
        sentences.append(f"{pluralize(len(rest), 'other needed connection')} would close too.")
    return sentences


def _drawn_changes(cluster: BaseCluster, impact: Impact) -> list[ConnectionChange]:
    changes = [change for change in impact.connections if not change.cause]
    if cluster.view.config.copy is None:
        changes = [one for one in changes if not any(end[1].startswith("kube-") for end in (one.client, one.server))]
    return sorted(changes, key=lambda change: change.port is None)


def _connection_changes(preview: Preview) -> Iterator[str]:
    if preview.impact is None:
        return
    changes = _drawn_changes(preview.cluster, preview.impact)
    ends = {end for change in changes for end in (change.client, change.server)}
    counts = Counter(name for _, _, name in ends)
    names = {end: end[2] if counts[end[2]] == 1 else report.name_of(end) for end in ends}
    names[OTHERS] = INTERNET[2]  # The picture has one box for both.
    unknown = preview.impact.unknown
    is_about_export = unknown is not None and unknown.cause != "ingress controller"
    lead = "In the copy, that" if is_about_export else "That"
    for verb, is_open in (("block", False), ("allow", True)):
        pairs = [f"**{names[one.client]} → {names[one.server]}**" for one in changes if one.is_open == is_open]
        if pairs:
            yield f"{lead} would {verb} {enumeration(list(dict.fromkeys(pairs)))}."
    if changes and unknown:
        yield UNKNOWN_EFFECT if is_about_export else str(unknown)


def change_lists(preview: Preview) -> Html:
    """Render the complete lists of the connections and permissions, of which a caption names only the first."""
    sections = () if preview.impact is None else report.changes(preview.impact)
    lists = [section_html(section._replace(is_urgent=False)) for section in sections]
    return element("div", lists, class_="k8s-lp-changes") if lists else fragment()
