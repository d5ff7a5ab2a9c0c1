"""The course in Python for Windows, under Wine. To install it: python -m tools.browser.wine FOLDER

It needs wine, micromamba and ld. Wine has the paths, the code page and the file locks of Windows.
"""

import os
import shutil
import subprocess
import sys
from pathlib import Path

from tools.browser.lab import ROOT

PYTHON_VERSION = "3.14"
PYTHON = ("wine", "C:\\python\\python.exe")


def wine_environment(prefix: Path) -> dict[str, str]:
    """Return the variables for a Wine that has its drive in *prefix*, and downloads no add-ons."""
    return {
        "PATH": os.environ["PATH"],
        "HOME": str(prefix),
        "LANG": "C.UTF-8",
        "WINEPREFIX": str(prefix),
        "WINEDEBUG": "-all",
        "WINEDLLOVERRIDES": "mscoree=d;mshtml=d;winemenubuilder.exe=d",
    }


def install(prefix: Path) -> None:
    """Create a Wine prefix with Python, the locked packages for Windows, and a wheel of the course."""
    prefix.mkdir(parents=True, exist_ok=True)
    subprocess.run(["wine", "winecfg", "/v", "win10"], env=wine_environment(prefix), check=True)
    _add_random_source(prefix)
    python = prefix / "drive_c/python"
    shutil.rmtree(python, ignore_errors=True)
    create = ["micromamba", "create", "--quiet", "--yes", "--channel=conda-forge", "--platform=win-64"]
    subprocess.run([*create, "--prefix", python, f"python={PYTHON_VERSION}"], check=True)
    # A Linux micromamba puts pure packages here, and Wine would take this folder for Lib.
    shutil.rmtree(python / "lib", ignore_errors=True)
    (python / "DLLs/_wmi.pyd").unlink()  # Wine 8 cannot answer its queries, and `platform` works without it.
    packages = python / "Lib/site-packages"
    platform = ["--python-platform=x86_64-pc-windows-msvc", f"--python-version={PYTHON_VERSION}"]
    course = ["--constraints=constraints.txt", "--reinstall-package=k8scourse", "."]
    uv = [sys.executable, "-m", "uv", "pip", "install", "--quiet"]
    subprocess.run([*uv, "--target", packages, *platform, *course], cwd=ROOT, check=True)
    for data in ("etc", "share"):
        shutil.copytree(packages / data, python / data, dirs_exist_ok=True)


def _add_random_source(prefix: Path) -> None:
    """Give Wine 8 the library from which Rust's standard library takes random bytes, by forwarding to an older one."""
    library = prefix / "drive_c/windows/system32/bcryptprimitives.dll"
    if library.exists():
        return
    exports = prefix / "exports.def"
    exports.write_text("EXPORTS ProcessPrng = advapi32.SystemFunction036\n", encoding="ascii")
    subprocess.run(["ld", "-mi386pep", "--dll", "--entry=0", "--output", library, exports], check=True)


if __name__ == "__main__":
    install(Path(sys.argv[1]).absolute())
