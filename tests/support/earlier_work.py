"""What earlier releases wrote for Download my work. tests/course/transfer/test_earlier_release.py describes it."""

from pathlib import Path


def download_of(release: str) -> bytes:
    """Return the stored download of a release, such as "0.3.0"."""
    return (Path(__file__).parents[1] / "course" / "transfer" / f"work-{release}.zip").read_bytes()
