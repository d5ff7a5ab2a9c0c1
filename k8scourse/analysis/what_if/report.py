"""Puts an `Impact` into words. The text, the picture, the editor's preview and `explain` share them."""

from collections.abc import Iterable, Iterator, Sequence
from itertools import groupby
from typing import NamedTuple

from k8scourse.analysis.reasons.words import enumeration
from k8scourse.analysis.what_if.impact import (
    API_SERVER,
    CLIENTS,
    ConnectionChange,
    DataLoss,
    Harm,
    Impact,
    PermissionChange,
    Recovery,
)
from k8scourse.kube.machinery.text import pluralize
from k8scourse.simulation.journal import Subject

_MAX_SECTION_LINES = 12
_LOWER_BOUND = "Times are simulated. Real containers take longer to start, so a real outage lasts at least as long."
RECOVERIES = "What would get better"
_RISKS = {
    "preemption": "may be preempted",
    "room": "may not get its new Pods",
    "probe": "may fail its probe",
    "requests": "its requests may fail",
    "quorum": "may stop working without a quorum",
}


class Section(NamedTuple):
    """A list that follows the harms."""

    title: str
    lines: list[str]
    is_urgent: bool = False


def name_of(subject: Subject) -> str:
    """Return a name with its namespace, unless that is the default one."""
    _, namespace, name = subject
    return name if namespace in ("", "default") else f"{namespace}/{name}"


def duration(seconds: int) -> str:
    """Return a time such as "5 min 50 s"."""
    minutes, rest = divmod(seconds, 60)
    return " ".join(f"{count} {unit}" for count, unit in ((minutes, "min"), (rest, "s")) if count) or "a moment"


def headline(impact: Impact) -> str:
    """Return what would get worse, and then what would get better."""
    sentences = [_worst(impact)]
    for verb, is_complete in (("recover", True), ("improve", False)):
        if count := sum(recovery.is_complete == is_complete for recovery in impact.recoveries):
            sentences.append(f"{pluralize(count, 'workload')} would {verb}.")
    return " ".join(sentences)


def _worst(impact: Impact) -> str:
    """Return the worst consequence, and then those of other kinds that are as serious."""
    if impact.unknown:
        return "The simulator cannot tell what this change would do."
    sentences = ["The change would not complete."] if impact.failure else []
    if impact.stops_control_plane:
        sentences.append("The control plane would stop, and nothing would recover until it is back.")
    sentences += [*_outages(impact), *impact.shared_failures]
    if impact.lost_state:
        sentences.append("Data would be lost.")
    if impact.cut_off:
        sentences.append(f"{pluralize(len(impact.cut_off), 'needed connection')} would close.")
    if impact.doubts:
        sentences.append(f"The policies may close {'others too' if impact.cut_off else 'a needed connection'}.")
    if impact.restricted:
        sentences.append(f"{pluralize(len(impact.restricted), 'workload')} would lose permissions.")
    if sentences:
        return " ".join([*sentences, *(["The simulator cannot tell what else would happen."] if impact.gaps else [])])
    effect = "affected" if any(harm.spans for harm in impact.harms) else "at risk"
    clauses = [f"{len(impact.harms)} would be {effect}"] if impact.harms else []
    clauses += [f"there would be {pluralize(len(impact.problems), 'new problem')}"] if impact.problems else []
    if clauses:
        return f"No workload would go down now, but {', and '.join(clauses)}."
    if impact.connections or impact.permissions:
        return f"{'Connections' if impact.connections else 'Permissions'} would change."
    limit = ", if the assumptions below hold" if impact.notes else ""
    data = " The data below may be lost." * bool(impact.lost_data)
    return f"No workload would lose capacity, a connection, a permission or a volume{limit}.{data}"


def _outages(impact: Impact) -> list[str]:
    sentences = []
    down = [harm for harm in impact.harms if harm.goes_down]
    if any(harm.workload.state == "unknown" for harm in down):
        sentences.append(f"{pluralize(len(down), 'workload')} would go down.")
    elif lasting := [harm for harm in down if harm.is_lasting and harm.workload.serving == 0]:
        others = f", and {len(down) - len(lasting)} more for a while" if len(down) > len(lasting) else ""
        sentences.append(f"{pluralize(len(lasting), 'workload')} would go down and stay down{others}.")
    elif down:
        sentences.append(f"{pluralize(len(down), 'workload')} would go down for a while.")
    if threatened := sum(harm.may_go_down for harm in impact.harms) - len(down):
        sentences.append(f"{pluralize(threatened, 'other workload' if down else 'workload')} may go down.")
    return sentences


