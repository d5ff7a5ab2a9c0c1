"""Parses .dockerignore, which excludes files from the build context.

Source: moby/patternmatcher ignorefile/ignorefile.go; moby/buildkit frontend/dockerui/config.go
"""

from k8scourse.kube.shell.paths import clean

NAME = ".dockerignore"


def read_ignorefile(text: str) -> tuple[str, ...]:
    """Return the normalized patterns of a .dockerignore file, relative to the context."""
    found: list[str] = []
    for line in text.removeprefix("\ufeff").splitlines():
        pattern = line.strip()
        if line.startswith("#") or not pattern:
            continue
        includes = pattern.startswith("!")
        pattern = pattern.removeprefix("!").strip()
        if pattern:
            pattern = clean(pattern)
            pattern = pattern[1:] if len(pattern) > 1 and pattern.startswith("/") else pattern
        found.append(("!" if includes else "") + pattern)
    return tuple(found)
