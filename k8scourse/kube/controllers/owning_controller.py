"""The base class for controllers that own other objects, such as ReplicaSets, pods or revisions.

Subclasses call `enqueue_owners` from the informer handlers for owned objects, and `claim` from `sync`. The rules for
adopting and releasing objects are in `ownership`.

Source: addPod, updatePod, deletePod, resolveControllerRef and getPodsFor... of each pkg/controller/*_controller.go,
which say the same.
"""

from collections.abc import Callable, Sequence

from k8scourse.kube.client.informers import Object
from k8scourse.kube.client.workqueue import Controller
from k8scourse.kube.component_helpers.verdicts import select
from k8scourse.kube.controllers.ownership import claim_objects
from k8scourse.kube.machinery.labels import Selector, selector_from
from k8scourse.kube.machinery.objects import controller_of


class OwningController(Controller):
    """A controller whose objects own dependents selected by labels."""

    def selector_of(self, owner: Object) -> Selector:
        """Return the label selector of *owner*."""
        return selector_from(owner["spec"].get("selector"))

    # Ownership

    def owner_of(self, obj: Object) -> Object | None:
        """Return the controlling owner of *obj*, or None if it is of another kind or no longer exists."""
        reference = controller_of(obj)
        if reference is None or reference["kind"] != self.kind:
            return None
        owner = self.informers.get(self.resource, reference["name"], obj["metadata"]["namespace"])
        # Compare UIDs so that a recreated owner does not inherit the dependents.
        return owner if owner is not None and owner["metadata"]["uid"] == reference["uid"] else None

    def claim(
        self,
        resource: str,
        owner: Object,
        predicate: Callable[[Object, str], bool] | None = None,
        finalizers: Sequence[str] = (),
    ) -> list[Object]:
        """Adopt and release objects of *resource*, and return those that *owner* controls. Raises ApiError.

        Only objects that satisfy *predicate*, a module's function that also gets the owner's name, are considered.
        Adopted objects receive the *finalizers*.
        """
        candidates = self.informers.controlled_by(resource, owner["metadata"]["uid"])
        # Only orphans can be adopted.
        candidates += self.informers.orphans(resource, owner["metadata"]["namespace"])
        name = owner["metadata"]["name"]
        considered = select(predicate, candidates, name, owner=owner["metadata"]["uid"]) if predicate else candidates
        return claim_objects(self, resource, owner, self.selector_of(owner), considered, finalizers)

    # Queueing

    def enqueue_owners(self, old: Object | None, new: Object | None) -> Object | None:
        """Enqueue the owners and potential adopters of a changed object, and return its current owner."""
        # Fast path: this runs for every pod change, and most clusters use few workload kinds.
        if not self.informers.has(self.resource):
            return None
        owner = self.enqueue_controllers(old, new)
        self.enqueue_adopters(old, new)
        return owner

    def enqueue_controllers(self, old: Object | None, new: Object | None) -> Object | None:
        """Enqueue an object's previous and current owners, and return the current one."""
        if old is not None and (new is None or controller_of(old) != controller_of(new)):
            self._enqueue_owner(self.owner_of(old))
        owner = None if new is None else self.owner_of(new)
        self._enqueue_owner(owner)
        return owner

    def enqueue_adopters(self, old: Object | None, new: Object | None) -> None:
        """Enqueue the owners that select a new or relabeled orphan, unless it is being deleted."""
        if new is None or controller_of(new) is not None or "deletionTimestamp" in new["metadata"]:
            return
        labels = new["metadata"].get("labels")
        # Potential adopters have already seen this orphan with these labels.
        if old is not None and controller_of(old) is None and old["metadata"].get("labels") == labels:
            return
        for owner in self.informers.list(self.resource, new["metadata"]["namespace"]):
            selector = self.selector_of(owner)
            # An empty selector would adopt everything in the namespace.
            if not selector.empty() and selector.matches(labels):
                self._enqueue_owner(owner)

    def _enqueue_owner(self, owner: Object | None) -> None:
        if owner is not None:
            self.enqueue_late((owner["metadata"]["namespace"], owner["metadata"]["name"]))
