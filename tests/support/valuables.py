"""Made-up credentials in the places where people have real ones, and the search for them."""

import io
import json
import re
import zipfile
from base64 import b64encode
from pathlib import Path
from typing import Any

from tests.support.exports import sample_listing

_PLANTED = re.compile(r"planted-[\w-]+|cGxhbnRlZC[\w+/]+")
"""Every planted value begins in the same way, also in Base64."""
_WEB = """\
apiVersion: apps/v1
kind: Deployment
metadata: {name: site}
spec:
  selector: {matchLabels: {app: site}}
  template:
    metadata: {labels: {app: site}}
    spec:
      containers:
        - name: site
          image: nginx:1.27
          envFrom: [{secretRef: {name: db}}]
          env: [{name: API_TOKEN, value: planted-variable}]
"""


def _encoded(text: str) -> str:
    return b64encode(text.encode()).decode()


_PIN = _encoded("planted-pin")
PROJECT = {
    "shop/k8s/web.yaml": _WEB,
    "shop/k8s/db.yaml": f"apiVersion: v1\nkind: Secret\nmetadata: {{name: db}}\ndata:\n  PIN: {_PIN}\n",
    "shop/.gitignore": "private/\n",
    "shop/private/customers.csv": "planted-ignored\n",
    "shop/.env": "MAILER=planted-env\n",
    "shop/deploy.pem": "-----BEGIN {0}-----\n{1}\n-----END {0}-----\n".format("PRIVATE KEY", _encoded("planted-key")),
    "shop/admin.conf": "clusters:\n- cluster: {server: 'https://a.example'}\nusers:\n- name: planted-kubeconfig\n",
    "shop/terraform.tfstate": '{"terraform_version": "1.9.0", "outputs": "planted-state"}',
}


def export() -> dict[str, Any]:
    """Return the recorded export, with passwords in the workload `orders`, in a Secret, a ConfigMap and an Event."""
    listing = sample_listing()
    variables = [
        {"name": "DB_PASSWORD", "value": "planted-export-variable"},
        {"name": "DATABASE_URL", "value": "postgres://app:planted-url@db.corp.example/orders"},
    ]
    for item in listing["items"]:
        spec = item.get("spec") or {}
        containers = spec.get("template", item).get("spec", {}).get("containers")
        if containers and item["metadata"]["name"].startswith("orders"):
            containers[0].update(env=variables, args=["--api-token", "planted-argument"])
            annotations = item["metadata"].setdefault("annotations", {})
            annotations["monitor.example/api-key"] = "planted-annotation"
            applied = {"kind": item["kind"], "spec": {"env": [{"name": "TOKEN", "value": "planted-applied"}]}}
            annotations["kubectl.kubernetes.io/last-applied-configuration"] = json.dumps(applied)
    for number, content in enumerate(
        [
            {"kind": "Secret", "data": {"login": _encoded("planted-secret")}},
            {"kind": "ConfigMap", "data": {"values.yaml": "auth:\n  password: planted-setting\n"}},
            {"kind": "Event", "involvedObject": {}, "message": "cannot log in with planted-export-variable"},
        ]
    ):
        metadata = {"name": "db", "namespace": "printing", "uid": f"0c5f1c2e-1111-4222-8333-44445555666{number}"}
        listing["items"].append({"apiVersion": "v1", "metadata": metadata, **content})
    return listing


def planted_in(content: str | bytes | Path) -> set[str]:
    """Return the planted values in a text, in a file or an archive, or below a folder."""
    if isinstance(content, Path):
        paths = filter(Path.is_file, [content, *content.rglob("*")])
        return {f"{path.name}: {value}" for path in paths for value in planted_in(path.read_bytes())}
    if isinstance(content, str):
        return set(_PLANTED.findall(content))
    if content.startswith(b"PK"):
        with zipfile.ZipFile(io.BytesIO(content)) as archive:
            return {f"{name}: {value}" for name in archive.namelist() for value in planted_in(archive.read(name))}
    return planted_in(content.replace(b"\0", b"").decode(errors="replace"))
