"""The progress messages of `kubectl rollout status`.

Kubernetes: staging/src/k8s.io/kubectl/pkg/polymorphichelpers/rollout_status.go.
"""

from k8scourse.kube.kubectl.errors import KubectlError
from k8scourse.kube.kubectl.history import revision_of
from k8scourse.kube.machinery.go_format import go_quote
from k8scourse.kube.machinery.objects import Object


def progress(obj: Object, revision: int) -> tuple[str, bool]:
    """Return the status line for *obj* and whether its rollout is complete.

    Raises KubectlError if the rollout failed or *revision* (0 for any) is not the current one.
    """
    match obj["apiVersion"], obj["kind"]:
        case "apps/v1", "Deployment":
            return _deployment(obj, revision)
        case "apps/v1", "DaemonSet":
            return _daemon_set(obj)
        case "apps/v1", "StatefulSet":
            return _stateful_set(obj)
    group = obj["apiVersion"].rpartition("/")[0]
    raise KubectlError(f"no status viewer has been implemented for {obj['kind']}{'.' if group else ''}{group}")


def _counts(obj: Object, *names: str) -> list[int]:
    status = obj.get("status") or {}
    return [status.get(name) or 0 for name in names]


def _is_spec_observed(obj: Object) -> bool:
    # The status describes an older spec until the controller observes the latest generation.
    return obj["metadata"].get("generation", 0) <= (obj.get("status") or {}).get("observedGeneration", 0)


def _deployment(obj: Object, revision: int) -> tuple[str, bool]:
    name = go_quote(obj["metadata"]["name"])
    running = revision_of(obj)
    # Another rollout may have started since.
    if revision > 0 and revision != running:
        raise KubectlError(f"desired revision ({revision}) is different from the running revision ({running})")
    if not _is_spec_observed(obj):
        return "Waiting for deployment spec update to be observed...", False
    for condition in (obj.get("status") or {}).get("conditions") or []:
        # The rollout is reported as failed, although the controller keeps trying.
        if condition.get("type") == "Progressing" and condition.get("reason") == "ProgressDeadlineExceeded":
            raise KubectlError(f"deployment {name} exceeded its progress deadline")
    replicas, updated, available = _counts(obj, "replicas", "updatedReplicas", "availableReplicas")
    desired = obj["spec"].get("replicas", 0)
    waiting = f"Waiting for deployment {name} rollout to finish: "
    if updated < desired:
        return f"{waiting}{updated} out of {desired} new replicas have been updated...", False
    # All new pods exist, but old pods remain.
    if replicas > updated:
        return f"{waiting}{replicas - updated} old replicas are pending termination...", False
    if available < updated:
        return f"{waiting}{available} of {updated} updated replicas are available...", False
    return f"deployment {name} successfully rolled out", True


def _check_strategy(obj: Object) -> None:
    # With OnDelete, pods are replaced only manually, so there is nothing to wait for.
    if (obj["spec"].get("updateStrategy") or {}).get("type") != "RollingUpdate":
        raise KubectlError("rollout status is only available for RollingUpdate strategy type")


def _daemon_set(obj: Object) -> tuple[str, bool]:
    name = go_quote(obj["metadata"]["name"])
    _check_strategy(obj)
    if not _is_spec_observed(obj):
        return "Waiting for daemon set spec update to be observed...", False
    updated, desired, available = _counts(obj, "updatedNumberScheduled", "desiredNumberScheduled", "numberAvailable")
    waiting = f"Waiting for daemon set {name} rollout to finish: "
    if updated < desired:
        return f"{waiting}{updated} out of {desired} new pods have been updated...", False
    if available < desired:
        return f"{waiting}{available} of {desired} updated pods are available...", False
    return f"daemon set {name} successfully rolled out", True


def _stateful_set(obj: Object) -> tuple[str, bool]:
    _check_strategy(obj)
    status, spec = obj.get("status") or {}, obj["spec"]
    # Only for StatefulSets does upstream require a nonzero observedGeneration.
    if not status.get("observedGeneration") or not _is_spec_observed(obj):
        return "Waiting for statefulset spec update to be observed...", False
    ready, updated, current = _counts(obj, "readyReplicas", "updatedReplicas", "currentReplicas")
    if ready < spec.get("replicas", 0):
        return f"Waiting for {spec['replicas'] - ready} pods to be ready...", False
    # The server fills this in for RollingUpdate, so the lines below are rare.
    rolling = spec["updateStrategy"].get("rollingUpdate")
    if rolling is not None:
        # Pods below the partition keep the old template.
        desired = spec.get("replicas", 0) - rolling.get("partition", 0)
        if rolling.get("partition") is not None and updated < desired:
            return (
                f"Waiting for partitioned roll out to finish: {updated} out of {desired} new pods have been updated...",
                False,
            )
        return f"partitioned roll out complete: {updated} new pods have been updated...", True
    if status.get("updateRevision") != status.get("currentRevision"):
        revision = status.get("updateRevision", "")
        return f"waiting for statefulset rolling update to complete {updated} pods at revision {revision}...", False
    return (
        f"statefulset rolling update complete {current} pods at revision {status.get('currentRevision', '')}...",
        True,
    )
