"""Keeps deleted objects in a picture until the next command, so that one frame shows what has been lost."""

from collections.abc import Mapping
from typing import TYPE_CHECKING, Self

from k8scourse.kube.machinery.objects import Object
from k8scourse.views.live.object_keys import Objects
from k8scourse.views.live.scene import Scene
from k8scourse.views.live.scene_builder import SceneBuilder
from k8scourse.views.live.story import Write, writes_since

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_MAX_DELETIONS = 60
_WRITES_WHILE_TERMINATING = 200
"""How far before an object's last version to look for the beginning of its deletion."""


def uid_of(obj: Object) -> str:
    """Return an object's UID."""
    return obj["metadata"]["uid"]


class DeletionSceneBuilder(SceneBuilder):
    """A scene builder that knows which objects of its earlier scenes have been deleted."""

    _present: Mapping[str, Object] = {}
    _deletions: Mapping[str, Write] = {}
    """The write that began each deletion, by UID, with the latest last."""

    @property
    def _deleted(self) -> list[Object]:
        return [write.old for write in self._deletions.values() if write.old]

    def begin_story(self) -> None:
        super().begin_story()
        self._deletions = {}

    def fork(self) -> Self:
        clone = super().fork()
        clone._deletions = {}
        return clone

    def scene_at(self, cluster: BaseCluster, objects: Objects, time: int) -> Scene:
        present = {uid_of(obj): obj for obj in objects.values()}
        deletions = [(uid, write) for uid, write in self._deletions.items() if uid not in present]
        if missing := {uid: obj for uid, obj in self._present.items() if uid not in present}:
            deletions += _find_deletions(cluster, missing).items()
        self._present = present
        self._deletions = dict(deletions[-_MAX_DELETIONS:])
        return super().scene_at(cluster, objects, time)


def _find_deletions(cluster: BaseCluster, missing: Mapping[str, Object]) -> dict[str, Write]:
    """Look objects up in the history. After Undo, or on a test's new cluster, they are missing but not deleted."""
    last_seen = min(int(obj["metadata"]["resourceVersion"]) for obj in missing.values())
    deletions: dict[str, Write] = {}
    for write in writes_since(cluster, last_seen - _WRITES_WHILE_TERMINATING):
        is_deleting = write.new is None or "deletionTimestamp" in write.new["metadata"]
        if is_deleting and write.old and uid_of(write.old) in missing:
            deletions.setdefault(uid_of(write.old), write)
    return deletions
