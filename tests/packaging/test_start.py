"""start.py manages only its own environment and installs locked versions."""

import os
import runpy
import shutil
import subprocess
import sys
import tomllib

import pytest
from packaging.requirements import Requirement
from packaging.utils import canonicalize_name

import start


@pytest.mark.parametrize("action", ["--remove", "--install=test"])
@pytest.mark.parametrize("existing", ["env", "env/lib/thesis", "env/pyvenv.cfg"])
def test_a_foreign_folder_is_rejected_unchanged(tmp_path, capsys, action, existing):
    file = tmp_path / existing
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text("mine")
    before = sorted(tmp_path.rglob("*"))
    assert start.main(["--venv", str(tmp_path / "env"), action]) == 1
    assert str(tmp_path / "env") in capsys.readouterr().err
    assert (sorted(tmp_path.rglob("*")), file.read_text()) == (before, "mine")


@pytest.mark.long
def test_removal_keeps_files_that_the_user_added(tmp_path):
    venv = tmp_path / "env"
    start.create(venv)
    subprocess.run([start.python_of(venv), "-c", "import pip"], check=True)
    (venv / "notes").touch()
    start.remove(venv)
    assert list(venv.glob("[!.]*")) == [venv / "notes"]
    (venv / "notes").unlink()
    start.remove(venv)
    assert not venv.exists()


@pytest.mark.parametrize(
    ("computer", "minor", "remedy"),
    [
        (start.Computer("glibc", "x86_64", (2, 36)), 13, "3.15 or 3.14,"),
        (start.Computer("Windows", "amd64"), 16, "3.15 or 3.14,"),
        (start.Computer("macOS", "arm64", (14, 7, 1)), 15, "Python 3.14,"),
        (start.Computer("macOS", "x86_64", (12, 7)), 14, "docs/hosting.md"),
        (start.Computer("", "x86_64"), 14, "docs/hosting.md"),
    ],
)
def test_a_python_without_wheels_is_reported_before_anything_is_created(tmp_path, monkeypatch, computer, minor, remedy):
    with monkeypatch.context() as patch, pytest.raises(start.SetupError, match=remedy):
        patch.setattr(start, "this_computer", lambda: computer)
        patch.setattr(sys, "version_info", (3, minor))
        start.install(tmp_path / "env", [])
    assert not any(tmp_path.iterdir())


def test_a_path_that_is_too_long_for_windows_is_reported_before_anything_is_created(tmp_path, monkeypatch):
    monkeypatch.setattr(start, "has_long_paths", lambda: False)
    with pytest.raises(start.SetupError, match="--venv"):
        start.install(tmp_path / ("x" * 100), [])
    assert not any(tmp_path.iterdir())


def test_the_newest_wheel_is_chosen_after_an_update_was_unpacked_over_the_folder(tmp_path):
    (tmp_path / "package").mkdir()
    for version in ("0.9.0", "0.10.0", "0.6.0"):
        (tmp_path / f"package/k8scourse-{version}-py3-none-any.whl").touch()
    script = runpy.run_path(shutil.copy(start.ROOT / "start.py", tmp_path))
    assert script["WHEEL"].name == "k8scourse-0.10.0-py3-none-any.whl"


@pytest.mark.slow
def test_npm_gets_the_certificate_and_the_proxy_of_pip(tmp_path, monkeypatch):
    start.create(tmp_path / "env")
    (tmp_path / "pip.conf").write_text("[global]\nproxy = http://127.0.0.1:1\ncert = old.pem\n")
    monkeypatch.setenv("PIP_CONFIG_FILE", str(tmp_path / "pip.conf"))
    monkeypatch.setenv("PIP_CERT", r"C:\José's\ca.pem")
    expected = {"NODE_EXTRA_CA_CERTS": r"C:\José's\ca.pem", "HTTPS_PROXY": "http://127.0.0.1:1"}
    for name in (*expected, "PIP_PROXY"):
        monkeypatch.delenv(name, raising=False)
    assert start.npm_settings(tmp_path / "env") == expected


def test_an_extra_includes_the_extras_that_it_names():
    assert set(start.requirements([])) < set(start.requirements(["dask"])) < set(start.requirements(["test"]))
    assert not [package for package in start.requirements(["test"]) if package.startswith("k8scourse")]


@pytest.fixture
def clone(tmp_path):
    """What an installation without JavaScript needs, in a folder with an accent, and a file of the learner's."""
    folder = tmp_path / "José Müller"
    for name in ("k8scourse", "tools"):
        shutil.copytree(start.ROOT / name, folder / name)
    for name in ("start.py", "hatch_build.py", "pyproject.toml", start.LOCK, "README.md", "LICENSE", "NOTICE"):
        shutil.copy(start.ROOT / name, folder)
    (folder / "work").mkdir()
    (folder / "work/notes").write_text("mine")
    return folder


def install(clone, python=sys.executable, **variables):
    """Run start.py, check that the course works, and return what start.py printed."""
    environment = {**os.environ, "K8SCOURSE_NO_JS": "1", **variables}
    output = subprocess.check_output([python, clone / "start.py", "--install=server"], env=environment)
    subprocess.run([clone / ".venv/bin/k8scourse", "serve", "--help"], cwd=clone.parent, check=True)
    assert (clone / "work/notes").read_text() == "mine"
    return output


@pytest.mark.slow
@pytest.mark.timeout(900)
def test_running_again_repairs_a_damaged_environment_and_leaves_a_good_one(clone):
    install(clone)
    assert not install(clone)
    start.installed(clone / ".venv", "yaml/parser.py")[0].unlink()
    install(clone, python=start.python_of(clone / ".venv"))


@pytest.mark.long
@pytest.mark.timeout(900)
def test_running_again_repairs_a_moved_folder_a_lost_python_and_a_removed_package(clone):
    install(clone)
    clone = clone.rename(clone.with_name("moved"))
    install(clone)
    python = start.python_of(clone / ".venv")
    python.unlink()
    python.symlink_to("uninstalled")
    install(clone)
    subprocess.run([python, "-m", "pip", "uninstall", "--yes", "pyyaml"], check=True)
    install(clone)


@pytest.mark.long
@pytest.mark.timeout(900)
def test_pip_installs_where_uv_cannot(clone):
    install(clone, UV_OFFLINE="1", UV_NO_CACHE="1", PIP_USER="1")


def requirements(name):
    lines = (start.ROOT / name).read_text(encoding="utf-8").splitlines()
    return [Requirement(line.removesuffix(" \\")) for line in lines if line[:1].isalnum()]


def test_the_lock_file_satisfies_the_project_and_binder():
    project = tomllib.loads((start.ROOT / "pyproject.toml").read_text(encoding="utf-8"))["project"]
    groups = [project["dependencies"], *project["optional-dependencies"].values()]
    declared = [Requirement(line) for group in groups for line in group if not line.startswith("k8scourse")]
    locked = [(pin.name, str(pin.specifier).removeprefix("==")) for pin in requirements(start.LOCK)]
    for requirement in declared:
        versions = [version for name, version in locked if name == canonicalize_name(requirement.name)]
        assert versions and all(version in requirement.specifier for version in versions), "run `make lock`"
    for pin in requirements("binder/requirements.txt"):
        assert (pin.name, str(pin.specifier).removeprefix("==")) in locked, "run `make lock`"
