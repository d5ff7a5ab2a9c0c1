"""Names the setting behind an error that a container's program, its probe or the runtime has printed."""

from __future__ import annotations

import re
from collections.abc import Iterator

from k8scourse.kube.images.listening import is_api_backed, volume_at
from k8scourse.kube.kubelet.namespaces import block_file_system
from k8scourse.kube.kubelet.processes import Processes
from k8scourse.kube.kubelet.runtime import Target
from k8scourse.kube.kubelet.writable import write_obstacles
from k8scourse.kube.shell.paths import absolute

_MAX_ERROR_LENGTH = 2000
"""How much of an error is searched. A container can make it arbitrarily long."""


def error_hints(processes: Processes, target: Target, error: str) -> list[str]:
    """Return clauses that follow the words "The container"."""
    error = error[:_MAX_ERROR_LENGTH]
    return [*_known_errors(processes, target, error), *_inaccessible_path(processes, target, error)]


def _known_errors(processes: Processes, target: Target, error: str) -> Iterator[str]:
    pod, spec, runtime, state = target
    probes = [value for field, value in spec.items() if field.endswith("Probe")]
    if "statuscode: 403" in error and (root := processes.image(spec).root):
        yield f"has no index.html in the requested directory of {root}; a volume there hides the image's files"
    if re.search(r"ch(own|grp): .*not permitted", error):
        yield "cannot change owners: that requires root with the CHOWN capability; use fsGroup instead"
    if re.search(r"chmod: .*not permitted", error):
        yield "cannot change the mode of a file that it does not own, even with fsGroup"
    if re.search(r'"[^"]* [^"]*": (executable file not found|stat )', error):
        yield "has a program name that contains spaces; put each argument in a separate list item"
    if "to rootfs at" in error:
        yield "mounts a directory onto a file; to mount one file, set subPath to a key that the volume has"
    if "sysctl: error setting key" in error:
        yield "cannot set a sysctl: /proc/sys is read-only unless the container is privileged and runs as root"
    if re.search("Unable to lock database|/var/lib/dpkg/lock", error):
        yield "cannot install packages: that requires root and a writable root filesystem; add them to the image"
    if state.probes and (name := re.search(r"\$[({]?\w+[)}]?", error)) and name[0] in str(probes):
        yield f"gets {name[0]} unexpanded in a probe, which runs without a shell; use sh -c and $NAME"
    for name, value in processes.variables(pod, spec, runtime, state).items() if "tcp://" in error else ():
        if re.fullmatch(r"\D+_PORT", name) and value.startswith("tcp://") and value in error:
            yield f"gets {name}={value} from the Service with that name; set enableServiceLinks to false"
    if "refused" in error and state.probes and (cause := processes.servers.loopback_cause(spec)):
        yield f"listens only on localhost because {cause}"
    refused = re.search(r":(\d+): connect: connection refused", error) if state.probes else None
    if refused and (ports := processes.servers.ports(spec)) and int(refused[1]) not in ports:
        yield f"listens on port {' and '.join(map(str, sorted(ports)))}, and not on {refused[1]}"
    if re.search(r"dial tcp (127\.0\.0\.1|localhost)", error) and state.probes and not pod["spec"].get("hostNetwork"):
        yield "is probed from the node, so 127.0.0.1 is the node; remove the probe's host field"


def _inaccessible_path(processes: Processes, target: Target, error: str) -> Iterator[str]:
    """Yield why the first path in *error* is inaccessible."""
    pod, spec, runtime, state = target
    named = re.search(r"(?<![\w/])/[\w./-]+|[\w./-]+(?='?: (Permission denied|Read-only))", error)
    if named is None or not state.serial:
        return
    machine = processes.machine(pod, spec, runtime, state, state.started_at)
    path = absolute(named[0], machine.directory)
    message, cause = write_obstacles(pod, spec, processes.image(spec))(path)
    volume, is_denied = volume_at(pod, spec, path), "Permission denied" in error
    if volume and (f'{path}": permission denied' in error or "code 126" in error):
        remedy = "set the volume's defaultMode to 0755" if is_api_backed(pod, spec, path) else "use chmod +x"
        yield f"cannot execute {path}: its mode does not allow it; {remedy}"
    elif is_denied and is_api_backed(pod, spec, path):
        yield f"cannot access {path}: its mode does not allow it; set fsGroup or the volume's defaultMode"
    elif message and message in error:
        yield f"cannot write to {path}: {cause}"
    elif is_denied and (obstacle := machine.write_obstacle(path)):
        place, node = obstacle
        owner = f"{node.owner.user}:{node.owner.group}"
        cause = f"{place} in volume {volume['name']} has owner {owner} and mode {node.mode:04o}"
        # fsGroup is applied before the init containers run.
        helps = block_file_system(pod, volume, runtime) and not pod["spec"].get("initContainers")
        remedy = "the pod sets no fsGroup" if helps else "change its owner in an init container"
        yield f"cannot write to {path}: it runs as UID {machine.identity.user}, and {cause}; {remedy}"
