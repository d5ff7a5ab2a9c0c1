"""Tells a cluster's history as a few steps, in causal order. It only reads the history."""

from collections.abc import Callable, Collection, Hashable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from itertools import groupby, starmap
from typing import TYPE_CHECKING, NamedTuple

from k8scourse.analysis.reasons.words import capitalized, enumeration, has_flag
from k8scourse.analysis.system_objects import is_out_of_view, is_system
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import Code
from k8scourse.simulation.journal import Decision, Occasion, Reason
from k8scourse.simulation.state_log import Moment
from k8scourse.views.live.disclosure import EVERYTHING, Disclosure
from k8scourse.views.live.events import event_of
from k8scourse.views.live.object_keys import Objects, actor_key, key_of
from k8scourse.views.live.scene import Caption
from k8scourse.views.live.scene_builder import SceneBuilder
from k8scourse.views.live.wording import MAIN_RANK, Event, cause_of, event_for

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

MAX_STEPS = 12
"""The number of steps that can be played within a few seconds."""
MAX_REVISIONS = 3_000
_MAX_KEPT_FAILURES = 4


class Write(NamedTuple):
    """One revision of one object. `author` is a component, or "" for a client."""

    revision: int
    time: int
    author: str
    key: str
    old: Object | None
    new: Object | None
    reason: Reason | None = None
    decisions: int = -1
    """As in `Moment`, for something that is told among the writes, although it changes no object."""

    @property
    def moment(self) -> Moment:
        return Moment(self.time, self.revision, self.decisions)

    @property
    def kind(self) -> str:
        return self.key.partition("/")[0]

    def undo(self, objects: dict[str, Object]) -> None:
        """Put the earlier version of the object into *objects*."""
        _put(objects, self.key, self.old)


class Step(NamedTuple):
    """A caption, and the state after what it describes."""

    caption: str
    keys: list[str]
    moment: Moment
    objects: Objects
    is_command: bool
    cause: str
    is_main: bool
    """Whether a summary of the story needs this step."""

    @property
    def time(self) -> int:
        return self.moment.time


@dataclass
class _Group:
    """The events of one step, and all writes that belong to it."""

    moment: Moment
    events: list[Event]
    is_command: bool
    writes: list[Write] = field(default_factory=list)
    cause: str = ""
    author: str = ""

    @property
    def caption(self) -> str:
        subjects = list(dict.fromkeys(event.subject for event in self.events))
        return capitalized(self.events[0].sentence.replace("{}", enumeration(subjects)))

    @property
    def is_essential(self) -> bool:
        return self.is_command or bool(self.cause)


def writes_since(cluster: BaseCluster, revision: int) -> Iterator[Write]:
    """Yield the recent writes of Kubernetes objects after a revision."""
    view = cluster.view
    for change in view.store.changes(max(revision, view.store.oldest, cluster.revision - MAX_REVISIONS)):
        old = change.previous.value if change.previous else None
        new = change.record.value if change.record else None
        obj = new or old
        # etcdctl can store any text, also under the key of an object.
        if isinstance(obj, dict) and isinstance(old, dict | None) and "kind" in obj:
            yield Write(
                change.revision,
                view.time_of(change.revision),
                view.author_of(change.revision),
                key_of(obj),
                old,
                new or None,
                view.reason_of(change.revision),
            )


def before_last_command(cluster: BaseCluster) -> int:
    """Return the revision before the latest requests of a client, or the present one if there were none."""
    revision = cluster.revision
    time = None
    for write in writes_since(cluster, cluster.view.initial_revision):
        if not write.author and write.time != time and not is_system(write.new or write.old or {}):
            revision = write.revision - 1
            time = write.time
    return revision


