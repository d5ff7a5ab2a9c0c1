"""Extraction of submitted archives, which must stay inside the target folder."""

import stat
import struct
import zipfile
from pathlib import Path

import pytest

from k8scourse.grading.submissions.archives import (
    MAX_MEMBERS,
    MAX_UNPACKED,
    ExtractionResult,
    UnreadableArchiveError,
    unpack_submission,
)
from k8scourse.grading.submissions.collection import collect
from tests.support.grading.classes import archive, notebook


def reasons(tmp_path: Path, files: dict[str, bytes]) -> list[str]:
    """What is said of the only learner's files."""
    (found,) = collect(archive(tmp_path / "s.zip", files), tmp_path / "out")
    return [f"{rejected.file} {rejected.reason}" for rejected in found.rejected_files]


def test_nothing_lands_outside_whatever_the_names_are(tmp_path) -> None:
    names = ["../up.ipynb", "/etc/x.ipynb", "a/../../b.ipynb", "c\\d.ipynb", "x" * 300 + ".ipynb", ".hidden/e.ipynb"]
    path = archive(tmp_path / "own.zip", dict.fromkeys(names, b"{}"))
    target = tmp_path / "target" / "deep"
    unpack_submission(path, target, ExtractionResult())
    found = list(tmp_path.rglob("*.ipynb"))
    assert len(found) == 5
    assert all(item.is_relative_to(target) for item in found)


def test_a_bomb_costs_its_own_learner_an_answer_and_a_reason(tmp_path) -> None:
    bomb = archive(tmp_path / "bomb.zip", {"big.ipynb": b" " * 20_000_000, "ok.ipynb": notebook()})
    assert bomb.stat().st_size < 30_000
    assert reasons(tmp_path, {"ada/bomb.zip": bomb.read_bytes()}) == [
        "ada/bomb.zip/big.ipynb is 19.1 MB; the limit is 10 MB: clear its outputs and submit it again"
    ]


def test_an_archive_that_lies_about_sizes_is_cut_off(tmp_path) -> None:
    path = archive(tmp_path / "liar.zip", {"big.ipynb": b" " * 20_000_000})
    data = path.read_bytes()
    path.write_bytes(data.replace(struct.pack("<L", 20_000_000), struct.pack("<L", 10)))
    unpacked = ExtractionResult()
    unpack_submission(path, tmp_path / "target", unpacked)
    assert sum(item.stat().st_size for item in (tmp_path / "target").iterdir()) <= 10
    assert len(unpacked.rejected) in (0, 1)


def test_links_and_passwords_within_archives_are_rejected(tmp_path) -> None:
    path = tmp_path / "own.zip"
    with zipfile.ZipFile(path, "w") as file:
        link = zipfile.ZipInfo("link.ipynb")
        link.external_attr = (stat.S_IFLNK | 0o777) << 16
        file.writestr(link, "/etc/passwd")
        file.writestr("locked.ipynb", "{}")
    data = bytearray(path.read_bytes())
    for signature, offset in ((b"PK\x03\x04", 6), (b"PK\x01\x02", 8)):
        data[data.rfind(signature) + offset] |= 1
    path.write_bytes(bytes(data))
    unpacked = ExtractionResult()
    unpack_submission(path, tmp_path / "target", unpacked)
    assert sorted(reason.partition(";")[0] for reason in unpacked.rejected.values()) == ["is a link", "is encrypted"]


def test_archives_within_archives_end_somewhere(tmp_path) -> None:
    inner = archive(tmp_path / "0.zip", {"x.ipynb": notebook()}).read_bytes()
    for number in range(1, 30):
        inner = archive(tmp_path / f"{number}.zip", {"next.zip": inner}).read_bytes()
    (said,) = reasons(tmp_path, {"ada/deep.zip": inner})
    assert said.endswith("the limit is 3 nested archives")


@pytest.mark.parametrize("data", [b"", b"PK", b"no zip at all", b"PK\x05\x06" + b"\xff" * 18])
def test_an_invalid_archive_is_reported(tmp_path, data: bytes) -> None:
    (tmp_path / "x.zip").write_bytes(data)
    with pytest.raises(UnreadableArchiveError):
        unpack_submission(tmp_path / "x.zip", tmp_path / "target", ExtractionResult())


def test_a_table_of_contents_that_fills_the_memory_is_not_read(tmp_path) -> None:
    path = archive(tmp_path / "many.zip", {f"{number}": b"" for number in range(MAX_MEMBERS + 1)})
    with pytest.raises(UnreadableArchiveError, match=f"more than {MAX_MEMBERS} files"):
        unpack_submission(path, tmp_path / "target", ExtractionResult())


@pytest.mark.parametrize(("left", "rejected"), [(6, []), (5, ["a.txt"]), (2, ["b.ipynb", "a.txt"])])
def test_notebooks_are_the_first_to_use_the_remaining_space(tmp_path, left, rejected) -> None:
    path = archive(tmp_path / "own.zip", {"a.txt": b"123", "b.ipynb": b"123"})
    unpacked = ExtractionResult()
    assert unpack_submission(path, tmp_path / "out", unpacked, MAX_UNPACKED - left) == 6 - 3 * len(rejected)
    assert [file.name for file in unpacked.rejected] == rejected


def test_two_members_with_the_same_path_are_reported(tmp_path) -> None:
    assert reasons(tmp_path, {"ada/a.ipynb": b"1", "ada/./a.ipynb": b"2"}) == [
        "ada/a.ipynb has a duplicate or invalid name in its archive"
    ]
