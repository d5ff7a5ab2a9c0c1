"""Determines where Go, C and Rust compilers put a program, and how they link it. Source code is not checked.

Sources: pkg.go.dev/cmd/cgo, pkg.go.dev/net (Name Resolution), gcc(1), doc.rust-lang.org/reference/linkage.html
"""

import re
from collections.abc import Mapping, Sequence
from posixpath import basename, dirname

from k8scourse.kube.images.loading import GLIBC_LOADER, MUSL_LOADER, glibc_version
from k8scourse.kube.shell.paths import absolute
from k8scourse.kube.shell.tree import Binary, Directory, File, find

CALLS_C = r'import "C"|mattn/go-sqlite3"'
"""Matches Go code that cannot work without cgo."""
_CGO_IMPORTS = {
    "netgo": r'"(net|net/(http|rpc|smtp)\S*|crypto/tls|\S+/(gin-gonic|gorilla|labstack|gofiber|go-chi|grpc)\b\S*)"',
    "osusergo": r'"os/user"',
    "": CALLS_C,
}
"""The imports that link the C library, by the build tag that prevents it."""
_STARTUP_SYMBOL_VERSION = 34
"""Every program that is linked against glibc 2.34 or later requires __libc_start_main@GLIBC_2.34."""


def compiled_program(
    argv: Sequence[str], root: Directory, directory: str, variables: Mapping[str, str]
) -> tuple[str, Binary] | None:
    """Return the path and requirements of the program that a compiler command creates, or None if unknown."""
    name = basename(argv[0])
    if name == "go":
        return _go(argv, root, directory, variables)
    if name == "cargo":
        return _cargo(argv, root, directory) if "RUSTFLAGS" not in variables else None
    if {"-c", "-S", "-E", "-shared", "--version", "-v"}.intersection(argv):
        return None
    libraries = ["libstdc++.so.6"] if name.endswith("++") and "-static-libstdc++" not in argv else []
    binary = Binary() if {"-static", "--static", "-static-pie"}.intersection(argv) else _dynamic(root, *libraries)
    return absolute(_output(argv) or "a.out", directory), binary


def _output(argv: Sequence[str]) -> str:
    match = re.search(r" -o[ =](\S+)", " ".join(argv))
    return match[1] if match else ""


def _text(root: Directory, path: str) -> str:
    file = find(root, path)
    return file.content or "" if isinstance(file, File) else ""


def _dynamic(root: Directory, *libraries: str) -> Binary:
    """Describe a program that is linked against the C library of *root*."""
    loader = next((path for path in (GLIBC_LOADER, MUSL_LOADER) if find(root, path) is not None), "")
    required = _STARTUP_SYMBOL_VERSION if glibc_version(root) >= _STARTUP_SYMBOL_VERSION else 0
    return Binary(loader=loader, libraries=libraries, glibc=required)


def _cargo(argv: Sequence[str], root: Directory, directory: str) -> tuple[str, Binary] | None:
    package = re.search(r'\[package\][^\[]*?name\s*=\s*"(.+?)"', _text(root, f"{directory}/Cargo.toml"))
    words = re.sub(r" --(release|locked|frozen|offline|\S+-features|features[ =]\S+)", "", " ".join(argv[1:]))
    # A Cargo configuration can select another target or static linking.
    if package is None or find(root, f"{directory}/.cargo") is not None or words not in ("build", "install --path ."):
        return None
    folder = f"target/{'release' if '--release' in argv else 'debug'}" if words == "build" else "/usr/local/cargo/bin"
    # Rust links statically on musl.
    binary = _dynamic(root, "libgcc_s.so.1") if glibc_version(root) else Binary()
    return absolute(f"{folder}/{package[1]}", directory), binary


def _go(
    argv: Sequence[str], root: Directory, directory: str, variables: Mapping[str, str]
) -> tuple[str, Binary] | None:
    output, flags = _output(argv), " ".join((*argv, variables.get("GOFLAGS", "")))
    target = next((word for word in argv[2:] if word != output and (word.startswith(".") or word.endswith(".go"))), ".")
    source = absolute(target, directory)
    declared = re.search(r"^module (\S+)", _text(root, f"{directory}/go.mod"), re.MULTILINE)
    module = declared[1] if declared else basename(directory)
    path = absolute(output or ".", directory)
    if not output or output.endswith("/") or isinstance(find(root, path), Directory):
        if target.endswith("..."):
            return None
        name = re.sub(r"/v\d+$", "", module) if source == directory else source.removesuffix(".go")
        path = absolute(basename(name), path)
    platform = f"{variables.get('GOOS') or 'linux'}/{variables.get('GOARCH') or 'amd64'}"
    # cgo is enabled by default if there is a C compiler, except when cross-compiling.
    cgo = variables.get("CGO_ENABLED") or ("1" if find(root, "/usr/bin/gcc") else "0")
    if cgo != "1" or platform != "linux/amd64" or "-static" in flags:
        return path, Binary(platform)
    code = _go_source(root, dirname(source) if source.endswith(".go") else source, module, directory)
    links_libc = any(re.search(pattern, code) and not (tag and tag in flags) for tag, pattern in _CGO_IMPORTS.items())
    return path, _dynamic(root) if links_libc else Binary()


def _go_source(root: Directory, package: str, module: str, top: str) -> str:
    """Return the code of a package and of the packages in the same module that it imports."""
    code: dict[str, str] = {}
    pending = [package]
    while pending:
        path = pending.pop()
        if path not in code and isinstance(folder := find(root, path), Directory):
            names = (name for name in folder.entries if name.endswith(".go") and not name.endswith("_test.go"))
            code[path] = "\n".join(_text(root, f"{path}/{name}") for name in names)
            pending += [absolute(name, top) for name in re.findall(rf'"{re.escape(module)}/(\S+)"', code[path])]
    return "\n".join(code.values())
