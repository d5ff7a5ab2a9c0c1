"""Install the course into a virtual environment and open it in JupyterLab: python start.py

If anything goes wrong, run it again. It repairs the environment, and never touches your work.
Unrecognized options, such as --no-browser, are passed to `k8scourse lab`.
"""

from __future__ import annotations

import argparse
import ast
import csv
import hashlib
import json
import os
import platform
import re
import shutil
import signal
import subprocess
import sys
import sysconfig
import tempfile
from pathlib import Path
from typing import NamedTuple

ROOT = Path(__file__).resolve().parent
WHEELS = {tuple(map(int, re.findall(r"\d+", path.name))): path for path in ROOT.glob("package/k8scourse-*.whl")}
WHEEL = WHEELS[max(WHEELS)] if WHEELS else None
"""A folder from `k8scourse course build` has the built package. An update that is unpacked over it adds another."""
PROJECT = "package/pyproject.toml" if WHEEL else "pyproject.toml"
LOCK = "package/constraints.txt" if WHEEL else "constraints.txt"
MARKER = ".k8scourse-venv"
"""Marks an environment as ours. It gets a fingerprint only after the environment has been seen to work."""

VENV_ENTRIES = ("bin", "etc", "include", "lib", "lib64", "share", "Scripts", "pyvenv.cfg", ".gitignore", ".lock")
OLDEST_RELEASES = {"Windows": (), "macOS": (13, 5), "glibc": (2, 28)}
TRIAL_IMPORTS = "k8scourse.api, k8scourse.cli.grade, re2, jupyterlab.labapp, ipykernel.kernelapp, anywidget"
MAX_WINDOWS_VENV_LENGTH = 100
"""Windows allows 259 characters in a path, and JupyterLab's longest file adds 156 to that of the environment."""
RETRY = "Correct the error above, and run this command again."


class SetupError(Exception):
    """The environment cannot be set up. The message includes the remedy."""


class Computer(NamedTuple):
    """What decides whether a wheel can be installed. On Linux, the system is the C library."""

    system: str
    processor: str
    release: tuple[int, ...] = ()


def this_computer() -> Computer:
    """Describe the computer as this Python sees it, which may run under emulation."""
    if sys.platform == "win32":
        return Computer("Windows", sysconfig.get_platform().rpartition("-")[2])
    system, release = ("macOS", platform.mac_ver()[0]) if sys.platform == "darwin" else platform.libc_ver()
    if release == "10.16":  # A Python that was built for macOS 10, such as Anaconda's, is told this on any later one.
        release = subprocess.getoutput("SYSTEM_VERSION_COMPAT=0 sw_vers -productVersion")
    return Computer(system, platform.machine(), tuple(map(int, re.findall(r"\d+", release))))


def supported_pythons(computer: Computer) -> range:
    """Return the minor versions of Python 3 for which all locked packages have wheels. `make lock` checks this."""
    if computer.system not in OLDEST_RELEASES or computer.release < OLDEST_RELEASES[computer.system]:
        return range(0)
    newest = 14 if computer.system == "macOS" and computer.release < (15,) else 15
    return range(14, newest + 1)


def check_python() -> None:
    """Raise SetupError if installing with this Python would need a compiler."""
    minors = supported_pythons(this_computer())
    if not minors:
        raise SetupError(
            "The course needs Windows, macOS 13.5 or later, or Linux with glibc 2.28 or later. "
            "Ask your instructor for a link that opens it in a browser (docs/hosting.md)."
        )
    is_standard = sys.implementation.name == "cpython" and not sysconfig.get_config_var("Py_GIL_DISABLED")
    if sys.version_info[1] not in minors or sys.maxsize < 2**32 or not is_standard:
        versions = " or ".join(f"3.{minor}" for minor in reversed(minors))
        raise SetupError(
            f"This computer needs a standard 64-bit Python {versions}, but this one is "
            f"{sys.version}. Install one from python.org, and run start.py with it."
        )


