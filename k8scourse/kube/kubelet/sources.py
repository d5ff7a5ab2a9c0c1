"""The versions of ConfigMaps and Secrets that a pod's containers and volumes see.

Environment variables and subPath mounts keep the values from container start. Other volumes update on the kubelet's
next sync. Old versions are pinned only when the object changes.

Sources: pkg/kubelet/kubelet_pods.go makeEnvironmentVariables, pkg/volume/{configmap,secret}, pkg/kubelet/kubelet.go
"""

from base64 import b64decode
from collections.abc import Iterator, Mapping

from k8scourse.kube.client.informers import Informers
from k8scourse.kube.kubelet.runtime import ContainerRuntime, PodRuntime, SourceKey
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.shell.filesystem import decode

CONFIG_MAPS, SECRETS = "configmaps", "secrets"
KINDS: Mapping[str, str] = {CONFIG_MAPS: "ConfigMap", SECRETS: "Secret"}
# Some kubelet messages use the lowercase names.
MESSAGE_NAMES: Mapping[str, str] = {CONFIG_MAPS: "configmap", SECRETS: "secret"}


def source_for_container(
    resource: str, name: str, namespace: str, informers: Informers, state: ContainerRuntime
) -> Object | None:
    """Return the ConfigMap or Secret as of container start, or the current one if it has not started."""
    pinned = state.pinned.get((resource, name)) if state.pinned else None
    return pinned if pinned is not None else informers.get(resource, name, namespace)


def sources_at_start(pod: Object, container: Object, informers: Informers) -> dict[SourceKey, Object]:
    """Return the ConfigMaps and Secrets that a container reads only when it starts. A missing one is empty."""
    keys = (*used_by_environment(container), *sub_path_mounts(pod, container))
    return {key: informers.get(*key, pod["metadata"]["namespace"]) or {} for key in keys}


def sub_path_mounts(pod: Object, container: Object) -> dict[SourceKey, str]:
    """Return the ConfigMaps and Secrets that a container mounts with subPath, and where. These are never updated."""
    paths = {mount["name"]: mount["mountPath"] for mount in container.get("volumeMounts") or () if mount.get("subPath")}
    volumes = [volume for volume in pod["spec"].get("volumes") or () if volume["name"] in paths]
    return {key: paths[volume["name"]] for volume in volumes for key, _ in used_by_volume(volume)}


def source_for_volumes(
    resource: str, name: str, namespace: str, informers: Informers, runtime: PodRuntime
) -> Object | None:
    """Return the version of the ConfigMap or Secret that is mounted in the pod's volumes."""
    pinned = runtime.pinned.get((resource, name))
    return pinned if pinned is not None else informers.get(resource, name, namespace)


def decoded_data(resource: str, source: Object) -> dict[str, str]:
    """Return the decoded data of a ConfigMap or Secret."""
    if resource == SECRETS:
        return {key: decode(b64decode(value)) for key, value in (source.get("data") or {}).items()}
    return dict(source.get("data") or {})


def files_of(resource: str, source: Object) -> dict[str, str]:
    """Return the files of a ConfigMap or Secret volume, including binaryData."""
    found = decoded_data(resource, source)
    for key, value in (source.get("binaryData") or {}).items():
        found[key] = decode(b64decode(value))
    return found


def used_by_environment(container: Object) -> Iterator[SourceKey]:
    """Yield the ConfigMaps and Secrets that a container's environment references."""
    for source in container.get("envFrom") or ():
        for field, resource in (("configMapRef", CONFIG_MAPS), ("secretRef", SECRETS)):
            if source.get(field):
                yield resource, source[field].get("name", "")
    for variable in container.get("env") or ():
        origin = variable.get("valueFrom")
        for field, resource in (("configMapKeyRef", CONFIG_MAPS), ("secretKeyRef", SECRETS)) if origin else ():
            if origin.get(field):
                yield resource, origin[field].get("name", "")


def used_by_volume(volume: Object) -> Iterator[tuple[SourceKey, Object]]:
    """Yield each ConfigMap or Secret that a volume references, with its volume source."""
    if "configMap" in volume:
        yield (CONFIG_MAPS, volume["configMap"].get("name", "")), volume["configMap"]
    if "secret" in volume:
        # The field is called secretName here, and name everywhere else.
        yield (SECRETS, volume["secret"].get("secretName", "")), volume["secret"]
    for part in (volume.get("projected") or {}).get("sources") or ():
        if "configMap" in part:
            yield (CONFIG_MAPS, part["configMap"].get("name", "")), part["configMap"]
        if "secret" in part:
            yield (SECRETS, part["secret"].get("name", "")), part["secret"]


def volumes_with(pod: Object, key: SourceKey) -> list[str]:
    """Return the names of the pod's volumes that reference the ConfigMap or Secret *key*."""
    volumes = pod["spec"].get("volumes") or ()
    return [volume["name"] for volume in volumes if any(used == key for used, _ in used_by_volume(volume))]
