"""The scenario backend for a simulated Cluster. No other scenario module depends on Cluster."""

from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, Any, Self

from k8scourse.analysis.reasons.words import in_full
from k8scourse.api import Cluster
from k8scourse.kube.apiserver.request import (
    JSON,
    SUPERUSER,
    SUPERUSER_GROUPS,
    Request,
    Response,
    read_url,
    resource_path,
)
from k8scourse.kube.apiserver.users import (
    ANONYMOUS,
    AUTHENTICATED_GROUP,
    NODES_GROUP,
    UNAUTHENTICATED_GROUP,
    node_of,
    service_account_groups,
    service_account_of,
)
from k8scourse.kube.apiserver.watch import BOOKMARK_PERIOD, Watch
from k8scourse.kube.images.image import Image
from k8scourse.kube.kinds.catalog import stored_only
from k8scourse.kube.kinds.registry import ResourceInfo, UnknownResourceError
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.machinery.status import ApiError, unsimulated_feature
from k8scourse.kube.machinery.timestamps import format_time
from k8scourse.kube.machinery.unknown import UNKNOWN_REASON, Unknown
from k8scourse.kube.networking import dns
from k8scourse.kube.networking.connectivity import check_connectivity, describe_connectivity
from k8scourse.kube.networking.ingress_routing import find_backend
from k8scourse.kube.networking.objects import INGRESSES
from k8scourse.kube.networking.policy_denial import drop_reason
from k8scourse.kube.networking.url import parse_url
from k8scourse.scenario.backend import ConnectionResult, DnsResult, KindNotServedError
from k8scourse.scenario.keywords import NotSimulatedError, UndefinedNameError
from k8scourse.scenario.response import ActionResponse

if TYPE_CHECKING:
    from k8scourse.kube.etcd.raft.invariants import CheckedGroup
    from k8scourse.kube.etcd.service import Etcd
    from k8scourse.kube.images.builder.image_builder import ImageBuilder
    from k8scourse.kube.kubectl import Output

_SCENARIO_DEFAULTS: Mapping[str, Any] = {"run_effects": [], "unknown_programs_end": False, "stop_delays": False}
"""A scenario declares what its programs do, so nothing is assumed about them."""
_GONE = 410
_INTERNAL_RESOURCES = frozenset({"controllerrevisions.apps"})
"""Resources internal to controllers, for which storage alone is a complete simulation."""


