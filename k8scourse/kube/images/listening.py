"""Determines which ports a container listens on and what it serves.

Ports come from the cluster configuration (`listens`) or the image catalog. Any other image is assumed to listen on
every port, because a container's `ports` field is only informational.
"""

import re
from collections.abc import Mapping, Sequence
from posixpath import basename, dirname, normpath
from typing import Any, Protocol
from urllib.parse import unquote

from k8scourse.kube.component_helpers.http_messages import HttpRequest, HttpResponse
from k8scourse.kube.images.application import Launch
from k8scourse.kube.images.behavior import EXAMPLE_REGISTRY, Images, image_for, process_of
from k8scourse.kube.images.image import Image
from k8scourse.kube.shell.filesystem import FileSystem, StoredFile
from k8scourse.kube.shell.paths import is_within
from k8scourse.kube.shell.process import READ, Identity
from k8scourse.kube.shell.servers import may_listen
from k8scourse.kube.shell.tree import File, Node

Container = Mapping[str, Any]

_NGINX_ERROR_PAGE = StoredFile.of(File(None, 497))
"""50x.html, of which only the size is known."""
_CONFIG_DIRECTORIES = ("/etc/", "/usr/local/etc/", "/usr/local/apache2/conf")
"""A volume mounted here may configure a server to use other ports."""
_LOOPBACK_OPTION = re.compile(
    r"(?<!\S)--?(?:bind|bind_ip|bind-address|listen)[= ](?:127\.0\.0\.1|localhost)(?::(\d+))?(?= -|$)"
)
_PORT_FROM_VARIABLE = re.compile(r"(?:port|listen)[= ]\S{0,256}?\$")
_NGINX_WORKER = Identity(101, 101, (101,), frozenset())
"""The user to which nginx switches if it starts as root."""
API_BACKED_VOLUMES = ("configMap", "secret", "downwardAPI", "projected")
"""Volume types whose content comes entirely from API objects."""


def listening_ports(container: Container, images: Images) -> frozenset[int] | None:
    """Return the ports that a running *container* listens on, or None if any port is assumed to be open."""
    image = image_for(container, images)
    argv = process_of(container, image)
    if image.application is not None:
        literals = {entry["name"]: entry["value"] for entry in container.get("env") or () if "value" in entry}
        launch = image.application.launch(argv, dict(image.env) | literals)
        if isinstance(launch, Launch):
            return frozenset({launch.port})
    # The cluster configuration takes precedence over the command.
    if image.is_declared and image.listens is not None:
        return image.listens
    if argv and not image.fixed and not may_listen(tuple(argv)):
        return frozenset()
    # A custom command in an image without a known server could listen anywhere.
    if image.listens is None or (argv and not image.listens):
        return None
    # A mounted configuration may open other ports, so assume any port rather than wrongly refuse a connection.
    paths = [mount["mountPath"] for mount in container.get("volumeMounts") or ()]
    if any(may_configure(path, image, argv) for path in paths) or _is_reconfigured(container, image):
        return None
    if _PORT_FROM_VARIABLE.search(" ".join(argv)):
        return None
    for variable in container.get("env") or ():
        if variable["name"] == image.port_variable:
            # A server with several ports keeps its other ones.
            is_known = len(image.listens) == 1 and re.fullmatch("[0-9]{1,5}", variable.get("value", ""))
            return frozenset({int(variable["value"])}) if is_known else None
    return _ports_in_command(" ".join(argv)) or image.listens


def may_configure(path: str, image: Image, argv: Sequence[str]) -> bool:
    """Return whether the server of *image* may read settings from a volume that is mounted at *path*."""
    if path != image.root and path in " ".join(argv):
        return True
    if image.server is not None and image.server.config:
        return any(is_within(path, dirname(config)) for config in image.server.config)
    return path.startswith(_CONFIG_DIRECTORIES)


