"""Lists the assumptions that the simulator makes about a container, other than those about its commands."""

import re
from collections.abc import Iterator, Mapping, Sequence
from http import HTTPStatus
from posixpath import basename

from k8scourse.kube.apiserver.admission.pod_security_checks import SAFE_SYSCTLS
from k8scourse.kube.apiserver.admission.service_account import MOUNT_PATH
from k8scourse.kube.component_helpers.pod_references import claim_name
from k8scourse.kube.component_helpers.project_images import NGINX_CONTROLLER, has_image
from k8scourse.kube.component_helpers.turns import Turn
from k8scourse.kube.images.behavior import process_of
from k8scourse.kube.images.image import Image
from k8scourse.kube.images.listening import API_BACKED_VOLUMES, is_api_backed, may_configure
from k8scourse.kube.images.loading import binary_of
from k8scourse.kube.kubelet.mounted_programs import comes_from_volume
from k8scourse.kube.kubelet.node_files import is_unlisted
from k8scourse.kube.kubelet.pod_network import MAX_BACKENDS
from k8scourse.kube.kubelet.probe_actions import FAILURE, resolve_port
from k8scourse.kube.kubelet.probing import FIELDS
from k8scourse.kube.kubelet.processes import Processes, path_of
from k8scourse.kube.kubelet.runtime import RUNNING, ContainerRuntime, PodRuntime, Target
from k8scourse.kube.kubelet.users import security_context
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.networking.request_trace import ENDPOINT, LEFT, REACHED, RequestTrace
from k8scourse.kube.shell.assumed import Kind
from k8scourse.kube.shell.machine import OPEN
from k8scourse.kube.shell.network_programs import PROGRAMS as NETWORK_PROGRAMS
from k8scourse.kube.shell.tree import EMPTY, find
from k8scourse.kube.storage.well_known import PROVISIONED_BY

_SIMULATED_VOLUMES = frozenset(
    (*API_BACKED_VOLUMES, "emptyDir", "ephemeral", "hostPath", "image", "persistentVolumeClaim", "name")
)
_STATIC_SOURCES = ("csi", "fc", "hostPath", "iscsi", "local", "nfs")
UNSIMULATED_FIELDS = ("runtimeClassName", "resourceClaims", "hostUsers")
_VARIABLE_PREFIXES = {
    "mysqld": "MYSQL",
    "mariadbd": "MYSQL|MARIADB",
    "postgres": "POSTGRES",
    "mongod": "MONGO",
    "rabbitmq-server": "RABBITMQ",
}
_BASH_SYNTAX = r"<<<|/dev/tcp/|\{\d+\.\.\d+\}|\[\[ |\$\{\w+(:\d|/)|(?<!\S)(source|function) |&>| == "
_SYSTEM_DIRECTORY = re.compile(r"/(etc|(usr/)?(local/)?(s?bin|lib(64)?)|usr(/local)?)/?")
_PORT_OPTION = re.compile(r"--?(port|listen|text)\b")


def unchecked(
    processes: Processes, pod: Object, container: Object, runtime: PodRuntime, state: ContainerRuntime
) -> Iterator[str]:
    """Yield one sentence for each assumption."""
    image, name = processes.image(container), container["name"]
    if image.fixed or not state.serial:
        return
    if image.has_unknown_tag:
        yield f"the image {container['image']} is newer than any known version; it is assumed to exist"
    if image.application is not None and state.changed_source:
        yield (
            f"{state.changed_source} is changed or missing in the working directory of container {name}; "
            f"the simulator runs only the original source of {image.application.name}"
        )
    elif image.application is not None and image.is_built and image.unknown_paths and state.launch:
        yield f"image {container['image']} is assumed to have the libraries that {image.application.name} needs"
    yield from _unchecked_fields(pod, container, runtime)
    yield from _unchecked_script(container, image, " ".join(process_of(container, image)))
    yield from _unchecked_responses(processes, pod, runtime, state)
    has_worked = state.state == RUNNING or (state.termination is not None and state.termination.exit_code == 0)
    if has_worked and processes.startup_error(pod, container, runtime, state) is None:
        yield from _built_image_assumptions(pod, container, image)
    if state.state != RUNNING:
        return
    if image.listens and not image.listed:
        yield from _unchecked_settings(pod, container, image, processes.variables(pod, container, runtime, state))
    if processes.updates.is_crowded((pod, container, runtime, state)):
        yield f"container {name} shares a volume with many scripts, whose writes it is assumed not to need"
    if state.data_user:
        yield f"pod {state.data_user} uses the same data directory; the effect on the data is not simulated"
    is_replaced = (
        image.root and comes_from_volume(container, [image.root]) and not is_api_backed(pod, container, image.root)
    )
    is_assumed = is_replaced and processes.servers.status(container, "/", pod) == HTTPStatus.OK
    if is_assumed and f"{image.root}/index.html" not in processes.files(pod, container, runtime, state):
        yield f"{image.root} has no index.html; a real server may respond with 403, which is not simulated"
    for kind, hook in (container.get("lifecycle") or {}).items():
        command = (hook.get("exec") or {}).get("command") if kind != "stopSignal" else None
        if command and _is_assumed(processes, (pod, container, runtime, state), command):
            yield f"the {kind} hook of container {name} is not simulated; it is assumed to succeed at once"
        elif kind == "postStart" and _uses_network(hook):
            yield (
                f"the postStart hook of container {name} is assumed to complete instantly; "
                "a real kubelet waits for it before it starts the next container"
            )
    yield from _unchecked_probes(processes, (pod, container, runtime, state))


