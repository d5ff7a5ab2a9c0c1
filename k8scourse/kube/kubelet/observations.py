"""What an export of a real cluster shows about containers, whose programs the simulator cannot run.

A container's observed behavior also holds for a new container with the same settings. A changed one is assumed to run,
unless it failed in the export: then its outcome is unknown.
"""

import json
import re
from collections.abc import Iterable, Mapping
from copy import copy
from typing import Any, NamedTuple

from k8scourse.kube.client.informers import Informers
from k8scourse.kube.component_helpers.container_restart import container_should_restart
from k8scourse.kube.component_helpers.pod_requests import is_sidecar
from k8scourse.kube.images.behavior import repository
from k8scourse.kube.kubelet.restarts import BACK_OFF_RESET
from k8scourse.kube.kubelet.runtime import (
    INIT_CONTAINERS,
    RUNNING,
    TERMINATED,
    WAITING,
    ContainerRuntime,
    ObservedFailure,
)
from k8scourse.kube.kubelet.sources import used_by_environment, used_by_volume
from k8scourse.kube.machinery.objects import Object, controller_of
from k8scourse.kube.machinery.reasons import Code
from k8scourse.kube.shell.commands import ProcessExit

OUTCOME_UNKNOWN = "OutcomeUnknown"
"""The reason with which a changed container waits. To let it become ready or fail would be a guess."""

_SETTINGS = ("name", "image", "command", "args", "env", "envFrom", "livenessProbe", "readinessProbe", "startupProbe")
"""The fields of a container whose change may cure a failure. A restart, a label or a toleration does not."""
_CRASH_LOOP = ("CrashLoopBackOff", "RunContainerError")
_RESTARTS_OF_A_LOOP = 3
"""A container that is ready between its crashes counts as crashing from this number of restarts."""

SourceData = dict[tuple[str, str, str], dict[str, str]]
"""The values of ConfigMaps and Secrets, by resource, name and namespace."""


class Observation(NamedTuple):
    """The behavior of one container. *specs* are its Pod's spec, and that of the template from which it was made."""

    namespace: str
    workload: str
    container: str
    specs: tuple[Object, ...]
    failure: ObservedFailure | None


class _Identity(NamedTuple):
    """What a change to a container's settings rarely changes all at once."""

    workload: str
    container: str
    repository: str


class Observations:
    """The observed behavior of containers, by their settings. It never changes, so forks share it."""

    def __init__(self, observations: Iterable[Observation] = (), data: SourceData | None = None) -> None:
        self.data: SourceData = data or {}
        """What the failing containers read at the time of the export."""
        self._failures: dict[str, ObservedFailure | None] = {}
        self._by_namespace: dict[str, dict[_Identity, set[str]]] = {}
        self.assumes_repairs = False
        """Whether a changed container runs although it failed. Check then decides whether the task vouches for it."""
        for namespace, workload, name, specs, failure in observations:
            for spec in specs:
                for container in (*(spec.get("initContainers") or ()), *spec["containers"]):
                    if container["name"] != name:
                        continue
                    key = _settings(namespace, spec, container)
                    identity = _Identity(workload, name, repository(container["image"]))
                    self._by_namespace.setdefault(namespace, {}).setdefault(identity, set()).add(key)
                    # If one replica works, the settings are not what makes another fail.
                    if failure is None or key not in self._failures:
                        self._failures[key] = failure

    def __bool__(self) -> bool:
        return bool(self._failures)

    def covers(self, pod: Object, container: Object) -> bool:
        """Return whether the export has a container with the same settings."""
        return bool(self) and _settings(pod["metadata"]["namespace"], pod["spec"], container) in self._failures

    def has_worked(self, pod: Object, container: Object) -> bool:
        """Return whether an exported container with the same settings works, however odd they may look."""
        return self.covers(pod, container) and self.failure_of(pod, container) is None

    def failure_of(self, pod: Object, container: Object) -> ObservedFailure | None:
        """Return how all exported containers with the same settings failed, or None."""
        return self._failures.get(_settings(pod["metadata"]["namespace"], pod["spec"], container)) if self else None

    def failure_before_change(self, pod: Object, container: Object) -> ObservedFailure | None:
        """Return how a container failed with other settings, if the export does not show it with its present ones."""
        if not self or self.covers(pod, container):
            return None
        observed = self._by_namespace.get(pod["metadata"]["namespace"], {})
        workload, image = workload_of(pod), repository(container["image"])
        in_workload = [identity for identity in observed if identity.workload == workload]
        same = [identity for identity in in_workload if identity.container == container["name"]]
        # The container may have been renamed.
        same = same or [identity for identity in in_workload if identity.repository == image]
        related = same or [identity for identity in observed if identity.repository == image]
        failures = [self._failures[key] for identity in related for key in sorted(observed[identity])]
        # A new workload has no history, apart from that of its image.
        return next(filter(None, failures), None) if same or all(failures) else None

    def with_assumed_repairs(self) -> Observations:
        """Return the same observations with `assumes_repairs` set."""
        clone = copy(self)
        clone.assumes_repairs = True
        return clone


