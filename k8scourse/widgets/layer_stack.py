"""A live picture of image builds."""

from __future__ import annotations

from k8scourse.kube.machinery.text import pluralize
from k8scourse.views.live.layers import LayerStage
from k8scourse.widgets.live_picture import ChapterPicture


class LayerStack(ChapterPicture):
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

    _stage_type = LayerStage

    def __repr__(self) -> str:
        return f"<LayerStack {pluralize(len(self._scene.levels), 'stage')}>"
