"""How a fix changes the learner's objects, whether they and the fix have used a file or a command."""

from typing import NamedTuple

from k8scourse.checking.diagnosis.changes import Change, Target, compare
from k8scourse.checking.diagnosis.symptoms import place_of
from k8scourse.checking.objects import is_default, object_id, stored_objects
from k8scourse.checking.task_session import TaskSession
from k8scourse.kube.machinery.fieldpath import MISSING
from k8scourse.kube.machinery.objects import Object


class ObjectChange(NamedTuple):
    """An object before and after a fix. Either is None if it does not exist."""

    old: Object | None
    new: Object | None
    changes: list[Change]

    @property
    def fields(self) -> set[str]:
        """What the same change has in common in two learners' objects."""
        kind = (self.old or self.new or {})["kind"]
        if self.old is None or self.new is None:
            return {f"{kind} {'is missing' if self.old is None else 'is surplus'}"}
        return set(map(place_of, self.changes))


def changed_objects(wrong: TaskSession, fixed: TaskSession) -> dict[str, ObjectChange]:
    """Return the objects that were written in either session, and differ between them, by ID."""
    written = {object_id(edit.written) for session in (wrong, fixed) for edit in session.edits() if edit.written}
    before, after = stored_objects(wrong.cluster), stored_objects(fixed.cluster)
    objects = {}
    for key in sorted(written):
        old, new = before.get(key), after.get(key)
        changes = _own_changes(wrong, key, old, new) if old and new else []
        if changes or (old is None) != (new is None):
            objects[key] = ObjectChange(old, new, changes)
    return objects


def _own_changes(session: TaskSession, key: str, old: Object, new: Object) -> list[Change]:
    """Leave out a default that only follows another field, as `imagePullPolicy` follows the image's tag."""
    return [
        change
        for change in compare(Target("object", key), old, new)
        if MISSING in (change.old, change.new)
        or not all(is_default(session.cluster, obj, change.path) for obj in (old, new))
    ]