def _ports_in_command(command_line: str) -> frozenset[int]:
    """Extract the ports from a command line such as `--port 6380` or `-listen=:8080`."""
    # Match broadly: --port, --http-port, -listen-address=:8080.
    found = re.findall(r"(?:port|listen)[= ]\S{0,256}?(\d{2,5})\b|(?<!\S)-p (\d{2,5})(?!\S)", command_line)
    return frozenset(int(long or short) for long, short in found)


def loopback_cause(container: Container, images: Images, port: int | None = None) -> str:
    """Return why *container* accepts connections (to *port*, if given) only from its own pod, or ""."""
    image, command = image_for(container, images), container.get("command") or ()
    line = " ".join(process_of(container, image))
    # A script may start several servers.
    if image.listed or re.search(r"[&\n]", line.strip()):
        return ""
    if (option := _LOOPBACK_OPTION.search(line)) and (port is None or option[1] in (None, str(port))):
        return f"it is started with {option[0]}"
    server = image.server
    if server is None or not server.bind_option or not command or basename(command[0]) != server.command[0]:
        return ""
    if re.search(rf" ({server.bind_option}|--config|-f )", line):
        return ""
    return f"command replaces the image's entrypoint, and {server.command[0]} is started without {server.bind_option}"


def volume_at(pod: Container, container: Container, path: str) -> dict[str, Any]:
    """Return the volume that contains *path*, or an empty object."""
    over = [mount for mount in container.get("volumeMounts") or () if is_within(path, mount["mountPath"].rstrip("/"))]
    name = max(over, key=lambda mount: len(mount["mountPath"]))["name"] if over else None
    return next((volume for volume in pod["spec"].get("volumes") or () if volume["name"] == name), {})


def is_api_backed(pod: Container, container: Container, path: str) -> bool:
    """Return whether *path* is in a volume whose files are all known, such as a ConfigMap."""
    return not volume_at(pod, container, path).keys().isdisjoint(API_BACKED_VOLUMES)


def has_page(container: Container, path: str, images: Images) -> bool:
    """Return whether *container* responds to an HTTP request for *path* with 200 rather than 404."""
    image = image_for(container, images)
    return _is_reconfigured(container, image) or image.pages is None or path.partition("?")[0] in image.pages


def _is_reconfigured(container: Container, image: Image) -> bool:
    """Return whether a mounted configuration, or one that a script writes, may define any location."""
    folders = [dirname(path) for path in image.server.config] if image.server else []
    line = " ".join(process_of(container, image))
    if any(folder in line for folder in folders):
        return True
    return any(is_within(mount["mountPath"], one) for mount in container.get("volumeMounts") or () for one in folders)


def _is_forbidden(pod: Container, container: Container, image: Image, document: Node | None) -> bool:
    """Return whether the workers of an nginx that was started as root cannot read *document*."""
    has_user = image.user or any(
        (one.get("securityContext") or {}).get("runAsUser") for one in (pod["spec"], container)
    )
    return image.has_access_log and not has_user and document is not None and not _NGINX_WORKER.may(READ, document)


def default_files(container: Container, image: Image) -> dict[str, str]:
    """Return the documents of a catalog web server, except those that a volume may replace."""
    if not image.root or image.tree is not None:
        return {}
    files = {_document(image.root, "/"): image.page}
    if image.has_access_log:
        files[f"{image.root}/50x.html"] = _NGINX_ERROR_PAGE
    mounts = [mount["mountPath"] for mount in container.get("volumeMounts") or ()]
    return {path: text for path, text in files.items() if not any(is_within(path, mount) for mount in mounts)}


def _document(root: str, path: str) -> str:
    name = unquote(path.partition("?")[0])
    return root + normpath(f"/{name.lstrip('/')}{'/index.html' if name.endswith('/') else ''}".replace("//", "/"))


