"""A learner's deployment of a program that they have never seen, as the drills of `shipping.py` observe it."""

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from http import HTTPStatus

from k8scourse.analysis.reasons.links import follow, open_findings
from k8scourse.api import Cluster
from k8scourse.checking.finale.drill import Drill
from k8scourse.kube.component_helpers.pod_status import is_pod_ready
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.kubelet.processes import Processes
from k8scourse.kube.kubelet.runtime import Target
from k8scourse.kube.machinery.duration import SECOND
from k8scourse.kube.machinery.objects import Object, controller_of
from k8scourse.kube.machinery.reasons import subject_of
from k8scourse.kube.networking.request import OUTSIDE
from k8scourse.kube.networking.request_trace import RequestTrace
from k8scourse.scenario.failure_reasons import FailureReason, failure_reason
from k8scourse.shop.packages import Package
from k8scourse.simulation.journal import Reason

NAMESPACE = "default"
WORKLOADS = ("deployments", "statefulsets", "daemonsets")
_SAMPLE = 6
_STEP_SECONDS = 10


class Launch(Drill):
    """A fork of the cluster in which the program is deployed.

    Attributes:
        has_run: Whether the drill took place. It does not if the program is down already.
        has_data: Whether what a visitor stored was still there at the end.
    """

    namespace = NAMESPACE

    def __init__(self, cluster: Cluster) -> None:
        if cluster.view.config.program is None:
            raise ValueError("these incidents need the key `program` in the cluster configuration")
        self.package: Package = cluster.view.config.program
        self.url = f"http://{self.package.host}"
        self.has_run = False
        self.has_data = False
        super().__init__(cluster)

    def fail(self, problem: FailureReason, keys: Sequence[str] = ()) -> None:
        """Record a problem without the program's port, which the learner is to find in its source or its log."""
        super().fail(_without(problem, str(self.package.settings.port)), keys)

    def kubectl(self, command: str) -> bool:
        """Run a command, which may take time, and return whether it has succeeded."""
        start = self.cluster.now
        output = self.cluster.kubectl(command)
        self.seconds += (self.cluster.now - start) // SECOND
        return output.ok

    def wait(self, condition: Callable[[], object], seconds: int) -> bool:
        """Let time pass until a condition holds, and return whether it did so in time."""
        deadline = self.seconds + seconds
        while not condition():
            if self.seconds >= deadline:
                return False
            self.run(_STEP_SECONDS)
        return True

    # Requests

    def get(self, path: str = "/", headers: Mapping[str, str] | None = None) -> list[RequestTrace]:
        """Trace a few requests, so that every replica gets one."""
        url = f"{self.url}{path}"
        return [self.cluster.request(OUTSIDE, url, attempt=attempt, headers=headers) for attempt in range(_SAMPLE)]

    def outage(self) -> FailureReason | None:
        """Return why some visitors do not get the program's front page, if that is so."""
        for trace in self.get():
            if trace.code != HTTPStatus.OK or trace.server is None or trace.response is None:
                return self.cause_of(trace)
            pod, container = trace.server
            if not self.is_program(container) or self.package.shape.app.title not in _page(trace):
                return failure_reason("other_page", container=container["name"])
            if (namespace := pod["metadata"]["namespace"]) != NAMESPACE:
                return failure_reason("other_namespace", namespace=namespace, expected=NAMESPACE)
        return None

    def shows(self, text: str) -> bool:
        """Return whether every visitor finds a text on the front page."""
        return all(text in _page(trace) for trace in self.get())

    def cause_of(self, trace: RequestTrace) -> FailureReason:
        """Return the result of a request, with the recorded reasons for it."""
        if trace.server and trace.response is None and trace.reached:
            return self._other_program(*trace.server)
        reasons = follow(self.cluster, trace.why).chain if trace.why else ()
        # If the program's own request has failed, only its log has the address that it used.
        lines = [effect.text.strip() for effect in trace.response.effects] if reasons and trace.response else []
        is_known = not lines or any(lines[0] in str(fact) for reason in reasons for fact in reason.facts.values())
        return failure_reason(
            "request_fails",
            *reasons,
            status=trace.code or None,
            is_unreachable=not trace.code,
            url="" if reasons else trace.url.partition("#")[0],
            line="" if is_known else lines[0],
        )

    def _other_program(self, pod: Object, container: Object) -> FailureReason:
        target = self.processes.running(pod, container)
        if target is not None and target[3].changed_source:
            return failure_reason("source_differs", path=target[3].changed_source)
        command = (" ".join(self.processes.argv(*target)) if target else "") or container["image"]
        return failure_reason("other_program", container=container["name"], command=command, module=self.package.name)

    # Pods

    @property
    def processes(self) -> Processes:
        return self.cluster.view.component(Kubelet).tools.processes

    def servers(self) -> list[Target]:
        """Return the running containers of the program."""
        targets = []
        for pod in self.pods():
            for container in pod["spec"]["containers"]:
                if self.is_program(container) and (target := self.processes.running(pod, container)):
                    targets.append(target)
        return targets

    def is_program(self, container: Object) -> bool:
        """Return whether a container's image has the program."""
        return self.processes.image(container).application is self.package.application

    def workloads(self, *resources: str) -> Iterator[Object]:
        """Yield the objects whose Pods have the program's image."""
        for resource in resources:
            for workload in self.cluster.list(resource, namespace=NAMESPACE):
                spec = workload["spec"].get("jobTemplate", workload)["spec"]
                if any(map(self.is_program, spec["template"]["spec"]["containers"])):
                    yield workload

    def is_settled(self) -> bool:
        """Return whether all servers are ready, and the visitors get the page."""
        pods = [pod for pod in self.pods() if (controller_of(pod) or {}).get("kind") != "Job"]
        is_steady = all(is_pod_ready(pod) and "deletionTimestamp" not in pod["metadata"] for pod in pods)
        return is_steady and not self.outage()

    def obstacle(self, *objects: Object) -> tuple[Reason, ...]:
        """Return the reasons for which the first of some objects is not as it should be."""
        for obj in objects:
            if findings := open_findings(self.cluster, subject_of(obj)):
                return findings[0].chain
        return ()


def _page(trace: RequestTrace) -> str:
    return trace.response.body if trace.response else ""


def _without[AnyReason: Reason](reason: AnyReason, value: str) -> AnyReason:
    """Remove the facts that contain a value, and with them the sentences that need those facts."""
    facts = {name: None if re.search(rf"\b{value}\b", str(fact)) else fact for name, fact in reason.facts.items()}
    return reason._replace(facts=facts, causes=tuple(_without(cause, value) for cause in reason.causes))
