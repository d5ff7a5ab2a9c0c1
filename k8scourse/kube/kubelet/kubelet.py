"""The kubelets of all nodes, which start, restart and stop the containers of bound pods.

Source: pkg/kubelet/kubelet.go
"""

from collections.abc import Mapping, Sequence
from functools import partial
from typing import Self

from k8scourse.kube.apiserver.pod_connections import Log, NodeAgent
from k8scourse.kube.client.client import Client
from k8scourse.kube.client.component import Component, ComponentContext
from k8scourse.kube.client.informers import Key, Object
from k8scourse.kube.component_helpers.pod_requests import Resources, pod_requests
from k8scourse.kube.component_helpers.pod_status import is_terminal, pod_condition
from k8scourse.kube.component_helpers.tolerations import evicts_at_once
from k8scourse.kube.kubelet import messages
from k8scourse.kube.kubelet.addresses import PodAddresses
from k8scourse.kube.kubelet.admission import admit
from k8scourse.kube.kubelet.adoption import adopt_pods, is_resting, resting_reasons
from k8scourse.kube.kubelet.certificate_jobs import make_certificate
from k8scourse.kube.kubelet.changes import SourceChanges
from k8scourse.kube.kubelet.container_status import runtime_names
from k8scourse.kube.kubelet.dependencies import SECOND, Dependencies
from k8scourse.kube.kubelet.eviction import EvictionManager
from k8scourse.kube.kubelet.image_store import ImageStore
from k8scourse.kube.kubelet.node_events import NodeEventRecorder
from k8scourse.kube.kubelet.notes import ContainerNotes
from k8scourse.kube.kubelet.probe_actions import Prober
from k8scourse.kube.kubelet.probing import ProbeManager
from k8scourse.kube.kubelet.pulling import ImagePuller
from k8scourse.kube.kubelet.queries import Queries
from k8scourse.kube.kubelet.registration import NodeRegistration, extended_capacity
from k8scourse.kube.kubelet.reporting import StatusReporter
from k8scourse.kube.kubelet.runtime import (
    CONTAINERS,
    CREATING,
    INIT_CONTAINERS,
    INITIALIZING,
    RUNNING,
    ContainerRuntime,
    PodRuntime,
    SourceKey,
    all_containers,
    find_container,
)
from k8scourse.kube.kubelet.sources import CONFIG_MAPS, SECRETS
from k8scourse.kube.kubelet.starting import ContainerStarter
from k8scourse.kube.kubelet.status import TERMINAL_PHASES, pod_phase
from k8scourse.kube.kubelet.stopping import ContainerStopper
from k8scourse.kube.kubelet.streaming import ContainerConnection
from k8scourse.kube.kubelet.usage import UsageSample
from k8scourse.kube.kubelet.workers import Workers, grace_period_of
from k8scourse.kube.kubelet.written_files import pod_disk_prefix
from k8scourse.kube.machinery.objects import controller_of, key_of
from k8scourse.kube.machinery.reasons import Code, reason_for, subject_of
from k8scourse.kube.machinery.timestamps import parse_time
from k8scourse.kube.networking.objects import CLUSTER_POLICIES, GATEWAY_RESOURCES, INGRESSES, POLICIES, SLICES
from k8scourse.kube.shell.commands import ProcessExit
from k8scourse.kube.storage.expansion import NODE_PENDING, finish_resize, resize_state
from k8scourse.kube.storage.well_known import ATTACHMENTS, CLAIMS, DRIVERS
from k8scourse.simulation.journal import Reason

NODE_GROUPS = ("system:nodes", "system:authenticated")
_RBAC_RESOURCES = tuple(
    f"{name}.rbac.authorization.k8s.io" for name in ("roles", "rolebindings", "clusterroles", "clusterrolebindings")
)
MAX_REJECTIONS = 10
"""How many pods of one controller a node rejects before further ones wait until they can be admitted."""


