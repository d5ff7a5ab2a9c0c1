"""Simulates the errors that node, python, and java print when the program to run is missing.

A program that exists is assumed to keep running. Missing files are detected only if the image's file list is known.
"""

import re
import sys
from collections.abc import Sequence
from posixpath import basename, dirname

from k8scourse.kube.shell.filesystem import FileSystem
from k8scourse.kube.shell.machine import Machine, Program, ProgramResult
from k8scourse.kube.shell.paths import DEFAULT_PATH, absolute, parts_of
from k8scourse.kube.shell.tree import Directory, File, get
from k8scourse.kube.shell.words import UnsupportedScriptError

_IMPORT_PATTERN = re.compile(r"""(?:require\(\s*|\bfrom\s+|^import\s+)(['"])([^'"]+)\1""", re.MULTILINE)
"""Matches the quoted module name in a `require` or `import`."""
_PYTHON_WRITE = re.compile(r"""open\((['"])(?P<path>[\w./-]+)\1, ?\1w\1\)\.write\(\1(?P<text>[^'"\\\n]*)\1\)""")
"""The only program for `python -c` that is simulated. It shows that changing a file takes no shell."""
_PYTHON_ERRORS = {
    "No such file or directory": "FileNotFoundError: [Errno 2]",
    "Permission denied": "PermissionError: [Errno 13]",
    "Is a directory": "IsADirectoryError: [Errno 21]",
    "Read-only file system": "OSError: [Errno 30]",
}
_DEBIAN_PYTHONS = ("3.5", "3.7", "3.9", "3.11", "3.13")
_BUILT_IN = frozenset(
    (
        *("assert", "async_hooks", "buffer", "child_process", "cluster", "console", "constants", "crypto", "dgram"),
        *(
            "diagnostics_channel",
            "dns",
            "domain",
            "events",
            "fs",
            "http",
            "http2",
            "https",
            "inspector",
            "module",
            "net",
        ),
        *("os", "path", "perf_hooks", "process", "punycode", "querystring", "readline", "repl", "stream"),
        *("string_decoder", "sys", "timers", "tls", "trace_events", "tty", "url", "util", "v8", "vm", "wasi"),
        *("worker_threads", "zlib"),
    )
)
"""Node's built-in modules (node:module builtinModules)."""
_NODE_ERROR = """node:internal/modules/cjs/loader:1386
  throw err;
  ^

Error: Cannot find module '{module}'{stack}
    at Function._resolveFilename (node:internal/modules/cjs/loader:1383:15) {{
  code: 'MODULE_NOT_FOUND',
  requireStack: {names}
}}
"""
"""Node's exact message, so that users can search for it."""


def _exists(machine: Machine, path: str) -> bool:
    """Return whether *path* exists or has to be assumed to."""
    node = get(machine.files.root, parts_of(absolute(path)))
    has_files = isinstance(node, File) or (isinstance(node, Directory) and any(FileSystem(root=node)))
    return has_files or machine.may_hide(path)


def _require_file_list(machine: Machine, argv: Sequence[str]) -> None:
    # Missing files cannot be detected without a complete file list.
    if not machine.listed:
        raise UnsupportedScriptError(" ".join(argv))


