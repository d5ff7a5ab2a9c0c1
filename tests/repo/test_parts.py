"""The three parts on the architecture page are as large and as independent as it says."""

import re
import subprocess
import sys
from pathlib import Path

import pytest

from tools import ROOT

PACKAGE = ROOT / "k8scourse"
PAGE = (ROOT / "docs/architecture.md").read_text("utf-8")
ROWS = re.findall(r"^\| \*\*(The .*?)\*\* .* \| (`.*`) \| ([\d,]+) \|$", PAGE, re.M)
PARTS = {part: (re.findall(r"`(.*?)`", names), int(lines.replace(",", ""))) for part, names, lines in ROWS}
LEARNER = """
import sys
from IPython.core.interactiveshell import InteractiveShell
from k8scourse.cli.main import main

for command in ("lab --copy-only work", "progress work", "work download all.zip --folder work", "shell -c true"):
    assert main(command.split()) == 0, command
shell = InteractiveShell.instance()
for cell in ("%load_ext k8scourse", "%lesson concepts/first-application", "%task concepts/room-for-the-sale"):
    shell.run_cell(cell).raise_error()
sys.modules["k8scourse.course"].Attempt.open("concepts/room-for-the-sale", "work").check(diagnoses=True)
print("\\nLoaded:", *sys.modules)
"""


def lines_of(name: str) -> int:
    files = [PACKAGE / name] if name.endswith(".py") else (PACKAGE / name).rglob("*.py")
    return sum(file.read_bytes().count(b"\n") for file in files)


def test_each_package_is_in_one_part() -> None:
    named = [name for names, _ in PARTS.values() for name in names if not name.endswith(".py")]
    assert sorted(named) == sorted(file.parent.name for file in PACKAGE.glob("*/__init__.py"))


@pytest.mark.parametrize("part", PARTS)
def test_a_part_has_about_as_many_lines_as_the_page_says(part: str) -> None:
    names, lines = PARTS[part]
    assert sum(map(lines_of, names)) == pytest.approx(lines, rel=0.1)


@pytest.mark.slow
def test_a_learner_loads_none_of_the_instructors_tools(tmp_path: Path) -> None:
    output = subprocess.check_output([sys.executable, "-c", LEARNER], cwd=tmp_path, text=True)
    loaded = output.rpartition("Loaded:")[2].split()
    assert "k8scourse.checking.checker" in loaded
    assert [name for name in loaded if re.match(r"k8scourse\.(grading|publishing|authoring)\b", name)] == []