def steps_since(
    cluster: BaseCluster,
    revision: int,
    builder: SceneBuilder,
    *,
    first_decision: int = 0,
    recorded: Sequence[tuple[Moment, Caption]] = (),
    told: Sequence[str] = (),
    disclosure: Disclosure = EVERYTHING,
) -> list[Step]:
    """Return what has happened after a revision, in at most `MAX_STEPS` steps.

    Args:
        cluster: The cluster whose history is told.
        revision: The last revision that is not new.
        builder: The picture, which chooses what gets a caption.
        first_decision: The index of the journal's first entry that is new.
        recorded: What has happened outside the store.
        told: The cause, or "", of each step that the story already has. A cause is given only once, and a long story
            omits details, to keep up with the clock.
        disclosure: What may be told.
    """
    writes = []
    for write in writes_since(cluster, revision):
        if builder.tells_about(write.kind, write.author):
            writes.append(write)
    recent = _recent_decisions(cluster, revision, builder, first_decision)
    objects = builder.objects_of(cluster)
    for write in reversed(writes):
        write.undo(objects)

    pairs = [
        *starmap(_as_write, recorded),
        *_with_events(writes, recent, dict(objects), builder),
    ]
    pairs = [(write, event and disclosure.told(event)) for write, event in pairs]
    groups = _grouped(sorted(pairs, key=lambda pair: pair[0].moment))
    if any(group.is_command for group in groups):
        told = ()
    _assign_causes(groups, told)
    steps = []
    for group in _shortened(groups, len(told)):
        for write in group.writes:
            if write.old or write.new:
                _put(objects, write.key, write.new)
        keys = [event.key for event in group.events]
        if group.author or group.is_command:
            nodes = {get_path(objects.get(key), "spec.nodeName") or "" for key in keys}
            keys += sorted({actor_key(group.author, node) for node in nodes})
        is_main = group.is_essential or group.events[0].rank == MAIN_RANK
        steps.append(Step(group.caption, keys, group.moment, dict(objects), group.is_command, group.cause, is_main))
    return steps


def _as_write(moment: Moment, caption: Caption) -> tuple[Write, Event]:
    """Return an empty write and an event for something that has happened outside the store."""
    key = next(iter(caption.keys), "")
    author = "" if caption.is_command else "etcd"
    write = Write(moment.revision, moment.time, author, key, None, None, decisions=moment.decisions)
    return write, Event(caption.text, "", key, MAIN_RANK, caption.cause, is_finding=caption.is_finding)


def _recent_decisions(
    cluster: BaseCluster, revision: int, builder: SceneBuilder, first_decision: int
) -> dict[int, Decision]:
    """Return the journal's entries that are new, and that the scene builder tells about, by their index."""
    journal = cluster.view.journal
    recent = {}
    first = max(first_decision, journal.end - MAX_REVISIONS)
    for index, decision in enumerate(journal.since(first), first):
        # What components decided after the write of *revision* may already belong to the past.
        is_recent = decision.revision >= revision + (bool(decision.component) and not first_decision)
        if is_recent and builder.tells_about(decision.reason.subject[0], decision.component):
            recent[index] = decision
    return recent


def objects_at(cluster: BaseCluster, builder: SceneBuilder, revision: int, time: int) -> Objects:
    """Return the objects at the end of a moment, given in nanoseconds, that is not earlier than a revision."""
    objects = builder.objects_of(cluster)
    for write in reversed(list(writes_since(cluster, revision))):
        if write.time > time and builder.needs(write.kind):
            write.undo(objects)
    return objects


def _with_events(
    writes: list[Write], recent: dict[int, Decision], objects: dict[str, Object], builder: SceneBuilder
) -> list[tuple[Write, Event | None]]:
    """Pair each write with its event. A reason that has no write joins them as an empty one."""
    known = dict(objects)
    is_plain = "plain" in builder.fields
    pairs = []
    for write in writes:
        event = event_of(write.author, write.old, write.new, objects, is_plain=is_plain, namespace=builder.namespace)
        known[write.key] = write.new or write.old or {}
        if event and write.reason and _has_cause_to_tell(write.reason, is_plain=is_plain):
            event = event._replace(cause=cause_of(write.reason, known))
        _put(objects, write.key, write.new)
        pairs.append((write, event))
    command_times = {write.time for write in writes if not write.author}
    for index, decision in _new_decisions(recent, command_times):
        key = "/".join(decision.reason.subject)
        event = event_for(decision.reason, known, is_plain=is_plain)
        if event and not _is_hidden(decision.reason, known.get(key), builder.namespace):
            # `kubectl drain` repeats its evictions within one command.
            is_command = not decision.component and decision.reason.code != Code.EVICTION_REFUSED
            author = "" if is_command else decision.component or "kube-apiserver"
            write = Write(decision.revision, decision.time, author, key, None, None, decision.reason, index)
            pairs.append((write, event))
    return pairs


