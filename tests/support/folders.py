"""Helpers for tests of commands that write files."""

from pathlib import Path


def user_file(path: Path, text: str = "mine") -> Path:
    """Create a file that no command has written."""
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text, "utf-8")
    return path


def snapshot(folder: Path) -> dict[Path, bytes | None]:
    """Return every path below a folder, with the content of files."""
    return {path: path.read_bytes() if path.is_file() else None for path in folder.rglob("*")}
