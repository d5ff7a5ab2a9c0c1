"""Simulates package managers and compilers using a dated table of sizes (data/packages.json).

An unlisted package makes the layer's content unknown. Failures are reported only for well-known base images.
"""

import json
import re
from functools import lru_cache
from importlib.resources import files
from typing import Any

from k8scourse.kube.images.builder.accounts import ACCOUNTS
from k8scourse.kube.images.builder.compilers import compiled_program
from k8scourse.kube.images.builder.file_commands import Command, CommandFailedError, CommandInvocation
from k8scourse.kube.shell.tree import Binary, Directory, File, Link, locate

_LISTS = "/var/lib/apt/lists"
_OFTEN_PREINSTALLED = (
    r"ca-certificates|openssl|tzdata|netbase|gnupg2?|unzip|xz-utils|procps|openssh-client|lib.*|.*-dev"
)
"""Packages that some official images contain, although the catalog does not list their files."""
_PIP_TOOLS = ("pip", "setuptools", "wheel")
_PIP_PROGRAMS = ("flask", "gunicorn", "uvicorn")
_PIP_VALUE_OPTIONS = ("-r", "--requirement", "-t", "--target", "-i", "--index-url", "--prefix", "-c")


@lru_cache(maxsize=1)
def table() -> dict[str, Any]:
    """Return the sizes in bytes by package manager and package."""
    text = files("k8scourse.kube.images").joinpath("data/packages.json").read_text(encoding="utf-8")
    return json.loads(text)


def _note_estimate(call: CommandInvocation, what: str) -> None:
    call.notes.append(f"{what}: estimated from data as of {table()['date']}")


def _install_program(call: CommandInvocation, path: str, size: int, binary: Binary | None = None) -> None:
    call.target.make_directories(path.rpartition("/")[0])
    call.target.write(path, File(None, size, 0o755, binary=binary))


def _apt(call: CommandInvocation) -> bool:
    words = call.operands
    if not words:
        return False
    if call.owner.user and words[0] in ("update", "install"):
        lock = f"{_LISTS}/lock" if words[0] == "update" else "/var/lib/dpkg/lock-frontend"
        raise CommandFailedError(f"E: Could not open lock file {lock} - open (13: Permission denied)", 100)
    lists = call.target.find(_LISTS)
    if words[0] == "update":
        call.target.make_directories(_LISTS)
        call.target.write(f"{_LISTS}/packages", File(None, table()["apt"]["lists"]))
        _note_estimate(call, "package lists")
        return True
    if words[0] in ("clean", "autoclean", "autoremove"):
        return True
    if words[0] != "install":
        return False
    names = [name.partition("=")[0] for name in words[1:]]
    if call.is_certain and not (isinstance(lists, Directory) and lists.entries):
        # Without package lists, apt knows only the installed packages.
        for name in names:
            if call.target.find(f"/usr/bin/{name}") is None and not re.fullmatch(_OFTEN_PREINSTALLED, name):
                raise CommandFailedError(f"E: Unable to locate package {name}", 100)
        return False
    known = table()["apt"]["packages"]
    for name in names:
        if name in known:
            _install_program(call, f"/usr/bin/{known[name].get('program', name)}", known[name]["size"])
    _note_estimate(call, "installed packages")
    # Without -y, apt asks for confirmation and aborts if a package has missing dependencies, which are not known here.
    is_confirmed = "y" in call.options or "qq" in call.options or bool({"--yes", "--assume-yes"} & {*call.argv})
    return is_confirmed and all(name in known for name in names)


def _apk(call: CommandInvocation) -> bool:
    if call.owner.user and call.operands[:1] in (["add"], ["update"]):
        raise CommandFailedError("ERROR: Unable to lock database: Permission denied", 99)
    for name in call.operands[1:] if call.operands[:1] == ["add"] else ():
        _install_program(call, f"/usr/bin/{'gcc' if name == 'build-base' else name.partition('=')[0]}", 0)
    return False


def _npm(call: CommandInvocation) -> bool:
    if not call.operands or call.operands[0] not in ("ci", "install", "i", "clean-install"):
        return call.operands[:2] == ["cache", "clean"]
    if len(call.operands) > 1:
        return False
    manifest = call.target.find(call.absolute_path("package.json"))
    lock = call.target.find(call.absolute_path("package-lock.json"))
    if call.is_certain and call.operands[0] in ("ci", "clean-install") and not isinstance(lock, File):
        raise CommandFailedError(
            "npm error code EUSAGE\nnpm error The `npm ci` command can only install with an existing package-lock.json "
            "or npm-shrinkwrap.json with lockfileVersion >= 1."
        )
    if call.is_certain and not isinstance(manifest, File):
        raise CommandFailedError(
            f"npm error enoent Could not read package.json: {call.absolute_path('package.json')}", 254
        )
    if call.write_error(modules := call.absolute_path("node_modules")):
        raise CommandFailedError(
            f"npm error code EACCES\nnpm error Error: EACCES: permission denied, mkdir '{modules}'", 243
        )
    text = manifest.content if isinstance(manifest, File) else None
    production = any(word in call.argv for word in ("--omit=dev", "--only=production", "--production"))
    production = production or call.variables.get("NODE_ENV") == "production"
    return _modules(call, _dependencies(text, production=production))