def extent(impact: Impact, harm: Harm) -> str:
    """Return how far a workload shrinks, when, and for how long."""
    serving = harm.workload.serving
    if harm.workload.state == "unknown":
        return "down, and then unknown" if harm.had and harm.goes_down else "unknown"
    if harm.is_new and not serving:
        return "does not start"
    if not (harm.spans or harm.risk or harm.workload.desired):
        return "no longer runs"
    at_risk = f"at risk, with {pluralize(serving, 'Pod')} for now" if serving else "at risk"
    text = _shortage(impact, harm) if harm.spans else at_risk
    return f"{text}; {_RISKS[harm.risk]}" if harm.risk in _RISKS else text


def _shortage(impact: Impact, harm: Harm) -> str:
    serving = harm.workload.serving
    lowest = min(span.serving for span in harm.spans)
    if harm.is_lasting and 0 < harm.had <= lowest and serving < harm.needed:
        return f"{_size(serving, harm.needed)}; loses none, but does not get all its new Pods"
    worst = [span for span in harm.spans if span.serving == lowest]
    text = _size(lowest, harm.needed) + (f" after {duration(worst[0].start)}" if worst[0].start else "")
    ending = "does not recover" if impact.is_at_rest else f"has not recovered after {duration(impact.seconds)}"
    if harm.is_lasting and serving == lowest:
        text += f", and {ending}"
    else:
        times = f"{len(worst)} times, " if len(worst) > 1 and not impact.is_at_rest else ""
        text += f", {times}for {duration(sum(span.end - span.start for span in worst))}{' in all' if times else ''}"
        if harm.is_lasting:
            text += f"; then {_size(serving, harm.needed)}, and {ending}" if serving < harm.needed else "; then at risk"
        elif harm.risk == "later":
            text += "; then at risk"
    return text


def gain(recovery: Recovery) -> str:
    """Return how far a workload recovers, and when."""
    workload = recovery.workload
    when = f"after {duration(recovery.seconds)}"
    if workload.state == "idle":
        return f"starts {when}, and completes"
    size = _size(workload.serving, workload.desired)
    if recovery.had >= workload.serving:
        return f"{size}, and no longer has a problem {when}"
    verb = "recovers" if recovery.is_complete else "improves"
    return f"{verb} from {recovery.had} to {size} {when}"


def _size(serving: int, needed: int) -> str:
    return f"{serving} of {pluralize(needed, 'Pod')}" if serving else "down"


def cause_text(harms: Sequence[Harm]) -> str:
    """Return the cause that *harms* share, with their names if there are several."""
    cause, names = harms[0].cause, [name_of(harm.workload.subject) for harm in harms]
    return f"Cause for {enumeration(names)}: {cause}" if len(names) > 1 else f"Cause: {cause}"


def cut_off_text(change: ConnectionChange) -> str:
    """Return which needed connection closes, and how the need is known."""
    client = name_of(change.client)
    if change.client == CLIENTS:
        return f"Requests to the {change.server[0]} {_address(change)} would fail."
    if change.server == API_SERVER:
        return f"{client} would lose the API server, which it needs because its ServiceAccount has a binding."
    if not change.setting:
        return f"{client} would no longer reach DNS, and could not look up any name."
    return f"{client} would not reach {_address(change)}, whose address it has in {change.setting}."


def _cut_off_lines(connections: Iterable[ConnectionChange]) -> Iterator[str]:
    groups: dict[str, list[ConnectionChange]] = {}
    for change in connections:
        groups.setdefault(change.cause, []).append(change)
    for cause, group in groups.items():
        if not cause:
            yield f"{', '.join(name_of(change.client) for change in group)} would no longer reach DNS."
        elif len(group) == 1:
            yield f"{cut_off_text(group[0])} {cause}"
        else:
            yield from (*map(cut_off_text, group), f"Cause of these {len(group)} failures: {cause}")


def loss_text(loss: DataLoss) -> str:
    """Return which data is lost."""
    return f"The {loss.owner[0]} {name_of(loss.owner)} would lose the data in {loss.place}."


def _address(change: ConnectionChange) -> str:
    return name_of(change.server) + (f":{change.port}" if change.port else "")


def changes(impact: Impact) -> Iterator[Section]:
    """Yield the connections and permissions that close or open, the most important first."""
    if impact.cut_off:
        yield Section("Needed connections that would close", list(_cut_off_lines(impact.cut_off)), is_urgent=True)
    if impact.doubts:
        yield Section("What to check in the policies", list(impact.doubts), is_urgent=True)
    for verb, is_open in (("close", False), ("open", True)):
        others = [one for one in impact.connections if one.is_open == is_open and (is_open or not one.is_needed)]
        if others:
            yield Section(f"{pluralize(len(others), 'connection')} would {verb}", list(_by_server(others)))
    if impact.permissions:
        lines = list(permission_lines(impact.permissions))
        yield Section("Permissions that would change", lines, is_urgent=bool(impact.permissions[0].workloads))


