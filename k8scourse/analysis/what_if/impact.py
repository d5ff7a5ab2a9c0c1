"""What a change would do, as data."""

from dataclasses import dataclass
from typing import Literal, NamedTuple

from k8scourse.analysis.display import Displayable
from k8scourse.analysis.what_if.timeline import Span
from k8scourse.analysis.workloads import Workload
from k8scourse.kube.machinery.unknown import Unknown, require_known
from k8scourse.simulation.journal import Subject

INTERNET: Subject = ("", "", "Internet")
CLIENTS: Subject = ("", "", "clients")
"""Whoever uses a Service, an Ingress or a route."""
OTHERS: Subject = ("", "", "other clients")
"""Whoever no selector matches, such as a Pod that does not run now or that an export lacks."""
DNS: Subject = ("", "", "DNS")
API_SERVER: Subject = ("Service", "default", "kubernetes")


RiskKind = Literal["", "preemption", "room", "probe", "quorum", "requests", "later"]


class Risk(NamedTuple):
    """Harm that the trial does not show, but that a real cluster may. `Harm.risk` explains the kinds."""

    subject: Subject
    kind: RiskKind
    cause: str


class DataLoss(NamedTuple):
    """Data that a change erases.

    Attributes:
        owner: The kind, namespace and name of a workload or a claim.
        place: Where the data is, in words.
        is_state: Whether it evidently matters: a volume, files that the simulator had, or a database's last copy.
    """

    owner: Subject
    place: str
    is_state: bool


class Harm(NamedTuple):
    """What a change does to one workload.

    Attributes:
        workload: Its state at the end.
        needed: The number of Pods that it should have.
        spans: When it has fewer Pods than without the change. If there are none, it is only at risk.
        is_lasting: Whether it has not recovered at the end.
        cause: Why, in words.
        is_new: Whether the change has created or started it, so that it had no Pods to lose.
        risk: What else may happen: "preemption", "room" (its new Pods may stay Pending), "probe" (a new one may
            fail), "quorum" (too few Pods remain to vote), "requests" (its own may fail), "later" (its next
            Pod, run, rollout or eviction has a problem), or "".
        had: The number of Pods that served before the change, if there are spans.
    """

    workload: Workload
    needed: int
    spans: tuple[Span, ...]
    is_lasting: bool
    cause: str
    is_new: bool
    risk: RiskKind = ""
    had: int = 0

    @property
    def may_go_down(self) -> bool:
        """Whether it goes down, or could on a real cluster as a direct result of the change."""
        return self.goes_down or self.risk in ("preemption", "probe", "quorum", "requests")

    @property
    def goes_down(self) -> bool:
        """Whether there is a moment at which none of its Pods can serve."""
        return any(span.serving == 0 for span in self.spans)

    @property
    def downtime(self) -> int:
        """The seconds in which none of its Pods can serve. Real containers usually take longer to start."""
        return sum(span.end - span.start for span in self.spans if span.serving == 0)


class Recovery(NamedTuple):
    """A workload that had a problem, and that is better off with the change than without it.

    Attributes:
        workload: Its state at the end.
        had: The number of Pods that served before the change.
        seconds: The time from the beginning of the change until the last of its new Pods is ready.
        is_complete: Whether it has all its Pods and no problem at the end. Otherwise it only improves.
    """

    workload: Workload
    had: int
    seconds: int
    is_complete: bool


class ConnectionChange(NamedTuple):
    """A connection that closes or opens.

    Attributes:
        client: The kind, namespace and name of a workload. The internet and unnamed clients have only a name.
        server: The same for a workload, a Service, an Ingress, a route, the internet or DNS.
        port: The port, or None for a workload of which no port is known.
        is_open: Whether it is open after the change.
        setting: Where the client has the server's address, or "".
        cause: Why the client no longer reaches that address, in words.
    """

    client: Subject
    server: Subject
    port: int | None
    is_open: bool
    setting: str = ""
    cause: str = ""

    @property
    def is_needed(self) -> bool:
        """Whether the client's settings name the server, or the server is DNS or stops answering at all."""
        return bool(self.setting) or self.server == DNS or self.client == CLIENTS


