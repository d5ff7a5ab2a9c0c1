"""What the JupyterLab extension asks a kernel to do in its working folder. Replies are JSON, with files in base64."""

import base64
import io
import json
import zipfile
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from pathlib import Path, PurePosixPath
from tempfile import TemporaryDirectory

from k8scourse.content.folders import content_dir, own_dir
from k8scourse.course.launcher.lab import COPY_PATTERNS, original_notebooks, sync_work_folder
from k8scourse.course.transfer.archive import UNSAVED_FOLDER
from k8scourse.course.transfer.download import holds_work, outgoing_edits, pack_rest, pack_work
from k8scourse.course.transfer.hand_in import HISTORY_NOTE, hand_in
from k8scourse.course.transfer.open_assignment import open_assignment
from k8scourse.course.transfer.outgoing import outgoing_text
from k8scourse.course.transfer.restore import restore_work
from k8scourse.course.working_folder.course_files import (
    content_without_outputs,
    copy_course,
    keep_edited_lesson,
    with_own_code,
)
from k8scourse.course.working_folder.file_merge import ArchiveError
from k8scourse.course.working_folder.folder_search import choose_working_folder
from k8scourse.course.working_folder.location import working_folder
from k8scourse.course.working_folder.temporary_server import folder_id, temporary_course
from k8scourse.messages.common import ErrorStatus
from k8scourse.messages.transfer import (
    CopiedCourse,
    DownloadedWork,
    NotebookCells,
    OpenedAssignment,
    PackedSubmission,
    PackedWork,
    RestoredWork,
    TransferRequests,
    UpdatedCells,
    WorkBackup,
)
from k8scourse.tasks.assignment_file import AssignmentError
from k8scourse.upgrades.stamp import NewerDataError
from k8scourse.upgrades.work import PROGRESS_PATH, upgrade_working_folder


def download_reply(stored: Mapping[str, str] | None = None, unsaved: Sequence[Sequence[str]] = ()) -> DownloadedWork:
    """Return all work, with the path and the text of each *unsaved* edit. See `_folder_with` for *stored*."""
    packed = _packed_work(stored, unsaved)
    # Elsewhere, the files that the download leaves out are still there tomorrow.
    rest = pack_rest(working_folder(), base64.b64decode(packed["archive"])) if temporary_course() else None
    return {**packed, "rest": base64.b64encode(rest or b"").decode()}


def _packed_work(stored: Mapping[str, str] | None, unsaved: Sequence[Sequence[str]]) -> PackedWork:
    with _folder_with(stored) as folder:
        archive, notes = pack_work(folder)
        unsaved = outgoing_edits(folder, unsaved)
    buffer = io.BytesIO(archive)
    for number, (path, text) in enumerate(unsaved, 1):
        name = f"{UNSAVED_FOLDER}{number}-{PurePosixPath(path).name}"
        with zipfile.ZipFile(buffer, "a") as packed:
            packed.writestr(name, outgoing_text(text).encode(errors="replace"))
        notes = [*notes, f"Your latest edit of {path} is not saved in its task. The download has it as {name}."]
    return {"archive": base64.b64encode(buffer.getvalue()).decode(), "notes": notes}


def keep_reply(unsaved: Sequence[Sequence[str]] = ()) -> WorkBackup:
    """Return the download, with what a browser needs to keep it."""
    packed = _packed_work(None, unsaved)
    has_work = holds_work(base64.b64decode(packed["archive"]))
    # The name is read last, so that a folder which is being deleted does not replace its complete backup.
    return {**packed, "has_work": has_work, "folder_id": folder_id(working_folder())}


def restore_reply(encoded: str, stored: Mapping[str, str] | None = None) -> RestoredWork | ErrorStatus:
    """Restore an archive. If the browser has *stored* the work, return the `files` that it must save."""
    with _folder_with(stored) as folder:
        try:
            result = restore_work(base64.b64decode(encoded), folder)
        except (ArchiveError, NewerDataError) as error:
            return {"error": f"Nothing was changed: {error}."}
        paths = {} if stored is None else {name: folder / name for name in (*result.written, PROGRESS_PATH)}
        files = {name: base64.b64encode(path.read_bytes()).decode() for name, path in paths.items() if path.exists()}
    return {"written": result.written, "notes": result.notes, "files": files}


@contextmanager
def _folder_with(stored: Mapping[str, str] | None) -> Iterator[Path]:
    """Yield the working folder, or a temporary one with the files that a browser has *stored*, by relative path."""
    if stored is None:
        yield working_folder()
        return
    with TemporaryDirectory() as folder:
        for part, pattern in COPY_PATTERNS.items():
            copy_course(content_dir(part), Path(folder, part), pattern, own_dir(part))
        for name, encoded in stored.items():
            Path(folder, name).parent.mkdir(parents=True, exist_ok=True)
            Path(folder, name).write_bytes(base64.b64decode(encoded))
        yield Path(folder)


def open_reply(encoded: str, learner: str, full_name: str) -> OpenedAssignment | ErrorStatus:
    """Open an assignment file."""
    try:
        assignment, result = open_assignment(base64.b64decode(encoded), learner, working_folder(), full_name)
    except (ArchiveError, AssignmentError, NewerDataError) as error:
        return {"error": f"Nothing was changed: {error}."}
    return {"written": result.written, "notes": result.notes, "folder": assignment.folder}


def hand_in_reply(name: str) -> PackedSubmission:
    """Return the submission for an assignment, with what it holds."""
    submission = hand_in(working_folder(), name)
    return {
        "archive": base64.b64encode(submission.archive).decode(),
        "name": submission.file_name,
        "items": [{"title": item.title, "state": item.state, "detail": item.detail} for item in submission.items],
        "notes": submission.notes,
        "history_note": HISTORY_NOTE,
        "lesson_answers": submission.lesson_answers,
        "archive_without_lesson_answers": base64.b64encode(submission.archive_without_lesson_answers).decode(),
    }


def original_reply(name: str) -> NotebookCells | ErrorStatus:
    """Return the cells that a learner first gets at the path *name* of their working folder."""
    original = original_notebooks().get(name)
    if original is None:
        return {"error": f"The installed course has no notebook {name}."}
    return {"cells": json.loads(content_without_outputs(original))["cells"]}


def update_reply(name: str) -> UpdatedCells | ErrorStatus:
    """Return the cells of a corrected notebook, and the name under which the learner's edits are kept."""
    upgrade_working_folder(working_folder())
    reply = original_reply(name)
    if "error" in reply:
        return reply
    path = working_folder() / name
    kept = keep_edited_lesson(path)
    return {"cells": with_own_code(reply["cells"], path) if kept else reply["cells"], "kept": kept}


def copy_reply(shown: str, last_used: str | None) -> CopiedCourse:
    """Create or update the working folder. The kernel runs in the server's root, to which all paths are relative."""
    root = Path.cwd()
    folder = choose_working_folder(root, root / shown, None if last_used is None else root / last_used)
    return {"folder": "/".join(folder.relative_to(root).parts), "notes": sync_work_folder(folder)}


REPLIES: TransferRequests = {
    "download": lambda request: download_reply(**request),
    "keep": lambda request: keep_reply(request.get("unsaved", ())),
    "restore": lambda request: restore_reply(**request),
    "open": lambda request: open_reply(**request),
    "hand_in": lambda request: hand_in_reply(**request),
    "original": lambda request: original_reply(**request),
    "update": lambda request: update_reply(**request),
    "copy": lambda request: copy_reply(**request),
}
