"""Completes a learner's files to a repository that runs on kind. The folder `export` has the templates."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Mapping
from contextlib import suppress
from importlib.resources import files

from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.labels import selector_from
from k8scourse.kube.machinery.yaml import ManifestError, read_documents
from k8scourse.shop.images import build_context
from k8scourse.shop.packages import MANIFEST_FOLDER, Package, images_in

SHOP = "photo-shop"
_TEMPLATES = (
    "README.md",
    "kustomization.yaml",
    "setup.sh",
    "smoke-test.sh",
    "teardown.sh",
    "kind/cluster.yaml",
    "kind/common.sh",
    "kind/gateway.yaml",
    "kind/platform.yaml",
    "kind/traefik.yaml",
)
_FROM_ENVOY = """---
# Your policies isolate these Pods, and Envoy Gateway runs its proxies in another namespace than the simulated Gateway.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: from-envoy-gateway
  namespace: shop
spec:
  podSelector:
    matchExpressions:
      - {{key: app, operator: In, values: [{apps}]}}
  policyTypes: [Ingress]
  ingress:
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: envoy-gateway-system
      ports:
        - port: 8080
"""


def shop_repository(own_files: Mapping[str, str]) -> dict[str, str]:
    """Return the text of each file of the photo shop's repository, by path."""
    values = {
        "TITLE": "My photo shop",
        "CLUSTER": SHOP,
        "PACKAGE": "photo_shop",
        "NAMESPACE": "shop",
        "MANIFESTS": "shop",
        "HOST": "shop.example",
        "IMAGES": " ".join(images_in(own_files, "my-shop")),
    }
    source = {f"app/{path}": text for path, text in build_context().items()}
    texts = _repository("shop", values, {**source, "app/course.Dockerfile": _read("Dockerfile"), **own_files})
    # A policy that allows something also isolates the Pods that it selects, so it must select no others.
    if apps := [app for app in ("web", "canary") if any(_isolating_policies(own_files, app))]:
        texts["kind/gateway.yaml"] += _FROM_ENVOY.format(apps=", ".join(apps))
    return texts


def program_repository(package: Package, own_files: Mapping[str, str]) -> dict[str, str]:
    """Return the text of each file of a shipped program's repository, by path."""
    values = {
        "TITLE": package.shape.app.title,
        "CLUSTER": package.name,
        "PACKAGE": package.name,
        "NAMESPACE": "default",
        "MANIFESTS": MANIFEST_FOLDER,
        "HOST": package.host,
        "IMAGES": " ".join(images_in(own_files, package.name)),
        "FORM_PATH": package.shape.form_path,
        "FORM": package.shape.form,
        "TRACE": package.shape.trace,
    }
    return _repository("program", values, {**package.files, **own_files})


def _repository(script: str, values: Mapping[str, str], contents: Mapping[str, str]) -> dict[str, str]:
    templates = {path: path for path in _TEMPLATES}
    templates |= {"kind/application.sh": f"kind/{script}.sh", ".devcontainer/devcontainer.json": "devcontainer.json"}
    texts = {".gitignore": ".kubeconfig\n.shared/\n__pycache__/\n"}
    for path, template in templates.items():
        texts[path] = re.sub("@([A-Z_]+)@", lambda match: values[match[1]], _read(f"export/{template}"))
    for path, text in sorted(contents.items()):
        if not text.strip():
            continue
        texts[path] = text
        # This is what `kubectl apply -f FOLDER` reads.
        if re.fullmatch(rf"{values['MANIFESTS']}/[^/]+\.(ya?ml|json)", path):
            texts["kustomization.yaml"] += f"  - {json.dumps(path)}\n"
    return texts


def _isolating_policies(own_files: Mapping[str, str], app: str) -> Iterator[bool]:
    """Yield for each NetworkPolicy whether it restricts the incoming connections of the Pods with a label `app`."""
    for text in own_files.values():
        # The files may be unfinished, and applying them reports that.
        with suppress(ManifestError, AttributeError, LookupError, TypeError, ValueError):
            for document in read_documents(text):
                if get_path(document.value, "kind") == "NetworkPolicy":
                    spec = document.value["spec"]
                    is_for_ingress = "Ingress" in (spec.get("policyTypes") or ["Ingress"])
                    yield is_for_ingress and selector_from(spec.get("podSelector") or {}).matches({"app": app})


def _read(path: str) -> str:
    return files("k8scourse.shop").joinpath(path).read_text(encoding="utf-8")
