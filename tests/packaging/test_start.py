"""start.py manages only its own environment and installs locked versions."""

import subprocess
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
    subprocess.run([start.scripts(venv) / "python", "-c", "import pip"], check=True)
    (venv / "notes").touch()
    start.remove(venv)
    assert list(venv.glob("[!.]*")) == [venv / "notes"]
    (venv / "notes").unlink()
    start.remove(venv)
    assert not venv.exists()


def test_an_old_python_is_reported_before_anything_is_created(tmp_path, monkeypatch):
    monkeypatch.setattr(start, "MIN_PYTHON", (99, 0))
    with pytest.raises(start.SetupError, match="or later is required"):
        start.create(tmp_path / "env")
    assert not any(tmp_path.iterdir())


def requirements(name):
    lines = (start.ROOT / name).read_text(encoding="utf-8").splitlines()
    return [Requirement(line.removesuffix(" \\")) for line in lines if line[:1].isalnum()]


def test_the_lock_file_satisfies_the_project_and_binder():
    project = tomllib.loads((start.ROOT / "pyproject.toml").read_text(encoding="utf-8"))["project"]
    groups = [project["dependencies"], *project["optional-dependencies"].values()]
    declared = [Requirement(line) for group in groups for line in group if not line.startswith("k8scourse")]
    locked = {pin.name: str(pin.specifier).removeprefix("==") for pin in requirements(start.LOCK)}
    for requirement in declared + requirements("binder/requirements.txt"):
        assert locked[canonicalize_name(requirement.name)] in requirement.specifier, "run `make lock`"
