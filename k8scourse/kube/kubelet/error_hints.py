"""Names the setting behind an error that a container's program, its probe or the runtime has printed."""

import re
from collections.abc import Iterator
from itertools import pairwise
from typing import Any

from k8scourse.kube.images.listening import is_api_backed, volume_at
from k8scourse.kube.images.starting import inaccessible_directory
from k8scourse.kube.kubelet.namespaces import block_file_system
from k8scourse.kube.kubelet.processes import Processes
from k8scourse.kube.kubelet.runtime import Target
from k8scourse.kube.kubelet.users import owner_of_process, security_context
from k8scourse.kube.kubelet.writable import write_obstacles
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.shell.paths import absolute
from k8scourse.kube.shell.tree import Directory, File, find

Hint = tuple[str, dict[str, Any]]
"""The name of an entry in analysis/reasons/words.yaml, and its facts."""

_MAX_ERROR_LENGTH = 2000
"""How much of an error is searched. A container can make it arbitrarily long."""


def error_hints(processes: Processes, target: Target, error: str) -> list[Hint]:
    """Return what explains an error of a container."""
    error = error[:_MAX_ERROR_LENGTH]
    about_path = list(_inaccessible_path(processes, target, error)) or _forbidden_program(processes, target, error)
    return [*_known_errors(processes, target, error), *about_path]


def _known_errors(processes: Processes, target: Target, error: str) -> Iterator[Hint]:
    pod, spec, runtime, state = target
    probes = [value for field, value in spec.items() if field.endswith("Probe")]
    if "statuscode: 403" in error and (root := processes.image(spec).root):
        yield "no_index_page", {"root": root}
    if re.search(r"ch(own|grp): .*not permitted", error):
        yield "chown_refused", {}
    if re.search(r"chmod: .*not permitted", error):
        yield "chmod_refused", {}
    if re.search(r'"[^"]* [^"]*": (executable file not found|stat )', error):
        yield "program_has_spaces", {}
    yield from _unsplit_arguments(spec, probes, error)
    found = re.search(r"Name:\s+(([\w-]+)\.\S+)", error)
    if found and f"can't find {found[2]}.svc." in error:
        yield "nslookup_searches", {"full_name": found[1]}
    if (
        "data directory has files in it" in error
        and (server := processes.image(spec).server)
        and server.empty_directory
    ):
        yield "lost_and_found", {"path": server.empty_directory[1]}
    if "to rootfs at" in error:
        yield "directory_on_file", {}
    if "sysctl: error setting key" in error:
        yield "sysctl_refused", {}
    if re.search("Unable to lock database|/var/lib/dpkg/lock", error):
        yield "install_refused", {}
    if state.probes and (name := re.search(r"\$[({]?\w+[)}]?", error)) and name[0] in str(probes):
        yield "variable_unexpanded", {"variable": name[0]}
    for name, value in processes.variables(pod, spec, runtime, state).items() if "tcp://" in error else ():
        if re.fullmatch(r"\D+_PORT", name) and value.startswith("tcp://") and value in error:
            yield "service_link", {"variable": name, "value": value}
    if "refused" in error and state.probes and (cause := processes.servers.loopback_cause(spec)):
        yield "only_localhost", {"cause": cause}
    refused = re.search(r":(\d+): connect: connection refused", error) if state.probes else None
    if refused and (ports := processes.servers.ports(spec)) and int(refused[1]) not in ports:
        yield "other_port", {"ports": " and ".join(map(str, sorted(ports))), "port": refused[1]}
    if re.search(r"dial tcp (127\.0\.0\.1|localhost)", error) and state.probes and not pod["spec"].get("hostNetwork"):
        yield "probe_has_host", {}
    account = pod["spec"].get("serviceAccountName", "default")
    if f'User "system:serviceaccount:{pod["metadata"]["namespace"]}:{account}" cannot' in error:
        hint = "default_account_forbidden" if account == "default" else "account_forbidden"
        yield hint, {"account": account, "refusal": error}


def _unsplit_arguments(spec: Object, probes: list[Object], error: str) -> Iterator[Hint]:
    """Yield the argument with spaces that a program has taken for the name of one file."""
    if "No such file" not in error:
        return
    commands = [[*(spec.get("command") or ()), *(spec.get("args") or ())]]
    commands += [probe["exec"].get("command") or [] for probe in probes if probe.get("exec")]
    for command in commands:
        for previous, argument in pairwise(command):
            is_script = re.fullmatch(r"-\w*c", previous)
            if " " in argument.strip() and argument in error and not is_script:
                yield "argument_has_spaces", {"argument": argument}
                return


def _inaccessible_path(processes: Processes, target: Target, error: str) -> Iterator[Hint]:
    """Yield why the first path in *error* is inaccessible."""
    pod, spec, runtime, state = target
    named = re.search(r"(?<![\w/])/[\w./-]+|[\w./-]+(?='?: (Permission denied|Read-only))", error)
    if named is None or not state.serial:
        return
    image = processes.image(spec)
    path = absolute(named[0], spec.get("workingDir") or image.workdir)
    message, cause = write_obstacles(pod, spec, image)(path)
    volume, is_denied = volume_at(pod, spec, path), "Permission denied" in error
    if volume and (f'{path}": permission denied' in error or "code 126" in error):
        yield "mounted_not_executable" if is_api_backed(pod, spec, path) else "not_executable", {"path": path}
    elif is_denied and is_api_backed(pod, spec, path):
        yield "not_accessible", {"path": path}
    elif message and message in error:
        yield "not_writable", {"path": path, "cause": cause}
    elif is_denied:
        # Building the container's files is slow, and every failed HTTP probe has a path in its error.
        machine = processes.machine(pod, spec, runtime, state, state.started_at)
        obstacle = machine.write_obstacle(path)
        if not obstacle:
            return
        place, node = obstacle
        facts = {"path": path, "user": machine.identity.user, "place": place, "volume": volume["name"]}
        facts |= {"owner": f"{node.owner.user}:{node.owner.group}", "mode": node.mode}
        # fsGroup is applied before the init containers run.
        helps = bool(block_file_system(pod, volume, runtime)) and not pod["spec"].get("initContainers")
        yield "volume_has_other_owner", facts | {"lacks_fs_group": helps, "needs_chown": not helps}


def _forbidden_program(processes: Processes, target: Target, error: str) -> Iterator[Hint]:
    """Yield why the container's user may not execute a program of its image."""
    pod, spec, _, _ = target
    image = processes.image(spec)
    named = re.search(r'exec: "([^"]+)":.* permission denied', error)
    if named is None or image.tree is None:
        return
    path = absolute(named[1], spec.get("workingDir") or image.workdir)
    who = owner_of_process(pod, spec, image)
    place = inaccessible_directory(image.tree, path, who) or path
    node = find(image.tree, place)
    if isinstance(node, File) and not node.mode & 0o111:
        yield "not_executable", {"path": path}
    elif isinstance(node, File | Directory):
        source = "the image's USER" if security_context(pod, spec).get("runAsUser") is None else "runAsUser"
        facts = {"path": path, "user": who.user, "source": source}
        facts["place"] = "the file" if place == path else f"the directory {place}"
        yield "not_executable_by_user", facts | {"owner": f"{node.owner.user}:{node.owner.group}", "mode": node.mode}
