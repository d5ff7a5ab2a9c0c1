"""The flags and feature gates that the simulated API server supports.

All others are rejected, because silently ignoring an option would mislead learners.

Sources: pkg/kubeapiserver/options/{authorization,authentication,plugins}.go, pkg/kubeapiserver/authorizer/reload.go
"""

from collections.abc import Mapping
from typing import NamedTuple

from k8scourse.kube.apiserver import compaction
from k8scourse.kube.apiserver.admission import DEFAULT_PLUGINS
from k8scourse.kube.machinery.status import not_simulated

MODES = ("Node", "RBAC", "AlwaysAllow", "AlwaysDeny")
_MODES, _ANONYMOUS = "authorization-mode", "anonymous-auth"
_DISABLED, _ENABLED = "disable-admission-plugins", "enable-admission-plugins"
CONSTRAINED_IMPERSONATION = "ConstrainedImpersonation"
CREATE_FOR_STREAMS = "AuthorizePodWebsocketUpgradeCreatePermission"
"""Gates that are on in 1.36 (pkg/features/kube_features.go, apiserver/pkg/features/kube_features.go)."""
SCALE_TO_ZERO = "HPAScaleToZero"
"""A gate that is off in 1.36."""
_KNOWN = (_MODES, _ANONYMOUS, _DISABLED, _ENABLED, compaction.FLAG)


class Options(NamedTuple):
    """The API server's startup options."""

    modes: tuple[str, ...] = ("Node", "RBAC")
    """The authorizers in evaluation order, after the system:masters check."""
    anonymous: bool = True
    """Whether unauthenticated requests are accepted as system:anonymous."""
    disabled_plugins: frozenset[str] = frozenset()
    """The disabled admission plugins."""
    gates_off: frozenset[str] = frozenset()
    """The explicitly disabled feature gates."""
    gates_on: frozenset[str] = frozenset()
    """The explicitly enabled feature gates."""


DEFAULT_OPTIONS = Options()


def read_options(flags: Mapping[str, object], gates: Mapping[str, bool]) -> Options:
    """Parse flags (named without leading dashes) and feature gates. Raises ApiError if one is not simulated."""
    for gate in gates:
        if gate not in (CONSTRAINED_IMPERSONATION, CREATE_FOR_STREAMS, SCALE_TO_ZERO):
            raise not_simulated(f"the feature gate {gate}")
    for name in flags:
        if name not in _KNOWN:
            raise not_simulated(f"the flag --{name} of kube-apiserver")
    modes = _names(flags, _MODES) or DEFAULT_OPTIONS.modes
    for mode in modes:
        if mode not in MODES:
            raise not_simulated(f"the authorization mode {mode}")
    simulated = {plugin.name for plugin in DEFAULT_PLUGINS}
    for plugin in _names(flags, _ENABLED):
        if plugin not in simulated:
            raise not_simulated(f"the admission plugin {plugin}")
    # Like the real server, disable anonymous requests with AlwaysAllow, which would give everyone full access.
    anonymous = str(flags.get(_ANONYMOUS, True)).lower() == "true" and "AlwaysAllow" not in modes
    gates_off = frozenset(gate for gate, on in gates.items() if not on)
    gates_on = frozenset(gate for gate, on in gates.items() if on)
    return Options(modes, anonymous, frozenset(_names(flags, _DISABLED)), gates_off, gates_on)


def _names(flags: Mapping[str, object], flag: str) -> tuple[str, ...]:
    return tuple(name.strip() for name in str(flags.get(flag) or "").split(",") if name.strip())
