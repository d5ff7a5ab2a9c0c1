"""The `kubectl debug` profiles, which set the debug container's privileges and adjust copied pods.

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/debug/profiles.go.
"""

from collections.abc import Callable, Mapping

from k8scourse.kube.machinery.objects import Object

EPHEMERAL, COPY, NODE = "ephemeral", "copy", "node"
"""The debug styles: an ephemeral container, a copy of the pod, or a pod on a node."""

_RESTRICTED = {
    "runAsNonRoot": True,
    "capabilities": {"drop": ["ALL"]},
    "allowPrivilegeEscalation": False,
    "seccompProfile": {"type": "RuntimeDefault"},
}


def _unchanged(container: Object) -> None:
    pass


def _clear(container: Object) -> None:
    container.pop("securityContext", None)


def _restrict(container: Object) -> None:
    container["securityContext"] = dict(_RESTRICTED)


def _privilege(container: Object) -> None:
    container["securityContext"] = {**(container.get("securityContext") or {}), "privileged": True}


def _allow(*capabilities: str) -> Callable[[Object], None]:
    def add_capabilities(container: Object) -> None:
        context = dict(container.get("securityContext") or {})
        known = dict(context.get("capabilities") or {})
        known["add"] = [*(known.get("add") or ()), *capabilities]
        container["securityContext"] = {**context, "capabilities": known}

    return add_capabilities


_SECURITY: Mapping[str, Mapping[str, Callable[[Object], None]]] = {
    # A debugger needs SYS_PTRACE to look into another process.
    "general": {NODE: _clear, COPY: _allow("SYS_PTRACE"), EPHEMERAL: _allow("SYS_PTRACE")},
    # Complies with the baseline Pod Security Standard.
    "baseline": dict.fromkeys((NODE, COPY, EPHEMERAL), _clear),
    "restricted": dict.fromkeys((NODE, COPY, EPHEMERAL), _restrict),
    "netadmin": dict.fromkeys((NODE, COPY, EPHEMERAL), _allow("NET_ADMIN", "NET_RAW")),
    "sysadmin": dict.fromkeys((NODE, COPY, EPHEMERAL), _privilege),
    "legacy": dict.fromkeys((NODE, COPY, EPHEMERAL), _unchanged),
}
PROFILES = tuple(_SECURITY)
# Profiles that use the node's PID, IPC and network namespaces.
_HOST_NAMESPACE_PROFILES = ("general", "legacy", "netadmin", "sysadmin")
# Profiles that mount the node's root filesystem at /host.
_HOST_ROOT_PROFILES = ("general", "legacy", "sysadmin")
_PROBE_FIELDS = (("liveness", "livenessProbe"), ("readiness", "readinessProbe"), ("startup", "startupProbe"))


def apply_profile(profile: str, style: str, pod: Object, container: Object, keep: Mapping[str, bool]) -> None:
    """Apply a profile to *pod* and its debug *container* in place.

    *keep* selects what a copied pod retains: labels, annotations, liveness, readiness, startup, init-containers.
    """
    _SECURITY[profile][style](container)
    spec = pod["spec"]
    if style == NODE and profile in _HOST_NAMESPACE_PROFILES:
        spec.update(hostNetwork=True, hostPID=True, hostIPC=True)
    if style == NODE and profile in _HOST_ROOT_PROFILES:
        spec["volumes"] = [*(spec.get("volumes") or ()), {"name": "host-root", "hostPath": {"path": "/"}}]
        mount = {"name": "host-root", "mountPath": "/host"}
        container["volumeMounts"] = [*(container.get("volumeMounts") or ()), mount]
    if style == COPY:
        _strip(pod, profile, keep)


def _strip(pod: Object, profile: str, keep: Mapping[str, bool]) -> None:
    """Remove the fields that would add the copy to the original workload or restart it."""
    metadata, spec = pod["metadata"], pod["spec"]
    # The legacy profile removes only labels.
    if profile == "legacy":
        metadata.pop("labels", None)
        return
    # With its labels, the copy would receive Service traffic or be adopted by the ReplicaSet.
    for name in ("labels", "annotations"):
        if not keep[name]:
            metadata.pop(name, None)
    # A probe could restart the container during debugging.
    for container in spec["containers"]:
        for name, field in _PROBE_FIELDS:
            if not keep[name]:
                container.pop(field, None)
    if not keep["init-containers"]:
        spec.pop("initContainers", None)
    # The debugger sees the other containers' processes, unless --share-processes is false.
    spec.setdefault("shareProcessNamespace", True)
