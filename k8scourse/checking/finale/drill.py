"""One drill in a fork of the shop: what its customers do, what is measured, and the moments to show."""

from collections.abc import Mapping, Sequence
from math import inf
from typing import Any, NamedTuple
from urllib.parse import urlencode

from k8scourse.api import Cluster
from k8scourse.checking.answer_cluster import Moment, send_order
from k8scourse.checking.pod_time import HOUR_SECONDS, PodMeter, pods_on_nodes
from k8scourse.cluster.config import VisitorsConfig
from k8scourse.cluster.visitors import Visit
from k8scourse.kube.component_helpers.pod_status import is_pod_ready
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.networking.request_trace import RequestTrace
from k8scourse.scenario.failure_reasons import FailureReason
from k8scourse.views.live.scene import Flow
from k8scourse.views.live.shop import NAMESPACE, count_orders

URL = "https://shop.example"
_MAX_STEPS = 20_000


class Limits(NamedTuple):
    """What a goal allows in a drill, in seconds and in Pod hours. Only the sale has limits."""

    mean_wait_at_most: float = inf
    pod_hours_at_most: float = inf


def stated_drill(argument: str | Mapping[str, Any]) -> tuple[str, Limits]:
    """Return the title and the limits in the argument of the expectation `survives`."""
    if isinstance(argument, str):
        return argument, Limits()
    return argument["incident"], Limits(**{name: argument[name] for name in Limits._fields if name in argument})


class Drill(PodMeter):
    """A fork of the deployed shop, which has visitors from now on.

    Attributes:
        problems: Why the shop has not passed.
        reached: What an intruder has gained access to.
    """

    url = URL
    namespace = NAMESPACE

    def __init__(self, shop: Cluster) -> None:
        super().__init__(shop.fork(), self.namespace)
        self.cluster.limit_steps(_MAX_STEPS)
        self.cluster.control.set_visitors(VisitorsConfig(self.url, is_watched=False))
        self.moments: list[Moment] = []
        self.problems: list[FailureReason] = []
        self.reached: list[str] = []
        self.orders = 0
        self.waiting_seconds = 0
        self.lost_pictures = 0

    def show(self, caption: str, keys: Sequence[str] = (), flows: Sequence[Flow] = ()) -> None:
        """Keep the present state for the picture."""
        self.moments.append(Moment(caption, self.cluster.fork(), self.seconds, keys, flows))

    def fail(self, problem: FailureReason, keys: Sequence[str] = ()) -> None:
        """Record a problem, and show it."""
        self.problems.append(problem)
        self.show(str(problem), keys)

    def has_problem(self, *codes: str) -> bool:
        """Return whether one of the problems has one of the given codes."""
        return any(problem.code in codes for problem in self.problems)

    def run(self, seconds: int) -> None:
        """Let time pass. The present Pods and unprinted orders count for all of it, so keep busy steps short."""
        self.waiting_seconds += seconds * self.unprinted_orders
        super().run(seconds)

    def send(self, source: str, method: str, url: str, body: str) -> RequestTrace:
        """Send a request that changes data."""
        trace = self.cluster.request(source, f"{url}#{urlencode({'method': method, 'body': body})}")
        self.cluster.control.deliver(trace)
        return trace

    def place_orders(self, count: int) -> None:
        """Let customers order prints. An order that the shop refuses counts too."""
        for _ in range(count):
            send_order(self.cluster, self.orders)
            self.orders += 1

    def pods(self, app: str = "") -> list[Object]:
        """Return the Pods that occupy a node, of one application or of all."""
        return pods_on_nodes(self.cluster, self.namespace, app)

    def ready_pods(self, app: str) -> list[Object]:
        """Return the ready Pods of an application."""
        return [pod for pod in self.pods(app) if is_pod_ready(pod)]

    def visits(self) -> list[Visit]:
        """Return what the next few visitors get."""
        return self.cluster.view.visits(self.cluster.now)

    @property
    def unprinted_orders(self) -> int:
        """The orders that are waiting, in progress or lost."""
        return max(0, self.orders - count_orders(self.cluster).printed) if self.orders else 0

    @property
    def requests(self) -> tuple[int, int]:
        """The numbers of answered and of failed requests."""
        visitors = self.cluster.view.visitors
        answered = visitors.counts(self.cluster.now)[0] if visitors else 0
        # Visitors count nothing while the shop's host name does not exist.
        return answered, self.seconds * VisitorsConfig.rate - answered

    @property
    def failed_requests(self) -> int:
        """The number of requests that got an error or no response."""
        return self.requests[1]

    @property
    def mean_wait(self) -> int:
        """The average number of seconds from an order to its print."""
        return round(self.waiting_seconds / max(self.orders, 1))

    @property
    def pod_hours(self) -> float:
        """The time for which all Pods together have occupied nodes."""
        return round(self.pod_seconds / HOUR_SECONDS, 1)
