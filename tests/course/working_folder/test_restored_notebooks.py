"""A restored notebook keeps the learner's text, but adds nothing that runs or loads an address."""

import json

import pytest

from k8scourse.course.working_folder.restored_notebooks import has_same_code, with_inert_notes


def notebook(kind: str, source: str) -> bytes:
    return json.dumps({"cells": [{"cell_type": kind, "source": source}]}).encode()


@pytest.mark.parametrize(
    ("line", "is_data"),
    [("%%answer a", True), ("%%manifest a", True), ("%%shell", True), ("%%shellx", False), ("# %%shell", False)],
)
def test_only_the_body_of_a_data_cell_may_differ(line: str, is_data: bool) -> None:
    trusted = notebook("code", f"{line}\nold")
    assert has_same_code(notebook("code", f"{line}\nnew"), trusted) == is_data
    assert not has_same_code(notebook("code", f"{line} {{run()}}\nold"), trusted)


@pytest.mark.parametrize(
    ("note", "kind"),
    [
        ("[a link](https://example.org)", "markdown"),
        ("![pasted](attachment:a.png)", "markdown"),
        ("<b>From the course</b>", "markdown"),
        ("![pasted](attachment:a.png) ![remote](https://example.org)", "raw"),
        ("<img src=a>", "raw"),
        ("```mermaid", "raw"),
        ("~~~mermaid", "raw"),
    ],
)
def test_an_added_note_that_can_load_an_address_becomes_plain_text(note: str, kind: str) -> None:
    restored = with_inert_notes(notebook("markdown", note), notebook("markdown", "<b>From the course</b>"))
    [cell] = json.loads(restored)["cells"]
    assert (cell["cell_type"], cell["source"]) == (kind, note)
