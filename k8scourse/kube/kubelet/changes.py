"""Propagates ConfigMap and Secret changes to the pods that use them.

Running containers keep the old environment variables and subPath files. Volumes are updated at the next pod sync,
within 90 s (a one-minute period plus up to 30 s of jitter).

Sources: pkg/kubelet/kubelet.go (syncFrequency 1m), pkg/kubelet/pod_workers.go workerResyncIntervalJitterFactor
"""

from collections.abc import Mapping
from zlib import crc32

from k8scourse.kube.client.informers import Key
from k8scourse.kube.images.behavior import process_of
from k8scourse.kube.kubelet.dependencies import KUBELET, SECOND, Dependencies
from k8scourse.kube.kubelet.probing import ProbeManager
from k8scourse.kube.kubelet.runtime import PodRuntime, SourceKey, all_containers
from k8scourse.kube.kubelet.sources import used_by_volume, volumes_with
from k8scourse.kube.machinery.objects import Object, key_of

SYNC_PERIOD = 60
JITTER = 30


class SourceChanges:
    """Tracks the stale ConfigMap and Secret versions that pods still see."""

    def __init__(self, tools: Dependencies, probing: ProbeManager) -> None:
        self._tools = tools
        self._probing = probing

    def changed(self, source: SourceKey, old: Object, pods: Mapping[Key, PodRuntime]) -> None:
        """Handle a change to *source*, whose previous version was *old*."""
        namespace = old["metadata"]["namespace"]
        for key, runtime in pods.items():
            if key[0] != namespace:
                continue
            pod = self._tools.informers.get("pods", key[1], key[0])
            has_started = any(state.serial for state in runtime.containers.values())
            if pod is not None and has_started and volumes_with(pod, source):
                # After several changes between syncs, the volumes still show the version before the first.
                runtime.pinned.setdefault(source, old)
                if not runtime.finished:
                    self.sync_later(key, runtime, source)

    def sync_later(self, key: Key, runtime: PodRuntime, source: SourceKey) -> None:
        """Schedule the pod's volumes to be updated from *source* at its next sync."""
        time = self.next_sync(runtime)
        self._tools.engine.call_at(time, KUBELET, "volumes_synced", key, runtime.uid, source)

    def next_sync(self, runtime: PodRuntime) -> int:
        """Return the time of the pod's next periodic sync in nanoseconds. Each pod has a fixed period of 60 to 90 s."""
        # Deriving the jitter from the uid spreads out the syncs deterministically.
        period = (SYNC_PERIOD + crc32(runtime.uid.encode()) % (JITTER + 1)) * SECOND
        return runtime.started_at + ((self._tools.now - runtime.started_at) // period + 1) * period

    def refresh_volumes(self, pod: Object, runtime: PodRuntime, source: SourceKey) -> None:
        """Update the pod's volumes from *source*, unless it has been deleted and is required."""
        uses = (use for volume in pod["spec"].get("volumes") or () for use in used_by_volume(volume))
        is_optional = all(part.get("optional") for key, part in uses if key == source)
        # The kubelet keeps the existing files if it cannot fetch a required source.
        if is_optional or self._tools.informers.get(*source, pod["metadata"]["namespace"]) is not None:
            previous = runtime.copy()
            runtime.pinned.pop(source, None)
            self._update_files(pod, previous, pod, runtime)

    def metadata_changed(self, old: Object, new: Object, runtime: PodRuntime) -> None:
        """Update the volumes of a pod at once if its labels or annotations have changed, which causes a sync."""
        if any(old["metadata"].get(field) != new["metadata"].get(field) for field in ("labels", "annotations")):
            self._update_files(old, runtime, new, runtime)
            for source in () if runtime.finished else runtime.pinned:
                self._tools.engine.call_soon(KUBELET, "volumes_synced", key_of(new), runtime.uid, source)

    def _update_files(self, old_pod: Object, old_runtime: PodRuntime, pod: Object, runtime: PodRuntime) -> None:
        processes = self._tools.processes
        for container in all_containers(pod):
            state = runtime.containers.get(container["name"])
            if state is not None and state.serial and process_of(container, processes.image(container)):
                before = processes.projected_files(old_pod, container, old_runtime, state)
                after = processes.projected_files(pod, container, runtime, state)
                if before != after:
                    processes.updates.projected((pod, container, runtime, state), before, after)
        # An exec probe may read one of these files.
        self._probing.wake(pod, runtime)
