"""The pages of the documentation that are made from the code."""

import re
from pathlib import Path

import yaml
from docs_pages import api_page

import k8scourse

ROOT = Path(__file__).parent.parent.parent


def test_every_public_name_has_its_place_in_the_reference() -> None:
    assert re.findall(r"^::: [\w.]+\.(\w+)$", api_page(), re.MULTILINE) == [
        name for name in k8scourse.__all__ if not name.startswith("_")
    ]


def test_every_document_is_on_the_site() -> None:
    listed = re.findall(r"[\w-]+\.md", str(yaml.safe_load((ROOT / "mkdocs.yml").read_text(encoding="utf-8"))["nav"]))
    made = {"api.md", "commands.md", "security.md"}
    assert sorted(set(listed) - made) == sorted(path.name for path in (ROOT / "docs").glob("*.md"))
