"""The review page offers a grade file only while it is up to date."""

from pathlib import Path

import pytest

from k8scourse.grading.gradebook.comments_file import GroupComment, write_comments
from tests.support.grading.classes import PLACE_ID, write
from tests.support.grading.reviewing import reviewing


def append(name: str, text: str) -> None:
    with Path(name).open("a") as file:
        file.write(text)


@pytest.mark.slow
def test_no_file_is_offered_after_a_change_until_it_is_written_again(course) -> None:
    course.settings["release"] = "manual"
    course.hand_out()
    course.submit({"ada/a.ipynb": course.notebook("ada")})
    course.grade()
    changes = {
        "may be out of date": lambda: course.run("gradebook", "release", PLACE_ID, "--reason", "done"),
        "the roster": lambda: Path("roster.csv").write_text(Path("roster.csv").read_text().replace("Ada L", "Ada K")),
        "course.yaml": lambda: append("course.yaml", "\n"),
        "your comments": lambda: write_comments(Path("comments.yaml"), {(PLACE_ID, "k"): GroupComment("Hi", ("ada",))}),
        "the submissions": lambda: write(Path("submissions/homework/bob/a.ipynb"), course.notebook("bob")),
    }
    with reviewing(course) as client:
        download = client.site.url("file", name="final-grades.csv")
        for cause, change in changes.items():
            assert client.request(download).status == 200
            change()
            overview = client.request(client.site.url()).text
            assert f"{cause}. Update them" in overview and "file?name=" not in overview
            assert client.request(download).status == 409
            client.request(client.site.url("grade"), {})
        assert "Ada K" in client.request(download).text