def has_long_paths() -> bool:
    """Return whether a path may have 260 characters or more, which Windows must be set to allow."""
    if sys.platform != "win32":
        return True
    import winreg

    try:
        with winreg.OpenKey(winreg.HKEY_LOCAL_MACHINE, r"SYSTEM\CurrentControlSet\Control\FileSystem") as key:
            return winreg.QueryValueEx(key, "LongPathsEnabled")[0] == 1
    except OSError:
        return False


def check_path(venv: Path) -> None:
    """Raise SetupError if some of the packages' files could not be opened in this environment."""
    if len(str(venv)) > MAX_WINDOWS_VENV_LENGTH and not has_long_paths():
        raise SetupError(
            f"The path {venv} is too long for Windows, which allows {MAX_WINDOWS_VENV_LENGTH} characters for it. "
            "Move the course to a folder with a shorter path, or choose one for the environment with --venv."
        )


def python_of(venv: Path) -> Path:
    """Return the environment's interpreter."""
    return venv / ("Scripts/python.exe" if os.name == "nt" else "bin/python")


def installed(venv: Path, pattern: str) -> list[Path]:
    """Return the matching paths among the environment's packages."""
    library = "Lib" if os.name == "nt" else "lib/*"
    return sorted(venv.glob(f"{library}/site-packages/{pattern}"))


def read_marker(venv: Path) -> dict[str, str]:
    """Return what the last installation recorded. Raises SetupError if the folder is not ours."""
    if venv.exists() and not (venv / MARKER).is_file() and (not venv.is_dir() or any(venv.iterdir())):
        raise SetupError(f"{venv} was not created by start.py. Move it, or choose another folder with --venv.")
    try:
        return json.loads((venv / MARKER).read_bytes())
    except (FileNotFoundError, ValueError):
        return {}


def write_marker(venv: Path, facts: dict[str, str]) -> None:
    """Record how far the installation has come. Without an identity, the next run rebuilds the environment."""
    (venv / MARKER).write_text(json.dumps(facts), "ascii")


def identity(venv: Path) -> str:
    """Return the environment's location and Python version, or "" if its Python no longer starts."""
    command = [python_of(venv), "-I", "-S", "-c", "import sys; print(sys.version)"]
    try:
        return f"{venv.resolve()} {subprocess.check_output(command, text=True, stderr=subprocess.DEVNULL)}"
    except (OSError, subprocess.CalledProcessError):
        return ""


def has_all_files(venv: Path) -> bool:
    """Return whether every installed file still exists. Installers trust a package's list without looking."""
    for record in installed(venv, "*.dist-info/RECORD"):
        library = record.parent.parent
        for row in csv.reader(record.read_text("utf-8", "replace").splitlines()):
            if row and not row[0].endswith(".pyc") and not os.access(f"{library}/{row[0]}", os.F_OK):
                return False
    return True


def fingerprint(venv: Path, extras: list[str]) -> str:
    """Return a hash of what should be installed, and of which packages are."""
    files = b"".join((ROOT / name).read_bytes() for name in (PROJECT, LOCK, WHEEL or "hatch_build.py"))
    facts = [ROOT, extras, [path.name for path in installed(venv, "*.dist-info")]]
    if not WHEEL:
        from tools.build import bundle

        facts.append(bundle.is_enabled() and (bundle.is_up_to_date(), bundle.source_hash()))
    return hashlib.sha256(files + ascii(facts).encode()).hexdigest()


def remove(venv: Path) -> None:
    """Remove the environment, except for files that the user added at its top level."""
    if read_marker(venv):
        write_marker(venv, {})
    for path in (venv / name for name in VENV_ENTRIES):
        if path.is_dir() and not path.is_symlink():
            shutil.rmtree(path)
        else:
            path.unlink(missing_ok=True)
    if list(venv.glob("*")) == [venv / MARKER]:
        shutil.rmtree(venv)


