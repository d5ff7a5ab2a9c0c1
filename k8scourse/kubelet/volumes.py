"""The files that volumes put into containers, and volumes that can't be set up.

Sources: pkg/volume/{configmap,secret,downwardapi,projected}, pkg/kubelet/kubelet_pods.go makeMounts
"""

from __future__ import annotations

from typing import NamedTuple

from k8scourse.client.informers import Informers
from k8scourse.component_helpers.pod_references import claim_name
from k8scourse.kubelet import messages
from k8scourse.kubelet.environment import field_value, resource_value
from k8scourse.kubelet.runtime import ContainerRuntime, PodRuntime
from k8scourse.kubelet.service_account_tokens import token_of
from k8scourse.kubelet.sources import (
    SECRETS,
    WORDS,
    as_container_sees,
    as_volumes_see,
    files_of,
    used_by_volume,
)
from k8scourse.machinery.objects import Object
from k8scourse.simulation.engine import Engine
from k8scourse.storage.attachment import attachments_of
from k8scourse.storage.well_known import ATTACHMENTS, CLAIMS


class MountFailure(NamedTuple):
    """Why a volume cannot be set up."""

    text: str
    """The sentence of a FailedMount event."""
    backs_off: bool = True
    """Whether it is tried again after longer and longer waits; a claim that gets its volume wakes the pod."""


_FIRST_BACK_OFF = 500_000_000
_MAX_BACK_OFF = 122_000_000_000


def mount_back_off(failures: int) -> int:
    """How long (ns) no volume is tried after so many failures: 0.5 s, 1 s, ... 2 min 2 s.

    Source: pkg/util/goroutinemap/exponentialbackoff
    """
    return min(_FIRST_BACK_OFF * 2 ** min(failures - 1, 10), _MAX_BACK_OFF)


def missing_for_volumes(pod: Object, informers: Informers) -> MountFailure | None:
    """Why the first volume whose source or key is missing cannot be set up, or None."""
    namespace = pod["metadata"]["namespace"]
    for volume in pod["spec"].get("volumes") or ():
        name = claim_name(pod, volume)
        if name is not None:
            reason = _claim_problem(informers.get(CLAIMS, name, namespace), name)
            if reason is not None:
                reason = messages.CLAIM_PROBLEM.format(namespace=namespace, name=name, reason=reason)
                text = messages.NOT_MOUNTED.format(volume=volume["name"], reason=reason)
                return MountFailure(text, backs_off=False)
        if "configMap" not in volume and "secret" not in volume and "projected" not in volume:
            continue
        for (resource, name), part in used_by_volume(volume):
            # optional: the volume is empty until the source comes.
            if part.get("optional"):
                continue
            source = informers.get(resource, name, namespace)
            reason = None
            if source is None:
                reason = messages.NOT_FOUND.format(word=WORDS[resource], name=name)
            # Without `items`, all keys are shown, and none can be missing.
            elif part.get("items"):
                reason = _missing_key(resource, source, part)
            if reason is not None:
                return MountFailure(messages.FAILED_MOUNT.format(volume=volume["name"], reason=reason))
        # The default token needs its account.
        if any("serviceAccountToken" in part for part in (volume.get("projected") or {}).get("sources") or ()):
            account = pod["spec"].get("serviceAccountName", "")
            if informers.get("serviceaccounts", account, namespace) is None:
                reason = messages.NO_TOKEN.format(name=account)
                return MountFailure(messages.FAILED_MOUNT.format(volume=volume["name"], reason=reason))
    return None


def _claim_problem(claim: Object | None, name: str) -> str | None:
    """Source: pkg/kubelet/volumemanager/populator/desired_state_of_world_populator.go getPVCExtractPV."""
    if claim is None:
        return messages.NOT_FETCHED.format(name=name)
    if "deletionTimestamp" in claim["metadata"]:
        return messages.BEING_DELETED
    return None if (claim.get("status") or {}).get("phase") == "Bound" else messages.NOT_BOUND


def awaits_attaching(pod: Object, informers: Informers) -> bool:
    """Whether one of a pod's volumes has not come to its node yet."""
    found = (informers.get(ATTACHMENTS, one.name) for one in attachments_of(pod, informers))
    return not all(one is not None and one["status"].get("attached") for one in found)


def _missing_key(resource: str, source: Object, part: Object) -> str | None:
    # A secret has no binaryData; a ConfigMap's keys may be in either.
    known = {**(source.get("data") or {}), **(source.get("binaryData") or {})}
    text = messages.NO_SUCH_SECRET_KEY if resource == SECRETS else messages.NO_SUCH_KEY
    missing = next((item["key"] for item in part["items"] if item["key"] not in known), None)
    return text.format(key=missing) if missing is not None else None


def mounted_files(
    pod: Object,
    container: Object,
    runtime: PodRuntime,
    state: ContainerRuntime,
    informers: Informers,
    engine: Engine,
) -> dict[str, str]:
    """The files of ConfigMaps, Secrets, the downward API and tokens in a container: path -> content.

    Through a subPath a container sees what was there when it started; other mounts follow the volume.
    """
    volumes = {volume["name"]: volume for volume in pod["spec"].get("volumes") or ()}
    found: dict[str, str] = {}
    for mount in container.get("volumeMounts") or ():
        volume = volumes.get(mount["name"])
        if volume is None:
            continue
        # Without a slash at the end, joining paths is simple.
        at, only = mount["mountPath"].rstrip("/"), mount.get("subPath", "")
        content = volume_files(pod, container, volume, runtime, informers, engine, state if only else None)
        # subPath names one file, or a folder of the volume.
        if only in content:
            found[at] = content[only]
        elif only:
            inside = {path: text for path, text in content.items() if path.startswith(f"{only}/")}
            found.update({f"{at}/{path[len(only) + 1 :]}": text for path, text in inside.items()})
        else:
            found.update({f"{at}/{path}": text for path, text in content.items()})
    return found


def volume_files(
    pod: Object,
    container: Object,
    volume: Object,
    runtime: PodRuntime,
    informers: Informers,
    engine: Engine,
    state: ContainerRuntime | None = None,
) -> dict[str, str]:
    """The files of a volume; with *state* as they were when that container started."""
    namespace = pod["metadata"]["namespace"]
    found: dict[str, str] = {}
    for (resource, name), part in used_by_volume(volume):
        # With subPath, the container sees the version of its start; otherwise the volume's, which follows changes.
        if state is not None and state.pinned:
            source = as_container_sees(resource, name, namespace, informers, state)
        else:
            source = as_volumes_see(resource, name, namespace, informers, runtime)
        if source is not None:
            found.update(_shown(files_of(resource, source), part))
    # The downward API may stand alone or within a projected volume.
    parts = [volume, *((volume.get("projected") or {}).get("sources") or ())]
    for item in (item for part in parts for item in (part.get("downwardAPI") or {}).get("items") or ()):
        if item.get("fieldRef"):
            found[item["path"]] = field_value(item["fieldRef"]["fieldPath"], pod, runtime, informers)
        elif item.get("resourceFieldRef"):
            node = informers.get("nodes", runtime.node)
            found[item["path"]] = resource_value(item["resourceFieldRef"], pod, container, node)
    for token in (part["serviceAccountToken"] for part in parts if part.get("serviceAccountToken")):
        found[token["path"]] = token_of(pod, token, runtime, informers, engine)
    return found


def _shown(files: dict[str, str], part: Object) -> dict[str, str]:
    if not part.get("items"):
        # `items` chooses keys and renames them.
        return files
    return {item["path"]: files[item["key"]] for item in part["items"] if item["key"] in files}
