"""The members of etcd, or of a Raft group, with the messages that they exchange."""

from collections.abc import Iterator, Mapping
from functools import partial
from typing import TYPE_CHECKING

from k8scourse.views.consensus import drawing
from k8scourse.views.consensus.narration import Recorder, narrate
from k8scourse.views.consensus.ring import ETCD, PLAIN, RAFT, Data
from k8scourse.views.live.object_keys import Objects
from k8scourse.views.live.scene import Caption, Figure, Scene
from k8scourse.views.live.scene_builder import SceneBuilder
from k8scourse.views.live.story import MAX_STEPS

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster


class RaftSceneBuilder(SceneBuilder):
    """Plays each round of messages. Raft keeps no history of them, so they are recorded from the first look onward."""

    kinds = ()
    has_preview = False
    invitation = "Select a circle to stop that server, or a line to cut that link."
    _data: Data | None = None
    _recorder: Recorder | None = None
    _seen = 0
    _terms = RAFT

    def tells_about(self, kind: str, author: str) -> bool:
        return False

    def observe(self, cluster: BaseCluster) -> Iterator[Caption]:
        group = cluster.view.consensus
        if group is None:
            self._data = None
            return
        self._terms = ETCD if cluster.view.raft is None else PLAIN if "plain" in self.fields else RAFT
        recorder = group.observer if isinstance(group.observer, Recorder) else Recorder(group)
        present = drawing.as_data(group)
        if recorder is self._recorder and self._data is not None and group.revision != self._seen:
            moments = [*recorder.since(self._seen), {**present, "messages": []}]
            for number, (caption, data) in enumerate(narrate(self._data, moments, self._terms, MAX_STEPS)):
                self._data = present if data is moments[-1] else data  # It also has the messages that wait.
                yield Caption(caption, is_command=number == 0)
        self._recorder = recorder
        self._seen = group.revision
        self._data = present

    def scene(self, objects: Objects, queues: Mapping[str, float]) -> Scene:
        if self._data is None:
            return Scene(hint="etcd has one member, so nothing is replicated.")
        figure = Figure(partial(drawing.figure, self._data, self._terms), drawing.to_text(self._data))
        return Scene(figure=figure, style="raft")
