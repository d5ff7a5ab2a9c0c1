"""Send the same requests to a real control plane and the simulator, and print the differences.

Usage: python -m tools.parity.responses REAL [--only WORD] [--write] (or make parity REAL=...)

REAL is the kubeconfig of a disposable Kubernetes 1.36 control plane (API server, controller manager and scheduler)
without nodes. The cases are in tests/parity. Each manifest field is omitted, misspelled and set to invalid values, on
both create and update. Commands run with the real kubectl against both servers. UIDs, times, addresses and generated
names are ignored.

--write saves the result to tests/parity/last_run.json for docs/fidelity.md.
"""

import argparse
import copy
import difflib
import http.client
import json
import os
import re
import shutil
import ssl
import subprocess
import sys
import tempfile
from collections import defaultdict
from collections.abc import Iterator
from datetime import UTC, datetime
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import yaml

from k8scourse import Cluster
from tools import ROOT

CASES = ROOT / "tests" / "parity"
RESULT = CASES / "last_run.json"
INVALID_VALUES = [None, "", "x" * 300, "Not_A.Name", -1, 0, 3.5, 70000, True, [], {}, ["x"], {"x": "y"}, "1Zi"]
_VOLATILE = re.compile(
    r"[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}"  # uids
    r"|\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(\.\d+)?(Z| \+0000)|\w{3}, \d\d \w{3} \d{4} \d\d:\d\d:\d\d \+0000"
    r"|\b(\d+(ms|[smhd]))+\b"  # ages
    r"|\b10\.96\.\d+\.\d+|(?<=nodePort: )3[0-2]\d{3}\b|(?<=:)3[0-2]\d{3}(?=/)"  # Service IPs and ports
    r"|(?<=resourceVersion)\W+\d+\W"
    r"|(?<=-)[bcdfghjklmnpqrstvwxz2456789]{5}\b"  # generated name suffixes
    r"|(?<=\S)  +|-{4,}"  # the width of columns
)


class Server:
    """A connection to the API server named in a kubeconfig."""

    def __init__(self, kubeconfig: Path) -> None:
        self.kubeconfig = kubeconfig
        config = yaml.safe_load(kubeconfig.read_text(encoding="utf-8"))
        address = urlsplit(config["clusters"][0]["cluster"]["server"])
        # Both servers are local, and the real one has a self-signed certificate.
        context = ssl._create_unverified_context()
        self._connection = http.client.HTTPSConnection(
            address.hostname or "", address.port, context=context, timeout=60
        )
        token = config["users"][0]["user"]["token"]
        self._headers = {"Authorization": f"Bearer {token}", "Content-Type": "application/json"}

    def ask(self, method: str, path: str, body: Any = None) -> tuple[int, Any]:
        """Send a request and return the status code and body. A non-JSON body is returned as a string."""
        self._connection.request(method, path, None if body is None else json.dumps(body), self._headers)
        response = self._connection.getresponse()
        text = response.read().decode()
        try:
            return response.status, json.loads(text)
        except ValueError:
            return response.status, text


def mutants(manifest: dict[str, Any]) -> Iterator[tuple[str, dict[str, Any]]]:
    """Yield (description, mutated manifest) pairs, starting with the unmodified manifest."""
    yield "unmodified", manifest
    for path in _field_paths(manifest):
        if path[0] in ("apiVersion", "kind") or path == ("metadata", "name"):
            continue
        for change in ("left out", "misspelt", *INVALID_VALUES):
            changed = copy.deepcopy(manifest)
            parent: Any = changed
            for key in path[:-1]:
                parent = parent[key]
            if change == "left out":
                del parent[path[-1]]
            elif change == "misspelt":
                if not isinstance(path[-1], str):
                    continue
                parent[f"{path[-1]}x"] = parent.pop(path[-1])
            else:
                parent[path[-1]] = change
            message = change if change in ("left out", "misspelt") else f"= {json.dumps(change)[:40]}"
            yield f"{'.'.join(map(str, path))} {message}", changed


def _field_paths(node: Any, path: tuple[str | int, ...] = ()) -> Iterator[tuple[str | int, ...]]:
    items = node.items() if isinstance(node, dict) else enumerate(node) if isinstance(node, list) else ()
    for key, value in items:
        yield (*path, key)
        yield from _field_paths(value, (*path, key))


def compare_manifests(real: Server, simulated: Server, only: str) -> Iterator[tuple[str, str, str]]:
    """Create and update every mutated manifest on both servers. Yield (group, case, difference or "")."""
    for file in sorted(CASES.glob("manifests*.yaml")):
        for manifest in yaml.safe_load_all(file.read_text(encoding="utf-8")):
            kind = manifest["kind"]
            if only and only != kind:
                continue
            collection = _collection(real, manifest)
            stored = f"{collection}/{manifest['metadata']['name']}"
            for group, method, path in (("created", "POST", collection), ("updated", "PUT", stored)):
                if method == "PUT":
                    for server in (real, simulated):
                        code, answer = server.ask("POST", collection, manifest)
                        if code != 201:
                            raise SystemExit(f"{kind}: {answer}")
                for what, mutant in mutants(manifest):
                    query = f"{path}?dryRun=All&fieldValidation=Strict"
                    answers = [_normalize_response(*server.ask(method, query, mutant)) for server in (real, simulated)]
                    yield group, f"{kind}: {what}", _difference(*answers)
            for server in (real, simulated):
                server.ask("DELETE", stored, {"propagationPolicy": "Background", "gracePeriodSeconds": 0})