def workload_of(pod: Object) -> str:
    """Return the name that a Pod shares with its replacements, without a template's hash or a scheduled time."""
    owner = controller_of(pod)
    if owner is None:
        return pod["metadata"]["name"]
    if owner["kind"] == "Job":
        return re.sub(r"-\d{8,}$", "", owner["name"])
    return owner["name"].removesuffix(f"-{(pod['metadata'].get('labels') or {}).get('pod-template-hash', '')}")


def data_read_by(pod: Object, container: Object, informers: Informers) -> SourceData:
    """Return the present values of the ConfigMaps and Secrets in a container's environment and volumes."""
    mounted = {mount["name"] for mount in container.get("volumeMounts") or ()}
    volumes = [volume for volume in pod["spec"].get("volumes") or () if volume["name"] in mounted]
    sources = [*used_by_environment(container), *(key for volume in volumes for key, _ in used_by_volume(volume))]
    namespace = pod["metadata"]["namespace"]
    data: SourceData = {}
    for resource, name in sources:
        source = informers.get(resource, name, namespace) or {}
        values = {**(source.get("data") or {}), **(source.get("binaryData") or {})}
        # A stand-in gains an empty value whenever another Pod refers to a new key.
        data[resource, name, namespace] = {key: value for key, value in values.items() if value}
    return data


def settings_of(pod: Object, container: Object) -> str:
    """Return a text that is equal for two containers if they behave alike."""
    return _settings(pod["metadata"]["namespace"], pod["spec"], container)


def _settings(namespace: str, spec: Object, container: Object) -> str:
    mounted = {mount["name"] for mount in container.get("volumeMounts") or ()}
    sources = []
    for volume in spec.get("volumes") or ():
        source = volume.get("configMap") or volume.get("secret")
        # Before Kubernetes 1.21, each Pod got its ServiceAccount's token as a Secret.
        if source and volume["name"] in mounted and "-token-" not in volume["name"]:
            sources.append(source)
    memory = ((container.get("resources") or {}).get("limits") or {}).get("memory")
    security = spec.get("securityContext") or None, container.get("securityContext") or None
    fields = [container.get(name) for name in _SETTINGS]
    return json.dumps([namespace, fields, sources, memory, security], sort_keys=True)


def failure_in(
    pod: Object, container: Object, state: ContainerRuntime, warning: str, now: int
) -> ObservedFailure | None:
    """Return how an exported container fails, or None if it works or has finished.

    Args:
        pod: The exported Pod.
        container: One of its containers.
        state: The container's state, as read from the Pod's status.
        warning: The message of the Pod's latest Warning Event, or "".
        now: The time of the export, in nanoseconds since the Unix epoch.
    """
    ended = state.termination or state.last
    if ended is not None and _is_crashing(pod, container, state, now):
        duration = min(max(ended.finished_at - (ended.started_at or ended.finished_at), 0), BACK_OFF_RESET)
        facts: Mapping[str, Any] = {
            "exit_code": str(ended.exit_code),
            "ending": ended.reason if ended.reason not in ("Error", "Completed") else "",
            "restarts": state.restarts,
            "error": ended.message,
        }
        return ObservedFailure(Code.OBSERVED_CRASH, facts, pod, ProcessExit(ended.exit_code, duration, ended.reason))
    if state.state == WAITING:
        return ObservedFailure(Code.OBSERVED_WAITING, {"status": state.reason, "error": state.message or warning}, pod)
    if state.state == RUNNING and not state.ready:
        return ObservedFailure(Code.OBSERVED_UNREADY, {"error": warning}, pod)
    return None


def _is_crashing(pod: Object, container: Object, state: ContainerRuntime, now: int) -> bool:
    if state.state == WAITING:
        return state.reason in _CRASH_LOOP
    if state.state == TERMINATED and state.termination is not None:
        is_init = state.place == INIT_CONTAINERS and not is_sidecar(container)
        code = state.termination.exit_code
        return code != 0 or (not is_init and container_should_restart(container, pod["spec"], code))
    last = state.last
    # A reboot of the node also restarts its containers.
    if last is None or last.reason == "Unknown":
        return False
    # The count of restarts covers the Pod's whole life. A run that has reset the back-off is not part of a loop.
    is_recent = now - last.finished_at < BACK_OFF_RESET
    was_brief = last.finished_at - (last.started_at or last.finished_at) < BACK_OFF_RESET
    return is_recent and was_brief and state.restarts >= (_RESTARTS_OF_A_LOOP if state.ready else 1)
