"""Derives the static site's links from the address of the repository in which it is built."""

import re
import subprocess
from collections.abc import Mapping
from pathlib import Path
from urllib.parse import quote

from k8scourse.content.outline import START_PAGE

GITHUB = "https://github.com"
_GITHUB_REMOTE = re.compile(r"(?:\w+://)?(?:[^/@]+@)?github\.com[:/]([\w.-]+/[\w.-]+?)(?:\.git)?/?")


def repository_links(root: Path, environment: Mapping[str, str]) -> dict[str, str]:
    """Return addresses by their labels, or nothing if the repository is not known to be on GitHub.

    Args:
        root: The clone, whose remote `origin` is used outside a workflow.
        environment: The variables, in which GitHub Actions names the repository and the tag.
    """
    name = environment.get("GITHUB_REPOSITORY") or _origin(root)
    if not name:
        return {}
    server = environment.get("GITHUB_SERVER_URL", GITHUB)
    tag = quote(environment["GITHUB_REF_NAME"], safe="") if environment.get("GITHUB_REF_TYPE") == "tag" else ""
    links = {}
    if server == GITHUB:  # Binder cannot reach a company's own server.
        links["Binder"] = f"https://mybinder.org/v2/gh/{name}/{tag or 'HEAD'}?urlpath=lab/tree/notebooks/{START_PAGE}"
    if tag:
        links["Download"] = f"{server}/{name}/releases/tag/{tag}"
    links["Source"] = f"{server}/{name}"
    return links


def _origin(root: Path) -> str:
    """Return "owner/repository", without any token in the remote's address, or ""."""
    if not (root / ".git").exists():  # An unpacked ZIP file can be inside another repository.
        return ""
    command = ["git", "config", "remote.origin.url"]
    address = subprocess.run(command, cwd=root, capture_output=True, text=True, check=False).stdout
    match = _GITHUB_REMOTE.fullmatch(address.strip())
    return match[1] if match else ""