def create(venv: Path) -> None:
    """Create an empty environment, in place of the one that is there."""
    check_python()
    print(f"{'Rebuilding' if (venv / MARKER).exists() else 'Creating'} {venv}", flush=True)
    # If the environment is active, its Python is about to be removed.
    python = Path(getattr(sys, "_base_executable", sys.executable))
    python = python.resolve() if python.is_symlink() else python
    if not succeeds(python, "-I", "-c", "import ctypes, ensurepip, sqlite3, ssl, zlib"):
        raise SetupError(
            "This Python lacks the standard module above. Run start.py with a complete Python: "
            "on Debian or Ubuntu, /usr/bin/python3 after `sudo apt install python3-venv`."
        )
    remove(venv)
    venv.mkdir(parents=True, exist_ok=True)
    write_marker(venv, {})
    if not succeeds(python, "-m", "venv", venv):
        raise SetupError(f"Python could not create a virtual environment. {RETRY}")


def requirements(extras: list[str]) -> list[str]:
    """Return the packages that pyproject.toml requires with these extras."""
    import tomllib  # An older Python must get as far as check_python.

    project = tomllib.loads((ROOT / PROJECT).read_text("utf-8"))["project"]
    packages = set(project["dependencies"])
    for extra in extras:
        if extra not in project["optional-dependencies"]:
            raise SetupError(f"There is no extra {extra!r}. Choose from {', '.join(project['optional-dependencies'])}.")
        for package in project["optional-dependencies"][extra]:
            included = re.fullmatch(r"k8scourse\[(.*)\]", package)
            packages.update(requirements(included[1].split(",")) if included else [package])
    return sorted(packages)


def install_packages(venv: Path, packages: list[str]) -> list[str | Path]:
    """Install the locked versions of the packages, and return the installer's command that worked."""
    python = python_of(venv)
    pins = dict(re.findall(r"^(pip|uv)==(\S+)", (ROOT / LOCK).read_text("utf-8"), re.M))
    options = ["--only-binary=:all:", *([] if sys.stderr.isatty() else ["--quiet"])]
    pip = [python, "-m", "pip", "install", "--no-user", "--no-compile", "--disable-pip-version-check", *options]
    uv = [python, "-m", "uv", "pip", "install", "--reinstall-package=k8scourse", "--python", python, *options]
    locked = ["--constraint", LOCK, *packages]
    has_uv = installed(venv, "uv") or succeeds(*pip, f"uv=={pins['uv']}")
    if has_uv and succeeds(*uv, *locked):
        return uv
    # uv is many times faster, but ignores pip's settings. An old pip cannot take hashes from a constraints file.
    print("Trying again with pip, which uses your settings for mirrors, proxies and certificates.", flush=True)
    if succeeds(*pip, f"pip=={pins['pip']}") and succeeds(*pip, *locked):
        return pip
    raise SetupError(f"pip could not download or install the packages. {RETRY}")


def npm_settings(venv: Path) -> dict[str, str]:
    """Return the variables that give npm the certificate and the proxy with which pip reaches the network."""
    names = {"cert": "NODE_EXTRA_CA_CERTS", "proxy": "HTTPS_PROXY"}
    command = [python_of(venv), "-X", "utf8", "-m", "pip", "config", "list"]
    listing = subprocess.run(command, env=environment(), capture_output=True, encoding="utf-8", check=False).stdout
    settings = re.findall(r"^(\S+)\.(cert|proxy)=(.+)", listing, re.M)
    settings.sort(key=lambda setting: setting[0] == ":env:")  # A later file wins, and a variable wins over all files.
    return {names[key]: ast.literal_eval(value) for _, key, value in settings if names[key] not in os.environ}


