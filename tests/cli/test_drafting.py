"""`k8scourse task draft` with files as Windows saves them."""

from pathlib import Path

import pytest

from k8scourse.cli.main import main

START = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: menu}\ndata: {drink: tea}\n"
FILES = {"start.yaml": START, "menu.yaml": START.replace("tea", "café"), "solution.sh": "kubectl apply -f menu.yaml\n"}


def draft(folder: Path, encoding: str, newline: str) -> int:
    folder.mkdir()
    for name, text in FILES.items():
        (folder / name).write_text(text, encoding, newline=newline)
    options = [f"--start={folder / 'start.yaml'}", f"--solution={folder / 'solution.sh'}"]
    return main(["task", "draft", str(folder / "exercises/apps/menu"), *options])


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_a_draft_is_the_same_as_from_plain_files(tmp_path: Path, encoding: str) -> None:
    assert draft(tmp_path / "plain", "utf-8", "\n") == 0
    assert draft(tmp_path / "windows", encoding, "\r\n") == 0
    folders = (path.parent for path in sorted(tmp_path.rglob("exercise.yaml")))
    plain, windows = ("".join(path.read_text("utf-8") for path in sorted(one.iterdir())) for one in folders)
    assert "café" in windows
    assert windows == plain
