"""An archive is hostile input."""

import stat
import zipfile
from pathlib import Path

import pytest
from hypothesis import given
from hypothesis import strategies as st

from k8scourse.course.transfer.archive import MAX_FILE_BYTES
from k8scourse.course.transfer.restore import restore_work
from k8scourse.course.working_folder.file_merge import ArchiveError
from tests.support.course.transfer import POD, contents, zipped


def symlink(name: str) -> zipfile.ZipInfo:
    member = zipfile.ZipInfo(name)
    member.external_attr = (stat.S_IFLNK | 0o777) << 16
    return member


HOSTILE = [
    *(
        (name, b"{}")
        for name in (
            "../outside.ipynb",
            "/absolute.jsonl",
            "my-work/../../outside.jsonl",
            "notebooks/files/..\\..\\yaml.py",
            "notebooks/yaml.py",
            "my-work/yaml.py",
            "course.json",
            "notebooks/files/demo/.git/config",
            "notebooks/files/first/inside",
            "notebooks/files/FIRST",
            "notebooks/00-start.ipynb/a.ipynb",
            "notebooks/no-cells.ipynb",
        )
    ),
    ("notebooks/Files/next-to-a-module.ipynb", b'{"cells": []}'),
    ("my-work/progress.json", b"[" * 100_000),
    ("notebooks/files/bomb", bytes(MAX_FILE_BYTES + 1)),
    (symlink("notebooks/files/link"), b"/etc/passwd"),
]


@pytest.mark.slow
@pytest.mark.parametrize("member", HOSTILE, ids=lambda member: str(member[0]))
def test_a_hostile_archive_changes_nothing(home: Path, member: tuple[str | zipfile.ZipInfo, bytes]) -> None:
    before = contents(home.parent)
    with pytest.raises(ArchiveError):
        restore_work(zipped(("notebooks/files/first", b"valid"), member), home)
    assert contents(home.parent) == before


@given(position=st.integers(min_value=0), byte=st.integers(0, 255))
def test_a_damaged_archive_is_restored_or_refused(
    tmp_path_factory: pytest.TempPathFactory, position: int, byte: int
) -> None:
    archive = bytearray(zipped((POD, b"content"), ("my-work/progress.json", b"{}")))
    archive[position % len(archive)] = byte
    folder = tmp_path_factory.mktemp("work")
    try:
        restored = restore_work(bytes(archive), folder)
    except ArchiveError:
        assert contents(folder) == {}
    else:
        assert all((folder / name).read_bytes() == b"content" for name in restored.written)
