"""Shared informers: an indexed object cache with change handlers.

Storage calls `changed` synchronously for each write, so the cache is never stale, unlike on a real cluster. Handlers
may only update their own caches and enqueue keys. They must not write, so that no component runs during another
component's step.

Source: staging/src/k8s.io/client-go/tools/cache
"""

from collections.abc import Callable, Iterable, Iterator
from typing import Any

from k8scourse.kube.component_helpers.pod_references import claim_names
from k8scourse.kube.machinery.objects import Object, controller_of

Key = tuple[str, str]
"""(namespace, name)"""
Handler = Callable[[Object | None, Object | None], None]
"""Called with (old, new). old is None for a creation, and new is None for a deletion."""

_EMPTY: dict[Key, Object] = {}
# Indexing slows down writes, so only the resources that controllers search for orphans are indexed.
_ADOPTABLE = frozenset({"pods", "replicasets.apps", "controllerrevisions.apps"})
"""Resources whose objects controllers may adopt when they have no controller."""


class Informers:
    """Caches objects by resource, with indexes by namespace, node, claim and controller uid, and of orphans."""

    __slots__ = (
        "_by_claim",
        "_by_controller",
        "_by_namespace",
        "_by_node",
        "_derived",
        "_handlers",
        "_objects",
        "_orphans",
        "_subscriptions",
    )

    def __init__(self) -> None:
        self._objects: dict[str, dict[Key, Object]] = {}
        self._by_namespace: dict[tuple[str, str], dict[Key, Object]] = {}
        """An entry is built when it is first listed, so that a fork need not copy it."""
        self._by_node: dict[str, dict[Key, Object]] = {}
        self._by_claim: dict[Key, dict[Key, None]] = {}
        self._by_controller: dict[tuple[str, str], dict[Key, Object]] = {}
        self._orphans: dict[tuple[str, str], dict[Key, Object]] = {}
        self._subscriptions: dict[str, list[tuple[str, str]]] = {}
        """(component, method) by resource: names, so that a fork can find the methods of its own components."""
        self._handlers: dict[str, list[Handler]] = {}
        self._derived: dict[Callable[..., Any], Any] = {}

    # reading

    def get(self, resource: str, name: str, namespace: str = "") -> Object | None:
        """Return the object, or None. *resource* is a name such as pods or replicasets.apps."""
        # Use a shared empty dict to avoid allocating on this hot path.
        return self._objects.get(resource, _EMPTY).get((namespace, name))

    def list(self, resource: str, namespace: str = "") -> list[Object]:
        """Return the objects in *namespace*, or in all namespaces, in creation order."""
        objects = self._objects.get(resource, _EMPTY)
        if not namespace:
            return list(objects.values())
        indexed = self._by_namespace.get((resource, namespace))
        if indexed is None:
            indexed = {key: obj for key, obj in objects.items() if key[0] == namespace}
            self._by_namespace[resource, namespace] = indexed
        return list(indexed.values())

    def derived[Source, Value](self, build: Callable[[Source], Value], source: Source) -> Value:
        """Return `build(source)`, which is kept until the next write. *source* must always stand for this cluster."""
        if build not in self._derived:
            self._derived[build] = build(source)
        return self._derived[build]

    def has(self, resource: str) -> bool:
        """Return whether any object of *resource* exists."""
        return bool(self._objects.get(resource))

    def pods_on(self, node: str) -> Iterable[Object]:
        """Return the pods whose spec.nodeName is *node*."""
        # Return a copy, here and below, because callers delete pods while iterating.
        return list(self._by_node.get(node, _EMPTY).values())

    def pods_with_claim(self, namespace: str, name: str) -> Iterable[Object]:
        """Return the pods that use the given PersistentVolumeClaim."""
        pods = self._objects.get("pods", _EMPTY)
        return [pods[key] for key in self._by_claim.get((namespace, name), ())]

    def controlled_by(self, resource: str, uid: str) -> list[Object]:
        """Return the objects of *resource* whose controller has this uid."""
        return list(self._by_controller.get((resource, uid), _EMPTY).values())

    def with_controller_uids(self, resource: str) -> Iterator[tuple[Object, str | None]]:
        """Return all objects of *resource* in creation order, each with the uid of its controller, if it has one."""
        uids: dict[Key, str] = {}
        for (indexed, uid), dependents in self._by_controller.items():
            if indexed == resource:
                uids.update(dict.fromkeys(dependents, uid))
        objects = self._objects.get(resource, _EMPTY)
        return zip(objects.values(), map(uids.get, objects), strict=True)

    def orphans(self, resource: str, namespace: str) -> list[Object]:
        """Return the Pods, ReplicaSets, or ControllerRevisions in *namespace* that have no controller."""
        return list(self._orphans.get((resource, namespace), _EMPTY).values())

    # subscribing

    def subscribe(self, resource: str, component: str, method: str) -> None:
        """Call `components[component].method(old, new)` for each change to *resource* (`*` for all resources)."""
        self._subscriptions.setdefault(resource, []).append((component, method))

    def connect(self, components: dict[str, Any]) -> None:
        """Find the subscribed methods in *components*; called once all of them exist, and again after a fork."""
        # Bound once here rather than looked up for each change.
        self._handlers = {
            resource: [getattr(components[component], method) for component, method in subscriptions]
            for resource, subscriptions in self._subscriptions.items()
        }

    def catch_up(self, components: dict[str, Any]) -> None:
        """Connect components that subscribed after `connect`, and replay the existing objects to them."""
        # Replay only to the new handlers.
        before = {resource: len(handlers) for resource, handlers in self._handlers.items()}
        # This is the equivalent of the initial list for an addon that is installed in a running cluster.
        self.connect(components)
        for resource, handlers in self._handlers.items():
            for handler in handlers[before.get(resource, 0) :]:
                for name in self._objects if resource == "*" else (resource,):
                    for obj in self.list(name):
                        handler(None, obj)

    # change notifications

    def changed(self, resource: str, old: Object | None, new: Object | None) -> None:
        """Update the cache and call the handlers. *old* is None for a creation, and *new* is None for a deletion."""
        obj = new if new is not None else old
        if obj is None:
            return
        self._derived.clear()
        metadata = obj["metadata"]
        key = (metadata.get("namespace", ""), metadata["name"])
        objects = self._objects.setdefault(resource, {})
        if new is None:
            objects.pop(key, None)
        else:
            # Updates preserve dict order, so `list` returns objects in creation order.
            objects[key] = new
        # Update the indexes first, because handlers may query them.
        if (indexed := self._by_namespace.get((resource, key[0]))) is not None:
            if new is None:
                indexed.pop(key, None)
            else:
                indexed[key] = new
        if resource == "pods":
            self._index_node(key, old, new)
            if old is None or new is None:
                self._index_claims(key, obj, exists=new is not None)
        if resource in _ADOPTABLE or "ownerReferences" in metadata or (old and "ownerReferences" in old["metadata"]):
            self._index_controller(resource, key, old, new)
        for handler in self._handlers.get(resource, ()):
            handler(old, new)
        for handler in self._handlers.get("*", ()):
            handler(old, new)

    def _index_node(self, key: Key, old: Object | None, new: Object | None) -> None:
        before = old["spec"].get("nodeName") if old else None
        after = new["spec"].get("nodeName") if new else None
        # spec.nodeName is immutable once set, so only deleted pods leave the index.
        if before and before != after:
            self._by_node[before].pop(key, None)
        if after and new is not None:
            self._by_node.setdefault(after, {})[key] = new

    def _index_claims(self, key: Key, pod: Object, *, exists: bool) -> None:
        for name in claim_names(pod):
            users = self._by_claim.setdefault((key[0], name), {})
            if exists:
                users[key] = None
            else:
                users.pop(key, None)

    def _index_controller(self, resource: str, key: Key, old: Object | None, new: Object | None) -> None:
        before = controller_of(old) if old else None
        after = controller_of(new) if new else None
        # Compared by uid: a recreated ReplicaSet of the same name does not inherit the pods of the old one.
        if before and (after is None or before["uid"] != after["uid"]):
            dependents = self._by_controller[(resource, before["uid"])]
            dependents.pop(key, None)
            # Remove empty entries so that deleted owners, such as a CronJob's Jobs, do not accumulate.
            if not dependents:
                del self._by_controller[(resource, before["uid"])]
        if after and new is not None:
            self._by_controller.setdefault((resource, after["uid"]), {})[key] = new
        if resource in _ADOPTABLE:
            # An object that was just released by its controller becomes an orphan in the same step, and may be adopted.
            if new is not None and after is None:
                self._orphans.setdefault((resource, key[0]), {})[key] = new
            elif old is not None and before is None:
                self._orphans[(resource, key[0])].pop(key, None)

    def fork(self) -> Informers:
        """Return an independent copy with the same objects and subscriptions. The caller must then call `connect`."""
        # This is the most expensive part of a fork. Objects are never mutated, so only the dicts are copied.
        clone = Informers()
        clone._objects = {resource: objects.copy() for resource, objects in self._objects.items()}
        clone._by_node = {node: pods.copy() for node, pods in self._by_node.items()}
        clone._by_claim = {claim: pods.copy() for claim, pods in self._by_claim.items()}
        clone._by_controller = {owner: objects.copy() for owner, objects in self._by_controller.items()}
        clone._orphans = {place: objects.copy() for place, objects in self._orphans.items()}
        clone._subscriptions = {resource: listed.copy() for resource, listed in self._subscriptions.items()}
        return clone
