"""What an answer may and may not change, and the sentences that state it in the task."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any

from k8scourse.scenario.diagnostics import one_of

KUBERNETES, ETCD, RAFT = "kubernetes", "etcd", "raft"
ETCD_KEY = "EtcdKey"
"""The `kind` in `allow` for keys that are written directly to etcd."""

ASPECTS = (
    "command",
    "containers",
    "environment",
    "probes",
    "resources",
    "volumes",
    "placement",
    "security",
    "exposure",
    "health",
    "settings",
    "data",
)
"""What every answer must keep, unless `allow` names it."""

DEFAULT_PENALTY = 0.5

_API_NAMES = {KUBERNETES: "the Kubernetes API", ETCD: "etcd", RAFT: "the Raft group"}
_VERB_NAMES = {"update": "modify"}


@dataclass(frozen=True, slots=True)
class AllowedChange:
    """Existing objects that an answer may change. An empty attribute matches everything."""

    kind: str
    name: str = ""
    namespace: str = ""
    fields: tuple[str, ...] = ()
    """The paths that may change. Without any, the object may also be deleted."""

    def matches(self, kind: str, namespace: str, name: str) -> bool:
        """Return whether this entry applies to an object."""
        return self.kind == kind and self.name in ("", name) and self.namespace in ("", namespace)


@dataclass(frozen=True, slots=True)
class ForbiddenRequests:
    """Kubernetes API requests that an answer must not make. Without *resources*, the verbs are forbidden for all."""

    verbs: tuple[str, ...]
    resources: tuple[str, ...] = ()

    def covers(self, verb: str, resource: str) -> bool:
        """Return whether this rule forbids a request."""
        return verb in self.verbs and (not self.resources or resource in self.resources)

    def __str__(self) -> str:
        verbs = one_of([_VERB_NAMES.get(verb, verb) for verb in self.verbs])
        return f"Do not {verbs} {one_of(list(self.resources)) if self.resources else 'any object'}."


@dataclass(frozen=True, slots=True)
class Restrictions:
    """The restrictions on one part of an answer. They never apply to reading."""

    apis: tuple[str, ...] = (KUBERNETES,)
    """The APIs through which a script may make changes."""
    forbid: tuple[ForbiddenRequests, ...] = ()
    may_change: tuple[AllowedChange, ...] = ()
    may_alter: tuple[str, ...] = ()
    """The ASPECTS that the task is about, each alone or as "ASPECT of NAME"."""
    strict: bool = False
    """Whether all general rules apply."""
    penalty: float = DEFAULT_PENALTY
    """The share of the points that breaking a rule costs."""

    @classmethod
    def from_rules(cls, rules: Mapping[str, Any]) -> Restrictions:
        """Read the `rules` of a task's file."""
        forbid = []
        for entry in rules.get("forbid", ()):
            forbid.append(ForbiddenRequests(tuple(entry["verbs"]), tuple(entry.get("resources", ()))))
        may_change = []
        may_alter = []
        for entry in rules.get("allow", ()):
            if "rule" in entry:
                may_alter.append(f"{entry['rule']} of {entry['name']}" if "name" in entry else entry["rule"])
            else:
                may_change.append(AllowedChange(**{**entry, "fields": tuple(entry.get("fields", ()))}))
        return cls(
            apis=tuple(rules.get("apis", (KUBERNETES,))),
            forbid=tuple(forbid),
            may_change=tuple(may_change),
            may_alter=tuple(may_alter),
            strict=rules.get("strict", False),
            penalty=rules.get("penalty", DEFAULT_PENALTY),
        )

    def protects(self, aspect: str, name: str = "") -> bool:
        """Return whether an answer must keep one of the ASPECTS of the object *name*."""
        if not self.strict and aspect != "data":
            return False
        return aspect not in self.may_alter and f"{aspect} of {name}" not in self.may_alter

    @property
    def allows_test_pods(self) -> bool:
        """Whether the answer may create Pods."""
        return KUBERNETES in self.apis and not any(rule.covers("create", "pods") for rule in self.forbid)

    @property
    def api_rule(self) -> str:
        """The sentence that states `apis`."""
        return f"Make changes only through {one_of([_API_NAMES[api] for api in self.apis])}."


def describe_restrictions(scripts: Mapping[str, Restrictions], penalty: float) -> str:
    """Return the Markdown paragraph that follows a task, given the restrictions of its shell parts by name.

    `allow` is stated only in general terms, because a list of objects would reveal where the fault is.
    """
    rules = {name: " ".join([one.api_rule, *map(str, one.forbid)]) for name, one in scripts.items()}
    sentences: Iterable[str] = dict.fromkeys(rules.values())
    if len(set(rules.values())) > 1:
        sentences = [f"Step `{name}`: {text}" for name, text in rules.items()]
    share = {0: "none", 0.5: "half", 1: "all"}.get(penalty, f"{penalty * 100:g}%")
    return " ".join(
        [
            "**Rules:** Change only what the task requires. Do not replace an application, weaken security",
            "or break anything that works.",
            *sentences,
            f"Reading is always allowed. Breaking a rule costs {share} of the points.",
        ]
    )
