"""Generate the table of Go struct types needed to compute pod-template-hash.

Usage: python -m tools.generate.pod_template_types STAGING/src/k8s.io >
k8scourse/kube/controllers/pod_template_types.json
"""

import json
import re
import sys
from pathlib import Path

from tools.generate.go_types import LEAVES, read_packages

ROOT = "core/v1.PodTemplateSpec"


def main() -> None:
    """Print {type: [[Go name, type, JSON name], ...]} and the named non-struct types reachable from a pod template."""
    types = read_packages(Path(sys.argv[1]))
    found: dict[str, object] = {}
    waiting = [ROOT]
    while waiting:
        name = waiting.pop()
        if name in found or name in LEAVES:
            continue
        if name in types.declared:
            found[name] = types.declared[name]
            waiting += [part for _, go_type, _ in types.declared[name] for part in re.findall(r"[\w/]+\.\w+", go_type)]
        elif name in types.named:
            found[name] = types.named[name]
            waiting += re.findall(r"[\w/]+\.\w+", types.named[name])
        else:
            raise SystemExit(f"unknown type {name}")
    print(json.dumps(dict(sorted(found.items())), separators=(",", ":")))


if __name__ == "__main__":
    main()
