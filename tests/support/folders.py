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


def kept_texts(home: Path) -> dict[str, str]:
    """Return the copies of edited files, by their paths in the folder that has them."""
    folder = home / "kept-edits"
    files = (path for path in folder.rglob("*") if path.is_file() and path.name != ".gitignore")
    return {path.relative_to(folder).as_posix(): path.read_text("utf-8") for path in files}
