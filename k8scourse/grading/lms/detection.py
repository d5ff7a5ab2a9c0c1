"""Detect which LMS produced a submissions directory."""

from collections.abc import Callable, Mapping
from pathlib import Path

from k8scourse.errors import K8sCourseError
from k8scourse.grading.lms import canvas, gradescope, moodle, nbgrader
from k8scourse.grading.lms.layout import Layout, PlainLayout, list_visible

FOLDERS = "folders"
"""The name of the default layout, with one folder or notebook per learner."""

SYSTEMS: Mapping[str, Callable[[Path], Layout | None]] = {
    gradescope.SYSTEM: gradescope.detect_layout,
    moodle.SYSTEM: moodle.detect_layout,
    canvas.SYSTEM: canvas.detect_layout,
    nbgrader.SYSTEM: nbgrader.detect_layout,
}
"""In the order of detection. Moodle and Canvas come early, because a learner chooses the end of their names."""


class UnknownLayoutError(K8sCourseError, ValueError):
    """The directory does not match the expected LMS layout."""


def detect_layout(folder: Path, system: str = "") -> Layout:
    """Detect the layout of *folder*, or require that of *system* (a key of SYSTEMS, or FOLDERS).

    A single top-level subdirectory, common in archives, is also searched. Raises UnknownLayoutError or OSError.
    """
    if system == FOLDERS:
        return PlainLayout(folder)
    inner = [folder / name for name in list_visible(folder)]
    places = [folder, *(inner if len(inner) == 1 and inner[0].is_dir() and not inner[0].is_symlink() else ())]
    for place in places:
        for name, find in SYSTEMS.items():
            if system in ("", name):
                try:
                    found = find(place)
                except ValueError as error:
                    raise UnknownLayoutError(f"{place}: {error}") from error
                if found is not None:
                    return found
    if system:
        raise UnknownLayoutError(f"{folder} does not match the {system.capitalize()} export format")
    return PlainLayout(folder)