class Kubelet(Component):
    """Runs the pods on every reachable node.

    One component simulates all kubelets. Each write is sent as the relevant node's user, so NodeRestriction applies as
    in a real cluster.
    """

    name = "kubelet"
    user = "system:node:"
    """The prefix of the kubelets' user names; see NodeEventRecorder."""
    groups = NODE_GROUPS

    def __init__(self, context: ComponentContext) -> None:
        super().__init__(context)
        self.engine.services.provide(NodeAgent, self)
        # Narrow the recorder type declared by the base class.
        self.recorder: NodeEventRecorder = NodeEventRecorder(self.client, self.engine, self.name)
        self.heartbeats = context.heartbeats
        self.registration = NodeRegistration(context)
        self.tools = Dependencies(context, self.recorder)
        self.images = ImageStore(self.tools, context.flags.get("kubelet", {}))
        self.puller = ImagePuller(self.tools, self.images, context.flags)
        self.addresses = PodAddresses()
        prober = Prober(self.tools)
        self.probing = ProbeManager(self.tools, prober)
        self.stopper = ContainerStopper(self.tools, self.probing, prober)
        self.starter = starter = ContainerStarter(self.tools, self.puller, self.probing, prober, self.stopper)
        self.workers = Workers(self.tools, starter, self.stopper, self.puller)
        self.changes = SourceChanges(self.tools, self.probing)
        self.reports = StatusReporter(self.tools)
        self.evictions = EvictionManager(self.tools)
        context.measurements.sampler = partial(UsageSample, self.tools)
        self._pods: dict[Key, PodRuntime] = {}
        # Share the dict, because reading a disk requires finding all pods that write to it.
        self.tools.processes.pods = self._pods
        self.queries = Queries(self.tools, self._pods)
        self.notes = ContainerNotes(self.tools, self.queries)
        self._requests: dict[Key, tuple[tuple[str, int | None], Resources]] = {}
        """Resource requests cached by pod generation, because admission sums them for every new pod."""
        self._held: set[Key] = set()
        """Pods whose status was set explicitly by a scenario."""
        self._queued: set[Key] = set()
        self._rejections: dict[tuple[str, str], int] = {}
        """The number of rejected pods by controller UID and node."""
        self._unadmitted: dict[Key, str] = {}
        """The pods that wait because of MAX_REJECTIONS, with the reason, or for their eviction."""
        self._network_refresh_scheduled = False
        """Whether `refresh_network` is already scheduled."""
        self.serving_revision = 0
        """Increases whenever a web server may respond differently although no object has changed."""

    def start(self) -> None:
        """Watch pods and nodes."""
        self.informers.subscribe("pods", self.name, "pod_changed")
        self.informers.subscribe("nodes", self.name, "node_changed")
        self.informers.subscribe(CONFIG_MAPS, self.name, "config_map_changed")
        self.informers.subscribe(SECRETS, self.name, "secret_changed")
        self.informers.subscribe(CLAIMS, self.name, "claim_changed")
        self.informers.subscribe(ATTACHMENTS, self.name, "attachment_changed")
        self.informers.subscribe(DRIVERS, self.name, "driver_changed")
        self.informers.subscribe(SLICES, self.name, "slice_changed")
        policies = POLICIES, CLUSTER_POLICIES, *_RBAC_RESOURCES
        for resource in ("pods", "services", SLICES, INGRESSES, *GATEWAY_RESOURCES, *policies):
            self.informers.subscribe(resource, self.name, "network_changed")

    def copy_state(self, source: Self) -> None:
        """Copy the runtime state of all nodes."""
        self.tools.recorder = self.recorder
        self.tools.start_delays = source.tools.start_delays
        self.tools.observations = source.tools.observations
        # Update in place, because `processes` and `queries` share this dict.
        self._pods.update((key, runtime.copy()) for key, runtime in source._pods.items())
        self.serving_revision = source.serving_revision
        self._requests = source._requests.copy()
        self._held = source._held.copy()
        self._queued = source._queued.copy()
        self._rejections, self._unadmitted = source._rejections.copy(), source._unadmitted.copy()
        self._network_refresh_scheduled = source._network_refresh_scheduled
        self.tools.network_clients = source.tools.network_clients.copy()
        self.tools.resource_checks = source.tools.resource_checks.copy()
        self.evictions.pressure = source.evictions.pressure.copy()
        self.tools.processes.applications.idle_workers = source.tools.processes.applications.idle_workers
        self.tools.processes.execs = source.tools.processes.execs
        self.tools.processes.last_request = source.tools.processes.last_request
        self.tools.processes.applications.list_changes = source.tools.processes.applications.list_changes
        self.tools.processes.stale_endpoints.slices = source.tools.processes.stale_endpoints.slices
        self.notes.copy_state(source.notes)
        self.addresses.copy_state(source.addresses)
        self.images.copy_state(source.images)
        self.puller.copy_state(source.puller)
        self.tools.processes.users = {disk: pods.copy() for disk, pods in source.tools.processes.users.items()}

    def client_of(self, node: str) -> Client:
        """Return the API client of the kubelet on *node*."""
        return self.recorder.client_of(node)

    # Nodes. Configured nodes have a kubelet, and manually created Nodes get one if their status is Ready.

    def register(self, node: Object) -> None:
        """Start the kubelet of a configured node, which registers the Node and begins sending heartbeats."""
        self.registration.register(self.client_of(node["metadata"]["name"]), node)

    def node_changed(self, old: Object | None, new: Object | None) -> None:
        """Informer handler: start a kubelet for a new Ready Node, and stop it when the Node is deleted."""
        for key in self._unadmitted:
            self.enqueue(key)
        if new is None and old is not None:
            self.heartbeats.forget(old["metadata"]["name"])
            for pod in self.informers.pods_on(old["metadata"]["name"]):
                self._leave_unattended(pod)
        elif new is not None and self.registration.needs_kubelet(new):
            self.engine.call_soon(self.name, "adopt", new["metadata"]["name"])
        elif old is not None and new is not None and extended_capacity(old) != extended_capacity(new):
            self.engine.call_soon(self.name, "report_allocatable", new["metadata"]["name"])

    def report_allocatable(self, node: str) -> None:
        """Offer the extended resources that an administrator has added to a node's capacity."""
        self.registration.report_allocatable(self.client_of(node), node)

    def adopt(self, node: str) -> None:
        """Start running pods on a Node that was manually registered as Ready."""
        self.heartbeats.begin(node, self.engine.now)
        for pod in self.informers.pods_on(node):
            self.enqueue((pod["metadata"]["namespace"], pod["metadata"]["name"]))

    def stop(self, node: str) -> None:
        """Disconnect a node, so that its kubelet neither sends nor receives updates."""
        self.heartbeats.stop(node, self.engine.now)
        self._give_node_reason(node)

    def lose_power(self, node: str) -> None:
        """Take note that the containers of a node have stopped without its kubelet knowing."""
        self.network_changed(None, None)
        self._give_node_reason(node)

    def _give_node_reason(self, node: str) -> None:
        """State why a node does not work, and let the reasons of its pods lead there."""
        subject = ("Node", "", node)
        if node in self.heartbeats.powered_off:
            self.set_open(subject, Reason(Code.NODE_POWERED_OFF, subject, {}))
        elif not self.heartbeats.alive(node):
            self.set_open(subject, Reason(Code.KUBELET_DISCONNECTED, subject, {}))
        else:
            self.set_open(subject)
            return
        for pod in self.informers.pods_on(node):
            self._leave_unattended(pod)

    def _leave_unattended(self, pod: Object) -> None:
        node = pod["spec"]["nodeName"]
        if "deletionTimestamp" in pod["metadata"]:
            code = Code.DELETION_UNCONFIRMED
        elif is_terminal(pod):
            return
        else:
            code = Code.NODE_MISSING if self.informers.get("nodes", node) is None else Code.POD_UNATTENDED
        self.set_open(subject_of(pod), reason_for(pod, code, awaits=[("Node", "", node)], node=node))

    def resume(self, node: str) -> None:
        """Reconnect a node and process the changes that its kubelet missed."""
        self.heartbeats.begin(node, self.engine.now)
        self._give_node_reason(node)
        self.registration.report_ready(self.client_of(node), node)
        self.tools.check_resources_at(node, self.engine.now)
        # Sync the running pods and those bound while the node was disconnected.
        keys = {key for key, runtime in self._pods.items() if runtime.node == node}
        keys.update((pod["metadata"]["namespace"], pod["metadata"]["name"]) for pod in self.informers.pods_on(node))
        # Sort for determinism.
        for key in sorted(keys):
            self.enqueue(key)
            for claim in self._pods[key].mounted if key in self._pods else ():
                self.engine.call_soon(self.name, "grow_file_system", key, claim)

    # pods

    def adopt_exported(self, templates: Mapping[str, Object]) -> None:
        """Take over the stored Nodes and Pods as an export describes them. `adopt_pods` explains *templates*."""
        for node in self.informers.list("nodes"):
            name = node["metadata"]["name"]
            self.heartbeats.begin(name, self.engine.now)
            if (pod_condition(node, "Ready") or {}).get("status") == "Unknown":
                self.stop(name)
        adopt_pods(self.tools, self._pods, templates)

    def hold(self, namespace: str, name: str) -> None:
        """Stop managing a pod whose status was set explicitly."""
        self._held.add((namespace, name))
        self.set_open(("Pod", namespace, name))

    def pod_changed(self, old: Object | None, new: Object | None) -> None:
        """Informer handler: queue pods that are bound to a node."""
        pod = new or old
        if pod is None or not pod["spec"].get("nodeName"):
            return
        if old is not None and new is not None and (runtime := self._pods.get(key_of(new))) is not None:
            self.changes.metadata_changed(old, new, runtime)
        for key in self._unadmitted if new is None or is_terminal(new) else ():
            self.enqueue(key)
        # Ignore status updates, which are mostly the kubelet's own and would cause a loop. Readiness gates are the
        # exception, because other components set them.
        if (
            new is None
            or old is None
            or old["metadata"].get("deletionTimestamp") != new["metadata"].get("deletionTimestamp")
            or old["spec"] != new["spec"]
            or (new["spec"].get("readinessGates") and old.get("status") != new.get("status"))
            # Another component, such as the pod garbage collector, terminated the pod.
            or (is_terminal(new) and not is_terminal(old))
        ):
            self.enqueue((pod["metadata"]["namespace"], pod["metadata"]["name"]))

    def enqueue(self, key: Key) -> None:
        """Queue a pod for syncing."""
        if key not in self._queued:
            self._queued.add(key)
            self.engine.call_soon(self.name, "sync", key)

    def sync(self, key: Key) -> None:
        """Sync one pod and report its status."""
        # Dequeue first, so that the sync can queue the pod again.
        self._queued.discard(key)
        self.serving_revision += 1
        pod = self.informers.get("pods", key[1], key[0])
        runtime = self._pods.get(key)
        # The pod was deleted or recreated, so discard the old containers.
        if pod is None or (runtime is not None and runtime.uid != pod["metadata"]["uid"]):
            self._forget(key)
            if pod is None:
                self._held.discard(key)
                self._unadmitted.pop(key, None)
                self._requests.pop(key, None)
                return
            runtime = None
        node = pod["spec"].get("nodeName", "")
        # A disconnected kubelet keeps its state and catches up in `resume`.
        if not self.heartbeats.alive(node):
            if node:
                self._leave_unattended(pod)
            return
        # Do not overwrite a status that a scenario set.
        if key in self._held:
            return
        if runtime is None:
            runtime = self._admit_pod(pod, node)
            if runtime is None:
                return
            self._pods[key] = runtime
        elif is_resting(pod, runtime):
            self.set_open(subject_of(pod), *resting_reasons(self.tools, pod, runtime))
            return
        else:
            runtime.exported = None
            self._sync_existing_pod(pod, runtime)
            self.notes.collect(pod, runtime)
        self.reports.report(pod, runtime, self.client_of(runtime.node))

    def _forget(self, key: Key) -> None:
        """Discard the runtime state of a deleted pod."""
        runtime = self._pods.pop(key, None)
        if runtime is not None:
            # Its images are now eligible for garbage collection.
            self.images.release(runtime.node, images_of(runtime))
            self.context.disks.forget(pod_disk_prefix(runtime.uid))

    def collect_images(self, node: str) -> None:
        """Timer callback: run image garbage collection on *node*."""
        in_use = {image for runtime in self._pods.values() if runtime.node == node for image in images_of(runtime)}
        gone, warning = self.images.collect(node, in_use)
        for name in gone:
            self.note(Reason(Code.IMAGE_REMOVED, ("Node", "", node), {"image": name}))
        found = self.informers.get("nodes", node)
        if warning is not None and found is not None:
            self.recorder.event(found, "Warning", *warning, host=node)

    def _sync_existing_pod(self, pod: Object, runtime: PodRuntime) -> None:
        if "deletionTimestamp" in pod["metadata"]:
            # deletionTimestamp is the end of the grace period.
            deadline = parse_time(pod["metadata"]["deletionTimestamp"])
            runtime.finished = self.stopper.stop_all(pod, runtime, deadline)
            return
        # A terminal phase set by another component (taint eviction, pod garbage collection) also stops the containers.
        if is_terminal(pod) and pod_phase(pod["spec"], runtime) not in TERMINAL_PHASES:
            self._evict(pod, runtime, pod["status"])
            if runtime.rejection is None:  # Otherwise this kubelet has set the phase, and its reason still holds.
                runtime.why = None
        if runtime.eviction is not None:
            runtime.finished = runtime.finished or self.stopper.stop_all(pod, runtime, runtime.stop_by)
        elif runtime.rejection is None and not runtime.finished:
            # The sandbox and network exist from the second sync on. Until then, the status is ContainerCreating.
            runtime.prepared = True
            self._watch_deadline(pod, runtime)
            self.workers.advance(pod, runtime)

    def _evict(self, pod: Object, runtime: PodRuntime, status: Object) -> None:
        """Start terminating a pod with the phase, reason and message in *status*."""
        runtime.eviction = (status["phase"], status.get("reason", ""), status.get("message", ""))
        runtime.stop_by = self.engine.now + grace_period_of(pod)

    def check_resources(self, node: str, due: int) -> None:
        """Timer callback: evict the pods that exceed a storage limit or that *node* has no room for."""
        self.tools.resource_checks.discard((node, due))
        if not self.heartbeats.alive(node):
            return
        self._usage_changed()
        for pod, message in self.evictions.synchronize(node, self.client_of(node)):
            runtime = self._pods[key_of(pod)]
            # Hard eviction thresholds allow no grace period.
            runtime.eviction, runtime.stop_by = ("Failed", "Evicted", message), self.engine.now
            self.recorder.event(pod, "Warning", "Evicted", message, host=node)
            runtime.why = reason_for(pod, Code.EVICTED_BY_KUBELET, error=message)
            self.enqueue(key_of(pod))

    def _usage_changed(self) -> None:
        """Wake the autoscalers, which do not poll while metrics are constant."""
        for follower in self.context.measurements.followers:
            self.engine.call_soon(follower, "metrics_changed")

    def _watch_deadline(self, pod: Object, runtime: PodRuntime) -> None:
        """Schedule the activeDeadlineSeconds timer. The field can be set or lowered while the pod runs."""
        seconds = pod["spec"].get("activeDeadlineSeconds")
        if seconds is None:
            return
        until = runtime.started_at + seconds * SECOND
        if until != runtime.active_until or until <= self.engine.now:
            runtime.active_until = until
            key = (pod["metadata"]["namespace"], pod["metadata"]["name"])
            self.engine.call_at(until, self.name, "deadline_passed", key, runtime.uid, until)

    def _admit_pod(self, pod: Object, node_name: str) -> PodRuntime | None:
        """Admit a new pod, assign its IP address and create its runtime state."""
        node, spec = self.informers.get("nodes", node_name), pod["spec"]
        phase = (pod.get("status") or {}).get("phase")
        # There is nothing to run, but a terminating pod must still be removed.
        if node is None or phase in TERMINAL_PHASES:
            if "deletionTimestamp" in pod["metadata"]:
                self.reports.remove(pod, self.client_of(node_name))
            return None
        account = self.informers.get(
            "serviceaccounts", spec.get("serviceAccountName", ""), pod["metadata"]["namespace"]
        )
        account_uid = account["metadata"]["uid"] if account is not None else ""
        # The pod's tokens are bound to the service account's current UID.
        runtime = PodRuntime(pod["metadata"]["uid"], node_name, self.engine.now, account_uid)
        others = [other for other in self.informers.pods_on(node_name) if self._consumes_resources(other)]
        runtime.rejection = self.evictions.admit(pod, node_name) or admit(pod, node, others, self._requests_of)
        if self._postpone_rejection(pod, runtime) or self._awaits_eviction(pod, node, runtime):
            return None
        # With init containers, the waiting reason is PodInitializing.
        reason = INITIALIZING if spec.get("initContainers") else CREATING
        for place in (INIT_CONTAINERS, CONTAINERS):
            for container in spec.get(place) or ():
                runtime.containers[container["name"]] = ContainerRuntime(place=place, reason=reason)
        # A rejected pod stays on the node as Failed, and its controller replaces it.
        if runtime.rejection is not None:
            reason, message = runtime.rejection
            self.recorder.event(pod, "Warning", reason, message, host=node_name)
            runtime.why = reason_for(pod, Code.REJECTED_BY_KUBELET, node=node_name, error=message)
        else:
            runtime.ip = self.addresses.address_for(pod, node, set(map(self._address_of, others)))
            # Report the initial status before starting any container.
            self._enqueue_again(pod)
        return runtime

    def _postpone_rejection(self, pod: Object, runtime: PodRuntime) -> bool:
        """Return whether a pod must wait, because rejecting and replacing it would repeat forever at one instant."""
        owner = controller_of(pod)
        self._unadmitted.pop(key_of(pod), None)
        # Jobs and DaemonSets back off by themselves.
        if runtime.rejection is None or owner is None or owner["kind"] in ("Job", "DaemonSet"):
            return False
        count = self._rejections.get((owner["uid"], runtime.node), 0)
        if count < MAX_REJECTIONS or "deletionTimestamp" in pod["metadata"]:
            self._rejections[owner["uid"], runtime.node] = count + 1
            return False
        message = self._unadmitted[key_of(pod)] = runtime.rejection[1]
        self.set_open(subject_of(pod), reason_for(pod, Code.REJECTION_POSTPONED, node=runtime.node, error=message))
        return True

    def _awaits_eviction(self, pod: Object, node: Object, runtime: PodRuntime) -> bool:
        """Return whether an admitted pod must not start, because a real cluster would evict it first."""
        if runtime.rejection is not None or controller_of(pod) is None or "deletionTimestamp" in pod["metadata"]:
            return False
        tolerations = pod["spec"].get("tolerations") or ()
        if not any(evicts_at_once(taint, tolerations) for taint in node["spec"].get("taints") or ()):
            return False
        self._unadmitted[key_of(pod)] = ""
        return True

    def _requests_of(self, pod: Object) -> Resources:
        """Return the pod's resource requests, cached per generation."""
        metadata = pod["metadata"]
        key, generation = (metadata["namespace"], metadata["name"]), (metadata["uid"], metadata.get("generation"))
        known = self._requests.get(key)
        # Requests only change with the generation.
        if known is None or known[0] != generation:
            known = self._requests[key] = (generation, pod_requests(pod))
        return known[1]

    def _consumes_resources(self, pod: Object) -> bool:
        runtime = self._pods.get((pod["metadata"]["namespace"], pod["metadata"]["name"]))
        if runtime is None:
            # A held pod consumes node resources even though nothing runs.
            return (pod["metadata"]["namespace"], pod["metadata"]["name"]) in self._held
        return runtime.uid == pod["metadata"]["uid"] and runtime.rejection is None and not runtime.finished

    def _address_of(self, pod: Object) -> str:
        """Return a pod's address, which its status may not show yet."""
        runtime = self._pods.get(key_of(pod))
        return runtime.ip if runtime is not None else pod["status"].get("podIP", "")

    def _enqueue_again(self, pod: Object) -> None:
        self.enqueue((pod["metadata"]["namespace"], pod["metadata"]["name"]))

    # timers and changes

    def _find_running_container(
        self, key: Key, uid: str, container: str, serial: int
    ) -> tuple[Object, Object, PodRuntime, ContainerRuntime] | None:
        """Return the pod and container for a timer, or None if that container instance is no longer running."""
        runtime = self._pods.get(key)
        pod = self.informers.get("pods", key[1], key[0])
        if runtime is None or pod is None or runtime.uid != uid:
            # Stale timers are ignored rather than canceled. The serial identifies the container instance.
            return None
        state = runtime.containers.get(container)
        if state is None or (state.serial, state.state) != (serial, RUNNING):
            return None
        spec = next((item for item in all_containers(pod) if item["name"] == container), None)
        return (pod, spec, runtime, state) if spec is not None else None

    def container_ends(self, key: Key, uid: str, container: str, serial: int, ending: ProcessExit) -> None:
        """Timer callback: handle the exit of a container's process."""
        found = self._find_running_container(key, uid, container, serial)
        if found is not None and found[-1].ending == ending:
            pod, spec, runtime, state = found
            argv = self.tools.processes.argv(pod, spec, runtime, state)
            if ending.code == 0 and not make_certificate(pod, spec, argv, self.context.handler):
                ending = ending._replace(code=1)
            self.workers.container_ends(pod, runtime, spec, state, ending)
            # A watch shows the exit before the next container starts.
            if self.tools.stop_delays and self._continues(pod, runtime):
                self.reports.report(pod, runtime, self.client_of(runtime.node))
            self.enqueue(key)

    def _continues(self, pod: Object, runtime: PodRuntime) -> bool:
        """Return whether a pod has more containers to start, and its kubelet can report that."""
        is_stopping = runtime.restarting or "deletionTimestamp" in pod["metadata"]
        is_reported = self.heartbeats.alive(runtime.node) and key_of(pod) not in self._held
        return is_reported and not is_stopping and pod_phase(pod["spec"], runtime) not in TERMINAL_PHASES

    def slice_changed(self, old: Object | None, new: Object | None) -> None:
        """Informer handler: delay the removal of a deleted Pod from the proxies."""
        if self.tools.start_delays and old is not None:
            self.tools.processes.stale_endpoints.slice_changed(old, new)

    def proxies_updated(self) -> None:
        """Timer callback: the removal of a Pod has reached the proxies."""
        self.tools.processes.stale_endpoints.drop_oldest()
        self.serving_revision += 1
        self.network_changed(None, None)

    def network_changed(self, old: Object | None, new: Object | None) -> None:
        """Informer handler: schedule a refresh for the processes that use the network."""
        self.tools.processes.applications.wake_workers()
        if self.tools.network_clients and not self._network_refresh_scheduled:
            self._network_refresh_scheduled = True
            self.engine.call_soon(self.name, "refresh_network")

    def refresh_network(self) -> None:
        """Repeat the network requests of running processes. A changed response can change how a process exits."""
        self._network_refresh_scheduled = False
        self._usage_changed()
        for key in sorted(self.tools.network_clients):
            pod, runtime = self.informers.get("pods", key[1], key[0]), self._pods.get(key)
            if pod is None or runtime is None or runtime.uid != pod["metadata"]["uid"]:
                self.tools.network_clients.discard(key)
                continue
            for container in all_containers(pod):
                state = runtime.containers.get(container["name"])
                if state is not None and state.state == RUNNING and state.responses:
                    self.starter.handle_network_change(pod, container, runtime, state)
            self.notes.collect(pod, runtime)
            if key not in self._queued:  # A sync gives its reasons after the status that they explain.
                self._update_reasons(pod, runtime)

    def _update_reasons(self, pod: Object, runtime: PodRuntime) -> None:
        """State why a pod is as it is, after a change that its status does not show."""
        if self.heartbeats.alive(runtime.node) and key_of(pod) not in self._held and runtime.exported is None:
            self.reports.give_reasons(pod, runtime)

    def server_starts(self, key: Key, uid: str, container: str, serial: int) -> None:
        """Timer callback: repeat probes and requests, because a container has opened its ports."""
        target = self._find_running_container(key, uid, container, serial)
        if target is not None:
            pod, _, runtime, _ = target
            self.serving_revision += 1
            self.probing.wake(pod, runtime)
            self.network_changed(None, None)

    def work(self, key: Key, uid: str, container: str, serial: int) -> None:
        """Timer callback: give the worker of an application its next turn."""
        target = self._find_running_container(key, uid, container, serial)
        if target is not None:
            self.tools.processes.applications.work(target)

    def probe(self, key: Key, uid: str, container: str, serial: int, kind: str, turn: int) -> None:
        """Timer callback: run a probe."""
        found = self._find_running_container(key, uid, container, serial)
        if found is None:
            return
        pod, spec, runtime, state = found
        # A disconnected kubelet skips the probe but schedules the next one.
        if not self.heartbeats.alive(runtime.node):
            self.probing.postpone(pod, spec, state, kind, turn)
            return
        failure = state.probe_failure
        change = self.probing.due(pod, spec, runtime, state, kind, turn)
        if change == "kill":
            self.workers.probe_failed(pod, runtime, spec, state, kind)
        # The next sync may already restart the container.
        if change == "kill" or (change is None and state.probe_failure != failure):
            self._update_reasons(pod, runtime)
        if change is not None:
            self.enqueue(key)

    def deadline_passed(self, key: Key, uid: str, until: int) -> None:
        """Timer callback: fail a pod that has exceeded activeDeadlineSeconds."""
        runtime = self._pods.get(key)
        pod = self.informers.get("pods", key[1], key[0])
        # The deadline was changed after this timer had been set.
        if runtime is None or pod is None or runtime.uid != uid or runtime.active_until != until:
            return
        if runtime.finished or runtime.eviction is not None or not self.heartbeats.alive(runtime.node):
            return
        # The phase is Failed regardless of the containers' exit codes.
        self._evict(pod, runtime, {"phase": "Failed", "reason": "DeadlineExceeded", "message": messages.DEADLINE})
        self.recorder.event(pod, "Normal", "DeadlineExceeded", messages.DEADLINE, host=runtime.node)
        runtime.why = reason_for(pod, Code.POD_DEADLINE_EXCEEDED, seconds=pod["spec"]["activeDeadlineSeconds"])
        self.enqueue(key)

    def config_map_changed(self, old: Object | None, new: Object | None) -> None:
        """Informer handler: a ConfigMap changed."""
        self._source_changed(CONFIG_MAPS, old, new)

    def secret_changed(self, old: Object | None, new: Object | None) -> None:
        """Informer handler: a Secret changed."""
        self._source_changed(SECRETS, old, new)

    def _source_changed(self, resource: str, old: Object | None, new: Object | None) -> None:
        if self.tools.observations and new is not None:
            self._wake_reconfigured(new["metadata"]["namespace"])
        # Metadata changes are not visible to containers.
        if old is None and new is not None:
            # For a pod that has started without it, a new source was empty until now.
            self.changes.changed((resource, new["metadata"]["name"]), {"metadata": new["metadata"]}, self._pods)
        elif old is not None and (
            new is None or (old.get("data"), old.get("binaryData")) != (new.get("data"), new.get("binaryData"))
        ):
            source = (resource, old["metadata"]["name"])
            self.changes.changed(source, old, self._pods)
            for pod in self.informers.list("pods", old["metadata"]["namespace"]):
                runtime = self._pods.get(key_of(pod))
                if runtime is not None and any(source in (state.pinned or ()) for state in runtime.containers.values()):
                    self._update_reasons(pod, runtime)

    def _wake_reconfigured(self, namespace: str) -> None:
        """Let the exported Pods restart whose failing containers would now read other ConfigMaps or Secrets."""
        for pod in self.informers.list("pods", namespace):
            runtime = self._pods.get(key_of(pod))
            if runtime is not None and any(self.tools.failure_before_new_data(pod, one) for one in all_containers(pod)):
                runtime.exported = None
                self.enqueue(key_of(pod))

    def claim_changed(self, old: Object | None, new: Object | None) -> None:
        """Informer handler: a claim was bound, or its volume has grown."""
        if new is None or (old is not None and old.get("status") == new.get("status")):
            return
        namespace, name = new["metadata"]["namespace"], new["metadata"]["name"]
        grows = resize_state(new) == NODE_PENDING
        # Only resizes and phase changes affect pods.
        if not grows and (new.get("status") or {}).get("phase") == ((old or {}).get("status") or {}).get("phase"):
            return
        for pod in self.informers.pods_with_claim(namespace, name):
            runtime = self._pods.get(key_of(pod))
            if grows and runtime is not None and name in runtime.mounted:
                # The filesystem is expanded online.
                self.engine.call_soon(self.name, "grow_file_system", key_of(pod), name)
            elif runtime is not None and not grows:
                self.enqueue(key_of(pod))

    def driver_changed(self, old: Object | None, new: Object | None) -> None:
        """Informer handler: retry waiting pods, because a driver may no longer require attachment."""
        for key, runtime in self._pods.items():
            if runtime.awaits_disk:
                self.enqueue(key)

    def attachment_changed(self, old: Object | None, new: Object | None) -> None:
        """Informer handler: retry the pods that are waiting for a volume on the attachment's node."""
        if new is None or not (new.get("status") or {}).get("attached"):
            return
        # Look up pods by node, because a disk can be referenced by several PersistentVolumes or by none.
        for pod in self.informers.pods_on(new["spec"]["nodeName"]):
            runtime = self._pods.get(key_of(pod))
            if runtime is not None and runtime.awaits_disk:
                self.enqueue(key_of(pod))

    def grow_file_system(self, key: Key, name: str) -> None:
        """Expand a claim's filesystem online after its disk has been resized."""
        claim, runtime = self.informers.get(CLAIMS, name, key[0]), self._pods.get(key)
        pod = self.informers.get("pods", key[1], key[0])
        if claim is None or pod is None or runtime is None or not self.heartbeats.alive(runtime.node):
            return
        if resize_state(claim) == NODE_PENDING and not is_terminal(pod):
            # Now the claim's status can show the new size.
            self.client_of(runtime.node).update_status(CLAIMS, finish_resize(claim))
            text = messages.FILE_SYSTEM_RESIZED.format(volume=claim["spec"]["volumeName"], node=runtime.node)
            for obj in (pod, claim):
                self.recorder.event(obj, "Normal", "FileSystemResizeSuccessful", text, host=runtime.node)

    def volumes_synced(self, key: Key, uid: str, source: SourceKey) -> None:
        """Timer callback: update a pod's volumes after a ConfigMap or Secret changed."""
        runtime = self._pods.get(key)
        pod = self.informers.get("pods", key[1], key[0])
        if runtime is None or pod is None or runtime.uid != uid:
            return
        if self.heartbeats.alive(runtime.node):
            self.changes.refresh_volumes(pod, runtime, source)
            self.serving_revision += 1
            self.network_changed(None, None)
        # Postpone the sync while the kubelet is disconnected.
        else:
            self.changes.sync_later(key, runtime, source)

    # Requests from the API server

    def log(self, pod: Object, container: str, query: Mapping[str, str]) -> str:
        """Return a container's log. *query* holds the API's log options. Raises ApiError."""
        log = Log(self.queries.log(pod, container, query))
        log.notes = tuple(self.notes.of_log(pod, find_container(pod, container), log))
        runtime = self._pods.get(key_of(pod))
        if runtime is not None and (state := runtime.containers.get(container)) is not None:
            log.has_requests, log.unknown = bool(state.responses), state.unknown
        return log

    def connect(self, pod: Object, container: str, command: Sequence[str] = ()) -> ContainerConnection:
        """Open a connection to a running container that can start *command*. Raises ApiError."""
        connection = self.queries.connect(pod, container, command)
        if command:
            self.notes.note_exec(find_container(pod, container), command[0])
        return connection

    def execute(self, pod: Object, container: str, command: Sequence[str]) -> Object:
        """Run *command* in a container and return stdout, stderr and exitCode. Raises ApiError."""
        return self.queries.execute(pod, container, command)

    def files_changed(self, key: Key, uid: str, container: str, serial: int) -> None:
        """Recompute a script after others have changed its files."""
        found = self._find_running_container(key, uid, container, serial)
        if found is not None:
            self.starter.handle_file_change(*found)
            self.serving_revision += 1
            self.notes.collect(found[0], found[2])
            self.probing.wake(found[0], found[2])

    def exec_changed(self, key: Key, uid: str, container: str, serial: int) -> None:
        """Repeat the probes and apply the limits after an exec command has changed files or used resources."""
        found = self._find_running_container(key, uid, container, serial)
        if found is not None:
            pod, spec, runtime, state = found
            self.probing.wake(pod, runtime)
            # A server's responses may depend on the files.
            if self.tools.processes.servers.speaks_http(spec):
                self.serving_revision += 1
            self.network_changed(None, None)
            if state.demands:
                self.starter.handle_new_usage(pod, spec, state)


def images_of(runtime: PodRuntime) -> set[str]:
    """Return the images of a pod's containers, including stopped ones."""
    # Dead containers hold their image, too, until they are removed.
    return {runtime_names(container.image)[0] for container in runtime.containers.values() if container.image}
