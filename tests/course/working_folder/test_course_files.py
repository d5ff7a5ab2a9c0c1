import hashlib
import json
from pathlib import Path
from typing import Any

import pytest

from k8scourse.course.working_folder.course_files import (
    HASH_RECORD_FILE,
    CopiedFiles,
    clear_outputs,
    copy_course,
    keep_edited_lesson,
)


def write(folder: Path, **files: str) -> Path:
    for name, text in files.items():
        path = folder / f"{name}.ipynb"
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text, encoding="utf-8")
    return folder


def read(folder: Path, name: str) -> str:
    return (folder / f"{name}.ipynb").read_text(encoding="utf-8")


def test_chapters_are_copied_and_a_second_time_nothing_happens(tmp_path: Path) -> None:
    course, work = write(tmp_path / "course", a="1", b="1"), tmp_path / "work"
    assert copy_course(course, work).added == ("a.ipynb", "b.ipynb")
    again = copy_course(course, work)
    assert (again.added, again.updated, again.kept) == ((), (), ())


def test_what_the_learner_changed_is_never_overwritten(tmp_path: Path) -> None:
    course, work = write(tmp_path / "course", a="1"), tmp_path / "work"
    copy_course(course, work)
    write(work, a="mine")
    write(course, a="2")
    assert copy_course(course, work).kept == ("a.ipynb",)
    assert read(work, "a") == "mine"


def test_an_untouched_copy_follows_the_course(tmp_path: Path) -> None:
    course, work = write(tmp_path / "course", a="1"), tmp_path / "work"
    copy_course(course, work)
    write(course, a="2")
    assert copy_course(course, work).updated == ("a.ipynb",)
    assert read(work, "a") == "2"


def test_an_update_on_a_full_disk_leaves_the_old_lesson_and_can_be_repeated(tmp_path: Path) -> None:
    resource = pytest.importorskip("resource")
    course, work = write(tmp_path / "course", a="1"), tmp_path / "work"
    copy_course(course, work)
    write(course, a="2" * 2000)
    limits = resource.getrlimit(resource.RLIMIT_FSIZE)
    resource.setrlimit(resource.RLIMIT_FSIZE, (1000, limits[1]))
    try:
        with pytest.raises(OSError, match="too large"):
            copy_course(course, work)
    finally:
        resource.setrlimit(resource.RLIMIT_FSIZE, limits)
    assert read(work, "a") == "1"
    assert copy_course(course, work).updated == ("a.ipynb",)


def test_a_notebook_that_was_only_run_follows_the_course(tmp_path: Path) -> None:
    def notebook(source: str, *outputs: str) -> str:
        return json.dumps({"cells": [{"cell_type": "code", "source": source, "outputs": outputs}]})

    course = write(tmp_path / "course", a=notebook("1"))
    work = tmp_path / "work"
    copy_course(course, work)
    write(work, a=notebook("1", "output"))
    assert copy_course(course, work).updated == ()
    write(course, a=notebook("2"))
    assert copy_course(course, work).updated == ("a.ipynb",)


def test_changes_alone_are_not_worth_a_word(tmp_path: Path) -> None:
    course, work = write(tmp_path / "course", a="1"), tmp_path / "work"
    copy_course(course, work)
    write(work, a="mine")
    assert copy_course(course, work).kept == ()


def test_a_file_of_the_learner_under_a_coming_chapters_name_stays(tmp_path: Path) -> None:
    course, work = write(tmp_path / "course", a="1"), write(tmp_path / "work", a="mine")
    assert copy_course(course, work).kept == ("a.ipynb",)
    assert read(work, "a") == "mine"


PLAYED: dict[str, Any] = {
    "nbformat": 4,
    "nbformat_minor": 5,
    "metadata": {"kernelspec": {"name": "python3"}, "widgets": {"state": {}}},
    "cells": [
        {"cell_type": "markdown", "id": "a", "metadata": {}, "source": "What will happen?"},
        {
            "cell_type": "code",
            "id": "b",
            "metadata": {"tags": ["keep"], "execution": {"shell.execute_reply": "2026"}},
            "execution_count": 3,
            "source": "1 + 1",
            "outputs": [{"output_type": "execute_result", "data": {"text/plain": "2"}}],
        },
    ],
}


def test_a_learners_notebook_comes_without_outputs_and_the_courses_own_keeps_them(tmp_path: Path) -> None:
    course, work = write(tmp_path / "course", a=json.dumps(PLAYED)), tmp_path / "work"
    copy_course(course, work)
    notebook = json.loads(read(work, "a"))
    text, code = notebook["cells"]
    assert (code["outputs"], code["execution_count"], code["metadata"]) == ([], None, {"tags": ["keep"]})
    assert (text, code["source"]) == (PLAYED["cells"][0], "1 + 1")
    assert notebook["metadata"].keys() == {"kernelspec", "k8scourse_version"}
    assert json.loads(read(course, "a")) == PLAYED


def test_only_the_card_of_a_task_keeps_its_output() -> None:
    played = PLAYED["cells"][1]
    cells = [{**played, "source": source} for source in (["%task a/b"], ["%task a/b\n", "1 + 1"], ["%review"])]
    assert [cell["outputs"] for cell in clear_outputs({"cells": cells})["cells"]] == [played["outputs"], [], []]


def test_a_notebook_whose_outputs_alone_differ_is_no_other_version(tmp_path: Path) -> None:
    course, work = write(tmp_path / "course", a=json.dumps(PLAYED)), tmp_path / "work"
    copy_course(course, work)
    write(course, a=json.dumps(clear_outputs(PLAYED)))
    again = copy_course(course, work)
    assert (again.added, again.updated, again.kept) == ((), (), ())


