"""Resolution of a container's user and groups from the security context and the image.

Source: containerd internal/cri/server/container_create.go, pkg/oci/spec_opts.go
"""

import re
from collections.abc import Iterable

from k8scourse.kube.images.image import Image
from k8scourse.kube.images.users import UnknownUserError, groups_of, user_of
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.shell.process import DEFAULT_CAPABILITIES, Identity
from k8scourse.kube.shell.tree import Owner

_NONROOT_UID = 65532
"""The UID assumed for an unknown non-root user, as in distroless images."""


def security_context(pod: Object, container: Object) -> Object:
    """Return the security context of a container, whose fields override those of its pod."""
    return {**(pod["spec"].get("securityContext") or {}), **(container.get("securityContext") or {})}


def user_string(pod: Object, container: Object, image: Image) -> str:
    """Return the user string passed to containerd, such as `65532:65532` or a username.

    Source: containerd internal/cri/server/container_create.go generateUserString
    """
    context = security_context(pod, container)
    group = f":{context['runAsGroup']}" if context.get("runAsGroup") is not None else ""
    if context.get("runAsUser") is not None:
        return f"{context['runAsUser']}{group}"
    return image.user


def unknown_user_error(pod: Object, container: Object, image: Image) -> str | None:
    """Return the runtime's error if the user does not exist in the image, or None."""
    try:
        user_of(user_string(pod, container, image), image.tree if image.knows_users else None)
    except UnknownUserError as error:
        return str(error)
    return None


def owner_of_process(pod: Object, container: Object, image: Image) -> Owner:
    """Return the UID and GID of a container's main process."""
    try:
        found = user_of(user_string(pod, container, image), image.tree)
    except UnknownUserError:
        found = None
    context = security_context(pod, container)
    if found is None or (context.get("runAsNonRoot") and context.get("runAsUser") is None and not found.user):
        # The UID is unknown, but it is not root.
        found = Owner(_NONROOT_UID, 0)
    return Owner(found.user, context.get("runAsGroup", found.group))


def process_user(pod: Object, container: Object, image: Image) -> Object:
    """Return the value of status.containerStatuses[].user."""
    context = security_context(pod, container)
    user, group = owner_of_process(pod, container, image)
    # fsGroup gives the processes access to the volumes' files.
    groups = {group, *(context.get("supplementalGroups") or ()), context.get("fsGroup", group)}
    if image.tree is not None and context.get("supplementalGroupsPolicy") != "Strict":
        groups |= groups_of(user, image.tree)
    return {"linux": {"uid": user, "gid": group, "supplementalGroups": sorted(groups)}}


def identity_of(pod: Object, container: Object, image: Image) -> Identity:
    """Return the credentials of a container's processes."""
    user = process_user(pod, container, image)["linux"]
    context = container.get("securityContext") or {}
    add, drop = (
        {name.upper() for name in (context.get("capabilities") or {}).get(key) or ()} for key in ("add", "drop")
    )
    granted = DEFAULT_CAPABILITIES
    if user["uid"]:
        # Kubernetes sets no ambient capabilities, so other users lose them all at execve.
        granted = frozenset[str]()
    elif context.get("privileged"):
        granted |= {"NET_ADMIN", "SYS_ADMIN"}
    else:
        granted = frozenset(add if "ALL" in drop else granted | add) - drop
    return Identity(user["uid"], user["gid"], tuple(user["supplementalGroups"]), granted)


def with_volume_groups(identity: Identity, volumes: Iterable[Object]) -> Identity:
    """Add the groups that PersistentVolumes name in an annotation (pkg/volume/util VolumeGidAnnotationKey)."""
    values = ((volume["metadata"].get("annotations") or {}).get("pv.beta.kubernetes.io/gid", "") for volume in volumes)
    groups = {int(value) for value in values if re.fullmatch("[0-9]{1,10}", value)}
    return identity._replace(groups=tuple(sorted({*identity.groups, *groups}))) if groups else identity
