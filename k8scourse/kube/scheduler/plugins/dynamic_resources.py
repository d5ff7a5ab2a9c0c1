"""DynamicResources: claims are not simulated, so this only provides the PostFilter message."""

from k8scourse.kube.scheduler import messages
from k8scourse.kube.scheduler.framework import Plugin


class DynamicResources(Plugin):
    """Source: kubernetes: plugins/dynamicresources (PostFilter)."""

    name = "DynamicResources"

    def post_filter_reason(self) -> str:
        """Return the PostFilter message for a pod without claims."""
        # Kubernetes 1.34 to 1.36 includes this in every scheduling failure message.
        return messages.NO_CLAIMS