class PermissionChange(NamedTuple):
    """Verbs on a resource that a user, a group or a service account loses or gains.

    Attributes:
        subject: Who it is, such as "service account shop/api".
        verbs: The verbs.
        resource: The resource with its API group, and after a slash the name of a single object.
        namespace: Where it applies, or "" for the whole cluster.
        is_granted: Whether it is allowed after the change.
        workloads: The kind, namespace and name of each workload that runs as the subject.
    """

    subject: str
    verbs: tuple[str, ...]
    resource: str
    namespace: str
    is_granted: bool
    workloads: tuple[Subject, ...]


@dataclass(frozen=True, repr=False)
class Impact(Displayable):
    """What a change would break or repair, when, and why. `str()` gives the report, and a notebook draws it.

    It is true only if the change succeeds, no workload is harmed or at risk, no state is lost, no connection or
    permission closes or opens, and no other problem arises. If it is `unknown`, using it as a truth value or reading
    `stays_up` raises UnknownResultError.

    Attributes:
        change: The command, or the name of the manifest.
        seconds: The virtual time for which the change was followed.
        is_at_rest: Whether nothing was happening any more by then.
        failure: What the command printed last if it failed, and why. The rest shows what it had done until then.
        harms: The workloads that go down, shrink or are at risk, the worst first.
        connections: The connections that close or open, the needed ones first.
        permissions: The permissions that close or open, those of workloads first.
        lost_data: The data that is erased, including that of scratch directories.
        stops_control_plane: Whether the control plane stops, after which nothing recovers.
        shared_failures: What all workloads lose with DNS, ingress-nginx, the network plugin or kube-proxy, in words.
        doubts: Why a policy may cut a connection that is needed although no setting shows it, in words.
        recoveries: The workloads that had a problem, and recover or improve. There are none if the result is unknown.
        broken_before: The other workloads that had a problem already, and do not get worse.
        unharmed: All other workloads, or none if there are shared failures.
        notes: The assumptions that the change has met.
        problems: What the control plane loses, and the new problems that only `Cluster.status` shows, in words.
        gaps: On the copy of a real cluster, everything that a part of the report depends on and the export lacks.
        unknown: The first of the gaps, or None if there is none or if a certain harm already decides the result.

    Example:
        >>> cluster = Cluster()
        >>> _ = cluster.kubectl("create deployment web --image=nginx --replicas=3")
        >>> impact = cluster.what_if("power-off n1")
        >>> bool(impact), impact.stays_up
        (False, True)
    """

    change: str
    seconds: int = 0
    is_at_rest: bool = True
    failure: str = ""
    harms: tuple[Harm, ...] = ()
    connections: tuple[ConnectionChange, ...] = ()
    permissions: tuple[PermissionChange, ...] = ()
    broken_before: tuple[Workload, ...] = ()
    unharmed: tuple[Workload, ...] = ()
    notes: tuple[str, ...] = ()
    unknown: Unknown | None = None
    lost_data: tuple[DataLoss, ...] = ()
    stops_control_plane: bool = False
    shared_failures: tuple[str, ...] = ()
    doubts: tuple[str, ...] = ()
    recoveries: tuple[Recovery, ...] = ()
    problems: tuple[str, ...] = ()
    gaps: tuple[Unknown, ...] = ()

    @property
    def lost_state(self) -> tuple[DataLoss, ...]:
        """The lost data that evidently matters."""
        return tuple(loss for loss in self.lost_data if loss.is_state)

    @property
    def cut_off(self) -> tuple[ConnectionChange, ...]:
        """The needed connections that close."""
        return tuple(change for change in self.connections if change.is_needed and not change.is_open)

    @property
    def restricted(self) -> tuple[Subject, ...]:
        """The workloads that lose a permission, and may need it."""
        losses = [change for change in self.permissions if not change.is_granted]
        return tuple(dict.fromkeys(workload for change in losses for workload in change.workloads))

    @property
    def stays_up(self) -> bool:
        """Whether the change succeeds, and each workload keeps a Pod, its state, needed connections and permissions."""
        require_known(self.unknown)
        has_outage = self.stops_control_plane or self.shared_failures or any(harm.may_go_down for harm in self.harms)
        return not (self.failure or self.cut_off or self.lost_state or has_outage or self.doubts or self.restricted)

    def __bool__(self) -> bool:
        return self.stays_up and not (self.harms or self.connections or self.permissions or self.problems)

    def __str__(self) -> str:
        from k8scourse.analysis.what_if.report import report_text  # It words this class.

        return report_text(self)

    __repr__ = __str__
