"""The sandboxed scenario backend in which learners' answers run."""

from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import partial
from http import HTTPStatus
from typing import TYPE_CHECKING, Any, NamedTuple, Self

from k8scourse.analysis.explain.checks import CHECKED_RESOURCES
from k8scourse.analysis.explain.health import describe_object, describe_pod
from k8scourse.api import Cluster
from k8scourse.checking.last_requests import failure_since, last_requests
from k8scourse.checking.objects import as_manifest
from k8scourse.checking.phases import PollingPhase, apply_phase
from k8scourse.cluster.visitors import Visit
from k8scourse.kube.apiserver.request import SUPERUSER, Request, Response
from k8scourse.kube.apiserver.storage import object_key
from k8scourse.kube.images.builder.run_step import OPAQUE
from k8scourse.kube.machinery.fieldpath import get_path, remove_path, set_path
from k8scourse.kube.machinery.objects import Object, key_of
from k8scourse.kube.machinery.reasons import subject_of
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.networking.request_trace import RequestTrace
from k8scourse.scenario.cluster_backend import ClusterBackend
from k8scourse.scenario.keywords import NotSimulatedError, UndefinedNameError
from k8scourse.scenario.response import ActionResponse
from k8scourse.simulation.journal import Subject
from k8scourse.views.live.damage import ORDER_REQUEST
from k8scourse.views.live.scene import Flow

if TYPE_CHECKING:
    from k8scourse.kube.kubectl import Output
    from k8scourse.kube.terminal.guard import EtcdCommand, Guard
    from k8scourse.scenario.context import ScenarioContext

UNKNOWN_RESPONSE = "the response of a server whose program or configuration the simulator does not know"


class Moment(NamedTuple):
    """A state in a goal's test or in a drill, with a caption in Markdown."""

    caption: str
    cluster: Cluster
    seconds: int = 0
    """The time since a drill began."""
    keys: Sequence[str] = ()
    """The objects to highlight."""
    flows: Sequence[Flow] = ()
    """The requests to draw besides those of the visitors."""


def send_order(cluster: Cluster, attempt: int) -> RequestTrace:
    """Let a visitor order a print. Raises UndefinedNameError if the cluster has no visitors."""
    trace = cluster.view.trace_visit(ORDER_REQUEST, attempt)
    if trace is None:
        raise UndefinedNameError("order_prints needs visitors, such as those of a stage")
    cluster.control.deliver(trace)
    return trace


