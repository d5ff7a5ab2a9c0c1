"""`kubectl debug`: starts a debug container in a running pod, in a copy of it, or on a node.

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/debug/debug.go.
"""

from hashlib import sha256

from k8scourse.kube.kubectl import changes
from k8scourse.kube.kubectl import debug_profiles as profiles
from k8scourse.kube.kubectl.attaching import attach_to_container
from k8scourse.kube.kubectl.commands.run import IMAGE, PULL_POLICIES
from k8scourse.kube.kubectl.errors import FlagError, KubectlError, raise_all
from k8scourse.kube.kubectl.resource_builder import Builder, Info
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery.copying import copy_json
from k8scourse.kube.machinery.go_format import go_quote
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.strategic import strategic_merge_patch
from k8scourse.kube.machinery.yaml import ManifestError, read_documents
from k8scourse.kube.shell.events import Events

_LETTERS = "bcdfghjklmnpqrstvwxz2456789"
"""The alphabet of generated names, which omits vowels, 0, 1 and 3 to avoid words (util/rand)."""
_FIELDS = {"image": "image", "image-pull-policy": "imagePullPolicy", "stdin": "stdin", "tty": "tty"}
_LEGACY = (
    "--profile=legacy is deprecated and planned to be removed in v1.39. It is recommended to specify other profile, "
    'for example "--profile=general".\n'
)
_NON_CUSTOMIZABLE_FIELDS = ("name", "command", "image", "lifecycle", "volumeDevices")
_NON_ROOT_WARNING = (
    "Warning: Non-root user is configured for the entire target Pod, and some capabilities granted by debug profile "
    'may not work. Please consider using "--custom" with a custom profile that specifies '
    '"securityContext.runAsUser: 0".\n'
)
_CONTAINERS = ("containers", "initContainers", "ephemeralContainers")


def run(session: Session) -> Events:
    """Create the debug container and, with -i, show its output. Raises KubectlError, ApiError or AggregateError."""
    dash = session.arguments.words_before_dash
    # Without `--` every word is the name of a pod.
    names, command = (session.words[:dash], session.words[dash:]) if dash >= 0 else (session.words, [])
    _validate(session, names, command)
    files = session.flag("filename")
    infos, errors = Builder(session, names_of=("pods", names) if names else None, files=files).do().infos()
    raise_all(errors)
    # -i implies --attach.
    attaches = session.flag("attach") if session.changed("attach") else session.flag("stdin")
    for info in infos:
        pod, container = _debug(session, info, command)
        if attaches and container:
            yield from attach_to_container(session, pod, container)


def _validate(session: Session, names: list[str], command: list[str]) -> None:
    image, images = session.flag("image"), _set_images(session)
    if session.changed("attach") and session.flag("attach") and not image and not session.flag("container"):
        raise KubectlError("you must specify --container or create a new container using --image in order to attach.")
    if session.flag("copy-to"):
        if not image and not images and not command:
            raise KubectlError("you must specify --image, --set-image or command arguments.")
        if command and not session.flag("container") and not image:
            raise KubectlError("you must specify an existing container or a new image when specifying args.")
    else:
        # These flags apply only to a copy.
        for flag in ("replace", "same-node", "set-image"):
            if session.flag(flag):
                raise KubectlError(f"--{flag} may only be used with --copy-to.")
        if not image:
            raise KubectlError("you must specify --image when not using --copy-to.")
    if image and not IMAGE.fullmatch(image):
        raise KubectlError(f"invalid image name {go_quote(image)}: invalid reference format")
    for container, name in images.items():
        if not IMAGE.fullmatch(name):
            words = f"invalid image name {go_quote(name)} for container {go_quote(container)}"
            raise KubectlError(f"{words}: invalid reference format")
    for pair in session.flag("env"):
        if "=" not in pair:
            problem = f'invalid argument {go_quote(pair)} for "--env" flag: {pair} must be formatted as key=value'
            raise FlagError(session.command, problem)
    if not names and not session.flag("filename"):
        raise KubectlError("NAME or filename is required for debug")
    if session.flag("image-pull-policy") not in PULL_POLICIES:
        raise KubectlError(f"invalid image pull policy: {session.flag('image-pull-policy')}")
    if session.flag("profile") not in profiles.PROFILES:
        raise KubectlError(f"unknown profile: {session.flag('profile')}")
    _check_target(session)
    if session.flag("tty") and not session.flag("stdin"):
        raise KubectlError("-i/--stdin is required for containers with -t/--tty=true")
    if any(_custom(session).get(field) for field in _NON_CUSTOMIZABLE_FIELDS):
        raise KubectlError("name, command, image, lifecycle and volume devices are not modifiable via custom profile")
    if session.flag("profile") == "legacy":
        # Real kubectl prints this warning only after validation succeeds.
        session.terminal.err(_LEGACY)


