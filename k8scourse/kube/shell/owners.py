"""Resolves users and groups for --chown, USER and WORKDIR, using the image's /etc/passwd and /etc/group.

Source: moby/buildkit client/llb/fileop.go WithUser; solver/llbsolver/ops/user_linux.go readUser
"""

import re

from k8scourse.kube.shell.tree import Directory, File, Owner, find


def owner_of(text: str, root: Directory) -> Owner:
    """Resolve user[:group] in the filesystem *root*. An unknown user silently resolves to root."""
    user, colon, group = text.partition(":")
    found = Owner()
    if (number := _number(user)) is not None:
        found = Owner(number, number)
    else:
        entry = _entry(root, "/etc/passwd", user)
        if len(entry) > 3:
            found = Owner(int(entry[2]), int(entry[3]))
    if colon:
        number = _number(group)
        if number is None:
            entry = _entry(root, "/etc/group", group)
            number = int(entry[2]) if len(entry) > 2 else found.group
        found = Owner(found.user, number)
    return found


def home_of(uid: int, root: Directory) -> str:
    """Return the home directory of a user, which a RUN step gets as HOME."""
    file = find(root, "/etc/passwd")
    entries = (line.split(":") for line in (file.content or "" if isinstance(file, File) else "").splitlines())
    return next((entry[5] for entry in entries if len(entry) > 5 and entry[2] == str(uid)), "/" if uid else "/root")


def is_name(text: str) -> bool:
    """Return whether the user or group is a name that must be looked up."""
    return any(_number(part) is None for part in text.split(":", 1))


def _number(text: str) -> int | None:
    if text in ("root", ""):
        return 0
    return int(text) if re.fullmatch(r"[+-]?\d+", text) else None


def _entry(root: Directory, path: str, name: str) -> list[str]:
    file = find(root, path)
    text = file.content or "" if isinstance(file, File) else ""
    return next((line.split(":") for line in text.splitlines() if line.split(":")[0] == name), [])
