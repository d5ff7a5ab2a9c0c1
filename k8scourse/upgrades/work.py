"""Upgrades a learner's work: a working folder, a download or a hand-in.

The stamp is in the summary of their progress. Earlier releases ignore an unknown key there, whereas they would refuse
to restore an archive with an unknown file.
"""

import json
import re
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from k8scourse.host.atomic import atomic_write, write_new_file
from k8scourse.host.locks import exclusive_lock
from k8scourse.upgrades.stamp import FORMAT, STAMP, format_of, parse_stamped, refuse_newer

PROGRESS_PATH = "my-work/progress.json"
PROGRESS_LOCK = ".k8scourse-progress-lock"
"""The lock that a writer of the summary holds."""

_PREFERENCES = "preferences.json"
_CORE_ROUTE = b'{"path": "core"}'
"""Releases up to 0.7.0 had no shorter routes, and no preferences."""
_MANIFEST = re.compile(r"assignments/[^/]+/assignment\.json")


def upgrade_working_folder(folder: Path) -> None:
    """Upgrade a working folder in place. One that cannot be written stays as it is.

    Raises:
        NewerDataError: If the folder is from a newer release.
    """
    path = folder / PROGRESS_PATH
    try:
        progress = parse_stamped(path.read_bytes())
    except OSError:
        return  # There is no work yet, or whoever needs the file reports the error.
    refuse_newer(progress, f"the work in {folder}")
    if not progress or format_of(progress) == FORMAT:
        return
    with suppress(OSError), exclusive_lock(folder / PROGRESS_LOCK):
        progress = parse_stamped(path.read_bytes())  # Another kernel may have written in the meantime.
        if format_of(progress) >= FORMAT:
            return
        with suppress(FileExistsError):
            write_new_file(folder / _PREFERENCES, _CORE_ROUTE)
        # The stamp comes last, so that an interrupted upgrade is repeated.
        with atomic_write(path) as file:
            file.write(json.dumps(progress | STAMP, indent=1, sort_keys=True) + "\n")


def upgraded_work(files: Mapping[str, bytes], subject: str, *, has_route: bool) -> dict[str, bytes]:
    """Return the present form of work that is to be added to a working folder.

    Args:
        files: The content of each file, by its path in a working folder.
        subject: What an error calls them.
        has_route: Whether the learner has chosen a route in that folder. A route that is only implied leaves it so.

    Raises:
        NewerDataError: If the files are from a newer release.
    """
    progress = parse_stamped(files.get(PROGRESS_PATH, b""))
    refuse_newer(progress, subject)
    if progress and not format_of(progress) and not has_route and not _is_hand_in(files, progress):
        return {_PREFERENCES: _CORE_ROUTE, **files}
    return dict(files)


def _is_hand_in(files: Mapping[str, bytes], progress: Mapping[str, Any]) -> bool:
    """Return whether all progress is about one assignment. No release has put the route into a hand-in."""
    manifests = [parse_stamped(content) for name, content in files.items() if _MANIFEST.fullmatch(name)]
    if len(manifests) != 1 or not isinstance(items := manifests[0].get("items"), list):
        return False
    assigned = [item.get("id") for item in items if isinstance(item, dict)]
    for key, entry in progress.items():
        is_prediction = isinstance(entry, dict) and entry.keys() == {"choice"}
        if not is_prediction and key.partition(" ")[0] not in assigned:
            return False
    return True


def missing_settings(settings: Mapping[str, Any]) -> dict[str, Any]:
    """Return the settings to add to an attempt's log. Release 0.4.0 recorded the hints, and not that they are help."""
    revealed = settings.get("revealed")
    if isinstance(revealed, list) and revealed and not isinstance(settings.get("helped"), bool):
        return {"helped": True}
    return {}
