"""Nothing sends users to a package name, account or domain that someone else could register."""

import re
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]
SOURCES = (
    "*.md",
    "*.yml",
    "docs/*.md",
    "k8scourse/**/*.py",
    "notebooks/**/*.ipynb",
    "lite/*.html",
    "tools/**/*.py",
    "tools/*/*.sh",
)
UNOWNED = re.compile(
    r"""(pipx? install|uv add|uvx) +(-\S+ +)*[\\'"]*k8scourse"""
    r"|(github\.com|/gh|/project)/k8scourse|k8scourse\.(github\.io|readthedocs|io|org|com|dev)\b"
)
OWNERS_LINES = re.compile(r"<!-- only after the name is ours -->.*?<!-- end -->", re.DOTALL)
"""What the owner's checklist says to add after registering the name."""


@pytest.mark.slow
def test_no_reference_to_an_unowned_name():
    paths = [path for pattern in SOURCES for path in ROOT.glob(pattern)]
    assert ROOT / "README.md" in paths
    assert [path for path in paths if UNOWNED.search(OWNERS_LINES.sub("", path.read_text("utf-8")))] == []
