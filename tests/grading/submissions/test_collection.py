"""Work that lies outside the folder of submissions."""

from k8scourse.grading.submissions.collection import misplaced_submissions


def test_a_file_is_misplaced_if_it_names_the_assignment_or_a_learner(tmp_path) -> None:
    misplaced = ["a.king", "bob.zip", "lab_cyd.handin.zip"]
    for name in (*misplaced, "lab", "lab2_cyd.handin.zip", "lab_notes.txt"):
        (tmp_path / name).touch()
    assert [path.name for path in misplaced_submissions(tmp_path / "lab", "lab", ["a.king", "bob", "lab"])] == misplaced