def page_of(container: Container, path: str, files: Mapping[str, str], host_name: str, images: Images) -> str:
    """Return the response body for *path*: a matching file from *files*, or the image's default page."""
    image = image_for(container, images)
    # Files in the document root, typically from a ConfigMap, take precedence.
    own = files.get(_document(image.root, path)) if image.root else None
    if own is not None:
        return own
    text = _echoed_text(process_of(container, image))
    return f"{text}\n" if text else image.page.replace("{host}", host_name)


def _echoed_text(argv: Sequence[str]) -> str:
    """Return the value of -text if the program is http-echo, or ""."""
    if not argv or basename(argv[0]) != "http-echo":
        return ""
    options: dict[str, str] = {}
    words = iter(argv[1:])
    for word in words:
        # Go's flag package stops at the first argument that is not an option.
        if not word.startswith("-"):
            break
        name, equals, value = word.lstrip("-").partition("=")
        options[name] = value if equals else next(words, "")
    return options.get("text", "")


class RunningContainers(Protocol):
    """What only the kubelet knows about a Pod's container."""

    def served_files(self, pod: Any, container: Any) -> FileSystem:
        """Return its current files."""
        ...

    def lacks_document(self, pod: Any, container: Any, path: str) -> bool:
        """Return whether it certainly has no file at *path* if `served_files` has none."""
        ...

    def expanded(self, pod: Any, container: Any) -> Container:
        """Return its spec with the variables in its command line expanded."""
        ...

    def application_ports(self, pod: Any, container: Any) -> frozenset[int] | None:
        """Return the open ports of its application, or None if it runs none."""
        ...

    def respond(self, pod: Any, container: Any, request: HttpRequest) -> HttpResponse | None:
        """Return the response of its application, or None if it runs none."""
        ...

    def is_powered_off(self, pod: Any) -> bool:
        """Return whether the node of a Pod has lost its power."""
        ...

    def stale_slices(self, service: Any) -> Sequence[dict[str, Any]]:
        """Return the parts of a Service's old EndpointSlices that the proxies still use."""
        ...

    def has_started_server(self, pod: Any, container: Any) -> bool:
        """Return False while its script has not reached a program that can open a port."""
        ...


