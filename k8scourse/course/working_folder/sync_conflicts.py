"""Merges the conflict files that a sync service writes when two computers have changed a log."""

import glob
import re
from collections.abc import Iterator
from pathlib import Path

from k8scourse.host.atomic import atomic_write_binary
from k8scourse.session.action_log import ActionLog, current_actions, merge_logs


def merge_conflict_files(log: Path) -> list[str]:
    """Add the work in each conflict file to a log. Those files stay, and merging one again changes nothing.

    Args:
        log: The file of an attempt, which need not exist.

    Returns:
        A sentence for each one that had work which the log lacked, or that could not be merged.
    """
    notes = []
    try:
        for conflict_file in _conflict_files(log):
            notes += _merge(log, conflict_file)
    except OSError as error:
        notes.append(f"A conflict file of {log.name} cannot be merged: {error.strerror}. Keep both files.")
    return notes


def _conflict_files(log: Path) -> Iterator[Path]:
    """Yield the files that add something like ` (1)`, `.sync-conflict-DATE` or `-LAPTOP` to the name of a log."""
    for path in sorted(log.parent.glob(f"{glob.escape(log.stem)}?*{log.suffix}")):
        added = path.stem.removeprefix(log.stem)
        if not path.is_file() or path.is_symlink():
            continue
        is_marked = added[0] in " .([_" or re.match(r"-[A-Z]", added)
        # A computer's name in lowercase looks like the rest of another task's name, so only the log's ID tells.
        if is_marked or (log.is_file() and _id_of(log) and _id_of(log) == _id_of(path)):
            yield path


def _id_of(log: Path) -> object:
    return ActionLog.from_bytes(log.read_bytes()).settings.get("id")


def _merge(log: Path, conflict_file: Path) -> list[str]:
    own = log.read_bytes() if log.exists() else b""
    other = conflict_file.read_bytes()
    if ActionLog.from_bytes(other).lineage()[-1] in ActionLog.from_bytes(own).lineage():
        return []
    # Of two logs with equal scores, as in an exam, the second argument becomes the current one.
    is_other_newer = not own or conflict_file.stat().st_mtime > log.stat().st_mtime
    merged, has_diverged = merge_logs(own, other) if is_other_newer else merge_logs(other, own)
    with atomic_write_binary(log) as file:
        file.write(merged)
    note = f'The work in the conflict file "{conflict_file.name}" was added to its task.'
    if has_diverged:
        shown = "your other work" if current_actions(merged) == current_actions(own) else "that work"
        note += f" The task shows {shown}; undo all of it to get the rest."
    return [note]