def _dependencies(text: str | None, *, production: bool) -> list[str]:
    try:
        manifest = json.loads(text or "{}")
    except ValueError:
        return []
    kinds = ("dependencies",) if production else ("dependencies", "devDependencies")
    return [name for kind in kinds for name in (manifest.get(kind) or {}) if isinstance(manifest, dict)]


def _modules(call: CommandInvocation, names: list[str]) -> bool:
    known = table()["npm"]
    for name in names:
        folder = call.absolute_path(f"node_modules/{name}")
        call.target.make_directories(folder)
        call.target.write(f"{folder}/package.json", File(None, known.get(name, {}).get("size", 0)))
    if names:
        _note_estimate(call, "node_modules")
    return all(name in known for name in names)


def _pip(call: CommandInvocation) -> bool:
    if call.operands[:1] != ["install"]:
        return False
    names: list[str] = []
    rest = [part for word in call.argv[2:] for part in (word.split("=", 1) if word.startswith("--") else (word,))]
    place = f"/usr/local/lib/python{'.'.join(call.variables.get('PYTHON_VERSION', '3').split('.')[:2])}/site-packages"
    while rest:
        word = rest.pop(0)
        value = rest.pop(0) if word in _PIP_VALUE_OPTIONS and rest else ""
        if word in ("-r", "--requirement"):
            names += _requirements(call, value)
        elif word in ("-t", "--target"):
            place = call.absolute_path(value)
        elif word in ("--user", "--prefix"):
            prefix = value or f"{call.variables.get('HOME', '/root')}/.local"
            place = call.absolute_path(prefix) + place.removeprefix("/usr/local")
        elif not word.startswith("-") and word != "install":
            names.append(word)
    known = table()["pip"]
    bare = [
        name.split("[")[0].split("=")[0].split("<")[0].split(">")[0].split("~")[0].strip().lower() for name in names
    ]
    for name in filter(re.compile(r"\w[\w.-]*").fullmatch, bare):
        call.target.make_directories(f"{place}/{name}")
        call.target.write(f"{place}/{name}/__init__.py", File(None, known.get(name, {}).get("size", 0)))
        if name in _PIP_PROGRAMS:
            _install_program(call, f"{place.partition('/lib/python')[0]}/bin/{name}", 0)
    _note_estimate(call, "site-packages")
    # Extras such as fastapi[standard] install further packages.
    return all(name in known or name in _PIP_TOOLS for name in bare) and "[" not in "".join(names)


def _python(call: CommandInvocation) -> bool:
    """Create the interpreter of `python -m venv`, which is only a link to the one that created it."""
    if call.argv[1:3] == ["-m", "venv"] and "--copies" not in call.argv and len(call.operands) == 2:
        interpreter = locate(call.target.root, call.argv[0], call.variables.get("PATH", ""), call.directory)
        for name in ("python", "python3") if interpreter else ():
            folder = call.target.make_directories(call.absolute_path(f"{call.operands[1]}/bin"), owner=call.owner)
            if call.target.find(f"{folder}/{name}") is None:
                call.target.write(f"{folder}/{name}", Link(interpreter or "", call.owner))
    return False


def _requirements(call: CommandInvocation, path: str) -> list[str]:
    file = call.target.find(call.absolute_path(path))
    if not isinstance(file, File):
        if call.is_certain:
            raise CommandFailedError(
                "ERROR: Could not open requirements file: [Errno 2] No such file or directory: " + repr(path)
            )
        return []
    lines = (line.partition("#")[0].strip() for line in (file.content or "").splitlines())
    return [line for line in lines if line and (not line.startswith("-") or re.match(r"--?[re]", line))]


def _go(call: CommandInvocation) -> bool:
    if call.operands[:1] != ["build"]:
        return call.operands[:1] in (["vet"], ["version"], ["env"])
    flags = " ".join(call.argv)
    _note_estimate(call, "a small web server in Go")
    return _compile(call, table()["go"]["stripped" if "-s" in flags and "-w" in flags else "web server"])


def _compile(call: CommandInvocation, size: int = 0) -> bool:
    """Create a compiler's program. Without a *size*, the layer still counts as not simulated."""
    found = compiled_program(call.argv, call.target.root, call.directory, call.variables)
    if found is not None:
        _install_program(call, found[0], size, found[1])
    return found is not None and size > 0


MANAGERS: dict[str, Command] = ACCOUNTS | {
    "apk": _apk,
    "apt": _apt,
    "apt-get": _apt,
    "go": _go,
    **dict.fromkeys(("c++", "cargo", "cc", "g++", "gcc"), _compile),
    "npm": _npm,
    "pip": _pip,
    "pip3": _pip,
    "python": _python,
    "python3": _python,
}
"""The simulated commands by name."""
