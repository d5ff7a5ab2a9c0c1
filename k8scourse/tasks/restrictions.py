"""What an answer may and may not change, and the sentences that state it in the task."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace
from typing import Any

from k8scourse.scenario.diagnostics import one_of

KUBERNETES, ETCD, RAFT = "kubernetes", "etcd", "raft"
ETCD_KEY = "EtcdKey"
"""The `kind` in `allow` for keys that are written directly to etcd."""

EXTRAS = "extras"
"""The name in `allow` for the parts of several rules that object to an addition only because nobody asked for it."""

RULE_NAMES = (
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
    "maintenance",
    "settings",
    "data",
    "names",
    "decoys",
)
"""The rules that `allow` can lift."""

DEFAULT_PENALTY = 0.5

_API_NAMES = {KUBERNETES: "the Kubernetes API", ETCD: "etcd", RAFT: "the Raft group"}
_VERB_NAMES = {"update": "modify"}


@dataclass(frozen=True, slots=True)
class Allowance:
    """An entry of `allow`: objects of a `kind` that may change, or a `rule` that is lifted. No name means all."""

    kind: str = ""
    rule: str = ""
    name: str = ""
    namespace: str = ""
    fields: tuple[str, ...] = ()
    """The paths that may change. Without any, the object may also be deleted."""

    @classmethod
    def from_entry(cls, entry: Mapping[str, Any]) -> Allowance:
        """Read an entry of `allow`, or the subject of an entry of `limits`."""
        names = {key: entry[key] for key in ("kind", "rule", "name", "namespace") if key in entry}
        return cls(**names, fields=tuple(entry.get("fields", ())))

    def matches(self, obj: Mapping[str, Any]) -> bool:
        """Return whether this entry lets an object change."""
        is_in_namespace = self.namespace in ("", obj["metadata"].get("namespace"))
        return self.kind == obj["kind"] and self.name in ("", obj["metadata"]["name"]) and is_in_namespace


@dataclass(frozen=True, slots=True)
class Limit:
    """An entry of `limits`: what must stay as it is, or the rules that must be kept, and the task's words for it."""

    says: str
    subjects: tuple[Allowance, ...]

    @classmethod
    def from_entry(cls, entry: Mapping[str, Any]) -> Limit:
        """Read an entry, whose `rule` may be a list."""
        if isinstance(entry.get("rule"), list):
            return cls(entry["says"], tuple(Allowance(rule=rule) for rule in entry["rule"]))
        return cls(entry["says"], (Allowance.from_entry(entry),))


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
    allow: tuple[Allowance, ...] = ()
    strict: bool = False
    """Whether all general rules apply, and an instructor decides about a change that the task does not foresee."""
    limits: tuple[Limit, ...] = ()

    @classmethod
    def from_rules(cls, rules: Mapping[str, Any], *, strict: bool) -> Restrictions:
        """Read the `rules` of a task's file. Its policy decides *strict*."""
        forbid = []
        for entry in rules.get("forbid", ()):
            forbid.append(ForbiddenRequests(tuple(entry["verbs"]), tuple(entry.get("resources", ()))))
        allow = tuple(map(Allowance.from_entry, rules.get("allow", ())))
        limits = tuple(map(Limit.from_entry, rules.get("limits", ())))
        return cls(tuple(rules.get("apis", (KUBERNETES,))), tuple(forbid), allow, strict, limits)

    def lifts(self, rule: str, name: str) -> bool:
        """Return whether a rule does not apply to the object *name*."""
        return any(entry.rule == rule and entry.name in ("", name) for entry in self.allow)

    def permits_api(self, api: str) -> bool:
        """Return whether changes through an API are let through. Only a strict task states `apis` as a rule."""
        return api in self.apis or not self.strict

    def permits(self, verb: str, resource: str) -> bool:
        """Return whether a Kubernetes API request is sent, and not denied."""
        return KUBERNETES in self.apis and not any(rule.covers(verb, resource) for rule in self.forbid)

    @property
    def api_rule(self) -> str:
        """The sentence that states `apis`."""
        return f"Make changes only through {one_of([_API_NAMES[api] for api in self.apis])}."


def combined(parts: Iterable[Restrictions]) -> Restrictions:
    """Return what any of the parts allows, and what all of them forbid."""
    result, *others = parts
    for other in others:
        apis = tuple(dict.fromkeys((*result.apis, *other.apis)))
        forbid = tuple(rule for rule in result.forbid if rule in other.forbid)
        result = replace(result, apis=apis, forbid=forbid, allow=(*result.allow, *other.allow))
    return result


def describe_restrictions(scripts: Mapping[str, Restrictions], penalty: float) -> str:
    """Return the Markdown paragraph that follows a task, given the restrictions of its shell parts by name.

    `allow` is not stated, because a list of objects would reveal where the fault is.
    """
    rules = {name: " ".join([one.api_rule, *map(str, one.forbid)]) for name, one in scripts.items()}
    sentences: Iterable[str] = dict.fromkeys(rules.values())
    if len(set(rules.values())) > 1:
        sentences = [f"Step `{name}`: {text}" for name, text in rules.items()]
    share = {0: "none", 0.5: "half", 1: "all"}.get(penalty, f"{penalty * 100:g}%")
    return " ".join(
        [
            "**Rules:** Keep to what the task says. Do not lose data, weaken security or break anything that works.",
            *sentences,
            f"Reading is always allowed. Breaking a rule costs {share} of the points.",
            "In graded work, so does a shortcut that your instructor refuses.",
        ]
    )
