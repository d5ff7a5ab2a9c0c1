"""Simulates access to etcd from a process in a pod.

With kubeadm, etcd listens on 127.0.0.1 and the control plane node's IP, and requires a client certificate from its own
CA. A backup pod therefore needs that IP or hostNetwork on that node, plus the certificate directory.
"""

import json
from collections.abc import Callable, Iterable, Sequence
from functools import partial
from typing import Protocol
from urllib.parse import parse_qsl

from k8scourse.kube.client.component import ComponentContext
from k8scourse.kube.etcd.certificates import CertificateError, handshake_problem, read_default
from k8scourse.kube.etcd.errors import EtcdError
from k8scourse.kube.etcd.members import LOOPBACK_HOSTS
from k8scourse.kube.etcd.service import Etcd
from k8scourse.kube.images.loading import LoadError
from k8scourse.kube.kubelet.runtime import PodRuntime, all_containers
from k8scourse.kube.kubelet.written_files import Mount, disk_mounts
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.well_known import CONTROL_PLANE_LABEL
from k8scourse.kube.networking.addresses import address_of
from k8scourse.kube.shell.machine import OPEN, TIMED_OUT, UNKNOWN, NetworkReply

_PORT = "2379"
_BAD_ARGUMENTS = 128


class CommandResult(Protocol):
    """What a command printed, and its exit code."""

    @property
    def exit_code(self) -> int: ...

    @property
    def stdout(self) -> str: ...

    @property
    def stderr(self) -> str: ...


class ControlPlanePrograms(Protocol):
    """The programs in the control plane's containers, if an addon simulates them."""

    def exit_message(self, pod: Object) -> str:
        """Return the error with which a mirror Pod's container exits, or an empty string."""
        ...

    def ignored_flags(self, pod: Object) -> list[str]:
        """Return the flags of a mirror Pod that were added, changed or removed without any effect."""
        ...

    def run_in_pod(self, words: Sequence[str], node_name: str, host_path: Callable[[str], str]) -> CommandResult:
        """Run an etcdctl or etcdutl command line for a container."""
        ...


def static_pod_error(context: ComponentContext, pod: Object) -> LoadError | None:
    """Return why the etcd or API server in a mirror Pod exits, or None."""
    programs = context.engine.services.find(ControlPlanePrograms)
    message = "" if programs is None else programs.exit_message(pod)
    return LoadError(1, message) if message else None


def call_etcd(context: ComponentContext, pod: Object, runtime: PodRuntime, request: str) -> NetworkReply:
    """Save a snapshot or run a command for a process in *pod* (kube/shell/etcd_programs.py), if it can connect.

    etcdutl finds the file under its host path if it is on the node's disk, and under its container path otherwise.
    """
    node = runtime.node
    endpoint, _, query = request.partition("://")[2].partition("?")
    params = dict(parse_qsl(query, keep_blank_values=True))
    mounts = [mount for one in all_containers(pod) for mount in disk_mounts(pod, one, runtime, context.informers)]
    host_path = partial(_host_path, mounts=mounts, node=node)
    programs = context.engine.services.find(ControlPlanePrograms)
    can_reach = _can_reach_etcd(context, pod, node, endpoint)
    if programs is not None and can_reach:
        output = programs.run_in_pod(json.loads(params["command"]), node, host_path)
        if "file" in params and output.stderr.startswith("Error: context deadline exceeded"):
            return NetworkReply(TIMED_OUT)
        return NetworkReply(OPEN, page=json.dumps([output.exit_code, output.stdout, output.stderr]))
    # The etcd Pods of minikube and of the operator have their own certificates and files, which are not simulated.
    runs_etcd = any((one.get("command") or [""])[0].rpartition("/")[2] == "etcd" for one in all_containers(pod))
    if "file" not in params or runs_etcd:
        return NetworkReply(UNKNOWN)
    try:
        problem = handshake_problem(params, lambda path: read_default(host_path(path)))
    except CertificateError as error:
        return NetworkReply(OPEN, page=json.dumps([_BAD_ARGUMENTS, "", f"Error: {error}\n"]))
    etcd = context.engine.services.require(Etcd)
    # To etcdctl, a failed TLS handshake looks like an unreachable server.
    if problem or not can_reach or params["endpoints"].startswith("http://"):
        return NetworkReply(TIMED_OUT)
    try:
        snapshot = etcd.snapshot()
    except EtcdError:
        return NetworkReply(TIMED_OUT)
    if any(params["file"].startswith(f"{mount.mount_path}/") for mount in mounts):
        etcd.files[host_path(params["file"]) or params["file"]] = snapshot
    return NetworkReply(OPEN, page=json.dumps([0, f"Snapshot saved at {params['file']}\nServer version 3.6.0\n", ""]))


def _can_reach_etcd(context: ComponentContext, pod: Object, node: str, endpoint: str) -> bool:
    host, _, port = endpoint.partition(":")
    nodes = (one for one in context.informers.list("nodes") if CONTROL_PLANE_LABEL in one["metadata"].get("labels", ()))
    members = {one["metadata"]["name"]: address_of(one) for one in nodes}
    # 127.0.0.1 is the pod itself unless it uses hostNetwork.
    is_here = host in LOOPBACK_HOSTS and node in members and bool(pod["spec"].get("hostNetwork"))
    return port == _PORT and (is_here or host in members.values())


def _host_path(path: str, mounts: Iterable[Mount], node: str) -> str:
    """Map a container path to its host path, or return "" if it is not on the node's disk."""
    own = f"node/{node}/"
    for mount in sorted(mounts, key=lambda mount: len(mount.mount_path), reverse=True):
        if path.startswith(f"{mount.mount_path}/"):
            place = f"{mount.disk}/{mount.sub_path}{path[len(mount.mount_path) + 1 :]}"
            return f"/{place.removeprefix(own)}" if place.startswith(own) else ""
    return ""
