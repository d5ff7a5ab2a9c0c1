"""The operations on a cluster. The components are assembled in control_plane.py."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import AbstractContextManager, contextmanager, suppress
from copy import copy
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from functools import partial
from pathlib import PurePath
from typing import TYPE_CHECKING, Any, Self
from urllib.parse import urlsplit

from k8scourse.cluster.config import check_config_keys, parse_cluster_config
from k8scourse.cluster.control_plane import DEFAULT_NAMESPACE, ControlPlane
from k8scourse.cluster.load import ClusterLoad
from k8scourse.cluster.manifests import Manifest, ManifestRejectedError, as_path, as_text, items_of, read_manifest
from k8scourse.cluster.origins import Reference
from k8scourse.cluster.pod_reference import pod_reference
from k8scourse.cluster.snapshot import ClusterSnapshot
from k8scourse.host.workspace import HostWorkspace, MemoryWorkspace, Workspace
from k8scourse.host.workspace.mounted import MountedWorkspace, new_system_files
from k8scourse.kube.addons.addon import find
from k8scourse.kube.apiserver.audit.log import AuditLog
from k8scourse.kube.apiserver.audit.policy import LOG_ALL_POLICY, AuditPolicy
from k8scourse.kube.apiserver.pod_connections import NodeAgent, PortTarget
from k8scourse.kube.apiserver.request import SUPERUSER, Request, Response
from k8scourse.kube.client.watches import Watch, WatchHandler
from k8scourse.kube.component_helpers.turns import Turn
from k8scourse.kube.controllers.attach_detach import AttachDetachController
from k8scourse.kube.controllers.node_lifecycle import NodeLifecycleController
from k8scourse.kube.etcd.service import Etcd
from k8scourse.kube.kinds.registry import UnknownResourceError
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.machinery import unstructured
from k8scourse.kube.machinery.copying import copy_json
from k8scourse.kube.machinery.duration import DAY, parse_duration
from k8scourse.kube.machinery.labels import SelectorError, parse_selector
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import bad_request
from k8scourse.kube.machinery.timestamps import format_time
from k8scourse.kube.machinery.yaml import Document
from k8scourse.kube.next_steps import Place, Surroundings
from k8scourse.simulation.locking import YieldingLock, synchronized

if TYPE_CHECKING:
    from k8scourse.cluster.export.reading import Export, Progress
    from k8scourse.cluster.interfaces import ClusterControl, ClusterView
    from k8scourse.host.export_files import Source
    from k8scourse.kube.http_server import ServedCluster
    from k8scourse.kube.images.builder.builder import Build
    from k8scourse.kube.kubectl import Kubectl, Output
    from k8scourse.kube.kubectl.session import Clock
    from k8scourse.kube.networking.request_trace import RequestTrace
    from k8scourse.kube.shell.machine import Machine, NetworkReply
    from k8scourse.kube.terminal.guard import Guard
    from k8scourse.kube.terminal.session import TerminalSession
    from k8scourse.kube.terminal.workstation import ClusterAccess, Program, Workstation


@synchronized
class BaseCluster:
    """A cluster without the methods that depend on `analysis` and `views`; see `k8scourse.Cluster`.

    Example:
        >>> BaseCluster(nodes=2)
        <Cluster 2026-01-01T00:00:00Z nodes=2 pods=0 seed=0>
    """

    def __init__(
        self,
        nodes: int | list[Any] | None = None,
        *,
        addons: str | Sequence[str] = (),
        seed: int = 0,
        clock: str | None = None,
        max_steps: int | None = None,
        etcd: int | Mapping[str, Any] = 1,
        bandwidth: int | str | None = None,
        workspace: Workspace | None = None,
        **config: Any,
    ) -> None:
        """Create a cluster.

        Args:
            nodes: The number of nodes (3 by default), or a list of node names and node descriptions as in
                docs/tasks.md.
            addons: The addons to install, such as "minikube" or "keda".
            seed: The seed for generated names.
            clock: The start time in RFC 3339 format. The default is 2026-01-01T00:00:00Z.
            max_steps: The maximum number of simulation steps in the cluster's lifetime.
            etcd: The number of etcd members, or the `etcd` section of docs/tasks.md. With the "kubeadm" addon,
                each member has its own control plane node.
            bandwidth: The image download rate in bytes per second, such as "10M". By default, pulls take no time.
            workspace: The files and URLs that commands can access: by default, your own files and the network. Use
                `from_config` to run commands that you do not trust.
            **config: The other keys of the cluster configuration in docs/tasks.md, such as `images`.

        Raises:
            ValueError: If the configuration is invalid or an addon is unknown.
        """
        if bandwidth is not None:
            flags = config.get("flags") or {}
            config["flags"] = {**flags, "registry": {**flags.get("registry", {}), "bandwidth": bandwidth}}
        config |= {"nodes": nodes, "addons": addons, "clock": clock}
        config["etcd"] = {"members": etcd} if isinstance(etcd, int) else etcd
        copy = None
        if (export := config.get("export")) is not None:
            from k8scourse.cluster.export.loading import configured_copy

            copy = configured_copy(export)
            config |= {"nodes": 0, "clock": format_time(copy.clock)}
        parsed = parse_cluster_config({key: value for key, value in config.items() if value is not None})
        self.internals = ControlPlane(parsed, seed, max_steps, workspace or HostWorkspace())
        if copy is not None:
            self.internals.load(copy, lambda _step, _done: None)

    @classmethod
    def from_config(
        cls,
        config: Mapping[str, Any],
        *,
        seed: int = 0,
        max_steps: int | None = None,
        workspace: Workspace | None = None,
    ) -> Self:
        """Create a cluster for untrusted input. By default, it has no access to the host's files or the network.

        Args:
            config: The cluster configuration, as under `cluster` in docs/tasks.md.
            seed: The seed for generated names.
            max_steps: The maximum number of simulation steps in the cluster's lifetime.
            workspace: The files and URLs that commands can access. The default is an empty `MemoryWorkspace`.

        Returns:
            The new cluster.

        Raises:
            ValueError: If the configuration is invalid.

        Example:
            >>> Cluster.from_config({"nodes": [{"name": "gpu", "taints": ["gpu=true:NoSchedule"]}]})
            <Cluster 2026-01-01T00:00:00Z nodes=1 pods=0 seed=0>
        """
        check_config_keys(config)  # A file must not set the constructor's other arguments.
        return cls(**config, seed=seed, max_steps=max_steps, workspace=workspace or MemoryWorkspace())

    @classmethod
    def from_export(
        cls,
        *exports: Source | Sequence[Source] | Export,
        seed: int = 0,
        workspace: Workspace | None = None,
        progress: Progress | None = None,
    ) -> Self:
        """Create a copy of a real cluster from what kubectl has printed. See docs/your-own-cluster.md.

        The copy is at rest: its objects have the names, addresses, ages and status of the export. Passwords and the
        values of Secrets are masked. This never reads a kubeconfig, and never connects to a cluster.

        Args:
            *exports: Files with the output of `kubectl get` in YAML or JSON, the folder that `kubectl cluster-info
                dump` has written, or a ZIP file of it.
            seed: The seed for generated names.
            workspace: The files and URLs that commands can access: by default, your own files and the network.
            progress: Is called with the name of each step, and the part of it that is done, from 0 to 1. Without it,
                the progress of a large export and then a summary are printed.

        Returns:
            The copy. `cluster.view.config.copy.summary()` says what it knows.

        Raises:
            ExportError: If a file is missing, too large, incomplete or malformed. An invalid object is only left out.

        Example:
            >>> from pathlib import Path
            >>> _ = Path("nodes.yaml").write_text(Cluster(nodes=2).kubectl("get nodes -o yaml").stdout)
            >>> Cluster.from_export("nodes.yaml", progress=lambda step, done: None)
            <Cluster 2026-01-01T00:00:00Z nodes=2 pods=0 seed=0>
        """
        from k8scourse.cluster.export.loading import ProgressLine, copy_from

        line = ProgressLine()
        copy = copy_from(exports, progress or line)
        cluster = cls(nodes=0, seed=seed, clock=format_time(copy.clock), workspace=workspace)
        cluster.internals.load(copy, progress or line)
        if progress is None and (loaded := cluster.internals.config.copy):
            line.clear()
            print(loaded.summary())
        return cluster

    def __repr__(self) -> str:
        nodes, pods = len(self.internals.informers.list("nodes")), len(self.internals.informers.list("pods"))
        return f"<Cluster {format_time(self.now)} nodes={nodes} pods={pods} seed={self.internals.engine.names.seed}>"

    @property
    def _lock(self) -> YieldingLock:
        return self.internals.lock

    @property
    def now(self) -> int:
        """The virtual time, in nanoseconds since the Unix epoch. `time` is easier to read."""
        return self.internals.now

    @property
    def time(self) -> datetime:
        """The virtual time, in UTC."""
        return datetime.fromtimestamp(0, UTC) + timedelta(microseconds=self.now // 1000)

    @property
    def revision(self) -> int:
        """The latest etcd revision. Every write increments it."""
        return self.internals.revision

    @property
    def workspace(self) -> Workspace:
        """The files and URLs that this cluster's commands can access."""
        return self.internals.workspace

    @property
    def etcd(self) -> Etcd:
        """The etcd cluster that stores the API server's data."""
        return self.internals.etcd

    @property
    def view(self) -> ClusterView:
        """Read access to the objects, the journal and the components, for analyses and figures."""
        return self.internals

    @property
    def control(self) -> ClusterControl:
        """Raw requests, listeners and the clock, for scenarios and graders."""
        return self.internals

    # Time and state

    def run(self, duration: str | timedelta) -> None:
        """Advance virtual time and run everything that becomes due.

        Args:
            duration: A timedelta, or a Go duration string such as "90s" or "5m". Days are allowed, as in "7d12h".

        Raises:
            TypeError: If `duration` is a bare number, whose unit would be ambiguous.
            ValueError: If `duration` is malformed or negative.
            StepLimitError: If the cluster exceeds `max_steps`.

        Example:
            >>> cluster = Cluster()
            >>> cluster.run("5m")
            >>> cluster
            <Cluster 2026-01-01T00:05:00Z nodes=3 pods=0 seed=0>
        """
        self.internals.run(to_nanoseconds(duration))

    def limit_steps(self, count: int) -> None:
        """Allow *count* more simulation steps and as many writes, replacing any earlier limit. Forks inherit it.

        Args:
            count: The number of steps after which the cluster raises `StepLimitError`.

        Example:
            >>> Cluster().limit_steps(10_000)
        """
        self.internals.engine.max_steps = self.internals.steps + count
        self.internals.write_limit.allow(count)

    @contextmanager
    def paused(self) -> Iterator[Self]:
        """Suspend the controllers for the duration of a `with` block. Use `step` to run them one task at a time.

        Yields:
            This cluster.

        Example:
            >>> cluster = Cluster()
            >>> with cluster.paused():
            ...     _ = cluster.kubectl("create deployment web --image=nginx")
            ...     len(cluster.list("pods"))
            0
        """
        with self.internals.paused():
            yield self

    def fork(self) -> Self:
        """Copy the cluster, to try a change without affecting the original.

        Returns:
            An independent cluster with the same state, history and timers. It can read the same files, but the files
            that it writes stay in memory.

        Example:
            >>> cluster = Cluster()
            >>> _ = cluster.fork().delete("node", "n1")
            >>> len(cluster.list("nodes"))
            3
        """
        fork = copy(self)
        fork.internals = self.internals.fork()
        return fork

    def restore(self, before: BaseCluster) -> None:
        """Reset the cluster to an earlier state. Watches remain active, and the workspace is not changed.

        Args:
            before: A fork of this cluster.

        Example:
            >>> cluster = Cluster()
            >>> saved = cluster.fork()
            >>> _ = cluster.delete("node", "n1")
            >>> cluster.restore(saved)
            >>> len(cluster.list("nodes"))
            3
        """
        self.internals.restore(before.internals)

    def set_metric(self, **entry: Any) -> None:
        """Set a metric that autoscalers read.

        Args:
            **entry: The keys of the `metric` action in docs/keywords.md: `kind`, `name` and `resource` for the usage
                of each Pod, `kind="ScaledObject"` and `name` for a trigger, or `external` for an external metric.
                `value` is a quantity; `fails=True` makes reads fail instead.

        Raises:
            ValueError: If the metric or its value is missing or invalid.

        Example:
            >>> cluster = Cluster()
            >>> cluster.set_metric(kind="Deployment", name="web", resource="cpu", value="90m")
            >>> cluster.set_metric(external="queue_depth", value=100)
        """
        if "kind" in entry:
            # The kind may be one whose addon is installed later.
            with suppress(UnknownResourceError):
                entry["kind"] = self.internals.registry.lookup(entry["kind"]).kind
        self.internals.set_metric(**entry)

    # Writing

    def apply(
        self,
        manifest: Manifest,
        *,
        source: str = "",
        user: str = SUPERUSER,
        groups: tuple[str, ...] | None = None,
    ) -> Object:
        """Create or update objects, as `kubectl apply` does.

        Args:
            manifest: A file path, a YAML or JSON string, an object, or a list of objects.
            source: The file name to show in messages if the manifest is not a file.
            user: The user who makes the request.
            groups: The groups of that user. By default, they are derived from the user name.

        Returns:
            A copy of the last object, as stored.

        Raises:
            ApiError: If an object is rejected. Objects that were already written remain.
            ManifestError: If the manifest cannot be parsed.
            OSError: If the file cannot be read.

        Example:
            >>> Cluster().apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop"}})["status"]
            {'phase': 'Active'}
        """
        manifest = as_path(manifest)
        values = [obj for value, _ in read_manifest(manifest, self.workspace, source) for obj in items_of(value)]
        if isinstance(manifest, PurePath):
            output = self._kubectl(user, groups).run(["apply", "-f", manifest.as_posix()])
        elif source:
            workspace = MemoryWorkspace({source: as_text(manifest, self.workspace)})
            output = self._kubectl(user, groups, workspace).run(["apply", "-f", source])
        else:
            output = self._kubectl(user, groups).run(["apply", "-f", "-"], as_text(manifest, self.workspace))
        if source or isinstance(manifest, PurePath | str):  # Python objects have no line numbers
            self._record_origins(output)
        if output.exit_code:
            raise ManifestRejectedError(output.status or bad_request(output.stderr).status, output.stderr.rstrip("\n"))
        return copy_json(self._last_object(values, {_reference(one.obj): one.obj for one in output.written}))

    def _last_object(self, values: list[Object], written: Mapping[Reference, Object]) -> Object:
        """Return the last object of a manifest: the API response, or the live object if it was unchanged."""
        kind, metadata = values[-1]["kind"], values[-1]["metadata"]
        namespace = metadata.get("namespace") or DEFAULT_NAMESPACE
        for reference in ((kind, namespace, metadata["name"]), (kind, "", metadata["name"])):
            if reference in written:
                return written[reference]
        return self.get(kind, metadata["name"], namespace=namespace, allow_unknown=True)

    def create(self, manifest: Manifest, *, user: str = SUPERUSER, groups: tuple[str, ...] | None = None) -> Object:
        """Create objects in order.

        Args:
            manifest: A file path, a YAML or JSON string, an object, or a list of objects.
            user: The user who makes the request.
            groups: The groups of that user. By default, they are derived from the user name.

        Returns:
            A copy of the last object, as stored.

        Raises:
            ApiError: If an object is rejected. Objects that were already written remain.
            ManifestError: If the manifest cannot be parsed.
            OSError: If the file cannot be read.

        Example:
            >>> Cluster().create({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "token"}})["type"]
            'Opaque'
        """
        return self._write_all("POST", manifest, user, groups)

    def replace(self, manifest: Manifest, *, user: str = SUPERUSER, groups: tuple[str, ...] | None = None) -> Object:
        """Replace existing objects.

        Args:
            manifest: A file path, a YAML or JSON string, an object, or a list of objects.
            user: The user who makes the request.
            groups: The groups of that user. By default, they are derived from the user name.

        Returns:
            A copy of the last object, as stored.

        Raises:
            ApiError: If an object is rejected. Objects that were already written remain.
            ManifestError: If the manifest cannot be parsed.
            OSError: If the file cannot be read.

        Example:
            >>> cluster = Cluster()
            >>> node = cluster.get("node", "n1")
            >>> node["spec"]["unschedulable"] = True
            >>> cluster.replace(node)["spec"]["unschedulable"]
            True
        """
        return self._write_all("PUT", manifest, user, groups)

    def _write_all(self, method: str, manifest: Manifest, user: str, groups: tuple[str, ...] | None) -> Object:
        last: Object = {}
        for value, document in read_manifest(manifest, self.workspace):
            for index, obj in enumerate(items_of(value)):
                resource = self.internals.resource_of(obj)
                namespace = unstructured.string_field(obj, "namespace") or DEFAULT_NAMESPACE
                name = unstructured.string_field(obj, "name") if method == "PUT" else ""
                query = {"fieldValidation": "Strict"}
                last = self.internals.request(
                    method, resource, namespace, name, body=obj, query=query, user=user, groups=groups
                )
                if document is not None:
                    self._record_origin(last, document, () if obj is value else ("items", index))
        return copy_json(last)

    def _record_origins(self, output: Output) -> None:
        """Record the source locations of the objects that a command wrote."""
        for obj, document, within in output.written:
            self._record_origin(obj, document, within)

    def _record_origin(self, obj: Object, document: Document, within: tuple[str | int, ...]) -> None:
        self.internals.origins.add(_reference(obj), self.revision, document, within)

    def patch(
        self,
        kind: str,
        name: str,
        patch: Any,
        *,
        namespace: str = DEFAULT_NAMESPACE,
        type: str = "strategic",
        subresource: str = "",
        user: str = SUPERUSER,
        groups: tuple[str, ...] | None = None,
    ) -> Object:
        """Patch an object.

        Args:
            kind: A resource name that kubectl accepts, such as "pod" or "deploy".
            name: The name of the object.
            namespace: Its namespace. Ignored for cluster-scoped kinds.
            patch: A mapping, or a list of operations for a JSON patch.
            type: "strategic", "merge" or "json".
            subresource: The subresource to patch, such as "status".
            user: The user who makes the request.
            groups: The groups of that user. By default, they are derived from the user name.

        Returns:
            A copy of the patched object.

        Raises:
            ApiError: If the request is rejected.

        Example:
            >>> Cluster().patch("node", "n1", {"metadata": {"labels": {"disk": "ssd"}}})["metadata"]["labels"]["disk"]
            'ssd'
        """
        content_type = (
            f"application/{'json' if type == 'json' else type.replace('strategic', 'strategic-merge')}-patch+json"
        )
        if type == "merge":
            content_type = "application/merge-patch+json"
        return copy_json(
            self.internals.request(
                "PATCH",
                self.internals.registry.lookup(kind),
                namespace,
                name,
                subresource,
                body=patch,
                content_type=content_type,
                query={"fieldValidation": "Strict"},
                user=user,
                groups=groups,
            )
        )

    def delete(
        self,
        kind: str,
        name: str,
        *,
        namespace: str = DEFAULT_NAMESPACE,
        user: str = SUPERUSER,
        groups: tuple[str, ...] | None = None,
        **options: Any,
    ) -> Object:
        """Delete an object.

        Args:
            kind: A resource name that kubectl accepts, such as "pod" or "deploy".
            name: The name of the object.
            namespace: Its namespace. Ignored for cluster-scoped kinds.
            user: The user who makes the request.
            groups: The groups of that user. By default, they are derived from the user name.
            **options: DeleteOptions fields, such as `gracePeriodSeconds=0`.

        Returns:
            The API response: the object or a Status.

        Raises:
            ApiError: If the request is rejected.

        Example:
            >>> Cluster().delete("node", "n1")["status"]
            'Success'
        """
        resource = self.internals.registry.lookup(kind)
        return copy_json(
            self.internals.request("DELETE", resource, namespace, name, body=options or None, user=user, groups=groups)
        )

    # Images

    def build(
        self,
        dockerfile: str | PurePath,
        context: Mapping[str, object] | PurePath | None = None,
        *,
        tag: str = "app:1",
        target: str = "",
        arguments: Mapping[str, str] | None = None,
    ) -> Build:
        """Build an image, as `docker build` does, and make it available to this cluster's Pods.

        Args:
            dockerfile: The contents of a Dockerfile, or its `Path`.
            context: A folder, or a mapping from paths to file contents. The default is the Dockerfile's folder if it
                has one, and otherwise the previous context.
            tag: The name of the image.
            target: The stage to build. The default is the last stage.
            arguments: Values for `ARG` instructions.

        Returns:
            The build result. If the build failed, its `error` attribute has the cause.

        Raises:
            OSError: If a file cannot be read.
            ValueError: If `tag` is not a valid image reference.

        Example:
            >>> cluster = Cluster()
            >>> cluster.build("FROM scratch\\nCOPY app /", {"app": "ELF"})
            <Build app:1: 3B on scratch>
        """
        from k8scourse.kube.images.builder.context import BuildContext
        from k8scourse.kube.images.builder.folders import read_folder

        if isinstance(dockerfile, PurePath):
            context = dockerfile.parent if context is None else context
            dockerfile = self.workspace.read_text(dockerfile.as_posix())
        if context is not None:
            files = read_folder(self.workspace, context.as_posix()) if isinstance(context, PurePath) else context
            self.internals.image_builder.context = BuildContext(files)
        return self.internals.image_builder.build(dockerfile, tag=tag, target=target, arguments=arguments or {})

    # Reading

    def get(self, kind: str, name: str, *, namespace: str = DEFAULT_NAMESPACE, allow_unknown: bool = False) -> Object:
        """Read an object.

        Args:
            kind: A resource name that kubectl accepts, such as "pod" or "deploy".
            name: The name of the object.
            namespace: Its namespace. Ignored for cluster-scoped kinds.
            allow_unknown: On the copy of a real cluster, read what the copy has, even if it is a stand-in.

        Returns:
            A copy of the object. To change the cluster, pass the edited copy to `replace`.

        Raises:
            ApiError: If the object does not exist (404).
            UnknownResultError: On a copy, if the export does not show the object, or whether it exists.

        Example:
            >>> Cluster().get("namespace", "default")["status"]
            {'phase': 'Active'}
        """
        resource = self.internals.registry.lookup(kind)
        return copy_json(self.internals.request("GET", resource, namespace, name, allow_unknown=allow_unknown))

    def list(
        self,
        kind: str,
        *,
        namespace: str | None = DEFAULT_NAMESPACE,
        selector: str = "",
        field_selector: str = "",
        allow_unknown: bool = False,
    ) -> list[Object]:
        """List objects.

        Args:
            kind: A resource name that kubectl accepts, such as "pod" or "deploy".
            namespace: A namespace, or None for all namespaces.
            selector: A label selector, such as "app=web".
            field_selector: A field selector, such as "status.phase=Running".
            allow_unknown: On the copy of a real cluster, list what the copy has, even if the export lacks the kind.

        Returns:
            Copies of the matching objects.

        Raises:
            ApiError: If a selector is invalid.
            UnknownResultError: On a copy, if the export does not show which objects of this kind exist.

        Example:
            >>> [node["metadata"]["name"] for node in Cluster().list("nodes")]
            ['n1', 'n2', 'n3']
        """
        resource = self.internals.registry.lookup(kind)
        query = {"labelSelector": selector, "fieldSelector": field_selector}
        query = {name: value for name, value in query.items() if value}
        found = self.internals.request("GET", resource, namespace or "", query=query, allow_unknown=allow_unknown)
        return copy_json(
            [{"apiVersion": resource.group_version, "kind": resource.kind, **item} for item in found["items"]]
        )

    def watch(
        self, kind: str, handler: WatchHandler, *, namespace: str | None = DEFAULT_NAMESPACE, selector: str = ""
    ) -> Watch:
        """Call a function for every existing object of a kind, and again whenever one changes.

        The handler runs at the virtual time of the change and may modify the cluster, like a controller. Changes that
        occur before it runs are combined into one call. Its exceptions propagate to the caller and are not retried.
        Forks do not inherit watches.

        Args:
            kind: A resource name that kubectl accepts, such as "pod" or "deploy".
            handler: Called with "ADDED", "MODIFIED" or "DELETED" and a copy of the object's latest state.
            namespace: A namespace, or None for all namespaces.
            selector: A label selector.

        Returns:
            The watch. Call its `stop` method to end it.

        Raises:
            ApiError: If the selector is invalid.

        Example:
            >>> cluster = Cluster(nodes=1)
            >>> watch = cluster.watch("nodes", lambda change, node: print(change, node["metadata"]["name"]))
            ADDED n1
            >>> watch.stop()
        """
        resource = self.internals.registry.lookup(kind)
        try:
            selects = parse_selector(selector)
        except SelectorError as error:
            raise bad_request(str(error)) from None
        if not self.internals.watches.has_watches:
            self.internals.server.storage.listeners.append(self.internals.watches)
        watch = Watch(resource, (namespace or "") if resource.namespaced else "", selects, handler)
        self.internals.watches.add(watch)
        self.internals.settle()
        return watch

    def events(self, *, namespace: str | None = DEFAULT_NAMESPACE) -> list[Object]:
        """List Events.

        Args:
            namespace: A namespace, or None for all namespaces.

        Returns:
            Copies of the Events, oldest first.

        Example:
            >>> cluster = Cluster()
            >>> _ = cluster.kubectl("run web --image=nginx --port=80 --expose")
            >>> cluster.events()[-1]["reason"]
            'Started'
        """
        found = self.list("events", namespace=namespace)
        return sorted(found, key=lambda event: int(event["metadata"]["resourceVersion"]))

    def request(
        self, from_: str, url: str, *, attempt: int = 0, headers: Mapping[str, str] | None = None
    ) -> RequestTrace:
        """Trace a simulated request through DNS, Ingress or Gateway, Service and container. No object is changed.

        Args:
            from_: A Pod ("web-0" or "team/web-0"), one of a workload's Pods ("deployment/web" or
                "deployment/team/web"), a node ("node/n1"), "outside", or "outside/203.0.113.7".
            url: A URL such as "http://web.team:8080/cart". The tcp and udp schemes require a port.
            attempt: The number of the connection. Different numbers may reach different endpoints.
            headers: HTTP request headers, such as `{"Host": "shop.example"}`.

        Returns:
            Each hop and the response.

        Raises:
            ApiError: If the sender does not exist.
            ValueError: If the URL is invalid.

        Example:
            >>> cluster = Cluster()
            >>> _ = cluster.kubectl("run web --image=nginx --port=80 --expose")
            >>> cluster.request("web", "http://web").code
            200
        """
        from k8scourse.kube.networking.request import Tracer
        from k8scourse.kube.networking.url import with_headers

        trace = Tracer(
            self.internals.informers,
            self.internals.servers,
            pod_reference(self.internals, from_),
            with_headers(url, headers or {}),
            network=self.internals.network,
            turn=Turn(attempt),
            on_read=self.internals.engine.record_read,
        ).trace()
        caveats = self.internals.caveats
        return trace if caveats is None else replace(trace, notes=tuple(caveats.of_network()))

    def _request_from_shell(self, url: str, attempt: int) -> NetworkReply | None:
        """Send a request to a node, a load balancer, a Gateway or an Ingress. Return None for any other host."""
        from k8scourse.kube.kubelet.pod_network import reply_of
        from k8scourse.kube.networking.addresses import address_of, external_addresses
        from k8scourse.kube.networking.gateway.attachment import gateway_at
        from k8scourse.kube.networking.ingress_entry import is_ingress_host
        from k8scourse.kube.networking.request import WORKSTATION

        objects, host = self.internals.informers, urlsplit(url).hostname or "-"
        addresses = [address for service in objects.list("services") for address in external_addresses(service)]
        addresses += map(address_of, objects.list("nodes"))
        if not (host in addresses or gateway_at(objects, host) or is_ingress_host(objects, host)):
            return None
        reply = reply_of(self.request(WORKSTATION, url, attempt=attempt), self.internals.servers)
        if (kubelet := self.internals.find_component(Kubelet)) is not None:
            kubelet.tools.processes.deliver(url, reply, "172.18.0.1")
        return reply

    def at(self, revision: int) -> ClusterSnapshot:
        """Read the cluster's objects at an earlier revision.

        Args:
            revision: An earlier value of the `revision` property.

        Returns:
            A read-only snapshot.

        Raises:
            RevisionCompactedError: If the revision is no longer in the history.

        Example:
            >>> cluster = Cluster()
            >>> before = cluster.revision
            >>> _ = cluster.delete("node", "n1")
            >>> len(cluster.at(before).list("nodes"))
            3
        """
        return ClusterSnapshot(self.internals.registry, self.internals.store.at(revision))

    def kubectl(
        self,
        command: str | list[str],
        stdin: str | None = None,
        *,
        user: str = SUPERUSER,
        groups: tuple[str, ...] | None = None,
        pod: str = "",
        check: bool = False,
    ) -> Output:
        """Run a kubectl command.

        Args:
            command: The arguments after `kubectl`, as a string or a list.
            stdin: The standard input.
            user: The user who makes the request.
            groups: The groups of that user. By default, they are derived from the user name.
            pod: Run as a process in this Pod ("web-0" or "team/web-0"), with its namespace and ServiceAccount token.
            check: Raise an exception if the command fails.

        Returns:
            The standard output, standard error and exit code.

        Raises:
            CommandError: If `check` is set and the command fails.
            LookupError: If `pod` is not running.

        Example:
            >>> print(Cluster().kubectl("create namespace shop"))
            namespace/shop created
        """
        program = self._kubectl(user, groups)
        if pod:
            namespace, _, name = pod_reference(self.internals, pod).rpartition("/")
            kubelet = self.internals.component(Kubelet)
            program.use_in_cluster_config(
                namespace or DEFAULT_NAMESPACE, kubelet.queries.token(namespace or DEFAULT_NAMESPACE, name)
            )
        known = len(self._container_notes())
        output = program.run(command, stdin)
        if notes := (*self._container_notes()[known:], *self.workspace.take_notes()):
            output = replace(output, notes=(*output.notes, *notes))
        self._record_origins(output)
        return _checked(output) if check else output

    def shell(
        self,
        script: str,
        stdin: str | None = None,
        *,
        user: str = SUPERUSER,
        groups: tuple[str, ...] | None = None,
        check: bool = False,
    ) -> Output:
        """Run a script in the cluster's simulated shell; see docs/fidelity.md. No host process is started.

        Variables, aliases, functions and the working directory persist between calls. The shell starts in the
        workspace's current directory. `HostWorkspace` says how your own files are protected there.

        Args:
            script: One or more command lines.
            stdin: The standard input.
            user: The user who makes kubectl's requests.
            groups: The groups of that user. By default, they are derived from the user name.
            check: Stop at the first command that fails, as `set -eo pipefail` does, and raise an exception.

        Returns:
            The output of all commands and the last exit code.

        Raises:
            CommandError: If `check` is set and a command fails.
            StepLimitError: If the cluster exceeds `max_steps`.

        Example:
            >>> print(Cluster().shell("kubectl get nodes -o name | wc -l"))
            3
        """
        station = self._workstation(user, groups)
        return _checked(station.run(f"set -eo pipefail; {script}", stdin)) if check else station.run(script, stdin)

    def terminal(
        self,
        *,
        guard: Guard | None = None,
        programs: Mapping[str, Program] | None = None,
        place: Place = Place.TERMINAL,
        max_script_steps: int | None = None,
        separate: bool = False,
        workspace: Workspace | None = None,
    ) -> TerminalSession:
        """Open a shell session, to use line by line (`feed`) or for whole scripts (`transcript`).

        Args:
            guard: Sees, and can refuse, every kubectl request and etcdctl command while this session runs a command.
                That includes etcdctl in containers. It does not apply to other sessions, or to `programs`.
            programs: Extra programs to install in the shell, by name.
            place: Where the user is, so that a refusal can say what to do there.
            max_script_steps: Sets the shell's step limit for a script or a command line; see docs/limits.md.
            separate: Start a new shell, which records no source locations for `explain`. By default, the session uses
                the same shell as `shell`, with its variables, programs and settings.
            workspace: Start a new shell that has these files in place of the cluster's.

        Returns:
            The session.

        Example:
            >>> Cluster().terminal().complete("kubectl cordon ").candidates
            ['n1', 'n2', 'n3']
        """
        from k8scourse.kube.shell.limits import Budget
        from k8scourse.kube.terminal.guard import guard_etcdctl
        from k8scourse.kube.terminal.session import TerminalSession
        from k8scourse.kube.terminal.workstation import Workstation

        own = Workstation(self._shell_access(files=workspace)) if separate or workspace else None
        if own:
            own.extra_programs.update(self._extra_programs())
        budget = None if max_script_steps is None else Budget(max_script_steps)

        def connect() -> Workstation:
            station = own or self._workstation()
            access = self._shell_access(guard=guard, files=workspace, place=place)
            station.shell.machine.budget = budget or station.shell.machine.budget
            station.connect(replace(access, record_origins=lambda _: None) if separate else access)
            station.extra_programs.update(programs or {})
            return station

        def guarded() -> AbstractContextManager[None]:
            return self.internals.etcd_backend.guarded(None if guard is None else partial(guard_etcdctl, guard))

        return TerminalSession(connect, self._lock, guarded)

    def _workstation(self, user: str = SUPERUSER, groups: tuple[str, ...] | None = None) -> Workstation:
        from k8scourse.kube.terminal.workstation import Workstation

        internals, access = self.internals, self._shell_access(user, groups)
        internals.workstation = internals.workstation or Workstation(access)
        internals.workstation.connect(access)
        internals.workstation.extra_programs.update(self._extra_programs())
        return internals.workstation

    def _extra_programs(self) -> Mapping[str, Program]:
        """Return the programs that a subclass adds to the shell."""
        return {}

    def _shell_access(
        self,
        user: str = SUPERUSER,
        groups: tuple[str, ...] | None = None,
        guard: Guard | None = None,
        files: Workspace | None = None,
        place: Place = Place.PYTHON,
    ) -> ClusterAccess:
        """Return what a shell can reach."""
        from k8scourse.kube.terminal.workstation import ClusterAccess

        internals, kubectl = self.internals, partial(self._kubectl, user, groups, guard=guard, place=place)
        nodes = internals.etcd_backend.hosts
        files = files or self.workspace
        own_files = self._as_seen_by_shell(files)

        def log_in(host: str) -> tuple[str, Workspace] | None:
            return None if nodes is None else nodes.log_in(own_files, host)

        hostname, workspace = log_in("controlplane") or ("workstation", own_files)
        return ClusterAccess(
            internals,
            workspace,
            kubectl,
            self._run_etcd_tool,
            lambda: internals.image_builder,
            self._record_origins,
            self._request_from_shell,
            hostname,
            log_in,
            self._container_notes,
            partial(self._surroundings, place),
            files.shell_directory,
            self.workspace.take_notes,
            internals.listing_size,
            self._connect_to_ports,
        )

    def _connect_to_ports(self, pod: Object) -> PortTarget:
        """Open what `kubectl port-forward` has opened to a running Pod, without a request to the API server."""
        return self.internals.engine.services.require(NodeAgent).connect(pod, pod["spec"]["containers"][0]["name"])

    def _as_seen_by_shell(self, workspace: Workspace) -> Workspace:
        """Return the files below a shell's `/`."""
        if workspace.shell_directory == "/":
            return workspace
        self.internals.system_files = self.internals.system_files or new_system_files()
        return MountedWorkspace(workspace, self.internals.system_files)

    def _container_notes(self) -> Sequence[str]:
        """Return everything that has been assumed about containers so far."""
        kubelet = self.internals.find_component(Kubelet)
        return kubelet.notes.history if kubelet else ()

    def _surroundings(self, place: Place) -> Surroundings:
        coverage = self.internals.coverage
        return Surroundings(place, [addon.name for addon in self.internals.addons], coverage and coverage.unknown_kind)

    def _run_etcd_tool(self, name: str, words: list[str], stdin: str, machine: Machine) -> Output:
        """Run etcdctl or etcdutl for a shell on *machine*."""
        run = partial(self._run_on_machine, name, words, stdin, machine)
        return self.internals.etcd_backend.run_tool(name, words, run)

    def _run_on_machine(self, name: str, words: list[str], stdin: str, machine: Machine) -> Output:
        nodes = self.internals.etcd_backend.hosts
        if nodes is None or (login := nodes.log_in(self._as_seen_by_shell(self.workspace), machine.hostname)) is None:
            return self.etcdctl(words, stdin) if name == "etcdctl" else self.etcdutl(words)
        output = nodes.run(words, stdin, *login, machine.path)
        self.internals.settle()
        return output

    def etcdctl(self, command: str | list[str], stdin: str | None = None, *, check: bool = False) -> Output:
        """Run an etcdctl command on the simulated control plane node.

        Client certificates are preconfigured. Snapshots are saved on that node, never on the host.

        Args:
            command: The arguments after `etcdctl`, as a string or a list.
            stdin: The standard input.
            check: Raise an exception if the command fails.

        Returns:
            The standard output, standard error and exit code.

        Raises:
            CommandError: If `check` is set and the command fails.

        Example:
            >>> print(Cluster().etcdctl("put greeting hello"))
            OK
        """
        from k8scourse.kube.etcdctl import Etcdctl

        output = Etcdctl(self.etcd, self.etcd.files).run(command, stdin)
        self.internals.settle()
        return _checked(output) if check else output

    def etcdutl(self, command: str | list[str], *, check: bool = False) -> Output:
        """Run an etcdutl command on the files that `etcdctl snapshot save` wrote.

        Args:
            command: The arguments after `etcdutl`, as a string or a list.
            check: Raise an exception if the command fails.

        Returns:
            The standard output, standard error and exit code.

        Raises:
            CommandError: If `check` is set and the command fails.

        Example:
            >>> cluster = Cluster()
            >>> _ = cluster.etcdctl("snapshot save backup.db")
            >>> cluster.etcdutl("snapshot status backup.db").exit_code
            0
        """
        from k8scourse.kube.etcdctl.etcdutl import DATA_DIR, Etcdutl

        restored = self.internals.etcd_backend.data_dirs
        running = next((addon.etcd_data_dir for addon in self.internals.addons if addon.etcd_data_dir), DATA_DIR)
        output = Etcdutl(self.etcd.files, restored, (running, *restored)).run(command)
        return _checked(output) if check else output

    def encrypt_at_rest(self, config: Manifest) -> None:
        """Restart the API server with an EncryptionConfiguration.

        Only later writes are encrypted. To rewrite existing Secrets, run `kubectl get secrets -A -o json | kubectl
        replace -f -`.

        Args:
            config: The configuration, as a file path, a YAML string or a mapping.

        Raises:
            ApiError: If the configuration is invalid.

        Example:
            >>> provider = {"aescbc": {"keys": [{"name": "key1", "secret": "MDEyMzQ1Njc4OWFiY2RlZg=="}]}}
            >>> config = {"apiVersion": "apiserver.config.k8s.io/v1", "kind": "EncryptionConfiguration"}
            >>> config["resources"] = [{"resources": ["secrets"], "providers": [provider]}]
            >>> Cluster().encrypt_at_rest(config)
        """
        (value, _), *_ = read_manifest(config, self.workspace)
        self.internals.etcd_backend.encrypt(value)

    def start_etcd_from(self, data_dir: str) -> None:
        """Restart the control plane with a single etcd member that uses a restored data directory.

        On a real cluster, and with the "kubeadm" addon, you edit the etcd static Pod to mount the directory instead.

        Args:
            data_dir: A directory that `etcdutl snapshot restore` created.

        Raises:
            ValueError: If no snapshot was restored to the directory, if it was restored for several members, or if the
                cluster has the "kubeadm" addon.

        Example:
            >>> cluster = Cluster()
            >>> _ = cluster.etcdctl("snapshot save backup.db")
            >>> _ = cluster.etcdutl("snapshot restore backup.db --data-dir=/var/lib/restored")
            >>> cluster.start_etcd_from("/var/lib/restored")
        """
        self.internals.etcd_backend.start_from(data_dir)
        self.internals.settle()

    def _kubectl(
        self,
        user: str,
        groups: tuple[str, ...] | None,
        workspace: Workspace | None = None,
        clock: Clock | None = None,
        guard: Guard | None = None,
        place: Place = Place.PYTHON,
    ) -> Kubectl:
        """Create a kubectl client for *user*, optionally with a different workspace."""
        from k8scourse.kube.kubectl import Kubectl
        from k8scourse.kube.kubectl.errors import KubectlError

        workspace = workspace or self.workspace
        config, listener = self.internals.kube_config(user), self.internals.engine.record_read

        def handle(request: Request) -> Response:
            if problem := self.internals.etcd_backend.api_problem:
                refused = "The connection to the server 172.18.0.11:6443 was refused"
                raise KubectlError(f"{refused} - did you specify the right host or port?\n({problem})", bare=True)
            return self.internals.handle(request) if guard is None else guard.request(request, self.internals.handle)

        return Kubectl(
            handle,
            clock or self.internals,
            workspace,
            user=user,
            groups=groups,
            on_read=listener,
            on_failure=lambda message: self.internals.record_client_failure(message),
            config=config,
            surroundings=self._surroundings(place),
        )

    def serve(self, *, port: int = 0, speed: float = 0, kubeconfig: str | PurePath | None = None) -> ServedCluster:
        """Serve the Kubernetes API on the loopback interface, for a real kubectl and other clients.

        ServiceAccount tokens issued earlier become invalid, because their signing key was predictable.

        Args:
            port: The TCP port, or 0 for any free port.
            speed: Virtual seconds per real second. With 0, time advances only in `run` and while a client waits.
            kubeconfig: Where to write the kubeconfig file. The default is a new temporary folder.

        Returns:
            The running server. Call its `stop` method to shut it down.

        Raises:
            OSError: If the port is in use or the kubeconfig file cannot be written.

        Example:
            >>> server = Cluster().serve()
            >>> server.stop()
        """
        from k8scourse.kube.http_server import new_secret, serve

        self.internals.engine.secret = new_secret()
        return serve(self.internals, port=port, speed=speed, kubeconfig=None if kubeconfig is None else str(kubeconfig))

    def install(self, name: str) -> None:
        """Install an addon, as `minikube addons enable` does. Installing it again has no effect.

        Args:
            name: The name of the addon.

        Raises:
            ValueError: If the addon is unknown. The message lists the available addons.
            ApiError: If one of its objects is rejected.

        Example:
            >>> Cluster().install("keda")
        """
        self.internals.install(find(name))

    def audit(self, policy: Manifest = LOG_ALL_POLICY) -> None:
        """Start a new audit log, as the API server's `--audit-policy-file` flag does.

        Args:
            policy: An audit.k8s.io/v1 Policy, as a file path, a YAML string or a mapping. The default logs the metadata
                of every request.

        Raises:
            ApiError: If the policy is invalid.

        Example:
            >>> cluster = Cluster()
            >>> cluster.audit()
            >>> _ = cluster.get("node", "n1")
            >>> "/api/v1/nodes/n1" in str(cluster.audit_log)
            True
        """
        (value, _), *_ = read_manifest(policy, self.workspace)
        self.internals.server.audit_log = AuditLog(AuditPolicy(value))

    @property
    def audit_log(self) -> AuditLog:
        """The audit events since `audit` was called. `str()` formats them as JSON lines."""
        return self.internals.server.audit_log or AuditLog(AuditPolicy(LOG_ALL_POLICY))

    @property
    def load(self) -> ClusterLoad:
        """The load generator for this cluster's workloads."""
        return ClusterLoad(self.internals)

    def stop_kubelet(self, node: str) -> None:
        """Simulate a node failure: the kubelet stops reporting, while its containers keep running.

        Args:
            node: The name of the node.

        Example:
            >>> cluster = Cluster()
            >>> cluster.stop_kubelet("n1")
            >>> cluster.run("1m")
            >>> cluster.get("node", "n1")["spec"]["taints"][0]["key"]
            'node.kubernetes.io/unreachable'
        """
        self.internals.component(Kubelet).stop(node)
        if self.internals.find_component(NodeLifecycleController):
            # A missed heartbeat causes no watch event.
            self.internals.engine.call_soon(NodeLifecycleController.name, "schedule_health_check")
        self.internals.settle()

    def start_kubelet(self, node: str) -> None:
        """Restart a kubelet after `stop_kubelet`.

        Args:
            node: The name of the node.

        Example:
            >>> cluster = Cluster()
            >>> cluster.stop_kubelet("n1")
            >>> cluster.start_kubelet("n1")
        """
        self.internals.component(Kubelet).resume(node)
        if self.internals.find_component(AttachDetachController):
            # After a short outage the Node is unchanged, so no watch event reports that its volumes were unmounted.
            self.internals.engine.call_soon(AttachDetachController.name, "retry_detach", node)
        self.internals.settle()

    def step(self) -> str | None:
        """Run the next pending task of a paused cluster.

        Returns:
            A description of the task, or None if no task is pending.

        Example:
            >>> cluster = Cluster()
            >>> with cluster.paused():
            ...     _ = cluster.kubectl("create deployment web --image=nginx")
            ...     cluster.step() is not None
            True
        """
        call = self.internals.engine.step()
        return None if call is None else str(call)


def _checked(output: Output) -> Output:
    """Return the output of a command that has succeeded. Raises CommandError."""
    from k8scourse.kube.kubectl.output import CommandError

    if not output.ok:
        raise CommandError(output)
    return output


def _reference(obj: Mapping[str, Any]) -> Reference:
    metadata = obj["metadata"]
    return obj["kind"], metadata.get("namespace", ""), metadata.get("name", "")  # reviews have no name


def to_nanoseconds(duration: str | timedelta) -> int:
    """Convert a timedelta or a Go duration string, which may begin with whole days, to nanoseconds."""
    if isinstance(duration, timedelta):
        nanoseconds = duration // timedelta(microseconds=1) * 1000
    elif isinstance(duration, str):
        days, unit, rest = duration.partition("d")
        has_days = unit and days.isdecimal()
        nanoseconds = int(days) * DAY + parse_duration(rest or "0") if has_days else parse_duration(duration)
    else:
        raise TypeError(f'duration must be a string with a unit, such as "30s", or a timedelta, got {duration!r}')
    if nanoseconds < 0:
        raise ValueError(f"duration must not be negative, got {duration}")
    return nanoseconds