def _unchecked_probes(processes: Processes, target: Target) -> Iterator[str]:
    _, container, _, state = target
    name = container["name"]
    needs_password = "--requirepass" in " ".join(process_of(container, processes.image(container)))
    assumed = assumed_probes(processes, target)
    for kind, probe in _passing_probes(container, state).items():
        if needs_password and "redis-cli" in " ".join((probe.get("exec") or {}).get("command") or ()):
            yield f"Redis passwords are not simulated; the {kind} of container {name} is assumed to authenticate"
        if kind in assumed:
            doubt = _although(probe_mismatch(processes, container, probe))
            yield f"the result of the {kind} of container {name} is not simulated; it is assumed to succeed{doubt}"


def assumed_probes(processes: Processes, target: Target) -> list[str]:
    """Return the fields, such as `readinessProbe`, of a running container's probes that succeed only by assumption."""
    pod, container, _, state = target
    image = processes.image(container)
    if image.fixed or state.state != RUNNING:
        return []
    assumed = []
    for kind, probe in _passing_probes(container, state).items():
        if command := (probe.get("exec") or {}).get("command"):
            is_unknown = _is_assumed(processes, target, command)
        else:
            is_unknown = not image.is_declared and _is_probe_assumed(processes, pod, container, probe)
        if is_unknown:
            assumed.append(kind)
    return assumed


def _passing_probes(container: Object, state: ContainerRuntime) -> dict[str, Object]:
    """Return the probes by field, except those that fail. A failure is always simulated, and never assumed."""
    failing = [FIELDS[kind] for kind, run in (state.probes or {}).items() if run.last == FAILURE]
    kinds = ("startupProbe", "livenessProbe", "readinessProbe")
    return {kind: container[kind] for kind in kinds if container.get(kind) and kind not in failing}


def _is_probe_assumed(processes: Processes, pod: Object, container: Object, probe: Object) -> bool:
    """Return whether a probe over the network succeeds only because the port or the response is not known."""
    if processes.application_ports(pod, container) is not None or has_image(container, NGINX_CONTROLLER):
        return False
    ports = processes.servers.ports(container)
    if ports is None:
        return True
    # Without ports of its own, the container is probed through another one in its Pod.
    if not ports or "httpGet" not in probe:
        return False
    # The status of a server with a document root follows from its files.
    return not (processes.image(container).root or processes.servers.is_simulated(pod, container, "/"))


def probe_mismatch(processes: Processes, container: Object, probe: Object) -> str:
    """Return a clause if a probe uses a port that the image's EXPOSE does not name, or ""."""
    action = probe.get("httpGet") or probe.get("tcpSocket") or probe.get("grpc") or {}
    port = resolve_port(action.get("port"), container)
    return processes.servers.exposure_mismatch(container, port) if port else ""


def _although(clause: str) -> str:
    return f", although {clause}" if clause else ""


def _is_assumed(processes: Processes, target: Target, command: Sequence[str]) -> bool:
    """Return whether a probe or hook starts a command whose result is not simulated."""
    if processes.missing_program(*target, command) is not None:
        return False
    result = processes.execute(*target, command)
    return result is None or any(entry.kind is not Kind.OMISSION for entry in result.assumed)