def _has_cause_to_tell(reason: Reason, *, is_plain: bool) -> bool:
    """Return whether the caption of a write gives its cause. A plain picture leaves ReplicaSets out."""
    is_about_replica_set = reason.facts.get("owner_kind") == "ReplicaSet"
    return not (has_flag(reason, "routine") or (is_plain and is_about_replica_set))


def _new_decisions(decisions: dict[int, Decision], command_times: Collection[int]) -> Iterator[tuple[int, Decision]]:
    """Yield the decisions that deserve a step of their own.

    A wait that ends at the moment at which it began is none. One whose facts change is new only after a command, or
    if it quotes another error.
    """
    ended = {(one.time, id(one.reason)) for one in decisions.values() if one.occasion is Occasion.CLOSED}
    told = set()
    for index, decision in decisions.items():
        if decision.occasion in (Occasion.WRITE, Occasion.CLOSED) or has_flag(decision.reason, "quiet"):
            continue
        is_notable = decision.time in command_times or "error" in decision.reason.facts
        if decision.occasion is Occasion.CHANGED and not is_notable:
            continue
        if decision.reason.code == Code.EVICTION_REFUSED:
            if decision.reason.subject in told:
                continue
            told.add(decision.reason.subject)
        if (decision.time, id(decision.reason)) not in ended or has_flag(decision.reason, "instant"):
            yield index, decision


def _is_hidden(reason: Reason, obj: Object | None, shown: str) -> bool:
    kind, namespace, name = reason.subject
    return bool(kind) and is_out_of_view(obj or {"metadata": {"namespace": namespace, "name": name}}, shown)


def _assign_causes(groups: list[_Group], told: Collection[str]) -> None:
    """Give each step the one cause among its events, unless the same was said before."""
    seen = {"", *told}
    for group in groups:
        causes = {event.cause for event in group.events if event.cause or not group.is_command}
        if len(causes) == 1 and not causes <= seen:
            group.cause = causes.pop()
            seen.add(group.cause)


def _put(objects: dict[str, Object], key: str, obj: Object | None) -> None:
    if obj is None:
        objects.pop(key, None)
    else:
        objects[key] = obj


def _grouped(pairs: list[tuple[Write, Event | None]]) -> list[_Group]:
    """Put equal events of the same moment together.

    The simulator takes one Pod through all steps before the next, although real components work on them side by
    side. So an event may join an earlier group, but only if that does not put it before its own cause.
    """
    groups: list[_Group] = []
    unmentioned: list[Write] = []
    last_group: dict[str, int] = {}
    cause = 0
    previous_time = None
    for write, event in pairs:
        if event is None and not groups:
            unmentioned.append(write)
            continue
        is_pod = write.key.startswith("Pod/")
        if write.time != previous_time:
            cause = len(groups) - 1
        index = len(groups) - 1
        if event is not None:
            # A command's requests do not cause each other. Any other write may follow from the one before it.
            earliest = max(last_group.get(write.key, 0), cause if write.author else _last_command(groups))
            index = _group_for(groups, event, write, earliest if is_pod else index)
            cause = index if is_pod or not write.key.startswith("EndpointSlice/") else cause
        elif is_pod:
            index = max(last_group.get(write.key, 0), cause)
        groups[index].writes.append(write)
        last_group[write.key] = index
        previous_time = write.time
    if groups:
        groups[0].writes[:0] = unmentioned
    return groups


def _last_command(groups: list[_Group]) -> int:
    return max((index for index, group in enumerate(groups) if group.is_command), default=0)


