"""Generates k8scourse/kube/apiserver/data/default_policy.json: the roles and bindings that a new cluster has.

    python -m tools.generate.default_policy RECORDED.yaml

RECORDED.yaml holds them as `kubectl get clusterroles,clusterrolebindings,roles,rolebindings -A -o yaml` shows them on a
new cluster, one document each.
"""

import json
import sys
from pathlib import Path
from typing import Any

import yaml

from tools import ROOT

TARGET = ROOT / "k8scourse" / "kube" / "apiserver" / "data" / "default_policy.json"
_SERVER_POPULATED_FIELDS = ("uid", "resourceVersion", "creationTimestamp", "managedFields")


def parse_policy(text: str) -> dict[str, list[dict[str, Any]]]:
    """Group the recorded objects by kind, without server-populated fields, sorted by namespace and name."""
    found: dict[str, list[dict[str, Any]]] = {}
    for obj in yaml.safe_load_all(text):
        if obj:
            for field in _SERVER_POPULATED_FIELDS:
                obj["metadata"].pop(field, None)
            found.setdefault(obj["kind"], []).append(obj)
    for objects in found.values():
        objects.sort(key=lambda obj: (obj["metadata"].get("namespace", ""), obj["metadata"]["name"]))
    return dict(sorted(found.items()))


def main() -> None:
    found = parse_policy(Path(sys.argv[1]).read_text(encoding="utf-8"))
    TARGET.write_text(json.dumps(found, separators=(",", ":")) + "\n", encoding="utf-8")
    print(f"{TARGET.name}: {TARGET.stat().st_size:,} bytes; {', '.join(f'{len(v)} {k}' for k, v in found.items())}")


if __name__ == "__main__":
    main()
