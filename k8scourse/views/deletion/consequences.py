"""Previews the effects of deleting an object."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from k8scourse.analysis.clock import format_elapsed
from k8scourse.analysis.deletion.replay import replay
from k8scourse.analysis.deletion.steps import (
    ADOPTED,
    CREATED,
    DELETED,
    ORPHANED,
    POLICIES,
    DeletionStep,
    PendingDeletion,
)
from k8scourse.analysis.manifests.lineage import title
from k8scourse.cluster.origins import Reference
from k8scourse.kube.kinds.catalog import strategy_for
from k8scourse.kube.kinds.registry import UnknownResourceError
from k8scourse.kube.machinery.duration import parse_duration
from k8scourse.kube.machinery.status import bad_request
from k8scourse.kube.machinery.text import pluralize
from k8scourse.views.drawing.markup import Html, element, muted_paragraph, table, view

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

MAX_STEPS_SHOWN = 40
"""The maximum number of steps listed. The rest are summarized."""
_ALIGN_LEFT = "text-align:left"
"""Notebooks right-align table cells by default, which does not suit text."""


@dataclass(frozen=True, slots=True)
class DeletionPreview:
    """A preview of deleting one object. Displays as HTML in notebooks and supports `str()` and `to_dict()`."""

    subject: Reference
    policy: str
    steps: tuple[DeletionStep, ...]
    left: tuple[PendingDeletion, ...]
    """Objects that would remain stuck in deletion."""

    @property
    def gone(self) -> list[Reference]:
        """The objects that would be removed, in order."""
        return [step.object for step in self.steps if step.what == DELETED]

    @property
    def headline(self) -> str:
        """A one-sentence summary."""
        adopted = {step.object for step in self.steps if step.what == ADOPTED}.difference(self.gone)
        freed = {step.object for step in self.steps if step.what == ORPHANED}.difference(self.gone, adopted)
        made = sum(step.what == CREATED for step in self.steps)
        parts = [f"{pluralize(len(self.gone), 'object')} would be deleted"]
        parts += [f"{pluralize(len(freed), 'object')} would be orphaned"] if freed else []
        parts += [f"{pluralize(len(adopted), 'object')} would be adopted"] if adopted else []
        parts += [f"{made} would be created"] if made else []
        parts += [f"{len(self.left)} would be stuck terminating"] if self.left else []
        return f"Deleting {title(self.subject)} ({self.policy}): {', '.join(parts)}."

    def to_dict(self) -> dict[str, Any]:
        """Return the preview as a JSON-serializable dict. Times are in nanoseconds after the request."""
        return {
            "subject": title(self.subject),
            "policy": self.policy,
            "headline": self.headline,
            "steps": [{**step._asdict(), "object": title(step.object)} for step in self.steps],
            "left": [{"object": title(one.object), "reason": one.reason} for one in self.left],
        }

    def __str__(self) -> str:
        rows = [
            (format_elapsed(step.time), step.what, title(step.object), f"{step.by}{_reason_suffix(step)}")
            for step in self.steps[:MAX_STEPS_SHOWN]
        ]
        widths = [max((len(row[column]) for row in rows), default=0) for column in range(3)]
        lines = [self.headline]
        lines += ["  ".join([*(cell.ljust(width) for cell, width in zip(row, widths, strict=False)), row[3]])
                  for row in rows]  # fmt: skip
        lines += [self._overflow_summary] if self._overflow_summary else []
        lines += [f"Still terminating: {title(one.object)} {one.reason}" for one in self.left[:MAX_STEPS_SHOWN]]
        return "\n".join(lines)

    __repr__ = __str__

    @property
    def _overflow_summary(self) -> str:
        rest = self.steps[MAX_STEPS_SHOWN:]
        kinds = Counter(f"{step.what} {step.object[0]}" for step in rest)
        listed = ", ".join(f"{number} x {what}" for what, number in kinds.items())
        return f"... and {pluralize(len(rest), 'step')} more: {listed}" if rest else ""

    def _repr_html_(self) -> str:
        left = [element("li", f"{title(one.object)} {one.reason}") for one in self.left[:MAX_STEPS_SHOWN]]
        return view(
            "deletion",
            self.headline,
            element("p", self.headline, class_="k8s-status"),
            steps_table(self.steps[:MAX_STEPS_SHOWN], caption=f"Steps with propagation policy {self.policy}"),
            muted_paragraph(self._overflow_summary) if self._overflow_summary else None,
            [element("p", "Still terminating:"), element("ul", left)] if left else None,
        )


def _reason_suffix(step: DeletionStep) -> str:
    return f": {step.reason}" if step.reason else ""


def steps_table(steps: Sequence[DeletionStep], *, caption: str) -> Html:
    """Render the steps as a table."""
    rows = [[format_elapsed(step.time), step.what, title(step.object), step.by, step.reason] for step in steps]
    return table(["After", "Change", "Object", "By", "Reason"], rows, caption=caption, style=_ALIGN_LEFT)


def what_would_be_deleted(
    cluster: BaseCluster,
    target: str,
    propagation: str = "",
    *,
    namespace: str = "default",
    within: str | int = "2m",
) -> DeletionPreview:
    """Preview the deletion of an object without modifying the cluster.

    The object is deleted on a fork, so the result includes the reactions of controllers.

    Args:
        cluster: The cluster to inspect.
        target: The object as kind/name, such as "deployment/web".
        propagation: "Background", "Foreground" or "Orphan". Defaults to the API server's default for the kind, as for a
            raw DELETE request (kubectl defaults to Background).
        namespace: The object's namespace.
        within: The virtual time to simulate, as a duration string or in nanoseconds.

    Returns:
        The deletion steps and the objects that would still be terminating.

    Raises:
        ApiError: 404 if the object does not exist, 400 if its kind is not served.
        ValueError: If the propagation policy is unknown.

    Example:
        >>> cluster = Cluster(nodes=1)
        >>> _ = cluster.kubectl("create deployment web --image=nginx")
        >>> str(what_would_be_deleted(cluster, "deployment/web")).splitlines()[0]
        'Deleting Deployment default/web (Background): 3 objects would be deleted.'
    """
    kind, _, name = target.partition("/")
    try:
        resource = cluster.view.registry.lookup(kind)
    except UnknownResourceError as error:
        raise bad_request(f"{error}; use kind/name, such as deployment/web") from None
    policy = propagation or strategy_for(resource).default_propagation
    if policy not in POLICIES:
        raise ValueError(f'unknown propagation policy "{policy}"; choose from {", ".join(POLICIES)}')
    obj = cluster.get(resource.group_resource, name, namespace=namespace, allow_unknown=True)
    subject = (resource.kind, obj["metadata"].get("namespace", ""), name)
    duration = parse_duration(within) if isinstance(within, str) else within
    trace = replay(cluster, {**obj, "kind": resource.kind}, resource, policy, duration)
    return DeletionPreview(subject, policy, trace.steps, trace.pending)
