"""Check the JavaScript with Biome (`--write` applies its fixes), or its JSDoc types with tsc (`--types`)."""

from __future__ import annotations

import json
import subprocess
import sys
from pathlib import Path

from bundle import ROOT, BundleError, find_node, install_packages

PACKAGES = ROOT / "js" / "node_modules"


def packages_are_installed(folder: Path) -> bool:
    """Return whether *folder* has the versions that its package.json pins."""
    manifest = json.loads((folder / "package.json").read_text(encoding="utf-8"))
    for name, version in (manifest.get("dependencies", {}) | manifest["devDependencies"]).items():
        installed = folder / "node_modules" / name / "package.json"
        if not installed.is_file() or json.loads(installed.read_text(encoding="utf-8"))["version"] != version:
            return False
    return True


def main() -> int:
    folders = [ROOT / "js"]
    if sys.argv[1:] == ["--types"]:
        folders.append(ROOT / "js" / "lab-types")
        command = [PACKAGES / "typescript/bin/tsc", "--project", "js"]
    else:
        command = [PACKAGES / "@biomejs/biome/bin/biome", "check", "--error-on-warnings", *sys.argv[1:]]
    try:
        node, _ = find_node()
        for folder in folders:
            if not packages_are_installed(folder):
                install_packages(folder)
    except BundleError as error:
        print(f"k8scourse: {error}", file=sys.stderr)
        return 1
    return subprocess.run([node, *command], cwd=ROOT, check=False).returncode


if __name__ == "__main__":
    sys.exit(main())
