"""Messages that explain why a volume does not match a claim."""

from collections.abc import Callable, Mapping

from k8scourse.kube.component_helpers.storage_classes import class_of
from k8scourse.kube.kinds.cells import access_modes
from k8scourse.kube.machinery.labels import selector_from
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.storage.matching import BindingRule, capacity, requested_storage
from k8scourse.kube.storage.topology import affinity_terms

SHORT_LABELS: Mapping[BindingRule | None, str] = {
    None: "fits",
    BindingRule.ACCESS_MODES: "modes",
    BindingRule.CLAIMED: "claimed",
    BindingRule.SIZE: "size",
    BindingRule.VOLUME_MODE: "volume mode",
    BindingRule.ATTRIBUTES: "attributes",
    BindingRule.DELETED: "deleting",
    BindingRule.FIRST_CONSUMER: "no pod yet",
    BindingRule.PHASE: "phase",
    BindingRule.SELECTOR: "selector",
    BindingRule.CLASS: "class",
    BindingRule.NODE: "node",
    BindingRule.NAME: "name",
}
"""Short labels for table cells."""


def describe_mismatch(rule: BindingRule | None, volume: Object, claim: Object) -> str:
    """Describe how *volume* fails *rule* for *claim*, including the conflicting values."""
    return "fits" if rule is None else _FORMATTERS[rule](volume, claim)


def class_text(name: str) -> str:
    """Format a storage class name, or return "no class" if it is empty."""
    return f'class "{name}"' if name else "no class"


def _describe_claimed(volume: Object, claim: Object) -> str:
    reference, metadata = volume["spec"]["claimRef"], claim["metadata"]
    owner = f"{reference.get('namespace')}/{reference.get('name')}"
    if (reference.get("namespace"), reference.get("name")) == (metadata["namespace"], metadata["name"]):
        return f"still belongs to an earlier claim {owner} (its claimRef has a different uid)"
    if (volume.get("status") or {}).get("phase") == "Released":
        return f"is Released, and its claimRef still names the deleted claim {owner}"
    return f"belongs to claim {owner}"


def _describe_selector_mismatch(volume: Object, claim: Object) -> str:
    labels = ", ".join(f"{key}={value}" for key, value in (volume["metadata"].get("labels") or {}).items())
    return f"has {f'the labels {labels}' if labels else 'no labels'}, but the claim selects {selector_of(claim)}"


def selector_of(claim: Object) -> str:
    """Format the claim's selector as kubectl does."""
    return str(selector_from(claim["spec"].get("selector")))


_FORMATTERS: Mapping[BindingRule, Callable[[Object, Object], str]] = {
    BindingRule.ACCESS_MODES: lambda volume, claim: (
        f"offers {access_modes(volume['spec'].get('accessModes'))}, "
        f"but the claim requests {access_modes(claim['spec'].get('accessModes'))}"
    ),
    BindingRule.CLAIMED: _describe_claimed,
    BindingRule.SIZE: lambda volume, claim: (
        f"has {capacity(volume)}, but the claim requests {requested_storage(claim)}"
    ),
    BindingRule.VOLUME_MODE: lambda volume, claim: (
        f"is a {volume['spec'].get('volumeMode')} volume, but the claim requests {claim['spec'].get('volumeMode')}"
    ),
    BindingRule.ATTRIBUTES: lambda volume, claim: (
        f'has the attributes class "{volume["spec"].get("volumeAttributesClassName") or ""}", '
        f'but the claim requests "{claim["spec"].get("volumeAttributesClassName") or ""}"'
    ),
    BindingRule.DELETED: lambda volume, claim: "is being deleted",
    BindingRule.FIRST_CONSUMER: lambda volume, claim: "is not bound until a pod is scheduled (WaitForFirstConsumer)",
    BindingRule.PHASE: lambda volume, claim: (
        f"is {(volume.get('status') or {}).get('phase', 'Pending')}, not Available"
    ),
    BindingRule.SELECTOR: _describe_selector_mismatch,
    BindingRule.CLASS: lambda volume, claim: (
        f"has {class_text(class_of(volume))}, but the claim requests {class_text(class_of(claim))}"
    ),
    BindingRule.NAME: lambda volume, claim: f"is not {claim['spec']['volumeName']}, which the claim requests by name",
    BindingRule.NODE: lambda volume, claim: (
        f"has a nodeAffinity for {' or '.join(affinity_terms(volume))}, "
        "which excludes every node that the pod can run on"
    ),
}