def _group_for(groups: list[_Group], event: Event, write: Write, earliest: int) -> int:
    """Add an event to the first group from *earliest* onward that says the same, or to a new one."""
    for index in range(max(earliest, 0), len(groups)):
        first = groups[index].events[0]
        # A controller's work on another kind of object is a consequence, and gets its own step.
        is_alike = not write.author or first.key.partition("/")[0] == event.key.partition("/")[0]
        # Failures with different causes get different captions. Pods that land on different nodes do not.
        has_other_cause = event.cause != first.cause and (
            event.is_failure or write.author not in ("", "kube-scheduler")
        )
        if (
            groups[index].moment.time == write.time
            and first.sentence == event.sentence
            and is_alike
            and not has_other_cause
        ):
            groups[index].events.append(event)
            if index + 1 == len(groups):
                groups[index].moment = write.moment
            return index
    groups.append(_Group(write.moment, [event], not write.author, author=write.author))
    return len(groups) - 1


def _shortened(groups: list[_Group], told: int) -> list[_Group]:
    """Fold repetitions and details, and at last skip the middle, until few enough steps remain."""
    groups = _without_repetitions(groups, lambda group: group.caption)
    for rank in (0, 1):
        if len(groups) > max(MAX_STEPS - 2 * told, 2):
            groups = _without_details(groups, rank, len(groups))
    if len(groups) > MAX_STEPS:
        groups = _without_repetitions(groups, _topic)
    if len(groups) > MAX_STEPS:
        groups = _without_repeated_commands(groups)
    # A long command begins with its preparations, and ends with its result.
    groups = [*_without_details(groups[:-3], 2, len(groups) - MAX_STEPS), *groups[-3:]]
    if len(groups) <= MAX_STEPS:
        return groups
    # The cause of a failure is never skipped. The steps before it are folded into it instead.
    failures = [
        index for index, group in enumerate(groups) if index >= 3 and group.cause and group.events[0].is_failure
    ]
    kept = groups[:3]
    start = 3
    end = len(groups) + 4 - MAX_STEPS
    for index in failures[:_MAX_KEPT_FAILURES]:
        if index < end:
            kept.append(replace(groups[index], writes=_merged(groups[start : index + 1], "").writes))
            start = index + 1
            end += 1
    return [*kept, _merged(groups[start:end], "Some more steps are skipped here."), *groups[end:]]


def _without_details(groups: list[_Group], rank: int, limit: int) -> list[_Group]:
    """Fold the first *limit* steps up to a rank into the step before them. Commands and causes stay."""
    kept = groups[:1]
    for group in groups[1:]:
        if limit > 0 and group.events[0].rank <= rank and not group.is_essential:
            kept[-1].writes += group.writes
            limit -= 1
        else:
            kept.append(group)
    return kept


def _without_repetitions(groups: list[_Group], gist: Callable[[_Group], Hashable]) -> list[_Group]:
    """Make one step of each run of steps that were told since the last command. The last step stays, as the result."""
    seen: set[Hashable] = set()
    marked = []
    for group in groups[:-1]:
        if group.is_command:
            seen.clear()
        marked.append((gist(group) in seen and not group.is_essential, group))
        seen.add(gist(group))
    return [*_with_merged_runs(marked), *groups[-1:]]


def _without_repeated_commands(groups: list[_Group]) -> list[_Group]:
    """Make one step of a loop's later rounds. Folding single steps of them would leave effects without their causes."""
    seen: set[Hashable] = set()
    is_later_round = False
    marked = []
    for group in groups[:-1]:
        gist = group.caption if group.is_command else _topic(group)
        if group.is_command:
            is_later_round = gist in seen
        marked.append((is_later_round and gist in seen and not group.cause, group))
        seen.add(gist)
    return [*_with_merged_runs(marked), *groups[-1:]]


def _topic(group: _Group) -> Hashable:
    return group.events[0].topic or group.events[0].sentence


def _with_merged_runs(marked: list[tuple[bool, _Group]]) -> list[_Group]:
    """Return the steps, with one in place of each long run of those that are marked as repeated."""
    kept = []
    for is_repeated, pairs in groupby(marked, key=lambda pair: pair[0]):
        run = [group for _, group in pairs]
        kept += [_merged(run, "These steps repeat.")] if is_repeated and len(run) > 2 else run
    return kept


def _merged(groups: list[_Group], caption: str) -> _Group:
    writes = [write for group in groups for write in group.writes]
    return _Group(groups[-1].moment, [Event(caption, "", "", MAIN_RANK)], False, writes)
