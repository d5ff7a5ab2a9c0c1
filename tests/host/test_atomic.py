"""A new file is whole or absent, and replaces nothing."""

import pytest

from k8scourse.host.atomic import write_new_file


def test_a_new_file_replaces_no_other(tmp_path):
    write_new_file(tmp_path / "work.zip", b"first")
    with pytest.raises(FileExistsError):
        write_new_file(tmp_path / "work.zip", b"second")
    assert (tmp_path / "work.zip").read_bytes() == b"first"


def test_a_full_disk_leaves_nothing_and_the_error_names_the_file(tmp_path):
    resource = pytest.importorskip("resource")
    limits = resource.getrlimit(resource.RLIMIT_FSIZE)
    resource.setrlimit(resource.RLIMIT_FSIZE, (100, limits[1]))
    try:
        with pytest.raises(OSError, match=r"work\.zip"):
            write_new_file(tmp_path / "work.zip", bytes(1000))
    finally:
        resource.setrlimit(resource.RLIMIT_FSIZE, limits)
    assert not list(tmp_path.iterdir())
