"""Search for the shortest privilege escalation path from a subject to cluster-admin."""

from collections import deque
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from typing import Any

from k8scourse.analysis.access.effective_permissions import Actor, AttackSurface, EffectivePermissions
from k8scourse.analysis.access.escalation_steps import EscalationAction, escalation_actions
from k8scourse.analysis.access.matches import MatchingRule
from k8scourse.analysis.access.subjects import Subject
from k8scourse.analysis.display import Displayable
from k8scourse.host.characters import escape_controls
from k8scourse.kube.machinery.text import pluralize
from k8scourse.kube.machinery.unknown import Unknown, require_known

MAX_ACTORS = 2000
"""Maximum number of identities to explore per subject."""


@dataclass(frozen=True, slots=True)
class EscalationStep:
    """One action on an escalation path, with the rules that allow it."""

    actor: str
    text: str
    matches: tuple[MatchingRule, ...]

    def to_dict(self) -> dict[str, Any]:
        """Return a JSON-serializable dict."""
        return {"as": self.actor, "text": self.text, "matches": [match.to_dict() for match in self.matches]}


@dataclass(frozen=True, slots=True, repr=False)
class Escalation(Displayable):
    """A subject's escalation path to cluster-admin. Truthy if the subject is or can become cluster-admin.

    If that is `unknown`, using it as a truth value raises UnknownResultError.
    """

    subject: Subject
    steps: tuple[EscalationStep, ...]
    """Empty if there is no path or the subject is already cluster-admin."""
    is_admin: bool
    """Whether the subject already has all permissions."""
    reached: tuple[str, ...]
    """The other identities that the search reached, whether or not it found a path."""
    unknown: Unknown | None = None
    """On the copy of a real cluster, why the real one may have a path although none was found. Otherwise None."""

    def __bool__(self) -> bool:
        require_known(self.unknown)
        return self.has_path

    @property
    def has_path(self) -> bool:
        """Whether the search has shown that the subject is or can become cluster-admin."""
        return self.is_admin or bool(self.steps)

    def to_dict(self) -> dict[str, Any]:
        """Return a JSON-serializable dict."""
        return {
            "subject": str(self.subject),
            "is_admin": self.is_admin,
            "steps": [step.to_dict() for step in self.steps],
            "reached": list(self.reached),
            "unknown": self.unknown and self.unknown.to_dict(),
        }

    @property
    def headline(self) -> str:
        """A one-sentence summary."""
        if self.is_admin:
            return f"{self.subject} already has all permissions."
        if self.steps:
            return f"{self.subject} can become cluster-admin in {pluralize(len(self.steps), 'step')}:"
        if self.unknown:
            return f"It is unknown whether {self.subject} can become cluster-admin. {self.unknown}"
        others = f", but can act as {', '.join(self.reached)}" if self.reached else ""
        return f"{self.subject} cannot become cluster-admin{others}."

    def __str__(self) -> str:
        lines = [self.headline]
        for number, step in enumerate(self.steps, 1):
            lines.append(f"  {number}. as {step.actor}: {step.text}")
            lines += [f"       {match}" for match in step.matches]
        return escape_controls("\n".join(lines))

    __repr__ = __str__


@dataclass(frozen=True, slots=True, repr=False)
class Escalations(Displayable):
    """The escalation paths of several subjects. Iteration skips subjects without a path.

    It is truthy if there is a path. If none was found but that is `unknown`, using it as a truth value raises
    UnknownResultError.
    """

    all: tuple[Escalation, ...]
    unknown: Unknown | None = None
    """On the copy of a real cluster, why the real one may have further paths. Otherwise None."""

    def __bool__(self) -> bool:
        if len(self):
            return True
        require_known(self.unknown)
        return False

    def __iter__(self) -> Iterator[Escalation]:
        return (one for one in self.all if one.has_path)

    def __len__(self) -> int:
        return sum(1 for _ in self)

    def to_dict(self) -> dict[str, Any]:
        """Return a JSON-serializable dict that includes the subjects without a path."""
        return {"escalations": [one.to_dict() for one in self.all], "unknown": self.unknown and self.unknown.to_dict()}

    def omitted_note(self) -> str:
        if self.unknown:
            return f"It is unknown who {'else ' if len(self) else ''}can become cluster-admin. {self.unknown}"
        number = len(self.all) - len(self)
        return f"{pluralize(number, 'subject')} cannot become cluster-admin." if number else ""

    def __str__(self) -> str:
        return escape_controls("\n".join(filter(None, [*map(str, self), self.omitted_note()])))

    __repr__ = __str__


def escalations(surface: AttackSurface, subjects: Iterable[Subject]) -> Escalations:
    """Return the shortest escalation path for each subject."""
    search = _Search(surface)
    return Escalations(tuple(search.shortest_path(one) for one in subjects))


class _Search:
    """An escalation search that caches each identity's actions across subjects."""

    def __init__(self, surface: AttackSurface) -> None:
        self._surface = surface
        self._is_admin: dict[Any, bool] = {}
        self._known: dict[Any, dict[Any, EscalationAction]] = {}

    def _has_all_permissions(self, actor: Actor) -> bool:
        key = actor.key
        if key not in self._is_admin:
            self._is_admin[key] = EffectivePermissions(self._surface, actor).are_unlimited
        return self._is_admin[key]

    def _actions(self, actor: Actor) -> dict[Any, EscalationAction]:
        """Return the first action that leads to each identity that *actor* can become, by the identity's key."""
        key = actor.key
        if key not in self._known:
            actions = self._known[key] = {}
            for action in escalation_actions(EffectivePermissions(self._surface, actor)):
                actions.setdefault(action.becomes.key, action)
        return self._known[key]

    def shortest_path(self, subject: Subject) -> Escalation:
        """Find the shortest path from *subject* to cluster-admin by breadth-first search."""
        start = Actor(subject.user)
        predecessors: dict[Any, tuple[Actor, EscalationStep] | None] = {start.key: None}
        waiting = deque([start])
        reached: dict[str, None] = {}
        while waiting:
            actor = waiting.popleft()
            name = actor.text
            reached[name] = None
            if self._has_all_permissions(actor):
                return Escalation(subject, _reconstruct_path(predecessors, actor), actor is start, tuple(reached)[1:])
            if len(predecessors) == MAX_ACTORS:
                continue
            for key, move in self._actions(actor).items():
                if key not in predecessors and len(predecessors) < MAX_ACTORS:
                    predecessors[key] = (actor, EscalationStep(name, move.text, move.matches))
                    waiting.append(move.becomes)
        return Escalation(subject, (), False, tuple(reached)[1:])


def _reconstruct_path(
    predecessors: dict[Any, tuple[Actor, EscalationStep] | None], actor: Actor
) -> tuple[EscalationStep, ...]:
    steps: list[EscalationStep] = []
    found = predecessors[actor.key]
    while found is not None:
        steps.append(found[1])
        found = predecessors[found[0].key]
    return tuple(reversed(steps))
