"""The search of the book and of the Course menu, with the real index and the words of a beginner."""

import json
import subprocess
from pathlib import Path

import pytest

from k8scourse.content.current_outline import course_outline
from k8scourse.content.folders import content_dir
from k8scourse.content.notebook_files import notebook_files
from k8scourse.content.search_index import search_index
from k8scourse.content.syllabus import course_syllabus
from k8scourse.kube.machinery.yaml import read_documents
from tools.build.bundle import ensure_packages, find_node
from tools.checks.js_tests import TESTS

pytestmark = pytest.mark.slow
QUESTIONS = read_documents(Path(__file__).with_name("beginner_questions.yaml").read_text("utf-8"))[0].value
SEARCH = """
import "global-jsdom/register";
import { json } from "node:stream/consumers";
import { LessonSearch } from "../src/search.js";
const { index, questions } = await json(process.stdin);
const search = new LessonSearch(index);
console.log(JSON.stringify(questions.map((question) => search.find(question).map(({ path }) => path))));
"""


def pages_found(questions: list[str]) -> list[list[str]]:
    """Return the IDs of the pages that each question finds, best first."""
    outline = course_outline()
    index = search_index(outline, notebook_files(content_dir("notebooks"), course_syllabus()))
    ensure_packages(TESTS)
    result = subprocess.run(
        [find_node()[0], "--input-type=module", "--eval", SEARCH],
        input=json.dumps({"index": index, "questions": questions}),
        cwd=TESTS,
        stdout=subprocess.PIPE,
        encoding="utf-8",
        check=True,
    )
    names = {f"notebooks/{page.file}": page.name for page in (*outline.pages, *outline.reference)}
    found: list[list[str]] = json.loads(result.stdout)
    return [[names.get(path, path) for path in paths] for paths in found]


def test_a_description_of_a_problem_finds_its_lesson() -> None:
    fitting = QUESTIONS["first"] | QUESTIONS["three"]
    missed = {}
    for question, pages in zip(fitting, pages_found(list(fitting)), strict=True):
        leading = pages[: 1 if question in QUESTIONS["first"] else 3]
        if not set(leading) & set(fitting[question]):
            missed[question] = leading
    assert missed == {}