class ClusterBackend:
    """Implements the scenario backend protocol on a Cluster."""

    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster
        self.managed_fields = True
        """Whether reads include `metadata.managedFields`, which takes longer to compute than the read itself."""
        self._only_stored = (
            frozenset(info.group_resource for info in stored_only(cluster.view.registry)) - _INTERNAL_RESOURCES
        )
        self._writes = _WriteRecorder(cluster)
        cluster.control.add_listener(self._writes)

    @classmethod
    def from_config(cls, config: Mapping[str, Any]) -> ClusterBackend:
        """Create a backend from a scenario's cluster configuration. Raises NotSimulated for unsupported features."""
        try:
            return cls(Cluster.from_config({**_SCENARIO_DEFAULTS, **config}))
        except ApiError as error:
            _raise_if_not_simulated(error.status)
            raise

    def fork(self) -> Self:
        """Return an independent fork with the same state, history and scheduled events."""
        clone = type(self)(self.cluster.fork())
        clone._writes.copy_from(self._writes)
        clone.managed_fields = self.managed_fields
        return clone

    @property
    def raft(self) -> CheckedGroup | None:
        return self.cluster.view.raft

    @property
    def etcd(self) -> Etcd:
        return self.cluster.etcd

    @property
    def image_builder(self) -> ImageBuilder:
        return self.cluster.control.image_builder

    def trial(self, images: Mapping[str, Image]) -> ClusterBackend:
        cluster = Cluster.from_config({"nodes": 1})
        cluster.view.config.images.update(images)
        return ClusterBackend(cluster)

    @property
    def now(self) -> int:
        return self.cluster.now

    def settle(self) -> None:
        self.cluster.control.settle()
        self._reject_storage_only(*self._writes.resources)

    def _reject_storage_only(self, *group_resources: str) -> None:
        """Raise NotSimulated for resources that are only stored, because results would not reflect Kubernetes
        behavior.
        """
        found = [name for name in group_resources if name in self._only_stored]
        if found:
            raise NotSimulatedError(f"{', '.join(found)} (objects of this kind are only stored)")

    def run(self, duration: int) -> None:
        self.cluster.control.run(duration)

    def load_fixture(self, obj: Mapping[str, Any]) -> ActionResponse:
        try:
            stored = self.cluster.control.load_fixture(obj)
        except ApiError as error:
            _raise_if_not_simulated(error.status)
            return ActionResponse(ok=False, code=error.code, body=error.status, status=error.status)
        return ActionResponse(ok=True, code=201, body=stored)

    def shell(self, script: str) -> ActionResponse:
        output = self.cluster.shell(script)
        if output.missing:
            raise NotSimulatedError(output.missing)
        _raise_if_unknown(output.unknown)
        return ActionResponse.from_command(output)

    def kubectl(
        self, command: str, *, stdin: str | None = None, user: str | None = None, groups: Sequence[str] = ()
    ) -> ActionResponse:
        name, members = _identity(user, groups)
        output = self._run_kubectl(command, stdin, name, members)
        if output.missing:
            raise NotSimulatedError(output.missing)
        _raise_if_not_simulated(output.status)
        _raise_if_unknown(output.unknown)
        return ActionResponse.from_command(output)

    def _run_kubectl(self, command: str, stdin: str | None, user: str, groups: tuple[str, ...]) -> Output:
        return self.cluster.kubectl(command, stdin, user=user, groups=groups)

    def request(
        self,
        method: str,
        url: str,
        *,
        body: Any = None,
        content_type: str | None = None,
        user: str | None = None,
        groups: Sequence[str] = (),
        headers: Mapping[str, str] | None = None,
    ) -> ActionResponse:
        response = self._send(
            method, url, body=body, content_type=content_type or JSON, user=user, groups=groups, headers=headers
        )
        _raise_if_not_simulated(response.body)
        return ActionResponse.from_response(response)

    def try_request(
        self,
        method: str,
        url: str,
        *,
        user: str | None = None,
        groups: Sequence[str] = (),
        headers: Mapping[str, str] | None = None,
    ) -> ActionResponse:
        clone = self.fork()
        # A request that reaches an unsimulated feature has already been authorized.
        answer = ActionResponse.from_response(clone._send(method, url, user=user, groups=groups, headers=headers))
        self.cluster.control.impersonations.update(clone.cluster.control.impersonations)
        return answer

    def watch(self, url: str, duration: int, *, user: str | None = None, groups: Sequence[str] = ()) -> ActionResponse:
        response = self._send("GET", url, user=user, groups=groups)
        _raise_if_not_simulated(response.body)
        if isinstance(response.body, Watch):
            events = self._read(response.body, duration)
            return ActionResponse(ok=True, code=response.code, events=events, warnings=response.warnings)
        self.run(duration)
        if response.code == _GONE:
            return ActionResponse(ok=True, code=200, events=({"type": "ERROR", "object": response.body},))
        if not response.ok:
            return ActionResponse(ok=False, code=response.code, body=response.body, status=response.body)
        raise NotSimulatedError(f"a watch of {url}")

    def _read(self, stream: Watch, duration: int) -> tuple[Any, ...]:
        """Collect the events, including periodic bookmarks, until *duration* elapses or the watch times out."""
        left = min(duration, stream.timeout) if stream.timeout else duration
        unread = duration - left
        events: list[Any] = []
        while left:
            step = min(left, BOOKMARK_PERIOD)
            self.run(step)
            events += stream.poll()
            left -= step
        self.run(unread)
        return tuple(events)

    def _send(
        self,
        method: str,
        url: str,
        *,
        body: Any = None,
        content_type: str = JSON,
        user: str | None = None,
        groups: Sequence[str] = (),
        headers: Mapping[str, str] | None = None,
    ) -> Response:
        path, parameters = read_url(url)
        name, members = _identity(user, groups)
        request = Request(
            method,
            path,
            parameters,
            body,
            content_type=content_type,
            user=name,
            groups=members,
            headers=headers or {},
            managed_fields=self.managed_fields,
        )
        return self._handle(request)

    def _handle(self, request: Request) -> Response:
        return self.cluster.control.handle(request)

    def url(
        self,
        kind: str,
        api_version: str | None = None,
        *,
        namespace: str | None = None,
        name: str | None = None,
        subresource: str | None = None,
    ) -> str:
        resource = self._resource(kind, api_version)
        self._reject_storage_only(resource.group_resource)
        return resource_path(
            resource.group,
            resource.version,
            resource.plural,
            (namespace or "") if resource.namespaced else "",
            name or "",
            subresource or "",
        )

    def resource_word(self, kind: str, api_version: str | None = None) -> str:
        resource = self._resource(kind, api_version)
        return f"{resource.plural}.{resource.version}.{resource.group}" if resource.group else resource.plural

    def _resource(self, kind: str, api_version: str | None) -> ResourceInfo:
        """Resolve *kind* in *api_version*, or by default in the preferred version of the first group that serves it."""
        try:
            if api_version is not None:
                return self.cluster.view.registry.kind(api_version, kind)
            return next(resource for resource in self.cluster.view.registry if resource.kind == kind)
        except UnknownResourceError as error:
            raise KindNotServedError(str(error)) from error
        except StopIteration as error:
            raise KindNotServedError(f'no kind "{kind}" is served') from error

    def argv(self, pod: Mapping[str, Any], container: str) -> list[str]:
        return self.cluster.view.component(Kubelet).queries.argv(dict(pod), container)

    def replicas(self, kind: str, namespace: str, name: str, api_version: str | None = None) -> list[tuple[int, int]]:
        resource = self._resource(kind, api_version)
        return self._writes.replicas(resource.group_resource, namespace if resource.namespaced else "", name)

    def measure(self, entry: Mapping[str, Any]) -> None:
        try:
            self.cluster.set_metric(**entry)
        except ValueError as error:
            raise UndefinedNameError(str(error)) from error

    def score(self, pod: str, namespace: str, node: str, plugin: str) -> int | None:
        try:
            scheduling = self.cluster.view.scheduling(pod, namespace=namespace)
        except LookupError as error:
            raise UndefinedNameError(str(error)) from error
        return scheduling.scores.get(node, {}).get(plugin)

    def route(self, url: str) -> str | None:
        expected = parse_url(url)
        found = find_backend(self.cluster.view.informers.list(INGRESSES), expected.host, expected.path)
        return found.service if found is not None else None

    def resolve(self, namespace: str, host: str) -> DnsResult:
        found = dns.resolve(self.cluster.view.informers, host, dns.namespace_resolver(namespace))
        services = [record.service[0] for record in found.tried if record.service is not None]
        return DnsResult(found.addresses, found.alias, services[-1] if services else "")

    def connect(self, source: str, target: str, port: int, protocol: str) -> ConnectionResult:
        found = check_connectivity(
            self.cluster.view.informers, self.cluster.view.network, source, target, port, protocol
        )
        _raise_if_unknown(found.unknown)
        reason = None
        if denied := next((verdict for verdict in found.verdicts if verdict.denying_sides), None):
            behavior = self.cluster.view.network.behaviour
            reason = drop_reason(denied.denying_sides[0], denied.connection, behavior, target.rpartition("/")[2], port)
        return ConnectionResult(
            True if found.is_allowed else False if found.is_denied else None,
            describe_connectivity(found),
            found.deciding_policy,
            reason,
        )

    def why(self, kind: str, namespace: str, name: str) -> str:
        resource = self._resource(kind, None)
        decisions = self.cluster.view.journal.about((kind, namespace if resource.namespaced else "", name))
        lines = []
        for decision in decisions[-5:]:
            lines.append(f"{format_time(decision.time)} {decision.component}: {in_full(decision.reason)}")
        return "\n".join(lines)


