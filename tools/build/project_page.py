"""The project's page on PyPI, where the README's relative links and pictures would lead nowhere."""

import re
from collections.abc import Mapping
from typing import Any

_MARKDOWN_ADDRESS = re.compile(r"(?P<start>(?P<picture>!)?\[[^][]*\]\()(?P<address>[^)\s]+)")
_HTML_ADDRESS = re.compile(r'(?P<start>\b(?:href|(?P<picture>src|srcset))=")(?P<address>[^"]+)')


def project_metadata(readme: str, environment: Mapping[str, str]) -> dict[str, Any]:
    """Return the fields `readme` and `urls` of the package's metadata.

    Args:
        readme: The text of README.md.
        environment: The release workflow sets K8SCOURSE_REPOSITORY to "owner/name" on GitHub, and K8SCOURSE_TAG.
            Without them, the README stays as it is. GitHub's own variables could name a project that installs ours.
    """
    repository = environment.get("K8SCOURSE_REPOSITORY")
    if not repository:
        return {"readme": {"content-type": "text/markdown", "text": readme}, "urls": {}}
    tag = environment["K8SCOURSE_TAG"]
    home = f"https://github.com/{repository}"
    pages = f"{home}/blob/{tag}/"
    pictures = f"https://raw.githubusercontent.com/{repository}/{tag}/"

    def absolute(match: re.Match[str]) -> str:
        if "://" in match["address"]:
            return match[0]
        return f"{match['start']}{pictures if match['picture'] else pages}{match['address']}"

    text = _HTML_ADDRESS.sub(absolute, _MARKDOWN_ADDRESS.sub(absolute, readme))
    urls = {
        "Source": home,
        "Documentation": f"{pages}docs/index.md",
        "Changelog": f"{pages}CHANGELOG.md",
        "Issues": f"{home}/issues",
    }
    return {"readme": {"content-type": "text/markdown", "text": text}, "urls": urls}
