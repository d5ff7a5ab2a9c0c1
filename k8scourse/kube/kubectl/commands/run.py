"""`kubectl run`: one pod from flags.

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/run/run.go and pkg/generate/versioned/run.go (BasicPod).
"""

import re

from k8scourse.kube.kubectl import last_applied
from k8scourse.kube.kubectl.attaching import attach_to_pod, wait_for_exit
from k8scourse.kube.kubectl.change_cause import with_change_cause
from k8scourse.kube.kubectl.commands.delete import DeleteOptions, delete_all
from k8scourse.kube.kubectl.commands.metadata import parse_pairs
from k8scourse.kube.kubectl.errors import KubectlError
from k8scourse.kube.kubectl.overrides import apply_overrides
from k8scourse.kube.kubectl.plain_labels import parse_labels
from k8scourse.kube.kubectl.printers.objects import result_printer
from k8scourse.kube.kubectl.resource_builder import Builder
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery.go_format import go_quote
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.shell.events import Events

_NAME = r"[a-z0-9]+(?:(?:\.|_{1,2}|-+)[a-z0-9]+)*"
_HOST = r"[A-Za-z0-9](?:[A-Za-z0-9.-]*[A-Za-z0-9])?(?::[0-9]+)?"
"""With a port, for registries such as `localhost:5000`."""
_TAG = r"(?::[A-Za-z0-9_][A-Za-z0-9_.-]{0,127})?"
_DIGEST = r"(?:@[A-Za-z][A-Za-z0-9]*:[0-9a-fA-F]{32,})?"
"""An algorithm and at least 32 hexadecimal digits, such as `@sha256:...`."""
IMAGE = re.compile(rf"(?:{_HOST}/)?{_NAME}(?:/{_NAME})*{_TAG}{_DIGEST}")
"""An image reference (github.com/distribution/reference)."""
PULL_POLICIES = ("", "Always", "IfNotPresent", "Never")
_POLICIES = ("Always", "OnFailure", "Never")


def run(session: Session) -> Events | None:
    """Create a pod that runs --image. Raises KubectlError or ApiError."""
    if not session.changed("image"):
        raise KubectlError('required flag(s) "image" not set')
    session.reject_flags("filename", "kustomize")
    # A name must come before `--`; what follows is for the container.
    if not session.words or session.arguments.words_before_dash == 0:
        raise session.usage("NAME is required for run")
    image = session.flag("image")
    if not image:
        raise KubectlError("--image is required")
    if not IMAGE.fullmatch(image):
        raise KubectlError(f"Invalid image name {go_quote(image)}: invalid reference format")
    if session.flag("tty") and not session.flag("stdin"):
        raise session.usage("-i/--stdin is required for containers with -t/--tty=true")
    if session.flag("expose") and not session.flag("port"):
        raise session.usage("--port must be set when exposing a service")
    if _restart_policy(session) not in _POLICIES:
        raise session.usage(f"invalid restart policy: {session.flag('restart')}")
    # Validate the flags before creating the pod.
    attached = _is_attached(session)
    if session.flag("image-pull-policy") not in PULL_POLICIES:
        raise session.usage(f"invalid image pull policy: {session.flag('image-pull-policy')}")
    show = result_printer(session, generated=True)
    pod = _create(session, apply_overrides(session, _pod(session)))
    if session.flag("expose"):
        show(_create(session, _service(session)), "created")
        if session.flag("output") == "yaml":
            # Separate the two YAML documents.
            session.terminal.line("---")
    if attached:
        return _attach(session, pod)
    return show(pod, "created")


def _restart_policy(session: Session) -> str:
    """Return --restart, which may be empty (getRestartPolicy)."""
    return session.flag("restart") or ("OnFailure" if session.flag("stdin") else "Always")


def _is_attached(session: Session) -> bool:
    """Return whether to attach to the pod. Raises KubectlError for incompatible flags."""
    # -i implies --attach.
    attached = session.flag("attach") if session.changed("attach") else session.flag("stdin")
    if session.flag("rm") and not attached:
        raise session.usage("--rm should only be used for attached containers")
    # A dry run creates no pod to attach to.
    if attached and session.dry_run() != "none":
        text = "can't be used with attached containers options (--attach, --stdin, or --tty)"
        raise session.usage(f"--dry-run=[server|client] {text}")
    return attached


