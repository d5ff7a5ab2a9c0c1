"""The public `Cluster` class: the cluster operations, plus the methods that need `analysis` and `views`."""

from __future__ import annotations

from collections import deque
from collections.abc import Callable
from functools import cached_property, partial
from typing import TYPE_CHECKING, Any

from k8scourse.cluster.base import BaseCluster
from k8scourse.cluster.control_plane import DEFAULT_NAMESPACE
from k8scourse.cluster.manifests import Manifest
from k8scourse.cluster.pod_reference import pod_reference
from k8scourse.kube.apiserver.request import SUPERUSER
from k8scourse.simulation.locking import synchronized

if TYPE_CHECKING:
    from k8scourse.analysis.access.permissions import Permission
    from k8scourse.analysis.explain.forbidden import DeniedRequest
    from k8scourse.analysis.explanation import Explanation
    from k8scourse.analysis.policies.connections import ConnectionCheck
    from k8scourse.analysis.status.result import Status
    from k8scourse.analysis.what_if.impact import Impact
    from k8scourse.kube.terminal.workstation import Program
    from k8scourse.views.course_program import TriedChange
    from k8scourse.views.drawing.picture import Picture


@synchronized
class Cluster(BaseCluster):
    """A simulated Kubernetes 1.36 cluster with virtual time.

    The simulation is deterministic: the same seed and the same calls produce identical output. Controllers finish their
    pending work before each method returns; timers fire when time advances, as in `run`. Methods are thread-safe.
    Tools that build on the simulator use `view` and `control`.

    Example:
        >>> cluster = Cluster()
        >>> _ = cluster.kubectl("create deployment web --image=nginx --replicas=2")
        >>> cluster
        <Cluster 2026-01-01T00:00:00Z nodes=3 pods=2 seed=0>
    """

    starting_state: Cluster | None = None
    """In a task, the cluster before the answer, which `expect` compares with. Forks share it, so do not change it."""

    @cached_property
    def tried_changes(self) -> deque[TriedChange]:
        """The result of the last `course what-if` in a shell of this cluster, which a workbench draws."""
        return deque(maxlen=1)

    def _extra_programs(self) -> dict[str, Program]:
        from k8scourse.cluster.power import POWER_OFF, power_off
        from k8scourse.views.course_program import run_course

        programs: dict[str, Program] = {
            POWER_OFF: partial(power_off, self),
            "course": partial(run_course, self, self.tried_changes.append),
        }
        if self.view.consensus is not None:
            from k8scourse.views.consensus.commands import run_program

            name = "raft" if self.view.raft else "etcd"
            programs[name] = partial(run_program, self, name)
        return programs

    def status(self, *, namespace: str | None = None) -> Status:
        """Find out what works, as `course status` does. The cluster does not change.

        Args:
            namespace: A namespace, or None for the whole cluster with its nodes.

        Returns:
            The state of each workload, and each cause of a problem with what it affects. It is true if there is none.

        Example:
            >>> cluster = Cluster()
            >>> _ = cluster.kubectl("create deployment web --image=nginx")
            >>> bool(cluster.status())
            True
        """
        from k8scourse.analysis.status.problems import status

        return status(self.fork(), namespace or "")

    def what_if(self, change: Manifest) -> Impact:
        """Try a change on a fork, and compare it with a fork on which nothing is done. The cluster does not change.

        The change is followed until no Pod has come or gone for ten virtual minutes, and for at most an hour.

        Args:
            change: A script for `shell`, such as "power-off n1 n2" or "kubectl drain n1", which stops at the first
                command that fails. Or a manifest for `apply`: a file path, a YAML or JSON string, or objects.

        Returns:
            The workloads that go down or shrink, and the connections and permissions that close or open. It is true
            only if there are none. Its `stays_up` is a weaker test, which allows fewer Pods.

        Raises:
            OSError: If the manifest's file cannot be read.

        Example:
            >>> cluster = Cluster()
            >>> _ = cluster.kubectl("create deployment web --image=nginx")
            >>> [(harm.workload.name, harm.goes_down) for harm in cluster.what_if("power-off n1 n2").harms]
            [('web', True)]
        """
        import k8scourse.views.impact  # noqa: F401 - registers the HTML renderer
        from k8scourse.analysis.status.comparison import new_problems
        from k8scourse.analysis.what_if.trial import what_if

        return what_if(self, change, new_problems)

    def explain(self, target: Manifest | DeniedRequest, *, namespace: str = DEFAULT_NAMESPACE) -> Explanation:
        """Explain the state of an object, the effect of a manifest, or a Forbidden error.

        Args:
            target: An object such as "pod/web", a manifest to try on a fork, or a kubectl `Output` or `ApiError` that
                reports Forbidden.
            namespace: The namespace of the object.

        Returns:
            The state and what decided it, with source locations. Its `details` method lists every decision.

        Raises:
            ApiError: If the object never existed.

        Example:
            >>> cluster = Cluster()
            >>> _ = cluster.kubectl("run web --image=nginx --port=80 --expose")
            >>> cluster.explain("pod/web").tone
            'good'
        """
        import k8scourse.views.explanation  # noqa: F401 - registers the HTML renderer
        from k8scourse.analysis.explain.dispatch import explain

        return explain(self, target, namespace)

    def can_i(
        self,
        verb: str,
        resource: str,
        *,
        user: str = SUPERUSER,
        groups: tuple[str, ...] | None = None,
        namespace: str | None = DEFAULT_NAMESPACE,
        name: str = "",
    ) -> Permission:
        """Check a permission, as `kubectl auth can-i` does. `k8scourse.views.access` has more queries.

        Args:
            verb: An API verb, such as "get".
            resource: A resource ("pods"), a subresource ("pods/log") or a URL path ("/metrics").
            user: The user who makes the request.
            groups: The groups of that user. By default, they are derived from the user name.
            namespace: A namespace, or None for all namespaces.
            name: The name of a single object.

        Returns:
            A result that is true if the request is allowed. Printing it lists the relevant bindings.

        Example:
            >>> bool(Cluster().can_i("delete", "pods", user="ann"))
            False
        """
        from k8scourse.views.access import can_i

        return can_i(self, verb, resource, user=user, groups=groups, namespace=namespace, name=name)

    def connect(self, from_: str, to: str, port: int, protocol: str = "TCP") -> ConnectionCheck:
        """Check whether NetworkPolicies allow a connection. Use `request` to also check that a server listens.

        Args:
            from_: A Pod ("web-0" or "team/web-0"), one of a workload's Pods ("deployment/web" or
                "deployment/team/web"), a node ("node/n1"), an IP address, or "outside".
            to: The destination, in the same notation or as a Service ("svc/team/web").
            port: The destination port.
            protocol: "TCP", "UDP" or "SCTP".

        Returns:
            A result that is true if the connection is allowed. Printing it lists the deciding rules.

        Raises:
            ApiError: If the source or destination does not exist.

        Example:
            >>> cluster = Cluster()
            >>> _ = cluster.kubectl("run web --image=nginx --port=80 --expose")
            >>> bool(cluster.connect("outside", "web", 80))
            True
        """
        from k8scourse.views.policies import connect

        return connect(self, pod_reference(self.view, from_), pod_reference(self.view, to), port, protocol)

    def replace_decision(self, decision: str, function: Callable[..., Any]) -> None:
        """Let a function make one of the cluster's decisions from now on. Forks use the function too.

        Explanations and pictures still describe the rules of Kubernetes. A wrong function can keep the controllers busy
        forever, so call `limit_steps` too.

        Args:
            decision: The name of a decision in docs/decisions.md, such as "may_run".
            function: Takes and returns the plain values that are described there. It gets copies, and should depend on
                nothing else. If it fails, the call that made the cluster work raises `DecisionError`.

        Raises:
            ValueError: If no such decision can be replaced.

        Example:
            >>> cluster = Cluster(nodes=[{"name": "gpu", "taints": ["gpu:NoSchedule"]}])
            >>> cluster.replace_decision("may_run", lambda tolerations, taints: True)
            >>> _ = cluster.kubectl("run web --image=nginx")
            >>> cluster.get("pod", "web")["spec"]["nodeName"]
            'gpu'
        """
        from k8scourse.decisions.catalog import replace_decision

        replace_decision(self, decision, function)

    def show(self, pod: str = "", *, namespace: str = DEFAULT_NAMESPACE) -> Picture:
        """Draw the nodes with their taints and Pods.

        Args:
            pod: If given, also show why each node accepts or rejects this Pod.
            namespace: The Pod's namespace.

        Returns:
            A figure that displays as HTML in a notebook and as text elsewhere.

        Raises:
            ApiError: If the Pod does not exist.

        Example:
            >>> [node["label"] for node in Cluster().show().data["nodes"]]
            ['n1', 'n2', 'n3']
        """
        from k8scourse.views.live.drawing import cluster_picture

        return cluster_picture(self, f"{namespace}/{pod}" if pod else "")
