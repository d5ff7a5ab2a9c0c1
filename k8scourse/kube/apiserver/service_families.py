"""Defaulting and validation of a Service's IP families in an IPv4-only cluster.

The dual-stack cases matter when users apply manifests written for dual-stack clusters.

Source: kubernetes pkg/registry/core/service/storage/alloc.go initIPFamilyFields
"""

from typing import Any

from k8scourse.kube.apiserver.service_allocation import IPV4
from k8scourse.kube.component_helpers.services import HEADLESS, needs_cluster_ip
from k8scourse.kube.kinds.core.service.addresses import check_cluster_ips
from k8scourse.kube.kinds.validation.addresses import is_ipv6
from k8scourse.kube.machinery.field import FieldError, invalid

Spec = dict[str, Any]

IPV6 = "IPv6"
SINGLE_STACK = "SingleStack"
PREFER_DUAL_STACK = "PreferDualStack"
REQUIRE_DUAL_STACK = "RequireDualStack"
_POLICY = "spec.ipFamilyPolicy"
_DUAL_STACK_REQUIRED = "must be 'RequireDualStack' or 'PreferDualStack' when multiple {what} are specified"
_SINGLE_STACK_REQUIRED = "must be 'SingleStack' to release the secondary {what}"


def init_families(spec: Spec, before: Spec | None) -> list[FieldError]:
    """Default ipFamilyPolicy and ipFamilies in place and return any validation errors.

    *before* is the spec of the stored Service, None for one that is created.
    """
    # Leave an unchanged Service alone, even if the cluster no longer supports its configuration.
    if not needs_cluster_ip(spec) or (before is not None and is_unchanged_dual_stack(spec, before)):
        return []
    # The policy first: everything below depends on it.
    if spec.get("ipFamilyPolicy") is None:
        spec["ipFamilyPolicy"] = _default_policy(spec, before)
    errors: list[FieldError] = []
    check_cluster_ips(errors, spec, before or {})
    if errors:
        return errors
    if before is not None:
        errors += _release_secondary(spec, before)
    if spec["ipFamilyPolicy"] == SINGLE_STACK:
        errors += _check_single(spec)
    errors += _infer_families(spec)
    if errors:
        return errors
    if _is_selectorless_headless(spec):
        _default_headless_families(spec)
        return []
    return _finalize_families(spec)


def is_unchanged_dual_stack(spec: Spec, before: Spec) -> bool:
    """Return whether an update leaves a PreferDualStack Service's type, IPs and families unchanged."""
    return (
        spec.get("type") == before.get("type")
        and spec.get("ipFamilyPolicy") == before.get("ipFamilyPolicy") == PREFER_DUAL_STACK
        and (spec.get("clusterIPs") or []) == (before.get("clusterIPs") or [])
        and (spec.get("ipFamilies") or []) == (before.get("ipFamilies") or [])
    )


def _default_policy(spec: Spec, before: Spec | None) -> str:
    if before is not None and before.get("ipFamilyPolicy") is not None:
        return before["ipFamilyPolicy"]
    # Without a selector, endpoints are created manually and may be of both families.
    return REQUIRE_DUAL_STACK if _is_selectorless_headless(spec) else SINGLE_STACK


def _is_selectorless_headless(spec: Spec) -> bool:
    return spec.get("clusterIP") == HEADLESS and not spec.get("selector")


def _release_secondary(spec: Spec, before: Spec) -> list[FieldError]:
    """Drop the secondary IP and family on a downgrade to SingleStack, and forbid dropping them otherwise."""
    errors: list[FieldError] = []
    for name, what in (("clusterIPs", "cluster IP"), ("ipFamilies", "IP family")):
        new, old = spec.get(name) or [], before.get(name) or []
        # The secondary entry is released implicitly.
        if spec["ipFamilyPolicy"] == SINGLE_STACK:
            if new == old and len(new) > 1:
                spec[name] = new[:1]
        elif new and len(new) < len(old):
            errors.append(invalid(_POLICY, spec["ipFamilyPolicy"], _SINGLE_STACK_REQUIRED.format(what=what)))
    return errors


def _check_single(spec: Spec) -> list[FieldError]:
    return [
        invalid(_POLICY, SINGLE_STACK, _DUAL_STACK_REQUIRED.format(what=what))
        for name, what in (("clusterIPs", "cluster IPs"), ("ipFamilies", "IP families"))
        if len(spec.get(name) or ()) == 2
    ]


def _infer_families(spec: Spec) -> list[FieldError]:
    addresses: list[str] = spec.get("clusterIPs") or []
    families: list[str] = list(spec.get("ipFamilies") or ())
    errors: list[FieldError] = []
    for index, address in enumerate(addresses):
        # A headless Service has "None" in the place of the first address, and nothing after it.
        if address == HEADLESS:
            break
        family = IPV6 if is_ipv6(address) else IPV4
        # An explicit family takes precedence; validation checks that it matches the address.
        if index < len(families):
            continue
        if family == IPV4:
            families.append(family)
        else:
            errors.append(
                invalid(f"spec.clusterIPs[{index}]", addresses, f"{family} is not configured on this cluster")
            )
    if families:
        spec["ipFamilies"] = families
    return errors


def _default_headless_families(spec: Spec) -> None:
    """Default the families of a headless Service without a selector, whose endpoints may be of any family."""
    families: list[str] = list(spec.get("ipFamilies") or ()) or [IPV4]
    # Both families are allowed on a single-stack cluster because nothing is allocated.
    if len(families) < 2 and spec["ipFamilyPolicy"] != SINGLE_STACK:
        families.append(IPV6 if families[0] == IPV4 else IPV4)
    spec["ipFamilies"] = families


def _finalize_families(spec: Spec) -> list[FieldError]:
    policy, families = spec["ipFamilyPolicy"], spec.get("ipFamilies") or []
    errors: list[FieldError] = []
    # PreferDualStack falls back to one family; RequireDualStack does not.
    if policy == REQUIRE_DUAL_STACK:
        errors.append(invalid(_POLICY, policy, "this cluster is not configured for dual-stack services"))
    errors += [
        invalid(f"spec.ipFamilies[{index}]", family, "not configured on this cluster")
        for index, family in enumerate(families)
        if family != IPV4
    ]
    if not errors and not families:
        spec["ipFamilies"] = [IPV4]
    return errors
