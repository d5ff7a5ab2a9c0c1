"""The text that the Course menu and the book search."""

from pathlib import Path

from k8scourse.content.current_outline import course_outline
from k8scourse.content.outline import Outline, Page
from k8scourse.content.search_index import GLOSSARY_PAGE, search_index, search_words
from tests.support.own_course import add_cell


def test_a_lesson_is_divided_into_sections_of_plain_text_without_its_answers(tmp_path: Path) -> None:
    notebook = tmp_path / "lesson.ipynb"
    add_cell(notebook, "# Title\n\nA **Role** names [verbs](x.ipynb), as in `get <name> *`.\n\n```sh\n# a comment\n```")
    add_cell(notebook, "%%shell\nkubectl auth can-i")
    add_cell(notebook, "## The flag `--as`\n\nWho?\n\n<details><summary>A. Ann</summary>\n\nCorrect.\n\n</details>")
    outline = Outline(None, (), (), (Page("lesson.ipynb", "Title", ()),))
    index = search_index(outline, {"lesson.ipynb": notebook})
    assert [(section["heading"], section["text"]) for section in index] == [
        ("", "A Role names verbs, as in get <name> *. # a comment kubectl auth can-i"),
        ("The flag --as", "Who?"),
    ]
    assert index[0]["terms"] == "Role"


def test_each_entry_of_the_glossary_is_a_section(tmp_path: Path) -> None:
    notebook = tmp_path / GLOSSARY_PAGE
    add_cell(notebook, "# Glossary\n\n## P\n\n**Pod:** A unit.\n\n**Probe:** A check.")
    outline = Outline(None, (), (), (Page(GLOSSARY_PAGE, "Glossary", ()),))
    _, *entries = search_index(outline, {GLOSSARY_PAGE: notebook})
    assert [(entry["kind"], entry["terms"], entry["text"]) for entry in entries] == [
        ("definition", "Pod", "Pod: A unit."),
        ("definition", "Probe", "Probe: A check."),
    ]


def test_all_search_words_belong_to_a_page() -> None:
    outline = course_outline()
    assert set(search_words()) <= {page.name for page in (*outline.pages, *outline.reference)}
