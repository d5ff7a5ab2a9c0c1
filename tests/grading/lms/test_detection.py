"""The names in a download say which LMS it comes from."""

from pathlib import Path

import pytest

from k8scourse.grading.lms.canvas import CanvasLayout
from k8scourse.grading.lms.detection import FOLDERS, UnknownLayoutError, detect_layout
from k8scourse.grading.lms.gradescope import GradescopeLayout
from k8scourse.grading.lms.layout import PlainLayout
from k8scourse.grading.lms.moodle import MoodleLayout
from k8scourse.grading.lms.nbgrader import ExchangeLayout, SubmittedLayout
from tests.support.grading.classes import write

MOODLE = "Ada_1_assignsubmission_file/a.zip"
EXCHANGE = "ada+ps1+2030-01-01 08:00:00.0 UTC"


@pytest.mark.parametrize(
    ("files", "layout", "folder"),
    [
        ([], PlainLayout, ""),
        (["ada/a.zip"], PlainLayout, ""),
        ([MOODLE, "bob.zip", "cyd.zip"], MoodleLayout, ""),
        ([f"export/{MOODLE}", ".DS_Store"], MoodleLayout, "export"),
        ([f"ada/{MOODLE}", "bob/a.zip"], PlainLayout, ""),
        (["Ada_1_assignsubmission_file_2_3_a.zip"], MoodleLayout, ""),
        (["ada_1_2_a.zip", "bob_3_text.html", "cyd.zip"], CanvasLayout, ""),
        (["ada_1_2_a.zip", "cyd.zip"], PlainLayout, ""),
        (["ada_1_2_a/a.zip"], PlainLayout, ""),
        ([f"ada_1_2_{EXCHANGE}"], CanvasLayout, ""),
        ([f"{EXCHANGE}+x_1_2_y"], ExchangeLayout, ""),
        ([f"inbound/{EXCHANGE}/a.zip", "inbound/notes", "outbound/a"], ExchangeLayout, "inbound"),
        (["submitted/ada/a.zip", "source/a"], SubmittedLayout, "submitted"),
        (["submission_metadata.yml", MOODLE], GradescopeLayout, ""),
    ],
)
def test_the_layout_and_its_folder_are_detected(tmp_path: Path, files: list[str], layout: type, folder: str) -> None:
    for file in files:
        write(tmp_path / file, b"")
    detected = detect_layout(tmp_path)
    assert (type(detected), detected.folder) == (layout, tmp_path / folder)


def test_a_named_layout_is_the_only_one_that_is_tried(tmp_path: Path) -> None:
    write(tmp_path / MOODLE, b"")
    assert isinstance(detect_layout(tmp_path, FOLDERS), PlainLayout)
    assert isinstance(detect_layout(tmp_path, "moodle"), MoodleLayout)
    with pytest.raises(UnknownLayoutError, match="does not match the Canvas export format"):
        detect_layout(tmp_path, "canvas")


@pytest.mark.parametrize("name", ["export", "inbound", "submitted"])
def test_a_link_to_another_folder_is_not_searched(tmp_path: Path, name: str) -> None:
    write(tmp_path / "elsewhere" / EXCHANGE / "a.zip", b"")
    (tmp_path / "download").mkdir()
    (tmp_path / "download" / name).symlink_to(tmp_path / "elsewhere")
    assert isinstance(detect_layout(tmp_path / "download"), PlainLayout)


def test_damaged_metadata_is_an_error(tmp_path: Path) -> None:
    write(tmp_path / "submission_metadata.yml", b"a: [")
    with pytest.raises(UnknownLayoutError, match="is not YAML"):
        detect_layout(tmp_path)
