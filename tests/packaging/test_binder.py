"""The repo2docker configuration in binder/ (rules: repo2docker, buildpacks/python and buildpacks/base)."""

import os
import re
import subprocess
import tomllib
from pathlib import Path

from packaging.requirements import Requirement

ROOT = Path(__file__).parent.parent.parent
BINDER = ROOT / "binder"
PYTHONS = ("3.8", "3.9", "3.10", "3.11", "3.12", "3.13", "3.14")
"""The versions that repo2docker has a locked environment for (buildpacks/conda/supported_python_version.py)."""
KNOWN = {"runtime.txt", "requirements.txt", "apt.txt", "postBuild", "start"}


def requirements() -> list[Requirement]:
    """The lines of requirements.txt."""
    lines = (BINDER / "requirements.txt").read_text(encoding="utf-8").splitlines()
    return [Requirement(line.removesuffix(" \\")) for line in lines if line[:1].isalnum()]


def project() -> dict[str, object]:
    """The project table of pyproject.toml."""
    return tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))["project"]


def test_there_is_one_binder_folder_and_every_file_in_it_means_something() -> None:
    assert not (ROOT / ".binder").exists()
    assert {path.name for path in BINDER.iterdir()} <= KNOWN


def test_no_file_chooses_another_build_pack() -> None:
    for name in ("Dockerfile", "environment.yml", "Pipfile", "Project.toml", "DESCRIPTION", "default.nix"):
        assert not (BINDER / name).exists()


def test_the_runtime_is_a_python_that_the_image_and_the_project_have() -> None:
    runtime = (BINDER / "runtime.txt").read_text(encoding="utf-8").strip()
    found = re.fullmatch(r"python-(\d+\.\d+)", runtime)
    assert found is not None
    assert found[1] in PYTHONS
    assert found[1] >= "3.14"


def test_every_requirement_is_pinned() -> None:
    for requirement in requirements():
        assert re.fullmatch(r"==[0-9][0-9a-z.]*", str(requirement.specifier)), requirement


def test_no_requirement_is_a_local_file_so_that_the_layer_is_built_before_the_repository_is_copied() -> None:
    text = (BINDER / "requirements.txt").read_text(encoding="utf-8")
    assert not re.search(r"^\s*(-|\.|.*://)", re.sub("#.*|--hash=.*", "", text), re.MULTILINE)


def test_what_the_project_asks_for_is_there_in_a_version_that_it_allows() -> None:
    pins = {one.name.lower(): str(one.specifier).removeprefix("==") for one in requirements()}
    for text in project()["dependencies"]:  # type: ignore[attr-defined]
        requirement = Requirement(text)
        assert pins[requirement.name.lower()] in requirement.specifier, text


def test_the_post_build_is_a_shell_script_that_can_be_run() -> None:
    script = BINDER / "postBuild"
    assert os.access(script, os.X_OK) or not (ROOT / ".git").exists()  # Unpacking a ZIP file can lose the mode.
    assert script.read_text(encoding="utf-8").startswith("#!")
    subprocess.run(["bash", "-n", str(script)], check=True)


def test_the_documented_link_opens_the_first_page() -> None:
    guide = (ROOT / "docs" / "hosting.md").read_text(encoding="utf-8")
    found = re.search(r"https://\w+\.mybinder\.org/v2/gh/<owner>/<repository>/HEAD\?urlpath=lab/tree/([\w./-]+)", guide)
    assert found is not None
    assert (ROOT / found[1]).is_file(), "postBuild copies it into work/, the server's root"
