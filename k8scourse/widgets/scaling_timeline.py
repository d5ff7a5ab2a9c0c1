"""The scaling timeline widget."""

from contextlib import suppress
from functools import partial
from typing import Unpack

from k8scourse.api import Cluster
from k8scourse.kube.machinery.status import ApiError
from k8scourse.views.autoscaling.decision_timeline import scaling_timeline
from k8scourse.widgets.arguments import WidgetOptions, checked
from k8scourse.widgets.base import Synced, ViewWidget


class ScalingTimeline(ViewWidget):
    """Plots the metrics and the decisions of KEDA and the HPA. Selecting a step shows its calculation.

    Example:
        >>> cluster = Cluster(addons=["keda"])
        >>> _ = cluster.kubectl("create deployment shop --image=nginx")
        >>> cluster.workspace.write_text("scaler.yaml", '''apiVersion: keda.sh/v1alpha1
        ... kind: ScaledObject
        ... metadata:
        ...   name: shop
        ... spec:
        ...   scaleTargetRef:
        ...     name: shop
        ...   triggers:
        ...     - type: rabbitmq
        ...       metadata:
        ...         host: amqp://rabbitmq
        ...         queueName: orders
        ...         mode: QueueLength
        ...         value: "10"
        ...   maxReplicaCount: 60
        ... ''')
        >>> cluster.set_metric(kind="ScaledObject", name="shop", value=0)
        >>> _ = cluster.kubectl("apply -f scaler.yaml")
        >>> for messages in (120, 30, 0):
        ...     cluster.set_metric(kind="ScaledObject", name="shop", value=messages)
        ...     cluster.run("7m")
        >>> ScalingTimeline(cluster, "shop")
        <ScalingTimeline shop>
    """

    title = Synced("Scaling timeline")

    @checked
    def __init__(
        self,
        cluster: Cluster,
        name: str,
        *,
        namespace: str = "default",
        last: str = "",
        **options: Unpack[WidgetOptions],
    ) -> None:
        """Create the widget.

        Args:
            cluster: The cluster to show.
            name: The name of a ScaledObject or else of an HPA, or kind/name such as "hpa/web".
            namespace: The object's namespace.
            last: A duration such as "10m". Older decisions are omitted.
            **options: `layout`, `tooltip` and `tabbable`, as for any ipywidget.

        Raises:
            ApiError: If the object does not exist.
        """
        self._query = partial(scaling_timeline, cluster, name, namespace=namespace, last=last)
        self._result = self._query()
        super().__init__(cluster, **options)

    def __repr__(self) -> str:
        return f"<ScalingTimeline {self._result.name}>"

    def refresh(self) -> None:
        with suppress(ApiError):  # Keep the chart after the object is deleted.
            self._result = self._query()
        self.html = self._result._repr_html_()

    def describe(self) -> str:
        """Return the content as plain text."""
        return str(self._result)