def test_an_untouched_notebook_follows_the_course_and_a_changed_one_stays(tmp_path: Path) -> None:
    course, work = write(tmp_path / "course", a=json.dumps(PLAYED), b=json.dumps(PLAYED)), tmp_path / "work"
    copy_course(course, work)
    write(work, b=json.dumps({**PLAYED, "cells": [*PLAYED["cells"], {"cell_type": "raw", "source": "my note"}]}))
    other = json.dumps({**PLAYED, "cells": PLAYED["cells"][:1]})
    write(course, a=other, b=other)
    again = copy_course(course, work)
    assert (again.updated, again.kept) == (("a.ipynb",), ("b.ipynb",))


def test_an_untouched_copy_that_came_with_outputs_loses_them(tmp_path: Path) -> None:
    played = json.dumps(PLAYED)
    course, work = write(tmp_path / "course", a=played), write(tmp_path / "work", a=played)
    (work / HASH_RECORD_FILE).write_text(
        json.dumps({"a.ipynb": hashlib.sha256(played.encode()).hexdigest()}), encoding="utf-8"
    )
    assert copy_course(course, work).updated == ("a.ipynb",)
    assert json.loads(read(work, "a"))["cells"] == clear_outputs(PLAYED)["cells"]


def test_a_withdrawn_lesson_is_removed_unless_it_was_edited(tmp_path: Path) -> None:
    course, work = write(tmp_path / "course", a="1", b="1"), tmp_path / "work"
    copy_course(course, work)
    write(work, b="mine", own="mine")
    for path in course.iterdir():
        path.unlink()
    copy_course(course, work)
    assert sorted(path.stem for path in work.glob("*.ipynb")) == ["b", "own"]


@pytest.mark.parametrize(("added", "is_edited"), [(" \n", False), ("My note", True)])
def test_a_new_cell_is_an_edit_worth_keeping_unless_it_is_empty(tmp_path: Path, added: str, is_edited: bool) -> None:
    copy_course(write(tmp_path / "course", a='{"cells": []}'), tmp_path / "notebooks")
    path = tmp_path / "notebooks/a.ipynb"
    content = json.loads(path.read_bytes()) | {"cells": [{"cell_type": "markdown", "source": added}]}
    path.write_bytes(json.dumps(content).encode())
    assert CopiedFiles(tmp_path).is_unchanged("notebooks/a.ipynb") != is_edited
    name = keep_edited_lesson(path)
    copies = {copy.name: json.loads(copy.read_bytes()) for copy in path.parent.glob("a-yours-*")}
    assert copies == ({name: content} if is_edited else {})


def one_cell(text: str) -> str:
    return json.dumps({"metadata": {}, "cells": [{"cell_type": "markdown", "source": text}]})


@pytest.mark.parametrize("name", ["a.ipynb", "figure.svg"])
def test_each_damaged_copy_is_set_aside_and_written_again(tmp_path: Path, name: str) -> None:
    course, work = write(tmp_path / "course", a=one_cell("Pods")), tmp_path / "work"
    (course / "figure.svg").write_text("<svg><g/></svg>", encoding="utf-8")
    copy_course(course, work)
    whole = (work / name).read_bytes()
    set_aside = {}
    for damaged in (b"", whole[:9], bytes(len(whole))):
        (work / name).write_bytes(damaged)
        set_aside[dict(copy_course(course, work).repaired)[name]] = damaged
        assert (work / name).read_bytes() == whole
    assert {path.name: path.read_bytes() for path in work.glob(f"{name}.*")} == set_aside
    assert len(set_aside) == 3


def test_a_repair_leaves_the_learners_own_files_even_if_they_are_damaged(tmp_path: Path) -> None:
    course, work = write(tmp_path / "course", a=one_cell("Pods")), tmp_path / "work"
    copy_course(course, work)
    write(work, a=one_cell("My notes"), mine="{")
    assert copy_course(course, work).repaired == ()
    assert (read(work, "a"), read(work, "mine")) == (one_cell("My notes"), "{")


@pytest.mark.parametrize("record", [b"", b"\xff\0\0", b"[]", b'{"old.ipynb": 1}'])
def test_a_damaged_record_is_made_again_and_edits_are_still_recognized(tmp_path: Path, record: bytes) -> None:
    course, work = write(tmp_path / "course", old=one_cell("Pods"), edited=one_cell("Pods")), tmp_path / "work"
    copy_course(course, work)
    write(work, edited=read(work, "edited").replace("Pods", "My notes"))
    write(course, old=one_cell("Corrected"))
    (work / HASH_RECORD_FILE).write_bytes(record)
    result = copy_course(course, work)
    assert (result.updated, result.kept) == (("old.ipynb",), ())
    write(course, edited=one_cell("Corrected"))
    assert copy_course(course, work).kept == ("edited.ipynb",)
    assert "My notes" in read(work, "edited")


@pytest.mark.parametrize(
    ("left", "is_edit"), [(b"a: 1\n", True), (b"a: 1", True), (b"a: 1\n\0\0", False), (b"", False)]
)
def test_deleting_the_end_of_a_manifest_is_no_damage(tmp_path: Path, left: bytes, is_edit: bool) -> None:
    course, work = write(tmp_path / "course", a=one_cell("Pods")), tmp_path / "work"
    whole = b"a: 1\nb: 2\n"
    (course / "web.yaml").write_bytes(whole)
    copy_course(course, work)
    (work / "web.yaml").write_bytes(left)
    copy_course(course, work)
    assert (work / "web.yaml").read_bytes() == (left if is_edit else whole)
