"""What earlier releases wrote. tests/upgrades/test_early_downloads.py and tests/support/term.py describe it."""

import zipfile
from pathlib import Path

_RELEASES = Path(__file__).parents[1] / "releases"


def download_of(release: str) -> bytes:
    """Return the stored download of a release, such as "0.3.0"."""
    return (_RELEASES / f"work-{release}.zip").read_bytes()


def recorded_file(release: str, name: str) -> bytes:
    """Return a file of the term that a release has recorded."""
    with zipfile.ZipFile(_RELEASES / f"term-{release}.zip") as term:
        return term.read(name)
