"""pytest silently skips folders such as `build` and `dist`, and everything outside its `testpaths`."""

import re
import subprocess
from fnmatch import fnmatch
from pathlib import Path

import pytest

ROOT = Path(__file__).parent.parent.parent


def is_collected(path: Path, config: pytest.Config) -> bool:
    """Apply pytest's settings to *path*. A real collection would import every test module again."""
    is_searched = any(path.is_relative_to(folder) for folder in config.getini("testpaths"))
    is_skipped = any(fnmatch(name, pattern) for name in path.parent.parts for pattern in config.getini("norecursedirs"))
    has_test_name = any(fnmatch(path.name, pattern) for pattern in config.getini("python_files"))
    return is_searched and has_test_name and not is_skipped


@pytest.mark.skipif(not (ROOT / ".git").exists(), reason="needs a Git checkout")
def test_every_tracked_file_that_defines_tests_is_collected(pytestconfig: pytest.Config) -> None:
    command = ["git", "grep", "-lE", "^(async )?def test_", "--", "*.py"]
    names = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=True).stdout.splitlines()
    assert [name for name in names if not is_collected(Path(name), pytestconfig)] == []


@pytest.mark.parametrize("name", ["tests/images/build/test_copy.py", "tools/test_copy.py", "tests/copying.py"])
def test_a_file_that_pytest_would_skip_is_detected(name: str, pytestconfig: pytest.Config) -> None:
    assert not is_collected(Path(name), pytestconfig)


def test_tests_share_code_only_through_the_support_package() -> None:
    other_import = re.compile(r"^ *(?:from \.\w* import|(?:from|import) tests\b(?!\.support))", re.M)
    assert [path for path in (ROOT / "tests").rglob("*.py") if other_import.search(path.read_text("utf-8"))] == []
