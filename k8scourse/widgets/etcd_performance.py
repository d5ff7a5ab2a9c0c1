"""A widget that estimates etcd performance from disk latency, round-trip time, and member and client counts."""

from typing import Unpack

from k8scourse.api import Cluster
from k8scourse.kube.etcd.performance import PerformanceParameters
from k8scourse.views.consensus.speed import headline, speed
from k8scourse.widgets.arguments import WidgetOptions, checked
from k8scourse.widgets.explorer import Explorer, field, suggestions

DISK_LATENCIES = {
    "0.2": "0.2 ms, NVMe",
    "0.9": "0.9 ms, SSD",
    "4": "4 ms, network disk",
    "12": "12 ms, hard disk",
    "40": "40 ms, overloaded disk",
}
ROUND_TRIP_TIMES = {
    "0.3": "0.3 ms, same data center",
    "1": "1 ms, zones in one region",
    "10": "10 ms, nearby regions",
    "70": "70 ms, across an ocean",
    "150": "150 ms, around the world",
}
MEMBERS = ("1", "2", "3", "4", "5", "7")
CLIENTS = ("1", "10", "100", "1000")


class EtcdPerformance(Explorer):
    """Estimates etcd write throughput and compares it with published benchmarks.

    The trait `value` is the form, as a dictionary with `disk`, `distance`, `members` and `clients`.

    Example:
        >>> EtcdPerformance(Cluster())
        <EtcdPerformance about 620 writes per second, 1.6 ms each: limited by disk and network latency>
    """

    @checked
    def __init__(self, cluster: Cluster, **options: Unpack[WidgetOptions]) -> None:
        """Create the widget.

        Args:
            cluster: The cluster to attach to. It does not affect the estimate.
            **options: `layout`, `tooltip` and `tabbable`, as for any ipywidget.
        """
        super().__init__(cluster, {"disk": "0.9", "distance": "0.3", "members": "3", "clients": "1"}, **options)

    @property
    def _conditions(self) -> PerformanceParameters:
        form = self._form_values
        return PerformanceParameters(
            float(form["disk"]), float(form["distance"]), int(form["members"]), int(form["clients"])
        )

    def __repr__(self) -> str:
        return f"<EtcdPerformance {headline(self._conditions)}>"

    def refresh(self) -> None:
        form = self._form_values
        picture = speed(*self._conditions)
        with self.hold_sync():
            self.title = "etcd performance"
            self.fields = [
                field("disk", "fsync latency", "range", form["disk"], map(list, DISK_LATENCIES.items())),
                field("distance", "Round-trip time", "range", form["distance"], map(list, ROUND_TRIP_TIMES.items())),
                field("members", "Members", "range", form["members"], suggestions(MEMBERS)),
                field("clients", "Clients", "range", form["clients"], suggestions(CLIENTS)),
            ]
            self.summary = f"Estimate: {headline(self._conditions)}."
            self.html = picture.html

    def describe(self) -> str:
        """Return the estimate as plain text."""
        return str(speed(*self._conditions))
