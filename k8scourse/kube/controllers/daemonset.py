"""The DaemonSet controller, which runs one pod on every eligible node.

Source: pkg/controller/daemon/daemon_controller.go
"""

from typing import Any, Self

from k8scourse.kube.client.component import ComponentContext
from k8scourse.kube.client.informers import Key, Object
from k8scourse.kube.component_helpers.pod_status import is_pod_ready
from k8scourse.kube.component_helpers.taints import taint_text
from k8scourse.kube.component_helpers.tolerations import find_untolerated_taint
from k8scourse.kube.component_helpers.verdicts import judge_each
from k8scourse.kube.controllers import daemonset_history as history
from k8scourse.kube.controllers import daemonset_rules as rules
from k8scourse.kube.controllers.backoff import Backoff
from k8scourse.kube.controllers.daemonset_nodes import surplus_pods
from k8scourse.kube.controllers.daemonset_update import PodChanges, RollingUpdatePlanner
from k8scourse.kube.controllers.owning_controller import OwningController
from k8scourse.kube.controllers.pod_control import create_pod, delete_pods, slow_start, unready_reason
from k8scourse.kube.controllers.revision_history import REVISIONS
from k8scourse.kube.machinery.objects import controller_of
from k8scourse.kube.machinery.reasons import Code, reason_for
from k8scourse.kube.machinery.status import ApiError

SECOND = 1_000_000_000
BURST_REPLICAS = 250
"""The maximum number of pods to create or delete in one sync."""
# The backoff for pods that fail repeatedly on the same node.
INITIAL_BACKOFF, MAX_BACKOFF = SECOND, 15 * 60 * SECOND

SELECTING_ALL = ("SelectingAll", "This daemon set is selecting all pods. A non-empty selector is required.")
FAILED_POD = ("FailedDaemonPod", "Found failed daemon pod {namespace}/{name} on node {node}, will try to kill it")
SUCCEEDED_POD = (
    "SucceededDaemonPod",
    "Found succeeded daemon pod {namespace}/{name} on node {node}, will try to delete it",
)

PodsByNode = dict[str, list[Object]]


