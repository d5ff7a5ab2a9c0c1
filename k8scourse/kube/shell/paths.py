"""Path normalization with Go semantics."""

from functools import lru_cache
from posixpath import normpath

DEFAULT_PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
"""The PATH of a container whose image sets none."""


def clean(path: str) -> str:
    """Normalize *path* by resolving empty components, `.` and `..` (path.Clean)."""
    if path.startswith("/") and "//" not in path and "/." not in path and not path.endswith("/"):
        return path  # fast path for the common case
    found = normpath(path)
    return found[1:] if found.startswith("//") else found


@lru_cache(maxsize=256)
def absolute(path: str, directory: str = "/") -> str:
    """Resolve *path* against *directory* and normalize it. `..` cannot escape the root."""
    return clean(path if path.startswith("/") else f"{directory}/{path}")


def absolute_keeping_slash(path: str, directory: str = "/") -> str:
    """Like `absolute`, but keep a trailing `/` or `/.`, which marks a directory.

    Source: moby/buildkit util/system/path.go NormalizePath
    """
    written = path if path not in ("", ".") else "./"
    found = absolute(written, directory)
    if written.endswith("/") and found != "/":
        return found + "/"
    if written.endswith("/."):
        return f"{found if found != '/' else ''}/."
    return found


def parts_of(path: str) -> list[str]:
    """Return the components of a normalized absolute path."""
    return path[1:].split("/") if len(path) > 1 else []


def is_within(path: str, directory: str) -> bool:
    """Return whether the absolute *path* is *directory* or lies below it."""
    return f"{path}/".startswith(f"{directory.rstrip('/')}/")
