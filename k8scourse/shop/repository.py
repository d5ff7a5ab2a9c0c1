"""Completes a learner's files to a repository that runs on kind. The folder `export` has the fixed parts."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping
from importlib.resources import files

from k8scourse.shop.images import build_context

_FIXED_FILES = (
    "README.md",
    "kustomization.yaml",
    "setup.sh",
    "smoke-test.sh",
    "teardown.sh",
    "kind/cluster.yaml",
    "kind/common.sh",
    "kind/platform.yaml",
)
_MANIFEST = re.compile(r"shop/[^/]+\.(ya?ml|json)")
"""What `kubectl apply -f shop/` reads."""


def repository_files(own_files: Mapping[str, str], image_tag: str) -> dict[str, str]:
    """Return the text of each file by path. *image_tag* names the learner's own image, if they have built one."""
    package = files("k8scourse.shop")
    texts = {path: package.joinpath(f"export/{path}").read_text(encoding="utf-8") for path in _FIXED_FILES}
    texts[".gitignore"] = ".kubeconfig\n.pictures/\n__pycache__/\n"
    texts["app/course.Dockerfile"] = package.joinpath("Dockerfile").read_text(encoding="utf-8")
    for path, text in build_context().items():
        texts[f"app/{path}"] = text
    if image_tag:
        texts["setup.sh"] = re.sub(r"(?m)^OWN_IMAGE=.*", f"OWN_IMAGE={image_tag}", texts["setup.sh"])
    for path, text in sorted(own_files.items()):
        if not text.strip():
            continue
        texts[path] = text
        if _MANIFEST.fullmatch(path):
            texts["kustomization.yaml"] += f"  - {json.dumps(path)}\n"
    return texts
