"""Plans the pod creations and deletions for a DaemonSet rolling update.

Source: pkg/controller/daemon/update.go (rollingUpdate)
"""

from collections.abc import Callable, Mapping, Sequence
from types import MappingProxyType
from typing import NamedTuple

from k8scourse.kube.client.informers import Object
from k8scourse.kube.component_helpers.pod_status import is_pod_available
from k8scourse.kube.controllers import daemonset_rules as rules


class PodChanges(NamedTuple):
    """The names of the nodes that need a pod and of the pods to delete."""

    create: list[str]
    delete: list[str]


class RollingUpdatePlanner:
    """Plans a rolling update step from a DaemonSet's pods, grouped by node. An eligible node may have no pods."""

    def __init__(
        self,
        daemon_set: Object,
        pods: Mapping[str, Sequence[Object]],
        digest: str,
        desired: int,
        now: int,
        calm: Mapping[str, bool] = MappingProxyType({}),
    ) -> None:
        """*digest* is the hash of the newest revision, *desired* the number of nodes that should run a pod.

        *calm* has those of these nodes whose only pod is available and not terminating, and says whether it is updated.
        """
        self._digest = digest
        self._generation = rules.template_generation(daemon_set)
        self._min_ready: int = daemon_set["spec"].get("minReadySeconds", 0)
        self._now = now
        self._desired = desired
        self._surge = rules.max_surge(daemon_set, desired)
        self._unavailable = rules.max_unavailable(daemon_set, desired)
        # If both limits are 0, the update could never progress.
        if desired and not self._surge and not self._unavailable:
            self._unavailable = 1
        # A step can reach only the first calm nodes that are outdated. The others only count as available.
        outdated = [node for node in pods if node in calm and not calm[node]]
        reachable = set(outdated[: max(self._surge, self._unavailable)])
        self._pods = {node: present for node, present in pods.items() if node not in calm or node in reachable}
        self._left_out = len(pods) - len(self._pods)

    def changes(self, should_run: Callable[[str], bool]) -> PodChanges:
        """Return the next changes. *should_run* reports whether the named node should run a pod."""
        return self._plan_with_surge(should_run) if self._surge else self._plan_without_surge()

    def _available(self, pod: Object) -> bool:
        return is_pod_available(pod, self._min_ready, self._now)

    def _new_and_old(self, pods: Sequence[Object]) -> tuple[Object | None, Object | None] | None:
        """Return the node's (updated, outdated) pods, or None if there is more than one of either."""
        new: Object | None = None
        old: Object | None = None
        for pod in pods:
            # Ignore terminating pods.
            if "deletionTimestamp" in pod["metadata"]:
                continue
            if rules.is_updated(pod, self._digest, self._generation):
                if new is not None:
                    return None
                new = pod
            else:
                if old is not None:
                    return None
                old = pod
        return new, old

    def _plan_without_surge(self) -> PodChanges:
        """Plan a step without surge: each old pod is deleted before its replacement is created."""
        unavailable = 0
        unhealthy: list[str] = []
        candidates: list[str] = []
        for pods in self._pods.values():
            found = self._new_and_old(pods)
            # A node with neither pod or with both is in transition.
            if found is None or (found[0] is None) == (found[1] is None):
                unavailable += 1
                continue
            new, old = found
            if new is not None:
                unavailable += not self._available(new)
            # Unavailable old pods are deleted regardless of maxUnavailable.
            elif old is not None and not self._available(old):
                unhealthy.append(old["metadata"]["name"])
                unavailable += 1
            # Use node order for determinism. Upstream iterates over an unordered map.
            elif old is not None and unavailable < self._unavailable:
                candidates.append(old["metadata"]["name"])
        headroom = max(self._unavailable - unavailable, 0)
        return PodChanges([], unhealthy + candidates[:headroom])

    def _plan_with_surge(self, should_run: Callable[[str], bool]) -> PodChanges:
        """Plan a step with surge: each old pod is deleted once its replacement is available."""
        delete: list[str] = []
        leaving: list[str] = []
        create: list[str] = []
        candidates: list[str] = []
        surging = 0
        available = self._left_out
        for node, pods in self._pods.items():
            found = self._new_and_old(pods)
            if found is None:
                surging += 1
                continue
            new, old = found
            # The old pod serves until the new one is available.
            current = old if old is not None else new
            available += current is not None and self._available(current)
            if old is None:
                continue
            name = old["metadata"]["name"]
            if new is not None:
                if self._available(new):
                    delete.append(name)
                else:
                    surging += 1
            elif not self._available(old):
                # The old pod is already unavailable, so maxSurge does not limit its replacement.
                (create if should_run(node) else delete).append(node if should_run(node) else name)
            elif not should_run(node):
                leaving.append(name)
            elif surging < self._surge:
                candidates.append(node)
        # Delete pods from ineligible nodes only while more than the desired number are available.
        delete += leaving[: max(available - self._desired, 0)]
        return PodChanges(create + candidates[: max(self._surge - surging, 0)], delete)
