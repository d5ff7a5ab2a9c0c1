"""Only text files with plain paths get into the Sandbox, within its limits, and every other file is listed."""

import stat
from io import BytesIO
from zipfile import ZIP_BZIP2, ZIP_DEFLATED, ZipFile, ZipInfo

import pytest

from k8scourse.course.sandbox.added_files import MAX_FILE_BYTES, MAX_FILES, AddFilesError, Skip, Upload, select_files


def archive_of(members: dict[str | ZipInfo, bytes], compression: int = ZIP_DEFLATED) -> Upload:
    buffer = BytesIO()
    with ZipFile(buffer, "w", compression) as archive:
        for name, content in members.items():
            archive.writestr(name, content)
    return Upload("project.zip", buffer.tell(), buffer.getvalue())


def test_each_unsuitable_file_is_skipped_with_its_reason() -> None:
    link = ZipInfo("app/link")
    link.external_attr = stat.S_IFLNK << 16
    members = {
        "app/web.yaml": b"\xef\xbb\xbfkind: Pod",
        "app/../../escape": b"x",
        "app/two\nlines": b"x",
        "app/logo.png": b"\x89PNG",
        "app/bomb": b"0" * (10 * MAX_FILE_BYTES),
        "app/node_modules/a/index.js": b"x",
        "__MACOSX/app/._web.yaml": b"x",
        link: b"/etc/passwd",
    }
    selection = select_files([archive_of(members)])
    assert selection.texts == {"app/web.yaml": "kind: Pod"}
    assert selection.skipped == {
        "app/../../escape": Skip.BAD_PATH,
        "app/two?lines": Skip.BAD_PATH,
        "app/logo.png": Skip.BINARY,
        "app/bomb": Skip.TOO_LARGE,
        "app/node_modules/": Skip.IGNORED,
        "__MACOSX/": Skip.IGNORED,
        "app/link": Skip.UNREADABLE,
    }


def test_an_archive_without_one_top_folder_gets_a_folder_with_its_name() -> None:
    selection = select_files([archive_of({"app.yaml": b"a", "k8s\\db.yaml": b"b"})])
    assert selection.texts == {"project/app.yaml": "a", "project/k8s/db.yaml": "b"}


def test_a_compression_that_cannot_be_stopped_early_is_not_unpacked() -> None:
    assert select_files([archive_of({"app/a": b"a"}, ZIP_BZIP2)]).skipped == {"app/a": Skip.UNREADABLE}


def test_manifests_and_dockerfiles_are_kept_when_not_everything_fits() -> None:
    sources = [Upload(f"app/{number}.js", 1, b"x") for number in range(MAX_FILES)]
    needed = [Upload(path, 9, b"# example") for path in ("app/Dockerfile", "app/k8s/web.yaml")]
    selection = select_files([*sources, *needed])
    assert len(selection.texts) == MAX_FILES
    assert selection.texts.keys() >= {upload.path for upload in needed}
    assert list(selection.skipped.values()) == [Skip.NO_ROOM] * 2


@pytest.mark.parametrize("content", [b"not an archive", None])
def test_an_archive_that_cannot_be_read_is_an_error(content: bytes | None) -> None:
    with pytest.raises(AddFilesError, match=r"project\.zip"):
        select_files([Upload("project.zip", 14, content)])