def _uses_network(hook: Object) -> bool:
    words = re.findall(r"[\w-]+", " ".join((hook.get("exec") or {}).get("command") or ()))
    return "httpGet" in hook or not NETWORK_PROGRAMS.keys().isdisjoint(words)


def _built_image_assumptions(pod: Object, container: Object, image: Image) -> Iterator[str]:
    """Yield the assumptions about the files, the user and the compiled program of a locally built image."""
    if image.unknown_base:
        yield f"the base image {image.unknown_base} is not known; it is assumed to exist and to run the program"
    elif image.tree is not None and not image.knows_files:
        yield f"image {container['image']} is only partly simulated; its files and configuration are assumed to work"
    elif image.unknown_paths:
        paths = ", ".join(dict.fromkeys(image.unknown_paths))
        yield f"the files copied to {paths} are not simulated; they are assumed to be complete and to run in this image"
    context = security_context(pod, container)
    if image.inherits_user and context.get("runAsNonRoot") and context.get("runAsUser") is None:
        yield f"the USER of the base image of {container['image']} is not known; it is assumed to satisfy runAsNonRoot"
    program = "".join(process_of(container, image)[:1])
    binary = binary_of(image, program, path_of(container, image), container.get("workingDir") or image.workdir)
    if binary is not None and binary.loader:
        yield f"{program} is dynamically linked; its other libraries and symbol versions are assumed to exist"
    if binary is not None and image.knows_files and not image.is_open and not find(image.tree or EMPTY, "/etc/ssl"):
        yield f"image {container['image']} has no CA certificates; {program} is assumed to verify no TLS certificates"


def _unchecked_script(container: Object, image: Image, line: str) -> Iterator[str]:
    """Yield the parts of a command line whose result depends on the image's shell."""
    # The interpreter handles a known sh itself.
    syntax = "/dev/tcp/" if image.programs or image.lacks else _BASH_SYNTAX
    if re.match(r"(/bin/)?sh -\w*c ", line) and (found := re.search(syntax, line)):
        yield f"`{found[0].strip()}` in container {container['name']} is Bash syntax; sh is assumed to support it"
    if re.search(r"\bRANDOM\b", line):
        yield f"container {container['name']} uses RANDOM, so this is only one of the possible results"


def _unchecked_responses(
    processes: Processes, pod: Object, runtime: PodRuntime, state: ContainerRuntime
) -> Iterator[str]:
    """Yield the successful requests whose response came from something that is not simulated."""
    for url, replies in state.latest_replies.items():
        successes = [reply for reply in replies if reply.outcome == OPEN]
        if not successes or not url.startswith(("http", "tcp:", "udp:")):
            continue
        reply = max(successes, key=lambda success: success.is_placeholder)
        trace = processes.network(pod, runtime, state).trace(url, Turn(replies.index(reply)))
        target = url.partition("#")[0]
        if len(replies) == MAX_BACKENDS:
            yield f"the responses from {target} are assumed to repeat after {MAX_BACKENDS} requests"
        if trace.server is None:
            if trace.reaches_api_server:
                continue
            is_assumed = trace.outcome in (REACHED, LEFT) and trace.code is None
            doubt = ""
        else:
            server_pod, server = trace.server
            accepts_any_port = processes.servers.ports(server, server_pod) is None
            is_assumed = reply.is_placeholder or accepts_any_port
            doubt = (_although(trace.doubt) or _undeclared_port(trace, server)) if accepts_any_port else ""
        if is_assumed:
            yield f"the response from {target} is not simulated; the request is assumed to succeed{doubt}"
        elif url.startswith("https:"):
            yield f"the certificate of {target} is not verified; it is assumed to be trusted"


def _undeclared_port(trace: RequestTrace, server: Object) -> str:
    """Return a clause if the container *server* declares ports, but not the one at which a request arrives, or ""."""
    declared = [str(port["containerPort"]) for port in server.get("ports") or ()]
    ports = [hop.name.rpartition(":")[2] for hop in trace.hops if hop.kind == ENDPOINT]
    if not declared or not ports or ports[-1] in declared:
        return ""
    return f", although it arrives at port {ports[-1]} and the container declares only {', '.join(declared)}"


