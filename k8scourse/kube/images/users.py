"""Resolves an image's USER to numeric IDs using its /etc/passwd and /etc/group.

Source: containerd pkg/oci/spec_opts.go (WithUser, WithUserID, WithUsername, WithAdditionalGIDs)
"""

from collections.abc import Sequence
from functools import lru_cache

from k8scourse.errors import K8sCourseError
from k8scourse.kube.shell.tree import Directory, File, Owner, find

NO_USERS = "no users found"
NO_GROUPS = "no groups found"
NO_PASSWD = "open etc/passwd: no such file or directory"


class UnknownUserError(K8sCourseError, LookupError):
    """Raised, with the container runtime's message, for an unknown user or group name."""


def user_of(text: str, root: Directory | None) -> Owner | None:
    """Resolve *text* (USER, or runAsUser with runAsGroup) in the filesystem *root*.

    Return None if a name must be looked up but the filesystem is unknown. Raises UnknownUserError.
    """
    user, colon, group = text.partition(":")
    found = _resolve_uid(user or "0", root) if (user or "0").isdigit() else _resolve_username(user, root)
    if not colon or found is None:
        return found
    if group.isdigit():
        return Owner(found.user, int(group))
    if root is None:
        return None
    number = next((int(entry[2]) for entry in _entries(root, "/etc/group") if entry[0] == group), None)
    if number is None:
        raise UnknownUserError(NO_GROUPS)
    return Owner(found.user, number)


def groups_of(user: int, root: Directory) -> set[int]:
    """Return the groups that /etc/group in the filesystem *root* assigns to the UID *user*."""
    name = next((entry[0] for entry in _entries(root, "/etc/passwd") if int(entry[2]) == user), None)
    return {int(entry[2]) for entry in _entries(root, "/etc/group") if name in entry[3].split(",")}


def _resolve_uid(user: str, root: Directory | None) -> Owner:
    """Resolve a numeric UID, taking the group from its passwd entry if there is one."""
    entries = _entries(root, "/etc/passwd") if root is not None else ()
    group = next((int(entry[3]) for entry in entries if entry[2] == user), 0)
    return Owner(int(user), group)


def _resolve_username(user: str, root: Directory | None) -> Owner | None:
    if root is None:
        return None
    if not isinstance(find(root, "/etc/passwd"), File):
        raise UnknownUserError(NO_PASSWD)
    found = next((entry for entry in _entries(root, "/etc/passwd") if entry[0] == user), None)
    if found is None:
        raise UnknownUserError(NO_USERS)
    return Owner(int(found[2]), int(found[3]))


def _entries(root: Directory, path: str) -> Sequence[Sequence[str]]:
    file = find(root, path)
    return _parse_entries(file.content or "" if isinstance(file, File) else "", path)


@lru_cache(maxsize=32)  # Every start of a container reads these files several times.
def _parse_entries(text: str, path: str) -> Sequence[Sequence[str]]:
    entries = []
    for line in text.splitlines():
        entry = line.split(":")
        # passwd has seven fields and group has four; only the first four are used
        if len(entry) > 3 and entry[2].isdigit() and (entry[3].isdigit() or path.endswith("group")):
            entries.append(entry[:4])
    return entries
