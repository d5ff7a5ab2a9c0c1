"""The reasons why a volume does not match a claim."""

from collections.abc import Iterable

from k8scourse.kube.component_helpers.storage_classes import class_of
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import Code, reason_for
from k8scourse.kube.storage.matching import (
    BindingRule,
    claim_ref_target,
    claim_requirements,
    first_obstacle,
    volume_properties,
)
from k8scourse.simulation.journal import Reason

_MAX_VOLUMES = 2


def mismatch_reason(rule: BindingRule, volume: Object, claim: Object) -> Reason:
    """Return the reason for a volume that fails *rule*. Its facts are the two objects as they were compared."""
    return reason_for(volume, Code.VOLUME_MISMATCH, mismatch=(rule, volume, claim))


def passed_over(claim: Object, volumes: Iterable[Object]) -> list[Reason]:
    """Return why the first few unbound volumes do not match *claim*. Those of its class take precedence."""
    unbound = [volume for volume in volumes if (volume.get("status") or {}).get("phase") != "Bound"]
    reasons = []
    for volume in [volume for volume in unbound if class_of(volume) == class_of(claim)] or unbound:
        rule = first_obstacle(volume_properties(volume), claim_requirements(claim), claim_ref_target(volume, claim))
        if rule is not None:
            reasons.append(mismatch_reason(rule, volume, claim))
    return reasons[:_MAX_VOLUMES]
