"""Scenes that show how objects refer to each other, and not where Pods run."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from k8scourse.analysis.access.subjects import is_default, subject_of
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.text import pluralize
from k8scourse.views.live.events import enumeration
from k8scourse.views.live.scene import Card, Objects, Scene, Stage, card_of, is_system, key_beside, key_of

_BOOKKEEPING = ("Event", "Lease", "Endpoints")
_BINDINGS = ("RoleBinding", "ClusterRoleBinding")
_ROLES = ("Role", "ClusterRole")
_MAX_RULES = 4


class OwnerStage(Stage):
    """Puts each object to the right of its owner."""

    def needs(self, kind: str) -> bool:
        return kind not in _BOOKKEEPING

    def scene(self, objects: Objects, queues: Mapping[str, float]) -> Scene:
        by_uid = {obj["metadata"]["uid"]: obj for obj in objects.values()}
        cards: dict[str, Card] = {}
        dependents: dict[str, list[str]] = {}
        for obj in sorted(objects.values(), key=key_of):
            metadata = obj["metadata"]
            if not (metadata.get("namespace") and self.needs(obj["kind"]) and _is_from_a_user(obj)):
                continue
            cards[metadata["uid"]] = self._object(obj)
            for reference in metadata.get("ownerReferences") or ():
                uid = reference["uid"]
                dependents.setdefault(uid, []).append(metadata["uid"])
                if uid not in cards:
                    cards[uid] = self._object(by_uid[uid]) if uid in by_uid else _lost_owner(reference, obj)
        for uid, owned in dependents.items():
            cards[uid] = pointing(cards[uid], "owns", [cards[dependent] for dependent in owned])
        return Scene(levels=_by_depth(cards, dependents), hint="Objects and their owners appear here.")

    def _object(self, obj: Object) -> Card:
        finalizers = [f"finalizer {name}" for name in obj["metadata"].get("finalizers") or ()]
        if obj["kind"] == "Pod":
            notes = [pluralize(len(finalizers), "finalizer")] if finalizers else []
            return replace(self._pod(obj), notes=notes, links=())
        replicas = get_path(obj, "spec.replicas")
        return replace(
            card_of(obj, "plain", f"{replicas} desired" if isinstance(replicas, int) else ""), notes=finalizers
        )


def _lost_owner(reference: Object, dependent: Object) -> Card:
    # A new object can have the same name, but it does not inherit the dependents.
    key = key_beside(dependent, reference["kind"], f"{reference['name']} (gone)")
    return Card(key, reference["uid"], reference["kind"], reference["name"], "terminating", "No longer exists")


def _by_depth(cards: Mapping[str, Card], dependents: Mapping[str, list[str]]) -> list[list[Card]]:
    """Arrange the cards depth first, so that the lines of a tree do not cross."""
    owned = {uid for uids in dependents.values() for uid in uids}
    # Objects that own each other have no root, and so start from any of them.
    starts = sorted(cards, key=lambda uid: (uid in owned, uid not in dependents))
    stack = [(uid, 0) for uid in reversed(starts)]
    unplaced = dict(cards)
    levels: dict[int, list[Card]] = {}
    while stack:
        uid, depth = stack.pop()
        if uid in unplaced:
            levels.setdefault(depth, []).append(unplaced.pop(uid))
            stack += [(dependent, depth + 1) for dependent in reversed(dependents.get(uid, []))]
    return list(levels.values())


class RoleStage(Stage):
    """Shows the chain that RBAC follows: from a subject through a binding to the rules of a role."""

    def needs(self, kind: str) -> bool:
        return kind in (*_BINDINGS, *_ROLES, "ServiceAccount")

    def tells_about(self, kind: str, author: str) -> bool:
        return self.needs(kind)

    def scene(self, objects: Objects, queues: Mapping[str, float]) -> Scene:
        own = sorted(filter(_is_from_a_user, objects.values()), key=key_of)
        subjects: dict[str, list[Card]] = {}
        bindings = []
        roles: dict[str, Card] = {}
        for binding in (obj for obj in own if obj["kind"] in _BINDINGS):
            namespace = binding["metadata"].get("namespace", "")
            kind = binding["roleRef"]["kind"]
            role = _role(f"{kind}/{namespace if kind == 'Role' else ''}/{binding['roleRef']['name']}", objects)
            roles[role.key] = role
            scope = f"Applies in {namespace} only" if namespace else "Applies everywhere"
            bindings.append(pointing(card_of(binding, "plain", scope), "grants", [role]))
            for entry in binding.get("subjects") or ():
                subject = subject_of(entry, namespace)
                subjects.setdefault(f"{subject.kind}/{subject.namespace}/{subject.name}", []).append(bindings[-1])
        for obj in own:
            key = key_of(obj)
            if obj["kind"] == "ServiceAccount":
                subjects.setdefault(key, [])
            elif obj["kind"] in _ROLES and key not in roles:
                roles[key] = replace(_role(key, objects), state="pending", status="No binding refers to it")
        who = [pointing(named(key, objects), "is a subject of", cards) for key, cards in subjects.items()]
        hint = "Only the built-in roles and bindings exist. Yours appear here."
        return Scene(levels=[who, bindings, list(roles.values())], hint=hint)


def named(key: str, objects: Objects) -> Card:
    """Return the card for what an object refers to by name. Users and groups are only names, and never objects."""
    kind, _, name = key.split("/", 2)
    if key in objects or kind in ("User", "Group"):
        return Card(key, key, kind, name)
    return Card(key, key, kind, name, "failing", "Does not exist")


def _role(key: str, objects: Objects) -> Card:
    rules = objects.get(key, {}).get("rules") or []
    if len(rules) > _MAX_RULES:
        return replace(named(key, objects), notes=[pluralize(len(rules), "rule")])
    return replace(named(key, objects), notes=list(map(_rule_text, rules)))


def _rule_text(rule: Object) -> str:
    targets = list(rule.get("nonResourceURLs") or ())
    for group in rule.get("apiGroups") or ():
        targets += [f"{resource}.{group}" if group else resource for resource in rule.get("resources") or ()]
    names = f" named {', '.join(rule['resourceNames'])}" if rule.get("resourceNames") else ""
    return f"{', '.join(rule['verbs'])}: {', '.join(targets)}{names}"


def _is_from_a_user(obj: Object) -> bool:
    name = obj["metadata"]["name"]
    is_automatic = name.startswith(("system:", "kubeadm:")) or (obj["kind"], name) == ("ServiceAccount", "default")
    return not (is_automatic or is_system(obj) or is_default(obj))


def pointing(card: Card, verb: str, targets: list[Card]) -> Card:
    """Return the card with a line to each target. *verb* says what the lines mean."""
    if not targets:
        return card
    relation = f"{verb} {enumeration([f'{target.kind} {target.label}' for target in targets])}"
    return replace(card, links=[(target.key, "refers") for target in targets], relation=relation)
