"""Validates FROM --platform values such as linux/amd64, linux/arm/v7, or a bare OS or architecture.

Source: containerd/platforms platforms.go Parse, database.go
"""

import re

from k8scourse.kube.machinery.go_format import go_quote

_SYSTEM = "^([A-Za-z0-9_-]+)(?:\\(([A-Za-z0-9_.%-]*)((?:\\+[A-Za-z0-9_.%-]+)*)\\))?$"
_PART = "^[A-Za-z0-9_.-]+$"
_SYSTEMS = (
    *("aix", "android", "darwin", "dragonfly", "freebsd", "hurd", "illumos", "ios", "js", "linux", "nacl", "netbsd"),
    *("openbsd", "plan9", "solaris", "windows", "zos", "macos"),
)
_ARCHITECTURES = (
    *("386", "amd64", "amd64p32", "arm", "armbe", "arm64", "arm64be", "ppc64", "ppc64le", "loong64", "mips", "mipsle"),
    *("mips64", "mips64le", "mips64p32", "mips64p32le", "ppc", "riscv", "riscv64", "s390", "s390x", "sparc", "sparc64"),
    *("wasm", "i386", "x86_64", "x86-64", "aarch64", "armhf", "armel"),
)


def platform_error(text: str) -> str:
    """Return the error message for an invalid platform, or ""."""
    system, *parts = text.split("/", 3)
    if not re.match(_SYSTEM, system):
        return (
            f"{go_quote(system)} is an invalid OS component of {go_quote(text)}: OSAndVersion specifier component must "
            f"match {go_quote(_SYSTEM)}"
        )
    for part in parts:
        if not re.match(_PART, part):
            return (
                f"{go_quote(part)} is an invalid component of {go_quote(text)}: platform specifier component must "
                f"match {go_quote(_PART)}"
            )
    if not parts and system.lower() not in (*_SYSTEMS, *_ARCHITECTURES):
        return f"{go_quote(text)}: unknown operating system or architecture"
    return f"{go_quote(text)}: cannot parse platform specifier" if len(parts) > 2 else ""