def _entrypoint(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    """Simulate the entrypoint script of the official Node images, which passes leading options to node."""
    # As the script does: `docker run node --version` runs node.
    rest = ["node", *argv[1:]] if argv[1:2] and argv[1].startswith("-") else list(argv[1:])
    program = INTERPRETERS.get(basename(rest[0])) if rest else None
    if program is None:
        raise UnsupportedScriptError(" ".join(argv))
    return program(rest, machine, elapsed)


def _node(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    _require_file_list(machine, argv)
    words = [word for word in argv[1:] if not word.startswith("-")]
    # An option can supply the program (`node -e`).
    if (argv[1:] and not words) or {"-e", "-p", "-r", "--eval", "--require", "--import", "--run"}.intersection(argv):
        raise UnsupportedScriptError(" ".join(argv))
    if not words:
        return ProgramResult(0)  # Without a terminal, it reads EOF and exits.
    path = absolute(words[0], machine.directory)
    script = _resolve_module(machine, path)
    if script is None:
        return _not_found(machine, path, "")
    if basename(script) == "node" and script in machine.files:
        # `node /path/to/node server.js` parses the node binary as a script.
        return ProgramResult(1, errors=f"{script}:1\n\x7fELF\n^\n\nSyntaxError: Invalid or unexpected token\n")
    # Check only direct imports. Transitive ones would require Node's full resolution algorithm.
    for _, name in _IMPORT_PATTERN.findall(re.sub(r"(?m)^\s*//.*", "", machine.files.get(script, ""))):
        if name.startswith("node:") or name.partition("/")[0] in _BUILT_IN:
            continue
        local = name.startswith((".", "/"))
        # Relative names resolve against the script's directory, and others against node_modules.
        there = (
            _resolve_module(machine, absolute(name, dirname(script)))
            if local
            else _has_package(machine, name, dirname(script))
        )
        if not there:
            return _not_found(machine, name, script)
    # Nothing is missing, and the program itself is not simulated.
    raise UnsupportedScriptError(" ".join(argv))


def _resolve_module(machine: Machine, path: str) -> str | None:
    """Return the file that Node loads for *path*, or None."""
    names = (path, f"{path}.js", f"{path}.json", f"{path}.mjs", f"{path}/index.js", f"{path}/package.json")
    # `node node server.js` repeats the entrypoint; no build creates a script with that name.
    assumed = path if machine.may_hide(path) and basename(path) not in ("node", "npm") else None
    return next((name for name in names if name in machine.files), assumed)


def _has_package(machine: Machine, name: str, folder: str) -> bool:
    """Return whether the package is in a node_modules directory in *folder* or its ancestors."""
    # A scoped package has two parts: `@scope/name`.
    package = "/".join(name.split("/")[: 2 if name.startswith("@") else 1])
    # Node looks in every folder up to the root.
    while True:
        if _exists(machine, f"{folder.rstrip('/')}/node_modules/{package}"):
            return True
        if folder == "/":
            return False
        folder = dirname(folder)


def _not_found(machine: Machine, module: str, script: str) -> ProgramResult:
    stack = f"\nRequire stack:\n- {script}" if script else ""
    names = f"[ '{script}' ]" if script else "[]"
    errors = _NODE_ERROR.format(module=module, stack=stack, names=names)
    # Only the official images say which version they have.
    if version := machine.variables.get("NODE_VERSION"):
        errors += f"\nNode.js v{version}\n"
    return ProgramResult(1, errors=errors)


def _python_write(name: str, text: str, machine: Machine) -> ProgramResult:
    path = absolute(name, machine.directory)
    reason = machine.write_error(path)
    if machine.files.is_directory(path):
        reason = "Is a directory"
    elif not machine.files.is_directory(dirname(path)):
        reason = "" if machine.may_hide(path) else "No such file or directory"
    elif not reason:
        machine.files.write(path, text)
        return ProgramResult(0)
    if reason not in _PYTHON_ERRORS:
        raise UnsupportedScriptError(f"writing {name} with Python")
    trace = 'Traceback (most recent call last):\n  File "<string>", line 1, in <module>\n'
    return ProgramResult(1, errors=f"{trace}{_PYTHON_ERRORS[reason]} {reason}: '{name}'\n")


def _python(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    if len(argv) == 3 and argv[1] == "-c" and (write := _PYTHON_WRITE.fullmatch(argv[2])):
        return _python_write(write["path"], write["text"], machine)
    _require_file_list(machine, argv)
    # Without a terminal, it reads EOF and exits.
    if len(argv) == 1:
        return ProgramResult(0)
    # Options such as `-c` and `-m` supply their own program.
    script = next((word for word in argv[1:] if word not in ("-u", "-B", "-O")), "-")
    if script.startswith("-"):
        raise UnsupportedScriptError(" ".join(argv))
    path = absolute(script, machine.directory)
    if not _exists(machine, path):
        return ProgramResult(2, errors=f"{argv[0]}: can't open file '{path}': [Errno 2] No such file or directory\n")
    # Imports after a change of sys.path cannot be checked.
    for number, line in enumerate(machine.files.get(path, "").partition("sys.path")[0].splitlines(), 1):
        match = re.match(r"import (\w+)|from (\w+)\S* import ", line)
        if match and lacks_module(machine, module := match[1] or match[2], dirname(path)):
            trace = f'Traceback (most recent call last):\n  File "{path}", line {number}, in <module>\n    {line}\n'
            return ProgramResult(1, errors=f"{trace}ModuleNotFoundError: No module named '{module}'\n")
    raise UnsupportedScriptError(" ".join(argv))


def lacks_module(machine: Machine, module: str, folder: str, *, has_exact_name: bool = False) -> bool:
    """Return whether Python certainly cannot import *module* for a script in *folder*.

    *has_exact_name* says that only a package of that name provides the module.
    """
    # Debian's Python, which distroless uses, reads dist-packages instead of site-packages.
    debian_version = next((one for one in _DEBIAN_PYTHONS if f"/usr/bin/python{one}" in machine.files), "")
    version = debian_version or ".".join(machine.variables.get("PYTHON_VERSION", "").split(".")[:2])
    if module in sys.stdlib_module_names or "." not in version:
        return False
    added = set(machine.variables.get("PATH", "").split(":")) - set(DEFAULT_PATH.split(":"))
    # A directory that was added to PATH may belong to a virtual environment.
    environments = [path for path in added if path.endswith("/bin")]
    sites = [
        f"/usr/local/lib/python{version}/{'dist' if debian_version else 'site'}-packages",
        f"{machine.variables.get('HOME', '/root')}/.local/lib/python{version}/site-packages",
        *(["/usr/lib/python3/dist-packages"] if debian_version else []),
        *(absolute(path, machine.directory) for path in machine.variables.get("PYTHONPATH", "").split(":") if path),
    ]
    # Otherwise, any installed package may provide the module, under another name or as a dependency.
    installed = [f"{site}/{module}" for site in sites] if has_exact_name else sites
    own = absolute(module, folder), absolute(f"{module}.py", folder)
    return not any(_exists(machine, path) for path in (*environments, *installed, *own))


def _java(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    _require_file_list(machine, argv)
    if "-jar" not in argv:
        raise UnsupportedScriptError(" ".join(argv))
    archives = argv[list(argv).index("-jar") + 1 :]
    if not archives:
        return ProgramResult(1, errors="Error: -jar requires jar file specification\n")
    if not archives[0].startswith("-") and not _exists(machine, absolute(archives[0], machine.directory)):
        return ProgramResult(1, errors=f"Error: Unable to access jarfile {archives[0]}\n")
    raise UnsupportedScriptError(" ".join(argv))


INTERPRETERS: dict[str, Program] = {
    "docker-entrypoint.sh": _entrypoint,
    "java": _java,
    "node": _node,
    **dict.fromkeys(("python", "python3", *(f"python{one}" for one in _DEBIAN_PYTHONS)), _python),
}
"""The interpreters, keyed by program name."""
