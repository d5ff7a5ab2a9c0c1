"""Read and modify the pod spec of pods and workloads.

Kubernetes: staging/src/k8s.io/kubectl/pkg/polymorphichelpers/updatepodspec.go, pkg/cmd/set/helper.go.
"""

from collections.abc import Callable, Mapping

from k8scourse.kube.kubectl.errors import KubectlError
from k8scourse.kube.machinery.objects import Object

_TEMPLATE = ("spec", "template", "spec")
_PATHS: Mapping[tuple[str, str], tuple[str, ...]] = {
    ("v1", "Pod"): ("spec",),
    ("v1", "ReplicationController"): _TEMPLATE,
    ("apps/v1", "Deployment"): _TEMPLATE,
    ("apps/v1", "DaemonSet"): _TEMPLATE,
    ("apps/v1", "ReplicaSet"): _TEMPLATE,
    ("apps/v1", "StatefulSet"): _TEMPLATE,
    ("batch/v1", "Job"): _TEMPLATE,
    ("batch/v1", "CronJob"): ("spec", "jobTemplate", *_TEMPLATE),
}


def go_type(obj: Object) -> str:
    """The Go type of an object in messages: `*v1.Service`."""
    return f"*{obj['apiVersion'].rpartition('/')[2]}.{obj['kind']}"


def pod_spec(obj: Object) -> Object:
    """The pod spec inside *obj*, empty when missing. Raises KubectlError for a kind that has none."""
    found: list[Object] = []
    with_pod_spec(obj, lambda spec: found.append(spec) or spec)
    return found[0]


def with_pod_spec(obj: Object, change: Callable[[Object], Object]) -> Object:
    """*obj* with its pod spec changed. Raises KubectlError for a kind that has none."""
    path = _PATHS.get((obj["apiVersion"], obj["kind"]))
    if path is None:
        raise KubectlError(f"the object is not a pod or does not have a pod template: {go_type(obj)}")
    return _update_path(obj, path, change)


def _update_path(value: Object, path: tuple[str, ...], change: Callable[[Object], Object]) -> Object:
    if not path:
        return change(value)
    # Copies along the path only: the rest of the object is shared and never changed.
    return {**value, path[0]: _update_path(value.get(path[0]) or {}, path[1:], change)}


def with_containers(
    spec: Object, matches: Callable[[str], bool], change: Callable[[Object], Object]
) -> tuple[Object, int]:
    """The pod spec with each matching container and init container changed, and how many there were."""
    changed, count = dict(spec), 0
    # Ephemeral containers can't be changed once they are there.
    for field in ("containers", "initContainers"):
        if not spec.get(field):
            continue
        hits = [matches(container["name"]) for container in spec[field]]
        count += sum(hits)
        changed[field] = [change(each) if hit else each for each, hit in zip(spec[field], hits, strict=True)]
    return changed, count


def matches_wildcard(name: str, pattern: str) -> bool:
    """Return whether *name* matches *pattern*, where `*` is a non-greedy wildcard (selectString)."""
    if pattern == "*":
        return True
    if "*" not in pattern:
        return name == pattern
    # This reproduces an upstream bug: offsets use different origins, so patterns with several wildcards may fail to
    # match.
    position, parts = 0, pattern.split("*")
    for index, part in enumerate(parts):
        if not part:
            continue
        found = name[position:].find(part)
        last_differs = index == len(parts) - 1 and len(name) != len(part) + found
        if found < position or (index == 0 and position != 0) or last_differs:
            return False
        position = found
    return True
