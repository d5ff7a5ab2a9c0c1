"""Run the unit tests in js/test with Node.js. Arguments, such as `--test-name-pattern=kernel`, are passed on."""

from __future__ import annotations

import subprocess
import sys

from bundle import ROOT, BundleError, find_node


def main() -> int:
    try:
        node, _ = find_node()
    except BundleError as error:
        print(f"k8scourse: {error}", file=sys.stderr)
        return 1
    files = sorted((ROOT / "js" / "test").rglob("*.test.js"))
    return subprocess.run([node, "--test", *sys.argv[1:], *files], cwd=ROOT, check=False).returncode


if __name__ == "__main__":
    sys.exit(main())