class DaemonSetController(OwningController):
    """Creates, replaces and deletes the pods of DaemonSets, node by node."""

    name = "daemonset-controller"
    user = "system:serviceaccount:kube-system:daemon-set-controller"
    resource = history.DAEMON_SETS
    kind = "DaemonSet"

    def __init__(self, context: ComponentContext) -> None:
        super().__init__(context)
        self._failed = Backoff(INITIAL_BACKOFF, MAX_BACKOFF)

    def start(self) -> None:
        """Watch daemon sets, their revisions, pods and nodes."""
        self.informers.subscribe(self.resource, self.name, "enqueue_object")
        self.informers.subscribe(REVISIONS, self.name, "revision_changed")
        self.informers.subscribe("pods", self.name, "pod_changed")
        self.informers.subscribe("nodes", self.name, "node_changed")

    def copy_state(self, source: Self) -> None:
        """Copy the work queue and the failed pod backoff."""
        super().copy_state(source)
        self._failed = source._failed.fork()

    # event handlers

    def revision_changed(self, old: Object | None, new: Object | None) -> None:
        """Informer handler: enqueue the owner of a changed or deleted revision."""
        # Ignore revisions that the controller just created.
        if old is not None or controller_of(new or {"metadata": {}}) is None:
            self.enqueue_owners(old, new)

    def pod_changed(self, old: Object | None, new: Object | None) -> None:
        """Informer handler: enqueue the pod's owner, or the DaemonSets that could adopt it."""
        owner = self.enqueue_owners(old, new)
        if owner is None or old is None or new is None:
            return
        min_ready = owner["spec"].get("minReadySeconds", 0)
        # No event is sent when minReadySeconds elapses, so schedule a sync.
        if min_ready and is_pod_ready(new) and not is_pod_ready(old):
            key = (owner["metadata"]["namespace"], owner["metadata"]["name"])
            # Add one second so that the sync does not run too early.
            self.enqueue_after(key, (min_ready + 1) * SECOND)

    def node_changed(self, old: Object | None, new: Object | None) -> None:
        """Informer handler: recheck a node that is new or whose labels or taints changed."""
        if new is None or not self.informers.list(self.resource):
            return
        # Ignore status updates. Only labels and taints affect eligibility.
        if old is not None:
            same_labels = old["metadata"].get("labels") == new["metadata"].get("labels")
            if same_labels and old["spec"].get("taints") == new["spec"].get("taints"):
                return
        self.engine.call_soon(self.name, "check_node", new["metadata"]["name"])

    def check_node(self, name: str) -> None:
        """Enqueue the DaemonSets that need to add or remove a pod on a node (syncNodeUpdate)."""
        node = self.informers.get("nodes", name)
        if node is None:
            return
        owners = [controller_of(pod) for pod in self.informers.pods_on(name)]
        present = {owner["uid"] for owner in owners if owner is not None}
        for daemon_set in self.informers.list(self.resource):
            metadata = daemon_set["metadata"]
            verdict, scheduled = rules.daemon_pod(daemon_set).verdict(node), metadata["uid"] in present
            misscheduled = (daemon_set.get("status") or {}).get("numberMisscheduled", 0)
            # Sync if an existing pod must be removed or a missing pod must be created.
            changed = not verdict.keep or misscheduled > 0 if scheduled else verdict.run
            if changed:
                self.enqueue((metadata["namespace"], metadata["name"]))

    # reconciliation

    def sync(self, key: Key) -> None:
        """Reconcile a DaemonSet's pods, revisions, and status."""
        daemon_set = self.informers.get(self.resource, key[1], key[0])
        if daemon_set is None or "deletionTimestamp" in daemon_set["metadata"]:
            return
        if not daemon_set["spec"].get("selector"):
            self.recorder.event(daemon_set, "Warning", *SELECTING_ALL)
            return
        self._failed.forget_expired(self.engine.now)
        # Sync revisions first, because pods are labeled with the revision hash.
        current, old = history.construct_history(self, daemon_set, self.claim("pods", daemon_set))
        digest = history.revision_hash(current)
        try:
            self._update(daemon_set, digest, old)
        finally:
            # Update the status even if a request failed.
            self._update_status(daemon_set, digest)

    def _update(self, daemon_set: Object, digest: str, old: list[Object]) -> None:
        pods = self._pods_by_node(daemon_set)
        changes = self._plan_changes(daemon_set, pods, digest)
        self._apply(daemon_set, changes, digest, Code.NODE_NEEDS_DAEMON, Code.DAEMON_UNWANTED)
        strategy = (daemon_set["spec"].get("updateStrategy") or {}).get("type")
        # Continue a rolling update only when no pods need to be created or deleted.
        if not changes.create and not changes.delete and strategy == "RollingUpdate":
            changes = self._plan_rolling_update(daemon_set, pods, digest)
            self._apply(daemon_set, changes, digest, Code.DAEMON_SURGES, Code.DAEMON_OUTDATED)
        history.clean_up(self, daemon_set, old, self.claim("pods", daemon_set))

    def _pods_by_node(self, daemon_set: Object) -> PodsByNode:
        """Group the DaemonSet's pods by target node, excluding terminal pods that are being deleted."""
        pods = self.claim("pods", daemon_set)
        nodes = judge_each(rules.occupied_node, pods, owner=daemon_set["metadata"]["uid"])
        found: PodsByNode = {node: [] for node in nodes if node is not None}
        for node, pod in zip(nodes, pods, strict=True):
            if node is not None:
                found[node] += [pod]
        return found

    def _node_facts(self, daemon_set: Object) -> list[rules.NodeFacts]:
        template = daemon_set["spec"]["template"]
        return judge_each(rules.node_facts, self.informers.list("nodes"), template, owner=daemon_set["metadata"]["uid"])

    def _oldest_pod_facts(self, daemon_set: Object, pods: PodsByNode, digest: str) -> dict[str, rules.PodFacts]:
        """Describe one pod of each node. Of two pods in the middle of an update, the older one counts."""
        oldest = [min(present, key=rules.oldest_first) if present[1:] else present[0] for present in pods.values()]
        min_ready = daemon_set["spec"].get("minReadySeconds", 0)
        arguments = digest, rules.template_generation(daemon_set), min_ready, self.engine.now if min_ready else 0
        facts = judge_each(rules.pod_facts, oldest, *arguments, owner=daemon_set["metadata"]["uid"])
        return dict(zip(pods, facts, strict=True))

    def _settled_nodes(self, daemon_set: Object, pods: PodsByNode, digest: str) -> dict[str, rules.PodFacts]:
        """Return the nodes that have one pod, which is running."""
        facts = self._oldest_pod_facts(daemon_set, pods, digest)
        return {name: pod for name, pod in facts.items() if pod.is_running and not pods[name][1:]}

    # nodes that need a pod, and pods that should not be there

    def _plan_changes(self, daemon_set: Object, pods: PodsByNode, digest: str) -> PodChanges:
        changes = PodChanges([], [])
        nodes = self._node_facts(daemon_set)
        settled = self._settled_nodes(daemon_set, pods, digest)
        for verdict in nodes:
            name = verdict.name
            if verdict.keep and name in settled:
                continue
            present = pods.get(name, [])
            # The controller chooses the node, and the scheduler only binds the pod.
            if verdict.run and not present:
                changes.create.append(name)
            elif verdict.keep:
                self._plan_node_changes(daemon_set, name, present, digest, changes, needed=verdict.run)
            else:
                changes.delete.extend(_names(pod for pod in present if "deletionTimestamp" not in pod["metadata"]))
        self._explain_gaps(daemon_set, nodes, pods)
        known = {node.name for node in nodes}
        for name, present in pods.items():
            if name not in known:
                # Delete unscheduled pods whose node no longer exists. The pod garbage collector handles scheduled ones.
                changes.delete.extend(_names(pod for pod in present if not pod["spec"].get("nodeName")))
        return changes

    def _explain_gaps(self, daemon_set: Object, nodes: list[rules.NodeFacts], pods: PodsByNode) -> None:
        """Give the reasons why nodes have no ready pod."""
        pattern = rules.daemon_pod(daemon_set)
        selected = [node for node in nodes if node.is_selected]
        eligible = [node.name for node in selected if node.run]
        nodes_by_taint: dict[str, list[str]] = {}
        for node, facts in zip(self.informers.list("nodes"), nodes, strict=True):
            is_empty = facts.is_selected and not facts.run and facts.name not in pods
            if is_empty and (taint := find_untolerated_taint(node["spec"].get("taints") or (), pattern.tolerations)):
                nodes_by_taint.setdefault(taint_text(taint), []).append(facts.name)
        for taint, names in nodes_by_taint.items():
            self.wait(reason_for(daemon_set, Code.DAEMON_NOT_TOLERATED, nodes=names, taint=taint))
        if not selected:
            labels = [f"{key}={value}" for key, value in pattern.affinity.node_selector.items()]
            self.wait(reason_for(daemon_set, Code.DAEMON_SELECTS_NO_NODE, labels=labels))
        present = [pod for name in eligible if name in pods for pod in pods[name]]
        self.wait(unready_reason(daemon_set, present, len(eligible)))

    def _plan_node_changes(
        self, daemon_set: Object, node: str, pods: list[Object], digest: str, changes: PodChanges, *, needed: bool
    ) -> None:
        """Add the pod creations and deletions for a node on which pods may keep running."""
        running: list[Object] = []
        for pod in pods:
            phase = (pod.get("status") or {}).get("phase")
            if "deletionTimestamp" in pod["metadata"]:
                continue
            if phase == "Failed":
                # Back off to avoid a hot loop with a kubelet that rejects every pod.
                if self._may_delete_failed_pod(daemon_set, node):
                    self._record_pod_event(daemon_set, "Warning", FAILED_POD, pod, node)
                    changes.delete.append(pod["metadata"]["name"])
            elif phase == "Succeeded":
                self._record_pod_event(daemon_set, "Normal", SUCCEEDED_POD, pod, node)
                changes.delete.append(pod["metadata"]["name"])
            else:
                running.append(pod)
        # With surge, the new pod need not wait until the failed one is gone.
        if not running and needed and rules.max_surge(daemon_set, 1) > 0:
            changes.create.append(node)
        changes.delete.extend(surplus_pods(daemon_set, running, digest, self.engine.now))

    def _may_delete_failed_pod(self, daemon_set: Object, node: str) -> bool:
        """Return whether the backoff allows deleting a failed pod. If not, schedule a retry."""
        metadata = daemon_set["metadata"]
        # The key includes the generation, so a spec change resets the backoff.
        key = (metadata["uid"], (daemon_set.get("status") or {}).get("observedGeneration", 0), node)
        wait = self._failed.wait(key, self.engine.now)
        if wait is not None:
            self.enqueue_after((metadata["namespace"], metadata["name"]), wait)
            return False
        self._failed.next(key, self.engine.now)
        return True

    def _record_pod_event(self, daemon_set: Object, kind: str, words: tuple[str, str], pod: Object, node: str) -> None:
        reason, text = words
        metadata = pod["metadata"]
        text = text.format(namespace=metadata["namespace"], name=metadata["name"], node=node)
        self.recorder.event(daemon_set, kind, reason, text)

    # applying changes

    def _plan_rolling_update(self, daemon_set: Object, pods: PodsByNode, digest: str) -> PodChanges:
        desired = dict.fromkeys([node.name for node in self._node_facts(daemon_set) if node.run])
        # Nodes without a pod take part in the update: they count as unavailable.
        everywhere = pods | {name: [] for name in desired if name not in pods}
        settled = self._settled_nodes(daemon_set, pods, digest)
        calm = {name: pod.is_updated for name, pod in settled.items() if pod.is_available and name in desired}
        update = RollingUpdatePlanner(daemon_set, everywhere, digest, len(desired), self.engine.now, calm)
        return update.changes(lambda name: name in desired)

    def _apply(self, daemon_set: Object, changes: PodChanges, digest: str, to_create: Code, to_remove: Code) -> None:
        """Create pods on nodes and delete pods, at most BURST_REPLICAS each (syncNodes); raises ApiError."""
        # The rest follows in the next sync.
        nodes, to_delete = changes.create[:BURST_REPLICAS], changes.delete[:BURST_REPLICAS]
        if not nodes and not to_delete:
            return
        failure: ApiError | None = None
        if nodes:
            template = rules.pod_template(daemon_set, digest)
            with self.because(reason_for(daemon_set, to_create)):
                _, failure = slow_start(
                    # Create pods in batches of 1, 2, 4, 8, ... so that a common failure wastes few requests.
                    len(nodes),
                    lambda index: create_pod(self, rules.for_node(template, nodes[index]), daemon_set),
                )
        if to_delete:
            with self.because(reason_for(daemon_set, to_remove)):
                delete_pods(self, to_delete, daemon_set)
        # Deletions are made even if creations have failed.
        if failure is not None:
            raise failure

    # status

    def _update_status(self, daemon_set: Object, digest: str) -> None:
        pods = self._oldest_pod_facts(daemon_set, self._pods_by_node(daemon_set), digest)
        min_ready = daemon_set["spec"].get("minReadySeconds", 0)
        desired = scheduled = misscheduled = ready = updated = available = 0
        for node in self._node_facts(daemon_set):
            if not node.run:
                # A pod on a node that should have none.
                misscheduled += node.name in pods
                continue
            desired += 1
            if node.name not in pods:
                continue
            pod = pods[node.name]
            scheduled += 1
            ready += pod.is_ready
            available += pod.is_available
            updated += pod.is_updated
        optional = {
            "observedGeneration": daemon_set["metadata"].get("generation", 0),
            "updatedNumberScheduled": updated,
            "numberAvailable": available,
            "numberUnavailable": desired - available,
        }
        counts: dict[str, Any] = {
            "currentNumberScheduled": scheduled,
            "numberMisscheduled": misscheduled,
            "desiredNumberScheduled": desired,
            "numberReady": ready,
            # These fields are omitempty. The others are always present.
            **{field: count for field, count in optional.items() if count},
        }
        self._store_status(daemon_set, counts)
        # Sync again when the ready pods become available.
        if min_ready and ready != available:
            metadata = daemon_set["metadata"]
            self.enqueue_after((metadata["namespace"], metadata["name"]), min_ready * SECOND)

    def _store_status(self, daemon_set: Object, counts: dict[str, Any]) -> None:
        before = daemon_set.get("status") or {}
        kept = {field: before[field] for field in ("collisionCount", "conditions") if field in before}
        status = {**counts, **kept}
        if status != before:
            self.client.update_status(self.resource, {**daemon_set, "status": status})


def _names(pods: Any) -> list[str]:
    return [pod["metadata"]["name"] for pod in pods]
