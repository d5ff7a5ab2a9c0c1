"""The objects of a cluster at the moment of each decision, read from the history alone."""

from collections.abc import Iterator
from typing import Any

from k8scourse import Cluster
from k8scourse.simulation.journal import Decision, Occasion, Reason, Subject

Object = dict[str, Any]


def dig(value: Any, path: str, default: Any = None) -> Any:
    """Return the field at a dotted path."""
    for name in path.split("."):
        if not isinstance(value, dict) or name not in value:
            return default
        value = value[name]
    return value


def subject(obj: Object) -> Subject:
    return obj["kind"], obj["metadata"].get("namespace", ""), obj["metadata"]["name"]


class Moment:
    """What a predicate may look at: a reason, and the stored objects. `written` is the result of the reason's write."""

    def __init__(
        self, reason: Reason, objects: dict[Subject, Object], time: int, written: Object | None = None
    ) -> None:
        self.reason = reason
        self.objects = objects
        self.time = time
        self.written = written or {}
        self.obj: Object = objects.get(reason.subject, {})

    def __getitem__(self, fact: str) -> Any:
        return self.reason.facts[fact]

    def field(self, path: str, default: Any = None) -> Any:
        """Return a field of the reason's subject."""
        return dig(self.obj, path, default)

    def get(self, kind: str, name: str) -> Object:
        """Return an object in the subject's namespace or in none, or {}."""
        return self.objects.get((kind, self.reason.subject[1], name)) or self.objects.get((kind, "", name), {})

    def all(self, kind: str) -> list[Object]:
        return [obj for key, obj in self.objects.items() if key[0] == kind]

    def beside(self, kind: str) -> list[Object]:
        return [obj for key, obj in self.objects.items() if key[:2] == (kind, self.reason.subject[1])]

    def owned(self, kind: str, owner: Object | None = None) -> list[Object]:
        uid = (owner or self.obj)["metadata"]["uid"]
        return [
            obj for obj in self.all(kind) if uid in [ref["uid"] for ref in dig(obj, "metadata.ownerReferences", ())]
        ]


def present_objects(cluster: Cluster) -> dict[Subject, Object]:
    values = (record.value for _, record in cluster.view.store.range("/registry/"))
    return {subject(value): value for value in values if _is_object(value)}


def _is_object(value: object) -> bool:
    return isinstance(value, dict) and "kind" in value


def moments(cluster: Cluster, first: int = 0) -> Iterator[tuple[Decision, Moment]]:
    """Yield the journal's entries from number *first* on, newest first, as far as the history goes back."""
    store = cluster.view.store
    objects = present_objects(cluster)
    decisions = [one for one in cluster.view.journal.since(first) if one.occasion is not Occasion.CLOSED]
    oldest = max(store.oldest, min((decision.revision for decision in decisions), default=store.revision))
    changes = list(store.changes(min(oldest, store.revision)))
    undone = None
    revision = store.revision
    for decision in reversed(decisions):
        # Before a restore, the revisions belonged to another history.
        if not oldest <= decision.revision <= revision or decision.reason.code == "etcd_restored":
            return
        revision = decision.revision
        while changes and changes[-1].revision > revision:
            undone = changes.pop()
            if undone.record and _is_object(undone.record.value):
                objects.pop(subject(undone.record.value), None)
            if undone.previous and _is_object(undone.previous.value):
                objects[subject(undone.previous.value)] = undone.previous.value
        record = (undone.record or undone.previous) if undone and decision.occasion is Occasion.WRITE else None
        yield decision, Moment(decision.reason, objects, decision.time, record.value if record else None)
