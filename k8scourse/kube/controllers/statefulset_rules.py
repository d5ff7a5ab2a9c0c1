"""Names, ordinals and pods of StatefulSets.

Source: pkg/controller/statefulset/stateful_set_utils.go
"""

import re
from typing import Any

from k8scourse.kube.client.informers import Object
from k8scourse.kube.component_helpers.pod_status import is_pod_available, is_pod_ready
from k8scourse.kube.controllers.pod_control import pod_from_template
from k8scourse.kube.controllers.template_hash import REVISION_HASH

POD_NAME = "statefulset.kubernetes.io/pod-name"
POD_INDEX = "apps.kubernetes.io/pod-index"

# Everything up to the last dash is the set's name, which may have dashes of its own.
_POD_NAME_PATTERN = re.compile(r"(.*)-([0-9]+)", re.DOTALL)
_MAX_ORDINAL = 2**31 - 1


def parent_and_ordinal(pod: Object) -> tuple[str, int]:
    """Parse a pod's name into (StatefulSet name, ordinal), or ("", -1) if it does not match."""
    match = _POD_NAME_PATTERN.fullmatch(pod["metadata"]["name"])
    if match is None:
        return "", -1
    # As upstream, a number that overflows int32 is not an ordinal.
    ordinal = int(match[2])
    return match[1], ordinal if ordinal <= _MAX_ORDINAL else -1


def ordinal_of(pod: Object) -> int:
    """Return a pod's ordinal, or -1 if its name has none."""
    return parent_and_ordinal(pod)[1]


def is_member(owner: Object, pod: Object) -> bool:
    """Return whether the pod's name identifies it as a member of the set."""
    return parent_and_ordinal(pod)[0] == owner["metadata"]["name"]


def ordinals(owner: Object) -> range:
    """Return the set's desired ordinals."""
    spec = owner["spec"]
    start = (spec.get("ordinals") or {}).get("start", 0)
    # spec.ordinals.start allows migrating a set between clusters one pod at a time.
    return range(start, start + spec["replicas"])


def allows_burst(owner: Object) -> bool:
    """Return whether podManagementPolicy is Parallel."""
    return owner["spec"].get("podManagementPolicy") == "Parallel"


def revision_of(pod: Object) -> str:
    """Return the name of a pod's revision."""
    return (pod["metadata"].get("labels") or {}).get(REVISION_HASH, "")


# the state of a pod


def phase_of(pod: Object) -> str:
    """Return the pod's phase, or "" if it has not been created yet."""
    return (pod.get("status") or {}).get("phase", "")


def is_terminating(pod: Object) -> bool:
    """Return whether the pod is being deleted."""
    return "deletionTimestamp" in pod["metadata"]


def is_running_and_ready(pod: Object) -> bool:
    """Whether the pod runs and is ready."""
    return phase_of(pod) == "Running" and is_pod_ready(pod)


def is_unavailable(pod: Object, min_ready: int, now: int) -> bool:
    """Return whether the pod is terminating or has not been ready for *min_ready* seconds at *now* (ns)."""
    return is_terminating(pod) or not is_pod_available(pod, min_ready, now)


# claims by their names


def claim_name(owner: Object, template: Object, ordinal: int) -> str:
    """Return the name of the claim created from *template* for the pod with *ordinal*."""
    return f"{template['metadata']['name']}-{owner['metadata']['name']}-{ordinal}"


def claim_templates(owner: Object) -> list[Object]:
    """Return the set's volumeClaimTemplates."""
    return owner["spec"].get("volumeClaimTemplates") or []


def storage_matches(owner: Object, pod: Object) -> bool:
    """Whether the pod's volumes are the claims of the set's templates."""
    ordinal = ordinal_of(pod)
    volumes = {volume["name"]: volume for volume in pod["spec"].get("volumes") or ()}
    return ordinal >= 0 and all(
        (volumes.get(template["metadata"]["name"], {}).get("persistentVolumeClaim") or {}).get("claimName")
        == claim_name(owner, template, ordinal)
        # A volume of the template with the same name is replaced by the claim.
        for template in claim_templates(owner)
    )


def with_storage(owner: Object, pod: Object) -> Object:
    """Return the pod with a volume for each claim template, replacing volumes of the same name."""
    ordinal, templates = ordinal_of(pod), claim_templates(owner)
    names = {template["metadata"]["name"] for template in templates}
    volumes: list[Object] = [
        {
            "name": template["metadata"]["name"],
            "persistentVolumeClaim": {"claimName": claim_name(owner, template, ordinal)},
        }
        for template in templates
    ]
    volumes += [volume for volume in pod["spec"].get("volumes") or () if volume["name"] not in names]
    return {**pod, "spec": {**pod["spec"], "volumes": volumes}} if volumes else pod


# identity


def identity_matches(owner: Object, pod: Object) -> bool:
    """Return whether the pod has a valid member name and the matching pod-name label."""
    parent, ordinal = parent_and_ordinal(pod)
    metadata = pod["metadata"]
    return (
        ordinal >= 0
        and parent == owner["metadata"]["name"]
        and metadata["name"] == f"{parent}-{ordinal}"
        and (metadata.get("labels") or {}).get(POD_NAME) == metadata["name"]
        # The label lets a Service select a single pod.
    )


def with_identity(pod: Object) -> Object:
    """Return the pod with its pod-name and pod-index labels set."""
    metadata = pod["metadata"]
    labels = {**(metadata.get("labels") or {}), POD_NAME: metadata["name"], POD_INDEX: str(ordinal_of(pod))}
    return {**pod, "metadata": {**metadata, "labels": labels}}


def uses_current_revision(owner: Object, ordinal: int) -> bool:
    """Return whether a recreated pod uses the current revision rather than the update revision."""
    strategy = owner["spec"].get("updateStrategy") or {}
    rolling = strategy.get("rollingUpdate")
    start = ordinals(owner).start
    if rolling is not None:
        # Pods below the partition keep the current revision.
        return ordinal < start + rolling.get("partition", 0)
    # Without rollingUpdate, status.currentReplicas marks the boundary.
    current = (owner.get("status") or {}).get("currentReplicas", 0)
    return strategy.get("type") == "RollingUpdate" and ordinal < start + current


def new_pod(owner: Object, ordinal: int, revision: str) -> Object:
    """Build, but do not create, the pod with *ordinal*. *owner* must have the template of *revision*."""
    pod = pod_from_template(owner["spec"]["template"], owner)
    name = f"{owner['metadata']['name']}-{ordinal}"
    metadata: dict[str, Any] = {**pod["metadata"], "name": name, "namespace": owner["metadata"]["namespace"]}
    metadata["labels"] = {**(metadata.get("labels") or {}), REVISION_HASH: revision}
    # The hostname and the headless Service's subdomain form the pod's stable DNS name.
    spec = {**pod["spec"], "hostname": name}
    if owner["spec"].get("serviceName"):
        spec["subdomain"] = owner["spec"]["serviceName"]
    return with_storage(owner, with_identity({"metadata": metadata, "spec": spec}))
