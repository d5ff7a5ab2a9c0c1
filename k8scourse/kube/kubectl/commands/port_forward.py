"""`kubectl port-forward`: makes a Pod's port available as localhost to curl and wget in the simulated shell.

Source: staging/src/k8s.io/kubectl/pkg/cmd/portforward/portforward.go.
"""

import re

from k8scourse.kube.kubectl import pod_containers, streaming
from k8scourse.kube.kubectl.errors import KubectlError, raise_all
from k8scourse.kube.kubectl.resource_builder import Builder
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.shell.events import Events, Forwarding

_FIRST_EPHEMERAL_PORT = 32768


def run(session: Session) -> Events:
    """Forward the ports until the command is stopped. Raises KubectlError or ApiError."""
    if len(session.words) < 2:
        raise session.usage("TYPE/NAME and list of ports are required for port-forward")
    infos, errors = Builder(session, names_of=("pods", [session.words[0]]), flatten=True).do().infos()
    raise_all(errors)
    # A workload or Service resolves to its first pod.
    pod = pod_containers.pods_of(session, infos[0], session.flag("pod-running-timeout"))[0]
    if (phase := pod["status"].get("phase")) != "Running":
        raise KubectlError(f"unable to forward port because pod is not running. Current status={phase}")
    metadata, ports = pod["metadata"], session.console.ports
    path = session.api.path(session.resource_of("v1", "Pod"), metadata["namespace"], metadata["name"], "portforward")
    try:
        connection = session.connect("POST", path)
    except ApiError as error:
        raise KubectlError(f"error upgrading connection: unable to upgrade connection: {error.message}") from error
    requested = ",".join(session.flag("address")) or "localhost"
    addresses = requested.replace("localhost", "127.0.0.1,[::1]").split(",")
    mappings: dict[int, int] = {}
    for word in session.words[1:]:
        local, remote = _parse_ports(word, infos[0].obj or {}, pod)
        local = local or max([_FIRST_EPHEMERAL_PORT - 1, *ports, *mappings]) + 1
        if local in ports:
            raise KubectlError(f"unable to listen on any of the requested ports: [{{{local} {remote}}}]")
        mappings[local] = remote

    def is_lost() -> bool:
        return not connection.is_open or bool(mappings.keys() - ports.keys())

    try:
        for local, remote in mappings.items():
            ports[local] = connection, remote
            for address in addresses:
                session.terminal.line(f"Forwarding from {address}:{local} -> {remote}")
        if not session.console.can_be_stopped:
            session.console.notes.append("Forwarding has ended. In a shell, add & to keep it running.")
            return
        yield from streaming.watch(
            session,
            lambda: not connection.is_open or bool(mappings.keys() - ports.keys()),
            Forwarding(pod, tuple(mappings)),
        )
    finally:
        refused = [local for local in mappings if ports.pop(local, None) is None]
    for local in refused:
        remote = mappings[local]
        session.terminal.err(
            f"an error occurred forwarding {local} -> {remote}: error forwarding port {remote} to pod: "
            f"dial tcp4 127.0.0.1:{remote}: connect: connection refused\n"
        )
    if refused or not connection.is_open:
        raise KubectlError("lost connection to pod")


def _parse_ports(word: str, target: Object, pod: Object) -> tuple[int, int]:
    """Resolve [LOCAL:]REMOTE to the local port (0 for any) and the container port."""
    local, colon, remote = word.rpartition(":")
    if not re.fullmatch("[0-9]{0,5}", local):
        raise KubectlError(f"error parsing local port '{local}'")
    default = 0
    if target["kind"] == "Service":
        found = [port for port in target["spec"].get("ports", ()) if remote in (str(port["port"]), port.get("name"))]
        if not found:
            raise KubectlError(f"Service {target['metadata']['name']} does not have a service port {remote}")
        default, remote = found[0]["port"], str(found[0]["targetPort"])
    named = {
        port.get("name"): port["containerPort"] for each in pod["spec"]["containers"] for port in each.get("ports", ())
    }
    number = int(remote) if re.fullmatch("[0-9]{1,5}", remote) else named.get(remote)
    if number is None:
        raise KubectlError(f"Pod '{pod['metadata']['name']}' does not have a named port '{remote}'")
    return int(local or 0) if colon else default or number, number
