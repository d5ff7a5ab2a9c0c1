"""The contents of volumes as mounted in containers.

Sources: pkg/volume/{configmap,secret,downwardapi,projected}, pkg/kubelet/kubelet_pods.go makeMounts
"""

import re

from k8scourse.kube.client.informers import Informers
from k8scourse.kube.images.listening import API_BACKED_VOLUMES
from k8scourse.kube.kubelet.environment import field_value, resource_value
from k8scourse.kube.kubelet.runtime import ContainerRuntime, PodRuntime
from k8scourse.kube.kubelet.service_account_tokens import token_of
from k8scourse.kube.kubelet.sources import (
    files_of,
    source_for_container,
    source_for_volumes,
    used_by_volume,
)
from k8scourse.kube.kubelet.users import security_context
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.timestamps import format_time
from k8scourse.kube.shell.filesystem import StoredFile
from k8scourse.kube.shell.paths import is_within
from k8scourse.kube.shell.tree import File, Link, Owner
from k8scourse.simulation.engine import Engine

_DEFAULT_MODE = 0o644
_TOKEN_MODE = 0o600


def mounted_files(
    pod: Object,
    container: Object,
    runtime: PodRuntime,
    state: ContainerRuntime,
    informers: Informers,
    engine: Engine,
) -> dict[str, str]:
    """Return a container's ConfigMap, Secret, downward API and token files, keyed by path.

    subPath mounts keep their contents from container start; other mounts receive updates.
    """
    volumes = {volume["name"]: volume for volume in pod["spec"].get("volumes") or ()}
    found: dict[str, str] = {}
    for mount in container.get("volumeMounts") or ():
        volume = volumes.get(mount["name"])
        if volume is None or not volume.keys() & API_BACKED_VOLUMES:
            continue
        at, only = mount["mountPath"].rstrip("/"), mount.get("subPath", "")
        content = volume_files(pod, container, volume, runtime, informers, engine, state if only else None)
        content = {path: _with_mode(pod, volume, path, text) for path, text in content.items()}
        # subPath names one file, or a folder of the volume.
        if only in content:
            found[at] = content[only]
        elif only:
            inside = {path: text for path, text in content.items() if path.startswith(f"{only}/")}
            # The kubelet creates a missing subPath as a directory.
            found.update({f"{at}/{path[len(only) + 1 :]}": text for path, text in inside.items()} or {f"{at}/": ""})
        else:
            found.update({f"{at}/{path}": text for path, text in content.items()})
    return found


def with_data_links(container: Object, files: dict[str, str], created: int) -> dict[str, str]:
    """Lay out mounted *files* as the kubelet does, so that it can replace all files of a volume at once.

    They are in a directory with a timestamp in its name. `..data` links to it, and each top-level name links into
    `..data`. Source: pkg/volume/util/atomic_writer.go
    """
    folder = f"..{re.sub(r'[-T:]', '_', format_time(created)[:-1])}.{created // 10**9 % 10**10:010}"
    mounts = {mount["mountPath"].rstrip("/"): mount for mount in container.get("volumeMounts") or ()}
    laid_out: dict[str, str] = {}
    for path, text in files.items():
        root = max((one for one in mounts if is_within(path.rstrip("/"), one or "/")), key=len)
        if mounts[root].get("subPath") or any(other.startswith(f"{root}/") for other in mounts):
            laid_out[path] = text
            continue
        name = path[len(root) + 1 :]
        top = name.partition("/")[0]
        laid_out[f"{root}/{folder}/{name}"] = text
        laid_out[f"{root}/..data"] = StoredFile.of(Link(folder))
        laid_out[f"{root}/{top}"] = StoredFile.of(Link(f"..data/{top}"))
    return laid_out


def _with_mode(pod: Object, volume: Object, path: str, text: str) -> StoredFile:
    """Give a file its item's mode or the volume's defaultMode. fsGroup makes it readable by that group."""
    source = next(volume[kind] for kind in API_BACKED_VOLUMES if kind in volume)
    parts = [source, *(part for one in source.get("sources") or () for part in one.values() if part)]
    modes = (item.get("mode") for part in parts for item in part.get("items") or () if item["path"] == path)
    mode = next((one for one in modes if one is not None), source.get("defaultMode", _DEFAULT_MODE))
    group = (pod["spec"].get("securityContext") or {}).get("fsGroup")
    user = None
    # A ServiceAccount token is private if the kubelet knows who reads it (pkg/volume/projected, collectData).
    if any(part.get("path") == path for part in parts):
        started_with_pod = (*(pod["spec"].get("initContainers") or ()), *pod["spec"]["containers"])
        users = {security_context(pod, container).get("runAsUser") for container in started_with_pod}
        user = users.pop() if len(users) == 1 else None
        mode = mode if user is None and group is None else _TOKEN_MODE
    owner = Owner(user or 0, group or 0)
    return StoredFile.of(File(text, mode=mode if group is None else mode | 0o440, owner=owner))


def volume_files(
    pod: Object,
    container: Object,
    volume: Object,
    runtime: PodRuntime,
    informers: Informers,
    engine: Engine,
    state: ContainerRuntime | None = None,
) -> dict[str, str]:
    """Return a volume's files, as of container start if *state* is specified."""
    namespace = pod["metadata"]["namespace"]
    found: dict[str, str] = {}
    for (resource, name), part in used_by_volume(volume):
        # subPath mounts do not receive updates.
        if state is not None and state.pinned:
            source = source_for_container(resource, name, namespace, informers, state)
        else:
            source = source_for_volumes(resource, name, namespace, informers, runtime)
        if source is not None:
            found.update(_select_items(files_of(resource, source), part))
    # The downward API can be a volume or a projected source.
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


def _select_items(files: dict[str, str], part: Object) -> dict[str, str]:
    if not part.get("items"):
        # Without `items`, every key becomes a file.
        return files
    return {item["path"]: files[item["key"]] for item in part["items"] if item["key"] in files}
