"""A live picture of image builds."""

from k8scourse.analysis.system_objects import is_system
from k8scourse.kube.machinery.text import pluralize
from k8scourse.messages.picture import Traffic
from k8scourse.views.live.layers import LayerSceneBuilder
from k8scourse.views.live.object_keys import Objects
from k8scourse.widgets.live_picture import LivePicture


class LayerStack(LivePicture):
    """Plays the latest build, with its stages, cache hits and layer sizes. It takes the arguments of `LivePicture`.

    Example:
        >>> cluster = Cluster()
        >>> _ = cluster.build('''FROM alpine:3.22 AS build
        ... COPY hello.txt /src/
        ... FROM gcr.io/distroless/static-debian13
        ... COPY --from=build /src/hello.txt /''', {"hello.txt": "Hello"}, tag="hello:1")
        >>> LayerStack(cluster)
        <LayerStack 2 stages>
    """

    _builder_type = LayerSceneBuilder

    def __repr__(self) -> str:
        return f"<LayerStack {pluralize(len(self._scene.levels), 'stage')}>"

    def _traffic(self, objects: Objects, time: int, *, is_result: bool) -> Traffic | None:
        # Where an image is only built, the visitors say nothing about it.
        is_deployed = not all(map(is_system, self.cluster.view.informers.list("deployments.apps")))
        return super()._traffic(objects, time, is_result=is_result) if is_deployed else None