def _check_target(session: Session) -> None:
    target = session.flag("target")
    if target and session.flag("copy-to"):
        raise KubectlError("--target is incompatible with --copy-to. Use --share-processes instead.")
    if target and not session.flag("quiet"):
        session.terminal.line(
            f"Targeting container {go_quote(target)}. If you don't see processes from this container it may be because "
            "the container runtime doesn't support this feature."
        )


def _debug(session: Session, info: Info, command: list[str]) -> tuple[Object, str]:
    """Create the debug container and return its pod and name."""
    obj = copy_json(info.obj or {})
    if obj["kind"] == "Node":
        return _debug_node(session, obj, command)
    if obj["kind"] != "Pod":
        kind = f"{obj['apiVersion']}, Kind={obj['kind']}"
        raise KubectlError(f"{go_quote(kind)} not supported by debug")
    if session.flag("copy-to"):
        return _debug_with_copy(session, obj, command)
    return _debug_with_ephemeral_container(session, info, obj, command)


def _debug_with_ephemeral_container(
    session: Session, info: Info, pod: Object, command: list[str]
) -> tuple[Object, str]:
    container = _container(session, _name(session, pod), command)
    if session.flag("target"):
        container["targetContainerName"] = session.flag("target")
    # Keep the original to compute the patch.
    before = copy_json(pod)
    there = pod["spec"].setdefault("ephemeralContainers", [])
    # If the name is taken, the profile modifies the existing container, which the server rejects.
    same = next((each for each in there if each["name"] == container["name"]), None)
    if same is None:
        there.append(container)
    profiles.apply_profile(session.flag("profile"), profiles.EPHEMERAL, pod, same or container, _keep_flags(session))
    _customize(session, pod, "ephemeralContainers", container["name"])
    _warn_if_non_root(session, pod, "ephemeralContainers", container["name"])
    patch, content_type = changes.patch_between(session, info, before, pod)
    changed = session.api.patch(
        # This subresource is the only way to add a container to a running pod.
        info.resource,
        info.namespace,
        info.name,
        patch,
        content_type,
        subresource="ephemeralcontainers",
    )
    return changed, container["name"]


def _debug_with_copy(session: Session, pod: Object, command: list[str]) -> tuple[Object, str]:
    # The copy has no owner or status, so no controller manages it.
    kept = {name: pod["metadata"][name] for name in ("annotations", "labels") if name in pod["metadata"]}
    namespace, spec = pod["metadata"]["namespace"], pod["spec"]
    copied: Object = {"apiVersion": "v1", "kind": "Pod", "spec": spec}
    copied["metadata"] = {"name": session.flag("copy-to"), "namespace": namespace, **kept}
    # A pod cannot be created with ephemeral containers.
    spec.pop("ephemeralContainers", None)
    # Only if given; otherwise the profile decides.
    if session.changed("share-processes"):
        spec["shareProcessNamespace"] = session.flag("share-processes")
    # The copy may be scheduled on a different node.
    if not session.flag("same-node"):
        spec.pop("nodeName", None)
    images = _set_images(session)
    for container in spec["containers"]:
        container["image"] = images.get(container["name"]) or images.get("*") or container["image"]
    container = _select_debug_container(session, copied, command)
    name = "" if container is None else container["name"]
    if container is not None:
        profiles.apply_profile(session.flag("profile"), profiles.COPY, copied, container, _keep_flags(session))
        _customize(session, copied, "containers", name)
        _warn_if_non_root(session, copied, "containers", name)
    pods = session.resource_of("v1", "Pod")
    created = session.api.create(pods, namespace, copied)
    # Only after the copy has been accepted.
    if session.flag("replace"):
        session.api.delete(pods, namespace, pod["metadata"]["name"], {"gracePeriodSeconds": 0})
    return created, name


def _select_debug_container(session: Session, pod: Object, command: list[str]) -> Object | None:
    """Return the copy's debug container, modifying an existing one or adding a new one."""
    name = session.flag("container")
    found = next((each for field in _CONTAINERS for each in pod["spec"].get(field) or () if each["name"] == name), None)
    if found is None and not session.flag("image"):
        # With only --set-image, there is no debug container to attach to.
        if _set_images(session):
            return None
        raise KubectlError("you must specify image when creating new container")
    if found is None:
        found = {"name": name or _name(session, pod), "terminationMessagePolicy": "File"}
        pod["spec"]["containers"].append(found)
    # The arguments were for the old command.
    if command and not session.flag("arguments-only"):
        found.pop("args", None)
    found.update(_container(session, found["name"], command))
    return found


