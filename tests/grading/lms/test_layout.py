"""Whose work an entry of the submissions folder is."""

from pathlib import Path

import pytest

from k8scourse.grading.classroom.accounts import Account
from k8scourse.grading.lms.layout import Owner, SingleSubmissionLayout, WithPlainEntries, read_metadata
from k8scourse.grading.lms.moodle import MoodleLayout
from tests.support.grading.classes import write


@pytest.mark.parametrize(
    ("file", "accounts"),
    [
        ("Ada_1_assignsubmission_file/a.zip", [Account("moodle", "1", "Ada")]),
        ("bob.kahn/a.zip", [Account("", "bob.kahn")]),
        ("bob.kahn.zip", [Account("", "bob.kahn")]),
        ("submission_metadata.yml", []),
    ],
)
def test_an_entry_that_the_lms_did_not_name_belongs_to_the_learner_of_that_name(tmp_path, file, accounts) -> None:
    write(tmp_path / file, b"")
    owners = WithPlainEntries(MoodleLayout(tmp_path)).owners(file.partition("/")[0])
    assert [owner.account for owner in owners] == accounts


def test_a_single_submission_does_not_include_the_folders_beside_it(tmp_path: Path) -> None:
    layout = SingleSubmissionLayout(tmp_path / "ada")
    assert (layout.folder, layout.owners("ada"), layout.owners("bob")) == (tmp_path, (Owner(Account("", "ada")),), ())


def test_metadata_is_read_up_to_a_limit_and_only_from_a_regular_file(tmp_path: Path) -> None:
    (tmp_path / "link").symlink_to(write(tmp_path / "file", b"12345"))
    assert [read_metadata(tmp_path / name, 3) for name in ("file", "link", "absent", ".")] == [b"123", None, None, None]
