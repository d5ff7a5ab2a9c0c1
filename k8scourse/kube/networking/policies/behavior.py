"""NetworkPolicy behavior that the API leaves to the network plugin.

Source: the concept page "Network Policies" of the Kubernetes documentation; kubernetes
staging/src/k8s.io/api/networking/v1/types.go NetworkPolicyPeer.IPBlock.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, fields
from typing import Any

AS_NODE, AS_PODS = "node", "pods"
AFTER, BEFORE = "after", "before"
KEPT, CUT = "kept", "cut"


@dataclass(frozen=True, slots=True)
class PluginBehavior:
    """The plugin-specific policy settings. The defaults match most plugins."""

    enforces: bool = True
    """Whether the plugin enforces network policies."""
    ip_blocks_match_pods: bool = True
    """Whether an ipBlock can match pod IPs, or only external addresses."""
    host_network_pods: str = AS_NODE
    """Whether hostNetwork pods are treated as their `node`, which no selector matches, or as ordinary `pods`."""
    pod_to_itself_through_service: bool = True
    """Whether a pod always reaches itself through a Service, as it does at its own address."""
    ip_blocks_of_services: str = AFTER
    """Whether ipBlocks match only `after` Service translation, or also `before` it, against the cluster IP."""
    open_connections: str = KEPT
    """Whether established connections that a new policy denies are `kept` or `cut`."""
    accepts: Callable[..., bool] | None = None
    """A user's replacement for the ingress decision between two Pods of one namespace. It is no setting."""

    def __post_init__(self) -> None:
        for name, allowed in _CHOICES.items():
            if getattr(self, name) not in allowed:
                raise ValueError(f"{name} is {getattr(self, name)!r}; it must be {' or '.join(map(str, allowed))}")


_CHOICES: Mapping[str, tuple[Any, ...]] = {
    "enforces": (True, False),
    "ip_blocks_match_pods": (True, False),
    "host_network_pods": (AS_NODE, AS_PODS),
    "pod_to_itself_through_service": (True, False),
    "ip_blocks_of_services": (AFTER, BEFORE),
    "open_connections": (KEPT, CUT),
}


def parse_behavior(config: bool | Mapping[str, Any]) -> PluginBehavior:
    """Parse the `network_policy` setting: ``true``, ``false`` (no enforcement) or a map of the fields above.

    Raises ValueError for an unknown key or value.
    """
    if isinstance(config, bool):
        return PluginBehavior(enforces=config)
    known = list(_CHOICES)
    unknown = [name for name in config if name not in known]
    if unknown:
        raise ValueError(f"network_policy has no key {unknown[0]!r}; its keys are {', '.join(known)}")
    return PluginBehavior(**config)


PLUGIN_DIFFERENCES: Mapping[str, tuple[str, str]] = {
    "ip_blocks_match_pods": ("an ipBlock also matches pods", "an ipBlock never matches a pod"),
    "host_network_pods": (
        "pods with hostNetwork are treated as their node",
        "pods with hostNetwork are treated like other pods",
    ),
    "pod_to_itself_through_service": (
        "a pod reaches itself through a Service",
        "a pod needs a rule to reach itself through a Service",
    ),
    "ip_blocks_of_services": ("an ipBlock matches the pod behind a Service", "an ipBlock may match the cluster IP"),
    "open_connections": ("open connections are kept", "open connections end when a policy forbids them"),
}
"""Descriptions of the default and alternative behavior for each plugin-specific setting."""


def alternatives(behavior: PluginBehavior) -> list[tuple[str, PluginBehavior]]:
    """Return (setting name, behavior) for each variant that differs in exactly one setting."""
    found: list[tuple[str, PluginBehavior]] = []
    for name in PLUGIN_DIFFERENCES:
        current = {field.name: getattr(behavior, field.name) for field in fields(PluginBehavior)}
        other = next(value for value in _CHOICES[name] if value != current[name])
        found.append((name, PluginBehavior(**{**current, name: other})))
    return found
