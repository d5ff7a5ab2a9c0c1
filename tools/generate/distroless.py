"""Write k8scourse/kube/images/data/distroless.json from a checkout of GoogleContainerTools/distroless.

    python -m tools.generate.distroless ../distroless

Packages and versions come from its config.bzl and lock files, for amd64. Sizes on disk are kept as they are in the
file: they were measured once and are corrected manually.
"""

import ast
import json
import subprocess
import sys
from pathlib import Path
from typing import Any

from tools import ROOT

TARGET = ROOT / "k8scourse/kube/images/data/distroless.json"
LOCKS = {"debian12": "bookworm", "debian13": "trixie"}


def settings(checkout: Path, folder: str) -> dict[str, Any]:
    """Return the constants in a folder's config.bzl, parsed as Python literals."""
    module = ast.parse((checkout / folder / "config.bzl").read_text(encoding="utf-8"))
    return {
        node.targets[0].id: ast.literal_eval(node.value)
        for node in module.body
        if isinstance(node, ast.Assign) and isinstance(node.targets[0], ast.Name)
    }


def versions(checkout: Path, debian: str) -> dict[str, str]:
    """Return the amd64 version of each package in the repositories of a Debian release."""
    found: dict[str, str] = {}
    for lock in sorted((checkout / "private/repos/deb").glob(f"{LOCKS[debian]}*.lock.json")):
        for package in json.loads(lock.read_text(encoding="utf-8"))["packages"]:
            if package["arch"] == "amd64":
                found.setdefault(package["name"], package["version"])
    return found


def families(checkout: Path, debian: str) -> dict[str, list[str]]:
    """Return the packages in each image family."""
    base, cc, java = settings(checkout, "base"), settings(checkout, "cc"), settings(checkout, "java")
    static = settings(checkout, "static")["STATIC_PACKAGES"][debian]
    found = {
        "static": [*static, "ca-certificates"],
        "base-nossl": [*static, "ca-certificates", *base["BASE_NOSSL_PACKAGES"][debian]],
        "base": [*static, "ca-certificates", *base["BASE_PACKAGES"][debian]],
    }
    found["cc"] = [*found["base"], *cc["CC_PACKAGES"][debian]]
    if debian in java["JAVA_BASE_PACKAGES"]:
        nodejs, python = settings(checkout, "nodejs"), settings(checkout, "python3")
        for major in nodejs["NODEJS_MAJOR_VERSIONS"]:
            found[f"nodejs{major}"] = [*found["cc"], *nodejs["NODEJS_PACKAGES"][major]]
        found["python3"] = [*found["cc"], *python["PYTHON_PACKAGES"][debian]]
        found["java-base"] = [*found["base-nossl"], "libc-bin", *java["JAVA_BASE_PACKAGES"][debian]]
        for major in java["JAVA_MAJOR_VERSIONS"][debian]:
            found[f"java{major}"] = [*found["java-base"], f"temurin-{major}-jre"]
    return found


def main(checkout: Path) -> None:
    """Read *checkout* and write the file."""
    log = subprocess.run(
        ["git", "-C", str(checkout), "log", "-1", "--format=%cs %h"], capture_output=True, text=True, check=True
    )
    date, commit = log.stdout.split()
    before = json.loads(TARGET.read_text(encoding="utf-8")) if TARGET.exists() else {"installed": {}}
    images = {
        f"{name}-{debian}": {package: versions(checkout, debian).get(package, "") for package in sorted({*packages})}
        for debian in LOCKS
        for name, packages in families(checkout, debian).items()
    }
    data = {
        "source": f"GoogleContainerTools/distroless {commit}",
        "date": date,
        "installed": before["installed"],
        "packages": images,
    }
    TARGET.write_text(json.dumps(data, indent=1) + "\n", encoding="utf-8")


if __name__ == "__main__":
    main(Path(sys.argv[1]))