class AnswerBackend(ClusterBackend):
    """A cluster backend without host access, because an untrusted answer may name any file on the grading machine."""

    def __init__(self, cluster: Cluster) -> None:
        super().__init__(cluster)
        self.start = cluster
        """The cluster before the answer. It is shared, so do not change it."""
        self.deployed: Cluster | None = None
        """In a milestone, the shared cluster on which the learner's files have just been deployed."""
        self.learners_keys: frozenset[str] = frozenset()
        """The storage keys of the objects that the learner has created."""
        self.pending_phase: PollingPhase | None = None
        """The polling phase to apply when load first arrives. None once applied, or if not needed."""
        self.moments: list[Moment] | None = None
        """What the action `show` has kept, or None unless a test is being recorded."""
        self.counts_visitors = True
        """Whether the action `start_visitors` counts requests. A fork does not inherit this."""
        self.asked_for: list[Subject] = []
        """The objects that the latest command has read by name."""

    @classmethod
    def with_max_steps(cls, config: Mapping[str, Any], max_steps: int) -> Self:
        """Create a backend from a cluster configuration, with the same limit on steps and on writes."""
        backend = cls(Cluster.from_config(config, max_steps=max_steps))
        backend.cluster.limit_steps(max_steps)
        return backend

    def build(self, dockerfile: str) -> ActionResponse:
        """Build the image of an answer; pods can use it as `answer:1`. The warnings are its unsimulated steps."""
        build = self.image_builder.build(dockerfile, target="", arguments={}, tag="answer:1")
        error = build.error
        assumed: list[str] = []
        for step in build.steps:
            if step.layer.outcome.kind == OPAQUE:
                assumed += step.layer.outcome.notes
        line = error.line if error else None
        return ActionResponse(ok=error is None, code=line, stderr=str(error or ""), exit_code=0, warnings=assumed)

    def fork(self, phase: PollingPhase | None = None) -> Self:
        """Return an independent fork with the same limits, which applies any *phase* when load first arrives."""
        clone = super().fork()
        clone.start = clone.cluster.starting_state = self.start
        clone.deployed = self.deployed
        clone.pending_phase = phase or self.pending_phase
        clone.learners_keys = self.learners_keys
        return clone

    def stop_counting_visitors(self) -> None:
        """Trace no requests while time passes. What the next visitors get can still be looked at."""
        self.counts_visitors = False
        if visitors := self.cluster.view.visitors:
            self.cluster.control.set_visitors(replace(visitors.config, is_counted=False))

    def measure(self, entry: Mapping[str, Any]) -> None:
        """Apply the pending phase and set a metric."""
        self.apply_pending_phase()
        super().measure(entry)

    def apply_pending_phase(self) -> None:
        """Apply the pending polling phase, if any. Called when load arrives."""
        if self.pending_phase is not None:
            apply_phase(self.cluster, self.pending_phase)
            self.pending_phase = None

    def why(self, kind: str, namespace: str, name: str) -> str:
        """Describe an object's problems, or its journal decisions if its kind has no health check."""
        if kind == "Pod":
            return describe_pod(self.cluster, namespace, name)
        resource = self._resource(kind, None)
        if resource.group_resource in CHECKED_RESOURCES:
            return describe_object(self.cluster, resource, namespace if resource.namespaced else "", name)
        return super().why(kind, namespace, name)

    def shell(self, script: str) -> ActionResponse:
        """Run a goal's script in a new shell, which has none of the learner's aliases, functions and variables."""
        return self._witnessed(script, partial(self._run_script, script))

    def _run_script(self, script: str) -> ActionResponse:
        output = self.cluster.terminal(guard=_HelperGuard(self), separate=True).run(script)
        if output.missing:
            raise NotSimulatedError(output.missing)
        if output.unknown is not None:
            raise NotSimulatedError(f"the result is unknown. {output.unknown}")
        return ActionResponse.from_command(output)

    @property
    def guard(self) -> Guard:
        """Lets a goal's commands create an object whose name the learner has used."""
        return _HelperGuard(self)

    def kubectl(
        self, command: str, *, stdin: str | None = None, user: str | None = None, groups: Sequence[str] = ()
    ) -> ActionResponse:
        run = partial(super().kubectl, command, stdin=stdin, user=user, groups=groups)
        return self._witnessed(f"kubectl {command}", run)

    def _witnessed(self, command: str, run: Callable[[], ActionResponse]) -> ActionResponse:
        """Run a command, and note the objects that it asks for, and why its last request fails if it does."""
        earlier = last_requests(self.cluster)
        self.asked_for = []
        response = run()
        reason = failure_since(self.cluster, earlier)
        return replace(response, command=command, behind=tuple(self.asked_for), reason=reason)

    def delete_now(self, obj: Object) -> None:
        """Delete an object without a grace period, if it exists."""
        metadata = obj["metadata"]
        with suppress(ApiError, LookupError):
            resource = self.cluster.view.registry.kind(obj["apiVersion"], obj["kind"]).group_resource
            self.cluster.delete(
                resource, metadata["name"], namespace=metadata.get("namespace", ""), gracePeriodSeconds=0
            )

    def restore_pod(self, name: str, namespace: str) -> None:
        """Create a Pod of the starting state again if it is changed or gone, unless the cluster now refuses it."""
        original = self.start.view.informers.get("pods", name, namespace)
        current = self.cluster.view.informers.get("pods", name, namespace)
        if original is None or (current is not None and as_manifest(current) == as_manifest(original)):
            return
        self.recreate_pod(original, current)

    def recreate_pod(self, original: Object, current: Object | None) -> None:
        """Create a Pod again on its node, in place of any *current* one, unless the cluster now refuses it."""
        namespace, name = key_of(original)
        spec = remove_path(original["spec"], "ephemeralContainers")
        with suppress(ApiError):
            if current is not None:
                self.cluster.patch("pods", name, {"metadata": {"finalizers": None}}, namespace=namespace, type="merge")
                self.delete_now(current)
            self.cluster.create({**as_manifest(original), "spec": spec})

    def _handle(self, request: Request) -> Response:
        return _HelperGuard(self).request(request, self.cluster.control.handle)

    def _run_kubectl(self, command: str, stdin: str | None, user: str, groups: tuple[str, ...]) -> Output:
        from k8scourse.kube.kubectl import Kubectl

        cluster = self.cluster
        # A learner may have changed the default namespace, which must not redirect the goals.
        config = self.start.control.kube_config() if user == SUPERUSER else cluster.control.kube_config(user)
        if cluster is not self.start:
            config = config.copy()
        kubectl = Kubectl(self._handle, cluster.control, cluster.workspace, user=user, groups=groups, config=config)
        return kubectl.run(command, stdin)


@dataclass
class _HelperGuard:
    """Makes room for an object that a goal creates, if one of the learner's has the same name."""

    backend: AnswerBackend

    def request(self, request: Request, send: Callable[[Request], Response]) -> Response:
        response = send(request)
        if request.method == "GET" and response.ok and get_path(response.body, "metadata.uid"):
            self.backend.asked_for.append(subject_of(response.body))
        if request.method != "POST" or response.code != HTTPStatus.CONFLICT:
            return response
        name = get_path(response.body, "details.name") or ""
        key = request_key(request, name)
        record = self.backend.cluster.view.store.get(key)
        if key not in self.backend.learners_keys or record is None:
            return response
        self.backend.learners_keys -= {key}
        self.backend.delete_now(record.value)
        # These may be part of the solution, and work under any name.
        if record.value["kind"].endswith(("Binding", "Policy", "Route")):
            with suppress(ApiError):
                self.backend.cluster.create(set_path(as_manifest(record.value), "metadata.name", f"{name}-of-yours"))
        return send(request)

    def etcdctl(self, command: EtcdCommand, run: Callable[[], Output]) -> Output:
        return run()


def simulated[Result: (Visit, RequestTrace)](results: Sequence[Result]) -> Sequence[Result]:
    """Return the results of requests for a goal to judge. Raises NotSimulatedError if a response is not known."""
    if any(result.is_assumed for result in results):
        raise NotSimulatedError(UNKNOWN_RESPONSE)
    return results


def request_key(request: Request, name: str) -> str:
    """Return the storage key of the object *name* in the collection that a request addresses."""
    info = request.info
    resource = f"{info.resource}.{info.group}" if info.group else info.resource
    return object_key(resource, "" if resource == "namespaces" else info.namespace, name)


def answer_backend(context: ScenarioContext) -> AnswerBackend:
    """Return the backend for a keyword that only tasks have. Raises UndefinedNameError in an ordinary scenario."""
    if not isinstance(context.backend, AnswerBackend):
        raise UndefinedNameError("this keyword can be used only in tasks")
    return context.backend
