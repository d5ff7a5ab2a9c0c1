"""Puts an `Impact` into words. The text, the picture, the editor's preview and `explain` share them."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from itertools import groupby
from typing import NamedTuple

from k8scourse.analysis.reasons.words import enumeration
from k8scourse.analysis.what_if.impact import CLIENTS, ConnectionChange, Harm, Impact, PermissionChange
from k8scourse.kube.machinery.text import pluralize
from k8scourse.simulation.journal import Subject

_MAX_SECTION_LINES = 12
_LOWER_BOUND = "Times are simulated. Real containers take longer to start, so a real outage lasts at least as long."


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
    """Return the worst consequence in one sentence."""
    down = [harm for harm in impact.harms if harm.goes_down]
    if impact.unknown:
        return "The copy cannot tell what this change would do."
    if impact.failure:
        return "The change would not complete."
    if lasting := [harm for harm in down if harm.is_lasting and harm.workload.serving == 0]:
        others = f", and {len(down) - len(lasting)} more for a while" if len(down) > len(lasting) else ""
        return f"{pluralize(len(lasting), 'workload')} would go down and stay down{others}."
    if down:
        return f"{pluralize(len(down), 'workload')} would go down for a while."
    if impact.cut_off:
        return f"{pluralize(len(impact.cut_off), 'needed connection')} would close."
    if impact.harms:
        return f"No workload would go down, but {len(impact.harms)} would be affected."
    if impact.connections or impact.permissions:
        changed = "connections" if impact.connections else "permissions"
        return f"No workload would shrink, but {changed} would change."
    return "Nothing would get worse."


def extent(impact: Impact, harm: Harm) -> str:
    """Return how far a workload shrinks, when, and for how long."""
    serving = harm.workload.serving
    if harm.workload.state == "unknown":
        return "unknown"
    if harm.is_new and not serving:
        return "does not start"
    if not harm.spans:
        return f"at risk, with {pluralize(serving, 'Pod')} for now" if harm.workload.desired else "no longer runs"
    lowest = min(span.serving for span in harm.spans)
    worst = [span for span in harm.spans if span.serving == lowest]
    text = _size(lowest, harm.needed) + (f" after {duration(worst[0].start)}" if worst[0].start else "")
    ending = "and stays so" if impact.is_at_rest else f"still so after {duration(impact.seconds)}"
    if harm.is_lasting and serving == lowest:
        return f"{text}, {ending}"
    text += f", for {duration(sum(span.end - span.start for span in worst))}"
    return f"{text}; then {_size(serving, harm.needed)}, {ending}" if harm.is_lasting else text


def _size(serving: int, needed: int) -> str:
    return f"{serving} of {pluralize(needed, 'Pod')}" if serving else "down"


def cut_off_text(change: ConnectionChange) -> str:
    """Return which needed connection closes, how the need is known, and why it closes."""
    client = name_of(change.client)
    if change.client == CLIENTS:
        return f"The {change.server[0]} {_address(change)} would no longer answer. {change.cause}"
    if not change.setting:
        return f"{client} would no longer reach DNS, and could not look up any name."
    need = f"{client} would not reach {_address(change)}, whose address it has in {change.setting}."
    return f"{need} {change.cause}"


def _address(change: ConnectionChange) -> str:
    return name_of(change.server) + (f":{change.port}" if change.port else "")


def changes(impact: Impact) -> Iterator[Section]:
    """Yield the connections and permissions that close or open, the most important first."""
    if impact.cut_off:
        yield Section("Needed connections that would close", list(map(cut_off_text, impact.cut_off)), is_urgent=True)
    for verb, is_open in (("close", False), ("open", True)):
        others = [one for one in impact.connections if one.is_open == is_open and (is_open or not one.is_needed)]
        if others:
            yield Section(f"{pluralize(len(others), 'connection')} would {verb}", list(_by_server(others)))
    if impact.permissions:
        lines = list(permission_lines(impact.permissions))
        yield Section("Permissions that would change", lines, is_urgent=bool(impact.permissions[0].workloads))


def sections(impact: Impact) -> Iterator[Section]:
    """Yield everything apart from the harms."""
    yield from changes(impact)
    if broken := [name_of(workload.subject) for workload in impact.broken_before]:
        yield Section(f"{pluralize(len(broken), 'workload')} had a problem before", [", ".join(broken)])
    has_recovery = any(harm.spans and not harm.is_lasting for harm in impact.harms)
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
    followed = f"The change was followed for {duration(impact.seconds)} on a fork, so the cluster is as it was."
    if impact.unknown or not impact.unharmed:
        return followed
    count = pluralize(len(impact.unharmed), "other workload" if impact.harms else "workload")
    return f"{count} would not shrink. {followed}"


def report_text(impact: Impact, *, is_complete: bool = True) -> str:
    """Return the report. Unless it *is_complete*, long lists of minor changes are shortened."""
    lines = [headline(impact), *filter(None, (str(impact.unknown or ""), impact.failure))]
    width = max((len(name_of(harm.workload.subject)) for harm in impact.harms), default=0)
    for harms in by_cause(impact.harms):
        lines += [f"  {name_of(harm.workload.subject):{width}}  {extent(impact, harm)}" for harm in harms]
        lines.append(f"      {harms[0].cause}")
    for title, items, is_urgent in sections(impact):
        shown = items if is_complete or is_urgent else items[:_MAX_SECTION_LINES]
        lines += [f"{title}:", *(f"  {item}" for item in shown)]
        if len(shown) < len(items):
            lines.append(f"  and {len(items) - len(shown)} more lines, which `course what-if --verbose` lists")
    return "\n".join([*lines, closing(impact)])
