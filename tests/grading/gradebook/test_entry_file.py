"""An instructor's YAML comments survive when a file of entries is written again."""

import pytest

from k8scourse.checking.rulings import Ruling
from k8scourse.grading.gradebook.comments_file import GroupComment, read_comments, write_comments
from k8scourse.grading.gradebook.overrides_file import read_overrides, write_overrides
from k8scourse.grading.gradebook.repairs_file import read_repairs, write_repairs
from k8scourse.grading.scores.final_grades import GradeOverride

EDITED = """\
# Written by `k8scourse gradebook points` and `withdraw`. You can edit entries, but YAML comments are not kept.
# `answer` identifies the answer that the points and the comment are about.
# Spring term 🎉
overrides:
# Agreed on Friday
- learner: cyd
  exercise: a
  answer: x   # the second upload
  comment: |  # in her words
    # Not a YAML comment
- {learner: bob, exercise: a, answer: "x # y"}  # appeal
# Ask Eve
"""


@pytest.mark.parametrize(("encoding", "newline"), [("utf-8", "\n"), ("utf-16", "\r\n")])
def test_a_comment_stays_with_its_entry_and_outlives_it(tmp_path, encoding: str, newline: str) -> None:
    path = tmp_path / "overrides.yaml"
    path.write_text(EDITED, encoding, newline=newline)
    overrides = {("cyd", "a"): read_overrides(path)["cyd", "a"], ("ada", "a"): GradeOverride(1)}
    for _ in range(2):
        write_overrides(path, overrides)
        assert read_overrides(path) == overrides
        outline = [line for line in path.read_text("utf-8").splitlines()[2:] if not line.startswith(" ")]
        assert outline == [
            *("# Spring term 🎉", "overrides:", '- learner: "ada"'),
            *("# Agreed on Friday", "# the second upload", "# in her words", '- learner: "cyd"'),
            *("# appeal", "# Ask Eve"),
        ]


@pytest.mark.parametrize(
    ("read", "write", "entry"),
    [
        (read_comments, write_comments, GroupComment("Voici\u00a0:\n# می\u200cشود", ("ada",))),
        (read_repairs, write_repairs, Ruling(True, "c # d", "a # b")),
    ],
)
def test_the_other_files_keep_comments_too(tmp_path, read, write, entry) -> None:
    path = tmp_path / "file.yaml"
    write(path, {("b", "k"): entry})
    path.write_text(path.read_text("utf-8").replace("- ", "# mine\n- ", 1), "utf-8")
    for entries in ({("a", "k"): entry, ("b", "k"): entry}, {}, {("a", "k"): entry}):
        write(path, entries)
        assert read(path) == entries
        assert path.read_text("utf-8").count("# mine\n") == 1
