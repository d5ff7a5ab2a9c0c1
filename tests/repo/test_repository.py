"""The license, notices, hooks and links between documents."""

import argparse
import json
import re
import tomllib
from pathlib import Path

import pytest
import yaml

from k8scourse.cli import lab

ROOT = Path(__file__).parent.parent.parent
README_FOLDERS = ("benchmarks", "exercises", "js", "k8scourse", "tests/conformance", "tools")
READMES = [ROOT / folder / "README.md" for folder in README_FOLDERS]
DOCUMENTS = sorted([*ROOT.glob("*.md"), *(ROOT / "docs").glob("*.md"), *READMES])


def read(name: str) -> str:
    """A file of the repository."""
    return (ROOT / name).read_text(encoding="utf-8")


def test_the_licence_is_the_apache_licence_as_the_project_says() -> None:
    assert "Version 2.0, January 2004" in read("LICENSE")
    assert "END OF TERMS AND CONDITIONS" in read("LICENSE")
    assert tomllib.loads(read("pyproject.toml"))["project"]["license"] == "Apache-2.0"


def test_the_dev_container_starts_the_course_with_options_that_exist() -> None:
    container = json.loads((ROOT / ".devcontainer" / "devcontainer.json").read_text(encoding="utf-8"))
    options = container["postAttachCommand"].removeprefix("python start.py").split()
    parser = lab.add_parser(argparse.ArgumentParser().add_subparsers())
    ours, passed_on = parser.parse_known_args(options)
    assert [ours.port] == container["forwardPorts"]
    assert passed_on == ["--ServerApp.allow_remote_access=True"]  # Codespaces forwards its own host name.


def test_the_hooks_use_the_linter_that_the_project_pins() -> None:
    project = tomllib.loads(read("pyproject.toml"))["project"]
    pinned = next(line for line in project["optional-dependencies"]["lint"] if line.startswith("ruff=="))
    hooks = yaml.safe_load(read(".pre-commit-config.yaml"))["repos"]
    ruff = next(repo for repo in hooks if repo["repo"].endswith("ruff-pre-commit"))
    assert ruff["rev"] == f"v{pinned.removeprefix('ruff==')}"


@pytest.mark.parametrize("document", DOCUMENTS, ids=lambda path: path.relative_to(ROOT).as_posix())
def test_links_between_documents_lead_somewhere(document: Path) -> None:
    text = document.read_text(encoding="utf-8")
    for target in re.findall(r"\]\(([^)#\s]+)[^)]*\)", text) + re.findall(r'src="([^"]+)"', text):
        if "://" not in target:
            assert (document.parent / target).exists(), target


def anchors(document: Path) -> set[str]:
    """Return the anchors that GitHub gives to a document's headings."""
    headings = re.findall(r"^#+ (.*)", document.read_text(encoding="utf-8"), re.MULTILINE)
    return {re.sub(r"[^\w -]", "", heading).lower().replace(" ", "-") for heading in headings}


@pytest.mark.parametrize("document", DOCUMENTS, ids=lambda path: path.relative_to(ROOT).as_posix())
def test_links_to_sections_lead_to_headings(document: Path) -> None:
    for page, anchor in re.findall(r"\]\(([\w./-]+\.md)?#([\w-]+)\)", document.read_text(encoding="utf-8")):
        assert anchor in anchors(document.parent / page if page else document), f"{page}#{anchor}"


def test_the_pages_that_messages_and_comments_name_exist() -> None:
    sources = [ROOT / "start.py", *ROOT.glob("k8scourse/**/*.py"), *ROOT.glob("tools/**/*.py")]
    sources += [*ROOT.glob("notebooks/**/*.ipynb"), *ROOT.glob("exercises/**/*.yaml")]
    mention = re.compile(r"(?<![\w/])docs/[\w-]+\.md")
    named = {page for source in sources for page in mention.findall(source.read_text(encoding="utf-8"))}
    upstream_sources = {"docs/language-definition.md", "docs/parameters.md"}
    assert "docs/hosting.md" in named
    assert [page for page in named - upstream_sources if not (ROOT / page).is_file()] == []


@pytest.mark.parametrize("document", DOCUMENTS, ids=lambda path: path.relative_to(ROOT).as_posix())
def test_pictures_have_words(document: Path) -> None:
    text = document.read_text(encoding="utf-8")
    assert not re.search(r"!\[\s*\]\(", text)
    assert len(re.findall("<img", text)) == len(re.findall('<img[^>]* alt="[^"]+"', text))


@pytest.mark.parametrize(
    ("pattern", "allowed"),
    [
        (r"utf.8.sig|\"utf.?16|BOM_UTF|webencodings\.", {"host/encoding.py"}),
        (r"cp125\d|latin.?1", {"grading/classroom/csv_tables.py"}),
        # The last two read only archives that the package has just made, or that it depends on.
        (
            r"ZipFile\((?!.*\"[wa]\")",
            {"host/zip_files.py", "course/transfer/download.py", "publishing/site_packages.py"},
        ),
    ],
    ids=["byte order marks", "code pages", "zip files"],
)
def test_files_from_users_are_read_in_one_place(pattern: str, allowed: set[str]) -> None:
    """The simulated programs are exempt, because each decodes its input as the real one does."""
    package = ROOT / "k8scourse"
    sources = [path for path in package.rglob("*.py") if not path.is_relative_to(package / "kube")]
    matches = [path for path in sources if re.search(pattern, path.read_text("utf-8"))]
    assert {path.relative_to(package).as_posix() for path in matches} == allowed
