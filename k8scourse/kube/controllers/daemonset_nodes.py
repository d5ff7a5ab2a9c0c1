"""Finds the surplus DaemonSet pods on a node.

Source: pkg/controller/daemon/daemon_controller.go (podsShouldBeOnNode)
"""

from collections.abc import Sequence

from k8scourse.kube.client.informers import Object
from k8scourse.kube.component_helpers.pod_status import is_pod_available, is_pod_ready
from k8scourse.kube.controllers import daemonset_rules as rules
from k8scourse.kube.controllers.template_hash import REVISION_HASH


def surplus_pods(daemon_set: Object, running: Sequence[Object], digest: str, now: int) -> list[str]:
    """Return the names of a node's surplus *running* pods at *now* (nanoseconds since the Unix epoch).

    Without surge, only the oldest pod is kept. With surge, the oldest pod of revision *digest* is kept, and so is the
    oldest outdated pod while it is ready and the new one is not yet available.
    """
    pods = sorted(running, key=rules.oldest_first)
    if rules.max_surge(daemon_set, 1) <= 0:
        return [pod["metadata"]["name"] for pod in pods[1:]]
    if len(pods) <= 1:
        return []
    new: Object | None = None
    old: Object | None = None
    surplus: list[str] = []
    for pod in pods:
        if (pod["metadata"].get("labels") or {}).get(REVISION_HASH) == digest:
            if new is None:
                new = pod
                continue
        elif old is None:
            old = pod
            continue
        surplus.append(pod["metadata"]["name"])
    if new is not None and old is not None:
        min_ready = daemon_set["spec"].get("minReadySeconds", 0)
        # Delete the old pod if it is not ready or its replacement is available.
        if not is_pod_ready(old) or is_pod_available(new, min_ready, now):
            surplus.append(old["metadata"]["name"])
    return surplus
