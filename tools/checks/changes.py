"""Find the files, tasks and lessons that differ from the main branch, whether or not the change is committed."""

import json
import subprocess
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from k8scourse.content.loader import EXPERIMENTS_FOLDER, exercise_ids, task_ids
from k8scourse.content.notebook_files import course_notebooks
from k8scourse.errors import K8sCourseError


class Changes:
    """The differences between the files in *root* and the commit at which they left the main branch, or *since*."""

    def __init__(self, root: Path, since: str | None = None) -> None:
        self._root = root
        self._base = self._find_base([since] if since else ["origin/main", "main", "HEAD"])
        names = self._git("diff", "--name-only", "--relative", "-z", self._base)
        names += self._git("ls-files", "--others", "--exclude-standard", "-z")
        self.files = {root / name for name in names.split("\0") if name}

    def tasks(self) -> dict[str, Path]:
        """Return the file of each new or changed task, by ID."""
        exercises = self._root / "exercises"
        changed: dict[str, Path] = {}
        for name in task_ids(exercises):
            chapter, slug = name.split("/")
            file = exercises / chapter / "tasks" / f"{slug}.yaml"
            if self.files & {file, exercises / chapter / "project.yaml"}:
                changed[name] = file
        for name in exercise_ids(exercises):
            if self.files.intersection((exercises / name).glob("*.yaml")):
                changed[name] = exercises / name
        return changed

    def notebooks(self) -> list[Path]:
        """Return the notebooks whose outputs may be out of date. A change to the prose cannot affect them."""
        experiments = [path for path in self.files if path.parent.name == EXPERIMENTS_FOLDER]
        tasks = [*self.tasks(), *(f"{path.parents[1].name}/{path.stem}" for path in experiments)]
        changed = []
        for path in course_notebooks(self._root / "notebooks"):
            cells = _code_cells(path.read_text(encoding="utf-8"))
            words = " ".join("".join(cell["source"]) for cell in cells).split()
            shows_changed_task = any(name in words for name in tasks)
            was_run_in_order = [cell["execution_count"] for cell in cells] == list(range(1, len(cells) + 1))
            has_changed_code = path in self.files and cells != self._earlier_code_cells(path)
            if shows_changed_task or has_changed_code or not was_run_in_order:
                changed.append(path)
        return changed

    def _earlier_code_cells(self, path: Path) -> list[Any]:
        text = self._git("show", f"{self._base}:./{path.relative_to(self._root).as_posix()}")
        return _code_cells(text) if text else []

    def _find_base(self, branches: Sequence[str]) -> str:
        for branch in branches:
            if commit := self._git("merge-base", "HEAD", branch).strip():
                return commit
        raise K8sCourseError(f"Git cannot compare with {branches[0]}. Work in a clone, and set SINCE to a commit.")

    def _git(self, *arguments: str) -> str:
        """Return the output of a Git command, which is empty if the revision or the file does not exist."""
        command = ["git", *arguments]
        return subprocess.run(command, cwd=self._root, capture_output=True, check=False).stdout.decode(errors="replace")


def _code_cells(text: str) -> list[Any]:
    return [cell for cell in json.loads(text)["cells"] if cell["cell_type"] == "code"]
