"""The garbage collector deletes objects whose owners no longer exist.

It observes changes synchronously, so an unknown owner does not exist and needs no recheck. Owners of unserved kinds are
the exception: they are rechecked when a CustomResourceDefinition changes.

Source: pkg/controller/garbagecollector/{garbagecollector,graph_builder,operations}.go
"""

from contextlib import suppress
from typing import NamedTuple, Self

from k8scourse.errors import K8sCourseError
from k8scourse.kube.client.component import ComponentContext
from k8scourse.kube.client.informers import Key, Object
from k8scourse.kube.client.resources import MetadataClient, NoKindMatchError, Resource, ResourceMap
from k8scourse.kube.client.workqueue import Controller
from k8scourse.kube.controllers import garbage_graph as graphs
from k8scourse.kube.machinery.reasons import Code, reason_for, subject_of
from k8scourse.kube.machinery.status import ApiError
from k8scourse.simulation.journal import Reason, Subject

_Coordinates = tuple[str, str, str, str, str]
"""An owner's identity: uid, apiVersion, kind, name and namespace (empty if cluster-scoped)."""

# Events have no owners and are too numerous to track.
_IGNORED = frozenset({"Event"})
_DELETE, _ORPHAN = "delete", "orphan"
_MAX_ABSENT_OWNERS = 500
"""The size of the absent-owner cache."""

INVALID_NAMESPACE = "OwnerRefInvalidNamespace"
INVALID_NAMESPACE_TEXT = (
    "ownerRef [{apiVersion}/{kind}, namespace: {namespace}, name: {name}, uid: {uid}] "
    'does not exist in namespace "{namespace}"'
)


class ClusterScopedDependentError(K8sCourseError):
    """A cluster-scoped object references a namespaced owner, which cannot be resolved."""


class Owners(NamedTuple):
    """An object's owner references, classified by the state of each owner."""

    solid: list[Object]
    dangling: list[Object]
    waiting: list[Object]
    """The owner waits until its dependents are deleted (foreground deletion)."""