def _unchecked_fields(pod: Object, container: Object, runtime: PodRuntime) -> Iterator[str]:
    """Yield the fields and volumes whose effect depends on the node or on a server outside the cluster."""
    spec, context = pod["spec"], security_context(pod, container)
    fields = [name for name in UNSIMULATED_FIELDS if name in spec]
    fields += [name for name in ("seccompProfile", "appArmorProfile") if "localhostProfile" in context.get(name, ())]
    for name in fields:
        yield f"{name} is not simulated and has no effect; the node is assumed to support it"
    for name in (one["name"] for one in context.get("sysctls") or ()):
        if name.replace("/", ".") not in SAFE_SYSCTLS:
            yield f"the sysctl {name} is assumed to be allowed; by default, a kubelet rejects the pod (SysctlForbidden)"
    for path in (mount["mountPath"] for mount in container.get("volumeMounts") or ()):
        if _SYSTEM_DIRECTORY.fullmatch(path):
            yield f"a volume hides the image's {path}; container {container['name']} is assumed not to need it"
    whole = [mount["name"] for mount in container.get("volumeMounts") or () if not mount.get("subPath")]
    if container.get("command") and len(whole) > len(set(whole)):
        yield f"container {container['name']} mounts a volume twice; a process sees its own writes at only one path"
    mounted = {mount["name"] for mount in container.get("volumeMounts") or ()}
    for volume in (one for one in spec.get("volumes") or () if one["name"] in mounted):
        start, source = f"volume {volume['name']}", volume
        if bound := runtime.mounted.get(claim_name(pod, volume) or ""):
            is_static = PROVISIONED_BY not in (bound["metadata"].get("annotations") or {})
            source = {name: bound["spec"][name] for name in _STATIC_SOURCES if is_static and name in bound["spec"]}
        for kind in source.keys() - _SIMULATED_VOLUMES:
            yield f"the {kind} storage behind {start} is not simulated; it is assumed to exist and be accessible"
        host = source.get("hostPath")
        if host and not host.get("type", "").endswith("OrCreate") and is_unlisted(host["path"]):
            yield f"the node's {host['path']} ({start}) is not simulated; it is assumed to exist and be accessible"


def _unchecked_settings(pod: Object, container: Object, image: Image, variables: Mapping[str, str]) -> Iterator[str]:
    """Yield the files, options and variables that configure a catalog server but are not interpreted."""
    argv, server, name = process_of(container, image), image.server, container["name"]
    if server is not None and not server.is_started_by(argv):
        if any(server.command[0] in re.split(r"[\s;/]", word) for word in argv):
            yield f"a script starts {server.command[0]} in container {name}; its settings are assumed to be valid"
        return
    for path in (mount["mountPath"] for mount in container.get("volumeMounts") or ()):
        if server is not None and server.config:
            is_read = may_configure(path, image, argv) or path.startswith("/docker-entrypoint")
        else:
            is_read = is_api_backed(pod, container, path) and path != MOUNT_PATH
        if is_read:
            yield f"the configuration at {path} is not interpreted; it is assumed to be valid"
    # The catalog lists all paths that the web servers write to, but not those of other servers.
    if (container.get("securityContext") or {}).get("readOnlyRootFilesystem") and not image.http:
        yield f"container {name} is assumed to have a volume wherever its server writes (readOnlyRootFilesystem)"
    if (
        server is not None
        and server.memory
        and (probe := container.get("startupProbe") or container.get("livenessProbe"))
    ):
        seconds = probe.get("initialDelaySeconds", 0) + probe["periodSeconds"] * (probe["failureThreshold"] - 1)
        yield f"container {name} is assumed to start instantly; its probe restarts it if it needs more than {seconds}s"
    if server is None and container.get("command"):
        return
    words = " ".join(argv).split()
    settings = [word.partition("=")[0] for word in words if re.match(r"--?\w\w", word) and not _PORT_OPTION.match(word)]
    if server is not None and (prefix := _VARIABLE_PREFIXES.get(server.command[0])):
        # Service links have the same prefix.
        own = re.compile(rf"({prefix})_(?!(\w+_)?(SERVICE|PORT))")
        settings += [one for one in variables if own.match(one) and one not in server.variables]
        if container.get("command") and basename(argv[0]) not in server.entrypoint:
            yield f"command replaces the entrypoint script of container {name}; the server is assumed to start anyway"
    if settings:
        yield f"these settings of container {name} are assumed to be valid: {', '.join(dict.fromkeys(settings))}"