def sections(impact: Impact) -> Iterator[Section]:
    """Yield everything apart from the harms and the recoveries."""
    if impact.problems:
        yield Section("New problems", list(impact.problems), is_urgent=True)
    if impact.lost_state:
        yield Section("Data that would be lost", list(map(loss_text, impact.lost_state)), is_urgent=True)
    yield from changes(impact)
    if scratch := [f"{name_of(loss.owner)}: {loss.place}" for loss in impact.lost_data if not loss.is_state]:
        yield Section("Data that may be lost, because it ends with its Pod", scratch)
    if gaps := [str(gap) for gap in impact.gaps if gap != impact.unknown]:
        yield Section("What the simulator cannot tell", list(dict.fromkeys(gaps)))
    if broken := [name_of(workload.subject) for workload in impact.broken_before]:
        yield Section(f"{pluralize(len(broken), 'workload')} had a problem before", [", ".join(broken)])
    has_recovery = impact.recoveries or any(harm.spans and not harm.is_lasting for harm in impact.harms)
    if notes := [*impact.notes, *([_LOWER_BOUND] if has_recovery else [])]:
        yield Section("What was assumed", notes)


def _by_server(connections: Iterable[ConnectionChange]) -> Iterator[str]:
    for address, group in groupby(sorted(connections, key=_address), key=_address):
        yield f"{', '.join(name_of(change.client) for change in group)} → {address}"


def permission_lines(permissions: Iterable[PermissionChange]) -> Iterator[str]:
    """Yield what each subject loses or gains, with one line for the resources that have the same verbs."""
    resources: dict[PermissionChange, list[str]] = {}
    for change in permissions:
        resources.setdefault(change._replace(resource=""), []).append(change.resource)
    for change, names in resources.items():
        users = f" (used by {enumeration(list(map(name_of, change.workloads)))})" if change.workloads else ""
        place = f"in the namespace {change.namespace}" if change.namespace else "in the whole cluster"
        action = f"{'gain' if change.is_granted else 'lose'} `{', '.join(change.verbs)}`"
        yield f"The {change.subject}{users} would {action} {place} on `{', '.join(names)}`."


def by_cause(harms: Iterable[Harm]) -> list[list[Harm]]:
    """Group the harms that have the same cause, so that it is shown once."""
    groups: dict[str, list[Harm]] = {}
    for harm in harms:
        groups.setdefault(harm.cause, []).append(harm)
    return list(groups.values())


def closing(impact: Impact) -> str:
    """Return what was not harmed, and for how long the change was followed."""
    if not impact.seconds:
        return ""
    followed = f"The change was followed for {duration(impact.seconds)} on a fork. Your cluster was not changed."
    running = sum(workload.state != "idle" for workload in impact.unharmed)
    if impact.gaps or impact.connections or impact.stops_control_plane or not running:
        return followed
    has_others = impact.harms or impact.lost_state or impact.recoveries or impact.restricted
    count = pluralize(running, "other workload" if has_others else "workload")
    return f"{count} would keep running as before. {followed}"


def report_text(impact: Impact, *, is_complete: bool = True) -> str:
    """Return the report. Unless it *is_complete*, long lists of minor changes are shortened."""
    lines = [headline(impact), *filter(None, (str(impact.unknown or ""), impact.failure))]
    if impact.harms and len(lines) > 1:
        lines.append(f"Workloads that {'may' if impact.unknown else 'would'} be affected:")
    width = max((len(name_of(harm.workload.subject)) for harm in impact.harms), default=0)
    for harms in by_cause(impact.harms):
        lines += [f"  {name_of(harm.workload.subject):{width}}  {extent(impact, harm)}" for harm in harms]
        lines.append(f"      {cause_text(harms)}")
    if impact.recoveries:
        names = [name_of(recovery.workload.subject) for recovery in impact.recoveries]
        width = max(map(len, names))
        lines.append(f"{RECOVERIES}:")
        lines += [f"  {name:{width}}  {gain(one)}" for name, one in zip(names, impact.recoveries, strict=True)]
    for title, items, is_urgent in sections(impact):
        shown = items if is_complete or is_urgent else items[:_MAX_SECTION_LINES]
        lines += [f"{title}:", *(f"  {item}" for item in shown)]
        if len(shown) < len(items):
            lines.append(f"  and {len(items) - len(shown)} more lines, which `course what-if --verbose` lists")
    return "\n".join(filter(None, [*lines, closing(impact)]))
