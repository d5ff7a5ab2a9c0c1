"""Check the JavaScript with Biome (`--write` applies its fixes), or its JSDoc types with tsc (`--types`)."""

import subprocess
import sys

from tools import ROOT
from tools.build.bundle import BundleError, ensure_packages, find_node

PACKAGES = ROOT / "js" / "node_modules"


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
            ensure_packages(folder)
    except BundleError as error:
        print(f"k8scourse: {error}", file=sys.stderr)
        return 1
    return subprocess.run([node, *command], cwd=ROOT, check=False).returncode


if __name__ == "__main__":
    sys.exit(main())