def _raise_if_not_simulated(answer: Any) -> None:
    """Raise NotSimulated if a Status reports an unsimulated feature, so that no expectation is evaluated against it."""
    if what := unsimulated_feature(answer):
        raise NotSimulatedError(what)
    if isinstance(answer, dict) and answer.get("reason") == UNKNOWN_REASON:
        raise NotSimulatedError(answer["message"])


def _raise_if_unknown(unknown: Unknown | None) -> None:
    """Raise NotSimulated if the copy of a real cluster cannot know a result, which then meets no expectation."""
    if unknown is not None:
        raise NotSimulatedError(f"the result is unknown. {unknown}")


def _identity(user: str | None, groups: Sequence[str]) -> tuple[str, tuple[str, ...]]:
    """Return the user and groups for a request, including the groups that an authenticator would add.

    The default is the superuser. Service accounts and kubelets without explicit groups get those implied by their name.
    """
    if user is None:
        return SUPERUSER, SUPERUSER_GROUPS
    if user == ANONYMOUS:
        return user, tuple(groups) or (UNAUTHENTICATED_GROUP,)
    account = service_account_of(user)
    if not groups:
        groups = service_account_groups(account[0]) if account else (NODES_GROUP,) if node_of(user) else ()
    return user, (*groups, *(() if AUTHENTICATED_GROUP in groups else (AUTHENTICATED_GROUP,)))


class _WriteRecorder:
    """A storage listener that records which resources were written and the history of spec.replicas."""

    def __init__(self, cluster: Cluster) -> None:
        self.resources: dict[str, None] = {}
        self._cluster = cluster
        self._replicas: dict[tuple[str, str, str], list[tuple[int, int]]] = {}

    def copy_from(self, other: _WriteRecorder) -> None:
        """Copy the recorded state of *other*."""
        self._replicas = {key: list(values) for key, values in other._replicas.items()}
        self.resources = dict(other.resources)

    def replicas(self, group_resource: str, namespace: str, name: str) -> list[tuple[int, int]]:
        """Return (time, value) for each write of an object's spec.replicas."""
        return self._replicas.get((group_resource, namespace, name), [])

    def changed(self, group_resource: str, old: Mapping[str, Any] | None, new: Mapping[str, Any] | None) -> None:
        """Record a write (implements apiserver.storage.Listener)."""
        if new is None:
            return
        self.resources[group_resource] = None
        replicas = (new.get("spec") or {}).get("replicas")
        if isinstance(replicas, int):
            metadata = new["metadata"]
            key = (group_resource, metadata.get("namespace", ""), metadata["name"])
            self._replicas.setdefault(key, []).append((self._cluster.now, replicas))