def _debug_node(session: Session, node: Object, command: list[str]) -> tuple[Object, str]:
    name = node["metadata"]["name"]
    pods = session.resource_of("v1", "Pod")
    # Include the pod count so that names are deterministic but distinct.
    count = len(session.api.list(pods, session.namespace).get("items") or ())
    pod_name = f"node-debugger-{name}-{_suffix(name, str(count))}"
    container = _container(session, session.flag("container") or "debugger", command)
    if not session.flag("quiet"):
        text = f"Creating debugging pod {pod_name} with container {container['name']} on node {name}."
        session.terminal.line(text)
    spec = {
        "containers": [container],
        # Bypass the scheduler, which would reject a cordoned or full node.
        "nodeName": name,
        "restartPolicy": "Never",
        # Tolerate all taints, because unhealthy nodes are the ones that need debugging.
        "tolerations": [{"operator": "Exists"}],
    }
    metadata = {"name": pod_name, "labels": {"app.kubernetes.io/managed-by": "kubectl-debug"}}
    pod: Object = {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec}
    profiles.apply_profile(session.flag("profile"), profiles.NODE, pod, container, _keep_flags(session))
    _customize(session, pod, "containers", container["name"])
    return session.api.create(pods, session.namespace, pod), container["name"]


def _container(session: Session, name: str, command: list[str]) -> Object:
    """Build the container spec from the flags."""
    found: Object = {"name": name, "terminationMessagePolicy": "File"}
    if command:
        found["args" if session.flag("arguments-only") else "command"] = command
    if session.flag("env"):
        found["env"] = [dict(zip(("name", "value"), pair.split("=", 1), strict=True)) for pair in session.flag("env")]
    for field, flag in (
        ("image", "image"),
        ("imagePullPolicy", "image-pull-policy"),
        ("stdin", "stdin"),
        ("tty", "tty"),
    ):
        if session.flag(flag):
            found[field] = session.flag(flag)
    return found


def _custom(session: Session) -> Object:
    """Return the partial container spec from the --custom file, or an empty dict."""
    path = session.flag("custom")
    if not path:
        return {}
    try:
        text = session.files.read_bytes(path).decode()
    except KubectlError as error:
        raise KubectlError(f"must pass a container spec json file for custom profile: {error}") from error
    try:
        found = read_documents(text, path)[0].value
    except (ManifestError, IndexError) as error:
        raise KubectlError(f"{path} does not contain a valid container spec: {error}") from error
    if not isinstance(found, dict):
        raise KubectlError(f"{path} does not contain a valid container spec: expected a mapping")
    return found


def _customize(session: Session, pod: Object, place: str, name: str) -> None:
    """Apply the --custom file to the container *name* as a strategic merge patch, after the profile."""
    custom = _custom(session)
    if custom:
        schema = session.schemas.find_kind("v1", "Pod")
        patch = {"spec": {place: [{**custom, "name": name}]}}
        merged = strategic_merge_patch(pod, patch, schema) if schema is not None else pod
        pod["spec"][place] = merged["spec"][place]


def _warn_if_non_root(session: Session, pod: Object, place: str, name: str) -> None:
    """Warn if the profile grants capabilities to a container that does not run as root."""
    user = (pod["spec"].get("securityContext") or {}).get("runAsUser")
    context = next((one for one in pod["spec"][place] if one["name"] == name), {}).get("securityContext") or {}
    grants = context.get("privileged") or (context.get("capabilities") or {}).get("add")
    if user and grants and context.get("runAsUser") != 0:
        session.terminal.err(_NON_ROOT_WARNING)


def _name(session: Session, pod: Object) -> str:
    """Return the debug container's name, printing it if it was generated."""
    if session.flag("container"):
        return session.flag("container")
    # The name must be unique across all container types.
    names = [each["name"] for field in _CONTAINERS for each in pod["spec"].get(field) or ()]
    name = f"debugger-{_suffix(pod['metadata']['name'], *names)}"
    if not session.flag("quiet"):
        session.terminal.line(f"Defaulting debug container name to {name}.")
    return name


def _suffix(*words: str) -> str:
    """Return a deterministic five-character suffix derived from *words*."""
    digest = sha256("/".join(words).encode()).digest()
    return "".join(_LETTERS[byte % len(_LETTERS)] for byte in digest[:5])


def _set_images(session: Session) -> dict[str, str]:
    return dict(pair.split("=", 1) for pair in session.flag("set-image") or () if "=" in pair)


def _keep_flags(session: Session) -> dict[str, bool]:
    names = ("labels", "annotations", "liveness", "readiness", "startup", "init-containers")
    return {name: bool(session.flag(f"keep-{name}")) for name in names}