def _collection(server: Server, manifest: dict[str, Any]) -> str:
    """Return the collection path for a manifest's kind."""
    version = manifest["apiVersion"]
    root = f"/apis/{version}" if "/" in version else f"/api/{version}"
    for resource in server.ask("GET", root)[1]["resources"]:
        if resource["kind"] == manifest["kind"] and "/" not in resource["name"]:
            return f"{root}{'/namespaces/default' if resource['namespaced'] else ''}/{resource['name']}"
    raise SystemExit(f"the real server does not serve {version} {manifest['kind']}")


def _normalize_response(code: int, body: Any) -> str:
    if isinstance(body, dict):
        if body.get("kind") != "Status":
            body.pop("status", None)  # Updated asynchronously.
        for key in ("managedFields", "uid", "resourceVersion", "creationTimestamp"):
            (body.get("metadata") or {}).pop(key, None)
    text = body if isinstance(body, str) else yaml.safe_dump(body, width=200)
    return _VOLATILE.sub("~", f"{code}\n{text}")


def compare_commands(kubectl: str, servers: tuple[Server, Server], only: str) -> Iterator[tuple[str, str, str]]:
    """Run the commands of each case in a separate namespace. Yield (group, case, difference or "")."""
    for file in sorted(CASES.glob("commands*.yaml")):
        for number, case in enumerate(yaml.safe_load(file.read_text(encoding="utf-8"))):
            if only and only not in case["name"]:
                continue
            with tempfile.TemporaryDirectory() as folder:
                for name, text in (case.get("files") or {}).items():
                    (Path(folder) / name).write_text(text, encoding="utf-8")
                namespace = f"{file.stem}-{number}"
                for line in (f"kubectl create namespace {namespace}", *case["run"]):
                    output = [_run(kubectl, line, namespace, folder, server.kubeconfig) for server in servers]
                    yield "commands", f"{case['name']}: {line}", _difference(*output)
                for server in servers:
                    _run(
                        kubectl,
                        f"kubectl delete namespace {namespace} --wait=false",
                        "default",
                        folder,
                        server.kubeconfig,
                    )


def _run(kubectl: str, line: str, namespace: str, folder: str, kubeconfig: Path) -> str:
    command = line.replace("kubectl ", f"{kubectl} -n {namespace} ", 1)
    environment = os.environ | {"KUBECONFIG": str(kubeconfig)}
    done = subprocess.run(
        command, shell=True, cwd=folder, env=environment, capture_output=True, text=True, check=False, timeout=120
    )
    return _VOLATILE.sub("~", f"{done.returncode}\n{done.stdout}{done.stderr}")


def _difference(real: str, simulated: str) -> str:
    lines = difflib.unified_diff(real.splitlines(), simulated.splitlines(), "real", "simulated", lineterm="", n=0)
    return "\n".join(line for line in [*lines][2:] if not line.startswith("@@"))


def main() -> int:
    """Run the comparison. Return 1 if there are differences, otherwise 0."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("real", type=Path)
    parser.add_argument("--only", default="", help="only this kind, or the command cases whose name contains this word")
    parser.add_argument("--kubectl", default=shutil.which("kubectl"), help="a real kubectl 1.36 (default: on the PATH)")
    parser.add_argument("--write", action="store_true")
    options = parser.parse_args()
    if not options.kubectl:
        parser.error("kubectl was not found on PATH; specify it with --kubectl")
    requested: dict[str, int] = defaultdict(int)
    differing: dict[str, int] = defaultdict(int)
    found: dict[str, list[str]] = defaultdict(list)
    # Follow the wall clock, as the real cluster does.
    clock = datetime.now(UTC).strftime("%Y-%m-%dT%H:%M:%SZ")
    with Cluster(nodes=0, clock=clock).serve(speed=1) as served:
        servers = (Server(options.real), Server(Path(served.kubeconfig)))
        cases = (compare_manifests(*servers, options.only), compare_commands(options.kubectl, servers, options.only))
        for group, name, difference in (one for some in cases for one in some):
            requested[group] += 1
            if sys.stderr.isatty():
                print(
                    f"\r{sum(requested.values())} compared, {sum(differing.values())} differ", end="", file=sys.stderr
                )
            if difference:
                differing[group] += 1
                found[difference].append(name)
    for difference, names in sorted(found.items(), key=lambda item: -len(item[1])):
        print(f"== {len(names)} x {'; '.join(names[:3])}\n{difference}\n")
    for group, count in requested.items():
        print(f"{group}: {count} compared, {differing[group]} differ")
    if options.write:
        result = {
            "date": clock[:10],
            "groups": {group: [count, differing[group]] for group, count in requested.items()},
        }
        RESULT.write_text(json.dumps(result, indent=1) + "\n", encoding="utf-8")
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main())