class GarbageCollector(Controller):
    """Implements background, foreground and orphan cascading deletion."""

    name = "garbage-collector-controller"
    user = "system:serviceaccount:kube-system:generic-garbage-collector"

    def __init__(self, context: ComponentContext) -> None:
        super().__init__(context)
        self._resources = ResourceMap(context.handler, self.user, self.groups)
        self._objects = MetadataClient(context.handler, self.user, self.groups)
        self._graph = graphs.Graph()
        self._absent: dict[_Coordinates, None] = {}
        """Owners that do not exist, the oldest first."""
        self._unknown_kinds: dict[Key, None] = {}
        """Keys of objects whose owner's kind is not served (yet)."""
        self.assumed_owners: frozenset[str] = frozenset()
        """The UIDs of owners that exist although they are not stored, because an export has left them out."""

    def start(self) -> None:
        """Watch everything."""
        self.informers.subscribe("*", self.name, "changed")

    def copy_state(self, source: Self) -> None:
        """Copy the work queue, the graph and the owner caches."""
        super().copy_state(source)
        self._graph = source._graph.fork()
        self._absent = source._absent.copy()
        self.assumed_owners = source.assumed_owners
        self._unknown_kinds = source._unknown_kinds.copy()

    # the graph

    @property
    def graph(self) -> graphs.Graph:
        """The ownership graph. Callers must not modify it."""
        return self._graph

    def changed(self, old: Object | None, new: Object | None) -> None:
        """Update the graph and enqueue objects that may have become garbage."""
        obj = new if new is not None else old
        if obj is None or obj["kind"] in _IGNORED:
            return
        # Track objects by uid, because names can be reused.
        uid = obj["metadata"]["uid"]
        if new is None:
            self._handle_removal(obj)
        else:
            # An object may name an owner that is created after it.
            appeared = self._graph.get(uid) is None
            self._graph.put(new)
            if appeared:
                self._check_dependents(new)
                # A replaced decision may also delete an object whose owners are in order.
                if "is_garbage" in self.engine.decisions:
                    self._enqueue_deletion(new)
            self._references_changed(old, new)
            self._handle_deletion_start(old, new)
        # Now an owner's kind may be served.
        if obj["kind"] == "CustomResourceDefinition" and self._unknown_kinds:
            waiting, self._unknown_kinds = self._unknown_kinds, {}
            for key in waiting:
                self.enqueue(key)

    def _handle_removal(self, obj: Object) -> None:
        uid = obj["metadata"]["uid"]
        self._graph.remove(uid)
        dependents = self._graph.dependents(uid)
        if dependents:
            # Cache the absence to avoid one lookup per dependent.
            self._remember_absence(_coordinates({**obj, **obj["metadata"]}, graphs.namespace_of(obj)))
        for dependent in dependents:
            self._enqueue_deletion(dependent)
        for reference in graphs.owners_of(obj):
            self._graph.unlink(uid, reference["uid"])
            owner = self._graph.get(reference["uid"])
            # The last dependent may have been what the owner was waiting for.
            if owner is not None and graphs.waits_for(owner, graphs.FOREGROUND):
                self._enqueue_deletion(owner)

    def _enqueue_deletion(self, obj: Object) -> None:
        self.enqueue((_DELETE, obj["metadata"]["uid"]))

    def _check_dependents(self, owner: Object) -> None:
        """Validate the references of dependents that were created before *owner*."""
        namespace = graphs.namespace_of(owner)
        for dependent in self._graph.dependents(owner["metadata"]["uid"]):
            reference = _reference_to(dependent, owner)
            # Cross-namespace owner references are invalid.
            foreign = bool(namespace) and namespace != graphs.namespace_of(dependent)
            if foreign:
                self.engine.call_soon(self.name, "report_namespace", dependent["metadata"]["uid"], reference)
            # A reference with the right uid but the wrong name or kind is dangling.
            if foreign or not graphs.same_coordinates(reference, owner):
                self._enqueue_deletion(dependent)

    def _references_changed(self, old: Object | None, new: Object) -> None:
        before = old["metadata"].get("ownerReferences") if old is not None else None
        after = new["metadata"].get("ownerReferences")
        if before is after or before == after:
            return
        uid = new["metadata"]["uid"]
        changes = graphs.reference_changes(old, new)
        # This may unblock an owner's foreground deletion.
        for reference in changes.unblocked:
            owner = self._graph.get(reference["uid"])
            if owner is not None:
                self._enqueue_deletion(owner)
        for reference in changes.removed:
            self._graph.unlink(uid, reference["uid"])
        for reference in changes.added:
            self._graph.link(uid, reference["uid"])
        if any(self._may_be_dangling(new, reference) for reference in changes.added):
            self._enqueue_deletion(new)

    def _may_be_dangling(self, obj: Object, reference: Object) -> bool:
        """Return whether a reference may be dangling, and report cross-namespace owners."""
        owner = self._graph.get(reference["uid"])
        if owner is None:
            return True
        namespace = graphs.namespace_of(owner)
        if namespace and namespace != graphs.namespace_of(obj):
            self.engine.call_soon(self.name, "report_namespace", obj["metadata"]["uid"], reference)
            return True
        return not graphs.same_coordinates(reference, owner)

    def _handle_deletion_start(self, old: Object | None, new: Object) -> None:
        if not graphs.is_being_deleted(new):
            return
        uid = new["metadata"]["uid"]
        # React only when the deletion starts.
        if graphs.waits_for(new, graphs.ORPHAN) and not graphs.waits_for(old, graphs.ORPHAN):
            self.enqueue((_ORPHAN, uid))
        elif graphs.waits_for(new, graphs.FOREGROUND) and not graphs.waits_for(old, graphs.FOREGROUND):
            for dependent in self._graph.dependents(uid):
                # Non-blocking dependents are deleted too.
                self._enqueue_deletion(dependent)
            self._enqueue_deletion(new)

    def report_namespace(self, uid: str, reference: Object) -> None:
        """Record a warning about a cross-namespace owner reference."""
        obj = self._graph.get(uid)
        if obj is not None:
            text = INVALID_NAMESPACE_TEXT.format(**{**reference, "namespace": graphs.namespace_of(obj)})
            self.recorder.event(obj, "Warning", INVALID_NAMESPACE, text)

    # reconciliation

    def subject_for(self, key: Key) -> Subject:
        """Return the object whose UID is in a key."""
        obj = self._graph.get(key[1])
        return super().subject_for(key) if obj is None else subject_of(obj)

    def sync(self, key: Key) -> None:
        """Delete an object whose owners are gone, or orphan the dependents of a deleted owner."""
        obj = self._graph.get(key[1])
        if obj is None:
            return
        try:
            if key[0] == _ORPHAN:
                self._orphan_dependents(obj)
            else:
                self._attempt_to_delete(obj)
        except NoKindMatchError as error:
            self.wait(reason_for(obj, Code.OWNER_KIND_UNKNOWN, error=str(error)))
            # Retry when a CRD changes, because it may add the owner's kind.
            self._unknown_kinds[key] = None
        except ClusterScopedDependentError:
            # The owner's namespace is unknown, so keep the object, as upstream does.
            self.wait(reason_for(obj, Code.OWNER_IS_NAMESPACED))
        except ApiError as error:
            # Already deleted.
            if error.code != 404:
                raise

    def _attempt_to_delete(self, obj: Object) -> None:
        # For a terminating object, only the foregroundDeletion finalizer needs handling.
        if graphs.is_being_deleted(obj):
            if graphs.has_finalizer(obj, graphs.FOREGROUND):
                self._wait_for_dependents(obj)
            return
        decide = self.engine.decisions.get("is_garbage")
        if decide and (is_garbage := decide(obj, self._graph.possible_owners(obj))) is not None:
            if is_garbage:
                self._delete(obj, graphs.policy_of(obj), None)
            return
        if not graphs.owners_of(obj):
            return
        owners = self._classify(obj)
        # One existing owner is enough to keep the object.
        if owners.solid:
            gone = {reference["uid"] for reference in (*owners.dangling, *owners.waiting)}
            if gone:
                # Remove stale references so that they are not checked again.
                with self.because(reason_for(obj, Code.ANOTHER_OWNER_REMAINS)):
                    self._set_owner_references(obj, [ref for ref in graphs.owners_of(obj) if ref["uid"] not in gone])
            return
        dependents = self._graph.dependents(obj["metadata"]["uid"])
        # Propagate foreground deletion to this object's own dependents.
        if owners.waiting and dependents:
            if any(graphs.waits_for(dependent, graphs.FOREGROUND) for dependent in dependents):
                # Break potential cycles, which would deadlock.
                free = [{**ref, "blockOwnerDeletion": False} for ref in graphs.owners_of(obj)]
                obj = self._set_owner_references(obj, free)
            self._delete(obj, "Foreground", _about_owner(obj, Code.OWNER_WAITS, owners.waiting[0]))
        else:
            reason = (
                _about_owner(obj, Code.OWNER_WAITS, owners.waiting[0]) if owners.waiting else self._why_dangling(obj)
            )
            # Its own finalizers may ask for more than background deletion.
            self._delete(obj, graphs.policy_of(obj), reason)

    def _why_dangling(self, obj: Object) -> Reason:
        for reference in graphs.owners_of(obj):
            if (owner := self._graph.get(reference["uid"])) is not None:
                is_in_scope = graphs.namespace_of(owner) in ("", graphs.namespace_of(obj))
                return _about_owner(obj, Code.OWNER_MISMATCH if is_in_scope else Code.OWNER_ELSEWHERE, reference)
        reference = graphs.owners_of(obj)[0]
        # The owner's kind may have been deleted with it.
        with suppress(NoKindMatchError):
            resource = self._resources.find(reference["apiVersion"], reference["kind"])
            place = graphs.namespace_of(obj) if resource.namespaced else ""
            if self.informers.get(resource.group_resource, reference["name"], place) is not None:
                return _about_owner(obj, Code.OWNER_UID_DIFFERS, reference)
        return _about_owner(obj, Code.OWNER_GONE, reference)

    def _delete(self, obj: Object, policy: str, reason: Reason | None) -> None:
        metadata = obj["metadata"]
        resource = self._resources.find(obj["apiVersion"], obj["kind"])
        # A newer version might have gained another owner.
        conditions = {"uid": metadata["uid"], "resourceVersion": metadata["resourceVersion"]}
        with self.because(reason):
            self._objects.delete(
                resource,
                metadata["name"],
                metadata.get("namespace", ""),
                preconditions=conditions,
                propagationPolicy=policy,
            )

    def _patch(self, obj: Object, metadata: Object) -> Object:
        resource = self._resources.find(obj["apiVersion"], obj["kind"])
        body = {"metadata": {"resourceVersion": obj["metadata"]["resourceVersion"], **metadata}}
        return self._objects.patch(resource, obj["metadata"]["name"], body, graphs.namespace_of(obj))

    def _set_owner_references(self, obj: Object, references: list[Object]) -> Object:
        # An empty list would stay in the object; null removes the field.
        return self._patch(obj, {"ownerReferences": references or None})

    def _remove_finalizer(self, obj: Object, finalizer: str) -> None:
        left = [other for other in obj["metadata"].get("finalizers") or () if other != finalizer]
        self._patch(obj, {"finalizers": left or None})

    # owners

    def _classify(self, obj: Object) -> Owners:
        owners = Owners([], [], [])
        for reference in graphs.owners_of(obj):
            if reference["uid"] in self.assumed_owners:
                owners.solid.append(reference)
            elif (owner := self._owner(obj, reference)) is None:
                owners.dangling.append(reference)
            elif graphs.waits_for(owner, graphs.FOREGROUND):
                owners.waiting.append(reference)
            else:
                owners.solid.append(reference)
        return owners

    def _owner(self, obj: Object, reference: Object) -> Object | None:
        """The owner that *reference* names, None if it does not exist (isDangling).

        Raises NoKindMatchError, ClusterScopedDependentError or ApiError if that cannot be found out.
        """
        namespace = graphs.namespace_of(obj)
        known = self._graph.get(reference["uid"])
        # Cluster-scoped owners may own everything, others only what is in their namespace.
        near = known is not None and graphs.namespace_of(known) in ("", namespace)
        if near and known is not None and graphs.same_coordinates(reference, known):
            return known
        # Check the cache for both cluster-scoped and namespaced owners.
        if any(_coordinates(reference, place) in self._absent for place in ("", namespace)):
            return None
        resource = self._resources.find(reference["apiVersion"], reference["kind"])
        if resource.namespaced and not namespace:
            raise ClusterScopedDependentError
        return self._look_up(resource, reference, namespace)

    def _look_up(self, resource: Resource, reference: Object, namespace: str) -> Object | None:
        place = namespace if resource.namespaced else ""
        owner: Object | None = None
        try:
            # The graph is complete, so this only resolves references with a different name or version.
            owner = self._objects.get(resource, reference["name"], place)
        except ApiError as error:
            if error.code != 404:
                raise
        # An object with the same name but a different uid is not the owner.
        if owner is not None and owner["metadata"]["uid"] == reference["uid"]:
            return owner
        self._remember_absence(_coordinates(reference, place))
        return None

    def _remember_absence(self, owner: _Coordinates) -> None:
        self._absent[owner] = None
        if len(self._absent) > _MAX_ABSENT_OWNERS:
            # Evicting an entry costs at most one extra request.
            del self._absent[next(iter(self._absent))]

    # owners that are being deleted

    def _wait_for_dependents(self, obj: Object) -> None:
        """Remove the foreground finalizer once no blocking dependent remains (processDeletingDependentsItem)."""
        uid = obj["metadata"]["uid"]
        blocking = [dependent for dependent in self._graph.dependents(uid) if graphs.blocks(dependent, uid)]
        # Dependents without blockOwnerDeletion are not waited for.
        if not blocking:
            with self.because(reason_for(obj, Code.DEPENDENTS_GONE)):
                self._remove_finalizer(obj, graphs.FOREGROUND)
        else:
            self.wait(reason_for(obj, Code.DEPENDENTS_REMAIN, awaits=map(subject_of, blocking)))
        for dependent in blocking:
            if not graphs.waits_for(dependent, graphs.FOREGROUND):
                self._enqueue_deletion(dependent)

    def _orphan_dependents(self, obj: Object) -> None:
        """Remove the owner reference from all dependents, then the orphan finalizer (attemptToOrphanWorker)."""
        uid = obj["metadata"]["uid"]
        for dependent in self._graph.dependents(uid):
            with self.because(_about_owner(dependent, Code.ORPHANED, _reference_to(dependent, obj))):
                self._set_owner_references(dependent, [ref for ref in graphs.owners_of(dependent) if ref["uid"] != uid])
        # Its resourceVersion may have changed while the references were taken away.
        with self.because(reason_for(obj, Code.DEPENDENTS_ORPHANED)):
            self._remove_finalizer(self._graph.get(uid) or obj, graphs.ORPHAN)


def _about_owner(obj: Object, code: Code, reference: Object) -> Reason:
    return reason_for(obj, code, owner_kind=reference["kind"], owner=reference["name"], uid=reference["uid"])


def _coordinates(reference: Object, namespace: str) -> _Coordinates:
    return reference["uid"], reference["apiVersion"], reference["kind"], reference["name"], namespace


def _reference_to(dependent: Object, owner: Object) -> Object:
    uid = owner["metadata"]["uid"]
    return next(reference for reference in graphs.owners_of(dependent) if reference["uid"] == uid)