def _attach(session: Session, pod: Object) -> Events:
    """Show the pod's output until it exits, then delete it if --rm is set."""
    policy = _restart_policy(session)
    try:
        yield from attach_to_pod(session, pod, pod["spec"]["containers"][0]["name"])
        # With Always, the container restarts indefinitely, so there is no exit code to wait for.
        if policy != "Always" and not session.flag("leave-stdin-open"):
            yield from wait_for_exit(session, pod, restarts=policy == "OnFailure")
    except KubectlError as error:
        if policy == "Always" and error.message.startswith("timed out"):
            remedy = "If its command ends, add --restart=Never; otherwise, see `kubectl events`."
            session.console.notes.append(f"The Pod never became ready. {remedy}")
        raise
    # --rm also deletes the pod after a failure.
    finally:
        if session.flag("rm"):
            named = Builder(session, names_of=("pods", [pod["metadata"]["name"]]), flatten=True).do()
            delete_all(session, named, DeleteOptions(quiet=bool(session.flag("quiet"))))


def _create(session: Session, obj: Object) -> Object:
    obj = with_change_cause(session, obj)
    if session.dry_run() == "client":
        return obj
    return session.api.create(
        session.resource_of("v1", obj["kind"]),
        session.namespace,
        last_applied.update_typed_annotation(obj, session.schemas, create=session.flag("save-config")),
        dryRun=session.server_dry_run(),
        fieldManager=session.flag("field-manager"),
    )


def _service(session: Session) -> Object:
    """Build the Service for --expose."""
    # The Service selects the pod's labels, which default to `run=NAME`.
    name, labels, port = session.words[0], parse_labels(session.flag("labels")), int(session.flag("port"))
    metadata: Object = {"name": name, **({"labels": labels} if labels else {})}
    if session.namespace_given:
        metadata["namespace"] = session.namespace
    return {
        "apiVersion": "v1",
        "kind": "Service",
        "metadata": metadata,
        "spec": {
            "ports": [{"port": port, "protocol": "TCP", "targetPort": port}],
            "selector": labels or {"run": name},
        },
        "status": {"loadBalancer": {}},
    }


def _pod(session: Session) -> Object:
    name = session.words[0]
    labels = parse_labels(session.flag("labels")) or {"run": name}
    metadata: Object = {"name": name, "labels": labels}
    annotations = parse_pairs(session.flag("annotations"), "annotations")[0]
    if annotations:
        metadata["annotations"] = annotations
    if session.namespace_given:
        metadata["namespace"] = session.namespace
    spec = {"containers": [_container(session, name)], "restartPolicy": _restart_policy(session)}
    # The upstream generator sets this default itself, so it appears in a dry run.
    spec["dnsPolicy"] = "ClusterFirst"
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec, "status": {}}


def _container(session: Session, name: str) -> Object:
    container: Object = {"name": name, "image": session.flag("image"), "resources": {}}
    words = session.words[1:]
    if words:
        # Without --command, the arguments are passed to the image's entrypoint.
        container["command" if session.flag("command") else "args"] = words
    if session.flag("port"):
        if not session.flag("port").isdigit():
            raise KubectlError(f"strconv.Atoi: parsing {go_quote(session.flag('port'))}: invalid syntax")
        container["ports"] = [{"containerPort": int(session.flag("port"))}]
    if session.flag("env"):
        container["env"] = [_variable(text) for text in session.flag("env")]
    if session.flag("image-pull-policy"):
        container["imagePullPolicy"] = session.flag("image-pull-policy")
    if session.flag("stdin"):
        container["stdin"] = True
        # Close stdin when the first client detaches.
        if not session.flag("leave-stdin-open"):
            container["stdinOnce"] = True
    if session.flag("tty"):
        container["tty"] = True
    if session.flag("privileged"):
        container["securityContext"] = {"privileged": True}
    return container


def _variable(text: str) -> Object:
    name, equals, value = text.partition("=")
    if not equals or not name:
        raise KubectlError(f"invalid env: {text}")
    # Go leaves out an empty value.
    return {"name": name, "value": value} if value else {"name": name}