def install_course(venv: Path, installer: list[str | Path], *, keep_build_tools: bool) -> None:
    """Install the wheel, or else build the JavaScript and install this folder in editable mode."""
    if WHEEL:
        if not succeeds(*installer, "--no-deps", "--force-reinstall", WHEEL.relative_to(ROOT)):
            raise SetupError(f"{WHEEL} could not be installed. {RETRY}")
        return
    command = [*installer, "--no-deps", "--build-constraint", LOCK, "--editable", "."]
    network = npm_settings(venv)
    if keep_build_tools:
        is_built = succeeds(*command, **network)
    else:
        with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as cache:
            is_built = succeeds(*command, "--no-cache-dir", npm_config_cache=cache, NODE_COMPILE_CACHE=cache, **network)
        shutil.rmtree(ROOT / "js/node_modules", ignore_errors=True)
    if not is_built:
        raise SetupError(f"The course could not be built. {RETRY}")


def install(venv: Path, extras: list[str]) -> None:
    """Create, repair or update the environment. It keeps the extras that it has."""
    check_path(venv)
    marker = read_marker(venv)
    extras = sorted({*extras, *marker.get("extras", "").split()})
    if marker.get("identity") != identity(venv) or not has_all_files(venv):
        create(venv)
    elif marker.get("fingerprint") == fingerprint(venv, extras):
        return
    check_python()
    packages = requirements(extras)
    print(f"Installing the course into {venv}", flush=True)
    write_marker(venv, {"extras": marker.get("extras", "")})
    installer = install_packages(venv, packages)
    marker = {"identity": identity(venv), "extras": " ".join(extras)}
    write_marker(venv, marker)  # If only the build fails, the next run keeps the packages.
    install_course(venv, installer, keep_build_tools="test" in extras)
    if not succeeds(python_of(venv), "-I", "-c", f"import {TRIAL_IMPORTS}"):
        write_marker(venv, {})
        raise SetupError(f"The packages were installed, but Python cannot load them. {RETRY}")
    write_marker(venv, {**marker, "fingerprint": fingerprint(venv, extras)})


def environment(**variables: str) -> dict[str, str]:
    """Return the environment variables, without those that would mix other Python packages with ours."""
    foreign = ("PYTHONPATH", "PYTHONHOME", "PIP_TARGET", "PIP_PREFIX")
    return {name: value for name, value in {**os.environ, **variables}.items() if name not in foreign}


def succeeds(*command: str | Path, **variables: str) -> bool:
    """Run a command in the project folder. It prints its own errors."""
    return subprocess.call(command, cwd=ROOT, env=environment(**variables)) == 0


def main(arguments: list[str] | None = None) -> int:
    """Run the command line and return the exit code."""
    parser = argparse.ArgumentParser(description=__doc__, allow_abbrev=False)
    parser.add_argument("--venv", type=Path, default=ROOT / ".venv", help="the environment (default: .venv)")
    parser.add_argument("--install", metavar="EXTRAS", nargs="?", const="", help="only install, with any named extras")
    parser.add_argument("--remove", action="store_true", help="remove the environment")
    options, lab_options = parser.parse_known_args(arguments)
    venv = options.venv.absolute()
    try:
        if options.remove:
            remove(venv)
            return 0
        install(venv, options.install.split(",") if options.install else [])
    except OSError as error:
        print(f"{error}\nk8scourse: The environment could not be written. {RETRY}", file=sys.stderr)
        return 1
    except SetupError as error:
        print(f"k8scourse: {error}", file=sys.stderr)
        return 1
    except KeyboardInterrupt:
        return 130
    if options.install is not None:
        return 0
    command = [python_of(venv), "-m", "k8scourse", "lab", *lab_options]
    if os.name == "posix":  # Replacing this process means that ending it also ends the server.
        sys.stdout.flush()
        os.chdir(ROOT)
        os.execve(command[0], command, environment())
    lab = subprocess.Popen(command, cwd=ROOT, env=environment())
    signal.signal(signal.SIGINT, signal.SIG_IGN)  # JupyterLab handles Ctrl-C and asks for confirmation.
    return lab.wait()


if __name__ == "__main__":
    sys.exit(main())
