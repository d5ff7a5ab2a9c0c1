"""What the course's static site is made of."""

import json
import subprocess
import sys
from pathlib import Path

import pytest
from jupyterlite_pyodide_kernel.constants import PYODIDE_PYTHON_VERSION, PYODIDE_VERSION

from k8scourse.publishing import site_packages

LITE = Path(__file__).resolve().parents[2] / "lite"
MANIFEST = json.loads((LITE / "package.json").read_text(encoding="utf-8"))
LOCK = json.loads((LITE / "package-lock.json").read_text(encoding="utf-8"))


def test_pyodide_is_the_one_that_the_kernel_was_made_for() -> None:
    assert MANIFEST["dependencies"]["pyodide"] == PYODIDE_VERSION
    assert site_packages.PYTHON == PYODIDE_PYTHON_VERSION


def test_the_lock_names_no_registry_but_pins_every_package_by_hash() -> None:
    packages = [entry for name, entry in LOCK["packages"].items() if name]
    assert LOCK["packages"][""]["dependencies"] == MANIFEST["dependencies"]
    assert all("resolved" not in entry and entry["integrity"].startswith("sha512-") for entry in packages)


def test_packages_of_the_page_are_pure_and_complete() -> None:
    wheels = {wheel.name: wheel for wheel in site_packages.installed_wheels()}
    assert {"ipython", "traitlets", "pyyaml", "anywidget"} <= wheels.keys()
    assert not {"jedi", "psutil", "pexpect"} & wheels.keys(), "too large, or nothing for a page"
    assert all(not path.endswith((".so", ".pyd")) for wheel in wheels.values() for path in wheel.files)


_HIGHLIGHT = """
from IPython.core.interactiveshell import InteractiveShell
from IPython.display import Code
import pygments

print(pygments.__file__)
for language in ("python", "yaml", "json", "docker", "bash", "text"):
    Code("a", language=language)._repr_html_()
shell = InteractiveShell.instance()
for cell in ("import json", "json.loads??", "1 / 0"):
    shell.run_cell(cell)
"""


@pytest.mark.slow
def test_the_lexers_of_the_page_show_tracebacks_sources_and_manifests(tmp_path: Path) -> None:
    (pygments,) = [wheel for wheel in site_packages.installed_wheels() if wheel.name == "pygments"]
    assert "pygments/lexers/fortran.py" not in pygments.files
    site_packages.write_archive([pygments], tmp_path / "site.zip")
    code = f"import os, sys; os.environ['IPYTHONDIR'] = '.'; sys.path.insert(0, 'site.zip')\n{_HIGHLIGHT}"
    done = subprocess.run([sys.executable, "-c", code], cwd=tmp_path, capture_output=True, encoding="utf-8", check=True)
    assert "site.zip" in done.stdout
    assert "ZeroDivisionError" in done.stdout
    assert "ModuleNotFoundError" not in done.stdout + done.stderr


def test_the_lock_file_of_the_page_names_its_wheels_by_content(tmp_path: Path) -> None:
    lock = tmp_path / "pyodide-lock.json"
    lock.write_text('{"info": {"python": "3.14"}, "packages": {"numpy": {}}}', encoding="utf-8")
    (tmp_path / "a.py").write_text("A = 1", encoding="utf-8")
    for text in ("A = 1", "A = 2"):
        (tmp_path / "a.py").write_text(text, encoding="utf-8")
        site_packages.write_wheels(
            [site_packages.wheel_from_files("a", "1", {"a.py": tmp_path / "a.py"})], lock, "packages"
        )
    packages = json.loads(lock.read_text(encoding="utf-8"))["packages"]
    assert list(packages) == ["a"]
    assert (tmp_path / packages["a"]["file_name"]).is_file()
    assert len(list(tmp_path.rglob("a-1-py3-none-any.whl"))) == 2
