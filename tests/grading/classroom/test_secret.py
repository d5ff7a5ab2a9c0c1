"""The class secret, however an editor has saved it."""

import json
from pathlib import Path

import pytest

from k8scourse.grading.classroom.roster import InvalidRosterError
from k8scourse.grading.classroom.secret import read_secret
from k8scourse.tasks.assignment_file import LearnerAssignment, write_assignment_file
from k8scourse.tasks.variants import derive_seed
from tests.support.folders import user_file

SECRET = "0123456789\nabcdef"


def record_variant(folder: Path, secret: str) -> None:
    entries = {derive_seed(secret, "ada", "demo/place"): {"learner": "ada"}}
    user_file(folder / "records/demo/place.json", json.dumps(entries))


def write_handout(folder: Path, secret: str) -> None:
    assignment = LearnerAssignment("Course", derive_seed(secret, "", "course"), "lab", "", "ada", (), ())
    user_file(folder / "handouts/lab/lab.assignment").write_bytes(write_assignment_file([assignment]))


@pytest.mark.parametrize("hand_out", [record_variant, write_handout])
@pytest.mark.parametrize("used", [SECRET, f"\ufeff{SECRET}"])
@pytest.mark.parametrize(("encoding", "newline"), [("utf-8", "\n"), ("utf-8-sig", "\r\n"), ("utf-16", "\r\n")])
def test_a_secret_that_was_saved_again_is_the_one_that_was_used(tmp_path, hand_out, used, encoding, newline) -> None:
    hand_out(tmp_path, used)
    (tmp_path / "secret.txt").write_text(f"{SECRET}\n", encoding, newline=newline)
    assert read_secret(tmp_path / "secret.txt", tmp_path) == used


def test_another_secret_is_refused_once_variants_were_handed_out(tmp_path) -> None:
    path = user_file(tmp_path / "secret.txt", f"\ufeff{SECRET}!")
    assert read_secret(path, tmp_path) == f"{SECRET}!"
    record_variant(tmp_path, SECRET)
    with pytest.raises(InvalidRosterError, match="is not the secret with which"):
        read_secret(path, tmp_path)


def test_a_secret_that_can_be_guessed_is_rejected(tmp_path) -> None:
    with pytest.raises(InvalidRosterError, match="fewer than 16 characters"):
        read_secret(user_file(tmp_path / "secret.txt", "12345\n"), tmp_path)
