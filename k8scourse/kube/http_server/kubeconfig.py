"""The generated kubeconfig, with the server's address, CA certificate and token."""

import base64
import os
import tempfile
from pathlib import Path
from typing import Any

import yaml

from k8scourse.host.output import check_replaceable

NAME = "k8scourse"
"""The name of the cluster, user and context entries."""


def kubeconfig(address: str, authority: bytes, token: str) -> dict[str, Any]:
    """Return the kubeconfig as a dict."""
    cluster = {"server": address, "certificate-authority-data": base64.b64encode(authority).decode()}
    return {
        "apiVersion": "v1",
        "kind": "Config",
        "clusters": [{"name": NAME, "cluster": cluster}],
        "users": [{"name": NAME, "user": {"token": token}}],
        "contexts": [{"name": NAME, "context": {"cluster": NAME, "user": NAME}}],
        "current-context": NAME,
    }


class KubeconfigFile:
    """A kubeconfig file that exists while its server runs and is readable only by its owner."""

    def __init__(self, path: str | Path | None, content: dict[str, Any]) -> None:
        """Write *content* to *path*, or to a new temporary directory.

        Raises OutputConflictError if the file describes other clusters, and OSError if it cannot be written.
        """
        # mkdtemp creates a directory that only its owner can access.
        self._folder = None if path is not None else Path(tempfile.mkdtemp(prefix="k8scourse-"))
        self.path = Path(path if path is not None else Path(self._folder or "", "kubeconfig")).absolute()
        check_replaceable(self.path, _is_ours)
        self._text = yaml.safe_dump(content, sort_keys=False)
        # Remove any existing file, which would otherwise keep its permissions.
        self.path.unlink(missing_ok=True)
        flags = os.O_WRONLY | os.O_CREAT | os.O_EXCL
        # O_EXCL fails if a symlink was created in the meantime.
        with os.fdopen(os.open(self.path, flags, 0o600), "w", encoding="utf-8") as file:
            file.write(self._text)

    def remove(self) -> None:
        """Delete the file unless it has been modified."""
        # Another server may have taken the same path since.
        if self.path.exists() and self.path.read_text(encoding="utf-8") == self._text:
            self.path.unlink()
        if self._folder is not None and not any(self._folder.iterdir()):
            self._folder.rmdir()


def _is_ours(content: bytes) -> bool:
    """Return whether a kubeconfig has no cluster, user or context other than the generated ones."""
    try:
        found = yaml.safe_load(content)
        return all([entry["name"] for entry in found[key]] == [NAME] for key in ("clusters", "users", "contexts"))
    except yaml.YAMLError, KeyError, TypeError:
        return False
