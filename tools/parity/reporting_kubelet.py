"""Fake kubelets that report node and pod status without running containers, like KWOK.

They share no code with the simulated kubelet, which keeps the comparison independent.
"""

import json
import time
from collections.abc import Mapping
from typing import Any

from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.timestamps import format_micro_time, format_time
from tools.parity.real_backend import Connection, SimulatorOnlyError

_LEASES = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases"
_LEASE_RENEW_SECONDS = 10
"""The Lease renewal interval, in seconds."""
_CONDITIONS = ("PodReadyToStartContainers", "Initialized", "Ready", "ContainersReady", "PodScheduled")
_UNSUPPORTED_FIELDS = {"command", "args", "readinessProbe", "livenessProbe", "startupProbe", "lifecycle", "envFrom"}
"""Container fields that require a real kubelet."""


def call(send: Connection, method: str, url: str, body: Any = None, *, patch: str = "merge-patch") -> Object:
    """Send a request and return the decoded object or Status."""
    form = f"application/{patch}+json" if method == "PATCH" else "application/json"
    return json.loads(send(method, url, None if body is None else json.dumps(body), {"content-type": form})[1])


class FakeKubelets:
    """Fake kubelets for all `nodes`, driven by calls to `report`."""

    def __init__(self, send: Connection) -> None:
        self._send = send
        self.nodes: dict[str, float] = {}
        """The time of the last heartbeat, by node name."""
        self.unmanaged_uids: set[str] = set()
        """The UIDs of pods whose status is set by the scenario."""
        self._addresses = 0

    def report(self) -> None:
        """Renew Leases, start bound pods and remove terminating ones.

        Raises OnlySimulated if a pod needs a real kubelet.
        """
        for name, renewed in self.nodes.items():
            if time.monotonic() - renewed > _LEASE_RENEW_SECONDS:
                self.nodes[name] = time.monotonic()
                spec = {"holderIdentity": name, "renewTime": format_micro_time(time.time_ns())}
                if call(self._send, "PATCH", f"{_LEASES}/{name}", {"spec": spec})["kind"] == "Status":
                    call(self._send, "POST", _LEASES, {"metadata": {"name": name}, "spec": spec})
        for pod in call(self._send, "GET", "/api/v1/pods?resourceVersion=0")["items"] if self.nodes else ():
            if pod["spec"].get("nodeName") in self.nodes and pod["metadata"]["uid"] not in self.unmanaged_uids:
                self._sync(pod)

    def _sync(self, pod: Object) -> None:
        metadata, phase = pod["metadata"], pod["status"]["phase"]
        url = f"/api/v1/namespaces/{metadata['namespace']}/pods/{metadata['name']}"
        same = {"uid": metadata["uid"]}  # Do not match a replacement pod with the same name.
        if "deletionTimestamp" not in metadata:
            if phase == "Pending":
                change = {"metadata": same, "status": self._running_status(pod["spec"])}
                call(self._send, "PATCH", f"{url}/status", change, patch="strategic-merge-patch")
        elif phase in ("Pending", "Running"):
            call(self._send, "PATCH", f"{url}/status", {"metadata": same, "status": {"phase": "Failed"}})
        elif metadata["deletionGracePeriodSeconds"]:
            call(self._send, "DELETE", url, {"gracePeriodSeconds": 0, "preconditions": same})

    def _running_status(self, spec: Mapping[str, Any]) -> Object:
        if "initContainers" in spec or any(_UNSUPPORTED_FIELDS & one.keys() for one in spec["containers"]):
            raise SimulatorOnlyError("a kubelet that runs programs")
        now = format_time(time.time_ns())
        self._addresses += 1
        runs = {"ready": True, "started": True, "restartCount": 0, "state": {"running": {"startedAt": now}}}
        return {
            "phase": "Running",
            "startTime": now,
            "podIP": f"10.244.{self._addresses // 250}.{self._addresses % 250 + 1}",
            "conditions": [{"type": kind, "status": "True", "lastTransitionTime": now} for kind in _CONDITIONS],
            "containerStatuses": [{"name": one["name"], "image": one["image"], **runs} for one in spec["containers"]],
        }
