"""A scenario backend with exclusive use of a disposable real control plane.

The original state is restored afterward. For a shared cluster, use real_backend.py.
"""

import time
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from typing import Any, cast

from k8scourse.cluster.config import parse_cluster_config
from k8scourse.kube.apiserver.request import resource_path
from k8scourse.kube.kinds.registry import Registry
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.timestamps import format_time
from k8scourse.scenario.backend import Backend
from k8scourse.scenario.response import ActionResponse
from tools.parity.real_backend import Connection, RealBackend, SimulatorOnlyError
from tools.parity.reporting_kubelet import FakeKubelets, call

_QUIET_PERIOD = 1.2
"""Seconds without a write before the cluster counts as settled. Job and EndpointSlice updates are batched for 1 s."""
_POLL_INTERVAL = 0.2
"""The polling interval, in seconds."""
_SETTLE_TIMEOUT = 30
"""The maximum time to wait for writes to stop, in seconds."""
_IGNORED_RESOURCES = ("componentstatuses", "ipaddresses", "apiservices", "events.events.k8s.io")
"""Resources that the API server manages itself or serves under two names."""


class DisposableBackend(RealBackend):
    """A real control plane whose fake kubelets run while the scenario waits."""

    def __init__(self, send: Connection) -> None:
        super().__init__(send)
        self._kubelets = FakeKubelets(send)

    def wait(self, seconds: float) -> None:
        end = time.monotonic() + seconds
        while (left := end - time.monotonic()) > 0:
            self._kubelets.report()
            time.sleep(min(left, _POLL_INTERVAL))

    def settle(self) -> None:
        """Wait until writes stop."""
        begun = changed = time.monotonic()
        seen = ""
        while self._wrote and time.monotonic() < min(changed + _QUIET_PERIOD, begun + _SETTLE_TIMEOUT):
            # Any list response includes the store's revision, and this list is small.
            revision = call(self._send, "GET", "/api/v1/podtemplates")["metadata"]["resourceVersion"]
            if revision != seen:
                seen, changed = revision, time.monotonic()
            self.wait(_POLL_INTERVAL)
        self._wrote = False

    def load_fixture(self, obj: Mapping[str, Any]) -> ActionResponse:
        """Create or replace an object, and write its status."""
        url = self.url(obj["kind"], obj["apiVersion"], namespace=obj["metadata"].get("namespace"))
        answer = self.request("POST", url, body=obj)
        if answer.code == 409:
            answer = self.request("PUT", f"{url}/{obj['metadata']['name']}", body=obj)
        if answer.ok and (status := obj.get("status")):
            name = answer.body["metadata"]["name"]
            call(self._send, "PATCH", f"{url}/{name}/status", {"status": status})
            self._kubelets.unmanaged_uids.add(answer.body["metadata"]["uid"])
            conditions = {one["type"]: one["status"] for one in status.get("conditions", ())}
            if obj["kind"] == "Node" and conditions.get("Ready") == "True":
                self._kubelets.nodes[name] = 0
        return answer

    def try_request(self, method: str, url: str, **identity: Any) -> ActionResponse:
        """Send a request as a dry run."""
        dry = "" if method == "GET" else f"{'&' if '?' in url else '?'}dryRun=All"
        return self.request(method, url + dry, **identity)


@contextmanager
def disposable_backend(send: Connection, config: Mapping[str, Any]) -> Iterator[Backend]:
    """Yield a backend with the configured nodes. Raises OnlySimulated if anything else is configured."""
    if more := sorted(config.keys() - {"nodes"}):
        raise SimulatorOnlyError(f"a cluster configuration with {', '.join(more)}")
    found = _list_all_objects(send)
    try:
        made = DisposableBackend(send)
        for node in parse_cluster_config({**config, "clock": format_time(time.time_ns())}).nodes:
            made.load_fixture(node)
        yield cast("Backend", made)
    finally:
        _restore(send, found)


def _list_all_objects(send: Connection) -> dict[str, Object]:
    """Return all objects of built-in kinds by URL."""
    found: dict[str, Object] = {}
    for one in Registry():
        if "delete" in one.verbs and not one.group_resource.startswith(_IGNORED_RESOURCES):
            place = (one.group, one.version, one.plural)
            for obj in call(send, "GET", f"{resource_path(*place)}?resourceVersion=0")["items"]:
                found[resource_path(*place, obj["metadata"].get("namespace", ""), obj["metadata"]["name"])] = obj
    return found


def _content(obj: Object) -> Object:
    """Return an object without its status and server-managed metadata."""
    metadata = {key: obj["metadata"][key] for key in ("name", "labels", "annotations") if key in obj["metadata"]}
    return {**{key: value for key, value in obj.items() if key != "status"}, "metadata": metadata}


def _restore(send: Connection, found: Mapping[str, Object]) -> None:
    """Delete new objects and restore changed ones until controllers stop creating more. Raises RuntimeError."""
    for _ in range(_SETTLE_TIMEOUT):
        now = _list_all_objects(send)
        new = sorted(now.keys() - found.keys(), reverse=True)  # owners, in /apis, before their pods
        for url in new:
            call(send, "DELETE", url, {"gracePeriodSeconds": 0, "propagationPolicy": "Background"})
            if now[url]["metadata"].get("finalizers"):
                call(send, "PATCH", url, {"metadata": {"finalizers": None}})
        for url, obj in found.items():
            if url not in now:
                call(send, "POST", url.rpartition("/")[0], _content(obj))
            elif "/leases/" not in url and _content(now[url]) != _content(obj):
                call(send, "PUT", url, _content(obj))
        if not new:
            return
        # The namespace controller waits five seconds before deleting content.
        time.sleep(6 if any(url.rpartition("/")[0] == "/api/v1/namespaces" for url in new) else _QUIET_PERIOD / 2)
    raise RuntimeError("cannot restore the original state of the control plane; start a new one")
