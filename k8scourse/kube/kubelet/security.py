"""Enforcement of runAsNonRoot.

Source: pkg/kubelet/kuberuntime/security_context_others.go verifyRunAsNonRoot
"""

from k8scourse.kube.images.image import Image
from k8scourse.kube.kubelet import messages
from k8scourse.kube.kubelet.dependencies import full_name
from k8scourse.kube.kubelet.users import security_context
from k8scourse.kube.machinery.objects import Object

_MAX_UID = 2**31 - 1


def verify_run_as_non_root(pod: Object, container: Object, image: Image) -> str | None:
    """Return the kubelet's error if the container violates runAsNonRoot or cannot be verified, or None."""
    context = security_context(pod, container)
    if not context.get("runAsNonRoot"):
        return None
    names = {"pod": full_name(pod), "container": container["name"]}
    # An explicit runAsUser overrides the image's user.
    if context.get("runAsUser") is not None:
        return messages.ROOT_USER.format(**names) if context["runAsUser"] == 0 else None
    user = image.user.partition(":")[0]
    if not user and (image.inherits_user or not image.is_described):
        return None  # the image's USER is unknown, so assume that it is not root
    if user and not user.isdigit():
        return messages.NAMED_USER.format(user=user, **names)
    # An image that names no user runs as root.
    if int(user or 0) == 0:
        return messages.ROOT_IMAGE.format(**names)
    return messages.BAD_USER.format(user=user, **names) if int(user) > _MAX_UID else None
