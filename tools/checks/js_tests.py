"""Run the unit tests in js/test with Node.js. Arguments, such as `--test-name-pattern=kernel`, are passed on."""

import subprocess
import sys

from tools import ROOT
from tools.build.bundle import BundleError, ensure_packages, find_node

TESTS = ROOT / "js" / "test"


def main() -> int:
    try:
        node, _ = find_node()
        ensure_packages(TESTS)
    except BundleError as error:
        print(f"k8scourse: {error}", file=sys.stderr)
        return 1
    files = sorted(file for file in TESTS.rglob("*.test.js") if "node_modules" not in file.parts)
    command = [node, "--import", (TESTS / "setup.js").as_uri(), "--test", *sys.argv[1:], *files]
    return subprocess.run(command, cwd=ROOT, check=False).returncode


if __name__ == "__main__":
    sys.exit(main())
