"""Work in a working folder, and archives of it."""

import io
import json
import zipfile
from pathlib import Path

from k8scourse.course.working_folder.lesson_folder import LessonFolder

TASK = "concepts/adapt-a-tutorial"
NOTEBOOK = f"exercises/{TASK}/adapt-a-tutorial.ipynb"
POD = "notebooks/files/demo/pod.yaml"


def contents(folder: Path) -> dict[Path, bytes]:
    return {path: path.read_bytes() for path in folder.rglob("*") if path.is_file()}


def zipped(*members: tuple[str | zipfile.ZipInfo, bytes]) -> bytes:
    archive = io.BytesIO()
    with zipfile.ZipFile(archive, "w", zipfile.ZIP_DEFLATED) as packed:
        for name, content in members:
            packed.writestr(name, content)
    return archive.getvalue()


def run_manifest_cell(folder: Path) -> None:
    (folder / POD).parent.mkdir(parents=True, exist_ok=True)
    lesson = LessonFolder((folder / POD).parent)
    with lesson.running_cell():
        lesson.write_text("pod.yaml", "lesson")


def add_cell(folder: Path, source: str, kind: str = "code") -> None:
    notebook = json.loads((folder / NOTEBOOK).read_text("utf-8"))
    notebook["cells"].append({"cell_type": kind, "source": source, "outputs": [{"text": "<script>"}]})
    (folder / NOTEBOOK).write_text(json.dumps(notebook), "utf-8")