class ContainerServers:
    """Looks up the ports and pages that containers serve, given the cluster's *images*."""

    def __init__(self, images: Images, running: RunningContainers | None = None) -> None:
        self._images = images
        self._running = running

    def ports(self, container: Container, pod: Container | None = None) -> frozenset[int] | None:
        """Return the ports that a container opens, or None for any port. With *pod*, return those that are open now."""
        if self._running is None or pod is None:
            return listening_ports(container, self._images)
        if not self._running.has_started_server(pod, container):
            return frozenset()
        if (ports := self._running.application_ports(pod, container)) is not None:
            return ports
        return listening_ports(self._running.expanded(pod, container), self._images)

    def respond(self, pod: Container, container: Container, request: HttpRequest) -> HttpResponse | None:
        """Return the response of the container's application, or None if it runs none. This changes nothing."""
        return self._running.respond(pod, container, request) if self._running is not None else None

    def is_powered_off(self, pod: Mapping[str, Any]) -> bool:
        """Return whether the node of a Pod has lost its power."""
        return self._running is not None and self._running.is_powered_off(pod)

    def stale_slices(self, service: Mapping[str, Any]) -> Sequence[dict[str, Any]]:
        """Return the parts of a Service's old EndpointSlices that the proxies still use."""
        return self._running.stale_slices(service) if self._running is not None else ()

    def is_declared(self, container: Container) -> bool:
        """Return whether the container's image is made up for the course, so that no real behavior is assumed."""
        image = image_for(container, self._images)
        if image.application is not None or image.is_exported:
            return False
        return image.is_declared or (image.is_unknown and container["image"].startswith(EXAMPLE_REGISTRY))

    def is_assumed(self, container: Container) -> bool:
        """Return whether a container is only assumed to run, because its image, base or built program is unknown."""
        image = image_for(container, self._images)
        if not image.is_built:
            return image.is_unknown and not self.is_declared(container)
        runs_unknown_program = image.application is None and self.ports(container) is None
        return bool(image.unknown_base) or runs_unknown_program

    def is_exported(self, container: Container) -> bool:
        """Return whether the container's program runs only in the real cluster of which this is a copy."""
        return image_for(container, self._images).is_exported

    def exposure_mismatch(self, container: Container, port: int) -> str:
        """Return a clause if *port* is only assumed to be open, and the image's EXPOSE names other ports, or ""."""
        image = image_for(container, self._images)
        declared = sorted({entry["containerPort"] for entry in container.get("ports") or ()})
        if image.is_exported and declared and port not in declared:
            return f"the container {container['name']} declares port {' and '.join(map(str, declared))}, not {port}"
        exposed = image.exposed
        if not exposed or port in exposed or self.ports(container) is not None:
            return ""
        return f"the image {container['image']} has EXPOSE {' '.join(map(str, sorted(exposed)))}, not {port}"

    def has_access_log(self, container: Container) -> bool:
        """Return whether the container's server logs its requests."""
        return image_for(container, self._images).has_access_log

    def speaks_http(self, container: Container) -> bool:
        """Return False if the container's server is known not to understand HTTP."""
        image = image_for(container, self._images)
        return image.http or self.ports(container) is None

    def loopback_cause(self, container: Container, port: int | None = None) -> str:
        """Return why a container accepts connections to *port* only from its own pod, or ""."""
        return loopback_cause(container, self._images, port)

    def status(self, container: Container, path: str, pod: Container | None = None, method: str = "GET") -> int:
        """Return the HTTP status for *path*, based on the image and on the files that the container has in *pod*."""
        image = image_for(container, self._images)
        document, is_known = _document(image.root, path), has_page(container, path, self._images)
        if self._running is None or pod is None or not image.root:
            return 200 if is_known else 404
        has_file_list = document in default_files(container, image) or is_api_backed(pod, container, document)
        has_file_list = has_file_list or self._running.lacks_document(pod, container, document)
        if is_known and (not has_file_list or _is_reconfigured(container, image)):
            return 200
        files = self._running.served_files(pod, container)
        if _is_forbidden(pod, container, image, files.find(document)):
            return 403
        # nginx serves static files only.
        if image.has_access_log and method not in ("GET", "HEAD") and (document in files or method != "POST"):
            return 405
        if document in files:
            return 200
        if not path.endswith("/"):
            return 301 if files.is_directory(document) else 404
        if not is_known and not files.is_directory(dirname(document)):
            return 404
        return 200 if image.lists_directories else 403

    def is_configuration_assumed(self, container: Container) -> bool:
        """Return whether a server's configuration is not interpreted, so that it might not even start."""
        is_changed = _is_reconfigured(container, image_for(container, self._images))
        return not self.is_declared(container) and (is_changed or self.ports(container) is None)

    def is_simulated(self, pod: Container, container: Container, path: str) -> bool:
        """Return whether a successful response follows from known files, and not from an assumption about them."""
        image = image_for(container, self._images)
        if self.is_declared(container):
            return True
        if _is_reconfigured(container, image):
            return False
        if not image.root or self._running is None:
            return bool(self.page(pod, container, path, ""))
        document = _document(image.root, path)
        # The file list of a built image lacks the page that it inherits.
        is_inherited = image.is_built and path.partition("?")[0] in (image.pages or ())
        is_inherited = is_inherited and not volume_at(pod, container, document)
        return is_inherited or document in self._running.served_files(pod, container)

    def page(self, pod: Container, container: Container, path: str, host_name: str) -> str:
        """Return the response body for *path*."""
        if self._running is None:
            return page_of(container, path, {}, host_name, self._images)
        files = self._running.served_files(pod, container)
        return page_of(self._running.expanded(pod, container), path, files, host_name, self._images)
